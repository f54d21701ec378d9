//! Shows a parse error as a terminal does: the line, with a caret under the error.

use lesson::say;
use page_model::ParseFailure;
use yew::prelude::*;

use crate::strings::Lang;

/// The error message and the offending line, with a caret under the error.
pub(crate) fn caret(text: &str, failure: &ParseFailure, lang: Lang) -> Html {
    let start = failure.span.start.min(text.len());
    let line_start = text[..start].rfind('\n').map_or(0, |at| at + 1);
    let line_end = text[start..].find('\n').map_or(text.len(), |at| start + at);
    let number = text[..start].matches('\n').count() + 1;
    let before: String = text[line_start..start].chars().map(blank).collect();
    let marked = failure.span.end.min(line_end).saturating_sub(start);
    let rest = "~".repeat(
        text.get(start..start + marked)
            .map_or(0, |word| word.chars().count())
            .saturating_sub(1),
    );
    let message = failure.message.in_lang(lang);
    html! {
        <>
            <span class="message">{ say!(lang, "line {number}: {message}", "第 {number} 行：{message}") }</span>
            <pre class="caret">{ &text[line_start..line_end] }{ "\n" }{ before }<b>{ "^" }{ rest }</b></pre>
        </>
    }
}

/// Whitespace as wide as `c`. An ideograph takes two columns.
fn blank(c: char) -> char {
    if c == '\t' {
        '\t'
    } else if c as u32 >= 0x2e80 {
        '\u{3000}'
    } else {
        ' '
    }
}
