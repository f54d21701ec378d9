//! Splits a lesson file, in either language, into front matter, title, prose and blocks.

use super::FenceDelimiter;
use crate::diagnostic::Diagnostics;
use crate::listing::{self, Listing};
use crate::prose::{Element, ElementKind, Prose, read_document};
use crate::text::{normalize, normalize_markers, normalize_spaces, trim_invisible};
use crate::{Sentence, say};

/// The block kinds that have their own grammar.
pub(super) const KINDS: [&str; 8] = [
    "predict",
    "challenge",
    "program",
    "experiment",
    "figure",
    "note",
    "invariant",
    "mistake",
];

/// Front matter with more keys has unknown ones, so its duplicates need not be found.
const KEYS_MAX: usize = 100;

/// The error for a block that is neither one of these nor a cell in the world's language.
pub(crate) fn unknown_block(kind: &str, language: &str) -> Sentence {
    let kinds = KINDS.join(", ");
    say!(
        "unknown block `{kind}`; expected {kinds} or the language `{language}`",
        "没有 `{kind}` 这种块；应为 {kinds} 或语言 `{language}`"
    )
}

#[derive(Debug, Default)]
pub(super) struct Document {
    pub(super) front: Vec<FrontMatterEntry>,
    pub(super) title: String,
    pub(super) items: Vec<Item>,
    pub(super) lines: usize,
}

/// A front matter entry.
#[derive(Clone, Debug)]
pub(super) struct FrontMatterEntry {
    pub(super) key: String,
    pub(super) value: String,
    /// The list items (`  - item`) below it, with their line numbers.
    pub(super) items: Vec<(String, usize)>,
    pub(super) line: usize,
}

#[derive(Debug)]
pub(super) enum Item {
    Prose(Prose, usize),
    Fence(Fence),
}

impl Item {
    /// Its first line.
    pub(super) fn line(&self) -> usize {
        match self {
            Item::Prose(_, line) => *line,
            Item::Fence(fence) => fence.line,
        }
    }
}

/// A fenced block with an id.
#[derive(Clone, Debug)]
pub(super) struct Fence {
    /// The line of the fence.
    pub(super) line: usize,
    /// The first word of its info string.
    pub(super) kind: String,
    pub(super) id: String,
    /// The words after the id.
    pub(super) attributes: Vec<String>,
    /// Ends in a line break unless it is empty.
    pub(super) body: String,
}

impl Document {
    pub(super) fn read(text: &str, diagnostics: &mut Diagnostics) -> Self {
        let mut document = Self {
            lines: text.lines().count().max(1),
            ..Self::default()
        };
        let text = normalize_markers(&normalize(text));
        let (body, first_line) = document.read_front(&text, diagnostics);
        let mut titles = 0;
        for Element { line, what } in read_document(body, first_line, diagnostics) {
            match what {
                ElementKind::Title(title) => {
                    titles += 1;
                    if titles > 1 {
                        diagnostics.add(
                            line,
                            "a lesson has one title; expected a heading of level 2 or 3",
                        );
                    } else if !document.items.is_empty() {
                        diagnostics.add(line, "expected the title before everything else");
                    }
                    document.title = title;
                }
                ElementKind::Prose(prose) => document.items.push(Item::Prose(prose, line)),
                ElementKind::Fence { info, body } => document.fence(line, &info, body, diagnostics),
            }
        }
        if let Some(title) = document.take_front("title") {
            let advice = match document.title.is_empty() {
                true => format!("move it below the front matter, as `# {}`", title.value),
                false => "remove this line".to_owned(),
            };
            let message = format!("a lesson's title is its first heading: {advice}");
            diagnostics.add(title.line, message);
        } else if document.title.is_empty() {
            diagnostics.add(
                first_line,
                [
                    "expected a title, `# ..`, after the front matter",
                    "文件头之后应有标题：`# ..`",
                ],
            );
        }
        document.unique_ids(diagnostics);
        document
    }

    /// Parses the front matter. Returns the remaining text and its first line number. Blank lines and a heading, which
    /// note-taking apps insert, may precede the front matter.
    pub(super) fn read_front<'a>(
        &mut self,
        text: &'a str,
        diagnostics: &mut Diagnostics,
    ) -> (&'a str, usize) {
        let is_above = |line: &&str| trim_invisible(line).is_empty() || line.starts_with("# ");
        let above: Vec<&str> = text.split_inclusive('\n').take_while(is_above).collect();
        let heading = above.iter().find_map(|line| line.strip_prefix("# "));
        let mut at: usize = above.iter().map(|line| line.len()).sum();
        let mut lines = text[at..].split_inclusive('\n');
        let Some(opening) = lines.next().filter(|line| trim_invisible(line) == "---") else {
            diagnostics.add(
                above.len().min(text.lines().count().saturating_sub(1)) + 1,
                Sentence::new(
                    "expected front matter: `---`, lines `key: value`, `---`",
                    "这里应为文件头：`---`、若干行 `key: value`、`---`",
                ),
            );
            return (text, 1);
        };
        self.title = heading.map_or(String::new(), |title| trim_invisible(title).to_owned());
        at += opening.len();
        for (i, source) in lines.enumerate() {
            let number = above.len() + i + 2;
            let line = trim_invisible(source);
            let item = line.strip_prefix('-');
            let item = item.filter(|item| item.starts_with([' ', '\t']) && !self.front.is_empty());
            match line {
                "---" => return (&text[at + source.len()..], number + 1),
                title if title.starts_with('#') => {
                    diagnostics.add(
                        number,
                        Sentence::new(
                            "expected `---`, the end of the front matter, before this",
                            "在此之前应有 `---`，即文件头的结尾",
                        ),
                    );
                    return (&text[at..], number);
                }
                "" => {}
                _ if let Some(item) = item => {
                    let front = self.front.last_mut().expect("there is one");
                    front.items.push((unquoted(item).to_owned(), number));
                }
                line => match line.split_once(':') {
                    Some((key, value)) if !source.starts_with(char::is_whitespace) => {
                        let front = FrontMatterEntry {
                            key: trim_invisible(key).to_owned(),
                            value: unquoted(value).to_owned(),
                            items: Vec::new(),
                            line: number,
                        };
                        let mut earlier = self.front.iter().take(KEYS_MAX);
                        if earlier.any(|earlier| earlier.key == front.key) {
                            diagnostics.add(number, duplicate_key(&front.key));
                        }
                        self.front.push(front);
                    }
                    _ => diagnostics.add(
                        number,
                        Sentence::new(
                            format!("expected `key: value` in the front matter, got `{line}`"),
                            format!("文件头里应为 `key: value`，这里是 `{line}`"),
                        ),
                    ),
                },
            }
            at += source.len();
        }
        diagnostics.add(
            above.len() + 1,
            Sentence::new(
                "the front matter is not closed: expected a line `---`",
                "文件头没有结尾：缺少一行 `---`",
            ),
        );
        ("", self.lines)
    }

    fn fence(&mut self, line: usize, info: &str, body: String, diagnostics: &mut Diagnostics) {
        let typed = normalize_spaces(info);
        let mut words = words_of(typed.as_deref().unwrap_or(info));
        let kind = words.next().unwrap_or_default();
        let marked = words.next();
        match marked.and_then(|word| word.strip_prefix('#')) {
            Some(id) => {
                if !is_id(id) {
                    let message = say!(
                        "`#{id}` is not a valid id: expected lower-case letters, digits and `-`",
                        "`#{id}` 不是有效的 ID：只能用小写字母、数字和 `-`"
                    );
                    diagnostics.add(line, message);
                }
                if kind == listing::KIND {
                    if let Some(word) = words.next() {
                        diagnostics.add(
                            line,
                            format!("expected nothing after `{kind} #{id}`, got `{word}`"),
                        );
                    }
                    let language = format!("{kind} #{id}");
                    let code = Prose::Code {
                        language,
                        text: body,
                    };
                    return self.items.push(Item::Prose(code, line));
                }
                let attributes = words.map(str::to_owned).collect();
                let (kind, id) = (kind.to_owned(), id.to_owned());
                self.items.push(Item::Fence(Fence {
                    line,
                    kind,
                    id,
                    attributes,
                    body,
                }));
            }
            None if KINDS.contains(&kind) => {
                diagnostics.add(
                    line,
                    say!(
                        "expected an id: `{kind} #name`",
                        "缺少 ID：应为 `{kind} #名称`"
                    ),
                );
            }
            None => {
                if kind.starts_with('#') || marked.is_some() {
                    diagnostics.add(
                        line,
                        format!("expected `language` or `language #id` on a fence, got `{info}`"),
                    );
                }
                self.items.push(Item::Prose(
                    Prose::Code {
                        language: kind.to_owned(),
                        text: body,
                    },
                    line,
                ));
            }
        }
    }

    fn unique_ids(&self, diagnostics: &mut Diagnostics) {
        let ids = self.items.iter().filter_map(|item| match item {
            Item::Fence(fence) => Some((fence.id.as_str(), fence.line)),
            Item::Prose(prose, line) => Some((Listing::of_prose(prose)?.id, *line)),
        });
        let ids: Vec<(&str, usize)> = ids.collect();
        for (i, (id, line)) in ids.iter().enumerate() {
            if let Some((_, first)) = ids[..i].iter().find(|(earlier, _)| earlier == id) {
                diagnostics.add(
                    *line,
                    say!(
                        "`#{id}` is taken by the block of line {first}",
                        "`#{id}` 已被第 {first} 行的块使用"
                    ),
                );
            }
        }
    }

    /// Parses only the front matter and the fenced blocks, line by line, and skips all prose. This lets a page open
    /// saved work without a Markdown parser.
    pub(super) fn read_blocks(text: &str, diagnostics: &mut Diagnostics) -> Self {
        let mut document = Self::default();
        let text = normalize(text);
        let (body, first_line) = document.read_front(&text, diagnostics);
        let mut lines = body.lines().enumerate();
        while let Some((i, line)) = lines.next() {
            let Some((mark, info)) = FenceDelimiter::opens(line) else {
                continue;
            };
            let inside = lines
                .by_ref()
                .map(|(_, line)| line)
                .take_while(|line| !mark.closes(line));
            let body = inside.map(|line| format!("{}\n", mark.inside(line)));
            document.fence(
                first_line + i,
                info,
                body.collect(),
                &mut Diagnostics::in_file(""),
            );
        }
        document
    }

    pub(super) fn fences(&self) -> impl Iterator<Item = &Fence> {
        self.items.iter().filter_map(|item| match item {
            Item::Fence(fence) => Some(fence),
            Item::Prose(..) => None,
        })
    }

    /// Removes and returns a front matter entry.
    pub(super) fn take_front(&mut self, key: &str) -> Option<FrontMatterEntry> {
        let at = self.front.iter().position(|front| front.key == key)?;
        Some(self.front.remove(at))
    }

    /// Removes and returns a required entry. Reports an error if it is missing or empty.
    pub(super) fn require_front(
        &mut self,
        key: &str,
        diagnostics: &mut Diagnostics,
    ) -> FrontMatterEntry {
        let front = self.take_front(key);
        if front.as_ref().is_none_or(|front| front.value.is_empty()) {
            diagnostics.add(
                front.as_ref().map_or(1, |front| front.line),
                Sentence::new(
                    format!("the front matter needs `{key}: ..`"),
                    format!("文件头里缺少 `{key}: ..`"),
                ),
            );
        }
        front.unwrap_or(FrontMatterEntry {
            key: key.to_owned(),
            value: String::new(),
            items: Vec::new(),
            line: 1,
        })
    }

    /// Reports unknown keys in the front matter.
    pub(super) fn reject_unknown_front(&self, expected: &str, diagnostics: &mut Diagnostics) {
        for front in &self.front {
            diagnostics.add(
                front.line,
                format!(
                    "unknown key `{}` in the front matter; expected {expected}",
                    front.key
                ),
            );
        }
    }
}

/// The words of a fence's info string. Whitespace between double quotes does not end one.
pub(super) fn words_of(info: &str) -> impl Iterator<Item = &str> {
    let mut is_quoted = false;
    let words = info.split(move |c: char| {
        is_quoted ^= c == '"';
        c.is_whitespace() && !is_quoted
    });
    words.filter(|word| !word.is_empty())
}

/// Strips the quotes that other programs put around a value.
pub(super) fn unquoted(value: &str) -> &str {
    let value = trim_invisible(value);
    let quotes = [['"', '"'], ['\'', '\''], ['“', '”'], ['‘', '’']];
    let mut inside = quotes.iter().filter_map(|[open, close]| {
        let inside = value.strip_circumfix(*open, *close)?;
        (!inside.contains([*open, *close])).then_some(inside)
    });
    inside.next().unwrap_or(value)
}

/// The error for a duplicate key.
pub(super) fn duplicate_key(key: &str) -> Sentence {
    Sentence::new(
        format!("`{key}` appears twice"),
        format!("`{key}` 在这里出现了两次"),
    )
}

/// Whether `id` is a valid lesson or block id: lower-case letters, digits and `-`, with no leading `-`.
#[must_use]
pub fn is_id(id: &str) -> bool {
    let ok = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-';
    !id.is_empty() && !id.starts_with('-') && id.chars().all(ok)
}
