//! A listing, in which the line that caused the stage's frame is highlighted.

use go_text::LineState;
use lesson::{Listing, say, split_comment};
use stage_kit::Still;
use yew::prelude::*;

use crate::components::go;
use crate::lesson_page::context::Context;

/// The index of the running line, and its values.
fn running<'a>(listing: Listing, still: &'a Still) -> Option<(usize, &'a str)> {
    let line = still.running(listing.id)?;
    Some((listing.lines_with(line.fragment).next()?, &line.values))
}

pub(crate) fn view(listing: Listing, context: &Context) -> Html {
    let running = running(listing, context.shown_still());
    let running = running.map(|(line, values)| (line, values.to_owned()));
    html! { <ListingView id={listing.id.to_owned()} code={listing.code.to_owned()} {running} /> }
}

#[derive(PartialEq, Properties)]
struct ListingViewProps {
    id: String,
    code: String,
    running: Option<(usize, String)>,
}

#[component]
fn ListingView(ListingViewProps { id, code, running }: &ListingViewProps) -> Html {
    let mut state = LineState::default();
    let row = |(at, line): (usize, &str)| {
        let indent = &line[..line.len() - line.trim_start().len()];
        let values = running
            .as_ref()
            .filter(|(line, _)| *line == at)
            .map(|(_, values)| format!("{indent}{values}"));
        let class = classes!("row", values.is_some().then_some("running"));
        html! {
            <span {class} data-values={values}>{ go::line(line, &mut state) }{ "\n" }</span>
        }
    };
    // The style sheet keeps room for the values, so that nothing below the listing moves.
    html! {
        <pre id={id.clone()} class={classes!("code", "numbered", running.is_none().then_some("idle"))} tabindex="0" data-language="go">
            <code>{ for code.lines().enumerate().map(row) }</code>
        </pre>
    }
}

/// The running line by itself, for a figure in the text, whose listing is off the screen.
pub(crate) fn running_line(context: &Context) -> Option<Html> {
    Listing::all(&context.page_state.lesson).find_map(|listing| {
        let (at, _) = running(listing, context.shown_still())?;
        let code = split_comment(listing.code.lines().nth(at)?).0.trim();
        // Before the lesson has shown its code, one line of it would be a riddle.
        let blocks = context.page_state.lesson.blocks.iter();
        let mut below =
            blocks.skip_while(|it| Listing::of(it).is_none_or(|it| it.id != listing.id));
        let cell = below
            .find(|it| matches!(it, lesson::Block::Cell(_)))?
            .id()?;
        (context.model.slot_of(cell) == context.model.live_slot()).then(|| code.into())
    })
}

/// The running lines of a still, which a screen reader gets with its caption.
pub(crate) fn spoken(still: &Still, context: &Context) -> Html {
    let line = |listing: Listing| {
        let (at, values) = running(listing, still)?;
        let (number, code) = (
            at + 1,
            split_comment(listing.code.lines().nth(at)?).0.trim(),
        );
        let words = say!(
            context.lang(),
            " Line {number}: {code}; {values}",
            "第 {number} 行：{code}；{values}"
        );
        Some(html! { <span class="vh">{ words }</span> })
    };
    Listing::all(&context.page_state.lesson)
        .filter_map(line)
        .collect()
}
