//! The home page: the Raft demo with one place to start, the six core algorithms, the tracks and the tools. A course's has its
//! title, its tracks and its curriculum.

use std::rc::Rc;

use gloo::events::EventListener;
use lesson::{CourseInfo, Summary, SummaryEntry};
use shell::{ById, CORE_LESSONS, HOUR_TRACK, Page};
use yew::prelude::*;

use super::all_work::WorkView;
use super::learner::{Learner, use_learner};
use super::raft_demo::RaftDemo;
use super::swatch::Swatch;
use super::{curriculum, footer, notebooks, notes, six, tools, track, tracks};
use crate::components::ProgressState;
use crate::page::{CURRICULUM_PATH, REVIEW_PATH, lesson_path};
use crate::strings::plural;

#[derive(PartialEq, Properties)]
pub(crate) struct HomeViewProps {
    pub page: Page,
    pub swatches: Rc<ById<Swatch>>,
}

/// The home page.
#[component]
pub(crate) fn HomeView(HomeViewProps { page, swatches }: &HomeViewProps) -> Html {
    let (learner, changed) = use_learner(page);
    use_effect_with(page.clone(), |page| {
        follow_hash(page);
        let page = page.clone();
        let listener = EventListener::new(&gloo::utils::window(), "hashchange", move |_| {
            follow_hash(&page)
        });
        move || drop(listener)
    });
    let choose = changed.reform(|id: Option<String>| track::choose(id.as_deref()));
    html! {
        <>
            <main>
                if let Some(course) = &page.summary.course {
                    { course_introduction(page, course, &learner) }
                    { tracks::view(page, &learner, &choose) }
                    { curriculum::section(page, swatches, &learner) }
                } else {
                    { introduction(page, &learner, &choose) }
                    { six::view(page, &learner, &choose) }
                    { six::next_steps(page) }
                    { tracks::view(page, &learner, &choose) }
                    { tools::row(page) }
                    { notebooks::invitation(page) }
                    { all_lessons(page) }
                }
                { notes::section(page, &learner) }
                <WorkView page={page.clone()} {changed} />
            </main>
            { footer::view(page) }
        </>
    }
}

/// Unfolds the track that the address names. An address of the curriculum from when it was on this page leads on to it.
fn follow_hash(page: &Page) {
    let location = gloo::utils::window().location();
    if page.summary.course.is_none() && location.hash().is_ok_and(|hash| hash == "#curriculum") {
        // If the browser refuses, the section with that id has the link.
        let _ = location.replace(&page.link(CURRICULUM_PATH));
    }
    if let Ok(Some(track)) = gloo::utils::document().query_selector(".track-line:target details") {
        // Setting an attribute fails only for an invalid name.
        let _ = track.set_attribute("open", "");
        // Not every browser unfolds what a link leads into.
        if let Ok(Some(more)) = track.closest(".more-tracks:not([open])") {
            let _ = more.set_attribute("open", "");
            track.scroll_into_view();
        }
    }
}

/// The top of Lockstep's own home page: the Raft demo.
fn introduction(page: &Page, learner: &Learner, choose: &Callback<Option<String>>) -> Html {
    html! {
        <RaftDemo page={page.clone()} is_primary={is_newcomer(learner)} ways={calls_to_action(page, learner, choose)}>
            <h1>{ "Lockstep" }</h1>
            <p class="promise">{ page.lang.say(
                html! { { "Interactive lessons on distributed systems, which you learn by breaking them. Try it on these five Raft servers." } },
                // Chinese may wrap between any two characters, so keep each clause whole where it fits.
                html! { <><span>{ "分布式系统的交互式课程：" }</span><span>{ "亲手弄坏，从中学懂。" }</span><span>{ "先拿这五台 Raft 服务器试试。" }</span></> },
            ) }</p>
        </RaftDemo>
    }
}

/// The top of a course's home page: its title, its description and the next lesson.
fn course_introduction(page: &Page, course: &CourseInfo, learner: &Learner) -> Html {
    let lang = page.lang;
    let description = lang.of(&course.description);
    let go_on = next_lesson(&page.summary, learner).and_then(|(listed, state)| {
        let verb = match state {
            ProgressState::UnderWay => lang.say("Continue: ", "继续："),
            _ => lang.say("Start: ", "开始："),
        };
        let href = page.link(&lesson_path(listed.id.as_deref()?));
        Some(html! { <a class="btn solid" {href}>{ verb }{ lang.of(&listed.title) }</a> })
    });
    html! {
        <section class="course-intro">
            <h1>{ lang.of(&course.title) }</h1>
            if !description.is_empty() { <p>{ description }</p> }
            { go_on.unwrap_or_default() }
            { review_link(page, learner) }
        </section>
    }
}

/// The lesson to continue with: on the learner's track while that has any left, or else in the curriculum. A newcomer
/// gets the first of the six algorithms.
fn next_lesson(curriculum: &Summary, learner: &Learner) -> Option<(SummaryEntry, ProgressState)> {
    let progress = &learner.progress;
    let track = curriculum.track(learner.track.as_deref());
    let all = track::route(curriculum, None);
    let is_begun =
        |listed: &&&SummaryEntry| track::state(listed, progress) != ProgressState::NotBegun;
    // Imported progress does not record which lesson was last.
    let furthest = all.iter().rfind(is_begun).and_then(|it| it.id.as_deref());
    let last = learner.last.as_deref().or(furthest);
    let on_track = track.and_then(|track| {
        let route = track::route(curriculum, Some(track));
        track::resume(&route, progress, learner.last.as_deref())
    });
    let listed = on_track
        .or_else(|| {
            curriculum
                .listed(CORE_LESSONS[0][0])
                .filter(|_| furthest.is_none() && curriculum.course.is_none())
        })
        .or_else(|| track::resume(&all, progress, last))?;
    Some((listed.clone(), track::state(listed, progress)))
}

/// The place to start or to continue, and what is due for review.
fn calls_to_action(page: &Page, learner: &Learner, choose: &Callback<Option<String>>) -> Html {
    let lang = page.lang;
    let is_new = is_newcomer(learner);
    let first_track = page.summary.track(Some(HOUR_TRACK)).filter(|_| is_new);
    let go_on = next_lesson(&page.summary, learner).and_then(|(listed, state)| {
        let verb = match state {
            _ if learner.progress.is_empty() => lang.say("Start: ", "开始："),
            ProgressState::UnderWay => lang.say("Continue: ", "继续："),
            _ => lang.say("Next: ", "下一课："),
        };
        let href = page.link(&lesson_path(listed.id.as_deref()?));
        let follow = first_track.map(|track| tracks::follow(track, choose));
        // For a newcomer, the solid button is the one that the text asks for: it kills the leader.
        let class = if is_new { "btn" } else { "btn solid" };
        let words = match first_track {
            Some(_) => lang.say("Start the first lesson", "开始第一课").to_owned(),
            None => [verb, lang.of(&listed.title)].concat(),
        };
        Some(html! { <a {class} {href} onclick={follow.clone()} onauxclick={follow}>{ words }</a> })
    });
    html! {
        <>
            { go_on.unwrap_or_default() }
            { review_link(page, learner) }
        </>
    }
}

fn is_newcomer(learner: &Learner) -> bool {
    learner.progress.is_empty() && learner.track.is_none()
}

fn review_link(page: &Page, learner: &Learner) -> Html {
    let due = learner.due_count();
    let words = page.lang.say(
        format!("Review: {} due", plural(due, "question")),
        format!("复习：{due} 道题已到期"),
    );
    html! { if due > 0 { <a class="btn due" href={page.link(REVIEW_PATH)}>{ words }</a> } }
}

/// Why the engines can be trusted, and the link to the curriculum.
fn all_lessons(page: &Page) -> Html {
    let lang = page.lang;
    let count = page.summary.lessons().count();
    html! {
        <section class="all-lessons" id="curriculum">
            <p>{ lang.say(
                "Every picture and number is computed in your browser, by engines that re-implement etcd, Redis, ZooKeeper, nginx and others, and are tested against recordings of the originals.",
                "每一幅图、每一个数字都是在你的浏览器里算出来的。这些引擎重新实现了 etcd、Redis、ZooKeeper、nginx 等系统，并用原系统的运行记录做过对照测试。",
            ) }</p>
            <a class="btn" href={page.link(CURRICULUM_PATH)}>{ lang.say(format!("All {count} lessons"), format!("全部 {count} 课")) }</a>
        </section>
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::site::progress::Progress;

    #[test]
    fn home_continues_after_the_last_lesson_or_on_the_track() {
        let list = "## A / 甲\n\n- [1 / 一](a/en.md)\n- [2 / 二](b/en.md)\n- [3 / 三](c/en.md)\n- [4 / 四](d/en.md)\n";
        let mut curriculum = Summary::parse(list, "SUMMARY.md").unwrap();
        curriculum.tracks.push(lesson::Track {
            id: "short".into(),
            lessons: vec!["b".into(), "d".into()],
            ..lesson::Track::default()
        });
        let name = |learner: &Learner| next_lesson(&curriculum, learner).unwrap().0.id.unwrap();
        let done = Progress {
            done: true,
            steps_done: 9,
            steps: 9,
        };
        let mut learner = Learner::default();
        assert_eq!(name(&learner), "a");
        learner.progress.insert("b".into(), done);
        assert_eq!(name(&learner), "c");
        learner.track = Some("short".into());
        assert_eq!(name(&learner), "d");
        learner.progress.insert("d".into(), done);
        learner.last = Some("d".into());
        assert_eq!(name(&learner), "a", "the track is finished");
    }
}
