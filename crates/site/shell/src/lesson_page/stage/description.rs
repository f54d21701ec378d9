//! A picture in words: its caption, and the numbers behind it.

use charts::{Description, Table};
use page_model::{Cause, Clock};
use yew::prelude::*;

use crate::lesson_page::article::listing;
use crate::lesson_page::context::Context;
use crate::strings::{Lang, without_direction_controls};

/// The line under the picture. `present` is the caption at the run's position. The complete drawing has none, and gets the
/// finding of its description instead.
pub(in crate::lesson_page) fn caption(context: &Context, present: &str) -> Html {
    let lang = context.lang();
    let description = context.description();
    let bold = |caption: &str| html! { <b>{ without_direction_controls(caption) }</b> };
    let is_playing = context.projector.is_playing();
    let at_rest = match present {
        "" => finding(description, lang),
        _ => bold(present),
    };
    let of_frame = context.projection.as_ref().map(|projection| match present {
        "" => finding(&context.projector.description(), lang),
        _ if is_playing => bold(&projection.caption),
        _ => bold(&projection.still.caption),
    });
    // Screen readers hear the result of a film once, and otherwise only the frames that the learner steps to.
    let (announced, passing) = match of_frame {
        Some(frame) if !is_playing => (frame, None),
        frame => (at_rest, frame),
    };
    let spoken = if passing.is_some() {
        &context.stills().0
    } else {
        context.shown_still()
    };
    html! {
        <div class="description">
            <div id={context.id("in-words")}>
                <p role="status" aria-live={(context.model.reader().cause == Cause::Scrolling || context.model.is_running()).then_some("off")} class={passing.as_ref().map(|_| "vh")}>{ announced }{ listing::spoken(spoken, context) }</p>
                if context.model.clock() != Clock::Absent && !context.sources.is_still {
                    <Aftermath caption={present.to_owned()} moment={context.model.since_action().map(|(action, ms)| (action, (ms / REPORT_MS).min(REPORTS)))} />
                }
                if let Some(passing) = passing { <p aria-hidden="true">{ passing }</p> }
                if !present.is_empty() { <div class="printed-finding">{ finding(description, lang) }</div> }
                // The menu needs the program. This is part of the pre-rendered page only.
                if !context.projector.is_connected() {
                    <details class="numbers script-less">
                        <summary>{ lang.say("Table", "表格") }</summary>
                        { in_full(description, lang) }
                    </details>
                }
            </div>
        </div>
    }
}

/// After an action on a running picture, a screen reader hears its caption this often, and then this many times more.
const REPORT_MS: u64 = 3_000;
const REPORTS: u64 = 4;
/// The most captions that it hears after one action.
const HEARD_MAX: usize = 16;

#[derive(PartialEq, Properties)]
struct AftermathProps {
    caption: String,
    /// The action, and the number of the report that is due.
    moment: Option<(u64, u64)>,
}

/// Announces what an action has done: each caption that says something new, and now and then one that has only other numbers.
/// The caption itself changes with every beat, too often to be read out.
#[component]
fn Aftermath(AftermathProps { caption, moment }: &AftermathProps) -> Html {
    let state = use_mut_ref(|| (None, Vec::<String>::new()));
    let (latest, heard) = &mut *state.borrow_mut();
    let before = std::mem::replace(latest, *moment);
    let action = |moment: Option<(u64, u64)>| moment.map(|(action, _)| action);
    if action(before) != action(*moment) {
        heard.clear();
    }
    let is_new = heard.iter().all(|it| wording(it) != wording(caption));
    let is_due = before != *moment && heard.last() != Some(caption);
    if moment.is_some() && (is_new || is_due) && heard.len() < HEARD_MAX {
        heard.push(caption.clone());
    }
    html! { <div class="vh aftermath" aria-live="polite">{ for heard.iter().map(|it| html! { <div>{ it }</div> }) }</div> }
}

/// A caption without its numbers. A name such as `n3` keeps its digit.
fn wording(caption: &str) -> String {
    let mut words = String::new();
    for next in caption.chars() {
        if !next.is_ascii_digit() || words.ends_with(|last: char| last.is_ascii_alphabetic()) {
            words.push(next);
        }
    }
    words
}

/// The drawer's content: the description of the moment that the stage shows.
pub(in crate::lesson_page) fn numbers(context: &Context) -> Html {
    html! { <div class="numbers">{ in_full(&context.projector.description(), context.lang()) }</div> }
}

fn in_full(description: &Description, lang: Lang) -> Html {
    html! {
        <>
            <p>{ finding(description, lang) }</p>
            if !description.table.rows.is_empty() { { table(&description.table) } }
        </>
    }
}

fn finding(description: &Description, lang: Lang) -> Html {
    html! {
        <>
            if !description.verdict.is_empty() { <b>{ without_direction_controls(&description.verdict) }</b>{ lang.say(" ", "") } }
            { without_direction_controls(&description.finding) }
        </>
    }
}

/// Renders a table of text.
pub fn table(table: &Table) -> Html {
    html! {
        <div class="scroll" tabindex="0" role="group" aria-label={table.caption.clone()}>
            <table class="tbl">
                if !table.caption.is_empty() { <caption>{ &table.caption }</caption> }
                <thead><tr>{ for table.headers.iter().map(|header| html! { <th scope="col">{ header }</th> }) }</tr></thead>
                <tbody>
                    { for table.rows.iter().map(|row| html! {
                        <tr>{ for row.iter().enumerate().map(|(i, cell)| match i {
                            0 => html! { <th scope="row">{ cell }</th> },
                            _ => html! { <td>{ cell }</td> },
                        }) }</tr>
                    }) }
                </tbody>
            </table>
        </div>
    }
}
