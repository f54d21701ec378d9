//! Splits a laboratory's guide into sections, shown one at a time. Each level 2 heading starts a section.

use std::ops::Range;

use lesson::{Block, Inline, Lesson, Prose, Target};

/// The tab that a section is in.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tab {
    /// The sections before the first challenge.
    Tour,
    /// The sections with a challenge.
    Exercises,
    /// The remaining sections.
    Production,
}

/// A step of the tour, an exercise, or the closing notes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Section {
    /// The tab of the guide that it is listed under.
    pub tab: Tab,
    /// Its blocks, by their index in the lesson.
    pub blocks: Range<usize>,
}

/// The target and the label of a paragraph that is only a link to a block: a guide shows it as a button.
#[must_use]
pub fn button_of(block: &Block) -> Option<(&str, &[Inline])> {
    let Block::Prose(Prose::Paragraph(runs)) = block else {
        return None;
    };
    match runs.as_slice() {
        [
            Inline::Link {
                to: Target::Here(id),
                text,
            },
        ] => Some((id, text)),
        _ => None,
    }
}

/// The sections of a guide; none for a lesson.
pub(super) fn sections(lesson: &Lesson) -> Vec<Section> {
    let mut sections: Vec<Section> = Vec::new();
    for (at, block) in lesson
        .blocks
        .iter()
        .enumerate()
        .filter(|_| lesson.laboratory)
    {
        let is_heading = matches!(block, Block::Prose(Prose::Heading { level: 2, .. }));
        match sections.last_mut() {
            Some(section) if !is_heading => {
                section.blocks.end = at + 1;
                if let Block::Challenge(_) = block {
                    section.tab = Tab::Exercises;
                }
            }
            last => {
                let is_tour = last.is_none_or(|last| last.tab == Tab::Tour);
                let tab = if is_tour { Tab::Tour } else { Tab::Production };
                let blocks = at..at + 1;
                sections.push(Section { tab, blocks });
            }
        }
    }
    sections
}
