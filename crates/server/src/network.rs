//! How members talk to each other: four channels in each direction, and which message takes which.
//!
//! The receiver dials, and the sender writes into the answer, which never ends. While there is no such stream, single
//! requests take its place. Within a stream messages keep their order; between two channels they don't.

use std::sync::Arc;

use raft::{Message, MessageKind};
use wal::Database;

/// A channel between two members.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Channel {
    /// Appends, and nothing else.
    MsgApp,
    /// All other messages of Raft.
    Message,
    /// Whatever should go by stream while there is none: one request each.
    Pipeline,
    /// A snapshot, with the whole backend behind it.
    Snapshot,
}

impl Channel {
    /// Its name.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Channel::MsgApp => "msgapp stream",
            Channel::Message => "message stream",
            Channel::Pipeline => "pipeline",
            Channel::Snapshot => "snapshot",
        }
    }

    /// Which one a message takes.
    #[must_use]
    pub fn of(kind: MessageKind, has_streams: bool) -> Channel {
        match kind {
            MessageKind::Snap => Channel::Snapshot,
            _ if !has_streams => Channel::Pipeline,
            MessageKind::App => Channel::MsgApp,
            _ => Channel::Message,
        }
    }

    /// Whether messages arrive in the order in which they were sent.
    pub(crate) fn keeps_order(self) -> bool {
        matches!(self, Channel::MsgApp | Channel::Message)
    }
}

/// A message on its way.
#[derive(Clone, Debug, PartialEq)]
pub struct Envelope {
    /// Its number, among all that were ever sent.
    pub number: u64,
    /// The message.
    pub message: Message,
    /// The backend that goes with a snapshot.
    pub db: Option<Arc<Database>>,
    /// How it travels.
    pub channel: Channel,
    /// When it left, in microseconds.
    pub sent_us: u64,
    /// When it arrives.
    pub arrives_us: u64,
}
