//! The independent draws of a trial, laid out for eight trials in lockstep.

use super::LANES;
use super::lanes::{Feed, Lanes, Words};
use crate::Shuffle;
use crate::generator::digits;

/// The steps of a trial: each swaps two positions.
#[derive(Clone, Debug)]
pub(super) struct Schedule {
    pub steps: Vec<Step>,
    pub groups: Vec<Group>,
    /// How many trials share one number. If more than one, there is a single group.
    pub trials_in_a_number: u32,
}

/// One step: a draw selects the two positions to swap.
#[derive(Clone, Copy, Debug)]
pub(super) struct Step {
    /// How many outcomes the draw has. Two draws below n are one below n^2.
    pub bound: u32,
    /// The fixed position of the swap, or `None` if both are drawn.
    pub position: Option<u8>,
}

/// The steps whose draws come out of one 32-bit number.
#[derive(Clone, Copy, Debug)]
pub(super) struct Group {
    pub first: usize,
    pub last: usize,
    /// The product of the bounds over all trials that share the number.
    pub outcomes: u32,
    /// A number is rejected if its rest, its product with `outcomes` modulo 2^32, is below this.
    pub reject_below: u32,
}

/// The maximum number of steps in a group: bounds of 2 or more, a product of at most 2^27, and one draw with a single
/// outcome.
pub(super) const MAX_STEPS: usize = 28;

impl Schedule {
    /// `None` for the sorts.
    pub(crate) fn of(shuffle: Shuffle, n: usize) -> Option<Schedule> {
        let bounds = shuffle.bounds(n)?;
        let together = shuffle.draws_in_a_step();
        let position = |step: usize| match shuffle {
            Shuffle::TwoRandom { .. } => None,
            Shuffle::FisherYates | Shuffle::Sattolo => Some((n - 1 - step) as u8),
            _ => Some(step as u8),
        };
        let steps: Vec<Step> = bounds
            .chunks(together)
            .enumerate()
            .map(|(at, bounds)| Step {
                bound: bounds.iter().product(),
                position: position(at),
            })
            .collect();
        let trials_in_a_number = digits::trials_in_a_number(&bounds);
        let groups = digits::groups(&bounds, together)
            .into_iter()
            .map(|draws| {
                let of_one: u32 = bounds[draws.clone()].iter().product();
                let outcomes = of_one.pow(trials_in_a_number);
                Group {
                    first: draws.start / together,
                    last: draws.end / together,
                    outcomes,
                    reject_below: outcomes.wrapping_neg() % outcomes,
                }
            })
            .collect();
        Some(Schedule {
            steps,
            groups,
            trials_in_a_number,
        })
    }

    /// Fills `numbers` with what the next eight trials draw from: one number per group and lane.
    #[inline(always)]
    pub(crate) fn next_numbers<L: Lanes>(&self, feed: &mut Feed<L>, numbers: &mut [Words]) {
        if self.trials_in_a_number > 1 {
            feed.reserve_trial(self.groups[0], self.trials_in_a_number);
            numbers[0] = feed.rest;
            return;
        }
        feed.lanes.fill(numbers);
        self.drop_rejected(&mut feed.lanes, numbers);
    }

    /// `numbers` has the next numbers of each lane, one per group. Drops those that their group rejects.
    #[inline(always)]
    pub(crate) fn drop_rejected<L: Lanes>(&self, lanes: &mut L, numbers: &mut [Words]) {
        for (at, group) in self.groups.iter().enumerate() {
            if group.rejects_any(&numbers[at]) {
                group.skip_rejected(lanes, &mut numbers[at..]);
            }
        }
    }

    /// Draws a group for eight trials at once. `drawn[step][lane]` is below the bound of that step.
    #[inline(always)]
    pub(crate) fn draw<L: Lanes>(
        &self,
        group: Group,
        feed: &mut Feed<L>,
        drawn: &mut [Words; MAX_STEPS],
    ) {
        let steps = &self.steps[group.first..group.last];
        if self.trials_in_a_number > 1 {
            feed.reserve_trial(group, self.trials_in_a_number);
            split(steps, &mut feed.rest, drawn);
            return;
        }
        let mut rest = feed.lanes.next();
        split(steps, &mut rest, drawn);
        if rest.iter().any(|&rest| rest < group.reject_below) {
            draw_again(steps, group.reject_below, &mut feed.lanes, &mut rest, drawn);
        }
    }
}

/// How many numbers per lane [`Schedule::each_trial`] generates in one batch.
const BATCH: u32 = 16;

impl Schedule {
    /// Runs `blocks` blocks of eight trials, for a schedule with one group. `trial` receives the number to draw from
    /// and returns its rest. Trials do not run in index order.
    #[inline(always)]
    pub(crate) fn each_trial<L: Lanes>(
        &self,
        feed: &mut Feed<L>,
        blocks: u64,
        mut trial: impl FnMut(u32) -> u32,
    ) {
        let group = self.groups[0];
        let in_a_number = self.trials_in_a_number;
        let at_a_time = u64::from(in_a_number * BATCH);
        let mut left = blocks;
        while left > 0 {
            if feed.left == 0 && left >= at_a_time {
                let numbers = group.accepted::<L, { BATCH as usize }>(&mut feed.lanes);
                for &number in numbers.iter().flatten() {
                    let rest = trial(number);
                    if in_a_number == 2 {
                        trial(rest); // n = 7 and 6, without a loop
                    } else {
                        (1..in_a_number).fold(rest, |rest, _| trial(rest));
                    }
                }
                left -= at_a_time;
            } else {
                feed.reserve_trial(group, in_a_number);
                for rest in &mut feed.rest {
                    *rest = trial(*rest);
                }
                left -= 1;
            }
        }
    }
}

/// Extracts the draws from each lane's number, leaving the rests in `rest`.
#[inline(always)]
fn split(steps: &[Step], rest: &mut Words, drawn: &mut [Words; MAX_STEPS]) {
    for (step, drawn) in steps.iter().zip(drawn.iter_mut()) {
        for lane in 0..LANES {
            let product = u64::from(rest[lane]) * u64::from(step.bound);
            drawn[lane] = (product >> 32) as u32;
            rest[lane] = product as u32;
        }
    }
}

/// Redraws in the rejected lanes, each from its own generator. Rarely called, so kept out of the hot loop.
#[cold]
fn draw_again<L: Lanes>(
    steps: &[Step],
    reject_below: u32,
    lanes: &mut L,
    rest: &mut Words,
    drawn: &mut [Words; MAX_STEPS],
) {
    for lane in 0..LANES {
        while rest[lane] < reject_below {
            rest[lane] = lanes.next_of(lane);
            for (step, drawn) in steps.iter().zip(drawn.iter_mut()) {
                let product = u64::from(rest[lane]) * u64::from(step.bound);
                drawn[lane] = (product >> 32) as u32;
                rest[lane] = product as u32;
            }
        }
    }
}

impl<L: Lanes> Feed<L> {
    /// Reserves one trial's share of the current numbers, generating new ones if they are used up.
    #[inline(always)]
    pub(crate) fn reserve_trial(&mut self, group: Group, trials_in_a_number: u32) {
        if self.left == 0 {
            self.rest = group.accepted::<L, 1>(&mut self.lanes)[0];
            self.left = trials_in_a_number;
        }
        self.left -= 1;
    }
}

impl Group {
    /// The next `N` accepted numbers of each lane.
    #[inline(always)]
    pub(crate) fn accepted<L: Lanes, const N: usize>(self, lanes: &mut L) -> [Words; N] {
        let mut numbers = [[0; LANES]; N];
        match &mut numbers[..] {
            [only] => *only = lanes.next(),
            many => lanes.fill(many),
        }
        if self.rejects_any(numbers.as_flattened()) {
            self.replace_rejected(lanes, &mut numbers);
        }
        numbers
    }

    #[inline(always)]
    fn rejects_any(self, numbers: &[u32]) -> bool {
        let mut any = false;
        for &number in numbers {
            any |= self.rejects(number);
        }
        any
    }

    #[inline(always)]
    fn rejects(self, number: u32) -> bool {
        number.wrapping_mul(self.outcomes) < self.reject_below
    }

    /// Moves each lane's numbers up until its first is accepted, and refills the end from that lane's generator.
    #[cold]
    fn skip_rejected<L: Lanes>(self, lanes: &mut L, numbers: &mut [Words]) {
        for lane in 0..LANES {
            while self.rejects(numbers[0][lane]) {
                let mut later = lanes.next_of(lane);
                for words in numbers.iter_mut().rev() {
                    std::mem::swap(&mut words[lane], &mut later);
                }
            }
        }
    }

    /// Removes the rejected numbers from each lane, and refills the end from that lane's generator.
    #[cold]
    fn replace_rejected<L: Lanes>(self, lanes: &mut L, numbers: &mut [Words]) {
        for lane in 0..LANES {
            let mut kept = 0;
            for at in 0..numbers.len() {
                let number = numbers[at][lane];
                numbers[kept][lane] = number;
                kept += usize::from(!self.rejects(number));
            }
            while kept < numbers.len() {
                let number = lanes.next_of(lane);
                numbers[kept][lane] = number;
                kept += usize::from(!self.rejects(number));
            }
        }
    }
}
