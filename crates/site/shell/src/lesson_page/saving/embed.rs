//! A run in a blog post or on a slide: the "Embed" button, and what its `iframe` shows. See also [`crate::frame`].
//!
//! [`view`] belongs to the optional part `export`, so use it only through [`super::export`].

use html_escape::encode_double_quoted_attribute;
use page_model::{Notice, PlayerEvent};
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::notice;
use crate::components::{button, download};
use crate::frame;
use crate::lesson_page::context::Context;
use crate::lesson_page::dispatch::Sender;
use crate::lesson_page::session::SharedSession;
use crate::lesson_page::stage::focus::Choice;
use crate::lesson_page::{experiment, stage};
use crate::strings::Lang;

/// Switches an embedded page to its own layout after hydration, and again whenever the state is reset.
#[hook]
pub fn use_embedding(is_embedded: bool, send: Sender) {
    use_effect(move || {
        if !is_embedded && frame::is_embedded() {
            send.emit(PlayerEvent::Embed);
        }
    });
}

/// The stage, the current command with its output, and the link to the full page.
pub(crate) fn view(context: &Context, onkeydown: Callback<KeyboardEvent>) -> Html {
    let (state, lang) = (context.page_state, context.lang());
    let location = gloo::utils::window().location();
    let full_page = [location.pathname(), location.hash()].map(Result::unwrap_or_default);
    let open = html! {
        <a href={full_page.concat()} target="_blank" rel="noopener">
            { lang.say("Open in Lockstep", "在 Lockstep 中打开") }
            <span class="vh">{ lang.say(" (new tab)", "（新标签页）") }</span>
        </a>
    };
    if let Some(linked) = &context.layout.linked_experiment {
        return html! {
            <main id="main" class="embedded with-experiment" tabindex="-1">
                <h1 class="vh">{ &state.lesson.title }</h1>
                { experiment::view(context, &linked.id) }
                { open }
            </main>
        };
    }
    let has_notice = state.drawing.is_none() && context.session.background_run.is_some()
        || !matches!(state.notices.notice, None | Some(Notice::Opened));
    html! {
        <main id="main" class="embedded" tabindex="-1">
            <h1 class="vh">{ &state.lesson.title }</h1>
            { stage::view(context, onkeydown) }
            <div class="current-command">
                { open }
                <div tabindex="0" role="group" aria-label={lang.say("Current command and its output", "当前命令及其输出")}>
                    if has_notice {
                        { notice::view(context) }
                    } else if let Some(entry) = context.entry(context.shown) {
                        <pre><b>{ entry.line() }</b></pre>
                        <pre class={classes!(entry.refusal().map(|_| "refused"))}>{ entry.told(lang) }</pre>
                    } else {
                        <p>{ lang.say("No command has run yet.", "还没有运行任何命令。") }</p>
                    }
                </div>
            </div>
        </main>
    }
}

/// Properties of [`EmbedButton`].
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct EmbedButtonProps {
    pub shared: SharedSession,
    pub lang: Lang,
    /// The view that the learner has chosen.
    pub view: Choice,
}

/// Copies an `iframe` of what the stage shows, and shows its code.
#[component]
pub(crate) fn EmbedButton(props: &EmbedButtonProps) -> Html {
    let offer = use_state(Html::default);
    let onclick = {
        let (props, offer) = (props.clone(), offer.clone());
        Callback::from(move |_: MouseEvent| offer_snippet(&props, offer.clone()))
    };
    html! {
        <>
            { button("item", props.lang.say("Embed", "嵌入"), onclick) }
            <div class="embed-code" role="status">{ (*offer).clone() }</div>
        </>
    }
}

/// Copies the snippet, and puts it into `offer` with a sentence on what to do with it.
fn offer_snippet(props: &EmbedButtonProps, offer: UseStateHandle<Html>) {
    let (lang, (elsewhere, run)) = (props.lang, props.shared.in_playground().unzip());
    let (link, figure) = run.map_or_else(|| props.shared.model().link(), |it| (it, None));
    let may_fit =
        !crate::site::work::files::overflows_link(&link, props.shared.own().setup.language);
    // Encoding fails only on a link's limits.
    let Some(Ok(hash)) = may_fit.then(|| link.encode()) else {
        return offer.set(html! { <p>{ lang.say("This run is too long to embed. Start over and make a shorter one.", "这次运行太长，无法嵌入。请从头开始，做一次较短的运行。") }</p> });
    };
    let hash = super::opening::with_figure(hash, figure) + props.view.in_link().as_str();
    let location = gloo::utils::window().location();
    let [origin, path, host] = [location.origin(), location.pathname(), location.hostname()]
        .map(Result::unwrap_or_default);
    let is_local = ["localhost", "127.0.0.1", "[::1]"].contains(&host.as_str());
    let page = elsewhere.unwrap_or(origin + path.as_str());
    let address = format!("{page}{}{hash}", frame::QUERY);
    let code = snippet(&address, &props.shared.own().page_state.lesson.title);
    spawn_local(async move {
        let advice = match download::copy(&code).await {
            true => lang.say(
                "Copied. Paste it into the HTML of your page or slides.",
                "已复制。请粘贴到网页或幻灯片的 HTML 中。",
            ),
            false => lang.say(
                "Copy this code into the HTML of your page or slides.",
                "请把这段代码复制到网页或幻灯片的 HTML 中。",
            ),
        };
        let select = |event: FocusEvent| {
            event
                .target_unchecked_into::<web_sys::HtmlInputElement>()
                .select()
        };
        offer.set(html! {
            <>
                <p>
                    { advice }
                    if is_local { { lang.say(" This address works only on your computer. For other readers, embed from a published site.", "这个地址只能在你的电脑上打开；要给别人看，请从已发布的站点嵌入。") } }
                </p>
                <input type="text" readonly=true value={code} onfocus={select} aria-label={lang.say("Embed code", "嵌入代码")} />
            </>
        });
    });
}

/// The HTML of a frame that fills the width of its column.
pub(in crate::lesson_page) fn snippet(address: &str, title: &str) -> String {
    let (address, title) = (
        encode_double_quoted_attribute(address),
        encode_double_quoted_attribute(title),
    );
    format!(
        r#"<iframe src="{address}" title="{title}" width="100%" height="600" loading="lazy"></iframe>"#
    )
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_title_cannot_leave_its_attribute() {
        let code = super::snippet("/a&b/?embed#v1", "\"><b>Q&A");
        let start = r#"<iframe src="/a&amp;b/?embed#v1" title="&quot;&gt;&lt;b&gt;Q&amp;A" "#;
        assert!(code.starts_with(start), "{code}");
    }
}
