//! Steps through an intersection one comparison at a time, with several algorithms side by side.
//!
//! The whole intersection is computed when the walk starts, and a step only reveals one more comparison. A step is
//! therefore an ordinary command in the log, which the player can rewind.

use super::event::AlgorithmRun;
use postings::intersect::Step;
use std::cmp::Ordering;
use std::rc::Rc;

/// A step-by-step intersection and its progress.
#[derive(Clone, Debug, PartialEq)]
pub struct Walk {
    /// The input lists, and the steps of each algorithm.
    pub course: Rc<WalkTrace>,
    /// The number of comparisons revealed; an algorithm that needs fewer has finished.
    pub at: u64,
}

/// The precomputed, immutable part of a walk.
#[derive(Clone, Debug, PartialEq)]
pub struct WalkTrace {
    /// The names of the lists; the first drives the intersection.
    pub names: Vec<String>,
    /// The document IDs of each list, in the order of `names`.
    pub lists: Vec<Vec<u32>>,
    /// One run per algorithm.
    pub runs: Vec<AlgorithmRun>,
}

impl WalkTrace {
    /// The highest number of recorded comparisons among the algorithms.
    #[must_use]
    pub fn length(&self) -> u64 {
        let kept = |run: &AlgorithmRun| {
            let compares = run.trace.steps.iter();
            compares
                .filter(|step| matches!(step, Step::Compare { .. }))
                .count() as u64
        };
        self.runs.iter().map(kept).max().unwrap_or(0)
    }
}

/// The state of one algorithm at the walk's current step.
#[derive(Clone, Debug, PartialEq)]
pub struct AlgorithmState {
    /// The cursor of each list; the list's length once it is exhausted.
    pub cursors: Vec<usize>,
    /// The last comparison.
    pub pair: Option<Comparison>,
    /// The entries compared so far in the seek that `pair` belongs to, in order.
    pub probes: Vec<usize>,
    /// The number of comparisons so far.
    pub comparisons: u64,
    /// The number of entries skipped without a comparison.
    pub skipped: u64,
    /// The hits so far.
    pub hits: Vec<u32>,
    /// Whether the algorithm has finished.
    pub is_over: bool,
}

/// Two entries that were compared.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Comparison {
    /// The list in which the algorithm seeks.
    pub list: usize,
    /// The position of the probed entry in that list.
    pub at: usize,
    /// The position of that list's cursor when the seek began.
    pub from: usize,
    /// The list that holds the target document.
    pub holder: usize,
    /// The target's position in that list.
    pub holder_at: usize,
    /// How the probed entry compares with the target.
    pub found: Ordering,
}

impl Walk {
    /// The state of the algorithm with this index. Takes time linear in the comparisons so far.
    ///
    /// # Panics
    /// If there is no such algorithm.
    #[must_use]
    pub fn standing(&self, strategy: usize) -> AlgorithmState {
        let trace = &self.course.runs[strategy].trace;
        let lists = &self.course.lists;
        let mut now = AlgorithmState {
            cursors: vec![0; lists.len()],
            pair: None,
            probes: Vec::new(),
            comparisons: 0,
            skipped: 0,
            hits: Vec::new(),
            is_over: false,
        };
        // The list of the current seek, and how many of its probed entries were below the target.
        let mut seeking: Option<usize> = None;
        let mut below = 0;
        // The last list probed other than the first: a seek in the first list targets this one's current entry.
        let mut asked = 0;
        for step in &trace.steps {
            match *step {
                Step::Compare { list, at, found } => {
                    if now.comparisons == self.at {
                        return now;
                    }
                    if seeking != Some(list) {
                        (seeking, below) = (Some(list), 0);
                        now.probes.clear();
                    }
                    now.probes.push(at);
                    below += u64::from(found == Ordering::Less);
                    asked = if list == 0 { asked } else { list };
                    let holder = if list == 0 { asked } else { 0 };
                    now.comparisons += 1;
                    now.pair = Some(Comparison {
                        list,
                        at,
                        from: now.cursors[list],
                        holder,
                        holder_at: now.cursors[holder],
                        found,
                    });
                }
                Step::Go { list, from, to } => {
                    if seeking == Some(list) {
                        now.skipped += (to - from) as u64 - below;
                    }
                    (seeking, below) = (None, 0);
                    now.cursors[list] = to;
                }
                Step::Hit { doc } => {
                    now.hits.push(doc);
                    (seeking, below) = (None, 0);
                }
            }
        }
        now.is_over = now.comparisons == trace.counts.comparisons;
        now
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use postings::intersect::{self, Seek};

    /// Lists of several shapes, from a seed.
    fn lists(seed: u64) -> Vec<Vec<u32>> {
        let mut rng = fastrand::Rng::with_seed(seed);
        let count = rng.usize(1..=4);
        let mut list = || {
            let mut list: Vec<u32> = (0..rng.usize(..30)).map(|_| rng.u32(..60)).collect();
            list.sort_unstable();
            list.dedup();
            list
        };
        (0..count).map(|_| list()).collect()
    }

    #[test]
    fn a_walk_shows_every_comparison_as_it_was_and_ends_with_the_counts() {
        for seed in test_kit::seeds(400) {
            let lists = lists(seed);
            let slices: Vec<&[u32]> = lists.iter().map(Vec::as_slice).collect();
            for strategy in Seek::ALL.into_iter().chain([Seek::Merge]) {
                let (hits, trace) = intersect::traced(strategy, &slices, usize::MAX);
                let counts = trace.counts;
                let course = Rc::new(WalkTrace {
                    names: vec![String::new(); lists.len()],
                    lists: lists.clone(),
                    runs: vec![AlgorithmRun {
                        way: strategy,
                        trace,
                    }],
                });
                assert_eq!(course.length(), counts.comparisons);
                let mut before = None::<AlgorithmState>;
                for at in 0..=counts.comparisons {
                    let walk = Walk {
                        course: course.clone(),
                        at,
                    };
                    let now = walk.standing(0);
                    let message = format!("seed {seed}, {strategy:?}, {at}: {now:?}");
                    assert_eq!(now.comparisons, at, "{message}");
                    assert_eq!(now.is_over, at == counts.comparisons, "{message}");
                    if let Some(pair) = now.pair {
                        let entry = lists[pair.list][pair.at];
                        let sought = lists[pair.holder][pair.holder_at];
                        assert_eq!(entry.cmp(&sought), pair.found, "{message}");
                        assert!(pair.at >= pair.from, "no cursor goes back: {message}");
                    }
                    if let Some(before) = before {
                        let pairs = before.cursors.iter().zip(&now.cursors);
                        assert!(pairs.clone().all(|(a, b)| a <= b), "{message}");
                        assert!(before.skipped <= now.skipped, "{message}");
                    }
                    before = Some(now);
                }
                let last = before.expect("there is a position 0");
                assert_eq!(last.hits, hits, "seed {seed}, {strategy:?}");
                assert_eq!(last.skipped, counts.skipped, "seed {seed}, {strategy:?}");
            }
        }
    }
}
