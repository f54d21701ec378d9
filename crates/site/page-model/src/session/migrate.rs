//! Migrates work that was saved with an earlier version of its lesson.
//!
//! The first branch of a run is the lesson's script, and challenges start from positions in it. So the current script
//! becomes the first branch, and where the saved one differs, it is kept as a fork:
//!
//! ```text
//!   saved   main   a b c d          migrated   main        a b x y
//!           fork 1     └ e                     earlier 1     └ c d
//!                                              fork 1          └ e
//! ```
//!
//! Work without forks has no script, and opens at its [`Place`] in the current one.
//!
//! Commands are compared after parsing, so a changed spelling does not count as a difference.
//!
//! The page asks which to keep only if both the learner and the lesson changed the commands of one cell. A solved challenge
//! stays solved. The work is open and saved meanwhile, with the learner's text in that cell.

use std::rc::Rc;

use lesson::{AnyCommand, Fork, SavedBranch, SavedStep, SavedWork, WorldType};

use super::Session;
use crate::work::place::Place;

mod notes;

/// The name prefix of a branch that holds an earlier script. A number follows.
pub const EARLIER: &str = "earlier ";

/// One command of a script.
struct Line<'a> {
    /// The step, which is named after its cell.
    step: &'a str,
    text: &'a str,
    /// `None` if it no longer parses.
    command: Option<AnyCommand>,
}

fn lines<'a>(world_type: &dyn WorldType, branch: &'a SavedBranch) -> Vec<Line<'a>> {
    let mut lines = Vec::new();
    for step in &branch.steps {
        lines.extend(world_type.commands(&step.script).into_iter().map(|at| {
            let text = &step.script[at];
            let command = world_type
                .parse_script(text)
                .ok()
                .and_then(|mut it| it.pop());
            Line {
                step: &step.name,
                text,
                command,
            }
        }));
    }
    lines
}

/// Groups lines into steps. The first step is marked as a continuation if its name is `continued`.
fn steps(lines: &[Line<'_>], continued: Option<&str>) -> Vec<SavedStep> {
    let groups = lines.chunk_by(|a, b| a.step == b.step).enumerate();
    let step = |(i, group): (usize, &[Line<'_>])| SavedStep {
        name: group[0].step.to_owned(),
        continues: i == 0 && continued == Some(group[0].step),
        script: group.iter().flat_map(|line| [line.text, "\n"]).collect(),
    };
    groups.map(step).collect()
}

impl Session {
    /// The current script as a saved first branch.
    fn saved_script(&self) -> SavedBranch {
        self.script.save().swap_remove(0)
    }

    /// Gives the cells in conflict the lesson's text, and shows the lesson's run.
    pub(super) fn take_new(&mut self, work: &Rc<SavedWork>) {
        if !self.page_state.asks_about(work) {
            return self.page_state.use_new_version(work);
        }
        self.back_to_lesson();
        for id in self.conflicts(work) {
            let state = &mut self.page_state;
            if let Some(cell) = state.work.cells.iter().position(|cell| cell.id == id) {
                state.restore(cell);
            }
        }
        self.page_state.keep_current_work();
    }

    /// The cells whose commands both the learner and the lesson have changed.
    pub(crate) fn conflicts<'a>(&self, work: &'a SavedWork) -> Vec<&'a str> {
        let Some(saved) = work.branches.first() else {
            return Vec::new();
        };
        let world_type = self.world_type();
        let script = self.saved_script();
        let (was, is) = (lines(world_type, saved), lines(world_type, &script));
        let cells = work.cells.iter().filter(|cell| {
            let is_own = |line: &&Line| line.step == cell.id;
            let was = was.iter().filter(is_own);
            let has_grown = is.iter().filter(is_own).count() > was.clone().count();
            // The cell may have been split since, in which case its commands continue in the next one.
            let mut pairs = was.zip(is.iter().skip_while(|line| !is_own(line)));
            cell.added_after.is_none()
                && (has_grown || pairs.any(|(was, is)| was.command != is.command))
        });
        cells.map(|cell| &*cell.id).collect()
    }

    /// The position in the current script at which work without forks stopped. `None` if the work
    /// does not say, or the lesson no longer has that place.
    fn saved_position(&self, work: &SavedWork) -> Option<usize> {
        if work.position == 0 || work.version == self.page_state.lesson.version {
            return Some(work.position);
        }
        let Place { cell, done, of } = Place::of(work, &self.setup.host)?;
        let script = self.script.branch();
        let range = script.step_range(script.step_named(&cell)?);
        match done >= of {
            true => Some(range.end),
            false => (range.len() == of).then(|| range.start + done),
        }
    }

    /// The end of the furthest cell that the work has reached. A page opens after the first.
    fn furthest_position(&self, work: &SavedWork) -> usize {
        let script = self.script.branch();
        let is_reached =
            |&step: &usize| step == 0 || work.reached.contains(&script.steps()[step].name);
        let furthest = (0..script.steps().len()).rfind(is_reached);
        furthest.map_or(0, |step| script.step_range(step).end)
    }

    /// Migrates saved work to the current version of the lesson.
    pub(crate) fn migrated(&self, work: &SavedWork) -> SavedWork {
        let mut migrated = work.clone();
        migrated.version.clone_from(&self.page_state.lesson.version);
        // Drop the verdicts, which refer to the old conditions. Whether a challenge was ever solved is kept.
        for attempt in &mut migrated.attempts {
            attempt.last = None;
        }
        if work.branches.is_empty() {
            let position = self.saved_position(work);
            migrated.position = position.unwrap_or_else(|| self.furthest_position(work));
        }
        let Some(saved) = work.branches.first().filter(|main| main.from.is_none()) else {
            return migrated;
        };
        let world_type = self.world_type();
        let script = self.saved_script();
        let (was, mut is) = (lines(world_type, saved), lines(world_type, &script));
        // The first line says which world the run began with.
        let first = self
            .script
            .branch()
            .log()
            .iter()
            .next()
            .map(|entry| entry.command().to_string());
        let first = first.map(|line| {
            world_type
                .saved_start(work, self.page_state.lesson.seed)
                .tag_variant(line)
        });
        if let Some((line, first)) = is.first_mut().zip(first.as_ref()) {
            line.text = first;
        }
        // A cell that the learner edited keeps its extent, even if the lesson has split it.
        let is_edited = |id: &str| {
            work.cells
                .iter()
                .any(|it| it.id == id && it.added_after.is_none())
        };
        let same = was.iter().zip(&is).take_while(|(was, is)| {
            was.command == is.command && (was.step == is.step || !is_edited(was.step))
        });
        let same = same.count();
        migrated.branches[0].steps = steps(&is, None);
        let rest = &was[same..];
        let is_own = |line: &Line<'_>| self.page_state.lesson.block(line.step).is_none();
        if same == is.len() && rest.iter().all(is_own) {
            migrated.branches[0].steps.extend(steps(rest, None));
        } else if !rest.is_empty() {
            let continued = same.checked_sub(1).map(|last| is[last].step);
            insert_earlier(&mut migrated, same, steps(rest, continued));
        }
        migrated
    }
}

/// Adds the rest of the saved script as the second branch, and moves everything that was on it there.
fn insert_earlier(work: &mut SavedWork, position: usize, steps: Vec<SavedStep>) {
    for fork in work.branches.iter_mut().filter_map(|it| it.from.as_mut()) {
        if fork.branch > 0 || fork.position > position {
            fork.branch = fork.branch.saturating_add(1);
        }
    }
    work.branch = work.branch.saturating_add(1);
    let mut names = (1..).map(|number| format!("{EARLIER}{number}"));
    let name = names.find(|name| work.branches.iter().all(|it| it.name != *name));
    let branch = SavedBranch {
        name: name.expect("there are more numbers than branches"),
        from: Some(Fork {
            branch: 0,
            position,
        }),
        steps,
    };
    work.branches.insert(1, branch);
}
