//! Makes a notebook of a file, of one of our lessons, of one experiment, or of nothing.

use lesson::format::notebook::{FORMAT, check_format};
use lesson::format::{FencedText, front_value};
use lesson::prose::{Target, links};
use lesson::{Block, Lang, Lesson, Prose, Sentence};

use crate::{Draft, FILE_MAX, too_large};

/// The keys that give a lesson its place among others. A course computes `minutes` by itself.
const PLACE: [&str; 5] = ["id", "needs", "became", "laboratory", "minutes"];

/// The keys that describe a lesson in its language.
const DESCRIPTION: [&str; 3] = ["subtitle", "summary", "learned"];

/// A notebook without blocks.
#[must_use]
pub fn blank(world: &str, lang: Lang) -> Draft {
    let title = lang.say("Untitled notebook", "未命名的笔记本");
    Draft::parse(&format!(
        "---\nformat: {FORMAT}\nworld: {world}\n---\n# {title}"
    ))
}

/// The notebook in a file. It gets this world, whose cells have this language, if it names none.
///
/// # Errors
/// The line and the reason, if it is too large or in a later format.
pub fn of_file(
    text: &str,
    name: &str,
    world: &str,
    language: &str,
) -> Result<Draft, (usize, Sentence)> {
    if text.len() > FILE_MAX {
        return Err((1, too_large()));
    }
    check_format(text)?;
    let mut draft = Draft::parse(text);
    if draft.front_value("world").is_none_or(|it| it.is_empty()) {
        fit_markdown(&mut draft, name);
        draft.set_front("world", world);
    }
    make_notebook(&mut draft, language);
    Ok(draft)
}

/// Gives ordinary Markdown one title, and only the levels of headings that a lesson has.
fn fit_markdown(draft: &mut Draft, name: &str) {
    if draft.title.is_empty() {
        let stem = name.rsplit_once('.').map_or(name, |(stem, _)| stem);
        draft.set_title(
            &draft
                .front_value("title")
                .unwrap_or_else(|| stem.to_owned()),
        );
    }
    draft.remove_front(&["title"]);
    for piece in &mut draft.pieces {
        piece.text = crate::typed::as_meant(&piece.text).into();
        match piece.text.split_once(' ') {
            Some(("#", words)) => piece.text = format!("## {words}").into(),
            Some(("####" | "#####" | "######", words)) => {
                piece.text = format!("### {words}").into()
            }
            _ => {}
        }
    }
}

fn make_notebook(draft: &mut Draft, language: &str) {
    draft.remove_front(&PLACE);
    if draft.front_value("format").is_none() {
        draft.set_front("format", &FORMAT.to_string());
    }
    draft.change_fences(|fence| drop(fence.recorded.take_if(|_| fence.kind == language)));
}

/// A copy of one of our lessons. With the text of its translation, the copy has that prose.
#[must_use]
pub fn of_lesson(lesson: &Lesson, source: &str, translation: Option<&str>) -> Draft {
    let mut draft = Draft::parse(source);
    if let Some(translation) = translation {
        draft = translated(&draft, translation);
        keep_anchors(&mut draft, lesson);
    }
    make_notebook(
        &mut draft,
        lesson.cells().next().map_or("", |cell| &cell.language),
    );
    draft
}

/// The `zh.md` that goes with the copy of a lesson in a course with both languages.
#[must_use]
pub fn of_translation(translation: &str) -> Draft {
    let mut draft = Draft::parse(translation);
    make_notebook(&mut draft, "");
    draft
}

/// The translation's prose around the original's behaviour.
fn translated(original: &Draft, translation: &str) -> Draft {
    let mut draft = Draft::parse(translation);
    draft.front = original.front.clone();
    for key in DESCRIPTION {
        if let Some(value) = front_value(translation, key) {
            draft.set_front(key, &value);
        }
    }
    let originals = Vec::from_iter(original.pieces.iter().filter_map(|it| it.fence()));
    draft.change_fences(|fence| {
        let Some(original) = originals.iter().find(|it| it.id == fence.id) else {
            return;
        };
        match &*fence.kind {
            "predict" | "challenge" | "experiment" | "figure" => {
                *fence = with_prose(original, fence)
            }
            _ if fence.is_cell() || fence.kind == "program" => fence.clone_from(original),
            _ => {}
        }
    });
    draft
}

/// A block whose text and fields are those of its translation, as far as that has them.
fn with_prose(original: &FencedText, translation: &FencedText) -> FencedText {
    let head = |field: &str| field.split(':').next().map(str::to_owned);
    let mut translated = translation.fields();
    let mut body = translated.remove(0);
    for field in original.fields().into_iter().skip(1) {
        let at = translated.iter().position(|it| head(it) == head(&field));
        body += &at.map_or(field, |at| translated.remove(at));
    }
    body.extend(translated);
    FencedText {
        body,
        ..original.clone()
    }
}

/// A section's anchor comes from its English heading, so a translated one names it if a link goes there.
fn keep_anchors(draft: &mut Draft, lesson: &Lesson) {
    let anchors = lesson.blocks.iter().filter_map(|block| match block {
        Block::Prose(Prose::Heading { id, .. }) => Some(id),
        _ => None,
    });
    let prose = lesson.blocks.iter().flat_map(Block::prose);
    let targets = Vec::from_iter(prose.flat_map(links));
    let headings = draft
        .pieces
        .iter_mut()
        .filter(|it| it.text.starts_with("##"));
    for (heading, anchor) in headings.zip(anchors) {
        if targets.contains(&&Target::Here(anchor.clone())) && !heading.text.ends_with('}') {
            heading.text = format!("{} {{#{anchor}}}", heading.text).into();
        }
    }
}

/// Reduces the copy of a lesson to one of its experiments.
pub fn keep_only(draft: &mut Draft, experiment: &str) {
    draft
        .pieces
        .retain(|it| it.fence().is_some_and(|fence| fence.id == experiment));
    draft.remove_front(&DESCRIPTION);
    draft.remove_front(&["sources"]);
}
