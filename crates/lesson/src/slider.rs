//! A number in a cell that the learner can drag: the attributes `drag=` and `label=`.
//!
//! ````md
//! ```load #busy drag="load {50..99}%" label="Utilisation / 利用率"
//! ````
//!
//! The braces stand for the number, and list its values as a shell would: `{1..8}`, `{0..100..5}` or `{1,10,100}`. The text
//! around them finds the number in the cell, also after the learner has edited other parts of it.

use std::ops::Range;

use serde::{Deserialize, Serialize};

/// Every page of the lesson carries the values, and a slider has no room for more.
const VALUES_MAX: usize = 101;

/// A cell's slider.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Slider {
    /// The cell's text in front of the number.
    before: String,
    /// The text behind it.
    after: String,
    /// The values as they are written, in ascending order.
    pub values: Vec<String>,
    /// What the number means, in English and in Chinese.
    pub label: [String; 2],
}

impl Slider {
    /// Parses the attributes of the cell with these commands.
    pub(crate) fn parse(pattern: &str, label: &str, commands: &str) -> Result<Slider, String> {
        let parts = pattern
            .split_once('{')
            .and_then(|(before, rest)| Some((before, rest.split_once('}')?)));
        let Some((before, (list, after))) = parts else {
            return Err(format!(
                "expected the values in braces, as in `drag=\"load {{50..99}}%\"`, got `{pattern}`"
            ));
        };
        let values = expand(list).ok_or_else(|| {
            format!(
                "expected 2 to {VALUES_MAX} ascending numbers, as in `{{1..8}}`, `{{0..100..5}}` or `{{1,10,100}}`, got `{{{list}}}`"
            )
        })?;
        let (english, chinese) = label.split_once(" / ").unwrap_or((label, label));
        let slider = Slider {
            before: before.to_owned(),
            after: after.to_owned(),
            values,
            label: [english, chinese].map(str::to_owned),
        };
        let Some(value) = slider.value_in(commands) else {
            return Err(format!("the cell has no `{before}<number>{after}` to drag"));
        };
        if slider.with_value(commands, value) != commands {
            return Err(format!(
                "`{before}<number>{after}` matches different numbers in the cell; add text that tells them apart"
            ));
        }
        if !slider.values.iter().any(|listed| listed == value) {
            return Err(format!(
                "the cell's own value, {value}, is not in `{{{list}}}`"
            ));
        }
        Ok(slider)
    }

    /// The number in a cell's text; `None` if the learner has edited it away.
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
        let wanted = small_float::parse(value);
        let mut values = self.values.iter();
        let index = values.position(|listed| small_float::parse(listed) >= wanted);
        index.unwrap_or(self.values.len() - 1)
    }

    /// The unit that the cell writes behind the number: `%`, `ms`; may be empty.
    #[must_use]
    pub fn unit(&self) -> &str {
        let is_other = |c: char| !c.is_ascii_alphabetic() && c != '%';
        self.after.split(is_other).next().unwrap_or_default()
    }

    fn spans(&self, text: &str) -> Vec<Range<usize>> {
        let bytes = text.as_bytes();
        let is_digit = |at: usize| bytes.get(at).is_some_and(u8::is_ascii_digit);
        let mut spans = Vec::new();
        let mut start = 0;
        while start < bytes.len() {
            let mut end = start;
            // The points of a range, `1..2`, are no part of a number.
            while is_digit(end) || end > start && bytes.get(end) == Some(&b'.') && is_digit(end + 1)
            {
                end += 1;
            }
            if end > start
                && self.follows_prefix(&text[..start])
                && text[end..].starts_with(&self.after)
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
        text.strip_suffix(&self.before).is_some_and(|rest| {
            !(starts_a_word && rest.ends_with(|c: char| c.is_ascii_alphanumeric()))
        })
    }
}

/// The values between a pattern's braces.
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
        small_float::parse(value).filter(|_| is_plain)
    };
    let numbers: Vec<f64> = values.iter().map(number).collect::<Option<_>>()?;
    let is_ascending = numbers.windows(2).all(|pair| pair[0] < pair[1]);
    (is_ascending && (2..=VALUES_MAX).contains(&values.len())).then_some(values)
}
