//! A challenge: the goal, the hints (whose use is counted), the learner's commands and the verdict.

use std::borrow::Cow;
use std::rc::Rc;

use lesson::{Block, Challenge, ChallengeKind, Program, StartingPoint, Test, say};
use page_model::{
    Attempt, ChallengeEvent, PlayerEvent, ReaderEvent, RunEvent, Status, VerdictSubject, is_program,
};
use yew::prelude::*;

use super::{cell, next, output, prose, verdict};
use crate::components::{Icon, Tone, button, chip, icon};
use crate::lesson_page::context::Context;
use crate::lesson_page::editor::{EditTarget, Editor};
use crate::lesson_page::running::RunningChip;
use crate::lesson_page::saving::{earlier, recheck};
use crate::lesson_page::{inline, interaction};
use crate::page::Page;
use crate::strings::{Lang, in_lines, plural};

/// Renders a challenge.
pub(crate) fn view(challenge: &Challenge, context: &Context) -> Html {
    let (page_state, lang, page) = (context.page_state, context.lang(), context.page);
    let is_staged = context.model.staged_challenge().as_ref() == Some(&challenge.id);
    let mut attempt = Cow::Borrowed(&page_state.work.attempts[&challenge.id]);
    if is_staged && context.projector.holds_verdict() {
        attempt.to_mut().withhold_verdict();
    }
    let attempt = &*attempt;
    // Where the stage does not follow the text, this is how a challenge gets it.
    let onfocusin = {
        let shared = context.shared.clone();
        let send = context.send.clone();
        let id = challenge.id.clone();
        Callback::from(move |event: FocusEvent| {
            let target = event.target_dyn_into::<web_sys::Element>();
            let is_field =
                target.is_some_and(|it| it.matches("textarea, input, select") == Ok(true));
            if is_field
                && shared.model().staged_challenge().as_ref() != Some(&id)
                && shared.own().has_block(&id)
            {
                send.emit(ReaderEvent::Show(id.clone()));
            }
        })
    };
    let focus = context.model.own().staging().of(&challenge.id);
    let is_game = focus.is_some_and(lesson::Focus::is_played_in_picture);
    html! {
        <div class={classes!("callout", "challenge", is_staged.then_some("staged"))} id={challenge.id.clone()} role="group" aria-label={lang.say("Challenge", "挑战")} {onfocusin}>
            <div class="tag"><span>{ lang.say("Challenge", "挑战") }</span>{ progress_chip(attempt, challenge.hints.len(), is_game, lang) }</div>
            if let Some(warning) = recheck::warning(context, Some(&challenge.id)) { { warning } }
            { prose::blocks(&challenge.goal, page) }
            if !is_by_hand(&challenge.id, context) { { task(challenge, context) } }
            if let Some(answer) = context.model.linked_answer().filter(|_| is_staged) {
                <div class="why shared-answer">
                    <p>{ lang.say("The picture shows this answer, which was shared with you:", "图中是别人分享给你的这份答案：") }</p>
                    <pre class="code">{ answer }</pre>
                </div>
            }
            if !page_state.lesson.laboratory { { inline::slot(&challenge.id) } }
            if let Some(row) = crate::lesson_page::stage::slider::of_challenge(&challenge.id, context) { { row } }
            if let Some(miss) = live_miss(challenge, context) { { miss } }
            { hints(challenge, attempt, context) }
            { editor(&challenge.id, Some(challenge), attempt, context) }
            if attempt.solved { { explanation(challenge, attempt, page) } }
            { solution(challenge, attempt, context) }
            if attempt.solved { { next::after_challenge(&challenge.id, context) } }
        </div>
    }
}

/// Whether a challenge needs no typing, so that its rules and its editor are folded.
fn is_by_hand(id: &str, context: &Context) -> bool {
    let focus = context.session.staging().of(id);
    focus.is_some_and(|it| it.slider.is_some() || it.is_played_in_picture())
}

/// The author's advice on the first goal that the sliders miss.
fn live_miss(challenge: &Challenge, context: &Context) -> Option<Html> {
    context
        .session
        .staging()
        .of(&challenge.id)?
        .slider
        .as_ref()?;
    let miss = &challenge.conditions[context.model.live_miss(&challenge.id)?].miss;
    (!miss.is_empty())
        .then(|| html! { <div class="why advice">{ prose::blocks(miss, context.page) }</div> })
}

/// The explanation of a solved challenge. It is collapsed after a later failed attempt, to which it does not apply.
pub(crate) fn explanation(challenge: &Challenge, attempt: &Attempt, page: &Page) -> Html {
    let why = prose::blocks(&challenge.why, page);
    let latest = attempt.outcome.as_ref();
    let latest = latest.and_then(|outcome| outcome.verdict.as_ref());
    if attempt.failure.is_none() && latest.is_none_or(|verdict| verdict.solved) {
        return html! { <div class="why" role="status">{ why }</div> };
    }
    let before = page.lang.say(
        "You solved this earlier: why it works",
        "你之前已经解决过：为什么可行",
    );
    html! { <details class="why"><summary>{ before }</summary>{ why }</details> }
}

/// A game counts no attempts, because its losses are not recorded.
fn progress_chip(attempt: &Attempt, hints: usize, is_game: bool, lang: Lang) -> Html {
    let used = match attempt.hints {
        0 => String::new(),
        used => say!(
            lang,
            ", with {used} of {hints} hints",
            "，用了 {used}/{hints} 条提示"
        ),
    };
    let tries = lang.say(
        plural(attempt.tries, "attempt"),
        format!("{} 次", attempt.tries),
    );
    if attempt.solved && is_game {
        let words = say!(lang, "solved{used}", "已解决{used}");
        chip(Tone::Ok, Some(Icon::Check), &words)
    } else if attempt.solved {
        let words = say!(lang, "solved, {tries}{used}", "已解决，{tries}{used}");
        chip(Tone::Ok, Some(Icon::Check), &words)
    } else if !attempt.accepted.is_empty() {
        let words = lang.say("solved in an earlier version", "历史版本中已解决");
        chip(Tone::Plain, Some(Icon::Check), words)
    } else if attempt.tries > 0 {
        let words = say!(lang, "not yet, {tries}{used}", "尚未通过，{tries}{used}");
        chip(Tone::Unknown, None, &words)
    } else {
        let words = say!(lang, "not solved{used}", "未解决{used}");
        chip(Tone::Plain, None, &words)
    }
}

/// The task: the starting state, the allowed commands and their maximum number.
fn task(challenge: &Challenge, context: &Context) -> Html {
    let (lang, page) = (context.lang(), context.page);
    // A program challenge shows the program itself, which may be edited freely.
    if let ChallengeKind::Program { .. } = &challenge.work {
        return prose::blocks(&challenge.given, page);
    }
    let given = match (&challenge.given[..], &challenge.from) {
        ([], StartingPoint::Start) => {
            html! { <p>{ lang.say("Nothing has run yet.", "什么都没有：从头开始。") }</p> }
        }
        ([], _) => {
            html! { <p>{ lang.say("The state at this point of the lesson.", "课程到这里为止的状态。") }</p> }
        }
        (given, _) => prose::blocks(given, page),
    };
    let rules = challenge
        .conditions
        .iter()
        .filter_map(|condition| match &condition.test {
            test @ (Test::Allow(_) | Test::Forbid(_)) => Some(verdict::rule(test, lang)),
            _ => None,
        });
    let rules: Vec<Html> = rules.collect();
    let any = rules
        .is_empty()
        .then(|| lang.say("Any commands", "任何命令"));
    let most = match challenge.limit {
        Some(limit) => lang.say(
            format!("{} at most.", plural(limit, "command")),
            format!("最多 {limit} 条。"),
        ),
        None if any.is_some() => say!(lang, "as many as you like.", "数量不限。"),
        None => say!(lang, "As many commands as you like.", "命令数量不限。"),
    };
    html! {
        <dl class="task">
            <dt>{ lang.say("Start", "起点") }</dt>
            <dd>{ given }</dd>
            <dt>{ lang.say("Rules", "规则") }</dt>
            <dd>{ any }{ any.map(|_| lang.say(", ", "，")) }{ for rules.into_iter().map(|rule| html! { <>{ rule }{ " " }</> }) }{ most }</dd>
            { follow_up(challenge, lang) }
            if let seeds @ 2.. = challenge.seeds {
                <dt>{ lang.say("Runs", "次数") }</dt>
                <dd>{ say!(
                    lang,
                    "The judge tries your answer {seeds} times, with different random seeds, so that luck does not decide.",
                    "判题时会换用不同的随机种子运行 {seeds} 次，以排除运气的影响。",
                ) }</dd>
            }
        </dl>
    }
}

/// The commands that the judge runs after the learner's.
fn follow_up(challenge: &Challenge, lang: Lang) -> Html {
    let scripts = challenge.conditions.iter().filter_map(|it| match &it.test {
        Test::Probe(probe) if probe.prints.is_none() => Some(probe.command.lines()),
        _ => None,
    });
    let lines: Vec<&str> = scripts.flatten().collect();
    if lines.is_empty() {
        return html! {};
    }
    html! {
        <>
            <dt>{ lang.say("Then", "随后") }</dt>
            <dd>{ lang.say("The judge runs ", "判题时接着运行 ") }{ verdict::code_list(&lines, lang) }</dd>
        </>
    }
}

/// The hints revealed so far, and the button for the next one.
pub(crate) fn hints(challenge: &Challenge, attempt: &Attempt, context: &Context) -> Html {
    let lang = context.lang();
    if challenge.hints.is_empty() {
        return html! {};
    }
    html! {
        <ol class="hints" aria-live="polite">
            { for challenge.hints.iter().take(attempt.hints).enumerate().map(|(i, hint)| html! {
                <li class="used"><b>{ lang.say(format!("Hint {} ", i + 1), format!("提示 {} ", i + 1)) }</b>{ prose::blocks(hint, context.page) }</li>
            }) }
            if attempt.hints < challenge.hints.len() {
                <li>{ button("btn text small", lang.say(format!("Show hint {}", attempt.hints + 1), format!("显示提示 {}", attempt.hints + 1)), context.on(ChallengeEvent::Hint(challenge.id.clone()))) }</li>
            }
        </ol>
    }
}

/// The editor for the learner's commands or program, and the outcome.
pub(crate) fn editor(
    id: &str,
    challenge: Option<&Challenge>,
    attempt: &Attempt,
    context: &Context,
) -> Html {
    let lang = context.lang();
    let is_program = is_program(&context.page_state.lesson, id);
    let target = EditTarget::Attempt(id.to_owned());
    let on_mend = target.clone().on_mend(&context.send);
    let (verbs, placeholder) = match is_program {
        false => (
            context.session.setup.language.verbs,
            lang.say("your commands, one per line", "在此输入命令，每行一条"),
        ),
        true => (&[][..], lang.say("your program", "你的程序")),
    };
    let name = if challenge.is_some() {
        lang.say("Your answer", "你的答案")
    } else {
        lang.say("Program", "程序")
    };
    let (state, chip) = match attempt.judging {
        Some(_) if !is_program => {
            let run = context.session.background_run.clone();
            ("", html! { <RunningChip queued=false {lang} {run} /> })
        }
        _ => status_chip(attempt, challenge.is_some(), lang),
    };
    let verdict = attempt
        .outcome
        .as_ref()
        .and_then(|outcome| outcome.verdict.as_ref());
    let is_success = verdict.is_some_and(|verdict| verdict.solved)
        && attempt.failure.is_none()
        && attempt.judging.is_none()
        && attempt.verdict_subject() != Some(VerdictSubject::Earlier);
    let (stop, on_stop) = match is_program {
        true => (
            lang.say("Stop", "停止"),
            context.on(ChallengeEvent::Dismissed(id.to_owned())),
        ),
        false if context.projector.holds_verdict() => {
            (lang.say("Skip", "跳过"), context.on(PlayerEvent::Skip))
        }
        false => (lang.say("Stop", "停止"), context.on(RunEvent::Halt)),
    };
    let look = if is_due(id, attempt, context) {
        "solid"
    } else {
        "text"
    };
    // A verdict on another answer would contradict the picture.
    let is_outdated =
        challenge.is_some() && attempt.verdict_subject() == Some(VerdictSubject::Earlier);
    let field = html! {
        <>
            <Editor text={attempt.text.clone()} label={name.to_string()} failure={attempt.failure.clone()}
                history={Rc::new(Vec::new())} {verbs} {lang} of={target} send={context.send.clone()} placeholder={placeholder.to_string()} />
            if let Some(failure) = &attempt.failure { { output::parse_error(&attempt.text, failure, context.session.setup.language.verbs, lang, on_mend) } }
        </>
    };
    let history = html! {
        <>
            if attempt.text != attempt.start && !attempt.start.is_empty() {
                <footer><span class="grow"></span>
                    { button("btn text small quiet", lang.say("Restore original", "恢复原文"), context.on(ChallengeEvent::RestoreAttempt(id.to_owned()))) }
                </footer>
            }
            if let Some(versions) = earlier::of_block(context, id) { { versions } }
        </>
    };
    let folded = challenge.filter(|_| is_by_hand(id, context));
    let is_live = folded.is_some() && context.model.is_judged_live(id);
    html! {
        <div class={classes!("cell", state, folded.map(|_| "by-hand"), is_live.then_some("live"))} role="group" aria-label={name}>
            <header>
                { chip }
                <span class="grow"></span>
                if attempt.judging.is_some() {
                    { button("btn text small", stop, on_stop) }
                } else {
                    <button type="button" class={classes!("btn", look, "small")} onclick={context.on(ChallengeEvent::Try(id.to_owned()))}>
                        { if challenge.is_some() { lang.say("Try it", "试一试") } else { lang.say("Run", "运行") } }<kbd class="wide-only">{ "ctrl ⏎" }</kbd>
                    </button>
                }
            </header>
            if let Some(challenge) = folded {
                <details class="rules" open={attempt.failure.is_some()}>
                    <summary>{ if is_program { lang.say("The program", "程序") } else { lang.say("Commands and rules", "命令与规则") } }</summary>
                    { task(challenge, context) }{ field }{ history.clone() }
                </details>
            } else {
                { field }
            }
            if let Some(lines) = attempt.judging.as_ref().filter(|_| is_program) {
                <pre class="out">{ in_lines(lines, lang) }</pre>
            }
            if let Some(outcome) = attempt.outcome.as_ref().filter(|_| !is_outdated) {
                if let Some(views) = interaction::views(context) { { (views.verdict_note)(attempt, lang) } }
                <div class="printed" role="status">
                    if is_success {
                        <p class="success">{ icon(Icon::Check) }{ lang.say("You solved it!", "挑战成功！") }</p>
                    }
                    if let Some(views) = interaction::views(context) { { (views.verdict)(challenge, outcome, context) } }
                </div>
            }
            if folded.is_none() { { history } }
        </div>
    }
}

/// Whether trying a challenge is the thing to do next: it is unsolved, and on the stage or else the first such one.
fn is_due(id: &str, attempt: &Attempt, context: &Context) -> bool {
    let state = context.page_state;
    let mut open = state
        .tasks()
        .filter(|(block, is_done)| !is_done && matches!(block, Block::Challenge(_)));
    let first = open.next().and_then(|(block, _)| block.id());
    !attempt.solved && context.model.staged_challenge().as_deref().or(first) == Some(id)
}

/// Says which text a verdict is about, unless that is the one in the editor, and whether it takes
/// back an earlier one.
pub(crate) fn verdict_note(attempt: &Attempt, lang: Lang) -> Html {
    let words = match attempt.verdict_subject() {
        Some(VerdictSubject::Earlier) => lang.say(
            "You have edited the code since this check.",
            "这次检查之后，你又修改了代码。",
        ),
        Some(VerdictSubject::Unknown) => lang.say(
            "This result is from an earlier visit, and may be about other code. Check again to be sure.",
            "这个结果来自之前的一次访问，针对的可能是别的代码。请重新检查。",
        ),
        Some(VerdictSubject::Current) if attempt.rejects_accepted() => lang.say(
            "This same answer passed before, but the judge has changed since. It stays marked as solved here. A teacher’s grading judges it again, so get it to pass before you hand it in.",
            "同一份答案以前通过过，但判题程序后来更新了。这里仍标记为已解决；老师评分时会重新判题，所以提交前请改到通过为止。",
        ),
        Some(VerdictSubject::Current) | None => return html! {},
    };
    html! { <p class="why verdict-note">{ words }</p> }
}

fn status_chip(attempt: &Attempt, is_challenge: bool, lang: Lang) -> (&'static str, Html) {
    let verdict = attempt
        .outcome
        .as_ref()
        .map(|outcome| outcome.verdict.as_ref().map(|verdict| verdict.solved));
    let like_cell = |status| cell::status_chip(status, lang);
    if attempt.failure.is_some() {
        return ("bad", like_cell(Status::Failed));
    }
    let is_outdated = attempt.verdict_subject() == Some(VerdictSubject::Earlier);
    match (&attempt.judging, verdict) {
        (Some(lines), _) if lines.is_empty() => ("", like_cell(Status::Queued)),
        (Some(_), _) => ("", like_cell(Status::Running)),
        (None, _) if attempt.stopped => ("", like_cell(Status::Stopped)),
        (None, _) if is_outdated => ("stale", like_cell(Status::Edited)),
        (None, Some(Some(true))) => {
            let words = lang.say("goal reached", "达到目标");
            ("fresh", chip(Tone::Ok, Some(Icon::Check), words))
        }
        (None, Some(Some(false))) => {
            let words = lang.say("not yet", "尚未通过");
            ("bad", chip(Tone::Fail, Some(Icon::Cross), words))
        }
        (None, Some(None)) if is_challenge => (
            "",
            chip(Tone::Plain, None, lang.say("not judged", "未判题")),
        ),
        (None, Some(None)) => ("fresh", like_cell(Status::Done)),
        (None, None) => ("", like_cell(Status::NotRun)),
    }
}

/// A sample solution, offered after an attempt or a move, or once all hints are revealed, unless it
/// is the learner's own.
fn solution(challenge: &Challenge, attempt: &Attempt, context: &Context) -> Html {
    let lang = context.lang();
    let has_played = is_by_hand(&challenge.id, context) && attempt.text != attempt.start;
    if !attempt.solved && attempt.tries == 0 && !has_played && attempt.hints < challenge.hints.len()
    {
        return html! {};
    }
    let (ChallengeKind::Commands { solution, .. } | ChallengeKind::Program { solution, .. }) =
        &challenge.work;
    if attempt.solved
        && attempt
            .text
            .split_whitespace()
            .eq(solution.split_whitespace())
    {
        return html! {};
    }
    let words = match (attempt.compared, attempt.solved) {
        (true, _) => lang.say("Hide the solution", "收起答案"),
        (false, true) => lang.say("Compare with a solution", "与参考答案对比"),
        (false, false) => lang.say("Show a solution", "显示参考答案"),
    };
    html! {
        <div class="solution">
            <p class="do"><button type="button" class="btn text" aria-expanded={attempt.compared.to_string()}
                onclick={context.on(ChallengeEvent::Compare(challenge.id.clone()))}>{ words }</button></p>
            if attempt.compared {
                <div class="compare">
                    <div><p class="tag">{ lang.say("A solution", "参考答案") }</p><pre class="code">{ solution.trim_end() }</pre></div>
                </div>
            }
        </div>
    }
}

/// A program that a judge runs.
pub(crate) fn program(program: &Program, context: &Context) -> Html {
    let attempt = &context.page_state.work.attempts[&program.id];
    html! {
        <div id={program.id.clone()}>
            { editor(&program.id, None, attempt, context) }
            if let (Some(verdict), None) = (&program.verdict, &attempt.outcome) { <pre class="out scriptless" lang={Lang::En.tag()}>{ verdict.clone() }</pre> }
        </div>
    }
}
