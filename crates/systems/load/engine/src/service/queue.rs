//! A server's workers and its queue. A request's start and end times are computed when it joins.

use super::completions::Completions;

/// [`Queue::holds_more_than`] takes numbers below this.
pub(super) const SHORT: usize = 4;

/// A server's queue.
#[derive(Clone, Debug)]
pub(super) struct Queue {
    ends: Completions,
    workers: usize,
    room: usize,
    /// Speeds other than 1, in order of time: from, to, speed.
    speeds: Vec<(u64, u64, f64)>,
    /// The total time worked, in nanoseconds.
    pub(super) busy: u64,
}

impl Queue {
    pub(super) fn new(workers: usize, room: usize, speeds: Vec<(u64, u64, f64)>) -> Queue {
        Queue {
            ends: Completions::new(workers.max(SHORT)),
            workers,
            room,
            speeds,
            busy: 0,
        }
    }

    /// The number of requests queued or in service.
    #[inline(always)]
    pub(super) fn len(&mut self, now: u64) -> usize {
        self.ends.len(now)
    }

    /// Like [`Self::len`], but without `&mut`, and in O(log n).
    pub(super) fn count(&self, now: u64) -> usize {
        self.ends.count(now)
    }

    /// Whether [`Self::len`] exceeds `requests`, which must be below [`SHORT`]. That is cheaper to find than the length.
    #[inline(always)]
    pub(super) fn holds_more_than(&self, requests: usize, now: u64) -> bool {
        self.ends.nth_last(requests + 1) > now
    }

    /// The most requests that it has held at once.
    pub(super) fn peak(&self) -> usize {
        self.ends.peak()
    }

    /// Enqueues a request, and returns when its work begins and ends. `None` if the queue is full. A request that would
    /// start at `too_late` or later is skipped.
    #[inline(always)]
    pub(super) fn join(&mut self, now: u64, work: u64, too_late: u64) -> Option<(u64, u64)> {
        if !self.ends.admit(now, self.room) {
            return None;
        }
        // The last requests to complete have one worker each, and the first of those workers to be free takes this one.
        let start = self.ends.nth_last(self.workers).max(now);
        let end = match start >= too_late {
            true => start,
            false => self.finish(start, work),
        };
        self.busy += end - start;
        self.ends.insert(end);
        Some((start, end))
    }

    /// [`Self::join`] for one worker that never slows down and skips nothing. Returns when the work begins.
    #[inline(always)]
    pub(super) fn join_simple(&mut self, now: u64, work: u64) -> Option<u64> {
        if !self.ends.admit(now, self.room) {
            return None;
        }
        let start = self.ends.nth_last(1).max(now);
        self.ends.push(start + work);
        self.busy += work;
        Some(start)
    }

    /// The completion time of `work` that begins at `start`.
    fn finish(&self, start: u64, work: u64) -> u64 {
        // Most servers never slow down, and need no conversion to floating point and back.
        if self.speeds.is_empty() {
            return start + work;
        }
        let (mut now, mut left) = (start, work as f64);
        for &(from, to, speed) in &self.speeds {
            if to <= now {
                continue;
            }
            let until = from.max(now);
            if left <= (until - now) as f64 {
                break;
            }
            left -= (until - now) as f64;
            let most = (to - until) as f64 * speed;
            if left <= most {
                return until + (left / speed) as u64;
            }
            left -= most;
            now = to;
        }
        now + left as u64
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn work_takes_longer_while_a_server_is_slow_or_stands_still() {
        let queue = Queue::new(1, 9, vec![(100, 200, 0.5), (300, 400, 0.0)]);
        for (start, work, end) in [
            (0, 100, 100),
            (50, 100, 200),
            (100, 50, 200),
            (100, 60, 210),
            (250, 50, 300),
            (250, 51, 401),
            (320, 1, 401),
            (500, 7, 507),
        ] {
            assert_eq!(queue.finish(start, work), end, "{work} from {start} on");
        }
    }
}
