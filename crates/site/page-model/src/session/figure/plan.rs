//! Turns a figure into a position of a run and the commands that follow it, and derives the session that plays them.

use std::ops::Range;

use lesson::{AnyCommand, AnyPlayer, Block, Focus, Link, WorldType};

use super::{Changes, Figure, Moment};
use crate::session::attempt_run::lesson_so_far;
use crate::session::background_run::PendingWork;
use crate::session::common_prefix::matching;
use crate::session::runs::is_same_variant;
use crate::session::{CellState, Origin, PageState, Session, Task};

/// The name of an action's step. No block has it, so the step never merges with the lesson's next commands.
const ACTION: &str = "(action)";

type Step = (String, Vec<AnyCommand>);

/// What a derived session knows about its figure.
#[derive(Clone, Debug)]
pub struct Drawing {
    /// The figure that it draws.
    pub figure: Figure,
    /// The position at which the figure's own commands begin.
    pub start: usize,
    /// The position of its run from which the learner goes on when they leave it.
    pub origin: usize,
    /// The position at which its actions begin.
    actions_start: usize,
    /// Whether it is only a position of its run, and adds no command.
    pub is_plain: bool,
    /// The index of the cell whose end it shows, and that cell's text without a drag.
    pub cell: Option<(usize, String)>,
    /// The panels of an outcome.
    pub panels: Option<Vec<String>>,
    /// How many of its first commands stay out of its film.
    pub setup: usize,
}

struct Plan {
    drawing: Drawing,
    /// The figure's run, before its steps.
    player: AnyPlayer,
    steps: Vec<Step>,
    /// The text of its cell, with the dragged values.
    text: String,
}

/// The position of a cell's first frame, which follows its set-up.
pub(super) fn first_frame(step: Range<usize>, focus: Option<&Focus>) -> usize {
    let after_setup = step.start + focus.map_or(0, |focus| focus.setup);
    // The world before a lesson's first command is a default that the text never mentions.
    let first = after_setup.max(1);
    if first < step.end { first } else { step.start }
}

impl Drawing {
    /// Takes the figure's actions from its run, to which the clock has added.
    pub(crate) fn follow(&mut self, player: &AnyPlayer) {
        let branch = player.branch();
        let steps = branch.steps_begun(self.actions_start)..branch.steps().len();
        let actions = steps.map(|step| lines(player, branch.step_range(step)));
        self.figure.changes.actions = actions.collect();
        self.figure.changes.follow_up.clear();
        self.figure.frame = None;
        self.is_plain = false;
    }

    /// The figure's changes, without what follows a position.
    pub(crate) fn changes_up_to(&self, position: usize, world_type: &dyn WorldType) -> Changes {
        let mut changes = self.figure.changes.clone();
        // What follows is counted in commands, whoever ran them.
        changes.actions = self.figure.changes.scripts().cloned().collect();
        changes.follow_up.clear();
        let mut left = position.saturating_sub(self.actions_start);
        if position < self.actions_start || changes.actions.is_empty() && left > 0 {
            changes.kept = Some(position.saturating_sub(self.start));
        }
        for action in &mut changes.actions {
            let commands = world_type.commands(action);
            let count = commands.len().min(left);
            left -= count;
            action.truncate(commands[..count].last().map_or(0, |last| last.end));
        }
        changes.actions.retain(|action| !action.is_empty());
        changes
    }
}

impl Session {
    fn run_of(&self, figure: &Figure) -> AnyPlayer {
        let Some(branch) = figure
            .branch
            .filter(|it| *it < self.player.branches().count())
        else {
            return AnyPlayer::clone(&self.script);
        };
        let mut player = self.player.clone();
        player.switch(branch);
        player
    }

    fn plan(&self, figure: &Figure) -> Plan {
        let mut player = self.run_of(figure);
        let (state, world_type) = (&self.page_state, player.world_type());
        let branch = player.branch();
        let step =
            |id: &str| Some(branch.step_range(branch.step_named(id).filter(|_| !id.is_empty())?));
        let (mut cell, mut panels, mut rerun, mut text) = (None, None, None, String::new());
        let (mut origin, mut setup) = (None, 0);
        // The commands of the figure that its run already has.
        let logged = match (state.lesson.block(&figure.block), figure.moment) {
            _ if let Some(run) = &figure.run => {
                let commands = world_type.parse_script(&run.commands).unwrap_or_default();
                rerun = Some((figure.block.clone(), commands));
                self.end_of(&run.from)..self.end_of(&run.from)
            }
            (Some(Block::Challenge(challenge)), moment) => {
                let attempt = step(&figure.block).filter(|_| moment == Moment::After);
                attempt.unwrap_or_else(|| self.start_of(challenge)..self.start_of(challenge))
            }
            (Some(Block::Predict(question)), Moment::After) => {
                let outcome = self.outcome(question);
                origin = Some(self.end_of(self.cell_above(&figure.block)));
                panels = Some(outcome.panels);
                setup = outcome.setup;
                rerun = Some((figure.block.clone(), outcome.commands));
                outcome.start..outcome.start
            }
            (Some(Block::Predict(_)), Moment::Before) | (_, Moment::After) => {
                let is_question =
                    matches!(state.lesson.block(&figure.block), Some(Block::Predict(_)));
                let id = if is_question {
                    self.cell_above(&figure.block)
                } else {
                    &figure.block
                };
                let mut logged = step(id).unwrap_or_default();
                if let Some(index) = state.work.cells.iter().position(|cell| cell.id == id) {
                    let own = played_text(&state.work.cells[index], &player, logged.clone());
                    text = dragged(&own, &figure.changes.values, self.staging().of(id));
                    let commands = (text != own).then(|| world_type.parse_script(&text).ok());
                    rerun = commands.flatten().map(|commands| (id.to_owned(), commands));
                    cell = Some((index, own));
                }
                // A fork of an earlier release may end with actions.
                let last = branch.steps().iter().rfind(|step| !step.name.is_empty());
                if figure.branch.is_some() && last.is_some_and(|step| step.name == id) {
                    logged.end = branch.len();
                }
                logged
            }
            (_, Moment::Before) => {
                let step = step(&figure.block).unwrap_or_default();
                step.start..first_frame(step, self.staging().of(&figure.block))
            }
        };
        let kept = figure.changes.kept;
        let start = logged.start.min(branch.len());
        let mut steps = Vec::new();
        let (position, actions_start) = match rerun {
            Some((name, mut commands)) => {
                commands.truncate(kept.unwrap_or(usize::MAX));
                let end = start + commands.len();
                steps.push((name, commands));
                (start, end)
            }
            None => {
                let end = kept
                    .map_or(logged.end, |kept| start.saturating_add(kept))
                    .min(branch.len());
                (end, end)
            }
        };
        let name = state
            .challenge(&figure.block)
            .map_or(ACTION, |challenge| &challenge.id);
        let parsed = figure
            .changes
            .scripts()
            .filter_map(|action| world_type.parse_script(action).ok());
        steps.extend(parsed.map(|commands| (name.to_owned(), commands)));
        steps.retain(|(_, commands)| !commands.is_empty());
        let drawing = Drawing {
            figure: figure.clone(),
            start,
            origin: origin.unwrap_or(logged.end),
            actions_start,
            is_plain: steps.is_empty(),
            cell,
            panels,
            setup,
        };
        player.seek(position);
        if let Some(seed) = figure
            .changes
            .seed
            .or(figure.run.as_ref().map(|it| it.seed))
        {
            steps.splice(..0, lesson_so_far(&player));
            player.fork_with_seed(seed);
        }
        Plan {
            drawing,
            player,
            steps,
            text,
        }
    }

    /// What the session that draws a figure would know about it.
    pub(crate) fn drawing_of(&self, figure: &Figure) -> Drawing {
        self.plan(figure).drawing
    }

    /// Whether a figure shows the run of a link. It does not if the lesson has changed since, or the sender had edited it.
    pub(crate) fn is_linked(&self, figure: &Figure, link: &Link) -> bool {
        let world_type = self.player.world_type();
        let Ok(linked) = world_type.link_commands(link) else {
            return false;
        };
        let Plan {
            drawing,
            player,
            steps,
            ..
        } = self.plan(figure);
        let entries = player.branch().log().range(0..player.position());
        let mut commands = Vec::from_iter(entries.map(|entry| entry.command().boxed()));
        commands.extend(steps.into_iter().flat_map(|(_, commands)| commands));
        commands.truncate(
            figure
                .frame
                .map_or(usize::MAX, |frame| drawing.start.saturating_add(frame)),
        );
        let starts = [world_type.link_start(link), player.start()];
        link.seed
            == player
                .branch()
                .seed()
                .unwrap_or(self.page_state.lesson.seed)
            && is_same_variant(&*starts[0], &*starts[1])
            && linked.get(..link.position) == Some(&commands)
    }

    /// Does a little of the work that drawing a figure would otherwise do at once, such as a million trials. Returns whether
    /// there is more.
    pub fn prepare(&self, figure: &Figure) -> bool {
        let end = self
            .end_of(&figure.block)
            .max(self.end_of(self.cell_above(&figure.block)));
        let mut entries = self.script.branch().log().iter().take(end);
        figure.branch.is_none()
            && entries.any(|entry| (0..entry.event_count()).any(|event| entry.precompute(event)))
    }

    /// The session that draws a figure. Its cells keep their indexes. If its commands take long, it
    /// shows the `interim` run until they are done.
    pub fn drawing(&self, figure: &Figure, interim: Option<&AnyPlayer>) -> Session {
        let plan = self.plan(figure);
        let own = &self.page_state;
        let mut state = PageState::new(own.lesson.clone());
        let copy = |cell: &CellState| CellState {
            whole: cell.whole,
            ..CellState::new(cell.id.clone(), cell.text.clone(), cell.origin.clone())
        };
        state.work.cells = own.work.cells.iter().map(copy).collect();
        if let Some((cell, _)) = &plan.drawing.cell {
            state.work.cells[*cell].text.clone_from(&plan.text);
        }
        // Playback within a figure stops at no question.
        state.playback.asked = own
            .lesson
            .blocks
            .iter()
            .filter_map(Block::id)
            .map(str::to_owned)
            .collect();
        state.playback.speed = own.playback.speed;
        state.playback.axis = own.playback.axis;
        state.is_embedded = own.is_embedded;
        state.reviewing.clone_from(&own.reviewing);
        state.drawing = Some(plan.drawing);
        let mut drawn = Session {
            page_state: state,
            player: plan.player,
            script: self.script.clone(),
            background_run: None,
            setup: self.setup.clone(),
            queue: Vec::new(),
            prefix_cache: self.prefix_cache.clone(),
        };
        drawn.play_figure(plan.steps, interim);
        drawn
    }
}

/// A cell's text, as a run has played it. The learner may have edited it since.
fn played_text(cell: &CellState, player: &AnyPlayer, step: Range<usize>) -> String {
    let entries = || player.branch().log().range(step.clone());
    let original = match &cell.origin {
        Origin::Lesson { input, .. } => Some(input),
        Origin::Learner { .. } => None,
    };
    let is_played = |text: &&String| {
        let commands = player.world_type().parse_script(text);
        commands.is_ok_and(|it| it.len() == step.len() && matching(entries(), &it) == it.len())
    };
    let text = [&cell.text].into_iter().chain(original).find(is_played);
    text.cloned().unwrap_or_else(|| lines(player, step.clone()))
}

/// Some commands of a run as a script.
pub(crate) fn lines(player: &AnyPlayer, range: Range<usize>) -> String {
    let entries = player.branch().log().range(range);
    Vec::from_iter(entries.map(|entry| entry.command().to_string())).join("\n")
}

/// A cell's text with dragged values. One that its slider no longer has is ignored.
fn dragged(text: &str, values: &[String], focus: Option<&Focus>) -> String {
    let moved = focus.into_iter().flat_map(Focus::sliders).zip(values);
    let listed = moved.filter(|(slider, value)| slider.values.contains(value));
    listed.fold(text.to_owned(), |text, (slider, value)| {
        slider.with_value(&text, value)
    })
}

impl Session {
    fn play_figure(&mut self, steps: Vec<Step>, interim: Option<&AnyPlayer>) {
        if !steps.is_empty() {
            let work = PendingWork::steps(self.player.clone(), self.player.position(), steps);
            self.start_run(Task::Input, work);
            self.finish_if_quick();
        }
        if let Some(interim) = interim.filter(|_| self.background_run.is_some()) {
            self.player = interim.clone();
        }
        self.seek_frame();
    }

    /// Goes to the frame that its figure names, once it has played all its commands.
    pub(crate) fn seek_frame(&mut self) {
        if let Some(drawing) = &self.page_state.drawing
            && let Some(frame) = drawing.figure.frame
            && self.background_run.is_none()
        {
            let position = drawing.start.saturating_add(frame);
            self.player.seek(position.min(self.player.len()));
        }
        self.note_reached();
        self.refresh_prefix();
    }

    /// Brings the learner's run to a position of a figure's run. Their forks stay.
    pub(crate) fn catch_up(&mut self, figure: &Figure, position: usize) {
        let branch = figure
            .branch
            .filter(|it| *it < self.player.branches().count());
        self.player.switch(branch.unwrap_or(0));
        self.player.seek(position.min(self.player.len()));
        let place = (self.player.current(), self.player.position());
        let state = &mut self.page_state;
        state.clear_selection();
        let block = || figure.block.clone();
        let is_question = matches!(state.lesson.block(&figure.block), Some(Block::Predict(_)));
        state.playback.marked = is_question.then(|| (block(), place));
        state.working = state.challenge(&figure.block).map(|_| block());
        state.playback.asking = None;
        state.playback.beside = None;
        state.playback.drawer = None;
        state.playback.playing = false;
        self.note_reached();
        self.refresh_prefix();
    }
}
