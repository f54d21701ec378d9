//! An exercise: its task, the button that breaks the cluster, and what the learner's repair still lacks.

use lesson::{Challenge, ChallengeKind, Test, Verdict};
use page_model::{GuideMessage, PlaygroundEvent, Tab};
use yew::prelude::*;

use crate::components::{Icon, Tone, button, chip};
use crate::lesson_page::article::{attempt, prose, verdict};
use crate::lesson_page::context::Context;

pub(super) fn view(challenge: &Challenge, section: usize, context: &Context) -> Html {
    let (page_state, lang, page) = (context.page_state, context.lang(), context.page);
    let attempt = &page_state.work.attempts[&challenge.id];
    let guide = &page_state.terminal.guide;
    let judged = guide.judged.as_ref().filter(|it| it.id == challenge.id);
    let verdict = judged.map(|judged| &judged.verdict);
    let is_solved = verdict.is_some_and(|verdict| verdict.solved);
    let state = match (attempt.solved, verdict) {
        (true, _) => chip(Tone::Ok, Some(Icon::Check), lang.say("solved", "已解决")),
        (_, Some(_)) => chip(Tone::Unknown, None, lang.say("in progress", "进行中")),
        (_, None) => chip(Tone::Plain, None, lang.say("not started", "未开始")),
    };
    let (class, label) = match verdict {
        Some(_) => ("btn", lang.say("Start again", "重新开始")),
        None => ("btn solid", lang.say("Start the exercise", "开始练习")),
    };
    let next = guide.sections.get(section + 1).filter(|_| is_solved);
    let next = next.map(|next| {
        let label = match next.tab {
            Tab::Exercises => lang.say("Go to the next exercise", "进入下一道练习"),
            _ => lang.say("See how it is done in production", "看看生产环境的做法"),
        };
        let show = PlaygroundEvent::Guide(GuideMessage::Show(section + 1));
        button("btn solid", label, context.on(show))
    });
    let (ChallengeKind::Commands { solution, .. } | ChallengeKind::Program { solution, .. }) =
        &challenge.work;
    html! {
        <div class={classes!("challenge", is_solved.then_some("solved"))} id={challenge.id.clone()}>
            <div class="tag needs-script no-print">{ state }</div>
            { prose::blocks(&challenge.goal, page) }
            <div class="given">{ prose::blocks(&challenge.given, page) }</div>
            <div class="outcome no-print" role="status">
                if is_solved {
                    <b>{ lang.say("Repaired. ", "修好了。") }</b>{ prose::blocks(&challenge.why, page) }
                } else if let Some(verdict) = verdict {
                    <b>{ lang.say("Not yet. ", "还没完成：") }</b>{ missing(challenge, verdict, context) }
                }
            </div>
            <p class="do onward needs-script no-print">
                { next }
                { button(class, label, context.on(PlaygroundEvent::Guide(GuideMessage::Start(challenge.id.clone())))) }
                <span>{ verdict.is_none().then(|| lang.say("It replaces your cluster. Repair it in the terminal.", "当前集群会被替换。请在终端里修复。")) }</span>
            </p>
            if !is_solved { <div class="needs-script no-print">{ attempt::hints(challenge, attempt, context) }</div> }
            if attempt.solved || attempt.hints == challenge.hints.len() {
                <details class="solution no-print">
                    <summary>{ lang.say("A solution", "参考答案") }</summary>
                    <pre class="code">{ solution.trim_end() }</pre>
                </details>
            }
            <div class="transcript">
                <p class="tag">{ lang.say("A solution", "参考答案") }</p>
                <pre class="code">{ solution.trim_end() }</pre>
                { prose::blocks(&challenge.why, page) }
            </div>
        </div>
    }
}

/// One sentence on the first condition that does not hold.
fn missing(challenge: &Challenge, verdict: &Verdict, context: &Context) -> Html {
    let mut findings = challenge.conditions.iter().zip(&verdict.findings);
    let Some((condition, finding)) = findings.find(|(_, finding)| !finding.holds) else {
        return html! {};
    };
    match &condition.test {
        _ if !condition.miss.is_empty() => prose::blocks(&condition.miss, context.page),
        test @ (Test::Allow(_) | Test::Forbid(_)) => verdict::rule(test, context.lang()),
        _ => html! { finding.measured.in_lang(context.lang()).to_owned() },
    }
}
