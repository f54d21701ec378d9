//! The stage: the picture of the world, the drawer beside it, and its caption and the player under it.
//!
//! | Modules | Job |
//! | --- | --- |
//! | `focus`, `film` | which panels are shown, and how the run got to its position |
//! | `drawings` | which drawings a page starts with, and the download of another |
//! | `description`, `drawer` | the picture in words and numbers; causes, and the trace |
//! | `goals` | what is wanted, and whether it holds |
//! | `touch`, `slider` | the actions of an object, and a number to drag |
//! | `pointing`, `marks` | a question that is answered in the picture |
//! | `runs_bar`, `rename`, `comparison` | a tab per run, and two runs side by side |

use std::rc::Rc;

use page_model::{Figure, QuestionEvent, RunOrigin};
use yew::prelude::*;

use super::article::scroll::use_scroll_to_subject;
use super::context::{Context, Sources};
use super::{following, interaction, notebook, player, playground, previews, region};
use crate::components::{Icon, icon};
use crate::travel;
use marks::Marks;

pub(super) mod comparison;
pub(crate) mod description;
pub(super) mod drawer;
pub(crate) mod drawings;
pub(super) mod film;
pub(super) mod focus;
pub(super) mod goals;
pub(super) mod marks;
pub(super) mod pointing;
pub(super) mod rename;
pub(super) mod runs_bar;
pub(super) mod slider;
pub(super) mod touch;

/// The right side of the page, unless the figures are in the text.
pub(super) fn view(context: &Context, onkeydown: Callback<KeyboardEvent>) -> Html {
    html! { if !context.model.is_inline() { <StageView sources={context.sources.clone()} {onkeydown} /> } }
}

#[derive(Clone, Properties)]
pub(super) struct StageViewProps {
    pub sources: Rc<Sources>,
    pub onkeydown: Callback<KeyboardEvent>,
}

impl PartialEq for StageViewProps {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.sources, &other.sources)
    }
}

/// It renders with the body, and by itself for each frame of a film.
#[component]
pub(super) fn StageView(StageViewProps { sources, onkeydown }: &StageViewProps) -> Html {
    region::count_render("stage");
    let model = sources.shared.model();
    let context = Context::new(sources, &model, model.shown());
    let projector = sources.projector.clone();
    let view = projector.view();
    let frame = context.projection.as_ref().map(|it| it.frame.0);
    film::use_frames(&projector, !sources.is_still);
    let position = (context.run.current(), context.run.position(), frame);
    let is_running = model.is_running();
    use_scroll_to_subject((!sources.is_still && !is_running).then_some(position));
    use_effect(move || projector.pose());
    let is_drawn = drawings::use_download(&context, &view.panels);
    previews::use_program(&context);
    let marks = Marks::of(&context).filter(|_| is_drawn);
    // In a running picture the hint stays on its object from beat to beat.
    let invites =
        is_drawn && (frame.is_none() || is_running) && !sources.is_still && invites_touch(&context);
    let resting_at = (!is_running).then_some(context.run.position());
    touch::use_hint(&context, invites.then_some((resting_at, view)));
    slider::use_invitation(&context);
    let root = use_node_ref();
    marks::use_marks(&root, marks);
    let html = content(&context, root, onkeydown.clone());
    interaction::use_download(&context);
    html
}

/// Whether the picture is that of the cell with `invite=`, and nothing else asks for a click.
fn invites_touch(context: &Context) -> bool {
    let (model, layout) = (context.model, &context.layout);
    let state = context.page_state;
    let is_inviting = |figure: Figure| {
        let focus = context.session.staging().of(&figure.block);
        figure.branch.is_none() && focus.is_some_and(|it| it.invited().is_some())
    };
    let is_asking = state.playback.pointing.is_some()
        || state.playback.asking.is_some()
        || state.reviewing.is_some();
    !layout.has_touched
        && layout.popup.is_none()
        && !is_asking
        && model.own_changes().is_empty()
        && model.staged().is_some_and(is_inviting)
}

fn content(context: &Context, root: NodeRef, onkeydown: Callback<KeyboardEvent>) -> Html {
    let (page_state, lang) = (context.page_state, context.lang());
    let (is_inline, is_live) = (context.model.is_inline(), !context.sources.is_still);
    let view = context.projector.view();
    let (mut here, beside) = context.stills().clone();
    let program = || previews::program_picture(context, view.is_compact);
    if let Some(other) = playground::example(context)
        .or_else(program)
        .or_else(|| notebook::empty_stage(context))
    {
        (here.html, here.caption) = other;
    }
    let untouched = film::untouched(context, &view, &here);
    let (mut drawing, mut previous) = match &context.projection {
        Some(projection) => (projection.still.html.clone(), projection.previous.clone()),
        None => (here.html, None),
    };
    untouched.dim(&mut drawing);
    if let Some((_, previous)) = &mut previous {
        untouched.dim(previous);
    }
    // Not on the click, which may be a control's and start the next film.
    let settle = {
        let projector = context.projector.clone();
        Callback::from(move |event: PointerEvent| {
            // A finger beside the objects is scrolling.
            let target = event.target_unchecked_into::<web_sys::Element>();
            if !is_inline || matches!(target.closest("[data-point], button"), Ok(Some(_))) {
                projector.settle();
            }
        })
    };
    let layout = match page_state.playback.beside {
        Some(_) => Some("two"),
        None => (!here.caption.is_empty()).then_some("fitted"),
    };
    let views = || interaction::views(context);
    let has_left =
        context.run.branches().count() > 1 || context.session.whose() != RunOrigin::Lesson;
    let has_left = has_left && is_live && runs_bar::has_learners_runs(context);
    let runs_bar = has_left.then(|| (views()?.runs_bar)(context)).flatten();
    let has_runs_bar = runs_bar.is_some();
    let has_drawer =
        is_live && (page_state.playback.drawer.is_some() || context.layout.has_numbers);
    let name = |branch: usize| runs_bar::name(context, branch);
    html! {
        <div ref={root} class={if is_live { "stage" } else { "still-figure" }}
            role={if is_inline { "group" } else { "complementary" }} aria-label={lang.say("Picture", "图")} {onkeydown}>
            <p class="script-less">{ lang.say(
                "Enable JavaScript to play the run, edit the cells and check your answers.",
                "没有 JavaScript，这个页面是静止的。启用之后，你可以播放运行、修改单元格，答案也会有评判。",
            ) }</p>
            if let Some(note) = following::resumed(context) { { note } }
            if let Some(runs_bar) = runs_bar.or_else(|| following::note(context)) { { runs_bar } }
            if context.model.has_goals() { { goals::view(context) } }
            <div class={classes!("stage-body", (!has_drawer).then_some("wide"))}>
                <div class={classes!("pics", layout)} id={context.id("stage-panel")} tabindex={is_live.then_some("-1")} role={(is_live && runs_bar::has_tabs(context)).then_some("tabpanel")} onpointerdown={settle}
                    onclick={context.model.practice().map(|_| marks::on_click(context))}>
                    if !is_inline { { banner(context) } }
                    { picture(drawing, previous, page_state.playback.beside.map(|_| name(context.run.current())), slider::handles(context)) }
                    if let Some((branch, beside)) = page_state.playback.beside.zip(beside) {
                        <div class="ties" aria-hidden="true"></div>
                        { picture(beside.html, None, Some(name(branch)), None) }
                        { views().map(|views| (views.difference)(context)).unwrap_or_default() }
                    }
                </div>
                { has_drawer.then(|| Some((views()?.drawer)(context))).flatten().unwrap_or_default() }
            </div>
            { description::caption(context, &here.caption) }
            if let Some(slider) = slider::view(context) { { slider } }
            { player::view(context, has_runs_bar) }
            if is_inline && page_state.playback.pointing.is_none() { { banner(context) } }
        </div>
    }
}

/// `previous` is the frame from which objects are travelling, with its key.
fn picture(
    drawing: Html,
    previous: Option<(String, Html)>,
    name: Option<String>,
    handles: Option<Html>,
) -> Html {
    let class = classes!("pic", handles.is_some().then_some("has-handles"));
    html! {
        <div {class}>
            if let Some(name) = name { <h3>{ name }</h3> }
            { drawing }
            if let Some((key, previous)) = previous { { travel::overlay(&key, previous) } }
            if let Some(handles) = handles { { handles } }
        </div>
    }
}

/// The line above the picture about a prediction: how to answer it, that playback waits for it, or how it was answered.
fn banner(context: &Context) -> Html {
    let lang = context.lang();
    if let Some(id) = &context.page_state.playback.pointing {
        return html! {
            <p class="pointing" role="status">
                <span>{ lang.say("Click your answer in the picture.", "在图中点出你的答案。") }</span>
                <a href={format!("#{id}")}>{ lang.say("The question", "看题目") }</a>
                <button type="button" class="btn icon small text" aria-label={lang.say("Don’t answer now", "先不回答")}
                    onclick={context.on(QuestionEvent::Pointing(None))}>{ icon(Icon::Cross) }</button>
            </p>
        };
    }
    if let Some(id) = &context.page_state.playback.asking {
        return html! {
            <p class="pointing" role="status">
                <a href={format!("#{id}")}>{ lang.say("What do you expect?", "你觉得会怎样？") }</a>
                <span>{ lang.say("Press Play to continue without answering.", "不回答也可以，按“播放”继续。") }</span>
            </p>
        };
    }
    marks::key(context).unwrap_or_default()
}
