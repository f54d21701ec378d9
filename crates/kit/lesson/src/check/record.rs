//! Records the output of cells and programs in a lesson's source.

use super::Judge;
use crate::attempt::{apply_and_print, join_outputs};
use crate::diagnostic::{Diagnostic, Diagnostics};
use crate::erased::{WorldType, world_type};
use crate::format::FenceDelimiter;
use crate::hint::Output;
use crate::{AnyPlayer, Block, Lesson, World};

/// Returns the source of `en.md` with the current output of every cell and verdict of every program.
///
/// Nothing else changes: an up-to-date lesson is returned unchanged.
///
/// # Errors
/// A cell does not parse, or the judge rejects a program. Nothing is recorded in that case.
pub fn record<W: World>(
    source: &str,
    lesson: &Lesson,
    judge: Judge,
) -> Result<String, Vec<Diagnostic>> {
    record_any(world_type::<W>(), source, lesson, judge)
}

fn record_any(
    world_type: &dyn WorldType,
    source: &str,
    lesson: &Lesson,
    judge: Judge,
) -> Result<String, Vec<Diagnostic>> {
    let mut diagnostics = Diagnostics::in_file(&lesson.file);
    let mut world = world_type.new_world(lesson.seed);
    let mut edits = Vec::new();
    for block in &lesson.blocks {
        match block {
            Block::Cell(cell) => match world_type.parse_script(&cell.input) {
                Ok(commands) => {
                    let printed = apply_and_print(&mut *world, commands).text();
                    edits.push((cell.line, cell.input.lines().count(), printed));
                }
                Err(error) => diagnostics.add(cell.line + error.line, error.error.message.en()),
            },
            Block::Program(program) => match judge(&program.text) {
                Ok(verdict) => edits.push((
                    program.line,
                    program.text.lines().count(),
                    join_outputs(&verdict),
                )),
                Err(error) => diagnostics.add(program.line + error.line, error.message),
            },
            _ => {}
        }
    }
    write_outputs(source, edits, diagnostics)
}

impl Lesson {
    /// Gives each cell the output that it has in the lesson's own run.
    pub fn take_outputs(&mut self, script: &AnyPlayer) {
        let branch = script.branch();
        for block in &mut self.blocks {
            if let Block::Cell(cell) = block
                && let Some(step) = branch.step_named(&cell.id)
            {
                let mut output = Output::default();
                branch
                    .log()
                    .range(branch.step_range(step))
                    .for_each(|it| output.add(it));
                cell.output = Some(output.text());
            }
        }
    }
}

/// Returns the source of `en.md` with a table below the `---` of each experiment.
///
/// # Errors
/// A table would close its block.
pub fn record_tables(
    source: &str,
    lesson: &Lesson,
    tables: Vec<String>,
) -> Result<String, Vec<Diagnostic>> {
    let edits = lesson.experiments().zip(tables).map(|(it, table)| {
        let inputs = it.fields_line - it.line - 1 + it.fields.lines().count();
        (it.line, inputs, table)
    });
    write_outputs(source, edits.collect(), Diagnostics::in_file(&lesson.file))
}

/// Each edit is the line of a fence, the number of lines that stay below it, and the output.
fn write_outputs(
    source: &str,
    edits: Vec<(usize, usize, String)>,
    mut diagnostics: Diagnostics,
) -> Result<String, Vec<Diagnostic>> {
    let mut lines: Vec<String> = source.split_inclusive('\n').map(str::to_owned).collect();
    // Edit in reverse order, so that earlier line numbers stay valid.
    for (line, inputs, printed) in edits.into_iter().rev() {
        let opening = &lines[line - 1];
        let (fence, _) = FenceDelimiter::opens(opening).expect("a block begins with its mark");
        let line_end = if opening.ends_with("\r\n") {
            "\r\n"
        } else {
            "\n"
        };
        let start = line + inputs;
        let end = (start..lines.len())
            .find(|i| fence.closes(&lines[*i]))
            .unwrap_or(lines.len());
        if printed.lines().any(|printed| fence.closes(printed)) {
            diagnostics.add(
                line,
                format!(
                    "the output has a line `{fence}` of its own: give the block a longer fence"
                ),
            );
            continue;
        }
        let printed = std::iter::once("---").chain(printed.lines());
        lines.splice(start..end, printed.map(|line| format!("{line}{line_end}")));
    }
    if diagnostics.is_empty() {
        Ok(lines.concat())
    } else {
        Err(diagnostics.into_vec())
    }
}
