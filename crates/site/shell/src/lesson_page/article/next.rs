//! A lesson's place in its chapter and on the learner's track, and the link to the next lesson.

use lesson::prose::plain;
use lesson::{Block, Lesson, Prose, Track, folds, is_replaced, say};
use yew::prelude::*;

use crate::lesson_page::context::Context;
use crate::page::{goal_path, lesson_path};
use crate::site::core_lessons::{
    ALGORITHM_NAMES, ALGORITHM_PATHS, CORE_LESSONS, introduced_by, taught_by,
};
use crate::site::practice::{self, one_of_each};
use crate::site::track;

/// The track that the learner follows, if this lesson is on it.
fn followed<'a>(context: &'a Context) -> Option<&'a Track> {
    let track = context.page.summary.track(context.layout.track.as_deref());
    track.filter(|track| track.has(&context.page_state.lesson.id))
}

/// The track that you follow, a link to the page of the lesson's core algorithm, or else its chapter. `None` if it is in no chapter.
pub(crate) fn place(context: &Context) -> Option<Html> {
    let (page, lang) = (context.page, context.lang());
    let id = &page.lesson().id;
    let chapter = lang.of(&page.summary.part_of(id)?.title);
    let track = followed(context).map(|track| {
        let title = lang.of(&track.title);
        say!(lang, "Your track: {title} · ", "当前路线：{title} · ")
    });
    Some(html! {
        <>
            { track.unwrap_or_default() }
            if let Some(index) = taught_by(id, &page.summary) {
                <a href={page.link(ALGORITHM_PATHS[index])}>{ *lang.of(&ALGORITHM_NAMES[index]) }{ lang.say(": overview", "：总览") }</a>{ " · " }
            } else if !chapter.is_empty() {
                { format!("{chapter} · ") }
            }
        </>
    })
}

/// The link to the next lesson: on the learner's track if this lesson is on it, or else in the
/// curriculum.
pub(super) fn lesson_link(class: &'static str, context: &Context) -> Option<Html> {
    let page = context.page;
    let lang = context.lang();
    let lesson = page.lesson();
    let curriculum = &page.summary;
    let route = track::route(curriculum, followed(context));
    let at = route
        .iter()
        .position(|listed| listed.id.as_ref() == Some(&lesson.id));
    let next = match lesson.became.first() {
        Some(successor) => curriculum.listed(successor),
        None => at.and_then(|at| route.get(at + 1).copied()),
    }?;
    let href = page.link(&lesson_path(next.id.as_deref().unwrap_or_default()));
    Some(html! { <a {class} {href}>{ lang.say("Next: ", "下一课：") }{ lang.of(&next.title) }</a> })
}

/// The one step that a solved challenge offers. There is none if its section's text goes on, which
/// a link would skip.
pub(super) fn after_challenge(id: &str, context: &Context) -> Html {
    let lang = context.lang();
    let (target, label, title) = match block_after(id, &context.page_state.lesson) {
        Some(Block::Challenge(next)) => (&*next.id, lang.say("Next challenge", "下一个挑战"), None),
        Some(Block::Prose(Prose::Heading { id, text, .. })) => {
            (&**id, lang.say("Continue: ", "继续："), Some(plain(text)))
        }
        Some(_) => return html! {},
        None => (
            "finish",
            lang.say("Wrap up the lesson", "查看本课小结"),
            None,
        ),
    };
    html! { <p class="do"><a class="btn next-step" href={format!("#{target}")}>{ label }{ title }</a></p> }
}

/// The next block, but for a fold with a replaced challenge, which is nothing more to do.
fn block_after<'a>(id: &str, lesson: &'a Lesson) -> Option<&'a Block> {
    let blocks = &lesson.blocks;
    let next = blocks.iter().position(|block| block.id() == Some(id))? + 1;
    let skipped = folds(blocks).into_iter().find(|fold| {
        let mut ids = blocks[fold.clone()].iter().filter_map(Block::id);
        fold.start == next && ids.any(|id| is_replaced(lesson, id))
    });
    blocks.get(skipped.map_or(next, |fold| fold.end + 1))
}

/// The link to the first goal of the playground that this lesson explains.
fn goal_link(context: &Context) -> Option<Html> {
    let (page, lang) = (context.page, context.lang());
    let lesson = page.lesson();
    let mut goals = context.session.setup.goals.iter();
    let goal = goals.find(|goal| goal.lesson == lesson.id)?;
    let href = page.link(&goal_path(&lesson.world, goal.id));
    Some(
        html! { <a class="btn text" {href}>{ lang.say("Playground: ", "演练场：") }{ *lang.of(&goal.title) }</a> },
    )
}

/// The buttons at the end of a lesson.
pub(crate) fn view(context: &Context) -> Html {
    let page = context.page;
    let lang = context.lang();
    // Until then, what is left to do has the page's one solid button.
    let (done, all) = context.page_state.progress();
    let onward = if context.next_cell().is_none() || done == all {
        "btn solid"
    } else {
        "btn"
    };
    let algorithm = introduced_by(&page.lesson().id, &page.summary);
    let link = |class: &'static str, label: &'static str, id: &str| {
        let title = lang.of(page.summary.title_of(id)?);
        Some(html! { <a {class} href={page.link(&lesson_path(id))}>{ label }{ title }</a> })
    };
    let next = match algorithm.filter(|_| followed(context).is_none()) {
        // You may have come by a link to any of the six, so the last leads to the first.
        Some(index) => {
            let [next, _] = CORE_LESSONS[(index + 1) % CORE_LESSONS.len()];
            let class = if index + 1 == CORE_LESSONS.len() {
                "btn"
            } else {
                onward
            };
            link(class, lang.say("Next algorithm: ", "下一个算法："), next)
        }
        None => lesson_link(onward, context),
    };
    let write = lang.say("Write it yourself: ", "自己写一遍：");
    let build = algorithm.and_then(|index| link("btn text", write, CORE_LESSONS[index][1]));
    let practise = practice::kind_after(&page.lesson().id, &page.summary).map(|kind| html! {
        <a class="btn text" href={page.link(&kind.path())}>{ lang.say("Practice: ", "练习：") }{ *lang.of(&kind.title) }</a>
    });
    // The hour's last lesson leads to its test, unless a longer track goes on from there.
    let ends_hour = algorithm.is_some_and(practice::ends_hour)
        && (followed(context).is_none() || next.is_none());
    let next = match ends_hour {
        true => {
            let href = page.link(&one_of_each().path(&page.summary));
            Some(
                html! { <><a class={onward} {href}>{ lang.say("Finish the hour: one case of each algorithm", "收尾：每个算法做一道题") }</a>{ next }</> },
            )
        }
        false => next,
    };
    // You may have come from the hour, so this one goes on with the harder cases.
    let incidents = practice::incidents_after(&page.lesson().id, &page.summary).map(|kind| {
        let harder = lang.say("The harder cases: ", "更难的情形：");
        html! {
            <>
                <a class={onward} href={page.link(&kind.path())}>{ lang.say("Be on call for a new incident", "再值一次班") }</a>
                { link("btn", harder, "compaction") }
            </>
        }
    });
    let next = incidents.or(next);
    let ended_track = followed(context).filter(|_| next.is_none());
    let is_last = next.is_none();
    html! {
        <p class="do">
            { next }
            { practise }
            if algorithm.is_none() { { goal_link(context) } }
            { build }
            if is_last || page.summary.course.is_some() { <a class={if is_last { onward } else { "btn text" }} href={page.curriculum_link()}>{ lang.say("All lessons", "全部课程") }</a> }
            if let Some(track) = ended_track {
                <span class="on-track">{ lang.say(
                    format!("This is the last lesson on your track, {}.", track.title[0]),
                    format!("这是当前路线“{}”的最后一课。", track.title[1]),
                ) }</span>
            }
        </p>
    }
}
