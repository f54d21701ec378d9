//! A figure that a link or another tab brings never takes the place of yours without a way back.

use super::visits::{Storage, Visit, staged, two_challenges};
use super::*;

fn open(storage: &Storage) -> Visit<'_> {
    Visit::open(&two_challenges(), storage, 1)
}

/// A visit that has done this in the opening figure.
fn acted<'a>(storage: &'a Storage, action: &str) -> Visit<'a> {
    let mut visit = open(storage);
    visit.send(FigureEvent::Touch(action.into()));
    visit
}

fn actions(visit: &Visit) -> Vec<String> {
    visit.picture().split_off(2)
}

fn restore_latest(visit: &mut Visit) {
    let version = visit
        .sheet
        .work
        .history
        .versions
        .texts
        .last()
        .unwrap()
        .clone();
    visit.send(PageEvent::Replace(version.block, version.text));
}

#[test]
fn a_link_saves_nothing_and_reset_returns_to_your_own_figure() {
    let (storage, elsewhere) = (Storage::new(), Storage::new());
    let mut visit = acted(&storage, "swap 0 2");
    assert!(visit.save());
    visit.open_link_of(&acted(&elsewhere, "swap 0 3"));
    visit.scroll_to("c", false);
    visit.scroll_to("a", false);
    assert_eq!(actions(&visit), ["swap 0 3"]);
    assert!(visit.page.shows_link() && !visit.sheet.has_changes());
    visit.send(FigureEvent::ResetFigure);
    assert_eq!(actions(&visit), ["swap 0 2"]);
    assert!(!visit.page.shows_link() && !visit.sheet.has_changes());
}

#[test]
fn working_on_a_link_keeps_your_figure_as_an_earlier_version() {
    let (storage, elsewhere) = (Storage::new(), Storage::new());
    let mut visit = acted(&storage, "swap 0 2");
    visit.open_link_of(&acted(&elsewhere, "swap 0 3"));
    visit.send(FigureEvent::Touch("swap 1 2".into()));
    assert!(visit.save());
    let mut visit = open(&storage);
    assert_eq!(actions(&visit), ["swap 0 3", "swap 1 2"]);
    restore_latest(&mut visit);
    assert_eq!(actions(&visit), ["swap 0 2"]);
    restore_latest(&mut visit);
    assert_eq!(actions(&visit), ["swap 0 3", "swap 1 2"]);
}

#[test]
fn a_tab_shows_the_newer_figure_and_goes_on_from_it() {
    let storage = Storage::new();
    let mut second = open(&storage);
    assert!(acted(&storage, "swap 0 2").save());
    second.pull();
    assert_eq!(actions(&second), ["swap 0 2"]);
    second.send(FigureEvent::Touch("swap 0 3".into()));
    assert!(second.save());
    assert_eq!(actions(&open(&storage)), ["swap 0 2", "swap 0 3"]);
}

#[test]
fn of_two_tabs_that_change_one_figure_the_later_says_so_and_keeps_the_other() {
    let storage = Storage::new();
    let [mut first, mut second] = ["swap 0 2", "swap 0 3"].map(|it| acted(&storage, it));
    assert!(first.save() && second.save());
    assert_eq!(actions(&second), ["swap 0 3"]);
    assert_eq!(second.sheet.work.history.conflicts, 1);
    restore_latest(&mut second);
    assert_eq!(actions(&second), ["swap 0 2"]);
}

#[test]
fn a_shared_attempt_shows_the_judges_commands_but_its_answer_lacks_them() {
    let lesson = LESSON.replace("limit: 3\n", "limit: 3\nthen: swap 2 2\n");
    let page = staged(read(&lesson), &lesson, None);
    let storage = Storage::new();
    let mut sender = Visit::open(&page, &storage, 1);
    sender.check("g", "swap 1 2\nswap 2 2");
    sender.check("g", "swap 0 3");
    for (branch, answer) in [(2, "swap 0 3"), (1, "swap 1 2\nswap 2 2")] {
        sender.send(RunEvent::Switch(branch));
        sender.send(Move::Last);
        let elsewhere = Storage::new();
        let mut recipient = Visit::open(&page, &elsewhere, 1);
        recipient.open_link_of(&sender);
        assert_eq!(
            actions(&recipient).join("\n"),
            format!("{answer}\nswap 2 2")
        );
        assert_eq!(recipient.page.linked_answer(), Some(answer));
    }
}
