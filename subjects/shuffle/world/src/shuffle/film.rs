//! The frames inside a command.
//!
//! `trial` offers a frame after each move. `run` and `clients` only report, so they offer the same world once for each
//! step that a panel can show.

use lesson::{Film, Refusal, World};

use super::{Command, Event, ShuffleWorld};

/// The steps of `run`, each with the fewest trials for which it is worth showing.
const RUN_STEPS: [(&str, u64); 3] = [
    ("first-trials", 100),
    ("hundred-trials", 10_000),
    ("ten-thousand-trials", 1_000_000),
];

impl ShuffleWorld {
    /// Applies a command, and offers its frames.
    pub(super) fn film(
        &mut self,
        command: &Command,
        film: &mut Film<Self>,
    ) -> Result<Vec<Event>, Refusal> {
        let steps = match *command {
            Command::Trial => return self.advance(|_| false, film),
            Command::Run(trials) => {
                let steps = RUN_STEPS.iter().filter(|(_, least)| trials >= *least);
                steps.map(|(kind, _)| *kind).collect()
            }
            Command::Clients { dead: None, .. } => vec!["listed", "shuffled"],
            Command::Clients { .. } => vec!["down"],
            _ => Vec::new(),
        };
        let events = self.apply(command)?;
        for kind in steps {
            film.offer(kind, events.len(), || self.clone());
        }
        Ok(events)
    }
}

#[cfg(test)]
mod tests {
    use lesson::{FilmFrame, Filming, Player};

    use super::*;

    /// The frames inside a command.
    fn frames(line: &str) -> Vec<FilmFrame<ShuffleWorld>> {
        let mut player: Player<ShuffleWorld> = Player::new(42);
        player.act(line.parse().expect("a command"));
        let mut filming = Filming::new(player.branch(), 0..1, ShuffleWorld::new(42));
        while filming.advance() {}
        assert_eq!(filming.world(), player.world());
        let frames = filming.finish(player.world().clone()).into_iter();
        frames.filter(|frame| frame.beat.is_some()).collect()
    }

    #[test]
    fn a_trial_has_a_frame_for_each_move_before_its_last() {
        let frames = frames("trial");
        assert_eq!(frames.len(), 6);
        assert_eq!(frames[0].world.order(), [0, 1, 2, 3, 5, 4, 6]);
    }

    #[test]
    fn a_short_run_skips_the_larger_samples() {
        let counts = ["run 10", "run 100", "run 10000"].map(|line| frames(line).len());
        assert_eq!(counts, [0, 1, 2]);
    }
}
