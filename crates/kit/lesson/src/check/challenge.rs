//! Checks of a challenge: its judge fails an untouched answer and every `rejects:`, and passes the solution and every `accepts:`.

use super::{Checker, diff};
use crate::attempt::{AnyJudging, Verdict};
use crate::erased::AnyCommand;
use crate::say;
use crate::{Block, Challenge, ChallengeKind, Expectation, Test, Value, Verbs, exercise};

impl Checker<'_> {
    pub(super) fn challenge(&mut self, challenge: &Challenge) {
        self.starts.clear();
        let mut is_measurable = true;
        for condition in &challenge.conditions {
            match &condition.test {
                Test::Allow(verbs) | Test::Forbid(verbs) => self.verbs(verbs),
                Test::Expect(goal) => is_measurable &= self.metric(challenge, goal),
                _ => {}
            }
        }
        // Every answer would fail, and those errors would hide the cause.
        if !is_measurable {
            return;
        }
        let (id, line) = (&challenge.id, challenge.line);
        let (untouched, solution, solution_line) = match &challenge.work {
            ChallengeKind::Commands {
                draft,
                solution,
                line,
            } => (draft, solution, *line),
            ChallengeKind::Program { start, solution } => (start, solution, line + 1),
        };
        let verdict = self.answer(challenge, "the program", untouched, line + 1);
        if verdict.is_some_and(|verdict| verdict.solved) {
            self.diagnostics.add(
                line,
                say!(
                    "`#{id}` is solved before anything is done",
                    "什么都不做，`#{id}` 就已经通过了"
                ),
            );
        }
        let verdict = self.answer(challenge, "the solution", solution, solution_line);
        if let Some(verdict) = verdict.filter(|verdict| !verdict.solved) {
            let why = self.why_not(challenge, solution, &verdict);
            self.diagnostics.add(
                line,
                say!(
                    "the solution of `#{id}` doesn't solve it:\n{why}",
                    "`#{id}` 的 `solution:` 没有通过判定：\n{why}"
                ),
            );
        }
        if let ChallengeKind::Commands { .. } = challenge.work
            && let Ok(commands) = self.world_type.parse_script(solution)
            && self
                .world_type
                .first_over_budget(challenge, &commands)
                .is_some()
        {
            let message = say!(
                "the solution of `#{id}` takes too long to judge: use a shorter run or fewer seeds",
                "`#{id}` 的 `solution:` 判定起来太慢：请缩短运行或减少种子"
            );
            self.diagnostics.add(solution_line, message);
        }
        for example in &challenge.accepts {
            let verdict = self.answer(challenge, "an example", &example.text, example.line);
            if let Some(verdict) = verdict.filter(|verdict| !verdict.solved) {
                let why = self.why_not(challenge, &example.text, &verdict);
                let message = format!("`#{id}` should accept this answer, but rejects it:\n{why}");
                self.diagnostics.add(example.line, message);
            }
        }
        for example in &challenge.rejects {
            let verdict = self.answer(challenge, "an example", &example.text, example.line);
            if verdict.is_some_and(|verdict| verdict.solved) {
                let message = format!("`#{id}` should reject this answer, but accepts it");
                self.diagnostics.add(example.line, message);
            }
        }
    }

    /// Why an answer fails. An exercise's one condition says nothing, so this quotes its judge.
    fn why_not(&self, challenge: &Challenge, answer: &str, verdict: &Verdict) -> String {
        if exercise::name_of(challenge).is_none() {
            return describe(challenge, verdict);
        }
        let lines = (self.judge)(&exercise::submission(challenge, answer)).unwrap_or_default();
        format!("  {}", lines.join("\n  "))
    }

    /// Judges an answer that starts at `line`. Reports a diagnostic and returns `None` if it cannot be judged.
    fn answer(
        &mut self,
        challenge: &Challenge,
        what: &str,
        text: &str,
        line: usize,
    ) -> Option<Verdict> {
        if let ChallengeKind::Program { .. } = challenge.work {
            return self.judge(challenge, what, text);
        }
        match self.world_type.parse_script(text) {
            Ok(commands) => self.attempt(challenge, &commands),
            Err(error) => {
                self.report_parse_error(line - 1, text, &error);
                None
            }
        }
    }

    /// The world must have the metric, in the unit that the lesson names. Returns false if it reports an error.
    fn metric(&mut self, challenge: &Challenge, goal: &Expectation) -> bool {
        let world = &*self.worlds[challenge.cells_before(self.lesson)];
        let metric = &goal.metric;
        let measured = self
            .world_type
            .empty_judged_log()
            .measure(metric, world, world);
        let message = match (measured.map(|measured| measured.value), &goal.number) {
            (None, _) => {
                let nearest = (self.nearest_metrics)(metric);
                super::unknown_metric(self.world_type.name(), metric, &nearest)
            }
            (Some(Value::Number(_, unit)), Some((_, named)))
                if !named.is_empty() && named != unit =>
            {
                format!("`{metric}` is not measured in `{named}`")
            }
            _ => return true,
        };
        self.diagnostics.add(goal.line, message);
        false
    }

    /// A challenge must describe its initial state. The allowed verbs and the limit are derived from its fields.
    pub(super) fn check_given(&mut self) {
        for block in &self.lesson.blocks {
            if let Block::Challenge(challenge) = block
                && matches!(challenge.work, ChallengeKind::Commands { .. })
                && challenge.given.is_empty()
            {
                let message = format!(
                    "`#{}` doesn't say what it starts with: expected `given: ..`",
                    challenge.id
                );
                self.diagnostics.add(challenge.line, message);
            }
        }
    }

    /// Rejects unknown verbs, which would allow or forbid nothing.
    fn verbs(&mut self, verbs: &Verbs) {
        let known: Vec<&str> = self
            .world_type
            .verbs()
            .iter()
            .map(|verb| verb.name)
            .collect();
        for name in &verbs.names {
            if !known.contains(&self.world_type.current_verb(name)) {
                let known = known.join(", ");
                self.diagnostics.add(
                    verbs.line,
                    format!(
                        "the world {} has no verb `{name}`; it has {known}",
                        self.world_type.name()
                    ),
                );
            }
        }
    }

    fn attempt(&mut self, challenge: &Challenge, commands: &[AnyCommand]) -> Option<Verdict> {
        // A diagnostic quotes no `miss:`, so it needs the whole measurement, which a `miss:` would shorten.
        let mut unexplained = challenge.clone();
        for condition in &mut unexplained.conditions {
            condition.miss.clear();
        }
        match AnyJudging::new(self.world_type, &unexplained, self.lesson, commands) {
            Ok(mut judging) => Some(judging.finish_from(&mut self.starts)),
            Err(error) => {
                self.diagnostics.add(
                    challenge.line,
                    format!("a probe is not a valid command: {}", error.error),
                );
                None
            }
        }
    }

    fn judge(&mut self, challenge: &Challenge, what: &str, program: &str) -> Option<Verdict> {
        match (self.judge)(&exercise::submission(challenge, program)) {
            Ok(lines) => Some(challenge.judged(&lines)),
            Err(error) => {
                self.diagnostics.add(
                    challenge.line,
                    format!("{what} of `#{}` can't be judged: {error}", challenge.id),
                );
                None
            }
        }
    }
}

/// The unmet conditions, one line each.
fn describe(challenge: &Challenge, verdict: &Verdict) -> String {
    let mut lines = Vec::new();
    let findings = challenge.conditions.iter().zip(&verdict.findings);
    for (condition, finding) in findings.filter(|(_, finding)| !finding.holds) {
        let share = format!("on {} of {} seeds", finding.passed, verdict.seeds);
        lines.push(match &condition.test {
            Test::Expect(_) if challenge.seeds == 1 => format!("  {}", finding.measured),
            Test::Expect(goal) => format!(
                "  `{}` meets its goal {share}. {}",
                goal.metric, finding.measured
            ),
            Test::Probe(probe) if challenge.seeds == 1 => {
                let wanted = probe.prints.as_ref().map_or("", |pattern| &pattern.0);
                format!(
                    "  `{}` prints:\n{}",
                    probe.command,
                    diff(wanted, &finding.got)
                )
            }
            Test::Trace(pattern) if challenge.seeds == 1 => {
                format!("  no line matches `{pattern}`")
            }
            Test::Never(pattern) if challenge.seeds == 1 => {
                format!("  the line `{}` matches `{pattern}`", finding.got)
            }
            Test::Allow(verbs) => format!(
                "  `{}` may not be used, only {}",
                finding.got,
                verbs.names.join(", ")
            ),
            Test::Forbid(_) => format!("  `{}` may not be used", finding.got),
            Test::Probe(probe) => format!("  `{}` prints what it should {share}", probe.command),
            Test::Trace(pattern) => format!("  a line matches `{pattern}` {share}"),
            Test::Never(pattern) => format!("  no line matches `{pattern}` {share}"),
        });
    }
    if verdict.too_many > 0 {
        lines.push(format!("  it uses {} commands too many", verdict.too_many));
    }
    lines.join("\n")
}
