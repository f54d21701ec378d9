//! The player: a branching log of commands, with seeking and undo.
//!
//! A learner can act, step back, act differently, and keep both branches. It all rests on one idea: **the past is a
//! checkpoint and a replay**. The player keeps the commands and their outcomes (the log), a few copies of the world
//! (checkpoints), and the world at the current position. To seek, it restores the nearest earlier checkpoint and
//! reapplies the commands in between. Worlds are deterministic, so the result is the same.
//!
//! ```text
//! position   0     1     2     3     4     5        position p: p commands were applied
//! main       o--a--o--b--o--c--o--d--o--e--o
//!                        |
//! fork 1                 o--x--o--y--o               acting at position 2 forks the log
//! steps      [ first     )[ second    )[..           a step is a group of commands: a cell, a button
//! ```
//!
//! A refused command stays in the log with its refusal: it takes a position and changes nothing.
//!
//! Cost: acting and `next` apply one command. A seek replays at most the span between two checkpoints. Each branch
//! keeps up to [`World::COPIES_MAX`] checkpoints (16 by default), spaced by work (commands and events), so in a log of
//! 100,000 events no position is more than about 16,000 from a checkpoint. The log itself is unbounded.
//!
//! Limits: the undo history starts when the [`Player`] is created, and holds the last 1,000 edits.

use std::ops::Range;
use std::rc::Rc;

use crate::World;

mod branch;
pub use branch::{Branch, Entry, Fork, Step};

mod saved;
pub use saved::{PartialRestore, RestoreError, SavedBranch, SavedStep, SkippedCommand};

mod checkpoints;
use checkpoints::Checkpoint;

pub(crate) mod long_command;

mod step_in_progress;
pub use step_in_progress::StepInProgress;

mod replay;
pub use replay::Replay;

mod undo;
use undo::{Change, Edit, Location, UndoHistory};

/// A world at one position of a log that can be navigated, extended and forked.
#[derive(Clone, Debug)]
pub struct Player<W: World> {
    /// Never empty; the first is `main`. Only undo removes a branch, and always the last one, so indices are stable.
    branches: Vec<Branch<W>>,
    current: usize,
    /// The world after `now.position` commands of the current branch.
    now: Checkpoint<W>,
    /// For each distance in [`checkpoints::NEARBY`], a branch and a checkpoint that far before the target of a recent
    /// replay. They make repeated steps back cheap.
    nearby: [Option<(usize, Rc<Checkpoint<W>>)>; checkpoints::NEARBY.len()],
    edits: UndoHistory<W>,
}

impl<W: World> Player<W> {
    /// A player with an empty log on the world of `seed`.
    #[must_use]
    pub fn new(seed: u64) -> Self {
        Self::starting_at(W::new(seed))
    }

    /// A player with `world` at position 0, as for a challenge that starts in the middle of a lesson.
    #[must_use]
    pub fn starting_at(world: W) -> Self {
        Self {
            branches: vec![Branch::main(world.clone())],
            current: 0,
            now: Checkpoint::start(world),
            nearby: Default::default(),
            edits: UndoHistory::default(),
        }
    }

    /// A player that has run a whole script on `main` and is rewound to position 0, so that the timeline can show what
    /// lies ahead.
    ///
    /// Each step is a name and its commands. The script itself can't be undone.
    #[must_use]
    pub fn scripted(seed: u64, steps: impl IntoIterator<Item = (String, Vec<W::Command>)>) -> Self {
        Replay::new(seed, steps.into_iter().collect()).finish()
    }

    /// The world before the first command.
    #[must_use]
    pub fn start(&self) -> W {
        self.world_at(0, 0)
    }

    /// The world at the current position.
    #[must_use]
    pub fn world(&self) -> &W {
        &self.now.world
    }

    /// The number of commands applied on the current branch, including refused ones.
    #[must_use]
    pub fn position(&self) -> usize {
        self.now.position
    }

    /// The number of commands on the current branch, which is also its last position.
    #[must_use]
    pub fn len(&self) -> usize {
        self.branch().len()
    }

    /// Whether the current branch has no commands.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// The current branch: its log, steps and name.
    #[must_use]
    pub fn branch(&self) -> &Branch<W> {
        &self.branches[self.current]
    }

    /// All branches in creation order; the first is `main`.
    #[must_use]
    pub fn branches(&self) -> &[Branch<W>] {
        &self.branches
    }

    /// The index of the current branch in [`Player::branches`].
    #[must_use]
    pub fn current(&self) -> usize {
        self.current
    }

    /// The entry that led to the current position; `None` at the start.
    #[must_use]
    pub fn last(&self) -> Option<&Entry<W>> {
        self.branch().entry(self.now.position)
    }

    /// The events of the last applied command. Empty at the start and after a refusal.
    #[must_use]
    pub fn events(&self) -> &[W::Event] {
        self.last().map_or(&[], Entry::events)
    }
}

/// Navigation. These methods do not change the log.
impl<W: World> Player<W> {
    /// Moves to a position on the current branch.
    ///
    /// # Panics
    /// If the position is past the end.
    pub fn seek(&mut self, position: usize) {
        assert!(
            position <= self.len(),
            "position {position} of a branch of {} commands",
            self.len()
        );
        self.jump_towards(position);
        let replayed = position - self.now.position;
        let branch = &mut self.branches[self.current];
        while self.now.position < position {
            branch.replay_one(&mut self.now);
            for (nearby, distance) in self.nearby.iter_mut().zip(checkpoints::NEARBY) {
                if self.now.position + distance == position && replayed > 2 * distance {
                    *nearby = Some((self.current, Rc::new(self.now.clone())));
                }
            }
        }
    }

    /// Moves forward one command. Returns false at the end.
    #[expect(
        clippy::should_implement_trait,
        reason = "it is the player's button, not an iterator's"
    )]
    pub fn next(&mut self) -> bool {
        let can = self.now.position < self.len();
        if can {
            self.seek(self.now.position + 1);
        }
        can
    }

    /// Moves back one command. Returns false at the start.
    pub fn back(&mut self) -> bool {
        let can = self.now.position > 0;
        if can {
            self.seek(self.now.position - 1);
        }
        can
    }

    /// Moves to the next step boundary. Returns false at the end.
    pub fn next_step(&mut self) -> bool {
        let can = self.now.position < self.len();
        if can {
            self.seek(self.branch().boundary_after(self.now.position));
        }
        can
    }

    /// Moves to the previous step boundary. Returns false at the start.
    pub fn previous_step(&mut self) -> bool {
        let can = self.now.position > 0;
        if can {
            self.seek(self.branch().boundary_before(self.now.position));
        }
        can
    }

    /// Switches to another branch, at the same position or at its end if it is shorter.
    pub fn switch(&mut self, branch: usize) {
        let position = self.now.position.min(self.branches[branch].len());
        self.go_to(Location { branch, position });
    }

    /// The world at any position of any branch, without moving the player. Used to compare two branches.
    #[must_use]
    pub fn world_at(&self, branch: usize, position: usize) -> W {
        let mut moment = self.copy_before(branch, position);
        while moment.position < position {
            self.branches[branch].step_on(&mut moment);
        }
        moment.world
    }

    /// The index of the first log entry at which two branches differ in command or outcome. If one branch is a prefix
    /// of the other, this is the length of the shorter. `None` if they are equal.
    ///
    /// Linear in the common prefix; shared entries are compared by pointer.
    #[must_use]
    pub fn first_difference(&self, a: usize, b: usize) -> Option<usize> {
        let (a, b) = (self.branches[a].log(), self.branches[b].log());
        let same = a
            .iter()
            .zip(b)
            .take_while(|(a, b)| Rc::ptr_eq(a, b) || a == b)
            .count();
        (same < a.len().max(b.len())).then_some(same)
    }

    /// The index of the first log entry at which two branches have the same command but different outcomes, if any.
    #[must_use]
    pub fn first_consequence(&self, a: usize, b: usize) -> Option<usize> {
        let (a, b) = (self.branches[a].log(), self.branches[b].log());
        let differs = |(a, b): (&Rc<Entry<W>>, &Rc<Entry<W>>)| {
            !Rc::ptr_eq(a, b) && a.command == b.command && a.outcome != b.outcome
        };
        a.iter().zip(b).position(differs)
    }

    /// Restores the nearest checkpoint at or before a position, unless the current world is closer. Returns whether it
    /// jumped.
    fn jump_towards(&mut self, position: usize) -> bool {
        if position < self.now.position {
            self.now = self.copy_before(self.current, position);
            return true;
        }
        let frame = self.checkpoint_before(self.current, position);
        let Some(frame) = frame.filter(|frame| frame.position > self.now.position) else {
            return false;
        };
        self.now = frame.clone();
        true
    }

    /// The nearest checkpoint at or before a position.
    fn checkpoint_before(&self, branch: usize, position: usize) -> Option<&Checkpoint<W>> {
        let nearby = self
            .nearby
            .iter()
            .flatten()
            .filter(|(b, m)| *b == branch && m.position <= position)
            .map(|(_, m)| &**m);
        let frame = self.branches[branch].checkpoint_before(position);
        nearby.chain([frame]).max_by_key(|moment| moment.position)
    }

    /// Clones the nearest world at or before a position: a checkpoint or the current world.
    fn copy_before(&self, branch: usize, position: usize) -> Checkpoint<W> {
        let len = self.branches[branch].len();
        assert!(
            position <= len,
            "position {position} of a branch of {len} commands"
        );
        let now = Some(&self.now).filter(|now| branch == self.current && now.position <= position);
        let frame = self.checkpoint_before(branch, position);
        frame
            .into_iter()
            .chain(now)
            .max_by_key(|moment| moment.position)
            .expect("position 0 has a keyframe")
            .clone()
    }

    fn location(&self) -> Location {
        Location {
            branch: self.current,
            position: self.now.position,
        }
    }

    fn go_to(&mut self, location: Location) {
        if location.branch != self.current {
            let shared = self.branches[location.branch].shared_with(&self.branches[self.current]);
            let has_other_start = self.branches[location.branch].seed() != self.branch().seed();
            if self.now.position > shared || has_other_start {
                // The current world is past the fork, so restart from a checkpoint of the target branch.
                self.now = self.branches[location.branch]
                    .checkpoint_before(location.position)
                    .clone();
            }
            self.current = location.branch;
        }
        self.seek(location.position);
    }
}

/// Editing the log. Every edit can be undone.
impl<W: World> Player<W> {
    /// Applies one command at the current position as its own step, and returns its log entry.
    ///
    /// At the end of the branch, this appends to the log. Before the end, a command that equals the next one only
    /// advances. Any other command forks: the old branch is kept, and a new one (`fork 1`, `fork 2`, ...) becomes
    /// current.
    pub fn act(&mut self, command: W::Command) -> &Entry<W> {
        self.run("", vec![command]);
        self.last().expect("a command was just done")
    }

    /// Like [`Player::act`], but applies several commands as one named step. Returns their range in the log. If they
    /// are a proper prefix of the step as it was played before, they get a new branch.
    pub fn run(&mut self, step: &str, commands: Vec<W::Command>) -> Range<usize> {
        let running = self.begin(step, commands);
        self.finish(running)
    }

    /// Like [`Player::run`], but forks even at the end of the branch, so the current branch never grows.
    pub fn run_apart(&mut self, step: &str, commands: Vec<W::Command>) -> Range<usize> {
        let running = self.begin(step, commands).apart();
        self.finish(running)
    }

    /// Adds an empty branch that starts with the world of another seed, and switches to it. A challenge that is judged on many
    /// seeds shows one of them this way.
    pub fn fork_with_seed(&mut self, seed: u64) {
        let before = self.location();
        self.start_on_seed(seed);
        let (after, change) = (self.location(), Change::Forked(self.branch().clone()));
        self.edits.record(Edit {
            before,
            after,
            change,
        });
    }

    fn start_on_seed(&mut self, seed: u64) {
        self.go_to(Location {
            branch: 0,
            position: 0,
        });
        self.fork();
        self.branches[self.current].reseed(seed);
        self.now = self.branch().checkpoint_before(0).clone();
    }

    fn finish(&mut self, mut running: StepInProgress<W>) -> Range<usize> {
        self.seek(running.known_to());
        while self.advance(&mut running) {}
        self.end(running)
    }

    /// Renames a branch. Returns false if the name is blank, contains control characters or is taken.
    pub fn rename(&mut self, branch: usize, name: &str) -> bool {
        let taken = self
            .branches
            .iter()
            .enumerate()
            .any(|(i, b)| i != branch && b.name() == name);
        if name.trim().is_empty() || name.contains(char::is_control) || taken {
            return false;
        }
        let old = self.branches[branch].rename(name);
        let (before, after) = (self.location(), self.location());
        let change = Change::Renamed {
            branch,
            old,
            new: name.to_owned(),
        };
        self.edits.record(Edit {
            before,
            after,
            change,
        });
        true
    }

    /// Whether there is an edit to undo.
    #[must_use]
    pub fn can_undo(&self) -> bool {
        self.edits.can_undo()
    }

    /// Whether there is an edit to redo.
    #[must_use]
    pub fn can_redo(&self) -> bool {
        self.edits.can_redo()
    }

    /// Undoes the last action, fork or rename, and returns to the position before it. Returns false if there is none.
    pub fn undo(&mut self) -> bool {
        let Some(edit) = self.edits.undo() else {
            return false;
        };
        // Move off the entries or branch before removing them.
        self.go_to(edit.before);
        match edit.change {
            Change::Moved => {}
            Change::Extended(part) => self.branches[edit.after.branch].truncate(&part),
            Change::Forked(_) => drop(self.branches.pop()),
            Change::Renamed { branch, old, .. } => drop(self.branches[branch].rename(&old)),
        }
        self.nearby = Default::default();
        true
    }

    /// Undoes the last action if it extended this branch and the player has not moved since, so that a longer one can
    /// replace it. Keeps a checkpoint, so repeated calls replay nothing. Returns false if it did nothing.
    pub fn retract(&mut self) -> bool {
        let is_retracted = self.edits.has_extended_to(self.location()) && self.undo();
        if is_retracted {
            self.nearby[0] = Some((self.current, Rc::new(self.now.clone())));
        }
        is_retracted
    }

    /// Redoes the last undone edit. Returns false if there is none.
    pub fn redo(&mut self) -> bool {
        let Some(edit) = self.edits.redo() else {
            return false;
        };
        match edit.change {
            Change::Moved => {}
            Change::Extended(part) => self.branches[edit.after.branch].extend(&part),
            Change::Forked(branch) => self.branches.push(branch),
            Change::Renamed { branch, new, .. } => drop(self.branches[branch].rename(&new)),
        }
        self.go_to(edit.after);
        true
    }

    fn push(&mut self, command: W::Command) {
        self.branches[self.current].act(&mut self.now, command);
    }

    /// Forks the current branch at the current position and switches to the fork.
    fn fork(&mut self) {
        let taken = |name: &String| self.branches.iter().any(|branch| branch.name() == name);
        let name = (1..).map(|n| format!("fork {n}")).find(|name| !taken(name));
        let fork = self.branch().fork(
            self.location(),
            name.expect("there are more numbers than branches"),
        );
        self.branches.push(fork);
        self.current = self.branches.len() - 1;
    }
}
