//! The page `/notebooks/`: your notebooks, and every way to a new one.

use gloo::events::EventListener;
use lesson::format::front_value;
use lesson::say;
use notebook::library::{self, Entry};
use notebook::{FILE_MAX, too_large};
use shell::notebooks::{self, ABOUT, Handover, OPEN_PATH, TITLE};
use shell::{Browser, ExpiryWarning, Page, confirm};
use wasm_bindgen_futures::spawn_local;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

use super::{all_work, footer};
use crate::components::{button, download, with_code};
use crate::page::CURRICULUM_PATH;

pub(crate) mod address;
#[cfg(all(feature = "ssr", not(target_arch = "wasm32")))]
pub mod kit;

/// An experiment of one of our lessons, which a notebook can start from.
pub(crate) struct Starter {
    pub world: &'static str,
    pub lesson: &'static str,
    pub experiment: &'static str,
    /// What it answers, in English and in Chinese.
    pub question: [&'static str; 2],
}

const fn starter(
    [world, lesson, experiment]: [&'static str; 3],
    en: &'static str,
    zh: &'static str,
) -> Starter {
    Starter {
        world,
        lesson,
        experiment,
        question: [en, zh],
    }
}

pub(crate) const STARTERS: [Starter; 7] = [
    starter(
        ["load", "load-balancing", "curve"],
        "How does p99 latency grow with utilisation?",
        "P99 延迟如何随利用率增长？",
    ),
    starter(
        ["raft", "split-vote", "downtime"],
        "How long is Raft without a leader?",
        "Raft 没有领导者的时间有多长？",
    ),
    starter(
        ["etcd", "compaction", "retention"],
        "How large does etcd’s file get?",
        "etcd 的数据文件会有多大？",
    ),
    starter(
        ["ids", "id-order", "waiting"],
        "How many calls wait for a Snowflake ID?",
        "多少次调用要等待 Snowflake ID？",
    ),
    starter(
        ["timers", "hashed-wheel", "per-timer"],
        "What does a timer cost in a heap and in a wheel?",
        "堆和时间轮里，每个定时器的开销是多少？",
    ),
    starter(
        ["search", "galloping", "crossover"],
        "When does galloping beat a merge?",
        "倍增查找何时胜过归并？",
    ),
    starter(
        ["shuffle", "fair-shuffle", "growth"],
        "How does the naive shuffle’s bias grow with n?",
        "朴素洗牌的偏差如何随 n 增长？",
    ),
];

/// The world that the menu offers first.
const FIRST_WORLD: &str = "raft";

/// What has come of a file.
#[derive(Clone, Default, PartialEq)]
enum Opened {
    #[default]
    Nothing,
    Said(String),
    /// It names no world. This is its name, and its text.
    NeedsWorld(String, String),
}

#[derive(PartialEq, Properties)]
pub(crate) struct NotebooksProps {
    pub page: Page,
}

/// The page.
#[component]
pub(crate) fn NotebooksPage(NotebooksProps { page }: &NotebooksProps) -> Html {
    let lang = page.lang;
    let stored = use_state_eq(Vec::new);
    let opened = use_state_eq(Opened::default);
    let (set_stored, set_opened) = (stored.setter(), opened.setter());
    let show = Callback::from(move |outcome| {
        set_stored.set(library::list(&Browser));
        if let Some(outcome) = outcome {
            set_opened.set(outcome);
        }
    });
    use_effect_with((), {
        let (page, show) = (page.clone(), show.clone());
        move |()| {
            show.emit(None);
            if let Some(Handover::File { name, text }) = Handover::take() {
                show.emit(Some(open_notebook(&page, name, text)));
            }
            let listeners = ["storage", "pageshow"].map(|name| {
                let show = show.clone();
                EventListener::new(&gloo::utils::window(), name, move |_| show.emit(None))
            });
            move || drop(listeners)
        }
    });
    let onchange = {
        let (page, show) = (page.clone(), show.clone());
        Callback::from(move |event: Event| {
            let input: HtmlInputElement = event.target_unchecked_into();
            let Some(file) = input.files().and_then(|files| files.get(0)) else {
                return;
            };
            // So that the same file can be chosen again.
            input.set_value("");
            let (page, show) = (page.clone(), show.clone());
            spawn_local(async move { show.emit(Some(open_file(&page, &file).await)) });
        })
    };
    let create = {
        let page = page.clone();
        // If the browser refuses, you stay here.
        move |world: String| {
            _ = gloo::utils::window()
                .location()
                .assign(&notebooks::link(&page, &world))
        }
    };
    let starter = |it: &Starter| {
        let href = format!(
            "{}&experiment={}",
            notebooks::copy_link(page, it.world, it.lesson),
            it.experiment
        );
        html! { <li><a {href}>{ lang.of(&it.question) }</a></li> }
    };
    let rows = |is_deleted: bool| {
        let entries = stored
            .iter()
            .filter(move |(_, entry): &&(String, Entry)| entry.is_deleted == is_deleted);
        Vec::from_iter(entries.map(|(key, entry)| row(page, key, entry, &show)))
    };
    let (own, deleted) = (rows(false), rows(true));
    let count = deleted.len();
    html! {
        <>
            <main class="terms hub notebooks">
                <h1>{ *lang.of(&TITLE) }</h1>
                <p class="lead">{ *lang.of(&ABOUT) }</p>
                { world_form(page, "btn solid", lang.say("New notebook", "新建笔记本"), Callback::from(create)) }
                <p class="do needs-script">
                    <label class="btn file">{ lang.say("Open a file", "打开文件") }<input type="file" {onchange} /></label>
                    <a class="btn text" href={page.link(OPEN_PATH)}>{ lang.say("Open from an address", "从网址打开") }</a>
                </p>
                <div class="said" role="status">{ outcome(page, &opened) }</div>
                if !stored.is_empty() {
                    <h2>{ lang.say("Yours", "你的笔记本") }</h2>
                    <p>{ lang.say("They are saved in this browser, and nowhere else.", "它们只保存在这个浏览器里。") }</p>
                    <ExpiryWarning {lang} />
                    <ul class="own-notebooks">{ for own }</ul>
                    if count > 0 {
                        <details>
                            <summary>{ say!(lang, "Deleted ({count})", "已删除（{count}）") }</summary>
                            <ul class="own-notebooks">{ for deleted }</ul>
                        </details>
                    }
                }
                <h2>{ lang.say("Start from a chart", "从一张图表开始") }</h2>
                <ul class="chart-starters">{ for STARTERS.iter().map(starter) }</ul>
                <h2>{ lang.say("Start from a lesson", "从一节课开始") }</h2>
                <p>
                    { lang.say("Open any ", "打开任意一节") }<a href={page.link(CURRICULUM_PATH)}>{ lang.say("lesson", "课程") }</a>
                    { lang.say(", and choose “Edit a copy” at its end. A playground has “Make this a notebook”.", "，在末尾点“编辑副本”。演练场里则有“把它做成笔记本”。") }
                </p>
            </main>
            { footer::view(page) }
        </>
    }
}

/// The section on the home page.
pub(super) fn invitation(page: &Page) -> Html {
    html! {
        <section class="all-lessons">
            <p>{ *page.lang.of(&ABOUT) }</p>
            <a class="btn" href={page.link(notebooks::PATH)}>{ page.lang.say("Write a notebook", "写一个笔记本") }</a>
        </section>
    }
}

/// The name of a world's subject.
fn subject<'a>(page: &'a Page, world: &'a str) -> &'a str {
    let found = page.summary.playgrounds.iter().find(|it| it.world == world);
    let title = found.map_or(world, |it| page.lang.of(&it.title));
    title
        .trim_end_matches(page.lang.say("playground", "演练场"))
        .trim_end()
}

/// A menu of the worlds, and a button that takes the chosen one.
fn world_form(
    page: &Page,
    class: &'static str,
    words: &'static str,
    take: Callback<String>,
) -> Html {
    let select = NodeRef::default();
    let chosen = select.clone();
    let onclick = take.reform(move |_| {
        chosen
            .cast::<HtmlSelectElement>()
            .map(|it| it.value())
            .unwrap_or_default()
    });
    let option = |world: &str| html! { <option value={world.to_owned()} selected={world == FIRST_WORLD}>{ subject(page, world) }</option> };
    html! {
        <p class="do needs-script">
            <label>
                { page.lang.say("Its cells run in ", "单元格运行于 ") }
                <select ref={select}>{ for page.summary.playgrounds.iter().map(|it| option(&it.world)) }</select>
            </label>
            { button(class, words, onclick) }
        </p>
    }
}

fn outcome(page: &Page, opened: &Opened) -> Html {
    let lang = page.lang;
    match opened.clone() {
        Opened::Nothing => html! {},
        Opened::Said(words) => html! { <p>{ with_code(&words) }</p> },
        Opened::NeedsWorld(name, text) => {
            let question = say!(
                lang,
                "“{name}” is ordinary Markdown, so it opens as text. Choose a system for the cells that you may add.",
                "“{name}”是普通的 Markdown，会作为文字打开。请为以后添加的单元格选一个系统。",
            );
            let (file, own) = (Handover::File { name, text }, page.clone());
            let open =
                Callback::from(move |world: String| file.go_to(&notebooks::link(&own, &world)));
            html! { <><p>{ question }</p>{ world_form(page, "btn", lang.say("Open it", "打开它"), open) }</> }
        }
    }
}

fn row(page: &Page, key: &str, entry: &Entry, show: &Callback<Option<Opened>>) -> Html {
    let lang = page.lang;
    let title = match entry.title.as_str() {
        "" => lang.say("Untitled notebook", "未命名的笔记本"),
        title => title,
    };
    let act = |act: fn(&str, lesson::Lang) -> bool| {
        let key = key.to_owned();
        let full = lang.say(
            "This browser’s storage is full, so nothing was changed.",
            "浏览器的存储已满，所以没有作任何改动。",
        );
        show.reform(move |_: MouseEvent| {
            Some(if act(&key, lang) {
                Opened::Nothing
            } else {
                Opened::Said(full.to_owned())
            })
        })
    };
    let erase = act(|key, lang| {
        let question = lang.say(
            "Delete this notebook and its earlier versions for good?",
            "要彻底删除这个笔记本和它的历史版本吗？",
        );
        if confirm(question) {
            library::erase(&Browser, key);
        }
        true
    });
    // This needs no page that the notebook could stop.
    let text = if entry.is_deleted {
        entry.text.clone()
    } else {
        String::new()
    };
    let save = Callback::from(move |_| {
        if let Err(error) = download::save("notebook.md", "text/markdown", &text) {
            web_sys::console::error_1(&error);
        }
    });
    html! {
        <li key={key.to_owned()}>
            if entry.is_deleted { <b>{ title }</b> } else { <a href={notebooks::link(page, &entry.world) + notebooks::own_query(key).as_str()}>{ title }</a> }
            <span class="quiet">{ subject(page, &entry.world) }{ " · " }{ notebooks::when(entry.saved, lang) }</span>
            if entry.is_deleted {
                { button("btn text small", lang.say("Restore", "恢复"), act(|key, _| library::set_deleted(&Browser, key, false))) }
                { button("btn text small", lang.say("Save its text", "保存原文"), save) }
                { button("btn text small", lang.say("Delete for good", "彻底删除"), erase) }
            } else {
                { button("btn text small", lang.say("Delete", "删除"), act(|key, _| library::set_deleted(&Browser, key, true))) }
            }
        </li>
    }
}

fn refusal(page: &Page, name: &str, why: &lesson::Sentence) -> Opened {
    let why = why.in_lang(page.lang);
    Opened::Said(say!(
        page.lang,
        "“{name}” was not opened: {why}.",
        "没有打开“{name}”：{why}。"
    ))
}

/// Opens any of our files: a notebook, a lesson, or exported work.
async fn open_file(page: &Page, file: &web_sys::File) -> Opened {
    let name = file.name();
    // Exported work may hold large tables.
    let may_be_work =
        name.ends_with(".json") || name.contains(".work") || name.contains(".notebook");
    if !may_be_work && file.size() > FILE_MAX as f64 {
        return refusal(page, &name, &too_large());
    }
    match all_work::text_of(file).await {
        Ok(text)
            if text.trim_start().starts_with('{') || front_value(&text, "lesson").is_some() =>
        {
            let pages = all_work::pages(&page.summary, page.lang);
            Opened::Said(all_work::open_export(&text, &name, &pages, page.lang).await)
        }
        Ok(text) => open_notebook(page, name, text),
        Err(why) => refusal(page, &name, &why),
    }
}

/// Takes a notebook to the page of its world.
fn open_notebook(page: &Page, name: String, text: String) -> Opened {
    if text.len() > FILE_MAX {
        return refusal(page, &name, &too_large());
    }
    let Some(world) = front_value(&text, "world").filter(|it| !it.is_empty()) else {
        return Opened::NeedsWorld(name, text);
    };
    let worlds = Vec::from_iter(page.summary.playgrounds.iter().map(|it| it.world.as_str()));
    if !worlds.contains(&&*world) {
        let line = text
            .lines()
            .position(|it| it.starts_with("world"))
            .unwrap_or(0)
            + 1;
        let why = lesson::format::notebook::unknown_world(&world, &worlds);
        let (en, zh) = why.both();
        return refusal(
            page,
            &name,
            &say!("line {line}: {en}", "第 {line} 行：{zh}"),
        );
    }
    Handover::File { name, text }.go_to(&notebooks::link(page, &world));
    Opened::Nothing
}
