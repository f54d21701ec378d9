//! The part of `cargo xtask bench --survey` that needs Rust. tests/survey has the rest, and runs this.

mod engines;
mod worlds;

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use lesson::{Block, Book, ChallengeKind};
use serde::Serialize;
use serde_json::{Value, json};

/// Some work, and its CPU seconds at the usual size and at ten times that.
#[derive(Serialize)]
struct Row {
    work: String,
    seconds: [f64; 2],
    remark: String,
}

/// Prints one of `inputs`, `engines` and `worlds` as JSON.
///
/// # Errors
/// If there is no such part.
pub fn print(part: Option<&str>) -> Result<(), String> {
    let found = match part {
        Some("inputs") => json!({ "starters": worlds::starters(), "solutions": solutions() }),
        Some("engines") => json!(engines::rows()),
        Some("worlds") => json!(worlds::rows()),
        _ => return Err("--survey wants inputs, engines or worlds".to_owned()),
    };
    println!("{found}");
    Ok(())
}

/// The sample solution of each challenge in our lessons.
fn solutions() -> Vec<Value> {
    let folder = Path::new(env!("LOCKSTEP_ROOT")).join("lessons");
    let files = folders::files(&folder).expect("the lessons are readable");
    let texts: BTreeMap<String, String> = files
        .iter()
        .filter_map(|file| {
            Some((
                folders::relative(&folder, file),
                fs::read_to_string(file).ok()?,
            ))
        })
        .collect();
    let book = Book::read(&texts).expect("the lessons are valid");
    let mut found = Vec::new();
    for [lesson, _] in &book.lessons {
        for block in &lesson.blocks {
            let Block::Challenge(challenge) = block else {
                continue;
            };
            let (ChallengeKind::Commands { solution, .. }
            | ChallengeKind::Program { solution, .. }) = &challenge.work;
            found.push(json!({
                "lesson": lesson.id,
                "id": challenge.id,
                "exercise": lesson::exercise::name_of(challenge),
                "text": solution,
            }));
        }
    }
    found
}
