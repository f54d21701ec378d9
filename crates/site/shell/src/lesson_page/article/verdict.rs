//! The verdict on an attempt: what went wrong, the measurement, and the output of the run that was judged.

use lesson::{
    Challenge, ChallengeKind, Condition, Finding, Inline, Prose, SeedQuota, Test, Verdict, say,
};
use page_model::{CommandOutput, Outcome};
use yew::prelude::*;

use super::{output, prose};
use crate::lesson_page::context::Context;
use crate::strings::{Lang, in_lines, plural, without_direction_controls};

/// The outcome of an attempt at a challenge, or of a standalone program.
pub(crate) fn view(challenge: Option<&Challenge>, outcome: &Outcome, context: &Context) -> Html {
    let lang = context.lang();
    let line = |printed| output::line(printed, lang, None);
    let is_refused = |printed: &&CommandOutput| matches!(printed, CommandOutput::Refused(_));
    let failed = challenge.zip(outcome.verdict.as_ref());
    let failed = failed.filter(|(_, verdict)| !verdict.solved);
    let failure =
        failed.map(|(challenge, verdict)| failure(challenge, verdict, outcome.commands, context));
    // A program's output is its judge's report.
    if !challenge.is_some_and(|it| matches!(it.work, ChallengeKind::Commands { .. })) {
        let report = outcome.printed.iter().filter_map(|printed| match printed {
            CommandOutput::Events(text) => Some(text),
            _ => None,
        });
        return html! {
            <>
                { failure }
                <pre class="out">{ in_lines(report, lang) }</pre>
                { for outcome.printed.iter().filter(is_refused).map(line) }
            </>
        };
    }
    if outcome.verdict.is_none() {
        return html! {
            <>
                { for outcome.printed.iter().map(|it| output::line_with_tables(it, lang)) }
                <p class="why">{ lang.say("These commands only inspect the state, so they do not count as an answer.", "这些命令只是查看状态，不算作答。") }</p>
            </>
        };
    }
    let (own, judge) = outcome
        .printed
        .split_at(outcome.commands.min(outcome.printed.len()));
    let staging = context.session.staging();
    let error = failed.and_then(|(challenge, verdict)| {
        let expects_error = staging
            .of(&challenge.id)
            .is_some_and(|focus| focus.expects_error);
        blocking_error(challenge, verdict, own).filter(|_| !expects_error)
    });
    if let Some(at) = error {
        let advice = match (own.len(), at + 1) {
            (1, _) => say!(
                lang,
                "Your command failed, so there is no verdict yet.",
                "你的命令执行出错，所以还无法判题。"
            ),
            (_, number) => say!(
                lang,
                "Your command {number} failed, so there is no verdict yet. Fix or remove it.",
                "你的第 {number} 条命令执行出错，所以还无法判题。请修改或删除它。"
            ),
        };
        return html! { <>{ line(&own[at]) }<p class="why miss">{ advice }</p></> };
    }
    html! {
        <>
            { for own.iter().filter(is_refused).map(line) }
            { failure }
            { failed.and(judge.iter().rfind(is_refused)).map(line) }
            if !outcome.printed.is_empty() {
                <details class="details">
                    <summary>{ lang.say("Output of this run", "本次运行的输出") }</summary>
                    { for own.iter().filter(|it| !is_refused(it)).chain(judge).map(line) }
                </details>
            }
        </>
    }
}

/// The index of the learner's first failed command. A verdict would describe a run that the learner did not mean, unless it
/// is about a command that is not allowed, which fixing the error would not change.
fn blocking_error(
    challenge: &Challenge,
    verdict: &Verdict,
    own: &[CommandOutput],
) -> Option<usize> {
    let unmet = challenge.first_unmet(verdict);
    if unmet.is_some_and(|at| is_rule(&challenge.conditions[at])) {
        return None;
    }
    own.iter()
        .position(|printed| matches!(printed, CommandOutput::Refused(_)))
}

fn is_rule(condition: &Condition) -> bool {
    matches!(condition.test, Test::Allow(_) | Test::Forbid(_))
}

/// The first failed condition. A broken rule takes precedence over a missed goal.
fn failure(challenge: &Challenge, verdict: &Verdict, commands: usize, context: &Context) -> Html {
    let lang = context.lang();
    let Some(first) = challenge.first_unmet(verdict) else {
        let limit = challenge.limit.unwrap_or_default();
        return html! {
            <p class="why miss">{ lang.say(
                format!("You reached the goal with {}; the limit is {limit}.", plural(commands, "command")),
                format!("目标达到了，但用了 {commands} 条命令，最多 {limit} 条。"),
            ) }</p>
        };
    };
    let (condition, finding) = (&challenge.conditions[first], &verdict.findings[first]);
    let result = result(condition, finding, verdict.seeds, lang);
    html! {
        <div class="why miss">
            if is_rule(condition) || condition.miss.is_empty() {
                <p class="measured"><strong>{ result }</strong></p>
                { prose::blocks(&condition.miss, context.page) }
            } else {
                { prose::blocks(&with_bold_lead(&condition.miss), context.page) }
                if let Some(result) = result { <p class="measured">{ result }</p> }
            }
        </div>
    }
}

/// A `miss:` with its first sentence, which says what went wrong, in bold.
fn with_bold_lead(miss: &[Prose]) -> Vec<Prose> {
    let mut miss = miss.to_vec();
    if let Some(Prose::Paragraph(runs)) = miss.first_mut() {
        let end = runs
            .iter()
            .enumerate()
            .find_map(|(run, inline)| match inline {
                Inline::Text(text) => Some((run, sentence_end(text)?)),
                _ => None,
            });
        let mut rest = runs.split_off(end.map_or(runs.len(), |(run, _)| run + 1));
        if let (Some((_, at)), Some(Inline::Text(text))) = (end, runs.last_mut()) {
            rest.insert(0, Inline::Text(text.split_off(at)));
        }
        rest.insert(0, Inline::Strong(std::mem::take(runs)));
        *runs = rest;
    }
    miss
}

/// The offset after the first sentence, if it ends in this text. A full stop inside `1.5` or `p99.9` ends none.
fn sentence_end(text: &str) -> Option<usize> {
    text.char_indices().find_map(|(at, mark)| {
        let end = at + mark.len_utf8();
        let ends = match mark {
            '.' | '?' | '!' => text[end..].starts_with(' '),
            _ => matches!(mark, '。' | '？' | '！'),
        };
        ends.then_some(end)
    })
}

/// The run's result compared with what the condition requires. `None` if the lesson's own explanation is better.
fn result(condition: &Condition, finding: &Finding, seeds: u64, lang: Lang) -> Option<Html> {
    let got = code(&finding.got);
    let measured = without_direction_controls(finding.measured.in_lang(lang));
    let is_explained = !condition.miss.is_empty();
    Some(match &condition.test {
        test @ (Test::Allow(_) | Test::Forbid(_)) => html! {
            <>{ got }{ lang.say(" is not allowed here. ", " 在这里不能用。") }{ rule(test, lang) }</>
        },
        _ if seeds > 1 => {
            let share = share(condition.holds, finding.passed, seeds, lang);
            // Under the other quotas, a run that misses the goal is not the problem.
            let wants_more = matches!(condition.holds, SeedQuota::All | SeedQuota::AtLeast(_));
            html! { <>if wants_more && !measured.is_empty() { { measured }{ lang.say(" ", "") } }{ share }</> }
        }
        Test::Expect(_) if measured.is_empty() => return None,
        Test::Expect(_) => html! { measured },
        _ if is_explained => return None,
        Test::Probe(probe) => html! { <>
            { lang.say("Afterwards, ", "之后，") }{ code(probe.command.trim()) }{ lang.say(" must print ", " 应输出 ") }
            { probe.prints.as_ref().map(|pattern| fragments(&pattern.0, lang)) }
            if finding.got.is_empty() {
                { lang.say("; it printed nothing.", "，实际没有输出。") }
            } else {
                { lang.say("; it printed ", "，实际输出 ") }{ got }
            }
        </> },
        Test::Trace(pattern) => html! { <>
            { lang.say("Your run must print ", "运行时应输出 ") }{ fragments(&pattern.0, lang) }{ lang.say("; it did not.", "，实际没有。") }
        </> },
        Test::Never(_) => {
            html! { <>{ lang.say("Your run must not print ", "运行时不应输出 ") }{ got }</> }
        }
    })
}

/// The literal parts of a pattern, without its wildcards.
fn fragments(pattern: &str, lang: Lang) -> Html {
    let parts = pattern
        .split("...")
        .map(str::trim)
        .filter(|it| !it.is_empty());
    let parts = parts.enumerate().map(|(i, part)| {
        html! { <>{ (i > 0).then(|| lang.say(", then ", "，然后是 ")) }{ code(part) }</> }
    });
    html! { <>{ for parts }</> }
}

/// How many of the judge's runs meet a condition, and how many must.
fn share(wanted: SeedQuota, passed: u64, seeds: u64, lang: Lang) -> String {
    // Round away from the quota, so that a near miss does not seem to meet it.
    let percent = |tenths: u64| tenths as f64 / 10.0;
    let failed = seeds - passed;
    match wanted {
        SeedQuota::All if passed == 0 => say!(
            lang,
            "All {seeds} of the judge's runs fail here.",
            "判题的 {seeds} 次运行都没有通过这一项。"
        ),
        SeedQuota::All => say!(
            lang,
            "Your answer fails here in {failed} of the judge's {seeds} runs, and must pass in all. The picture shows the first failure.",
            "判题共运行 {seeds} 次，其中 {failed} 次没有通过这一项，要求全部通过。图里是第一次失败的运行。"
        ),
        SeedQuota::AtLeast(least) => {
            let is = percent(passed * 1000 / seeds);
            say!(
                lang,
                "Your answer passes in {passed} of the judge's {seeds} runs ({is}%), and must pass in at least {least}%. The picture shows the first failure.",
                "判题共运行 {seeds} 次，通过 {passed} 次（{is}%），要求至少 {least}%。图里是第一次失败的运行。"
            )
        }
        SeedQuota::None | SeedQuota::AtMost(_) => {
            let is = percent((passed * 1000).div_ceil(seeds));
            let most = match wanted {
                SeedQuota::AtMost(most) => most,
                _ => 0.0,
            };
            say!(
                lang,
                "The event to avoid occurs in {passed} of the judge's {seeds} runs ({is}%); the limit is {most}%.",
                "判题共运行 {seeds} 次，要避免的情况出现了 {passed} 次（{is}%），上限是 {most}%。"
            )
        }
    }
}

/// Which commands a challenge allows or forbids.
pub(crate) fn rule(test: &Test, lang: Lang) -> Html {
    let (words, verbs) = match test {
        Test::Allow(verbs) => (lang.say("Allowed: ", "只能用："), verbs),
        Test::Forbid(verbs) => (lang.say("Not allowed: ", "不能用："), verbs),
        _ => return html! {},
    };
    let names: Vec<&str> = verbs.names.iter().map(String::as_str).collect();
    html! { <>{ words }{ code_list(&names, lang) }</> }
}

/// Pieces of code as a list that ends a sentence.
pub(crate) fn code_list(items: &[&str], lang: Lang) -> Html {
    let items = items.iter().enumerate().map(|(i, item)| {
        html! { <>{ (i > 0).then(|| lang.say(", ", "、")) }{ code(item) }</> }
    });
    html! { <>{ for items }{ lang.say(".", "。") }</> }
}

fn code(text: &str) -> Html {
    html! { <code>{ text.to_owned() }</code> }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_share_of_seeds_that_misses_its_quota_does_not_round_to_it() {
        let message = |wanted, passed| share(wanted, passed, 2_501, Lang::En);
        assert!(message(SeedQuota::AtLeast(95.0), 2_375).contains("(94.9%)"));
        assert!(
            message(SeedQuota::All, 2_500).contains("fails here in 1 of the judge's 2501 runs")
        );
        assert!(message(SeedQuota::None, 1).contains("(0.1%)"));
    }

    #[test]
    fn only_the_first_sentence_of_a_miss_is_bold() {
        let text = |text: &str| Inline::Text(text.to_owned());
        let code = || Inline::Code("a. b".to_owned());
        for (runs, bold, rest) in [
            (
                vec![text("p99.9 is 1.5 s. Look.")],
                vec![text("p99.9 is 1.5 s.")],
                vec![text(" Look.")],
            ),
            (
                vec![text("太慢了。看队列。")],
                vec![text("太慢了。")],
                vec![text("看队列。")],
            ),
            (
                vec![code(), text(" failed. "), code()],
                vec![code(), text(" failed.")],
                vec![text(" "), code()],
            ),
            (
                vec![text("It lacks "), code(), text(".")],
                vec![text("It lacks "), code(), text(".")],
                vec![],
            ),
        ] {
            let expected = Prose::Paragraph([vec![Inline::Strong(bold)], rest].concat());
            assert_eq!(with_bold_lead(&[Prose::Paragraph(runs)]), [expected]);
        }
    }
}
