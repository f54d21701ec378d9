//! Clients that watch: each at one member, which it finds again after that member was down.
//!
//! As `etcdctl` does it they want a member that has a leader: one without is given up after three looks.

use etcd::etcdctl::Output;
use etcd::etcdctl::call::Watching;

use crate::cluster::Cluster;
use crate::member::Member;
use crate::server::Server;
use crate::terminal::{ClientTimer, Command};

/// A watch, and where.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Watched {
    /// The member's id; `None` if nobody listens there, for which it waits for ever.
    at: Option<u64>,
    watching: Watching,
    /// Looks in a row at which its member had no leader.
    leaderless: u32,
}

/// So many in a row end it.
const LOOKS: u32 = 3;
/// The exit code of what was interrupted.
const INTERRUPTED: i32 = 130;

impl Cluster {
    /// A watch's output so far; `None` if this is none, or if it has ended.
    #[must_use]
    pub fn watched(&self, command: Command) -> Option<&Output> {
        let watched = self.terminal.watches.get(&command.0)?;
        Some(watched.watching.output())
    }

    /// Ends a watch. It does nothing to other commands.
    pub fn interrupt(&mut self, command: Command) {
        self.end_watch(command.0, INTERRUPTED);
    }

    fn end_watch(&mut self, command: u64, code: i32) {
        if let Some(Watched { at, watching, .. }) = self.terminal.watches.remove(&command) {
            let member = at.and_then(|at| self.members.get_mut(&at));
            let server = member.and_then(Member::server_mut);
            let output = watching.interrupt(server.map(|it| it.machine.store_mut()));
            self.terminal.end(command, output, code);
        }
    }

    /// The server at which a watch is, while it is up.
    fn watched_at(&self, command: u64) -> Option<&Server> {
        let at = self.terminal.watches.get(&command)?.at?;
        self.members[&at].server()
    }

    pub(crate) fn watch(&mut self, command: u64, at: Option<u64>, watching: Watching) {
        let watched = Watched {
            at,
            watching,
            leaderless: 0,
        };
        self.terminal.watches.insert(command, watched);
        let is_leaderless = |server: &Server| server.leader().is_none();
        match at {
            _ if self.watched_at(command).is_some_and(is_leaderless) => self.lose_leader(command),
            Some(at) => {
                self.look_again(command, at);
                self.tell_watches(at);
            }
            None => {}
        }
    }

    fn look_again(&mut self, command: u64, at: u64) {
        let in_us = self.members[&at].flags.election_ms * 1000;
        self.client_later(command, in_us, ClientTimer::Leader);
    }

    /// A member looks whether it has a leader.
    pub(crate) fn look_for_leader(&mut self, command: u64) {
        let server = self.watched_at(command);
        let is_leaderless = server.is_some_and(|server| server.leader().is_none());
        let Some(watched) = self.terminal.watches.get_mut(&command) else {
            return;
        };
        watched.leaderless = match is_leaderless {
            true => watched.leaderless + 1,
            false => 0,
        };
        match (watched.leaderless, watched.at) {
            (LOOKS, _) => self.lose_leader(command),
            (_, Some(at)) => self.look_again(command, at),
            _ => {}
        }
    }

    fn lose_leader(&mut self, command: u64) {
        if let Some(watched) = self.terminal.watches.get_mut(&command) {
            let code = watched.watching.lose_leader();
            self.end_watch(command, code);
        }
    }

    /// Something has happened at a member: those who watch there hear of it.
    pub(crate) fn tell_watches(&mut self, id: u64) {
        if self.terminal.watches.is_empty() {
            return;
        }
        let server = self.members.get_mut(&id).and_then(Member::server_mut);
        let Some(server) = server.filter(|server| server.leader().is_some()) else {
            return;
        };
        let store = server.machine.store_mut();
        let mut ended = Vec::new();
        let watches = self.terminal.watches.iter_mut();
        for (command, watched) in watches.filter(|(_, watched)| watched.at == Some(id)) {
            if !watched.watching.is_connected(store) {
                watched.watching.connect(store);
            }
            if let Some(code) = watched.watching.poll(store) {
                ended.push((*command, code));
            }
        }
        for (command, code) in ended {
            self.end_watch(command, code);
        }
    }
}
