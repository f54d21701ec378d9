//! Spells what people type as the lesson format has it, so that ordinary writing is no error.

use lesson::format::{FencedText, blocks_of};

/// Markdown reads it as a letter, and it has no width.
const SPACER: &str = "\u{200b}";

/// A typed text, in which each block says what was meant.
pub(crate) fn as_meant(text: &str) -> String {
    let block = |(_, block): (usize, &str)| match FencedText::parse(block) {
        Some(fence) if ["predict", "challenge", "experiment"].contains(&&*fence.kind) => {
            Vec::from_iter(block.lines().map(field)).join("\n")
        }
        _ if block.contains("```") || block.contains("~~~") => block.to_owned(),
        _ => prose(block),
    };
    Vec::from_iter(blocks_of(text, 1).into_iter().map(block)).join("\n\n")
}

/// Gives a field the colon that a Chinese input method has replaced, and a condition its single `=`.
fn field(line: &str) -> String {
    let is_head = |head: &str| {
        let words = Vec::from_iter(head.split(' '));
        let is_key = !words[0].is_empty() && words[0].bytes().all(|it| it.is_ascii_lowercase());
        is_key
            && (words.len() == 1 || words.len() == 2 && ["choice", "feedback"].contains(&words[0]))
    };
    let line = match line.split_once('：') {
        Some((head, value)) if is_head(head) => {
            format!("{head}: {}", value.trim()).trim_end().to_owned()
        }
        _ => line.to_owned(),
    };
    match line.split_once(": ") {
        Some(("expect" | "ever" | "always", _)) => line.replacen(" == ", " = ", 1),
        _ => line,
    }
}

fn prose(block: &str) -> String {
    let marks = block.chars().take_while(|it| *it == '＃').count();
    let block = match marks {
        0 => block.to_owned(),
        _ => format!(
            "{} {}",
            "#".repeat(marks),
            block.trim_start_matches('＃').trim_start()
        ),
    };
    let block = Vec::from_iter(block.lines().map(list_item)).join("\n");
    let part = |(at, part): (usize, &str)| match at % 2 {
        0 => with_bold(&without_tags(part)),
        _ => part.to_owned(),
    };
    Vec::from_iter(block.split('`').enumerate().map(part)).join("`")
}

/// Chinese numbers a list with `1、`. But `1、2、3` only counts.
fn list_item(line: &str) -> String {
    let is_digit = |it: char| it.is_ascii_digit();
    match line.split_once('、') {
        Some((number, text))
            if (1..=2).contains(&number.len())
                && number.chars().all(is_digit)
                && !text.starts_with(is_digit) =>
        {
            format!("{number}. {text}").trim_end().to_owned()
        }
        _ => line.to_owned(),
    }
}

/// Escapes the `<` of `List<T>`, which would begin an HTML tag.
fn without_tags(text: &str) -> String {
    let mut escaped = String::new();
    for (at, letter) in text.char_indices() {
        let rest = &text[at + letter.len_utf8()..];
        let is_tag = letter == '<'
            && rest.starts_with(|it: char| it.is_ascii_alphabetic() || "/!?".contains(it));
        if is_tag && !rest.starts_with("https://") && !escaped.ends_with('\\') {
            escaped.push('\\');
        }
        escaped.push(letter);
    }
    escaped
}

/// Markdown does not end bold text between punctuation and a letter, where Chinese has no space.
fn with_bold(text: &str) -> String {
    let is_punctuation =
        |it: char| !it.is_alphanumeric() && !it.is_whitespace() && !SPACER.contains(it);
    let parts = Vec::from_iter(text.split("**"));
    let part = |(at, part): (usize, &&str)| {
        let Some(after) = parts.get(at + 1).filter(|_| at % 2 == 1) else {
            return (*part).to_owned();
        };
        let spacer = |is_needed| if is_needed { SPACER } else { "" };
        let start = spacer(
            part.starts_with(is_punctuation) && parts[at - 1].ends_with(char::is_alphanumeric),
        );
        let end =
            spacer(part.ends_with(is_punctuation) && after.starts_with(char::is_alphanumeric));
        [start, part, end].concat()
    };
    Vec::from_iter(parts.iter().enumerate().map(part)).join("**")
}

/// Replaces an experiment's caption, which has one line.
pub(crate) fn set_caption(experiment: &mut FencedText, caption: &str) {
    let fields = experiment.fields()[1..].concat();
    experiment.body = prose(&Vec::from_iter(caption.split_whitespace()).join(" "));
    if experiment.fields().len() > 1 {
        // It would be read as a field.
        experiment.body = experiment.body.replacen(':', "\\:", 1);
    }
    experiment.body.extend(["\n", &fields]);
}
