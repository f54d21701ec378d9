//! Eight generators in lockstep, written as fixed-length loops that compilers vectorize.

use super::{LANES, lane_seeds};
use crate::generator::{ChaCha8, Pcg32, Xoshiro128pp, chacha8};
use std::array::from_fn;

/// One number per lane.
pub(super) type Words = [u32; LANES];

/// Eight generators, and the unused part of their last outputs.
#[derive(Clone, Debug)]
pub(super) struct Feed<L> {
    pub lanes: L,
    /// The rests of the numbers in use, see [`crate::generator::digits`].
    pub rest: Words,
    /// How many more trials can be drawn from `rest`.
    pub left: u32,
}

impl<L: Lanes> Feed<L> {
    /// The generators of a chunk.
    pub(crate) fn of_chunk(seed: u64, chunk: u64) -> Feed<L> {
        Feed {
            lanes: L::of_chunk(seed, chunk),
            rest: [0; LANES],
            left: 0,
        }
    }
}

/// Eight generators of one kind.
pub(super) trait Lanes: Clone {
    /// The generator of a single lane.
    type One: LaneGenerator;

    /// The generators of a chunk.
    fn of_chunk(seed: u64, chunk: u64) -> Self;

    /// Copies out the generator of one lane. [`Lanes::put`] stores it back.
    fn take(&self, lane: usize) -> Self::One;

    /// Stores the generator of one lane.
    fn put(&mut self, lane: usize, one: Self::One);

    /// The next number of every lane.
    fn next(&mut self) -> Words;

    /// The next number of one lane.
    #[inline(always)]
    fn next_of(&mut self, lane: usize) -> u32 {
        let mut one = self.take(lane);
        let word = one.next();
        self.put(lane, one);
        word
    }

    /// Fills `many` with the next numbers of every lane. Works on two lanes at a time: their states fit in registers,
    /// and they have no data dependency.
    #[inline(always)]
    fn fill(&mut self, many: &mut [Words]) {
        for lane in (0..LANES).step_by(2) {
            let (mut one, mut other) = (self.take(lane), self.take(lane + 1));
            for words in many.iter_mut() {
                words[lane] = one.next();
                words[lane + 1] = other.next();
            }
            self.put(lane, one);
            self.put(lane + 1, other);
        }
    }

    /// Like [`Lanes::fill`], for vector registers that hold the states of all lanes.
    #[cfg(target_arch = "x86_64")]
    #[inline(always)]
    fn fill_wide(&mut self, many: &mut [Words]) {
        let mut in_registers = self.clone();
        for words in many {
            *words = in_registers.next();
        }
        *self = in_registers;
    }
}

/// The generator of a single lane.
pub(super) trait LaneGenerator {
    fn next(&mut self) -> u32;
}

impl LaneGenerator for Pcg32 {
    #[inline(always)]
    fn next(&mut self) -> u32 {
        self.next_u32()
    }
}

impl LaneGenerator for Xoshiro128pp {
    #[inline(always)]
    fn next(&mut self) -> u32 {
        self.next_u32()
    }
}

/// Eight PCG32 generators.
#[derive(Clone, Debug)]
pub(super) struct Pcg32Lanes {
    states: [u64; LANES],
    increments: [u64; LANES],
}

impl Lanes for Pcg32Lanes {
    type One = Pcg32;

    fn of_chunk(seed: u64, chunk: u64) -> Pcg32Lanes {
        let lanes = lane_seeds(seed, chunk).map(Pcg32::seeded);
        Pcg32Lanes {
            states: from_fn(|lane| lanes[lane].state),
            increments: from_fn(|lane| lanes[lane].increment),
        }
    }

    #[inline(always)]
    fn take(&self, lane: usize) -> Pcg32 {
        Pcg32 {
            state: self.states[lane],
            increment: self.increments[lane],
        }
    }

    #[inline(always)]
    fn put(&mut self, lane: usize, one: Pcg32) {
        self.states[lane] = one.state;
    }

    #[inline(always)]
    fn next(&mut self) -> Words {
        // `from_fn` is not inlined where the build optimises for size, and would cost a call per number.
        let mut words = [0; LANES];
        for (lane, word) in words.iter_mut().enumerate() {
            *word = self.next_of(lane);
        }
        words
    }
}

/// Eight xoshiro128++ generators, stored as one array per state word.
#[derive(Clone, Debug)]
pub(super) struct Xoshiro128ppLanes {
    state: [Words; 4],
}

impl Lanes for Xoshiro128ppLanes {
    type One = Xoshiro128pp;

    fn of_chunk(seed: u64, chunk: u64) -> Xoshiro128ppLanes {
        let lanes = lane_seeds(seed, chunk).map(Xoshiro128pp::seeded);
        Xoshiro128ppLanes {
            state: from_fn(|word| from_fn(|lane| lanes[lane].state[word])),
        }
    }

    #[inline(always)]
    fn take(&self, lane: usize) -> Xoshiro128pp {
        Xoshiro128pp {
            state: from_fn(|word| self.state[word][lane]),
        }
    }

    #[inline(always)]
    fn put(&mut self, lane: usize, one: Xoshiro128pp) {
        for (word, state) in self.state.iter_mut().zip(one.state) {
            word[lane] = state;
        }
    }

    #[inline(always)]
    fn next(&mut self) -> Words {
        let [a, b, c, d] = &mut self.state;
        let mut words = [0; LANES];
        for l in 0..LANES {
            words[l] = a[l].wrapping_add(d[l]).rotate_left(7).wrapping_add(a[l]);
            let shifted = b[l] << 9;
            c[l] ^= a[l];
            d[l] ^= b[l];
            b[l] ^= c[l];
            a[l] ^= d[l];
            c[l] ^= shifted;
            d[l] = d[l].rotate_left(11);
        }
        words
    }
}

/// Eight buffered ChaCha8 generators. A lane that rejects a number gets ahead of the others, so blocks are computed in
/// parallel within a lane, not across lanes.
#[derive(Clone, Debug)]
pub(super) struct ChaCha8Lanes {
    lanes: [BufferedChaCha8; LANES],
}

/// A ChaCha8 generator that produces the same numbers, a kilobyte at a time.
#[derive(Clone, Debug)]
pub(super) struct BufferedChaCha8 {
    key: [u32; 8],
    /// The number of the next block.
    counter: u64,
    /// The buffered blocks, in order.
    words: [u32; 16 * BUFFERED_BLOCKS],
    /// The number of words already returned.
    used: usize,
}

/// The number of blocks computed in parallel. See [`chacha8::blocks`].
const BUFFERED_BLOCKS: usize = 16;

impl BufferedChaCha8 {
    /// Rarely called, so kept out of the hot loops.
    #[cold]
    #[inline(never)]
    fn refill(&mut self) {
        #[cfg(target_arch = "x86_64")]
        if !is_x86_feature_detected!("avx2") {
            return self.compute();
        }
        // SAFETY: an x86-64 processor has AVX2 if it gets here, and WebAssembly that has been loaded has its vectors.
        #[cfg_attr(
            not(target_arch = "x86_64"),
            expect(unused_unsafe, reason = "only AVX2 can be missing")
        )]
        unsafe {
            self.compute_with_vectors();
        }
    }

    /// The compiler vectorizes [`Self::compute`] with these instructions.
    #[cfg_attr(target_arch = "x86_64", target_feature(enable = "avx2"))]
    #[cfg_attr(target_arch = "wasm32", target_feature(enable = "simd128"))]
    fn compute_with_vectors(&mut self) {
        self.compute();
    }

    #[inline(always)]
    fn compute(&mut self) {
        let blocks = chacha8::blocks::<BUFFERED_BLOCKS>(&self.key, self.counter);
        for (block, words) in self.words.as_chunks_mut::<16>().0.iter_mut().enumerate() {
            for (to, from) in words.iter_mut().zip(&blocks) {
                *to = from[block];
            }
        }
        self.counter += BUFFERED_BLOCKS as u64;
        self.used = 0;
    }
}

impl LaneGenerator for BufferedChaCha8 {
    #[inline(always)]
    fn next(&mut self) -> u32 {
        if self.used == self.words.len() {
            self.refill();
        }
        self.used += 1;
        self.words[self.used - 1]
    }
}

impl Lanes for ChaCha8Lanes {
    type One = BufferedChaCha8;

    fn of_chunk(seed: u64, chunk: u64) -> ChaCha8Lanes {
        ChaCha8Lanes {
            lanes: lane_seeds(seed, chunk).map(|seed| BufferedChaCha8 {
                key: ChaCha8::seeded(seed).key,
                counter: 0,
                words: [0; 16 * BUFFERED_BLOCKS],
                used: 16 * BUFFERED_BLOCKS,
            }),
        }
    }

    fn take(&self, lane: usize) -> BufferedChaCha8 {
        self.lanes[lane].clone()
    }

    fn put(&mut self, lane: usize, one: BufferedChaCha8) {
        self.lanes[lane] = one;
    }

    #[inline(always)]
    fn next(&mut self) -> Words {
        from_fn(|lane| self.lanes[lane].next())
    }

    #[inline(always)]
    fn next_of(&mut self, lane: usize) -> u32 {
        self.lanes[lane].next()
    }

    #[inline(always)]
    fn fill(&mut self, many: &mut [Words]) {
        for (lane, one) in self.lanes.iter_mut().enumerate() {
            if let Some(buffered) = one.words.get(one.used..one.used + many.len()) {
                for (words, &word) in many.iter_mut().zip(buffered) {
                    words[lane] = word;
                }
                one.used += many.len();
            } else {
                for words in many.iter_mut() {
                    words[lane] = one.next();
                }
            }
        }
    }

    #[cfg(target_arch = "x86_64")]
    #[inline(always)]
    fn fill_wide(&mut self, many: &mut [Words]) {
        self.fill(many);
    }
}
