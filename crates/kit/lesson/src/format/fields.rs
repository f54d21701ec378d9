//! The body of a block: text, then fields of the form `key: value` or `key name: value`.

use super::document::duplicate_key;
use crate::Sentence;
use crate::diagnostic::Diagnostics;
use crate::prose::{Prose, read};
use crate::say;
use crate::text::trim_invisible;

#[derive(Debug)]
pub(super) struct Fields {
    /// The line of the fence.
    pub(super) line: usize,
    text: Field,
    fields: Vec<Field>,
}

#[derive(Clone, Debug)]
pub(super) struct Field {
    pub(super) key: String,
    /// The word between the key and the colon.
    pub(super) name: Option<String>,
    /// Trimmed of blank lines, with continuation lines unindented.
    pub(super) value: String,
    /// The line on which the value starts.
    pub(super) line: usize,
}

impl Fields {
    /// Parses the body of the block that opens at `line`.
    pub(super) fn read(body: &str, line: usize) -> Self {
        let mut text = Field {
            key: String::new(),
            name: None,
            value: String::new(),
            line: line + 1,
        };
        let mut fields: Vec<Field> = Vec::new();
        for (i, source) in body.lines().enumerate() {
            if let Some((key, name, value)) = opens_field(source) {
                let (key, name) = (key.to_owned(), name.map(str::to_owned));
                fields.push(Field {
                    key,
                    name,
                    value: value.to_owned(),
                    line: line + 1 + i,
                });
            } else if let Some(field) = fields.last_mut() {
                field.value.push('\n');
                field.value.push_str(outdented(source));
            } else {
                text.value.push_str(source);
                text.value.push('\n');
            }
        }
        for field in fields.iter_mut().chain([&mut text]) {
            field.trim();
        }
        Self { line, text, fields }
    }

    /// The required text before the first field.
    pub(super) fn text(&self, what: &str, diagnostics: &mut Diagnostics) -> Vec<Prose> {
        if self.text.value.is_empty() {
            diagnostics.add(
                self.line,
                say!("expected {what} first", "这个块的开头应是一段文字"),
            );
        }
        self.text.prose(diagnostics)
    }

    /// Removes and returns all fields with this key.
    pub(super) fn all(&mut self, key: &str) -> Vec<Field> {
        let (taken, left) = std::mem::take(&mut self.fields)
            .into_iter()
            .partition(|field| field.key == key);
        self.fields = left;
        taken
    }

    /// Removes and returns all fields with this key, and reports any that has a name.
    pub(super) fn unnamed(&mut self, key: &str, diagnostics: &mut Diagnostics) -> Vec<Field> {
        let fields = self.all(key);
        for Field { name, line, .. } in &fields {
            if let Some(name) = name {
                diagnostics.add(
                    *line,
                    Sentence::new(
                        format!("`{key}` takes no name: expected `{key}: ..`, got `{key} {name}:`"),
                        format!("`{key}` 后面不带名字：应为 `{key}: ..`，这里是 `{key} {name}:`"),
                    ),
                );
            }
        }
        fields
    }

    /// Removes and returns the field with this key, and reports a duplicate.
    pub(super) fn one(&mut self, key: &str, diagnostics: &mut Diagnostics) -> Option<Field> {
        let mut fields = self.unnamed(key, diagnostics);
        if let Some(second) = fields.get(1) {
            diagnostics.add(second.line, duplicate_key(&format!("{key}:")));
        }
        (!fields.is_empty()).then(|| fields.remove(0))
    }

    /// Removes and returns a required field. Reports an error if it is missing or empty.
    pub(super) fn require(&mut self, key: &str, diagnostics: &mut Diagnostics) -> Option<Field> {
        let field = self.one(key, diagnostics);
        if field.as_ref().is_none_or(|field| field.value.is_empty()) {
            diagnostics.add(
                field.as_ref().map_or(self.line, |field| field.line),
                Sentence::new(format!("expected `{key}: ..`"), format!("缺少 `{key}: ..`")),
            );
            return None;
        }
        field
    }

    /// Removes and returns all fields with any of these keys, in source order.
    pub(super) fn in_order(&mut self, keys: &[&str]) -> Vec<Field> {
        let (taken, left) = std::mem::take(&mut self.fields)
            .into_iter()
            .partition(|field| keys.contains(&field.key.as_str()));
        self.fields = left;
        taken
    }

    /// Reports the remaining fields as unknown, or as belonging in `en.md`.
    pub(super) fn reject_unknown(
        &self,
        kind: &str,
        expected: &str,
        elsewhere: &[&str],
        diagnostics: &mut Diagnostics,
    ) {
        for field in &self.fields {
            let key = &field.key;
            if elsewhere.contains(&key.as_str()) {
                diagnostics.add(
                    field.line,
                    format!("`{key}:` is behaviour: it belongs in en.md only"),
                );
            } else {
                diagnostics.add(
                    field.line,
                    Sentence::new(
                        format!("unknown key `{key}` in `{kind}`; expected {expected}"),
                        format!("`{kind}` 里没有 `{key}` 这个键；应为 {expected}"),
                    ),
                );
            }
        }
    }
}

impl Field {
    pub(super) fn prose(&self, diagnostics: &mut Diagnostics) -> Vec<Prose> {
        read(&self.value, self.line, diagnostics)
    }

    fn trim(&mut self) {
        let blank = self
            .value
            .lines()
            .take_while(|line| line.trim().is_empty())
            .count();
        self.line += blank;
        let kept: Vec<&str> = self.value.lines().skip(blank).collect();
        self.value = kept.join("\n").trim_end().to_owned();
    }
}

/// Strips a continuation line's two-column indent, which some editors turn into a tab.
fn outdented(line: &str) -> &str {
    let blank = [' ', '\u{a0}'];
    let two = line
        .strip_prefix(blank)
        .and_then(|line| line.strip_prefix(blank));
    two.or_else(|| line.strip_prefix('\t')).unwrap_or(line)
}

/// Whether a line begins a field.
pub(super) fn starts_field(line: &str) -> bool {
    opens_field(line).is_some()
}

/// Parses `key: value` or `key name: value`. The key is one lower-case word at the start of the line.
fn opens_field(line: &str) -> Option<(&str, Option<&str>, &str)> {
    let (head, value) = line.split_once(':')?;
    if !value.is_empty() && !value.starts_with(char::is_whitespace) {
        return None;
    }
    let (key, name) = match head.split_once(' ') {
        Some((key, name)) => (key, Some(name)),
        None => (head, None),
    };
    let is_word = |word: &str| !word.is_empty() && word.chars().all(|c| c.is_ascii_lowercase());
    let is_name = |name: &str| !name.is_empty() && !name.contains(' ');
    (is_word(key) && name.is_none_or(is_name)).then_some((key, name, trim_invisible(value)))
}

/// The field that a line of prose was probably meant to be: `Forbid: set`, `expect : a = 1`, `then:run`, `limit：3`. Fields that
/// hold prose are left out, since a sentence may well start with `Hint:`.
pub(crate) fn misspelt_field(line: &str) -> Option<&'static str> {
    const KEYS: &str = "from limit allow forbid expect ever always then probe prints trace never over holds draft solution accepts rejects answer tolerance at";
    let (head, _) = line.split_once([':', '：'])?;
    let key = KEYS
        .split(' ')
        .find(|key| key.eq_ignore_ascii_case(head.trim_end()));
    key.filter(|_| opens_field(line).is_none_or(|(_, name, _)| name.is_some()))
}
