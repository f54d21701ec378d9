//! Copies work and notes from a retired lesson to a successor, when the successor's page opens.
//!
//! Each thing is copied once, and never replaces what the successor has. `followed.<lesson>` lists
//! what was copied, so that it stays gone after **Start over** or **Delete**.

use std::rc::Rc;

use lesson::{Journal, Lesson, Note, SavedAttempt, SavedCell, SavedWork};

use super::Succession;
use crate::components::show_notice;
use crate::site::journal::notes;
use crate::site::progress::{self, Progress};
use crate::site::work::versions::{Reason, Version, Versions};
use crate::site::work::{self, Browser, Disk, Stored, slot_key};

/// Whether this page's lesson has a predecessor, and the learner has worked on any retired lesson.
#[cfg(target_arch = "wasm32")]
pub(crate) fn may_follow(curriculum: &lesson::Summary) -> bool {
    let has_work = |retired: &lesson::RetiredLesson| {
        let has = |slot| crate::storage::has(&slot_key(slot, &retired.id));
        has("work") || has("notes") || has("answers")
    };
    let block = gloo::utils::document().get_element_by_id(super::DATA_BLOCK);
    block.is_some() && curriculum.retired.iter().any(has_work)
}

/// Copies what this page's lesson inherits.
pub(crate) fn follow(lesson: &Lesson) {
    for succession in Succession::of_this_page() {
        succession.follow_answers();
        succession.follow(&Browser, lesson);
        for cell in succession.take_changed_cells(&Browser, lesson) {
            show_notice(|lang| {
                lang.say(
                    format!("You edited the cell “{cell}” before this lesson was split off, and its commands have changed since. Your text is under that cell’s “Earlier versions”, and your run is on the former lesson’s page."),
                    format!("这一课拆分出来之前，你编辑过单元格“{cell}”，后来它的命令变了。你的内容在该单元格的“历史版本”里，当时的运行仍在原课程的页面上。"),
                )
            });
        }
    }
}

/// A file's work and journal of one lesson.
type InFile<'a> = (Option<&'a SavedWork>, Option<&'a Journal>);

/// What this page's lesson inherits from a file, if anything.
pub(crate) fn inherited<'a>(
    lesson: &Lesson,
    in_file: &dyn Fn(&str) -> InFile<'a>,
) -> Option<(SavedWork, Journal)> {
    let mut work = no_work(lesson);
    let mut journal = Journal::default();
    for succession in Succession::of_this_page() {
        let (old_work, old_journal) = in_file(&succession.from);
        if let Some(old) = old_work {
            let mut followed = Followed {
                from: &succession.from,
                lines: String::new(),
            };
            succession.copy_blocks(old, &mut work, &mut followed);
        }
        let mut old = old_journal.cloned().unwrap_or_default();
        old.notes.retain(|note| succession.has_note(note, lesson));
        journal.notes.extend(old.notes);
        journal
            .answers
            .extend(succession.inherited_answers(old.answers));
    }
    (work.has_work() || !journal.is_empty()).then_some((work, journal))
}

/// What a lesson has inherited so far, as lines such as `wheel answer slot`.
struct Followed<'a> {
    from: &'a str,
    lines: String,
}

impl Followed<'_> {
    fn has(&self, kind: &str, id: &str) -> bool {
        let line = format!("{} {kind} {id}", self.from);
        self.lines.lines().any(|known| known == line)
    }

    /// Notes a thing. Returns whether it is new.
    fn add(&mut self, kind: &str, id: &str) -> bool {
        let is_new = !self.has(kind, id);
        if is_new {
            self.lines += &format!("{} {kind} {id}\n", self.from);
        }
        is_new
    }
}

impl Succession {
    fn followed(&self, disk: &dyn Disk) -> Followed<'_> {
        let known = disk.read(&slot_key("followed", &self.to));
        let known = known.and_then(|text| serde_json::from_str(&text).ok());
        Followed {
            from: &self.from,
            lines: known.unwrap_or_default(),
        }
    }

    /// The edits of cells that the successor has with other commands. They become earlier versions.
    fn changed_cells(&self, old: &SavedWork, successor: &Lesson) -> Vec<SavedCell> {
        let is_changed = |cell: &&SavedCell| {
            !self.has(&cell.id) && successor.cells().any(|own| own.id == cell.id)
        };
        old.cells.iter().filter(is_changed).cloned().collect()
    }

    /// The ids of those that have been copied, and that the learner has not been told about.
    fn take_changed_cells(&self, disk: &dyn Disk, successor: &Lesson) -> Vec<String> {
        let mut followed = self.followed(disk);
        let old = Stored::read(disk, &self.from).unwrap_or_default();
        let mut cells = self.changed_cells(&old.work, successor);
        cells.retain(|cell| followed.has("version", &cell.id) && followed.add("told", &cell.id));
        if !cells.is_empty() {
            disk.write(
                &slot_key("followed", &self.to),
                &json(followed.lines.as_str()),
            );
        }
        cells.into_iter().map(|cell| cell.id).collect()
    }

    fn follow(&self, disk: &dyn Disk, successor: &Lesson) {
        let key = slot_key("followed", &self.to);
        type Part = fn(&Succession, &dyn Disk, &Lesson, &mut Followed) -> Option<(String, String)>;
        let parts: [Part; 3] = [Self::with_work, Self::with_notes, Self::with_mark];
        for part in parts {
            let mut followed = self.followed(disk);
            let length = followed.lines.len();
            // If the storage refuses the copy, the next visit tries again.
            if let Some((target, text)) = part(self, disk, successor, &mut followed)
                && followed.lines.len() > length
                && disk.write(&target, &text)
            {
                disk.write(&key, &json(followed.lines.as_str()));
            }
        }
    }

    /// The key and the text of the successor's entry, with the inherited work. `None` also if the
    /// entry cannot be read, since it must not be overwritten.
    fn with_work(
        &self,
        disk: &dyn Disk,
        successor: &Lesson,
        followed: &mut Followed,
    ) -> Option<(String, String)> {
        let old = Stored::read(disk, &self.from)?;
        let key = work::key(&self.to);
        let own = match disk.read(&key) {
            Some(text) => Stored::parse(&text)?,
            None => Stored {
                work: Rc::new(no_work(successor)),
                versions: None,
            },
        };
        let mut merged = Rc::unwrap_or_clone(own.work);
        self.copy_blocks(&old.work, &mut merged, followed);
        let mut texts = old.versions.unwrap_or_default().texts;
        texts.retain(|version| self.has(&version.block));
        for cell in self.changed_cells(&old.work, successor) {
            if !followed.has("cell", &cell.id) && followed.add("version", &cell.id) {
                texts.push(Version::new(&cell.id, &cell.text, Reason::Replaced));
            }
        }
        let mut versions = own.versions.unwrap_or_default();
        versions.add_older(&Versions {
            texts,
            ..Versions::default()
        });
        Some((key, work::entry(&merged, &versions.to_json())))
    }

    /// The same for its notes.
    fn with_notes(
        &self,
        disk: &dyn Disk,
        successor: &Lesson,
        followed: &mut Followed,
    ) -> Option<(String, String)> {
        let parse = |text: String| serde_json::from_str::<Vec<Note>>(&text).ok();
        let old = parse(disk.read(&notes::key(&self.from))?)?;
        let key = notes::key(&self.to);
        let mut own = disk.read(&key).map_or(Some(Vec::new()), parse)?;
        for note in old {
            if self.has_note(&note, successor)
                && followed.add("note", &note.id)
                && own.iter().all(|other| other.id != note.id)
            {
                own.push(note);
            }
        }
        Some((key, json(&own)))
    }

    /// The same for the mark of a finished lesson.
    fn with_mark(
        &self,
        disk: &dyn Disk,
        _: &Lesson,
        followed: &mut Followed,
    ) -> Option<(String, String)> {
        let text = disk.read(&progress::key(&self.from))?;
        let is_done = serde_json::from_str::<Progress>(&text).ok()?.done;
        (is_done && followed.add("mark", "done")).then(|| (progress::key(&self.to), text))
    }

    /// Adds the work on the blocks that moved, where `merged` has none.
    fn copy_blocks(&self, old: &SavedWork, merged: &mut SavedWork, followed: &mut Followed) {
        let mut is_new = |kind, block: &str, id: &str| self.has(block) && followed.add(kind, id);
        for cell in &old.cells {
            let block = cell.added_after.as_ref().unwrap_or(&cell.id);
            if is_new("cell", block, &cell.id) && merged.cells.iter().all(|own| own.id != cell.id) {
                merged.cells.push(SavedCell {
                    printed: String::new(),
                    stopped: false,
                    ..cell.clone()
                });
            }
        }
        for answer in &old.answers {
            let id = &answer.id;
            if is_new("answer", id, id) && merged.answers.iter().all(|own| own.id != *id) {
                merged.answers.push(answer.clone());
            }
        }
        for attempt in &old.attempts {
            let id = &attempt.id;
            if is_new("attempt", id, id) && merged.attempts.iter().all(|own| own.id != *id) {
                // Its verdict describes a run on the other page.
                merged.attempts.push(SavedAttempt {
                    last: None,
                    ..attempt.clone()
                });
            }
        }
        for id in &old.reached {
            if is_new("reached", id, id) && !merged.reached.contains(id) {
                merged.reached.push(id.clone());
            }
        }
    }

    /// Whether a note's paragraph is in the successor, or else the block above it.
    fn has_note(&self, note: &Note, successor: &Lesson) -> bool {
        let mut place = note.place.clone();
        if !self.has(&place.anchor) {
            // No block has this id, so only the paragraph's words can find it.
            place.anchor = " ".to_owned();
        }
        place.find(successor).is_some()
    }
}

fn no_work(lesson: &Lesson) -> SavedWork {
    SavedWork {
        lesson: lesson.id.clone(),
        version: lesson.version.clone(),
        ..SavedWork::default()
    }
}

fn json(value: &(impl serde::Serialize + ?Sized)) -> String {
    serde_json::to_string(value).expect("texts and numbers are written as JSON")
}

#[cfg(test)]
mod tests {
    use std::cell::{Cell, RefCell};
    use std::collections::BTreeMap;

    use lesson::{Block, Place, Prose, SavedAnswer};

    use super::*;

    #[derive(Default)]
    struct Memory {
        entries: RefCell<BTreeMap<String, String>>,
        is_full: Cell<bool>,
    }

    impl Disk for Memory {
        fn read(&self, key: &str) -> Option<String> {
            self.entries.borrow().get(key).cloned()
        }

        fn write(&self, key: &str, text: &str) -> bool {
            if !self.is_full.get() {
                self.entries
                    .borrow_mut()
                    .insert(key.to_owned(), text.to_owned());
            }
            !self.is_full.get()
        }

        fn remove(&self, key: &str) {
            self.entries.borrow_mut().remove(key);
        }
    }

    fn store(disk: &Memory, lesson: &str, answers: &[(&str, &str)]) {
        let answer = |(id, answer): &(&str, &str)| SavedAnswer {
            id: (*id).to_owned(),
            answer: (*answer).to_owned(),
        };
        let saved_work = SavedWork {
            lesson: lesson.to_owned(),
            answers: answers.iter().map(answer).collect(),
            ..SavedWork::default()
        };
        disk.write(&work::key(lesson), &work::entry(&saved_work, "{}"));
    }

    fn answers(disk: &Memory) -> Vec<String> {
        let work = Stored::read(disk, "new").unwrap_or_default().work;
        let line = |saved: &SavedAnswer| format!("{} {}", saved.id, saved.answer);
        work.answers.iter().map(line).collect()
    }

    fn follow(disk: &Memory) {
        let succession = Succession {
            from: "old".to_owned(),
            to: "new".to_owned(),
            blocks: vec!["a".to_owned(), "b".to_owned()],
        };
        let mut lesson = Lesson::blank("counter", String::new(), String::new());
        lesson.id = "new".to_owned();
        lesson.blocks = vec![Block::Prose(Prose::Paragraph(vec![lesson::Inline::Text(
            "A wheel is a hash on time.".to_owned(),
        )]))];
        succession.follow(disk, &lesson);
    }

    #[test]
    fn work_follows_its_block_once_and_replaces_nothing() {
        let disk = Memory::default();
        store(&disk, "old", &[("a", "1"), ("b", "2"), ("elsewhere", "3")]);
        store(&disk, "new", &[("b", "mine")]);
        let old = disk.read(&work::key("old"));
        disk.is_full.set(true);
        follow(&disk);
        disk.is_full.set(false);
        follow(&disk);
        assert_eq!(answers(&disk), ["b mine", "a 1"]);
        assert_eq!(disk.read(&work::key("old")), old);

        store(&disk, "new", &[]);
        follow(&disk);
        assert!(answers(&disk).is_empty(), "starting over lasts");
    }

    #[test]
    fn an_edit_of_a_cell_whose_commands_have_changed_becomes_a_version_and_is_reported_once() {
        let source = include_str!(concat!(env!("LOCKSTEP_ROOT"), "/lessons/clock-back/en.md"));
        let lesson = Lesson::parse(source, "en.md").unwrap();
        let succession = Succession {
            from: "clocks".to_owned(),
            to: lesson.id.clone(),
            blocks: Vec::new(),
        };
        let mut old = SavedWork::default();
        old.cells.push(SavedCell {
            id: "back".to_owned(),
            text: "next a 3\n".to_owned(),
            ..SavedCell::default()
        });
        let disk = Memory::default();
        disk.write(&work::key("clocks"), &work::entry(&old, "{}"));
        for reported in [&["back"][..], &[]] {
            succession.follow(&disk, &lesson);
            assert_eq!(succession.take_changed_cells(&disk, &lesson), reported);
            let own = Stored::read(&disk, &lesson.id).unwrap();
            assert_eq!(own.work.cells, []);
            assert_eq!(own.versions.unwrap().texts[0].text, "next a 3");
        }
    }

    #[test]
    fn an_entry_that_cannot_be_read_is_left_alone() {
        let disk = Memory::default();
        store(&disk, "old", &[("a", "1")]);
        disk.write(&work::key("new"), "from a later release");
        follow(&disk);
        assert_eq!(
            disk.read(&work::key("new")).unwrap(),
            "from a later release"
        );
    }

    #[test]
    fn a_note_follows_its_paragraph_once() {
        let note = |id: &str, quote: &str| Note {
            id: id.to_owned(),
            place: Place {
                anchor: String::new(),
                offset: 1,
                quote: quote.to_owned(),
            },
            text: "mine".to_owned(),
        };
        let old = [
            note("here", "A wheel is a hash on time."),
            note("there", "Levels cascade."),
        ];
        let disk = Memory::default();
        disk.write(&notes::key("old"), &json(&old));
        follow(&disk);
        assert_eq!(disk.read(&notes::key("new")), Some(json(&old[..1])));
        disk.remove(&notes::key("new"));
        follow(&disk);
        assert_eq!(disk.read(&notes::key("new")), None);
    }
}
