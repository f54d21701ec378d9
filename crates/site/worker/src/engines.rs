//! The jobs of the `worker` program: experiments with the built-in engines.

use balance::generator::Kind;
use balance::run::Settings;
use balance::{Refusal, Shuffle};
use lesson::{Job, Progress};
use load_world::trials::{SEEDS, StormJob, StormSeeds, Sweep, TailLatencyJob, TailSettings};
use shuffle_world::trials::{PartialResult, ShuffleJob};

use crate::work::{FIRST_BUDGET, Task, refused};
use crate::{Experiment, Request, ServiceExperiment, ShuffleUnderTest, Update, Work};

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
                    shuffle_work(experiment, kind, name).map_err(refused)
                }
                ShuffleUnderTest::Program(_) => Err(no_script_engine()),
            }
        }
        Request::Serve(_, service) => Ok(service_work(*service)),
        Request::Judge(..) | Request::Stop => Err(no_script_engine()),
    }
}

/// The page sends such requests to `script_worker`.
fn no_script_engine() -> Update {
    Update::Refused("this worker has no script engine".to_owned())
}

fn shuffle_work(experiment: &Experiment, kind: Kind, name: &str) -> Result<Work, Refusal> {
    let Experiment {
        n, seed, trials, ..
    } = *experiment;
    let shuffle = match Shuffle::named(name, n)? {
        Shuffle::TwoRandom { .. } => Shuffle::TwoRandom {
            swaps: experiment.k,
        },
        other => other,
    };
    let settings = Settings {
        shuffle,
        n,
        generator: kind,
        seed,
    };
    let tasks: Vec<Box<dyn Task>> = vec![Box::new(CountingTask {
        job: ShuffleJob::new(settings, trials)?,
        trials,
    })];
    Ok(Work::new(tasks, Vec::new(), FIRST_BUDGET))
}

/// A job that counts trials.
struct CountingTask<J> {
    job: J,
    trials: u64,
}

impl<J: Job<Partial = PartialResult>> Task for CountingTask<J> {
    fn advance(&mut self, budget: u64) -> Progress {
        self.job.advance(budget)
    }

    fn news(&self) -> Update {
        Update::Partial(Box::new(self.job.partial()), self.trials)
    }
}

/// The first budget: this many requests are quick to simulate, and enough for a first picture.
const FIRST_REQUESTS: u64 = 100_000;

fn service_work(service: ServiceExperiment) -> Work {
    match service {
        ServiceExperiment::Tail(services, with_loads) => {
            let tail = JobTask(TailLatencyJob::new(services), |it| {
                Update::Tails(Box::new(it))
            });
            let mut tasks: Vec<Box<dyn Task>> = vec![Box::new(tail)];
            if with_loads {
                tasks.push(Box::new(JobTask(
                    Sweep::new(services.by_load()),
                    Update::Loads,
                )));
            }
            tasks.push(Box::new(JobTask(
                Sweep::new(services.by_seed()),
                Update::Luck,
            )));
            Work::new(tasks, Vec::new(), FIRST_REQUESTS)
        }
        ServiceExperiment::Storm(stormy) => {
            let first = TailSettings::first_seed(stormy.seed);
            let seeds = StormSeeds::new(stormy, first, SEEDS);
            let tasks: Vec<Box<dyn Task>> = vec![
                Box::new(JobTask(StormJob::new(&stormy), |it| {
                    Update::Storms(Box::new(it))
                })),
                Box::new(JobTask(seeds, Update::Recoveries)),
            ];
            Work::new(tasks, Vec::new(), load_world::trials::STORM_SECONDS)
        }
    }
}

/// Adapts a job to a task, with a function that converts its results to updates.
struct JobTask<J: Job>(J, fn(J::Partial) -> Update);

impl<J: Job> Task for JobTask<J> {
    fn advance(&mut self, budget: u64) -> Progress {
        self.0.advance(budget)
    }

    fn news(&self) -> Update {
        (self.1)(self.0.partial())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tests::{all_updates, experiment};

    #[test]
    fn a_run_tells_what_it_counts_and_then_that_it_is_over() {
        // Slices of 8 ms keep their size. Slower ones shrink to a single trial within the first 2,700.
        for (tick, trials) in [(8.0, 50_000), (40.0, 3_000)] {
            let what = ShuffleUnderTest::Shuffle("two_random_n_swaps".into());
            let experiment = Experiment {
                trials,
                ..experiment(what)
            };
            let update = all_updates(of(&Request::Run(1, experiment)).unwrap(), tick);
            let partials: Vec<u64> = update
                .iter()
                .filter_map(|update| match update {
                    Update::Partial(partial, total) if *total == trials => Some(partial.trials),
                    _ => None,
                })
                .collect();
            assert_eq!(partials[0], FIRST_BUDGET, "the first slice is told");
            assert!(partials.len() > 2 && partials.is_sorted(), "{partials:?}");
            assert_eq!(partials.last(), Some(&trials));
            assert!(matches!(update.last(), Some(Update::Over)));
        }
    }

    #[test]
    fn a_stopped_run_tells_what_is_known() {
        let what = ShuffleUnderTest::Shuffle("sattolo".into());
        let mut work = of(&Request::Run(1, experiment(what))).unwrap();
        work.slice(|| 0.0);
        let stopped = work.stop();
        assert!(
            matches!(&stopped[..], [Update::Partial(partial, _), Update::Over] if partial.trials == FIRST_BUDGET)
        );
    }

    #[test]
    fn what_the_engine_refuses_is_told() {
        let mut wrong = experiment(ShuffleUnderTest::Shuffle("sattolo".into()));
        wrong.n = 101;
        let Err(Update::Refused(message)) = of(&Request::Run(1, wrong.clone())) else {
            panic!("101 elements are too many")
        };
        assert!(message.contains("101"), "{message}");
        wrong.generator = "dice".into();
        assert!(
            matches!(of(&Request::Run(1, wrong.clone())), Err(Update::Refused(message)) if message.contains("dice"))
        );
    }
}
