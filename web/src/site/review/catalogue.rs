//! Every lesson's questions, as the review page carries them in the blocks of its route. A block's language names the lesson, and
//! each of its lines is a question: its id, `+` if it is about its picture or else `-`, and its last words.

use lesson::{Block, Prose};
use shell::internal::review::Item;

use crate::page::Page;

/// A line of the catalogue.
pub(super) struct Question<'a> {
    id: &'a str,
    is_about_its_picture: bool,
    /// Enough to recognise it by.
    pub words: &'a str,
}

/// The blocks, in a language.
#[cfg(all(feature = "ssr", not(target_arch = "wasm32")))]
pub(crate) fn blocks(book: &lesson::Book, lang: lesson::Lang) -> Vec<Block> {
    let chars_max = lang.say(90, 45);
    let block = |both: &[lesson::Lesson; 2]| {
        let lesson = lang.of(both);
        let line = |block: &Block| {
            let Block::Predict(predict) = block else {
                return None;
            };
            let is_about = shell::internal::review::is_about_its_picture(lesson, &predict.id);
            let text = lesson::prose::plain_all(&predict.question).replace('\n', " ");
            Some(format!(
                "{} {} {}\n",
                predict.id,
                if is_about { '+' } else { '-' },
                ending(&text, chars_max)
            ))
        };
        Block::Prose(Prose::Code {
            language: lesson.id.clone(),
            text: lesson.blocks.iter().filter_map(line).collect(),
        })
    };
    book.lessons.iter().map(block).collect()
}

/// The last sentences of a text that fit, but at least one. A question begins with its setting, and ends with what it asks.
#[cfg(all(feature = "ssr", not(target_arch = "wasm32")))]
fn ending(text: &str, chars_max: usize) -> &str {
    let mut starts = vec![0];
    for separator in [". ", "。"] {
        starts.extend(
            text.match_indices(separator)
                .map(|(at, _)| at + separator.len()),
        );
    }
    starts.retain(|start| *start < text.len());
    let fits = |start: &&usize| text[**start..].chars().count() <= chars_max;
    let start = starts.iter().filter(fits).min().or(starts.iter().max());
    &text[start.copied().unwrap_or(0)..]
}

/// A lesson's questions, in its order.
fn of_lesson<'a>(page: &'a Page, lesson: &str) -> impl Iterator<Item = Question<'a>> + use<'a> {
    let text = page.lesson().blocks.iter().find_map(|block| match block {
        Block::Prose(Prose::Code { language, text }) if language == lesson => Some(text),
        _ => None,
    });
    text.into_iter()
        .flat_map(|text| text.lines())
        .filter_map(|line| {
            let (id, rest) = line.split_once(' ')?;
            let (mark, words) = rest.split_once(' ')?;
            Some(Question {
                id,
                is_about_its_picture: mark == "+",
                words,
            })
        })
}

pub(super) fn find<'a>(page: &'a Page, lesson: &str, id: &str) -> Option<Question<'a>> {
    of_lesson(page, lesson).find(|question| question.id == id)
}

/// The ids of a lesson's questions. Those that are about their picture come last, which is where a schedule starts to choose.
pub(super) fn questions<'a>(page: &'a Page, lesson: &str) -> Vec<&'a str> {
    let with = |wanted: bool| {
        of_lesson(page, lesson).filter(move |question| question.is_about_its_picture == wanted)
    };
    with(false)
        .chain(with(true))
        .map(|question| question.id)
        .collect()
}

/// A sitting asks its questions in the curriculum's order, because a later question's picture often answers an earlier one.
pub(super) fn asking_order(page: &Page, item: &Item) -> (usize, Option<usize>) {
    let number = page
        .summary
        .listed(&item.lesson)
        .map_or(0, |listed| listed.number);
    (
        number,
        of_lesson(page, &item.lesson).position(|question| question.id == item.question),
    )
}
