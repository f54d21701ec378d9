//! Retry amplification across layers: three in each of three layers make 64 calls of one.
//!
//! With n tries in each of l layers there are up to N = n^l calls at the bottom. If each fails with probability p, they
//! go on until one succeeds, so there are 1 + p + .. + p^(N-1) on average, however the layers share them out.

use std::fmt;

/// A fraction in lowest terms.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Fraction {
    over: u128,
    under: u128,
}

impl Fraction {
    /// Cut down to lowest terms.
    ///
    /// # Panics
    /// If the denominator is 0.
    #[must_use]
    pub fn new(over: u128, under: u128) -> Self {
        assert!(under > 0, "{over} / 0");
        let divisor = divisor(over, under);
        Fraction {
            over: over / divisor,
            under: under / divisor,
        }
    }

    /// The nearest floating-point number.
    #[must_use]
    pub fn value(self) -> f64 {
        self.over as f64 / self.under as f64
    }

    /// A power, if its parts fit into 128 bits.
    #[must_use]
    pub fn power(self, exponent: u32) -> Option<Self> {
        Some(Fraction {
            over: self.over.checked_pow(exponent)?,
            under: self.under.checked_pow(exponent)?,
        })
    }
}

impl fmt::Display for Fraction {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        match self.under {
            1 => write!(f, "{}", self.over),
            under => write!(f, "{}/{under}", self.over),
        }
    }
}

fn divisor(a: u128, b: u128) -> u128 {
    if b == 0 { a } else { divisor(b, a % b) }
}

/// Calls at the bottom for one at the top, if all fail there; `None` if they are beyond 128 bits.
#[must_use]
pub fn all_fail(retries: u32, layers: u32) -> Option<u128> {
    (u128::from(retries) + 1).checked_pow(layers)
}

/// Calls at the bottom on average for one at the top, and the probability that it fails all the same. Each call at the bottom
/// fails by itself with probability `p`.
#[must_use]
pub fn some_fail(retries: u32, layers: u32, p: f64) -> (f64, f64) {
    let (mut calls, mut failed) = (1.0, p);
    for _ in 0..layers {
        let (mut tries, mut all_failed) = (0.0, 1.0);
        for _ in 0..=retries {
            tries += all_failed;
            all_failed *= failed;
        }
        (calls, failed) = (calls * tries, all_failed);
    }
    (calls, failed)
}

/// The same exactly, if it fits into 128 bits.
#[must_use]
pub fn some_fail_exactly(retries: u32, layers: u32, p: Fraction) -> Option<(Fraction, Fraction)> {
    let most = u32::try_from(all_fail(retries, layers)?).ok()?;
    let Fraction { over, under } = p;
    if under == 1 {
        // Nothing fails, or everything.
        let calls = if over == 0 { 1 } else { most };
        return Some((Fraction::new(u128::from(calls), 1), p));
    }
    let mut calls = 1_u128;
    let mut power = 1_u128;
    for _ in 1..most {
        power = power.checked_mul(over)?;
        calls = calls.checked_mul(under)?.checked_add(power)?;
    }
    let calls = Fraction::new(calls, under.checked_pow(most - 1)?);
    Some((calls, p.power(most)?))
}

/// Calls at the bottom for one at the top, if each layer may add no more than `ratio` retries for each call.
#[must_use]
pub fn with_budget(ratio: Fraction, layers: u32) -> Option<Fraction> {
    Fraction::new(ratio.over.checked_add(ratio.under)?, ratio.under).power(layers)
}
