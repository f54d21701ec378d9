//! A value in a cell or a challenge that the learner can set without typing: the attributes
//! `drag=`, `label=` and `handle=`.
//!
//! ````md
//! ```load #busy drag="load {50..99}%" label="Utilisation / 利用率"
//! ````
//!
//! The braces stand for the number, and list its values as a shell would: `{1..8}`, `{0..100..5}` or `{1,10,100}`. The text
//! around them finds the number in the cell, also after the learner has edited other parts of it.
//! The values may also be words, `{mint,tea}`. In the text, `{*}` stands for any other value.

use std::ops::Range;

use serde::{Deserialize, Serialize};

use crate::experiment::Plot;
use crate::parse_float;

mod variable;

/// Every page of the lesson carries the values, and a slider has no room for more.
const VALUES_MAX: usize = 101;

/// In a pattern, any one word or number.
const ANY: &str = "{*}";

/// A block's slider, or its menu of words.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Slider {
    /// The cell's text in front of the number.
    before: String,
    /// The text behind it.
    after: String,
    /// The values as they are written. Numbers are in ascending order.
    pub values: Vec<String>,
    /// What the number means, in English and in Chinese.
    pub label: [String; 2],
    /// The name of the panel's handle that moves it.
    pub handle: Option<String>,
    /// What **Plot all values** measures, if the pre-renderer has found a metric that moves with it.
    pub plot: Option<Plot>,
}

impl Slider {
    /// Parses the attributes for these commands. Errors call them `owner`: a cell, or a draft.
    ///
    /// # Errors
    /// The pattern does not find one of its own values in the commands.
    pub fn parse(
        pattern: &str,
        label: &str,
        commands: &str,
        owner: &str,
    ) -> Result<Slider, String> {
        let mut slider = Slider::of_pattern(pattern).map_err(|it| it.en().to_owned())?;
        let (english, chinese) = label.split_once(" / ").unwrap_or((label, label));
        slider.label = [english, chinese].map(str::to_owned);
        let (before, after) = (&slider.before, &slider.after);
        let kind = if slider.has_words() { "word" } else { "number" };
        let Some(value) = slider.value_in(commands) else {
            return Err(format!(
                "the {owner} has no `{before}<{kind}>{after}` to drag"
            ));
        };
        if slider.with_value(commands, value) != commands {
            return Err(format!(
                "`{before}<{kind}>{after}` matches different {kind}s in the {owner}; add text that tells them apart"
            ));
        }
        if !slider.values.iter().any(|listed| listed == value) {
            return Err(format!(
                "the {owner}'s own value, {value}, is not among those of `{pattern}`"
            ));
        }
        Ok(slider)
    }

    /// A slider whose whole text is a number and this unit.
    #[must_use]
    pub fn of(values: Vec<String>, unit: &str, label: &str) -> Slider {
        Slider {
            before: String::new(),
            after: unit.to_owned(),
            values,
            label: [label, label].map(str::to_owned),
            handle: None,
            plot: None,
        }
    }

    /// Whether its values are words.
    #[must_use]
    pub fn has_words(&self) -> bool {
        !self.values[0].starts_with(|c: char| c.is_ascii_digit())
    }

    /// A value as a number.
    #[must_use]
    pub fn number(value: &str) -> Option<f64> {
        parse_float(value)
    }

    /// Whether one of its values would change or hide another slider's.
    pub(crate) fn disturbs(&self, other: &Slider, text: &str) -> bool {
        let mut changed = self.values.iter().map(|value| self.with_value(text, value));
        changed.any(|changed| other.value_in(&changed) != other.value_in(text))
    }

    /// The value in a block's text; `None` if the learner has edited it away.
    #[must_use]
    pub fn value_in<'a>(&self, text: &'a str) -> Option<&'a str> {
        Some(&text[self.spans(text).first()?.clone()])
    }

    /// A cell's text with another value, wherever the pattern matches.
    #[must_use]
    pub fn with_value(&self, text: &str, value: &str) -> String {
        let mut changed = text.to_owned();
        for span in self.spans(text).into_iter().rev() {
            changed.replace_range(span, value);
        }
        changed
    }

    /// The index of the first value that is at least this one, or else of the last. A learner can type any number.
    #[must_use]
    pub fn index_of(&self, value: &str) -> usize {
        let wanted = parse_float(value);
        let mut values = self.values.iter();
        let index = values.position(|listed| parse_float(listed) >= wanted);
        index.unwrap_or(self.values.len() - 1)
    }

    /// The unit that the cell writes behind the number: `%`, `ms`; may be empty.
    #[must_use]
    pub fn unit(&self) -> &str {
        Slider::unit_in(&self.after)
    }

    /// The unit at the start of the text behind a number.
    #[must_use]
    pub fn unit_in(text: &str) -> &str {
        let is_other = |c: char| !c.is_ascii_alphabetic() && c != '%';
        text.split(is_other).next().unwrap_or_default()
    }

    pub(crate) fn spans(&self, text: &str) -> Vec<Range<usize>> {
        let bytes = text.as_bytes();
        let is_digit = |at: usize| bytes.get(at).is_some_and(u8::is_ascii_digit);
        let mut spans = Vec::new();
        let mut start = 0;
        while start < bytes.len() {
            let mut end = start;
            while self.has_words()
                && bytes
                    .get(end)
                    .is_some_and(|byte| is_in_word((*byte).into()))
            {
                end += 1;
            }
            // The points of a range, `1..2`, are no part of a number.
            while is_digit(end) || end > start && bytes.get(end) == Some(&b'.') && is_digit(end + 1)
            {
                end += 1;
            }
            if end > start
                && self.follows_prefix(&text[..start])
                && self.precedes_suffix(&text[end..])
            {
                spans.push(start..end);
            }
            start = end.max(start + 1);
        }
        spans
    }

    /// Whether a text ends with the pattern's first part, and that is not the end of a longer word.
    fn follows_prefix(&self, text: &str) -> bool {
        let starts_a_word = self.before.starts_with(|c: char| c.is_ascii_alphanumeric());
        let rest = self
            .before
            .rsplit(ANY)
            .enumerate()
            .try_fold(text, |rest, (index, part)| {
                rest.trim_end_matches(|c| index > 0 && is_in_word(c))
                    .strip_suffix(part)
            });
        rest.is_some_and(|rest| {
            !(starts_a_word && rest.ends_with(|c: char| c.is_ascii_alphanumeric()))
        })
    }

    fn precedes_suffix(&self, text: &str) -> bool {
        let rest = self
            .after
            .split(ANY)
            .enumerate()
            .try_fold(text, |rest, (index, part)| {
                rest.trim_start_matches(|c| index > 0 && is_in_word(c))
                    .strip_prefix(part)
            });
        rest.is_some()
    }
}

/// Anything beyond ASCII counts as a letter, so this also holds for each byte of one.
pub(crate) fn is_in_word(c: char) -> bool {
    !c.is_ascii() || c.is_ascii_alphanumeric() || matches!(c, '_' | '-' | '.')
}

/// The words between a pattern's braces.
fn words(list: &str) -> Option<Vec<String>> {
    let words: Vec<String> = list.split(',').map(str::to_owned).collect();
    let is_valid = words.iter().enumerate().all(|(index, word)| {
        word.starts_with(char::is_alphabetic)
            && word.chars().all(is_in_word)
            && !words[..index].contains(word)
    });
    (is_valid && (2..=VALUES_MAX).contains(&words.len())).then_some(words)
}

/// The numbers between a pattern's braces.
fn expand(list: &str) -> Option<Vec<String>> {
    let bounds: Option<Vec<u64>> = list.split("..").map(|bound| bound.parse().ok()).collect();
    let range = |first: u64, last: u64, step: u64| -> Option<Vec<String>> {
        let step = usize::try_from(step).ok().filter(|step| *step > 0)?;
        let values = (first..=last).step_by(step).take(VALUES_MAX + 1);
        Some(values.map(|value| value.to_string()).collect())
    };
    let values = match bounds.as_deref() {
        Some(&[first, last]) => range(first, last, 1)?,
        Some(&[first, last, step]) => range(first, last, step)?,
        _ => list.split(',').map(str::to_owned).collect(),
    };
    let number = |value: &String| {
        let is_plain = value
            .split('.')
            .all(|digits| !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit()));
        parse_float(value).filter(|_| is_plain)
    };
    let numbers: Vec<f64> = values.iter().map(number).collect::<Option<_>>()?;
    let is_ascending = numbers.windows(2).all(|pair| pair[0] < pair[1]);
    (is_ascending && (2..=VALUES_MAX).contains(&values.len())).then_some(values)
}
