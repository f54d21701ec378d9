//! Log replication: an entry is committed once a majority has it, and until then a new leader can overwrite it.

use raft::{EventKind, Index};
use raft_world::raft::{EntrySummary, Event, RaftWorld, Request};
use sim::{Invariant, SimEvent};
use stage_kit::shapes::{arrow, text};
use stage_kit::{Frame, Picture};
use yew::Html;

use super::captions::{self, Topic};
use super::context::{Context, Heading};
use super::entries::{self, content, holders, is_committed, is_write, request_id, value};
use super::rows::Rows;
use super::{ballots, clients, election};

pub(in crate::raft) fn draw(frame: &Frame<RaftWorld>) -> Picture {
    let context = &Context::of(frame);
    let below = context.pick(32.0, 20.0);
    let rows = Rows::new(context, clients::height(context) + below);
    let write = latest_write(context).filter(|it| it.index >= rows.first);
    let duplicate = entries::duplicate(context).filter(|[first, _]| first.index >= rows.first);
    let shapes = vec![
        write
            .map(|it| rows.highlight(it, below - 2.0))
            .unwrap_or_default(),
        rows.draw(),
        match duplicate {
            Some(pair) => retry(context, &rows, pair, below),
            None => copies(context, &rows, write, below),
        },
        clients::draw(context),
        context.heading(heading(context, &rows)),
    ];
    let is_slow = frame
        .beat()
        .is_some_and(|it| ["overwritten", "installed"].contains(&it.kind));
    Picture::new(captions::caption(context, Topic::Logs), shapes).slow(is_slow)
}

fn all_entries<'a>(context: &'a Context) -> impl Iterator<Item = &'a EntrySummary> {
    context.view.nodes.iter().flat_map(|it| &it.seen.log)
}

fn latest_write<'a>(context: &'a Context) -> Option<&'a EntrySummary> {
    all_entries(context)
        .filter(|it| is_write(it))
        .max_by_key(|it| (it.term, it.index))
}

/// Below each column, how many nodes have its most widespread entry, or the latest write.
fn copies(context: &Context, rows: &Rows, write: Option<&EntrySummary>, height: f64) -> Html {
    let (y, nodes) = (rows.bottom + height / 2.0 - 1.0, context.view.nodes.len());
    let count = |index: Index| {
        let widespread = all_entries(context)
            .filter(|it| it.index == index)
            .max_by_key(|it| holders(context, it).len());
        let entry = write
            .filter(|it| it.index == index && !is_replaced(context, it))
            .or(widespread)?;
        let colour = if is_committed(context, entry) {
            "good"
        } else {
            "waits"
        };
        Some(text(
            &format!("head coloured {colour}"),
            (rows.x(index), y),
            format!("{}/{nodes}", holders(context, entry).len()),
        ))
    };
    let title = text(
        "small quiet",
        (context.pick(146.0, 85.0), y),
        context.say("copies", "副本数"),
    );
    (rows.first..=rows.last)
        .filter_map(count)
        .chain([title])
        .collect()
}

/// Whether another entry is committed in its place.
fn is_replaced(context: &Context, entry: &EntrySummary) -> bool {
    all_entries(context)
        .any(|it| it.index == entry.index && it != entry && is_committed(context, it))
}

/// An arrow from a request's first entry to its second.
fn retry(context: &Context, rows: &Rows, [first, second]: [&EntrySummary; 2], height: f64) -> Html {
    let (left, right, top, y) = (
        rows.x(first.index),
        rows.x(second.index),
        rows.bottom - 6.0,
        rows.bottom + height / 2.0,
    );
    let link = arrow(
        format!("retry-{}", second.index),
        "waits",
        &[(left, top), (left, y), (right, y), (right, top)],
        (0.4, 1.0),
    );
    [
        link,
        text(
            "waits coloured b halo",
            ((left + right) / 2.0, y),
            context.say("retry", "重试"),
        ),
    ]
    .into_iter()
    .collect()
}

pub(super) fn heading(context: &Context, rows: &Rows) -> Heading {
    let say = |colour, en: String, zh: String| Heading(colour, context.say(en, zh));
    if let Some(heading) = repetition(context)
        .or_else(|| violation(context))
        .or_else(|| clients::anomaly(context))
    {
        return heading;
    }
    for event in context.events.iter().rev() {
        match (event, event.happening()) {
            (
                Event::Asked {
                    asked: Request::Write(_),
                    ..
                },
                _,
            ) => break,
            (Event::Saved(id, index), _) => {
                return say(
                    "ink",
                    format!("n{id} compacts its log up to entry {index}"),
                    format!("n{id} 把日志压缩到条目 {index}"),
                );
            }
            (_, Some(SimEvent::Installed(id, _))) => {
                return say(
                    "good",
                    format!("n{id} catches up from a snapshot"),
                    format!("n{id} 靠快照追上进度"),
                );
            }
            (
                _,
                Some(SimEvent::Node(raft::Event {
                    node,
                    kind: EventKind::FoundConflict { .. },
                    ..
                })),
            ) => {
                let Some(lost) = rows.overwritten.iter().find(|it| it.node == *node) else {
                    break;
                };
                let id = (lost.index, lost.term);
                let losers = rows
                    .overwritten
                    .iter()
                    .filter(|it| (it.index, it.term) == id)
                    .count();
                let had = losers
                    + all_entries(context)
                        .filter(|it| (it.index, it.term) == id)
                        .count();
                let (what, nodes) = (
                    lost.text
                        .as_ref()
                        .map_or("?".to_owned(), |it| content(context, it)),
                    context.view.nodes.len(),
                );
                return say(
                    "bad",
                    format!("“{what}” reached {had} of {nodes}, and is overwritten"),
                    format!("“{what}”曾有 {had}/{nodes} 个副本，现被覆盖"),
                );
            }
            _ => {}
        }
    }
    let Some(write) = latest_write(context) else {
        return election::heading(context, &ballots::current(context));
    };
    let (what, count, nodes) = (
        content(context, &write.text),
        holders(context, write).len(),
        context.view.nodes.len(),
    );
    let leader = context.view.leaders().first().and_then(|it| it.node);
    let id = raft::EntryId {
        term: write.term,
        index: write.index,
    };
    let is_counted = leader.is_some_and(|it| {
        it.term() > id.term && it.log().contains(id) && it.tracker().committed() >= id.index
    });
    match is_committed(context, write) {
        false if is_counted => say(
            "waits",
            format!("On {count} of {nodes}, but its term is old: no commit"),
            format!("有 {count}/{nodes} 个副本，但属于旧任期：不提交"),
        ),
        true => say(
            "good",
            format!("“{what}” is on {count} of {nodes} nodes: committed"),
            format!("“{what}”有 {count}/{nodes} 个副本：已提交"),
        ),
        false => say(
            "waits",
            format!("“{what}” is on {count} of {nodes} nodes: uncommitted"),
            format!("“{what}”有 {count}/{nodes} 个副本：未提交"),
        ),
    }
}

/// What became of a request that is in a log twice, once it is committed.
fn repetition(context: &Context) -> Option<Heading> {
    let [_, second] =
        entries::duplicate(context).filter(|[_, second]| is_committed(context, second))?;
    let request = value(request_id(&second.text)?);
    Some(match context.frame.world.setup().sessions {
        true => Heading(
            "good",
            context.say(
                format!("{request} is logged twice, but applied once"),
                format!("{request} 两次进入日志，只生效一次"),
            ),
        ),
        false => Heading(
            "bad",
            context.say(
                format!("The retry applies {request} a second time"),
                format!("重试让 {request} 再次生效"),
            ),
        ),
    })
}

pub(super) fn violation(context: &Context) -> Option<Heading> {
    let (en, zh) = match context.frame.world.violation()?.invariant {
        Invariant::LeaderCompleteness => (
            "The new leader lacks a committed entry",
            "新领导者缺少已提交的条目",
        ),
        _ => ("A safety invariant is violated", "安全性不变量被违反"),
    };
    Some(Heading("bad", context.say(en, zh).into()))
}
