//! Parses `challenge` blocks: a goal, the conditions that judge it, hints and a solution.

use super::document::{Fence, is_id};
use super::english::number;
use super::fields::{Field, Fields};
use crate::diagnostic::Diagnostics;
use crate::exercise;
use crate::lesson::{
    Block, Challenge, ChallengeKind, Condition, Example, Probe, SeedQuota, StartingPoint, Test,
    Verbs,
};
use crate::metric::{Comparison, Expectation, When};
use crate::pattern::Pattern;
use crate::prose::Prose;

/// The fields that state a condition, or belong to one.
const CONDITION_KEYS: [&str; 13] = [
    "probe", "prints", "trace", "never", "holds", "allow", "forbid", "miss", "expect", "ever",
    "always", "then", "goal",
];

/// The text of each `goal:` in a challenge's body, in both languages, after the index of the condition above it.
pub(super) fn wording(fence: &Fence) -> Vec<(usize, [String; 2])> {
    let mut conditions: usize = 0;
    let mut wording = Vec::new();
    for field in Fields::read(&fence.body, fence.line).in_order(&CONDITION_KEYS) {
        match field.key.as_str() {
            "goal" => {
                let text = field.value.as_str();
                let (english, chinese) = text.split_once(" / ").unwrap_or((text, text));
                let words = [english, chinese].map(str::to_owned);
                wording.extend(conditions.checked_sub(1).map(|at| (at, words)));
            }
            "prints" | "holds" | "miss" => {}
            _ => conditions += 1,
        }
    }
    wording
}

pub(super) fn challenge(
    fence: &Fence,
    mut fields: Fields,
    earlier: &[Block],
    diagnostics: &mut Diagnostics,
) -> Challenge {
    let line = fence.line;
    let ChallengeProse {
        goal,
        given,
        hints,
        why,
    } = challenge_prose(&mut fields, diagnostics);
    let exercise = fields.one("exercise", diagnostics);
    let start = match &exercise {
        Some(_) => exercise_start(&mut fields, earlier, diagnostics),
        None => fields.one("program", diagnostics),
    };
    let draft = fields.one("draft", diagnostics);
    let solution = fields.require("solution", diagnostics);
    let (solution, solution_line) = solution.map_or((String::new(), line), |field| {
        (field.value + "\n", field.line)
    });
    let accepts = examples(&mut fields, "accepts", diagnostics);
    let rejects = examples(&mut fields, "rejects", diagnostics);
    let from = match fields.one("from", diagnostics) {
        None => StartingPoint::Here,
        Some(field) if field.value == "start" => StartingPoint::Start,
        Some(field) => StartingPoint::Cell(field.value),
    };
    let mut count = |key: &str, unit: &str| {
        let field = fields.one(key, diagnostics)?;
        let digits = field
            .value
            .trim_end_matches('s')
            .trim_end_matches(unit)
            .trim_end();
        let count = number(digits, key, field.line, diagnostics);
        if count == 0 {
            diagnostics.add(field.line, format!("expected at least 1 as `{key}`"));
        }
        Some((count, field.line))
    };
    let limit = count("limit", "command").map(|(limit, _)| limit as usize);
    let over = count("over", "seed");
    let conditions = match &exercise {
        Some(name) => exercise_conditions(name, &mut fields, diagnostics),
        None => conditions(&mut fields, over.is_some(), line, diagnostics),
    };
    let work = match start {
        None => ChallengeKind::Commands {
            draft: draft.map_or(String::new(), |draft| draft.value + "\n"),
            solution,
            line: solution_line,
        },
        Some(start) => {
            let of_a_world = conditions
                .iter()
                .any(|condition| !matches!(condition.test, Test::Trace(_) | Test::Never(_)));
            if let Some(draft) = draft {
                diagnostics.add(
                    draft.line,
                    "`program:` is the initial text; `draft:` is for commands",
                );
            }
            if of_a_world || over.is_some() || limit.is_some() || from != StartingPoint::Here {
                let message = "a program is judged by its verdict: only `trace:` and `never:` go with `program:`";
                diagnostics.add(start.line, message);
            }
            ChallengeKind::Program {
                start: start.value + "\n",
                solution,
            }
        }
    };
    let replaces = fields.one("replaces", diagnostics);
    let known = "given, from, limit, allow, forbid, expect, ever, always, then, probe, prints, trace, never, over, holds, goal, miss, hint, program, exercise, continues, replaces, draft, solution, accepts, rejects or why";
    fields.reject_unknown("challenge", known, &[], diagnostics);
    let (id, seeds) = (fence.id.clone(), over.map_or(1, |(seeds, _)| seeds));
    Challenge {
        id,
        line,
        goal,
        given,
        from,
        limit,
        conditions,
        seeds,
        hints,
        work,
        why,
        accepts,
        rejects,
        replaces: replaces.map(|old| old.value.trim_start_matches('#').to_owned()),
    }
}

/// An exercise's initial text: its `program:`, after the solution of the exercise that it `continues:`.
fn exercise_start(
    fields: &mut Fields,
    earlier: &[Block],
    diagnostics: &mut Diagnostics,
) -> Option<Field> {
    let continued = fields.one("continues", diagnostics);
    let mut start = fields.require("program", diagnostics)?;
    if let Some(continued) = continued {
        match earlier
            .iter()
            .find(|block| block.id() == Some(&continued.value))
        {
            Some(Block::Challenge(
                earlier @ Challenge {
                    work: ChallengeKind::Program { solution, .. },
                    ..
                },
            )) if exercise::name_of(earlier).is_some() => {
                start.value = format!("{solution}\n{}", start.value);
            }
            _ => diagnostics.add(
                continued.line,
                format!("there is no exercise `#{}` above", continued.value),
            ),
        }
    }
    Some(start)
}

/// An exercise's only condition is that its judge passes it.
fn exercise_conditions(
    name: &Field,
    fields: &mut Fields,
    diagnostics: &mut Diagnostics,
) -> Vec<Condition> {
    if !is_id(&name.value) {
        diagnostics.add(
            name.line,
            "expected the name of an exercise; `lockstep exercise` lists them",
        );
    }
    for field in fields.in_order(&CONDITION_KEYS) {
        diagnostics.add(
            field.line,
            format!(
                "an exercise has its own judge, so `{}:` does not go with it",
                field.key
            ),
        );
    }
    vec![Condition {
        test: exercise::condition(&name.value),
        holds: SeedQuota::All,
        miss: Vec::new(),
    }]
}

fn examples(fields: &mut Fields, key: &str, diagnostics: &mut Diagnostics) -> Vec<Example> {
    let fields = fields.unnamed(key, diagnostics);
    let example = |field: Field| {
        if field.value.is_empty() {
            diagnostics.add(field.line, format!("expected an answer after `{key}:`"));
        }
        Example {
            line: field.line,
            text: field.value + "\n",
        }
    };
    fields.into_iter().map(example).collect()
}

/// Parses the conditions in order, each optionally followed by `holds:`, `goal:` and `miss:`. `allow:` and `forbid:` test the
/// commands themselves, which are the same on every seed.
fn conditions(
    fields: &mut Fields,
    over: bool,
    line: usize,
    diagnostics: &mut Diagnostics,
) -> Vec<Condition> {
    let mut conditions: Vec<Condition> = Vec::new();
    let mut held = false;
    for field in fields.in_order(&CONDITION_KEYS) {
        let test = match field.key.as_str() {
            "expect" => Test::Expect(expectation(&field, When::Afterwards, diagnostics)),
            "ever" => Test::Expect(expectation(&field, When::Ever, diagnostics)),
            "always" => Test::Expect(expectation(&field, When::Always, diagnostics)),
            "probe" | "then" => Test::Probe(Probe {
                line: field.line,
                command: field.value,
                prints: None,
            }),
            "trace" => Test::Trace(Pattern(field.value)),
            "never" => Test::Never(Pattern(field.value)),
            "allow" => Test::Allow(verbs(&field, diagnostics)),
            "forbid" => Test::Forbid(verbs(&field, diagnostics)),
            "prints" => {
                match conditions.last_mut().map(|condition| &mut condition.test) {
                    Some(Test::Probe(probe)) if probe.prints.is_none() => {
                        probe.prints = Some(Pattern(field.value))
                    }
                    _ => diagnostics.add(field.line, "expected `probe: ..` before `prints:`"),
                }
                continue;
            }
            // It changes no result, so `Staging` keeps it.
            "goal" => {
                let last = conditions.last().map(|condition| &condition.test);
                if matches!(last, None | Some(Test::Probe(Probe { prints: None, .. }))) {
                    diagnostics.add(field.line, "expected a condition before `goal:`");
                } else if field.value.is_empty() || field.value.contains('\n') {
                    diagnostics.add(field.line, "expected a few words on one line after `goal:`");
                }
                continue;
            }
            "miss" => {
                match conditions.last_mut() {
                    Some(condition) if condition.miss.is_empty() => {
                        condition.miss = field.prose(diagnostics);
                    }
                    _ => diagnostics.add(field.line, "expected a condition before `miss:`"),
                }
                continue;
            }
            _ => {
                let wanted = holds(&field, diagnostics);
                match conditions.last_mut() {
                    Some(condition) if over && !held => condition.holds = wanted,
                    Some(_) if !over => {
                        diagnostics.add(field.line, "`holds:` needs `over: .. seeds`")
                    }
                    _ => diagnostics.add(field.line, "expected a condition before `holds:`"),
                }
                held = true;
                continue;
            }
        };
        held = inspects_commands(&test);
        conditions.push(Condition {
            test,
            holds: SeedQuota::All,
            miss: Vec::new(),
        });
    }
    if conditions
        .iter()
        .all(|condition| inspects_commands(&condition.test))
    {
        diagnostics.add(
            line,
            ["expected a condition: `expect:`, `ever:`, `always:`, `probe:` with `prints:`, `trace:` or `never:`", "缺少判定条件：`expect:`、`ever:`、`always:`、`probe:` 加 `prints:`、`trace:` 或 `never:`"],
        );
    }
    // A probe without `prints:` only sets up the next condition.
    if let Some(Test::Probe(Probe {
        line, prints: None, ..
    })) = conditions.last().map(|last| &last.test)
    {
        diagnostics.add(
            *line,
            [
                "expected `prints: ..` after this probe",
                "这条 `probe:` 之后缺少 `prints: ..`",
            ],
        );
    }
    conditions
}

/// Whether the test inspects the commands rather than their effects. Such a test passes on an empty answer, on every
/// seed.
fn inspects_commands(test: &Test) -> bool {
    matches!(test, Test::Allow(_) | Test::Forbid(_))
}

/// Parses `b.p99 <= 200 ms` or `value c = "3"`. The lesson check verifies that the world has the metric.
fn expectation(field: &Field, when: When, diagnostics: &mut Diagnostics) -> Expectation {
    let split = split_comparison(&field.value);
    let parts = split.unwrap_or(("", Comparison::Equal, ""));
    let expectation = expectation_of(parts, field.line, when);
    if split.is_none() {
        let message = format!(
            "expected a metric, one of = != < <= > >= and a value, such as `{}: lost = 0`; got `{}`",
            field.key, field.value
        );
        diagnostics.add(field.line, message);
    } else if expectation.comparison.is_order() && expectation.number.is_none() {
        diagnostics.add(field.line, format!("expected a number, got `{}`", parts.2));
    }
    expectation
}

fn expectation_of(
    (metric, comparison, goal): (&str, Comparison, &str),
    line: usize,
    when: When,
) -> Expectation {
    let digits = goal.trim_end_matches(|c: char| !c.is_ascii_digit());
    let number = crate::parse_float(digits);
    Expectation {
        line,
        when,
        metric: metric.to_owned(),
        comparison,
        goal: goal.strip_circumfix('"', '"').unwrap_or(goal).to_owned(),
        number: number.map(|number| (number, goal[digits.len()..].trim().to_owned())),
    }
}

/// The condition in an experiment's `measure:`, if it has one. The operators of a query are its own.
pub(crate) fn condition_on_metric(text: &str) -> Option<Expectation> {
    let parts = split_comparison(text).filter(|_| query_of(text).is_none())?;
    Some(expectation_of(parts, 0, When::Afterwards))
}

/// Splits a condition at its first operator, so that the goal may contain others. If the metric's argument is a query, which
/// has operators of its own, it splits at the last one before the goal.
pub(crate) fn split_comparison(text: &str) -> Option<(&str, Comparison, &str)> {
    let mut splits = text.match_indices(' ').filter_map(|(at, _)| {
        let (sign, goal) = text[at + 1..].split_once(' ')?;
        let (_, comparison) = Comparison::ALL.iter().find(|it| it.0 == sign)?;
        Some((text[..at].trim(), *comparison, goal.trim()))
    });
    if query_of(text).is_none() {
        return splits.next();
    }
    let mut from_end = splits.rev();
    let is_quoted = |goal: &str| goal.starts_with('"') && goal.ends_with('"');
    let quoted = from_end.clone().find(|(.., goal)| is_quoted(goal));
    quoted.or_else(|| from_end.next())
}

/// What follows a metric's name, if that is a SQL query.
pub(crate) fn query_of(metric: &str) -> Option<&str> {
    let (_, argument) = metric.split_once(' ')?;
    let word = argument.split_whitespace().next()?.trim_start_matches('(');
    let mut keywords = ["select", "with"].iter();
    keywords
        .any(|it| word.eq_ignore_ascii_case(it))
        .then_some(argument)
}

/// Parses `crash, campaign`. The lesson check verifies that the world has these verbs.
fn verbs(field: &Field, diagnostics: &mut Diagnostics) -> Verbs {
    let names: Vec<String> = field
        .value
        .split(',')
        .map(|name| name.trim().to_owned())
        .collect();
    if names
        .iter()
        .any(|name| name.is_empty() || name.contains(char::is_whitespace))
    {
        let message = format!(
            "expected comma-separated verbs as `{}`, got `{}`",
            field.key, field.value
        );
        diagnostics.add(field.line, message);
    }
    Verbs {
        line: field.line,
        names,
    }
}

fn holds(field: &Field, diagnostics: &mut Diagnostics) -> SeedQuota {
    let per_cent = |prefix: &str| {
        let number = field
            .value
            .strip_circumfix(prefix, '%')?
            .trim()
            .parse()
            .ok();
        number.filter(|per_cent| (0.0..=100.0).contains(per_cent))
    };
    let holds = match field.value.as_str() {
        "all" => Some(SeedQuota::All),
        "none" => Some(SeedQuota::None),
        _ => per_cent("at most ")
            .map(SeedQuota::AtMost)
            .or_else(|| per_cent("at least ").map(SeedQuota::AtLeast)),
    };
    holds.unwrap_or_else(|| {
        let message = format!(
            "expected all, none, `at most 5 %` or `at least 95 %`, got `{}`",
            field.value
        );
        diagnostics.add(field.line, message);
        SeedQuota::All
    })
}

/// The prose of a challenge, in either language.
pub(super) struct ChallengeProse {
    pub(super) goal: Vec<Prose>,
    pub(super) given: Vec<Prose>,
    pub(super) hints: Vec<Vec<Prose>>,
    pub(super) why: Vec<Prose>,
}

pub(super) fn challenge_prose(
    fields: &mut Fields,
    diagnostics: &mut Diagnostics,
) -> ChallengeProse {
    let goal = fields.text("the goal", diagnostics);
    let given = fields
        .one("given", diagnostics)
        .map_or(Vec::new(), |field| field.prose(diagnostics));
    let hints = fields
        .unnamed("hint", diagnostics)
        .iter()
        .map(|field| field.prose(diagnostics))
        .collect();
    let why = fields
        .require("why", diagnostics)
        .map_or(Vec::new(), |field| field.prose(diagnostics));
    ChallengeProse {
        goal,
        given,
        hints,
        why,
    }
}
