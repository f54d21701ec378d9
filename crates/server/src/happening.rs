//! The events of a cluster: each step of a request's way, in order of time.

use raft::{Context, Message, MessageKind};

use crate::member::End;
use crate::network::Channel;
use crate::out::Call;

/// Something that was seen at a member.
#[derive(Clone, Debug, PartialEq)]
pub struct Seen {
    /// When, in microseconds since the start.
    pub at_us: u64,
    /// At which member.
    pub member: u64,
    /// What.
    pub what: Happening,
}

/// An event.
#[derive(Clone, Debug, PartialEq)]
pub enum Happening {
    /// A client's request came in.
    Asked(Call),
    /// It was proposed to Raft under an id, or waits there for a leader.
    Proposed(Call, u64),
    /// It was answered.
    Answered(Call),
    /// A message left.
    Sent(Brief),
    /// A message came.
    Received(Brief),
    /// A message was lost on its way.
    Lost(Brief),
    /// Records were handed to the log: entries from the first to the last, and a commit index.
    LogWrite {
        /// The entries, if there are.
        entries: Option<(u64, u64)>,
        /// The commit index, if it is written again.
        commit: Option<u64>,
    },
    /// The log has reached the disk, up to this entry.
    LogSynced(u64),
    /// Raft knows that all up to this entry is decided.
    Committed(u64),
    /// An entry was applied: index, and the id under which it was proposed.
    Applied(u64, u64),
    /// The backend has reached the disk, with all entries up to this one.
    BackendSynced(u64),
    /// Another leads, as far as the member knows; 0 is nobody.
    Leader(u64),
    /// A snapshot was made at this entry.
    Snapshot(u64),
    /// The backend that a leader sent took the place of the old one, up to this entry.
    Installed(u64),
    /// The member says something in its own log.
    Log(&'static str, String),
    /// The member has started.
    Started,
    /// The member has ended.
    Ended(End),
}

/// A message in short.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Brief {
    /// From whom.
    pub from: u64,
    /// To whom.
    pub to: u64,
    /// Its type.
    pub kind: MessageKind,
    /// How many entries it carries, and the last of them.
    pub entries: usize,
    /// The last entry that it carries, or acknowledges, or the index to read at.
    pub index: u64,
    /// The sender's commit index.
    pub commit: u64,
    /// Whether it carries a context: the round of a read.
    pub has_context: bool,
    /// Whether it says no.
    pub is_rejection: bool,
    /// How it travels.
    pub channel: Channel,
}

impl Brief {
    pub(crate) fn of(message: &Message, channel: Channel) -> Brief {
        Brief {
            from: message.from,
            to: message.to,
            kind: message.kind,
            entries: message.entries.len(),
            index: message
                .entries
                .last()
                .map_or(message.index, |entry| entry.index),
            commit: message.commit,
            has_context: message.context != Context::None,
            is_rejection: message.is_rejection,
            channel,
        }
    }
}
