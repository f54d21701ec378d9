//! Says in one sentence where a trace's time went.

use std::cmp::Reverse;

use lesson::say;
use traces::Kind;

use super::operations::{self, Operation};
use super::{View, text};

pub(super) struct Verdict {
    pub sentence: String,
    /// The label of the operation that it blames, if any.
    pub operation: Option<String>,
}

pub(super) fn of(view: View) -> Verdict {
    let lang = view.lang;
    let operations = operations::of(view).into_values();
    let top = operations
        .min_by_key(|operation| Reverse((operation.critical_ns, operation.self_ns)))
        .expect("a trace has a span");
    let sentence = if top.self_ns == 0 && view.analysis.path.duration_ns() == 0 {
        say!(
            lang,
            "No span in this trace has a duration, so it cannot show where the time went.",
            "这条链路里的 span 都没有耗时，看不出时间花在了哪里。"
        )
    } else if view.trace.spans.len() == 1 {
        let whole = text::duration(view.analysis.duration_ns);
        say!(
            lang,
            "This trace has only one span, so it cannot show where its {whole} went.",
            "这条链路只有一个 span，看不出这 {whole} 花在了哪里。"
        )
    } else if !rests_on_path(view) {
        return without_path(view);
    } else {
        return of_loop(view, &top).unwrap_or_else(|| on_path(view, &top));
    };
    Verdict {
        sentence,
        operation: None,
    }
}

/// Whether the critical path covers enough of the trace to say where its time went.
pub(super) fn rests_on_path(view: View) -> bool {
    view.analysis.coverage_permille() >= 500
}

/// Calls such as `SELECT item 1` to `8` have different names, and may together take more than the `top` operation.
fn of_loop(view: View, top: &Operation) -> Option<Verdict> {
    let path = &view.analysis.path;
    let time_ns = |spans: &[usize]| spans.iter().map(|&it| path.time_ns[it]).sum::<i64>();
    let loops = view.analysis.repeats.iter().map(|it| &it.spans);
    let calls = loops.max_by_key(|it| time_ns(it));
    let calls = calls.filter(|it| time_ns(it) > top.critical_ns)?;
    let (label, count) = (view.label(calls[0]), text::number(calls.len()));
    let (time, whole, share) = (
        text::duration(time_ns(calls)),
        text::duration(path.duration_ns()),
        text::percent(time_ns(calls), path.duration_ns()),
    );
    let sentence = say!(
        view.lang,
        "Of the request's {whole}, the largest part, {time} ({share}), went to {count} calls such as “{label}”.",
        "请求耗时 {whole}，其中最大的一块是“{label}”这类的 {count} 次调用，占 {time}（{share}）。"
    );
    Some(Verdict {
        sentence,
        operation: Some(label),
    })
}

/// `top` has the most time on the critical path.
fn on_path(view: View, top: &Operation) -> Verdict {
    let View {
        lang,
        trace,
        analysis,
        ..
    } = view;
    let label = view.label(top.busiest);
    let whole_ns = analysis.path.duration_ns();
    let (time, whole, share) = (
        text::duration(top.critical_ns),
        text::duration(whole_ns),
        text::percent(top.critical_ns, whole_ns),
    );
    let children = &trace.nodes[top.most_critical].children;
    let is_remote_call = trace.spans[top.most_critical].kind == Kind::Client
        && children
            .iter()
            .any(|&child| trace.spans[child].kind == Kind::Server);
    let detail = if is_remote_call {
        lang.say(
            ", outside the server's span: look at the network and at queues",
            "，且不在服务端 span 之内：请检查网络和排队",
        )
        .into()
    } else if top.spans_on_path > 1 {
        let spans = text::spans(lang, top.spans_on_path);
        lang.say(format!(", across {spans}"), format!("，分布在 {spans} 中"))
    } else if !children.is_empty() {
        lang.say(" itself, not counting its children", "，不含它的子 span")
            .into()
    } else {
        String::new()
    };
    let sentence = lang.say(
        format!("Of the request's {whole}, the largest part, {time} ({share}), went to “{label}”{detail}."),
        format!("请求耗时 {whole}，其中最大的一块是“{label}”，占 {time}（{share}）{detail}。"),
    );
    Verdict {
        sentence,
        operation: Some(label),
    }
}

/// The verdict on a trace whose critical path is missing, or too short to say where the time went.
fn without_path(view: View) -> Verdict {
    let (lang, whole_ns) = (view.lang, view.analysis.duration_ns);
    let root = if view.trace.root.is_some() {
        let (root, whole) = (
            text::duration(view.analysis.path.duration_ns()),
            text::duration(whole_ns),
        );
        lang.say(
            format!("The root span takes only {root} of this trace's {whole}"),
            format!("整条链路耗时 {whole}，根 span 只占 {root}"),
        )
    } else {
        lang.say("This trace has no root span", "这条链路没有根 span")
            .into()
    };
    let idle_ns = idle_ns(view);
    if idle_ns > whole_ns / 2 {
        let (idle, share) = (text::duration(idle_ns), text::percent(idle_ns, whole_ns));
        let sentence = lang.say(
            format!("{root}; the largest part, {idle} ({share}), is gaps in which no span runs."),
            format!("{root}；最大的一块是没有任何 span 在运行的空档，共 {idle}（{share}）。"),
        );
        return Verdict {
            sentence,
            operation: None,
        };
    }
    let busiest = operations::of(view)
        .into_values()
        .max_by_key(|it| it.self_ns)
        .unwrap_or_default();
    let (label, time) = (view.label(busiest.busiest), text::duration(busiest.self_ns));
    let detail = if busiest.spans > 1 {
        let spans = text::spans(lang, busiest.spans);
        lang.say(format!(", across {spans}"), format!("，分布在 {spans} 中"))
    } else {
        String::new()
    };
    let sentence = lang.say(
        format!("{root}; of all operations, “{label}” has the most self time: {time}{detail}."),
        format!("{root}；所有操作中，自身耗时最多的是“{label}”：{time}{detail}。"),
    );
    Verdict {
        sentence,
        operation: Some(label),
    }
}

/// The time between the trace's start and end in which no span runs.
fn idle_ns(view: View) -> i64 {
    let nodes = view.trace.nodes.iter();
    let mut intervals: Vec<_> = nodes.map(|node| (node.start_ns, node.end_ns)).collect();
    intervals.sort_unstable();
    let (mut idle_ns, mut busy_until) = (0, intervals[0].0);
    for (start, end) in intervals {
        idle_ns += (start - busy_until).max(0);
        busy_until = busy_until.max(end);
    }
    idle_ns
}
