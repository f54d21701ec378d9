//! Timing: the thread's CPU time natively, the page's wall clock in a browser.
//!
//! Wall-clock time includes CPU contention, which only ever adds time, so in a browser the fastest round counts.
//! Natively the median counts.

use crate::Contestant;

/// The number of rounds. Each contestant runs once per round.
const ROUNDS: usize = if cfg!(target_arch = "wasm32") { 15 } else { 9 };

/// The index of the reported round, with rounds sorted fastest first.
const REPORTED_ROUND: usize = if cfg!(target_arch = "wasm32") {
    0
} else {
    ROUNDS / 2
};

/// Times each contestant. They run in turn, after one warm-up round.
pub fn typical_seconds(contestants: &mut [Contestant]) -> Vec<f64> {
    let mut times = vec![Vec::new(); contestants.len()];
    for round in 0..=ROUNDS {
        for ((_, work), times) in contestants.iter_mut().zip(&mut times) {
            let seconds = seconds(work);
            if round > 0 {
                times.push(seconds);
            }
        }
    }
    times
        .into_iter()
        .map(|mut times: Vec<f64>| {
            times.sort_by(f64::total_cmp);
            times[REPORTED_ROUND]
        })
        .collect()
}

/// Times one call of `work`.
#[cfg(not(target_arch = "wasm32"))]
pub fn seconds(work: &mut dyn FnMut() -> u64) -> f64 {
    let start = cpu_time::ThreadTime::now();
    std::hint::black_box(work());
    // glibc merges freed small blocks at the next large allocation, which the next contestant would otherwise pay for.
    drop(std::hint::black_box(Vec::<u8>::with_capacity(1 << 16)));
    start.elapsed().as_secs_f64()
}

/// Times one call of `work`.
#[cfg(target_arch = "wasm32")]
pub fn seconds(work: &mut dyn FnMut() -> u64) -> f64 {
    use wasm_bindgen::prelude::*;
    #[wasm_bindgen]
    extern "C" {
        #[wasm_bindgen(js_namespace = performance)]
        fn now() -> f64;
    }
    let start = now();
    std::hint::black_box(work());
    (now() - start) / 1000.0
}
