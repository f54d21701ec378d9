//! Makes the stage follow the reader. `web/js/page/follow.js` says where they are, and the model decides what belongs there.

use std::cell::Cell;

use lesson::{Block, Prose, say};
use page_model::{Cause, Figure, OPENING, PointRun, ReaderEvent, ReadingPlace, RunOrigin};
use wasm_bindgen::prelude::*;
use yew::prelude::*;

use super::article::prose;
use super::context::Context;
use super::dispatch::Sender;
use super::host::{SLICE_MS, now};
use super::session::SharedSession;
use super::stage::runs_bar;
use crate::components::button;
use crate::storage;

/// Stored, and an attribute of the root element, while following is switched off.
const KEY: &str = "lockstep.still";
const ATTRIBUTE: &str = "data-still";

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_name = followReader)]
    fn follow_reader(on_place: JsValue, address: JsValue, restore: JsValue);
    #[wasm_bindgen(js_name = resumeFollowing)]
    fn resume_following();
    #[wasm_bindgen(js_name = holdStage)]
    fn hold_stage();
    #[wasm_bindgen(js_name = recheckPlace)]
    fn recheck_place();
    /// Unfolds an element of the text, and scrolls to its top.
    #[wasm_bindgen(js_name = revealBlock)]
    pub(super) fn reveal_block(block: &web_sys::Element);
    /// Scrolls a block to the reading line, or a slot into the window.
    #[wasm_bindgen(js_name = scrollToBlock)]
    pub(super) fn scroll_to_block(id: &str);
}

/// Listens to the reader's place, for the lifetime of the page.
#[hook]
pub(super) fn use_following(context: &Context<'_>) {
    let shared = context.shared.clone();
    let projector = context.projector.clone();
    let interface = context.interface.clone();
    let send = context.send.clone();
    // The learner's touches that the script has heard of.
    let known_touches = use_memo((), |()| Cell::new(0));
    let known = known_touches.clone();
    use_effect_with((), move |()| {
        // In the text, the opening figure plays when it wakes.
        let model = shared.model();
        if model.is_previewing() && model.reader().cause == Cause::Scrolling && !model.is_inline() {
            projector.cut(true);
        }
        drop(model);
        let address = {
            let shared = shared.clone();
            move || shared.model().address()
        };
        let restore = {
            let (shared, send) = (shared.clone(), send.clone());
            move |address: String| {
                let figure = shared.model().figure_at(&address);
                follow(&shared, figure, &send, ReaderEvent::Returned(address))
            }
        };
        let on_place = move |block, is_ahead, visible, has_moved, plays| {
            // On a busy machine, a scroll's timer can fire before the effect that would cancel it.
            let touches = shared.model().reader().touches;
            if known.replace(touches) != touches {
                return true;
            }
            let place = ReadingPlace {
                block,
                is_ahead,
                visible,
                has_moved,
            };
            let figure = shared.model().choose(&place);
            // The actions belong to an object of the picture that is about to go.
            let is_replaced = figure.as_ref() != shared.model().figure();
            if is_replaced && interface.has_offer() {
                interface.change(|layout| layout.popup = None);
            }
            follow(&shared, figure, &send, ReaderEvent::Scrolled(place, plays))
        };
        follow_reader(
            Closure::<dyn Fn(String, bool, String, bool, bool) -> bool>::new(on_place)
                .into_js_value(),
            Closure::<dyn Fn() -> String>::new(address).into_js_value(),
            Closure::<dyn Fn(String) -> bool>::new(restore).into_js_value(),
        );
    });
    use_effect_with(context.model.reader().touches, move |&touches| {
        known_touches.set(touches);
        hold_stage();
    });
    use_effect_with(context.awaited().len(), |_| recheck_place());
}

/// Sends an event that shows a figure. Returns false if that needs more time, of which it has had a slice.
fn follow(
    shared: &SharedSession,
    figure: Option<Figure>,
    send: &Sender,
    event: ReaderEvent,
) -> bool {
    let is_prepared = prepares(shared, figure.as_ref());
    if is_prepared {
        send.emit(event);
    }
    is_prepared
}

/// Spends a slice on what a figure needs, and returns whether it can now be drawn at once.
pub(super) fn prepares(shared: &SharedSession, figure: Option<&Figure>) -> bool {
    let start = now();
    while figure.is_some_and(|it| shared.own().prepare(it)) {
        if now() - start > SLICE_MS {
            return false;
        }
    }
    true
}

/// The line above a figure that is not in the run that the learner may expect, or whose changes hide the row of runs.
pub(super) fn note(context: &Context) -> Option<Html> {
    let lang = context.lang();
    let whose = context.model.own().whose();
    let has_left = matches!(
        whose,
        RunOrigin::Own(_) | RunOrigin::Shared | RunOrigin::Earlier
    );
    let Some(figure) = context.model.figure() else {
        // A still keeps the room for the row of runs.
        let has_row = context.sources.is_still && (has_left || runs_bar::has_tabs(context));
        return has_row.then(|| html! { <div class="stage-head"><p class="whose">{ runs_bar::name(context, context.run.current()) }</p></div> });
    };
    if let Some(run) = &figure.run {
        return Some(point_run_note(context, run));
    }
    if figure.branch.is_some() {
        let words = lang.say("This is your own run.", "这是你自己的运行。");
        return Some(html! { <div class="stage-head"><p class="whose">{ words }</p></div> });
    }
    // In the text, this line would push down the cell that you have just edited.
    let cell = context
        .page_state
        .drawing
        .as_ref()
        .and_then(|it| it.cell.as_ref());
    let is_above_edits = cell.is_some_and(|(cell, _)| {
        let own = context.model.own();
        own.page_state
            .work
            .cells
            .iter()
            .take(cell + 1)
            .all(|it| it.is_original())
    });
    if !has_left
        || is_above_edits && context.model.is_inline()
        || context.model.staged_challenge().is_some()
    {
        return None;
    }
    let show = context.send.reform(move |_: MouseEvent| {
        // The button goes with this line.
        super::player::focus();
        ReaderEvent::ShowOwn
    });
    Some(html! {
        <p class="lesson-run no-print">
            <span>{ lang.say("This is the lesson’s run.", "这是课程原本的运行。") }</span>
            { button("btn text small", lang.say("Show yours", "显示你的运行"), show) }
        </p>
    })
}

/// The line above the run behind a point of a chart.
fn point_run_note(context: &Context, run: &PointRun) -> Html {
    let (lang, seed) = (context.lang(), run.seed);
    let title = context
        .layout
        .run_title
        .as_ref()
        .filter(|(of, _)| **of == *run);
    let title = title.map_or_else(
        || {
            say!(
                lang,
                "A run of an experiment (seed {seed})",
                "实验中的一次运行（种子 {seed}）"
            )
        },
        |(_, title)| title.clone(),
    );
    let to_chart = Callback::from(|_| {
        super::dom::find(".experiment-chart").inspect(super::dom::focus_and_scroll);
    });
    let has_own_run = context.page_state.lesson.laboratory && !context.page_state.is_embedded;
    html! {
        <p class="lesson-run no-print">
            <span>{ title }</span>
            if has_own_run { { button("btn text small to-chart", lang.say("Back to the chart", "回到图表"), to_chart) } }
            if has_own_run { { button("btn text small", lang.say("Show yours", "显示你的运行"), context.on(ReaderEvent::ShowOwn)) } }
        </p>
    }
}

/// The line above a picture at which saved work has opened, while the text is at its top.
pub(super) fn resumed(context: &Context) -> Option<Html> {
    let (model, lang) = (context.model, context.lang());
    let is_due = model.reader().cause == Cause::SavedWork && !model.is_inline();
    let block = is_due.then(|| model.staged())??.block;
    if block == model.block_in(OPENING) {
        return None;
    }
    Some(html! {
        <p class="lesson-run resumed no-print">
            <span>{ lang.say("This is where you stopped.", "这是你上次停下的地方。") }</span>
            { go_to_text(context, block) }
            { button("btn text small", lang.say("Show the first picture", "显示第一张图"), context.on(ReaderEvent::Show(OPENING.to_owned()))) }
        </p>
    })
}

/// The same where the figures are in the text. That picture is far below, so this names its section.
pub(super) fn resumed_in_text(context: &Context) -> Option<Html> {
    let (model, lang) = (context.model, context.lang());
    let block = model.reader().stopped_at.as_ref();
    let block = block.filter(|it| model.is_inline() && **it != model.block_in(OPENING))?;
    let blocks = context.page_state.lesson.blocks.iter();
    let above = blocks.take_while(|it| it.id() != Some(block));
    let headings = above.filter_map(|it| match it {
        Block::Prose(Prose::Heading { text, .. }) => Some(text),
        _ => None,
    });
    let section = headings.last()?;
    Some(html! {
        <p class="changed small quiet resumed no-print">
            { lang.say("This is where you stopped: ", "这是你上次停下的地方：") }
            <b>{ prose::inline(section, context.page) }</b>{ " " }
            { go_to_text(context, block.clone()) }
        </p>
    })
}

fn go_to_text(context: &Context, block: String) -> Html {
    let model = context.model;
    let place = if model.is_inline() {
        model.slot_of(&block)
    } else {
        block.clone()
    };
    let go_there = context.send.reform(move |_: MouseEvent| {
        scroll_to_block(&place);
        ReaderEvent::Show(block.clone())
    });
    button(
        "btn text small",
        context.lang().say("Go to its text", "跳到对应的正文"),
        go_there,
    )
}

/// The item of the player's menu that switches following on and off.
pub(super) fn switch(context: &Context) -> Html {
    let is_on = !gloo::utils::document_element().has_attribute(ATTRIBUTE);
    let (send, interface) = (context.send.clone(), context.interface.clone());
    let onclick = Callback::from(move |_: MouseEvent| {
        // Without storage, the choice holds for this page.
        let _ = gloo::utils::document_element().toggle_attribute_with_force(ATTRIBUTE, is_on);
        if is_on {
            storage::set(KEY, &true);
            send.emit(ReaderEvent::ShowOwn);
        } else {
            storage::remove(KEY);
            resume_following();
            interface.change(|_| {});
        }
    });
    let label = context.lang().say("Follow the text", "图跟随正文");
    html! { <button type="button" class="item" aria-pressed={is_on.to_string()} {onclick}>{ label }</button> }
}
