//! The guarded resource: two stores that get the same writes. One takes them all, the other compares numbers.

use super::Locks;

/// Both stores, and what was written to them.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Store {
    /// The writes, oldest first.
    pub writes: Vec<Write>,
}

/// A write, and what became of it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Write {
    /// When, in milliseconds since the start.
    pub at: i64,
    /// Whose.
    pub by: String,
    /// What.
    pub value: String,
    /// The fencing number that came with it.
    pub number: Option<u64>,
    /// The greatest number that the second store had seen before.
    pub seen: Option<u64>,
    /// Whether the second store took it.
    pub is_taken: bool,
    /// Whether its client held the lock at that time.
    pub held_lock: bool,
}

impl Store {
    pub(super) fn write(
        &mut self,
        at: i64,
        by: &str,
        value: &str,
        number: Option<u64>,
        locks: &Locks,
    ) -> &Write {
        let taken = self.writes.iter().filter(|write| write.is_taken);
        let seen = taken.filter_map(|write| write.number).max();
        self.writes.push(Write {
            at,
            by: by.to_string(),
            value: value.to_string(),
            number,
            seen,
            is_taken: number.is_some_and(|number| seen.is_none_or(|seen| number >= seen)),
            held_lock: locks.holds(by),
        });
        self.writes.last().expect("it was just pushed")
    }

    /// Whether somebody has written with a number: until then the second store is none of one's business.
    #[must_use]
    pub fn has_numbers(&self) -> bool {
        self.writes.iter().any(|write| write.number.is_some())
    }

    /// The value in the store that takes every write.
    #[must_use]
    pub fn plain(&self) -> Option<&Write> {
        self.writes.last()
    }

    /// The value in the store that checks fencing tokens.
    #[must_use]
    pub fn fenced(&self) -> Option<&Write> {
        self.writes.iter().rev().find(|write| write.is_taken)
    }
}
