//! The scrubber's scale. Each step gets the same width, and its commands share that width evenly.
//!
//! A *moment* is a position of the run with a fraction: 2.5 is half way through the film of the third command.

use page_model::Session;

/// A run with more steps is one segment, because the marks between them would merge.
const SEGMENTS_MAX: usize = 40;

#[derive(Clone, Debug, PartialEq)]
pub(in crate::lesson_page) struct Track {
    /// The positions between the segments, from 0 to the run's length.
    bounds: Vec<usize>,
}

impl Track {
    pub(in crate::lesson_page) fn of(session: &Session) -> Track {
        let player = &session.player;
        match player.branch().steps().len() {
            0..=SEGMENTS_MAX => Track::new(session.step_ends()),
            _ => Track::new(vec![player.len()]),
        }
    }

    fn new(mut ends: Vec<usize>) -> Track {
        ends.insert(0, 0);
        ends.dedup();
        Track { bounds: ends }
    }

    pub(super) fn segments(&self) -> usize {
        self.bounds.len() - 1
    }

    /// Where a moment is, from 0 to 1.
    pub(in crate::lesson_page) fn share(&self, moment: f64) -> f64 {
        let next = self
            .bounds
            .partition_point(|bound| (*bound as f64) < moment);
        let Some(&[start, end]) = self.bounds.get(next.wrapping_sub(1)..next + 1) else {
            return if next == 0 { 0.0 } else { 1.0 };
        };
        let inside = (moment - start as f64) / (end - start) as f64;
        ((next - 1) as f64 + inside) / self.segments() as f64
    }

    /// The moment under a pointer that is `x` pixels along a track of `width`. It snaps to the end of a step, and to whole
    /// commands where they are too narrow to scrub through their films.
    pub(super) fn moment(&self, x: f64, width: f64) -> f64 {
        const SNAP: f64 = 4.0;
        const FILM_WIDTH_MIN: f64 = 6.0;
        let segment_width = width / self.segments() as f64;
        let along = (x / segment_width).clamp(0.0, self.segments() as f64);
        if self.segments() == 0 || (along - along.round()).abs() * segment_width <= SNAP {
            return self.bounds[along.round() as usize] as f64;
        }
        let start = self.bounds[along as usize] as f64;
        let commands = self.bounds[along as usize + 1] as f64 - start;
        let moment = start + along.fract() * commands;
        match segment_width / commands < FILM_WIDTH_MIN {
            true => moment.round(),
            false => moment,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn steps_get_equal_widths_whatever_their_length() {
        let track = Track::new(vec![0, 2, 102]);
        let moments = [0.0, 0.5, 2.0, 52.0, 102.0];
        assert_eq!(
            moments.map(|moment| track.share(moment)),
            [0.0, 0.125, 0.5, 0.75, 1.0]
        );
    }

    #[test]
    fn a_pointer_snaps_to_steps_and_to_narrow_commands() {
        let track = Track::new(vec![2, 102]);
        let pixels = [-9.0, 50.0, 197.0, 301.2, 999.0];
        assert_eq!(
            pixels.map(|x| track.moment(x, 400.0)),
            [0.0, 0.5, 2.0, 53.0, 102.0]
        );
    }

    #[test]
    fn an_empty_run_has_one_moment() {
        let track = Track::new(Vec::new());
        assert_eq!((track.share(0.0), track.moment(80.0, 400.0)), (0.0, 0.0));
    }
}
