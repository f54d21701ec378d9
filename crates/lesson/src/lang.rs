//! The two languages that everything here speaks, and what says itself in both.
//!
//! Whoever knows the values says both sentences, side by side, so that neither can be forgotten and no text is ever taken
//! apart again to be translated:
//!
//! ```text
//!   f.write_fmt(lang.say(
//!       format_args!("timer {id} fires at {deadline}"),
//!       format_args!("{id} 号定时器将在 {deadline} 触发"),
//!   ))
//! ```
//!
//! What a real system prints (`etcdserver: ..`) is the same in every language.

use std::fmt;

use serde::{Deserialize, Serialize};

/// A language.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Lang {
    /// English.
    En,
    /// Chinese, simplified.
    Zh,
}

impl Lang {
    /// Both, in the order in which a switch shows them.
    pub const ALL: [Lang; 2] = [Lang::En, Lang::Zh];

    /// The word in this language.
    #[must_use]
    pub fn say<T>(self, en: T, zh: T) -> T {
        match self {
            Lang::En => en,
            Lang::Zh => zh,
        }
    }

    /// The one of two texts, `[English, Chinese]`, that is in this language.
    #[must_use]
    pub fn of<T>(self, [en, zh]: &[T; 2]) -> &T {
        self.say(en, zh)
    }

    /// The other one.
    #[must_use]
    pub fn other(self) -> Lang {
        self.say(Lang::Zh, Lang::En)
    }

    /// The value of the `lang` attribute.
    #[must_use]
    pub fn tag(self) -> &'static str {
        self.say("en", "zh-CN")
    }
}

/// A number of things in English: `1 row`, `2 rows`. Chinese has no plural.
#[must_use]
pub fn plural(n: usize, thing: &str) -> String {
    format!("{n} {thing}{}", if n == 1 { "" } else { "s" })
}

/// Something that says itself in both languages. Its `Display` is the English, which lessons record, links replay and tests
/// compare.
pub trait Tell: fmt::Display {
    /// Writes it in a language.
    ///
    /// Without a body of its own it is what a real system prints, in every language.
    ///
    /// # Errors
    /// Those of the formatter.
    fn tell(&self, _lang: Lang, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.fmt(f)
    }

    /// The text in a language.
    fn told(&self, lang: Lang) -> String {
        Told { it: self, lang }.to_string()
    }
}

impl Tell for String {}

/// Something in a language, to be formatted.
struct Told<'a, T: ?Sized> {
    it: &'a T,
    lang: Lang,
}

impl<T: Tell + ?Sized> fmt::Display for Told<'_, T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.it.tell(self.lang, f)
    }
}

/// A sentence in English and in Chinese, or one that a real system prints and that is the same in both.
///
/// Saved work holds it as a text if both are the same, else as both.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(from = "Saved", into = "Saved")]
pub struct Sentence {
    en: Box<str>,
    /// Absent if it is the English one.
    zh: Option<Box<str>>,
}

#[derive(Serialize, Deserialize)]
#[serde(untagged)]
enum Saved {
    Same(String),
    Both([String; 2]),
}

impl Sentence {
    /// The same sentence in both languages.
    #[must_use]
    pub fn new(en: impl Into<String>, zh: impl Into<String>) -> Self {
        let (en, zh): (String, String) = (en.into(), zh.into());
        Sentence {
            zh: (zh != en).then(|| zh.into()),
            en: en.into(),
        }
    }

    /// The text of a value in both languages.
    #[must_use]
    pub fn of(it: &(impl Tell + ?Sized)) -> Self {
        Self::new(it.told(Lang::En), it.told(Lang::Zh))
    }

    /// It in a language.
    #[must_use]
    pub fn in_lang(&self, lang: Lang) -> &str {
        lang.say(&self.en, self.zh.as_ref().unwrap_or(&self.en))
    }

    /// The English one, which is recorded and compared.
    #[must_use]
    pub fn en(&self) -> &str {
        &self.en
    }

    /// The Chinese one.
    #[must_use]
    pub fn zh(&self) -> &str {
        self.in_lang(Lang::Zh)
    }

    /// Whether it says nothing.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.en.is_empty()
    }
}

impl Tell for Sentence {
    fn tell(&self, lang: Lang, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.in_lang(lang))
    }
}

impl fmt::Display for Sentence {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.en)
    }
}

/// A text that is the same in both languages: the words of a real system, a name.
impl From<String> for Sentence {
    fn from(text: String) -> Self {
        Sentence {
            en: text.into(),
            zh: None,
        }
    }
}

impl From<&str> for Sentence {
    fn from(text: &str) -> Self {
        text.to_string().into()
    }
}

impl From<&String> for Sentence {
    fn from(text: &String) -> Self {
        text.clone().into()
    }
}

/// English, then Chinese.
impl From<[&str; 2]> for Sentence {
    fn from([en, zh]: [&str; 2]) -> Self {
        Self::new(en, zh)
    }
}

impl From<Saved> for Sentence {
    fn from(saved: Saved) -> Self {
        match saved {
            Saved::Same(text) => text.into(),
            Saved::Both([en, zh]) => Self::new(en, zh),
        }
    }
}

impl From<Sentence> for Saved {
    fn from(sentence: Sentence) -> Self {
        match sentence.zh {
            None => Saved::Same(sentence.en.into()),
            Some(zh) => Saved::Both([sentence.en.into(), zh.into()]),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_sentence_says_itself_in_both_languages_and_displays_as_english() {
        let late = Sentence::new("too late", "太晚了");
        assert_eq!(late.told(Lang::Zh), "太晚了");
        assert_eq!(
            (late.to_string(), late.en()),
            ("too late".to_string(), "too late")
        );
        let theirs = Sentence::from("etcdserver: no leader");
        assert_eq!(theirs.told(Lang::Zh), "etcdserver: no leader");
        assert_eq!(theirs, Sentence::new(theirs.en(), theirs.en()));
    }

    #[test]
    fn a_text_saved_by_an_earlier_release_is_a_sentence() {
        let both = Sentence::new("too late", "太晚了");
        for (json, sentence) in [
            (r#""too late""#, Sentence::from("too late")),
            (r#"["too late","太晚了"]"#, both),
        ] {
            assert_eq!(serde_json::from_str::<Sentence>(json).unwrap(), sentence);
            assert_eq!(serde_json::to_string(&sentence).unwrap(), json);
        }
    }
}
