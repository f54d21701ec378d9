//! What must happen before an event is applied. Each step is an effect, which ends with an event.
//!
//! ```text
//!   event ──needs a part──> Download ──> Downloaded ──> the event again, and those behind it
//!     ├──replaces text──> Save ──> Saved(event) ──that has failed──> Confirm ──> Agreed(event)
//!     └──> applied
//! ```
//!
//! A session parses and runs commands synchronously, so a part must be loaded before it sees a
//! command that needs it. If the download fails, the input stays, and the next event tries again.

use lesson::{SavedWork, Sentence};

use super::Model;
use crate::effect::{Change, Effect};
use crate::event::{
    CellEvent, ChallengeEvent, FigureEvent, Move, OpenEvent, PageEvent, PlaygroundEvent, RunEvent,
    SessionEvent, Slide,
};
use crate::properties::Property;
use crate::session::PageState;
use crate::setup::INTERACTION;

/// The events that wait for optional parts. Later ones wait too, in their order, unless they
/// are [immediate](is_immediate).
#[derive(Clone, Default)]
pub(super) struct Download {
    waiting: Vec<PageEvent>,
    /// Each part gets one try.
    tried: Vec<&'static str>,
}

impl Model {
    /// Whether an event can be applied now. If not, an effect leads back to it.
    pub(super) fn admits(&mut self, event: &PageEvent) -> bool {
        let (event, is_saved) = match event {
            PageEvent::Agreed(_) => return true,
            PageEvent::Saved(event) => (&**event, true),
            event if self.holds_back(event) => return false,
            event => (event, false),
        };
        let again = || Box::new(event.clone());
        if !is_saved && self.replaces_text(event) {
            let saved = Effect::Send(PageEvent::Saved(again()));
            self.effects.extend([Effect::Save, saved]);
        } else if let Some(question) = self.loss(event) {
            let confirm = Effect::Confirm(question, PageEvent::Agreed(again()));
            self.effects.push(confirm);
        }
        self.effects.is_empty()
    }

    /// Whether a download is in progress.
    pub fn is_downloading(&self) -> bool {
        self.download.is_some()
    }

    /// Returns whether an event must wait for a download.
    fn holds_back(&mut self, event: &PageEvent) -> bool {
        if let Some(download) = &mut self.download {
            match event {
                // Time that has passed meanwhile is lost.
                PageEvent::Clock(_) | PageEvent::Session(SessionEvent::Move(Move::Tick)) => {}
                event if is_immediate(event) => return false,
                event => download.waiting.push(event.clone()),
            }
            return true;
        }
        if self.missing_part(event, &[]).is_none() {
            return false;
        }
        self.download = Some(Download {
            waiting: vec![event.clone()],
            tried: Vec::new(),
        });
        self.render(Change::Page);
        self.on_downloaded();
        true
    }

    /// Asks for the next part, or else releases the events.
    pub(super) fn on_downloaded(&mut self) {
        let Some(mut download) = self.download.take() else {
            return;
        };
        let mut waiting = download.waiting.iter();
        if let Some(part) = waiting.find_map(|it| self.missing_part(it, &download.tried)) {
            download.tried.push(part);
            self.download = Some(download);
            return self.effects.push(Effect::Download(part));
        }
        self.on_session(SessionEvent::Reparse);
        let mut has_shifted = false;
        for event in download.waiting {
            if let PageEvent::Session(SessionEvent::Cell(event)) = &event {
                // Its index would name another cell than the one that the learner saw.
                if has_shifted {
                    continue;
                }
                has_shifted = matches!(event, CellEvent::Add(_) | CellEvent::Remove(_));
            }
            let event = match event {
                event if self.missing_part(&event, &[]).is_none() => event,
                PageEvent::Session(SessionEvent::Playground(PlaygroundEvent::Enter(input))) => {
                    PlaygroundEvent::Return(input).into()
                }
                // Its text is still in its cell, file or address.
                _ => continue,
            };
            self.effects.push(Effect::Send(event));
        }
    }

    /// A part that must be loaded before an event is applied, other than those that were `tried`.
    pub fn missing_part(&self, event: &PageEvent, tried: &[&str]) -> Option<&'static str> {
        let setup = &self.own.setup;
        let is_missing = |part: &&str| !(setup.host.is_loaded)(part) && !tried.contains(part);
        let opens_run = match event {
            PageEvent::Session(event) => event.has(Property::OpensRun),
            event => matches!(event, PageEvent::Figure(FigureEvent::OpenFigure(..))),
        };
        let is_needed = |_: &&str| {
            let mut scripts = scripts(event, Some(&self.own.page_state)).into_iter();
            scripts.any(setup.language.needs_optional_part)
        };
        let of_world = || {
            setup
                .language
                .optional_part
                .filter(is_missing)
                .filter(is_needed)
        };
        let interaction = opens_run.then_some(INTERACTION).filter(is_missing);
        interaction.or_else(of_world)
    }

    /// Whether an event may replace typed text, which must therefore be saved first.
    fn replaces_text(&self, event: &PageEvent) -> bool {
        let state = &self.own.page_state;
        let event = match event {
            PageEvent::Session(event) => event,
            PageEvent::Replace(block, text) => {
                return state.text_of(block).is_some_and(|own| own != text);
            }
            _ => return false,
        };
        match event {
            SessionEvent::Run(RunEvent::StartOver)
            | SessionEvent::Cell(CellEvent::Restore(_))
            | SessionEvent::Challenge(ChallengeEvent::RestoreAttempt(_))
            | SessionEvent::Open(OpenEvent::BringBack) => true,
            SessionEvent::Open(OpenEvent::Open(work) | OpenEvent::Import(work)) => {
                work.lesson == state.lesson.id
            }
            SessionEvent::Open(OpenEvent::OpenLink(link)) => {
                state.lesson.is_blank() && link.seed != state.lesson.seed
            }
            _ => false,
        }
    }

    /// The question to ask before an event, if it would discard typed text for good.
    fn loss(&self, event: &PageEvent) -> Option<Sentence> {
        match event {
            PageEvent::Session(SessionEvent::Cell(CellEvent::Remove(cell))) => {
                let is_empty = self.own.page_state.work.cells[*cell].text.trim().is_empty();
                let question = ["Remove this cell and its text?", "删除这个单元格及其内容？"];
                (!is_empty).then(|| question.into())
            }
            event if self.replaces_text(event) => self.own.loss_by_replacing(),
            _ => None,
        }
    }
}

/// Typing must not wait, or a render would put the old text back in the editor. Nor must another tab's
/// work, whose parts the autosaver has loaded, because a save may follow at once. Nor what concerns
/// the present figure, since the reader may scroll on.
fn is_immediate(event: &PageEvent) -> bool {
    matches!(
        event,
        PageEvent::Downloaded
            | PageEvent::Reader(_)
            | PageEvent::Figure(FigureEvent::Drag(_) | FigureEvent::DragAnswer(..))
            | PageEvent::Figure(FigureEvent::Point(_) | FigureEvent::Drawn | FigureEvent::Judge)
            | PageEvent::Session(
                SessionEvent::Cell(CellEvent::Edit(..))
                    | SessionEvent::Challenge(ChallengeEvent::EditAttempt(..))
                    | SessionEvent::Experiment(..)
                    | SessionEvent::Open(OpenEvent::Kept(_))
                    | SessionEvent::Store(_)
            )
    )
}

/// The texts that an event may run, apart from the lesson's own and those already in the log.
pub fn scripts<'a>(event: &'a PageEvent, state: Option<&'a PageState>) -> Vec<&'a str> {
    use OpenEvent::{Import, Keep, Kept, Open, Recover, Replay, TakeNew};
    use PageEvent::{Figure, Session};
    use PlaygroundEvent::{Arrive, Enter, Gesture};
    let cells = state.into_iter().flat_map(|state| &state.work.cells);
    let cells = cells.map(|cell| cell.text.as_str());
    match event {
        Session(SessionEvent::Cell(CellEvent::Run(_))) => cells.collect(),
        Figure(FigureEvent::ShowRun(_, run)) => vec![&run.commands],
        Session(SessionEvent::Cell(CellEvent::Fix(_, _, lines))) => {
            cells.chain([lines.as_str()]).collect()
        }
        Session(SessionEvent::Challenge(ChallengeEvent::Try(id)))
        | Figure(FigureEvent::Preview(id)) => {
            cells.chain(state.and_then(|it| it.text_of(id))).collect()
        }
        Session(SessionEvent::Open(
            Open(work) | Keep(work) | Kept(work) | TakeNew(work) | Replay(work) | Recover(work),
        )) => in_work(work),
        Session(SessionEvent::Open(Import(work))) => cells.chain(in_work(work)).collect(),
        Session(SessionEvent::Open(OpenEvent::BringBack)) => {
            let before = state.and_then(|state| state.work.before.as_deref());
            before.map(in_work).unwrap_or_default()
        }
        Session(SessionEvent::Open(OpenEvent::OpenLink(link)))
        | Figure(FigureEvent::OpenFigure(link, _) | FigureEvent::ReplayGoal(link)) => {
            link.actions.iter().map(|it| it.command.as_str()).collect()
        }
        Session(SessionEvent::Open(OpenEvent::OpenRun(run))) => {
            let lines = run.steps.iter().flat_map(|(_, lines)| lines);
            lines.map(String::as_str).collect()
        }
        Session(SessionEvent::Open(OpenEvent::Vary(variation))) => vec![&variation.line],
        Session(SessionEvent::Run(RunEvent::Act(script)))
        | Session(SessionEvent::Playground(Gesture(script, _) | Arrive(script, _)))
        | Figure(FigureEvent::Touch(script) | FigureEvent::Slide(Slide { script, .. })) => {
            vec![script]
        }
        Session(SessionEvent::Playground(Enter(input))) => vec![&input.text],
        _ => Vec::new(),
    }
}

fn in_work(work: &SavedWork) -> Vec<&str> {
    let texts = crate::work::merge::texts(work).map(|(_, text)| text);
    let steps = work.branches.iter().flat_map(|branch| &branch.steps);
    texts
        .chain(steps.map(|step| step.script.as_str()))
        .collect()
}
