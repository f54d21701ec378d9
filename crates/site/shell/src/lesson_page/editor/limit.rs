//! The length limit of a cell or a terminal's command line. Longer text is rejected before the browser lays it out.

use lesson::say;
use yew::prelude::*;

use crate::components::paste;
use crate::strings::Lang;

/// The maximum length of a cell's text, in bytes. The text is laid out twice, saved on every change and parsed on every
/// key press.
const TEXT_MAX: usize = 200_000;

/// The limit of one field, and the length of the text that it last rejected.
#[derive(Clone)]
pub(crate) struct LengthLimit {
    most: usize,
    refused: UseStateHandle<Option<usize>>,
}

/// `held` is the text's current length. Text that already exceeds the limit may always be shortened.
#[hook]
pub fn use_limit(held: usize) -> LengthLimit {
    let refused = use_state_eq(|| None);
    LengthLimit {
        most: TEXT_MAX.max(held),
        refused,
    }
}

impl LengthLimit {
    /// Whether text of this length is accepted. If not, the alert is shown.
    pub(crate) fn admits(&self, bytes: usize) -> bool {
        let fits = bytes <= self.most;
        self.refused.set((!fits).then_some(bytes));
        fits
    }

    /// A listener that cancels a paste or drop that would exceed the limit.
    pub(crate) fn guard<E: AsRef<Event>>(&self) -> Callback<E> {
        let limit = self.clone();
        Callback::from(move |event: E| {
            let event = event.as_ref();
            if paste::length_after_paste(event).is_some_and(|bytes| !limit.admits(bytes)) {
                event.prevent_default();
            }
        })
    }

    pub(crate) fn terminal_alert(&self, lang: Lang) -> Html {
        let (bytes, most) = (self.refused.map(|it| it.div_ceil(1_000)), TEXT_MAX / 1_000);
        let words = bytes.map(|bytes| {
            say!(
                lang,
                "That is too long to paste: {bytes} KB, and the limit is {most} KB. Your input is unchanged.",
                "粘贴的内容太长：{bytes} KB，最多 {most} KB。已输入的内容没有变。"
            )
        });
        html! { if let Some(words) = words { <p class="too-long" role="alert">{ words }</p> } }
    }

    pub(crate) fn alert(&self, lang: Lang) -> Html {
        html! { if let Some(bytes) = *self.refused { <p class="too-long" role="alert">{ too_long_message(bytes, lang) }</p> } }
    }
}

/// The message for rejected text, which also says where long texts can go.
fn too_long_message(bytes: usize, lang: Lang) -> String {
    let (bytes, most) = (bytes.div_ceil(1_000), TEXT_MAX / 1_000);
    say!(
        lang,
        "That is too long for a cell: {bytes} KB, and the limit is {most} KB. The cell is unchanged. The search playground \
         has a field for long texts, Add your documents.",
        "单元格里放不下：{bytes} KB，最多 {most} KB，单元格的内容没有变。要搜索一篇长文，请用搜索演练场里的“添加自己的文档”。"
    )
}
