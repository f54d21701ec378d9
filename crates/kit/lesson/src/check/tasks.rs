//! The checks that a notebook gets while you write it.

use super::warnings::misspelt_fields;
use super::{Checker, no_judge};
use crate::diagnostic::{Diagnostic, Diagnostics};
use crate::erased::WorldType;
use crate::{Block, ChallengeKind, Lesson};

/// Checks the predictions, the figures, and the challenges that take commands. It compares no recorded output, and needs no judge.
/// `source` is the lesson's text, and `nearest` gives the metrics to suggest for an unknown one.
#[must_use]
pub fn check_tasks(
    world_type: &'static dyn WorldType,
    lesson: &Lesson,
    source: &str,
    nearest: &dyn Fn(&str) -> Vec<String>,
) -> Vec<Diagnostic> {
    let mut world = world_type.new_world(lesson.seed);
    let mut checker = Checker {
        world_type,
        lesson,
        judge: &no_judge,
        nearest_metrics: nearest,
        worlds: vec![world.clone()],
        starts: Vec::new(),
        diagnostics: Diagnostics::in_file(&lesson.file),
        needs_recording: false,
    };
    for cell in lesson.cells() {
        for command in world_type.parse_script(&cell.input).unwrap_or_default() {
            world.apply(command);
        }
        checker.worlds.push(world.clone());
    }
    let lines = Vec::from_iter(source.lines());
    let mut cells = 0;
    for block in &lesson.blocks {
        match block {
            Block::Cell(_) => cells += 1,
            Block::Predict(predict) => {
                misspelt_fields(&lines, predict.line, &mut checker.diagnostics);
                checker.predict(predict, cells);
            }
            Block::Challenge(challenge)
                if matches!(challenge.work, ChallengeKind::Commands { .. }) =>
            {
                misspelt_fields(&lines, challenge.line, &mut checker.diagnostics);
                checker.challenge(challenge);
            }
            Block::Figure(figure) => checker.figure(figure),
            _ => {}
        }
    }
    checker.check_given();
    checker.diagnostics.into_vec()
}
