//! Says that work is not being saved, where no layout or scroll position can hide it.
//!
//! The alert floats below the header. Once it is closed, a mark stays in the header, and in the
//! workbench, until saving works again.

use wasm_bindgen::JsCast;
use yew::prelude::*;

use super::notice;
use crate::components::{Icon, icon};
use crate::lesson_page::article::scroll;
use crate::lesson_page::context::Context;
use crate::strings::Lang;

/// The ids of the marks. The workbench covers the header, so it has its own.
pub(crate) const HEADER_MARK: &str = "unsaved";
pub(crate) const WORKBENCH_MARK: &str = "bench-unsaved";

/// Why some or all of the work is not saved.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum SaveFailure {
    /// The storage is full or disabled.
    Storage,
    /// An imported file does not fit in the storage. The rest is saved.
    File,
    /// Some earlier versions do not fit. The work itself is saved.
    Versions,
    /// Another tab has saved work, and the code that reads it did not load.
    OtherTab,
}

impl SaveFailure {
    pub(crate) fn words(self, lang: Lang) -> &'static str {
        match self {
            SaveFailure::Storage => lang.say(
                "This browser cannot save your work: its storage is full or disabled. The page still works, but save a file if you want to continue later.",
                "浏览器拒绝保存你的进度：存储已满或被关闭。页面照常可用，但下次要接着做，请先存成文件。",
            ),
            SaveFailure::File => lang.say(
                "The imported file is too large for this browser’s storage, so its data won’t be kept when you leave or reload. The rest of your work is saved. To keep the data, export your work on this page now: the home page’s export will not have it.",
                "导入的文件太大，浏览器存不下，离开或刷新页面后它的数据不会保留。其余进度照常保存。要保留这些数据，请现在导出本页的进度；首页导出的文件里没有这些数据。",
            ),
            SaveFailure::Versions => lang.say(
                "This browser’s storage is nearly full. Your current work is saved, but you will lose some earlier versions: older checks, and drafts that you went on to replace. To free space, open a lesson that you have finished, and delete its earlier versions under “Save and export”.",
                "浏览器的存储快满了。当前进度已保存，但部分历史版本将会丢失：较早检查过的代码，以及后来被替换的草稿。要腾出空间，请打开已学完的课程，在“保存与导出”里删除它的历史版本。",
            ),
            SaveFailure::OtherTab => lang.say(
                "You have changed your work on this page in another tab, and this tab could not load it. Nothing here is saved until it can. Check your connection, or reload the page.",
                "你在另一个标签页里改动了本页的进度，但这里没能载入。载入之前，这里的改动不会保存。请检查网络，或重新载入页面。",
            ),
        }
    }
}

/// What the last save lacked.
#[derive(Clone, PartialEq)]
pub(crate) struct Unsaved {
    failure: SaveFailure,
    is_open: bool,
}

impl Unsaved {
    pub(crate) fn new(failure: SaveFailure) -> Unsaved {
        Unsaved {
            failure,
            is_open: true,
        }
    }
}

/// The alert about a failed save.
pub(crate) fn view(context: &Context) -> Html {
    let unsaved = context.unsaved;
    let Some(Unsaved { failure, .. }) = unsaved.as_ref().filter(|it| it.is_open) else {
        return html! {};
    };
    let close = set_open(unsaved, false, || {
        let find = |id| gloo::utils::document().get_element_by_id(id);
        let mark = find(WORKBENCH_MARK).or_else(|| find(HEADER_MARK));
        if let Some(mark) = mark.and_then(|it| it.dyn_into::<web_sys::HtmlElement>().ok()) {
            // The header is outside the page's scroll padding, so focusing would scroll.
            let window = gloo::utils::window();
            let top = window.scroll_y().unwrap_or_default();
            if mark.focus().is_ok() {
                window.scroll_to_with_x_and_y(0.0, top);
            }
        }
    });
    let lang = context.lang();
    let close = notice::close_button(lang, close);
    // A lesson's file has no versions.
    let save = (*failure != SaveFailure::Versions).then(|| notice::save_button(context));
    html! {
        <div class="save-alerts no-print" role="alert">
            { notice::frame(html! { failure.words(lang) }, save.unwrap_or_default(), Some(close)) }
        </div>
    }
}

/// The mark with this id, if anything is not saved. It leads to the explanation.
pub(crate) fn mark(context: &Context, id: &'static str) -> Option<Html> {
    let unsaved = context.unsaved;
    let lang = context.lang();
    let is_kept = context.page_state.is_kept();
    let words = match unsaved.as_ref().map(|it| it.failure) {
        None if is_kept => return None,
        Some(SaveFailure::File) if is_kept => lang.say("File not saved", "文件未保存"),
        Some(SaveFailure::Versions) if is_kept => lang.say("Low storage", "存储不足"),
        _ => lang.say("Not saved", "未保存"),
    };
    let onclick = set_open(unsaved, true, scroll::show_notices);
    Some(
        html! { <button type="button" {id} class="btn small unsaved" {onclick}>{ icon(Icon::Cross) }{ words }</button> },
    )
}

fn set_open(
    unsaved: &UseStateHandle<Option<Unsaved>>,
    is_open: bool,
    then: fn(),
) -> Callback<MouseEvent> {
    let unsaved = unsaved.clone();
    Callback::from(move |_| {
        unsaved.set((*unsaved).clone().map(|it| Unsaved { is_open, ..it }));
        then();
    })
}
