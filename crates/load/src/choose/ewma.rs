//! Moving averages of response times, as Finagle weighs its servers by.
//!
//! The old average counts exp(-elapsed / tau). The peak-sensitive one takes a higher value at once and forgets it slowly, so
//! that a server that stalls is left alone after one answer.

/// An average over the last tau or so.
#[derive(Clone, Copy, Debug)]
pub struct Ewma {
    tau: f64,
    takes_peaks: bool,
    last: u64,
    average: Option<f64>,
}

/// The cost of a server that has open requests and has never answered. More than any load that is measured.
pub const PENALTY: f64 = 1e14;

impl Ewma {
    /// An average that nothing has gone into. `tau` is in nanoseconds.
    #[must_use]
    pub fn new(tau: u64) -> Self {
        Ewma {
            tau: tau as f64,
            takes_peaks: false,
            last: 0,
            average: None,
        }
    }

    /// The same, and a higher value replaces the average at once.
    #[must_use]
    pub fn peak(tau: u64) -> Self {
        Ewma {
            takes_peaks: true,
            ..Ewma::new(tau)
        }
    }

    /// Takes a value in, and gives the new average.
    pub fn observe(&mut self, now: u64, value: f64) -> f64 {
        let average = match self.average {
            None => value,
            Some(average) if self.takes_peaks && value > average => value,
            Some(average) => {
                let old = libm::exp(-(now.saturating_sub(self.last) as f64) / self.tau);
                value * (1.0 - old) + average * old
            }
        };
        (self.last, self.average) = (now, Some(average));
        average
    }

    /// The average after the last value.
    #[must_use]
    pub fn average(&self) -> Option<f64> {
        self.average
    }
}

/// The cost of one more request at a server: Finagle takes the cheaper one of two. A server of which nothing is known is
/// free, so it is tried first; if it has requests and no answer yet, it costs [`PENALTY`] and more.
#[must_use]
pub fn load(average: Option<f64>, open: u32) -> f64 {
    let open = f64::from(open);
    match average {
        Some(average) if average > 0.0 => average * (open + 1.0),
        _ if open > 0.0 => PENALTY + open,
        _ => 0.0,
    }
}
