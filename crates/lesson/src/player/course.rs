//! A step that is run a command at a time, and a long command part by part, by whoever must do something else in between.
//!
//! ```text
//!   begin ──> advance, advance, .. ──> end        all of it is one edit, and one undo takes it back
//!                     └── or end sooner: what was done stays, as if the rest had never been asked for
//! ```
//!
//! A command is done or it is not, see [`LongCommand`]: the log never holds half of one.
//!
//! [`Player::run`] is a course in one go, so that what comes of a step does not depend on how it was cut.

use std::ops::Range;
use std::vec::IntoIter;

use super::Player;
use super::edits::{Change, Edit, Place};
use super::long_command::{Audience, LongCommand};
use crate::World;

/// A step under way. It belongs to the player that began it, which must not be moved otherwise before [`Player::end`].
#[derive(Clone, Debug)]
pub struct Course<W: World> {
    before: Place,
    name: String,
    /// Up to here the branch has the same commands already: we only move.
    known_to: usize,
    /// The step is the beginning of a longer one of its name: it gets a branch on which nothing more stands.
    shortened: bool,
    /// It gets a branch of its own also at the end of one.
    pub(super) apart: bool,
    /// The new commands that are still to be done.
    new: IntoIter<W::Command>,
    long: Option<LongCommand<W>>,
    begun: Begun,
}

/// How what is new was added.
#[derive(Clone, Copy, Debug)]
enum Begun {
    /// Nothing was.
    Not,
    /// On a new branch.
    Fork,
    /// At the end of the branch, where there were so many steps before.
    Extension { steps: usize },
}

impl<W: World> Course<W> {
    /// The position up to which nothing is new.
    pub(super) fn known_to(&self) -> usize {
        self.known_to
    }
}

impl<W: World> Player<W> {
    /// Begins to do several commands here as one step of that name. Nothing is done yet.
    ///
    /// What is played again as it was is the step of that name that begins here: the same commands in another step are
    /// another's. A step without a name is known by its commands alone.
    #[must_use]
    pub fn begin(&self, name: &str, mut commands: Vec<W::Command>) -> Course<W> {
        let start = self.position();
        let played = match name {
            "" => start..self.len(),
            name => self.branch().step_at(start, name).unwrap_or(start..start),
        };
        let future = self.branch().log()[played.clone()].iter();
        let same = future.zip(&commands).take_while(|(e, c)| e.command == **c);
        let known = same.count();
        let is_known = known > 0 && known == commands.len();
        Course {
            before: self.place(),
            name: name.to_owned(),
            known_to: start + known,
            shortened: !name.is_empty() && is_known && known < played.len(),
            apart: false,
            new: commands.split_off(known).into_iter(),
            long: None,
            begun: Begun::Not,
        }
    }

    /// Goes on by one command, or by a part of a long one. False if there was none left.
    pub fn advance(&mut self, course: &mut Course<W>) -> bool {
        if self.position() < course.known_to {
            return self.approach(course.known_to);
        }
        if let Some(long) = &mut course.long {
            let Some(outcome) = long.advance(self.world(), Audience::Waits) else {
                return true;
            };
            self.make_room(course);
            let long = course.long.take().expect("it was just done");
            self.take(long, outcome);
            return true;
        }
        let Some(command) = course.new.next() else {
            return false;
        };
        match LongCommand::of(command, self.world()) {
            Ok(long) => course.long = Some(long),
            Err(short) => {
                self.make_room(course);
                self.push(short);
            }
        }
        true
    }

    /// The step is as long as it has become. Returns the log range it occupies.
    pub fn end(&mut self, mut course: Course<W>) -> Range<usize> {
        if course.shortened && self.position() == course.known_to {
            self.make_room(&mut course);
        }
        let (before, after) = (course.before, self.place());
        let change = match course.begun {
            Begun::Not => Change::Moved,
            Begun::Fork => Change::Forked(self.branch().clone()),
            Begun::Extension { steps } => {
                Change::Extended(self.branch().part_from(course.known_to, steps))
            }
        };
        if after != before {
            self.edits.record(Edit {
                before,
                after,
                change,
            });
        }
        before.position..after.position
    }

    /// One command nearer to a position of the current branch, or at once to a kept copy before it: a seek in small parts.
    /// False if we stand there already.
    ///
    /// # Panics
    /// If the position is beyond the end.
    pub fn approach(&mut self, position: usize) -> bool {
        if self.position() == position {
            return false;
        }
        if !self.jump_towards(position) {
            self.branches[self.current].replay_one(&mut self.now);
        }
        true
    }

    /// A place for the first command that is new: a fork, or the end of the branch. It is there for those that follow.
    fn make_room(&mut self, course: &mut Course<W>) {
        let Begun::Not = course.begun else {
            return;
        };
        let steps = self.branch().steps().len();
        course.begun = if course.apart || self.position() < self.len() {
            self.fork();
            Begun::Fork
        } else {
            Begun::Extension { steps }
        };
        if course.known_to == course.before.position {
            self.branches[self.current].begin_step(&course.name);
        }
    }
}
