//! Parses an export: its front matter, marked blocks and branches.

use super::journal::is_journal;
use super::{END, SavedAnswer, SavedAttempt, SavedCell, SavedWork};
use crate::Sentence;
use crate::diagnostic::{Diagnostic, Diagnostics};
use crate::format::document::{Document, Fence};
use crate::format::fields::{Field, Fields};
use crate::player::{Fork, SavedBranch, SavedStep};
use crate::text::{normalize, trim_invisible};

impl SavedWork {
    /// The course that an export names in its front matter. Files of earlier releases name none.
    #[must_use]
    pub fn course_of(text: &str) -> Option<String> {
        let mut document = Document::read_blocks(&normalize(text), &mut Diagnostics::in_file(""));
        Some(document.take_front("course")?.value)
    }

    /// Parses an export. Skips everything that is not the learner's work.
    ///
    /// # Errors
    /// All diagnostics, with line numbers: the file is not an export, a marked block is invalid, or the file is
    /// truncated.
    pub fn parse(text: &str, file: &str) -> Result<Self, Vec<Diagnostic>> {
        let mut diagnostics = Diagnostics::in_file(file);
        let text = &normalize(text);
        let mut document = Document::read_blocks(text, &mut diagnostics);
        let lesson = document.require_front("lesson", &mut diagnostics).value;
        let version = document.require_front("version", &mut diagnostics).value;
        let mut count = |key| {
            let Some(front) = document.take_front(key) else {
                return 0;
            };
            front.value.parse().unwrap_or_else(|_| {
                diagnostics.add(
                    front.line,
                    Sentence::new(
                        format!("expected a whole number as `{key}`, got `{}`", front.value),
                        format!("`{key}` 应为整数，这里是 `{}`", front.value),
                    ),
                );
                0
            })
        };
        let (branch, position) = (count("branch"), count("position"));
        let reached = document.take_front("reached").map_or(Vec::new(), |front| {
            front.value.split_whitespace().map(str::to_owned).collect()
        });
        let mut saved_work = Self {
            lesson,
            version,
            branch,
            position,
            reached,
            ..Self::default()
        };
        let mut before = String::new();
        for fence in document.fences().filter(|fence| !is_journal(fence)) {
            saved_work.read_fence(fence, &before, &mut diagnostics);
            if fence.attributes.first().is_none_or(|mark| mark != "added") {
                before.clone_from(&fence.id);
            }
        }
        if diagnostics.is_empty() && !text.lines().any(|line| trim_invisible(line) == END) {
            let message = Sentence::new(
                format!("the file is truncated: its last line, `{END}`, is missing"),
                format!("文件不完整：缺少最后一行 `{END}`"),
            );
            diagnostics.add(text.lines().count(), message);
        }
        if diagnostics.is_empty() {
            Ok(saved_work)
        } else {
            Err(diagnostics.into_vec())
        }
    }

    fn read_fence(&mut self, fence: &Fence, before: &str, diagnostics: &mut Diagnostics) {
        let mut fields = Fields::read(&fence.body, fence.line);
        let id = fence.id.clone();
        let mark = fence.attributes.first().map_or("", String::as_str);
        if fence.kind == "branch" {
            self.branches
                .extend(read_branch(fence, &mut fields, diagnostics));
            return;
        }
        if !["edited", "added", "answered", "tried"].contains(&mark) {
            return;
        }
        let Some(mine) = fields.one("mine", diagnostics) else {
            diagnostics.add(
                fence.line,
                Sentence::new(
                    format!("expected `mine: ..`: the block `#{id}` is marked as {mark}"),
                    format!("缺少 `mine: ..`：`#{id}` 标记为 {mark}"),
                ),
            );
            return;
        };
        let mut one = |key| {
            fields
                .one(key, diagnostics)
                .map_or(String::new(), |field| field.value)
        };
        match mark {
            "answered" => self.answers.push(SavedAnswer {
                id,
                answer: mine.value,
            }),
            "tried" => {
                let (hints, tries) = (one("hints"), one("tries"));
                let solved = one("solved") == "yes";
                let accepted = fields.one("accepted", diagnostics);
                let mut count = |text: &str| {
                    text.parse().unwrap_or_else(|_| {
                        diagnostics.add(
                            fence.line,
                            Sentence::new(
                                format!("expected a whole number of hints and tries, got `{text}`"),
                                format!("提示数和尝试数应为整数，这里是 `{text}`"),
                            ),
                        );
                        0
                    })
                };
                let (hints, tries) = (count(&hints), count(&tries));
                self.attempts.push(SavedAttempt {
                    id,
                    text: text_of(mine),
                    hints,
                    tries,
                    solved,
                    accepted: accepted.map(text_of).unwrap_or_default(),
                    last: None,
                });
            }
            _ => {
                let added_after = (mark == "added").then(|| before.to_owned());
                let printed = one("printed");
                let stopped = one("stopped") == "yes";
                self.cells.push(SavedCell {
                    id,
                    text: text_of(mine),
                    printed,
                    added_after,
                    stopped,
                });
            }
        }
    }
}

fn read_branch(
    fence: &Fence,
    fields: &mut Fields,
    diagnostics: &mut Diagnostics,
) -> Option<SavedBranch> {
    let name = fields.require("name", diagnostics)?.value;
    let from = match fields.one("from", diagnostics) {
        None => None,
        Some(field) => {
            let numbers = field
                .value
                .split_once(' ')
                .and_then(|(a, b)| Some((a.parse().ok()?, b.parse().ok()?)));
            let Some((branch, position)) = numbers else {
                diagnostics.add(
                    field.line,
                    Sentence::new(
                        format!("expected a branch and a position, got `{}`", field.value),
                        format!("这里应为分支和位置，却是 `{}`", field.value),
                    ),
                );
                return None;
            };
            Some(Fork { branch, position })
        }
    };
    let steps = fields
        .in_order(&["step", "more"])
        .into_iter()
        .map(|field| SavedStep {
            name: field.name.clone().unwrap_or_default(),
            continues: field.key == "more",
            script: text_of(field),
        });
    let steps = steps.collect();
    fields.reject_unknown(&fence.kind, "name, from, step or more", &[], diagnostics);
    Some(SavedBranch { name, from, steps })
}

fn text_of(field: Field) -> String {
    if field.value.is_empty() {
        String::new()
    } else {
        field.value + "\n"
    }
}
