//! The common prefix of the run and the cells' current texts, which decides whether a cell is up to date.
//!
//! It is recomputed when a text or the run changes, but not on seeking: a cell may hold twenty thousand lines, and
//! parsing them takes longer than a frame. See [`Session::refresh_prefix`].

use std::ops::Range;
use std::rc::Rc;

use lesson::{AnyCommand, DynEntry, WorldType};

use super::Session;
use super::cells::{LEARNER_CELL_PREFIX, Origin, ParseFailure};

/// A cell's text and the result of parsing it.
#[derive(Clone, Debug)]
pub(super) struct ParsedCell {
    text: String,
    commands: Result<Vec<AnyCommand>, ParseFailure>,
}

/// The common prefix of the texts and the run, as of the last change of either.
#[derive(Clone, Debug, Default)]
pub(super) struct PrefixCache {
    /// The parsed text of each cell.
    readings: Vec<Rc<ParsedCell>>,
    /// For each cell, whether its step was played with the cell's current commands.
    as_played: Vec<bool>,
    /// For each cell whose step is a proper prefix of its commands, the number of those commands.
    cut_short: Vec<Option<usize>>,
    /// The number of leading cells that match the start of the run.
    cells: usize,
}

impl PrefixCache {
    /// Whether a cell's step was played with its current text.
    pub(super) fn as_played(&self, cell: usize) -> bool {
        self.as_played.get(cell).is_some_and(|&played| played)
    }

    /// The number of commands in a cell, if the run left it before its end.
    pub(super) fn cut_short(&self, cell: usize) -> Option<usize> {
        *self.cut_short.get(cell)?
    }

    /// Whether a cell and all cells before it match the start of the run.
    pub(super) fn reaches(&self, cell: usize) -> bool {
        self.cells > cell
    }
}

/// The common prefix of the current branch and the cells.
#[derive(Clone, Copy)]
pub(super) struct CommonPrefix {
    /// Its length in cells.
    pub cells: usize,
    /// The position at which it ends.
    pub position: usize,
}

impl Session {
    /// Recomputes the common prefix after the texts or the run changed. Parses only the changed texts.
    pub(super) fn refresh_prefix(&mut self) {
        let readings = (0..self.page_state.work.cells.len()).map(|cell| self.parsed_cell(cell));
        self.prefix_cache.readings = readings.collect();
        let as_played = |cell: usize| {
            let range = self.range_of(&self.page_state.work.cells[cell].id);
            let commands = &self.prefix_cache.readings[cell].commands;
            matches!((range, commands), (Some(range), Ok(commands)) if self.played(&range, commands))
        };
        self.prefix_cache.as_played = (0..self.page_state.work.cells.len())
            .map(as_played)
            .collect();
        let cut_short = |cell: usize| {
            let range = self.range_of(&self.page_state.work.cells[cell].id)?;
            let commands = self.prefix_cache.readings[cell].commands.as_ref().ok()?;
            let begun = commands.get(..range.len())?;
            (begun.len() < commands.len() && self.played(&range, begun)).then_some(commands.len())
        };
        self.prefix_cache.cut_short = (0..self.page_state.work.cells.len())
            .map(cut_short)
            .collect();
        self.prefix_cache.cells = self.common_prefix(self.page_state.work.cells.len()).cells;
    }

    /// A cell's parsed text, from the cache if the text is unchanged.
    fn parsed_cell(&self, cell: usize) -> Rc<ParsedCell> {
        let text = &self.page_state.work.cells[cell].text;
        let mut known = self.prefix_cache.readings.iter().skip(cell).take(1);
        // Inserting or removing a cell shifts those after it.
        let mut others = self.prefix_cache.readings.iter();
        let same = |reading: &&Rc<ParsedCell>| reading.text == *text;
        match known.find(same).or_else(|| others.find(same)) {
            Some(reading) => reading.clone(),
            None => Rc::new(ParsedCell {
                text: text.clone(),
                commands: commands(self.world_type(), text),
            }),
        }
    }

    /// The commands of a cell, or its parse error.
    pub(super) fn commands_of(&self, cell: usize) -> Result<Vec<AnyCommand>, ParseFailure> {
        self.parsed_cell(cell).commands.clone()
    }

    /// The common prefix of the current branch and the first `cells` cells. The learner's own commands between cells
    /// are kept; those of a removed cell are not.
    pub(super) fn common_prefix(&self, cells: usize) -> CommonPrefix {
        let branch = self.player.branch();
        let wanted: Vec<CellCommands> = (0..cells).map(|cell| self.cell_commands(cell)).collect();
        let mut agreement = CommonPrefix {
            cells: 0,
            position: 0,
        };
        let mut only_own_since = true;
        for step in 0..branch.steps().len() {
            skip_empty(&mut agreement, &wanted);
            if agreement.cells == cells {
                break;
            }
            let name = &branch.steps()[step].name;
            if !self
                .page_state
                .work
                .cells
                .iter()
                .any(|cell| cell.id == *name)
                && !name.starts_with(LEARNER_CELL_PREFIX)
            {
                continue;
            }
            let range = branch.step_range(step);
            if *name != self.page_state.work.cells[agreement.cells].id
                || !self.played(&range, wanted[agreement.cells].commands())
            {
                only_own_since = false;
                break;
            }
            agreement = CommonPrefix {
                cells: agreement.cells + 1,
                position: range.end,
            };
        }
        skip_empty(&mut agreement, &wanted);
        if agreement.cells < cells && only_own_since {
            agreement.position = branch.len();
        }
        agreement
    }

    /// A cell's current commands, or the lesson's original ones if its text does not parse.
    pub(super) fn cell_commands(&self, cell: usize) -> CellCommands {
        let reading = self.parsed_cell(cell);
        match (&reading.commands, &self.page_state.work.cells[cell].origin) {
            (Ok(_), _) => CellCommands::Parsed(reading),
            (Err(_), Origin::Lesson { input, .. }) => {
                CellCommands::Original(commands(self.world_type(), input).unwrap_or_default())
            }
            (Err(_), Origin::Learner { .. }) => CellCommands::Original(Vec::new()),
        }
    }

    pub(crate) fn played(&self, range: &Range<usize>, commands: &[AnyCommand]) -> bool {
        let log = self.player.branch().log().range(range.clone());
        range.len() == commands.len() && matching(log, commands) == commands.len()
    }
}

/// The commands that a cell is to run.
pub(super) enum CellCommands {
    /// Its parsed text.
    Parsed(Rc<ParsedCell>),
    /// The lesson's own commands.
    Original(Vec<AnyCommand>),
}

impl CellCommands {
    pub(super) fn commands(&self) -> &[AnyCommand] {
        match self {
            CellCommands::Parsed(reading) => reading.commands.as_deref().unwrap_or_default(),
            CellCommands::Original(commands) => commands,
        }
    }
}

/// Cells without commands match anything.
fn skip_empty(agreement: &mut CommonPrefix, wanted: &[CellCommands]) {
    while wanted
        .get(agreement.cells)
        .is_some_and(|wanted| wanted.commands().is_empty())
    {
        agreement.cells += 1;
    }
}

/// The number of leading entries that have these commands.
pub(super) fn matching<'a>(
    log: impl Iterator<Item = &'a dyn DynEntry>,
    commands: &[AnyCommand],
) -> usize {
    let pairs = log.zip(commands);
    pairs
        .take_while(|(entry, command)| entry.command() == command.as_ref())
        .count()
}

/// Parses a cell's text.
pub(super) fn commands(
    world_type: &dyn WorldType,
    text: &str,
) -> Result<Vec<AnyCommand>, ParseFailure> {
    world_type.parse_script(text).map_err(|script| {
        let span =
            script.at.start + script.error.span.start..script.at.start + script.error.span.end;
        ParseFailure {
            span,
            message: script.error.message,
        }
    })
}
