//! The lesson's own output of a cell that you have not run, which appears when the stage follows
//! you there. It is pre-rendered, so it has its space from the start and costs the browser nothing.

use yew::prelude::*;

use crate::lesson_page::context::Context;

/// Hydration adopts what the pre-renderer has written, as it does with the prose.
#[cfg(not(all(feature = "ssr", not(target_arch = "wasm32"))))]
pub(super) fn html(_: &Context, _: usize) -> AttrValue {
    AttrValue::default()
}

#[cfg(all(feature = "ssr", not(target_arch = "wasm32")))]
pub(super) fn html(context: &Context, index: usize) -> AttrValue {
    use page_model::as_error;

    use super::output::{has_columns, is_aligned, reason, short_text};
    use crate::prerender::escape;

    let lang = context.lang();
    let cell = &context.page_state.work.cells[index];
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
        context.session.setup_of(&cell.id)
    };
    let mut is_shortened = setup > 0;
    let step = context.session.range_of(&cell.id).unwrap_or_default();
    for entry in step
        .skip(setup)
        .filter_map(|index| context.entry(index + 1))
    {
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
