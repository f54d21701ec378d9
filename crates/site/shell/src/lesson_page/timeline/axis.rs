//! Maps a run's positions to coordinates on the timeline: evenly spaced, or by elapsed time.
//!
//! ```text
//!   events   0   1   2   3   4   5          evenly spaced
//!   time     0 1 2    3    4  ⫽  5          a step that took longer is wider; a long idle time is folded
//! ```
//!
//! The unit of the time axis is the median duration of the steps that took any time. An instantaneous step gets a
//! fraction of a unit, so that the needle still moves between simultaneous commands. A step longer than a few units is
//! folded and marked.

pub use page_model::AxisMode;

use stage_kit::Clock;
use tiny_sort::stable::sort;

/// The width of an instantaneous step.
const MIN_STEP_WIDTH: f64 = 0.3;
/// The maximum width of a step. Longer steps are folded to it.
const MAX_STEP_WIDTH: f64 = 3.0;

/// The coordinate of each position, and the folded steps.
#[derive(Clone, Debug, PartialEq)]
pub struct Axis {
    /// The last position.
    len: usize,
    /// Coordinates by position, nondecreasing from 0; `None` if each coordinate equals its position.
    places: Option<Vec<f64>>,
    /// Steps that were folded: the position after each, and the time that it took.
    folds: Vec<(usize, u64)>,
}

impl Axis {
    /// Builds the axis for the chosen mode. Without a clock, positions are evenly spaced.
    pub fn of(by: AxisMode, len: usize, clock: Option<&Clock>) -> Axis {
        match (by, clock) {
            (AxisMode::Time, Some(clock)) if clock.at.len() > len => {
                Axis::of_time(&clock.at[..=len])
            }
            _ => Axis {
                len,
                places: None,
                folds: Vec::new(),
            },
        }
    }

    fn of_time(at: &[u64]) -> Axis {
        // Restarting the world resets its clock; count that as no elapsed time.
        let steps: Vec<u64> = at
            .windows(2)
            .map(|pair| pair[1].saturating_sub(pair[0]))
            .collect();
        let mut passed: Vec<u64> = steps.iter().copied().filter(|&step| step > 0).collect();
        sort(&mut passed);
        let unit = passed.get(passed.len() / 2).copied().unwrap_or(1) as f64;
        let (mut positions, mut folds) = (vec![0.0], Vec::new());
        for (i, &step) in steps.iter().enumerate() {
            let wide = step as f64 / unit;
            if wide > MAX_STEP_WIDTH {
                folds.push((i + 1, step));
            }
            positions.push(positions[i] + wide.clamp(MIN_STEP_WIDTH, MAX_STEP_WIDTH));
        }
        Axis {
            len: steps.len(),
            places: Some(positions),
            folds,
        }
    }

    /// The last position.
    pub fn last(&self) -> usize {
        self.len
    }

    /// The coordinate of the last position.
    pub fn end(&self) -> f64 {
        self.place(self.len as f64)
    }

    /// The coordinate of a position, which may be fractional.
    pub fn place(&self, position: f64) -> f64 {
        let Some(positions) = &self.places else {
            return position;
        };
        let before = (position.max(0.0) as usize).min(self.len);
        let after = (before + 1).min(self.len);
        let share = (position - before as f64).clamp(0.0, 1.0);
        positions[before] + share * (positions[after] - positions[before])
    }

    /// The position nearest to a coordinate.
    pub fn position_at(&self, position: f64) -> usize {
        let Some(positions) = &self.places else {
            return position.round().clamp(0.0, self.len as f64) as usize;
        };
        let after = positions
            .partition_point(|&other| other < position)
            .min(self.len);
        let before = after.saturating_sub(1);
        match position - positions[before] < positions[after] - position {
            true => before,
            false => after,
        }
    }

    /// The steps that were folded: the position after each, and the time it took.
    pub fn folds(&self) -> &[(usize, u64)] {
        &self.folds
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn timed(at: &[u64]) -> Axis {
        let clock = Clock {
            at: at.to_vec(),
            ms: true,
        };
        Axis::of(AxisMode::Time, at.len() - 1, Some(&clock))
    }

    #[test]
    fn a_step_is_as_wide_as_the_time_it_took_and_idle_time_is_folded() {
        let axis = timed(&[0, 10, 10, 30, 5030, 5040]);
        let widths: Vec<f64> = (0..5)
            .map(|i| axis.place(f64::from(i + 1)) - axis.place(f64::from(i)))
            .collect();
        let near = |a: f64, b: f64| (a - b).abs() < 1e-9;
        // The median of 10, 10, 20 and 5000 is 20.
        let expected = [0.5, MIN_STEP_WIDTH, 1.0, MAX_STEP_WIDTH, 0.5];
        assert!(
            widths.iter().zip(expected).all(|(a, b)| near(*a, b)),
            "{widths:?}"
        );
        assert_eq!(axis.folds(), [(4, 5000)]);
    }

    #[test]
    fn every_position_is_found_where_it_stands() {
        for at in [
            &[0, 0, 0, 0][..],
            &[0, 5, 900, 901, 0, 7],
            &[3],
            &[0, 1_000_000],
        ] {
            let axis = timed(at);
            for position in 0..at.len() {
                assert_eq!(
                    axis.position_at(axis.place(position as f64)),
                    position,
                    "{at:?}"
                );
            }
            assert_eq!(axis.position_at(-5.0), 0);
            assert_eq!(axis.position_at(1e9), at.len() - 1);
        }
    }

    #[test]
    fn without_a_clock_that_covers_the_run_the_axis_is_even() {
        let clock = Clock {
            at: vec![0, 9],
            ms: false,
        };
        for axis in [
            Axis::of(AxisMode::Time, 4, None),
            Axis::of(AxisMode::Time, 4, Some(&clock)),
            Axis::of(AxisMode::Events, 1, Some(&clock)),
        ] {
            assert_eq!(axis.end(), axis.last() as f64);
            assert_eq!(axis.place(0.5), 0.5);
            assert!(axis.folds().is_empty());
        }
    }
}
