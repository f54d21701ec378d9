//! Merging and earlier versions, case by case. `no_loss` tries their combinations.

use super::visits::{Storage, Visit, two_challenges};
use super::*;
use crate::work::versions::TEXTS_MAX;
use crate::work::{self, Disk, Imported, slot_key};

const RIGHT: &str = "swap 0 3";

fn open(storage: &Storage, number: u64) -> Visit<'_> {
    Visit::open(&two_challenges(), storage, number)
}

/// The work of another computer, on which this text was checked.
fn checked(block: &str, text: &str) -> lesson::SavedWork {
    let storage = Storage::new();
    let mut visit = open(&storage, 1);
    visit.check(block, text);
    visit.saved_work()
}

#[test]
fn a_tab_without_changes_shows_the_newer_work_and_writes_nothing_back() {
    let storage = Storage::new();
    let mut back = open(&storage, 1);
    back.type_in("g", "show\n");
    back.save();
    let mut later = open(&storage, 2);
    later.check("h", RIGHT);
    later.save();
    back.pull();
    assert!(back.saved_work().is_same_work(&later.saved_work()));
    assert_eq!(back.text("g"), "show\n", "its editor is left alone");
    assert!(!back.sheet.has_changes());
}

#[test]
fn two_tabs_conflict_only_in_the_same_block_and_the_loser_becomes_a_version() {
    let storage = Storage::new();
    // Their cells get the same ID, as those of earlier releases do.
    let mut one = open(&storage, 1);
    let mut other = open(&storage, 10_001);
    one.check("g", RIGHT);
    other.check("h", RIGHT);
    for (tab, cell) in [(&mut one, 0), (&mut other, 2)] {
        tab.send(CellEvent::Add(cell));
        tab.send(CellEvent::Edit(cell + 1, format!("# after {cell}")));
        assert!(tab.save());
    }
    assert_eq!([other.accepted("g"), other.accepted("h")], [RIGHT; 2]);
    let cells = &other.sheet.work.cells;
    assert_eq!([&cells[1].text, &cells[4].text], ["# after 0", "# after 2"]);
    assert_eq!(other.sheet.work.history.conflicts, 0);

    one.pull();
    one.type_in("b", "# one");
    other.type_in("b", "# other");
    assert!(one.save() && other.save());
    assert_eq!(
        (other.text("b"), other.versions("b")),
        ("# other", vec!["# one"])
    );
    assert_eq!(other.sheet.work.history.conflicts, 1);
}

#[test]
fn cells_that_two_computers_add_in_the_same_place_are_both_kept() {
    let storage = Storage::new();
    for (number, text) in [(1_000, "# home"), (2_000, "# school")] {
        let elsewhere = Storage::new();
        let mut visit = open(&elsewhere, number);
        visit.send(CellEvent::Add(0));
        visit.send(CellEvent::Edit(1, text.into()));
        assert_eq!(storage.import(visit.saved_work()), Imported::Added);
    }
    let cells = open(&storage, 1).sheet.work.cells;
    assert_eq!([&cells[1].text, &cells[2].text], ["# school", "# home"]);
}

#[test]
fn a_playground_keeps_the_run_that_another_tab_has_saved_meanwhile() {
    let lesson = Lesson::blank("shuffle", String::new(), String::new());
    let page = session_of::<ShuffleWorld>(lesson);
    let storage = Storage::new();
    let mut tabs = [1, 2].map(|number| Visit::open(&page, &storage, number));
    for (tab, command) in tabs.iter_mut().zip(["new 3", "new 4"]) {
        tab.send(RunEvent::Act(command.into()));
    }
    let first = tabs[0].saved_work();
    assert!(tabs.iter_mut().all(Visit::save));
    tabs[0].pull();
    assert_eq!(tabs[0].picture(), tabs[1].picture());
    let pages = &tabs[0].sheet.work.history.versions.pages;
    assert!(pages.len() == 1 && pages[0].work.is_same_work(&first));
}

#[test]
fn an_import_keeps_the_marks_of_both_computers_and_a_second_one_changes_nothing() {
    let storage = Storage::new();
    storage.import(checked("g", RIGHT));
    storage.import(checked("h", RIGHT));
    // A draft does not displace a solution.
    storage.import(checked("g", "swap 1 2"));
    let visit = open(&storage, 1);
    assert_eq!(
        [visit.accepted("g"), visit.accepted("h"), visit.text("g")],
        [RIGHT; 3]
    );
    assert_eq!(visit.versions("g"), ["swap 1 2"]);
    assert_eq!(storage.import(visit.saved_work()), Imported::Added);
    assert_eq!(open(&storage, 2).saved_work(), visit.saved_work());
}

#[test]
fn with_full_storage_nothing_is_replaced_and_the_page_asks_before_it_replaces_unsaved_text() {
    let storage = Storage::new();
    let mut visit = open(&storage, 1);
    visit.type_in("g", &"# a long program\n".repeat(50));
    visit.save();
    storage.leave_free(Some(10));
    let entry = storage.read(&work::key("small"));
    assert_eq!(storage.import(checked("g", "show")), Imported::Refused);
    assert!(
        !visit.send(ChallengeEvent::RestoreAttempt("g".into())),
        "that text is stored"
    );
    visit.type_in("h", "# not stored");
    assert!(visit.send(RunEvent::StartOver));
    assert!(!visit.save() && visit.has_unsaved_text());
    assert_eq!(storage.read(&work::key("small")), entry);
}

#[test]
fn the_bound_spares_what_passed_what_was_replaced_last_and_other_sources() {
    let storage = Storage::new();
    storage.import(checked("g", "# from a file"));
    let mut visit = open(&storage, 1);
    visit.check("g", RIGHT);
    for count in 0..3 * TEXTS_MAX {
        visit.type_in("g", &format!("# replaced {count}"));
        visit.send(ChallengeEvent::RestoreAttempt("g".into()));
    }
    for count in 0..3 * TEXTS_MAX {
        visit.check("g", &format!("swap 1 2\n# checked {count}"));
    }
    visit.save();
    let visit = open(&storage, 2);
    assert_eq!(visit.versions("g").len(), TEXTS_MAX);
    let replaced = format!("# replaced {}", 3 * TEXTS_MAX - 1);
    for text in [RIGHT, "# from a file", &replaced] {
        assert!(
            visit.reaches("g", text),
            "{text}: {:?}",
            visit.versions("g")
        );
    }
}

#[test]
fn a_verdict_knows_its_text_after_a_reload() {
    let storage = Storage::new();
    let subject = || open(&storage, 9).sheet.work.attempts["g"].verdict_subject();
    let mut visit = open(&storage, 1);
    for text in [RIGHT, "swap 1 2"] {
        visit.check("g", text);
        visit.save();
        assert_eq!(subject(), Some(VerdictSubject::Current));
        visit.type_in("g", "garbage");
        visit.save();
        assert_eq!(subject(), Some(VerdictSubject::Earlier));
    }
    // Earlier releases stored no versions.
    let plain = serde_json::to_string(&visit.saved_work()).unwrap();
    storage.write(&work::key("small"), &plain);
    assert_eq!(subject(), Some(VerdictSubject::Unknown));
}

#[test]
fn a_stricter_judge_is_named_when_it_rejects_the_accepted_answer() {
    let mut work = checked("g", "swap 1 2");
    work.attempts[0].solved = true;
    work.attempts[0].accepted = "swap 1 2\n".into();
    let storage = Storage::new();
    storage.import(work);
    let mut visit = open(&storage, 1);
    for (text, is_named) in [("swap 1 2", true), ("swap 0 1", false)] {
        visit.check("g", text);
        let attempt = &visit.sheet.work.attempts["g"];
        assert_eq!(
            (attempt.solved, attempt.rejects_accepted()),
            (true, is_named)
        );
    }
}

#[test]
fn both_slots_of_earlier_releases_open_whole_and_survive_a_full_storage() {
    let storage = Storage::new();
    for (slot, block, text) in [
        ("work", "g", "show"),
        ("before", "g", RIGHT),
        ("aside", "h", RIGHT),
    ] {
        let json = serde_json::to_string(&checked(block, text)).unwrap();
        storage.write(&slot_key(slot, "small"), &json);
    }
    let slots = || ["before", "aside"].map(|slot| storage.read(&slot_key(slot, "small")));
    let stored = slots();
    storage.leave_free(Some(0));
    assert_eq!(open(&storage, 1).text("g"), "show");
    let restored = work::restore_aside(&storage, "small", 1);
    assert_eq!((restored, slots()), (Err(work::NotRestored::Full), stored));

    storage.leave_free(None);
    assert_eq!(work::restore_aside(&storage, "small", 1), Ok(()));
    let mut visit = open(&storage, 2);
    assert_eq!(slots(), [None, None]);
    assert_eq!([visit.text("g"), visit.text("h")], ["show", RIGHT]);
    let before = visit
        .sheet
        .work
        .history
        .versions
        .pages
        .last()
        .unwrap()
        .work
        .clone();
    assert_eq!(*before, checked("g", RIGHT));
    visit.send(OpenEvent::Open(before));
    assert_eq!(
        [visit.text("g"), visit.accepted("g"), visit.accepted("h")],
        [RIGHT; 3]
    );
    assert!(visit.reaches("g", "show"));
}

#[test]
fn an_entry_that_cannot_be_read_is_copied_before_it_is_overwritten() {
    let storage = Storage::new();
    storage.write(&work::key("small"), "{\"from\":\"a later release\"}");
    let mut visit = open(&storage, 1);
    visit.type_in("g", "show");
    assert!(visit.save());
    let copy = storage.read(&slot_key("unread-work", "small"));
    assert!(copy.unwrap().contains("a later release"));
}

#[test]
fn work_on_an_older_lesson_becomes_a_version_when_the_new_lesson_is_chosen() {
    let mut older = after([
        CellEvent::Edit(1, RIGHT.into()).into(),
        CellEvent::Run(1).into(),
    ])
    .saved_work();
    older.version = "older".into();
    older.branches[0].steps[1].script = "swap 1 3\n".into();
    let storage = Storage::new();
    storage.import(older.clone());
    let mut visit = open(&storage, 1);
    visit.send(OpenEvent::TakeNew(Rc::new(older)));
    visit.save();
    assert_eq!(open(&storage, 2).versions("b"), [RIGHT]);
}

#[test]
fn only_an_edit_that_removes_much_makes_a_version() {
    let lines: Vec<String> = (0..60).map(|line| format!("x{line} := {line}\n")).collect();
    let code = lines.concat();
    for (edited, is_kept) in [
        ("c".to_owned(), true),
        (String::new(), true),
        ("a longer paste\n".repeat(99), true),
        (lines[20..].concat(), true),
        (lines[1..].concat(), false),
        (lines.join("\t"), false),
        (code.repeat(2), false),
    ] {
        let storage = Storage::new();
        let mut visit = open(&storage, 1);
        visit.type_in("g", &code);
        visit.type_in("g", &edited);
        visit.save();
        assert_eq!(
            open(&storage, 2).versions("g") == [code.trim_end()],
            is_kept,
            "{edited}"
        );
    }
}

#[test]
fn a_backup_fills_the_editors_again_after_starting_over() {
    let storage = Storage::new();
    let mut visit = open(&storage, 1);
    visit.check("g", RIGHT);
    visit.type_in("b", "# mine");
    let backup = visit.saved_work();
    visit.send(RunEvent::StartOver);
    visit.save();
    storage.import(backup);
    visit.pull();
    assert_eq!([visit.text("g"), visit.text("b")], [RIGHT, "# mine"]);
}

#[test]
fn a_files_text_is_kept_in_a_block_that_was_typed_back_to_its_start() {
    let storage = Storage::new();
    let mut visit = open(&storage, 1);
    visit.type_in("g", "x");
    visit.type_in("g", "");
    visit.import(checked("g", "show"));
    visit.type_in("g", "y");
    assert_eq!(visit.versions("g"), ["show"]);
}
