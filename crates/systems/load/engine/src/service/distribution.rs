//! Random distributions for inter-arrival times and service times.
//!
//! Math functions come from `libm`: the platform's own differ in the last digit, which would make runs with the same
//! seed diverge.

use fastrand::Rng;

use super::exponential::{Ziggurat, exponential, unit};

/// A distribution of durations, in nanoseconds.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Distribution {
    /// A fixed duration.
    Constant(f64),
    /// Exponential, with this mean.
    Exponential(f64),
    /// Uniform between two bounds.
    Uniform(f64, f64),
    /// Most are fast, a share is slow.
    TwoPoint {
        /// The usual duration.
        fast: f64,
        /// The slow duration.
        slow: f64,
        /// The probability of `slow`.
        share: f64,
    },
    /// Erlang: the number of exponential phases, and the overall mean. More phases mean less variance.
    Erlang(u32, f64),
    /// A mixture of two exponentials: their means, and the probability of the first.
    Mixed([f64; 2], f64),
    /// Log-normal, in nanoseconds: `mu` and `sigma`.
    LogNormal(f64, f64),
}

impl Distribution {
    /// Draws a sample.
    pub fn draw(&self, random: &mut Rng) -> u64 {
        // The usual case skips the jump table, and the registers that the others must save.
        match *self {
            Distribution::Exponential(mean) => Ziggurat::new().duration(mean, random),
            _ => self.draw_any(random),
        }
    }

    #[inline(never)]
    fn draw_any(&self, random: &mut Rng) -> u64 {
        let duration = match *self {
            Distribution::Constant(mean) => mean,
            Distribution::Exponential(mean) => mean * exponential(random),
            Distribution::Uniform(low, high) => low + (high - low) * unit(random.u64(..)),
            Distribution::TwoPoint { fast, slow, share } => match unit(random.u64(..)) < share {
                true => slow,
                false => fast,
            },
            Distribution::Erlang(phases, mean) => {
                let sum: f64 = (0..phases).map(|_| exponential(random)).sum();
                sum * mean / f64::from(phases)
            }
            Distribution::Mixed(means, first) => {
                let mean = means[usize::from(unit(random.u64(..)) >= first)];
                mean * exponential(random)
            }
            Distribution::LogNormal(mu, sigma) => {
                // The Box-Muller transform. Only one of its two results is used.
                let radius = (2.0 * exponential(random)).sqrt();
                let angle = std::f64::consts::TAU * unit(random.u64(..));
                libm::exp(mu + sigma * radius * libm::cos(angle))
            }
        };
        duration as u64
    }

    /// The expected duration, in nanoseconds.
    #[must_use]
    pub fn mean(&self) -> f64 {
        match *self {
            Distribution::Constant(mean)
            | Distribution::Exponential(mean)
            | Distribution::Erlang(_, mean) => mean,
            Distribution::Uniform(low, high) => (low + high) / 2.0,
            Distribution::TwoPoint { fast, slow, share } => fast + share * (slow - fast),
            Distribution::Mixed([one, other], first) => first * one + (1.0 - first) * other,
            Distribution::LogNormal(mu, sigma) => libm::exp(mu + sigma * sigma / 2.0),
        }
    }

    /// The second moment: the mean of the square.
    #[must_use]
    pub fn mean_square(&self) -> f64 {
        match *self {
            Distribution::Constant(mean) => mean * mean,
            Distribution::Exponential(mean) => 2.0 * mean * mean,
            Distribution::Erlang(phases, mean) => mean * mean * (1.0 + 1.0 / f64::from(phases)),
            Distribution::Uniform(low, high) => (low * low + low * high + high * high) / 3.0,
            Distribution::TwoPoint { fast, slow, share } => {
                (1.0 - share) * fast * fast + share * slow * slow
            }
            Distribution::Mixed([one, other], first) => {
                2.0 * (first * one * one + (1.0 - first) * other * other)
            }
            Distribution::LogNormal(mu, sigma) => libm::exp(2.0 * mu + 2.0 * sigma * sigma),
        }
    }
}
