//! A member of a cluster: its server while it is up, and its disk while it is down.

use raft::{ConfState, Node, NodeId, Storage};
use wal::Disk;

use crate::cluster::Address;
use crate::flags::Flags;
use crate::server::Server;

/// How a server ended.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum End {
    /// Without warning: what had not reached its disk is lost.
    Killed,
    /// In order, as it was asked to.
    Stopped,
    /// By itself, since it has left the cluster.
    Removed,
    /// By itself, since what it was told can't be true if it has kept its log; the last line of that.
    Panicked(String),
    /// It could not start from its disk: the last line of its log.
    Failed(String),
}

/// A member.
#[derive(Clone, Debug, PartialEq)]
pub struct Member {
    pub(crate) address: Address,
    pub(crate) id: u64,
    pub(crate) flags: Flags,
    pub(crate) life: Life,
    /// How often it was started: what was meant for an earlier life is passed over.
    pub(crate) starts: u64,
    /// When it was started last.
    pub(crate) started_us: u64,
    /// The latency of a disk write, if its disk is not as the others'.
    pub(crate) disk_us: Option<u64>,
    pub(crate) is_stopping: bool,
    pub(crate) conf_state: ConfState,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Life {
    Up(Box<Server>),
    Down(Box<Down>),
}

/// The remains of a stopped server.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Down {
    pub(crate) disk: Disk,
    pub(crate) storage: Storage,
    pub(crate) applied: u64,
    /// `None` before its first start.
    pub(crate) end: Option<End>,
}

impl Member {
    /// Its name.
    #[must_use]
    pub fn name(&self) -> &str {
        &self.address.name
    }

    /// Where others reach it.
    #[must_use]
    pub fn address(&self) -> &Address {
        &self.address
    }

    /// Its id.
    #[must_use]
    pub fn id(&self) -> u64 {
        self.id
    }

    /// How often it was started.
    #[must_use]
    pub fn starts(&self) -> u64 {
        self.starts
    }

    /// Its server, if it is up.
    #[must_use]
    pub fn server(&self) -> Option<&Server> {
        match &self.life {
            Life::Up(server) => Some(server),
            Life::Down(_) => None,
        }
    }

    pub(crate) fn server_mut(&mut self) -> Option<&mut Server> {
        match &mut self.life {
            Life::Up(server) => Some(server),
            Life::Down(_) => None,
        }
    }

    /// How it ended; `None` while it is up, and before its first start.
    #[must_use]
    pub fn end(&self) -> Option<&End> {
        match &self.life {
            Life::Up(_) => None,
            Life::Down(down) => down.end.as_ref(),
        }
    }

    /// Its disk.
    #[must_use]
    pub fn disk(&self) -> &Disk {
        match &self.life {
            Life::Up(server) => server.disk(),
            Life::Down(down) => &down.disk,
        }
    }

    /// The latency of a disk write, in microseconds, if that was set.
    #[must_use]
    pub fn disk_us(&self) -> Option<u64> {
        self.disk_us
    }
}

impl sim::Observed for Member {
    fn id(&self) -> NodeId {
        self.id
    }

    fn node(&self) -> Option<&Node> {
        self.server().map(Server::node)
    }

    fn storage(&self) -> &Storage {
        match &self.life {
            Life::Up(server) => server.node().storage(),
            Life::Down(down) => &down.storage,
        }
    }

    fn applied(&self) -> u64 {
        match &self.life {
            Life::Up(server) => server.machine().applied(),
            Life::Down(down) => down.applied,
        }
    }

    fn conf_state(&self) -> &ConfState {
        match &self.life {
            Life::Up(server) => &server.conf_state,
            Life::Down(_) => &self.conf_state,
        }
    }
}
