//! Looks a world up by name, and runs generic code on it.

#[cfg(feature = "script")]
use lesson::{CheckReport, Diagnostic, Lesson};
use lesson::{Metric, World, WorldType};
use world_kit::{Declaration, Declared};

#[cfg(feature = "script")]
use crate::experiments;

/// A visitor: code that is generic over the world, and runs on one chosen by name.
pub trait Task {
    /// The result of the visit.
    type Output;

    /// Runs the task on the world `W`.
    fn run<W: World>(self) -> Self::Output;
}

macro_rules! list {
    ($($world:ident => $type:ty, $stage:ty, $package:literal;)+) => {
        /// The names of all worlds, as used in lessons and links.
        pub const NAMES: [&str; [$(<$type>::NAME),+].len()] = [$(<$type>::NAME),+];

        /// Runs a task on the world with this name; `None` if there is no such world.
        pub fn visit<T: Task>(name: &str, task: T) -> Option<T::Output> {
            $(if name == <$type>::NAME {
                return Some(task.run::<$type>());
            })+
            None
        }

        /// What the world with this name declares.
        pub(crate) fn declaration(name: &str) -> Option<Declaration> {
            $(if name == <$type>::NAME {
                return Some(<$type>::DECLARATION);
            })+
            None
        }
    };
}

world_list::for_worlds!(list);

/// The code-fence language of a world's cells in a lesson: usually its name, but `etcdctl` for `etcd`.
#[must_use]
pub fn language(world: &str) -> Option<&'static str> {
    struct Language;
    impl Task for Language {
        type Output = &'static str;
        fn run<W: World>(self) -> &'static str {
            W::LANGUAGE
        }
    }
    visit(world, Language)
}

/// The world with this name, as a value.
#[must_use]
pub fn world_type(world: &str) -> Option<&'static dyn WorldType> {
    struct TypeOf;
    impl Task for TypeOf {
        type Output = &'static dyn WorldType;
        fn run<W: World>(self) -> Self::Output {
            lesson::world_type::<W>()
        }
    }
    visit(world, TypeOf)
}

/// The metrics of the world with this name.
#[must_use]
pub fn metrics(world: &str) -> Option<Vec<Metric>> {
    struct Metrics;
    impl Task for Metrics {
        type Output = Vec<Metric>;
        fn run<W: World>(self) -> Vec<Metric> {
            W::reference().metrics
        }
    }
    visit(world, Metrics)
}

/// The error for a metric that a world lacks, with those that were probably meant.
#[must_use]
pub fn unknown_metric(world: &str, metric: &str) -> String {
    lesson::unknown_metric(world, metric, &nearest_metrics(world, metric))
}

/// The error for a world that does not exist.
pub(crate) fn unknown_world(world: &str) -> String {
    lesson::format::notebook::unknown_world(world, &NAMES).to_string()
}

/// The metrics of a world whose names are most like that of `unknown`, the nearest first.
fn nearest_metrics(world: &str, unknown: &str) -> Vec<String> {
    const SUGGESTED: usize = 4;
    let listed = metrics(world).unwrap_or_default();
    let mut known = Vec::from_iter(listed.iter().map(|metric| metric.id.as_str()));
    let name = |metric: &str| metric.split(' ').next().unwrap_or_default().to_lowercase();
    let unknown = name(unknown);
    // `latency.p99` is near `a.p99`, and `depth` near `channel.depth`.
    let likeness = |metric: &str| {
        let name = name(metric);
        let shares_word = name
            .split(['.', '-'])
            .any(|word| unknown.split(['.', '-', '_']).any(|it| it == word));
        let bonus = u8::from(shares_word) + u8::from(name.ends_with(&unknown));
        strsim::jaro_winkler(&name, &unknown) + f64::from(bonus)
    };
    known.sort_by(|a, b| likeness(b).total_cmp(&likeness(a)));
    known
        .into_iter()
        .take(SUGGESTED)
        .map(str::to_owned)
        .collect()
}

/// Judges a [submission](lesson::exercise::submission): an exercise in Go, or else a shuffle program.
///
/// # Errors
/// If there is no such exercise, or the shuffle program has an error.
#[cfg(feature = "script")]
pub fn judge(submission: &str) -> Result<Vec<String>, lesson::ProgramError> {
    let Some((name, program)) = lesson::exercise::split_submission(submission) else {
        return shuffle_world::script::judge(submission);
    };
    let exercise = exercises::find(name).ok_or_else(|| lesson::ProgramError {
        line: 1,
        column: 1,
        message: format!("there is no exercise `{name}`; `lockstep exercise` lists them"),
    })?;
    Ok(exercise
        .judge(program)
        .lines()
        .iter()
        .map(ToString::to_string)
        .collect())
}

/// The whole report on a program for the exercise with this name.
#[cfg(feature = "script")]
#[must_use]
pub fn judge_exercise(name: &str, program: &str) -> lesson::exercise::Report {
    exercises::judge(name, program)
}

/// Plays a whole lesson on its world, and returns the checks that fail.
#[cfg(feature = "script")]
#[must_use]
pub fn check(lesson: &Lesson) -> Vec<Diagnostic> {
    check_report(lesson).errors
}

/// Like [`check`], and also tells whether [`record`] would fix an error.
#[cfg(feature = "script")]
#[must_use]
pub fn check_report(lesson: &Lesson) -> CheckReport {
    struct Check<'a>(&'a Lesson);
    impl Task for Check<'_> {
        type Output = CheckReport;
        fn run<W: World>(self) -> CheckReport {
            let nearest = |unknown: &str| nearest_metrics(W::NAME, unknown);
            lesson::check_report::<W>(self.0, &judge, &nearest)
        }
    }
    match visit(&lesson.world, Check(lesson)) {
        Some(report) => CheckReport::from_iter([report, experiments::check(lesson)]),
        None => vec![unknown(lesson)].into(),
    }
}

/// Returns a lesson's source with its recorded outputs updated.
///
/// # Errors
/// If the lesson cannot be played.
#[cfg(feature = "script")]
pub fn record(source: &str, lesson: &Lesson) -> Result<String, Vec<Diagnostic>> {
    struct Record<'a>(&'a str, &'a Lesson);
    impl Task for Record<'_> {
        type Output = Result<String, Vec<Diagnostic>>;
        fn run<W: World>(self) -> Self::Output {
            lesson::record::<W>(self.0, self.1, &judge)
        }
    }
    let recorded = visit(&lesson.world, Record(source, lesson));
    let recorded = recorded.unwrap_or_else(|| Err(vec![unknown(lesson)]))?;
    if lesson.experiments().next().is_none() {
        return Ok(recorded);
    }
    // The cells' outputs have moved the experiments to other lines.
    experiments::record(
        &recorded,
        &Lesson::parse_in_course(&recorded, &lesson.file)?,
    )
}

#[cfg(feature = "script")]
fn unknown(lesson: &Lesson) -> Diagnostic {
    let message = unknown_world(&lesson.world);
    Diagnostic {
        file: lesson.file.clone(),
        line: 1,
        message: message.into(),
    }
}
