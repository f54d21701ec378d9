//! The article of your own notebook.

use lesson::say;
use notebook::{Part, Saved, Writer};
use web_sys::Element;
use yew::prelude::*;

use super::desk::{Desk, Popup, desk, menu_button, on};
use super::toolbar::{Toolbar, share_panel};
use super::{add, block, source, versions};
use crate::components::{button, with_code};
use crate::lesson_page::context::Context;
use crate::lesson_page::region::steady;
use crate::lesson_page::stage::slider;
use crate::lesson_page::{article, dom};
use crate::site::retention::ExpiryWarning;

pub(super) fn view(context: &Context) -> Html {
    let (desk, lang) = (desk(), context.lang());
    desk.sources.replace(Some(context.sources.clone()));
    let controls = desk.controls();
    let is_whole = controls.editing == Some(Part::Whole);
    let pieces = match is_whole {
        true => Vec::new(),
        false => desk.writer.borrow().draft().pieces.clone(),
    };
    let deleted = |at: usize| {
        html! {
            if controls.deleted_at == Some(at) {
                <p class="deleted no-print" role="status">
                    { lang.say("Deleted. ", "已删除。") }
                    { button("btn text small", lang.say("Undo", "撤销"), on(|desk| { desk.edit(Writer::undo); desk.focus(".notebook-bar .redo"); })) }
                </p>
            }
        }
    };
    let piece = |(at, piece): (usize, &notebook::Piece)| html! { <key={piece.key}>{ block::view(context, piece, &controls, deleted(at)) }</> };
    let follow_link = slider::on_link(context);
    let onclick = Callback::from(move |event: MouseEvent| {
        if !closes_menu(&event) {
            edit_clicked_text(&event);
        }
        follow_link.emit(event);
    });
    html! {
        <article class="prose notebook writing" {onclick} onkeydown={press}>
            <Toolbar revision={context.sources.revision} />
            { steady(context, 0, head) }
            <>{ for pieces.iter().enumerate().map(piece) }</>
            <div>{ deleted(pieces.len()) }</div>
            { steady(context, 0, foot) }
            <Focus wanted={controls.focus.clone()} revision={context.sources.revision} />
        </article>
    }
}

fn head(context: &Context, _: usize) -> Html {
    let (desk, lang) = (desk(), context.lang());
    let controls = desk.controls();
    let lesson = &context.page_state.lesson;
    let is_open = |part| controls.editing == Some(part);
    let title = desk.writer.borrow().draft().title_text().to_owned();
    let title = [&lesson.title, &title]
        .into_iter()
        .find(|it| !it.is_empty() && !title.is_empty());
    let title = title.map_or(
        lang.say("Untitled notebook", "未命名的笔记本"),
        String::as_str,
    );
    let world = desk
        .kit
        .worlds
        .iter()
        .find(|it| it.0 == lesson.world)
        .map_or("", |it| &it.1);
    let seed = lesson.seed;
    html! {
        <>
            { storage_alert(desk) }
            if let Some(Popup::Share(link, is_copied)) = &controls.popup { { share_panel(link, *is_copied) } }
            if let Some(why) = &controls.refusal {
                <p class="about-work lost-mark" role="alert"><span>
                    { lang.say("The notebook is shown as Markdown only: ", "这个笔记本只能以 Markdown 显示：") }{ with_code(why.in_lang(lang)) }
                </span></p>
            }
            if is_open(Part::Whole) {
                <h1 class="vh">{ title }</h1>
                { source::view(Part::Whole, &desk.problems()) }
            } else {
                <p class="no notebook-settings no-print">
                    { say!(lang, "Cells run in: {world} · seed {seed} · ", "单元格运行于：{world} · 种子 {seed} · ") }
                    { button("btn text small settings", lang.say("Change", "更改"), on(|desk| desk.open(Part::Front))) }
                </p>
                if is_open(Part::Front) {
                    { source::view(Part::Front, &desk.problems_of(None, true)) }
                } else {
                    { block::problem_list(&desk.problems_of(None, false), Some(0), lang) }
                }
                if is_open(Part::Title) {
                    <h1 class="vh">{ title }</h1>
                    { source::view(Part::Title, &[]) }
                } else {
                    <h1><button type="button" class="title" title={lang.say("Rename", "改名")} onclick={on(|desk| desk.open(Part::Title))}>{ title }</button></h1>
                }
                if !lesson.subtitle.is_empty() { <p class="subtitle" onclick={on(|desk| desk.open(Part::Front))}>{ &lesson.subtitle }</p> }
            }
        </>
    }
}

fn storage_alert(desk: &Desk) -> Html {
    let lang = desk.lang();
    let words = match desk.saved.get() {
        Saved::Done | Saved::AsCopy => return html! {},
        Saved::Refused => lang.say(
            "This browser cannot save your notebook: its storage is full or disabled. Download it before you leave.",
            "浏览器无法保存你的笔记本：存储已满或被关闭。离开之前请先下载。",
        ),
        Saved::WithoutVersion => lang.say(
            "Your notebook is saved, but this browser’s storage is too full for its earlier versions. Undo works until you leave.",
            "笔记本已保存，但浏览器的存储太满，放不下它的历史版本。离开本页之前仍可撤销。",
        ),
    };
    html! {
        <div class="save-alerts no-print">
            <div class="about-work" role="alert">
                <p>{ words }</p>
                <p class="do">{ button("btn small", lang.say("Download the notebook", "下载笔记本"), on(Desk::download_now)) }</p>
            </div>
        </div>
    }
}

fn foot(context: &Context, _: usize) -> Html {
    let controls = desk().controls();
    html! {
        <>
            if controls.editing != Some(Part::Whole) { { add::row(&controls) } }
            { versions::view(&controls) }
            <div class="take no-print"><ExpiryWarning lang={context.lang()} /></div>
            { article::sources(context) }
        </>
    }
}

/// Closes a menu that the click was outside of, and returns whether there was one.
fn closes_menu(event: &MouseEvent) -> bool {
    let target: Element = event.target_unchecked_into();
    let is_inside = matches!(target.closest(".gutter, .adding"), Ok(Some(_)));
    let is_open = matches!(
        desk().controls().popup,
        Some(Popup::Menu(_) | Popup::Experiments(_))
    );
    if is_open && !is_inside {
        desk().change(|controls| controls.popup = None);
    }
    is_open && !is_inside
}

/// Opens the field of a text that has been clicked, unless that was to follow a link or to select words.
fn edit_clicked_text(event: &MouseEvent) {
    let target: Element = event.target_unchecked_into();
    let closest = |selector: &str| target.closest(selector).ok().flatten();
    let selection = gloo::utils::window().get_selection().ok().flatten();
    let is_selecting = selection.is_some_and(|it| !it.is_collapsed());
    if is_selecting || closest("a, button, summary, input, select, textarea, label, svg").is_some()
    {
        return;
    }
    let Some(block) = closest(
        ".writing > :is(p, h2, h3, ul, ol, blockquote, pre, .scroll, aside, details.remark, hr), .writing > figure > figcaption, .writing .question",
    ) else {
        return;
    };
    let top = block.closest(".writing > *").ok().flatten();
    let gutter = top.and_then(|it| it.previous_element_sibling());
    let mut above = std::iter::successors(gutter, Element::previous_element_sibling).take(2);
    let key = above.find_map(|it| it.get_attribute("data-piece")?.parse().ok());
    if let Some(key) = key.filter(|_| block.matches(".sources") == Ok(false)) {
        let is_caption = block.matches(".experiment > figcaption") == Ok(true);
        desk().open(if is_caption {
            Part::Caption(key)
        } else {
            Part::Block(key)
        });
    }
}

/// Undo and Redo outside the fields, which have their own, and Escape for what a button has opened.
fn press(event: KeyboardEvent) {
    let (desk, target) = (desk(), event.target_unchecked_into::<Element>());
    let is_in_field = target.matches("textarea, input[type=text]") == Ok(true);
    match (event.key().to_lowercase().as_str(), desk.controls().popup) {
        ("escape", Some(popup)) => {
            desk.focus(match popup {
                Popup::Menu(key) | Popup::Experiments(Some(key)) => menu_button(key),
                Popup::Experiments(None) => ".add-row button".to_owned(),
                Popup::Share(..) => ".notebook-bar .share".to_owned(),
                Popup::Versions => ".notebook-versions > button".to_owned(),
            });
            desk.change(|controls| controls.popup = None);
        }
        ("z", _) if !is_in_field && (event.ctrl_key() || event.meta_key()) => {
            event.prevent_default();
            desk.edit(if event.shift_key() {
                Writer::redo
            } else {
                Writer::undo
            });
            desk.focus(".notebook-bar .undo");
        }
        _ => {}
    }
}

#[derive(PartialEq, Properties)]
struct FocusProps {
    wanted: Option<String>,
    revision: u32,
}

/// Gives the focus to what has been asked for, once that has been rendered.
#[component]
fn Focus(props: &FocusProps) -> Html {
    let wanted = props.wanted.clone();
    use_effect(move || {
        if let Some(element) = wanted.and_then(|selector| dom::find(&selector)) {
            desk().controls.borrow_mut().focus = None;
            dom::focus_and_scroll(&element);
            let opened = element.closest(".block-menu, .source.fenced");
            opened.ok().flatten().inspect(article::scroll::show_whole);
        }
    });
    html! {}
}
