//! Shuffles eight lists in place. Each step is applied to all eight in turn, so that no swap depends on the previous
//! one.

#[cfg(target_arch = "x86_64")]
use super::avx2;
use super::lanes::{Feed, Lanes, Words};
use super::schedule::{MAX_STEPS, Schedule, Step};
#[cfg(not(target_arch = "wasm32"))]
use super::sevens;
use super::tally::{Bins, ROW_WINDOW, Tally};
use super::{Block, LANES, LIST_CAPACITY};

/// Runs the swaps of eight trials in lockstep.
#[derive(Clone, Debug)]
pub(super) struct InPlace {
    n: usize,
    schedule: Schedule,
    /// Whether the steps visit the positions from last to first, swapping each with itself or an earlier one, as
    /// Fisher-Yates and Sattolo do. Each such step finalizes one position.
    from_the_end: bool,
}

impl InPlace {
    pub(crate) fn new(n: usize, schedule: Schedule) -> InPlace {
        let down = |(at, step): (usize, &Step)| {
            step.position == Some((n - 1 - at) as u8) && step.bound as usize <= n - at
        };
        let from_the_end =
            !schedule.steps.is_empty() && schedule.steps.iter().enumerate().all(down);
        InPlace {
            n,
            schedule,
            from_the_end,
        }
    }

    /// Runs and counts `blocks` blocks of eight trials.
    pub(crate) fn count<L: Lanes>(&self, feed: &mut Feed<L>, blocks: u64, tally: &mut Tally) {
        if let (true, Bins::Positions { positions, pairs }) = (self.from_the_end, &mut tally.bins) {
            tally.trials += blocks * LANES as u64;
            #[cfg(not(target_arch = "wasm32"))]
            let blocks = if self.n == sevens::N {
                blocks - sevens::count(&self.schedule, feed, blocks, positions, pairs)
            } else {
                blocks
            };
            #[cfg(target_arch = "x86_64")]
            let blocks =
                blocks - avx2::count(self.n, &self.schedule, feed, blocks, positions, pairs);
            self.count_as_they_settle(feed, blocks, positions, pairs);
            return;
        }
        let mut block = sorted();
        for _ in 0..blocks {
            self.block(feed, &mut block);
            count_block(&block, self.n, tally);
        }
    }

    /// Counts each element when it reaches its final position, which saves writing it there.
    fn count_as_they_settle<L: Lanes>(
        &self,
        feed: &mut Feed<L>,
        blocks: u64,
        positions: &mut [u32],
        pairs: &mut [u32],
    ) {
        let n = self.n;
        // Fisher-Yates draws the partner of i among the first i + 1, Sattolo among the first i.
        // The remainder changes nothing, but lets the compiler omit bounds checks.
        let itself = (self.schedule.steps[0].bound as usize - (n - 1)) % 2;
        let mut block = sorted();
        let mut numbers = vec![[0; LANES]; self.schedule.groups.len()];
        for _ in 0..blocks {
            // In a loop of their own, the generators do not compete with the swaps for registers.
            self.schedule.next_numbers(feed, &mut numbers);
            reset(&mut block, n);
            let mut rests = [0; LANES];
            for (group, &numbers) in self.schedule.groups.iter().zip(&numbers) {
                rests = numbers;
                for i in ((n - group.last).max(2)..n - group.first).rev() {
                    let row = positions[i * n..].first_chunk_mut();
                    settle(
                        &mut block,
                        i,
                        itself,
                        &mut rests,
                        row.expect("the counters are padded"),
                    );
                }
            }
            // The last step decides both of the first two positions, which also count as a pair.
            for (lane, list) in block.iter().enumerate() {
                let product = u64::from(rests[lane]) * (1 + itself) as u64;
                feed.rest[lane] = product as u32;
                let j = (product >> 32) as usize;
                let second = usize::from(list[j]);
                let first = usize::from(list[1 - j]);
                positions[first] += 1;
                positions[n + second] += 1;
                pairs[first * n + second] += 1;
            }
        }
    }

    /// Runs eight trials. `block[lane][..n]` is each lane's permutation.
    #[inline(always)]
    pub(crate) fn block<L: Lanes>(&self, feed: &mut Feed<L>, block: &mut Block) {
        let n = self.n;
        let mut drawn: [Words; MAX_STEPS] = [[0; LANES]; MAX_STEPS];
        reset(block, n);
        for &group in &self.schedule.groups {
            self.schedule.draw(group, feed, &mut drawn);
            let steps = &self.schedule.steps[group.first..group.last];
            for (step, drawn) in steps.iter().zip(&drawn) {
                match step.position {
                    Some(i) => {
                        for lane in 0..LANES {
                            swap(&mut block[lane], i as usize, drawn[lane] as usize);
                        }
                    }
                    None => {
                        for lane in 0..LANES {
                            let (i, j) = (drawn[lane] / n as u32, drawn[lane] % n as u32);
                            swap(&mut block[lane], i as usize, j as usize);
                        }
                    }
                }
            }
        }
    }
}

/// One step of eight trials: draws an element among each list's first `i + itself`, counts it in
/// the `row` of position `i`, and moves the element at `i` into its place.
#[inline(always)]
fn settle(
    block: &mut Block,
    i: usize,
    itself: usize,
    rests: &mut Words,
    row: &mut [u32; ROW_WINDOW],
) {
    // The mask changes nothing, but lets the compiler omit the bounds checks.
    let i = i % LIST_CAPACITY;
    let bound = (i + itself) as u64;
    for lane in 0..LANES {
        let product = u64::from(rests[lane]) * bound;
        rests[lane] = product as u32;
        let list = &mut block[lane];
        let j = (product >> 32) as usize;
        let settled = list[j];
        list[j] = list[i];
        row[usize::from(settled)] += 1;
    }
}

/// Resets all eight lists to the identity. Copies only the first `n` elements, rounded up to whole vectors.
#[inline(always)]
fn reset(block: &mut Block, n: usize) {
    for list in block {
        let (to, from) = (list.as_chunks_mut::<16>().0, SORTED.as_chunks::<16>().0);
        for (to, from) in to.iter_mut().zip(from).take(n.div_ceil(16)) {
            *to = *from;
        }
    }
}

/// Positions are below 100; the mask lets the compiler omit the bounds checks.
#[inline(always)]
fn swap(list: &mut [u8; LIST_CAPACITY], i: usize, j: usize) {
    let (i, j) = (i % LIST_CAPACITY, j % LIST_CAPACITY);
    (list[i], list[j]) = (list[j], list[i]);
}

/// A list that has not been shuffled yet.
const SORTED: [u8; LIST_CAPACITY] = {
    let mut list = [0; LIST_CAPACITY];
    let mut at = 0;
    while at < LIST_CAPACITY {
        list[at] = at as u8;
        at += 1;
    }
    list
};

/// Eight unshuffled lists.
pub(super) fn sorted() -> Block {
    [SORTED; LANES]
}

/// Counts the eight permutations of a block.
#[inline(always)]
pub(super) fn count_block(block: &Block, n: usize, tally: &mut Tally) {
    match &mut tally.bins {
        Bins::Positions { positions, pairs } => {
            tally.trials += LANES as u64;
            for (position, row) in positions[..n * n].chunks_exact_mut(n).enumerate() {
                for list in block {
                    row[list[position % LIST_CAPACITY] as usize] += 1;
                }
            }
            for list in block {
                pairs[list[0] as usize * n + list[1] as usize] += 1;
            }
        }
        Bins::Orders { .. } => {
            for list in block {
                tally.count(&list[..n]);
            }
        }
    }
}
