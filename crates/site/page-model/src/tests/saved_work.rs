//! Saved work: reopened from storage, from a file, in another tab and from a link.

use super::*;

fn worked() -> Session {
    after([
        CellEvent::Edit(1, "swap 0 3".into()).into(),
        CellEvent::Run(2).into(),
        CellEvent::Add(0).into(),
        CellEvent::Edit(1, "swap 1 1".into()).into(),
        QuestionEvent::Answer("p".into(), "1/4".into()).into(),
        ChallengeEvent::Hint("g".into()).into(),
        ChallengeEvent::EditAttempt("g".into(), "swap 0 3".into()).into(),
        ChallengeEvent::Try("g".into()).into(),
        RunEvent::Switch(1).into(),
        Move::Seek(4).into(),
    ])
}

#[test]
fn work_saved_and_opened_again_is_the_same_work() {
    let state = worked();
    let saved_work = state.saved_work();
    let file = saved_work.to_markdown(&state.page_state.lesson);
    let read = lesson::SavedWork::parse(&file, "small.work.md").unwrap();
    let mut written = saved_work.clone();
    for attempt in &mut written.attempts {
        attempt.last = None;
    }
    assert_eq!(read, written, "{file}");
    let opened = after([OpenEvent::Open(Rc::new(read)).into()]);
    assert_eq!(opened.saved_work(), written);
    assert_eq!(
        opened.world::<ShuffleWorld>(),
        state.world::<ShuffleWorld>()
    );
    assert_eq!(statuses(&opened)[0], Status::Done);
    assert_eq!(opened.page_state.progress(), state.page_state.progress());
}

/// A round trip alone would pass if saving left something out, since both sides would then lack it.
#[test]
fn everything_that_you_typed_is_back_after_saving() {
    let opened = after([OpenEvent::Open(Rc::new(worked().saved_work())).into()]).page_state;
    let cells = Vec::from_iter(opened.work.cells.iter().map(|cell| cell.text.as_str()));
    assert_eq!(cells[1..3], ["swap 1 1", "swap 0 3"]);
    assert_eq!(opened.work.predictions["p"].answer, "1/4");
    let attempt = &opened.work.attempts["g"];
    assert_eq!(attempt.text, "swap 0 3");
    assert_eq!((attempt.hints, attempt.tries, attempt.solved), (1, 1, true));
}

/// Uses the browser's storage format: JSON, including the last attempt's outcome.
#[test]
fn the_last_verdict_is_there_after_a_reload() {
    let state = worked();
    let outcome = state.page_state.work.attempts["g"].outcome.clone();
    assert!(outcome.as_ref().unwrap().verdict.is_some());
    let kept = serde_json::to_string(&state.saved_work()).unwrap();
    let saved_work: Rc<lesson::SavedWork> = Rc::new(serde_json::from_str(&kept).unwrap());
    let opened = after([OpenEvent::Open(saved_work.clone()).into()]);
    assert_eq!(opened.page_state.work.attempts["g"].outcome, outcome);
    // Saved before this field existed, or for other conditions: the work opens without the verdict.
    let old = kept.replace("\"last\"", "\"later\"");
    let old = Rc::new(serde_json::from_str(&old).unwrap());
    assert_eq!(
        after([OpenEvent::Open(old).into()])
            .page_state
            .work
            .attempts["g"]
            .outcome,
        None
    );
    let mut other = (*saved_work).clone();
    other.version = "older".into();
    let kept = after([OpenEvent::Keep(Rc::new(other)).into()]);
    assert_eq!(kept.page_state.work.attempts["g"].outcome, None);
    assert_eq!(kept.page_state.work.attempts["g"].tries, 1);
}

#[test]
fn a_run_is_renamed_and_that_is_work_but_a_name_is_given_once() {
    let mut state = worked();
    let before = state.page_state.work.revision;
    state.send(RunEvent::Rename(1, " mended ".into()));
    assert_eq!(state.player.branches()[1].name(), "mended");
    assert_eq!(state.page_state.work.revision, before + 1);
    state.send(RunEvent::Rename(0, "mended".into()));
    assert_eq!(
        (
            state.player.branches()[0].name(),
            state.page_state.work.revision
        ),
        ("main", before + 1)
    );
}

/// Work from a version in which the cell that the learner edited had other commands.
fn conflicting() -> Rc<lesson::SavedWork> {
    let mut saved_work = worked().saved_work();
    saved_work.version = "older".into();
    saved_work.branches[0].steps[1].script = "swap 1 3\nswap 2 3\n".into();
    Rc::new(saved_work)
}

#[test]
fn conflicting_work_of_another_version_is_open_and_saved_before_the_decision() {
    let saved_work = conflicting();
    let mut state = after([OpenEvent::Open(saved_work.clone()).into()]);
    let asked = Some(Conflict::Updated(saved_work.clone()));
    assert_eq!(state.page_state.notices.question, asked);
    assert_eq!(state.page_state.work.attempts["g"].text, "swap 0 3");
    let link = lesson::Link::decode("#v1.shuffle.7.swap+0+1.1", &["shuffle"]).unwrap();
    for other in [
        PageEvent::from(OpenEvent::OpenLink(Rc::new(link))),
        NoticeEvent::Notice(Some(Notice::TooLong(9_000))).into(),
        NoticeEvent::Notice(None).into(),
        CellEvent::Edit(1, "swap 0 2".into()).into(),
    ] {
        state.send(other.clone());
        assert_eq!(state.page_state.notices.question, asked, "after {other:?}");
        assert!(state.page_state.is_kept(), "after {other:?}");
    }
    state.send(OpenEvent::Keep(saved_work));
    assert_eq!(state.page_state.notices.question, None);
    assert_eq!(state.page_state.work.cells[1].text, "swap 0 2");
    assert_eq!(
        (
            state.page_state.work.cells.len(),
            state.page_state.work.cells[2].text.as_str(),
            state.page_state.notices.notice.clone()
        ),
        (4, "swap 0 3", None)
    );
    assert_eq!(
        state.player.branches().count(),
        worked().player.branches().count() + 2,
        "the run is there as it was, beside today's script and the link's"
    );
}

#[test]
fn the_new_lesson_is_kept_when_it_is_chosen() {
    let saved_work = conflicting();
    let mut state = after([OpenEvent::Open(saved_work.clone()).into()]);
    let work = state.page_state.work.revision;
    state.send(OpenEvent::TakeNew(saved_work.clone()));
    assert!(
        state.page_state.work.revision > work,
        "or the question would come again"
    );
    assert!(state.page_state.work.cells[2].is_original());
    assert_eq!(
        state.page_state.work.cells[1].text, "swap 1 1",
        "it was in no conflict"
    );
    assert_eq!(state.saved_work().attempts[0].accepted, "swap 0 3\n");
    assert_eq!(
        (state.player.current(), state.page_state.notices.question),
        (0, None)
    );
}

#[test]
fn work_that_gives_way_to_a_file_can_be_brought_back() {
    let before = worked();
    let mut state = worked();
    let mut other = after([CellEvent::Edit(2, "swap 0 2".into()).into()]).saved_work();
    other.position = 2;
    state.send(OpenEvent::Open(Rc::new(other.clone())));
    let mut opened = state.saved_work();
    assert_eq!(opened.attempts.remove(0).accepted, "swap 0 3\n");
    assert!(opened.is_same_work(&other));
    let Some(Notice::Replaced(kept)) = state.page_state.notices.notice.clone() else {
        panic!("{:?}", state.page_state.notices.notice)
    };
    state.send(OpenEvent::Open(kept));
    assert!(state.saved_work().is_same_work(&before.saved_work()));
    // The same holds if a file's texts can be opened but its run cannot.
    let mut bad = other.clone();
    bad.branches = before.player.save().split_off(1);
    state.send(OpenEvent::Open(Rc::new(bad)));
    let Some(Notice::BadRun(_, Some(kept))) = state.page_state.notices.notice.clone() else {
        panic!("{:?}", state.page_state.notices.notice)
    };
    state.send(OpenEvent::Open(kept));
    assert!(state.saved_work().is_same_work(&before.saved_work()));
    // No notice if there was no previous work, or it was the same.
    assert_eq!(
        after([OpenEvent::Open(Rc::new(other)).into()])
            .page_state
            .notices
            .notice,
        None
    );
    state.send(NoticeEvent::Notice(None));
    state.send(OpenEvent::Open(Rc::new(before.saved_work())));
    assert_eq!(state.page_state.notices.notice, None);
}

#[test]
fn starting_over_can_be_taken_back() {
    let mut state = worked();
    let before = state.saved_work();
    state.send(RunEvent::StartOver);
    assert_eq!(state.page_state.work.cells.len(), 3);
    assert_eq!(state.page_state.work.before.as_deref(), Some(&before));
    state.send(Move::Next);
    state.send(OpenEvent::BringBack);
    assert!(state.saved_work().is_same_work(&before));
    assert_eq!(state.page_state.work.before, None);
}

#[test]
fn a_shared_run_opens_beside_what_there_is() {
    let shared = worked();
    let hash = shared.link().encode().unwrap();
    let link = Rc::new(lesson::Link::decode(&hash, &["shuffle"]).unwrap());
    let state = after([OpenEvent::OpenLink(link).into()]);
    assert_eq!(
        (state.player.position(), state.world::<ShuffleWorld>()),
        (4, shared.world::<ShuffleWorld>())
    );
    assert_eq!(
        (
            state.player.branches().count(),
            state.page_state.notices.notice.clone()
        ),
        (2, Some(Notice::Opened))
    );

    let again = {
        let mut state = state;
        let link = lesson::Link::decode(&hash, &["shuffle"]).unwrap();
        state.send(RunEvent::Switch(0));
        state.send(OpenEvent::OpenLink(Rc::new(link)));
        state
    };
    assert_eq!(
        (again.player.current(), again.player.branches().count()),
        (1, 2),
        "a page that is loaded again has the run already"
    );

    let same = page().link().encode().unwrap();
    let state = after([
        Move::Last.into(),
        OpenEvent::OpenLink(Rc::new(lesson::Link::decode(&same, &["shuffle"]).unwrap())).into(),
    ]);
    assert_eq!(
        (state.player.position(), state.player.branches().count()),
        (2, 1),
        "the lesson's own run makes no fork"
    );
}

/// For each command whose result changed: its position, its text and the notice's key words.
fn changed(state: &Session) -> Vec<(usize, &str, &str)> {
    let changed = state.page_state.changed_in(state.player.current());
    let words = |how: &'static [&str], it: &ChangedResult| {
        let found = how.iter().find(|how| it.how.en().contains(**how));
        *found.unwrap_or_else(|| panic!("{it:?}"))
    };
    const HOW: &[&str] = &["skipped", "refused now", "refused before", "output"];
    changed
        .map(|it| (it.position, it.command.as_str(), words(HOW, it)))
        .collect()
}

#[test]
fn a_link_opens_whole_and_what_answers_otherwise_now_is_told() {
    let mut link = page().link();
    link.actions.truncate(1);
    for (command, refused) in [
        ("swap 0 9", false),
        ("put k < file", false),
        ("swap 0 1", true),
        ("swap 1 2", false),
    ] {
        let command = command.to_string();
        link.actions.push(lesson::Action { command, refused });
    }
    link.position = 4;
    let state = after([OpenEvent::OpenLink(Rc::new(link.clone())).into()]);
    assert_eq!(state.page_state.notices.notice, Some(Notice::Opened));
    assert_eq!((state.player.position(), state.player.len()), (3, 4));
    assert_eq!(
        changed(&state),
        [
            (2, "swap 0 9", "refused now"),
            (2, "put k < file", "skipped"),
            (3, "swap 0 1", "refused before")
        ]
    );
    assert!(
        state
            .page_state
            .notices
            .changed
            .iter()
            .all(|it| it.how.en() != it.how.zh())
    );
    link.actions
        .retain(|action| action.command == "put k < file");
    link.position = 0;
    let state = after([OpenEvent::OpenLink(Rc::new(link.clone())).into()]);
    assert!(
        matches!(state.page_state.notices.notice, Some(Notice::BadLink(_))),
        "nothing of it can be read"
    );
    assert_eq!(state.saved_work(), page().saved_work());
    link.actions.clear();
    link.seed = 8;
    assert_eq!(
        after([OpenEvent::OpenLink(Rc::new(link)).into()])
            .page_state
            .notices
            .notice,
        Some(Notice::OtherSeed(8))
    );
}

#[test]
fn work_opens_whole_with_commands_that_are_refused_from_now_on() {
    let text = "swap 0 3\nswap 1 2\nswap 0 1\n";
    let state = after([
        CellEvent::Edit(1, text.into()).into(),
        CellEvent::Run(1).into(),
    ]);
    let mut work = state.saved_work();
    let before = (state.player.position(), state.player.len());
    // Pretend that such a command once existed and produced output.
    let old = |text: &str| text.replace("swap 1 2", "put k < file");
    for step in work
        .branches
        .iter_mut()
        .flat_map(|branch| &mut branch.steps)
    {
        step.script = old(&step.script);
    }
    let cell = &mut work.cells[0];
    assert_eq!(cell.id, state.page_state.work.cells[1].id);
    (cell.text, cell.printed) = (old(&cell.text), old(&cell.printed));
    let opened = after([OpenEvent::Open(Rc::new(work.clone())).into()]);
    assert_eq!(opened.page_state.work.cells[1].text, old(text).trim_end());
    assert!(
        opened.page_state.work.cells[1].failure.is_some(),
        "the cell says why it cannot run"
    );
    assert_eq!(
        (opened.player.position(), opened.player.len()),
        (before.0 - 1, before.1 - 1)
    );
    let (position, command, how) = changed(&opened)[0];
    assert_eq!(
        (position, command, how),
        (before.0 - 2, "put k < file", "skipped")
    );
    // The same from a file. The marks remain after the notice is dismissed.
    let file = work.to_markdown(&state.page_state.lesson);
    let read = lesson::SavedWork::parse(&file, "a.md").unwrap();
    let again = after([
        OpenEvent::Open(Rc::new(read)).into(),
        NoticeEvent::Seen.into(),
    ]);
    assert_eq!(changed(&again), changed(&opened));
}

#[test]
fn work_that_answers_as_it_did_has_no_mark() {
    let state = worked();
    let opened = after([OpenEvent::Open(Rc::new(state.saved_work())).into()]);
    assert_eq!(opened.page_state.notices.changed, []);
    let mut other = after([
        CellEvent::Edit(1, "swap 0 3\nswap 0 1".into()).into(),
        CellEvent::Run(1).into(),
    ])
    .saved_work();
    let printed = &mut other.cells[0].printed;
    let last = printed.lines().last().unwrap().to_string();
    *printed = printed.replace(&last, &last.replace('0', "7"));
    let opened = after([OpenEvent::Open(Rc::new(other)).into()]);
    let marked = changed(&opened);
    assert_eq!(marked.len(), 1, "{marked:?}");
    assert_eq!((marked[0].1, marked[0].2), ("swap 0 1", "output"));
    assert_eq!(marked[0].0, opened.player.position());
}

#[test]
fn work_on_blocks_that_the_lesson_has_no_more_stays() {
    let mut work = worked().saved_work();
    work.version = "older".into();
    let mut gone = work.cells[0].clone();
    (gone.id, gone.text, gone.added_after) = ("gone".into(), "swap 2 3\n".into(), None);
    work.cells.push(gone);
    let mut attempt = work.attempts[0].clone();
    (attempt.id, attempt.text) = ("old".into(), "swap 3 1\n".into());
    work.attempts.push(attempt);
    let answer = lesson::SavedAnswer {
        id: "asked".into(),
        answer: "42".into(),
    };
    work.answers.push(answer.clone());
    let state = after([OpenEvent::Keep(Rc::new(work)).into()]);
    let texts: Vec<&str> = state
        .page_state
        .work
        .cells
        .iter()
        .map(|cell| cell.text.as_str())
        .collect();
    assert!(texts.ends_with(&["swap 2 3", "swap 3 1"]), "{texts:?}");
    assert!(state.saved_work().answers.contains(&answer));
}

#[test]
fn a_file_names_its_course_and_opens_with_or_without_one() {
    let state = worked();
    let (work, lesson) = (state.saved_work(), &state.page_state.lesson);
    let (own, named) = (
        state.markdown(),
        work.to_markdown_in_course(lesson, "caching"),
    );
    let course_of = lesson::SavedWork::course_of;
    assert_eq!(
        [course_of(&own), course_of(&named)],
        [None, Some("caching".to_owned())]
    );
    let of_our_site = work.to_markdown_in_course(lesson, "");
    assert_eq!(course_of(&of_our_site).as_deref(), Some(""));
    let parsed = |text| lesson::SavedWork::parse(text, "small.md").unwrap();
    assert_eq!(parsed(&of_our_site), parsed(&own));
    assert_eq!(parsed(&named), parsed(&own));
}
