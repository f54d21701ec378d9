//! A playground: terminal input, the clock, and runs that come from lessons and links.

use lesson::{Link, SavedWork};
use mvcc_world::cluster::ClusterWorld;
use std::assert_matches;

use super::*;

pub(super) fn playground<W: World>() -> Session {
    let lesson = Lesson::blank(W::NAME, "Title".into(), "Summary".into());
    session_of::<W>(lesson)
}

pub(super) fn finish(state: &mut Session) {
    while let Some(background) = state.background_run.clone() {
        while background.advance() == Progress::More {}
        state.send(SessionEvent::Ran(0.0));
    }
}

fn input(text: &str, client: Option<&str>) -> PageEvent {
    PlaygroundEvent::Enter(Rc::new(Input {
        text: format!("{text}\n"),
        client: client.map(str::to_owned),
    }))
    .into()
}

pub(super) fn enter(state: &mut Session, text: &str) {
    state.send(input(text, None));
    finish(state);
}

pub(super) fn log(state: &Session) -> Vec<String> {
    let log = state.player.branch().log().iter();
    log.map(|entry| entry.command().to_string()).collect()
}

fn elapse(state: &mut Session, seconds: u64) {
    for _ in 0..5 * seconds {
        state.elapse(200);
    }
}

#[test]
fn every_pasted_line_runs_and_a_bad_one_is_shown_in_its_place() {
    let mut state = playground::<ClusterWorld>();
    enter(
        &mut state,
        "put a 1\n# a comment\nwait soon\nput pear \\\n  green",
    );
    assert_eq!(log(&state), ["put a 1", "put pear green"]);
    let [rejected] = &state.page_state.terminal.rejected[..] else {
        panic!("{:?}", state.page_state.terminal.rejected);
    };
    assert_eq!((rejected.position, &*rejected.text), (1, "wait soon"));
}

#[test]
fn the_output_in_a_pasted_transcript_is_skipped() {
    let mut state = playground::<ClusterWorld>();
    enter(
        &mut state,
        "$ etcdctl put status up\nOK\n$ etcdctl get status\nstatus\nup",
    );
    assert_eq!(log(&state), ["put status up", "get status"]);
    assert!(state.page_state.terminal.rejected.is_empty());
}

#[test]
fn a_program_with_an_error_goes_back_to_the_command_line_and_nothing_runs() {
    let mut state = playground::<go_world::go::GoWorld>();
    enter(&mut state, "n := 1\nfmt.Println(m)\nrun");
    assert!(log(&state).is_empty());
    assert_eq!(state.page_state.terminal.rejected.len(), 1);
    assert!(
        state
            .page_state
            .terminal
            .returned
            .is_some_and(|it| it.text.starts_with("n := 1"))
    );
}

#[test]
fn a_tab_addresses_its_client_where_the_command_has_one() {
    let mut state = playground::<ClusterWorld>();
    state.send(input("$ put a 1\n$ @m3 get a\n$ status", Some("m2")));
    assert_eq!(log(&state), ["@m2 put a 1", "@m3 get a", "status"]);
}

#[test]
fn a_long_paste_runs_in_the_background_and_keeps_what_was_done_when_stopped() {
    let mut state = playground::<ClusterWorld>();
    state.send(input(&"put a 1\n".repeat(2_000), None));
    let background = state
        .background_run
        .clone()
        .expect("it is too long to run at once");
    for _ in 0..10 {
        background.advance();
    }
    state.send(input("put b 2", None));
    state.send(RunEvent::Halt);
    assert_eq!(log(&state), vec!["put a 1"; 10]);
}

#[test]
fn the_clock_starts_with_the_first_command_and_shows_an_election() {
    let mut state = playground::<ClusterWorld>();
    elapse(&mut state, 1);
    assert!(log(&state).is_empty());
    enter(&mut state, "kill m1");
    elapse(&mut state, 20);
    assert!(state.world::<ClusterWorld>().cluster().leader().is_some());
    let waits = state.player.branch().log().typed::<ClusterWorld>()[1..].iter();
    let waits: Vec<u64> = waits
        .filter_map(|it| ClusterWorld::idle_ms(&it.command))
        .collect();
    let total: u64 = waits.iter().sum();
    assert!(
        (15_000..20_000).contains(&total),
        "only the election is slowed down: {waits:?}"
    );
    assert!(waits.len() < 16, "quiet ticks are merged: {waits:?}");

    let mut reopened = playground::<ClusterWorld>();
    reopened.send(OpenEvent::Open(Rc::new(state.saved_work())));
    finish(&mut reopened);
    assert!(reopened.world::<ClusterWorld>() == state.world());

    state.send(RunEvent::Undo);
    assert!(log(&state).is_empty(), "the time goes with its command");
}

#[test]
fn the_clock_stops_for_a_rewind_until_the_next_command_and_for_a_pause_until_it_is_started() {
    let mut state = playground::<ClusterWorld>();
    enter(&mut state, "put a 1");
    state.send(Move::Back);
    elapse(&mut state, 1);
    assert_eq!(log(&state), ["put a 1"]);
    enter(&mut state, "put a 1");
    assert!(state.page_state.playback.clock.is_running());
    state.page_state.playback.clock = Clock::Paused;
    enter(&mut state, "put b 2");
    elapse(&mut state, 1);
    assert_eq!(log(&state), ["put a 1", "put b 2"]);
}

#[test]
fn a_lesson_hands_over_its_run_and_seed_and_the_earlier_work_can_be_restored() {
    let lesson = page();
    let run = lesson.handoff();
    let mut state = playground::<ShuffleWorld>();
    enter(&mut state, "new 9");
    state.send(OpenEvent::Open(Rc::new(run)));
    assert_eq!(
        state.world::<ShuffleWorld>(),
        lesson.world::<ShuffleWorld>()
    );
    assert_matches!(state.page_state.notices.notice, Some(Notice::Replaced(_)));

    let file = SavedWork::parse(&state.markdown(), "file").expect("it was just written");
    let mut elsewhere = playground::<ShuffleWorld>();
    elsewhere.send(OpenEvent::Open(Rc::new(file)));
    assert_eq!(
        elsewhere.world::<ShuffleWorld>(),
        lesson.world::<ShuffleWorld>()
    );

    state.send(OpenEvent::BringBack);
    assert_eq!(
        (log(&state), state.page_state.lesson.seed),
        (vec!["new 9".into()], 1)
    );
}

#[test]
fn a_link_with_any_seed_opens_and_is_saved_only_once_you_work_on_it() {
    let link = Link::decode("#v1.shuffle.42.new+5;draw.2", &["shuffle"]).unwrap();
    let mut state = playground::<ShuffleWorld>();
    state.send(OpenEvent::OpenLink(Rc::new(link.clone())));
    assert_eq!(state.link(), link);
    state.send(Move::Back);
    assert!(state.page_state.is_visiting());
    enter(&mut state, "swap 0 1");
    assert!(!state.page_state.is_visiting());
}

#[test]
fn work_whose_replay_crashed_opens_without_its_run_and_stays_whole() {
    let mut state = page();
    state.send(CellEvent::Edit(0, "new 6".into()));
    state.send(CellEvent::Run(0));
    let work = Rc::new(state.saved_work());
    let mut reopened = page();
    reopened.send(OpenEvent::Recover(work.clone()));
    assert_eq!(reopened.page_state.work.cells[0].text, "new 6");
    assert_eq!(reopened.player.branches().count(), 1);
    assert!(reopened.saved_work().is_same_work(&work));
    reopened.send(OpenEvent::Replay(work));
    assert_eq!(
        reopened.world::<ShuffleWorld>(),
        state.world::<ShuffleWorld>()
    );
}

#[test]
fn opening_files_keeps_your_own_work_however_many_you_look_at() {
    let edited = |text: &str| {
        let mut state = page();
        state.send(CellEvent::Edit(0, text.into()));
        state
    };
    let mut state = edited("new 5");
    for text in ["new 6", "new 7"] {
        state.send(OpenEvent::Open(Rc::new(edited(text).saved_work())));
    }
    state.send(OpenEvent::BringBack);
    assert_eq!(state.page_state.work.cells[0].text, "new 5");
}

#[test]
fn the_terminal_remembers_what_was_typed() {
    let mut state = playground::<ClusterWorld>();
    enter(&mut state, "$ etcdctl --write-out=table endpoint status");
    state.send(input("etcdctl get a", Some("m2")));
    finish(&mut state);
    let typed: Vec<_> = state
        .page_state
        .terminal
        .typed
        .iter()
        .map(|it| (it.position, &*it.text))
        .collect();
    assert_eq!(
        typed,
        [
            (1, "etcdctl --write-out=table endpoint status"),
            (2, "@m2 etcdctl get a")
        ]
    );
}

#[test]
fn stopped_and_dropped_input_stays_in_the_terminal() {
    let mut state = playground::<sql_world::sql::SqlWorld>();
    state.send(input("sample t", None));
    assert_eq!(state.page_state.terminal.running[0].text, "sample t");
    state.send(input("SELECT 1;", None));
    state.send(RunEvent::Halt);
    let shown: Vec<_> = state
        .page_state
        .terminal
        .rejected
        .iter()
        .map(|it| (&*it.text, it.is_stopped()))
        .collect();
    assert_eq!(shown, [("sample t", true), ("SELECT 1;", true)]);
    assert!(log(&state).is_empty() && state.page_state.terminal.running.is_empty());
}

/// A Go playground whose `run` has paused once. Each iteration counts as 16,000 instructions, but is quick.
fn paused_loop(condition: &str) -> Session {
    let mut state = playground::<go_world::go::GoWorld>();
    let program = format!(
        "s, n := strings.Repeat(\"x\", 16000), 0\nfor {condition} {{ n += strings.Index(s, \"y\") }}\nfmt.Println(n)\nrun"
    );
    state.send(input(&program, None));
    let background = state.background_run.clone().unwrap();
    while background.advance() == Progress::More {}
    state.send(SessionEvent::Ran(0.0));
    assert_eq!(log(&state)[1..], ["run"]);
    state
}

#[test]
fn a_run_that_pauses_continues_until_the_program_ends() {
    let mut state = paused_loop("n > -8000");
    finish(&mut state);
    assert_eq!(log(&state)[1..], ["run", "run"]);
    let machine = state.world::<go_world::go::GoWorld>().machine().unwrap();
    assert_eq!(machine.printed(), "-8000\n");
}

#[test]
fn stopping_an_endless_run_returns_to_its_first_pause() {
    let mut state = paused_loop("n < 1");
    let background = state.background_run.clone().unwrap();
    // Far enough for a second pause.
    for _ in 0..200 {
        assert_eq!(background.advance(), Progress::More);
    }
    state.send(RunEvent::Halt);
    assert!(state.background_run.is_none() && state.page_state.terminal.rejected[0].is_stopped());
    assert_eq!(log(&state)[1..], ["run"]);
}

#[test]
fn the_text_of_a_workshop_is_saved_and_exported() {
    let id = DRAFT_ID;
    let text = "-- mine\n\nprogram A {\n  SELECT '```';\n}";
    let mut state = playground::<ShuffleWorld>();
    assert_eq!(state.saved_work().cells, []);
    state.send(ChallengeEvent::EditAttempt(id.into(), text.into()));
    let earlier = EARLIER_DRAFTS_ID;
    state.send(ChallengeEvent::EditAttempt(
        earlier.into(),
        "-- before".into(),
    ));
    assert!(state.page_state.work.revision > 0);
    let file = state.saved_work().to_markdown(&state.page_state.lesson);
    let mut opened = playground::<ShuffleWorld>();
    let saved_work = SavedWork::parse(&file, "play.work.md").unwrap();
    opened.send(OpenEvent::Open(Rc::new(saved_work)));
    assert_eq!(opened.page_state.work.attempts[id].text, text);
    assert_eq!(opened.page_state.work.attempts[earlier].text, "-- before");
}
