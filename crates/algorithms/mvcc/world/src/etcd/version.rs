//! Selects the etcd version of a run.
//!
//! Links, saved work and exports store the commands of a run. A comment on the first one names the version:
//! `get a # etcd 3.5`. A run without that comment uses 3.4, so that it replays with its original output.

use lesson::{Refusal, Sentence};
use mvcc::{Server, Switches, Version};

use super::shell::line_end;
use super::{Command, EtcdWorld, Event};

/// The version for new runs.
pub(super) const DEFAULT_VERSION: Version = Version::V3_5;

/// The supported versions.
const ALL: [Version; 2] = [Version::V3_4, Version::V3_5];

/// The store's behavior switches for a version.
pub(super) fn switches(version: Version) -> Switches {
    match version {
        Version::V3_4 => Switches::default(),
        Version::V3_5 => Switches::V3_5,
    }
}

/// Parses a version name such as `3.4`.
pub(super) fn named(name: &str) -> Option<Version> {
    ALL.into_iter().find(|version| version.api() == name)
}

fn mark(version: Version) -> String {
    format!(" # etcd {}", version.api())
}

/// Adds the version comment to the first command of a run, for storage.
pub(super) fn with_version_comment(mut line: String, version: Version) -> String {
    // After the command line, before its here-document.
    line.insert_str(line_end(&line), &mark(version));
    line
}

/// The version of a stored run, read from its first command.
pub(super) fn of_stored(first: &str) -> Version {
    let line = &first[..line_end(first)];
    let named = ALL
        .into_iter()
        .find(|&version| line.ends_with(&mark(version)));
    named.unwrap_or(Version::V3_4)
}

impl EtcdWorld {
    /// `version 3.4`: replaces a server that is still unused with one of that version.
    pub(super) fn select_version(
        &mut self,
        command: &Command,
        version: Version,
    ) -> Result<Vec<Event>, Refusal> {
        let there = self.server().version();
        if there != version {
            if self.is_used() {
                let (there, asked) = (there.release(), version.api());
                let refusal = Sentence::new(
                    format!("etcd {there} is already in use"),
                    format!("正在运行的是 etcd {there}，而且已经用过了"),
                );
                let why = Sentence::new(
                    format!("`version {asked}` must come before any write or watch"),
                    format!("`version {asked}` 要写在最前面，在写入和 watch 之前"),
                );
                return Err(Refusal::new(refusal).why(why));
            }
            let now_ms = self.store().now_ms();
            let retention = self.server().retention();
            self.console = EtcdWorld::with_version(version).console;
            self.console.advance(now_ms);
            self.console.server.set_retention(retention);
        }
        self.run(command, &["version".to_string()], &None, false)
    }

    /// Whether the log has changed since startup, or a command is running.
    fn is_used(&self) -> bool {
        let new = Server::new(switches(self.server().version()));
        let is_busy = self.terminals().any(|(_, it)| it.running.is_some());
        is_busy
            || (self.server().last_index(), self.server().term()) != (new.last_index(), new.term())
    }

    /// Whether this version ships `etcdutl`.
    pub(super) fn has_etcdutl(&self) -> bool {
        self.server().version() >= Version::V3_5
    }
}
