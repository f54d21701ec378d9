//! The player's menu, which holds every control that a learner can finish a lesson without.

use page_model::{Drawer, FigureEvent, Move, PageEvent, PlayerEvent, RunEvent, SPEEDS};
use web_sys::HtmlSelectElement;
use yew::prelude::*;

use super::controls::icon_button;
use super::popup::Popup;
use super::position_text;
use crate::components::{Icon, button};
use crate::lesson_page::article::notes;
use crate::lesson_page::context::Context;
use crate::lesson_page::following;
use crate::lesson_page::interface::{Layout, PopupKind};
use crate::lesson_page::saving::embed::EmbedButton;
use crate::lesson_page::saving::export::{self, CopyLink, Format};
use crate::lesson_page::stage::focus::Choice;
use crate::lesson_page::stage::runs_bar;

pub(in crate::lesson_page) fn view(context: &Context) -> Html {
    let lang = context.lang();
    let state = context.page_state;
    let item = |label: &'static str,
                is_on: Option<bool>,
                event: Option<PageEvent>,
                change: fn(&mut Layout)| {
        let send = context.send.clone();
        let interface = context.interface.clone();
        let onclick = Callback::from(move |_: MouseEvent| {
            if let Some(event) = &event {
                send.emit(event.clone());
            }
            interface.change(|layout| layout.popup = None);
            interface.change(change);
        });
        html! { <button type="button" class="item" aria-pressed={is_on.map(|is_on| is_on.to_string())} {onclick}>{ label }</button> }
    };
    let has_numbers = context.layout.has_numbers;
    let show_numbers: fn(&mut Layout) = match has_numbers {
        true => |_| (),
        false => |layout| layout.has_numbers = true,
    };
    let play = match context.run.position() < context.run.len() {
        true => lang.say("Play to the end", "播放到结尾"),
        false => lang.say("Play from the start", "从头播放"),
    };
    let play_all = {
        let (projector, interface) = (context.projector.clone(), context.interface.clone());
        Callback::from(move |_| {
            // Playback may stop at a question, and the player's button then continues it.
            super::focus();
            projector.play_all();
            interface.change(|layout| layout.popup = None);
        })
    };
    let beside = runs_bar::beside(context).filter(|_| !state.is_embedded);
    let can_undo = context.model.can_undo() || runs_bar::can_undo_run(context);
    // The focus leaves the menu, which closes it.
    let reveal_export = export::on_reveal(context);
    html! {
        <Popup key="menu" label={lang.say("More", "更多")} anchor={super::more_button()} close={context.interface.on(|layout| layout.popup = None)}>
            { item(lang.say("Timeline", "时间线"), Some(context.layout.has_timeline), None, |layout| layout.has_timeline = !layout.has_timeline) }
            { item(lang.say("The numbers", "数字"), Some(has_numbers), Some(PlayerEvent::Close.into()), show_numbers) }
            { item(lang.say("Trace", "运行记录"), Some(state.playback.drawer == Some(Drawer::Trace)), Some(PlayerEvent::Trace.into()), |_| ()) }
            if let Some((label, event)) = beside { { item(label, None, Some(event), |_| ()) } }
            if !state.lesson.laboratory && !state.is_embedded && state.reviewing.is_none() && !context.model.is_inline() { { following::switch(context) } }
            { views(context) }
            <hr />
            { steps(context) }
            { frames(context) }
            { speeds(context) }
            if !context.run.is_empty() && !state.playback.playing { { button("item", play, play_all) } }
            if can_undo { { item(lang.say("Undo", "撤销"), None, Some(RunEvent::Undo.into()), |_| ()) } }
            if context.model.can_continue() {
                { item(lang.say("Continue the lesson from here", "从这里继续本课"), None, Some(FigureEvent::ContinueFigure.into()), |_| ()) }
            }
            <hr />
            if !state.is_embedded && state.reviewing.is_none() {
                { share(context) }
                { notes::add_button(context, "item") }
                <button type="button" class="item" onclick={reveal_export}>{ lang.say("Save and export", "保存与导出") }</button>
            }
            { item(lang.say("Keyboard shortcuts", "播放器快捷键"), None, None, |layout| layout.popup = Some(PopupKind::Shortcuts)) }
        </Popup>
    }
}

/// The commands that take the picture elsewhere, exactly as it is.
fn share(context: &Context) -> Html {
    let (lang, shared) = (context.lang(), context.shared);
    let view = context.projector.choice();
    let save = |label, format| button("btn text small", label, export::on_save(context, format));
    html! {
        <div class="share-figure">
            <CopyLink shared={shared.clone()} {lang} send={context.send.clone()} {view} />
            <EmbedButton shared={shared.clone()} {lang} {view} />
            <div class="setting">
                <span>{ lang.say("Save the picture", "保存图片") }</span>
                { save("PNG", Format::Png) }
                { save("SVG", Format::Svg) }
                if let Some(numbers) = &context.shown_still().numbers {
                    { save("CSV", Format::Csv(Some(numbers.clone()))) }
                }
            </div>
        </div>
    }
}

/// The list of views, if the stage has panels. A lesson offers only those that it shows: the others would be empty or beside the point.
fn views(context: &Context) -> Html {
    let projector = context.projector.clone();
    let lang = context.lang();
    let panels = context.stage.panels(lang);
    if panels.is_empty() {
        return html! {};
    }
    let mut choices = vec![(Choice::Automatic, lang.say("Automatic view", "自动视图"))];
    let blocks = context.session.staging().blocks();
    let is_offered = |name: &str| {
        let mut shown = blocks.iter().flat_map(|focus| &focus.panels);
        context.page_state.lesson.laboratory || shown.any(|panel| panel == name)
    };
    let offered = panels.into_iter().filter(|(name, _)| is_offered(name));
    choices.extend(offered.map(|(name, title)| (Choice::Panel(name), title)));
    choices.push((Choice::Everything, lang.say("All details", "全部细节")));
    let chosen = projector.choice();
    let options = choices.iter().map(|(choice, title)| {
        html! { <option selected={*choice == chosen}>{ *title }</option> }
    });
    let options: Html = options.collect();
    let onchange = Callback::from(move |event: Event| {
        let select: HtmlSelectElement = event.target_unchecked_into();
        if let Some((choice, _)) = choices.get(select.selected_index() as usize) {
            projector.choose(*choice);
        }
    });
    html! { <label class="setting">{ lang.say("View", "视图") }<select {onchange}>{ options }</select></label> }
}

/// The position, with the buttons that move by a command or a step.
fn steps(context: &Context) -> Html {
    let lang = context.lang();
    let at_start = context.shown == 0;
    let at_end = context.shown == context.run.len();
    html! {
        <div class="setting">
            <span class="now">{ position_text::short(context) }</span>
            { icon_button(Icon::First, lang.say("To the start of the step", "回到这一步开头"), at_start, context.on(Move::PreviousStep)) }
            { icon_button(Icon::Back, lang.say("Previous command", "后退一条命令"), at_start, context.on(Move::Back)) }
            { icon_button(Icon::Next, lang.say("Next command", "前进一条命令"), at_end, context.on(Move::Next)) }
            { icon_button(Icon::Last, lang.say("To the end of the step", "走到这一步结尾"), at_end, context.on(Move::NextStep)) }
        </div>
    }
}

/// The buttons that move by one frame of the current step's film.
fn frames(context: &Context) -> Html {
    if !context.projector.has_film() {
        return html! {};
    }
    let lang = context.lang();
    let step = |is_forward: bool| {
        let projector = context.projector.clone();
        Callback::from(move |_: MouseEvent| projector.step_frame(is_forward))
    };
    let frame = context.projection.as_ref().map(|it| it.frame);
    html! {
        <div class="setting">
            <span>{ lang.say("Frame by frame", "逐帧查看") }</span>
            { icon_button(Icon::Back, lang.say("Previous frame", "上一帧"), frame.is_some_and(|(index, _)| index == 0), step(false)) }
            { icon_button(Icon::Next, lang.say("Next frame", "下一帧"), frame.is_none(), step(true)) }
        </div>
    }
}

fn speeds(context: &Context) -> Html {
    let name = context.lang().say("Speed", "速度");
    let chosen = (
        context.page_state.playback.speed,
        context.projector.is_slowed(),
    );
    let choice = |label: String, speed: u32, is_slowed: bool| {
        let projector = context.projector.clone();
        let onclick = context.send.reform(move |_: MouseEvent| {
            projector.slow_down(is_slowed);
            PlayerEvent::Speed(speed)
        });
        html! { <button type="button" role="radio" aria-checked={((speed, is_slowed) == chosen).to_string()} {onclick}>{ label }</button> }
    };
    html! {
        <div class="setting seg" role="radiogroup" aria-label={name}>
            <span>{ name }</span>
            { choice("½×".to_owned(), SPEEDS[0], true) }
            { for SPEEDS.iter().map(|&speed| choice(format!("{speed}×"), speed, false)) }
        </div>
    }
}
