//! The numbers of integer keys that are close together, in an array indexed by key.
//!
//! IDs are usually consecutive. An array needs no hashing, probing or rehashing, and fits a cache that a hash table does
//! not.

use super::key_table::MISSING;
use super::rows;

/// The least and the greatest of some keys.
pub(crate) type Bounds = (i64, i64);

/// The bounds of no keys.
pub(crate) const NO_BOUNDS: Bounds = (i64::MAX, i64::MIN);

/// Bounds that also include `key`.
#[inline(always)]
pub(crate) fn include((least, greatest): Bounds, key: i64) -> Bounds {
    (key.min(least), key.max(greatest))
}

pub(crate) struct DenseKeys {
    /// The key of the first element.
    least: i64,
    numbers: Vec<u32>,
    /// How many keys there are, including NULL.
    pub len: u32,
}

impl DenseKeys {
    pub(crate) const EMPTY: DenseKeys = DenseKeys {
        least: 0,
        numbers: Vec::new(),
        len: 0,
    };

    /// Numbers `keys` by their positions and also covers `bounds`, unless that takes more than `width_max` elements. The
    /// key at `null` is a placeholder.
    pub(crate) fn new(
        keys: &[i64],
        null: u32,
        bounds: Bounds,
        width_max: u64,
    ) -> Option<DenseKeys> {
        let real = (0..keys.len()).filter(|&number| number as u32 != null);
        let bounds = real
            .clone()
            .map(|number| keys[number])
            .fold(bounds, include);
        let mut dense = DenseKeys::EMPTY;
        dense.cover(bounds, width_max).then(|| {
            for number in real {
                dense.numbers[(keys[number] - dense.least) as usize] = number as u32;
            }
            dense.len = keys.len() as u32;
            dense
        })
    }

    /// The keys by number, with a placeholder for NULL.
    pub(crate) fn keys(&self) -> Vec<i64> {
        let mut keys = vec![0; self.len as usize];
        for (distance, &number) in self.numbers.iter().enumerate() {
            if let Some(key) = keys.get_mut(number as usize) {
                *key = self.least + distance as i64;
            }
        }
        keys
    }

    /// The number of each key, or [`MISSING`].
    pub(crate) fn find_all(&self, keys: &[i64]) -> Vec<u32> {
        let (least, numbers) = (self.least, &self.numbers[..]);
        let number = |&key: &i64| {
            let distance = usize::try_from(key.wrapping_sub(least) as u64).ok();
            distance
                .and_then(|distance| numbers.get(distance))
                .map_or(MISSING, |number| *number)
        };
        keys.iter().map(number).collect()
    }

    /// Adds the keys of some rows, which the array must cover, and writes their numbers to `found`. Returns the rows that
    /// were the first with their key. `null` is the number of the NULL key.
    pub(crate) fn add_all(
        &mut self,
        rows: Vec<u32>,
        key: impl Fn(usize) -> Option<i64>,
        null: &mut u32,
        found: &mut [u32],
    ) -> Vec<u32> {
        let (least, numbers, mut len) = (self.least, &mut self.numbers[..], self.len);
        let first_rows = rows::filter(rows, |row| {
            let number = key(row).map_or(&mut *null, |key| &mut numbers[(key - least) as usize]);
            // Whether a key is new is unpredictable, so there is no branch: `MISSING` exceeds every number.
            let is_new = *number == MISSING;
            *number = len.min(*number);
            found[row] = *number;
            len += u32::from(is_new);
            is_new
        });
        self.len = len;
        first_rows
    }

    /// Widens the array to cover `bounds`, unless that takes more than `width_max` elements. Returns whether it covers them.
    pub(crate) fn cover(&mut self, bounds: Bounds, width_max: u64) -> bool {
        let width = self.numbers.len();
        let covered = match width {
            0 => NO_BOUNDS,
            _ => (self.least, self.least + (width - 1) as i64),
        };
        let (mut least, greatest) = (bounds.0.min(covered.0), bounds.1.max(covered.1));
        if (least, greatest) == covered {
            return true;
        }
        if greatest.abs_diff(least) >= width_max {
            return false;
        }
        if width == 0 {
            self.least = least;
        } else if least < self.least {
            // Leave a margin, so that descending keys do not move the array for every batch.
            least = least.saturating_sub(width as i64 / 4);
            let mut numbers = vec![MISSING; (self.least - least) as usize];
            numbers.extend_from_slice(&self.numbers);
            (self.least, self.numbers) = (least, numbers);
        }
        self.numbers
            .resize((greatest - least) as usize + 1, MISSING);
        true
    }
}
