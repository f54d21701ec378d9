//! For code that was run with its own data: each element's share, and the question which shares are intended.

use lesson::say;
use shuffle_world::script::{Measure, OwnShares};
use stage_kit::shapes::*;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::{CEILING_Y, SIZE};
use crate::strings::{Lang, times};

/// The width of the mark at a stated share.
const MARK_WIDTH: f64 = 3.0;
/// The height of an element's row, and of its bar.
const ROW: f64 = 26.0;
const BAR_HEIGHT: f64 = 16.0;
/// The space for an element's name, and for its share.
const NAME_WIDTH: f64 = 110.0;
const SHARE_WIDTH: f64 = 60.0;
/// No less than the size of the text.
const FONT_SIZE: f64 = 14.0;

/// A bar for each element, with a mark at its intended share.
pub(super) fn chart(own: &OwnShares, lang: Lang) -> Html {
    let title = match own.measure {
        Measure::Pick => lang.say("How often each element is picked", "每个元素被选中的占比"),
        Measure::Sample(_) => lang.say(
            "How often each element is in the sample",
            "每个元素进入样本的占比",
        ),
        Measure::FirstPlace => {
            lang.say("How often each element comes first", "每个元素排第一的占比")
        }
    };
    let intended = own.intended().unwrap_or_default();
    let trials = charts::count(own.trials, lang);
    let mut basis = match own.trials {
        0 => say!(lang, "exact probabilities", "精确概率"),
        _ => lang.say(
            format!("{trials} trials"),
            format!("{}试验", times(&trials)),
        ),
    };
    if !intended.is_empty() {
        basis += lang.say("; marks show your shares", "；竖线是预期份额");
    }
    let most = own
        .shares
        .iter()
        .chain(&intended)
        .copied()
        .fold(0.0, f64::max);
    let length = |share: f64| (SIZE.0 - NAME_WIDTH - SHARE_WIDTH) * share / most;
    let mut shapes = vec![
        text("b start", (0.0, 10.0), title),
        text("quiet start", (0.0, 28.0), basis),
    ];
    let mut spoken = Vec::new();
    for (at, (name, &share)) in own.names.iter().zip(&own.shares).enumerate() {
        let y = CEILING_Y + ROW * (at as f64 + 0.5);
        let percent = charts::percent(share, lang);
        spoken.push(format!("{name} {percent}"));
        let bar = (length(share), BAR_HEIGHT);
        shapes.extend([
            text("start", (0.0, y), shortened(name)),
            rect("plain solid", (NAME_WIDTH, y - BAR_HEIGHT / 2.0), bar, 0.0),
            text("start", (SIZE.0 - SHARE_WIDTH + 8.0, y), percent),
        ]);
        shapes.extend(intended.get(at).map(|&meant| {
            let corner = (
                NAME_WIDTH + length(meant) - MARK_WIDTH / 2.0,
                y - ROW / 2.0 + 2.0,
            );
            rect("c2 solid", corner, (MARK_WIDTH, ROW - 4.0), 0.0)
        }));
    }
    let height = CEILING_Y + ROW * own.names.len() as f64;
    let label = [title, &spoken.join(lang.say(", ", "，"))].join(lang.say(": ", "："));
    html! {
        <svg class="scene" viewBox={format!("0 0 {} {height}", SIZE.0)} role="img" aria-label={label}>{ for shapes }</svg>
    }
}

/// The end of a name that is too long, because addresses differ there. The report has all of it.
fn shortened(name: &str) -> String {
    let fits = |at: &usize| text_width(&name[*at..], FONT_SIZE) <= NAME_WIDTH - FONT_SIZE - 6.0;
    match name.char_indices().map(|(at, _)| at).find(fits) {
        Some(0) | None => name.to_owned(),
        Some(at) => format!("…{}", &name[at..]),
    }
}

#[derive(Clone, Debug, PartialEq, Properties)]
pub(super) struct QuestionProps {
    pub lang: Lang,
    /// What the text states now.
    pub stated: String,
    /// The number of elements.
    pub count: usize,
    /// Runs the code again with these intended shares.
    pub answer: Callback<String>,
}

/// Asks for the intended shares.
#[component]
pub(super) fn Question(props: &QuestionProps) -> Html {
    let QuestionProps { lang, count, .. } = *props;
    let field = use_node_ref();
    // A `value` attribute would undo the typing at each render of the other side's run.
    use_effect_with((field.clone(), props.stated.clone()), |(field, stated)| {
        if let Some(field) = field.cast::<HtmlInputElement>() {
            field.set_value(stated);
        }
    });
    let onsubmit = {
        let field = field.clone();
        props.answer.reform(move |event: SubmitEvent| {
            event.prevent_default();
            field
                .cast::<HtmlInputElement>()
                .map(|it| it.value())
                .unwrap_or_default()
        })
    };
    let equal = props.answer.reform(|_: MouseEvent| "equal".to_owned());
    html! {
        <form class="judged-code" {onsubmit}>
            <label class="option">
                { lang.say("Intended shares", "预期份额") }
                <input ref={field} type="text" maxlength="1000" autocomplete="off" autocapitalize="off" spellcheck="false"
                    placeholder={say!(lang, "{count} numbers, in order", "按顺序填 {count} 个数")} />
            </label>
            <button class="btn small" type="submit">{ lang.say("Compare", "比较") }</button>
            <button class="btn small" type="button" onclick={equal}>{ lang.say("Equal shares", "份额均等") }</button>
        </form>
    }
}
