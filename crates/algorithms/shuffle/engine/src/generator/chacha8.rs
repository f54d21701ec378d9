//! ChaCha with 8 rounds: a stream cipher used as a generator. None of our measurements distinguishes it from true
//! randomness.
//!
//! D. J. Bernstein, *ChaCha, a variant of Salsa20*, 2008. The block counter is 64 bits and the nonce zero; the key comes
//! from the seed by SplitMix64, so this is not for secrets.

use super::splitmix64;

/// ChaCha8. Generates one block of 16 words at a time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ChaCha8 {
    pub(crate) key: [u32; 8],
    /// The number of the next block.
    counter: u64,
    block: [u32; 16],
    /// The number of words of the block already returned.
    used: usize,
}

impl ChaCha8 {
    /// Creates a generator from a seed.
    pub fn seeded(seed: u64) -> ChaCha8 {
        let mut mix = seed;
        let mut key = [0; 8];
        for pair in key.as_chunks_mut::<2>().0 {
            let word = splitmix64(&mut mix);
            *pair = [word as u32, (word >> 32) as u32];
        }
        ChaCha8::new(key)
    }

    /// Creates a generator from a key.
    pub fn new(key: [u32; 8]) -> ChaCha8 {
        ChaCha8 {
            key,
            counter: 0,
            block: [0; 16],
            used: 16,
        }
    }

    /// The next 32 bits.
    #[inline]
    pub fn next_u32(&mut self) -> u32 {
        if self.used == 16 {
            self.block = blocks::<1>(&self.key, self.counter).map(|[word]| word);
            self.counter += 1;
            self.used = 0;
        }
        self.used += 1;
        self.block[self.used - 1]
    }
}

/// The same word of several blocks that are computed in parallel.
type Word<const BLOCKS: usize> = [u32; BLOCKS];

/// Computes blocks `counter`, `counter + 1`, .. in parallel: word w of block b is `[w][b]`. The blocks are independent,
/// so every loop over them can be vectorized; compilers do that for 16 blocks, but not for 4 or 8.
#[inline(always)]
pub(crate) fn blocks<const BLOCKS: usize>(key: &[u32; 8], counter: u64) -> [Word<BLOCKS>; 16] {
    const EXPAND_32_BYTE_K: [u32; 4] = [0x6170_7865, 0x3320_646e, 0x7962_2d32, 0x6b20_6574];
    let mut start = [[0; BLOCKS]; 16];
    for (word, &value) in start.iter_mut().zip(EXPAND_32_BYTE_K.iter().chain(key)) {
        *word = [value; BLOCKS];
    }
    let [.., low, high, _, _] = &mut start;
    for block in 0..BLOCKS {
        let number = counter.wrapping_add(block as u64);
        (low[block], high[block]) = (number as u32, (number >> 32) as u32);
    }
    let mut words = start;
    for _ in 0..4 {
        // A block is four rows of four words: first its columns, then its diagonals.
        for i in 0..4 {
            quarter_round(&mut words, [i, i + 4, i + 8, i + 12]);
        }
        for i in 0..4 {
            quarter_round(
                &mut words,
                [i, 4 + (i + 1) % 4, 8 + (i + 2) % 4, 12 + (i + 3) % 4],
            );
        }
    }
    for (word, start) in words.iter_mut().zip(&start) {
        for (end, start) in word.iter_mut().zip(start) {
            *end = end.wrapping_add(*start);
        }
    }
    words
}

#[inline(always)]
fn quarter_round<const BLOCKS: usize>(words: &mut [Word<BLOCKS>; 16], indices: [usize; 4]) {
    let [a, b, c, d] = words
        .get_disjoint_mut(indices)
        .expect("four different words");
    for block in 0..BLOCKS {
        let [mut x, mut y, mut z, mut w] = [a[block], b[block], c[block], d[block]];
        for (add_xor_1, add_xor_2) in [(16, 12), (8, 7)] {
            x = x.wrapping_add(y);
            w = (w ^ x).rotate_left(add_xor_1);
            z = z.wrapping_add(w);
            y = (y ^ z).rotate_left(add_xor_2);
        }
        (a[block], b[block], c[block], d[block]) = (x, y, z, w);
    }
}
