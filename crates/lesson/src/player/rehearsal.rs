//! A run that is played a little at a time: by a page that lets the reader scroll in between.
//!
//! It is a lesson's script, or branches that were written down (see [`Player::save`]). All of it is read before the first
//! command is done, so that a mistake in it is known at once.

use std::vec::IntoIter;

use super::edits::Place;
use super::long_command::{Audience, LongCommand};
use super::{Fork, Player};
use crate::World;

/// A player whose script is being played.
///
/// What comes of it does not depend on how it was cut: [`Player::scripted`] and [`Player::restore`] are rehearsals in one go.
#[derive(Clone, Debug)]
pub struct Rehearsal<W: World> {
    player: Player<W>,
    scenes: IntoIter<Scene<W>>,
    /// The remaining commands of the current scene.
    commands: IntoIter<W::Command>,
    long: Option<LongCommand<W>>,
    audience: Audience,
}

/// The unit of a replay: a branch that begins, or commands.
#[derive(Clone, Debug)]
pub(super) enum Scene<W: World> {
    /// A branch of that name leaves another one.
    Branch(Fork, String),
    /// Commands, and the name of the step that begins with them; none if they belong to the step before.
    Commands(Option<String>, Vec<W::Command>),
}

impl<W: World> Rehearsal<W> {
    /// The world of a seed, and the steps to play on it, each a name and its commands. What they print is worked out when
    /// somebody looks: a lesson is played before its first step is taken.
    #[must_use]
    pub fn new(seed: u64, steps: Vec<(String, Vec<W::Command>)>) -> Self {
        let steps = steps.into_iter();
        let scenes = steps.map(|(name, commands)| Scene::Commands(Some(name), commands));
        Self {
            audience: Audience::Later,
            ..Self::of(Player::new(seed), scenes.collect())
        }
    }

    /// What is to be played, by a player that has done nothing yet, for who waits to see it.
    pub(super) fn of(player: Player<W>, scenes: Vec<Scene<W>>) -> Self {
        Self {
            player,
            scenes: scenes.into_iter(),
            commands: Vec::new().into_iter(),
            long: None,
            audience: Audience::Waits,
        }
    }

    /// The cost of the remaining commands, in the unit of [`World::cost`].
    #[must_use]
    pub fn cost(&self) -> u64 {
        let scenes = self.scenes.as_slice().iter();
        let commands = scenes.flat_map(|scene| match scene {
            Scene::Branch(..) => &[],
            Scene::Commands(_, commands) => &commands[..],
        });
        let commands = self.commands.as_slice().iter().chain(commands);
        commands.map(W::cost).sum()
    }

    /// Plays one command, or a part of a long one. False if there was none left.
    pub fn advance(&mut self) -> bool {
        if let Some(long) = &mut self.long {
            if let Some(outcome) = long.advance(self.player.world(), self.audience) {
                let long = self.long.take().expect("it was just done");
                self.player.take(long, outcome);
            }
            return true;
        }
        loop {
            if let Some(command) = self.commands.next() {
                match LongCommand::of(command, self.player.world()) {
                    Ok(long) => self.long = Some(long),
                    Err(short) => self.player.push(short),
                }
                return true;
            }
            match self.scenes.next() {
                None => return false,
                Some(Scene::Branch(Fork { branch, position }, name)) => {
                    self.player.go_to(Place { branch, position });
                    self.player.fork();
                    let current = self.player.current;
                    self.player.branches[current].rename(&name);
                }
                Some(Scene::Commands(step, commands)) => {
                    if let Some(name) = step.filter(|_| !commands.is_empty()) {
                        let current = self.player.current;
                        self.player.branches[current].begin_step(&name);
                    }
                    self.commands = commands.into_iter();
                }
            }
        }
    }

    /// Plays what is left, and goes back to the start of the first branch: the future is known, and can be drawn.
    #[must_use]
    pub fn finish(mut self) -> Player<W> {
        self.audience = Audience::Later;
        while self.advance() {}
        self.player.go_to(Place {
            branch: 0,
            position: 0,
        });
        self.player
    }
}
