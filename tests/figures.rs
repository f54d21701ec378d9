//! The figure of every prediction and challenge, drawn by the lesson page's own code.
//!
//! `golden/outcomes.txt` has the caption of each outcome, after `=` if its picture is the question's. `UPDATE=1` also saves the
//! pictures, which `cargo xtask strip <lesson>.figures` puts on a sheet.

use std::fmt::Write;
use std::fs;
use std::path::Path;
use std::rc::Rc;

use lesson::{Block, Lesson, Staging, StartingPoint};
use shell::internal::static_html;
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

#[test]
fn every_challenge_shows_its_starting_state_and_every_outcome_is_drawn() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let (mut outcomes, mut unchanged) = (String::new(), 0);
    for [lesson, _] in BOOK.lessons.iter().filter(|[it, _]| !it.laboratory) {
        let renderer = web::prerender::renderer(&lesson.world).expect("the world has a stage");
        let staging = Staging::parse(&FILES[&lesson.file]);
        let mut sheet = String::new();
        let mut add_to_sheet = |name: &str, still: &Still, markup: &str| {
            let caption = still.caption.replace('&', "&amp;").replace('"', "&quot;");
            let kind = r#"lang="en" data-compact="false" data-end="rest""#;
            write!(sheet, r#"<template data-cell="{name}" {kind} data-caption="{caption}">{markup}</template>"#).unwrap();
        };
        for figure in renderer.figures(&Rc::new(lesson.clone()), &staging) {
            let name = format!("{}#{}", lesson.id, figure.block);
            let steps = figure.steps.as_ref().expect(&name);
            let cells = cells_before(lesson, &figure.block);
            // A challenge that starts from an empty world shows its draft.
            let is_draft = cells.is_empty() && *steps == [figure.block.clone()];
            assert!(*steps == cells || is_draft, "{name} follows {steps:?}");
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
    let count = outcomes.lines().count();
    writeln!(
        outcomes,
        "\n{unchanged} of {count} outcomes leave the picture unchanged."
    )
    .unwrap();
    golden::assert_matches(&root.join("golden/outcomes.txt"), &outcomes);
}
