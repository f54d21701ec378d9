//! What you can do to each element of the picture.

use crawler::{CLOCK_STEP, Fault, Machine, NEWS, Page, SITES};
use crawler_world::crawler::{Command, CrawlerWorld, words};
use lesson::{Lang, say};
use stage_kit::Action;

use super::element::Element;

/// Long enough for an edit to be fetched and indexed, or for a fault to show.
const WAIT: &str = "run 20s";

pub(super) fn of(world: &CrawlerWorld, element: Element, lang: Lang) -> Vec<Action> {
    let crawler = world.crawler();
    let at_once = |command| vec![Action::new(element.label(world, lang), command).immediate()];
    match element {
        Element::Page(page) if world.followed() == Some(page) && world.opened().is_none() => {
            of_followed_page(world, page, lang)
        }
        Element::Page(page) => {
            let site = words::site(page);
            let label = say!(lang, "Follow {site}", "跟踪 {site}");
            vec![Action::new(label, Command::Follow(page)).immediate()]
        }
        Element::Part(part) => {
            let name = words::name(part, lang);
            let label = say!(lang, "Open “{name}”", "打开“{name}”");
            vec![Action::new(label, Command::Open(part)).immediate()]
        }
        Element::Bug(part) => {
            let command = Command::Bug(part, !crawler.bugs().has(part));
            vec![
                Action::new(element.label(world, lang), command)
                    .lasting("run 40s")
                    .immediate(),
            ]
        }
        Element::Repair(part) => at_once(Command::Repair(part)),
        Element::Back => at_once(Command::Close),
        Element::Machine(machine) => of_machine(world, machine, lang),
        Element::Link(a, b) if crawler.storage.is_cut(a, b) => vec![fault(Fault::Heal, lang)],
        Element::Link(a, b) => vec![fault(Fault::Cut(a, b), lang)],
        // Its words are those of the report.
        Element::Search if world.is_only_reported() => at_once(Command::Search(
            world.query().into_iter().map(str::to_owned).collect(),
        )),
        Element::Search => searches(world, lang),
    }
}

fn of_followed_page(world: &CrawlerWorld, page: Page, lang: Lang) -> Vec<Action> {
    let stop = Action::new(lang.say("Stop following", "停止跟踪"), Command::Close);
    if world.incident().is_some() {
        return vec![stop.immediate()];
    }
    let others = NEWS
        .into_iter()
        .filter(|it| *it != world.crawler().news[page]);
    let edits = others.map(|word| edit(page, word, lang).lasting(WAIT));
    edits.chain([stop]).collect()
}

pub(super) fn edit(page: Page, word: &str, lang: Lang) -> Action {
    let letter = words::letter(page);
    let label = say!(
        lang,
        "Put “{word}” on page {letter}",
        "把“{word}”写到页面 {letter} 上"
    );
    Action::new(label, Command::Edit(page, word.to_owned()))
}

fn of_machine(world: &CrawlerWorld, machine: Machine, lang: Lang) -> Vec<Action> {
    let faults = match machine {
        _ if !world.crawler().is_up(machine) => vec![Fault::Restart(machine)],
        Machine::Worker(worker) => vec![Fault::Crash(machine), Fault::ClockBack(worker)],
        Machine::Node(node) => vec![Fault::Crash(machine), Fault::Isolate(node), Fault::Heal],
        Machine::Indexer => vec![Fault::Crash(machine)],
    };
    faults.into_iter().map(|it| fault(it, lang)).collect()
}

pub(super) fn fault(fault: Fault, lang: Lang) -> Action {
    let label = match fault {
        Fault::Crash(Machine::Indexer) => say!(lang, "Crash the indexer", "让索引器崩溃"),
        Fault::Restart(Machine::Indexer) => say!(lang, "Restart the indexer", "重启索引器"),
        Fault::Crash(machine) => {
            let name = words::machine_name(machine);
            say!(lang, "Crash {name}", "让 {name} 崩溃")
        }
        Fault::Restart(machine) => {
            let name = words::machine_name(machine);
            say!(lang, "Restart {name}", "重启 {name}")
        }
        Fault::Cut(..) => say!(lang, "Cut this link", "断开这条链路"),
        Fault::Isolate(node) => say!(lang, "Partition n{node}", "隔离 n{node}"),
        Fault::Heal => say!(lang, "Heal the network", "恢复网络"),
        Fault::ClockBack(worker) => {
            let name = words::machine_name(Machine::Worker(worker));
            say!(
                lang,
                "Set {name}’s clock back by {CLOCK_STEP} s",
                "把 {name} 的时钟回拨 {CLOCK_STEP} 秒"
            )
        }
    };
    Action::new(label, Command::Fault(fault)).lasting(WAIT)
}

/// The words of the highlighted page, alone and in pairs.
fn searches(world: &CrawlerWorld, lang: Lang) -> Vec<Action> {
    let page = world.spotlight().unwrap_or(0);
    let (news, [first, second]) = (&*world.crawler().news[page], SITES[page].topics);
    let queries: [&[&str]; 5] = [
        &[news],
        &[first],
        &[second],
        &[news, first],
        &[news, second],
    ];
    let search = |terms: &[&str]| {
        let query = terms.join(" ");
        let label = say!(lang, "Search for “{query}”", "搜索“{query}”");
        Action::new(label, format!("search {query}"))
    };
    queries.map(search).into()
}
