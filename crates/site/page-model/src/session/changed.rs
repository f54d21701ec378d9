//! Commands whose result has changed since the work was saved or the run was shared, because an engine was corrected.
//!
//! Everything that can be replayed is replayed. The page lists these commands and marks them in the timeline.

use lesson::{Link, SavedWork, Sentence, SkippedCommand};

use super::Session;
use super::outputs::differing;

/// A command whose result has changed.
#[derive(Clone, Debug, PartialEq)]
pub struct ChangedResult {
    /// The branch that contains it.
    pub branch: usize,
    /// The position after it, or the position that it would have had.
    pub position: usize,
    /// Its text.
    pub command: String,
    /// The difference.
    pub how: Sentence,
}

/// The output of a cell with more commands than this is not compared with its saved output.
const MAX_COMPARED: usize = 200;

impl ChangedResult {
    /// A command of a saved run that no longer parses.
    pub(super) fn left_out(left_out: SkippedCommand) -> ChangedResult {
        let SkippedCommand {
            branch,
            position,
            command,
            error,
        } = left_out;
        let how = Sentence::new(
            format!("skipped, because it can no longer be parsed: {error}"),
            format!("已略去，因为现在无法读取：{}", error.message.zh()),
        );
        ChangedResult {
            branch,
            position,
            command: command.trim_end().to_string(),
            how,
        }
    }
}

impl Session {
    /// Compares the shared run on the stage with the outcomes recorded in its link. Returns the position at which it
    /// was shared.
    pub(super) fn compare_link(&mut self, link: &Link) -> usize {
        let branch = self.player.current();
        let mut log = self.player.branch().log().iter();
        let (mut position, mut stood) = (0, 0);
        let mut changed = Vec::new();
        for (i, action) in link.actions.iter().enumerate() {
            let command = action.command.clone();
            let read = self.world_type().parse(&command);
            match read.map(|_| log.next().map(|entry| entry.refusal())) {
                Err(error) => changed.push(ChangedResult::left_out(SkippedCommand {
                    branch,
                    position,
                    command,
                    error,
                })),
                Ok(refusal) => {
                    position += 1;
                    let how = match refusal {
                        Some(Some(refusal)) if !action.refused => Sentence::new(
                            format!("it succeeded before, and is refused now: {refusal}"),
                            format!("当时执行了，现在被拒绝：{}", refusal.message.zh()),
                        ),
                        Some(None) if action.refused => Sentence::new(
                            "it was refused before, and succeeds now",
                            "当时被拒绝，现在会执行",
                        ),
                        _ => Sentence::default(),
                    };
                    if !how.is_empty() {
                        changed.push(ChangedResult {
                            branch,
                            position,
                            command,
                            how,
                        });
                    }
                }
            }
            if i + 1 == link.position {
                stood = position;
            }
        }
        self.page_state.notices.changed = changed;
        stood
    }

    /// Compares the output of the learner's cells with their saved output. The run must be at its saved position.
    pub(super) fn compare_outputs(&mut self, saved_work: &SavedWork) {
        for saved in saved_work
            .cells
            .iter()
            .filter(|cell| !cell.printed.is_empty())
        {
            let Some(cell) = self
                .page_state
                .work
                .cells
                .iter()
                .position(|cell| cell.id == saved.id)
            else {
                continue;
            };
            // It parsed when it was saved, so a parse error is not the learner's typo.
            self.page_state.work.cells[cell].failure = self.commands_of(cell).err();
            let done = self.done(cell);
            let others = match done.len() {
                ..=MAX_COMPARED => differing(&self.printed(cell), &saved.printed),
                _ => Vec::new(),
            };
            let branch = self.player.current();
            let log = self.player.branch().log();
            let changed = others.into_iter().map(|i| ChangedResult {
                branch,
                position: done.start + i + 1,
                command: log[done.start + i].command().to_string(),
                how: Sentence::new("its output has changed", "当时的输出与现在不同"),
            });
            let changed: Vec<ChangedResult> = changed.collect();
            self.page_state.notices.changed.extend(changed);
        }
    }
}
