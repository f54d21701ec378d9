//! Fisher-Yates and Sattolo for 128 lists at once, on an x86-64 processor that has AVX2.
//!
//! Moving an element costs a store, and a vector cannot store to 32 drawn positions. So nothing is moved. Instead, we
//! follow each final position back through the swaps to where its element started, which is that element's value:
//!
//! ```text
//!   swaps, in order     4 with 1,  3 with 0,  2 with 1,  1 with 0
//!   position 2          its own swap took the element at 1; the swap of 3 left that alone; the swap of 4 put 4 there
//! ```
//!
//! That takes n^2 / 2 comparisons, but each handles 32 lists. WebAssembly's vectors are too short for that to pay, so
//! it uses the general loop in `in_place.rs`.

use std::arch::x86_64::*;

use super::LANES;
use super::lanes::{Feed, Lanes, Words};
use super::schedule::Schedule;
use super::tally::ROW_WINDOW;

/// The number of lists that are shuffled together.
const BATCH: usize = 128;

/// The blocks of eight trials in a batch.
const BLOCKS: usize = BATCH / LANES;

/// One byte for each list of a batch.
type Row = [__m256i; BATCH / 32];

/// Runs and counts as many of `blocks` blocks as fill whole batches, and returns their number. That is 0 without AVX2,
/// or if several trials share a number.
pub(super) fn count<L: Lanes>(
    n: usize,
    schedule: &Schedule,
    feed: &mut Feed<L>,
    blocks: u64,
    positions: &mut [u32],
    pairs: &mut [u32],
) -> u64 {
    let batches = blocks / BLOCKS as u64;
    if batches == 0 || schedule.trials_in_a_number > 1 || !is_x86_feature_detected!("avx2") {
        return 0;
    }
    // SAFETY: the processor has AVX2.
    unsafe { count_batches(n, schedule, feed, batches, positions, pairs) };
    batches * BLOCKS as u64
}

#[target_feature(enable = "avx2")]
fn count_batches<L: Lanes>(
    n: usize,
    schedule: &Schedule,
    feed: &mut Feed<L>,
    batches: u64,
    positions: &mut [u32],
    pairs: &mut [u32],
) {
    let groups = schedule.groups.len();
    let mut numbers = vec![[0; LANES]; BLOCKS * groups];
    // A position without a swap, as Sattolo's first, is its own partner.
    let mut partners = vec![[_mm256_setzero_si256(); _]; n];
    for _ in 0..batches {
        for block in numbers.chunks_exact_mut(groups) {
            feed.lanes.fill_wide(block);
            schedule.drop_rejected(&mut feed.lanes, block);
        }
        draw(schedule, &numbers, &mut partners);
        let mut first_two = [[0; BATCH]; 2];
        for position in 0..n {
            let elements = elements_at(position, &partners);
            let row: &mut [u32; ROW_WINDOW] = positions[position * n..]
                .first_chunk_mut()
                .expect("the counters are padded");
            for &element in &elements {
                row[usize::from(element)] += 1;
            }
            if let Some(kept) = first_two.get_mut(position) {
                *kept = elements;
            }
        }
        for (&first, &second) in first_two[0].iter().zip(&first_two[1]) {
            pairs[usize::from(first) * n + usize::from(second)] += 1;
        }
    }
}

/// Draws the partner of each position. `numbers` has the numbers of all groups for one block, then for the next.
#[target_feature(enable = "avx2")]
fn draw(schedule: &Schedule, numbers: &[Words], partners: &mut [Row]) {
    let groups = schedule.groups.len();
    for (quarter, numbers) in numbers.chunks_exact(4 * groups).enumerate() {
        let mut rows = partners.iter_mut().rev();
        for (at, group) in schedule.groups.iter().enumerate() {
            let block = |block: usize| &numbers[block * groups + at];
            let mut rests = [Rests::of(block(0), block(1)), Rests::of(block(2), block(3))];
            for (step, row) in schedule.steps[group.first..group.last]
                .iter()
                .zip(&mut rows)
            {
                let bound = _mm256_set1_epi16(step.bound as i16);
                row[quarter] = _mm256_packus_epi16(rests[0].draw(bound), rests[1].draw(bound));
            }
        }
    }
}

/// Sixteen 32-bit numbers, in halves, because AVX2 multiplies 16-bit numbers fastest.
struct Rests {
    high: __m256i,
    low: __m256i,
}

impl Rests {
    #[target_feature(enable = "avx2")]
    fn of(one: &Words, other: &Words) -> Rests {
        // SAFETY: both types are 32 bytes, and any bytes are valid.
        let [a, b] = unsafe { std::mem::transmute::<[Words; 2], [__m256i; 2]>([*one, *other]) };
        let mask = _mm256_set1_epi32(0xffff);
        Rests {
            high: _mm256_packus_epi32(_mm256_srli_epi32::<16>(a), _mm256_srli_epi32::<16>(b)),
            low: _mm256_packus_epi32(_mm256_and_si256(a, mask), _mm256_and_si256(b, mask)),
        }
    }

    /// Multiplies each number by `bound`, and returns what overflows 32 bits, as [`crate::generator::digits`] describes.
    #[target_feature(enable = "avx2")]
    fn draw(&mut self, bound: __m256i) -> __m256i {
        let drawn = _mm256_mulhi_epu16(self.high, bound);
        let from_low = _mm256_mulhi_epu16(self.low, bound);
        self.low = _mm256_mullo_epi16(self.low, bound);
        self.high = _mm256_add_epi16(_mm256_mullo_epi16(self.high, bound), from_low);
        // The sum has wrapped if it is less than one of its terms.
        let carry = _mm256_min_epu16(_mm256_subs_epu16(from_low, self.high), _mm256_set1_epi16(1));
        _mm256_add_epi16(drawn, carry)
    }
}

/// The element that ends at a position, in each list.
#[target_feature(enable = "avx2")]
fn elements_at(position: usize, partners: &[Row]) -> [u8; BATCH] {
    let mut places = partners[position];
    let mut higher = _mm256_set1_epi8(position as i8);
    for partners in &partners[position + 1..] {
        higher = _mm256_add_epi8(higher, _mm256_set1_epi8(1));
        for (place, &partner) in places.iter_mut().zip(partners) {
            *place = _mm256_blendv_epi8(*place, higher, _mm256_cmpeq_epi8(*place, partner));
        }
    }
    // SAFETY: both types are 128 bytes, and any bytes are valid.
    unsafe { std::mem::transmute(places) }
}
