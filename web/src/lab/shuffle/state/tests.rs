use std::rc::Rc;

use super::*;
use crate::worker::Update;
use shuffle_world::script::ScriptError;
use shuffle_world::trials::{ChiSquaredResult, PartialResult};

fn partial(trials: u64) -> Update {
    let matrix = ChiSquaredResult {
        chi_squared: 1.0,
        degrees: 36,
        p_value: 0.5,
    };
    Update::Partial(
        Box::new(PartialResult {
            n: 7,
            trials,
            positions: vec![0; 49],
            pairs: vec![0; 49],
            orders: vec![],
            matrix,
            whole: None,
            course: vec![],
        }),
        100_000_000,
    )
}

fn after(lab: LabState, acts: impl IntoIterator<Item = LabAction>) -> Rc<LabState> {
    acts.into_iter()
        .fold(Rc::new(lab), |lab, act| lab.reduce(act))
}

fn start() -> LabAction {
    LabAction::Start(1, Settings::default())
}

fn response(side: usize, run: u32, update: Update, at: f64) -> LabAction {
    LabAction::Told(side, Response { run, news: update }, at)
}

#[test]
fn a_run_goes_from_nothing_to_all_counted_to_over() {
    let lab = after(
        LabState::new(),
        [start(), response(0, 1, partial(1_000), 10.0)],
    );
    assert_eq!(lab.panes[0].phase, Phase::Counting);
    assert_eq!(lab.done(), 0, "B has not told anything");
    let lab = after(
        (*lab).clone(),
        [
            response(1, 1, partial(500), 11.0),
            response(0, 1, partial(60_000_000), 1_010.0),
        ],
    );
    assert_eq!(lab.done(), 500);
    let (rate, left) = lab.pace().unwrap();
    assert!(
        (rate - 6e7).abs() < 1e6 && (left - 667.0).abs() < 5.0,
        "{rate} {left}"
    );
    let lab = after(
        (*lab).clone(),
        [
            response(0, 1, partial(100_000_000), 2_000.0),
            response(0, 1, Update::Over, 2_200.0),
        ],
    );
    assert_eq!(lab.panes[0].phase, Phase::Over);
    assert!(lab.is_busy() && lab.is_counting(), "B still counts");
}

#[test]
fn stop_keeps_what_is_known_and_the_workers_last_word_is_taken() {
    let lab = after(
        LabState::new(),
        [
            start(),
            response(0, 1, partial(1_000), 1.0),
            LabAction::Stop,
            response(0, 1, partial(1_200), 2.0),
            response(0, 1, Update::Over, 3.0),
        ],
    );
    assert_eq!(lab.panes[0].phase, Phase::Stopped);
    assert_eq!(lab.panes[0].partial.as_ref().unwrap().trials, 1_200);
    assert_eq!(lab.panes[1].phase, Phase::Idle);
    assert!(!lab.is_busy());
}

#[test]
fn updates_from_an_older_run_are_ignored() {
    let lab = after(
        LabState::new(),
        [
            start(),
            response(0, 1, partial(9), 1.0),
            LabAction::Start(2, Settings::default()),
            response(0, 1, partial(7), 2.0),
        ],
    );
    assert_eq!(lab.panes[0].partial, None);
}

#[test]
fn a_lost_worker_ends_the_run_and_what_was_counted_is_kept() {
    let lab = after(
        LabState::new(),
        [start(), response(0, 1, partial(900), 1.0), LabAction::Lost],
    );
    assert_eq!(lab.panes[0].phase, Phase::Stopped);
    assert_eq!(lab.panes[1].phase, Phase::Idle);
    assert!(lab.panes[0].lost && lab.panes[1].lost && !lab.is_busy());
    assert_eq!(lab.panes[0].partial.as_ref().unwrap().trials, 900);
    assert!(!after((*lab).clone(), [start()]).panes[0].lost);
}

#[test]
fn other_settings_clear_the_board_and_the_last_results_can_be_had_back() {
    let other = Settings {
        n: 9,
        ..Settings::default()
    };
    let lab = after(
        LabState::new(),
        [
            start(),
            response(0, 1, partial(9), 1.0),
            LabAction::Set(other.clone()),
        ],
    );
    assert_eq!(lab.panes[0], Pane::default());
    let lab = after(
        (*lab).clone(),
        [response(0, 1, partial(99), 2.0), LabAction::Back],
    );
    assert_eq!(lab.settings, Settings::default());
    assert_eq!(lab.panes[0].partial.as_ref().unwrap().trials, 9);
    assert_eq!(lab.panes[0].phase, Phase::Stopped);
}

#[test]
fn results_that_another_run_replaces_can_be_had_back_and_so_can_those() {
    let trials = |lab: &LabState| lab.panes[0].partial.as_ref().map(|partial| partial.trials);
    let run = |number| LabAction::Start(number, Settings::default());
    let lab = after(
        LabState::new(),
        [
            run(1),
            response(0, 1, partial(100), 1.0),
            run(2),
            response(0, 2, partial(200), 2.0),
            run(3),
            LabAction::Stop,
        ],
    );
    assert_eq!(trials(&lab), None, "the third was stopped at once");
    let mut seen = Vec::new();
    let mut lab = lab;
    for _ in 0..4 {
        lab = after((*lab).clone(), [LabAction::Back]);
        seen.push(trials(&lab).unwrap());
    }
    assert_eq!(seen, [200, 100, 200, 100]);
    let many = (1..100).flat_map(|number| [run(number), response(0, number, partial(9), 1.0)]);
    assert_eq!(after(LabState::new(), many).earlier.len(), MAX_HISTORY);
}

#[test]
fn looking_at_another_server_changes_nothing_else() {
    let lab = after(LabState::new(), [start(), response(0, 1, partial(9), 1.0)]);
    let looked = after(
        (*lab).clone(),
        [LabAction::Set(Settings {
            dead: None,
            ..Settings::default()
        })],
    );
    assert_eq!(looked.panes, lab.panes);
}

#[test]
fn a_wrong_program_fails_alone() {
    let error = ScriptError {
        line: 2,
        column: 5,
        en: "no".into(),
        zh: "否".into(),
    };
    let lab = after(
        LabState::new(),
        [
            start(),
            response(0, 1, Update::Wrong(error), 1.0),
            response(0, 1, Update::Over, 1.0),
            response(1, 1, partial(50), 2.0),
        ],
    );
    assert_eq!(lab.panes[0].phase, Phase::Failed);
    assert_eq!(lab.panes[1].phase, Phase::Counting);
    assert_eq!((lab.counted(), lab.done()), ([None, Some(50)], 50));
}

#[test]
fn a_preview_does_not_affect_the_full_run() {
    let link = Settings {
        programs: [
            ShuffleUnderTest::Program("swap(a, 0, 1);".into()),
            crate::lab::shuffle::settings::built_in(2),
        ],
        ..Settings::default()
    };
    let lab = after(
        LabState::new(),
        [
            LabAction::Read(link.clone(), Vec::new(), true),
            LabAction::Look(1),
            response(0, 1, partial(20_000), 1.0),
        ],
    );
    assert!(lab.is_theirs(0) && lab.is_busy() && !lab.is_counting());
    assert_eq!(lab.panes, <[Pane; 2]>::default());
    assert_eq!(lab.look.as_ref().unwrap().panes[0].phase, Phase::Counting);
    assert_eq!(lab.judged()[0].phase, Phase::Counting);
    // The full run replaces the preview, and late updates from the preview are ignored.
    let run = after(
        (*lab).clone(),
        [
            LabAction::Start(2, link.clone()),
            response(0, 1, partial(9), 2.0),
        ],
    );
    assert_eq!((&run.look, &run.panes[0].partial), (&None, &None));
    let mine = Settings {
        programs: [
            ShuffleUnderTest::Program("swap(a, 0, 2);".into()),
            link.programs[1].clone(),
        ],
        ..link
    };
    let edited = after((*lab).clone(), [LabAction::Set(mine)]);
    assert!(!edited.is_theirs(0) && edited.look.is_none());
    assert_eq!(after((*lab).clone(), [LabAction::Lost]).look, None);
}

#[test]
fn a_verdict_that_was_clear_early_counts_as_all_done() {
    let Update::Partial(few, _) = partial(20_000) else {
        unreachable!()
    };
    let lab = after(
        LabState::new(),
        [
            start(),
            response(0, 1, Update::Partial(few, 20_000), 500.0),
            response(1, 1, partial(100_000_000), 900.0),
        ],
    );
    assert_eq!(lab.enough(), [Some(20_000), None]);
    assert_eq!(lab.done(), 100_000_000);
}

#[test]
fn a_complete_report_keeps_its_proof_through_later_runs() {
    let settings = Settings::default();
    let findings = Rc::new(Findings {
        fair_lengths: vec![3, 4],
        report_length: Some(3),
        ..Findings::default()
    });
    let lab = Rc::new(LabState::new())
        .reduce(LabAction::Start(1, settings.clone()))
        .reduce(LabAction::Found(0, 1, findings))
        .reduce(LabAction::Found(0, 7, Rc::default()));
    let mut lab = Rc::unwrap_or_clone(lab);
    let proofs = [0, 2, 3].map(|lines| {
        lab.panes[0].ruling = vec![lesson::Sentence::new("any", "any"); lines];
        lab.panes[0].concluded().proof()
    });
    assert_eq!(proofs, [Proof::None, Proof::None, Proof::Fair]);

    let lab = Rc::new(lab).reduce(response(0, 1, partial(1_000), 10.0));
    let longer = settings.clone().with_n(settings.n + 1);
    let lab = lab.reduce(LabAction::Start(2, longer));
    assert_eq!(lab.panes[0].concluded().proof(), Proof::None);
    assert_eq!(
        lab.reduce(LabAction::Back).panes[0].concluded().proof(),
        Proof::Fair
    );
}
