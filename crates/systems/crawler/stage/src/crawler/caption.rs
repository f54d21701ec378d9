//! The sentence under the picture: the latest news, or else how to read this view.

use crawler::Part;
use crawler_world::crawler::{Command, CrawlerWorld, words};
use lesson::{Lang, say};
use stage_kit::{Frame, as_sentence, refusal_caption};

pub(super) fn of(frame: &Frame<CrawlerWorld>) -> String {
    let (world, lang) = (frame.world, frame.lang);
    let is_on_call = world.incident().is_some();
    // The clock's last beat is refused, which is no mistake of yours.
    if world.is_over() && !is_on_call {
        return say!(
            lang,
            "A run ends after ten minutes. Start again to go on.",
            "一次运行最长十分钟，请重新开始。"
        );
    }
    if frame.refusal().is_some() {
        return refusal_caption(lang).to_owned();
    }
    // The minute begins with everything in order, which would look like a success.
    if let (Some(Command::Repair(part)), Some(_)) = (frame.command(), frame.beat()) {
        let name = words::name(*part, lang);
        return say!(
            lang,
            "Replaying the minute, with “{name}” repaired.",
            "修复“{name}”，重放这一分钟。"
        );
    }
    if let Some(news) = world.news() {
        return as_sentence(news.sentence(lang), lang);
    }
    let sentences = match (world.opened(), world.followed(), world.spotlight()) {
        (Some(part), ..) if is_on_call => [
            key(part, lang),
            lang.say("Drag the time to rewind.", "拖动时间可以回看。"),
        ],
        (Some(part), ..) => [key(part, lang), invitation(part, lang)],
        (None, Some(_), _) => [
            lang.say(
                "Each line is what one part did with this page.",
                "每一行是一个组件对这个页面做的事。",
            ),
            frame.pick(
                lang.say(
                    "Choose a box above to open that part.",
                    "选择上面的方框可以打开组件。",
                ),
                lang.say(
                    "Choose a line to open that part.",
                    "选择一行可以打开对应的组件。",
                ),
            ),
        ],
        (None, None, Some(page)) if is_on_call => {
            let letter = words::letter(page);
            return say!(
                lang,
                "One part has a bug. Choose page {letter} to follow it, then open a part to repair it.",
                "有一个组件有 bug。选择页面 {letter} 来跟踪它，再打开组件进行修复。"
            );
        }
        (None, None, None) if is_on_call => lang.say(
            [
                "One part has a bug.",
                "Search to see which page is missing, and choose that page to follow it.",
            ],
            [
                "有一个组件有 bug。",
                "先搜索，看看漏掉了哪个页面，再选择它来跟踪。",
            ],
        ),
        (None, None, _) => lang.say(
            [
                "A to L are the pages.",
                "Choose one to follow it, or a part to open it.",
            ],
            ["A 到 L 是页面。", "选择一个来跟踪它，或者打开一个组件。"],
        ),
    };
    sentences.join(lang.say(" ", ""))
}

/// What the shapes of an open part mean.
fn key(part: Part, lang: Lang) -> &'static str {
    match part {
        Part::Wheel => lang.say(
            "A timer waits beside its slot, and is hollow until its last rotation.",
            "定时器在各自的槽旁等待，进入最后一圈之前是空心的。",
        ),
        Part::Shuffle => lang.say(
            "Each worker fetches its queue from the bottom.",
            "每个 worker 从下往上抓取自己的队列。",
        ),
        Part::Ids => lang.say(
            "Each row is a worker’s latest ID.",
            "每一行是一个 worker 最新的 ID。",
        ),
        Part::Raft => lang.say(
            "In a log, a letter is a new copy, and a dot is a new leader.",
            "日志里的字母是新副本，圆点表示换了领导者。",
        ),
        Part::Mvcc => lang.say(
            "The indexer has not read the hollow revisions.",
            "空心的版本是索引器没有读过的。",
        ),
        Part::Postings => lang.say(
            "A line joins the pages that the merge returns.",
            "连线的是归并返回的页面。",
        ),
    }
}

fn invitation(part: Part, lang: Lang) -> &'static str {
    match part {
        Part::Wheel => lang.say("A rotation takes 8 s.", "转一圈要 8 秒。"),
        Part::Shuffle => lang.say(
            "Choose one to crash or restart it.",
            "选择一个，可以让它崩溃或重启。",
        ),
        Part::Ids => lang.say(
            "Choose a worker to set its clock back.",
            "选择 worker，可以回拨它的时钟。",
        ),
        Part::Raft => lang.say(
            "Choose a node or a link to break it.",
            "选择节点或链路，可以制造故障。",
        ),
        Part::Mvcc => lang.say(
            "Choose it to crash or restart it.",
            "选择索引器，可以让它崩溃或重启。",
        ),
        Part::Postings => lang.say(
            "Choose the search for other words.",
            "选择搜索框，可以换一个查询。",
        ),
    }
}

/// The three numbers, as a sentence.
pub(super) fn numbers(world: &CrawlerWorld, lang: Lang) -> String {
    as_sentence(world.numbers().sentence(lang), lang)
}
