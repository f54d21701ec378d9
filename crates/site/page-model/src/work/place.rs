//! Where a learner stopped in a lesson's own run, in a form that survives an edit of the lesson.
//!
//! Work without forks stores no commands, and its `position` only counts them. [`SavedWork`] cannot
//! gain a field, so the cell is one more item of `reached`, which every stored form carries:
//!
//! ```text
//!   at:17:turn:2:3      position 17 is after 2 of the 3 commands of the cell `turn`
//! ```
//!
//! The item repeats the position, because a merge or an earlier release keeps it when the run moves.
//!
//! Releases up to 64cab4c6 stored only the count. `counts.txt` has the length of each cell in the
//! lessons of those releases, and never changes. A page gets only its own lesson's lines.

use lesson::SavedWork;

use crate::setup::Host;

const PREFIX: &str = "at:";

/// A position within a cell.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Place {
    /// The cell's ID.
    pub cell: String,
    /// How many of its commands have run.
    pub done: usize,
    /// How many it has.
    pub of: usize,
}

impl Place {
    /// The place that work without forks was saved at, if that is known.
    pub fn of(work: &SavedWork, host: &Host) -> Option<Place> {
        let prefix = format!("{PREFIX}{}:", work.position);
        let mut items = work.reached.iter();
        let Some(item) = items.find_map(|item| item.strip_prefix(&prefix)) else {
            return Place::of_count(work, &(host.former_counts)(&work.lesson));
        };
        let mut fields = item.split(':');
        Some(Place {
            cell: fields.next()?.to_owned(),
            done: fields.next()?.parse().ok()?,
            of: fields.next()?.parse().ok()?,
        })
    }

    fn of_count(work: &SavedWork, counts: &str) -> Option<Place> {
        let cells = counts.lines().find_map(|line| {
            let (versions, cells) = line.split_once(' ')?;
            let mut versions = versions.split(',');
            versions.any(|it| it == work.version).then_some(cells)
        })?;
        let mut done = work.position;
        for cell in cells.split(' ') {
            let (cell, of) = cell.split_once(':')?;
            let (cell, of) = (cell.to_owned(), of.parse().ok()?);
            if done <= of {
                return Some(Place { cell, done, of });
            }
            done -= of;
        }
        None
    }

    /// Its item of `reached`.
    pub fn to_item(&self, position: usize) -> String {
        format!("{PREFIX}{position}:{}:{}:{}", self.cell, self.done, self.of)
    }
}

/// The IDs of the blocks that the learner has completed.
pub fn reached_blocks(work: &SavedWork) -> impl Iterator<Item = &String> {
    let is_block = |id: &&String| !id.starts_with(PREFIX) && !super::figures::is_item(id);
    work.reached.iter().filter(is_block)
}

/// A lesson's former cells, as lines of `version,version cell:length cell:length`.
pub fn former_counts(lesson: &str) -> String {
    let lines = include_str!("counts.txt").lines();
    let own = lines.filter_map(|line| line.strip_prefix(lesson)?.strip_prefix(' '));
    own.collect::<Vec<_>>().join("\n")
}
