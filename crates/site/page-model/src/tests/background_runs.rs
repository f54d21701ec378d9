//! Long commands run in the background: cells, saved work, links.

use super::*;

/// The text of a cell with `count` swaps.
fn swaps(count: usize) -> String {
    let lines = (0..count).map(|i| format!("swap {} {}", i % 4, (i / 4) % 4));
    lines.collect::<Vec<_>>().join("\n")
}

/// A page on which cell 1 was made long and is running in the background.
fn with_background_run() -> Session {
    let state = after([
        CellEvent::Edit(1, swaps(5_000)).into(),
        CellEvent::Run(1).into(),
    ]);
    assert!(
        state.background_run.is_some(),
        "five thousand commands are long"
    );
    state
}

fn advance(state: &Session, times: usize) {
    let background = state.background_run.as_ref().expect("a cell is being run");
    (0..times).for_each(|_| assert_eq!(background.advance(), Progress::More));
}

fn finish(state: &mut Session) {
    let background = state.background_run.clone().expect("a cell is being run");
    while background.advance() == Progress::More {}
    assert_eq!(background.advance(), Progress::Done, "it waits to be taken");
    state.send(SessionEvent::Ran(1_200.0));
    assert_eq!(background.advance(), Progress::Gone);
}

/// A page that has opened saved work and replayed its run to the end.
fn opened(saved_work: lesson::SavedWork) -> Session {
    let mut state = after([OpenEvent::Open(Rc::new(saved_work)).into()]);
    if state.background_run.is_some() {
        finish(&mut state);
    }
    state
}

/// Work with a long run: cell 1 has five thousand swaps.
fn long_work() -> Session {
    let mut state = with_background_run();
    finish(&mut state);
    state.send(Move::Back);
    state
}

#[test]
fn a_long_cell_runs_beside_the_page_and_ends_as_one_that_ran_at_once() {
    let mut state = with_background_run();
    let before = after([]);
    state.send(CellEvent::Took(1, 0.3));
    advance(&state, 1_000);
    assert_eq!(state.status(1), Status::Running);
    assert_eq!(state.player.position(), before.player.position());
    assert_eq!(
        state.player.branches().count(),
        1,
        "the page stays as it is"
    );
    finish(&mut state);
    assert_eq!(state.status(1), Status::Done);
    assert_eq!(state.page_state.work.cells[1].took_ms, Some(1_200.0));

    let mut at_once = page().typed_player::<ShuffleWorld>();
    let commands = lesson::parse_script::<ShuffleWorld>(&swaps(5_000));
    at_once.run("b", commands.expect("swaps can be read"));
    assert_eq!(state.player.save(), at_once.save());
    assert!(state.player.branch().log().typed() == at_once.branch().log());
    assert_eq!(
        state.world::<ShuffleWorld>().order(),
        at_once.world().order()
    );
    state.send(RunEvent::Undo);
    assert_eq!(state.player.save(), before.player.save(), "one undo");
    assert_eq!(state.player.position(), before.player.position());
}

#[test]
fn a_short_cell_runs_at_once_and_so_does_one_that_was_played() {
    let mut state = with_background_run();
    finish(&mut state);
    state.send(Move::First);
    state.send(CellEvent::Run(1));
    assert_eq!(
        (state.background_run.is_none(), state.status(1)),
        (true, Status::Done)
    );
    assert!(after([CellEvent::Run(2).into()]).background_run.is_none());
    let unread = after([
        CellEvent::Edit(1, "no command".into()).into(),
        CellEvent::Run(1).into(),
    ]);
    assert_eq!(
        (unread.background_run.is_none(), unread.status(1)),
        (true, Status::Failed)
    );
}

#[test]
fn a_cell_that_is_stopped_keeps_what_was_done_and_goes_on_from_there() {
    let mut state = with_background_run();
    advance(&state, 1_000);
    let work = state.page_state.work.revision;
    state.send(CellEvent::Stop(1));
    assert_eq!(
        (state.status(1), state.player.current()),
        (Status::Stopped, 1)
    );
    assert_eq!((state.player.len(), state.done(1).len()), (1_002, 1_000));
    assert!(state.page_state.work.revision > work, "it is kept");
    state.send(CellEvent::Run(1));
    assert_eq!(state.status(1), Status::Running);
    finish(&mut state);
    assert_eq!(
        (state.status(1), state.done(1).len()),
        (Status::Done, 5_000)
    );
    assert_eq!(state.player.branches().count(), 2, "on the same branch");

    let mut edited = with_background_run();
    advance(&edited, 10);
    edited.send(CellEvent::Stop(1));
    edited.send(CellEvent::Edit(1, "swap 0 1".into()));
    assert_eq!(edited.status(1), Status::Edited);
}

#[test]
fn one_long_command_is_stopped_inside_and_was_never_done_then() {
    let text = "run 1000000";
    let mut state = after([
        CellEvent::Edit(1, text.into()).into(),
        CellEvent::Run(1).into(),
    ]);
    let before = page().typed_player::<ShuffleWorld>();
    advance(&state, 5);
    assert_eq!(state.status(1), Status::Running);
    state.send(CellEvent::Stop(1));
    assert_eq!(state.status(1), Status::Stopped);
    assert_eq!(state.player.save(), before.save(), "no half of it is left");
    assert_eq!(
        state.world::<ShuffleWorld>().order(),
        before.world().order()
    );

    state.send(CellEvent::Run(1));
    let mut parts = 0;
    while state.background_run.as_ref().unwrap().advance() == Progress::More {
        parts += 1;
    }
    assert!(parts > 20, "{parts} parts");
    state.send(SessionEvent::Ran(9.0));
    assert_eq!((state.status(1), state.done(1).len()), (Status::Done, 1));
    assert_eq!(
        state.player.branch().log()[state.done(1).start]
            .command()
            .to_string(),
        text,
        "as it was typed"
    );
    let mut at_once = page().typed_player::<ShuffleWorld>();
    at_once.act(text.parse().unwrap());
    assert_eq!(
        state.typed_player::<ShuffleWorld>().events(),
        at_once.events()
    );
    let opened = opened(state.saved_work());
    assert!(opened.world::<ShuffleWorld>() == state.world::<ShuffleWorld>());
}

#[test]
fn a_cell_that_was_stopped_is_stopped_after_a_reload() {
    for done in [0, 1_000] {
        let mut state = with_background_run();
        advance(&state, done);
        state.send(CellEvent::Stop(1));
        let kept = serde_json::to_string(&state.saved_work()).unwrap();
        let opened = opened(serde_json::from_str(&kept).unwrap());
        assert_eq!(statuses(&opened), statuses(&state));
        assert_eq!(opened.status(1), Status::Stopped);

        let mut older = state.saved_work();
        older.version = "older".into();
        let kept = after([OpenEvent::Keep(Rc::new(older)).into()]);
        assert_eq!(statuses(&kept), statuses(&state), "of an older lesson too");
    }
}

#[test]
fn a_cell_that_is_run_meanwhile_waits_for_its_turn() {
    let mut state = with_background_run();
    state.send(CellEvent::Run(2));
    state.send(CellEvent::Run(2));
    state.send(CellEvent::Run(1));
    assert_eq!(
        statuses(&state),
        [Status::Done, Status::Running, Status::Queued]
    );
    finish(&mut state);
    assert_eq!(statuses(&state), [Status::Done; 3]);

    let mut stopped = with_background_run();
    stopped.send(CellEvent::Run(2));
    stopped.send(CellEvent::Stop(2));
    assert_eq!(
        statuses(&stopped)[1..],
        [Status::Running, Status::InputsChanged],
        "one that waits is taken back"
    );
    stopped.send(CellEvent::Run(2));
    stopped.send(CellEvent::Stop(1));
    assert_eq!(stopped.status(1), Status::Stopped);
    assert!(
        stopped.background_run.is_none() && stopped.status(2) != Status::Queued,
        "what waits would run the stopped one first"
    );
}

#[test]
fn what_moves_the_run_stops_a_cell_that_is_being_run_and_typing_does_not() {
    let mut typed = with_background_run();
    advance(&typed, 10);
    typed.send(CellEvent::Edit(1, "swap 0 1".into()));
    typed.send(QuestionEvent::Answer("p".into(), "0.25".into()));
    assert_eq!(typed.status(1), Status::Running);
    typed.send(CellEvent::Run(1));
    finish(&mut typed);
    assert_eq!(
        (typed.status(1), typed.done(1).len()),
        (Status::Done, 1),
        "the text as it is now runs next"
    );

    for message in [
        PageEvent::from(Move::Back),
        RunEvent::Act("swap 0 3".into()).into(),
        RunEvent::Switch(0).into(),
        ChallengeEvent::Try("g".into()).into(),
    ] {
        let mut state = with_background_run();
        advance(&state, 10);
        state.send(message.clone());
        assert!(state.background_run.is_none(), "{message:?}");
        assert_eq!(
            state.player.branches()[1].len(),
            12 + usize::from(matches!(
                message,
                PageEvent::Session(SessionEvent::Run(RunEvent::Act(_)))
            )),
            "{message:?}"
        );
    }
    let mut undone = with_background_run();
    advance(&undone, 10);
    undone.send(RunEvent::Undo);
    assert_eq!(undone.player.save(), page().player.save());
}

#[test]
fn a_cell_that_is_taken_away_while_it_runs_is_stopped() {
    let mut state = after([
        CellEvent::Add(1).into(),
        CellEvent::Edit(2, swaps(5_000)).into(),
        CellEvent::Run(2).into(),
    ]);
    advance(&state, 10);
    state.send(CellEvent::Remove(2));
    assert!(state.background_run.is_none());
    assert_eq!(state.page_state.work.cells.len(), 3);
}

#[test]
fn a_long_run_that_was_saved_is_played_beside_the_page_and_what_is_saved_stays_whole() {
    let before = long_work();
    let saved = before.saved_work();
    let mut state = after([OpenEvent::Open(Rc::new(saved.clone())).into()]);
    advance(&state, 1_000);
    assert_eq!(
        state.player.len(),
        page().player.len(),
        "as the lesson has it"
    );
    assert_eq!(
        state.page_state.work.cells[1].text,
        before.page_state.work.cells[1].text
    );
    // The learner seeks and edits in the meantime.
    state.send(Move::Next);
    state.send(CellEvent::Edit(2, "swap 0 1".into()));
    state.send(CellEvent::Run(0));
    assert_eq!(state.status(0), Status::Queued);
    let kept = state.saved_work();
    assert_eq!(
        (&kept.branches, kept.branch, kept.position),
        (&saved.branches, saved.branch, saved.position)
    );
    assert_eq!(kept.cells.len(), 2, "and what was written since");
    state.send(CellEvent::Stop(0));
    finish(&mut state);
    assert_eq!(state.player.save(), before.player.save());
    assert_eq!(state.player.position(), before.player.position());
    assert!(state.world::<ShuffleWorld>() == before.world::<ShuffleWorld>());
}

#[test]
fn a_saved_run_that_is_stopped_is_not_lost() {
    let saved = Rc::new(long_work().saved_work());
    for message in [
        PageEvent::from(RunEvent::Halt),
        RunEvent::Act("swap 0 3".into()).into(),
        RunEvent::Undo.into(),
    ] {
        let mut state = after([OpenEvent::Open(saved.clone()).into()]);
        advance(&state, 1_000);
        state.send(message);
        assert_eq!(
            state.page_state.notices.question,
            Some(Conflict::Unplayed(saved.clone()))
        );
        let longest = state.player.branches().iter().map(|b| b.len()).max();
        assert!(longest < Some(10), "nothing of it is taken");
        assert_eq!(state.saved_work().branches, saved.branches);
        state.send(CellEvent::Edit(2, "swap 0 1".into()));
        state.send(OpenEvent::Replay(saved.clone()));
        finish(&mut state);
        assert_eq!(state.saved_work().branches, saved.branches);
        assert_eq!(
            (
                state.page_state.notices.question,
                &*state.page_state.work.cells[2].text
            ),
            (None, "swap 0 1")
        );
    }
    let mut stays = after([OpenEvent::Open(saved.clone()).into(), RunEvent::Halt.into()]);
    stays.send(NoticeEvent::Notice(Some(Notice::Opened)));
    assert_eq!(stays.saved_work().branches, saved.branches);
    stays.send(NoticeEvent::Stay);
    assert!(stays.saved_work().branches.is_empty());
    let over = after([
        OpenEvent::Open(saved.clone()).into(),
        RunEvent::StartOver.into(),
    ]);
    let kept = over
        .page_state
        .work
        .before
        .clone()
        .expect("it can be taken back");
    assert_eq!(kept.branches, saved.branches);
    assert!(over.saved_work().branches.is_empty());
}

#[test]
fn a_long_link_is_played_beside_the_page_and_waits_for_saved_work() {
    let link = |command: &str| {
        let text = format!("#v1.shuffle.7.{command}.1");
        Rc::new(lesson::Link::decode(&text, &["shuffle"]).unwrap())
    };
    let long = link("swap+0+1*5000");
    let mut state = after([OpenEvent::OpenLink(long.clone()).into()]);
    state.send(RunEvent::Halt);
    assert_eq!(
        state.page_state.notices.notice,
        Some(Notice::Interrupted(Task::Link(long.clone())))
    );
    assert_eq!(state.saved_work(), page().saved_work());
    state.send(OpenEvent::OpenLink(long));
    finish(&mut state);
    assert_eq!((state.player.len(), state.player.position()), (5_000, 1));
    assert_eq!(state.page_state.notices.notice, Some(Notice::Opened));

    let saved = Rc::new(long_work().saved_work());
    let mut state = after([
        OpenEvent::Open(saved).into(),
        OpenEvent::OpenLink(link("swap+0+1")).into(),
    ]);
    finish(&mut state);
    assert_eq!(state.page_state.notices.notice, Some(Notice::Opened));
    let lengths: Vec<usize> = state.player.branches().iter().map(|b| b.len()).collect();
    assert_eq!(
        lengths,
        [5, 5_002, 1],
        "the lesson's, the saved and the shared run"
    );

    // A command that is now refused is reported, and the rest of the run opens.
    let mut state = after([OpenEvent::OpenLink(link("swap+0+1*5000;swap+9+9")).into()]);
    finish(&mut state);
    assert_eq!(state.page_state.notices.notice, Some(Notice::Opened));
    let told: Vec<usize> = state
        .page_state
        .notices
        .changed
        .iter()
        .map(|it| it.position)
        .collect();
    assert_eq!((state.player.len(), told), (5_001, vec![5_001]));
}
