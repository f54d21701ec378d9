//! Clients that type: `etcdctl` at a member, with the patience and the second tries of etcd's client library.
//!
//! A read that a member could not answer is asked again, unseen. A write is not: it may have happened.

use std::collections::BTreeMap;

use etcd::api::{Ask, Reply};
use etcd::etcdctl::call::{Step, library_text};
use etcd::etcdctl::{Folder, Output, call};

use crate::cluster::Cluster;
use crate::member::Member;
use crate::out::{Call, Lost};
use crate::watches::Watched;

/// A command that was started, by its number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Command(pub(crate) u64);

/// A client's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum ClientTimer {
    /// The end of its patience with a question.
    Deadline(u64),
    /// The next try.
    Again(u64),
    /// Whether the member of a watch has a leader.
    Leader,
}

/// Commands, and the folder in which they run.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Terminal {
    pub(crate) folder: Folder,
    running: BTreeMap<u64, Running>,
    pub(crate) watches: BTreeMap<u64, Watched>,
    /// Which command a call is for.
    calls: BTreeMap<Call, u64>,
    ended: BTreeMap<u64, (Output, i32)>,
}

#[derive(Clone, Debug, PartialEq)]
struct Running {
    call: call::Call,
    /// Its questions so far.
    questions: u64,
    asks: Option<(String, Ask)>,
    tries: u32,
}

/// So often a read is tried.
const TRIES: u32 = 100;
/// So long a client waits before it tries again.
const PAUSE_US: u64 = 25_000;
const LATE: &str = "context deadline exceeded";

impl Terminal {
    pub(crate) fn end(&mut self, command: u64, output: Output, code: i32) {
        self.ended.insert(command, (output, code));
    }
}

impl Cluster {
    /// Starts a command at a member: the words after `etcdctl`.
    pub fn run<S: AsRef<str>>(&mut self, member: &str, argv: &[S]) -> Command {
        self.run_with(member, argv, "")
    }

    /// The same with something to read.
    pub fn run_with<S: AsRef<str>>(&mut self, member: &str, argv: &[S], stdin: &str) -> Command {
        let endpoint = match self.member(member) {
            Some(member) => member.address().client_url.clone(),
            None => member.to_string(),
        };
        let command = self.next_command();
        let running = Running {
            call: call::Call::new(argv, stdin, &endpoint).of(self.settings.flags.version),
            questions: 0,
            asks: None,
            tries: 0,
        };
        self.terminal.running.insert(command.0, running);
        self.go_on(command.0);
        command
    }

    /// A command's output, and its exit code, once it has ended.
    #[must_use]
    pub fn output(&self, command: Command) -> Option<&(Output, i32)> {
        self.terminal.ended.get(&command.0)
    }

    /// Lets time pass until a command has ended, for an hour at most; whether it has.
    pub fn wait_for(&mut self, command: Command) -> bool {
        let has_ended = |cluster: &Cluster| cluster.terminal.ended.contains_key(&command.0);
        self.run_until(3_600_000_000, has_ended)
    }

    /// The same, and takes what it wrote.
    ///
    /// # Panics
    /// If that takes an hour.
    pub fn finish(&mut self, command: Command) -> (Output, i32) {
        assert!(self.wait_for(command), "{command:?} goes on");
        let ended = self.terminal.ended.remove(&command.0);
        ended.expect("it has just ended")
    }

    /// Which member listens at an address.
    fn at(&self, endpoint: &str) -> Option<u64> {
        let bare = |url: &str| url.trim_start_matches("http://").to_string();
        let listens = |member: &&Member| bare(&member.address().client_url) == bare(endpoint);
        let named = |member: &&Member| member.name() == endpoint;
        let found = self.members.values().find(listens);
        found.or(self.members.values().find(named)).map(Member::id)
    }

    /// A command does its next step.
    fn go_on(&mut self, command: u64) {
        let terminal = &mut self.terminal;
        let Some(running) = terminal.running.get_mut(&command) else {
            return;
        };
        match running.call.step(&mut terminal.folder) {
            Step::Ended(output, code) => {
                terminal.running.remove(&command);
                terminal.end(command, output, code);
            }
            Step::Watches { endpoint, watching } => {
                terminal.running.remove(&command);
                let id = self.at(&endpoint);
                self.watch(command, id, *watching);
            }
            Step::Asks {
                endpoint,
                ask,
                timeout_ms,
            } => {
                running.questions += 1;
                running.tries = 0;
                running.asks = Some((endpoint, ask));
                let question = running.questions;
                let deadline = ClientTimer::Deadline(question);
                self.client_later(command, timeout_ms * 1000, deadline);
                self.put_question(command);
            }
        }
    }

    fn put_question(&mut self, command: u64) {
        let Some(running) = self.terminal.running.get_mut(&command) else {
            return;
        };
        running.tries += 1;
        let question = running.questions;
        let Some((endpoint, ask)) = running.asks.clone() else {
            return;
        };
        let id = self.at(&endpoint);
        match id.filter(|id| self.members[id].server().is_some()) {
            // Nobody listens: the library goes on trying to connect.
            None => self.client_later(command, 4 * PAUSE_US, ClientTimer::Again(question)),
            Some(id) => {
                // The answer may come at once: who it is for must be known before.
                let call = self.next_call();
                self.terminal.calls.insert(call, command);
                self.ask(id, ask);
            }
        }
    }

    /// An answer came; false if it is for no command.
    pub(crate) fn client_answered(&mut self, call: Call, answer: &Result<Reply, Lost>) -> bool {
        let Some(command) = self.terminal.calls.remove(&call) else {
            return false;
        };
        let Some(running) = self.terminal.running.get_mut(&command) else {
            return true;
        };
        let Some((_, ask)) = &running.asks else {
            return true;
        };
        let may_try = ask.is_repeatable() && running.tries < TRIES;
        let answer = match answer {
            Ok(reply) => Ok(reply.clone()),
            Err(Lost::Refused(why)) if may_try && why.code() == 14 => return self.again(command),
            Err(Lost::Refused(why)) => Err(library_text(why)),
            Err(_) if may_try => return self.again(command),
            Err(_) => Err("rpc error: code = Unavailable desc = transport is closing".to_string()),
        };
        running.asks = None;
        running.call.answer(answer);
        self.go_on(command);
        true
    }

    fn again(&mut self, command: u64) -> bool {
        let question = self.terminal.running[&command].questions;
        self.client_later(command, PAUSE_US, ClientTimer::Again(question));
        true
    }

    pub(crate) fn client_wakes(&mut self, command: u64, timer: ClientTimer) {
        let question = match timer {
            ClientTimer::Deadline(question) | ClientTimer::Again(question) => question,
            ClientTimer::Leader => return self.look_for_leader(command),
        };
        let Some(running) = self.terminal.running.get_mut(&command) else {
            return;
        };
        if running.asks.is_none() || running.questions != question {
            return;
        }
        match timer {
            ClientTimer::Again(_) => self.put_question(command),
            _ => {
                running.asks = None;
                running.call.answer(Err(LATE.to_string()));
                self.terminal.calls.retain(|_, waiting| *waiting != command);
                self.go_on(command);
            }
        }
    }
}
