//! The completion times of a server's requests, in ascending order.
//!
//! The plain version is a `VecDeque`, and a loop that pops while the front has completed. That loop
//! runs a random number of times, so the processor often mispredicts its end. Most questions need no
//! loop: a server holds at least n requests if the nth time from the end is still to come. For the
//! exact number, a window of fixed size is counted without a branch.
//!
//! ```text
//! completed   pending     padding
//! 3  8  9  |  14  20  |  MAX MAX MAX MAX
//!             └─── window ─────┘
//! ```

/// More requests than usually complete between two visits to a queue.
const WINDOW: usize = 4;

/// At least this many times are added between two removals of old ones, and share the cost of the copy.
const SPARE_MIN: usize = 128;

/// A list of ascending times.
#[derive(Clone, Debug)]
pub(super) struct Completions {
    /// Completed times, the pending ones, and more than a window of padding.
    times: Vec<u64>,
    /// The times before this index are known to have completed.
    completed: usize,
    /// Where the padding starts.
    end: usize,
    /// How far [`Self::nth_last`] can always look back.
    depth: usize,
    /// The most times that have been pending at once.
    peak: usize,
}

impl Completions {
    /// An empty list, for which [`Self::nth_last`] is 0 up to `depth`.
    pub(super) fn new(depth: usize) -> Completions {
        let mut completions = Completions {
            times: vec![0; depth],
            completed: depth,
            end: depth,
            depth,
            peak: 0,
        };
        completions.times.resize(depth + WINDOW + 1, u64::MAX);
        completions
    }

    pub(super) fn peak(&self) -> usize {
        self.peak
    }

    /// The `n`th time from the end, where the last one is 1. `n` is at most the depth or the peak.
    #[inline(always)]
    pub(super) fn nth_last(&self, n: usize) -> u64 {
        self.times[self.end - n]
    }

    /// How many times are after `now`. O(log n).
    pub(super) fn count(&self, now: u64) -> usize {
        let times = &self.times[..self.end];
        times.len() - times.partition_point(|&time| time <= now)
    }

    /// Like [`Self::count`], in amortised O(1). `now` must never decrease.
    #[inline(always)]
    pub(super) fn len(&mut self, now: u64) -> usize {
        // The padding never completes.
        let now = now.min(u64::MAX - 1);
        loop {
            let window = &self.times[self.completed..][..WINDOW];
            let completed = window.iter().filter(|&&time| time <= now).count();
            self.completed += completed;
            if completed < WINDOW {
                return self.end - self.completed;
            }
        }
    }

    /// Whether fewer than `room` times are pending. If so, a time must be added next.
    #[inline(always)]
    pub(super) fn admit(&mut self, now: u64, room: usize) -> bool {
        // The peak never exceeds the room, so the list can only be full at its peak.
        if self.nth_last(self.peak) > now {
            std::hint::cold_path();
            if self.peak >= room {
                return false;
            }
            self.peak += 1;
        }
        true
    }

    /// Adds a time, which must not precede a completed one.
    #[inline(always)]
    pub(super) fn insert(&mut self, mut time: u64) {
        // It takes its place among the later times, each of which moves up by one.
        let latest = self.nth_last(1);
        if latest > time {
            let times = &mut self.times[..self.end];
            let at = times.partition_point(|&other| other <= time);
            times.copy_within(at..self.end - 1, at + 1);
            (times[at], time) = (time, latest);
        }
        self.push(time);
    }

    /// Adds a time, which must not precede any other. O(1) amortised.
    #[inline(always)]
    pub(super) fn push(&mut self, time: u64) {
        self.times[self.end] = time;
        self.end += 1;
        if self.end + WINDOW >= self.times.len() {
            self.renew_padding();
        }
    }

    /// Drops the times that nothing can ask for, and adds padding.
    #[cold]
    #[inline(never)]
    fn renew_padding(&mut self) {
        let kept = self.depth.max(self.peak);
        let dropped = self.end - kept;
        self.times.copy_within(dropped..self.end, 0);
        self.times.truncate(kept);
        self.times.resize(kept + kept / 2 + SPARE_MIN, u64::MAX);
        self.completed = self.completed.saturating_sub(dropped);
        self.end = kept;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn it_answers_like_a_plain_list_in_bounded_space() {
        let mut random = fastrand::Rng::with_seed(1);
        for (depth, room, work_max) in [(1, 999, 4), (4, 3, 9), (3, 200, 30), (40, 999, 90)] {
            let mut completions = Completions::new(depth);
            let (mut plain, mut peak) = (vec![0; depth], 0);
            for now in (0..5_000).step_by(10) {
                let pending = |plain: &[u64]| plain.iter().filter(|&&time| time > now).count();
                assert_eq!(completions.count(now), pending(&plain), "at {now}");
                if random.bool() {
                    assert_eq!(completions.len(now), pending(&plain), "at {now}");
                }
                for _ in 0..random.u32(..12) {
                    let ahead = pending(&plain);
                    assert_eq!(completions.admit(now, room), ahead < room, "at {now}");
                    if ahead < room {
                        let free = plain[plain.len() - depth];
                        assert_eq!(completions.nth_last(depth), free, "at {now}");
                        let time = free.max(now) + random.u64(..work_max);
                        completions.insert(time);
                        plain.insert(plain.partition_point(|&other| other <= time), time);
                        peak = peak.max(ahead + 1);
                    }
                    assert_eq!(completions.peak(), peak, "at {now}");
                }
            }
            assert!(completions.times.len() <= 2 * (peak + depth) + SPARE_MIN);
            assert_eq!(completions.len(u64::MAX), 0);
        }
    }
}
