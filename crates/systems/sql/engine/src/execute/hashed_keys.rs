//! The numbers of keys of one word each, in a hash table with chaining.
//!
//! The links are key numbers, so a bucket takes only four bytes. A chain starts with its newest key.

use super::key_table::MISSING;
use super::rows;

/// 2^64 divided by the golden ratio. Multiplying by it spreads consecutive integers evenly over the top bits.
pub(crate) const GOLDEN: u64 = 0x9e37_79b9_7f4a_7c15;

#[derive(Default)]
pub(crate) struct HashedKeys {
    /// The first key of each chain. The length is a power of two, and at least twice the number of keys.
    buckets: Vec<u32>,
    /// By key number, the next key of its chain.
    next: Vec<u32>,
    /// By key number.
    pub words: Vec<i64>,
}

impl HashedKeys {
    /// Numbers `words` by their positions, and reserves buckets for `more` keys. The word at `null` is a placeholder.
    pub(crate) fn new(words: Vec<i64>, null: u32, more: usize) -> HashedKeys {
        let mut buckets = vec![MISSING; (4 * (words.len() + more + 1)).next_power_of_two()];
        let mut next = vec![MISSING; words.len()];
        for (number, (next, &word)) in next.iter_mut().zip(&words).enumerate() {
            if number as u32 != null {
                let bucket = bucket(word, buckets.len());
                *next = std::mem::replace(&mut buckets[bucket], number as u32);
            }
        }
        HashedKeys {
            buckets,
            next,
            words,
        }
    }

    /// Whether it has enough buckets for `more` keys.
    pub(crate) fn fits(&self, more: usize) -> bool {
        2 * (self.words.len() + more) < self.buckets.len()
    }

    /// The number of each word, or [`MISSING`].
    ///
    /// All rows take one step along their chains at a time. No row waits for another, so their cache misses overlap.
    pub(crate) fn find_all(&self, sought: &[i64]) -> Vec<u32> {
        let (buckets, words) = (&self.buckets[..], &self.words[..]);
        let Some(last) = words.len().checked_sub(1) else {
            return vec![MISSING; sought.len()];
        };
        let first = |&word| buckets[bucket(word, buckets.len())];
        let mut numbers: Vec<u32> = sought.iter().map(first).collect();
        let mut searching = rows::all(sought.len());
        while !searching.is_empty() {
            searching = rows::filter(searching, |row| {
                // At the end of a chain, reading any word is cheaper than a branch.
                let word = words[last.min(numbers[row] as usize)];
                (numbers[row] != MISSING) & (word != sought[row])
            });
            for &row in &searching {
                let number = &mut numbers[row as usize];
                *number = self.next[*number as usize];
            }
        }
        numbers
    }

    /// The key that has this word and passes `same`, among those numbered `oldest` or more.
    #[inline(always)]
    pub(crate) fn find(&self, word: i64, oldest: usize, same: impl Fn(u32) -> bool) -> Option<u32> {
        let mut number = self.buckets[bucket(word, self.buckets.len())];
        // One comparison rules out both an older key and `MISSING`.
        while (number as usize).wrapping_sub(oldest) < self.words.len() - oldest {
            if self.words[number as usize] == word && same(number) {
                return Some(number);
            }
            number = self.next[number as usize];
        }
        None
    }

    /// Adds a key, and returns its number. `None` is the NULL key, which no lookup finds.
    #[inline(always)]
    pub(crate) fn add(&mut self, word: Option<i64>) -> u32 {
        let number = self.words.len() as u32;
        self.next.push(word.map_or(MISSING, |word| {
            let bucket = bucket(word, self.buckets.len());
            std::mem::replace(&mut self.buckets[bucket], number)
        }));
        self.words.push(word.unwrap_or(0));
        number
    }
}

/// Which of `count` buckets a word belongs in.
#[inline(always)]
fn bucket(word: i64, count: usize) -> usize {
    ((((word as u64).wrapping_mul(GOLDEN) >> 32) * count as u64) >> 32) as usize
}
