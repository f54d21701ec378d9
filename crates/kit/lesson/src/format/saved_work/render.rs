//! Renders an export: the lesson as Markdown, with the learner's work inserted.

use super::{END, SavedAnswer, SavedAttempt, SavedCell, SavedWork};
use crate::lesson::{Answer, Block, Cell, Challenge, ChallengeKind, Lesson, Predict, Program};
use crate::player::{Fork, SavedBranch};
use crate::prose::{fence, to_markdown};

impl SavedWork {
    /// Renders the lesson with this work as Markdown.
    ///
    /// Work on blocks that the lesson no longer has goes at the end, so nothing is lost.
    #[must_use]
    pub fn to_markdown(&self, lesson: &Lesson) -> String {
        self.render(lesson, None, &[])
    }

    /// Like [`Self::to_markdown`], and names the course. The id of Lockstep's own site is empty.
    #[must_use]
    pub fn to_markdown_in_course(&self, lesson: &Lesson, course: &str) -> String {
        self.render(lesson, Some(course), &[])
    }

    /// Each of the `extras` follows the block with its index, or else the whole lesson.
    pub(super) fn render(
        &self,
        lesson: &Lesson,
        course: Option<&str>,
        extras: &[(Option<usize>, String)],
    ) -> String {
        let after = |block: Option<usize>| {
            let extras = extras.iter().filter(move |(place, _)| *place == block);
            extras.map(|(_, text)| text.clone())
        };
        let course = match course {
            Some("") => "\"\"",
            course => course.unwrap_or_default(),
        };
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
        for (index, block) in lesson.blocks.iter().enumerate() {
            parts.push(self.block(block));
            if let Some(id) = block.id() {
                parts.extend(self.added(id, language));
            }
            parts.extend(after(Some(index)));
        }
        parts.extend(self.orphaned(lesson, language));
        parts.extend(after(None));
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
            Block::Experiment(experiment) => {
                let (id, caption) = (&experiment.id, to_markdown(&experiment.caption));
                let text = format!("{}\n{}", caption.trim_end(), experiment.fields);
                match self.cell(id) {
                    Some(cell) => fence(&format!("experiment #{id} edited"), &cell.body()),
                    None => fence(
                        &format!("experiment #{id}"),
                        &recorded(&text, experiment.recorded.as_deref()),
                    ),
                }
            }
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
                    &to_markdown(&[callout.title.as_slice(), &callout.text].concat()),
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

/// Renders a field. Multi-line text is indented, so that no line can end the field. It round-trips, except for leading
/// blank lines and trailing whitespace.
pub(super) fn field(key: &str, text: &str) -> String {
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

fn recorded(text: &str, output: Option<&str>) -> String {
    match output {
        Some(output) if !output.is_empty() => format!("{text}---\n{output}\n"),
        Some(_) => format!("{text}---\n"),
        None => text.to_owned(),
    }
}
