//! A learner's work on a lesson, as readable Markdown that can be imported again.
//!
//! The file is the lesson in the learner's language, with their input inserted:
//!
//! ````md
//! ```counter #first edited
//! mine:
//!   add 4
//! printed:
//!   now 4
//! ```
//!
//! ```predict #p1 answered
//! What does halving an odd number do?
//! mine: refused
//! ```
//! ````
//!
//! Importing reads the marked blocks (`edited`, `added`, `answered`, `tried`) and the branches at the end; the rest is
//! for human readers. The last line is an end marker, so that a truncated file does not silently lose work. The front
//! matter holds the lesson's version, so the page can detect that the lesson has changed.

use serde::{Deserialize, Serialize};

use super::document::{Document, Fence};
use super::fields::{Field, Fields};
use crate::diagnostic::{Diagnostic, Diagnostics};
use crate::lesson::{Answer, Block, Cell, Challenge, ChallengeKind, Lesson, Predict, Program};
use crate::player::{Fork, SavedBranch, SavedStep};
use crate::prose::{fence, to_markdown};
use crate::text::{normalize, trim_invisible};
use crate::{Refusal, Sentence, Verdict, World};

/// The end marker: the last line of a file.
const END: &str = "<!-- end of the notebook -->";

/// A learner's work on a lesson.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Notebook {
    /// The lesson's id.
    pub lesson: String,
    /// The lesson's version when the work was done.
    pub version: String,
    /// Edited cells and programs, and cells that the learner added, in order.
    pub cells: Vec<SavedCell>,
    /// Answers to predictions.
    pub answers: Vec<SavedAnswer>,
    /// Work on challenges.
    pub attempts: Vec<SavedAttempt>,
    /// The branches of the run, if it differs from the lesson's script; see [`crate::Player::restore`].
    pub branches: Vec<SavedBranch>,
    /// The index of the current branch.
    pub branch: usize,
    /// The position on that branch.
    pub position: usize,
    /// The lesson cells that the learner has ever run to the end. Rewinding does not reset this progress.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub reached: Vec<String>,
}

/// A cell with the learner's text.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SavedCell {
    /// Its id.
    pub id: String,
    /// The learner's text, ending in a line break unless it is empty.
    pub text: String,
    /// Its last output, only for readers of the file.
    pub printed: String,
    /// For an added cell: the id of the lesson block that it follows, or empty at the start of the lesson.
    pub added_after: Option<String>,
    /// Whether its last run was stopped before its end.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub stopped: bool,
}

/// An answer to a prediction.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SavedAnswer {
    /// The id of the prediction.
    pub id: String,
    /// A choice's id, a number, or the name of a stage element; see [`Predict::grade`].
    pub answer: String,
}

/// Work on a challenge.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SavedAttempt {
    /// The id of the challenge.
    pub id: String,
    /// The current commands or program, ending in a line break unless empty.
    pub text: String,
    /// How many hints were shown.
    pub hints: usize,
    /// The number of submissions.
    pub tries: usize,
    /// Whether it was ever solved.
    pub solved: bool,
    /// The latest answer that solved it, which a grader replays: `text` may have been edited since. It ends in a line break.
    /// Empty if there is none, and in work from earlier releases. For a guide's exercise, it is the run since the setup.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub accepted: String,
    /// The outcome of the last submission. Stored in the browser but not in files, since the text can be submitted
    /// again.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub last: Option<SavedSubmission>,
}

impl SavedAttempt {
    /// In an exercise's accepted answer, the comment line before each command that the playground's clock ran.
    pub const CLOCK_MARK: &str = "# clock\n";
}

/// The outcome of one submission.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SavedSubmission {
    /// How many commands were used.
    pub commands: usize,
    /// The output of each, or why it was refused.
    pub printed: Vec<Result<Sentence, Refusal>>,
    /// The verdict, with findings in the order of the challenge's conditions.
    pub verdict: Option<Verdict>,
}

/// How saved work relates to a lesson.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Compatibility {
    /// It belongs to the current version of this lesson.
    Same,
    /// It belongs to an earlier or later version of this lesson.
    Updated,
    /// It belongs to another lesson.
    Other,
}

impl Notebook {
    /// The end of a command whose file did not fit in the browser's storage; see [`World::with_unsaved_file`].
    pub const NOT_SAVED: &str = " --not-saved";

    /// The names of the imported tables and scripts whose data this work lacks.
    #[must_use]
    pub fn unsaved_files(&self) -> Vec<&str> {
        let steps = self.branches.iter().flat_map(|branch| &branch.steps);
        let mut names = Vec::new();
        for line in steps.flat_map(|step| step.script.lines()) {
            // Earlier releases saved a bare `import <table>`.
            let bare = || {
                Some(line).filter(|it| it.starts_with("import ") && it.split(' ').nth(2).is_none())
            };
            let command = line.strip_suffix(Self::NOT_SAVED).or_else(bare);
            if let Some(name) = command.and_then(|it| it.split(' ').nth(1))
                && !names.contains(&name)
            {
                names.push(name);
            }
        }
        names
    }

    /// The course that a notebook file names in its front matter. Files of earlier releases name none.
    #[must_use]
    pub fn course_of(text: &str) -> Option<String> {
        let mut document = Document::read_blocks(&normalize(text), &mut Diagnostics::in_file(""));
        Some(document.take_front("course")?.value)
    }

    /// How this work relates to `lesson`.
    #[must_use]
    pub fn fit(&self, lesson: &Lesson) -> Compatibility {
        match (self.lesson == lesson.id, self.version == lesson.version) {
            (false, _) => Compatibility::Other,
            (true, true) => Compatibility::Same,
            (true, false) => Compatibility::Updated,
        }
    }

    /// The initial world of the saved run, given the lesson's seed.
    #[must_use]
    pub fn start<W: World>(&self, seed: u64) -> W {
        let steps = self.branches.iter().take(1).flat_map(|main| &main.steps);
        let mut first = steps.filter_map(|step| {
            let at = W::commands(&step.script).into_iter().next()?;
            Some(&step.script[at])
        });
        W::stored(seed, first.next().unwrap_or_default())
    }

    /// Whether it holds any text, answer, attempt or run.
    #[must_use]
    pub fn has_work(&self) -> bool {
        let blocks = self.cells.len() + self.answers.len() + self.attempts.len();
        blocks > 0 || !self.branches.is_empty()
    }

    /// Whether both hold the same work, ignoring the position, the progress and the last outputs.
    #[must_use]
    pub fn is_same_work(&self, other: &Self) -> bool {
        let work = |notebook: &Self| {
            let mut work = notebook.clone();
            (work.branch, work.position) = (0, 0);
            work.reached.clear();
            work.cells.iter_mut().for_each(|cell| cell.printed.clear());
            work
        };
        work(self) == work(other)
    }

    /// Renders the lesson with this work as Markdown.
    ///
    /// Work on blocks that the lesson no longer has goes at the end, so nothing is lost.
    #[must_use]
    pub fn to_markdown(&self, lesson: &Lesson) -> String {
        self.render(lesson, "")
    }

    /// Like [`Self::to_markdown`], and names the course. The id of Lockstep's own site is empty.
    #[must_use]
    pub fn to_markdown_in_course(&self, lesson: &Lesson, course: &str) -> String {
        self.render(lesson, if course.is_empty() { "\"\"" } else { course })
    }

    fn render(&self, lesson: &Lesson, course: &str) -> String {
        let front = [
            ("course", course.to_owned()),
            ("lesson", self.lesson.clone()),
            ("version", self.version.clone()),
            ("branch", self.branch.to_string()),
            ("position", self.position.to_string()),
            ("reached", self.reached.join(" ")),
        ];
        let front: String = front
            .iter()
            .filter(|(_, value)| !value.is_empty())
            .map(|(key, value)| format!("{key}: {value}\n"))
            .collect();
        let mut parts = vec![format!("---\n{front}---\n# {}", lesson.title)];
        let language = lesson
            .cells()
            .next()
            .map_or(lesson.world.as_str(), |cell| &cell.language);
        parts.extend(self.added("", language));
        for block in &lesson.blocks {
            parts.push(self.block(block));
            if let Some(id) = block.id() {
                parts.extend(self.added(id, language));
            }
        }
        parts.extend(self.orphaned(lesson, language));
        for (i, branch) in self.branches.iter().enumerate() {
            parts.push(fence(&format!("branch #branch-{i}"), &branch_body(branch)));
        }
        parts.push(END.to_owned());
        parts.join("\n\n") + "\n"
    }

    fn block(&self, block: &Block) -> String {
        match block {
            Block::Prose(prose) => prose.to_string(),
            Block::Cell(Cell {
                id,
                language,
                input,
                output,
                ..
            }) => match self.cell(id) {
                Some(cell) => fence(&format!("{language} #{id} edited"), &cell.body()),
                None => fence(
                    &format!("{language} #{id}"),
                    &recorded(input, output.as_deref()),
                ),
            },
            Block::Program(Program {
                id, text, verdict, ..
            }) => match self.cell(id) {
                Some(cell) => fence(&format!("program #{id} edited"), &cell.body()),
                None => fence(
                    &format!("program #{id}"),
                    &recorded(text, verdict.as_deref()),
                ),
            },
            Block::Predict(predict) => {
                let answer = self.answers.iter().find(|answer| answer.id == predict.id);
                let mark = if answer.is_some() { " answered" } else { "" };
                fence(
                    &format!("predict #{}{mark}", predict.id),
                    &predict_body(predict, answer),
                )
            }
            Block::Challenge(challenge) => {
                let attempt = self
                    .attempts
                    .iter()
                    .find(|attempt| attempt.id == challenge.id);
                let mark = if attempt.is_some() { " tried" } else { "" };
                fence(
                    &format!("challenge #{}{mark}", challenge.id),
                    &challenge_body(challenge, attempt),
                )
            }
            Block::Figure(figure) => fence(
                &format!("figure #{}", figure.id),
                &to_markdown(&figure.caption),
            ),
            Block::Callout(callout) => {
                let mut words = crate::CalloutKind::ALL.iter();
                let (word, _) = words
                    .find(|(_, kind)| *kind == callout.kind)
                    .expect("every kind has a word");
                fence(
                    &format!("{word} #{}", callout.id),
                    &to_markdown(&callout.text),
                )
            }
        }
    }

    /// The learner's edit of a lesson block.
    fn cell(&self, id: &str) -> Option<&SavedCell> {
        self.cells
            .iter()
            .find(|cell| cell.id == id && cell.added_after.is_none())
    }

    fn added(&self, after: &str, language: &str) -> Vec<String> {
        let own = self
            .cells
            .iter()
            .filter(|cell| cell.added_after.as_deref() == Some(after));
        own.map(|cell| fence(&format!("{language} #{} added", cell.id), &cell.body()))
            .collect()
    }

    /// Renders work on blocks that the lesson no longer has.
    fn orphaned(&self, lesson: &Lesson, language: &str) -> Vec<String> {
        let gone = |id: &str| !id.is_empty() && lesson.block(id).is_none();
        let mut parts = Vec::new();
        for cell in &self.cells {
            match &cell.added_after {
                None if gone(&cell.id) => parts.push(fence(
                    &format!("{language} #{} edited", cell.id),
                    &cell.body(),
                )),
                Some(after) if gone(after) => {
                    parts.push(fence(
                        &format!("{language} #{} added", cell.id),
                        &cell.body(),
                    ));
                }
                _ => {}
            }
        }
        for answer in self.answers.iter().filter(|answer| gone(&answer.id)) {
            parts.push(fence(
                &format!("predict #{} answered", answer.id),
                &field("mine", &answer.answer),
            ));
        }
        for attempt in self.attempts.iter().filter(|attempt| gone(&attempt.id)) {
            parts.push(fence(
                &format!("challenge #{} tried", attempt.id),
                &attempt.body(),
            ));
        }
        parts
    }

    /// Parses a notebook file. Skips everything that is not the learner's work.
    ///
    /// # Errors
    /// All diagnostics, with line numbers: the file is not a notebook, a marked block is invalid, or the file is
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
        let mut notebook = Self {
            lesson,
            version,
            branch,
            position,
            reached,
            ..Self::default()
        };
        let mut before = String::new();
        for fence in document.fences() {
            notebook.read_fence(fence, &before, &mut diagnostics);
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
            Ok(notebook)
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

impl SavedCell {
    fn body(&self) -> String {
        let mut body = field("mine", &self.text);
        if !self.printed.is_empty() {
            body += &field("printed", &self.printed);
        }
        if self.stopped {
            body += &field("stopped", "yes");
        }
        body
    }
}

impl SavedAttempt {
    fn body(&self) -> String {
        let solved = if self.solved { "yes" } else { "no" };
        let mine = field("mine", &self.text);
        let accepted = match self.accepted.is_empty() {
            true => String::new(),
            false => field("accepted", &self.accepted),
        };
        format!(
            "{mine}hints: {}\ntries: {}\nsolved: {solved}\n{accepted}",
            self.hints, self.tries
        )
    }
}

fn predict_body(predict: &Predict, answer: Option<&SavedAnswer>) -> String {
    let mut body = to_markdown(&predict.question) + "\n";
    if let Answer::Choice { choices, .. } = &predict.answer {
        body.push('\n');
        for choice in choices {
            body.push_str(&format!(
                "- `{}` {}\n",
                choice.id,
                crate::prose::plain_all(&choice.text).replace('\n', " ")
            ));
        }
    }
    if let Some(answer) = answer {
        body.push_str(&field("mine", &answer.answer));
        body.push_str(&field("why", &to_markdown(&predict.why)));
    }
    body
}

fn challenge_body(challenge: &Challenge, attempt: Option<&SavedAttempt>) -> String {
    let mut body = to_markdown(&challenge.goal) + "\n";
    match (attempt, &challenge.work) {
        (Some(attempt), _) => body.push_str(&attempt.body()),
        (None, ChallengeKind::Program { start, .. }) => body.push_str(&field("program", start)),
        (None, ChallengeKind::Commands { .. }) => {}
    }
    body
}

fn branch_body(branch: &SavedBranch) -> String {
    let mut body = field("name", &branch.name);
    if let Some(Fork { branch, position }) = branch.from {
        body.push_str(&format!("from: {branch} {position}\n"));
    }
    for step in &branch.steps {
        let key = if step.continues { "more" } else { "step" };
        let key = if step.name.is_empty() {
            key.to_owned()
        } else {
            format!("{key} {}", step.name)
        };
        body.push_str(&field(&key, &step.script));
    }
    body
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

/// Renders a field. Multi-line text is indented, so that no line can end the field. It round-trips, except for leading
/// blank lines and trailing whitespace.
fn field(key: &str, text: &str) -> String {
    let text = text.trim_end();
    if text.is_empty() {
        return format!("{key}:\n");
    }
    if !text.contains('\n') && !text.starts_with(char::is_whitespace) {
        return format!("{key}: {text}\n");
    }
    let line = |line: &str| {
        if line.is_empty() {
            "\n".to_owned()
        } else {
            format!("  {line}\n")
        }
    };
    format!("{key}:\n{}", text.lines().map(line).collect::<String>())
}

fn text_of(field: Field) -> String {
    if field.value.is_empty() {
        String::new()
    } else {
        field.value + "\n"
    }
}

fn recorded(text: &str, output: Option<&str>) -> String {
    match output {
        Some(output) if !output.is_empty() => format!("{text}---\n{output}\n"),
        Some(_) => format!("{text}---\n"),
        None => text.to_owned(),
    }
}
