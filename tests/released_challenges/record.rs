//! Reads and extends tests/compat/challenges.jsonl.

use std::fs;
use std::path::Path;

use lesson::{Block, Challenge, ChallengeKind, Comparison, Condition, Lesson};
use lesson::{SeedQuota, Test, When};
use serde::{Deserialize, Serialize};

/// One version of a challenge.
#[derive(Deserialize, Serialize)]
pub(super) struct Released {
    pub lesson: String,
    pub id: String,
    /// The cells that lead to its initial world.
    pub start: Vec<String>,
    /// The fields that decide a verdict, as a lesson spells them.
    pub rules: Vec<String>,
    /// Its `solution:` and every `accepts:`, without comments.
    pub answers: Vec<String>,
    /// Whether a release made it stricter before there was a record. Only its answers still bind.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub was_tightened: bool,
}

impl Released {
    pub(super) fn of(lesson: &Lesson, challenge: &Challenge) -> Released {
        let mut rules = Vec::new();
        let mut start = Vec::new();
        let mut answers = Vec::new();
        let accepts = challenge.accepts.iter().map(|example| &example.text);
        match &challenge.work {
            ChallengeKind::Commands { solution, .. } => {
                let cells = lesson.cells().take(challenge.cells_before(lesson));
                start.extend(cells.map(|cell| cell.input.clone()));
                answers.extend(
                    [solution]
                        .into_iter()
                        .chain(accepts)
                        .map(|it| uncommented(it)),
                );
            }
            ChallengeKind::Program { solution, .. } => {
                rules.push("program: any".to_owned());
                answers.extend([solution].into_iter().chain(accepts).cloned());
            }
        }
        rules.extend(challenge.limit.map(|limit| format!("limit: {limit}")));
        if challenge.seeds > 1 {
            rules.push(format!("over: {}", challenge.seeds));
        }
        rules.extend(challenge.conditions.iter().flat_map(fields));
        Released {
            lesson: lesson.id.clone(),
            id: challenge.id.clone(),
            start,
            rules,
            answers,
            was_tightened: false,
        }
    }

    /// A challenge with the recorded rules, as today's parser reads them.
    pub(super) fn challenge(&self) -> Challenge {
        let rules = self.rules.iter().map(|rule| rule.replace('\n', "\n  "));
        let rules = Vec::from_iter(rules).join("\n");
        let block = format!("````challenge #c\nGoal.\n{rules}\nsolution: any\nwhy: Reason.\n````");
        let source = format!("---\nworld: any\n---\n# Title\n\n{block}\n");
        let mut lesson = Lesson::parse_in_course(&source, "released/en.md").expect(&source);
        let Some(Block::Challenge(challenge)) = lesson.blocks.pop() else {
            panic!("no challenge in {source}");
        };
        challenge
    }
}

/// An example's first lines may say what it is for.
fn uncommented(answer: &str) -> String {
    let lines = answer.split_inclusive('\n');
    lines.skip_while(|line| line.starts_with('#')).collect()
}

/// The fields of a condition, without its `miss:`.
pub(super) fn fields(condition: &Condition) -> Vec<String> {
    let mut fields = match &condition.test {
        Test::Probe(probe) => {
            let prints = probe.prints.iter().map(|it| format!("prints: {it}"));
            Vec::from_iter(
                [format!("then: {}", probe.command)]
                    .into_iter()
                    .chain(prints),
            )
        }
        Test::Trace(pattern) => vec![format!("trace: {pattern}")],
        Test::Never(pattern) => vec![format!("never: {pattern}")],
        Test::Allow(verbs) => vec![format!("allow: {}", verbs.names.join(", "))],
        Test::Forbid(verbs) => vec![format!("forbid: {}", verbs.names.join(", "))],
        Test::Expect(it) => {
            let key = match it.when {
                When::Afterwards => "expect",
                When::Ever => "ever",
                When::Always => "always",
            };
            let mut signs = Comparison::ALL.into_iter();
            let (sign, _) = signs.find(|(_, of)| *of == it.comparison).unwrap();
            let quote = if it.number.is_some() { "" } else { "\"" };
            let (metric, goal) = (&it.metric, &it.goal);
            vec![format!("{key}: {metric} {sign} {quote}{goal}{quote}")]
        }
    };
    match condition.holds {
        SeedQuota::All => {}
        SeedQuota::None => fields.push("holds: none".to_owned()),
        SeedQuota::AtMost(share) => fields.push(format!("holds: at most {share} %")),
        SeedQuota::AtLeast(share) => fields.push(format!("holds: at least {share} %")),
    }
    fields
}

pub(super) fn read(file: &Path) -> Vec<Released> {
    let text = fs::read_to_string(file).unwrap();
    let parse = |line| serde_json::from_str(line).expect(line);
    text.lines().map(parse).collect()
}

/// Adds the versions and the answers that the record lacks.
pub(super) fn add<'a>(file: &Path, lessons: impl Iterator<Item = &'a Lesson>) {
    let mut record = read(file);
    for lesson in lessons {
        for block in &lesson.blocks {
            if let Block::Challenge(challenge) = block {
                insert(&mut record, Released::of(lesson, challenge));
            }
        }
    }
    write(file, record);
}

fn insert(record: &mut Vec<Released>, mut new: Released) {
    let is_own = |old: &Released| old.lesson == new.lesson && old.id == new.id;
    // An answer is replayed for one version only.
    for old in record.iter().filter(|old| is_own(old)) {
        new.answers.retain(|answer| !old.answers.contains(answer));
    }
    let mut own = record.iter_mut().filter(|old| is_own(old));
    match own.find(|old| old.rules == new.rules && old.start == new.start) {
        Some(same) => same.answers.append(&mut new.answers),
        None => record.push(new),
    }
}

fn write(file: &Path, mut record: Vec<Released>) {
    // The sort is stable, so a challenge's versions stay in the order of their releases.
    record.sort_by(|a, b| (&a.lesson, &a.id).cmp(&(&b.lesson, &b.id)));
    let line = |it| serde_json::to_string(it).unwrap() + "\n";
    fs::write(file, String::from_iter(record.iter().map(line))).unwrap();
}
