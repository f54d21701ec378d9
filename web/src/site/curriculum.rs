//! The list of all lessons, with the learner's progress: the page `/lessons/`, and a section of a course's home page.

use lesson::{Part, Summary, SummaryEntry, Track};
use shell::{ALGORITHM_PATHS, ById, Page, chapter_anchor, prerequisites, use_found_paths};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::learner::{Learner, use_learner};
use super::swatch::{self, Swatch};
use super::{footer, notes, six, track, tracks};
use crate::components::{ProgressState, progress_mark};
use crate::page::{Assets, CURRICULUM_PATH, lesson_path, thumbnail_path};
use crate::strings::{Lang, plural};

/// The page's title, in English and in Chinese.
pub(crate) const TITLE: [&str; 2] = ["All lessons", "全部课程"];

/// Its description.
#[cfg(feature = "ssr")]
pub(crate) const ABOUT: [&str; 2] = [
    "Each lesson runs a working model in your browser. Predict what it will do, step through the run, and then break it.",
    "每一课都在你的浏览器里运行一个可以操作的模型：先猜结果，再单步执行，然后亲手弄坏它。",
];

#[derive(PartialEq, Properties)]
pub(crate) struct CurriculumPageProps {
    pub page: Page,
    pub assets: Assets,
}

/// The page `/lessons/`: every chapter with its lessons, or those that the site's search finds.
#[component]
pub(crate) fn CurriculumPage(CurriculumPageProps { page, assets }: &CurriculumPageProps) -> Html {
    let lang = page.lang;
    let (learner, _) = use_learner(page);
    let (field, query) = (use_node_ref(), use_state_eq(String::new));
    // The tab's history has the query, so that Back finds it again.
    let oninput = {
        let query = query.setter();
        move |event: InputEvent| {
            let text = event.target_unchecked_into::<HtmlInputElement>().value();
            // A browser refuses this only if it is asked very often.
            let _ = gloo::utils::history().replace_state(&text.as_str().into(), "");
            query.set(text);
        }
    };
    use_effect_with((), {
        let (field, query) = (field.clone(), query.setter());
        move |()| {
            if let Some(field) = field.cast::<HtmlInputElement>() {
                let earlier = gloo::utils::history()
                    .state()
                    .ok()
                    .and_then(|it| it.as_string());
                // You may have typed before the program arrived.
                if let Some(earlier) = earlier.filter(|_| field.value().is_empty()) {
                    field.set_value(&earlier);
                }
                query.set(field.value());
            }
        }
    });
    let paths = use_found_paths(page, assets, query.trim());
    let is_searching = !query.trim().is_empty();
    let found = paths
        .as_deref()
        .map(|paths| lessons_at(paths, &page.summary));
    let row = |(listed, number)| html! { <li>{ lesson(page, listed, number, &ById::default(), &learner) }</li> };
    html! {
        <>
            <main class="cur">
                <header><h1 id="curriculum">{ count(lang, &page.summary) }</h1>{ key(lang) }</header>
                { ways_in(page) }
                <div class="filter needs-script no-print">
                    <label for="filter">{ lang.say("Search", "搜索") }</label>
                    <input ref={field} id="filter" type="search" autocomplete="off" placeholder={lang.say("lock, Redis, retry…", "锁、Redis、重试……")} {oninput} />
                    <p role="status">if is_searching { { found.as_ref().map_or_else(|words| (*words).clone(), |it| matches(it.len(), lang)) } }</p>
                </div>
                if is_searching {
                    { tracks_found(page, paths.as_deref().unwrap_or_default()) }
                    <div class="part chapter found"><ol>{ for found.unwrap_or_default().into_iter().zip(1..).map(row) }</ol></div>
                }
                <div hidden={is_searching}>{ for page.summary.parts.iter().map(|part| chapter(page, part, &learner)) }</div>
            </main>
            { footer::view(page) }
        </>
    }
}

/// The lessons that these paths lead into, each once.
fn lessons_at<'a>(paths: &[String], curriculum: &'a Summary) -> Vec<&'a SummaryEntry> {
    let ids = paths
        .iter()
        .filter_map(|path| path.strip_prefix(CURRICULUM_PATH)?.split('/').next());
    let mut lessons = Vec::new();
    for listed in ids.filter_map(|id| curriculum.listed(id)) {
        if !lessons.contains(&listed) {
            lessons.push(listed);
        }
    }
    lessons
}

fn matches(count: usize, lang: Lang) -> String {
    match count {
        0 => lang
            .say(
                "No lesson has all of these words.",
                "没有哪一课包含全部关键词。",
            )
            .to_owned(),
        _ => lang.say(plural(count, "lesson"), format!("{count} 课")),
    }
}

/// The links to the tracks among these paths.
fn tracks_found(page: &Page, paths: &[String]) -> Html {
    let lang = page.lang;
    let all = page.summary.tracks.iter();
    let found = all.filter(|track| paths.contains(&tracks::path(track)));
    let link = |track: &Track| {
        html! {
            <p class="in-a-lesson">
                { lang.say("Track: ", "学习路线：") }
                <a href={page.link(&tracks::path(track))}>{ lang.of(&track.title) }</a>
            </p>
        }
    };
    found.map(link).collect()
}

/// For those who don't know which lesson they want.
fn ways_in(page: &Page) -> Html {
    let lang = page.lang;
    let algorithm = |(index, path): (usize, &&str)| {
        html! {
            <>if index > 0 { { lang.say(", ", "、") } }<a href={page.link(path)}>{ six::name(index, lang) }</a></>
        }
    };
    html! {
        if page.summary.course.is_none() {
            <p class="in-a-lesson">
                { lang.say("Not sure where to begin? ", "不知从哪里开始？可以") }
                <a href={page.link("#tracks")}>{ lang.say("Pick a track", "选择一条学习路线") }</a>
                { lang.say(", or one of the six core algorithms: ", "，或者六个核心算法之一：") }
                <span class="the-six">{ for ALGORITHM_PATHS.iter().enumerate().map(algorithm) }</span>{ lang.say(".", "。") }
            </p>
        }
    }
}

/// A chapter, which you can fold.
fn chapter(page: &Page, part: &Part, learner: &Learner) -> Html {
    let lang = page.lang;
    let row = |(listed, number)| html! { <li>{ lesson(page, listed, number, &ById::default(), learner) }</li> };
    html! {
        <details class="part chapter" id={chapter_anchor(part)} open=true>
            <summary>
                <h2>{ lang.of(&part.title) }</h2>
                <span class="chapter-about">{ lang.of(&part.about) }</span>
                <span class="cnt">{ progress_in(part.lessons.iter(), learner, lang) }</span>
            </summary>
            <ol>{ for part.lessons.iter().zip(1..).map(row) }</ol>
        </details>
    }
}

/// `2 of 9 done`, or `9 lessons` before any is.
fn progress_in<'a>(
    lessons: impl Iterator<Item = &'a SummaryEntry>,
    learner: &Learner,
    lang: Lang,
) -> String {
    let written = lessons.filter(|listed| listed.id.is_some());
    let states = Vec::from_iter(written.map(|listed| track::state(listed, &learner.progress)));
    let done = states
        .iter()
        .filter(|it| **it == ProgressState::Done)
        .count();
    match (done, states.len()) {
        (_, 0) => lang.say("not written yet", "尚未写成").to_owned(),
        (0, all) => lang.say(plural(all, "lesson"), format!("{all} 课")),
        (_, all) => lang.say(
            format!("{done} of {all} done"),
            format!("已完成 {done} / {all}"),
        ),
    }
}

/// The section of a course's home page. `swatches` stand for the lessons that have no thumbnail.
pub(super) fn section(page: &Page, swatches: &ById<Swatch>, learner: &Learner) -> Html {
    html! {
        <section class="cur" aria-labelledby="curriculum">
            <header><h2 id="curriculum">{ count(page.lang, &page.summary) }</h2>{ key(page.lang) }</header>
            { for page.summary.parts.iter().map(|part| course_part(page, part, swatches, learner)) }
        </section>
    }
}

fn key(lang: Lang) -> Html {
    html! {
        <p class="key">
            { for [ProgressState::Done, ProgressState::UnderWay, ProgressState::NotBegun].map(|state| html! {
                <span>{ progress_mark(state, None) }{ state.words(lang) }</span>
            }) }
        </p>
    }
}

/// The lessons that have been written, each with its ID.
fn written(curriculum: &Summary) -> impl Iterator<Item = (&str, &SummaryEntry)> {
    curriculum
        .lessons()
        .filter_map(|listed| Some((listed.id.as_deref()?, listed)))
}

fn count(lang: Lang, curriculum: &Summary) -> String {
    let (all, written) = (curriculum.lessons().count(), written(curriculum).count());
    if all == written {
        return lang.say(plural(all, "lesson"), format!("{all} 课"));
    }
    lang.say(
        format!("{all} lessons, {written} written so far"),
        format!("共 {all} 课，已写成 {written} 课"),
    )
}

/// A part of a course with its lessons.
fn course_part(page: &Page, part: &Part, swatches: &ById<Swatch>, learner: &Learner) -> Html {
    let lang = page.lang;
    html! {
        <section class="part">
            <div class="pt">
                if !lang.of(&part.title).is_empty() { <h3>{ lang.of(&part.title) }</h3> }
                <p>{ lang.of(&part.about) }</p>
                <p class="cnt">{ progress_in(part.lessons.iter(), learner, lang) }</p>
            </div>
            <ol>
                { for part.lessons.iter().zip(1..).map(|(listed, number)| html! {
                    <li>{ lesson(page, listed, number, swatches, learner) }</li>
                }) }
            </ol>
        </section>
    }
}

/// `number` is its position in its list.
pub(super) fn lesson(
    page: &Page,
    listed: &SummaryEntry,
    number: usize,
    swatches: &ById<Swatch>,
    learner: &Learner,
) -> Html {
    let lang = page.lang;
    let progress = &learner.progress;
    let name = html! {
        <><span class="no">{ number }</span><span class="nm">{ lang.of(&listed.title) }</span></>
    };
    match &listed.id {
        Some(id) => {
            let retired = page.summary.retired.iter();
            let earlier = retired.filter(|it| it.heir == *id && progress.get(&it.id).is_some());
            let earlier = earlier.map(|retired| html! {
                <>
                    { lang.say(" · Your earlier work: ", " · 你之前的进度：") }
                    <a href={page.link(&lesson_path(&retired.id))}>{ lang.of(&retired.title) }</a>
                </>
            });
            let progress = progress.get(id).copied().unwrap_or_default();
            let minutes = listed.minutes;
            let picture = match swatches.get(id) {
                Some(swatch) => swatch::view(swatch),
                None => html! {
                    <img class="thumbnail" loading="lazy" src={format!("{}{}", page.to_root(), thumbnail_path(id))} alt="" />
                },
            };
            html! {
                <>
                    <a class="row" href={page.link(&lesson_path(id))}>
                        { name }
                        { picture }
                        { progress_mark(progress.state(), Some(lang)) }
                    </a>
                    <p class="row-summary">{ lang.of(&listed.summary) }</p>
                    <p class="row-facts">
                        { lang.say(format!("{minutes} min"), format!("{minutes} 分钟")) }
                        { prerequisites(page, &listed.needs) }
                        { for earlier }
                        { notes::link(page, learner, id) }
                    </p>
                </>
            }
        }
        None => html! { <span class="row unwritten">{ name }</span> },
    }
}
