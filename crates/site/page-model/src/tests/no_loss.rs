//! The invariant of stored work, on seeded sequences of everything that can happen to it: the
//! latest text from each source stays reachable, unless the learner agreed to lose it. Figures are part of that work, and no edit.
//!
//! What was dragged or done in a figure stays reachable too. A link and a reload show the figure
//! that was left, in either layout.

use std::collections::BTreeMap;

use fastrand::Rng;

use super::visits::{Storage, Visit, two_challenges};
use super::*;
use crate::work::{self, Disk, Imported, Stored, figures};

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
    /// Lets the clock run for a beat.
    Beat,
    /// Changes between one column and two.
    Resize,
    /// Opens a link to a figure that a friend has changed, and may act on that.
    OpenFigure,
    /// Restores an earlier version of a figure.
    RestoreFigure,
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
        StepBack, Answer, CheckPicture, CheckPicture, CheckPicture, Beat, Beat, Resize, Resize,
        OpenFigure, OpenFigure, RestoreFigure, Touch,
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

/// Something that the learner has done to the figure with this key.
#[derive(Clone, Debug, PartialEq)]
enum Deed {
    Dragged(String, Vec<String>),
    Acted(String, String),
}

impl Deed {
    fn is_in(&self, figure: &Figure) -> bool {
        let Changes {
            values, actions, ..
        } = &figure.changes;
        let own_key = figures::key(&figure.address());
        match self {
            Deed::Dragged(key, dragged) => *key == own_key && dragged == values,
            Deed::Acted(key, action) => *key == own_key && actions.contains(action),
        }
    }

    /// Whether a page shows it, or a button can bring it back.
    fn is_reached_by(&self, tab: &Visit) -> bool {
        let versions = tab.sheet.work.history.versions.texts.iter();
        let work = tab.saved_work();
        let addresses = figures::addresses(&work).chain(versions.map(|it| &*it.text));
        addresses
            .filter_map(Figure::parse)
            .any(|it| self.is_in(&it))
    }
}

struct Simulation<'a> {
    rng: Rng,
    page: &'a Session,
    storage: &'a Storage,
    tabs: Vec<Visit<'a>>,
    /// The pages in the back/forward cache. The browser may drop them at any time.
    cached: Vec<Visit<'a>>,
    /// The latest text from each source, by block.
    latest: BTreeMap<(Source, String), String>,
    deeds: Vec<Deed>,
    /// The challenges that were stored as solved.
    marks: Vec<&'static str>,
    counter: u64,
    log: Vec<String>,
}

impl<'a> Simulation<'a> {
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
    fn draw_file(&mut self) -> (&'static str, String, lesson::SavedWork) {
        let (block, text) = self.draw_text();
        let storage = Storage::new();
        let mut elsewhere = Visit::open(self.page, &storage, 1);
        elsewhere.type_in(block, &text);
        if block != "b" && self.rng.bool() {
            elsewhere.send(ChallengeEvent::Try(block.into()));
        }
        (block, text, elsewhere.saved_work())
    }

    fn open_tab(&mut self, is_slow: bool) {
        let mut tab = Visit::open(self.page, self.storage, self.number());
        if is_slow {
            let (block, text) = self.draw_text();
            let saved = tab.sheet.own_text(block).map(str::to_owned);
            match &saved {
                Some(_) => {
                    let early = StoreEvent::Early(block.into(), text.clone());
                    tab.send(early);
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
        // A page asks only about text. It has said that its save failed.
        if tab.was_refused {
            self.forgive_deeds();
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

    fn lost_deeds(&self) -> Vec<Deed> {
        let fresh = Visit::open(self.page, self.storage, 0);
        let tabs = || self.tabs.iter().chain([&fresh]);
        let deeds = self.deeds.iter().cloned();
        deeds
            .filter(|deed| !tabs().any(|tab| deed.is_reached_by(tab)))
            .collect()
    }

    fn forgive_deeds(&mut self) {
        let lost = self.lost_deeds();
        self.deeds.retain(|deed| !lost.contains(deed));
    }

    /// The learner has agreed to lose what is unreachable now.
    fn forgive(&mut self) {
        self.forgive_deeds();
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
            self.tabs[at].send(ChallengeEvent::Try("g".into()));
            self.tabs[at].saved_work()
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

    /// Scrolls somewhere, which is no edit.
    fn follow(&mut self, at: usize) {
        let tab = &mut self.tabs[at];
        let before = tab.saved_work();
        tab.scroll_to(
            ["a", "b", "c", "p", "g"][self.rng.usize(..5)],
            self.rng.usize(..4) == 0,
        );
        assert_eq!(tab.saved_work(), before, "{}", self.log.join("\n"));
    }

    /// An action that differs from every other.
    fn draw_action(&mut self) -> PageEvent {
        let number = self.number();
        let swaps = (0..5).map(|digit| format!("swap 0 {}", (number >> (2 * digit)) % 4));
        FigureEvent::Touch(Vec::from_iter(swaps).join("\n")).into()
    }

    fn draw_drag(&mut self) -> PageEvent {
        FigureEvent::Drag(format!("swap 1 {}\nswap 2 3", self.rng.usize(..4))).into()
    }

    /// Changes the figure on the stage, which is no edit either.
    fn change_figure(&mut self, at: usize, change: PageEvent) {
        let tab = &mut self.tabs[at];
        let Some(figure) = tab
            .page
            .staged()
            .filter(|_| tab.page.staged_challenge().is_none())
        else {
            return;
        };
        let (before, seen) = (tab.saved_work(), tab.sheet.as_left(&figure));
        let is_own = !tab.page.shows_link();
        tab.send(change.clone());
        assert!(
            tab.saved_work().is_same_work(&before),
            "{}",
            self.log.join("\n")
        );
        let left = tab.sheet.as_left(&figure);
        let key = figures::key(&left.address());
        match change {
            PageEvent::Figure(FigureEvent::Touch(action)) => {
                self.deeds.push(Deed::Acted(key, action))
            }
            PageEvent::Figure(FigureEvent::Drag(_)) if left != seen => {
                // Dragging on from a value gives it up, as typing on from a text does.
                let is_dragged_on = |it: &Deed| matches!(it, Deed::Dragged(..)) && it.is_in(&seen);
                self.deeds.retain(|deed| !(is_own && is_dragged_on(deed)));
                if left.changes.values.iter().any(|value| !value.is_empty()) {
                    self.deeds.push(Deed::Dragged(key, left.changes.values));
                }
            }
            _ => {}
        }
    }

    fn undo(&mut self, at: usize) {
        let tab = &mut self.tabs[at];
        let figure = tab
            .page
            .figure()
            .filter(|_| !tab.page.shows_link())
            .cloned();
        tab.send(RunEvent::Undo);
        if let Some(figure) = figure {
            let left = tab.sheet.as_left(&figure);
            self.deeds
                .retain(|deed| !deed.is_in(&figure) || deed.is_in(&left));
        }
    }

    fn draw_layout(&mut self) -> ReaderEvent {
        ReaderEvent::Resized(self.rng.choice([Columns::One, Columns::Two]).unwrap())
    }

    /// A link takes you to its picture, and changes none of your figures.
    fn open_link(recipient: &mut Visit, sender: &Visit, log: &str) {
        let before = recipient.saved_work();
        recipient.open_link_of(sender);
        assert_eq!(recipient.picture(), sender.picture(), "a link:\n{log}");
        let Some(figure) = sender.page.link().1.and_then(|it| Figure::parse(&it)) else {
            return;
        };
        assert_eq!(recipient.saved_work(), before, "{log}");
        let page = &recipient.page;
        let place = if page.is_inline() {
            page.live_slot()
        } else {
            figure.block.clone()
        };
        assert!(place == page.slot_of(&figure.block) || page.block_in(&place) == figure.block);
        assert!(
            recipient.effects.contains(&Effect::ScrollTo(place.clone())),
            "{log}"
        );
        // The page then reports where it has scrolled to.
        let block = page.block_in(&place);
        recipient.scroll_to(&block, false);
        assert_eq!(
            recipient.picture(),
            sender.picture(),
            "after the scroll:\n{log}"
        );
    }

    fn open_figure(&mut self, at: usize) {
        let elsewhere = Storage::new();
        let mut friend = Visit::open(self.page, &elsewhere, 0);
        friend.scroll_to(self.rng.choice(["a", "b"]).unwrap(), false);
        for change in [self.draw_drag(), self.draw_action()] {
            if self.rng.bool() {
                friend.send(change);
            }
        }
        Simulation::open_link(&mut self.tabs[at], &friend, &self.log.join("\n"));
        let changes = [
            self.draw_drag(),
            self.draw_action(),
            FigureEvent::ResetFigure.into(),
        ];
        if let Some(change) = changes.into_iter().nth(self.rng.usize(..4)) {
            self.change_figure(at, change);
        }
    }

    /// A link and a reload show the picture again.
    fn check_picture(&mut self, at: usize) {
        let layout = self.draw_layout();
        let (tab, log) = (&mut self.tabs[at], self.log.join("\n"));
        let is_saved = tab.save();
        let elsewhere = Storage::new();
        let mut recipient = Visit::open(self.page, &elsewhere, 0);
        recipient.send(layout);
        Simulation::open_link(&mut recipient, tab, &log);
        tab.pull();
        if !is_saved || tab.sheet.is_visiting() || !tab.save_position() {
            return;
        }
        let mut reloaded = Visit::open(self.page, self.storage, 0);
        reloaded.send(ReaderEvent::Resized(tab.page.reader().columns));
        if tab.page.is_inline() {
            reloaded.send(ReaderEvent::Entered(tab.page.live_slot(), false));
        }
        reloaded.send(ReaderEvent::Returned(tab.page.address()));
        assert_eq!(
            reloaded.sheet.work.changed_figures, tab.sheet.work.changed_figures,
            "{log}"
        );
        assert_eq!(reloaded.picture(), tab.picture(), "a reload:\n{log}");
        // The tabs of the forks depend on these two.
        let runs = |page: &Model| (page.address(), page.own().player.branches().count());
        assert_eq!(runs(&reloaded.page), runs(&tab.page), "{log}");

        let (picture, address) = (reloaded.picture(), reloaded.page.address());
        reloaded.import(reloaded.saved_work());
        assert_eq!(
            reloaded.picture(),
            picture,
            "an import of the same work:\n{log}"
        );
        assert_eq!(reloaded.page.address(), address, "{log}");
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
            self.deeds.clear();
        }
    }

    fn act(&mut self, at: usize, action: Action) {
        let has_room = self.tabs.len() < 3;
        let (block, text) = self.draw_text();
        let tab = &mut self.tabs[at];
        self.log
            .push(format!("tab {}: {action:?}, {block}, {text:?}", tab.number));
        let cells = &tab.sheet.work.cells;
        let cell = cells.iter().position(|cell| cell.id == "b").unwrap();
        match action {
            Action::Check if block != "b" => {
                self.type_in(at, block, text);
                self.tabs[at].send(ChallengeEvent::Try(block.into()));
            }
            Action::Type | Action::Check => self.type_in(at, block, text),
            Action::Wipe => self.wipe(at, block, &text),
            Action::Run => drop(tab.send(CellEvent::Run(cell))),
            Action::Undo => self.undo(at),
            Action::Follow => self.follow(at),
            Action::Drag | Action::Touch | Action::ResetFigure => {
                let change = match action {
                    Action::Drag => self.draw_drag(),
                    Action::Touch => self.draw_action(),
                    _ => FigureEvent::ResetFigure.into(),
                };
                if self.rng.bool() {
                    self.follow(at);
                }
                self.change_figure(at, change);
            }
            Action::Beat => {
                let before = tab.saved_work();
                tab.scroll_to("a", false);
                tab.send(ClockEvent::Set(Clock::Running(0)));
                tab.send(ClockEvent::Pass(1.0));
                assert_eq!(tab.saved_work(), before, "{}", self.log.join("\n"));
            }
            Action::Resize => {
                let (before, figure) = (tab.picture(), tab.page.figure().cloned());
                let layout = self.draw_layout();
                self.tabs[at].send(layout);
                // In one column, no figure shows the start of a cell.
                if figure.is_none_or(|it| it.moment == Moment::After) {
                    assert_eq!(self.tabs[at].picture(), before, "{}", self.log.join("\n"));
                }
            }
            Action::OpenFigure => self.open_figure(at),
            Action::RestoreFigure => {
                let versions = tab.sheet.work.history.versions.texts.iter();
                let versions = Vec::from_iter(versions.filter(|it| figures::is_item(&it.block)));
                if let Some(version) = self.rng.choice(versions).cloned() {
                    tab.send(PageEvent::Replace(version.block, version.text.clone()));
                    let earlier = Figure::parse(&version.text).unwrap();
                    assert_eq!(tab.sheet.as_left(&earlier), earlier);
                }
            }
            Action::StepBack => drop(tab.send(Move::Back)),
            Action::Answer => drop(tab.send(QuestionEvent::Answer("p".into(), "0.5".into()))),
            Action::CheckPicture => self.check_picture(at),
            Action::Add => {
                tab.send(CellEvent::Add(cell));
                let id = tab.sheet.work.cells[cell + 1].id.clone();
                self.type_in(at, &id, text);
            }
            Action::Remove => {
                let removed = cells[cell + 1].text.clone();
                if tab.send(CellEvent::Remove(cell + 1)) {
                    self.latest.retain(|_, text| *text != removed);
                }
            }
            Action::Restore if block == "b" => drop(tab.send(CellEvent::Restore(cell))),
            Action::Restore => drop(tab.send(ChallengeEvent::RestoreAttempt(block.into()))),
            Action::Unrestore => drop(tab.send(CellEvent::Unrestore(cell))),
            Action::RestoreVersion => {
                if let Some(version) = self.rng.choice(tab.versions(block)).map(str::to_owned) {
                    tab.send(PageEvent::Replace(block.into(), version));
                }
            }
            Action::StartOver => drop(tab.send(RunEvent::StartOver)),
            Action::BringBack => drop(tab.send(OpenEvent::BringBack)),
            Action::OpenLink => {
                let link = lesson::Link::decode("#v1.shuffle.7.new+5.1", &["shuffle"]).unwrap();
                tab.save();
                tab.send(OpenEvent::OpenLink(Rc::new(link)));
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
                if let Some(Conflict::Updated(work)) = tab.sheet.notices.question.clone() {
                    let code = tab.text("g").to_owned();
                    tab.send(self
                        .rng
                        .choice([OpenEvent::Keep, OpenEvent::TakeNew])
                        .unwrap()(work));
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
        assert_eq!(self.lost_deeds(), [], "{log}");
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
        let mut model = Simulation {
            rng: Rng::with_seed(seed),
            page: &page,
            storage: &storage,
            tabs: Vec::new(),
            cached: Vec::new(),
            latest: BTreeMap::new(),
            deeds: Vec::new(),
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
