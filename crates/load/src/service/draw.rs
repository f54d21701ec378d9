//! Random distributions: gaps between arrivals, and how much work a request is.
//!
//! Functions come from `libm`: those of the platform differ in the last digit, and then two runs of one seed would too.

use fastrand::Rng;

use super::exponential::{exponential, unit};

/// A duration that is drawn, in nanoseconds.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Draw {
    /// Always the same.
    Constant(f64),
    /// Exponential: short ones are many, and there is no longest. The mean.
    Exponential(f64),
    /// Anything between two bounds alike.
    Uniform(f64, f64),
    /// Most are fast, a share is slow.
    TwoPoint {
        /// The time that most take.
        fast: f64,
        /// The time that the others take.
        slow: f64,
        /// How many are slow.
        share: f64,
    },
    /// A sum of so many exponential ones, with this mean: the more, the more even.
    Erlang(u32, f64),
    /// One exponential or another: the two means, and the share of the first.
    Mixed([f64; 2], f64),
    /// The exponential of a normal one, in nanoseconds: `mu` and `sigma`.
    LogNormal(f64, f64),
}

impl Draw {
    /// One of them.
    pub fn draw(&self, random: &mut Rng) -> u64 {
        let duration = match *self {
            Draw::Constant(mean) => mean,
            Draw::Exponential(mean) => mean * exponential(random),
            Draw::Uniform(low, high) => low + (high - low) * unit(random.u64(..)),
            Draw::TwoPoint { fast, slow, share } => match unit(random.u64(..)) < share {
                true => slow,
                false => fast,
            },
            Draw::Erlang(phases, mean) => {
                let sum: f64 = (0..phases).map(|_| exponential(random)).sum();
                sum * mean / f64::from(phases)
            }
            Draw::Mixed(means, first) => {
                let mean = means[usize::from(unit(random.u64(..)) >= first)];
                mean * exponential(random)
            }
            Draw::LogNormal(mu, sigma) => {
                // Box and Muller, of whose two results one is used.
                let radius = (2.0 * exponential(random)).sqrt();
                let angle = std::f64::consts::TAU * unit(random.u64(..));
                libm::exp(mu + sigma * radius * libm::cos(angle))
            }
        };
        duration as u64
    }

    /// Their mean.
    #[must_use]
    pub fn mean(&self) -> f64 {
        match *self {
            Draw::Constant(mean) | Draw::Exponential(mean) | Draw::Erlang(_, mean) => mean,
            Draw::Uniform(low, high) => (low + high) / 2.0,
            Draw::TwoPoint { fast, slow, share } => fast + share * (slow - fast),
            Draw::Mixed([one, other], first) => first * one + (1.0 - first) * other,
            Draw::LogNormal(mu, sigma) => libm::exp(mu + sigma * sigma / 2.0),
        }
    }

    /// The mean of their squares.
    #[must_use]
    pub fn mean_square(&self) -> f64 {
        match *self {
            Draw::Constant(mean) => mean * mean,
            Draw::Exponential(mean) => 2.0 * mean * mean,
            Draw::Erlang(phases, mean) => mean * mean * (1.0 + 1.0 / f64::from(phases)),
            Draw::Uniform(low, high) => (low * low + low * high + high * high) / 3.0,
            Draw::TwoPoint { fast, slow, share } => {
                (1.0 - share) * fast * fast + share * slow * slow
            }
            Draw::Mixed([one, other], first) => {
                2.0 * (first * one * one + (1.0 - first) * other * other)
            }
            Draw::LogNormal(mu, sigma) => libm::exp(2.0 * mu + 2.0 * sigma * sigma),
        }
    }
}
