//! The end of a lesson: what was learned, what was missed, what is left to do, and the next lesson.

use lesson::{Block, prose::plain_all};
use yew::prelude::*;

use super::next;
use crate::components::{Icon, Tone, chip};
use crate::lesson_page::context::Context;
use crate::site::review::REVIEW_PATH;
use crate::strings::{Lang, plural};

/// The list of unfinished items is collapsed if it has more than this many.
const MAX_EXPANDED: usize = 3;
/// How many characters of a question are shown in the list.
const MAX_LABEL_CHARS: usize = 60;

/// A notebook that asks nothing is a talk or a report, which nobody finishes.
pub(crate) fn is_finishable(context: &Context) -> bool {
    let is_asked = |(block, _): (&Block, bool)| !matches!(block, Block::Cell(_));
    !context.page_state.lesson.is_notebook() || context.page_state.tasks().any(is_asked)
}

/// The closing section below the last block.
pub(crate) fn view(context: &Context) -> Html {
    let (page_state, lang) = (context.page_state, context.lang());
    if !is_finishable(context) {
        return html! {};
    }
    let tasks = page_state.counted_tasks().into_iter();
    let open = Vec::from_iter(tasks.filter(|(_, done)| !done).map(|(block, _)| block));
    let (done, all) = page_state.progress();
    // Cells share one item, because they are run in sequence, not individually.
    let steps = open.iter().filter(|block| matches!(block, Block::Cell(_)));
    let (first, steps) = (
        steps.clone().next().and_then(|step| step.id()),
        steps.count(),
    );
    let asked = open.iter().filter(|block| !matches!(block, Block::Cell(_)));
    html! {
        <section class="finish" id="finish" aria-labelledby="finish-name">
            <h2 id="finish-name">
                { match done == all {
                    true => lang.say("Done", "学完了"),
                    false => lang.say("Wrapping up", "小结"),
                } }
                if done == all { { chip(Tone::Ok, Some(Icon::Check), lang.say("all complete", "全部完成")) } }
            </h2>
            if !page_state.lesson.learned.is_empty() { <p class="learned">{ &page_state.lesson.learned }</p> }
            { missed(context) }
            { next::view(context) }
            if !open.is_empty() {
                <details class="needs-script" open={open.len() <= MAX_EXPANDED}>
                    <summary>{ lang.say("Left to do", "还没有完成的") }</summary>
                    <ul>
                        if let Some(first) = first {
                            <li><a href={format!("#{first}")}>{ lang.say(format!("{} not run yet", plural(steps, "cell")), format!("还有 {steps} 个单元格没有运行")) }</a></li>
                        }
                        { for asked.map(|block| item_link(block, lang)) }
                    </ul>
                </details>
            }
        </section>
    }
}

/// The questions whose first answer was wrong, also if a later one was right.
fn missed(context: &Context) -> Html {
    let (lesson, lang) = (&context.page_state.lesson, context.lang());
    if context.layout.missed.is_empty() {
        return html! {};
    }
    let questions = context
        .layout
        .missed
        .iter()
        .filter_map(|id| lesson.block(id));
    html! {
        <div class="missed">
            // The review asks only the questions of listed lessons.
            if context.page.summary.listed(&lesson.id).is_none() {
                <p>{ lang.say("Missed at the first try:", "这些问题第一次没有答对：") }</p>
            } else {
                <p>
                    { lang.say("Missed at the first try, and back in your ", "这些问题第一次没有答对，一天之后会出现在") }
                    <a href={context.page.link(REVIEW_PATH)}>{ lang.say("review", "复习") }</a>
                    { lang.say(" after a day:", "里：") }
                </p>
            }
            <ul>{ for questions.map(|block| item_link(block, lang)) }</ul>
        </div>
    }
}

/// A link to a prediction or a challenge, labelled with the start of its text.
fn item_link(block: &Block, lang: Lang) -> Html {
    let (kind, text) = match block {
        Block::Predict(predict) => (
            lang.say("Question: ", "问题："),
            plain_all(&predict.question),
        ),
        Block::Challenge(challenge) => (
            lang.say("Challenge: ", "挑战："),
            plain_all(&challenge.goal),
        ),
        _ => return html! {},
    };
    let text = text.lines().next().unwrap_or_default();
    let mut name: String = text.chars().take(MAX_LABEL_CHARS).collect();
    if name.len() < text.len() {
        // The last word may have been cut, unless the text is Chinese, which has no spaces.
        let whole_words = name.trim_end_matches(|it: char| it.is_ascii_alphanumeric());
        let kept = whole_words.trim_end_matches([' ', '.', ',', '。', '，']);
        name = format!("{kept}…");
    }
    html! { <li><a href={format!("#{}", block.id().unwrap_or_default())}>{ kind }{ name }</a></li> }
}
