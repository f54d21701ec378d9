//! The drawer, which shows the causes of an item's state, the full trace or the numbers. It takes space from the stage (on a phone,
//! from the prose below it) and never covers the picture that it explains.

use lesson::say;
use page_model::{Drawer, Move, PlayerEvent, shortened};
use yew::prelude::*;

use super::description;
use crate::lesson_page::context::Context;
use crate::lesson_page::saving::notice::close_button;
use crate::strings::Lang;
use stage_kit::{Explanation, Reason};

/// The open drawer. It has the numbers, unless the session has something for it.
pub(crate) fn view(context: &Context) -> Html {
    let (page_state, lang) = (context.page_state, context.lang());
    let (heading, content) = match &page_state.playback.drawer {
        None => (
            lang.say("Table", "表格").to_string(),
            description::numbers(context),
        ),
        Some(Drawer::Trace) => (lang.say("Commands", "命令列表").to_string(), trace(context)),
        Some(Drawer::Why(thing)) => match context.stage.why(context.session, thing, lang) {
            Some(why) => (why.question.clone(), chain(context, &why)),
            None => (
                thing.clone(),
                html! { <p>{ lang.say("It is not in the picture at this point.", "现在图里没有它。") }</p> },
            ),
        },
    };
    html! {
        <section class="drawer" aria-labelledby="drawer-name">
            <div class="drawer-head">
                <h2 id="drawer-name">{ heading }</h2>
                { close_button(lang, context.on(PlayerEvent::Close)) }
            </div>
            { content }
        </section>
    }
}

/// The chain of causes. Clicking one seeks to its command.
fn chain(context: &Context, why: &Explanation) -> Html {
    let lang = context.lang();
    let last = why.chain.len().saturating_sub(1);
    html! {
        <>
            <p class="quiet small">{ lang.say("Click a line to go to that moment.", "点击一行，即可跳到那一刻。") }</p>
            <ol class="chain">
                { for why.chain.iter().enumerate().map(|(i, reason)| html! {
                    <li class={(i == last).then_some("now")}>
                        <button type="button" onclick={context.on(Move::Seek(reason.position))}>
                            <b>{ &reason.what }</b>
                            { reason_text(reason, lang) }
                        </button>
                    </li>
                }) }
            </ol>
        </>
    }
}

/// The command's number and its effect, which may be a line of the world's output.
fn reason_text(reason: &Reason, lang: Lang) -> String {
    let (command, how) = (reason.position, &reason.how);
    if how.is_empty() {
        return say!(lang, "command {command}", "命令 {command}");
    }
    say!(lang, "command {command}: {how}", "命令 {command}：{how}")
}

/// The most trace lines listed, centred on the current position.
const MAX_TRACE_LINES: usize = 200;

/// The run's commands and their output. Those after the current position are dimmed.
fn trace(context: &Context) -> Html {
    let lang = context.lang();
    let (len, position) = (context.run.len(), context.shown);
    let first =
        (position.saturating_sub(MAX_TRACE_LINES / 2)).min(len.saturating_sub(MAX_TRACE_LINES));
    let shown = first..len.min(first + MAX_TRACE_LINES);
    let from = shown.start + 1;
    let to = shown.end;
    html! {
        <>
            if shown.len() < len {
                <p class="quiet small">{ say!(lang, "Commands {from} to {to} of {len}", "第 {from} 到 {to} 条命令，共 {len} 条") }</p>
            }
            <ol class="trace" start={from.to_string()}>
                { for shown.map(|i| {
                    let entry = context.entry(i + 1).expect("the branch is as long");
                    let class = classes!(
                        (i + 1 == position).then_some("now"),
                        (i >= position).then_some("future"),
                        entry.refusal().is_some().then_some("refused"),
                    );
                    let printed = entry.told(lang);
                    let mut lines = printed.lines();
                    let first = lines.next().unwrap_or_default().to_string();
                    let more = lines.count();
                    html! {
                        <li {class}>
                            <button type="button" aria-current={(i + 1 == position).then_some("step")} onclick={context.on(Move::Seek(i + 1))}>
                                <code>{ shortened(entry.line()) }</code>
                                <span>{ first }{ if more > 0 { say!(lang, " (+{more} lines)", "（另 {more} 行）") } else { String::new() } }</span>
                            </button>
                        </li>
                    }
                }) }
            </ol>
        </>
    }
}
