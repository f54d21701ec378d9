//! A cell: a command editor, its status and its output.

use std::rc::Rc;

use lesson::say;
use page_model::{CellEvent, CellState, Origin, PageEvent, PlayerEvent, RunEvent, Status};
use yew::prelude::*;

use super::output::{self, CellViewProps};
use crate::components::{Icon, Tone, button, chip, icon};
use crate::lesson_page::dispatch::Sender;
use crate::lesson_page::editor::completion::read_only_verb;
use crate::lesson_page::editor::{EditTarget, Editor};
use crate::lesson_page::region::count_render;
use crate::lesson_page::running::RunningChip;
use crate::strings::Lang;

/// One cell.
#[component]
pub(crate) fn CellView(props: &CellViewProps) -> Html {
    count_render("cell");
    let index = props.index;
    let status = props.status;
    let lang = props.lang;
    let cell = &props.cell;
    let language = props.language;
    let send = &props.send;
    // Computed once per text, not on every step: the text may have thousands of lines.
    let says_nothing = use_memo(cell.text.clone(), |text| {
        (language.commands)(text).is_empty()
    });
    let runs = matches!(status, Status::Running | Status::Queued);
    let skips = props.is_playing && status != Status::Edited;
    let onclick = send.reform(move |_: MouseEvent| match runs {
        true => PageEvent::from(CellEvent::Stop(index)),
        false if skips => PlayerEvent::Skip.into(),
        false => CellEvent::Run(index).into(),
    });
    let verb = match status {
        Status::Running | Status::Queued => lang.say("Stop", "停止"),
        _ if skips => lang.say("Skip", "跳过"),
        Status::NotRun | Status::Partly { .. } => lang.say("Run", "运行"),
        Status::Stopped => lang.say("Continue", "继续"),
        _ => lang.say("Run again", "重新运行"),
    };
    let is_due = props.is_next && !runs && !skips;
    let folded = (props.setup > 0).then(|| {
        let rest = (language.commands)(&cell.text)
            .get(props.setup)
            .map(|command| command.start);
        (props.setup, rest.unwrap_or(cell.text.len()))
    });
    let has_preview = props.done.is_empty() && cell.is_original();
    let is_edited = !cell.is_original() && !props.is_dragged;
    let name = match &cell.origin {
        Origin::Lesson { .. } => {
            lang.say(format!("Cell {}", cell.id), format!("单元格 {}", cell.id))
        }
        Origin::Learner { .. } => lang.say("Your cell".to_string(), "你的单元格".to_string()),
    };
    html! {
        <div class={classes!("cell", class(status), props.is_staged.then_some("staged"), (props.is_read && has_preview).then_some("read"))} id={cell.id.clone()} role="group" aria-label={name.clone()}>
            <header>
                <span aria-live={is_announced(status, cell).then_some("polite")}>{ status_chip(status, lang) }</span>
                if is_edited && matches!(cell.origin, Origin::Lesson { .. }) && status != Status::Edited {
                    { chip(Tone::Plain, None, lang.say("edited", "已编辑")) }
                }
                <span class="grow"></span>
                <button type="button" class={classes!("btn", "text", "small", is_due.then_some("due"))} {onclick}>
                    if is_due { { icon(Icon::Play) } }
                    { verb }
                    if !runs && !skips { <kbd class="wide-only">{ "ctrl ⏎" }</kbd> }
                </button>
            </header>
            <Editor text={cell.text.clone()} label={name} failure={cell.failure.clone()} history={Rc::new(cell.history.clone())}
                verbs={language.verbs} further={language.offers} {lang} of={EditTarget::Cell(index)} send={send.clone()} takes_focus={cell.fresh} {folded} />
            { input_errors(props, *says_nothing) }
            { output::view(props) }
            // It stays in the document, because the browser could not render it again.
            if let Some(preview) = &props.preview {
                <div class={classes!("preview", has_preview.then_some("reserved"))}>{ Html::from_html_unchecked(preview.clone()) }</div>
            }
            if props.follows_action { { action_note(lang, send) } }
            if status == Status::NotRun { { recorded_output(cell) } }
            if !props.done.is_empty() || !cell.is_original() || cell.replaced.is_some() { <footer>{ tools(props) }</footer> }
            if let Some(versions) = &props.versions { { versions.clone() } }
        </div>
    }
}

/// Warns that the lesson's text describes a run without the learner's action.
fn action_note(lang: Lang, send: &Sender) -> Html {
    let back = send.reform(|_: MouseEvent| {
        // The button goes with this note.
        crate::lesson_page::player::focus();
        RunEvent::BackToLesson
    });
    html! {
        <p class="why after-action">
            { lang.say("This ran after your action on the picture, so the text may describe another result. ", "这个单元格是在你操作了图之后运行的，课文描述的结果可能与此不同。") }
            { button("btn text small", lang.say("Go back to before the action", "回到操作之前"), back) }
        </p>
    }
}

fn class(status: Status) -> &'static str {
    match status {
        Status::NotRun | Status::Queued | Status::Running | Status::Partly { .. } => "",
        Status::Edited | Status::InputsChanged | Status::Stopped => "stale",
        Status::Failed => "bad",
        Status::Done => "fresh",
    }
}

/// Whether status changes are announced to screen readers, whose users would otherwise miss the end of a long run.
fn is_announced(status: Status, cell: &CellState) -> bool {
    /// In milliseconds. A shorter run feels immediate and needs no announcement.
    const ANNOUNCE_AFTER_MS: f64 = 100.0;
    matches!(status, Status::Queued | Status::Running | Status::Stopped)
        || cell.took_ms.is_some_and(|took| took > ANNOUNCE_AFTER_MS)
}

pub(super) fn status_chip(status: Status, lang: Lang) -> Html {
    match status {
        Status::NotRun => chip(Tone::Plain, None, lang.say("not run", "未运行")),
        Status::Queued | Status::Running => {
            html! { <RunningChip queued={status == Status::Queued} {lang} /> }
        }
        Status::Stopped => chip(
            Tone::Unknown,
            Some(Icon::Pause),
            lang.say("stopped", "已停止"),
        ),
        Status::Edited => chip(Tone::Unknown, None, lang.say("edited", "已编辑")),
        Status::InputsChanged => chip(
            Tone::Unknown,
            Some(Icon::Again),
            lang.say("inputs changed", "输入已变"),
        ),
        Status::Partly { done, of } => {
            let words = say!(lang, "{done} of {of} commands", "{of} 条命令中的 {done} 条");
            chip(Tone::Run, Some(Icon::Play), &words)
        }
        Status::Failed => chip(Tone::Fail, Some(Icon::Cross), lang.say("failed", "失败")),
        Status::Done => chip(Tone::Ok, Some(Icon::Check), lang.say("done", "完成")),
    }
}

/// The errors that keep a cell from running, each with a suggested fix: the cell is empty, or does not parse.
fn input_errors(props: &CellViewProps, says_nothing: bool) -> Html {
    let cell = &props.cell;
    let lang = props.lang;
    let run = EditTarget::Cell(props.index).on_mend(&props.send);
    if let Some(failure) = &cell.failure {
        return output::parse_error(&cell.text, failure, props.language.verbs, lang, run);
    }
    // The cell may have comments, which stay.
    let append = || {
        let comments = cell.text.clone();
        run.reform(move |line| {
            format!("{}\n{line}", comments.trim_end())
                .trim_start()
                .to_owned()
        })
    };
    match read_only_verb(props.language.verbs) {
        Some(look) if says_nothing => html! {
            <p class="why needs-script">
                { lang.say("Nothing to run yet. ", "还没有可运行的命令。") }{ output::fix_button(lang.say("Try", "试试"), look, append()) }
            </p>
        },
        _ => html! {},
    }
}

/// The output recorded in the lesson, shown without JavaScript. Paper prefers the preview.
fn recorded_output(cell: &CellState) -> Html {
    match &cell.origin {
        Origin::Lesson { output, .. } if !output.is_empty() && cell.is_original() => {
            html! { <pre class="out scriptless">{ output.clone() }</pre> }
        }
        _ => html! {},
    }
}

fn tools(props: &CellViewProps) -> Html {
    let index = props.index;
    let cell = &props.cell;
    let lang = props.lang;
    let button = |event: CellEvent, words: &'static str| {
        let onclick = props.send.reform(move |_: MouseEvent| event.clone());
        button("btn text small quiet", words, onclick)
    };
    let unrestore = button(
        CellEvent::Unrestore(index),
        lang.say("Restore my text", "找回我的文字"),
    );
    html! {
        <>
            { button(CellEvent::Add(index), lang.say("Add a cell", "加一个单元格")) }
            <span class="grow"></span>
            // Undo can lead to an earlier edit.
            if cell.replaced.is_some() && !cell.is_original() { { unrestore.clone() } }
            if let Origin::Learner { .. } = cell.origin {
                { button(CellEvent::Remove(index), lang.say("Remove", "删除")) }
            } else if !cell.is_original() && !props.is_dragged {
                { button(CellEvent::Restore(index), lang.say("Restore original", "恢复原文")) }
            } else if cell.replaced.is_some() && cell.is_original() {
                { unrestore.clone() }
            }
        </>
    }
}
