//! A balancer's input and output for a request.

use std::net::IpAddr;

/// The hash key of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Key<'a> {
    /// A text, such as a path or a header. An empty one is the same as none.
    Text(&'a [u8]),
    /// The client's address.
    Address(IpAddr),
}

impl Key<'_> {
    /// No key.
    pub const NONE: Key<'static> = Key::Text(&[]);
}

/// How an attempt at a server went.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// The connection was refused: nothing has been sent.
    Refused,
    /// The server took the request and closed the connection without an answer.
    Cut,
    /// The server took the request, and no answer came in time.
    TimedOut,
    /// The server answered with this status.
    Status(u16),
}

/// A balancer's reaction to an outcome.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reaction {
    /// The client gets this status. The request is over.
    Answer(u16),
    /// There will be another attempt: ask for its server.
    Again,
}
