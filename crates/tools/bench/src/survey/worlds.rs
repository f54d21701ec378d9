//! An experiment in each world, against applying the same commands to the world directly.

use lesson::experiment::{Design, Measure, Outcome, Plan, Runner};
use lesson::{Reference, World, WorldType};
use serde_json::{Value, json};

use super::Row;
use crate::stopwatch::seconds;

const SEEDS: usize = 5;

/// The first starter and the first result of each world, which make the experiments of the page and of the program.
pub(super) fn starters() -> Vec<Value> {
    let starter = |world| {
        let reference = reference(world);
        json!({ "world": world, "commands": reference.starters[0].1, "metric": first_result(&reference) })
    };
    labs::worlds::NAMES.map(starter).into()
}

/// A run has all starters of its world, once or ten times over.
pub(super) fn rows() -> Vec<Row> {
    let row = |world: &str| {
        let world_type = labs::worlds::world_type(world).expect("it is listed");
        let reference = reference(world);
        let scripts = reference
            .starters
            .iter()
            .map(|(_, script)| format!("{script}\n"));
        let (once, metric) = (String::from_iter(scripts), first_result(&reference));
        // The first run fills caches that the later ones would get for free.
        apply(world_type, &once);
        let directly = seconds(&mut || apply(world_type, &once));
        let mut is_refused = false;
        let times = [1, 10].map(|times| {
            seconds(&mut || {
                let finished = experiment(world_type, once.repeat(times), metric);
                is_refused |= finished < SEEDS as u64;
                finished
            })
        });
        let refusal = if is_refused {
            "; a run was refused"
        } else {
            ""
        };
        Row {
            work: format!("{world}: {SEEDS} runs of its starters, once and ten times over"),
            seconds: times,
            remark: format!("{:.1} times the world alone{refusal}", times[0] / directly),
        }
    };
    labs::worlds::NAMES.map(row).into()
}

/// Returns how many runs were played to their end.
fn experiment(world_type: &'static dyn WorldType, commands: String, metric: &str) -> u64 {
    let plan = Plan {
        world: world_type.name().to_owned(),
        seed: 1,
        prelude: Vec::new(),
        design: Design {
            commands,
            measures: vec![Measure::of(metric)],
            seeds: SEEDS,
            // A repeated starter may create what exists already.
            ignores_errors: true,
            ..Design::default()
        },
    };
    let mut runner = Runner::new(world_type, plan);
    let outcomes = (0..SEEDS).flat_map(|run| runner.run(run).outcomes);
    let is_finished = |it: &Outcome| !matches!(it, Outcome::Error | Outcome::TooLong);
    outcomes.filter(is_finished).count() as u64
}

fn apply(world_type: &dyn WorldType, script: &str) -> u64 {
    let commands = world_type.parse_script(script).expect("starters parse");
    let mut events = 0;
    for seed in 1..=SEEDS as u64 {
        let mut world = world_type.new_world(seed);
        for command in &commands {
            events += world.apply(command.clone()).event_count() as u64;
        }
    }
    events
}

fn first_result(reference: &Reference) -> &str {
    // A metric with a space takes an argument.
    let mut metrics = reference.metrics.iter();
    let found = metrics.find(|it| it.is_result() && !it.id.contains([' ', '<']));
    &found.expect("every world has a result").id
}

fn reference(world: &str) -> Reference {
    struct Read;
    impl labs::worlds::Task for Read {
        type Output = Reference;
        fn run<W: World>(self) -> Reference {
            W::reference()
        }
    }
    labs::worlds::visit(world, Read).expect("it is listed")
}
