//! Commands that answer otherwise than when the work was done, or the run was shared: the engine may have been mended since.
//!
//! All that can be played again is. These are told, and marked where they stand.

use std::rc::Rc;

use lesson::{Entry, LeftOut, Link, Notebook, SavedCell, Sentence, World};

use super::State;
use super::cells::print;

/// A command that answers otherwise now.
#[derive(Clone, Debug, PartialEq)]
pub struct Changed {
    /// The branch on which it stands.
    pub branch: usize,
    /// The position after it, or where it would stand.
    pub position: usize,
    /// Its text.
    pub command: String,
    /// The difference.
    pub how: Sentence,
}

/// The most commands of a cell whose answers are compared with what they were.
const COMPARED: usize = 200;

impl Changed {
    /// A command of a saved run that could not be read.
    pub(super) fn left_out(left_out: LeftOut) -> Changed {
        let LeftOut {
            branch,
            position,
            command,
            error,
        } = left_out;
        let how = Sentence::new(
            format!("it is left out, for it cannot be read any more: {error}"),
            format!("已略去，因为现在无法读取：{}", error.message.zh()),
        );
        Changed {
            branch,
            position,
            command: command.trim_end().to_string(),
            how,
        }
    }
}

impl<W: World> State<W> {
    /// Compares a shared run, which is on the stage, with what its link says. Where its sharer stood is given back.
    pub(super) fn compare_link(&mut self, link: &Link) -> usize {
        let branch = self.player.current();
        let mut log = self.player.branch().log().iter();
        let (mut position, mut stood) = (0, 0);
        let mut changed = Vec::new();
        for (i, (action, read)) in link.actions.iter().zip(link.read::<W>()).enumerate() {
            let command = action.command.clone();
            match read.map(|_| log.next().map(|entry| &entry.outcome)) {
                Err(error) => changed.push(Changed::left_out(LeftOut {
                    branch,
                    position,
                    command,
                    error,
                })),
                Ok(outcome) => {
                    position += 1;
                    let how = match outcome {
                        Some(Err(refusal)) if !action.refused => Sentence::new(
                            format!("it was done then, and is refused now: {refusal}"),
                            format!("当时执行了，现在被拒绝：{}", refusal.message.zh()),
                        ),
                        Some(Ok(_)) if action.refused => Sentence::new(
                            "it was refused then, and is done now",
                            "当时被拒绝，现在会执行",
                        ),
                        _ => Sentence::default(),
                    };
                    if !how.is_empty() {
                        changed.push(Changed {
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
        self.sheet.changed = changed;
        stood
    }

    /// Compares what the learner's cells print with what they printed when they were saved; the run stands where it stood then.
    pub(super) fn compare_answers(&mut self, notebook: &Notebook) {
        for saved in notebook
            .cells
            .iter()
            .filter(|cell| !cell.printed.is_empty())
        {
            let Some(cell) = self.sheet.cells.iter().position(|cell| cell.id == saved.id) else {
                continue;
            };
            // It was read then: that it cannot be now is no typing mistake.
            self.sheet.cells[cell].failure = self.commands_of(cell).err();
            let start = self.range_of(&saved.id).map_or(0, |range| range.start);
            let done = self.done(cell);
            let others = match done.len() {
                ..=COMPARED => others(done, saved),
                _ => Vec::new(),
            };
            let branch = self.player.current();
            let changed = others.into_iter().map(|i| Changed {
                branch,
                position: start + i + 1,
                command: done[i].command.to_string(),
                how: Sentence::new("it printed something else then", "当时的输出与现在不同"),
            });
            let changed: Vec<Changed> = changed.collect();
            self.sheet.changed.extend(changed);
        }
    }
}

/// Which of these commands printed something else when their cell was saved. What was saved is the text of all, one after the
/// other; a file does not keep its blank lines.
fn others<W: World>(done: &[Rc<Entry<W>>], saved: &SavedCell) -> Vec<usize> {
    let printed = lines(&saved.printed);
    let mut rest = &printed[..];
    let mut others = Vec::new();
    // The last command that says nothing now: what stands there too much was its answer.
    let mut silent = None;
    for (i, entry) in done.iter().enumerate() {
        let text = print(entry).text();
        let said = lines(&text);
        if said.is_empty() {
            silent = Some(i);
            continue;
        }
        let Some(at) = rest.windows(said.len()).position(|lines| *lines == said) else {
            others.push(i);
            continue;
        };
        if at > 0 {
            others.extend(silent);
        }
        silent = None;
        rest = &rest[at + said.len()..];
    }
    if !rest.is_empty() {
        others.extend(silent);
    }
    others
}

fn lines(text: &str) -> Vec<&str> {
    let lines = text.lines().map(str::trim_end);
    lines.filter(|line| !line.is_empty()).collect()
}
