//! Finds the objects that the current step of a lesson has not touched.

use page_model::{Drawing, Moment, RunOrigin, Session};
use stage_kit::{Still, Untouched, View};

use crate::lesson_page::any_stage::Canvas;
use crate::lesson_page::context::Context;
use crate::lesson_page::dispatch::Sender;
use crate::lesson_page::log_entry::LogEntry;
use crate::lesson_page::stage::focus::{self, Choice};

/// The picture before a step. Drawing it takes a replay, so it is kept.
pub(super) struct Baseline {
    /// The last entry before the step.
    entry: LogEntry,
    view: View,
    still: Still,
}

/// The objects to dim. `present` is the picture at the run's position.
pub(in crate::lesson_page) fn untouched(
    context: &Context,
    view: &View,
    present: &Still,
) -> Untouched {
    let session = context.session;
    let is_automatic = context.projector.choice() == Choice::Automatic;
    let entry = context.entry(session.step_start());
    let Some(entry) = entry.filter(|_| is_automatic && is_dimmed(session, view)) else {
        return Untouched::default();
    };
    let baseline = &mut context.projector.0.state.borrow_mut().baseline;
    baseline.take_if(|known| known.entry != entry || known.view != *view);
    let baseline = baseline.get_or_insert_with(|| {
        let step = session.step_start()..context.run.position();
        let canvas = Canvas::new(context.lang(), &Sender::default());
        let builder = context.stage.film(session, step, view.clone(), canvas);
        Baseline {
            entry,
            view: view.clone(),
            still: builder.opening().stills()[0].clone(),
        }
    });
    Untouched::between(&baseline.still, present)
}

/// Dimming needs a panel that the learner has seen before the step. A question, a verdict and `mark=` direct the eye themselves.
fn is_dimmed(session: &Session, view: &View) -> bool {
    let state = &session.page_state;
    let is_asking = state.playback.pointing.is_some() || state.playback.asking.is_some();
    let is_result = |it: &Drawing| it.figure.moment == Moment::After && it.cell.is_some();
    !view.panels.is_empty()
        && state.drawing.as_ref().is_none_or(is_result)
        && view.marks.is_empty()
        && !state.lesson.laboratory
        && state.playback.beside.is_none()
        && !is_asking
        && !session.is_idle(session.player.position())
        && matches!(session.whose(), RunOrigin::Lesson | RunOrigin::Own(_))
        && focus::previous_panels(session) == Some(&view.panels)
}
