//! An experiment's text is work, like a cell's. The run behind a point is only a figure.

use lesson::SavedWork;

use super::visits::{Storage, Visit};
use super::*;

const FIELDS: &str = "run: swap 0 1\nvary: swap 0 {1,2}\nmeasure: first 1";

fn with_experiment() -> Session {
    read(&format!(
        "{LESSON}\n```experiment #e\nSwaps.\n{FIELDS}\n```\n"
    ))
}

fn show_run(visit: &mut Visit, id: &str, from: &str) {
    let run = PointRun {
        seed: 99,
        from: from.to_owned(),
        commands: "swap 0 2".to_owned(),
    };
    visit.send(FigureEvent::ShowRun(id.to_owned(), Rc::new(run)));
}

#[test]
fn an_edited_experiment_and_a_sliders_survive_a_reload_and_an_export() {
    let (page, storage) = (with_experiment(), Storage::new());
    let mut visit = Visit::open(&page, &storage, 1);
    let edited = format!("{FIELDS}\nover: 5 seeds");
    for id in ["e", "b--plot"] {
        visit.send(SessionEvent::Experiment(id.to_owned(), edited.clone()));
    }
    assert!(visit.save());
    let markdown = visit.saved_work().to_markdown(&visit.sheet.lesson);
    let elsewhere = Storage::new();
    let mut imported = Visit::open(&page, &elsewhere, 3);
    imported.send(OpenEvent::Import(Rc::new(
        SavedWork::parse(&markdown, "f").unwrap(),
    )));
    for visit in [Visit::open(&page, &storage, 2), imported] {
        assert_eq!(
            ["e", "b--plot"].map(|id| visit.sheet.text_of(id)),
            [Some(&*edited); 2]
        );
        assert_eq!(visit.sheet.work.cells.len(), 3);
    }
}

#[test]
fn restoring_the_original_keeps_your_version() {
    let storage = Storage::new();
    let mut visit = Visit::open(&with_experiment(), &storage, 1);
    visit.send(SessionEvent::Experiment(
        "e".into(),
        "run: show\nmeasure: first 2".into(),
    ));
    visit.send(PageEvent::Replace("e".into(), FIELDS.into()));
    assert_eq!(visit.sheet.own_text("e"), None);
    let kept = Vec::from_iter(
        visit
            .sheet
            .work
            .history
            .versions
            .of("e")
            .map(|it| it.text.trim_end()),
    );
    assert_eq!(kept, ["run: show\nmeasure: first 2"]);
}

#[test]
fn a_points_run_has_its_seed_takes_actions_and_steps_and_changes_no_work() {
    let storage = Storage::new();
    let mut visit = Visit::open(&with_experiment(), &storage, 1);
    let work = visit.saved_work();
    show_run(&mut visit, "e", "a");
    assert_eq!(visit.picture(), ["new 4", "swap 0 1", "swap 0 2"]);
    assert_eq!(visit.page.link().0.seed, 99);
    visit.send(FigureEvent::Touch("swap 1 3".into()));
    assert_eq!(visit.picture().len(), 4);
    visit.send(FigureEvent::ResetFigure);
    visit.send(Move::Back);
    assert!(visit.page.shows_point_run() && visit.picture() == ["new 4", "swap 0 1"]);
    assert_eq!(visit.saved_work(), work);
    visit.scroll_to("c", false);
    assert!(!visit.page.shows_point_run());
}

#[test]
fn the_player_stops_at_the_ends_of_a_points_run_and_undo_spares_your_own() {
    let storage = Storage::new();
    let mut visit = Visit::open(&with_experiment(), &storage, 1);
    visit.send(RunEvent::Act("new 5".into()));
    show_run(&mut visit, "e", "a");
    let (work, whole) = (visit.saved_work(), visit.picture());
    for (event, length) in [
        (Move::Last, 3),
        (Move::Next, 3),
        (Move::First, 2),
        (Move::Back, 2),
        (Move::NextStep, 3),
        (Move::Seek(0), 2),
    ] {
        visit.send(event);
        visit.send(RunEvent::Undo);
        assert!(visit.page.shows_point_run());
        assert_eq!(visit.picture(), whole[..length]);
    }
    assert_eq!(visit.saved_work(), work);
}

#[test]
fn a_link_opens_a_points_run() {
    let (page, storage, elsewhere) = (with_experiment(), Storage::new(), Storage::new());
    let mut sender = Visit::open(&page, &elsewhere, 1);
    show_run(&mut sender, "b--plot", "a");
    let mut visit = Visit::open(&page, &storage, 2);
    visit.open_link_of(&sender);
    assert_eq!(visit.picture(), sender.picture());
    assert_eq!(visit.page.address(), "b--plot.run.99;a;swap+0+2.....1");
    assert_eq!(visit.page.figure_at("b.run.99;a;swap+0+2.....1"), None);
}

#[test]
fn a_playgrounds_opening_leaves_the_stage_to_a_linked_run() {
    let lesson = Lesson::blank("shuffle", String::new(), String::new());
    let (page, storage, elsewhere) = (
        session_of::<ShuffleWorld>(lesson),
        Storage::new(),
        Storage::new(),
    );
    let mut sender = Visit::open(&page, &elsewhere, 1);
    show_run(&mut sender, "experiment", "");
    let mut visit = Visit::open(&page, &storage, 2);
    visit.open_link_of(&sender);
    visit.send(PlaygroundEvent::Arrive("new 4".into(), Clock::Absent));
    assert!(visit.page.shows_point_run());
    assert_eq!(visit.picture(), ["swap 0 2"]);
}
