//! The line under two runs side by side, which says where they first differ.

use lesson::say;
use page_model::{Move, shortened};
use yew::prelude::*;

use crate::components::button;
use crate::lesson_page::context::Context;

/// The first command at which two side-by-side runs differ, with a button that seeks to it.
pub(crate) fn difference(context: &Context) -> Html {
    let (page_state, lang) = (context.page_state, context.lang());
    let Some(at) = context.session.difference() else {
        return html! { <p class="differs">{ lang.say("Both runs are the same.", "两次运行完全相同。") }</p> };
    };
    let command = at + 1;
    let line = |branch: usize| match context.stage.entry(context.session, branch, command) {
        Some(entry) => shortened(entry.line()),
        None => lang.say("(ends)", "（结束）").to_string(),
    };
    let a = line(context.run.current());
    let b = line(page_state.playback.beside.unwrap_or(0));
    let go = Move::Seek(command.min(context.run.len()));
    html! {
        <p class="differs">
            { button("btn text small", say!(lang, "First difference: command {command}", "第一处不同：命令 {command}"), context.on(go)) }
            <code>{ a }</code>{ lang.say(" vs ", " 对 ") }<code>{ b }</code>
            { result_difference(context) }
        </p>
    }
}

/// The first command that both runs share but whose output differs, with the differing lines.
fn result_difference(context: &Context) -> Html {
    let (page_state, lang) = (context.page_state, context.lang());
    let (Some(at), Some(beside)) = (context.session.consequence(), page_state.playback.beside)
    else {
        return html! {};
    };
    let command = at + 1;
    let printed = |branch: usize| {
        let entry = context.stage.entry(context.session, branch, command);
        entry.map(|entry| entry.told(lang)).unwrap_or_default()
    };
    let (a, b) = (printed(context.run.current()), printed(beside));
    let same = a.lines().zip(b.lines()).take_while(|(a, b)| a == b).count();
    let line = |text: &str| match text.lines().nth(same) {
        Some(line) => html! { <code>{ line }</code> },
        None => html! { { lang.say("no more output", "没有了") } },
    };
    html! {
        <>
            <br />
            { button("btn text small", say!(lang, "First different result: command {command}", "第一处结果不同：命令 {command}"), context.on(Move::Seek(command))) }
            { line(&a) }{ lang.say(" vs ", " 对 ") }{ line(&b) }
        </>
    }
}
