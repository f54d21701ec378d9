//! Makes the runs of an experiment. A run has no checkpoints, frames or printed output.

use super::{Design, Measure};
use crate::erased::{AnyCommand, AnyEntry, AnyWorld, DynJudgedLog, WorldType};
use crate::player::long_command::{LongCommand, OutputMode};
use crate::{Expectation, Lesson, MAX_ATTEMPT_COST, Sentence, Value, say};

/// The cost limit of one run, in the unit of [`World::cost`](crate::World::cost): about five seconds.
pub const RUN_COST_MAX: u64 = 10 * MAX_ATTEMPT_COST;

/// All that an experiment's runs depend on.
#[derive(Clone, Debug, PartialEq)]
pub struct Plan {
    /// The name of its world.
    pub world: String,
    /// Its first seed.
    pub seed: u64,
    /// The texts of the lesson's cells that come before each run.
    pub prelude: Vec<String>,
    /// Its fields.
    pub design: Design,
}

/// What one measure gives in one run.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Outcome {
    /// A finite number. A condition or a question gives 1 for yes, and 0 for no.
    Value(f64),
    /// The metric had nothing to measure, as when no leader was ever elected.
    Missing,
    /// A command did not parse, was refused, or got an error from the simulated system.
    Error,
    /// The run would take too long.
    TooLong,
}

/// The result of one run.
#[derive(Clone, Debug, PartialEq)]
pub struct Run {
    /// One for each measure.
    pub outcomes: Vec<Outcome>,
    /// What went wrong, if that is known.
    pub error: Option<Sentence>,
}

impl Outcome {
    /// Its number, if it has one.
    #[must_use]
    pub fn value(self) -> Option<f64> {
        match self {
            Outcome::Value(value) => Some(value),
            _ => None,
        }
    }

    /// The outcome of a measurement.
    #[must_use]
    pub fn of(value: &Value, condition: Option<&Expectation>) -> Outcome {
        let answer = |is_yes: bool| Outcome::Value(f64::from(u8::from(is_yes)));
        match (value, condition) {
            (Value::Missing, Some(condition)) if condition.number.is_some() => Outcome::Missing,
            (value, Some(condition)) => answer(condition.is_met(value)),
            (Value::Number(number, _), None) if number.is_finite() => Outcome::Value(*number),
            (Value::Text(text), None) if text == "yes" || text == "no" => answer(text == "yes"),
            _ => Outcome::Missing,
        }
    }
}

impl Plan {
    /// The plan of an experiment in a lesson.
    ///
    /// # Errors
    /// It starts after a cell that the lesson lacks, or in another world than that cell's.
    pub fn new(lesson: &Lesson, design: Design) -> Result<Plan, Sentence> {
        let world = design.world.as_ref().unwrap_or(&lesson.world).clone();
        let mut prelude = Vec::new();
        if let Some(from) = &design.from {
            let Some(last) = lesson.cells().position(|cell| cell.id == *from) else {
                return Err(say!("there is no cell `#{from}`", "没有单元格 `#{from}`"));
            };
            if world != lesson.world {
                return Err(say!(
                    "the cell `#{from}` does not run in the world `{world}`; remove `from:` or `world:`",
                    "单元格 `#{from}` 不在 `{world}` 中运行；请删去 `from:` 或 `world:`",
                ));
            }
            prelude.extend(lesson.cells().take(last + 1).map(|it| it.input.clone()));
        }
        Ok(Plan {
            world,
            seed: lesson.seed,
            prelude,
            design,
        })
    }

    /// The case of a run, and its seed.
    #[must_use]
    pub fn case_and_seed(&self, run: usize) -> (usize, u64) {
        let cases = self.design.cases();
        (run % cases, self.seed.wrapping_add((run / cases) as u64))
    }
}

/// Makes any of a plan's runs. Each thread or worker has one.
pub struct Runner {
    world_type: &'static dyn WorldType,
    plan: Plan,
    /// The metric of each measure, and its condition.
    measures: Vec<(String, Option<Expectation>)>,
    /// The commands of each case that has been run.
    cases: Vec<Option<Result<Vec<AnyCommand>, Failure>>>,
    /// The world after the prelude on the latest seed, which the next runs are likely to share.
    start: Option<(u64, AnyWorld)>,
}

#[derive(Clone)]
pub(super) struct Failure(Outcome, Sentence);

/// The end of a run.
struct Played {
    world: AnyWorld,
    log: Box<dyn DynJudgedLog>,
    /// The first error that it has gone on after.
    ignored: Option<Sentence>,
}

impl Runner {
    /// A runner for a plan, whose world must be of this type.
    #[must_use]
    pub fn new(world_type: &'static dyn WorldType, plan: Plan) -> Runner {
        assert_eq!(world_type.name(), plan.world);
        let split = |measure: &Measure| (measure.metric(), measure.condition());
        Runner {
            world_type,
            measures: plan.design.measures.iter().map(split).collect(),
            cases: vec![None; plan.design.cases()],
            start: None,
            plan,
        }
    }

    /// Makes the run with this index.
    pub fn run(&mut self, index: usize) -> Run {
        let (case, seed) = self.plan.case_and_seed(index);
        let Played {
            world,
            log,
            ignored,
        } = match self.play(case, seed) {
            Ok(played) => played,
            Err(Failure(outcome, why)) => {
                return Run {
                    outcomes: vec![outcome; self.measures.len()],
                    error: Some(why),
                };
            }
        };
        let (_, start) = self.start.as_ref().expect("the run has started from it");
        let mut error = None;
        let measure = |(metric, condition): &(String, Option<Expectation>)| {
            let Some(measured) = log.measure(metric, &**start, &*world) else {
                error = Some(say!("there is no metric `{metric}`", "没有指标 `{metric}`"));
                return Outcome::Missing;
            };
            Outcome::of(&measured.value, condition.as_ref())
        };
        let outcomes = Vec::from_iter(self.measures.iter().map(measure));
        // An error that was ignored may be why there is nothing to measure.
        let error = error.or(ignored.filter(|_| outcomes.contains(&Outcome::Missing)));
        Run { outcomes, error }
    }

    fn play(&mut self, case: usize, seed: u64) -> Result<Played, Failure> {
        let (world_type, design) = (self.world_type, &self.plan.design);
        let commands =
            self.cases[case].get_or_insert_with(|| parse(world_type, &design.commands_of(case)));
        let commands = commands.as_ref().map_err(Failure::clone)?;
        self.start.take_if(|(of, _)| *of != seed);
        let (_, start) = self.start.get_or_insert_with(|| {
            let mut world = world_type.new_world(seed);
            world.narrow_to(&Vec::from_iter(self.measures.iter().map(|it| &*it.0)));
            for cell in &self.plan.prelude {
                // The lesson's own errors are part of its story.
                for command in world_type.parse_each(cell).flatten() {
                    world.apply(command);
                }
            }
            (seed, world)
        });
        let (mut world, mut log) = (start.clone(), world_type.empty_judged_log());
        let mut ignored = None;
        for command in commands {
            let entry = apply(&mut world, command.clone())?;
            let refusal = entry.refusal().map(|it| it.message.clone());
            if let Some(why) = refusal.or_else(|| Some(world.error_reply(&*entry)?.into())) {
                let error = error_in(&command.to_string(), &why);
                if !design.ignores_errors {
                    return Err(Failure(Outcome::Error, error));
                }
                let (en, zh) = error.both();
                ignored.get_or_insert_with(|| {
                    say!("{en}, after which the run went on", "{zh}，之后继续运行")
                });
            }
            log.add(entry);
        }
        Ok(Played {
            world,
            log,
            ignored,
        })
    }
}

pub(super) fn parse(world_type: &dyn WorldType, text: &str) -> Result<Vec<AnyCommand>, Failure> {
    let commands = parse_commands(world_type, text).map_err(|why| Failure(Outcome::Error, why))?;
    let costs = commands.iter().map(|command| world_type.cost(&**command));
    match costs.fold(0, u64::saturating_add) > RUN_COST_MAX {
        true => Err(too_long()),
        false => Ok(commands),
    }
}

pub(super) fn parse_commands(
    world_type: &dyn WorldType,
    text: &str,
) -> Result<Vec<AnyCommand>, Sentence> {
    let commands = world_type.parse_script(text);
    commands.map_err(|it| error_in(&text[it.at], &it.error.message))
}

/// Applies a command, and gives up if its world says that it is overdue.
pub(super) fn apply(world: &mut AnyWorld, command: AnyCommand) -> Result<AnyEntry, Failure> {
    let mut long = match LongCommand::of(command, &**world) {
        Ok(long) => long,
        Err(short) => return Ok(world.apply(short)),
    };
    while long.advance(&**world, OutputMode::Lazy) {
        if long.is_overdue() {
            return Err(too_long());
        }
    }
    Ok(long.commit(world))
}

fn error_in(command: &str, why: &Sentence) -> Sentence {
    let command = command.lines().next().unwrap_or_default();
    let (en, zh) = why.both();
    say!("`{command}`: {en}", "`{command}`：{zh}")
}

fn too_long() -> Failure {
    let why = [
        "a run may take only a few seconds; use shorter commands",
        "一次运行最多只能用几秒钟；请缩短命令",
    ];
    Failure(Outcome::TooLong, why.into())
}
