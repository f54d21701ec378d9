//! A place and an edit in every cell of every release, opened with today's lessons.
//!
//! tests/compat/README.md describes the record of those cells. The work is migrated and its texts
//! are loaded, but no run is replayed: the engines are deterministic, so equal commands suffice.

use std::collections::BTreeMap;
use std::fs;
use std::marker::PhantomData;
use std::ops::Range;
use std::path::Path;

use lesson::{
    AnyCommand, Fork, Refusal, SavedBranch, SavedCell, SavedStep, SavedWork, Verb, WorldType,
};
use serde::{Deserialize, Serialize};

use super::*;
use crate::work::place::{Place, former_counts};

/// The cells that some versions of a lesson share, as ids and texts.
#[derive(Deserialize, Serialize)]
struct Released {
    lesson: String,
    world: String,
    seed: u64,
    versions: Vec<String>,
    cells: Vec<(String, String)>,
}

/// The language of a world without its engine, so that opening a lesson does not play it.
#[derive(Clone, Debug, PartialEq)]
struct LanguageOf<W>(PhantomData<W>);

impl<W: World> World for LanguageOf<W> {
    type Command = W::Command;
    type Event = W::Event;

    const NAME: &'static str = W::NAME;
    const LANGUAGE: &'static str = W::LANGUAGE;

    fn new(_: u64) -> Self {
        Self(PhantomData)
    }

    fn apply(&mut self, _: &W::Command) -> Result<Vec<W::Event>, Refusal> {
        Ok(Vec::new())
    }

    fn verbs() -> &'static [Verb] {
        W::verbs()
    }

    fn commands(text: &str) -> Vec<Range<usize>> {
        W::commands(text)
    }
}

/// Today's page of a lesson.
struct Today<'a>(&'a mut Session);

/// Checks a lesson's releases. Returns how many of their places were stored as a bare count.
struct Check(Rc<Lesson>, Vec<Released>);

impl labs::worlds::Task for Check {
    type Output = usize;

    fn run<W: World>(self) -> usize {
        let mut counts = 0;
        let mut page = session_of::<LanguageOf<W>>(Lesson::clone(&self.0));
        for released in &self.1 {
            counts += Today(&mut page).check(released);
        }
        counts
    }
}

impl Today<'_> {
    /// The migrated work, and whether the page has a notice about it.
    fn migrate(&mut self, work: &SavedWork) -> (SavedWork, bool) {
        self.0.explain_update(work);
        (
            self.0.migrated(work),
            !self.0.page_state.notices.update_notes.is_empty(),
        )
    }

    fn commands(&self, text: &str) -> Vec<AnyCommand> {
        let commands = self.0.world_type().parse_script(text);
        commands.unwrap_or_else(|error| panic!("a released command must still parse: {error}"))
    }

    /// The lesson's commands before a cell, and those of the cell.
    fn around(&self, id: &str) -> Option<[Vec<AnyCommand>; 2]> {
        let script = self.0.script.branch();
        let own = script.step_range(script.step_named(id)?);
        let commands = |range| {
            script
                .log()
                .range(range)
                .map(|it| it.command().boxed())
                .collect()
        };
        Some([0..own.start, own].map(commands))
    }

    fn check(&mut self, released: &Released) -> usize {
        let current = self.0.page_state.lesson.clone();
        let counted = former_counts(&current.id);
        let Released {
            lesson,
            world,
            seed,
            ..
        } = released;
        let is_same_world = (world, *seed) == (&current.world, current.seed);
        assert!(
            is_same_world,
            "stored runs of {lesson} replay on its world and seed"
        );
        let (mut above, mut counts) = (Vec::new(), 0);
        for (id, text) in &released.cells {
            let (own, today) = (self.commands(text), self.around(id));
            let mut work = SavedWork {
                lesson: lesson.clone(),
                position: above.len() + own.len(),
                ..SavedWork::default()
            };
            for version in &released.versions {
                work.version.clone_from(version);
                let mut work = work.clone();
                if counted.contains(version) {
                    counts += 1;
                } else {
                    let (cell, done, of) = (id.clone(), own.len(), own.len());
                    work.reached = vec![Place { cell, done, of }.to_item(work.position)];
                }
                let (saved, has_notice) = self.migrate(&work);
                assert_eq!(
                    (!has_notice).then_some(saved.position),
                    today.as_ref().map(|[above, own]| above.len() + own.len()),
                    "the place at {lesson}#{id} of {version}"
                );
            }
            // Work of the current version is not migrated, and `saved_work` tests that it opens.
            let mut versions = released.versions.iter();
            if let Some(version) = versions.find(|it| **it != current.version) {
                work.version.clone_from(version);
                let is_unchanged = today == Some([above.clone(), own.clone()]);
                self.check_edit(
                    with_edit(work, released, id, self.0.world_type()),
                    is_unchanged,
                );
            }
            above.extend(own);
        }
        counts
    }

    /// The edit keeps its text and its run. It has the same effect on the lesson, or the page says why not.
    fn check_edit(&mut self, work: SavedWork, is_unchanged: bool) {
        let SavedCell { id, text, .. } = &work.cells[0];
        let name = format!("the edit of {}#{id} of {}", work.lesson, work.version);
        let (saved, has_notice) = self.migrate(&work);
        let mut page = PageState::new(self.0.page_state.lesson.clone());
        page.put_texts(&saved);
        assert_eq!(page.text_of(id), Some(text.trim_end()), "{name}");
        assert_eq!(saved.position, work.position, "{name}");
        assert_eq!(self.run(&saved, saved.branch), self.run(&work, 1), "{name}");
        assert_eq!(has_notice, !is_unchanged, "{name}");
        assert!(has_notice || self.0.conflicts(&work).is_empty(), "{name}");
    }

    fn run(&self, work: &SavedWork, branch: usize) -> Vec<AnyCommand> {
        let SavedBranch { from, steps, .. } = &work.branches[branch];
        let mut run = from.map_or(Vec::new(), |fork| self.run(work, fork.branch));
        run.truncate(from.map_or(0, |fork| fork.position));
        run.extend(steps.iter().flat_map(|step| self.commands(&step.script)));
        run
    }
}

/// Takes work at the end of a cell, repeats the cell's last command there, and runs it.
fn with_edit(
    mut work: SavedWork,
    released: &Released,
    id: &str,
    world: &dyn WorldType,
) -> SavedWork {
    let step = |name: &str, script: &str, continues| SavedStep {
        name: name.to_owned(),
        continues,
        script: script.to_owned(),
    };
    let (_, text) = released.cells.iter().find(|(own, _)| own == id).unwrap();
    let last = format!("{}\n", text[world.commands(text).pop().unwrap()].trim_end());
    let script = released
        .cells
        .iter()
        .map(|(id, text)| step(id, text, false));
    let fork = Fork {
        branch: 0,
        position: work.position,
    };
    work.branches = [
        ("main", None, script.collect()),
        ("fork 1", Some(fork), vec![step(id, &last, true)]),
    ]
    .map(|(name, from, steps)| SavedBranch {
        name: name.to_owned(),
        from,
        steps,
    })
    .into();
    work.cells = vec![SavedCell {
        id: id.to_owned(),
        text: format!("{text}{last}"),
        ..SavedCell::default()
    }];
    (work.branch, work.position) = (1, work.position + 1);
    work
}

/// Adds the lessons whose current version the record lacks.
fn record_release(file: &Path) {
    let mut record = fs::read_to_string(file).unwrap();
    for lesson in labs::worlds::NAMES.into_iter().flat_map(test_kit::lessons) {
        if !record.contains(&lesson.version) {
            let released = Released {
                cells: lesson
                    .cells()
                    .map(|it| (it.id.clone(), it.input.clone()))
                    .collect(),
                lesson: lesson.id,
                world: lesson.world,
                seed: lesson.seed,
                versions: vec![lesson.version],
            };
            record += &(serde_json::to_string(&released).unwrap() + "\n");
        }
    }
    fs::write(file, record).unwrap();
}

#[test]
fn a_place_and_an_edit_in_every_released_cell_open_with_the_current_lesson() {
    /// The cells of all versions that stored a bare count.
    const COUNTS: usize = 2507;
    let root = Path::new(env!("LOCKSTEP_ROOT"));
    let file = root.join("tests/compat/cells.jsonl");
    if std::env::var_os("RECORD_RELEASE").is_some() {
        record_release(&file);
    }
    let mut by_lesson = BTreeMap::<String, Vec<Released>>::new();
    for line in fs::read_to_string(file).unwrap().lines() {
        let released: Released = serde_json::from_str(line).unwrap();
        by_lesson
            .entry(released.lesson.clone())
            .or_default()
            .push(released);
    }
    let mut counts = 0;
    for (id, releases) in by_lesson {
        let source = fs::read_to_string(root.join(format!("lessons/{id}/en.md"))).expect(&id);
        let lesson = Rc::new(Lesson::parse(&source, &id).unwrap());
        counts += labs::worlds::visit(&lesson.world, Check(lesson.clone(), releases)).unwrap();
    }
    assert_eq!(counts, COUNTS);
}
