//! A practice case, on seeded sequences of moves and reloads: a reload keeps every move, and a case counts at most once.

use fastrand::Rng;
use lesson::practice::{Case, Input, Item, Step};

use super::*;

fn step(input: Input, values: [i64; 2], probe: &str) -> Step {
    let item = |at: usize| Item {
        targets: vec![format!("item {at}")],
        ..Item::number("", values[at], String::new())
    };
    Step {
        question: String::new(),
        input,
        items: vec![item(0), item(1)],
        probe: probe.into(),
        why: String::new(),
    }
}

/// A page whose address has these moves.
fn open(moves: &str, columns: Columns) -> Model {
    let case = Case {
        panel: "list",
        setup: "new 4".into(),
        given: String::new(),
        code: String::new(),
        steps: vec![
            step(Input::One, [1, 0], "swap 0 1"),
            step(Input::Several, [1, 1], "swap 1 2"),
            step(Input::Numbers, [1000, 1], "swap 2 3"),
        ],
        goals: Vec::new(),
        inspections: &[],
        taught_in: ("", ""),
    };
    let practice = Practice::new("case".into(), case);
    let lesson = practice.lesson(&Lesson {
        blocks: Vec::new(),
        ..Lesson::clone(&page().page_state.lesson)
    });
    let mut page = Model::new(session_of::<ShuffleWorld>(lesson), Some(practice));
    page.update(ReaderEvent::Resized(columns).into());
    let effects = page.update(PracticeEvent::Begin(moves.into()).into());
    assert!(
        !effects
            .iter()
            .any(|it| matches!(it, Effect::RecordCase(..)))
    );
    page
}

fn standing(page: &Model) -> (usize, Standing) {
    let (_, step, standing) = page.practice().unwrap();
    (step, standing)
}

/// A move that the open step's form offers. Most are right, so that cases get far.
fn draw_move(rng: &mut Rng, step: usize) -> PageEvent {
    let item = rng.usize(..2);
    match (step, rng.usize(..12)) {
        (_, 0) => PracticeEvent::ShowMe.into(),
        (0, 1) => PracticeEvent::Pick(1).into(),
        (0, _) => FigureEvent::Point("item 0".into()).into(),
        (_, 1 | 2) => PracticeEvent::Check.into(),
        (1, _) => FigureEvent::Point(format!("item {item}")).into(),
        (_, 3) => PracticeEvent::Type(item, "x".into()).into(),
        _ => PracticeEvent::Type(item, ["１，０００", " 1"][item].into()).into(),
    }
}

#[test]
fn a_reload_keeps_the_moves_and_a_case_that_was_shown_never_counts() {
    let mut endings = Vec::new();
    for seed in test_kit::seeds(60) {
        let mut rng = Rng::with_seed(seed);
        let (mut address, mut records) = (String::new(), Vec::<bool>::new());
        let mut page = open(&address, Columns::Two);
        for _ in 0..60 {
            for effect in page.update(draw_move(&mut rng, standing(&page).0)) {
                match effect {
                    Effect::KeepMoves(moves) => address = moves,
                    Effect::RecordCase(_, is_right) => records.extend(is_right),
                    _ => {}
                }
            }
            if rng.usize(..6) == 0 {
                let reloaded = open(&address, rng.choice([Columns::One, Columns::Two]).unwrap());
                assert_eq!(
                    standing(&reloaded),
                    standing(&page),
                    "seed {seed}: {address}"
                );
                assert_eq!(reloaded.shown().link(), page.shown().link(), "seed {seed}");
                page = reloaded;
            }
        }
        let (_, ending) = standing(&page);
        match ending {
            Standing::Answered(is_right) => assert_eq!(records, [is_right], "seed {seed}"),
            Standing::Open | Standing::Shown => assert!(records.is_empty(), "seed {seed}"),
        }
        endings.push(ending);
    }
    for ending in [
        Standing::Shown,
        Standing::Answered(true),
        Standing::Answered(false),
    ] {
        assert!(endings.contains(&ending), "no case ends as {ending:?}");
    }
}

#[test]
fn an_address_has_each_answer_and_whether_the_last_was_shown() {
    for (moves, expected) in [
        ("", (0, Standing::Open)),
        ("1;0", (1, Standing::Open)),
        ("1;0 shown 1;1", (1, Standing::Shown)),
        ("0;1 1;1", (0, Standing::Answered(false))),
        ("1;0 1;1 1000;1", (2, Standing::Answered(true))),
    ] {
        assert_eq!(standing(&open(moves, Columns::Two)), expected, "{moves}");
    }
}
