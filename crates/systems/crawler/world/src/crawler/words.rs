//! The names of things, each part's rule and bug, and the reports that commands print.

use crawler::{
    CLOCK_STEP, Change, END, FRESH, Fault, Incident, Machine, NODES, Page, Part, SECOND, SITES,
    Symptom, WORKERS, id_parts,
};
use lesson::{Lang, Localized, Sentence, say};

use super::CrawlerWorld;
use super::trace::{evidence, trace};

/// A part's name in commands.
#[must_use]
pub fn keyword(part: Part) -> &'static str {
    ["wheel", "shuffle", "ids", "raft", "mvcc", "postings"][part as usize]
}

/// A part's name.
#[must_use]
pub fn name(part: Part, lang: Lang) -> &'static str {
    match part {
        Part::Wheel => lang.say("Timing wheel", "时间轮"),
        Part::Shuffle => lang.say("Shuffle", "洗牌"),
        Part::Ids => "Snowflake ID",
        Part::Raft => "Raft",
        Part::Mvcc => "MVCC",
        Part::Postings => lang.say("Posting lists", "倒排列表"),
    }
}

/// The rule that a part keeps, unless it has its bug.
#[must_use]
pub fn rule(part: Part, lang: Lang) -> &'static str {
    match part {
        Part::Wheel => lang.say(
            "A timer fires when it is due: neither on an earlier rotation past its slot, nor later.",
            "定时器一到期就触发；指针在之前的几圈经过它的槽时，要跳过它。",
        ),
        Part::Shuffle => lang.say(
            "Each visit gets a new random order of the workers, and the first that is up fetches.",
            "每次访问都重新随机排列 worker，由其中第一个没有宕机的去抓取。",
        ),
        Part::Ids => lang.say(
            "Each worker has its own worker ID and sequence, so no two copies get the same ID.",
            "每个 worker 有自己的机器 ID 和序列号，所以任何两个副本的 ID 都不同。",
        ),
        Part::Raft => lang.say(
            "A node votes only for a log as up to date as its own, so a leader has every committed write.",
            "节点只投票给日志不比自己旧的候选人，所以领导者有全部已提交的写入。",
        ),
        Part::Mvcc => lang.say(
            "Each write gets a revision, and a restarted indexer goes on after the last that it read.",
            "每次写入都有版本号；索引器重启后，从上次读到的版本号之后继续。",
        ),
        Part::Postings => lang.say(
            "A merge advances only the cursor at the earlier page, so it finds every page in both lists.",
            "归并时只移动页面靠前的那个游标，所以两个列表都有的页面一个也不会漏。",
        ),
    }
}

/// A part's bug, as a clause.
#[must_use]
pub fn bug(part: Part, lang: Lang) -> &'static str {
    match part {
        Part::Wheel => lang.say(
            "a delay longer than a rotation fires in the first one",
            "超过一圈的延时在第一圈就触发",
        ),
        Part::Shuffle => lang.say(
            "every visit is shuffled with the same seed",
            "每次访问都用同一个种子洗牌",
        ),
        Part::Ids => lang.say(
            "w3 and w4 have the worker IDs of w1 and w2",
            "w3、w4 用了 w1、w2 的机器 ID",
        ),
        Part::Raft => lang.say(
            "a node votes without comparing logs",
            "节点投票时不比较日志",
        ),
        Part::Mvcc => lang.say(
            "a restarted indexer watches from now, and not from its revision",
            "索引器重启后从当前开始监听，而不是从自己的版本号",
        ),
        Part::Postings => lang.say(
            "both cursors advance after a mismatch",
            "页面不相等时两个游标都前进",
        ),
    }
}

/// The bug of an incident's culprit, as a clause.
#[must_use]
pub fn bug_of(incident: &Incident, lang: Lang) -> &'static str {
    match (incident.culprit, incident.has_second_bug()) {
        (Part::Wheel, true) => lang.say(
            "the hand never looks at the last slot",
            "指针从不检查最后一个槽",
        ),
        (Part::Shuffle, true) => lang.say(
            "the first worker of the order gets the visit, even if it is down",
            "访问总是交给排在第一的 worker，哪怕它已经宕机",
        ),
        (Part::Ids, true) => lang.say(
            "a worker's clock ticks only every 4 s, and its sequence stays at 0",
            "worker 的时钟每 4 秒才走一次，序列号却始终是 0",
        ),
        (Part::Mvcc, true) => lang.say(
            "a restarted indexer watches from one revision too late",
            "索引器重启后，监听的起点晚了一个版本",
        ),
        (Part::Postings, true) => lang.say(
            "the merge stops before the last entry of a list",
            "归并在列表的最后一项之前就停下了",
        ),
        (part, _) => bug(part, lang),
    }
}

/// A page's address.
#[must_use]
pub fn site(page: Page) -> String {
    format!("{}.example", SITES[page].name)
}

/// A page's initial.
#[must_use]
pub fn letter(page: Page) -> String {
    SITES[page].name[..1].to_ascii_uppercase()
}

/// Pages by their initials.
#[must_use]
pub fn letters(pages: &[Page], lang: Lang) -> String {
    match pages {
        [] => lang.say("nothing", "无").to_owned(),
        _ => Vec::from_iter(pages.iter().map(|it| letter(*it))).join(" "),
    }
}

/// An ID by its three fields.
#[must_use]
pub fn id(id: i64) -> String {
    let parts = id_parts(id);
    format!("{}-{}-{}", parts.time, parts.node, parts.step)
}

/// A machine's name in commands.
#[must_use]
pub fn machine_name(machine: Machine) -> &'static str {
    match machine {
        Machine::Worker(worker) => ["w1", "w2", "w3", "w4"][worker],
        Machine::Node(node) => ["n1", "n2", "n3"][node as usize - 1],
        Machine::Indexer => "indexer",
    }
}

/// A machine's name in a sentence.
#[must_use]
pub fn machine(machine: Machine, lang: Lang) -> &'static str {
    match machine {
        Machine::Indexer => lang.say("the indexer", "索引器"),
        _ => machine_name(machine),
    }
}

/// What a fault does, as a clause.
#[must_use]
pub fn fault(fault: Fault, lang: Lang) -> String {
    match fault {
        Fault::Crash(Machine::Indexer) => say!(lang, "the indexer crashes", "索引器崩溃"),
        Fault::Restart(Machine::Indexer) => say!(lang, "the indexer restarts", "索引器重启"),
        Fault::Crash(machine) => {
            let name = machine_name(machine);
            say!(lang, "{name} crashes", "{name} 崩溃")
        }
        Fault::Restart(machine) => {
            let name = machine_name(machine);
            say!(lang, "{name} restarts", "{name} 重启")
        }
        Fault::Cut(a, b) => say!(
            lang,
            "the link between n{a} and n{b} is cut",
            "n{a} 与 n{b} 之间的链路断开"
        ),
        Fault::Isolate(node) => say!(lang, "n{node} is partitioned", "n{node} 被隔离"),
        Fault::Heal => say!(lang, "the network heals", "网络恢复"),
        Fault::ClockBack(worker) => {
            let name = machine_name(Machine::Worker(worker));
            say!(
                lang,
                "{name}'s clock is set back by {CLOCK_STEP} s",
                "{name} 的时钟回拨 {CLOCK_STEP} 秒"
            )
        }
    }
}

/// What a user has reported, given the system at the end of the incident.
#[must_use]
pub fn symptom(world: &CrawlerWorld, lang: Lang) -> String {
    let incident = world.incident().expect("the caller is on call");
    let (crawler, page) = (world.crawler(), incident.symptom.page());
    let (site, letter, now) = (site(page), letter(page), END / SECOND);
    match &incident.symptom {
        Symptom::Refused(_) => {
            let delay = SITES[page].crawl_delay;
            say!(
                lang,
                "The owner of {site} ({letter}) asks for {delay} s between visits, and complains that your crawler comes sooner.",
                "{site}（{letter}）要求两次访问至少间隔 {delay} 秒，站长投诉你的爬虫来得太早。"
            )
        }
        Symptom::Stale(_) => {
            let (age, fresh) = (crawler.age(page).div_ceil(SECOND), FRESH / SECOND);
            say!(
                lang,
                "At {now} s, your copy of {site} ({letter}) is {age} s old. No copy should be older than {fresh} s.",
                "第 {now} 秒时，{site}（{letter}）的副本已经 {age} 秒没有更新，而任何副本都不应超过 {fresh} 秒。"
            )
        }
        Symptom::Missing(_, [news, topic]) if !incident.names_page => say!(
            lang,
            "At {now} s, a search for “{news} {topic}” misses a page that has had both words for over half a minute.",
            "第 {now} 秒，搜索“{news} {topic}”漏掉了一个页面，而这两个词在那个页面上已经半分多钟了。"
        ),
        Symptom::Missing(_, [news, topic]) => {
            let edited = crawler.edited[page] / SECOND;
            say!(
                lang,
                "At {edited} s, the owner of {site} ({letter}) put “{news}” on a page that has “{topic}”. At {now} s, a search for “{news} {topic}” still does not find it.",
                "第 {edited} 秒，{site}（{letter}）的站长在含有“{topic}”的页面上写了“{news}”。到第 {now} 秒，搜索“{news} {topic}”仍然找不到它。"
            )
        }
    }
}

/// An incident's faults in their order, as one sentence.
#[must_use]
pub fn fault_log(incident: &Incident, lang: Lang) -> String {
    // Their kinds and times would rule parts out, before you have looked at any.
    if !incident.is_plain {
        return say!(
            lang,
            "There were faults in that minute too, which the system should have survived.",
            "这一分钟里还发生过几次故障，但系统本应都能承受。"
        );
    }
    let entry = |(at, change): &(u32, Change)| match *change {
        Change::Fault(it) => {
            let (second, fault) = (at / SECOND, fault(it, lang));
            Some(say!(
                lang,
                "{second}\u{a0}s, {fault}",
                "{second}\u{a0}秒，{fault}"
            ))
        }
        Change::Edit(..) => None,
    };
    let entries = Vec::from_iter(incident.script.iter().filter_map(entry));
    let entries = entries.join(lang.say("; ", "；"));
    say!(
        lang,
        "The system should have survived these faults: {entries}.",
        "这些故障系统本应都能承受：{entries}。"
    )
}

fn both(text: impl Fn(Lang) -> String) -> Sentence {
    Sentence::new(text(Lang::En), text(Lang::Zh))
}

pub(super) fn report(world: &CrawlerWorld) -> Sentence {
    let incident = world.incident().expect("the caller is on call");
    both(|lang| format!("{}\n{}", symptom(world, lang), fault_log(incident, lang)))
}

pub(super) fn diagnosis(incident: &Incident) -> Sentence {
    let broken = incident.end(None);
    both(|lang| evidence(incident, &broken, lang))
}

pub(super) fn opened(part: Part) -> Sentence {
    both(|lang| rule(part, lang).to_owned())
}

pub(super) fn followed(world: &CrawlerWorld, page: Page) -> Sentence {
    both(|lang| {
        let lines = Part::ALL.iter().zip(trace(world.crawler(), page, lang));
        let line = |(part, line)| format!("{}{}{line}", name(part, lang), lang.say(": ", "："));
        Vec::from_iter(lines.map(|(part, text)| line((*part, text)))).join("\n")
    })
}

pub(super) fn status(world: &CrawlerWorld) -> Sentence {
    let crawler = world.crawler();
    both(|lang| {
        let mut lines = vec![world.numbers().told(lang)];
        let workers = (0..WORKERS).map(Machine::Worker);
        let machines = workers.chain(NODES.map(Machine::Node));
        for it in machines
            .chain([Machine::Indexer])
            .filter(|it| !crawler.is_up(*it))
        {
            let name = machine(it, lang);
            lines.push(say!(lang, "down: {name}", "宕机：{name}"));
        }
        let cuts = crawler.storage.cluster.network().cuts();
        for link in cuts.filter(|link| link.from < link.to) {
            lines.push(fault(Fault::Cut(link.from, link.to), lang));
        }
        let is_known = |part: &Part| crawler.bugs().has(*part) && world.call.is_none();
        for bug in Part::ALL
            .into_iter()
            .filter(is_known)
            .map(|it| bug(it, lang))
        {
            lines.push(say!(lang, "the bug is on: {bug}", "bug 已启用：{bug}"));
        }
        lines.join("\n")
    })
}
