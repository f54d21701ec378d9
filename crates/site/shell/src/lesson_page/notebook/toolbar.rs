//! The buttons above your notebook, and what two of them do: Share and Download.

use std::rc::Rc;

use lesson::{Block, say};
use notebook::{Part, Piece, Saved, Writer, examples, link};
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::desk::{Desk, Popup, desk, menu_button, on};
use crate::components::{button, download, show_notice, with_code};
use crate::site::notebooks;

/// Chat programs cut a longer link.
const CHAT_LINK_MAX: usize = 2_000;

/// The most characters of the title in a file's name.
const NAME_MAX: usize = 40;

#[derive(PartialEq, Properties)]
pub(super) struct ToolbarProps {
    /// It renders with the page, and by itself for each save.
    pub revision: u32,
}

#[component]
pub(super) fn Toolbar(_: &ToolbarProps) -> Html {
    let (desk, lang) = (desk(), desk().lang());
    desk.redraw_toolbar.replace(Some(use_force_update()));
    let controls = desk.controls();
    let status = match desk.saved.get() {
        Saved::Refused => lang.say("Not saved", "未保存"),
        _ if desk.save_timer.borrow().is_some() => lang.say("Saving…", "保存中…"),
        _ if desk.key().is_none() => lang.say("Unedited", "未修改"),
        _ => lang.say("Saved", "已保存"),
    };
    let [can_undo, can_redo] = desk.writer.borrow().has_steps();
    let step = |class: &'static str,
                words: &'static str,
                is_possible: bool,
                step: fn(&mut Writer)| {
        html! {
            <button type="button" class={classes!("btn", "text", "small", class)} aria-disabled={(!is_possible).then_some("true")} onclick={on(move |desk| desk.edit(step))}>{ words }</button>
        }
    };
    let is_whole = controls.editing == Some(Part::Whole);
    let switch = on(move |desk| {
        if is_whole {
            desk.edit(|_| ())
        } else {
            desk.open(Part::Whole)
        }
    });
    let is_sharing = matches!(controls.popup, Some(Popup::Share(..)));
    html! {
        <div class="notebook-bar no-print" role="group" aria-label={lang.say("Notebook", "笔记本")} data-checking={desk.checker.borrow().is_running().then_some("")}>
            <span class="status" title={lang.say("Your edits are saved in this browser, and nowhere else.", "你的修改只保存在这个浏览器里。")}>{ status }</span>
            { step("undo", lang.say("Undo", "撤销"), can_undo, Writer::undo) }
            { step("redo", lang.say("Redo", "重做"), can_redo, Writer::redo) }
            <span class="grow"></span>
            <button type="button" class="btn text small markdown" aria-pressed={is_whole.to_string()} onclick={switch}>{ "Markdown" }</button>
            <button type="button" class="btn text small" title={lang.say("Opens what readers see, in a new tab", "在新标签页里打开读者看到的样子")} onclick={on(Desk::preview)}>{ lang.say("Preview", "预览") }</button>
            { button("btn text small", lang.say("Download", "下载"), on(Desk::download)) }
            <button type="button" class="btn small share" aria-expanded={is_sharing.to_string()} onclick={on(Desk::share)}>{ lang.say("Share", "分享") }</button>
        </div>
    }
}

impl Desk {
    /// The address at which anybody reads the notebook as it is now.
    fn link(&self) -> String {
        let hash = link::encode(&self.writer.borrow_mut().settled().text());
        crate::address::absolute(&notebooks::link(&self.page, &self.named_world())) + hash.as_str()
    }

    fn preview(&'static self) {
        self.edit(|_| ());
        // A browser that blocks the tab says so.
        let _ = gloo::utils::window().open_with_url_and_target_and_features(
            &self.link(),
            "_blank",
            "noopener",
        );
    }

    fn share(&'static self) {
        self.edit(|_| ());
        // The link must not be the only copy.
        self.store();
        let link: Rc<str> = self.link().into();
        self.controls.borrow_mut().popup = Some(Popup::Share(link.clone(), false));
        self.focus(".sharing");
        spawn_local(async move {
            if link.len() <= link::LINK_MAX && download::copy(&link).await {
                self.change(|controls| {
                    if let Some(Popup::Share(_, is_copied)) = &mut controls.popup {
                        *is_copied = true;
                    }
                });
            }
        });
    }

    /// Downloads the file once the cells have been played, because it has their output.
    pub(super) fn download(&'static self) {
        if !self.is_writing {
            return self.download_now();
        }
        self.close();
        self.commit(Some(Box::new(|| {
            self.download_now();
            if let Some((words, _)) = self.unfinished() {
                show_notice(|_| words);
            }
        })));
    }

    pub(super) fn download_now(&'static self) {
        let draft = self.writer.borrow_mut().settled();
        let file = draft.file(self.shown().page.lesson());
        if let Err(error) = download::save(&self.file_name(), "text/markdown", &file) {
            web_sys::console::error_1(&error);
        }
    }

    fn file_name(&self) -> String {
        format!(
            "{}.md",
            file_stem(&self.shown().page.lesson().title, "notebook").to_lowercase()
        )
    }

    /// The first thing that readers would miss, and the selector of its place.
    fn unfinished(&self) -> Option<(&'static str, String)> {
        let lang = self.lang();
        if let Some(problem) = self.problems().first() {
            let words = lang.say("The notebook still has an error.", "笔记本里还有错误。");
            return Some((
                words,
                problem
                    .key
                    .map_or(".writing .settings".to_owned(), menu_button),
            ));
        }
        let writer = self.writer.borrow();
        let mut pieces = writer.draft().pieces.iter();
        if let Some(piece) = pieces.find(|it| examples::has_placeholder(&it.text)) {
            let words = lang.say(
                "A block still has the words with which our example asks you to write.",
                "有一个块还留着示例里请你填写的提示文字。",
            );
            return Some((words, menu_button(piece.key)));
        }
        let is_unrecorded = |it: &&Piece| {
            it.fence()
                .is_some_and(|it| it.kind == "experiment" && it.recorded.is_none())
        };
        let chart = writer.draft().pieces.iter().find(is_unrecorded)?;
        let words = lang.say(
            "A chart has not run to its end, so readers would have to run it themselves.",
            "有一张图表还没有运行完，读者将需要自己运行它。",
        );
        Some((words, menu_button(chart.key)))
    }
}

/// The letters and digits of some words, which any file system accepts.
pub(super) fn file_stem(words: &str, otherwise: &str) -> String {
    let words = String::from_iter(words.chars().take(NAME_MAX));
    let words = words
        .split(|it: char| !it.is_alphanumeric())
        .filter(|it| !it.is_empty());
    match Vec::from_iter(words).join("-") {
        stem if stem.is_empty() => otherwise.to_owned(),
        stem => stem,
    }
}

/// The link, and what to know about it.
pub(super) fn share_panel(link: &Rc<str>, is_copied: bool) -> Html {
    let (desk, lang) = (desk(), desk().lang());
    let (length, name) = (link.len(), desk.file_name());
    let host = gloo::utils::window()
        .location()
        .hostname()
        .unwrap_or_default();
    let is_local = ["localhost", "127.0.0.1", "[::1]"].contains(&host.as_str());
    let has_challenge = desk
        .shown()
        .page
        .lesson()
        .blocks
        .iter()
        .any(|it| matches!(it, Block::Challenge(_)));
    let select = |event: FocusEvent| event.target_unchecked_into::<HtmlInputElement>().select();
    let close = on(|desk| {
        desk.focus(".notebook-bar .share");
        desk.change(|controls| controls.popup = None);
    });
    html! {
        <section class="became sharing no-print" tabindex="-1" aria-label={lang.say("Share", "分享")}>
            if length > link::LINK_MAX {
                <p>{ lang.say(
                    "This notebook is too long for a link. Send its file: anybody can open that under Notebooks.",
                    "这个笔记本太长，链接里放不下。请发送文件：任何人都能在“笔记本”页面打开它。",
                ) }</p>
            } else {
                <p role="status">
                    <b>{ if is_copied { lang.say("Link copied. ", "链接已复制。") } else { lang.say("Copy this link. ", "请复制这个链接。") } }</b>
                    { lang.say("It holds the notebook as it is now, so share again after an edit.", "链接里就是笔记本此刻的内容，所以修改之后要重新分享。") }
                </p>
                <input type="text" readonly=true value={AttrValue::Rc(link.clone())} onfocus={select} aria-label={lang.say("Link", "链接")} />
                if length > CHAT_LINK_MAX {
                    <p>{ say!(lang, "It has {length} characters. Some chat programs cut that: use mail, or send the file.", "它有 {length} 个字符，有些聊天软件会把它截断：请用邮件，或者发送文件。") }</p>
                }
                if is_local { <p>{ lang.say("This address works only on your computer. Others can open the file.", "这个地址只能在你的电脑上打开；别人可以打开文件。") }</p> }
            }
            if let Some((words, place)) = desk.unfinished() {
                <p class="unfinished">
                    { words }
                    { button("btn text small", lang.say("Go to it", "前往"), on(move |desk| { desk.edit(|_| ()); desk.focus(place.clone()); })) }
                </p>
            }
            if has_challenge {
                <p>{ with_code(&say!(
                    lang,
                    "For a class: each student sends you the file from “Download my answers”. Put those in a folder `answers`, download this notebook, and run `lockstep grade answers --course {name}`. Lockstep’s README says how to install that program. Only challenges earn marks. As in our lessons, a student can ask to see your solution.",
                    "用于课堂：每位学生把“下载我的答案”得到的文件交给你。把它们放进文件夹 `answers`，下载这个笔记本，再运行 `lockstep grade answers --course {name}`。这个程序的安装方法见 Lockstep 的 README。只有挑战计分。和我们的课程一样，学生可以查看参考答案。",
                )) }</p>
            }
            <p class="do">
                { button("btn small", lang.say("Download the file", "下载文件"), on(Desk::download_now)) }
                { button("btn text small", lang.say("Close", "关闭"), close) }
            </p>
        </section>
    }
}
