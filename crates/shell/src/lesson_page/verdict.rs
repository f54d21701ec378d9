//! The verdict on an attempt: the measured and the required value, a hint, and the output of the run that was judged.

use lesson::{Challenge, ChallengeKind, Condition, Finding, SeedQuota, Test, Verdict};
use yew::prelude::*;

use super::context::Context;
use super::state::{CommandOutput, Outcome};
use super::{output, prose};
use crate::strings::{Lang, in_lines, plural};

/// The outcome of an attempt at a challenge, or of a standalone program.
pub(crate) fn view(challenge: Option<&Challenge>, outcome: &Outcome, context: &Context) -> Html {
    let lang = context.lang();
    let line = |printed| output::line(printed, lang, None);
    let is_refused = |printed: &&CommandOutput| matches!(printed, CommandOutput::Refused(_));
    let failed = challenge.zip(outcome.verdict.as_ref());
    let failed = failed.filter(|(_, verdict)| !verdict.solved);
    let failure = failed.map(|(it, verdict)| failure(it, verdict, outcome.commands, context));
    // A program's output is its judge's report.
    if !challenge.is_some_and(|it| matches!(it.work, ChallengeKind::Commands { .. })) {
        let report = outcome.printed.iter().filter_map(|printed| match printed {
            CommandOutput::Events(text) => Some(text),
            _ => None,
        });
        return html! {
            <>
                <pre class="out">{ in_lines(report, lang) }</pre>
                { for outcome.printed.iter().filter(is_refused).map(line) }
                { failure }
            </>
        };
    }
    if outcome.verdict.is_none() {
        return html! {
            <>
                { for outcome.printed.iter().map(|it| output::line_with_tables(it, lang)) }
                <p class="why">{ lang.say("These commands only inspect the state, so they do not count as an attempt.", "这些命令只是查看状态，不算一次尝试。") }</p>
            </>
        };
    }
    let (own, judge) = outcome
        .printed
        .split_at(outcome.commands.min(outcome.printed.len()));
    html! {
        <>
            { for own.iter().filter(is_refused).map(line) }
            { failure }
            if !outcome.printed.is_empty() {
                <details class="details">
                    <summary>{ lang.say("Output of this run", "本次运行的输出") }</summary>
                    { for own.iter().filter(|it| !is_refused(it)).chain(judge).map(line) }
                </details>
            }
        </>
    }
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
    html! {
        <div class="why miss">
            if let Some(result) = result(condition, finding, verdict.seeds, lang) { <p class="measured">{ result }</p> }
            { prose::blocks(&condition.miss, context.page) }
        </div>
    }
}

/// The run's result compared with what the condition requires. `None` if the lesson's own explanation is better.
fn result(condition: &Condition, finding: &Finding, seeds: u64, lang: Lang) -> Option<Html> {
    let got = code(&finding.got);
    let is_explained = !condition.miss.is_empty();
    Some(match &condition.test {
        test @ (Test::Allow(_) | Test::Forbid(_)) => html! {
            <>{ got }{ lang.say(" is not allowed here. ", " 在这里不能用。") }{ rule(test, lang) }</>
        },
        _ if seeds > 1 => {
            let share = share(condition.holds, finding.passed, seeds, lang);
            let wants_more = matches!(condition.holds, SeedQuota::All | SeedQuota::AtLeast(_));
            let example = match finding.measured.in_lang(lang) {
                measured if wants_more && !measured.is_empty() => {
                    let intro = lang.say(" The first seed that fails: ", "第一个失败的种子：");
                    format!("{intro}{measured}")
                }
                _ => String::new(),
            };
            html! { <>{ share }{ example }</> }
        }
        Test::Expect(_) => html! { finding.measured.in_lang(lang).to_owned() },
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

/// On how many seeds a condition holds, and on how many it must.
fn share(wanted: SeedQuota, passed: u64, seeds: u64, lang: Lang) -> String {
    let percent = |share: f64| format!("{share}%");
    // Round away from the quota, so that a near miss does not seem to meet it.
    let tenths = match wanted {
        SeedQuota::All | SeedQuota::AtLeast(_) => passed * 1000 / seeds,
        SeedQuota::None | SeedQuota::AtMost(_) => (passed * 1000).div_ceil(seeds),
    };
    let is = percent(tenths as f64 / 10.0);
    let (en, zh) = match wanted {
        SeedQuota::All => ("all of them".to_owned(), "全部成立".to_owned()),
        SeedQuota::None => ("none of them".to_owned(), "全部不成立".to_owned()),
        SeedQuota::AtLeast(least) => (
            format!("at least {}", percent(least)),
            format!("至少 {}", percent(least)),
        ),
        SeedQuota::AtMost(most) => (
            format!("at most {}", percent(most)),
            format!("不超过 {}", percent(most)),
        ),
    };
    lang.say(
        format!("The condition holds on {passed} of {seeds} seeds ({is}); it must hold on {en}."),
        format!("条件在 {seeds} 个种子中的 {passed} 个上成立（{is}），要求{zh}。"),
    )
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
        assert!(message(SeedQuota::All, 2_500).contains("(99.9%)"));
        assert!(message(SeedQuota::None, 1).contains("(0.1%)"));
    }
}
