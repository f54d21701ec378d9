//! Errors in a text with their position; and the sentences that say so.

use std::ops::Range;

/// A sentence in English and in Chinese, said where its values are known.
///
/// It displays in English.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Message {
    /// In English.
    pub en: String,
    /// In Chinese; the English one for what another program says.
    pub zh: String,
}

impl Message {
    /// That something else should stand here: `expected a value`.
    #[must_use]
    pub fn expected(what: impl Into<Message>) -> Message {
        let Message { en, zh } = what.into();
        Message {
            en: format!("expected {en}"),
            zh: format!("这里应为{}", after_han(&zh)),
        }
    }
}

/// Chinese that follows a Chinese word: a space parts the two where it begins with a letter or a sign of ours.
pub(crate) fn after_han(text: &str) -> String {
    let is_apart = text.starts_with(|c: char| c.is_ascii());
    format!("{}{text}", if is_apart { " " } else { "" })
}

impl std::fmt::Display for Message {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(&self.en)
    }
}

/// English, then Chinese.
impl From<[&str; 2]> for Message {
    fn from([en, zh]: [&str; 2]) -> Message {
        [en.to_string(), zh.to_string()].into()
    }
}

/// English, then Chinese.
impl From<[String; 2]> for Message {
    fn from([en, zh]: [String; 2]) -> Message {
        Message { en, zh }
    }
}

/// A text that is the same in both languages: names, and what another program says.
impl From<&str> for Message {
    fn from(text: &str) -> Message {
        [text, text].into()
    }
}

/// A text that is the same in both languages: names, and what another program says.
impl From<String> for Message {
    fn from(text: String) -> Message {
        text.as_str().into()
    }
}

/// A text that is refused: JSON, DSL or SQL.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mistake {
    /// The bytes of the text that are wrong; empty where something is missing.
    pub span: Range<usize>,
    /// The message: what is wrong and what was expected, one sentence without a full stop.
    pub message: Message,
}

impl Mistake {
    /// One at some bytes.
    #[must_use]
    pub fn at(span: Range<usize>, message: impl Into<Message>) -> Mistake {
        Mistake {
            span,
            message: message.into(),
        }
    }
}

impl std::fmt::Display for Mistake {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        self.message.fmt(f)
    }
}

impl std::error::Error for Mistake {}
