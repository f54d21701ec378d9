//! Exponential draws, usually without a logarithm. Marsaglia and Tsang's ziggurat (*The Ziggurat Method for Generating
//! Random Variables*, 2000) covers the curve with 256 layers of equal area, and a point in a layer is almost always
//! below the curve.

use std::sync::LazyLock;

use fastrand::Rng;
use libm::{exp, log};

const LAYERS: usize = 256;
/// The right edge of the lowest layer, where the tail begins.
const TAIL: f64 = 7.697_117_470_131_05;
/// The area of each layer.
const AREA: f64 = 0.003_949_659_822_581_557;

/// The right edge of each layer, and the height of the curve there.
static EDGES: LazyLock<[(f64, f64); LAYERS + 1]> = LazyLock::new(|| {
    let mut edges = [(0.0, 1.0); LAYERS + 1];
    edges[0].0 = AREA / exp(-TAIL);
    edges[0].1 = exp(-edges[0].0);
    let mut edge = TAIL;
    for at in &mut edges[1..LAYERS] {
        *at = (edge, exp(-edge));
        edge = -log(AREA / edge + exp(-edge));
    }
    edges
});

/// Maps random bits to `[0, 1)`.
pub(super) fn unit(bits: u64) -> f64 {
    (bits >> 11) as f64 / (1_u64 << 53) as f64
}

/// An exponential sample with mean 1.
#[inline]
pub(super) fn exponential(random: &mut Rng) -> f64 {
    Ziggurat::new().sample(random)
}

/// The layers. A loop that holds them does not check for each draw that they have been computed.
#[derive(Clone, Copy)]
pub(super) struct Ziggurat(&'static [(f64, f64); LAYERS + 1]);

impl Ziggurat {
    #[inline]
    pub(super) fn new() -> Ziggurat {
        Ziggurat(&EDGES)
    }

    #[inline(always)]
    fn sample(self, random: &mut Rng) -> f64 {
        let bits = random.u64(..);
        let layer = (bits % LAYERS as u64) as usize;
        let time = unit(bits) * self.0[layer].0;
        if time < self.0[layer + 1].0 {
            return time;
        }
        beyond_next_layer(random, layer, time)
    }

    /// A sample with this mean, rounded down.
    #[inline(always)]
    pub(super) fn duration(self, mean: f64, random: &mut Rng) -> u64 {
        let duration = mean * self.sample(random);
        // On x86, a conversion to 64 bits takes four times as many instructions.
        match duration as u32 {
            u32::MAX => {
                std::hint::cold_path();
                duration as u64
            }
            short => u64::from(short),
        }
    }
}

/// Finishes a draw that the next layer does not cover, so that it may be above the curve.
#[cold]
fn beyond_next_layer(random: &mut Rng, layer: usize, time: f64) -> f64 {
    let draw = unit(random.u64(..));
    if layer == 0 {
        return TAIL - log(1.0 - draw);
    }
    let (_, low) = EDGES[layer];
    let (_, high) = EDGES[layer + 1];
    if low + (high - low) * draw < exp(-time) {
        return time;
    }
    exponential(random)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Compares with the exact distribution at many points, with a bound that one seed in ten thousand would miss.
    #[test]
    fn draws_are_exponential() {
        const DRAWS: usize = 400_000;
        let mut random = Rng::with_seed(3);
        let mut draws: Vec<f64> = (0..DRAWS).map(|_| exponential(&mut random)).collect();
        draws.sort_by(f64::total_cmp);
        for (at, time) in draws.iter().enumerate() {
            let below = (at as f64 + 0.5) / DRAWS as f64;
            let off = below - (1.0 - exp(-time));
            assert!(off.abs() < 2.2 / (DRAWS as f64).sqrt(), "{time}: {off}");
        }
        assert!(draws[DRAWS - 1] > TAIL, "none came from the tail");
    }
}
