//! Shuffles against `fastrand`, `rand` and, in a browser, plain JavaScript. All fill the n x n position matrix, as an
//! experiment does.
//!
//! The speed of `fastrand` depends on the surrounding code, so there are three variants. Each calls its `shuffle` and
//! increments one counter per matrix cell:
//!
//! | peer | its list | n = 7 |
//! | --- | --- | --- |
//! | `fastrand` | one list for all trials, with its length known at run time, as in our experiments with a setting n | 10 ns |
//! | `fastrand [u8; N]` | length known at compile time: the fastest plain program | 7.5 ns |
//! | `fastrand Vec` | a new list per trial, as in Go's `rand.Perm` and most naive programs | 22 ns |
//!
//! Our loops for n = 7 also have a compile-time length, so the second is the fair comparison there.
//! It is usually the fastest peer, which has its own column. The goals for counting outcomes are
//! relative to the first peer, and the others to the fastest.
//!
//! `fastrand` counts no pairs, and its generator is much simpler than ChaCha. The judge of printed
//! decks needs `python3-venv`, and installs NumPy under `target/`.

#[cfg(not(target_arch = "wasm32"))]
mod output;

use crate::{Contestant, Report};
use balance::Shuffle;
use balance::generator::Kind;
use balance::run::{Run, Settings};
use rand::seq::SliceRandom;
use rand::{SeedableRng, rngs::SmallRng};

/// Runs this area's workloads.
pub fn run(report: &mut Report) {
    const GOOD: [Kind; 3] = [Kind::Xoshiro128pp, Kind::Pcg32, Kind::ChaCha8];
    let trials = 1 << 21;
    let work = ours(Run::by_moving(fair(7, Kind::Xoshiro128pp)), trials);
    let moved = "n = 7, each list really moved";
    report.compare_with_best(moved, trials, 2.0, &mut with_peers(work, 7, trials));
    for kind in GOOD {
        let work = ours(Run::new(fair(7, kind)), trials);
        let name = format!("n = 7, by outcomes, {}", kind.name());
        report.compare(&name, trials, Some(12.0), &mut with_peers(work, 7, trials));
    }
    for (n, kind) in [52, 100]
        .into_iter()
        .flat_map(|n| GOOD.map(|kind| (n, kind)))
    {
        let trials = 1 << 16;
        let work = ours(Run::new(fair(n, kind)), trials);
        let name = format!("n = {n}, {}", kind.name());
        let goal = if kind == Kind::Xoshiro128pp { 2.0 } else { 1.5 };
        report.compare_with_best(&name, trials, goal, &mut with_peers(work, n, trials));
    }
    for (n, trials) in [(7, 1 << 18), (52, 1 << 15)] {
        for shuffle in Shuffle::all(n) {
            let settings = Settings {
                shuffle,
                ..fair(n, Kind::Xoshiro128pp)
            };
            let name = format!("n = {n}, {}", shuffle.name());
            report.compare(&name, trials, None, &mut [ours(Run::new(settings), trials)]);
        }
    }
    for kind in [Kind::Lcg, Kind::Go119] {
        let settings = Settings {
            shuffle: Shuffle::TwoRandom { swaps: 7 },
            ..fair(7, kind)
        };
        let name = format!("n = 7, 7 random swaps, {}", kind.name());
        report.compare(
            &name,
            trials / 8,
            None,
            &mut [ours(Run::new(settings), trials / 8)],
        );
    }
    #[cfg(not(target_arch = "wasm32"))]
    output::run(report);
}

fn fair(n: usize, generator: Kind) -> Settings {
    Settings {
        shuffle: Shuffle::FisherYates,
        n,
        generator,
        seed: 1,
    }
}

/// `ours`, followed by the peers available on this target.
fn with_peers<'a>(ours: Contestant<'a>, n: usize, trials: u64) -> Vec<Contestant<'a>> {
    vec![
        ours,
        fastrand(n, trials),
        match n {
            7 => fastrand_of_known_length::<7>(trials),
            52 => fastrand_of_known_length::<52>(trials),
            100 => fastrand_of_known_length::<100>(trials),
            _ => panic!("no peer is compiled for lists of {n}"),
        },
        fastrand_with_new_lists(n, trials),
        rand(n, trials),
        #[cfg(target_arch = "wasm32")]
        javascript(n, trials),
    ]
}

/// The baseline in plain JavaScript.
#[cfg(target_arch = "wasm32")]
fn javascript<'a>(n: usize, trials: u64) -> Contestant<'a> {
    let body = "
        const positions = new Float64Array(n * n), list = new Uint8Array(n);
        for (let trial = 0; trial < trials; trial++) {
            for (let i = 0; i < n; i++) list[i] = i;
            for (let i = n - 1; i > 0; i--) {
                const j = Math.floor(Math.random() * (i + 1)), value = list[i];
                list[i] = list[j];
                list[j] = value;
            }
            for (let p = 0; p < n; p++) positions[p * n + list[p]]++;
        }
        return positions[0];";
    let work = js_sys::Function::new_with_args("n, trials", body);
    let (n, trials) = (n as u32, trials as u32);
    let call = move || {
        let done = work.call2(&wasm_bindgen::JsValue::NULL, &n.into(), &trials.into());
        done.expect("it cannot throw").as_f64().unwrap_or(0.0) as u64
    };
    ("javascript", Box::new(call))
}

fn ours<'a>(run: Result<Run, balance::Refusal>, trials: u64) -> Contestant<'a> {
    let mut run = run.expect("settings that can be run");
    ("ours", Box::new(move || run.advance(trials)))
}

fn fastrand<'a>(n: usize, trials: u64) -> Contestant<'a> {
    let mut generator = fastrand::Rng::with_seed(1);
    let mut positions = vec![0_u32; n * n];
    let work = move || {
        for _ in 0..trials {
            let mut list = identity();
            generator.shuffle(&mut list[..n]);
            count(&list[..n], &mut positions);
        }
        positions[0].into()
    };
    ("fastrand", Box::new(work))
}

fn fastrand_of_known_length<'a, const N: usize>(trials: u64) -> Contestant<'a> {
    let mut generator = fastrand::Rng::with_seed(1);
    let mut positions = [[0_u32; N]; N];
    let work = move || {
        for _ in 0..trials {
            let mut list: [u8; N] = std::array::from_fn(|at| at as u8);
            generator.shuffle(&mut list);
            for (row, &value) in positions.iter_mut().zip(&list) {
                row[value as usize] += 1;
            }
        }
        positions[0][0].into()
    };
    ("fastrand [u8; N]", Box::new(work))
}

fn fastrand_with_new_lists<'a>(n: usize, trials: u64) -> Contestant<'a> {
    let mut generator = fastrand::Rng::with_seed(1);
    let mut positions = vec![vec![0_u64; n]; n];
    let work = move || {
        for _ in 0..trials {
            let mut list: Vec<usize> = (0..n).collect();
            generator.shuffle(&mut list);
            for (row, &value) in positions.iter_mut().zip(&list) {
                row[value] += 1;
            }
        }
        positions[0][0]
    };
    ("fastrand Vec", Box::new(work))
}

fn rand<'a>(n: usize, trials: u64) -> Contestant<'a> {
    let mut generator = SmallRng::seed_from_u64(1);
    let mut positions = vec![0_u32; n * n];
    let work = move || {
        for _ in 0..trials {
            let mut list = identity();
            list[..n].shuffle(&mut generator);
            count(&list[..n], &mut positions);
        }
        positions[0].into()
    };
    ("rand", Box::new(work))
}

/// The identity permutation. It compiles to one copy of a constant, which is faster than a loop over the n elements
/// needed.
fn identity() -> [u8; 100] {
    std::array::from_fn(|at| at as u8)
}

fn count(list: &[u8], positions: &mut [u32]) {
    for (row, &value) in positions.chunks_exact_mut(list.len()).zip(list) {
        row[value as usize] += 1;
    }
}
