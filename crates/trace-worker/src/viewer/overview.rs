//! The summary of a trace: where the time went, the costliest operations, and the service map.

use traces::{Kind, Warning, layout};

use super::operations::{self, Operation};
use super::{View, findings, text};
use crate::{Line, Map, MapCall, MapService, Overview};

const LISTED_OPERATIONS: usize = 10;
const MAPPED_SERVICES: usize = 40;
const MAPPED_CALLS: usize = 120;

pub(super) fn of(view: View, index: usize, corrected: bool) -> Overview {
    let View {
        lang,
        trace,
        analysis,
        ..
    } = view;
    let mut operations: Vec<Operation> = operations::of(view).into_values().collect();
    let table = |operations: &[Operation], pick: fn(&Operation) -> (usize, usize, i64)| {
        let whole = operations
            .iter()
            .fold(0, |sum: i64, it| sum.saturating_add(pick(it).2));
        let line = |(target, spans, ns)| Line {
            target,
            cells: vec![
                view.label(target),
                text::number(spans),
                text::duration(ns),
                text::percent(ns, whole),
            ],
        };
        operations
            .iter()
            .map(pick)
            .take_while(|row| row.2 > 0)
            .take(LISTED_OPERATIONS)
            .map(line)
            .collect()
    };
    operations.sort_by_key(|it| -it.self_ns);
    let own = table(&operations, |it| (it.busiest, it.spans, it.self_ns));
    operations.sort_by_key(|it| -it.critical_ns);
    let critical = table(&operations, |it| {
        (it.most_critical, it.spans_on_path, it.critical_ns)
    });
    let has_skew = trace
        .warnings
        .iter()
        .any(|warning| matches!(warning, Warning::ClockAdjusted { .. }));
    let facts = [
        text::duration(analysis.duration_ns),
        text::spans(lang, trace.spans.len()),
        text::count(lang, analysis.graph.services.len(), "service", "个服务"),
        format!(
            "{} {}",
            lang.say("trace ID", "Trace ID"),
            text::clip(view.id, 32)
        ),
    ];
    Overview {
        trace: index,
        title: view.label(trace.order[0]),
        facts: facts.join(" · "),
        verdict: verdict(view, &operations[0]),
        coverage: coverage(view),
        findings: findings::of(view),
        corrects_skew: (has_skew || !corrected).then_some(corrected),
        critical,
        own,
        map: map(view),
    }
}

/// `top` has the most time on the critical path or, if there is no path, the most self time.
fn verdict(view: View, top: &Operation) -> String {
    let View {
        lang,
        trace,
        analysis,
        ..
    } = view;
    let (label, whole_ns) = (view.label(top.busiest), analysis.path.duration_ns());
    if top.self_ns == 0 && whole_ns == 0 {
        return lang
            .say(
                "No span in this trace has a duration.",
                "这条链路里的 span 都没有耗时。",
            )
            .into();
    }
    if analysis.coverage_permille() < 500 {
        return verdict_without_path(view);
    }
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
    lang.say(
        format!("Of the request's {whole}, the largest part, {time} ({share}), went to “{label}”{detail}."),
        format!("请求耗时 {whole}，其中最大的一块是“{label}”，占 {time}（{share}）{detail}。"),
    )
}

/// The verdict on a trace whose critical path is missing, or too short to say where the time went.
fn verdict_without_path(view: View) -> String {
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
        return lang.say(
            format!("{root}; the largest part, {idle} ({share}), is gaps in which no span runs."),
            format!("{root}；最大的一块是没有任何 span 在运行的空档，共 {idle}（{share}）。"),
        );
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
    lang.say(
        format!("{root}; of all operations, “{label}” has the most self time: {time}{detail}."),
        format!("{root}；所有操作中，自身耗时最多的是“{label}”：{time}{detail}。"),
    )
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

fn coverage(view: View) -> String {
    let View {
        lang,
        trace,
        analysis,
        ..
    } = view;
    let (path_ns, whole_ns) = (analysis.path.duration_ns(), analysis.duration_ns);
    if trace.root.is_none() {
        return lang
            .say(
                "Every span names a parent, so there is no root span and no critical path.",
                "每个 span 都有父 span ID，所以没有根 span，也没有关键路径。",
            )
            .into();
    }
    if path_ns == whole_ns {
        return lang
            .say(
                "The critical path covers 100% of the trace.",
                "关键路径覆盖了整条链路的 100%。",
            )
            .into();
    }
    let (share, path, whole) = (
        text::percent(path_ns, whole_ns),
        text::duration(path_ns),
        text::duration(whole_ns),
    );
    lang.say(
        format!("The critical path covers {share} of the trace: {path} of {whole}. The rest is before or after the root span, as asynchronous work can be."),
        format!("关键路径覆盖了整条链路的 {share}：{whole} 中的 {path}。其余时间在根 span 之前或之后，例如异步任务。"),
    )
}

fn map(view: View) -> Map {
    let (lang, graph) = (view.lang, &view.analysis.graph);
    let mut kept: Vec<usize> = (0..graph.services.len()).collect();
    kept.sort_by_key(|&index| {
        (
            -graph.services[index].critical_ns,
            -graph.services[index].self_ns,
        )
    });
    kept.truncate(MAPPED_SERVICES);
    kept.sort_unstable();
    let position = |service| kept.binary_search(&service).ok();
    let call = |call: &traces::Call| {
        Some(MapCall {
            from: position(call.from)?,
            to: position(call.to)?,
            count: call.count,
            in_cycle: call.in_cycle,
        })
    };
    let mut calls: Vec<MapCall> = graph.calls.iter().filter_map(call).collect();
    calls.sort_by_key(|call| std::cmp::Reverse(call.count));
    calls.truncate(MAPPED_CALLS);
    let positions = layout::place(
        kept.len(),
        &calls
            .iter()
            .map(|call| (call.from, call.to))
            .collect::<Vec<_>>(),
    )
    .places;
    let services = kept
        .iter()
        .map(|&index| &graph.services[index])
        .zip(positions)
        .map(|(service, location)| MapService {
            name: text::service(lang, &service.name),
            place: (location.layer, location.slot),
            spans: service.spans,
            own: text::duration(service.self_ns),
            critical: (service.critical_ns > 0).then(|| text::duration(service.critical_ns)),
        });
    let omitted = match (
        graph.services.len() - kept.len(),
        graph.calls.len() - calls.len(),
    ) {
        (0, 0) => String::new(),
        (services, edges) => {
            let (services, edges) = (
                text::count(lang, services, "service", "个服务"),
                text::count(lang, edges, "edge", "条边"),
            );
            lang.say(
                format!("The map leaves out {services} and {edges}."),
                format!("图中省略了 {services}和 {edges}。"),
            )
        }
    };
    Map {
        services: services.collect(),
        calls,
        omitted,
    }
}
