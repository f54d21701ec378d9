//! Builds the charts from a pane's results: exact probabilities before a run, counts after it.

mod wording;

use std::rc::Rc;

use balance::exact::load_after_retry;
use balance::{BAND_Z, BIASED_BELOW, Square, order, stats};
use charts::{BiasMatrix, Chart, ChiSquared, FirstPosition, Permutations, Servers, Threads};
use shuffle_world::script::Findings;

use super::exact::Exact;
use super::settings::Settings;
use super::state::{LabState, Pane};
use super::verdict::{Qualified, Shows, Verdict};
use crate::strings::{Lang, times};

/// Exact probabilities that differ by less than this are drawn as equal.
const ROUNDING: f64 = 1e-9;

pub(super) const MATRIX_BLIND_SPOT: [&str; 2] = [
    " The matrix counts each element’s position separately. So it misses a bias in whole orders, such as a rotation’s, and one that is very small.",
    "矩阵分别统计每个元素的位置，因此看不出整体顺序上的偏差（例如随机轮转），也看不出极小的偏差。",
];

/// The swaps of a trial.
pub type Swaps = Rc<Vec<(usize, usize)>>;

/// The chart data of one side.
#[derive(Clone, Debug, PartialEq)]
pub struct View {
    n: usize,
    trials: u64,
    positions: Vec<u64>,
    first: Vec<u64>,
    pairs: Vec<u64>,
    /// The count of each permutation; empty if permutations are not counted.
    orders: Vec<u64>,
    exact: Option<Rc<Exact>>,
    exact_first: Vec<f64>,
    matrix_p: Option<f64>,
    orders_p: Option<f64>,
    course: Vec<(u64, f64)>,
    swaps: Option<Swaps>,
    verdict: Verdict,
    findings: Rc<Findings>,
}

impl View {
    /// The view of one side.
    #[must_use]
    pub fn new(
        n: usize,
        pane: &Pane,
        exact: Option<Rc<Exact>>,
        first_trial: Option<Swaps>,
    ) -> View {
        let exact_first = exact
            .as_ref()
            .map(|exact| exact.first())
            .unwrap_or_default();
        let swaps = match &pane.first_trial {
            Some(first) => first.swaps.clone(),
            None => first_trial,
        };
        let empty = View {
            n,
            trials: 0,
            positions: vec![0; n * n],
            first: vec![0; n],
            pairs: vec![0; n * n],
            orders: vec![0; exact_orders(&exact).map_or(0, |orders| orders.len())],
            exact,
            exact_first,
            matrix_p: None,
            orders_p: None,
            course: Vec::new(),
            swaps,
            verdict: Verdict::default(),
            findings: Rc::default(),
        };
        match pane.partial.as_ref().filter(|partial| partial.trials > 0) {
            None => empty,
            Some(partial) => View {
                trials: partial.trials,
                first: partial.positions.iter().step_by(n).copied().collect(),
                positions: partial.positions.clone(),
                pairs: partial.pairs.clone(),
                orders: partial.orders.clone(),
                matrix_p: Some(partial.matrix.p_value),
                orders_p: partial.whole.map(|whole| whole.p_value),
                course: partial.course.clone(),
                ..empty
            },
        }
    }

    /// The view with the verdict on the shuffle of `side`, whose results are in `pane`.
    pub(super) fn judged(self, settings: &Settings, side: usize, pane: &Pane) -> View {
        let verdict = Verdict::of(settings, side, pane, &pane.concluded());
        View { verdict, ..self }
    }

    pub(super) fn verdict(&self) -> Verdict {
        self.verdict
    }

    /// Whether the charts are exact or a sample, and of what size.
    pub(super) fn basis(&self, lang: Lang) -> String {
        let trials = charts::count(self.trials, lang);
        match self.trials {
            0 if self.exact.is_some() => lang.say("exact probabilities", "精确概率").to_owned(),
            0 => lang.say("no trials yet", "还没有试验").to_owned(),
            count => lang.say(
                format!("sample of {trials} {}", lesson::noun(count, "trial")),
                format!("{}试验的样本", times(&trials)),
            ),
        }
    }

    /// The finding about the first position.
    pub(super) fn first_sentence(&self, lang: Lang) -> String {
        self.first(None).description(lang).finding
    }

    /// The matrix, with a description that agrees with the verdict.
    pub(super) fn qualified_matrix(&self) -> Qualified<BiasMatrix<'_>> {
        let matrix = self.matrix();
        let shows = shows(matrix.p_value, matrix.exact, self.n);
        self.verdict.qualify(matrix, shows, MATRIX_BLIND_SPOT)
    }

    /// The chart of permutations, with a description that agrees with the verdict.
    pub(super) fn qualified_orders(&self) -> Option<Qualified<Permutations<'_>>> {
        let orders = self.orders()?;
        let shows = match self.trials > 0 && !self.can_test_orders() {
            true => Shows::TooFewTrials,
            false => shows(orders.p_value, orders.exact, orders.counts.len()),
        };
        let blind_spot = [
            " At this length and precision, the bias is too small to see.",
            "在当前的长度和精度下，偏差小得看不出来。",
        ];
        Some(self.verdict.qualify(orders, shows, blind_spot))
    }

    /// Whether the shuffle has a bias that the test of its matrix misses.
    pub(super) fn matrix_misses_bias(&self) -> bool {
        self.verdict.is_bad() && shows(self.matrix_p, None, self.n) == Shows::NoBias
    }

    /// Whether there is anything to show. A custom program has no data until it has run.
    #[must_use]
    pub fn is_known(&self) -> bool {
        self.trials > 0 || self.exact.is_some()
    }

    /// How many trials were counted.
    #[must_use]
    pub fn trials(&self) -> u64 {
        self.trials
    }

    /// The chart of each element's final position.
    #[must_use]
    pub fn matrix(&self) -> BiasMatrix<'_> {
        BiasMatrix {
            n: self.n,
            counts: &self.positions,
            trials: self.trials,
            exact: self.exact.as_ref().map(|exact| exact.matrix.cells()),
            p_value: self.matrix_p,
            biased_below: BIASED_BELOW,
        }
    }

    /// The chart of the first position.
    #[must_use]
    pub fn first(&self, top: Option<f64>) -> FirstPosition<'_> {
        FirstPosition {
            counts: &self.first,
            trials: self.trials,
            exact: self.exact.is_some().then_some(&*self.exact_first),
            exact_words: self.exact.as_ref().and_then(|exact| exact.words.as_deref()),
            top,
            band_z: BAND_Z,
        }
    }

    /// The swaps of the first trial, if they are known.
    #[must_use]
    pub fn swaps(&self) -> Option<Swaps> {
        self.swaps.clone()
    }

    /// The first trial, if its swaps are known.
    #[must_use]
    pub fn threads(&self) -> Option<Threads<'_>> {
        self.swaps.as_ref().map(|swaps| threads(self.n, swaps))
    }

    /// The chart of permutation counts, if they are counted; before a run, of their probabilities.
    #[must_use]
    pub fn orders(&self) -> Option<Permutations<'_>> {
        (self.orders.len() == order::count(self.n.min(7)) && self.n <= 7).then_some(Permutations {
            n: self.n,
            counts: &self.orders,
            trials: self.trials,
            exact: exact_orders(&self.exact),
            p_value: self
                .orders_p
                .map(|p| if self.can_test_orders() { p } else { 1.0 }),
            biased_below: BIASED_BELOW,
        })
    }

    /// Chi-squared is meaningless until each permutation's expected count is at least 5.
    fn can_test_orders(&self) -> bool {
        self.trials >= 5 * self.orders.len() as u64
    }

    /// The element most likely to come first: its exact probability and, once there are trials, its observed share and
    /// z-score.
    #[must_use]
    pub fn against_exact(&self) -> Option<ExactComparison> {
        let exact = &self.exact_first;
        let highest = exact.iter().copied().reduce(f64::max)?;
        // Break ties by taking the first; equal probabilities may differ by rounding.
        let element = exact
            .iter()
            .position(|&probability| probability > highest - 1e-12)?;
        let counted = (self.trials > 0).then(|| {
            let count = self.first[element];
            let share = count as f64 / self.trials as f64;
            (share, stats::z(count, self.trials, exact[element]))
        });
        Some(ExactComparison {
            element,
            exact: exact[element],
            counted,
        })
    }

    /// The share of the requests that each server handles.
    #[must_use]
    pub fn load(&self, dead: Option<usize>) -> Option<Vec<f64>> {
        let pairs: Square<f64> = match (&self.exact, self.trials) {
            (Some(exact), 0) => exact.pairs().clone(),
            (None, 0) => return None,
            (_, trials) => {
                let mut pairs = Square::filled(self.n, 0.0);
                for (share, &count) in pairs.cells_mut().iter_mut().zip(&self.pairs) {
                    *share = count as f64 / trials as f64;
                }
                pairs
            }
        };
        Some(match dead {
            Some(dead) => load_after_retry(&pairs, dead),
            None => (0..self.n)
                .map(|server| pairs.row(server).iter().sum())
                .collect(),
        })
    }
}

/// What a chart shows by its test, or else by its exact probabilities, which are fair at one in `outcomes`.
pub(super) fn shows(p_value: Option<f64>, exact: Option<&[f64]>, outcomes: usize) -> Shows {
    let distance = |exact: &[f64]| {
        let gaps = exact
            .iter()
            .map(|share| (share - 1.0 / outcomes as f64).abs());
        gaps.sum::<f64>() / 2.0
    };
    match (p_value, exact.map(distance)) {
        (Some(..stats::BIASED_BELOW), _) | (None, Some(ROUNDING..)) => Shows::Bias,
        (None, None) => Shows::Nothing,
        _ => Shows::NoBias,
    }
}

/// The probability of each permutation, if there are few enough.
fn exact_orders(exact: &Option<Rc<Exact>>) -> Option<&[f64]> {
    exact.as_ref()?.orders.as_deref()
}

/// The chart of one trial, with a line per element.
#[must_use]
pub fn threads(n: usize, swaps: &Swaps) -> Threads<'_> {
    Threads {
        n,
        swaps,
        highlight: Some(0),
    }
}

/// An observed frequency compared with its exact probability.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct ExactComparison {
    /// The element most likely to come first; the lowest one on a tie.
    pub element: usize,
    /// Its exact probability of coming first.
    pub exact: f64,
    /// Its observed share, and the difference in standard errors.
    pub counted: Option<(f64, f64)>,
}

/// The chart data of both sides.
#[derive(Clone, Debug, PartialEq)]
pub struct Views {
    /// A and B.
    pub sides: [View; 2],
    degrees: u32,
    limit: f64,
    trials: u64,
    loads: [Option<Vec<f64>>; 2],
    /// The server shown as down. `None` without retries, because its requests then fail instead of moving to other
    /// servers.
    dead: Option<usize>,
}

impl Views {
    /// The view of both sides.
    #[must_use]
    pub fn new(
        lab: &LabState,
        exact: &[Option<Rc<Exact>>; 2],
        first_trials: &[Option<Swaps>; 2],
        limit: f64,
    ) -> Views {
        let settings = &lab.settings;
        let sides = [0, 1].map(|side| {
            View::new(
                settings.n,
                &lab.panes[side],
                exact[side].clone(),
                first_trials[side].clone(),
            )
            .judged(settings, side, &lab.panes[side])
        });
        let dead = settings.dead.filter(|_| settings.retries);
        let loads = [sides[0].load(dead), sides[1].load(dead)];
        Views {
            sides,
            degrees: degrees(settings.n),
            limit,
            trials: settings.trials,
            loads,
            dead,
        }
    }

    /// The shared upper limit of both first-position charts.
    #[must_use]
    pub fn top(&self) -> f64 {
        let peak = |view: &View| view.first(None).peak();
        peak(&self.sides[0]).max(peak(&self.sides[1]))
    }

    /// The chart of chi-squared by number of trials.
    #[must_use]
    pub fn course(&self) -> ChiSquared<'_> {
        ChiSquared {
            degrees: self.degrees,
            limit: self.limit,
            a: &self.sides[0].course,
            b: Some(&self.sides[1].course),
            trials: self.trials,
        }
    }

    /// The load on each server; `None` while A has no data.
    #[must_use]
    pub fn servers(&self) -> Option<Servers<'_>> {
        Some(Servers {
            a: self.loads[0].as_ref()?,
            b: self.loads[1].as_deref(),
            dead: self.dead,
        })
    }
}

/// Degrees of freedom of the position matrix.
#[must_use]
pub fn degrees(n: usize) -> u32 {
    ((n - 1) * (n - 1)) as u32
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab::shuffle::settings::built_in;
    use lesson::Job;
    use shuffle_world::trials::ShuffleJob;

    fn lab() -> (LabState, [Option<Rc<Exact>>; 2]) {
        let lab = LabState::new();
        let exact = [0, 1].map(|side| Exact::of(&lab.settings, side).map(Rc::new));
        (lab, exact)
    }

    #[test]
    fn before_a_run_the_exact_values_are_shown() {
        let (lab, exact) = lab();
        let views = Views::new(&lab, &exact, &[None, None], 68.0);
        let sentence = |side: usize| views.sides[side].matrix().description(Lang::En).sentence();
        assert_eq!(
            sentence(0),
            "Unfair. Original position: 0.2242. Any other position: 0.1293. Fair: 0.1429."
        );
        assert_eq!(
            sentence(1),
            "Exact: every element ends at every position with probability 0.1429."
        );
        let load = views.servers().unwrap().a.to_vec();
        assert!(load[2] == 0.0 && (load[0] - 0.245).abs() < 1e-3, "{load:?}");
        assert_eq!(views.sides[0].against_exact().unwrap().counted, None);
        assert_eq!(views.sides[1].against_exact().unwrap().element, 0);
    }

    #[test]
    fn after_a_run_the_counts_stand_beside_the_exact_values() {
        let (mut lab, exact) = lab();
        let run = balance::run::Settings {
            shuffle: lab.settings.shuffle(0).unwrap(),
            n: 7,
            generator: lab.settings.generator,
            seed: 42,
        };
        let mut job = ShuffleJob::new(run, 100_000).unwrap();
        job.advance(100_000);
        lab.panes[0].partial = Some(Rc::new(job.partial()));
        let views = Views::new(&lab, &exact, &[None, None], 68.0);
        let (share, off) = views.sides[0].against_exact().unwrap().counted.unwrap();
        assert!(
            (share - 0.2242).abs() < 0.006 && off.abs() < 4.0,
            "{share} {off}"
        );
        let orders = [0, 1].map(|side| views.sides[side].orders().unwrap());
        assert_eq!([orders[0].trials, orders[1].trials], [100_000, 0]);
        let identity = orders[0].exact.unwrap()[0] * 5040.0;
        assert!((identity - 6.955).abs() < 1e-3, "{identity}");
        assert!(views.top() > 0.22);
    }

    /// The view of side A after 30,000 trials of a built-in shuffle.
    fn counted(hash: &str) -> View {
        let (settings, _) = Settings::of_hash(hash);
        let run = balance::run::Settings {
            shuffle: settings.shuffle(0).unwrap(),
            n: settings.n,
            generator: settings.generator,
            seed: settings.seed,
        };
        let mut job = ShuffleJob::new(run, 30_000).unwrap();
        job.advance(30_000);
        let pane = Pane {
            partial: Some(Rc::new(job.partial())),
            ..Pane::default()
        };
        View::new(settings.n, &pane, None, None).judged(&settings, 0, &pane)
    }

    #[test]
    fn no_chart_contradicts_the_verdict() {
        for (hash, verdict, of_charts) in [
            ("k=7", Verdict::Unfair, "Biased."),
            ("k=60", Verdict::Unfair, "The bias does not show here."),
            ("a=fisher_yates", Verdict::Fair, "No bias found."),
            (
                "a=fisher_yates&n=4&generator=lcg",
                Verdict::BiasedDespiteProof,
                "Biased.",
            ),
        ] {
            let view = counted(hash);
            assert_eq!(view.verdict(), verdict, "{hash}");
            assert_eq!(
                view.qualified_matrix().description(Lang::En).verdict,
                of_charts,
                "{hash}"
            );
            assert_eq!(
                view.qualified_orders()
                    .unwrap()
                    .description(Lang::En)
                    .verdict,
                of_charts,
                "{hash}"
            );
            assert_eq!(view.basis(Lang::En), "sample of 30,000 trials");
        }
    }

    #[test]
    fn a_small_sample_says_nothing_about_whole_permutations() {
        let view = View {
            trials: 20_000,
            ..counted("k=7")
        };
        let description = view.qualified_orders().unwrap().description(Lang::En);
        assert_eq!(description.verdict, "");
        assert!(description.finding.starts_with("Too few trials"));
    }

    #[test]
    fn a_program_that_has_not_run_is_unknown() {
        let (mut lab, _) = lab();
        lab.settings.programs = [
            crate::worker::ShuffleUnderTest::Program("swap(a, 0, 1);".into()),
            built_in(2),
        ];
        let exact = [0, 1].map(|side| Exact::of(&lab.settings, side).map(Rc::new));
        let views = Views::new(&lab, &exact, &[None, None], 68.0);
        assert!(!views.sides[0].is_known() && views.sides[1].is_known());
        assert!(views.servers().is_none() && views.sides[0].threads().is_none());
    }
}
