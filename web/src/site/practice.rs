//! The page `/practice/`: the kinds of cases with the learner's level in each, and the results of several cases in a row.

use shell::practice::{self, ABOUT, KINDS, Kind, LEVELS, TITLE};
use shell::review::{self, Item, Outcome, Sitting};
use shell::{ALGORITHM_PATHS, CORE_LESSONS, Page, SYSTEM_LESSON, example_path};
use yew::prelude::*;

use super::{footer, six};
use crate::components::{Icon, Tone, chip};
use crate::page::{card_picture_path, lesson_path, playground_path};

#[derive(PartialEq, Properties)]
pub(crate) struct PracticePageProps {
    pub page: Page,
}

/// The page.
#[component]
pub(crate) fn PracticePage(PracticePageProps { page }: &PracticePageProps) -> Html {
    let lang = page.lang;
    let (learner, _) = super::learner::use_learner(page);
    let known = use_state_eq(<(Vec<String>, Sitting)>::default);
    use_effect_with(learner.now, {
        let known = known.setter();
        move |_| {
            known.set((
                review::answers(practice::ID),
                Sitting::of_this_page().ended(),
            ))
        }
    });
    let (log, finished) = &*known;
    if is_the_hour(page, finished) {
        return html! { <>{ end_of_the_hour(page, finished) }{ footer::view(page) }</> };
    }
    let subject = |(at, kinds): (usize, &[Kind])| {
        let (picture, path) = match ALGORITHM_PATHS.get(at) {
            Some(path) => (card_picture_path(CORE_LESSONS[at][0]), (*path).to_owned()),
            None => (example_path(kinds[0].world), lesson_path(SYSTEM_LESSON)),
        };
        let src = page.link(&picture);
        html! {
            <>
                <h2><a href={page.link(&path)}>{ six::name(at, lang) }</a></h2>
                <div class="kinds"><img loading="lazy" {src} alt="" /><ul class="sitting">{ for kinds.iter().map(|kind| kind_row(page, kind, log)) }</ul></div>
            </>
        }
    };
    html! {
        <>
            <main class="terms reviews">
                <h1>{ lang.of(&TITLE) }</h1>
                if finished.0.is_empty() {
                    <p class="lead">{ lang.of(&ABOUT) }</p>
                    <p class="levels-note">{ lang.say(
                        "Level 1 is the easiest, and a right answer leads to the next. A kind that you miss comes back in Review, as a new case.",
                        "难度 1 最容易，答对就升一级。答错的题型会以新题的形式出现在“复习”里。",
                    ) }</p>
                    <p class="script-less">{ lang.say("Practice needs JavaScript.", "练习需要启用 JavaScript。") }</p>
                    <p class="do"><a class="btn solid" href={page.link(&practice::one_of_each().path(&page.summary))}>{ lang.say("One easy case of each algorithm", "每个算法做一道简单的题") }</a></p>
                } else {
                    { results(page, finished) }
                }
                { for KINDS.chunks(2).enumerate().map(subject) }
            </main>
            { footer::view(page) }
        </>
    }
}

/// A kind of case, with the hardest level that the journal `log` has solved.
pub(super) fn kind_row(page: &Page, kind: &Kind, log: &[String]) -> Html {
    let lang = page.lang;
    let status = match kind.best(log) {
        Some(level) => lesson::say!(
            lang,
            "solved level {level} of {LEVELS}",
            "已解出难度 {level}/{LEVELS}"
        ),
        None => String::new(),
    };
    html! {
        <li>
            <span><a href={page.link(&kind.path())}>{ *lang.of(&kind.title) }</a><span class="asked-about">{ stage_kit::capitalized(lang.of(&kind.skill).to_string()) }{ lang.say(".", "。") }</span></span>
            <span class="quiet">{ status }</span>
        </li>
    }
}

/// The lesson that introduces a subject, and one in which you write it.
fn lessons_of(subject: usize) -> [&'static str; 2] {
    let of_algorithm = CORE_LESSONS.get(subject).copied();
    of_algorithm.unwrap_or([SYSTEM_LESSON, "build-search"])
}

/// Whether these are the hour's closing cases.
fn is_the_hour(page: &Page, sitting: &Sitting) -> bool {
    let kind = |item: &Item| item.practice(&page.summary);
    let closing = practice::one_of_each();
    sitting.0.iter().map(kind).eq(closing.0.iter().map(kind))
}

/// The six algorithms, each with the result of its case, and the one next step.
fn end_of_the_hour(page: &Page, sitting: &Sitting) -> Html {
    let lang = page.lang;
    let is_solved = |item: &Item| item.outcome == Some(Outcome::Right);
    let solved = sitting.0.iter().filter(|it| is_solved(it)).count();
    let card = |(at, item): (usize, &Item)| {
        let src = page.link(&card_picture_path(CORE_LESSONS[at][0]));
        html! {
            <li>
                <img {src} alt="" />
                <b>{ six::name(at, lang) }</b>
                if is_solved(item) {
                    { chip(Tone::Ok, Some(Icon::Check), lang.say("solved", "已解出")) }
                } else {
                    <a href={page.link(&KINDS[2 * at].path())}>{ lang.say("Try a new case", "换一道题再试") }</a>
                }
            </li>
        }
    };
    html! {
        <main class="terms hour">
            <h1>{ lang.say("One case of each algorithm", "每个算法各一道题") }</h1>
            <p class="lead">{ lesson::say!(
                lang,
                "You solved {solved} of the 6 cases. Now see the six algorithms work together, and find the one with a bug.",
                "6 道题你解出了 {solved} 道。接下来看看这六个算法如何协作，再找出有 bug 的那一个。"
            ) }</p>
            <p class="do">
                <a class="btn solid" href={page.link(&lesson_path(SYSTEM_LESSON))} onclick={six::follow_long_track()}>
                    { lang.say("Next: six algorithms, one search engine", "下一步：六个算法，一个搜索引擎") }
                </a>
            </p>
            <ul>{ for sitting.0.iter().enumerate().map(card) }</ul>
        </main>
    }
}

/// What the learner has shown that they can do, what is left, and where each subject goes on.
fn results(page: &Page, sitting: &Sitting) -> Html {
    let lang = page.lang;
    let outcomes = |kind: &Kind| {
        let is_of_kind = |item: &&Item| item.practice(&page.summary) == Some(kind);
        Vec::from_iter(
            sitting
                .0
                .iter()
                .filter(is_of_kind)
                .map(|item| item.outcome == Some(Outcome::Right)),
        )
    };
    let rows = |is_solved: bool| {
        let row = move |(at, kind): (usize, &Kind)| {
            let outcomes = outcomes(kind);
            let (right, count) = (outcomes.iter().filter(|it| **it).count(), outcomes.len());
            let [first, build] = lessons_of(at / 2);
            let link =
                |path: String, label: &str| html! { <a href={page.link(&path)}>{ label }</a> };
            let links = match is_solved {
                true => [
                    link(kind.path(), lang.say("A harder case", "做更难的题")),
                    link(
                        playground_path(kind.world),
                        lang.say("Playground", "演练场"),
                    ),
                    link(lesson_path(build), lang.say("Write it in Go", "用 Go 实现")),
                ],
                false => [
                    link(lesson_path(first), lang.say("The lesson", "回到课文")),
                    link(
                        playground_path(kind.world),
                        lang.say("Playground", "演练场"),
                    ),
                    link(kind.path(), lang.say("A new case", "换一道题")),
                ],
            };
            let (tone, sign) = if is_solved {
                (Tone::Ok, Some(Icon::Check))
            } else {
                (Tone::Plain, None)
            };
            (count > 0 && (right == count) == is_solved).then(|| html! {
                <li>
                    <span>{ stage_kit::capitalized(lang.of(&kind.skill).to_string()) }<span class="asked-about next-steps">{ for links }</span></span>
                    { chip(tone, sign, &format!("{right}/{count}")) }
                </li>
            })
        };
        Vec::from_iter(KINDS.iter().enumerate().filter_map(row))
    };
    let list = |title: &str, rows: Vec<Html>| {
        html! { if !rows.is_empty() { <h2>{ title }</h2><ul class="sitting">{ for rows }</ul> } }
    };
    html! {
        <>
            { list(lang.say("What you can now do", "你现在能做到"), rows(true)) }
            { list(lang.say("What needs another try", "还需要再练"), rows(false)) }
            <p class="do"><a class="btn solid" href={page.link(&lesson_path("compaction"))} onclick={six::follow_long_track()}>{ lang.say("Go on to the harder cases: Six core algorithms", "继续学更难的情形：六个核心算法") }</a></p>
        </>
    }
}
