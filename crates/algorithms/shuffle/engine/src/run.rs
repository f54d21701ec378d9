//! Runs millions of trials and counts the results.
//!
//! This is the fast path. The plain version is `run/reference.rs`, which runs one
//! [`Trial`](crate::Trial) at a time; the tests check that both give the same counts.
//!
//! The caller advances a [`Run`] one slice at a time. The counts depend neither on the slicing nor on which worker does
//! the work: trials come in chunks of [`CHUNK`], each chunk has its own seed ([`seed_for_chunk`]), and counts are
//! additive. Within a chunk, trial t takes its numbers from *lane* t mod 8, one of eight generators, so that eight
//! trials can run in lockstep:
//!
//! ```text
//!   run of seed s    chunk 0: trials 0..65,536            chunk 1: trials 65,536..131,072     ..
//!                    seed_for_chunk(s, 0)                 seed_for_chunk(s, 1)
//!     lane 0         trials 0, 8, 16, ..                  65,536, 65,544, ..
//!     lane 1         trials 1, 9, 17, ..                  ..
//!     ..
//! ```
//!
//! Lane i is seeded with the i-th number of the SplitMix64 sequence of the chunk's seed. Its trials consume its numbers
//! in order, as [`crate::generator::digits`] describes, so any single trial can be located and replayed
//! ([`trial_draws`]).
//!
//! The generators `lcg` and `go1.19` model programs that took all numbers from one stream, draw by draw. Their runs do
//! the same, so they have no chunks and cannot be split into parts.
//!
//! Memory does not grow with the number of trials: n x n numbers, plus n! for n up to 7.

#[cfg(target_arch = "x86_64")]
mod avx2;
mod coin_table;
mod counts;
mod in_place;
mod lanes;
mod reference;
mod schedule;
#[cfg(not(target_arch = "wasm32"))]
mod sevens;
mod sorting;
mod tables;
mod tally;

pub use counts::Counts;

use crate::generator::{Generator, Kind, seed_for_chunk, splitmix64};
use crate::stats::Point;
use crate::{MAX_N_ORDERS, Refusal, Shuffle};
use coin_table::CoinTable;
use in_place::InPlace;
use lanes::{ChaCha8Lanes, Feed, Lanes, Pcg32Lanes, Xoshiro128ppLanes};
use reference::ReferenceRun;
use schedule::Schedule;
use tables::Tables;
use tally::{FLUSH_AT, Tally};

/// The number of trials in a chunk, which share one seed.
pub const CHUNK: u64 = 65_536;

/// The number of generators per chunk.
pub const LANES: usize = 8;

/// The settings of an experiment. Equal settings give equal counts on every platform.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Settings {
    /// The shuffle under test.
    pub shuffle: Shuffle,
    /// The length of the list.
    pub n: usize,
    /// The kind of random number generator that the shuffle draws from.
    pub generator: Kind,
    /// The generator's seed.
    pub seed: u64,
}

/// An experiment in progress.
#[derive(Clone, Debug)]
pub struct Run {
    settings: Settings,
    /// The number of the next trial, from the start of the whole run.
    next: u64,
    /// The index of the first trial after this part.
    end: u64,
    /// Whether the run began at trial 0, so that its points describe the whole experiment.
    whole: bool,
    numbers: RandomSource,
    kernel: Kernel,
    /// The current block of eight trials, if `next` is not a multiple of eight.
    block: Block,
    tally: Tally,
    counts: Counts,
    points: Vec<Point>,
}

/// The source of a run's random numbers.
#[derive(Clone, Debug)]
enum RandomSource {
    Pcg32(Feed<Pcg32Lanes>),
    Xoshiro128pp(Feed<Xoshiro128ppLanes>),
    ChaCha8(Box<Feed<ChaCha8Lanes>>),
    Stream(Generator),
}

/// How a block of eight trials is computed.
#[derive(Clone, Debug)]
enum Kernel {
    Tables(Box<Tables>),
    InPlace(InPlace),
    CoinTable(CoinTable),
    Sorting,
}

/// The capacity of a list. A power of two, so that a mask keeps positions in bounds.
const LIST_CAPACITY: usize = 128;

/// The lists of eight trials.
type Block = [[u8; LIST_CAPACITY]; LANES];

impl Run {
    /// Creates an unbounded run that starts at trial 0.
    ///
    /// # Errors
    /// Any error from [`Shuffle::check`].
    pub fn new(settings: Settings) -> Result<Run, Refusal> {
        Run::between(settings, 0, u64::MAX, false)
    }

    /// Like [`Run::new`], but moves every element and counts positions trial by trial, for any `n`. Slower for n up to
    /// 7, and does not count permutations. Used for comparisons.
    ///
    /// # Errors
    /// Any error from [`Shuffle::check`].
    pub fn by_moving(settings: Settings) -> Result<Run, Refusal> {
        Run::between(settings, 0, u64::MAX, true)
    }

    /// Creates a partial run of `chunks` chunks, starting at chunk `first`. The counts of the parts sum to those of the
    /// whole ([`Counts::add`]).
    ///
    /// # Errors
    /// [`Refusal::OneStream`] if the generator's run has no chunks, and any error from [`Shuffle::check`].
    pub fn part(settings: Settings, first: u64, chunks: u64) -> Result<Run, Refusal> {
        if settings.generator.is_one_stream() {
            return Err(Refusal::OneStream {
                generator: settings.generator.name(),
            });
        }
        let start = first.saturating_mul(CHUNK);
        Run::between(
            settings,
            start,
            start.saturating_add(chunks.saturating_mul(CHUNK)),
            false,
        )
    }

    fn between(settings: Settings, next: u64, end: u64, by_moving: bool) -> Result<Run, Refusal> {
        let Settings {
            shuffle,
            n,
            generator,
            seed,
        } = settings;
        shuffle.check(n)?;
        let chunk = next / CHUNK;
        let numbers = match generator {
            Kind::Pcg32 => RandomSource::Pcg32(Feed::of_chunk(seed, chunk)),
            Kind::Xoshiro128pp => RandomSource::Xoshiro128pp(Feed::of_chunk(seed, chunk)),
            Kind::ChaCha8 => RandomSource::ChaCha8(Box::new(Feed::of_chunk(seed, chunk))),
            Kind::Lcg | Kind::Go119 => RandomSource::Stream(generator.seeded(seed)),
        };
        let has_tables = n <= MAX_N_ORDERS && !by_moving && !generator.is_one_stream();
        let kernel = match Schedule::of(shuffle, n) {
            Some(schedule) if has_tables => Kernel::Tables(Box::new(Tables::new(n, schedule))),
            Some(schedule) => Kernel::InPlace(InPlace::new(n, schedule)),
            None if has_tables => Kernel::CoinTable(CoinTable::new(shuffle, n)),
            None => Kernel::Sorting,
        };
        let order_of = match &kernel {
            Kernel::Tables(tables) => tables.orders_of_outcomes(),
            _ => Vec::new(),
        };
        let mut counts = Counts::none(settings);
        if by_moving {
            counts.orders = None;
        }
        Ok(Run {
            settings,
            next,
            end,
            whole: next == 0,
            numbers,
            kernel,
            block: in_place::sorted(),
            tally: Tally::new(n, by_moving, order_of),
            counts,
            points: Vec::new(),
        })
    }

    /// The settings of the experiment.
    pub fn settings(&self) -> Settings {
        self.settings
    }

    /// How many trials have been done.
    pub fn trials(&self) -> u64 {
        self.counts.trials + self.tally.trials
    }

    /// Runs up to `trials` more trials. Returns how many ran, which is fewer only at the end of a part.
    pub fn advance(&mut self, trials: u64) -> u64 {
        let start = self.next;
        let stop = self.end.min(start.saturating_add(trials));
        while self.next < stop {
            // Stop at the end of a chunk, where the seeds change, and at the next point where statistics are recorded.
            let chunk_end = (self.next / CHUNK + 1).saturating_mul(CHUNK);
            let until = stop.min(chunk_end).min(next_point(self.next));
            self.count(until);
            if self.tally.trials >= FLUSH_AT {
                self.tally.flush_into(&mut self.counts);
            }
            if self.whole && is_point(self.next) {
                self.tally.flush_into(&mut self.counts);
                self.points.push(Point::of(&self.counts));
            }
        }
        self.next - start
    }

    /// The counts so far. O(n^2), and n! for n up to 7.
    pub fn counts(&self) -> Counts {
        let mut counts = self.counts.clone();
        self.tally.clone().flush_into(&mut counts);
        counts
    }

    /// The statistics after 10, 20, 50, 100, 200, .. trials: chi-squared over time. Empty for a part that does not
    /// start at trial 0.
    pub fn points(&self) -> &[Point] {
        &self.points
    }

    /// Runs the trials up to `until`, which must be in the same chunk.
    fn count(&mut self, until: u64) {
        let Settings {
            shuffle, n, seed, ..
        } = self.settings;
        if let RandomSource::Stream(generator) = &mut self.numbers {
            sorting::count_stream(shuffle, n, generator, until - self.next, &mut self.tally);
            self.next = until;
            return;
        }
        if self.next.is_multiple_of(CHUNK) {
            self.numbers.enter(seed, self.next / CHUNK);
        }
        self.count_block(until);
        let blocks = (until - self.next) / LANES as u64;
        if blocks > 0 {
            let kernel = &self.kernel;
            match &mut self.numbers {
                RandomSource::Pcg32(feed) => {
                    kernel.count(self.settings, feed, blocks, &mut self.tally)
                }
                RandomSource::Xoshiro128pp(feed) => {
                    kernel.count(self.settings, feed, blocks, &mut self.tally)
                }
                RandomSource::ChaCha8(feed) => {
                    kernel.count(self.settings, &mut **feed, blocks, &mut self.tally)
                }
                RandomSource::Stream(_) => unreachable!("a stream has no lanes"),
            }
            self.next += blocks * LANES as u64;
        }
        if self.next < until {
            match &mut self.numbers {
                RandomSource::Pcg32(feed) => {
                    self.kernel.block(self.settings, feed, &mut self.block)
                }
                RandomSource::Xoshiro128pp(feed) => {
                    self.kernel.block(self.settings, feed, &mut self.block)
                }
                RandomSource::ChaCha8(feed) => {
                    self.kernel
                        .block(self.settings, &mut **feed, &mut self.block)
                }
                RandomSource::Stream(_) => unreachable!("a stream has no lanes"),
            }
            self.tally.count(&self.block[0][..n]);
            self.next += 1;
            self.count_block(until);
        }
    }

    /// Counts the remaining trials of the current block, up to `until`.
    fn count_block(&mut self, until: u64) {
        while self.next < until && !self.next.is_multiple_of(LANES as u64) {
            let lane = (self.next % LANES as u64) as usize;
            self.tally.count(&self.block[lane][..self.settings.n]);
            self.next += 1;
        }
    }
}

impl RandomSource {
    /// Starts a chunk.
    fn enter(&mut self, seed: u64, chunk: u64) {
        match self {
            RandomSource::Pcg32(feed) => *feed = Feed::of_chunk(seed, chunk),
            RandomSource::Xoshiro128pp(feed) => *feed = Feed::of_chunk(seed, chunk),
            RandomSource::ChaCha8(feed) => **feed = Feed::of_chunk(seed, chunk),
            RandomSource::Stream(_) => unreachable!("a stream has no chunks"),
        }
    }
}

impl Kernel {
    fn count<L: Lanes>(
        &self,
        settings: Settings,
        feed: &mut Feed<L>,
        blocks: u64,
        tally: &mut Tally,
    ) {
        match self {
            Kernel::Tables(tables) => tables.count(feed, blocks, tally),
            Kernel::InPlace(moving) => moving.count(feed, blocks, tally),
            Kernel::CoinTable(table) => table.count(feed, blocks, tally),
            Kernel::Sorting => sorting::count(settings.shuffle, settings.n, feed, blocks, tally),
        }
    }

    fn block<L: Lanes>(&self, settings: Settings, feed: &mut Feed<L>, block: &mut Block) {
        match self {
            Kernel::Tables(tables) => tables.block(feed, block),
            Kernel::InPlace(moving) => moving.block(feed, block),
            Kernel::CoinTable(_) | Kernel::Sorting => {
                sorting::block(settings.shuffle, settings.n, feed, block);
            }
        }
    }
}

/// The draws of one trial of a run, for [`crate::Trial::give`], so that a stage can replay it. O(earlier trials in the
/// lane); for a single-stream generator, O(all earlier trials).
///
/// # Errors
/// Any error from [`Shuffle::check`].
pub fn trial_draws(settings: Settings, trial: u64) -> Result<Vec<u32>, Refusal> {
    Ok(ReferenceRun::new(settings)?.draws_of(trial))
}

/// The shuffled list of each trial of a run, without end. It is much slower than a [`Run`], which only counts.
///
/// # Errors
/// Any error from [`Shuffle::check`].
pub fn trial_orders(settings: Settings) -> Result<impl Iterator<Item = Vec<u8>>, Refusal> {
    let mut run = ReferenceRun::new(settings)?;
    Ok((0..).map(move |trial| run.trial(trial).0.order().to_vec()))
}

/// The seeds of the generators of a chunk.
fn lane_seeds(seed: u64, chunk: u64) -> [u64; LANES] {
    let mut state = seed_for_chunk(seed, chunk);
    std::array::from_fn(|_| splitmix64(&mut state))
}

/// The first of 10, 20, 50, 100, .. that is above `trials`.
fn next_point(trials: u64) -> u64 {
    let mut ten = 10_u64;
    loop {
        for point in [ten, ten.saturating_mul(2), ten.saturating_mul(5)] {
            if point > trials {
                return point;
            }
        }
        match ten.checked_mul(10) {
            Some(next) => ten = next,
            None => return u64::MAX,
        }
    }
}

fn is_point(trials: u64) -> bool {
    trials > 0 && next_point(trials - 1) == trials
}
