//! The page `/notebooks/open/`, which fetches a notebook from another host. It names the host, and waits for a click.

use lesson::{Sentence, say};
use notebook::{FILE_MAX, too_large};
use shell::notebooks::{self, Handover};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{HtmlInputElement, Url};
use yew::prelude::*;

use super::NotebooksProps;
use crate::site::footer;

/// The page's title, in English and in Chinese.
pub(crate) const TITLE: [&str; 2] = ["Open a notebook from an address", "从网址打开笔记本"];

/// What the address to open follows in the page's own. It takes up all the rest.
const PARAMETER: &str = "url=";

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_name = fetchForeignFile)]
    fn fetch_foreign_file(url: &str, bytes_max: usize) -> js_sys::Promise;
}

/// The address to fetch, if it is one that the page's policy allows.
fn checked(typed: &str) -> Option<Url> {
    let url = Url::new(&notebook::address::of_file(typed)).ok()?;
    let is_local =
        url.protocol() == "http:" && ["localhost", "127.0.0.1"].contains(&&*url.hostname());
    // In `https://github.com@example.org`, the host is not what it seems.
    let has_login = !url.username().is_empty() || !url.password().is_empty();
    ((url.protocol() == "https:" || is_local) && !has_login).then_some(url)
}

async fn fetch(url: &Url) -> Result<String, Sentence> {
    let reply = JsFuture::from(fetch_foreign_file(&url.href(), FILE_MAX))
        .await
        .unwrap_or_default();
    if let Some(bytes) = reply.dyn_ref::<js_sys::Uint8Array>() {
        let text = lesson::text::read(&bytes.to_vec()).map_err(lesson::text::refusal)?;
        let start = String::from_iter(text.trim_start().chars().take(9)).to_lowercase();
        if start == "<!doctype" || start.starts_with("<html") {
            return Err([
                "that is a web page; use the address of the raw file",
                "这是一个网页；请使用原始文件（raw）的地址",
            ]
            .into());
        }
        return Ok(text);
    }
    Err(match (reply.as_f64(), reply.as_string().as_deref()) {
        (Some(status), _) => say!("the host answers with the status {status}", "对方返回了状态码 {status}"),
        (_, Some("large")) => too_large(),
        (_, Some("redirect")) => ["the address redirects to another; use that one", "这个地址会跳转到别处；请直接使用跳转后的地址"].into(),
        _ => [
            "the host cannot be reached, or does not let other sites read its files; download the file, and open that",
            "连不上对方，或者对方不允许其他网站读取它的文件；请先下载文件，再打开",
        ]
        .into(),
    })
}

/// The page.
#[component]
pub(crate) fn AddressPage(NotebooksProps { page }: &NotebooksProps) -> Html {
    let lang = page.lang;
    let typed = use_state_eq(String::new);
    let said = use_state_eq(String::new);
    use_effect_with((), {
        let typed = typed.setter();
        move |()| {
            let query = gloo::utils::window()
                .location()
                .search()
                .unwrap_or_default();
            let given = query
                .split_once(PARAMETER)
                .and_then(|(_, url)| js_sys::decode_uri_component(url).ok());
            typed.set(given.map(String::from).unwrap_or_default());
        }
    });
    // The pre-renderer has no `URL`, and nothing typed.
    let url = Some(typed.trim())
        .filter(|it| !it.is_empty())
        .and_then(checked);
    let oninput = {
        let (typed, said) = (typed.setter(), said.setter());
        move |event: InputEvent| {
            typed.set(event.target_unchecked_into::<HtmlInputElement>().value());
            said.set(String::new());
        }
    };
    let onsubmit = {
        let (url, said, list) = (url.clone(), said.setter(), page.link(notebooks::PATH));
        move |event: SubmitEvent| {
            event.prevent_default();
            let Some(url) = url.clone() else {
                return said.set(
                    lang.say(
                        "Give an address that starts with https://, without a user name.",
                        "请给出以 https:// 开头、不含用户名的地址。",
                    )
                    .to_owned(),
                );
            };
            said.set(lang.say("Fetching…", "正在获取……").to_owned());
            let (said, list) = (said.clone(), list.clone());
            spawn_local(async move {
                match fetch(&url).await {
                    Ok(text) => {
                        said.set(String::new());
                        let name = url
                            .pathname()
                            .rsplit('/')
                            .next()
                            .unwrap_or_default()
                            .to_owned();
                        Handover::File { name, text }.go_to(&list);
                    }
                    Err(why) => {
                        let why = why.in_lang(lang);
                        said.set(say!(
                            lang,
                            "Nothing was opened: {why}.",
                            "没有打开：{why}。"
                        ));
                    }
                }
            });
        }
    };
    let words = url
        .as_ref()
        .map(Url::host)
        .map(|host| say!(lang, "Fetch it from {host}", "从 {host} 获取"));
    let own = url.map(|it| format!("?{PARAMETER}{}", js_sys::encode_uri_component(&it.href())));
    html! {
        <>
            <main class="terms hub notebooks">
                <h1>{ *lang.of(&TITLE) }</h1>
                <p>{ lang.say(
                    "Paste the address of a gist, of a file on GitHub, or of any other Markdown file. Its host sees your IP address and this site’s name. It gets no cookie, and none of your work.",
                    "粘贴 gist、GitHub 上的文件或其他 Markdown 文件的地址。对方会看到你的 IP 地址和本站的域名，但拿不到 Cookie，也拿不到你的任何进度。",
                ) }</p>
                <form class="do" {onsubmit}>
                    <input type="text" inputmode="url" autocapitalize="off" spellcheck="false" aria-label={lang.say("Address", "网址")} placeholder="https://" value={(*typed).clone()} {oninput} />
                    <button type="submit" class="btn solid">{ words.as_deref().unwrap_or(lang.say("Fetch it", "获取")) }</button>
                </form>
                <p class="said" role="status">{ &*said }</p>
                if let Some(href) = own {
                    <p><a {href}>{ lang.say("This link", "这个链接") }</a>{ lang.say(" offers the same file to others, as it is when they open it.", "可以发给别人，他们打开的总是这个文件当时的内容。") }</p>
                }
            </main>
            { footer::view(page) }
        </>
    }
}
