//! The picture at every reading position and of every outcome, drawn by the lesson page's own code,
//! and the goals of every sample answer.
//!
//! `golden/outcomes.txt` has the caption of each outcome, after `=` if its picture is the question's. `UPDATE=1` also saves the
//! pictures, which `cargo xtask strip <lesson>.figures` puts on a sheet.

use std::fmt::Write;
use std::fs;
use std::path::Path;
use std::rc::Rc;

use lesson::{Block, Challenge, Lesson, Staging, StartingPoint};
use shell::{SurveyedFigure, static_html};
use stage_kit::Still;
use tests::golden;

use crate::book::{BOOK, FILES};

/// The cells that have run when a prediction is asked or a challenge starts.
fn cells_before(lesson: &Lesson, id: &str) -> Vec<String> {
    let mut cells = Vec::new();
    let last = match lesson.block(id) {
        Some(Block::Challenge(challenge)) => match &challenge.from {
            StartingPoint::Start => return cells,
            StartingPoint::Cell(cell) => cell,
            StartingPoint::Here => id,
        },
        _ => id,
    };
    for block in &lesson.blocks {
        if let Block::Cell(cell) = block {
            cells.push(cell.id.clone());
        }
        if block.id() == Some(last) {
            break;
        }
    }
    cells
}

/// The grader fails each `rejects:` and passes the other answers, as the tests of each world prove. The goals must say
/// the same, and a right answer must be what the work keeps for the grader.
fn check_answers(name: &str, challenge: &Challenge, figure: &SurveyedFigure) {
    for (at, answer) in figure.answers.iter().enumerate() {
        let is_right = at >= challenge.rejects.len();
        let found = (answer.is_reached, answer.is_solved);
        assert_eq!(found, (is_right, is_right), "{name}:\n{}", answer.text);
    }
    let mut right = figure.answers.iter().skip(challenge.rejects.len());
    assert!(
        figure.answers.is_empty() || right.any(|it| it.text == figure.accepted),
        "{name}"
    );
}

/// Whether a picture has little more than labels. A table's rows and a listing's lines count as shapes.
fn is_empty(still: &Still) -> bool {
    let markup = static_html(still.html.clone());
    let shapes = ["<rect", "<circle", "<path", "<tr", "<li", "mono"];
    let count: usize = shapes.iter().map(|it| markup.matches(it).count()).sum();
    count < 4
}

#[test]
fn every_place_and_outcome_has_a_picture_and_every_challenge_judges_as_the_grader_does() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let (mut outcomes, mut unchanged) = (String::new(), 0);
    let (mut swept, mut empty, mut doubles) = (Vec::new(), Vec::new(), Vec::new());
    for [lesson, _] in BOOK.lessons.iter().filter(|[it, _]| !it.laboratory) {
        let renderer = web::prerender::renderer(&lesson.world).expect("the world has a stage");
        let staging = Staging::parse(&FILES[&lesson.file]);
        let mut sheet = String::new();
        let mut add_to_sheet = |name: &str, still: &Still, markup: &str| {
            let caption = still.caption.replace('&', "&amp;").replace('"', "&quot;");
            let kind = r#"lang="en" data-compact="false" data-end="rest""#;
            write!(sheet, r#"<template data-cell="{name}" {kind} data-caption="{caption}">{markup}</template>"#).unwrap();
        };
        let survey = renderer.survey(&Rc::new(lesson.clone()), &staging);
        doubles.extend(
            survey
                .doubles
                .iter()
                .map(|it| format!("{}#{it}", lesson.id)),
        );
        for (place, still) in survey.places {
            if is_empty(&still) {
                empty.push(format!("{} {place}: {}", lesson.id, still.caption));
            }
        }
        for figure in survey.figures {
            let name = format!("{}#{}", lesson.id, figure.block);
            let steps = figure.steps.as_ref().expect(&name);
            let cells = cells_before(lesson, &figure.block);
            // A challenge also shows its draft, and what the judge does with that.
            let own = steps.strip_prefix(&cells[..]);
            let is_own = |own: &[String]| own.iter().all(|step| *step == figure.block);
            assert!(own.is_some_and(is_own), "{name} follows {steps:?}");
            if let Some(Block::Challenge(challenge)) = lesson.block(&figure.block) {
                check_answers(&name, challenge, &figure);
            }
            swept.extend(
                figure
                    .winning_sweeps
                    .iter()
                    .map(|it| format!("{name}: {it}")),
            );
            let start = static_html(figure.start.html.clone());
            add_to_sheet(&figure.block, &figure.start, &start);
            if let Some(outcome) = &figure.outcome {
                let markup = static_html(outcome.html.clone());
                assert!(
                    markup.contains("<svg") || markup.contains("<table"),
                    "{name} is blank"
                );
                unchanged += usize::from(markup == start);
                let sign = if markup == start { "= " } else { "" };
                writeln!(outcomes, "{name}: {sign}{}", outcome.caption).unwrap();
                add_to_sheet(&format!("{}, outcome", figure.block), outcome, &markup);
            }
        }
        if golden::updating() {
            let folder = root.join("../target/films");
            let page = format!(r#"<div data-world="{}">{sheet}</div>"#, lesson.world);
            fs::create_dir_all(&folder).unwrap();
            fs::write(folder.join(format!("{}.figures.html", lesson.id)), page).unwrap();
        }
    }
    assert!(empty.is_empty(), "the stage is empty: {empty:#?}");
    assert!(
        doubles.is_empty(),
        "these look like a game, but do not count: {doubles:#?}"
    );
    let count = outcomes.lines().count();
    writeln!(
        outcomes,
        "\n{unchanged} of {count} outcomes leave the picture unchanged."
    )
    .unwrap();
    golden::assert_matches(&root.join("golden/outcomes.txt"), &outcomes);
    assert!(
        swept.is_empty(),
        "Dragging a slider to its end wins. Add an opposing goal, or `judge=button`: {swept:#?}"
    );
}
