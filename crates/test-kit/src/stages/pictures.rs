//! Renders and describes every step of every lesson without a browser, and compares the result with golden files.
//!
//! Each lesson has a folder of golden files. `<lang>.txt` holds the description at every position. `stage.diff` holds
//! the English stage at the end of each step: the first in full, one element per line, and each later one as a diff.
//! Running the tests with `UPDATE=1` rewrites them, and saves the full pictures under `target/`. Review the changes
//! before you commit them.

use std::collections::BTreeMap;
use std::fmt::Write;
use std::fs;
use std::path::Path;

use lesson::{Answer, Block, Lang, Lesson, Player, World};
use similar::TextDiff;
use stage_kit::{Scene, Stage};
use yew::prelude::*;

use crate::golden::{assert_matches, updating};
use crate::lessons;

/// The lessons with golden files. A retired lesson keeps its folder only if it draws something that no other does.
fn recorded_lessons<R: Stage>(golden: &Path) -> Vec<Lesson> {
    let mut lessons = lessons(R::World::NAME);
    lessons.retain(|lesson| lesson.became.is_empty() || golden.join(&lesson.id).is_dir());
    lessons
}

pub fn assert_golden_descriptions<R: Stage>(golden: &Path) {
    for lesson in &recorded_lessons::<R>(golden) {
        for (lang, text) in Lang::ALL.into_iter().zip(descriptions::<R>(lesson)) {
            let file = format!("{}.txt", lang.tag());
            assert_matches(&golden.join(&lesson.id).join(file), &text);
        }
    }
}

pub fn assert_golden_pictures<R: Stage>(golden: &Path) {
    for lesson in &recorded_lessons::<R>(golden) {
        let pictures = pictures::<R>(lesson);
        if updating() {
            save_pictures(&lesson.id, &pictures);
        }
        assert_matches(
            &golden.join(&lesson.id).join("stage.diff"),
            &changes(&pictures),
        );
    }
}

/// At any position and in either language, a stage must have no style attribute (the content security policy forbids
/// it), no invalid number, and no picture without an accessible name.
pub fn every_picture_obeys_the_security_policy_and_has_a_name<R: Stage>() {
    for lesson in &lessons(R::World::NAME) {
        let mut player: Player<R::World> =
            lesson.player().expect("the lesson's test reads its cells");
        loop {
            for lang in Lang::ALL {
                let at = format!("{}, {lang:?}, position {}", lesson.id, player.position());
                assert_can_be_shown(&draw::<R>(&player, lang), &at);
            }
            if !player.next() {
                break;
            }
        }
        for lang in Lang::ALL {
            let clock = R::timeline(player.branch(), lang).clock;
            let is_covered = clock.is_none_or(|clock| clock.at.len() > player.len());
            assert!(
                is_covered,
                "{}: the clock stops before the run does",
                lesson.id
            );
        }
    }
}

pub(super) fn assert_can_be_shown(html: &str, at: &str) {
    for wrong in ["style=", "NaN", "inf\"", "Infinity"] {
        assert!(!html.contains(wrong), "{at}: `{wrong}` in {html}");
    }
    for svg in html.split("<svg").skip(1) {
        let tag = &svg[..svg.find('>').expect("a tag ends")];
        assert!(
            tag.contains("aria-label") || tag.contains("aria-hidden"),
            "{at}: a picture without a name: <svg{tag}>"
        );
    }
}

/// A prediction's `point` answer and its `look:` must be selectable on the stage as it is after the preceding cell.
pub fn what_a_prediction_points_at_is_on_the_stage<R: Stage>() {
    let missing: Vec<String> = lessons(R::World::NAME)
        .iter()
        .filter(|lesson| lesson.blocks.iter().any(points_at_stage))
        .flat_map(|lesson| missing_selectables::<R>(lesson))
        .collect();
    assert!(missing.is_empty(), "{}", missing.join("\n"));
}

fn points_at_stage(block: &Block) -> bool {
    matches!(block, Block::Predict(it) if it.look.is_some() || matches!(it.answer, Answer::Point { .. }))
}

fn missing_selectables<R: Stage>(lesson: &Lesson) -> Vec<String> {
    let mut player: Player<R::World> = lesson.player().expect("the lesson's test reads its cells");
    let ends: BTreeMap<String, usize> = {
        let branch = player.branch();
        let step = |i: usize| (branch.steps()[i].name.clone(), branch.step_range(i).end);
        (0..branch.steps().len()).map(step).collect()
    };
    let mut here = 0;
    let mut missing = Vec::new();
    for block in &lesson.blocks {
        match block {
            Block::Cell(cell) => here = ends[&cell.id],
            Block::Predict(predict) => {
                let answer = match &predict.answer {
                    Answer::Point { thing } => Some(thing),
                    _ => None,
                };
                player.seek(predict.at.as_ref().map_or(here, |at| ends[at]));
                for (thing, lang) in answer
                    .iter()
                    .copied()
                    .chain(&predict.look)
                    .flat_map(|thing| Lang::ALL.map(|lang| (thing, lang)))
                {
                    let points = R::selectables(player.world(), lang);
                    if !points.iter().any(|point| point.id == *thing) {
                        let ids: Vec<&str> = points.iter().map(|point| &*point.id).collect();
                        missing.push(format!(
                            "{}: `{thing}` of #{} is none of {ids:?}",
                            lesson.id, predict.id
                        ));
                    }
                }
            }
            _ => {}
        }
    }
    missing
}

/// The description at every position, one paragraph each, in each language.
fn descriptions<R: Stage>(lesson: &Lesson) -> [String; 2] {
    let mut player: Player<R::World> = lesson.player().expect("the lesson's test reads its cells");
    let mut texts = [String::new(), String::new()];
    loop {
        for (lang, text) in Lang::ALL.into_iter().zip(&mut texts) {
            *text += &paragraph::<R>(lesson, &player, lang);
        }
        if !player.next() {
            return texts;
        }
    }
}

fn paragraph<R: Stage>(lesson: &Lesson, player: &Player<R::World>, lang: Lang) -> String {
    let line = player
        .last()
        .map_or_else(|| "(start)".to_string(), |entry| entry.command.to_string());
    let description = R::description(player.world(), player.events(), lang);
    let sentence = description.sentence();
    assert!(
        !sentence.is_empty(),
        "{}: no description after `{line}`",
        lesson.id
    );
    let mut out = format!("{} {line}\n{sentence}\n", player.position());
    for row in std::iter::once(&description.table.headers)
        .chain(&description.table.rows)
        .filter(|row| !row.is_empty())
    {
        writeln!(out, "  {}", row.join(" | ")).expect("a string takes all");
    }
    out + "\n"
}

/// The stage at the end of every step.
fn pictures<R: Stage>(lesson: &Lesson) -> Vec<(String, String)> {
    let mut player: Player<R::World> = lesson.player().expect("the lesson's test reads its cells");
    let steps: Vec<(String, usize)> = {
        let branch = player.branch();
        (0..branch.steps().len())
            .map(|i| (branch.steps()[i].name.clone(), branch.step_range(i).end))
            .collect()
    };
    let at_end = |(name, end): (String, usize)| {
        player.seek(end);
        // One element per line, so that diffs are readable.
        (
            name,
            draw::<R>(&player, Lang::En).replace("><", ">\n<") + "\n",
        )
    };
    steps.into_iter().map(at_end).collect()
}

/// The pictures as one text: the first in full, then a diff for each step.
fn changes(pictures: &[(String, String)]) -> String {
    let mut out = String::new();
    let mut before = "";
    for (step, html) in pictures {
        writeln!(out, "#{step}").expect("a string takes all");
        let diff = TextDiff::from_lines(before, html);
        out += &diff.unified_diff().context_radius(0).to_string();
        before = html;
    }
    out
}

/// Saves the full pictures for inspection.
fn save_pictures(lesson: &str, pictures: &[(String, String)]) {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR"))
        .join("../../target/stages")
        .join(lesson);
    fs::create_dir_all(&folder).expect("pictures have a place");
    for (step, html) in pictures {
        fs::write(folder.join(format!("{step}.html")), html).expect("a picture can be written");
    }
}

#[derive(PartialEq, Properties)]
struct StageProps {
    drawing: Html,
}

#[component]
fn RenderedStage(props: &StageProps) -> Html {
    props.drawing.clone()
}

fn draw<R: Stage>(player: &Player<R::World>, lang: Lang) -> String {
    rendered(R::draw(&scene(player, lang)))
}

pub(super) fn scene<W: World>(player: &Player<W>, lang: Lang) -> Scene<'_, W> {
    Scene {
        world: player.world(),
        last: player.events(),
        lang,
        pointed: None,
        on_point: Callback::noop(),
        on_act: Some(Callback::noop()),
        id: "a",
    }
}

pub(super) fn rendered(drawing: Html) -> String {
    let renderer = yew::LocalServerRenderer::<RenderedStage>::with_props(StageProps { drawing })
        .hydratable(false);
    pollster::block_on(renderer.render())
}
