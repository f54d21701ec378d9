//! Runs, checks and records the experiments of a lesson, on threads.

use std::num::NonZero;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::mpsc;
use std::thread;

use lesson::experiment::{Grid, Plan, Results, Run, Runner};
use lesson::{CheckReport, Diagnostic, Experiment, Lesson, Metric, MetricKind, WorldType};

use crate::worlds;

/// The stack of a thread. An interpreter in a world recurses as deeply as on the main thread.
pub const STACK_BYTES: usize = 16 << 20;

/// The number of threads that run at once on this machine.
#[must_use]
pub fn cores() -> usize {
    thread::available_parallelism().map_or(1, NonZero::get)
}

/// The plan of an experiment, if its world has its commands and its metrics.
///
/// # Errors
/// Each mistake, with its line.
pub fn plan(lesson: &Lesson, experiment: &Experiment) -> Result<Plan, Vec<Diagnostic>> {
    let error = |line: usize, message: String| Diagnostic {
        file: lesson.file.clone(),
        line,
        message: message.into(),
    };
    let plan = Plan::new(lesson, experiment.design()).expect("the lesson's parser has checked it");
    let Some(world_type) = worlds::world_type(&plan.world) else {
        let line = experiment.line_of("world", 0);
        return Err(vec![error(line, worlds::unknown_world(&plan.world))]);
    };
    let design = &plan.design;
    let mut errors = Vec::new();
    // A value that only some cases cannot take is a finding, which the chart counts.
    let parsed = |case| world_type.parse_script(&design.commands_of(case));
    if let Err(first) = parsed(0)
        && (1..design.cases()).all(|case| parsed(case).is_err())
    {
        let line = experiment.line_of("run", 0) + first.line - 1;
        errors.push(error(line, first.error.to_string()));
    }
    let list = worlds::metrics(&plan.world).unwrap_or_default();
    let metrics = design.describe(&list);
    for (nth, (measure, metric)) in design.measures.iter().zip(&metrics).enumerate() {
        let problem = metric_problem(world_type, &measure.metric(), metric, &metrics[0]);
        errors.extend(problem.map(|it| error(experiment.line_of("measure", nth), it)));
    }
    if errors.is_empty() {
        Ok(plan)
    } else {
        Err(errors)
    }
}

/// Why a measure cannot be plotted beside the first.
fn metric_problem(
    world_type: &dyn WorldType,
    id: &str,
    metric: &Metric,
    first: &Metric,
) -> Option<String> {
    let fresh = world_type.new_world(1);
    if world_type
        .empty_judged_log()
        .measure(id, &*fresh, &*fresh)
        .is_none()
    {
        return Some(worlds::unknown_metric(world_type.name(), id));
    }
    if metric.kind == MetricKind::Text {
        return Some(format!(
            "`{id}` is a text, which cannot be plotted; `measure: {id} = ..` plots how often it has that value"
        ));
    }
    (metric.unit != first.unit).then(|| {
        format!(
            "`{}` has another unit than `{}`, and a chart has one axis; give it an experiment of its own",
            metric.id, first.id
        )
    })
}

/// Makes all runs of a [`plan`] on some threads. `progress` gets the number that are done.
#[must_use]
pub fn run(plan: &Plan, threads: usize, progress: impl FnMut(usize)) -> Results {
    let all = Vec::from_iter(0..plan.design.runs());
    run_some(plan, &all, threads, progress)
}

/// Like [`run`], for the runs with these indexes.
///
/// # Panics
/// If the plan's world does not exist.
#[must_use]
pub fn run_some(
    plan: &Plan,
    indexes: &[usize],
    threads: usize,
    mut progress: impl FnMut(usize),
) -> Results {
    let next = AtomicUsize::new(0);
    let mut runs: Vec<(usize, Run)> = Vec::with_capacity(indexes.len());
    // Each thread gets many batches, so that they finish together.
    let batch = (indexes.len() / threads / 100).clamp(1, 500);
    let (send, receive) = mpsc::channel::<Vec<(usize, Run)>>();
    thread::scope(|scope| {
        for _ in 0..threads.min(indexes.len()) {
            let (next, send) = (&next, send.clone());
            let work = move || {
                let world_type = worlds::world_type(&plan.world).expect("the plan was checked");
                let mut runner = Runner::new(world_type, plan.clone());
                while let Some(taken) = indexes
                    .chunks(batch)
                    .nth(next.fetch_add(1, Ordering::Relaxed))
                {
                    let done = taken.iter().map(|&index| (index, runner.run(index)));
                    send.send(done.collect())
                        .expect("the receiver outlives the threads");
                }
            };
            let builder = thread::Builder::new().stack_size(STACK_BYTES);
            builder.spawn_scoped(scope, work).expect("a thread starts");
        }
        drop(send);
        for done in receive {
            runs.extend(done);
            progress(runs.len());
        }
    });
    let list = worlds::metrics(&plan.world).unwrap_or_default();
    let mut results = Results::new(plan.clone(), &list);
    results.add(runs);
    results
}

/// The table that a lesson records of some results.
#[must_use]
pub fn table(results: &Results) -> String {
    let design = &results.plan().design;
    results.grid().table(design, results.metrics())
}

/// Runs a lesson's experiments, and compares them with their recorded tables.
#[must_use]
pub fn check(lesson: &Lesson) -> CheckReport {
    let check = |experiment: &Experiment| {
        let plan = match plan(lesson, experiment) {
            Ok(plan) => plan,
            Err(errors) => return errors.into(),
        };
        let message = match &experiment.recorded {
            None => "the table of the experiment is not recorded yet".to_owned(),
            Some(recorded) => {
                let results = run(&plan, cores(), |_| {});
                let found = table(&results);
                // An editor may have aligned the columns in its own way.
                let read = |table| Grid::read(table, &plan.design, results.metrics());
                if read(recorded) == read(&found) {
                    return CheckReport::default();
                }
                let difference = lesson::diff(recorded, &found);
                format!(
                    "the experiment gives something other than its recorded table:\n{difference}"
                )
            }
        };
        let error = Diagnostic {
            file: lesson.file.clone(),
            line: experiment.line,
            message: message.into(),
        };
        CheckReport {
            errors: vec![error],
            needs_recording: true,
        }
    };
    lesson.experiments().map(check).collect()
}

/// Returns a lesson's source with the current table of each experiment.
///
/// # Errors
/// An experiment cannot run.
pub fn record(source: &str, lesson: &Lesson) -> Result<String, Vec<Diagnostic>> {
    let table = |experiment| Ok(table(&run(&plan(lesson, experiment)?, cores(), |_| {})));
    let tables = lesson
        .experiments()
        .map(table)
        .collect::<Result<_, Vec<_>>>()?;
    lesson::record_tables(source, lesson, tables)
}
