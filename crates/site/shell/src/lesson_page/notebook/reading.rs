//! A notebook from a link or a file. It is an ordinary lesson, below a note that says whose it is not.

use lesson::Block;
use notebook::Saved;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::block::problem_list;
use super::desk::{Desk, desk, on};
use super::toolbar::file_stem;
use crate::components::{button, download, show_notice, with_code};
use crate::lesson_page::article;
use crate::lesson_page::context::Context;
use crate::lesson_page::region::steady;
use crate::site::work::Browser;
use crate::site::{journal, notebooks};

pub(super) fn view(context: &Context) -> Html {
    let lang = context.lang();
    let Some(why) = desk().controls().refusal else {
        return article::frame(
            context,
            steady(context, 0, note),
            steady(context, 0, hand_in),
        );
    };
    let text = desk().writer.borrow().draft().text();
    html! {
        <article class="prose notebook">
            <h1>{ lang.say("This notebook cannot be opened", "无法打开这个笔记本") }</h1>
            <p role="alert">{ lang.say("The reason: ", "原因：") }{ with_code(why.in_lang(lang)) }{ lang.say(". Nothing that you have saved was changed.", "。你保存的内容都没有变。") }</p>
            <p class="do"><a class="btn" href={context.page.link(notebooks::PATH)}>{ lang.say("Your notebooks", "你的笔记本") }</a></p>
            if !text.is_empty() && text.len() <= lesson::format::notebook::TEXT_MAX {
                <pre class="code" tabindex="0" data-language="broken"><code>{ text }</code></pre>
            }
        </article>
    }
}

fn note(context: &Context, _: usize) -> Html {
    let (lang, problems) = (context.lang(), &desk().shown().problems);
    html! {
        <div class="became visiting">
            <p>{ lang.say(
                "This notebook came from a link or a file. It is not one of Lockstep’s lessons, and we have not checked it.",
                "这个笔记本来自链接或文件，不是 Lockstep 的课程，我们也没有核对过它的内容。",
            ) }</p>
            <p class="do no-print">
                { button("btn small", lang.say("Keep a copy to edit", "存一份副本来编辑"), on(keep_copy)) }
                { button("btn text small", lang.say("Download", "下载"), on(Desk::download)) }
            </p>
            if !problems.is_empty() {
                <details>
                    <summary>{ lang.say("It has errors, so some blocks only show their text", "它有错误，所以有些块只显示原文") }</summary>
                    { problem_list(problems, Some(0), lang) }
                </details>
            }
        </div>
    }
}

/// The button that exports the answers, if anything is asked.
fn hand_in(context: &Context, _: usize) -> Html {
    let lang = context.lang();
    let mut blocks = context.page_state.lesson.blocks.iter();
    let name = NodeRef::default();
    let field = name.clone();
    let onsubmit = move |event: SubmitEvent| {
        event.prevent_default();
        download_answers(
            &field
                .cast::<HtmlInputElement>()
                .map(|it| it.value())
                .unwrap_or_default(),
        );
    };
    // A double click would download two files, which a teacher would grade as two students.
    let onclick = |event: MouseEvent| {
        if event.detail() > 1 {
            event.prevent_default();
        }
    };
    html! {
        if blocks.any(|it| matches!(it, Block::Predict(_) | Block::Challenge(_))) {
            <form class="hand-in no-print" {onsubmit}>
                <label>{ lang.say("Your name ", "你的名字 ") }<input ref={name} type="text" autocomplete="name" required=true maxlength="40" /></label>
                <button type="submit" class="btn solid" {onclick}>{ lang.say("Download my answers", "下载我的答案") }</button>
                <p>{ lang.say(
                    "Your answers stay in this browser until you send that file to somebody. Keep this page’s link, to come back to them.",
                    "答案只存在这个浏览器里，除非你把这个文件发给别人。请保留本页的链接，以后才能回来继续作答。",
                ) }</p>
            </form>
        }
    }
}

/// The file is named after the student, because a teacher puts a class's files in one folder.
fn download_answers(student: &str) {
    let session = desk().shared.own();
    let lesson = &session.page_state.lesson;
    let text = journal::read(&lesson.id).to_markdown(&session.saved_work(), lesson, "");
    let name = format!("{}.work.md", file_stem(student, "answers"));
    if let Err(error) = download::save(&name, "text/markdown", &text) {
        web_sys::console::error_1(&error);
    }
}

/// Stores the notebook beside your others, and opens it there. After a second click, it has its key already.
fn keep_copy(desk: &'static Desk) {
    let world = desk.world_type.name();
    let saved = desk
        .writer
        .borrow_mut()
        .store(&Browser, world, journal::now());
    match desk.key().filter(|_| saved != Saved::Refused) {
        Some(key) => {
            // If the browser refuses, the list has the copy.
            let _ = gloo::utils::window()
                .location()
                .assign(&notebooks::own_query(&key));
        }
        None => show_notice(|lang| {
            lang.say(
                "This browser cannot store a copy: its storage is full or disabled. Download the notebook instead.",
                "浏览器存不下这份副本：存储已满或被关闭。请改为下载。",
            )
        }),
    }
}
