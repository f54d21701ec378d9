//! Counts orders, in memory that does not grow with their number.

use std::ops::AddAssign;

use balance::generator::seed_for_chunk;
use lesson::{Lang, Sentence};

use crate::pattern::{Finding, Tests};
use crate::report::Drawing;
use crate::wording::Wording;

/// The longest list whose orders are counted one by one: 40,320 of them.
pub(crate) const MAX_COUNTED: usize = 8;

/// Repeats are looked for among so many orders.
pub(crate) const MAX_FINGERPRINTS: usize = 2_000_000;

/// The counts of some permutations of `0..n`.
pub(crate) struct Tally {
    pub n: usize,
    pub trials: u64,
    /// `positions[v * n + p]`: v was at position p.
    pub positions: Vec<u64>,
    /// `follows[a * n + b]`: b came right after a.
    pub follows: Vec<u64>,
    /// What [`Tally::flush`] has yet to add to those two tables. Small counters stay in the processor's cache.
    recent: [Vec<u16>; 2],
    recent_trials: u16,
    /// How often an element came anywhere before the next larger one.
    pub in_order: u64,
    pub odd: u64,
    /// By rank, for a short list.
    pub orders: Vec<u64>,
    /// A hash of each of the first orders, and the trials that they stand for.
    pub fingerprints: Vec<u64>,
    pub fingerprinted: u64,
    /// A random factor for each position. The hash of an order is its dot product with these.
    factors: Vec<u64>,
    /// The position of each element in the latest order.
    places: Vec<u16>,
}

impl Tally {
    fn new(n: usize) -> Tally {
        let orders = (n <= MAX_COUNTED).then(|| vec![0; balance::order::count(n)]);
        Tally {
            n,
            trials: 0,
            positions: vec![0; n * n],
            follows: vec![0; n * n],
            recent: [vec![0; n * n], vec![0; n * n]],
            recent_trials: 0,
            in_order: 0,
            odd: 0,
            orders: orders.unwrap_or_default(),
            fingerprints: Vec::new(),
            fingerprinted: 0,
            factors: (0..n as u64).map(|it| seed_for_chunk(it, 0)).collect(),
            places: vec![0; n],
        }
    }

    fn add(&mut self, order: &[u16], is_odd: bool, times: u64) {
        let n = self.n;
        if times == 1 {
            let [positions, follows] = &mut self.recent;
            count(order, positions, follows, &mut self.places, 1);
            self.recent_trials += 1;
            if self.recent_trials == u16::MAX {
                self.flush();
            }
        } else {
            count(
                order,
                &mut self.positions,
                &mut self.follows,
                &mut self.places,
                times,
            );
        }
        let places = &self.places;
        let rises = places
            .iter()
            .zip(&places[1..])
            .map(|(a, b)| u16::from(a < b));
        self.in_order += times * u64::from(rises.sum::<u16>());
        self.odd += times * u64::from(is_odd);
        self.trials += times;
        if !self.orders.is_empty() {
            let smaller_behind = |at: usize| order[at..].iter().filter(move |it| **it < order[at]);
            self.orders[(0..n).fold(0, |rank, at| rank * (n - at) + smaller_behind(at).count())] +=
                times;
        }
        if self.fingerprints.len() < MAX_FINGERPRINTS {
            let terms = order.iter().zip(&self.factors);
            let terms = terms.map(|(element, factor)| factor.wrapping_mul(u64::from(*element)));
            self.fingerprints.push(terms.fold(0, u64::wrapping_add));
            self.fingerprinted += times;
        }
    }

    /// Brings `positions` and `follows` up to date.
    fn flush(&mut self) {
        let tables = [&mut self.positions, &mut self.follows];
        for (table, recent) in tables.into_iter().zip(&mut self.recent) {
            for (sum, recent) in table.iter_mut().zip(recent) {
                *sum += u64::from(std::mem::take(recent));
            }
        }
        self.recent_trials = 0;
    }
}

/// Adds an order to the tables, and records the position of each element in `places`.
fn count<T: AddAssign + Copy>(
    order: &[u16],
    positions: &mut [T],
    follows: &mut [T],
    places: &mut [u16],
    times: T,
) {
    let n = places.len();
    let (positions, follows) = (&mut positions[..n * n], &mut follows[..n * n]);
    let mut place = |element: u16, position: usize| {
        places[usize::from(element)] = position as u16;
        positions[usize::from(element) * n + position] += times;
    };
    for (position, &[element, next]) in order.array_windows().enumerate() {
        place(element, position);
        follows[usize::from(element) * n + usize::from(next)] += times;
    }
    place(order[n - 1], n - 1);
}

/// The results of successive shuffles, and the moves from each to the next.
///
/// If a program shuffles one list again and again, its results soon look uniform, whatever the shuffle. The moves
/// are then the shuffle itself. If the shuffle is fair, both are uniform, whichever list it starts from.
pub struct Sample {
    pub(crate) orders: Tally,
    pub(crate) moves: Tally,
    /// The parity of the latest order, if the next one follows it.
    latest: Option<bool>,
    /// The first element of each run of orders that start alike, until one comes back.
    firsts: Option<Vec<u16>>,
    scratch: Vec<u16>,
}

/// The tests of a sample.
pub(crate) struct Outcome {
    pub of_orders: Tests,
    /// `None` if the orders are not in their sequence.
    pub of_moves: Option<Tests>,
}

impl Sample {
    /// For lists of n elements, from 2 to 1,000.
    #[must_use]
    pub fn new(n: usize) -> Sample {
        Sample {
            orders: Tally::new(n),
            moves: Tally::new(n),
            latest: None,
            firsts: Some(Vec::new()),
            scratch: Vec::new(),
        }
    }

    /// The number of orders.
    #[must_use]
    pub fn trials(&self) -> u64 {
        self.orders.trials
    }

    /// Adds the next result, which must be a permutation.
    pub fn add(&mut self, order: &[u16]) {
        let is_odd = self.is_odd(order);
        if let Some(was_odd) = self.latest.replace(is_odd) {
            let places = &self.orders.places[..];
            let origins = order.iter().map(|it| places[usize::from(*it)]);
            self.scratch.clear();
            self.scratch.extend(origins);
            self.moves.add(&self.scratch, is_odd != was_odd, 1);
        }
        self.orders.add(order, is_odd, 1);
        if let Some(firsts) = self
            .firsts
            .as_mut()
            .filter(|it| it.last() != Some(&order[0]))
        {
            match firsts.contains(&order[0]) {
                true => self.firsts = None,
                false => firsts.push(order[0]),
            }
        }
    }

    /// Adds a result that has occurred so many times, at unknown places in the sequence.
    pub(crate) fn add_counted(&mut self, order: &[u16], times: u64) {
        if times > 0 {
            let is_odd = self.is_odd(order);
            self.orders.add(order, is_odd, times);
        }
    }

    /// Whether it takes an odd number of swaps to sort.
    fn is_odd(&mut self, order: &[u16]) -> bool {
        if order.len() <= u64::BITS as usize {
            // Each larger element that came earlier takes a swap. XOR keeps the parity of a number of bits.
            let (mut earlier, mut inversions) = (0_u64, 0);
            for &element in order {
                inversions ^= earlier >> element;
                earlier |= 1 << element;
            }
            return inversions.count_ones() % 2 == 1;
        }
        // Each cycle takes one swap less than its length.
        order.clone_into(&mut self.scratch);
        let mut is_odd = false;
        for start in 0..order.len() {
            let mut at = usize::from(self.scratch[start]);
            while at != start {
                at = std::mem::replace(&mut self.scratch[at], at as u16).into();
                is_odd = !is_odd;
            }
        }
        is_odd
    }

    /// Whether the orders look sorted, or were only counted. In sorted lines, a first element never comes back,
    /// whatever the locale. That also holds for a few unsorted lines, but then hardly two of them start alike.
    pub(crate) fn has_no_sequence(&self) -> bool {
        let runs = self.firsts.as_ref().map_or(0, Vec::len) as u64;
        self.moves.trials == 0 || runs > 1 && self.orders.trials > runs + 1
    }

    pub(crate) fn test(&mut self, false_alarm: f64) -> Outcome {
        self.orders.flush();
        self.moves.flush();
        let has_sequence = !self.has_no_sequence();
        // The first of many sorted orders are no random sample.
        if !has_sequence && self.orders.fingerprinted < self.orders.trials {
            self.orders.fingerprints.clear();
        }
        Outcome {
            of_orders: Tests::of(&mut self.orders, false_alarm / 2.0),
            of_moves: has_sequence.then(|| Tests::of(&mut self.moves, false_alarm / 2.0)),
        }
    }

    /// What chance does not explain, as a clause. A fair shuffle has one with a probability below `false_alarm`.
    pub fn evidence(&mut self, false_alarm: f64) -> Option<Sentence> {
        let outcome = self.test(false_alarm);
        let (finding, is_of_moves) = outcome.strongest()?;
        let names: Vec<String> = (0..self.orders.n).map(|it| it.to_string()).collect();
        let [en, zh] =
            Lang::ALL.map(|lang| self.wording(&names, is_of_moves, lang).clause(finding));
        Some(Sentence::new(en, zh))
    }

    /// The same as bars.
    pub fn drawing(&mut self, false_alarm: f64, lang: Lang) -> Option<Drawing> {
        let outcome = self.test(false_alarm);
        let (finding, is_of_moves) = outcome.strongest()?;
        let names: Vec<String> = (0..self.orders.n).map(|it| it.to_string()).collect();
        Some(self.wording(&names, is_of_moves, lang).drawing(finding))
    }

    pub(crate) fn wording<'a>(
        &'a self,
        names: &'a [String],
        is_of_moves: bool,
        lang: Lang,
    ) -> Wording<'a> {
        Wording {
            tally: if is_of_moves {
                &self.moves
            } else {
                &self.orders
            },
            names,
            is_of_moves,
            lang,
        }
    }
}

impl Outcome {
    /// The finding that says most, and whether it is about the moves.
    ///
    /// A bias in one tally usually leaves a weaker trace in the other. A rotation leaves the same.
    pub(crate) fn strongest(&self) -> Option<(&Finding, bool)> {
        let of_moves = self.of_moves.as_ref().and_then(|it| it.findings.first());
        match (self.of_orders.findings.first(), of_moves) {
            (Some(own), Some(other)) if other.strength / 1.5 > own.strength => Some((other, true)),
            (Some(own), _) => Some((own, false)),
            (None, other) => Some((other?, true)),
        }
    }
}
