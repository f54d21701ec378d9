//! The playground: the system runs, its owners edit their pages, and you break it.

use crawler::{Fault, Machine, NEWS, NODES, PAGES, Part, WORKERS};
use crawler_world::crawler::{Command, CrawlerWorld, words};
use lesson::{Lang, say};
use stage_kit::{Action, Control, Pace, Play, PlaygroundGoal, Situation};

use super::actions;

const OPENING: &str = "owners on\nrun 30s";

pub(super) const PLAY: Play<CrawlerWorld> = Play {
    opening: OPENING,
    pace: Some(Pace {
        ms: 250,
        verb: "run",
        amount: 250,
        unit: "ms",
    }),
    panel: |_, _| Some("system"),
    controls,
    goals: GOALS,
};

/// The lesson that teaches a part's rule, its section, and the path of that.
pub(super) const fn taught_in(part: Part) -> (&'static str, &'static str, &'static str) {
    macro_rules! section {
        ($lesson:literal, $id:literal) => {
            (
                $lesson,
                $id,
                concat!("lessons/", $lesson, "/#section-", $id),
            )
        };
    }
    match part {
        Part::Wheel => section!("hashed-wheel", "same-slot-later-rotation"),
        Part::Shuffle => section!("same-order", "one-seed-per-client"),
        Part::Ids => section!("worker-ids", "cloning-a-machine"),
        Part::Raft => section!("newer-log", "without-the-restriction"),
        Part::Mvcc => section!("list-watch", "closing-the-gap"),
        Part::Postings => section!("inverted-index", "an-and-query-is-a-merge"),
    }
}

fn controls(&Situation { world, lang, .. }: &Situation<CrawlerWorld>) -> Vec<Control> {
    // The field keeps its place, and so its text, when the other controls change.
    let mut controls = vec![words_field(world, lang)];
    if world.incident().is_some() || world.is_over() {
        let label = lang.say("Start again", "重新开始");
        controls.push(Control::Button(Action::of_script(
            label,
            &format!("reset\n{OPENING}"),
        )));
    } else {
        controls.extend([
            Control::Menu(lang.say("Edit", "修改").into(), edits(world, lang)),
            Control::Menu(lang.say("Faults", "故障").into(), faults(world, lang)),
            Control::Menu(lang.say("Bugs", "Bug").into(), bugs(world, lang)),
        ]);
    }
    controls.push(match world.opened() {
        Some(part) => Control::Link(lang.say("Its lesson", "对应的课"), taught_in(part).2),
        None => Control::Link(
            lang.say("Be on call", "去值班"),
            "practice/crawler/?case=incident",
        ),
    });
    controls
}

fn words_field(world: &CrawlerWorld, lang: Lang) -> Control {
    let page = world.spotlight().unwrap_or(0);
    let (letter, name) = (words::letter(page), crawler::SITES[page].name);
    let put = say!(lang, "Put it on page {letter}", "把它写到页面 {letter} 上");
    Control::Field {
        label: lang.say("A word", "英文单词或两个汉字"),
        example: "pie",
        verb: lang.say("Use it", "使用"),
        actions: vec![
            Action::new(lang.say("Search for it", "搜索它"), "search {}"),
            Action::new(put, format!("edit {name} {{}}")),
        ],
    }
}

fn edits(world: &CrawlerWorld, lang: Lang) -> Vec<Action> {
    let news = &world.crawler().news;
    let fresh = |page: usize| {
        let at = NEWS.iter().position(|it| *it == news[page]);
        NEWS[at.map_or(0, |it| (it + 1) % NEWS.len())]
    };
    let page = world.spotlight().unwrap_or(0);
    let every = (0..PAGES).map(|page| format!("{}\n", Command::Edit(page, fresh(page).into())));
    let are_busy = world.crawler().has_busy_owners;
    let owners = match are_busy {
        true => lang.say("Stop the owners’ own edits", "让站长们停止修改"),
        false => lang.say("Let the owners edit", "让站长们自己修改"),
    };
    vec![
        actions::edit(page, fresh(page), lang),
        Action::of_script(
            lang.say("Edit every page", "修改所有页面"),
            &String::from_iter(every),
        ),
        Action::new(owners, Command::Owners(!are_busy)),
    ]
}

/// The end of each present fault, and then one fault of each kind. An open part offers the others.
fn faults(world: &CrawlerWorld, lang: Lang) -> Vec<Action> {
    let crawler = world.crawler();
    let workers = (0..WORKERS).map(Machine::Worker);
    let machines = Vec::from_iter(
        workers
            .chain(NODES.map(Machine::Node))
            .chain([Machine::Indexer]),
    );
    let down = machines.iter().filter(|it| !crawler.is_up(**it));
    let mut faults = Vec::from_iter(down.map(|it| Fault::Restart(*it)));
    let leader = crawler.storage.leader().map(|(node, _)| node);
    match crawler.storage.cluster.network().cuts().next() {
        Some(_) => faults.push(Fault::Heal),
        None => faults.extend(leader.map(|it| Fault::Isolate(it % 3 + 1))),
    }
    let worker = (0..WORKERS).find(|it| crawler.is_up(Machine::Worker(*it)));
    faults.extend(leader.map(|it| Fault::Crash(Machine::Node(it))));
    faults.extend(
        crawler
            .indexer
            .is_up
            .then_some(Fault::Crash(Machine::Indexer)),
    );
    faults.extend(worker.map(|it| Fault::Crash(Machine::Worker(it))));
    faults.extend(worker.map(Fault::ClockBack));
    let action = |fault| actions::fault(fault, lang).without_time();
    faults.into_iter().map(action).collect()
}

fn bugs(world: &CrawlerWorld, lang: Lang) -> Vec<Action> {
    let switch = |part| {
        let (name, bug) = (words::name(part, lang), words::bug(part, lang));
        let is_on = world.crawler().bugs().has(part);
        let label = match is_on {
            true => say!(lang, "{name}: switch its bug off", "{name}：停用它的 bug"),
            false => say!(lang, "{name}: {bug}", "{name}：{bug}"),
        };
        Action::new(label, Command::Bug(part, !is_on))
    };
    Part::ALL.map(switch).into()
}

const GOALS: &[PlaygroundGoal] = &[
    PlaygroundGoal {
        id: "own-word",
        title: ["Get your edit into the search", "让你的修改能被搜到"],
        hint: [
            "Edit a page, and watch its letter pass the six parts.",
            "修改一个页面，看它的字母依次经过六个组件。",
        ],
        conditions: &[(
            "own-words >= 1",
            ["A search finds your edit", "能搜到你的修改"],
        )],
        lesson: "search-engine",
    },
    PlaygroundGoal {
        id: "overwrite",
        title: ["Make one copy overwrite another", "让一个副本覆盖另一个"],
        hint: [
            "A copy’s key is its ID. With the right bug, two new copies must be made in the same second, so edit many pages, more than once.",
            "副本的键就是它的 ID。启用相应的 bug 后，还要有两个新副本产生在同一秒，所以要多改几轮页面。",
        ],
        conditions: &[(
            "overwritten >= 1",
            ["A copy is overwritten", "有副本被覆盖"],
        )],
        lesson: "worker-ids",
    },
    PlaygroundGoal {
        id: "skip",
        title: ["Make the indexer skip an edit", "让索引器漏掉一次修改"],
        hint: [
            "A crash alone does no harm. Which bug does it take, and what must be written while the indexer is down?",
            "仅仅崩溃不会有损失。需要哪个 bug？索引器宕机期间又必须发生什么？",
        ],
        conditions: &[("skipped >= 1", ["A copy is skipped", "有副本被跳过"])],
        lesson: "list-watch",
    },
    PlaygroundGoal {
        id: "lose",
        title: ["Lose an acknowledged write", "丢失一次已确认的写入"],
        hint: [
            "Let a node miss a write, and then let it win an election. A partitioned node keeps asking for votes.",
            "先让一个节点错过写入，再让它赢得选举。被隔离的节点会不断请求投票。",
        ],
        conditions: &[("lost >= 1", ["A write is lost", "有写入丢失"])],
        lesson: "newer-log",
    },
];
