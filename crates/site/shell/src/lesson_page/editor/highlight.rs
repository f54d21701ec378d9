//! Syntax highlighting of a cell.

use lesson::Verb;
use page_model::ParseFailure;
use yew::prelude::*;

use super::completion::comes_before_verb;

/// The longest text that is highlighted, in bytes, because each word becomes a DOM element. Longer text scrolls within
/// its field: at full height, every key press would lay it out twice, along with everything below.
pub(super) const MAX_HIGHLIGHTED: usize = 5_000;

/// Highlights verbs, options, comments and the parse error.
pub(super) fn highlight(text: &str, verbs: &[Verb], failure: Option<&ParseFailure>) -> Html {
    if text.len() > MAX_HIGHLIGHTED {
        return html! { <>{ text }{ "\u{200b}" }</> };
    }
    let mut offset = 0;
    let lines = text.split_inclusive('\n').map(|line| {
        let start = offset;
        offset += line.len();
        if line.trim_start().starts_with('#') {
            return html! { <i class="comment">{ line }</i> };
        }
        let mut first = true;
        let mut at = start;
        line.split_inclusive(char::is_whitespace)
            .map(|word| {
                let bare = word.trim_end();
                let span = at..at + bare.len();
                at += word.len();
                let wrong = failure.is_some_and(|failure| {
                    !bare.is_empty()
                        && failure.span.start < span.end
                        && span.start < failure.span.end
                });
                let verb = first && verbs.iter().any(|verb| verb.name == bare);
                first &= comes_before_verb(bare);
                let flag = bare.starts_with('-') || bare.contains('=');
                let class = classes!(
                    verb.then_some("verb"),
                    (flag && !verb).then_some("flag"),
                    wrong.then_some("wrong")
                );
                html! { <><span {class}>{ bare }</span>{ &word[bare.len()..] }</> }
            })
            .collect::<Html>()
    });
    // A trailing newline needs a character after it to take up a line, as it does in the text area.
    html! { <>{ for lines }{ "\u{200b}" }</> }
}
