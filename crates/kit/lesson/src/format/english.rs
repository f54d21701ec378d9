//! Parses `en.md`, which holds the behaviour and the English prose, into a [`Lesson`].

use std::collections::BTreeSet;

use super::challenge::challenge;
use super::digression;
use super::document::{
    Document, Fence, FrontMatterEntry, Item, KINDS, is_id, unknown_block, unquoted,
};
use super::experiment;
use super::fields::Fields;
use super::predict::predict;
use super::staging::without_staging;
use crate::diagnostic::{Diagnostic, Diagnostics};
use crate::experiment::{Design, Plan};
use crate::lesson::{
    Block, Callout, CalloutKind, Cell, Challenge, ChallengeKind, Figure, Lesson, Predict, Program,
    Source, StartingPoint, Test,
};
use crate::listing::Listing;
use crate::prose::anchors::anchors;
use crate::prose::{Prose, Target, links, plain};
use crate::{replacement, say};
use hashes::{FNV_START, fnv1a};

/// The attribute of a cell that shows its full output from the start.
const WHOLE: &str = "whole";

/// The attribute of a cell or challenge in which a command is meant to fail.
pub(crate) const EXPECT_ERROR: &str = "expect-error";

impl Lesson {
    /// Parses `en.md`. `file` is the name used in diagnostics.
    ///
    /// # Errors
    /// All diagnostics, not only the first, each with its line and what was expected.
    pub fn parse(text: &str, file: &str) -> Result<Self, Vec<Diagnostic>> {
        let mut diagnostics = Diagnostics::in_file(file);
        let document = Document::read(text, &mut diagnostics);
        Self::from_document(document, file, diagnostics)
    }

    /// Parses the file of a course's lesson that holds the cells, in either language. `file` ends with `<id>/<name>`.
    /// Its front matter needs only `world`: the id, the duration and the summary have defaults.
    ///
    /// # Errors
    /// As for [`Lesson::parse`].
    pub fn parse_in_course(text: &str, file: &str) -> Result<Self, Vec<Diagnostic>> {
        let mut diagnostics = Diagnostics::in_file(file).allowing_images(true);
        let mut document = Document::read(text, &mut diagnostics);
        document.default_id_and_summary(file);
        document.default_minutes();
        Self::from_document(document, file, diagnostics)
    }

    fn from_document(
        mut document: Document,
        file: &str,
        mut diagnostics: Diagnostics,
    ) -> Result<Self, Vec<Diagnostic>> {
        let lesson = Self::assemble(&mut document, file, &mut diagnostics);
        link_targets(&lesson.blocks, &document, &mut diagnostics);
        if diagnostics.is_empty() {
            Ok(lesson)
        } else {
            Err(diagnostics.into_vec())
        }
    }

    /// The lesson of a document, whose front matter it takes. A block with an error is incomplete.
    pub(super) fn assemble(
        document: &mut Document,
        file: &str,
        diagnostics: &mut Diagnostics,
    ) -> Self {
        super::notebook::take_own_keys(document, diagnostics);
        let id = document.require_front("id", diagnostics);
        if !id.value.is_empty() && !is_id(&id.value) {
            diagnostics.add(
                id.line,
                format!(
                    "`{}` is not a valid id: expected lower-case letters, digits and `-`",
                    id.value
                ),
            );
        }
        let world = document.require_front("world", diagnostics).value;
        let minutes = document.require_front("minutes", diagnostics);
        let minutes = match minutes.value.as_str() {
            // The missing value was already reported.
            "" => 0,
            text => number(text, "minutes", minutes.line, diagnostics),
        };
        let seed = document
            .take_front("seed")
            .map(|f| number(&f.value, "seed", f.line, diagnostics));
        let summary = document.require_front("summary", diagnostics).value;
        let mut list = |key| {
            document
                .take_front(key)
                .map_or(Vec::new(), |f| parse_list(&f.value, f.line, diagnostics))
        };
        let (needs, became) = (list("needs"), list("became"));
        let sources = document
            .take_front("sources")
            .map_or(Vec::new(), |front| sources(&front, diagnostics));
        let laboratory = document.take_front("laboratory");
        if let Some(front) = laboratory.as_ref().filter(|front| front.value != "yes") {
            diagnostics.add(front.line, "expected `laboratory: yes`, or no such line");
        }
        let learned = document
            .take_front("learned")
            .map_or(String::new(), |front| front.value);
        let subtitle = document
            .take_front("subtitle")
            .map_or(String::new(), |front| front.value);
        document.reject_unknown_front(
            "id, world, seed, minutes, needs, sources, became, laboratory, subtitle, learned or summary",
            diagnostics,
        );

        let mut blocks = Vec::new();
        for item in &document.items {
            blocks.push(block(item, &blocks, diagnostics));
        }
        digression::check_folds(&blocks, document, diagnostics);
        let mut lesson = Self {
            file: file.to_owned(),
            id: id.value,
            world,
            seed: seed.unwrap_or(1),
            minutes: minutes.try_into().unwrap_or(u32::MAX),
            needs,
            sources,
            became,
            laboratory: laboratory.is_some(),
            title: document.title.clone(),
            subtitle,
            summary,
            learned,
            blocks,
            version: String::new(),
        };
        lesson.version = fingerprint(&lesson);
        references(&lesson, document, diagnostics);
        replacement::check(&lesson, diagnostics);
        lesson
    }
}

fn block(item: &Item, earlier: &[Block], diagnostics: &mut Diagnostics) -> Block {
    let fence = match item {
        Item::Prose(prose, _) => return Block::Prose(prose.clone()),
        Item::Fence(fence) => &without_staging(fence, diagnostics),
    };
    let (id, line) = (fence.id.clone(), fence.line);
    let mut fields = Fields::read(&fence.body, line);
    let is_cell = !KINDS.contains(&fence.kind.as_str());
    let whole = fence.attributes.iter().any(|it| it == WHOLE);
    if is_cell {
        cell_attributes(fence, diagnostics);
    } else if !(["predict", digression::KIND].contains(&fence.kind.as_str())
        || fence.kind == "challenge" && fence.attributes == [EXPECT_ERROR])
    {
        no_attributes(fence, diagnostics);
    }
    match fence.kind.as_str() {
        "predict" => Block::Predict(predict(fence, fields, diagnostics)),
        "challenge" => Block::Challenge(challenge(fence, fields, earlier, diagnostics)),
        "program" => {
            let (text, verdict) = split_recorded(&fence.body);
            Block::Program(Program {
                id,
                line,
                text,
                verdict,
            })
        }
        experiment::KIND => Block::Experiment(experiment::experiment(fence, diagnostics)),
        "figure" => {
            let caption = fields.text("the caption", diagnostics);
            let draw = fields
                .require("draw", diagnostics)
                .map_or(String::new(), |field| field.value);
            fields.reject_unknown("figure", "draw", &[], diagnostics);
            Block::Figure(Figure {
                id,
                line,
                draw,
                caption,
            })
        }
        kind => match callout(kind) {
            Some(kind) => {
                let (title, text) = callout_text(fence, diagnostics);
                Block::Callout(Callout {
                    id,
                    line,
                    kind,
                    title,
                    text,
                })
            }
            None => {
                let (input, output) = split_recorded(&fence.body);
                Block::Cell(Cell {
                    id,
                    line,
                    language: kind.to_owned(),
                    input,
                    output,
                    whole,
                })
            }
        },
    }
}

/// Splits a cell or program at the line `---` into its source and its recorded output.
pub(super) fn split_recorded(body: &str) -> (String, Option<String>) {
    let mut at = 0;
    for line in body.split_inclusive('\n') {
        if line.trim_end() == "---" {
            let output = body[at + line.len()..].trim_end_matches('\n').to_owned();
            return (body[..at].to_owned(), Some(output));
        }
        at += line.len();
    }
    (body.to_owned(), None)
}

pub(super) fn callout(kind: &str) -> Option<CalloutKind> {
    CalloutKind::ALL
        .iter()
        .find(|(word, _)| *word == kind)
        .map(|(_, kind)| *kind)
}

/// A callout's title, if it is folded, and its body.
pub(super) fn callout_text(
    fence: &Fence,
    diagnostics: &mut Diagnostics,
) -> (Option<Prose>, Vec<Prose>) {
    let heading = digression::heading(fence, diagnostics);
    if fence.body.trim().is_empty() && heading.is_none() {
        diagnostics.add(fence.line, format!("the {} is empty", fence.kind));
    }
    let body = crate::prose::read(&fence.body, fence.line + 1, diagnostics);
    (heading, body)
}

fn cell_attributes(fence: &Fence, diagnostics: &mut Diagnostics) {
    let mut words = fence.attributes.iter();
    if let Some(word) = words.find(|word| ![WHOLE, EXPECT_ERROR].contains(&word.as_str())) {
        let message = format!(
            "expected `{WHOLE}`, `{EXPECT_ERROR}`, `show=`, `mark=`, `pace=`, `setup=`, `drag=`, `label=`, `handle=` or nothing after `{} #{}`, got `{word}`",
            fence.kind, fence.id
        );
        diagnostics.add(fence.line, message);
    }
}

pub(super) fn no_attributes(fence: &Fence, diagnostics: &mut Diagnostics) {
    if let Some(word) = fence.attributes.first() {
        let advice = if word.starts_with("fold=") {
            ": only a `note` can be folded"
        } else {
            ""
        };
        let message = format!(
            "expected nothing after `{} #{}`, got `{word}`{advice}",
            fence.kind, fence.id
        );
        diagnostics.add(fence.line, message);
    }
}

/// Parses an integer. On failure, reports it and returns 1 to avoid follow-on errors.
pub(super) fn number(text: &str, key: &str, line: usize, diagnostics: &mut Diagnostics) -> u64 {
    text.parse().unwrap_or_else(|_| {
        diagnostics.add(
            line,
            say!(
                "expected a whole number as `{key}`, got `{text}`",
                "`{key}` 应为整数，这里是 `{text}`"
            ),
        );
        1
    })
}

/// Parses `[a, b]`.
fn parse_list(text: &str, line: usize, diagnostics: &mut Diagnostics) -> Vec<String> {
    let Some(inside) = text.strip_circumfix('[', ']') else {
        diagnostics.add(line, format!("expected a list `[a, b]`, got `{text}`"));
        return Vec::new();
    };
    inside
        .split(',')
        .map(|word| unquoted(word).to_owned())
        .filter(|word| !word.is_empty())
        .collect()
}

/// Parses one `[Title](https://..), author and more` per line. An inline list in brackets has titles only.
fn sources(front: &FrontMatterEntry, diagnostics: &mut Diagnostics) -> Vec<Source> {
    let titles = match front.value.as_str() {
        "" => Vec::new(),
        value => parse_list(value, front.line, diagnostics),
    };
    let titles = titles.into_iter().map(|title| Source {
        title,
        address: String::new(),
        more: String::new(),
        line: front.line,
    });
    let items = front.items.iter().map(|(item, line)| {
        source(item, *line).unwrap_or_else(|| {
            let message =
                format!("expected `[Title](https://..), author` as a source, got `{item}`");
            diagnostics.add(*line, message);
            Source {
                title: item.clone(),
                address: String::new(),
                more: String::new(),
                line: *line,
            }
        })
    });
    titles.chain(items).collect()
}

fn source(item: &str, line: usize) -> Option<Source> {
    let (title, rest) = item.strip_prefix('[')?.split_once("](")?;
    // A URL may contain parentheses, so it ends at the `)` that precedes a comma or the end of the item.
    let end = rest.find("), ").unwrap_or(rest.len().checked_sub(1)?);
    let (address, more) = (&rest[..end], rest[end..].strip_prefix(')')?);
    let is_address = address.starts_with("https://") && !address.contains(char::is_whitespace);
    (!title.is_empty() && is_address).then(|| Source {
        title: title.to_owned(),
        address: address.to_owned(),
        more: more.trim_start_matches(',').trim().to_owned(),
        line,
    })
}

/// Checks that referenced cells and blocks exist.
fn references(lesson: &Lesson, document: &Document, diagnostics: &mut Diagnostics) {
    let mut cell = |id: &str, line: usize| {
        if !lesson.cells().any(|cell| cell.id == id) {
            diagnostics.add(line, say!("there is no cell `#{id}`", "没有单元格 `#{id}`"));
        }
    };
    for block in &lesson.blocks {
        match block {
            Block::Predict(Predict {
                at: Some(id), line, ..
            }) => cell(id, *line),
            Block::Challenge(Challenge {
                from: StartingPoint::Cell(id),
                line,
                ..
            }) => cell(id, *line),
            _ => {}
        }
    }
    for experiment in lesson.experiments() {
        if let Ok(design) = Design::parse(&experiment.fields)
            && let Err(message) = Plan::new(lesson, design)
        {
            diagnostics.add(experiment.line_of("from", 0), message);
        }
    }
    // The closing section shows code for the real system, which may share its language with the cells.
    let mut in_production = false;
    for item in &document.items {
        if let Item::Prose(Prose::Heading { level: 2, text, .. }, _) = item {
            in_production = ["In production", "生产实践"].contains(&plain(text).as_str());
        }
        if let Item::Prose(Prose::Code { language, .. }, line) = item
            && !in_production
            && lesson.cells().any(|cell| cell.language == *language)
        {
            diagnostics.add(
                *line,
                say!(
                    "a `{language}` fence without an id doesn't run: expected `{language} #name`",
                    "没有 ID 的 `{language}` 代码块不会运行：应为 `{language} #名称`"
                ),
            );
        }
    }
    one_language(lesson, diagnostics);
}

/// Any unknown fence kind parses as a cell, but a lesson has one world with one language, so a minority language is a
/// typo.
fn one_language(lesson: &Lesson, diagnostics: &mut Diagnostics) {
    let languages: Vec<&str> = lesson.cells().map(|cell| cell.language.as_str()).collect();
    let uses = |language: &str| languages.iter().filter(|other| **other == language).count();
    // Most languages are named after their world. On a tie, take the first.
    let rank = |language: &str| (language == lesson.world, uses(language));
    let usual = languages.iter().rev().max_by_key(|language| rank(language));
    for cell in lesson.cells() {
        if let Some(usual) = usual.filter(|usual| **usual != cell.language) {
            diagnostics.add(cell.line, unknown_block(&cell.language, usual));
        }
    }
}

/// Checks that links within the lesson have a target.
pub(super) fn link_targets(blocks: &[Block], document: &Document, diagnostics: &mut Diagnostics) {
    let sections = anchors(blocks).enumerate();
    let sections = sections.flat_map(|(at, id)| [id.clone(), format!("section-{}", at + 1)]);
    let ids = blocks
        .iter()
        .filter_map(|it| it.id().or(Listing::of(it).map(|it| it.id)));
    let known: BTreeSet<String> = ids.map(str::to_owned).chain(sections).collect();
    for (block, item) in blocks.iter().zip(&document.items) {
        let line = item.line();
        for target in block.prose().into_iter().flat_map(links) {
            if let Target::Here(id) = target
                && !known.contains(id)
            {
                diagnostics.add(
                    line,
                    say!(
                        "a link goes to `#{id}`, and there is no such block or section",
                        "链接指向 `#{id}`，但没有这个块或小节"
                    ),
                );
            }
        }
    }
}

/// FNV-1a over everything a learner's work depends on.
fn fingerprint(lesson: &Lesson) -> String {
    let mut hash = FNV_START;
    let mut add = |text: &str| hash = fnv1a(hash, text.bytes().chain([0]));
    add(&lesson.world);
    add(&lesson.seed.to_string());
    for block in &lesson.blocks {
        match block {
            Block::Cell(cell) => [&cell.id, &cell.language, &cell.input].map(|text| add(text)),
            Block::Program(program) => ["program", &program.id, &program.text].map(&mut add),
            Block::Predict(predict) => ["predict", &predict.id, ""].map(&mut add),
            Block::Challenge(Challenge {
                id,
                work: ChallengeKind::Program { start, .. },
                ..
            }) => ["work", id, start].map(&mut add),
            Block::Challenge(challenge) => ["challenge", &challenge.id, ""].map(&mut add),
            // A learner's version of an experiment is complete in itself.
            Block::Prose(_) | Block::Experiment(_) | Block::Figure(_) | Block::Callout(_) => {
                continue;
            }
        };
        // A saved verdict has a finding for each condition.
        if let Block::Challenge(challenge) = block {
            for condition in &challenge.conditions {
                add(&condition_text(&condition.test));
            }
        }
    }
    format!("{hash:016x}")
}

/// A condition as text, without its line number.
fn condition_text(test: &Test) -> String {
    match test {
        Test::Probe(probe) => format!("{} {:?}", probe.command, probe.prints),
        Test::Expect(it) => format!(
            "{:?} {} {:?} {}",
            it.when, it.metric, it.comparison, it.goal
        ),
        Test::Allow(verbs) => format!("allow {:?}", verbs.names),
        Test::Forbid(verbs) => format!("forbid {:?}", verbs.names),
        Test::Trace(_) | Test::Never(_) => format!("{test:?}"),
    }
}
