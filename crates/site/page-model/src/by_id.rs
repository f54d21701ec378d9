//! A small map from string IDs to values, sorted by ID.
//!
//! A page has only a few entries of each kind: a lesson's challenges, a curriculum's lessons. A sorted `Vec` finds them
//! as fast as a tree, and each instantiation of a tree adds about 5 KB to the program.

use std::ops::Index;

use serde::{Deserialize, Serialize};

/// A map keyed by ID. Lookup is O(log n); insertion and removal are O(n).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ById<T>(Vec<(String, T)>);

impl<T> Default for ById<T> {
    fn default() -> Self {
        Self(Vec::new())
    }
}

impl<T> ById<T> {
    fn search(&self, id: &str) -> Result<usize, usize> {
        self.0.binary_search_by(|(other, _)| other.as_str().cmp(id))
    }

    /// The value for `id`.
    #[must_use]
    pub fn get(&self, id: &str) -> Option<&T> {
        Some(&self.0[self.search(id).ok()?].1)
    }

    /// A mutable reference to the value for `id`.
    pub fn get_mut(&mut self, id: &str) -> Option<&mut T> {
        let position = self.search(id).ok()?;
        Some(&mut self.0[position].1)
    }

    /// Inserts a value, replacing any with the same ID.
    pub fn insert(&mut self, id: String, thing: T) {
        match self.search(&id) {
            Ok(position) => self.0[position].1 = thing,
            Err(position) => self.0.insert(position, (id, thing)),
        }
    }

    /// Removes the value for `id`, if there is one.
    pub fn remove(&mut self, id: &str) {
        if let Ok(position) = self.search(id) {
            self.0.remove(position);
        }
    }

    /// Whether the map is empty.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Iterates over the entries in ID order.
    pub fn iter(&self) -> impl Iterator<Item = (&str, &T)> {
        self.0.iter().map(|(id, thing)| (id.as_str(), thing))
    }
}

impl<T> FromIterator<(String, T)> for ById<T> {
    fn from_iter<I: IntoIterator<Item = (String, T)>>(things: I) -> Self {
        let mut by_id = Self::default();
        for (id, thing) in things {
            by_id.insert(id, thing);
        }
        by_id
    }
}

impl<T> Index<&str> for ById<T> {
    type Output = T;

    fn index(&self, id: &str) -> &T {
        self.get(id)
            .unwrap_or_else(|| panic!("nothing has the id `{id}`"))
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use super::*;

    #[test]
    fn it_holds_what_a_tree_holds() {
        let (mut ours, mut tree) = (ById::default(), BTreeMap::new());
        for step in 0..500_u32 {
            let id = format!("p{}", step * 7_919 % 23);
            match step % 3 {
                0 => {
                    ours.remove(&id);
                    tree.remove(&id);
                }
                1 => {
                    ours.insert(id.clone(), step);
                    tree.insert(id, step);
                }
                _ => {
                    let (a, b) = (ours.get_mut(&id), tree.get_mut(&id));
                    assert_eq!(a, b, "{id}");
                    if let (Some(a), Some(b)) = (a, b) {
                        (*a, *b) = (step, step);
                    }
                }
            }
            assert!(
                ours.iter()
                    .eq(tree.iter().map(|(id, thing)| (id.as_str(), thing))),
                "step {step}: {ours:?} {tree:?}"
            );
            assert_eq!(ours.is_empty(), tree.is_empty());
        }
    }
}
