//! The end of a lesson: what one can do now, what is still open, and where to go on.

use lesson::{Block, Listed, prose::plain_all};
use yew::prelude::*;

use super::context::Context;
use crate::page::lesson_path;
use crate::parts::{Sign, Tone, chip};
use crate::words::{Lang, plural};

/// As many open things are listed at once; more wait behind a line.
const FEW: usize = 3;
/// So many characters of a question name it in the list.
const NAME: usize = 60;

/// The closing section below the last block.
pub fn view(context: &Context) -> Html {
    let (sheet, lang) = (context.sheet, context.lang());
    let open: Vec<&Block> = sheet
        .tasks()
        .filter(|(_, done)| !done)
        .map(|(block, _)| block)
        .collect();
    // Steps are named together: one runs them by going on, not one by one.
    let steps = open.iter().filter(|block| matches!(block, Block::Cell(_)));
    let (first, steps) = (
        steps.clone().next().and_then(|step| step.id()),
        steps.count(),
    );
    let asked = open.iter().filter(|block| !matches!(block, Block::Cell(_)));
    html! {
        <section class="finish" id="finish" aria-labelledby="finish-name">
            <h2 id="finish-name">
                { match open.is_empty() {
                    true => lang.say("Done", "学完了"),
                    false => lang.say("At the end", "到了最后"),
                } }
                if open.is_empty() { { chip(Tone::Ok, Some(Sign::Check), lang.say("all of it", "全部完成")) } }
            </h2>
            if !sheet.lesson.learned.is_empty() { <p class="learned">{ &sheet.lesson.learned }</p> }
            { next(context) }
            if !open.is_empty() {
                <details class="needs-script" open={open.len() <= FEW}>
                    <summary>{ still_open(open.len(), lang) }</summary>
                    <ul>
                        if let Some(first) = first {
                            <li><a href={format!("#{first}")}>{ lang.say(format!("{} not run yet", plural(steps, "step")), format!("还有 {steps} 步没有运行")) }</a></li>
                        }
                        { for asked.map(|block| named(block, lang)) }
                    </ul>
                </details>
            }
        </section>
    }
}

fn still_open(count: usize, lang: Lang) -> String {
    lang.say(
        match count {
            1 => "One thing is still open".to_string(),
            count => format!("{count} things are still open"),
        },
        format!("还有 {count} 项没有完成"),
    )
}

/// A question or a challenge, by how it begins.
fn named(block: &Block, lang: Lang) -> Html {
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
    let mut name: String = text.chars().take(NAME).collect();
    if name.len() < text.len() {
        name.push('…');
    }
    html! { <li><a href={format!("#{}", block.id().unwrap_or_default())}>{ kind }{ name }</a></li> }
}

/// The way on: to the next lesson that is written, from the last one home.
fn next(context: &Context) -> Html {
    let (page, lang) = (context.page, context.lang());
    let next = next_of(context).and_then(|listed| Some((listed.id.as_ref()?, listed)));
    html! {
        <p class="do">
            if let Some((id, listed)) = next {
                <a class="btn solid" href={page.link(&lesson_path(id))}>{ lang.say("Next: ", "下一课：") }{ lang.of(&listed.title) }</a>
                <a class="btn text" href={page.link("")}>{ lang.say("All lessons", "全部课程") }</a>
            } else {
                <a class="btn solid" href={page.link("")}>{ lang.say("All lessons", "全部课程") }</a>
            }
        </p>
    }
}

fn next_of<'a>(context: &'a Context) -> Option<&'a Listed> {
    let (lesson, summary) = (&context.sheet.lesson, &context.page.summary);
    // One that became others goes on with the first of them.
    if let Some(first) = lesson.became.first() {
        return summary.listed(first);
    }
    let after = summary
        .lessons()
        .skip_while(|listed| listed.id.as_ref() != Some(&lesson.id));
    after.skip(1).find(|listed| listed.id.is_some())
}
