//! A slider as the variable of an experiment, which goes through all its values.

use std::ops::Range;

use super::{ANY, Slider, VALUES_MAX, expand, words};
use crate::experiment::values::as_range;
use crate::{Lang, Sentence, say};

impl Slider {
    /// Reads `load {50..99}%`. Its label is empty.
    ///
    /// # Errors
    /// It has no valid list of values in braces.
    pub fn of_pattern(pattern: &str) -> Result<Slider, Sentence> {
        let parts = pattern
            .match_indices('{')
            .find(|(at, _)| !pattern[*at..].starts_with(ANY))
            .and_then(|(at, _)| Some((&pattern[..at], pattern[at + 1..].split_once('}')?)));
        let Some((before, (list, after))) = parts else {
            return Err(say!(
                "expected the values in braces, as in `load {{50..99}}%`, got `{pattern}`",
                "取值应写在花括号里，例如 `load {{50..99}}%`，这里是 `{pattern}`",
            ));
        };
        let list = list.replace(", ", ",");
        let values = expand(&list).or_else(|| words(&list)).ok_or_else(|| {
            say!(
                "expected 2 to {VALUES_MAX} ascending numbers, as in `{{1..8}}`, `{{0..100..5}}` or `{{1,10,100}}`, or different words, as in `{{mint,tea}}`, got `{{{list}}}`",
                "应为 2 到 {VALUES_MAX} 个递增的数，例如 `{{1..8}}`、`{{0..100..5}}`、`{{1,10,100}}`，或互不相同的词，例如 `{{mint,tea}}`；这里是 `{{{list}}}`",
            )
        })?;
        Ok(Slider {
            before: before.to_owned(),
            after: after.to_owned(),
            values,
            label: Default::default(),
            handle: None,
            plot: None,
        })
    }

    /// The text that [`Slider::of_pattern`] reads.
    #[must_use]
    pub fn pattern(&self) -> String {
        let list = match as_range(&self.values) {
            Some([first, last, 1]) => format!("{first}..{last}"),
            Some([first, last, step]) => format!("{first}..{last}..{step}"),
            None => self.values.join(","),
        };
        format!("{}{{{list}}}{}", self.before, self.after)
    }

    /// A variable for the number or the word at a place in some commands, with that one value and all the rest of its line.
    pub(crate) fn at(commands: &str, span: Range<usize>) -> Slider {
        // A pattern is one line, and its only braces are those of its values.
        const ENDS: [char; 3] = ['\n', '{', '}'];
        let before = commands[..span.start].rsplit(ENDS).next();
        let after = commands[span.end..].split(ENDS).next();
        Slider {
            before: before.unwrap_or_default().trim_start().to_owned(),
            after: after.unwrap_or_default().trim_end().to_owned(),
            values: vec![commands[span].to_owned()],
            label: Default::default(),
            handle: None,
            plot: None,
        }
    }

    /// The same with these values, and only as much of its line as finds it.
    pub(crate) fn around(
        commands: &str,
        span: Range<usize>,
        values: Vec<String>,
    ) -> Result<Slider, Sentence> {
        let mut variable = Slider::at(commands, span);
        variable.set_values(values)?;
        // With less of the line, it survives more edits.
        let short = Slider {
            after: variable.unit().to_owned(),
            ..variable.clone()
        };
        let is_enough = short.spans(commands) == variable.spans(commands);
        Ok(if is_enough { short } else { variable })
    }

    /// Gives it other values.
    ///
    /// # Errors
    /// They are too many, or are not numbers or words as the former ones were.
    pub fn set_values(&mut self, values: Vec<String>) -> Result<(), Sentence> {
        if values.len() > VALUES_MAX {
            return Err(say!(
                "use at most {VALUES_MAX} values",
                "最多只能有 {VALUES_MAX} 个值"
            ));
        }
        let list = values.join(",");
        self.values = match self.has_words() {
            true => words(&list).ok_or(["each value must be one word", "每个值都应是一个词"])?,
            false => expand(&list).ok_or(["each value must be a number", "每个值都应是数字"])?,
        };
        Ok(())
    }

    /// The words around its value in a command, such as `load`, unless it has a label.
    #[must_use]
    pub fn name(&self, lang: Lang) -> String {
        let label = lang.of(&self.label);
        // The rest of its line may have the value of another variable, so a name has no numbers.
        let plain = |text: &str| {
            let is_plain = |word: &&str| !word.contains(|c: char| c.is_ascii_digit() || c == '{');
            Vec::from_iter(text.split(' ').filter(is_plain)).join(" ")
        };
        let before = match self.before.rsplit_once(' ') {
            Some((_, key)) if key.ends_with('=') => key.to_owned(),
            _ => plain(&self.before),
        };
        let words = [label, &before, &plain(&self.after[self.unit().len()..])];
        let mut names = words.into_iter().map(|it| it.trim_matches([' ', '=', ':']));
        let name = names.find(|name| !name.is_empty());
        name.unwrap_or(lang.say("value", "取值")).to_owned()
    }

    /// A value as its command has it: `90%`.
    #[must_use]
    pub fn with_unit(&self, value: &str) -> String {
        format!("{value}{}", self.unit())
    }

    /// The error for a pattern that finds nothing, with the one that was probably meant.
    pub(crate) fn not_found_in(&self, commands: &str) -> Sentence {
        let pattern = self.pattern();
        let shared = |line: &&str| {
            let pairs = line.bytes().zip(self.before.bytes());
            pairs.filter(|(a, b)| a.eq_ignore_ascii_case(b)).count()
        };
        let bare = Slider {
            before: String::new(),
            after: String::new(),
            ..self.clone()
        };
        let meant = |line: &str| {
            let mut spans = bare.spans(line).into_iter().filter(|span| span.start > 0);
            let span = spans
                .clone()
                .find(|it| self.values.iter().any(|v| *v == line[it.clone()]));
            let span = span.or_else(|| spans.next())?;
            Slider::around(line, span, self.values.clone()).ok()
        };
        let lines = commands.lines().filter(|line| meant(line).is_some()).rev();
        match lines
            .max_by_key(shared)
            .and_then(meant)
            .map(|it| it.pattern())
        {
            Some(meant) => say!(
                "`{pattern}` matches nothing in the commands; did you mean `{meant}`?",
                "命令里没有与 `{pattern}` 匹配的内容；是不是想写 `{meant}`？",
            ),
            None => say!(
                "`{pattern}` matches nothing in the commands; copy a command, and put the values in place of its own",
                "命令里没有与 `{pattern}` 匹配的内容；请复制一条命令，再把其中的值换成这些取值",
            ),
        }
    }
}
