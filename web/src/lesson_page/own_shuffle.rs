//! The picture of a learner's own shuffle. Its code is in the optional part `own_shuffle`.

use std::cell::RefCell;
use std::rc::Rc;

use lesson::Deferred;
use shell::{JudgeReport, RunningJudge};
use shuffle_stage::draw_own_shuffle;

use super::judge::Start;
use crate::page::Assets;
use crate::worker::{Experiment, Request, Response, ShuffleUnderTest, Update, WorkerHandle};

pub(super) static START: Deferred<Start> = Deferred::new(count);

/// The entry point of the part `own_shuffle`.
pub fn link_own_shuffle() {
    START.link(count);
}

/// Counts the results of a shuffle on the lessons' seven servers.
fn count(
    page: &shell::Page,
    assets: &Assets,
    text: &str,
    tell: Box<dyn Fn(JudgeReport)>,
) -> RunningJudge {
    /// Enough to show a bias of two percentage points, within a fraction of a second.
    const TRIALS: u64 = 10_000;
    let (lang, first) = (page.lang, RefCell::new(Vec::new()));
    let worker =
        WorkerHandle::spawn_scripts(page, assets, move |response: Response| {
            match response.news {
                Update::FirstTrial(order, _) => drop(first.replace(order)),
                Update::Partial(result, planned) if result.trials == planned => {
                    let first = first.borrow().clone();
                    let draw =
                        move |is_compact| draw_own_shuffle(&result, &first, lang, is_compact);
                    tell(JudgeReport::Picture(Rc::new(draw)));
                }
                _ => {}
            }
        });
    let experiment = Experiment {
        what: ShuffleUnderTest::Program(text.to_owned()),
        n: 7,
        k: 7,
        generator: "pcg32".to_owned(),
        seed: page.lesson().seed,
        trials: TRIALS,
        until_clear: false,
    };
    worker.ask(Request::Run(0, experiment));
    Box::new(worker)
}
