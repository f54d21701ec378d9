//! `zh.md`: translated prose for the block ids of `en.md`, with nothing executable.

use super::challenge::{ChallengeProse, challenge_prose};
use super::digression;
use super::document::{Document, Fence, Item};
use super::english::{callout, callout_text, link_targets, no_attributes};
use super::experiment;
use super::fields::Fields;
use super::predict::{PredictProse, predict_prose};
use crate::diagnostic::{Diagnostic, Diagnostics};
use crate::lesson::{Answer, Block, Challenge, Choice, Condition, Lesson};
use crate::listing::Listing;
use crate::prose::Prose;

/// A lesson's prose in another language. [`Lesson::translated`] turns it into a lesson.
#[derive(Debug)]
pub struct Translation {
    file: String,
    document: Document,
    is_in_course: bool,
}

impl Translation {
    /// Parses `zh.md`. [`Lesson::translated`] checks that it matches its lesson.
    ///
    /// # Errors
    /// All diagnostics, with line numbers.
    pub fn parse(text: &str, file: &str) -> Result<Self, Vec<Diagnostic>> {
        Self::read(text, file, false)
    }

    /// Parses the `zh.md` of a course, whose id and summary have defaults as in [`Lesson::parse_in_course`].
    ///
    /// # Errors
    /// All diagnostics, with line numbers.
    pub fn parse_in_course(text: &str, file: &str) -> Result<Self, Vec<Diagnostic>> {
        let mut translation = Self::read(text, file, true)?;
        translation.document.default_id_and_summary(file);
        Ok(translation)
    }

    fn read(text: &str, file: &str, is_in_course: bool) -> Result<Self, Vec<Diagnostic>> {
        let mut diagnostics = Diagnostics::in_file(file).allowing_images(is_in_course);
        let document = Document::read(text, &mut diagnostics);
        if diagnostics.is_empty() {
            Ok(Self {
                file: file.to_owned(),
                document,
                is_in_course,
            })
        } else {
            Err(diagnostics.into_vec())
        }
    }
}

impl Lesson {
    /// This lesson with the prose of a translation, which must have the same headings and blocks in the same order.
    ///
    /// # Errors
    /// Every mismatch between the two, with its line in the translation.
    pub fn translated(&self, translation: Translation) -> Result<Lesson, Vec<Diagnostic>> {
        let Translation {
            file,
            mut document,
            is_in_course,
        } = translation;
        let mut diagnostics = Diagnostics::in_file(&file).allowing_images(is_in_course);
        super::notebook::take_own_keys(&mut document, &mut diagnostics);
        let id = document.require_front("id", &mut diagnostics);
        if id.value != self.id && !id.value.is_empty() {
            diagnostics.add(
                id.line,
                format!(
                    "expected the id of {}, `{}`; got `{}`",
                    self.file, self.id, id.value
                ),
            );
        }
        let summary = document.require_front("summary", &mut diagnostics).value;
        let subtitle = match self.subtitle.is_empty() {
            true => String::new(),
            false => document.require_front("subtitle", &mut diagnostics).value,
        };
        let learned = match self.learned.is_empty() {
            true => String::new(),
            false => document.require_front("learned", &mut diagnostics).value,
        };
        document.reject_unknown_front(
            "id, subtitle, summary or learned: everything else belongs in en.md",
            &mut diagnostics,
        );

        let pairing = Pairing {
            lesson: self,
            diagnostics: &mut diagnostics,
        };
        let blocks = pairing.blocks(&document);
        if diagnostics.is_empty() {
            link_targets(&blocks, &document, &mut diagnostics);
            digression::check_folds(&blocks, &document, &mut diagnostics);
        }
        if !diagnostics.is_empty() {
            return Err(diagnostics.into_vec());
        }
        Ok(Lesson {
            title: document.title,
            summary,
            subtitle,
            learned,
            blocks,
            ..self.clone()
        })
    }
}

struct Pairing<'a> {
    lesson: &'a Lesson,
    diagnostics: &'a mut Diagnostics,
}

impl Pairing<'_> {
    fn blocks(mut self, document: &Document) -> Vec<Block> {
        self.same_ids(document);
        self.same_sections(document);
        self.same_listings(document);
        let mut blocks = Vec::new();
        let mut anchors = crate::prose::anchors::anchors(&self.lesson.blocks);
        for item in &document.items {
            match item {
                Item::Prose(Prose::Heading { level, id, text }, _) => {
                    blocks.push(Block::Prose(Prose::Heading {
                        level: *level,
                        id: anchors.next().unwrap_or(id).clone(),
                        text: text.clone(),
                    }));
                }
                Item::Prose(prose, _) => blocks.push(Block::Prose(prose.clone())),
                Item::Fence(fence) => {
                    if let Some(block) = self.lesson.block(&fence.id) {
                        blocks.push(self.block(block, fence));
                    }
                }
            }
        }
        blocks
    }

    fn same_ids(&mut self, document: &Document) {
        let ours: Vec<&str> = document.fences().map(|fence| fence.id.as_str()).collect();
        let theirs: Vec<&str> = self.lesson.blocks.iter().filter_map(Block::id).collect();
        for fence in document
            .fences()
            .filter(|fence| !theirs.contains(&fence.id.as_str()))
        {
            let message = format!("`#{}` is not in {}", fence.id, self.lesson.file);
            self.diagnostics.add(fence.line, message);
        }
        for id in theirs.iter().filter(|id| !ours.contains(id)) {
            let message = format!("`#{id}` of {} is missing here", self.lesson.file);
            self.diagnostics.add(document.lines, message);
        }
        let theirs_here: Vec<&str> = theirs.into_iter().filter(|id| ours.contains(id)).collect();
        let known = document
            .fences()
            .filter(|fence| theirs_here.contains(&fence.id.as_str()));
        if let Some((fence, expected)) =
            known.zip(&theirs_here).find(|(fence, id)| fence.id != **id)
        {
            let message = format!(
                "expected the order of {}: `#{expected}` here, not `#{}`",
                self.lesson.file, fence.id
            );
            self.diagnostics.add(fence.line, message);
        }
    }

    /// Checks that the headings match, so that a section has the same anchor in both languages.
    fn same_sections(&mut self, document: &Document) {
        let ours = document.items.iter().filter_map(|item| match item {
            Item::Prose(Prose::Heading { level, .. }, line) => Some((*level, *line)),
            _ => None,
        });
        let ours: Vec<(u8, usize)> = ours.collect();
        let theirs = self.lesson.blocks.iter().filter_map(|block| match block {
            Block::Prose(Prose::Heading { level, .. }) => Some(*level),
            _ => None,
        });
        let theirs: Vec<u8> = theirs.collect();
        let differs = ours
            .iter()
            .zip(&theirs)
            .find(|((level, _), theirs)| level != *theirs);
        if let Some(((level, line), theirs)) = differs {
            let message = format!(
                "{} has a heading of level {theirs} here, not of level {level}",
                self.lesson.file
            );
            self.diagnostics.add(*line, message);
        } else if ours.len() != theirs.len() {
            let message = format!(
                "expected the {} headings of {}, got {}",
                theirs.len(),
                self.lesson.file,
                ours.len()
            );
            self.diagnostics.add(
                ours.last().map_or(document.lines, |(_, line)| *line),
                message,
            );
        }
    }

    /// Checks that the listings differ only in their comments, since a panel finds its line by the code.
    fn same_listings(&mut self, document: &Document) {
        let mut theirs: Vec<Listing> = Listing::all(self.lesson).collect();
        let file = &self.lesson.file;
        for item in &document.items {
            let Item::Prose(prose, line) = item else {
                continue;
            };
            let Some(ours) = Listing::of_prose(prose) else {
                continue;
            };
            let at = theirs.iter().position(|listing| listing.id == ours.id);
            match at.map(|at| theirs.remove(at)) {
                Some(original) if original.statements().eq(ours.statements()) => {}
                Some(_) => self.diagnostics.add(*line, format!("the code of `#{}` differs from that in {file}: translate only its comments", ours.id)),
                None => self.diagnostics.add(*line, format!("`#{}` is not in {file}", ours.id)),
            }
        }
        for missing in theirs {
            self.diagnostics.add(
                document.lines,
                format!("`#{}` of {file} is missing here", missing.id),
            );
        }
    }

    /// Returns `block` with the translated prose from `fence`.
    fn block(&mut self, block: &Block, fence: &Fence) -> Block {
        let mut block = block.clone();
        let mut fields = Fields::read(&fence.body, fence.line);
        if fence.kind != digression::KIND {
            no_attributes(fence, self.diagnostics);
        }
        match &mut block {
            Block::Prose(_) => unreachable!("prose has no id"),
            Block::Cell(cell) => self.empty(fence, &cell.language),
            Block::Program(_) => self.empty(fence, "program"),
            Block::Predict(predict) => {
                self.kind(fence, "predict");
                let PredictProse {
                    question,
                    choices,
                    unit,
                    why,
                } = predict_prose(&mut fields, self.diagnostics);
                predict.question = question;
                predict.why = why;
                match &mut predict.answer {
                    Answer::Choice {
                        choices: theirs, ..
                    } => self.choices(fence, theirs, choices),
                    Answer::Number { unit: theirs, .. } if !unit.is_empty() => *theirs = unit,
                    _ => {}
                }
                let behaviour = ["answer", "tolerance", "probe", "prints", "at", "look"];
                fields.reject_unknown(
                    "predict",
                    "choice, feedback, unit or why",
                    &behaviour,
                    self.diagnostics,
                );
            }
            Block::Challenge(challenge) => {
                self.kind(fence, "challenge");
                let ChallengeProse {
                    goal,
                    given,
                    hints,
                    why,
                } = challenge_prose(&mut fields, self.diagnostics);
                self.misses(fence, challenge, &mut fields);
                if given.is_empty() != challenge.given.is_empty() {
                    let message = format!(
                        "`given:` must be in both this file and {}, or in neither",
                        self.lesson.file
                    );
                    self.diagnostics.add(fence.line, message);
                }
                challenge.given = given;
                if hints.len() != challenge.hints.len() {
                    let message = format!(
                        "expected {} hints as in {}, got {}",
                        challenge.hints.len(),
                        self.lesson.file,
                        hints.len()
                    );
                    self.diagnostics.add(fence.line, message);
                }
                (challenge.goal, challenge.hints, challenge.why) = (goal, hints, why);
                let behaviour = [
                    "from",
                    "limit",
                    "allow",
                    "forbid",
                    "probe",
                    "prints",
                    "trace",
                    "never",
                    "over",
                    "holds",
                    "program",
                    "solution",
                    "expect",
                    "ever",
                    "always",
                    "then",
                    "accepts",
                    "rejects",
                    "exercise",
                    "continues",
                    "replaces",
                ];
                fields.reject_unknown(
                    "challenge",
                    "given, miss, hint or why",
                    &behaviour,
                    self.diagnostics,
                );
            }
            Block::Experiment(theirs) => {
                self.kind(fence, experiment::KIND);
                theirs.caption = fields.text("the caption", self.diagnostics);
                fields.reject_unknown(
                    experiment::KIND,
                    "nothing but the caption",
                    &experiment::KEYS,
                    self.diagnostics,
                );
            }
            Block::Figure(figure) => {
                self.kind(fence, "figure");
                figure.caption = fields.text("the caption", self.diagnostics);
                fields.reject_unknown(
                    "figure",
                    "nothing but the caption",
                    &["draw"],
                    self.diagnostics,
                );
            }
            Block::Callout(theirs) => {
                if callout(&fence.kind) != Some(theirs.kind) {
                    let message = format!(
                        "`#{}` is another kind of block in {}",
                        fence.id, self.lesson.file
                    );
                    self.diagnostics.add(fence.line, message);
                }
                let is_folded = theirs.title.is_some();
                (theirs.title, theirs.text) = callout_text(fence, self.diagnostics);
                if theirs.title.is_some() != is_folded {
                    let message = format!(
                        "`#{}` needs `fold=\"A title\"` both here and in {}, or in neither",
                        fence.id, self.lesson.file
                    );
                    self.diagnostics.add(fence.line, message);
                }
            }
        }
        block
    }

    /// Translates the `miss:` hints of the conditions, in order.
    fn misses(&mut self, fence: &Fence, challenge: &mut Challenge, fields: &mut Fields) {
        let ours = fields.unnamed("miss", self.diagnostics);
        let has_feedback = |condition: &&mut Condition| !condition.miss.is_empty();
        let theirs: Vec<_> = challenge
            .conditions
            .iter_mut()
            .filter(has_feedback)
            .collect();
        if ours.len() != theirs.len() {
            let message = format!(
                "expected {} `miss:` as in {}, got {}",
                theirs.len(),
                self.lesson.file,
                ours.len()
            );
            self.diagnostics.add(fence.line, message);
        }
        for (condition, field) in theirs.into_iter().zip(&ours) {
            condition.miss = field.prose(self.diagnostics);
        }
    }

    fn choices(&mut self, fence: &Fence, theirs: &mut Vec<Choice>, ours: Vec<Choice>) {
        let names = |choices: &[Choice]| {
            choices
                .iter()
                .map(|choice| choice.id.clone())
                .collect::<Vec<_>>()
                .join(", ")
        };
        if names(theirs) != names(&ours) {
            let message = format!(
                "expected the choices of {}: {}; got {}",
                self.lesson.file,
                names(theirs),
                names(&ours)
            );
            self.diagnostics.add(fence.line, message);
        }
        for (theirs, ours) in theirs.iter().zip(&ours) {
            if theirs.feedback.is_empty() != ours.feedback.is_empty() {
                let which = if ours.feedback.is_empty() {
                    "is missing"
                } else {
                    "is new"
                };
                let message = format!(
                    "the feedback of `{}` {which} here, compared with {}",
                    ours.id, self.lesson.file
                );
                self.diagnostics.add(fence.line, message);
            }
        }
        *theirs = ours;
    }

    fn kind(&mut self, fence: &Fence, expected: &str) {
        if fence.kind != expected {
            let message = format!(
                "`#{}` is a `{expected}` in {}, not a `{}`",
                fence.id, self.lesson.file, fence.kind
            );
            self.diagnostics.add(fence.line, message);
        }
    }

    fn empty(&mut self, fence: &Fence, kind: &str) {
        self.kind(fence, kind);
        if !fence.body.trim().is_empty() {
            let message = format!(
                "expected an empty block: what `#{}` does belongs in en.md only",
                fence.id
            );
            self.diagnostics.add(fence.line, message);
        }
    }
}
