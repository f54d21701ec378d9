//! A table that numbers distinct keys 0, 1, 2 and so on, in the order in which it first sees them.
//!
//! Aggregations and joins keep their state in plain vectors indexed by these numbers. Integers that are close together go
//! into [`DenseKeys`], and all other keys into [`HashedKeys`], as one word each. An integer or a short text is its own
//! word. A longer key is stored apart, and its word is its hash.

use super::dense_keys::{DenseKeys, NO_BOUNDS, include};
use super::hashed_keys::{GOLDEN, HashedKeys};
use super::rows;
use crate::column::{Column, Values};
use crate::value::text_key;

/// The number of a key that is not in the table.
pub(crate) const MISSING: u32 = u32::MAX;

/// [`DenseKeys`] may have this many elements per key, which take about as much memory as a hashed key.
const WIDTH_PER_KEY: u64 = 8;

/// Or this many per row of a batch, because the first batch is only a sample of the keys.
const WIDTH_PER_ROW: u64 = 64;

pub(crate) struct KeyTable {
    /// Holds the keys, unless it is `None`.
    dense: Option<DenseKeys>,
    /// Holds them otherwise.
    hashed: HashedKeys,
    /// The number of the NULL key, if there is one key column.
    null: u32,
    /// Where the bytes of each key are in `bytes`; not kept up for keys that are their own word.
    extents: Vec<(u32, u32)>,
    bytes: Vec<u8>,
}

impl Default for KeyTable {
    fn default() -> KeyTable {
        KeyTable {
            dense: Some(DenseKeys::EMPTY),
            hashed: HashedKeys::default(),
            null: MISSING,
            extents: Vec::new(),
            bytes: Vec::new(),
        }
    }
}

impl KeyTable {
    pub(crate) fn len(&self) -> usize {
        let hashed = self.hashed.words.len();
        self.dense
            .as_ref()
            .map_or(hashed, |dense| dense.len as usize)
    }

    /// The bytes that a typical hash table would take: 256 or more slots of 16 bytes, which double when a key other than
    /// NULL makes them more than half full. Lessons report this, so it does not depend on how the keys are stored.
    pub(crate) fn memory(&self) -> u64 {
        let is_null_last = self.null.checked_add(1) == Some(self.len() as u32);
        let slots = (2 * (self.len() - usize::from(is_null_last))).next_power_of_two();
        16 * slots.max(256) as u64 + 8 * self.extents.len() as u64 + self.bytes.len() as u64
    }

    /// The number of each row's key, adding those that are new, and the first row of each new key. NULL equals NULL.
    pub(crate) fn insert(&mut self, keys: &[Column], rows: usize) -> (Vec<u32>, Vec<u32>) {
        let (known, mut first_rows) = (self.len(), Vec::new());
        let Some((values, nulls)) = integers(keys) else {
            let numbers = self.row_by_row::<true>(keys, rows);
            if self.len() > known {
                first_rows = rows::first_rows(&numbers, known);
            }
            return (numbers, first_rows);
        };
        let mut numbers = self.find(keys, rows);
        if numbers.contains(&MISSING) {
            first_rows = self.add_integers(values, nulls, &mut numbers);
        }
        (numbers, first_rows)
    }

    /// The number of each row's key, or [`MISSING`].
    pub(crate) fn find(&mut self, keys: &[Column], rows: usize) -> Vec<u32> {
        let Some((values, nulls)) = integers(keys) else {
            return self.row_by_row::<false>(keys, rows);
        };
        let mut numbers = match &self.dense {
            Some(dense) => dense.find_all(values),
            None => self.hashed.find_all(values),
        };
        for (number, &null) in numbers.iter_mut().zip(nulls) {
            *number = if null { self.null } else { *number };
        }
        numbers
    }

    /// Adds the keys whose number is [`MISSING`], and returns the first row of each.
    fn add_integers(&mut self, values: &[i64], nulls: &[bool], numbers: &mut [u32]) -> Vec<u32> {
        let key = |row: usize| (nulls.get(row) != Some(&true)).then_some(values[row]);
        let new = rows::filter(rows::all(numbers.len()), |row| numbers[row] == MISSING);
        let known = self.len();
        // A hash table that has to grow checks whether its keys have filled the gaps between them.
        if self.dense.is_some() || !self.hashed.fits(new.len()) {
            let keys = new.iter().filter_map(|&row| key(row as usize));
            let bounds = keys.fold(NO_BOUNDS, include);
            let width_max = WIDTH_PER_KEY * known as u64 + WIDTH_PER_ROW * values.len() as u64;
            if self.dense.is_none() {
                self.dense = DenseKeys::new(&self.hashed.words, self.null, bounds, width_max);
            }
            if let Some(dense) = &mut self.dense
                && dense.cover(bounds, width_max)
            {
                self.hashed = HashedKeys::default();
                return dense.add_all(new, key, &mut self.null, numbers);
            }
            self.reserve_hashed(new.len());
        }
        rows::filter(new, |row| {
            let next = self.hashed.words.len() as u32;
            numbers[row] = match key(row) {
                // Only an earlier row of this batch can have added the key.
                Some(word) => self.by_word::<true>(word, known),
                None => self.of_null::<true>(),
            };
            numbers[row] == next
        })
    }

    /// Puts the keys into a hash table that has buckets for `more`, unless they are in one.
    fn reserve_hashed(&mut self, more: usize) {
        let words = match self.dense.take() {
            Some(dense) => dense.keys(),
            None if self.hashed.fits(more) => return,
            None => std::mem::take(&mut self.hashed).words,
        };
        self.hashed = HashedKeys::new(words, self.null, more);
    }

    /// The numbers of keys other than one column of integers.
    fn row_by_row<const INSERT: bool>(&mut self, keys: &[Column], rows: usize) -> Vec<u32> {
        if keys.is_empty() {
            // All rows have the same key.
            self.reserve_hashed(1);
            return vec![self.by_word::<INSERT>(0, 0); rows];
        }
        self.reserve_hashed(if INSERT { rows } else { 0 });
        let views: Vec<_> = keys
            .iter()
            .map(|column| (column.values(), column.nulls()))
            .collect();
        if let [(Values::Text(texts), nulls)] = views[..] {
            let number = |(row, text)| match nulls {
                Some(nulls) if <[bool]>::get(nulls, row) == Some(&true) => self.of_null::<INSERT>(),
                _ => self.by_bytes::<INSERT>(text_key(text)),
            };
            return texts.iter().enumerate().map(number).collect();
        }
        let mut key = Vec::new();
        let number = |row| {
            encode(&views, row, &mut key);
            self.by_bytes::<INSERT>(&key)
        };
        (0..rows).map(number).collect()
    }

    fn of_null<const INSERT: bool>(&mut self) -> u32 {
        if INSERT && self.null == MISSING {
            self.null = self.hashed.add(None);
        }
        self.null
    }

    /// The number of a key that is its own word, and is not among those numbered below `oldest`.
    #[inline(always)]
    fn by_word<const INSERT: bool>(&mut self, word: i64, oldest: usize) -> u32 {
        match self.hashed.find(word, oldest, |_| true) {
            None if INSERT => self.hashed.add(Some(word)),
            found => found.unwrap_or(MISSING),
        }
    }

    #[inline(always)]
    fn by_bytes<const INSERT: bool>(&mut self, key: &[u8]) -> u32 {
        if key.len() < 8 {
            return self.by_word::<INSERT>(pack(key) as i64, 0);
        }
        // The top bit tells a hash from a packed key.
        let (words, _) = key.as_chunks::<8>();
        let words = words
            .iter()
            .chain(key.last_chunk())
            .map(|word| u64::from_le_bytes(*word));
        let word = (words.fold(key.len() as u64, |hash, word| mix(hash ^ word)) | 1 << 63) as i64;
        let found = self.hashed.find(word, 0, |number| {
            let (start, end) = self.extents[number as usize];
            self.bytes[start as usize..end as usize] == *key
        });
        if INSERT && found.is_none() {
            self.extents.resize(self.len(), (0, 0));
            self.extents.push((
                self.bytes.len() as u32,
                (self.bytes.len() + key.len()) as u32,
            ));
            self.bytes.extend_from_slice(key);
            return self.hashed.add(Some(word));
        }
        found.unwrap_or(MISSING)
    }
}

/// If the keys are one column of integers: its values, and which are NULL. The second slice is empty if none is.
fn integers(keys: &[Column]) -> Option<(&[i64], &[bool])> {
    let [key] = keys else { return None };
    match key.values() {
        Values::Int(values) => Some((values, key.nulls().unwrap_or_default())),
        _ => None,
    }
}

#[inline(always)]
fn mix(word: u64) -> u64 {
    let product = word.wrapping_mul(GOLDEN);
    product ^ product >> 32
}

/// Up to seven bytes and their number, in one word. Overlapping reads avoid a loop over the bytes.
#[inline(always)]
fn pack(key: &[u8]) -> u64 {
    let bytes = match (key.first_chunk(), key.last_chunk(), key) {
        (Some(first), Some(last), _) => {
            u64::from(u32::from_le_bytes(*first))
                | u64::from(u32::from_le_bytes(*last)) << (8 * (key.len() - 4))
        }
        (_, _, []) => 0,
        _ => {
            u64::from(key[0])
                | u64::from(key[key.len() / 2]) << 8
                | u64::from(key[key.len() - 1]) << 16
        }
    };
    bytes | (key.len() as u64) << 56
}

/// Writes a row's key as bytes that are equal exactly if the keys are.
fn encode(columns: &[(Values, Option<&[bool]>)], row: usize, key: &mut Vec<u8>) {
    key.clear();
    for (values, nulls) in columns {
        let null = nulls.is_some_and(|nulls| nulls[row]);
        key.push(null.into());
        match values {
            _ if null => {}
            Values::Int(values) => key.extend_from_slice(&values[row].to_le_bytes()),
            Values::Decimal(units) => key.extend_from_slice(&units[row].to_le_bytes()),
            Values::Double(values) => key.extend_from_slice(&(values[row] + 0.0).to_le_bytes()),
            Values::Text(texts) => {
                key.extend_from_slice(text_key(texts.bytes(row)));
                // No UTF-8 text contains this byte.
                key.push(0xff);
            }
            Values::Collated(texts, collation) => {
                let weights = collation.key(texts.get(row));
                key.extend_from_slice(&(weights.len() as u32).to_le_bytes());
                key.extend(weights);
            }
        }
    }
}
