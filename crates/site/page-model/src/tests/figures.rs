//! What the stage shows while you read, drag, act, answer and write. `no_loss` tries their combinations.

use super::visits::{Storage, Visit, staged, two_challenges};
use super::*;
use crate::model::{Columns, OPENING};

const A: [&str; 2] = ["new 4", "swap 0 1"];

fn open(storage: &Storage) -> Visit<'_> {
    Visit::open(&two_challenges(), storage, 1)
}

/// The commands of the first cell, and then these.
fn after_a(commands: &[&str]) -> Vec<String> {
    A.iter().chain(commands).map(|it| it.to_string()).collect()
}

fn drag(visit: &mut Visit, value: usize) {
    visit.send(FigureEvent::Drag(format!("swap 1 {value}\nswap 2 3")));
}

fn touch(visit: &mut Visit, script: &str) {
    visit.send(FigureEvent::Touch(script.into()));
}

#[test]
fn a_drag_stays_in_its_figure_over_a_reload_and_reaches_no_later_cell() {
    let storage = Storage::new();
    let mut visit = open(&storage);
    visit.scroll_to("b", false);
    drag(&mut visit, 0);
    drag(&mut visit, 3);
    assert!(visit.save() && !visit.saved_work().has_work());
    for mut visit in [visit, open(&storage)] {
        visit.scroll_to("c", false);
        assert_eq!(visit.picture(), after_a(&["swap 1 2", "swap 2 3", "show"]));
        visit.send(CellEvent::Run(2));
        assert_eq!(visit.picture(), after_a(&["swap 1 2", "swap 2 3", "show"]));
        visit.scroll_to("b", false);
        assert_eq!(visit.picture(), after_a(&["swap 1 3", "swap 2 3"]));
        visit.send(FigureEvent::ResetFigure);
        assert_eq!(visit.picture(), after_a(&["swap 1 2", "swap 2 3"]));
    }
}

#[test]
fn a_drag_changes_the_run_that_is_shown() {
    let storage = Storage::new();
    let mut visit = open(&storage);
    visit.type_in("a", "new 5");
    visit.send(CellEvent::Run(0));
    visit.scroll_to("b", false);
    drag(&mut visit, 3);
    assert_eq!(visit.picture(), after_a(&["swap 1 3", "swap 2 3"]));
    visit.send(FigureEvent::ResetFigure);
    visit.send(CellEvent::Run(1));
    drag(&mut visit, 0);
    assert_eq!(visit.picture(), ["new 5", "swap 1 0", "swap 2 3"]);
}

#[test]
fn run_keeps_a_drag_and_typing_makes_it_an_edit() {
    let storage = Storage::new();
    let mut visit = open(&storage);
    visit.scroll_to("b", false);
    drag(&mut visit, 3);
    touch(&mut visit, "swap 0 2");
    visit.send(CellEvent::Run(1));
    assert_eq!(visit.picture(), after_a(&["swap 1 3", "swap 2 3"]));
    assert!(!visit.saved_work().has_work());
    visit.type_in("b", "swap 1 3\nswap 2 0");
    visit.send(CellEvent::Run(2));
    assert_eq!(visit.picture(), after_a(&["swap 1 3", "swap 2 0", "show"]));
    assert!(visit.sheet.work.changed_figures.is_empty());
}

#[test]
fn an_action_starts_from_the_frame_that_you_see_and_undo_takes_back_one() {
    let storage = Storage::new();
    let mut visit = open(&storage);
    touch(&mut visit, "swap 0 2\nswap 0 3");
    visit.send(Move::Back);
    touch(&mut visit, "swap 1 3");
    assert_eq!(visit.picture(), after_a(&["swap 0 2", "swap 1 3"]));
    visit.send(RunEvent::Undo);
    assert_eq!(visit.picture(), after_a(&["swap 0 2"]));
    visit.send(Move::Seek(1));
    touch(&mut visit, "swap 2 3");
    assert_eq!(visit.picture(), ["new 4", "swap 2 3"]);
    // Beyond its end, the lesson goes on without it.
    visit.send(Move::Next);
    assert_eq!(visit.picture(), after_a(&["swap 1 2"]));
}

#[test]
fn you_can_choose_to_continue_from_a_changed_figure() {
    let storage = Storage::new();
    let mut visit = open(&storage);
    visit.scroll_to("b", false);
    drag(&mut visit, 3);
    touch(&mut visit, "swap 0 2");
    visit.send(FigureEvent::ContinueFigure);
    visit.scroll_to("c", false);
    visit.send(CellEvent::Run(3));
    assert_eq!(
        visit.picture(),
        after_a(&["swap 1 3", "swap 2 3", "swap 0 2", "show"])
    );
}

#[test]
fn a_heading_brings_the_start_of_its_cell() {
    let storage = Storage::new();
    let mut visit = open(&storage);
    visit.scroll_to("c", true);
    assert_eq!(visit.picture(), after_a(&["swap 1 2", "swap 2 3"]));
    assert_eq!(visit.page.figure(), Some(&Figure::of("c", Moment::Before)));
}

#[test]
fn an_answer_plays_the_probes_and_show_me_records_none() {
    let asked = after_a(&["swap 1 2", "swap 2 3", "show"]);
    let outcome = [asked.clone(), vec!["exact p0".into()]].concat();
    for (message, answers) in [
        (QuestionEvent::Answer("p".into(), "1".into()), 1),
        (QuestionEvent::Reveal("p".into()), 0),
    ] {
        let storage = Storage::new();
        let mut visit = open(&storage);
        visit.scroll_to("p", false);
        assert_eq!(visit.picture(), asked);
        visit.send(message);
        visit.scroll_to("a", false);
        visit.scroll_to("p", false);
        assert_eq!(visit.picture(), outcome);
        let work = visit.saved_work();
        assert_eq!((work.answers.len(), work.branches.len()), (answers, 0));
        assert_eq!(work.reached.contains(&"p".to_owned()), answers == 1);
        visit.send(QuestionEvent::Forget("p".into()));
        assert_eq!(visit.picture(), asked);
    }
}

#[test]
fn a_challenge_previews_its_answer_and_only_its_button_makes_an_attempt() {
    let storage = Storage::new();
    let mut visit = open(&storage);
    visit.scroll_to("g", false);
    assert_eq!(visit.picture(), A);
    assert!(visit.page.allows("swap 0 1") && !visit.page.allows("swap 0 1\nnew 3"));
    touch(&mut visit, "swap 1 2");
    touch(&mut visit, "swap 2 3");
    visit.send(RunEvent::Undo);
    assert_eq!(visit.text("g"), "swap 1 2");
    for (text, previewed) in [("swap 0 3", "swap 0 3"), ("swap 0 3\nswep", "swap 0 3")] {
        visit.type_in("g", text);
        visit.send(FigureEvent::Preview("g".into()));
        assert_eq!(visit.picture(), after_a(&[previewed]));
    }
    visit.send(ChallengeEvent::Try("g".into()));
    assert_eq!(visit.picture(), after_a(&["swap 0 3"]), "that is no run");
    assert!(visit.sheet.work.attempts["g"].tries == 0 && visit.saved_work().branches.is_empty());

    visit.check("g", "swap 0 3");
    assert!(visit.sheet.work.attempts["g"].solved && visit.page.figure().is_none());
    visit.check("h", "swap 1 2");
    visit.scroll_to("g", false);
    assert_eq!(visit.picture(), after_a(&["swap 0 3"]), "your last attempt");
}

#[test]
fn a_judged_attempt_travels_in_a_link_and_undo_takes_back_its_last_action() {
    let (storage, elsewhere) = (Storage::new(), Storage::new());
    let mut sender = open(&storage);
    sender.scroll_to("g", false);
    touch(&mut sender, "swap 1 2");
    sender.send(ChallengeEvent::Try("g".into()));
    let (link, address) = sender.page.link();
    let mut visit = open(&elsewhere);
    visit.send(FigureEvent::OpenFigure(Rc::new(link), address.unwrap()));
    visit.scroll_to("g", false);
    assert_eq!(visit.picture(), after_a(&["swap 1 2"]));
    assert_eq!(visit.page.linked_answer(), Some("swap 1 2"));

    sender.send(RunEvent::Undo);
    assert!(sender.text("g").is_empty());
    assert_eq!(sender.picture(), A);
}

#[test]
fn a_link_carries_its_figure_unless_the_lesson_no_longer_agrees() {
    let storage = Storage::new();
    let mut sender = open(&storage);
    sender.scroll_to("b", false);
    drag(&mut sender, 3);
    touch(&mut sender, "swap 0 2\nswap 0 1");
    sender.send(Move::Back);
    let (link, address) = sender.page.link();
    // Stored work and links have this form.
    assert_eq!(
        address.as_deref(),
        Some("b.after.3..swap+0+2%0Aswap+0+1..3.1")
    );
    for (address, is_figure) in [
        ("b.after.3..swap+0+2%0Aswap+0+1..3.1).", true),
        ("b.after.0..swap+0+2%0Aswap+0+1..3.1", false),
        ("gone.after......1", false),
        ("b.after.3..swap+0+2..4294967295.1", true),
        ("b.after.3.4294967295.%ff", false),
    ] {
        let elsewhere = Storage::new();
        let mut visit = open(&elsewhere);
        visit.send(FigureEvent::OpenFigure(
            Rc::new(link.clone()),
            address.into(),
        ));
        assert_eq!(visit.picture(), sender.picture(), "{address}");
        assert_eq!(visit.page.dragged_cell().is_some(), is_figure, "{address}");
        assert!(
            !is_figure || !visit.sheet.has_changes(),
            "looking saves nothing"
        );
    }
}

#[test]
fn two_tabs_keep_each_others_figures_and_a_reset_stays() {
    let storage = Storage::new();
    let [mut one, mut other] = [(); 2].map(|()| open(&storage));
    touch(&mut one, "swap 0 2");
    other.scroll_to("b", false);
    drag(&mut other, 3);
    assert!(one.save() && other.save());
    assert_eq!(open(&storage).sheet.work.changed_figures.len(), 2);
    one.send(FigureEvent::ResetFigure);
    drag(&mut other, 0);
    assert!(one.save() && other.save());
    let left = open(&storage).sheet.work.changed_figures;
    assert_eq!(
        Vec::from_iter(left.iter().map(Figure::address)),
        ["b.after.0.....1"]
    );
}

#[test]
fn in_the_text_the_stage_goes_to_the_block_that_you_use_and_stays_under_its_own_controls() {
    let storage = Storage::new();
    let mut visit = open(&storage);
    visit.send(ReaderEvent::Resized(Columns::One));
    let slots = ["a", "b", "c", "p", "g"].map(|block| visit.page.slot_of(block));
    assert_eq!(slots, ["", "b", "p", "p", "g"]);
    for (message, slot) in [
        (PageEvent::from(CellEvent::Run(1)), "b"),
        (Move::First.into(), "b"),
        (QuestionEvent::Reveal("p".into()).into(), "p"),
        (
            ChallengeEvent::EditAttempt("g".into(), "swap 0 3".into()).into(),
            "g",
        ),
        (ChallengeEvent::Try("g".into()).into(), "g"),
        (CellEvent::Run(0).into(), ""),
    ] {
        visit.send(message.clone());
        assert_eq!(visit.page.live_slot(), slot, "{message:?}");
    }
}

#[test]
fn a_still_is_its_figure_as_you_left_it_and_leaves_the_stage_alone() {
    let storage = Storage::new();
    let mut visit = open(&storage);
    visit.send(ReaderEvent::Resized(Columns::One));
    visit.send(ReaderEvent::Entered("b".into(), false));
    drag(&mut visit, 3);
    let dragged = visit.page.shown().link();
    visit.send(ReaderEvent::Entered("".into(), false));
    let still = visit.page.still("b", visit.page.figure_in("b"));
    assert_eq!(still.shown().link(), dragged);
    assert_eq!(visit.picture(), A);
}

#[test]
fn a_reader_who_runs_no_cell_finishes_with_the_last_challenge() {
    let storage = Storage::new();
    let mut visit = open(&storage);
    visit.send(QuestionEvent::Answer("p".into(), "1".into()));
    visit.check("g", "swap 0 3");
    assert_eq!(visit.sheet.progress(), (3, 6));
    visit.check("h", "swap 0 3");
    assert_eq!(visit.sheet.progress(), (6, 6));
}

#[test]
fn probes_that_set_a_case_up_stay_out_of_its_film() {
    for (probes, setup) in [
        (
            "probe: new 3\nprobe: swap 0 1\nprints: ...\nprobe: exact p0",
            1,
        ),
        ("probe: new 3\nprobe: swap 0 1\nprobe: exact p0", 0),
    ] {
        let storage = Storage::new();
        let lesson = read(&LESSON.replace("probe: exact p0", probes));
        let mut visit = Visit::open(&lesson, &storage, 1);
        visit.send(QuestionEvent::Reveal("p".into()));
        assert_eq!(visit.picture()[5..], ["new 3", "swap 0 1", "exact p0"]);
        let shown = visit.page.shown();
        assert_eq!(shown.page_state.drawing.as_ref().unwrap().setup, setup);
    }
}

#[test]
fn a_slow_action_is_neither_cut_off_by_the_next_one_nor_by_a_step() {
    let storage = Storage::new();
    let mut visit = open(&storage);
    // These reach the model before the page has finished its background run.
    visit
        .page
        .update(FigureEvent::Touch("run 100000".into()).into());
    assert!(visit.page.is_drawing());
    visit.page.update(Move::Back.into());
    touch(&mut visit, "swap 0 2");
    assert_eq!(visit.picture(), after_a(&["run 100000", "swap 0 2"]));
}

#[test]
fn each_challenge_undoes_its_own_actions() {
    let storage = Storage::new();
    let mut visit = open(&storage);
    for challenge in ["g", "h"] {
        visit.scroll_to(challenge, false);
        touch(&mut visit, "swap 1 2");
    }
    visit.scroll_to("g", false);
    visit.send(RunEvent::Undo);
    assert_eq!([visit.text("g"), visit.text("h")], ["", "swap 1 2"]);
    assert!(!visit.page.can_undo());
}

#[test]
fn a_change_to_the_preview_stays_out_of_the_text_that_describes_its_cell() {
    let source = LESSON.replace("#b", r#"#b opening=yes drag="swap 1 {0..3}" label=With"#);
    let (original, dragged) = (["swap 1 2", "swap 2 3"], ["swap 1 3", "swap 2 3"]);
    for columns in [Columns::One, Columns::Two] {
        let storage = Storage::new();
        let mut visit = Visit::open(&staged(page(), &source, None), &storage, 1);
        visit.send(ReaderEvent::Resized(columns));
        drag(&mut visit, 3);
        visit.send(ReaderEvent::Show("b".into()));
        assert_eq!(visit.picture(), after_a(&dragged), "the lead's link");
        for (block, commands) in [("c", None), ("b", Some(original)), (OPENING, Some(dragged))] {
            visit.scroll_to(block, false);
            if let Some(commands) = commands {
                assert_eq!(visit.picture(), after_a(&commands), "at {block:?}");
            }
        }
        visit.scroll_to("c", false);
        visit.scroll_to("b", false);
        drag(&mut visit, 0);
        visit.scroll_to("c", false);
        visit.scroll_to("b", false);
        assert_eq!(visit.picture(), after_a(&["swap 1 0", "swap 2 3"]));
    }
}
