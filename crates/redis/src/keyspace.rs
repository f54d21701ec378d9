//! Keys with what they hold, and until when.

use std::collections::{BTreeMap, VecDeque};

use crate::Bytes;

/// The value of a key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Value {
    /// A string.
    Text(Bytes),
    /// A list.
    List(VecDeque<Bytes>),
    /// Fields and their values, in the order in which they came.
    Hash(Vec<(Bytes, Bytes)>),
}

impl Value {
    /// The name of its type.
    #[must_use]
    pub fn name(&self) -> &'static str {
        match self {
            Value::Text(_) => "string",
            Value::List(_) => "list",
            Value::Hash(_) => "hash",
        }
    }
}

/// A key's value and its time limit.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    /// Its value.
    pub value: Value,
    /// The last millisecond at which it is there, if it has a limit.
    pub until: Option<i64>,
}

impl Entry {
    /// Whether its time is over.
    #[must_use]
    pub fn is_over(&self, now: i64) -> bool {
        self.until.is_some_and(|until| now > until)
    }
}

/// One database.
pub type Database = BTreeMap<Bytes, Entry>;
