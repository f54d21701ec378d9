//! The left side of the page: the prose and its interactive blocks.
//!
//! | Modules | Job |
//! | --- | --- |
//! | `prose`, `static_html`, `listing` | text, and code whose running line follows the film |
//! | `cell`, `output`, `preview` | a cell, and what its commands printed |
//! | `predict`, `veil` | a prediction, and the veil over its answer |
//! | `attempt`, `verdict` | a challenge that is answered with commands |
//! | `judges`, `exercise` | a challenge that is answered with a program |
//! | `notes` | the learner's notes |
//! | `finish`, `next` | the end of the lesson, and the link to the next |
//! | `scroll` | keeps the current block in view |

use lesson::{Block, Listing, say};
use page_model::{OPENING, Origin, RunOrigin, Session, Status, opening_index, plot_id};
use yew::prelude::*;

use super::context::Context;
use super::log_entry::ExecutedCommands;
use super::region::{live, steady};
use super::saving::{earlier, export, handoff, notice};
use super::{experiment, following, inline, notebook};
use crate::components::prerequisites::prerequisites;
use crate::components::with_code;
use crate::page::lesson_path;
use crate::site::notebooks;
use cell::CellView;
use static_html::{Segment, segments};

pub(super) mod attempt;
pub(super) mod cell;
pub(crate) mod exercise;
pub(super) mod finish;
pub(crate) mod judges;
pub(super) mod listing;
pub(super) mod next;
pub(crate) mod notes;
pub(super) mod output;
pub(super) mod predict;
pub(super) mod preview;
pub(crate) mod prose;
pub(super) mod scroll;
mod short_output;
pub(crate) mod static_html;
pub(super) mod veil;
pub(super) mod verdict;

/// The article.
pub(super) fn view(context: &Context) -> Html {
    notebook::article(context).unwrap_or_else(|| frame(context, html! {}, html! {}))
}

/// The lesson between two more things, and then what you can do with your work on it.
pub(super) fn frame(context: &Context, above: Html, below: Html) -> Html {
    html! {
        <article class="prose" data-changed={changed_blocks(context)} onclick={super::stage::slider::on_link(context)}>
            { notice::view(context) }
            { above }
            { content(context) }
            { below }
            { steady(context, 0, |context, _| html! {
                <>
                    if let Some(notes) = notes::view(context) { { notes } }
                    { handoff::link(context) }
                </>
            }) }
            { steady(context, 0, |context, _| export::view(context)) }
        </article>
    }
}

/// The IDs of the blocks that the learner has changed or added, for `web/js/page/digressions.js`.
fn changed_blocks(context: &Context) -> Option<String> {
    let state = context.page_state;
    let blocks = state.lesson.blocks.iter().filter_map(Block::id);
    let changed = blocks.filter(|id| state.has_changed(id));
    let edited = state.work.cells.iter().filter(|cell| !cell.is_original());
    let ids = Vec::from_iter(changed.chain(edited.map(|cell| &*cell.id)));
    (!ids.is_empty()).then(|| ids.join(" "))
}

/// The lesson from its title to its end.
fn content(context: &Context) -> Html {
    let lesson = &context.page_state.lesson;
    let mut blocks = Vec::new();
    for segment in segments(lesson) {
        let (at, html) = match segment {
            Segment::Static(number, range) => (range.start, context.static_html.part(number)),
            Segment::Live(at) => match &lesson.blocks[at] {
                Block::Cell(_) => (at, block_at(context, at)),
                Block::Prose(_) => (at, live(context, at, block_at)),
                _ => (at, steady(context, at, block_at)),
            },
        };
        if at == opening_index(lesson) && !notebook::lacks_cells(lesson) {
            blocks.push(inline::slot(OPENING));
        }
        blocks.push(html);
    }
    html! {
        <>
            { steady(context, 0, |context, _| curriculum_line(context)) }
            <h1>{ &lesson.title }</h1>
            if !lesson.subtitle.is_empty() { <p class="subtitle">{ &lesson.subtitle }</p> }
            { successors_note(context) }
            { predecessor_note(context) }
            { edits_note(context) }
            { following::resumed_in_text(context).unwrap_or_default() }
            { for blocks }
            { steady(context, 0, |context, _| html! { <>{ sources(context) }{ finish::view(context) }</> }) }
        </>
    }
}

pub(super) fn block_at(context: &Context, index: usize) -> Html {
    interactive_block(&context.page_state.lesson.blocks[index], context)
}

/// Renders an interactive block.
pub(super) fn interactive_block(block: &Block, context: &Context) -> Html {
    match block {
        Block::Cell(cell) => cells(&cell.id, context),
        Block::Predict(block) => predict::view(block, context),
        Block::Challenge(block) if lesson::exercise::name_of(block).is_some() => {
            exercise::view(block, context)
        }
        Block::Challenge(block) => attempt::view(block, context),
        Block::Program(program) => attempt::program(program, context),
        Block::Experiment(block) => experiment::view(context, &block.id),
        Block::Prose(_) => Listing::of(block)
            .map(|code| listing::view(code, context))
            .unwrap_or_default(),
        Block::Figure(_) | Block::Callout(_) => html! {},
    }
}

/// A cell of the lesson, followed by the cells that the learner added after it, each with its figure.
fn cells(id: &str, context: &Context) -> Html {
    let all = &context.page_state.work.cells;
    let Some(first) = all.iter().position(|cell| cell.id == id) else {
        return html! {};
    };
    let own = all[first + 1..]
        .iter()
        .take_while(|cell| matches!(cell.origin, Origin::Learner { .. }))
        .count();
    (first..=first + own)
        .map(|index| {
            let id = &all[index].id;
            let has_slot = !context.page_state.lesson.laboratory && context.model.slot_of(id) == *id;
            html! { <key={id.clone()}>{ cell(index, context) }if has_slot { { inline::slot(id) } }if context.layout.has_experiments && index == first { { experiment::view(context, &plot_id(id)) } }</> }
        })
        .collect()
}

/// The first cell that has yet to run as it is written.
pub(super) fn next_cell(session: &Session) -> Option<usize> {
    let mut cells = 0..session.page_state.work.cells.len();
    cells.find(|cell| !matches!(session.status(*cell), Status::Done | Status::Failed))
}

pub(super) fn cell(index: usize, context: &Context) -> Html {
    let (page_state, model) = (context.page_state, context.model);
    let (shown, figure) = (model.shown(), model.figure());
    // A dragged cell shows its figure's text and output.
    let is_dragged = model.dragged_cell().is_some_and(|(cell, _)| cell == index);
    let session = if is_dragged { shown } else { context.session };
    let cell = &session.page_state.work.cells[index];
    let is_playing = session.steps_begun().next() == Some(&cell.id)
        && (figure.is_none() || is_dragged)
        && context.projector.is_playing()
        && !page_state.playback.playing;
    let follows_action = context.session.follows_action(index);
    let is_in_lesson = !page_state.lesson.laboratory;
    let is_staged = is_in_lesson
        && match &shown.page_state.drawing {
            Some(drawing) => drawing
                .cell
                .as_ref()
                .is_some_and(|(cell, _)| *cell == index),
            None => shown.steps_begun().find(|step| !step.is_empty()) == Some(&cell.id),
        };
    let is_read =
        index < model.reader().cells_read && (is_staged || !answers_question(&cell.id, context));
    let entry = |at| {
        context
            .stage
            .entry(session, session.player.current(), at + 1)
    };
    let done = ExecutedCommands::latest(session.done(index), entry);
    let status = match session.status(index) {
        // The figure's run may leave out an edit above.
        status if is_dragged && status != Status::Failed => Status::Done,
        // An attempt leaves out the cells after its start, but you have changed none of them.
        Status::InputsChanged
            if done.is_empty() && matches!(context.session.whose(), RunOrigin::Try(_)) =>
        {
            Status::NotRun
        }
        status => status,
    };
    let preview = is_in_lesson.then(|| preview::html(context, index));
    html! {
        <CellView key={cell.id.clone()} {index} {is_staged} {is_dragged} {is_read} {preview} setup={context.session.setup_of(&cell.id)} {is_playing} {follows_action} is_next={context.next_cell() == Some(index)} cell={cell.clone()} {status} {done}
            language={context.session.setup.language} lang={context.lang()} send={context.send.clone()} versions={earlier::of_block(context, &cell.id)} />
    }
}

/// Whether a question between a cell and the one before is still open, as after a jump past both.
fn answers_question(cell: &str, context: &Context) -> bool {
    let blocks = context.page_state.lesson.blocks.iter().rev();
    let above = blocks.skip_while(|block| block.id() != Some(cell)).skip(1);
    let between = above.take_while(|block| !matches!(block, Block::Cell(_)));
    between.filter_map(Block::id).any(|id| context.awaits(id))
}

/// Links to the lessons that replaced this one.
fn successors_note(context: &Context) -> Html {
    let (page, lang) = (context.page, context.lang());
    let became = context.page_state.lesson.became.iter();
    let listed: Vec<_> = became.filter_map(|id| page.summary.listed(id)).collect();
    if listed.is_empty() {
        return html! {};
    }
    html! {
        <div class="became">
            <p>{ lang.say(
                "This lesson has been split into shorter ones. Your work on it still opens here, and this address keeps working.",
                "这一课已经拆成几节更短的课。你在这里做过的都还在，这个地址也一直有效。",
            ) }</p>
            <p class="do">{ for listed.into_iter().map(|listed| html! {
                <a class="btn small" href={page.link(&lesson_path(listed.id.as_deref().unwrap_or_default()))}>{ lang.of(&listed.title) }</a>
            }) }</p>
        </div>
    }
}

/// Links to the lesson that this one was split from, if the learner has work there.
fn predecessor_note(context: &Context) -> Html {
    let (page, lang) = (context.page, context.lang());
    let Some(retired) = context
        .layout
        .predecessor
        .map(|at| &page.summary.retired[at])
    else {
        return html! {};
    };
    html! {
        <div class="became">
            <p>{ lang.say(
                "This lesson was part of a longer one. Your work on the steps that moved here came with them, and all of it is still on the old page.",
                "这一课是从一节更长的课里拆出来的。搬到这里的步骤带上了你的作答，完整的记录仍在原来的页面上。",
            ) }</p>
            <p class="do"><a class="btn small" href={page.link(&lesson_path(&retired.id))}>{ lang.of(&retired.title) }</a></p>
        </div>
    }
}

/// A note that the page differs from the lesson: it shows a shared run, or cells that the learner edited.
fn edits_note(context: &Context) -> Html {
    let (cells, lang) = (&context.page_state.work.cells, context.lang());
    if context.session.whose() == RunOrigin::Shared {
        return html! { <p class="changed small quiet">{ lang.say("The picture shows a run that was shared with you, not the lesson’s.", "图里是别人分享给你的运行，不是课程的。") }</p> };
    }
    let changed: Vec<_> = cells.iter().filter(|cell| !cell.is_original()).collect();
    let Some(last) = changed.len().checked_sub(1) else {
        return html! {};
    };
    let links = changed.iter().enumerate().map(|(i, cell)| html! {
        <>{ (i > 0).then(|| if i == last { lang.say(" and ", "和") } else { lang.say(", ", "、") }) }<a href={format!("#{}", cell.id)}><code>{ &cell.id }</code></a></>
    });
    html! {
        <p class="changed small quiet">
            { lang.say("You have edited or added these cells: ", "这些单元格里是你自己的内容，不是课程原文：") }{ for links }{ lang.say(".", "。") }
        </p>
    }
}

/// The lesson's place in the curriculum, its duration and its prerequisites.
fn curriculum_line(context: &Context) -> Html {
    let (page, lang) = (context.page, context.lang());
    let Some(position) = next::place(context) else {
        return html! {};
    };
    let minutes = context.page_state.lesson.minutes;
    html! {
        <p class="no">
            { position }
            { say!(lang, "{minutes} min", "{minutes} 分钟") }
            { prerequisites(page, &context.page_state.lesson.needs) }
        </p>
    }
}

/// The link that opens a copy of one of our lessons as a notebook.
pub(super) fn copy_link(context: &Context) -> Html {
    let (page, lesson) = (context.page, &context.page_state.lesson);
    if page.summary.course.is_some() || lesson.is_notebook() || lesson.laboratory {
        return html! {};
    }
    let href = notebooks::copy_link(page, &lesson.world, &lesson.id);
    let words = context.lang().say("Edit a copy", "编辑副本");
    html! { <a class="btn text" {href}>{ words }</a> }
}

pub(super) fn sources(context: &Context) -> Html {
    let (sources, lang) = (&context.page_state.lesson.sources, context.lang());
    if sources.is_empty() {
        return html! {};
    }
    let sources = sources.iter().enumerate().map(|(at, source)| {
        let more = match source.more.as_str() {
            "" => String::new(),
            more => format!(", {more}"),
        };
        html! {
            <>
                if at > 0 { { lang.say("; ", "；") } }
                if source.address.is_empty() { { with_code(&source.title) } } else { <a href={source.address.clone()}>{ with_code(&source.title) }</a> }
                { with_code(&more) }
            </>
        }
    });
    html! { <p class="sources small quiet">{ lang.say("Sources: ", "参考资料：") }{ for sources }</p> }
}
