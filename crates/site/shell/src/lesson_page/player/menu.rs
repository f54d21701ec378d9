//! The player's menu, which holds every control that a learner can finish a lesson without.

use page_model::{Drawer, FigureEvent, PageEvent, PlayerEvent, SPEEDS};
use web_sys::HtmlSelectElement;
use yew::prelude::*;

use super::popup::Popup;
use crate::components::button;
use crate::lesson_page::context::Context;
use crate::lesson_page::following;
use crate::lesson_page::interface::{Layout, PopupKind};
use crate::lesson_page::saving::embed::EmbedButton;
use crate::lesson_page::saving::export::{self, CopyLink, Format};
use crate::lesson_page::stage::focus::Choice;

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
    html! {
        <Popup key="menu" label={lang.say("More", "更多")} anchor={super::more_button()} close={context.interface.on(|layout| layout.popup = None)}>
            <div class="setting switches" role="group" aria-label={lang.say("Also show", "同时显示")}>
                { item(lang.say("Timeline", "时间线"), Some(context.layout.has_timeline), None, |layout| layout.has_timeline = !layout.has_timeline) }
                { item(lang.say("Table", "表格"), Some(has_numbers), Some(PlayerEvent::Close.into()), show_numbers) }
                { item(lang.say("Commands", "命令列表"), Some(state.playback.drawer == Some(Drawer::Trace)), Some(PlayerEvent::Trace.into()), |_| ()) }
            </div>
            { views(context) }
            { speeds(context) }
            if context.model.can_continue() {
                { item(lang.say("Continue the lesson from here", "从这里继续本课"), None, Some(FigureEvent::ContinueFigure.into()), |_| ()) }
            }
            if !state.lesson.laboratory && !state.is_embedded && state.reviewing.is_none() && !context.model.is_inline() { { following::switch(context) } }
            if !state.is_embedded && state.reviewing.is_none() { { share(context) } }
            { item(lang.say("Keyboard shortcuts", "键盘快捷键"), None, None, |layout| layout.popup = Some(PopupKind::Shortcuts)) }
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
            <div class="setting switches">
                <CopyLink shared={shared.clone()} {lang} send={context.send.clone()} {view} />
                <EmbedButton shared={shared.clone()} {lang} {view} />
            </div>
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
    let mut choices = vec![(Choice::Automatic, lang.say("Automatic", "自动"))];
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
