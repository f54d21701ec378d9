//! Tells a learner how an update of the lesson affects their place and their own cells.
//!
//! The saved run keeps its results. But a cell that runs again follows the current lesson's
//! commands, so the page names those that have changed.

use lesson::{SavedCell, SavedWork, Sentence, say};

use super::super::Session;
use super::{Line, lines};
use crate::session::shortened;

/// The most commands that a sentence lists.
const LISTED: usize = 3;

impl Session {
    /// Explains what has changed for `work`, which has just been migrated and opened.
    pub(crate) fn explain_update(&mut self, work: &SavedWork) {
        let mut notes = Vec::new();
        if work.branches.is_empty() && self.saved_position(work).is_none() {
            notes.push(Sentence::new(
                "The lesson has changed, and the page cannot tell exactly where you stopped. It has opened after the furthest cell that you ran.",
                "课程有改动，无法确定你上次停下的确切位置，所以从你运行到的最远的单元格之后继续。",
            ));
        }
        notes.extend(self.about_cells(work));
        self.page_state.notices.update_notes = notes;
    }

    fn about_cells(&self, work: &SavedWork) -> Vec<Sentence> {
        // Programs and calls are saved as cells too.
        let is_cell = |cell: &&SavedCell| self.page_state.work.attempts.get(&cell.id).is_none();
        let mut cells = work.cells.iter().filter(is_cell).peekable();
        if cells.peek().is_none() {
            return Vec::new();
        }
        let (world_type, script) = (self.world_type(), self.saved_script());
        let was = work.branches.first().map(|main| lines(world_type, main));
        let is = lines(world_type, &script);
        let mut notes =
            Vec::from_iter(cells.filter_map(|cell| about_cell(cell, was.as_deref(), &is)));
        notes.dedup();
        notes
    }
}

/// `was` is the script that the cell was saved with, if the work has it, and `is` the current one.
fn about_cell(cell: &SavedCell, was: Option<&[Line]>, is: &[Line]) -> Option<Sentence> {
    let id = cell.added_after.as_ref().unwrap_or(&cell.id);
    if id.is_empty() {
        return None;
    }
    // The commands before the learner's text, and those that it replaces.
    let extent = |script: &[Line]| {
        let start = script.iter().position(|line| line.step == id)?;
        let end = script.iter().rposition(|line| line.step == id)? + 1;
        Some(cell.added_after.as_ref().map_or(start, |_| end)..end)
    };
    let Some(now) = extent(is) else {
        return Some(say!(
            "The lesson no longer has the cell `{id}`. What you typed there now follows the last cell.",
            "课程里已经没有单元格 `{id}` 了。你在那里输入的内容现在排在最后一个单元格之后。"
        ));
    };
    let Some((was, then)) = was.and_then(|was| Some((was, extent(was)?))) else {
        return Some(say!(
            "You wrote your text at the cell `{id}` for an earlier version of the lesson. Check that it still fits the cells around it.",
            "你在单元格 `{id}` 处输入的内容是针对旧版课程写的。请确认它和前后的单元格仍然对得上。"
        ));
    };
    let (before, after) = (&was[..then.start], &is[..now.start]);
    let mut parts = Vec::new();
    if let Some(added) = missing(after, before) {
        parts.push(say!(
            "Before your text at the cell `{id}`, the lesson now also runs {added}.",
            "在单元格 `{id}` 处你写的内容之前，课程现在还会运行 {added}。"
        ));
    }
    if let Some(removed) = missing(before, after) {
        parts.push(say!(
            "Before your text at the cell `{id}`, the lesson no longer runs {removed}.",
            "在单元格 `{id}` 处你写的内容之前，课程不再运行 {removed}。"
        ));
    }
    if let Some(added) = missing(&is[now.clone()], &was[then.clone()]) {
        parts.push(say!(
            "The lesson’s own cell `{id}` has gained {added}.",
            "课程原文的单元格 `{id}` 增加了 {added}。"
        ));
    }
    if let Some(removed) = missing(&was[then], &is[now]) {
        parts.push(say!(
            "The lesson’s own cell `{id}` no longer has {removed}.",
            "课程原文的单元格 `{id}` 去掉了 {removed}。"
        ));
    }
    parts.first()?;
    parts.push(Sentence::new(
        "If you run your text again, the results may differ from what the lesson describes.",
        "再次运行你的内容时，结果可能与课文的描述不同。",
    ));
    let english: Vec<&str> = parts.iter().map(Sentence::en).collect();
    let chinese: String = parts.iter().map(Sentence::zh).collect();
    Some(Sentence::new(english.join(" "), chinese))
}

/// Lists the commands of `script` that `other` does not have in the same order.
fn missing(script: &[Line], mut other: &[Line]) -> Option<String> {
    let mut listed = Vec::new();
    for line in script {
        match other.iter().position(|it| it.command == line.command) {
            Some(at) => other = &other[at + 1..],
            None if listed.len() == LISTED => return Some(listed.join(", ") + " …"),
            None => listed.push(format!("`{}`", shortened(line.text.replace('`', "")))),
        }
    }
    (!listed.is_empty()).then(|| listed.join(", "))
}
