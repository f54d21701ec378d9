//! Runs that fail, never end, or are too large to show.

use workbench::Move;

use super::{Bench, changed, solution};

const HEAP: &str = "timers-heap";

#[test]
fn a_panic_opens_at_its_line_with_the_values_before_it() {
    let program = changed(HEAP, "child+1 < len(a) && ", "");
    let bench = Bench::open(
        HEAP,
        &program,
        "h := NewHeap()\nh.Push(1); h.Push(2); h.Push(3)\nh.Pop()",
    );
    let problem =
        "The run ended at line 28: panic: runtime error: index out of range [2] with length 2";
    assert_eq!(bench.run.problem.as_deref(), Some(problem));
    assert_eq!(
        (bench.view.line, &*bench.value("child").text),
        (Some(28), "1")
    );
    assert_eq!(bench.results(), ["3: !panic"]);
}

#[test]
fn an_endless_loop_that_prints_is_stopped_at_its_line() {
    let program = changed(
        HEAP,
        "a := append(h.due, due)",
        "a := h.due; for due > 0 { println(due, \"again\") }",
    );
    let mut bench = Bench::open(HEAP, &program, "h := NewHeap()\nh.Push(1)");
    let problem = bench.run.problem.clone().unwrap();
    assert!(
        problem.starts_with("The editor stopped these calls at line 12, after 8 million"),
        "{problem}"
    );
    assert_eq!((bench.view.line, bench.run.hot_lines[0].0), (Some(12), 12));
    assert_eq!(bench.results(), ["2: !does not return"]);
    assert!(bench.run.output.ends_with("more lines") && bench.run.output.len() < 2_000);
    assert_eq!(bench.go(Move::To(0)), "NewHeap starts.");
}

#[test]
fn a_long_run_has_its_first_steps_and_all_results() {
    let calls = "h := NewHeap()\nfor i := range 3500 { h.Push(9000 - i) }\nh.Pop()";
    let mut bench = Bench::open(HEAP, &solution(HEAP), calls);
    assert_eq!(bench.run.steps, 100_000);
    assert!(
        bench
            .run
            .problem
            .as_ref()
            .unwrap()
            .contains("only its first 100000 lines")
    );
    assert_eq!(bench.results(), ["3: 5501"]);
    bench.go(Move::To(90_000));
    bench.go(Move::Line(15));
    assert!(bench.labels().iter().any(|it| it.ends_with(" hidden")));
    assert!(bench.drawn().matches("h.due[").count() <= 30);
}

#[test]
fn recursion_a_deadlock_and_an_empty_loop_each_say_where_they_are() {
    for (body, start) in [
        (
            "h.Push(due + 1)",
            "The run recursed without end at line 12.",
        ),
        ("<-make(chan int)", "The run blocked forever at line 12"),
        ("for {}", "The editor stopped these calls at line 12"),
        ("h.due = make([]int, 1<<40)", "The run ended at line 12"),
    ] {
        let program = changed(HEAP, "a := append(", &format!("{body}; a := append("));
        let bench = Bench::open(HEAP, &program, "NewHeap().Push(1)");
        assert!(
            bench.run.problem.as_ref().unwrap().starts_with(start),
            "{:?}",
            bench.run.problem
        );
        assert_eq!(bench.view.line, Some(12), "{body}");
        assert!(bench.view.stack.len() < 9);
    }
}

#[test]
fn a_structure_that_is_huge_or_contains_itself_is_cut() {
    let calls = r#"type node struct { next *node; all []any }
ring := &node{}; ring.next = ring; ring.all = []any{ring, nil}; ring.all[1] = ring.all
m := map[string]any{}; m["m"] = m
var p any; p = &p
var long *node; for range 4000 { long = &node{next: long} }
wide := make([][]int, 50000); wide[40000] = make([]int, 50000); text := strings.Repeat("\u202e<", 9999)
wide[40000][30000] = 7"#;
    let bench = Bench::open(HEAP, &solution(HEAP), calls);
    assert_eq!(bench.run.problem, None);
    assert_eq!(bench.value("#1.next").text, "#1");
    assert_eq!(bench.value("wide[40000][30000]").text, "7");
    assert!(bench.value("text").text.starts_with(r#""\u202e<"#));
    assert!(
        bench.labels().contains(&"49999 empty"),
        "{:?}",
        bench.labels()
    );
}
