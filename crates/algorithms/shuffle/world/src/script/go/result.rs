//! Finds the shuffled list among a trial's watched variables, and reads its order.

use std::fmt;

use goroutines::Datum;

use super::harness::{Harness, Role};

/// How many fields of an element are tried as its identity.
const MAX_FIELDS: usize = 8;

/// An element, in a form that sorts.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Key {
    Number(i64),
    Text(String),
    Fields(Vec<Key>),
}

/// Where a list is.
#[derive(Clone)]
pub(super) struct Location {
    pub slot: usize,
    /// The fields that lead from that variable to the list.
    path: Vec<usize>,
    /// The field that identifies an element, if the shuffle changes others, such as a sort key.
    field: Option<usize>,
}

/// What several trials did to a list, from the most to the least like a shuffle.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Effect {
    Permuted,
    /// One of its elements was picked, or a sample was taken. `subset` finds that.
    Subset,
    /// Like `Permuted`, but some of its elements are equal.
    Ambiguous,
    /// It lost or gained elements.
    Damaged,
    Constant,
}

impl Location {
    pub(super) fn of_slot(slot: usize) -> Location {
        Location {
            slot,
            path: Vec::new(),
            field: None,
        }
    }

    pub(super) fn read(&self, watched: &[Datum]) -> Vec<Key> {
        match self.find(watched) {
            Some(Datum::List(_, elements)) => {
                elements.iter().map(|element| self.key(element)).collect()
            }
            Some(Datum::Text(text)) => text
                .chars()
                .map(|letter| Key::Text(letter.into()))
                .collect(),
            Some(pick @ (Datum::Int(_) | Datum::Struct(..) | Datum::Other(_))) => {
                vec![Key::of(pick)]
            }
            _ => Vec::new(),
        }
    }

    pub(super) fn find<'a>(&self, watched: &'a [Datum]) -> Option<&'a Datum> {
        self.path
            .iter()
            .try_fold(watched.get(self.slot)?, |datum, field| match datum {
                Datum::Struct(_, fields) => Some(&fields.get(*field)?.1),
                _ => None,
            })
    }

    fn key(&self, element: &Datum) -> Key {
        match (element, self.field) {
            (Datum::Struct(_, fields), Some(field)) if field < fields.len() => {
                Key::of(&fields[field].1)
            }
            _ => Key::of(element),
        }
    }

    fn effect(&self, trials: &[Vec<Datum>]) -> Effect {
        let mut lists: Vec<Vec<Key>> = trials.iter().map(|watched| self.read(watched)).collect();
        if lists.iter().all(|list| *list == lists[0]) {
            return Effect::Constant;
        }
        lists.iter_mut().for_each(|list| list.sort());
        if lists.iter().any(|list| *list != lists[0]) {
            Effect::Damaged
        } else if lists[0].windows(2).any(|pair| pair[0] == pair[1]) {
            Effect::Ambiguous
        } else {
            Effect::Permuted
        }
    }

    /// Chooses the result, given the watched variables of some trials with n elements.
    pub(super) fn choose(
        harness: &Harness,
        trials: &[Vec<Datum>],
        n: usize,
    ) -> Option<(Location, Effect)> {
        let mut lists = Vec::new();
        for (slot, datum) in trials.first()?.iter().enumerate() {
            collect_lists(datum, Location::of_slot(slot), &mut lists);
        }
        let ranked = lists.into_iter().filter_map(|list| {
            // If a field that tells the elements apart stays behind, they have not moved as a whole.
            let is_torn = (0..MAX_FIELDS).any(|field| {
                let column = Location {
                    field: Some(field),
                    ..list.clone()
                };
                column.effect(trials) == Effect::Constant
                    && column
                        .read(&trials[0])
                        .windows(2)
                        .any(|pair| pair[0] != pair[1])
            });
            let fields = [None]
                .into_iter()
                .chain((0..MAX_FIELDS).filter(|_| !is_torn).map(Some));
            let readings = fields.map(|field| Location {
                field,
                ..list.clone()
            });
            let (effect, list) = readings
                .map(|list| (list.effect(trials), list))
                .min_by_key(|(effect, _)| *effect)?;
            let role = harness.slots[list.slot].role;
            let is_whole = list.read(&trials[0]).len() == n;
            let is_text = matches!(list.find(&trials[0]), Some(Datum::Text(_)));
            let is_given =
                harness.has_list && role <= Role::Shared && (is_whole || harness.has_array);
            let rank = match (effect, role) {
                // The caller gets this list, whatever has happened to the others.
                (_, Role::Returned) if is_whole && is_given && list.path.is_empty() => 0,
                (Effect::Permuted, Role::Returned | Role::Shared) => 1,
                (Effect::Damaged | Effect::Ambiguous, _)
                    if is_text && !is_whole && harness.has_list =>
                {
                    return None;
                }
                (Effect::Damaged, _) if is_text && !is_whole => return None,
                (Effect::Ambiguous | Effect::Damaged, Role::Returned) => 2,
                (Effect::Permuted | Effect::Ambiguous, Role::Shared | Role::Local) => 3,
                (Effect::Constant, _) if is_given => 6,
                (Effect::Constant, _) => return None,
                (_, Role::Indexes) => 5,
                (Effect::Damaged, _) => 4,
                (Effect::Subset, _) => unreachable!("a list alone does not show that"),
            };
            // Of two locals, the one that is mentioned later is the result.
            let lateness = std::cmp::Reverse(harness.slots[list.slot].last_use);
            Some(((rank, role, lateness), (list, effect)))
        });
        ranked
            .min_by_key(|(rank, _)| *rank)
            .map(|(_, chosen)| chosen)
    }
}

fn collect_lists(datum: &Datum, location: Location, lists: &mut Vec<Location>) {
    match datum {
        Datum::List(..) | Datum::Text(_) => lists.push(location),
        Datum::Struct(_, fields) => {
            for (at, (_, field)) in fields.iter().enumerate() {
                let mut inner = location.clone();
                inner.path.push(at);
                collect_lists(field, inner, lists);
            }
        }
        _ => {}
    }
}

impl Key {
    pub(super) fn of(datum: &Datum) -> Key {
        match datum {
            Datum::Int(number) => Key::Number(*number),
            Datum::Bool(truth) => Key::Number((*truth).into()),
            // One of our names, such as `s04`.
            Datum::Text(text)
                if let [b's', tens @ b'0'..=b'9', ones @ b'0'..=b'9'] = text.as_bytes() =>
            {
                Key::Number((10 * (tens - b'0') + (ones - b'0')).into())
            }
            Datum::Other(float) if let Ok(number) = float.parse() => Key::Number(number),
            Datum::Text(text) | Datum::Other(text) => Key::Text(text.clone()),
            Datum::List(_, elements) => Key::Fields(elements.iter().map(Key::of).collect()),
            Datum::Struct(_, fields) => {
                Key::Fields(fields.iter().map(|(_, field)| Key::of(field)).collect())
            }
            Datum::Map(_, entries) => Key::Fields(
                entries
                    .iter()
                    .flat_map(|(key, value)| [key, value].map(Key::of))
                    .collect(),
            ),
            _ => Key::Text("nil".to_owned()),
        }
    }

    /// Its place among different keys in ascending order. Each of our own elements is its place.
    pub(super) fn place_in(&self, sorted: &[Key]) -> Option<usize> {
        match *self {
            Key::Number(number) if sorted.get(number as usize) == Some(self) => {
                Some(number as usize)
            }
            _ => sorted.binary_search(self).ok(),
        }
    }
}

impl fmt::Display for Key {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Key::Number(number) => number.fmt(f),
            Key::Text(text) if text.is_empty() => f.write_str("\"\""),
            Key::Text(text) => f.write_str(text),
            Key::Fields(fields) => {
                let fields: Vec<String> = fields.iter().map(Key::to_string).collect();
                write!(f, "{{{}}}", fields.join(" "))
            }
        }
    }
}
