//! Runs that open beside the learner's own: those of share links, and those that the page generates.

use std::rc::Rc;

use lesson::{
    AnyBranch, AnyCommand, AnyPlayer, AnyReplay, Block, DynWorld, Fork, Link, LinkError,
    SavedBranch, SavedStep, WorldType,
};

use super::background_run::{PendingWork, QueuedAction};
use super::common_prefix::matching;
use super::run_origin::SHARED;
use super::{Notice, PageState, Session, Task};

/// The current run with one command changed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Variation {
    /// The preferred name of its branch.
    pub name: String,
    /// The index of the command to replace.
    pub at: usize,
    /// The replacement command.
    pub line: String,
}

/// A run to open, as commands grouped into steps.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RunScript {
    /// The preferred name of its branch.
    pub name: String,
    /// Each step's name, which is a cell's ID or empty, and its commands.
    pub steps: Vec<(String, Vec<String>)>,
    /// The position at which to open it.
    pub position: usize,
    /// Whether to show the current run beside it.
    pub beside: bool,
}

impl PageState {
    /// Whether a seed is the lesson's, or one on which a challenge is judged.
    fn uses_seed(&self, seed: u64) -> bool {
        let lesson = &self.lesson;
        let offset = seed.wrapping_sub(lesson.seed);
        let covers = |it: &Block| matches!(it, Block::Challenge(it) if offset < it.seeds);
        offset == 0 || lesson.blocks.iter().any(covers)
    }
}

impl Session {
    /// Opens a shared run next to the existing branches, forking where it differs. Queued if a background run is in
    /// progress.
    pub(super) fn open_link(&mut self, link: &Rc<Link>) {
        if self.background_run.is_some() {
            self.queue.push(QueuedAction::Link(link.clone()));
            return;
        }
        let world_type = self.world_type();
        // A link in which no command parses cannot be opened.
        let mut commands = readable_commands(world_type, link);
        let seed = Some(link.seed).filter(|&seed| seed != self.page_state.lesson.seed);
        match world_type.link_commands(link) {
            Err(error) if commands.is_empty() || link.world != world_type.name() => {
                self.page_state.notices.notice = Some(Notice::BadLink(error))
            }
            _ if link.seed != self.page_state.lesson.seed && self.page_state.lesson.is_blank() => {
                self.reseed(link.seed);
                self.open_link(link);
            }
            _ if !self.page_state.uses_seed(link.seed) => {
                self.page_state.notices.notice = Some(Notice::OtherSeed(link.seed))
            }
            _ if seed.is_none()
                && !is_same_variant(&*world_type.link_start(link), &*self.player.start()) =>
            {
                self.open_in_other_world(link, &commands)
            }
            _ => {
                // After a reload, the run already exists on its own branch.
                let mut player = self.player.clone();
                match (branch_starting_with(&player, &commands, seed), seed) {
                    (None, Some(seed)) => player.fork_with_seed(seed),
                    (branch, _) => player.switch(branch.unwrap_or(0)),
                }
                let known = matching(player.branch().log().iter(), &commands);
                let mut steps = vec![(SHARED.to_owned(), commands.split_off(known))];
                steps.retain(|(_, commands)| !commands.is_empty());
                let task = Task::Link(link.clone());
                self.start_run(task, PendingWork::steps(player, known, steps));
            }
        }
    }

    /// Opens a shared run whose initial world is that of an earlier release. The lesson is replayed in that world too,
    /// so that the run can fork from it.
    fn open_in_other_world(&mut self, link: &Rc<Link>, commands: &[AnyCommand]) {
        let mut saved = self.script.save();
        let known = matching(self.script.branch().log().iter(), commands);
        let rest = commands[known..].iter();
        let step = SavedStep {
            name: SHARED.to_owned(),
            continues: false,
            script: rest.map(|command| format!("{command}\n")).collect(),
        };
        if known == self.script.len() {
            saved[0].steps.push(step);
        } else if known < commands.len() {
            saved.push(SavedBranch {
                name: "fork 1".to_owned(),
                from: Some(Fork {
                    branch: 0,
                    position: known,
                }),
                steps: vec![step],
            });
        }
        match AnyReplay::of_kept(self.world_type().link_start(link), &saved) {
            Ok(kept) => {
                let task = Task::Link(link.clone());
                self.start_run(task, PendingWork::Saved(Box::new(kept.rehearsal)));
            }
            Err(error) => self.page_state.notices.notice = Some(Notice::BadRun(error, None)),
        }
    }

    /// Adopts a replayed shared run, and reports the results that have changed since it was shared. Work with a
    /// different initial world is set aside and can be restored.
    pub(super) fn adopt_shared_run(&mut self, link: &Link, mut player: AnyPlayer) {
        if !is_same_variant(&*player.start(), &*self.player.start()) {
            let commands = readable_commands(self.world_type(), link);
            player.switch(branch_starting_with(&player, &commands, None).unwrap_or(0));
            if self.page_state.work.revision > 0 {
                let work = Rc::new(self.saved_work());
                if !work.branches.is_empty() {
                    self.page_state.before_replacing_all(&work, &work);
                }
                self.page_state.work.before = Some(work);
            }
        }
        self.player = player;
        self.page_state.work.revision += 1;
        self.page_state.work.visited = Some(self.page_state.work.revision);
        let position = self.compare_link(link);
        self.page_state.notices.seen = false;
        self.player.seek(position.min(self.player.len()));
        self.note_reached();
        self.page_state.notices.notice = Some(Notice::Opened);
    }
}

/// The commands of a link that parse.
fn readable_commands(world_type: &dyn WorldType, link: &Link) -> Vec<AnyCommand> {
    let actions = link.actions.iter();
    actions
        .filter_map(|action| world_type.parse(&action.command).ok())
        .collect()
}

/// The branch that begins with these commands, on the lesson's seed or another.
fn branch_starting_with(
    player: &AnyPlayer,
    commands: &[AnyCommand],
    seed: Option<u64>,
) -> Option<usize> {
    let has_them = |branch: &AnyBranch| {
        branch.seed() == seed && matching(branch.log().iter(), commands) == commands.len()
    };
    player.branches().iter().position(has_them)
}

/// Runs that the page generates.
impl Session {
    /// The current run with one line changed.
    pub(super) fn varied(&self, Variation { name, at, line }: Variation) -> RunScript {
        let branch = self.player.branch();
        let written = |i: usize| match i == at {
            true => line.clone(),
            false => branch.log()[i].command().to_string(),
        };
        let steps = branch.steps().iter().enumerate().map(|(step, named)| {
            let lines = branch.step_range(step).map(written).collect();
            (named.name.clone(), lines)
        });
        RunScript {
            steps: steps.collect(),
            name,
            position: self.player.position(),
            beside: true,
        }
    }

    /// Plays a run on its own branch, or switches to the branch that already has it.
    pub(super) fn open_run(&mut self, run: &Rc<RunScript>) {
        let steps: Result<Vec<_>, LinkError> = run
            .steps
            .iter()
            .map(|(name, lines)| Ok((name.clone(), parse_lines(self.world_type(), lines)?)))
            .collect();
        let steps = match steps {
            Ok(steps) => steps,
            Err(error) => {
                self.page_state.notices.notice = Some(Notice::BadLink(error));
                return;
            }
        };
        let commands: Vec<&AnyCommand> = steps.iter().flat_map(|(_, commands)| commands).collect();
        let same = self.player.branches().iter().position(|branch| {
            let log = branch.log();
            branch.seed() == self.player.branch().seed()
                && branch.len() == commands.len()
                && log
                    .iter()
                    .zip(&commands)
                    .all(|(entry, &command)| entry.command() == command.as_ref())
        });
        match same {
            Some(branch) => {
                let mut player = self.player.clone();
                player.switch(branch);
                self.adopt_generated_run(run, player);
            }
            None => {
                let going = PendingWork::steps(self.player.clone(), 0, steps);
                self.start_run(Task::Run(run.clone()), going);
            }
        }
    }

    /// Adopts a generated run after it has been played.
    pub(super) fn adopt_generated_run(&mut self, run: &RunScript, player: AnyPlayer) {
        let was = self.player.current();
        let count = self.player.branches().count();
        self.player = player;
        self.page_state.work.revision += 1;
        if self.player.branches().count() > count {
            // If the name is taken, this branch keeps its default name.
            self.player.rename(count, &run.name);
        }
        self.player.seek(run.position.min(self.player.len()));
        self.page_state.playback.beside =
            Some(was).filter(|&was| run.beside && was != self.player.current());
    }
}

fn parse_lines(world_type: &dyn WorldType, lines: &[String]) -> Result<Vec<AnyCommand>, LinkError> {
    let numbered = lines.iter().enumerate();
    let read = |(i, line): (usize, &String)| {
        world_type
            .parse(line)
            .map_err(|error| LinkError::NoCommand {
                line: i + 1,
                command: line.clone(),
                error,
            })
    };
    numbered.map(read).collect()
}

/// Whether two initial worlds of one seed are the same, by [`lesson::World::tag_variant`].
/// Comparing the worlds themselves would add up to 60 KB of code to a page.
pub(super) fn is_same_variant(a: &dyn DynWorld, b: &dyn DynWorld) -> bool {
    a.tag_variant(String::new()) == b.tag_variant(String::new())
}
