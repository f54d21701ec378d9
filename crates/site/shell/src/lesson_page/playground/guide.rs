//! The guide of a laboratory, above its terminal: a tour, exercises and closing notes, one section at a time.
//!
//! Every section is in the page. The style sheet hides all but the current one, except on paper and without JavaScript.
//!
//! A tour step starts from your current state: `World::preparation` supplies the commands that lead to the step, and
//! `World::frame_ms` slows time down for an election. An exercise is judged by the state that you reach in the terminal.
//!
//! # Writing a guide
//!
//! A guide is a lesson with `laboratory: yes`. A paragraph with only a link to a cell, such as
//! `[Kill it](#kill)`, becomes a button that plays the cell on the learner's own world. A challenge
//! is judged after each command, so use `expect:` and `then:`, not `limit:`, `ever:` or `always:`.
//! Its `miss:` shows from the very start, so say what is missing, not how to fix it.
//!
//! Sections before the first challenge are the *Tour*, those with one are *Exercises*, and the rest
//! is *In production*. Timing differs from the script's, so the prose should not name who wins an
//! election.

use lesson::{Block, Cell, ChallengeKind, Inline, Prose};
use page_model::{GuideMessage, PlaygroundEvent, Section, Tab, button_of};
use yew::prelude::*;

use crate::lesson_page::article;
use crate::lesson_page::article::static_html::{Segment, segments};
use crate::lesson_page::article::{attempt, prose};
use crate::lesson_page::context::Context;
use crate::strings::plural;

mod effects;
mod exercise;

mod navigation;
pub(crate) use navigation::progress;

/// The guide.
pub(crate) fn view(context: &Context) -> Html {
    let lesson = &context.page_state.lesson;
    let guide = &context.page_state.terminal.guide;
    let (current, parts) = (current(context), segments(lesson));
    let section = |(at, section): (usize, &Section)| {
        let blocks = parts.iter().filter_map(|part| match part {
            Segment::Static(number, blocks) if section.blocks.contains(&blocks.start) => {
                Some(context.static_html.part(*number))
            }
            Segment::Live(block) if section.blocks.contains(block) => {
                Some(interactive_block(*block, at, context))
            }
            _ => None,
        });
        html! {
            <section class={(at == current).then_some("current")}>
                { for blocks }
                if at + 1 == guide.sections.len() { { article::sources(context) } }
            </section>
        }
    };
    let tab = guide.sections[current].tab;
    html! {
        <div class={classes!("guide", (current > 0).then_some("begun"))}>
            { navigation::view(current, context) }
            <div id="guide-panel" role="tabpanel" aria-label={navigation::name(tab, context.lang())}>
                <h1 tabindex="-1">{ &lesson.title }</h1>
                { for guide.sections.iter().enumerate().map(section) }
                <p class="prepared no-print" role="status">{ setup_note(tab, context) }</p>
            </div>
            { earlier_work(context) }
            <effects::GuideEffects chosen={guide.chosen} position={(context.run.current(), context.run.position())} playing={guide.playing.clone()}
                answers={context.page_state.work.predictions.iter().count()} send={context.send.reform(PlaygroundEvent::Guide)} />
        </div>
    }
}

/// The selected section, or else the one about the run's last cell.
fn current(context: &Context) -> usize {
    let lesson = &context.page_state.lesson;
    let guide = &context.page_state.terminal.guide;
    let of_run = || {
        let (step, _) = context.session.step();
        let cell = lesson.cells().nth(step.checked_sub(1)?)?;
        guide.section_after(lesson, &cell.id)
    };
    guide.chosen.or_else(of_run).unwrap_or(0)
}

/// A block that is not static text.
fn interactive_block(at: usize, section: usize, context: &Context) -> Html {
    let block = &context.page_state.lesson.blocks[at];
    match (block, button_of(block)) {
        (_, Some((target, label))) => step_button(target, label, section, context),
        (Block::Prose(Prose::Heading { id, text, .. }), _) => html! {
            <h2 id={id.clone()} tabindex="-1">{ prose::heading_text(id, text, context.page) }</h2>
        },
        (Block::Cell(cell), _) => transcript(cell, context),
        (Block::Challenge(challenge), _) if lesson::exercise::name_of(challenge).is_none() => {
            exercise::view(challenge, section, context)
        }
        (block, _) => article::interactive_block(block, context),
    }
}

/// The button that plays a cell, or that goes to another block. An open prediction has the solid button until it is answered.
fn step_button(target: &str, label: &[Inline], section: usize, context: &Context) -> Html {
    let lang = context.lang();
    let state = context.page_state;
    let event = match state.lesson.block(target) {
        Some(Block::Cell(_)) => GuideMessage::Play(target.to_owned()),
        _ => GuideMessage::Find(target.to_owned()),
    };
    let blocks = &state.lesson.blocks[state.terminal.guide.sections[section].blocks.clone()];
    let is_open = |block: &Block| matches!(block, Block::Predict(it) if state.work.predictions.get(&it.id).is_none());
    let class = classes!("btn", (!blocks.iter().any(is_open)).then_some("solid"));
    let is_playing = matches!(&state.terminal.guide.playing, Some(step) if step.cell == target);
    let note = match (is_playing, section) {
        (true, _) => lang.say("Watch the cluster…", "请看集群的变化…"),
        (_, 0) => lang.say("You can always step back.", "随时可以回退。"),
        _ => "",
    };
    html! {
        <p class="do onward needs-script no-print">
            <button type="button" {class} aria-disabled={is_playing.then_some("true")} onclick={context.on(PlaygroundEvent::Guide(event))}>
                { prose::inline(label, context.page) }
            </button>
            <span>{ note }</span>
        </p>
    }
}

/// A cell's commands and output, for paper and for pages without JavaScript. Elsewhere the terminal shows them.
fn transcript(cell: &Cell, context: &Context) -> Html {
    // An edited cell's ID is used by its copy in the earlier work section.
    let mut cells = context.page_state.work.cells.iter();
    let id = cells
        .any(|it| it.id == cell.id && it.is_original())
        .then(|| cell.id.clone());
    html! {
        <div class="transcript" {id}>
            <pre class="code">{ cell.input.trim_end() }</pre>
            if let Some(output) = &cell.output { <pre class="code quiet">{ output }</pre> }
        </div>
    }
}

/// A note that the tour ran setup commands before the step's own.
fn setup_note(tab: Tab, context: &Context) -> String {
    match context.page_state.terminal.guide.prepared {
        count @ 1.. if tab == Tab::Tour => context.lang().say(
            format!(
                "The cluster had changed, so the tour first ran {} to set it up. See the terminal.",
                plural(count, "command")
            ),
            format!("集群的状态已经变了，导览先运行了 {count} 条命令做准备，详见终端。"),
        ),
        _ => String::new(),
    }
}

/// The cells and answers that were written when this page had editors for them.
fn earlier_work(context: &Context) -> Html {
    let lang = context.lang();
    let state = context.page_state;
    let edited = (0..state.work.cells.len()).filter(|&at| !state.work.cells[at].is_original());
    let mut work: Vec<Html> = edited.map(|at| article::cell(at, context)).collect();
    for block in &state.lesson.blocks {
        if let Block::Challenge(challenge) = block
            && let ChallengeKind::Commands { .. } = challenge.work
            && let attempt = &state.work.attempts[&challenge.id]
            && attempt.text != attempt.start
        {
            work.push(html! {
                <div key={challenge.id.clone()}>
                    { prose::blocks(&challenge.goal, context.page) }
                    { attempt::editor(&challenge.id, Some(challenge), attempt, context) }
                </div>
            });
        }
    }
    if work.is_empty() {
        return html! {};
    }
    html! {
        <div class="earlier">
            <h2>{ lang.say("Your saved commands", "你保存的命令") }</h2>
            { for work }
        </div>
    }
}
