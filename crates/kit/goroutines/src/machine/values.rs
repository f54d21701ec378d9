//! The slots and the operands of a goroutine's calls.

use std::hash::{Hash, Hasher};
use std::ops::{Deref, DerefMut};

use super::operands::{put, transfer};
use crate::Value;

/// A stack that leaves discarded values where they are, so that the places above its top can serve as registers.
#[derive(Debug, Default)]
pub(super) struct Stack {
    places: Vec<Value>,
    height: usize,
}

impl Stack {
    #[inline(always)]
    pub(super) fn len(&self) -> usize {
        self.height
    }

    /// The places from `base` on, of which there are at least `count`. Those above the top may hold anything.
    #[inline(always)]
    pub(super) fn registers(&mut self, base: usize, count: usize) -> &mut [Value] {
        if self.places.len() < base + count {
            self.grow(base + count);
        }
        &mut self.places[base..]
    }

    #[cold]
    #[inline(never)]
    fn grow(&mut self, count: usize) {
        self.places.resize_with(count, || Value::Empty);
    }

    /// To raise the top, first write to the [`Stack::registers`] below it.
    #[inline(always)]
    pub(super) fn set_height(&mut self, height: usize) {
        self.height = height;
    }

    #[inline(always)]
    pub(super) fn discard(&mut self, count: usize) {
        self.height -= count;
    }

    /// Frees the discarded values, which no budget counts.
    pub(super) fn sweep(&mut self) {
        self.places.truncate(self.height);
    }

    /// Pushes placeholders up to this height.
    #[inline(always)]
    pub(super) fn pad(&mut self, height: usize) {
        let top = std::mem::replace(&mut self.height, height).min(height);
        for place in &mut self.registers(0, height)[top..height] {
            put(place, Value::Empty);
        }
    }

    /// Pushes a place that may hold anything, for the caller to write to.
    #[inline(always)]
    pub(super) fn push_place(&mut self) -> &mut Value {
        self.height += 1;
        if self.places.len() < self.height {
            self.grow(self.height);
        }
        &mut self.places[self.height - 1]
    }

    #[inline(never)]
    pub(super) fn push(&mut self, value: Value) {
        put(self.push_place(), value);
    }

    pub(super) fn extend(&mut self, values: impl IntoIterator<Item = Value>) {
        values.into_iter().for_each(|value| self.push(value));
    }

    #[inline]
    pub(super) fn pop(&mut self) -> Value {
        self.height -= 1;
        take(&mut self.places[self.height])
    }

    pub(super) fn pop_many(&mut self, count: usize) -> Vec<Value> {
        self.height -= count;
        let values = &mut self.places[self.height..][..count];
        values.iter_mut().map(take).collect()
    }

    /// Removes the values from `start` on, except the top `kept`, which move down. It must remove at least one.
    #[inline(always)]
    pub(super) fn collapse(&mut self, start: usize, kept: usize) {
        let gap = self.height - kept - start;
        for at in start..start + kept {
            let (below, above) = self.places.split_at_mut(at + gap);
            transfer(&mut below[at], &mut above[0]);
        }
        self.height = start + kept;
    }
}

fn take(place: &mut Value) -> Value {
    std::mem::replace(place, Value::Empty)
}

impl From<Vec<Value>> for Stack {
    fn from(places: Vec<Value>) -> Stack {
        let height = places.len();
        Stack { places, height }
    }
}

impl Deref for Stack {
    type Target = [Value];

    #[inline(always)]
    fn deref(&self) -> &[Value] {
        &self.places[..self.height]
    }
}

impl DerefMut for Stack {
    #[inline(always)]
    fn deref_mut(&mut self) -> &mut [Value] {
        &mut self.places[..self.height]
    }
}

impl Clone for Stack {
    fn clone(&self) -> Stack {
        self.to_vec().into()
    }
}

impl PartialEq for Stack {
    fn eq(&self, other: &Stack) -> bool {
        **self == **other
    }
}

impl Eq for Stack {}

impl Hash for Stack {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        (**self).hash(hasher);
    }
}
