//! The page's model: the learner's session, and what the stage shows.
//!
//! | An event that | Goes to |
//! | --- | --- |
//! | needs a download, or would discard typed text | `admission`, which has it sent again later |
//! | drags or acts | `changes`, which makes a new figure, or `answer`, which writes a challenge's answer |
//! | scrolls or resizes | `reader`, which chooses a figure |
//! | lets time pass | `time` |
//! | is a move in a practice case | `practice`, which turns it into a prediction's answer |
//! | concerns a session | `routing`, which gives it to the figure's or to the learner's |
//!
//! After each event, `goals` judges the picture: through `board` for a challenge, and otherwise by its state.

use crate::effect::{Change, Effect};
use crate::event::{FigureEvent, PageEvent, SessionEvent, Slide};
use crate::session::{Drawer, Drawing, Figure, Moment, Session};

mod admission;
mod answer;
mod board;
mod changes;
mod cue;
mod goals;
mod links;
mod playground_goals;
mod practice;
mod reader;
mod revision;
mod routing;
mod slots;
mod time;

use admission::Download;
pub use admission::scripts;
pub use cue::Cue;
pub use goals::{GoalEntry, GoalState, Goals, link_goals};
pub use playground_goals::goal_prefix;
pub use practice::{Practice, Standing, link_practice, step_id};
pub use reader::{Cause, Columns, Reader};
pub use slots::{OPENING, opening_index};

/// The state of a lesson's page.
#[derive(Clone)]
pub struct Model {
    /// The learner's work and run.
    own: Session,
    showing: Showing,
    reader: Reader,
    /// The figure that a link has brought. It stands in for the learner's until they work on that.
    linked: Option<Figure>,
    /// The block of the figure that the page's link names.
    linked_block: Option<String>,
    /// The latest run that each experiment has put on the stage.
    point_runs: Vec<Figure>,
    /// The ID of a challenge, and its text before and after each action that has added to it.
    additions: Vec<[String; 3]>,
    /// The challenges into which the learner has typed on this visit.
    typed: Vec<String>,
    /// The film to play once the figure's background run has finished.
    awaited_film: Option<Cue>,
    boards: Vec<board::Board>,
    choice: Option<playground_goals::Choice>,
    state_goals: goals::StateGoals,
    /// Whether a playground's clock may start by itself, which it may not with reduced motion.
    allows_running: bool,
    practice: Option<Practice>,
    download: Option<Download>,
    /// The effects of the event in progress.
    effects: Vec<Effect>,
}

/// What the stage shows. A figure comes with the session that draws it.
#[derive(Clone)]
enum Showing {
    /// The learner's run, where they left it.
    Run,
    /// A block's figure, as they left it.
    Figure(Box<Session>),
    /// A link's figure, which is no part of their work.
    Link(Box<Session>),
}

impl Model {
    /// A page as it is before its reader, its window and its stored work are known.
    pub fn new(own: Session, practice: Option<Practice>) -> Model {
        let mut model = Model {
            own,
            showing: Showing::Run,
            reader: Reader::default(),
            linked: None,
            linked_block: None,
            point_runs: Vec::new(),
            additions: Vec::new(),
            typed: Vec::new(),
            awaited_film: None,
            boards: Vec::new(),
            choice: None,
            state_goals: Default::default(),
            allows_running: false,
            practice,
            download: None,
            effects: Vec::new(),
        };
        if model.named_opening().is_some() {
            model.reader.cause = Cause::Scrolling;
            model.show(model.figure_in(OPENING));
        }
        model
    }

    /// Applies an event, and returns what the page must do about it.
    pub fn update(&mut self, event: PageEvent) -> Vec<Effect> {
        if self.admits(&event) {
            // Saving changes no picture, and must not cost a render.
            let is_saving = matches!(event, PageEvent::Session(SessionEvent::Store(_)));
            self.apply(event);
            if !is_saving {
                self.follow_goals();
            }
            self.note_read();
        }
        std::mem::take(&mut self.effects)
    }

    fn apply(&mut self, event: PageEvent) {
        match event {
            PageEvent::Session(event) => self.on_session(event),
            PageEvent::Figure(event) => self.on_figure(event),
            PageEvent::Reader(event) => self.on_reader(event),
            PageEvent::Clock(event) => self.on_clock(event),
            PageEvent::Practice(event) => self.on_practice(event),
            PageEvent::Replace(block, text) => self.replace(block, text),
            PageEvent::Downloaded => self.on_downloaded(),
            PageEvent::Saved(event) | PageEvent::Agreed(event) => self.apply(*event),
        }
    }

    fn on_figure(&mut self, event: FigureEvent) {
        let change = match event {
            FigureEvent::Drag(_) | FigureEvent::Preview(_) | FigureEvent::Drawn => Change::Frame,
            FigureEvent::Judge => Change::Frame,
            _ => Change::Page,
        };
        if matches!(
            event,
            FigureEvent::Point(_) | FigureEvent::Touch(_) | FigureEvent::Slide(_)
        ) {
            self.enter_game();
        }
        let mut cue = Some(Cue::End);
        match event {
            FigureEvent::Point(object) => return self.point(object),
            FigureEvent::Touch(script) if let Some(id) = self.answered() => {
                return self.make_answer_move(&id, script);
            }
            FigureEvent::Touch(script)
                if self.has_playground_goals() && !self.shows_point_run() =>
            {
                return self.make_playground_move(script);
            }
            FigureEvent::Touch(script) => {
                cue = Some(Cue::Last(self.own.world_type().commands(&script).len()));
                self.act(Slide {
                    script,
                    ..Slide::default()
                });
            }
            FigureEvent::Slide(slide) => self.slide(slide),
            FigureEvent::Drag(text) => self.drag(&text),
            FigureEvent::DragAnswer(id, text) => {
                self.write_attempt(&id, text);
                self.note_gesture(&id, board::Gesture::Dragging);
                self.enter_staged_slot();
            }
            FigureEvent::Rested(id) => {
                self.note_rest(&id);
                cue = None;
            }
            FigureEvent::Judge => cue = None,
            FigureEvent::ChooseGoal(index) => {
                self.choose_goal(index);
                cue = None;
            }
            FigureEvent::ReplayGoal(link) => cue = Some(self.replay_goal(link)),
            FigureEvent::Preview(id) => cue = self.preview(&id),
            FigureEvent::ResetFigure => self.reset(),
            FigureEvent::ContinueFigure => self.continue_figure(),
            FigureEvent::OpenFigure(link, address) => self.open(link, &address),
            FigureEvent::ShowRun(id, run) => {
                self.drop_link(&id);
                self.show_for_learner(Some(Figure {
                    run: Some(run),
                    ..Figure::of(&id, Moment::After)
                }));
                self.enter_staged_slot();
                cue = Some(Cue::Step(id));
            }
            FigureEvent::Drawn => {
                self.finish_drawing();
                cue = self.awaited_film.take();
            }
        }
        self.render(change);
        self.film(cue, false);
    }

    /// A click on the picture offers what there is to do with its object.
    fn point(&mut self, object: String) {
        if !self.point_in_case(&object) {
            self.effects.push(Effect::Offer(object));
        }
    }

    fn render(&mut self, change: Change) {
        self.effects.push(Effect::Render(change));
    }

    /// The learner's session.
    pub fn own(&self) -> &Session {
        &self.own
    }

    /// The session on the stage.
    pub fn shown(&self) -> &Session {
        match &self.showing {
            Showing::Run => &self.own,
            Showing::Figure(drawn) | Showing::Link(drawn) => drawn,
        }
    }

    fn shown_mut(&mut self) -> &mut Session {
        match &mut self.showing {
            Showing::Run => &mut self.own,
            Showing::Figure(drawn) | Showing::Link(drawn) => drawn,
        }
    }

    /// Whether the stage shows what a link has brought, in place of the learner's own figure.
    pub fn shows_link(&self) -> bool {
        matches!(self.showing, Showing::Link(_))
    }

    /// Whether the stage shows the run behind a point of an experiment.
    pub fn shows_point_run(&self) -> bool {
        self.figure().is_some_and(|figure| figure.run.is_some())
    }

    /// The latest run that an experiment has put on the stage.
    pub fn point_run(&self, experiment: &str) -> Option<&Figure> {
        self.point_runs.iter().find(|it| it.block == experiment)
    }

    fn drawing(&self) -> Option<&Drawing> {
        self.shown().page_state.drawing.as_ref()
    }

    /// The figure that the stage shows instead of the learner's position.
    pub fn figure(&self) -> Option<&Figure> {
        Some(&self.drawing()?.figure)
    }

    /// The figure on the stage, even if the learner's own run draws it.
    pub fn staged(&self) -> Option<Figure> {
        self.figure().cloned().or_else(|| self.own.own_figure())
    }

    /// The same, with its place in the run.
    fn staged_drawing(&self) -> Option<Drawing> {
        let of_own = || Some(self.own.drawing_of(&self.own.own_figure()?));
        self.drawing().cloned().or_else(of_own)
    }

    /// The ID of the challenge on the stage.
    pub fn staged_challenge(&self) -> Option<String> {
        let state = &self.own.page_state;
        let block = self.figure().map(|it| it.block.clone());
        let block = block.unwrap_or_else(|| self.own.home());
        (state.challenge(&block).is_some() && !state.lesson.laboratory).then_some(block)
    }

    /// A block's figure, as the learner left it or a link has brought it. `None` stands for their run.
    fn figure_of(&self, block: &str, moment: Moment) -> Option<Figure> {
        if self.own.page_state.is_experiment(block) {
            return self.point_run(block).cloned();
        }
        let own = self.own.figure_of(block, moment);
        let named = own.clone();
        let named = named.unwrap_or_else(|| Figure::of(block, Moment::After));
        let linked = self.link_for(&named).cloned();
        linked.or_else(|| Some(self.played(own?)))
    }

    /// Shows a figure because of something that the learner has done.
    fn show_for_learner(&mut self, figure: Option<Figure>) {
        if figure.is_some() {
            self.own.page_state.pause();
        }
        self.reader.note_touch();
        self.show(figure);
    }

    /// Draws a figure from scratch, so that it is the same however the stage has got there.
    fn show(&mut self, figure: Option<Figure>) {
        if let Some(figure) = figure.as_ref().filter(|it| it.run.is_some()) {
            self.point_runs.retain(|it| it.block != figure.block);
            self.point_runs.push(figure.clone());
        }
        let showing = figure.map_or(Showing::Run, |figure| {
            let shown = self.shown();
            let is_redrawn = self.staged().is_some_and(|it| it.is_same(&figure));
            let interim = is_redrawn.then_some(&shown.player);
            let mut drawn = Box::new(self.own.drawing(&figure, interim));
            if is_redrawn && shown.page_state.playback.drawer == Some(Drawer::Trace) {
                drawn.page_state.playback.drawer = Some(Drawer::Trace);
            }
            if self.link_for(&figure).is_some() {
                Showing::Link(drawn)
            } else {
                Showing::Figure(drawn)
            }
        });
        // The page would otherwise go on with the former figure's background run.
        if self.is_drawing() {
            self.shown_mut().stop();
        }
        self.showing = showing;
    }

    /// Whether the figure on the stage is still playing its commands, in a background run.
    pub fn is_drawing(&self) -> bool {
        self.figure().is_some() && self.shown().background_run.is_some()
    }

    fn finish_drawing(&mut self) {
        if self.is_drawing() {
            self.shown_mut().on_run_finished(0.0);
            self.shown_mut().seek_frame();
        }
    }
}
