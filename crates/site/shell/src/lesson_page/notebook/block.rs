//! One block of your notebook: its menu, the block as readers see it, and the messages about it.
//!
//! Nothing wraps a block, because the styles and scripts of lessons expect it directly in the article.

use std::ops::Range;

use lesson::{Block, Lang, Prose, say};
use notebook::{Part, Piece};
use page_model::{OPENING, opening_index};
use yew::prelude::*;

use super::desk::{Controls, Popup, desk, menu_button, on};
use super::shown::{Problem, Shown};
use super::{add, cell, source};
use crate::components::{button, with_code};
use crate::lesson_page::context::Context;
use crate::lesson_page::region::{live, steady};
use crate::lesson_page::{article, inline};

/// The most messages in one list.
const PROBLEMS_MAX: usize = 20;

/// `above` stands at its top.
///
/// It begins and ends with an element of its own. Yew may lose its place beside a component that is empty or about to go, when blocks move.
pub(super) fn view(context: &Context, piece: &Piece, controls: &Controls, above: Html) -> Html {
    let (desk, key) = (desk(), piece.key);
    let shown = desk.shown();
    let lesson = shown.page.lesson();
    let blocks = blocks_of(piece, &shown);
    // The index of the block that the opening figure follows.
    let opening = (!super::lacks_cells(lesson)).then(|| opening_index(lesson).checked_sub(1));
    let is_first = opening == Some(None) && blocks.as_ref().is_some_and(|it| it.contains(&0));
    let is_lead = opening
        .flatten()
        .zip(blocks.as_ref())
        .is_some_and(|(at, it)| it.contains(&at));
    let content = if controls.editing == Some(Part::Block(key)) {
        steady(context, key, |_, key| field(key))
    } else if desk.cell_of(piece).is_some() {
        cell::view(context, piece, blocks.and_then(|mut it| it.next()))
    } else {
        match blocks.filter(|it| !lesson.blocks[it.clone()].iter().all(is_invisible)) {
            Some(blocks) => html! { <>{ for blocks.map(|at| block(context, at, &shown)) }</> },
            None => {
                html! { <pre class="code" tabindex="0" data-language="markdown"><code>{ &*piece.text }</code></pre> }
            }
        }
    };
    html! {
        <>
            <div class="gutter no-print" data-piece={key.to_string()}>{ above }{ steady(context, key, gutter) }</div>
            if is_first { { inline::slot(OPENING) } }
            if controls.editing == Some(Part::Caption(key)) { { source::view(Part::Caption(key), &[]) } }
            { content }
            <div>{ steady(context, key, messages) }</div>
            if is_lead { { inline::slot(OPENING) } }
            <div hidden=true></div>
        </>
    }
}

/// The indexes of a piece's blocks in the page's lesson. `None` until the cells have been played after its edit.
fn blocks_of(piece: &Piece, shown: &Shown) -> Option<Range<usize>> {
    let (read, blocks) = shown.pieces.iter().find(|it| it.0.key == piece.key)?;
    // A cell that you are typing in, and an experiment with a new table, stay.
    let name = |it: &Piece| it.fence().map(|it| (it.kind, it.id));
    (read.text == piece.text || name(read).is_some_and(|it| Some(it) == name(piece)))
        .then(|| blocks.clone())
}

/// Whether it only defines links.
fn is_invisible(block: &Block) -> bool {
    matches!(block, Block::Prose(Prose::Paragraph(text)) if text.is_empty())
}

fn block(context: &Context, at: usize, shown: &Shown) -> Html {
    match &shown.page.lesson().blocks[at] {
        _ if shown.blocks[at].is_some() => steady(context, at, |_, at| {
            desk()
                .shown()
                .blocks
                .get(at)
                .cloned()
                .flatten()
                .unwrap_or_default()
        }),
        Block::Prose(_) => live(context, at, article::block_at),
        _ => steady(context, at, article::block_at),
    }
}

fn piece(key: usize) -> Option<Piece> {
    desk().writer.borrow().draft().piece(key).cloned()
}

fn field(key: usize) -> Html {
    source::view(
        Part::Block(key),
        &desk().problems_of(piece(key).as_ref(), true),
    )
}

/// The messages about a block whose field is closed. A cell shows its own.
fn messages(context: &Context, key: usize) -> Html {
    let desk = desk();
    let is_open = desk.controls.borrow().editing == Some(Part::Block(key));
    let piece = piece(key).filter(|it| !is_open && desk.cell_of(it).is_none());
    let problems = piece.map(|it| desk.problems_of(Some(&it), false));
    problem_list(&problems.unwrap_or_default(), None, context.lang())
}

/// `numbering` is the index of the line number to show: 0 for the file's, 1 for the piece's.
pub(super) fn problem_list(problems: &[Problem], numbering: Option<usize>, lang: Lang) -> Html {
    let item = |problem: &Problem| {
        let line = numbering
            .map(|at| problem.lines[at])
            .map(|line| say!(lang, "Line {line}: ", "第 {line} 行："));
        html! { <li>{ line }{ with_code(problem.message.in_lang(lang)) }</li> }
    };
    html! { if !problems.is_empty() { <ul class="problems no-print">{ for problems.iter().take(PROBLEMS_MAX).map(item) }</ul> } }
}

/// The button of a block's menu, and that menu.
fn gutter(context: &Context, key: usize) -> Html {
    let lang = context.lang();
    let popup = desk().controls.borrow().popup.clone();
    let is_open = popup == Some(Popup::Menu(key));
    let toggle = on(move |desk| {
        if !is_open {
            desk.focus(".block-menu .item");
        }
        desk.change(|controls| controls.popup = (!is_open).then_some(Popup::Menu(key)));
    });
    let number = desk().writer.borrow().draft().position(key).unwrap_or(0) + 1;
    let name = say!(
        lang,
        "Block {number}: edit, add, move or delete",
        "第 {number} 个块：编辑、添加、移动或删除"
    );
    html! {
        <>
            <button type="button" class="btn text small" aria-label={name.clone()} title={name} aria-expanded={is_open.to_string()} onclick={toggle}>
                <svg viewBox="0 0 16 16" aria-hidden="true"><path d="M8 3h.01M8 8h.01M8 13h.01" /></svg>
            </button>
            if is_open { { menu(key, lang) } }
            if popup == Some(Popup::Experiments(Some(key))) { <div class="block-menu">{ add::experiments(Some(key)) }</div> }
        </>
    }
}

fn menu(key: usize, lang: Lang) -> Html {
    let duplicate = on(move |desk| {
        desk.edit(|writer| writer.duplicate(key));
        desk.focus(menu_button(key));
    });
    html! {
        <div class="block-menu" role="group">
            <div>
                { button("item", lang.say("Edit", "编辑"), on(move |desk| desk.open(Part::Block(key)))) }
                { button("item up", lang.say("Move up", "上移"), on(move |desk| desk.shift(key, false))) }
                { button("item down", lang.say("Move down", "下移"), on(move |desk| desk.shift(key, true))) }
                { button("item", lang.say("Duplicate", "复制一份"), duplicate) }
                { button("item", lang.say("Delete", "删除"), on(move |desk| desk.remove(key))) }
            </div>
            <div>{ add::buttons("item", Some(key)) }</div>
        </div>
    }
}
