//! The page `/review/`: what is due, the results of a sitting, and practice by chapter. [`shell::review`] has the schedule.

use std::rc::Rc;

use lesson::{Part, RecordKind};
use shell::review::{self, Item, Outcome, SITTING_LENGTH, Schedule, Sitting};
use shell::{Page, Retention, use_retention};
use yew::prelude::*;

use super::footer;
use super::learner::{Learner, use_learner};
use crate::components::{Icon, Tone, chip};
use crate::page::lesson_path;
use crate::strings::{Lang, plural};

mod catalogue;
pub(crate) use catalogue::Catalogue;
#[cfg(test)]
pub(crate) use catalogue::{LessonQuestions, Question};

/// The page's title, in English and in Chinese.
pub(crate) const TITLE: [&str; 2] = ["Review", "复习"];

/// Its description.
pub(crate) const ABOUT: [&str; 2] = [
    "Recalling an idea after a delay makes it last. A question that you missed comes back after a day, and a finished lesson after a week and a month.",
    "隔一段时间再回忆，才记得牢。答错的题一天后会再出现；学完的课，一周后和一个月后各抽一题。",
];

#[derive(PartialEq, Properties)]
pub(crate) struct ReviewPageProps {
    pub page: Page,
    pub catalogue: Rc<Catalogue>,
}

/// The page.
#[component]
pub(crate) fn ReviewPage(ReviewPageProps { page, catalogue }: &ReviewPageProps) -> Html {
    let lang = page.lang;
    let (learner, _) = use_learner(page);
    let finished = use_state_eq(Sitting::default);
    use_effect_with(learner.schedules.len(), {
        let catalogue = catalogue.clone();
        let learner = learner.clone();
        let finished = finished.clone();
        move |_| {
            finished.set(Sitting::of_this_page().ended());
            drop_removed_questions(&catalogue, &learner);
        }
    });
    let keeps_nothing = use_retention() == Retention::Never;
    html! {
        <>
            <main class="terms reviews">
                <h1>{ lang.of(&TITLE) }</h1>
                <p class="lead">{ lang.of(&ABOUT) }</p>
                <p class="script-less">{ lang.say("A review needs JavaScript.", "复习需要启用 JavaScript。") }</p>
                <div class="needs-script">
                    if !finished.0.is_empty() { { results(page, catalogue, &finished) } }
                    if keeps_nothing {
                        <p class="about-work">{ lang.say(
                            "This browser stores nothing for this site, so no question can become due. You can still review a chapter.",
                            "这个浏览器不为本站保存任何内容，所以不会有到期的题目。你仍然可以按章复习。",
                        ) }</p>
                    } else if !learner.schedules.is_empty() {
                        { due_section(page, catalogue, &learner) }
                    }
                    <h2>{ lang.say("Review a chapter", "按章复习") }</h2>
                    <p>{ lang.say(
                        "Up to ten questions, from the lessons that you have begun, or else from the whole chapter.",
                        "每次最多十道题，出自你学过的课；如果这一章还没学过，就出自整章。",
                    ) }</p>
                    <ul class="practice">{ for page.summary.parts.iter().map(|part| practice_link(page, catalogue, part, &learner)) }</ul>
                </div>
            </main>
            { footer::view(page) }
        </>
    }
}

/// Ends the schedule of questions that their lesson no longer asks. The home page would otherwise count them forever.
fn drop_removed_questions(catalogue: &Catalogue, learner: &Learner) {
    for (lesson, schedule) in &learner.schedules {
        for (id, _) in &schedule.missed {
            if catalogue.find(lesson, id).is_none() {
                review::record(lesson, RecordKind::Dropped, id, "");
            }
        }
    }
}

fn item(lesson: &str, question: &str) -> Item {
    Item {
        lesson: lesson.to_owned(),
        question: question.to_owned(),
        outcome: None,
    }
}

/// A question that is due.
struct DueQuestion {
    item: Item,
    /// When it became due.
    time: u64,
    /// Whether it was missed, or else stands for its finished lesson.
    is_missed: bool,
}

/// What is due, the oldest first.
fn due(catalogue: &Catalogue, learner: &Learner) -> Vec<DueQuestion> {
    let mut all = Vec::new();
    for (lesson, schedule) in &learner.schedules {
        for (missed, due) in schedule.due(learner.now) {
            let asked = schedule.by_staleness(&catalogue.question_ids(lesson));
            let question = asked
                .into_iter()
                .find(|id| missed.is_none_or(|missed| missed == *id));
            all.extend(question.map(|question| DueQuestion {
                item: item(lesson, question),
                time: due.time(),
                is_missed: missed.is_some(),
            }));
        }
    }
    all.sort_by_key(|it| it.time);
    all
}

fn due_section(page: &Page, catalogue: &Catalogue, learner: &Learner) -> Html {
    let lang = page.lang;
    let mut due = due(catalogue, learner);
    let count = due.len();
    if count == 0 {
        return html! { <><h2>{ lang.say("Nothing is due", "没有到期的题目") }</h2><p>{ next_due(learner, lang) }</p></> };
    }
    due.truncate(SITTING_LENGTH);
    due.sort_by_cached_key(|question| catalogue.asking_order(&page.summary, &question.item));
    let sitting = Sitting(due.iter().map(|question| question.item.clone()).collect());
    let start = if count > SITTING_LENGTH {
        lang.say("Review the ten oldest", "先复习最早的十道")
    } else {
        lang.say("Start the review", "开始复习")
    };
    let row = |question: &DueQuestion| {
        let reason = if question.item.practice(&page.summary).is_some() {
            lang.say(
                "a new case of a kind that you missed",
                "答错过的题型，换一道新题",
            )
        } else if question.is_missed {
            lang.say("a question that you missed", "答错过的题")
        } else {
            lang.say("a lesson that you finished", "学完的课")
        };
        let Item {
            lesson,
            question: id,
            ..
        } = &question.item;
        let words = catalogue
            .find(lesson, id)
            .map(|question| question.words.as_str());
        html! { <li><span>{ title(page, &question.item) }<span class="asked-about">{ words }</span></span><span class="quiet">{ reason }</span></li> }
    };
    html! {
        <>
            <h2>{ lang.say(format!("{} due", plural(count, "question")), format!("{count} 道题已到期")) }</h2>
            <p class="do"><a class="btn solid" href={page.link(&sitting.path(&page.summary))}>{ start }</a></p>
            <ol class="sitting">{ for due.iter().map(row) }</ol>
        </>
    }
}

fn next_due(learner: &Learner, lang: Lang) -> String {
    const HOUR: u64 = 60 * 60;
    let waits = learner
        .schedules
        .iter()
        .filter_map(|(_, schedule)| schedule.next(learner.now));
    let Some(hours) = waits
        .min()
        .map(|seconds| seconds.div_ceil(HOUR).max(1) as usize)
    else {
        return lang.say(
            "Questions appear here after you have missed one in a lesson, or finished a lesson.",
            "在课里答错一道题，或者学完一课之后，题目就会出现在这里。",
        ).to_owned();
    };
    let wait = if hours <= 24 {
        lang.say(plural(hours, "hour"), format!("{hours} 小时"))
    } else {
        let days = hours.div_ceil(24);
        lang.say(plural(days, "day"), format!("{days} 天"))
    };
    lang.say(
        format!("The next question is due in {wait}."),
        format!("下一道题将在 {wait}后到期。"),
    )
}

fn title<'a>(page: &'a Page, item: &'a Item) -> &'a str {
    if item.practice(&page.summary).is_some() {
        return page.lang.of::<&str>(&shell::practice::TITLE);
    }
    let title = page.summary.title_of(&item.lesson);
    title
        .map_or(&item.lesson, |title| page.lang.of(title))
        .as_str()
}

fn results(page: &Page, catalogue: &Catalogue, sitting: &Sitting) -> Html {
    let lang = page.lang;
    let count = |outcome| {
        sitting
            .0
            .iter()
            .filter(|item| item.outcome == Some(outcome))
            .count()
    };
    let (right, wrong) = (count(Outcome::Right), count(Outcome::Wrong));
    let answered = right + wrong;
    let heading = if answered == 0 {
        lang.say("You answered no question", "这次没有作答")
            .to_owned()
    } else {
        lang.say(
            format!("{right} of {answered} correct"),
            format!("答了 {answered} 题，对了 {right} 题"),
        )
    };
    let row = |item: &Item| {
        let mark = match item.outcome {
            Some(Outcome::Right) => chip(Tone::Ok, Some(Icon::Check), lang.say("correct", "正确")),
            Some(Outcome::Wrong) => chip(
                Tone::Unknown,
                Some(Icon::Cross),
                lang.say("incorrect", "不对"),
            ),
            _ => chip(Tone::Plain, None, lang.say("skipped", "已跳过")),
        };
        let kind = item.practice(&page.summary);
        let words = catalogue
            .find(&item.lesson, kind.map_or(&item.question, |kind| kind.name))
            .map(|question| question.words.as_str());
        let href = page.link(&match kind {
            Some(kind) => format!("{}?case={}", kind.page(), item.question),
            None => format!("{}#{}", lesson_path(&item.lesson), item.question),
        });
        html! { <li><span><a {href}>{ title(page, item) }</a><span class="asked-about">{ words }</span></span>{ mark }</li> }
    };
    html! {
        <>
            <h2>{ heading }</h2>
            if wrong > 0 { <p>{ lang.say("What you missed comes back in a day. Each link leads to the question in its lesson.", "答错的题一天后会再出现。每个链接都指向这道题在课文里的位置。") }</p> }
            <ol class="sitting">{ for sitting.0.iter().map(row) }</ol>
        </>
    }
}

fn practice_link(page: &Page, catalogue: &Catalogue, part: &Part, learner: &Learner) -> Html {
    let sitting = practice(page, catalogue, part, learner);
    let title = match page.lang.of(&part.title).as_str() {
        "" => page.lang.say("All lessons", "全部课程"),
        title => title,
    };
    html! { if !sitting.0.is_empty() { <li><a href={page.link(&sitting.path(&page.summary))}>{ title }</a></li> } }
}

/// Takes a question from each lesson in turn, starting with the lessons that were reviewed least.
fn practice(page: &Page, catalogue: &Catalogue, part: &Part, learner: &Learner) -> Sitting {
    let mut lessons: Vec<&String> = part
        .lessons
        .iter()
        .filter_map(|listed| listed.id.as_ref())
        .collect();
    let is_begun = |id: &&String| learner.progress.get(id).is_some();
    if lessons.iter().any(is_begun) {
        lessons.retain(is_begun);
    }
    let none = Schedule::default();
    let schedule = |id: &String| {
        let known = learner.schedules.iter().find(|(lesson, _)| lesson == id);
        known.map_or(&none, |(_, schedule)| schedule)
    };
    lessons.sort_by_key(|it| schedule(it).reviewed.len());
    let queues: Vec<Vec<&str>> = lessons
        .iter()
        .map(|id| schedule(id).by_staleness(&catalogue.question_ids(id)))
        .collect();
    let round = |round: usize| {
        let turns = lessons.iter().zip(&queues);
        turns.filter_map(move |(lesson, queue)| Some(item(lesson, queue.get(round)?)))
    };
    let mut items: Vec<Item> = (0..SITTING_LENGTH)
        .flat_map(round)
        .take(SITTING_LENGTH)
        .collect();
    items.sort_by_cached_key(|item| catalogue.asking_order(&page.summary, item));
    Sitting(items)
}
