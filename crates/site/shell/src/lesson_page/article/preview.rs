//! The lesson's own output of a cell that you have not run, which appears when the stage follows
//! you there. It is pre-rendered, so it has its space from the start and costs the browser nothing.

use lesson::Lang;
use page_model::{Session, as_error};
use yew::prelude::*;

use super::output::{has_columns, is_aligned, reason, short_text};
use crate::lesson_page::any_stage::AnyStage;
use crate::lesson_page::context::Context;

/// The most commands whose output it shows, which are the last.
const COMMANDS_MAX: usize = 200;

/// In the browser, hydration adopts what the pre-renderer has written, as it does with the prose. Only a notebook brings its own.
pub(super) fn html(context: &Context, index: usize) -> AttrValue {
    if cfg!(all(feature = "ssr", not(target_arch = "wasm32"))) {
        return of_cell(context.stage, context.session, index, context.lang());
    }
    let id = &context.page_state.work.cells[index].id;
    let index = context
        .page_state
        .lesson
        .cells()
        .position(|it| it.id == *id);
    index
        .map(|it| context.static_html.preview(it))
        .unwrap_or_default()
}

fn escape(text: &str) -> std::borrow::Cow<'_, str> {
    html_escape::encode_double_quoted_attribute(text)
}

/// The output of the cell with this index in a session that is on the lesson's own run.
pub(in crate::lesson_page) fn of_cell(
    stage: &dyn AnyStage,
    session: &Session,
    index: usize,
    lang: Lang,
) -> AttrValue {
    let cell = &session.page_state.work.cells[index];
    let prose = |text: &str| format!("<p>{}</p>", escape(text));
    let fixed = |text: &str| match has_columns(text) {
        true => format!(
            "<pre class=\"unwrapped\" tabindex=\"0\">{}</pre>",
            escape(text)
        ),
        false => format!("<pre>{}</pre>", escape(text)),
    };
    let mut html = String::new();
    let setup = if cell.whole {
        0
    } else {
        session.setup_of(&cell.id)
    };
    let step = session.range_of(&cell.id).unwrap_or_default();
    let skipped = setup.max(step.len().saturating_sub(COMMANDS_MAX));
    let mut is_shortened = skipped > 0;
    let entry = |index: usize| stage.entry(session, session.player.current(), index + 1);
    for entry in step.skip(skipped).filter_map(entry) {
        if let Some(refusal) = entry.refusal() {
            html += &fixed(&as_error(refusal.message.in_lang(lang)));
            html += &prose(&reason(refusal, lang));
            continue;
        }
        let whole = entry.told(lang);
        if cell.whole || entry.is_help() {
            html += &fixed(&whole);
            continue;
        }
        let short = short_text(&entry, lang);
        is_shortened |= !whole.is_empty() && short != whole;
        html += &if is_aligned(&short) {
            fixed(&short)
        } else {
            prose(&short)
        };
    }
    if is_shortened && !cell.recorded().is_empty() {
        let label = lang.say("Full output", "完整输出");
        html += &format!(
            "<details><summary>{label}</summary>{}</details>",
            fixed(cell.recorded())
        );
    }
    html.into()
}
