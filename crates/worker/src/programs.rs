//! The jobs of the `script_worker` program: judging and running learners' programs.

use std::cell::Cell;
use std::rc::Rc;

use balance::generator::Kind;
use balance::{Refusal, Shuffle};
use lesson::{Job, Progress, Sentence};
use shuffle_world::script::{Judging, Program};
use shuffle_world::trials::{ProgramJob, Proof, SeedSweep};

use crate::work::{Task, refused};
use crate::{Experiment, Request, ShuffleUnderTest, Update, Work};

/// Creates the work for a request.
///
/// # Errors
/// An update that says why the request was rejected.
pub fn of(ask: &Request) -> Result<Work, Update> {
    match ask {
        Request::Run(_, experiment) => {
            let kind = Kind::named(&experiment.generator).map_err(refused)?;
            match &experiment.what {
                ShuffleUnderTest::Shuffle(name) => {
                    Err(refused(Refusal::UnknownShuffle(name.clone())))
                }
                ShuffleUnderTest::Program(text) => program_work(experiment, kind, text),
            }
        }
        Request::Judge(_, text) => judge_work(text),
        Request::Elect(..) | Request::Serve(..) | Request::Stop => {
            Err(Update::Refused("this worker only runs programs".to_owned()))
        }
    }
}

/// One run of a program may be slow, so start with a budget of one and let it adapt.
const FIRST_RUNS: u64 = 1;

fn judge_work(text: &str) -> Result<Work, Update> {
    let judging = Judging::new(text).map_err(Update::Wrong)?;
    let judged = JudgeTask {
        judging,
        counted: None,
    };
    Ok(Work::new(vec![Box::new(judged)], Vec::new(), FIRST_RUNS))
}

fn program_work(experiment: &Experiment, kind: Kind, text: &str) -> Result<Work, Update> {
    let Experiment {
        n,
        k,
        seed,
        trials,
        strip,
        ..
    } = *experiment;
    Shuffle::FisherYates.check(n).map_err(refused)?;
    let judging = Judging::new(text).map_err(Update::Wrong)?;
    let program = Rc::new(Program::parse(text).map_err(Update::Wrong)?);
    let first = ProgramJob::first_trial(&program, n, k, kind, seed).map_err(Update::Wrong)?;
    let proof: Rc<Cell<Proof>> = Rc::default();
    let mut counted = ProgramJob::new(program.clone(), n, k, kind, seed, trials);
    if experiment.until_clear {
        counted = counted.until_clear(proof.clone());
    }
    let judged = JudgeTask {
        judging,
        counted: Some((n, k, proof)),
    };
    let mut tasks: Vec<Box<dyn Task>> = vec![Box::new(judged), Box::new(counted)];
    if let Some(strip) = strip {
        tasks.push(Box::new(SeedSweep::new(
            strip.first,
            strip.seeds,
            strip.trials,
            move |seed| {
                Box::new(ProgramJob::new(
                    program.clone(),
                    n,
                    k,
                    kind,
                    seed,
                    strip.trials,
                ))
            },
        )));
    }
    let opening = vec![Update::FirstTrial(first.order, first.swaps)];
    Ok(Work::new(tasks, opening, FIRST_RUNS))
}

/// The judging job.
struct JudgeTask {
    judging: Judging,
    /// The n and k of the counting task that follows, and the cell through which it reads its proof.
    counted: Option<(usize, u32, Rc<Cell<Proof>>)>,
}

impl Task for JudgeTask {
    fn advance(&mut self, budget: u64) -> Progress {
        let progress = self.judging.advance(budget);
        if let Some((n, k, proof)) = self.counted.as_ref().filter(|_| progress.is_complete()) {
            proof.set(Proof::for_run(&self.judging.partial().lines, *n, *k));
        }
        progress
    }

    fn news(&self) -> Update {
        let ruling = self.judging.partial();
        match ruling.mistake {
            Some(error) => Update::Wrong(error),
            None => {
                let both = |line: &Sentence| [line.en().to_owned(), line.zh().to_owned()];
                Update::Ruling(ruling.lines.iter().map(both).collect(), self.judging.runs())
            }
        }
    }

    fn has_failed(&self) -> bool {
        self.judging.partial().mistake.is_some()
    }
}

impl Task for ProgramJob {
    fn advance(&mut self, budget: u64) -> Progress {
        Job::advance(self, budget)
    }

    fn news(&self) -> Update {
        match self.mistake() {
            Some(error) => Update::Wrong(error.clone()),
            None => Update::Partial(Box::new(self.partial()), self.trials()),
        }
    }

    fn has_failed(&self) -> bool {
        self.mistake().is_some()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tests::{all_updates, experiment};

    #[test]
    fn a_program_is_judged_then_counted() {
        let what = ShuffleUnderTest::Program("for i in 0..n { swap(a, i, rand(i + 1)); }".into());
        let update = all_updates(of(&Request::Run(1, experiment(what))).unwrap(), 4.0);
        assert!(
            matches!(&update[0], Update::FirstTrial(order, Some(swaps)) if order.len() == 7 && swaps.len() == 7)
        );
        let verdict = update.iter().rev().find_map(|update| match update {
            Update::Ruling(lines, _) => lines.last().map(|[en, _]| en.clone()),
            _ => None,
        });
        assert_eq!(verdict.as_deref(), Some("verdict: fair"));
        let counted = update.iter().rev().find_map(|update| match update {
            Update::Partial(partial, total) => Some((partial.trials, *total)),
            _ => None,
        });
        assert_eq!(counted, Some((20_000, 20_000)), "then its verdict is clear");
        assert!(matches!(update.last(), Some(Update::Over)));
    }

    #[test]
    fn a_program_that_fails_ends_the_run() {
        let what = ShuffleUnderTest::Program("if rand(30) == 7 { a.pop(); }".into());
        let update = all_updates(of(&Request::Run(1, experiment(what))).unwrap(), 4.0);
        assert!(
            matches!(
                &update[update.len() - 2..],
                [Update::Wrong(_), Update::Over]
            ),
            "{update:?}"
        );
        let endless = ShuffleUnderTest::Program("loop { }".into());
        assert!(
            matches!(of(&Request::Run(1, experiment(endless))), Err(Update::Wrong(error)) if error.line == 1)
        );
    }
}
