//! Parses Markdown into prose: builds a tree from pulldown-cmark's events, and reports syntax that lessons may not use.

use std::collections::BTreeSet;
use std::ops::Range;

use pulldown_cmark::{Alignment, CodeBlockKind, Event, HeadingLevel, Options, Parser, Tag, TagEnd};

use super::anchors::{named_anchor, take_kept_name};
use super::{Align, IMAGE_SCHEME, Inline, Prose, Target, plain};
use crate::diagnostic::Diagnostics;
use crate::{Sentence, say};

/// A top-level piece of a document: its title, a fenced block with an info string, or prose.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Element {
    /// Its first line.
    pub(crate) line: usize,
    pub(crate) what: ElementKind,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum ElementKind {
    Title(String),
    Prose(Prose),
    /// A fence: its info string and body, the latter ending in a line break unless empty.
    Fence {
        info: String,
        body: String,
    },
}

/// Parses a whole document that starts at `first_line` of its file. Headings get their anchors.
pub(crate) fn read_document(
    text: &str,
    first_line: usize,
    diagnostics: &mut Diagnostics,
) -> Vec<Element> {
    let mut reader = Reader::new(text, first_line, diagnostics);
    let mut parts = Vec::new();
    let mut anchors = BTreeSet::new();
    while let Some((event, at)) = reader.events.next() {
        let line = reader.line(&at);
        if let Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(_))) = event {
            reader.fence_ends(&text[at.clone()], line);
        }
        let what = match event {
            Event::Start(Tag::Heading {
                level: HeadingLevel::H1,
                ..
            }) => ElementKind::Title(plain(&reader.inlines(TagEnd::Heading(HeadingLevel::H1)))),
            Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) => ElementKind::Fence {
                info: info.to_string(),
                body: reader.code(),
            },
            event => match reader.block(event, &at) {
                Some(Prose::Heading {
                    level, mut text, ..
                }) => {
                    let name = take_kept_name(&mut text).unwrap_or_else(|| plain(&text));
                    let id = named_anchor(&name, &anchors);
                    anchors.insert(id.clone());
                    ElementKind::Prose(Prose::Heading { level, id, text })
                }
                Some(prose) => ElementKind::Prose(prose),
                None => continue,
            },
        };
        parts.push(Element { line, what });
    }
    parts
}

/// The offsets of the lines at which a document's top-level elements begin, and of those after its fences and headings.
pub(crate) fn boundaries(text: &str) -> Vec<usize> {
    // HTML is an error of its own paragraph, and must not swallow the next.
    let masked = text.replace('<', "x");
    let line_start = |at: usize| text[..at].rfind('\n').map_or(0, |end| end + 1);
    let next_line = |end: usize| match text[..end].ends_with('\n') {
        true => end,
        false => text[end..]
            .find('\n')
            .map_or(text.len(), |rest| end + rest + 1),
    };
    let (mut offsets, mut depth) = (Vec::new(), 0);
    for (event, at) in Parser::new_ext(&masked, MARKDOWN).into_offset_iter() {
        if depth == 0 {
            offsets.push(line_start(at.start));
            if let Event::Start(Tag::CodeBlock(_) | Tag::Heading { .. }) = event {
                offsets.push(next_line(at.end));
            }
        }
        match event {
            Event::Start(_) => depth += 1,
            Event::End(_) => depth -= 1,
            _ => {}
        }
    }
    offsets.sort_unstable();
    offsets
}

/// Parses the prose of a field or a callout that starts at `first_line` of its file.
pub(crate) fn read(text: &str, first_line: usize, diagnostics: &mut Diagnostics) -> Vec<Prose> {
    let mut reader = Reader::new(text, first_line, diagnostics);
    let mut blocks = Vec::new();
    while let Some((event, at)) = reader.events.next() {
        blocks.extend(reader.block(event, &at));
    }
    blocks
}

struct Reader<'a> {
    events: pulldown_cmark::OffsetIter<'a>,
    /// The byte offset of each line.
    lines: Vec<usize>,
    first_line: usize,
    /// The last line that was reported for its `**`.
    stars_line: Option<usize>,
    diagnostics: &'a mut Diagnostics,
}

/// CommonMark with tables and smart punctuation (quotes, `--` and `...`).
const MARKDOWN: Options = Options::ENABLE_TABLES.union(Options::ENABLE_SMART_PUNCTUATION);

/// The maximum nesting depth: more than any author needs, and far from overflowing the stack.
const MAX_DEPTH: usize = 32;

/// The span of the first element that exceeds the maximum depth.
fn too_deep(text: &str) -> Option<Range<usize>> {
    let mut depth = 0;
    let mut events = Parser::new_ext(text, MARKDOWN).into_offset_iter();
    let deep = events.find(|(event, _)| {
        match event {
            Event::Start(_) => depth += 1,
            Event::End(_) => depth -= 1,
            _ => {}
        }
        depth > MAX_DEPTH
    });
    deep.map(|(_, at)| at)
}

impl<'a> Reader<'a> {
    fn new(text: &'a str, first_line: usize, diagnostics: &'a mut Diagnostics) -> Self {
        let lines = std::iter::once(0)
            .chain(text.match_indices('\n').map(|(i, _)| i + 1))
            .collect();
        let deep = too_deep(text);
        let readable = deep.as_ref().map_or(text, |at| &text[..at.start]);
        let mut reader = Self {
            events: Parser::new_ext(readable, MARKDOWN).into_offset_iter(),
            lines,
            first_line,
            stars_line: None,
            diagnostics,
        };
        if let Some(at) = deep {
            let message = format!(
                "expected at most {MAX_DEPTH} levels of nesting, such as lists in block quotes"
            );
            reader.report(&at, &message);
        }
        reader
    }

    /// Reports an unclosed fence, which would swallow everything up to the end of the next block.
    fn fence_ends(&mut self, source: &str, first_line: usize) {
        let mark = source.chars().next().unwrap_or('`');
        let fence: String = source.chars().take_while(|c| *c == mark).collect();
        let ends =
            |line: &str| line.trim().starts_with(&fence) && line.trim().chars().all(|c| c == mark);
        let mut lines = source.lines().zip(first_line..).skip(1);
        let position = match lines.find(|(line, _)| ends(line) || line.starts_with(&fence)) {
            Some((line, _)) if ends(line) => return,
            Some((_, next)) => format!("before line {next}"),
            None => "after it".to_owned(),
        };
        let message = say!(
            "this block is not closed: expected a line {fence} {position}",
            "这个块没有结尾：缺少一行 {fence}"
        );
        self.diagnostics.add(first_line, message);
    }

    fn line(&self, at: &Range<usize>) -> usize {
        self.first_line + self.lines.partition_point(|start| *start <= at.start) - 1
    }

    fn report(&mut self, at: &Range<usize>, message: impl Into<Sentence>) {
        let line = self.line(at);
        self.diagnostics.add(line, message);
    }

    /// The block that this event opens.
    fn block(&mut self, event: Event<'a>, at: &Range<usize>) -> Option<Prose> {
        Some(match event {
            Event::Rule => Prose::Rule,
            Event::Start(Tag::Paragraph) => Prose::Paragraph(self.inlines(TagEnd::Paragraph)),
            Event::Start(Tag::Heading { level, .. }) => {
                if !matches!(level, HeadingLevel::H2 | HeadingLevel::H3) {
                    self.report(
                        at,
                        ["expected a heading of level 2 or 3; the title is the only one of level 1", "小标题应以 `##` 或 `###` 开头；只有总标题用 `#`"],
                    );
                }
                let text = self.inlines(TagEnd::Heading(level));
                Prose::Heading {
                    level: level as u8,
                    id: String::new(),
                    text,
                }
            }
            Event::Start(Tag::List(start)) => {
                let mut items = Vec::new();
                while let Some((Event::Start(Tag::Item), _)) = self.events.next() {
                    items.push(self.blocks(TagEnd::Item));
                }
                Prose::List { start, items }
            }
            Event::Start(Tag::BlockQuote(kind)) => {
                Prose::Quote(self.blocks(TagEnd::BlockQuote(kind)))
            }
            Event::Start(Tag::CodeBlock(kind)) => {
                let language = match kind {
                    CodeBlockKind::Fenced(info) => {
                        let id = info.split_whitespace().nth(1);
                        if let Some(id) = id.filter(|id| id.starts_with('#')) {
                            let message = format!(
                                "`{id}` is inside a list, a block quote or another block, and would not run: move it to the top level"
                            );
                            self.report(at, &message);
                        }
                        info.to_string()
                    }
                    CodeBlockKind::Indented => {
                        self.report(
                            at,
                            ["expected a fence around code: indented code blocks are not allowed", "代码要放在围栏里，不能只靠缩进"],
                        );
                        String::new()
                    }
                };
                Prose::Code {
                    language,
                    text: self.code(),
                }
            }
            Event::Start(Tag::Table(align)) => self.table(align),
            Event::Start(Tag::HtmlBlock) => {
                self.report(
                    at,
                    [
                        "raw HTML is not allowed in a lesson",
                        "这里不能使用 HTML；要显示尖括号，请把它放在反引号里",
                    ],
                );
                self.skip_to(TagEnd::HtmlBlock);
                return None;
            }
            _ => {
                self.report(
                    at,
                    [
                        "this kind of Markdown is not allowed in a lesson",
                        "这里不支持这种 Markdown",
                    ],
                );
                return None;
            }
        })
    }

    /// Parses blocks up to the end of a quotation or list item. The bare text of a tight list becomes a paragraph.
    fn blocks(&mut self, end: TagEnd) -> Vec<Prose> {
        let mut blocks = Vec::new();
        let mut bare = Vec::new();
        while let Some((event, at)) = self.events.next() {
            let ends = event == Event::End(end);
            let opens = matches!(
                event,
                Event::Rule
                    | Event::Start(
                        Tag::Paragraph
                            | Tag::Heading { .. }
                            | Tag::List(_)
                            | Tag::BlockQuote(_)
                            | Tag::CodeBlock(_)
                            | Tag::Table(_)
                            | Tag::HtmlBlock
                    )
            );
            if (ends || opens) && !bare.is_empty() {
                join_lines(&mut bare);
                blocks.push(Prose::Paragraph(std::mem::take(&mut bare)));
            }
            if ends {
                break;
            } else if opens {
                blocks.extend(self.block(event, &at));
            } else {
                self.inline(event, &at, &mut bare);
            }
        }
        blocks
    }

    fn table(&mut self, align: Vec<Alignment>) -> Prose {
        let align = align.into_iter().map(|align| match align {
            Alignment::None | Alignment::Left => Align::Start,
            Alignment::Center => Align::Center,
            Alignment::Right => Align::End,
        });
        let mut rows = Vec::new();
        let mut row = Vec::new();
        while let Some((event, _)) = self.events.next() {
            match event {
                Event::Start(Tag::TableCell) => row.push(self.inlines(TagEnd::TableCell)),
                Event::End(TagEnd::TableHead | TagEnd::TableRow) => {
                    rows.push(std::mem::take(&mut row))
                }
                Event::End(TagEnd::Table) => break,
                _ => {}
            }
        }
        let head = rows.remove(0);
        Prose::Table {
            align: align.collect(),
            head,
            rows,
        }
    }

    fn code(&mut self) -> String {
        let mut code = String::new();
        for (event, _) in self.events.by_ref() {
            match event {
                Event::Text(text) => code.push_str(&text),
                _ => break,
            }
        }
        code
    }

    fn skip_to(&mut self, end: TagEnd) {
        let _ = self
            .events
            .by_ref()
            .find(|(event, _)| *event == Event::End(end));
    }

    fn inlines(&mut self, end: TagEnd) -> Vec<Inline> {
        let mut text = self.nested(end);
        join_lines(&mut text);
        text
    }

    fn nested(&mut self, end: TagEnd) -> Vec<Inline> {
        let mut text = Vec::new();
        while let Some((event, at)) = self.events.next() {
            if event == Event::End(end) {
                break;
            }
            self.inline(event, &at, &mut text);
        }
        text
    }

    fn inline(&mut self, event: Event<'a>, at: &Range<usize>, out: &mut Vec<Inline>) {
        match event {
            Event::Text(text) => {
                // The parser emits an unmatched `**` in pieces.
                let follows_star =
                    matches!(out.last(), Some(Inline::Text(before)) if before.ends_with('*'));
                push_text(&text, out);
                let line = self.line(at);
                if (text.contains("**") || follows_star && text.starts_with('*'))
                    && self.stars_line.replace(line) != Some(line)
                {
                    self.report(at, ["`**` is shown as text here: emphasis must not begin or end with punctuation", "这里的 `**` 会原样显示：加粗的文字不能以标点开头或结尾"]);
                }
            }
            Event::SoftBreak => push_text("\n", out),
            Event::HardBreak => out.push(Inline::Break),
            Event::Code(text) => out.push(Inline::Code(text.to_string())),
            Event::Start(Tag::Emphasis) => {
                out.push(Inline::Emphasis(self.nested(TagEnd::Emphasis)))
            }
            Event::Start(Tag::Strong) => out.push(Inline::Strong(self.nested(TagEnd::Strong))),
            Event::Start(Tag::Link { dest_url, .. }) => {
                let text = self.nested(TagEnd::Link);
                match target(&dest_url) {
                    Some(to) => out.push(Inline::Link { to, text }),
                    None => self.report(
                        at,
                        say!("expected a link to `glossary#term`, `lesson/id`, `lab/id`, `#id` in this lesson or `https://..`; got \
                             `{dest_url}`", "链接只能指向 `glossary#术语`、`lesson/id`、`lab/id`、本页的 `#id` 或 `https://..`；这里是 `{dest_url}`"),
                    ),
                }
            }
            Event::Start(Tag::Image { dest_url, .. }) if self.diagnostics.allows_images => {
                let text = self.nested(TagEnd::Image);
                if plain(&text).trim().is_empty() {
                    let message = format!(
                        "this image needs alt text, for learners who cannot see it: `![What it shows]({dest_url})`"
                    );
                    self.report(at, &message);
                }
                let to = Target::Web(format!("{IMAGE_SCHEME}{dest_url}"));
                out.push(Inline::Link { to, text });
            }
            Event::Start(Tag::Image { .. }) => {
                self.report(at, ["an image is not allowed in a lesson: use a `figure` block, which an engine draws", "这里不能插入图片：请用单元格或实验，由引擎来画图"]);
                self.skip_to(TagEnd::Image);
            }
            Event::Html(_) | Event::InlineHtml(_) => self.report(
                at,
                [
                    "raw HTML is not allowed in a lesson",
                    "这里不能使用 HTML；要显示尖括号，请把它放在反引号里",
                ],
            ),
            _ => self.report(
                at,
                [
                    "this kind of Markdown is not allowed in a lesson",
                    "这里不支持这种 Markdown",
                ],
            ),
        }
    }
}

fn push_text(text: &str, out: &mut Vec<Inline>) {
    match out.last_mut() {
        Some(Inline::Text(before)) => before.push_str(text),
        _ => out.push(Inline::Text(text.to_owned())),
    }
}

/// Replaces soft line breaks with spaces, or with nothing between two Chinese characters, even across markup.
fn join_lines(text: &mut [Inline]) {
    let visible: Vec<char> = plain(text).chars().collect();
    let breaks = visible
        .iter()
        .enumerate()
        .filter(|(_, c)| **c == '\n')
        .map(|(i, _)| i);
    let mut joints = breaks.map(|i| {
        let chinese = |at: usize| visible.get(at).is_some_and(|c| is_chinese(*c));
        if chinese(i.wrapping_sub(1)) && chinese(i + 1) {
            ""
        } else {
            " "
        }
    });
    replace_breaks(text, &mut joints);
}

fn replace_breaks(text: &mut [Inline], joints: &mut impl Iterator<Item = &'static str>) {
    for inline in text {
        match inline {
            Inline::Text(text) if text.contains('\n') => {
                let mut lines = text.split('\n');
                let mut joined = lines.next().unwrap_or_default().to_owned();
                for line in lines {
                    joined.push_str(joints.next().expect("a joint for every line break"));
                    joined.push_str(line);
                }
                *text = joined;
            }
            Inline::Emphasis(text) | Inline::Strong(text) | Inline::Link { text, .. } => {
                replace_breaks(text, joints)
            }
            Inline::Text(_) | Inline::Code(_) | Inline::Break => {}
        }
    }
}

/// Characters that are set without spaces: ideographs and the punctuation that goes with them.
fn is_chinese(c: char) -> bool {
    matches!(c, '\u{2e80}'..='\u{9fff}' | '\u{f900}'..='\u{faff}' | '\u{fe30}'..='\u{fe4f}' | '\u{ff00}'..='\u{ffef}' | '\u{20000}'..='\u{3ffff}' | '“' | '”' | '‘' | '’' | '…' | '—')
}

fn target(url: &str) -> Option<Target> {
    let id = |id: &str| (!id.is_empty() && !id.contains(['/', '#', ' '])).then(|| id.to_owned());
    if let Some(term) = url.strip_prefix("glossary#") {
        id(term).map(Target::Term)
    } else if let Some(lesson) = url.strip_prefix("lesson/") {
        id(lesson).map(Target::Lesson)
    } else if let Some(experiment) = url.strip_prefix("lab/") {
        let mut parts = experiment.splitn(2, '#');
        parts
            .all(|part| id(part).is_some())
            .then(|| Target::Laboratory(experiment.to_owned()))
    } else if let Some(here) = url.strip_prefix('#') {
        id(here).map(Target::Here)
    } else {
        url.starts_with("https://")
            .then(|| Target::Web(url.to_owned()))
    }
}
