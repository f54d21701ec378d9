//! The two languages of the interface. Each component holds its own strings, as `lang.say("Next", "下一步")`, so that both
//! are side by side and neither can be forgotten.

use lesson::Sentence;
pub use lesson::{Lang, plural};

/// The current document's language, for code without access to the `Page`.
#[must_use]
pub fn of_document() -> Lang {
    let tag = gloo_utils::document_element().get_attribute("lang");
    match tag.is_some_and(|tag| tag.starts_with("zh")) {
        true => Lang::Zh,
        false => Lang::En,
    }
}

/// Joins sentences, one per line.
#[must_use]
pub fn in_lines<'a>(text: impl IntoIterator<Item = &'a Sentence>, lang: Lang) -> String {
    let lines: Vec<&str> = text.into_iter().map(|line| line.in_lang(lang)).collect();
    lines.join("\n")
}

/// Appends the Chinese measure word for "times": with a space after digits, and without one after 万 or 亿.
#[must_use]
pub fn times(count: &str) -> String {
    let close = count.ends_with(['万', '亿']);
    format!("{count}{}次", if close { "" } else { " " })
}
