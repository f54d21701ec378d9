//! Reads: ReadIndex makes a read pass three checks, and a read that skips any of them can be stale.

use raft_world::raft::{Operation, OperationOutcome, RaftWorld, ReadMode, Request};
use stage_kit::shapes::{
    arrow, disc, fitted, group, keyed, path, pill, stroke, text, through, tick, token,
};
use stage_kit::{Frame, Picture};
use yew::Html;

use super::captions::{self, Topic};
use super::context::{Context, Heading};
use super::entries::value;
use super::rows::Rows;
use super::{clients, logs};

/// How a read stands at one check.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Gate {
    Closed,
    Passed,
    Skipped,
}

pub(in crate::raft) fn draw(frame: &Frame<RaftWorld>) -> Picture {
    let context = &Context::of(frame);
    let rows = Rows::new(context, context.pick(164.0, 104.0));
    let operations = frame.world.history().operations();
    let read = operations
        .last()
        .and_then(|operation| match operation.asked {
            Request::Read(mode) if mode != ReadMode::Log => Some((&**operation, mode)),
            _ => None,
        });
    let (footer, heading) = match read {
        Some((read, mode)) => {
            let gates = gates(context, read, mode);
            (
                track(context, &rows, operations.len(), read, gates),
                heading(context, read, gates),
            )
        }
        None => (clients::draw(context), None),
    };
    let heading = clients::anomaly(context)
        .or(heading)
        .unwrap_or_else(|| logs::heading(context, &rows));
    let is_served = frame
        .since()
        .iter()
        .any(|it| matches!(it, raft_world::raft::Event::Answered { value: Some(_), .. }));
    Picture::new(
        captions::caption(context, Topic::Logs),
        vec![rows.draw(), footer, context.heading(heading)],
    )
    .slow(is_served)
}

/// The checks in order: the leader has committed in its term, a majority confirms it, and the read index is applied.
fn gates(context: &Context, read: &Operation, mode: ReadMode) -> [Gate; 3] {
    let leader = context
        .node(read.node)
        .and_then(|it| context.node(it.seen.leader)?.node);
    let is_current = leader.is_some_and(|it| it.log().term(it.log().committed()) == Ok(it.term()));
    let is_answered = matches!(read.end, OperationOutcome::Answered { .. });
    let is_confirmed = is_answered || read.confirmed.is_some();
    let gate = |is_passed| {
        if is_passed {
            Gate::Passed
        } else {
            Gate::Closed
        }
    };
    match mode {
        ReadMode::Local => [Gate::Skipped; 3],
        ReadMode::Lease => [gate(is_confirmed), Gate::Skipped, gate(is_answered)],
        _ => [
            gate(is_confirmed || is_current),
            gate(is_confirmed),
            gate(is_answered),
        ],
    }
}

/// The read's way from its client, through or over the gates, to its result.
fn track(
    context: &Context,
    rows: &Rows,
    number: usize,
    read: &Operation,
    gates: [Gate; 3],
) -> Html {
    let width = context.frame.size().0;
    let (y, reach, radius) = context.pick(
        (rows.bottom + 74.0, 26.0, 17.0),
        (rows.bottom + 46.0, 15.0, 11.0),
    );
    let x = |at: usize| width * (0.2 + 0.225 * at as f64);
    let (start, end) = (width * 0.03, width * 0.79);
    let names = context.say(
        [
            ["commit in", "own term"],
            ["majority", "confirms"],
            ["read index", "applied"],
        ],
        [
            ["本任期", "已有提交"],
            ["多数派", "确认"],
            ["已应用到", "读索引"],
        ],
    );
    let mut shapes = Vec::new();
    let mut way = vec![(start, y)];
    let stop = gates.iter().position(|it| *it == Gate::Closed);
    for (at, gate) in gates.into_iter().enumerate() {
        let post = |class| path(class, through(&[(x(at), y - reach), (x(at), y + reach)]));
        shapes.push(match gate {
            Gate::Closed => post("waits line band"),
            Gate::Skipped => post("plain line thick dashed"),
            Gate::Passed => group(
                "good",
                vec![
                    post("line"),
                    disc("hollow", (x(at), y - reach), radius * 0.7),
                    tick((x(at), y - reach), radius * 0.35),
                ],
            ),
        });
        for (line, words) in names[at].into_iter().enumerate() {
            let class = if gate == Gate::Skipped { "quiet" } else { "b" };
            shapes.push(text(
                class,
                (
                    x(at),
                    y + reach + (line as f64 + 0.9) * context.pick(17.0, 14.0),
                ),
                words,
            ));
        }
        if gate == Gate::Skipped && stop.is_none_or(|stop| at < stop) {
            let (side, over) = (width * 0.05, y - reach - context.pick(12.0, 7.0));
            way.extend([
                (x(at) - side, y),
                (x(at) - side, over),
                (x(at) + side, over),
                (x(at) + side, y),
            ]);
            shapes.push(text(
                "small waits coloured b",
                (x(at), over - context.pick(13.0, 10.0)),
                context.say("skipped", "跳过"),
            ));
        }
    }
    // The gates must appear before the read reaches them.
    let mut shapes = vec![keyed("gates", (0.0, 0.0)).span((0.0, 0.1)).draw(shapes)];
    let at = (
        stop.map_or(end - radius - 4.0, |stop| x(stop) - radius - 8.0),
        y,
    );
    way.push(at);
    let (colour, outcome) = clients::outcome(context, number, read);
    let key = format!("way-{number}-{}", stop.unwrap_or(3));
    shapes.push(stroke(key, "ink", &way, (0.0, 0.6)));
    let client = fitted(
        &value(read.client.as_deref().unwrap_or_default()),
        10.0,
        radius * 2.0,
    );
    let is_new = context
        .frame
        .before()
        .is_none_or(|it| it.history().operations().len() != number);
    let via = if is_new { &way[1..way.len() - 1] } else { &[] };
    shapes.push(
        keyed(format!("read-{number}"), at)
            .class("ink")
            .from((start, y))
            .via(via)
            .span((0.0, 0.6))
            .draw(token(true, radius, client)),
    );
    let size = (width * 0.2, reach * 2.0);
    let (result, register) = ((end + size.0 / 2.0, y), rows.register_at(read.node));
    let words = text(
        if stop.is_none() { "on b" } else { "coloured b" },
        (0.0, 0.0),
        fitted(&outcome, 11.0, size.0),
    );
    if stop.is_some() {
        shapes.push(
            keyed(format!("pending-{number}"), result)
                .class(colour)
                .draw(vec![pill("hollow dashed", (0.0, 0.0), size, 10.0), words]),
        );
    } else {
        let (edge, beside) = (width - 3.0, register.0 + context.pick(33.0, 20.0));
        let line = [
            (beside, register.1),
            (edge, register.1),
            (edge, y - reach - 22.0),
            (register.0, y - reach - 22.0),
            (register.0, y - reach),
        ];
        shapes.push(arrow(format!("source-{number}"), colour, &line, (0.6, 1.0)));
        let answer = keyed(format!("answer-{number}"), result)
            .class(colour)
            .from((result.0, register.1))
            .span((0.6, 1.0));
        shapes.push(answer.draw(vec![pill("solid", (0.0, 0.0), size, 10.0), words]));
    }
    shapes.into_iter().collect()
}

fn heading(context: &Context, read: &Operation, gates: [Gate; 3]) -> Option<Heading> {
    let (colour, en, zh) = match gates {
        _ if read.end == OperationOutcome::GaveUp => return None,
        [Gate::Closed, ..] => (
            "waits",
            "The read waits for an up-to-date leader",
            "读取在等领导者提交本任期的条目",
        ),
        [_, Gate::Closed, _] => (
            "waits",
            "The read waits for a majority",
            "读取在等多数派确认",
        ),
        [.., Gate::Closed] => (
            "waits",
            "The read waits for the log to be applied",
            "读取在等日志应用到读索引",
        ),
        [Gate::Skipped, ..] => ("ink", "A local read checks nothing", "本地读取不做任何检查"),
        [_, Gate::Skipped, _] => ("ink", "A lease read asks no majority", "租约读不询问多数派"),
        _ => (
            "good",
            "All three checks pass: the read is fresh",
            "三项检查都通过：读到最新的值",
        ),
    };
    Some(Heading(colour, context.say(en, zh).into()))
}
