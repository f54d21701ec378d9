//! What each part did with a page, in a line each. A line states facts, and blames no part.

use crawler::{
    Crawler, Damage, FRESH, Incident, Machine, Outcome, Page, PageCopy, Part, SECOND, SITES, SLOTS,
    Visit,
};
use lesson::{Lang, say};

use super::words::{self, id, letters, machine_name};

/// The six lines. The first two are about the visit that fetched the page's edit, if that was within a minute,
/// or else its latest visit. The next three are about the copy that has its present text.
#[must_use]
pub fn trace(crawler: &Crawler, page: Page, lang: Lang) -> [String; 6] {
    let text = SITES[page].text(&crawler.news[page]);
    let copy = crawler.copies[page].as_ref().filter(|it| it.text == text);
    let latest = crawler.fetcher.visits[page];
    let visit = match copy {
        Some(copy) if crawler.edited[page] > 0 && crawler.now <= copy.fetched + 2 * FRESH => {
            Some(copy.visit)
        }
        Some(_) => latest,
        None => latest.filter(|it| !matches!(it.ended, Some((_, Outcome::Fetched(_))))),
    };
    let not_yet = || lang.say("Not yet.", "还没到这一步。").to_owned();
    [
        scheduled(crawler, page, visit, lang),
        visit.map_or_else(not_yet, |it| fetched(crawler, it, lang)),
        copy.map_or_else(not_yet, |it| named(it, visit, lang)),
        copy.map_or_else(not_yet, |it| agreed(crawler, it, lang)),
        copy.and_then(|it| stored(crawler, it, lang))
            .unwrap_or_else(not_yet),
        merged(crawler, page, lang),
    ]
}

fn worker_name(worker: usize) -> &'static str {
    machine_name(Machine::Worker(worker))
}

fn scheduled(crawler: &Crawler, page: Page, visit: Option<Visit>, lang: Lang) -> String {
    let Some(visit) = visit else {
        let due = crawler.fetcher.due[page] / SECOND;
        let slot = due % SLOTS;
        if due < crawler.now / SECOND {
            return say!(
                lang,
                "Its timer was due at {due} s, and still waits in slot {slot}.",
                "定时器在第 {due} 秒就已到期，却还在 {slot} 号槽里等待。"
            );
        }
        return say!(
            lang,
            "The next visit is due at {due} s, and waits in slot {slot}.",
            "下次访问在第 {due} 秒到期，定时器在 {slot} 号槽里等待。"
        );
    };
    let (due, fired) = (visit.due / SECOND, visit.fired / SECOND);
    say!(
        lang,
        "Its timer was due at {due} s, and fired at {fired} s.",
        "定时器在第 {due} 秒到期，在第 {fired} 秒触发。"
    )
}

fn fetched(crawler: &Crawler, visit: Visit, lang: Lang) -> String {
    let order = visit.order.map(worker_name).join(" ");
    let Some(worker) = visit.worker else {
        return say!(
            lang,
            "Order {order}, but every worker is down.",
            "顺序 {order}，但所有 worker 都已宕机。"
        );
    };
    let name = worker_name(worker);
    let waited = (visit.started.unwrap_or(crawler.now) - visit.fired) / SECOND;
    match visit.ended.map(|(at, outcome)| (at / SECOND, outcome)) {
        Some((at, Outcome::Refused)) => say!(
            lang,
            "Order {order}. {name} asked at {at} s, and the site refused.",
            "顺序 {order}。{name} 在第 {at} 秒访问，被网站拒绝。"
        ),
        Some((at, Outcome::Fetched(_))) => say!(
            lang,
            "Order {order}. It queued for {waited} s, and {name} had fetched it at {at} s.",
            "顺序 {order}。排队 {waited} 秒，{name} 在第 {at} 秒抓取完成。"
        ),
        None if !crawler.fetcher.workers[worker].is_up => say!(
            lang,
            "Order {order}. It has queued for {waited} s at {name}, which is down.",
            "顺序 {order}。已在 {name} 排队 {waited} 秒，而 {name} 已宕机。"
        ),
        None => {
            let queued = crawler.fetcher.workers[worker].queue.len();
            say!(
                lang,
                "Order {order}. It has queued for {waited} s at {name}, whose queue has {queued}.",
                "顺序 {order}。已在 {name} 排队 {waited} 秒，队列长度 {queued}。"
            )
        }
    }
}

fn named(copy: &PageCopy, visit: Option<Visit>, lang: Lang) -> String {
    let name = worker_name(copy.visit.worker.expect("it has fetched the copy"));
    let (id, at) = (id(copy.id), copy.fetched / SECOND);
    match visit == Some(copy.visit) {
        true => say!(
            lang,
            "The text was new, and {name} gave the copy the ID {id}.",
            "内容有变化，{name} 给副本分配了 ID {id}。"
        ),
        false => say!(
            lang,
            "Nothing new since {at} s, when {name} gave the stored copy the ID {id}.",
            "自第 {at} 秒起内容未变。当时 {name} 给副本分配了 ID {id}。"
        ),
    }
}

fn agreed(crawler: &Crawler, copy: &PageCopy, lang: Lang) -> String {
    let Some(stored) = &copy.stored else {
        return match crawler.storage.leader() {
            Some((node, _)) => say!(
                lang,
                "It goes to the leader n{node}, and is not committed yet.",
                "正交给领导者 n{node}，尚未提交。"
            ),
            None => say!(lang, "It waits for a leader.", "正在等待选出领导者。"),
        };
    };
    let at = stored.at / SECOND;
    let nodes = Vec::from_iter(stored.nodes.iter().map(|node| format!("n{node}"))).join(" ");
    match copy.damage {
        Some(Damage::Lost { leader, since }) => {
            let since = since / SECOND;
            say!(
                lang,
                "Committed at {at} s, on {nodes}. At {since} s, n{leader} became leader without it.",
                "第 {at} 秒在 {nodes} 上提交。第 {since} 秒，没有它的 n{leader} 成为领导者。"
            )
        }
        _ => say!(
            lang,
            "Committed at {at} s, on {nodes}.",
            "第 {at} 秒在 {nodes} 上提交。"
        ),
    }
}

fn stored(crawler: &Crawler, copy: &PageCopy, lang: Lang) -> Option<String> {
    let revision = copy.stored.as_ref()?.revision;
    Some(match (copy.damage, copy.indexed) {
        (
            Some(Damage::Overwritten {
                by,
                revision: later,
            }),
            _,
        ) => {
            let (other, id) = (words::letter(by), id(copy.id));
            say!(
                lang,
                "Revision {revision}. Revision {later} put page {other} under the same key, {id}.",
                "版本号 {revision}。版本 {later} 把页面 {other} 写到了同一个键 {id} 下。"
            )
        }
        (Some(Damage::Lost { leader, .. }), _) => say!(
            lang,
            "It was revision {revision}, but n{leader}'s store does not have it.",
            "原本的版本号是 {revision}，但 n{leader} 的存储里没有它。"
        ),
        (Some(Damage::Skipped { after, resumed }), _) => say!(
            lang,
            "Revision {revision}. The indexer read up to {after}, restarted, and watched from {resumed}.",
            "版本号 {revision}。索引器读到 {after}，重启后从 {resumed} 开始监听。"
        ),
        (None, Some(at)) => {
            let at = at / SECOND;
            say!(
                lang,
                "Revision {revision}, which the indexer read at {at} s.",
                "版本号 {revision}，索引器在第 {at} 秒读到。"
            )
        }
        (None, None) if crawler.indexer.is_up => say!(
            lang,
            "Revision {revision}, which the indexer has yet to read.",
            "版本号 {revision}，索引器还没读到。"
        ),
        (None, None) => say!(
            lang,
            "Revision {revision}. The indexer is down.",
            "版本号 {revision}。索引器已宕机。"
        ),
    })
}

fn merged(crawler: &Crawler, page: Page, lang: Lang) -> String {
    let search = crawler.search_for(page);
    let [(news, first), (topic, second)] = [0, 1].map(|at| {
        let (term, pages) = &search.lists[at];
        (term, letters(pages, lang))
    });
    let hits = letters(&search.hits, lang);
    say!(
        lang,
        "“{news}”: {first}. “{topic}”: {second}. Merged: {hits}.",
        "“{news}”：{first}。“{topic}”：{second}。归并得到：{hits}。"
    )
}

/// An incident's bug, with the line that shows it. `broken` is the system at its end.
#[must_use]
pub fn evidence(incident: &Incident, broken: &Crawler, lang: Lang) -> String {
    let (culprit, page) = (incident.culprit, incident.symptom.page());
    let (name, bug) = (words::name(culprit, lang), words::bug_of(incident, lang));
    let (site, lines) = (words::site(page), trace(broken, page, lang));
    // The ID looks harmless until the store has another page under it.
    let line = match culprit {
        Part::Ids => [&lines[2], &lines[4]]
            .map(String::as_str)
            .join(lang.say(" ", "")),
        _ => lines[culprit as usize].clone(),
    };
    say!(
        lang,
        "The bug was in “{name}”: {bug}. Following {site} showed it: {line}",
        "bug 出在“{name}”：{bug}。跟踪 {site} 就能看到：{line}"
    )
}
