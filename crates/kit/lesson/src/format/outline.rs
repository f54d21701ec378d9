//! A lesson's file as the pieces of text that an editor moves and replaces.

use std::fmt::{self, Display};

use super::FenceDelimiter;
use super::document::{Document, KINDS, words_of};
use super::english::split_recorded;
use super::fields::starts_field;
use crate::diagnostic::Diagnostics;
use crate::listing;
use crate::prose::boundaries;

/// The pieces of a file whose lines end in `\n`. Only blank lines are between them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Outline<'a> {
    /// The front matter, with its `---`; empty if there is none.
    pub front: &'a str,
    /// The heading of level 1, if it comes first.
    pub title: &'a str,
    /// Each paragraph, heading, list, table or fence, after the number of its first line.
    pub blocks: Vec<(usize, &'a str)>,
}

impl<'a> Outline<'a> {
    /// Divides any text, whatever errors it has.
    #[must_use]
    pub fn of(text: &'a str) -> Outline<'a> {
        let (body, line) = Document::default().read_front(text, &mut Diagnostics::in_file(""));
        let mut blocks = blocks_of(body, line);
        let has_title = blocks.first().is_some_and(|(_, it)| is_title(it));
        Outline {
            front: text[..text.len() - body.len()].trim(),
            title: if has_title { blocks.remove(0).1 } else { "" },
            blocks,
        }
    }
}

/// Divides a text without front matter that starts at this line of its file.
#[must_use]
pub fn blocks_of(text: &str, mut line: usize) -> Vec<(usize, &str)> {
    let mut blocks = Vec::new();
    let mut start = 0;
    for end in boundaries(text).into_iter().chain([text.len()]) {
        let piece = &text[start..end];
        let blank = piece.split_inclusive('\n');
        let blank = Vec::from_iter(blank.take_while(|line| line.trim().is_empty()));
        let kept = piece[blank.iter().map(|line| line.len()).sum()..].trim_end();
        blocks.extend((!kept.is_empty()).then_some((line + blank.len(), kept)));
        line += piece.matches('\n').count();
        start = end;
    }
    blocks
}

fn is_title(block: &str) -> bool {
    let is_underline = |line: &str| line.trim().chars().all(|it| it == '=');
    let marker = block.split_whitespace().next();
    marker == Some("#")
        || FenceDelimiter::opens(block.lines().next().unwrap_or_default()).is_none()
            && block.lines().skip(1).last().is_some_and(is_underline)
}

/// The value of a key in a file's front matter.
#[must_use]
pub fn front_value(text: &str, key: &str) -> Option<String> {
    let mut document = Document::default();
    document.read_front(text, &mut Diagnostics::in_file(""));
    Some(document.take_front(key)?.value)
}

/// The line that a block lacks, if it opens a fence and does not close it.
#[must_use]
pub fn missing_delimiter(block: &str) -> Option<String> {
    let mut lines = block.lines();
    let (delimiter, _) = FenceDelimiter::opens(lines.next()?)?;
    (!lines.any(|line| delimiter.closes(line))).then(|| delimiter.to_string())
}

/// A fenced block with an ID, as text. Its `Display` is that block again.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct FencedText {
    /// Its first word: `predict`, or the language of a cell.
    pub kind: String,
    /// Its ID, without the `#`.
    pub id: String,
    /// The words after the ID.
    pub attributes: Vec<String>,
    /// Its lines, each with its line break.
    pub body: String,
    /// In a cell, a program or an experiment, what follows the line `---`.
    pub recorded: Option<String>,
}

impl FencedText {
    /// `None` unless the text is exactly one such block.
    #[must_use]
    pub fn parse(block: &str) -> Option<FencedText> {
        let mut lines = block.lines();
        let (delimiter, info) = FenceDelimiter::opens(lines.next()?)?;
        let mut words = words_of(info).map(str::to_owned);
        let (kind, id) = (words.next()?, words.next()?);
        let mut fence = FencedText {
            kind,
            id: id.strip_prefix('#')?.to_owned(),
            attributes: words.collect(),
            ..FencedText::default()
        };
        for line in lines.by_ref().take_while(|line| !delimiter.closes(line)) {
            fence.body.extend([delimiter.inside(line), "\n"]);
        }
        if fence.is_cell() || ["program", "experiment"].contains(&&*fence.kind) {
            (fence.body, fence.recorded) = split_recorded(&fence.body);
        }
        lines.next().is_none().then_some(fence)
    }

    /// Whether it is none of the kinds that have their own grammar.
    #[must_use]
    pub fn is_cell(&self) -> bool {
        !KINDS.contains(&&*self.kind) && self.kind != listing::KIND
    }

    /// Its body in parts: the text at its start, and then each field with its continuation lines.
    #[must_use]
    pub fn fields(&self) -> Vec<String> {
        let mut parts = vec![String::new()];
        for line in self.body.split_inclusive('\n') {
            match parts.last_mut() {
                Some(part) if !starts_field(line.trim_end()) => part.push_str(line),
                _ => parts.push(line.to_owned()),
            }
        }
        parts
    }
}

impl Display for FencedText {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut info = format!("{} #{}", self.kind, self.id);
        for attribute in &self.attributes {
            info.extend([" ", attribute]);
        }
        let mut body = self.body.clone();
        if let Some(recorded) = &self.recorded {
            let lines = std::iter::once("---").chain(recorded.lines());
            body.extend(lines.flat_map(|line| [line.trim_end(), "\n"]));
        }
        // After backticks, the info string cannot have one.
        let letter = if info.contains('`') { "~" } else { "`" };
        let leading = |line: &str| {
            line.trim_start().len() - line.trim_start().trim_start_matches(letter).len()
        };
        let longest = body.lines().map(leading).max().unwrap_or(0);
        let delimiter = letter.repeat(longest.max(2) + 1);
        write!(f, "{delimiter}{info}\n{body}{delimiter}")
    }
}
