//! A cache that saves cloning entries. It is only for speed, and can be skipped.
//!
//! Cloning or dropping an entry updates an atomic reference count, and those updates are most of
//! the cost of a large batch. Entries leave the unstable log once they are durable, and usually
//! commit next. So the node keeps these copies, and hands them out to be applied.

use std::hash::{Hash, Hasher};
use std::sync::Arc;

use crate::entry::{Entry, Payload};

/// Copies of the entries that last became durable.
///
/// They are not part of a node's state: comparisons and hashes ignore them, and a clone is empty.
#[derive(Default)]
pub(crate) struct Spare(Vec<Entry>);

impl Spare {
    /// Replaces the copies with `entries`, which it leaves empty.
    pub(crate) fn take_from(&mut self, entries: &mut Vec<Entry>) {
        self.0.clear();
        std::mem::swap(&mut self.0, entries);
    }

    /// Like `into.extend_from_slice(stored)`, but moves the copies if they are those entries.
    pub(super) fn extend(&mut self, into: &mut Vec<Entry>, stored: &[Entry]) {
        let mut pairs = self.0.iter().zip(stored);
        if into.is_empty()
            && self.0.len() == stored.len()
            && pairs.all(|(copy, entry)| is_clone(copy, entry))
        {
            std::mem::swap(into, &mut self.0);
        } else {
            into.extend_from_slice(stored);
        }
    }
}

/// Term and index are not enough, because the node's owner can write anything to the storage.
fn is_clone(copy: &Entry, entry: &Entry) -> bool {
    let (Payload::Normal(copied), Payload::Normal(bytes)) = (&copy.payload, &entry.payload) else {
        return false;
    };
    copy.term == entry.term && copy.index == entry.index && Arc::ptr_eq(copied, bytes)
}

impl Clone for Spare {
    fn clone(&self) -> Spare {
        Spare::default()
    }
}

impl PartialEq for Spare {
    fn eq(&self, _: &Spare) -> bool {
        true
    }
}

impl Eq for Spare {}

impl Hash for Spare {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::random::Random;

    #[test]
    fn the_stored_entries_are_handed_out_whatever_the_copies_are() {
        let payloads = [
            Payload::normal(b"a"),
            Payload::normal(b"b"),
            Payload::Change(Arc::default()),
        ];
        let mut moves = 0;
        for seed in 0..2_000 {
            let mut random = Random::new(seed);
            let mut entries = || -> Vec<Entry> {
                (0..=random.below(2))
                    .map(|_| Entry {
                        term: random.below(2),
                        index: random.below(2),
                        payload: payloads[random.below(3) as usize].clone(),
                    })
                    .collect()
            };
            let stored = entries();
            let mut spare = Spare::default();
            spare.take_from(&mut entries());
            let mut committed = Vec::new();
            spare.extend(&mut committed, &stored);
            assert_eq!(committed, stored, "seed {seed}");
            moves += usize::from(spare.0.is_empty());
        }
        assert!(moves > 10, "{moves}");
    }
}
