//! The page's two sides, and its title, which leads from each to the other.

use wasm_bindgen::JsCast;
use web_sys::{Blob, HtmlElement};
use yew::prelude::*;

use crate::strings::Lang;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Side {
    #[default]
    Editor,
    Table,
}

/// Which side is shown. Each keeps its state behind the other.
#[derive(Clone, Default)]
pub(super) struct Visit {
    pub side: Side,
    pub has_shown_table: bool,
    /// The latest output that the editor has handed over.
    pub file: Option<Blob>,
}

impl Visit {
    pub(super) fn showing(&self, side: Side, file: Option<Blob>) -> Visit {
        Visit {
            side,
            has_shown_table: self.has_shown_table || side == Side::Table,
            file: file.or(self.file.clone()),
        }
    }

    pub(super) fn class(&self) -> Option<&'static str> {
        match self.side {
            Side::Editor => None,
            Side::Table => Some("shows-table"),
        }
    }
}

/// Moves the focus to the title's button, from a control that is about to be hidden.
pub(super) fn focus_switch() -> Option<()> {
    let button = gloo::utils::document()
        .query_selector(".other-side")
        .ok()??;
    button.dyn_into::<HtmlElement>().ok()?.focus().ok()
}

pub(super) fn title(lang: Lang, side: Side, show: &Callback<Side>) -> Html {
    let (lead, label, other) = match side {
        Side::Editor => (
            lang.say(
                "Choose a shuffle, or paste one in Go or JavaScript.",
                "选择一种洗牌，或者粘贴 Go、JavaScript 代码。",
            ),
            lang.say("Is my load even?", "我的负载均匀吗？"),
            Side::Table,
        ),
        Side::Table => (
            lang.say(
                "Is your load even? Enter each server’s count, or bring a log or what your shuffle prints. Nothing leaves your browser.",
                "你的负载均匀吗？输入每台服务器的次数，或者把日志、洗牌的输出拿到这里。内容不会离开你的浏览器。",
            ),
            lang.say("Back to the editor", "回到编辑框"),
            Side::Editor,
        ),
    };
    html! {
        <div class="lab-title">
            <h1>{ lang.say("Shuffle laboratory", "洗牌实验室") }</h1>
            <button class="other-side no-print" type="button" onclick={show.reform(move |_| other)}>{ label }</button>
            <p class="lead">{ lead }</p>
            <p class="lead script-less">{ lang.say(
                "Experiments need JavaScript. The heat map shows exact probabilities.",
                "做实验需要 JavaScript。热力图显示的是精确概率。",
            ) }</p>
        </div>
    }
}
