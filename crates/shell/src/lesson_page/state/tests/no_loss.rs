//! The invariant of stored work, on seeded sequences of everything that can happen to it: the
//! latest text from each source stays reachable, unless the learner agreed to lose it. Figures are part of that work, and no edit.

use std::collections::BTreeMap;

use fastrand::Rng;

use super::visits::{Storage, Visit, two_challenges};
use super::*;
use crate::lesson_page::saving::tab::Tab;
use crate::site::work::{self, Disk, Imported, Stored};

const BLOCKS: [&str; 3] = ["b", "g", "h"];
/// Too few for one block to get more sources than it keeps versions.
const STEPS: usize = 70;

#[derive(Clone, Copy, Debug, PartialEq)]
enum Action {
    Type,
    Check,
    /// Types a long text, and loses it to one wrong key or to a held Backspace.
    Wipe,
    Run,
    Undo,
    Drag,
    /// Scrolls to a block.
    Follow,
    /// Also acts on its picture.
    Touch,
    ResetFigure,
    StepBack,
    Answer,
    CheckPicture,
    Add,
    Remove,
    Restore,
    Unrestore,
    RestoreVersion,
    StartOver,
    BringBack,
    OpenLink,
    Save,
    Pull,
    Reload,
    NewTab,
    Leave,
    Back,
    ImportOnPage,
    ImportAtHome,
    /// Exports, checks another text, and opens the export.
    OpenBackup,
    /// Comes back after the lesson has changed the cell `b`.
    UpdateLesson,
    /// Answers the question about that.
    Choose,
    SetQuota,
    ClearStorage,
}

/// The more often an action is listed, the more often it is drawn.
#[rustfmt::skip]
const ACTIONS: &[Action] = {
    use Action::*;
    &[
        Type, Type, Type, Type, Type, Check, Check, Check, Wipe, Run, Run, Undo, Drag, Add, Remove,
        Restore, Unrestore, RestoreVersion, StartOver, BringBack, OpenLink, Save, Save, Save, Save,
        Pull, Pull, Reload, NewTab, NewTab, Leave, Back, ImportOnPage, ImportAtHome, OpenBackup,
        UpdateLesson, Choose, SetQuota, SetQuota, ClearStorage, Follow, Touch, Touch, Drag, ResetFigure,
        StepBack, Answer, CheckPicture, CheckPicture, CheckPicture,
    ]
};

/// Where a text came from.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Source {
    Visit(u64),
    /// Typed while that visit loaded.
    Early(u64),
    File(u64),
    /// Removed by accident.
    Wiped,
}

struct Model<'a> {
    rng: Rng,
    page: &'a State<ShuffleWorld>,
    storage: &'a Storage,
    tabs: Vec<Visit<'a>>,
    /// The pages in the back/forward cache. The browser may drop them at any time.
    cached: Vec<Visit<'a>>,
    /// The latest text from each source, by block.
    latest: BTreeMap<(Source, String), String>,
    /// The challenges that were stored as solved.
    marks: Vec<&'static str>,
    counter: u64,
    log: Vec<String>,
}

impl<'a> Model<'a> {
    fn number(&mut self) -> u64 {
        self.counter += 1;
        self.counter
    }

    /// A block, and a new text that may solve it.
    fn draw_text(&mut self) -> (&'static str, String) {
        let command = if self.rng.bool() {
            "swap 0 3"
        } else {
            "swap 1 2"
        };
        let block = BLOCKS[self.rng.usize(..BLOCKS.len())];
        (block, format!("{command}\n# {}", self.number()))
    }

    /// Work from another computer.
    fn draw_file(&mut self) -> (&'static str, String, lesson::Notebook) {
        let (block, text) = self.draw_text();
        let storage = Storage::new();
        let mut elsewhere = Visit::open(self.page, &storage, 1);
        elsewhere.type_in(block, &text);
        if block != "b" && self.rng.bool() {
            elsewhere.send(Message::Try(block.into()));
        }
        (block, text, elsewhere.notebook())
    }

    fn open_tab(&mut self, is_slow: bool) {
        let mut tab = Visit::open(self.page, self.storage, self.number());
        if is_slow {
            let (block, text) = self.draw_text();
            let saved = tab.sheet.own_text(block).map(str::to_owned);
            match &saved {
                Some(_) => {
                    let early = PageMessage::Early(block.into(), text.clone());
                    tab.update(early);
                }
                None => tab.type_in(block, &text),
            }
            let source = if saved.is_some() {
                Source::Early
            } else {
                Source::Visit
            };
            self.latest.insert((source(tab.number), block.into()), text);
        }
        self.tabs.push(tab);
    }

    /// Leaves a tab's page, and agrees if the page asks.
    fn leave(&mut self, tab: usize) -> Visit<'a> {
        let mut tab = self.tabs.swap_remove(tab);
        tab.save();
        if tab.has_unsaved_text() {
            assert!(
                tab.was_refused,
                "it asks without need:\n{}",
                self.log.join("\n")
            );
            self.forgive();
        }
        tab
    }

    /// The texts that neither an open tab nor a new one has.
    fn lost(&self) -> Vec<(Source, String)> {
        let fresh = Visit::open(self.page, self.storage, 0);
        let is_lost = |((_, block), text): &(&(Source, String), &String)| {
            let mut tabs = self.tabs.iter().chain([&fresh]);
            !tabs.any(|tab| tab.reaches(block, text))
        };
        self.latest
            .iter()
            .filter(is_lost)
            .map(|(key, _)| key.clone())
            .collect()
    }

    /// The learner has agreed to lose what is unreachable now.
    fn forgive(&mut self) {
        for key in self.lost() {
            self.latest.remove(&key);
        }
        // What is left only as the accepted answer gives way to the next one.
        let fresh = Visit::open(self.page, self.storage, 0);
        self.latest.retain(|(_, block), text| {
            fresh.accepted(block) != text
                || fresh.text(block) == text
                || fresh.versions(block).contains(&text.as_str())
        });
    }

    fn type_in(&mut self, at: usize, block: &str, text: String) {
        let tab = &mut self.tabs[at];
        tab.type_in(block, &text);
        self.latest
            .insert((Source::Visit(tab.number), block.into()), text);
    }

    fn wipe(&mut self, at: usize, block: &str, text: &str) {
        let long = format!("{text} took a long time to write, and was never checked");
        self.type_in(at, block, long.clone());
        if self.rng.bool() {
            for end in (1..long.len()).rev() {
                self.tabs[at].type_in(block, &long[..end]);
            }
        }
        let key = format!("#{}", self.counter);
        self.type_in(at, block, key);
        self.latest.insert((Source::Wiped, block.into()), long);
    }

    fn open_backup(&mut self, at: usize) {
        let [backup, _] = [(); 2].map(|()| {
            let (_, text) = self.draw_text();
            self.type_in(at, "g", text);
            self.tabs[at].send(Message::Try("g".into()));
            self.tabs[at].notebook()
        });
        let tab = &mut self.tabs[at];
        let refusals = self.storage.refusals.get();
        tab.save();
        let newer = [tab.text("g"), tab.accepted("g")].map(str::to_owned);
        if self.rng.bool() {
            tab.import(backup);
        } else {
            self.storage.import(backup);
            tab.pull();
        }
        if self.storage.refusals.get() == refusals {
            assert_eq!(
                [tab.text("g"), tab.accepted("g")],
                newer,
                "{}",
                self.log.join("\n")
            );
        }
    }

    /// Scrolls somewhere, and may change the figure there. Neither is an edit.
    fn follow(&mut self, at: usize, change: Option<PageMessage>) {
        let (tab, log) = (&mut self.tabs[at], self.log.join("\n"));
        let before = tab.notebook();
        tab.scroll_to(
            ["a", "b", "c", "p", "g"][self.rng.usize(..5)],
            self.rng.usize(..4) == 0,
        );
        assert_eq!(tab.notebook(), before, "{log}");
        let is_answering = tab.page.staged_challenge().is_some();
        let has_figure = tab.page.staged().is_some();
        if let Some(change) = change.filter(|_| has_figure && !is_answering) {
            tab.send(change);
            assert!(tab.notebook().is_same_work(&before), "{log}");
        }
    }

    /// A link and a reload show the picture again.
    fn check_picture(&mut self, at: usize) {
        let (tab, log) = (&mut self.tabs[at], self.log.join("\n"));
        let is_saved = tab.save();
        let elsewhere = Storage::new();
        let mut recipient = Visit::open(self.page, &elsewhere, 0);
        recipient.open_link_of(tab);
        assert_eq!(recipient.picture(), tab.picture(), "a link:\n{log}");
        tab.pull();
        if let Some(figure) = tab
            .page
            .figure()
            .filter(|_| is_saved && !tab.sheet.is_visiting())
        {
            let mut reloaded = Visit::open(self.page, self.storage, 0);
            let changes = |visit: &Visit| visit.sheet.changes_of(&figure);
            assert_eq!(changes(&reloaded), changes(tab), "{log}");
            reloaded
                .page
                .follow(reloaded.page.figure_at(&tab.page.address()));
            reloaded.finish_runs();
            assert_eq!(reloaded.picture(), tab.picture(), "a reload:\n{log}");
        }
    }

    fn update_lesson(&mut self) {
        while !self.tabs.is_empty() {
            self.leave(0);
        }
        self.cached.clear();
        if let Some(Stored { mut work, versions }) = Stored::read(self.storage, "small") {
            let older = Rc::make_mut(&mut work);
            older.version = "older".into();
            if let Some(main) = older.branches.first_mut() {
                main.steps[1].script = "swap 1 3\nswap 2 3\n".into();
            }
            let entry = work::entry(older, &versions.unwrap_or_default().to_json());
            self.storage.write(&work::key("small"), &entry);
        }
    }

    fn step(&mut self) {
        if self.tabs.is_empty() {
            self.open_tab(false);
        }
        let at = self.rng.usize(..self.tabs.len());
        let action = ACTIONS[self.rng.usize(..ACTIONS.len())];
        let refusals = self.storage.refusals.get();
        self.act(at, action);
        // The page then says that it keeps fewer versions, which `Visit::save` checks.
        if self.storage.refusals.get() > refusals {
            self.latest
                .retain(|(source, _), _| *source != Source::Wiped);
        }
    }

    fn act(&mut self, at: usize, action: Action) {
        let has_room = self.tabs.len() < 3;
        let (block, text) = self.draw_text();
        let tab = &mut self.tabs[at];
        self.log
            .push(format!("tab {}: {action:?}, {block}, {text:?}", tab.number));
        let cells = &tab.sheet.cells;
        let cell = cells.iter().position(|cell| cell.id == "b").unwrap();
        match action {
            Action::Check if block != "b" => {
                self.type_in(at, block, text);
                self.tabs[at].send(Message::Try(block.into()));
            }
            Action::Type | Action::Check => self.type_in(at, block, text),
            Action::Wipe => self.wipe(at, block, &text),
            Action::Run => drop(tab.send(Message::Run(cell))),
            Action::Undo => drop(tab.send(Message::Undo)),
            Action::Drag => {
                let text = format!("swap 1 {}\nswap 2 3", self.rng.usize(..4));
                self.follow(at, Some(PageMessage::Drag(text)));
            }
            Action::Follow => self.follow(at, None),
            Action::Touch => self.follow(at, Some(PageMessage::Touch("swap 0 2\nswap 1 2".into()))),
            Action::ResetFigure => self.follow(at, Some(PageMessage::ResetFigure)),
            Action::StepBack => drop(tab.send(Message::Back)),
            Action::Answer => drop(tab.send(Message::Answer("p".into(), "0.5".into()))),
            Action::CheckPicture => self.check_picture(at),
            Action::Add => {
                tab.send(Message::Add(cell));
                let id = tab.sheet.cells[cell + 1].id.clone();
                self.type_in(at, &id, text);
            }
            Action::Remove => {
                let removed = cells[cell + 1].text.clone();
                if tab.send(Message::Remove(cell + 1)) {
                    self.latest.retain(|_, text| *text != removed);
                }
            }
            Action::Restore if block == "b" => drop(tab.send(Message::Restore(cell))),
            Action::Restore => drop(tab.send(Message::RestoreAttempt(block.into()))),
            Action::Unrestore => drop(tab.send(Message::Unrestore(cell))),
            Action::RestoreVersion => {
                if let Some(version) = self.rng.choice(tab.versions(block)).map(str::to_owned)
                    && let Some(message) = tab.prepare_replacement(block, &version)
                {
                    tab.send(message);
                }
            }
            Action::StartOver => drop(tab.send(Message::StartOver)),
            Action::BringBack => drop(tab.send(Message::BringBack)),
            Action::OpenLink => {
                let link = lesson::Link::decode("#v1.shuffle.7.new+5.1", &["shuffle"]).unwrap();
                tab.save();
                tab.send(Message::OpenLink(Rc::new(link)));
            }
            Action::Save => drop(tab.save()),
            Action::Pull => tab.pull(),
            Action::Reload => {
                self.leave(at);
                let is_slow = self.rng.bool();
                self.open_tab(is_slow);
            }
            Action::NewTab if has_room => self.open_tab(false),
            Action::Leave => {
                let page = self.leave(at);
                self.cached.push(page);
            }
            Action::NewTab | Action::Back => {
                if let Some(mut page) = self.cached.pop() {
                    page.pull();
                    self.tabs.push(page);
                }
            }
            Action::ImportOnPage | Action::ImportAtHome => {
                let (block, text, file) = self.draw_file();
                if action == Action::ImportOnPage {
                    self.tabs[at].import(file);
                } else if self.storage.import(file) == Imported::Refused {
                    return;
                }
                self.latest
                    .insert((Source::File(self.counter), block.into()), text);
            }
            Action::OpenBackup => self.open_backup(at),
            Action::UpdateLesson => self.update_lesson(),
            Action::Choose => {
                if let Some(Conflict::Updated(work)) = tab.sheet.question.clone() {
                    let code = tab.text("g").to_owned();
                    tab.send(self.rng.choice([Message::Keep, Message::TakeNew]).unwrap()(
                        work,
                    ));
                    assert_eq!(tab.text("g"), code, "{}", self.log.join("\n"));
                }
            }
            Action::SetQuota => {
                let free = self.rng.bool().then(|| self.rng.usize(..300));
                self.storage.leave_free(free);
            }
            Action::ClearStorage => {
                self.storage.remove(&work::key("small"));
                self.marks.clear();
                self.forgive();
            }
        }
    }

    fn check(&mut self) {
        let log = self.log.join("\n");
        assert_eq!(self.lost(), [], "of {:#?}:\n{log}", self.latest);
        let fresh = Visit::open(self.page, self.storage, 0);
        let is_solved = |block: &&str| !fresh.accepted(block).is_empty();
        assert!(self.marks.iter().all(is_solved), "a mark is lost:\n{log}");
        self.marks = BLOCKS.into_iter().filter(is_solved).collect();
    }
}

#[test]
fn the_latest_text_from_each_source_stays_reachable_and_no_mark_is_lost() {
    let page = two_challenges();
    for seed in test_kit::seeds(30) {
        let storage = Storage::new();
        let mut model = Model {
            rng: Rng::with_seed(seed),
            page: &page,
            storage: &storage,
            tabs: Vec::new(),
            cached: Vec::new(),
            latest: BTreeMap::new(),
            marks: Vec::new(),
            counter: 0,
            log: vec![format!("seed {seed}")],
        };
        for _ in 0..STEPS {
            model.step();
            model.check();
        }
        // With space, no tab has a reason to ask, so everything must reach the storage.
        storage.leave_free(None);
        for mut tab in std::mem::take(&mut model.tabs) {
            let is_saved = tab.save() || tab.sheet.is_visiting();
            assert!(
                is_saved && !tab.has_unsaved_text(),
                "{}",
                model.log.join("\n")
            );
        }
        model.check();
    }
}
