//! Plays a failing case on the stage, over the lesson's own picture.

use std::rc::Rc;

use gloo_timers::callback::Timeout;
use lesson::exercise::Report;
use stage_kit::internal::draw_diagram;
use yew::prelude::*;

use super::Checks;
use crate::components::{Icon, icon};
use crate::lesson_page::context::Context;
use crate::lesson_page::player::controls::icon_button;
use crate::lesson_page::player::popup;
use crate::strings::Lang;
use crate::travel;

/// The most time that the steps before the last take in all, and the most for one, in milliseconds.
const LEAD_MS: u32 = 4_000;
const STEP_MS: u32 = 1_000;

pub(super) fn view(context: &Context, id: &str) -> Option<Html> {
    let report = context.checks.checked(id)?.report;
    let on_close = {
        let (hide, button) = (Checks::show(context, None), format!("[id=\"{id}\"] .check"));
        Callback::from(move |()| {
            hide.emit(());
            // The button that had the focus is gone.
            if let Ok(Some(check)) = gloo_utils::document().query_selector(&button) {
                popup::focus(&check);
            }
        })
    };
    Some(
        html! { <Case key={id} {report} lang={context.lang()} is_compact={context.projector.is_compact()} {on_close} /> },
    )
}

#[derive(Clone, PartialEq, Properties)]
struct CaseProps {
    /// It has at least one diagram.
    report: Rc<Report>,
    lang: Lang,
    is_compact: bool,
    on_close: Callback<()>,
}

#[derive(Clone, Copy, PartialEq)]
struct Playhead {
    index: usize,
    is_playing: bool,
}

#[component]
fn Case(props: &CaseProps) -> Html {
    let CaseProps {
        report,
        lang,
        is_compact,
        on_close,
    } = props;
    let last = report.diagrams.len() - 1;
    let playhead = use_state_eq(|| {
        let is_playing = last > 0 && travel::allows_motion();
        Playhead {
            index: if is_playing { 0 } else { last },
            is_playing,
        }
    });
    let (index, is_playing) = (playhead.index.min(last), playhead.is_playing);
    let set = playhead.setter();
    use_effect_with(*playhead, move |_| {
        let next = Playhead {
            index: index + 1,
            is_playing: index + 1 < last,
        };
        let timer = is_playing
            .then(|| Timeout::new(STEP_MS.min(LEAD_MS / last as u32), move || set.set(next)));
        move || drop(timer)
    });
    let go = |index: usize, is_playing: bool| {
        let set = playhead.setter();
        Callback::from(move |_: MouseEvent| set.set(Playhead { index, is_playing }))
    };
    let (sign, label, toggle) = if is_playing {
        (Icon::Pause, lang.say("Pause", "暂停"), go(index, false))
    } else if index < last {
        (Icon::Play, lang.say("Play", "播放"), go(index, true))
    } else {
        (Icon::Again, lang.say("Replay", "重播"), go(0, last > 0))
    };
    let onkeydown = {
        let (set, on_close) = (playhead.setter(), on_close.clone());
        Callback::from(move |event: KeyboardEvent| {
            // The keys must not move the run that this covers.
            event.stop_propagation();
            let step = |index| {
                set.set(Playhead {
                    index,
                    is_playing: false,
                })
            };
            match event.key().as_str() {
                "ArrowLeft" => step(index.saturating_sub(1)),
                "ArrowRight" => step(last.min(index + 1)),
                "Escape" => on_close.emit(()),
                _ => {}
            }
        })
    };
    let diagram = &report.diagrams[index];
    html! {
        <div class="failing-case no-print" role="group" aria-label={lang.say("The failing case", "失败的用例")} {onkeydown}>
            { draw_diagram(diagram, *lang, *is_compact) }
            <p aria-live={if is_playing { "off" } else { "polite" }}>{ diagram.caption.in_lang(*lang) }</p>
            <div class="controls">
                if last > 0 {
                    { icon_button(sign, label, false, toggle) }
                    { icon_button(Icon::Back, lang.say("Previous step", "上一步"), index == 0, go(index.saturating_sub(1), false)) }
                    <span>{ format!("{} / {}", index + 1, last + 1) }</span>
                    { icon_button(Icon::Next, lang.say("Next step", "下一步"), index == last, go(last.min(index + 1), false)) }
                }
                <button type="button" class="btn text small" onclick={on_close.reform(|_| ())}>{ icon(Icon::Cross) }{ lang.say("Close", "关闭") }</button>
            </div>
        </div>
    }
}
