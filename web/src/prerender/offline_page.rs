//! The page "Save for offline", and what every page of a site that is offline by use gains.
//!
//! The page has no WebAssembly, because every visit saves it: it also stands in for a page that is
//! not saved. `web/js/offline/choices.js` fills in the sizes.

use lesson::Lang;
use shell::offline::short_hash;
use shell::{Document, Manifest, Page, static_html};
use yew::prelude::*;

use super::print::header;
use crate::page::language_folder;
use crate::site::footer::{OFFLINE_PATH, OFFLINE_TITLE};
use crate::site::{track, tracks};

/// What precedes the hash by which a page knows its own version.
pub(super) const PAGE_HASH: &str = "<meta name=\"page-hash\" content=\"";

/// The tags that make a page save itself. `html` is the rest of the page.
pub(super) fn head(html: &str, page: &Page, files: &Manifest) -> String {
    let path = files.path("offline");
    let script = match page.path() == OFFLINE_PATH {
        true => String::new(),
        false => format!(
            "<script type=\"module\" src=\"{}{path}\"{}></script>\n",
            page.to_root(),
            files.integrity(path)
        ),
    };
    let hash = short_hash([html, &script].concat().as_bytes());
    format!("{script}{PAGE_HASH}{hash}\">\n")
}

pub(super) fn document(page: &Page, is_by_use: bool) -> Document {
    let lang = page.lang;
    let title = *lang.of(&OFFLINE_TITLE);
    let description = match is_by_use {
        true => lang.say(
            "A page that you have opened already works offline. Save a track to get all of its lessons in English, with their exercises and the practice that they lead to. Removing it never touches your work.",
            "打开过的页面已经可以离线使用。保存一条学习路线，就能离线学习它的全部中文课程、课内练习和课后的练习题。移除它不会影响你的进度。",
        ),
        false => lang.say(
            "There is nothing to choose here. Unless it is a preview, or your browser has Save-Data on, this site saves all of its pages during your first visit.",
            "这里无需选择。本站会在你首次访问时保存全部页面；预览时，或浏览器开启了省流量模式时除外。",
        ),
    };
    let body = html! {
        <>
            { header(page, "", page.site_name()) }
            <main id="main" class="offline-page">
                <h1>{ title }</h1>
                <p id="not-saved" hidden=true>
                    { lang.say("It needs a connection, and the site cannot be reached. ", "它需要网络，而现在连不上本站。") }
                    <a href="./">{ lang.say("Try again", "重试") }</a>
                </p>
                <p>{ description }</p>
                if is_by_use { { choices(page) } }
            </main>
        </>
    };
    Document {
        title: format!("{title} · {}", page.site_name()),
        description: description.to_owned(),
        styles: vec!["style".to_owned(), "offline_style".to_owned()],
        body: static_html(body),
        ..Document::default()
    }
}

fn choices(page: &Page) -> Html {
    let lang = page.lang;
    let folder = language_folder(&page.summary, lang);
    let of_tracks = page.summary.tracks.iter().map(|track| {
        let size = tracks::size(&track::route(&page.summary, Some(track)), lang);
        choice(
            folder,
            &track.id,
            lang.of(&track.title).as_str(),
            &size,
            lang,
        )
    });
    let whole = lang.say("The whole site", "整个网站");
    let contents = lang.say(
        "also playgrounds, laboratories and search",
        "包括演练场、实验室和搜索",
    );
    html! {
        <>
            <p class="script-less">{ lang.say("Saving needs JavaScript.", "保存需要启用 JavaScript。") }</p>
            <div id="choices" class="needs-script">
                { for of_tracks }
                { choice(folder, "*", whole, contents, lang) }
                <p class="quiet">{ lang.say(
                    "Saved files take about three times their download size. A browser may delete them when it runs short of space. Safari, and every browser on an iPhone, also deletes them after seven days without a click, tap or key press on this site. Check here before you travel.",
                    "保存后占用的空间约为下载量的三倍。空间不足时浏览器可能会删除它们；七天没有在本站点击或按键，Safari 和 iPhone 上的所有浏览器也会删除。出行前请回到这里确认。",
                ) }</p>
            </div>
            <section id="saved-pages" hidden=true>
                <h2>{ lang.say("Pages that work offline", "可以离线使用的页面") }</h2>
                <ul></ul>
                <button type="button" id="remove-all" class="btn">{ lang.say("Remove all saved pages", "移除所有已保存的页面") }</button>
            </section>
        </>
    }
}

fn choice(folder: &str, id: &str, title: &str, contents: &str, lang: Lang) -> Html {
    html! {
        <div role="group" aria-label={title.to_owned()} id={format!("track-{id}")} data-choice={[folder, id].concat()}>
            <p><b>{ title }</b>{ " " }<span class="quiet">{ contents }</span></p>
            <span class="size"></span>
            <button type="button" class="btn small save" hidden=true>{ lang.say("Save", "保存") }</button>
            <button type="button" class="btn text small remove" hidden=true>{ lang.say("Remove", "移除") }</button>
            <progress aria-label={title.to_owned()} hidden=true></progress>
            <p role="status"></p>
        </div>
    }
}
