//! Commands that carry the contents of a file, such as an imported CSV: what autosave and share links do with them.
//!
//! A browser gives the whole site about 5 MB of storage, so an entry holds up to 2 MB of files, and less if that is full. Any other
//! file is [shelved](Disk::shelve), and the entry has two lines in place of its command:
//!
//! ```text
//! # shelved 1767139200000123
//! import sales --not-saved
//! ```
//!
//! The second is the short form of [`lesson::World::with_unsaved_file`], which drops the tables that the file had replaced. It
//! runs only if the browser has refused or lost the file, so that the rest of the work is kept. An export that lacks a file says so.

use std::rc::Rc;

use lesson::{LINK_MAX, Link, SavedWork};

use crate::language::CommandLanguage;
use crate::work::Disk;
use crate::work::versions::Versions;

/// The most bytes of files in one page's saved work. More would crowd out other lessons' work, and slow down every save.
const STORED_MAX: usize = 2_000_000;

/// Precedes the ID of a shelved file. `web/js/offline/export.js` knows it too.
const SHELVED: &str = "# shelved ";

/// What an entry holds in place of a line that carries a file, given its short form.
pub(super) fn shelve(line: &str, short: String, disk: &dyn Disk) -> String {
    match disk.shelve(line) {
        Some(id) => format!("{SHELVED}{id}\n{short}"),
        None => short,
    }
}

/// Shelves the imports that an entry has no space for, where their world's code is not at hand.
pub(super) fn shelve_imports(work: &mut SavedWork, disk: &dyn Disk) {
    fn without_file(line: &str) -> Option<String> {
        let (name, _) = line.strip_prefix("import ")?.split_once(" \"")?;
        Some(format!("import {name}{}", SavedWork::NOT_SAVED))
    }
    let shelved = |line: &str| {
        let shelved = shelve(line, without_file(line)?, disk);
        // A file that stays in the work makes the storage refuse all of it, which loses nothing.
        Some(if shelved.starts_with(SHELVED) {
            shelved
        } else {
            line.to_owned()
        })
    };
    let mut steps = work.branches.iter().flat_map(|branch| &branch.steps);
    if steps.any(|step| step.script.contains("import ")) {
        FileBudget::new(without_file).trim(work, &shelved);
    }
}

/// Puts back the shelved files that the browser has.
pub(super) fn unshelve(work: &mut Rc<SavedWork>, disk: &dyn Disk) {
    let mut steps = work.branches.iter().flat_map(|branch| &branch.steps);
    if !steps.any(|step| step.script.contains(SHELVED)) {
        return;
    }
    let branches = Rc::make_mut(work).branches.iter_mut();
    for step in branches.flat_map(|branch| &mut branch.steps) {
        let (mut script, mut lines) = (String::new(), step.script.split_terminator('\n'));
        while let Some(line) = lines.next() {
            let file = line.strip_prefix(SHELVED).and_then(|id| disk.shelved(id));
            if file.is_some() {
                lines.next();
            }
            script.extend([file.as_deref().unwrap_or(line), "\n"]);
        }
        step.script = script;
    }
}

/// The IDs of the shelved files in an entry's text.
pub fn ids_in(entry: &str) -> impl Iterator<Item = &str> {
    let rests = entry.split(SHELVED).skip(1);
    rests.filter_map(|rest| rest.split(|next: char| !next.is_ascii_digit()).next())
}

/// Saves work with as many of its files as fit.
#[derive(Clone)]
pub struct FileBudget {
    /// See [`lesson::World::without_file`].
    without_file: fn(&str) -> Option<String>,
    /// It shrinks when the storage is full, so that a file that did not fit is not tried again.
    bytes: usize,
    /// The number of files that the last save left out.
    omitted: usize,
    /// The number of those that the learner has been told about.
    reported: usize,
}

impl FileBudget {
    /// A budget for a world's files. See `World::without_file`.
    pub fn new(without_file: fn(&str) -> Option<String>) -> FileBudget {
        FileBudget {
            without_file,
            bytes: STORED_MAX,
            omitted: 0,
            reported: 0,
        }
    }

    /// Returns what `write` has stored; `None` if it refuses the work even without its files.
    /// `unsaved` gives the line that replaces one.
    pub fn store(
        &mut self,
        mut saved_work: SavedWork,
        unsaved: &dyn Fn(&str) -> Option<String>,
        write: &mut dyn FnMut(&SavedWork) -> bool,
    ) -> Option<SavedWork> {
        self.omitted = 0;
        let budget = self.bytes;
        loop {
            let before_last = self.trim(&mut saved_work, unsaved);
            if write(&saved_work) {
                self.reported = self.reported.min(self.omitted);
                return Some(saved_work);
            }
            match before_last {
                Some(bytes) => self.bytes = bytes,
                None => {
                    // The files were not the problem, so they get another chance once the storage has space.
                    self.bytes = budget;
                    return None;
                }
            }
        }
    }

    /// The versions with `unsaved` in place of their files. With `keeps_latest`, the latest page keeps those that fit.
    pub fn trimmed(
        &self,
        versions: &Versions,
        keeps_latest: bool,
        unsaved: &dyn Fn(&str) -> Option<String>,
    ) -> Versions {
        let mut versions = versions.clone();
        let mut budget = FileBudget::new(self.without_file);
        budget.bytes *= usize::from(keeps_latest);
        for page in versions.pages.iter_mut().rev() {
            budget.trim(Rc::make_mut(&mut page.work), unsaved);
            budget.bytes = 0;
        }
        versions
    }

    /// Whether the last save left out a file.
    pub fn has_omitted(&self) -> bool {
        self.omitted > 0
    }

    /// Whether a file has been left out since this was last asked.
    pub fn take_news(&mut self) -> bool {
        std::mem::replace(&mut self.reported, self.omitted) < self.omitted
    }

    /// Leaves out the files beyond the budget. If any remain, returns the size of those before the last one.
    fn trim(
        &mut self,
        saved_work: &mut SavedWork,
        unsaved: &dyn Fn(&str) -> Option<String>,
    ) -> Option<usize> {
        let (mut used, mut before_last) = (0, None);
        let branches = saved_work.branches.iter_mut();
        for step in branches.flat_map(|branch| &mut branch.steps) {
            let mut script = String::new();
            for line in step.script.split_terminator('\n') {
                match (self.without_file)(line) {
                    Some(short) if used + line.len() > self.bytes => {
                        // A file that was refused made no table, so nothing is missing.
                        let unsaved = unsaved(line);
                        let is_lost = unsaved.as_ref().is_some_and(|it| !it.starts_with(SHELVED));
                        self.omitted += usize::from(is_lost);
                        script.push_str(&unsaved.unwrap_or(short));
                    }
                    Some(_) => {
                        before_last = Some(used);
                        used += line.len();
                        script.push_str(line);
                    }
                    None => script.push_str(line),
                }
                script.push('\n');
            }
            step.script = script;
        }
        before_last
    }
}

/// Whether a run carries a file that no link could hold. Asking first saves encoding megabytes.
pub fn overflows_link(link: &Link, language: CommandLanguage) -> bool {
    let mut commands = link.actions.iter().map(|action| &action.command);
    commands.any(|line| line.len() > LINK_MAX && (language.without_file)(line).is_some())
}

#[cfg(test)]
mod tests {
    use lesson::{SavedBranch, SavedStep};

    use super::*;

    #[test]
    fn files_are_kept_in_order_while_they_fit_and_other_commands_always() {
        let step = SavedStep {
            name: String::new(),
            continues: false,
            script: "a\nfile 123\nfile 1234567890\nb\nfile 1\n".into(),
        };
        let mut saved_work = SavedWork {
            branches: vec![SavedBranch {
                name: "main".into(),
                from: None,
                steps: vec![step],
            }],
            ..SavedWork::default()
        };
        let without_file = |line: &str| line.starts_with("file ").then(|| "file".to_owned());
        let mut budget = FileBudget::new(without_file);
        budget.bytes = 16;
        let unsaved = |_: &str| Some("gone".to_owned());
        assert_eq!(budget.trim(&mut saved_work, &unsaved), Some(8));
        let script = &saved_work.branches[0].steps[0].script;
        assert_eq!(script, "a\nfile 123\ngone\nb\nfile 1\n");
        assert_eq!([budget.take_news(), budget.take_news()], [true, false]);
    }
}
