//! The learner's versions of a page's experiments, and the runs behind their points.
//!
//! The session holds only an experiment's text, as it holds a program's. Its results can be computed
//! again, so they belong to its view.

use lesson::Lesson;
use lesson::experiment::{PLAYGROUND_ID, PLOT_SUFFIX};

use super::{Attempt, PageState};

/// The run behind a point of an experiment's chart.
#[derive(Clone, Debug, PartialEq)]
pub struct PointRun {
    /// The seed of its world.
    pub seed: u64,
    /// The cell after which it starts; empty for a fresh world.
    pub from: String,
    /// Its commands, with the point's values.
    pub commands: String,
}

/// The ID of the experiment that plots a cell's sliders.
#[must_use]
pub fn plot_id(cell: &str) -> String {
    [cell, PLOT_SUFFIX].concat()
}

/// The texts of a page's experiments, each after its ID. Those of the sliders and of a playground are empty until you make them.
pub(super) fn texts(lesson: &Lesson) -> Vec<(String, Attempt)> {
    let own = |id: &String, fields: &str| (id.clone(), Attempt::from(fields.trim_end()));
    let mut texts = Vec::from_iter(lesson.experiments().map(|it| own(&it.id, &it.fields)));
    texts.extend(lesson.cells().map(|cell| own(&plot_id(&cell.id), "")));
    texts.extend(
        lesson
            .is_blank()
            .then(|| own(&PLAYGROUND_ID.to_owned(), "")),
    );
    texts
}

impl PageState {
    /// Whether this is the ID of one of the page's experiments, even if you have yet to make it.
    #[must_use]
    pub fn is_experiment(&self, id: &str) -> bool {
        match self.lesson.block(id) {
            Some(block) => matches!(block, lesson::Block::Experiment(_)),
            None => {
                (id == PLAYGROUND_ID || id.ends_with(PLOT_SUFFIX))
                    && self.work.attempts.get(id).is_some()
            }
        }
    }

    /// Whether you have made or changed one of the page's experiments.
    #[must_use]
    pub fn has_own_experiment(&self) -> bool {
        let mut texts = self.work.attempts.iter();
        texts.any(|(id, it)| it.text != it.start && self.is_experiment(id))
    }
}
