//! Measuring the metrics of a challenge's run.

use lesson::{Entry, JudgedRun, Value, World, parse_script};

fn run<W: World>(world: &mut W, script: &str) -> Vec<Entry<W>> {
    let commands = parse_script::<W>(script).unwrap_or_else(|error| panic!("{script}: {error}"));
    let apply = |command| Entry {
        outcome: world.apply(&command),
        command,
    };
    commands.into_iter().map(apply).collect()
}

/// Asserts lines of `metric: value` after `script`, in a challenge that starts after `setup`.
#[track_caller]
pub fn measures<W: World>(setup: &str, script: &str, expected: &str) {
    let mut start = W::new(1);
    run(&mut start, setup);
    let mut world = start.clone();
    let log = run(&mut world, script);
    let run = JudgedRun {
        start: &start,
        world: &world,
        log: &log,
    };
    let wrong = expected.lines().filter_map(|line| {
        let (metric, expected) = line.rsplit_once(": ").expect("a metric and its value");
        let value = match W::measure(metric, &run).map(|it| it.value) {
            None => "no metric".to_owned(),
            Some(Value::Missing) => "none".to_owned(),
            Some(Value::Number(number, _)) => number.to_string(),
            Some(Value::Text(text)) => text,
        };
        (value != expected).then(|| format!("`{metric}` is {value}, not {expected}"))
    });
    let wrong = wrong.collect::<Vec<_>>().join("\n");
    assert!(wrong.is_empty(), "after\n{script}\n{wrong}");
}
