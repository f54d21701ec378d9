//! The simulation's built-in balancing policies, which inspect the queues directly.

use std::hint::select_unpredictable;

use fastrand::Rng;

use super::below;
use super::queue::{Queue, SHORT};
use super::settings::BalancingPolicy;

/// The simulation's own balancer.
#[derive(Clone, Debug)]
pub(super) struct Chooser {
    last: usize,
    /// The servers sampled for the current call.
    drawn: Vec<usize>,
    /// The same for two choices, whose fast path does without a list.
    pair: [usize; 2],
}

impl Chooser {
    pub(super) fn new(servers: usize) -> Chooser {
        Chooser {
            last: servers.saturating_sub(1),
            drawn: Vec::new(),
            pair: [0; 2],
        }
    }

    /// The servers whose queues the latest choice among `all` compared.
    pub(super) fn compared(&self, choice: BalancingPolicy, all: usize) -> Vec<usize> {
        match choice {
            _ if all == 1 => Vec::new(),
            BalancingPolicy::Random | BalancingPolicy::RoundRobin => Vec::new(),
            BalancingPolicy::Best(2) => self.pair.to_vec(),
            BalancingPolicy::Best(_) => self.drawn.clone(),
            BalancingPolicy::Least => (0..all).collect(),
        }
    }

    /// Chooses a replacement for an ejected server. Shortest queue would pick the same one again, so it falls back to
    /// round robin.
    pub(super) fn another(
        &mut self,
        choice: BalancingPolicy,
        now: u64,
        queues: &mut [Queue],
        random: &mut Rng,
    ) -> usize {
        let choice = match choice {
            BalancingPolicy::Least => BalancingPolicy::RoundRobin,
            choice => choice,
        };
        self.choose(choice, now, queues, random)
    }

    /// Chooses one of `queues` by the given policy.
    pub(super) fn choose(
        &mut self,
        choice: BalancingPolicy,
        now: u64,
        queues: &mut [Queue],
        random: &mut Rng,
    ) -> usize {
        self.choose_inline(choice, now, queues, random)
    }

    #[inline(always)]
    pub(super) fn choose_inline(
        &mut self,
        choice: BalancingPolicy,
        now: u64,
        queues: &mut [Queue],
        random: &mut Rng,
    ) -> usize {
        let all = queues.len();
        self.last = match choice {
            _ if all == 1 => 0,
            BalancingPolicy::Random => below(random, all),
            BalancingPolicy::RoundRobin => (self.last + 1) % all,
            BalancingPolicy::Best(2) => {
                let one = below(random, all);
                let other = below(random, all - 1);
                let other = other + usize::from(other >= one);
                self.pair = [one, other];
                let is_shorter = queues[other].len(now) < queues[one].len(now);
                select_unpredictable(is_shorter, other, one)
            }
            BalancingPolicy::Best(of) => self.best_of(of, now, queues, random),
            BalancingPolicy::Least => least_of_short(self.last, now, queues)
                .unwrap_or_else(|| least(self.last, now, queues)),
        };
        self.last
    }

    /// The shortest queue among `of` random ones.
    #[inline(never)]
    fn best_of(&mut self, of: usize, now: u64, queues: &mut [Queue], random: &mut Rng) -> usize {
        let all = queues.len();
        // Floyd's algorithm for sampling without replacement: a duplicate is replaced by the newest index.
        self.drawn.clear();
        for newest in all - of.min(all)..all {
            let server = below(random, newest + 1);
            let is_there = self.drawn.contains(&server);
            self.drawn.push(if is_there { newest } else { server });
        }
        let (mut best, mut fewest) = (0, usize::MAX);
        for &server in &self.drawn {
            let length = queues[server].len(now);
            (best, fewest) =
                select_unpredictable(length < fewest, (server, length), (best, fewest));
        }
        best
    }
}

/// The shortest queue. A tie goes to the first after the `last` choice, so nothing beats the first idle one.
#[inline(never)]
fn least(last: usize, now: u64, queues: &mut [Queue]) -> usize {
    let all = queues.len();
    let (mut server, mut best, mut fewest) = (last % all, 0, usize::MAX);
    for _ in 0..all {
        server = select_unpredictable(server + 1 < all, server + 1, 0);
        let length = queues[server].len(now);
        best = select_unpredictable(length < fewest, server, best);
        fewest = fewest.min(length);
        if fewest == 0 {
            break;
        }
    }
    best
}

/// Like [`least`], without counting any queue: it collects the idle servers as bits, failing that those with one
/// request, and so on. `None` if there are too many servers, or the queue of the `last` choice is long.
#[inline(never)]
fn least_of_short(last: usize, now: u64, queues: &[Queue]) -> Option<usize> {
    let all = queues.len();
    if all > 32 || queues.get(last)?.holds_more_than(SHORT - 1, now) {
        return None;
    }
    let with_at_most = |length| {
        let add =
            |bits: u64, queue: &Queue| 2 * bits + u64::from(queue.holds_more_than(length, now));
        queues.iter().rfold(0, add) ^ ((1 << all) - 1)
    };
    let shortest = (0..SHORT).map(with_at_most).find(|&bits| bits != 0)?;
    let later = shortest & (u64::MAX << 1 << last);
    Some(select_unpredictable(later != 0, later, shortest).trailing_zeros() as usize)
}
