//! Notices about the work as a whole: an updated lesson, a link that cannot be opened.
//!
//! Most of them are in [`deferred`], and appear once their code is loaded.

pub(crate) mod deferred;

use std::rc::Rc;

use gloo::timers::callback::Timeout;
use lesson::SavedWork;
use page_model::{Notice, NoticeEvent, OpenEvent, PageState, RunEvent, SessionEvent, Task};
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::export::{Format, on_save};
use super::saved_work;
use crate::components::{Icon, button, icon};
use crate::lesson_page::context::Context;
use crate::lesson_page::running::RunningChip;
use crate::optional;
use crate::strings::Lang;

/// The notices and their buttons, placed above the article so that they cover nothing.
pub(crate) fn view(context: &Context) -> Html {
    let (state, lang) = (context.page_state, context.lang());
    let background = context.session.background_run.clone();
    let played = background.and_then(|background| replay_text(&background.task, lang));
    let question = state.notices.question.as_ref();
    let code = saved_work::code();
    html! {
        <>
            if let Some((question, code)) = question.zip(code) { { (code.question_notice)(question, context) } }
            if let Some(words) = played {
                <ReplayNotice {lang} {words} stop={context.on(RunEvent::Halt)} />
            } else if let Some(about) = &state.notices.notice {
                { info_notice(about, context) }
            }
            { match code {
                Some(code) if has_changed_results(state) => (code.changed_results)(context),
                None if is_waiting(state) => html! { <PendingNotice {lang} on_load={context.send.reform(|()| SessionEvent::Reparse)} /> },
                _ => html! {},
            } }
            if let Some(warning) = super::recheck::warning(context, None) { <div role="status">{ warning }</div> }
        </>
    }
}

/// Whether a notice cannot be shown until its code is loaded.
pub(crate) fn is_waiting(state: &PageState) -> bool {
    let is_deferred = !matches!(state.notices.notice, None | Some(Notice::StartedOver(_)));
    saved_work::code().is_none()
        && (is_deferred || state.notices.question.is_some() || has_changed_results(state))
}

fn has_changed_results(state: &PageState) -> bool {
    !(state.notices.seen
        || state.notices.changed.is_empty()
            && state.work.homeless.is_empty()
            && state.notices.update_notes.is_empty())
}

fn info_notice(about: &Notice, context: &Context) -> Html {
    match (saved_work::code(), about) {
        (Some(code), _) => (code.info_notice)(about, context),
        (None, Notice::StartedOver(work)) => started_over(work, context),
        (None, _) => html! {},
    }
}

/// It is not deferred, because its button undoes the reset.
fn started_over(work: &Rc<SavedWork>, context: &Context) -> Html {
    let lang = context.lang();
    // If the lesson has changed since, the run belongs to its earlier version.
    let restore = match work.version == context.page_state.lesson.version {
        true => OpenEvent::Open(work.clone()),
        false => OpenEvent::Keep(work.clone()),
    };
    let label = lang.say("Restore my work", "找回我的进度");
    frame(
        html! { lang.say("This page has been reset.", "本页已恢复原样。") },
        button("btn small", label, context.on(restore)),
        Some(close_button(lang, context.on(NoticeEvent::Notice(None)))),
    )
}

/// A notice with its row of buttons, and the button that closes it, if it can be closed.
pub(super) fn frame(words: Html, buttons: Html, close: Option<Html>) -> Html {
    html! {
        <div class="about-work" role="status">
            <p>{ words }</p>
            <p class="do">{ buttons }</p>
            if let Some(close) = close { { close } }
        </div>
    }
}

pub(crate) fn close_button(lang: Lang, onclick: Callback<MouseEvent>) -> Html {
    html! { <button type="button" class="btn icon small text" aria-label={lang.say("Close", "关闭")} {onclick}>{ icon(Icon::Cross) }</button> }
}

#[derive(Clone, Debug, PartialEq, Properties)]
struct PendingNoticeProps {
    lang: Lang,
    on_load: Callback<()>,
}

/// Downloads the code of the deferred notices. It shows nothing unless that fails.
#[component]
fn PendingNotice(PendingNoticeProps { lang, on_load }: &PendingNoticeProps) -> Html {
    let has_failed = use_state(|| false);
    use_effect_with(*has_failed, {
        let (has_failed, on_load) = (has_failed.clone(), on_load.clone());
        move |_| match *has_failed {
            true => crate::lesson_page::article::scroll::show_notices(),
            false => spawn_local(async move {
                match optional::load(optional::SAVED_WORK).await {
                    true => on_load.emit(()),
                    false => has_failed.set(true),
                }
            }),
        }
    });
    if !*has_failed {
        return html! {};
    }
    let retry = Callback::from(move |_| has_failed.set(false));
    let words = lang.say(
        "A message about your work did not load. Check your connection and try again, or reload the page.",
        "一条关于你的进度的提示没有载入。请检查网络后重试，或重新载入页面。",
    );
    let retry = button("btn small", lang.say("Try again", "重试"), retry);
    frame(html! { words }, retry, None)
}

/// The notice for a background run, unless a cell, the terminal or a challenge shows its status.
fn replay_text(task: &Task, lang: Lang) -> Option<&'static str> {
    match task {
        Task::Cell(..) | Task::Input => None,
        Task::Work(_) => Some(lang.say("Replaying your run.", "正在重放你的运行。")),
        Task::Link(_) => Some(lang.say("Replaying the shared run.", "正在播放分享的运行。")),
        Task::Run(_) => Some(lang.say("Playing the run.", "正在播放这次运行。")),
    }
}

#[derive(Clone, Debug, PartialEq, Properties)]
struct ReplayNoticeProps {
    lang: Lang,
    words: &'static str,
    stop: Callback<MouseEvent>,
}

/// The notice that a run is being replayed, with a Stop button. It appears after a delay, so short replays show
/// nothing.
#[component]
fn ReplayNotice(ReplayNoticeProps { lang, words, stop }: &ReplayNoticeProps) -> Html {
    const SHOW_AFTER_MS: u32 = 150;
    let shown = use_state(|| false);
    use_effect_with((), {
        let shown = shown.setter();
        move |()| {
            let timer = Timeout::new(SHOW_AFTER_MS, move || shown.set(true));
            move || drop(timer)
        }
    });
    if !*shown {
        return html! {};
    }
    let words = html! { <>{ *words }{ " " }<RunningChip queued={false} lang={*lang} /></> };
    let stop = button("btn small", lang.say("Stop", "停止"), stop.clone());
    frame(words, stop, None)
}

/// The button that saves the work as a file.
pub(crate) fn save_button(context: &Context) -> Html {
    let label = context.lang().say("Save it as a file", "存成文件");
    button("btn small", label, on_save(context, Format::SavedWork))
}
