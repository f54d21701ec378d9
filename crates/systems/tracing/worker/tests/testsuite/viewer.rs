//! The viewer, driven by the requests that the page sends.

use lesson::Lang;
use trace_worker::{Action, Request, Response, Slot, Viewer, WINDOW};

fn ask(viewer: &mut Viewer, request: Request, file: &str) -> Vec<Response> {
    let mut responses = Vec::new();
    viewer.handle(request, file.as_bytes(), &mut |response| {
        responses.push(response)
    });
    responses
}

macro_rules! find {
    ($variant:ident, $responses:expr) => {
        $responses
            .into_iter()
            .find_map(|response| {
                if let Response::$variant(it) = response {
                    Some(it)
                } else {
                    None
                }
            })
            .expect(stringify!($variant))
    };
}

/// A Zipkin file in which each span is the child of the one before, and has a service of its own.
fn chain(count: usize) -> String {
    let span = |n: usize| {
        let (parent, duration) = (n - 1, 2 * (count - n) + 1);
        format!(
            r#"{{"traceId":"a","id":"{n}","parentId":"{parent}","timestamp":{n},"duration":{duration},"localEndpoint":{{"serviceName":"s{n}"}}}}"#
        )
    };
    (1..=count).map(span).collect()
}

#[test]
fn the_example_blames_its_queries_and_has_the_three_findings() {
    let mut viewer = Viewer::default();
    let overview = find!(Overview, ask(&mut viewer, Request::Example(Lang::En), ""));
    assert_eq!(
        overview.verdict,
        "Of the request's 614 ms, the largest part, 360 ms (59%), went to “postgres: SELECT products”, across 12 spans. \
         These findings could change the answer: “Orphan spans”."
    );
    assert!(
        overview
            .coverage
            .contains("95% of the trace: 614 ms of 648 ms"),
        "{}",
        overview.coverage
    );
    let headings: Vec<&str> = overview
        .findings
        .iter()
        .map(|line| line.cells[0].as_str())
        .collect();
    assert_eq!(
        headings,
        ["Possible N+1 calls", "Orphan spans", "Possible clock skew"]
    );
    let comparison = find!(Comparison, ask(&mut viewer, Request::Compare(1), ""));
    assert_eq!(
        comparison.lines[0].cells[..4],
        [
            "postgres: SELECT products",
            "12 → 1",
            "360 ms → 38 ms",
            "−322 ms"
        ]
    );
    assert_eq!(
        find!(Overview, ask(&mut viewer, Request::CorrectSkew(false), "")).corrects_skew,
        Some(false)
    );
    assert_eq!(
        find!(Overview, ask(&mut viewer, Request::CorrectSkew(true), "")),
        overview
    );
}

#[test]
fn collapsing_hides_descendants_and_selecting_one_shows_it_again() {
    let mut viewer = Viewer::default();
    ask(&mut viewer, Request::Read(Lang::En, Slot::First), &chain(5));
    for (action, total, selected) in [
        (Action::Move(1), 5, 0),
        (Action::Right, 5, 1),
        (Action::Left, 2, 1),
        (Action::Left, 2, 0),
        (Action::Select(3), 5, 3),
        (Action::CollapseAll, 2, 1),
        (Action::Toggle(1), 3, 1),
        (Action::Move(i32::MAX), 3, 2),
        (Action::Select(99), 3, 2),
        (Action::ExpandAll, 5, 2),
    ] {
        let rows = find!(Rows, ask(&mut viewer, Request::Act(action), ""));
        assert_eq!(
            (rows.total, rows.selected),
            (total, Some(selected)),
            "{action:?}"
        );
    }
}

#[test]
fn responses_stay_small_for_a_large_trace() {
    let mut viewer = Viewer::default();
    let mut responses = ask(
        &mut viewer,
        Request::Read(Lang::Zh, Slot::First),
        &chain(20_000),
    );
    responses.extend(ask(
        &mut viewer,
        Request::Read(Lang::Zh, Slot::Second),
        &chain(10_000),
    ));
    assert!(
        responses
            .iter()
            .all(|response| postcard::to_vec(response).unwrap().len() < 10_000)
    );
    assert!(find!(Comparison, responses).verdict.contains("40 ms"));
    assert_eq!(
        find!(Rows, ask(&mut viewer, Request::Scroll(usize::MAX), "")).first,
        20_000 - WINDOW
    );
}

#[test]
fn a_refused_file_leaves_the_open_trace_alone() {
    let mut viewer = Viewer::default();
    let rows = find!(Rows, ask(&mut viewer, Request::Example(Lang::En), "")).rows;
    let why = find!(
        Failed,
        ask(
            &mut viewer,
            Request::Read(Lang::En, Slot::First),
            "{\n  data"
        )
    );
    assert_eq!(
        why,
        "Line 2, column 3: invalid JSON (key must be a string)."
    );
    assert_eq!(
        find!(Rows, ask(&mut viewer, Request::Scroll(0), "")).rows,
        rows
    );
}

#[test]
fn numbers_are_rounded_without_misleading() {
    let file = r#"[{"traceId":"a","id":"1","name":"root","timestamp":1,"duration":999600},
        {"traceId":"a","id":"2","parentId":"1","name":"child","timestamp":2,"duration":1.5}]"#;
    let responses = ask(
        &mut Viewer::default(),
        Request::Read(Lang::En, Slot::First),
        file,
    );
    let lines = find!(Overview, responses).critical;
    assert_eq!(lines[0].cells[2..], ["1 s", ">99%"]);
    assert_eq!(lines[1].cells[2..], ["1.5 µs", "<1%"]);
}

#[test]
fn a_late_consumer_is_not_clock_skew_and_the_verdict_names_the_gap() {
    let verdict = |start_ms: u32, duration_ms: u32| {
        let file = format!(
            r#"[{{"traceId":"a","id":"1","name":"send","kind":"PRODUCER","timestamp":1000,"duration":10000,"localEndpoint":{{"serviceName":"shop"}}}},
                {{"traceId":"a","id":"2","parentId":"1","name":"read","kind":"CONSUMER","timestamp":{start_ms}000,"duration":{duration_ms}000,"localEndpoint":{{"serviceName":"mail"}}}}]"#
        );
        let read = Request::Read(Lang::En, Slot::First);
        let overview = find!(Overview, ask(&mut Viewer::default(), read, &file));
        assert_eq!(overview.corrects_skew, None);
        overview.verdict
    };
    assert_eq!(
        verdict(96, 5),
        "The root span takes only 10 ms of this trace's 100 ms; the largest part, 85 ms (85%), is gaps in which no span runs."
    );
    assert_eq!(
        verdict(21, 80),
        "The root span takes only 10 ms of this trace's 100 ms; of all operations, “mail: read” has the most self time: 80 ms."
    );
}

#[test]
fn calls_that_differ_only_in_their_digits_are_one_part_of_the_verdict() {
    let span = |id: u32, name: &str, start_ms: u32, ms: u32| {
        let parent = if id == 1 { "" } else { r#""parentId":"1","# };
        format!(
            r#"{{"traceId":"a","id":"{id}",{parent}"name":"{name}","timestamp":{start_ms}000,"duration":{ms}000,"localEndpoint":{{"serviceName":"shop"}}}}"#
        )
    };
    let mut spans = vec![span(1, "GET /cart", 1, 100), span(2, "render", 61, 35)];
    spans.extend((1..=8).map(|item| span(2 + item, &format!("SELECT item {item}"), 6 * item, 6)));
    let (read, file) = (Request::Read(Lang::En, Slot::First), spans.concat());
    let verdict = find!(Overview, ask(&mut Viewer::default(), read, &file)).verdict;
    let blamed = "48 ms (48%), went to 8 calls such as “shop: SELECT item 1”.";
    assert!(verdict.contains(blamed), "{verdict}");
}
