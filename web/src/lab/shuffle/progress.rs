//! The button that starts and stops the trials, their bar, and the words about them.

use gloo::timers::callback::Timeout;
use shuffle_world::script::ScriptError;
use shuffle_world::trials::Inconclusive;
use yew::prelude::*;

use super::state::{LabState, Phase};
use crate::strings::{Lang, times};

/// The status of the laboratory.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum RunStatus {
    /// Nothing has run.
    Nothing,
    /// The workers are starting, or judging the programs.
    Beginning,
    /// Trials are running.
    Counting,
    /// The run is complete.
    Done,
    /// The run was stopped.
    Stopped,
    /// Nothing could be run.
    Failed,
}

impl RunStatus {
    /// The overall status, from those of the panes.
    #[must_use]
    pub(crate) fn of(lab: &LabState) -> RunStatus {
        let phases = lab.panes.each_ref().map(|pane| pane.phase);
        let any = |phase: Phase| phases.contains(&phase);
        if lab.is_counting() {
            match lab.done() {
                0 => RunStatus::Beginning,
                _ => RunStatus::Counting,
            }
        } else if any(Phase::Stopped) {
            RunStatus::Stopped
        } else if any(Phase::Counted) || any(Phase::Over) {
            RunStatus::Done
        } else if any(Phase::Failed) {
            RunStatus::Failed
        } else {
            RunStatus::Nothing
        }
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct RunButtonProps {
    pub lang: Lang,
    pub is_running: bool,
    /// Whether the last run ended as soon as its verdict was clear.
    pub ended_early: bool,
    pub start: Callback<()>,
    pub stop: Callback<()>,
}

#[component]
pub(super) fn RunButton(props: &RunButtonProps) -> Html {
    let (lang, is_running) = (props.lang, props.is_running);
    let resting = use_cooldown(is_running);
    let (words, action) = match (is_running, props.ended_early) {
        (true, _) => (lang.say("Stop", "停止"), props.stop.clone()),
        (false, true) => (lang.say("Run all", "跑满试验"), props.start.clone()),
        (false, false) => (lang.say("Run", "运行"), props.start.clone()),
    };
    // The second click of a double click on Run would stop it.
    let onclick = move |event: MouseEvent| {
        if !resting && event.detail() < 2 {
            action.emit(());
        }
    };
    html! {
        <button class={classes!("btn", "act-run", "needs-script", (!is_running).then_some("solid"))} type="button" {onclick} aria-disabled={resting.then_some("true")}>{ words }</button>
    }
}

pub(super) fn bar(lab: &LabState, lang: Lang) -> Html {
    let percent = percent(lab.done(), lab.settings.trials).to_string();
    html! {
        <progress class={classes!("trials-done", (!lab.is_counting()).then_some("is-idle"))} max="100" value={percent} aria-label={lang.say("Trials done", "已完成的试验")} />
    }
}

/// How far the trials are. `pace` has their number per second, and the milliseconds that are left. `open` says why a program's go on.
pub(super) fn status(
    lab: &LabState,
    pace: Option<(f64, f64)>,
    open: Option<Inconclusive>,
    shows_b: bool,
    back: &Callback<()>,
    lang: Lang,
) -> Html {
    let (doing, mut counted, mut enough) = (RunStatus::of(lab), lab.counted(), lab.enough());
    let has_b_failed = counted[1].is_none();
    if !shows_b {
        (counted[1], enough[1]) = (None, None);
    }
    let has_trials = doing != RunStatus::Nothing && counted.iter().any(Option::is_some);
    let trials = early_verdict_text(enough, shows_b, lang)
        .unwrap_or_else(|| trials_text(counted, lab.settings.trials, lang));
    html! {
        <p class="trials-status">
            if doing == RunStatus::Nothing && lab.look.is_some() {
                <span>{ lang.say("A short run of this link, in your browser.", "在你的浏览器里简短地运行了这个链接。") }</span>
            }
            if has_b_failed { { failure_of_b(lab.panes[1].mistake.as_ref(), lang) } }
            if let Some(words) = status_text(doing, lang) { <b class="state">{ words }</b> }
            if let Some(alone) = remaining_side(counted).filter(|_| shows_b) { <b>{ lang.say(format!("{alone}:"), format!("{alone}：")) }</b> }
            if has_trials { <span class="of">{ trials }</span> }
            if let (RunStatus::Counting, Some((rate, left))) = (doing, pace) {
                <span class="left">{ lang.say(format!("{} left", duration(left, lang)), format!("还需 {}", duration(left, lang))) }</span>
                <span class="rate">{ lang.say(
                    format!("{} trials/s", charts::count(rate as u64, lang)),
                    format!("每秒 {}", times(&charts::count(rate as u64, lang))),
                ) }</span>
            }
            if let (RunStatus::Counting, Some(open)) = (doing, open) { <span>{ undecided_text(open, lang) }</span> }
            if !lab.earlier.is_empty() && !lab.is_counting() {
                <button class="btn text small" type="button" onclick={back.reform(|_| ())}>{ lang.say("Back to the last run", "回到上一次运行") }</button>
            }
        </p>
    }
}

/// How long the button that replaces Stop ignores clicks.
const COOLDOWN_MS: u32 = 500;

/// Whether the run has only just ended, so that a click or key press was still meant for Stop.
#[hook]
fn use_cooldown(stoppable: bool) -> bool {
    // Cleared while Stop is shown: effects run a few frames after rendering, so the first click could precede them.
    let rested = use_state_eq(|| true);
    use_effect_with(stoppable, {
        let rested = rested.setter();
        move |&stoppable| {
            if stoppable {
                rested.set(false);
            }
            let over = (!stoppable).then(|| Timeout::new(COOLDOWN_MS, move || rested.set(true)));
            move || drop(over)
        }
    });
    !stoppable && !*rested
}

/// The whole percentage, rounded down so that 100 means complete.
#[must_use]
pub(crate) fn percent(done: u64, trials: u64) -> u64 {
    (u128::from(done) * 100 / u128::from(trials.max(1))) as u64
}

/// B's editor is among the settings, so its error is repeated here, with a link.
fn failure_of_b(error: Option<&ScriptError>, lang: Lang) -> Html {
    match error {
        Some(ScriptError { line, en, zh, .. }) => html! {
            <a class="failed" href="#said-B">{ lang.say(
                format!("B failed in line {line}: {en}"),
                format!("B 第 {line} 行出错：{zh}"),
            ) }</a>
        },
        None => html! {
            <span class="failed">{ lang.say("B failed", "B 出错") }</span>
        },
    }
}

/// The remaining side, if the other has failed. The rest of the bar then refers only to this side.
fn remaining_side(counted: [Option<u64>; 2]) -> Option<&'static str> {
    match counted {
        [Some(_), None] => Some("A"),
        [None, Some(_)] => Some("B"),
        _ => None,
    }
}

/// The completed trials as text, with a single number if it is the same for both sides.
fn trials_text(counted: [Option<u64>; 2], trials: u64, lang: Lang) -> String {
    let count = |value| charts::count(value, lang);
    let all = count(trials);
    match counted.map(|done| done.map(count)) {
        [Some(a), Some(b)] if a != b => lang.say(
            format!("A {a}, B {b} of {all} trials each"),
            format!("A {a}，B {b} / 每边 {}试验", times(&all)),
        ),
        [Some(done), Some(_)] => lang.say(
            format!("{done} of {all} trials each"),
            format!("每边 {done} / {}试验", times(&all)),
        ),
        [one, other] => {
            let done = one.or(other).unwrap_or_default();
            lang.say(
                format!("{done} of {all} trials"),
                format!("{done} / {}试验", times(&all)),
            )
        }
    }
}

/// The note that a verdict was clear before all trials had run.
fn early_verdict_text(enough: [Option<u64>; 2], shows_b: bool, lang: Lang) -> Option<String> {
    let clear = |letter: &str, trials: u64| {
        if trials == 0 {
            return lesson::say!(
                lang,
                "{letter} was run with its own data",
                "{letter}已用自带的数据运行"
            );
        }
        let trials = charts::count(trials, lang);
        lang.say(
            format!("{letter} has its verdict after {trials} trials"),
            format!("{letter}试了 {}，已有结论", times(&trials)),
        )
    };
    let first = if shows_b {
        lang.say("A", "A ")
    } else {
        lang.say("the shuffle", "这个洗牌")
    };
    let value_text: Vec<String> = [first, lang.say("B", "B ")]
        .into_iter()
        .zip(enough)
        .filter_map(|(letter, trials)| Some(clear(letter, trials?)))
        .collect();
    (!value_text.is_empty()).then(|| value_text.join(lang.say(", ", "；")))
}

/// Explains why a program's trials continue.
fn undecided_text(open: Inconclusive, lang: Lang) -> &'static str {
    match open {
        Inconclusive::Few => lang.say("too few trials yet", "次数还少"),
        Inconclusive::Luck => lang.say(
            "biased or bad luck? More trials will tell",
            "有偏，还是运气差？多试才知道",
        ),
        Inconclusive::Hidden => lang.say(
            "unfair; measuring how much at this n",
            "不公平，正在测量当前 n 下的偏差大小",
        ),
        Inconclusive::Unproved => lang.say(
            "continuing: no proof, and no bias found yet",
            "继续：无法证明，也还未发现偏差",
        ),
    }
}

fn status_text(doing: RunStatus, lang: Lang) -> Option<&'static str> {
    match doing {
        // Failures are reported separately.
        RunStatus::Nothing | RunStatus::Counting | RunStatus::Failed => None,
        RunStatus::Beginning => Some(lang.say("starting", "正在开始")),
        RunStatus::Done => Some(lang.say("done", "已完成")),
        RunStatus::Stopped => Some(lang.say("stopped, results kept", "已停止，结果已保留")),
    }
}

fn duration(milliseconds: f64, lang: Lang) -> String {
    let seconds = (milliseconds / 1000.0).ceil() as u64;
    match (seconds, lang) {
        (0..=90, Lang::En) => format!("{seconds}\u{a0}s"),
        (0..=90, Lang::Zh) => format!("{seconds} 秒"),
        (91..=5_400, Lang::En) => format!("{}\u{a0}min", seconds.div_ceil(60)),
        (91..=5_400, Lang::Zh) => format!("{} 分钟", seconds.div_ceil(60)),
        (_, Lang::En) => format!("{}\u{a0}h", seconds.div_ceil(3_600)),
        (_, Lang::Zh) => format!("{} 小时", seconds.div_ceil(3_600)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn all_is_done_only_when_all_is_done() {
        assert_eq!(percent(0, 10), 0);
        assert_eq!(percent(999_999_999, 1_000_000_000), 99);
        assert_eq!(percent(1_000_000_000, 1_000_000_000), 100);
    }

    #[test]
    fn what_the_bar_says_of_both_is_true_of_both() {
        let value_text = |a, b| {
            let counted = [a, b];
            let whose = remaining_side(counted).unwrap_or("both");
            format!("{whose}: {}", trials_text(counted, 50_000_000, Lang::En))
        };
        let (some, all) = (Some(7_300_000), Some(50_000_000));
        assert_eq!(
            value_text(some, all),
            "both: A 7.3\u{a0}M, B 50\u{a0}M of 50\u{a0}M trials each"
        );
        assert_eq!(
            value_text(all, all),
            "both: 50\u{a0}M of 50\u{a0}M trials each"
        );
        assert_eq!(value_text(None, all), "B: 50\u{a0}M of 50\u{a0}M trials");
        assert_eq!(
            trials_text([some, all], 50_000_000, Lang::Zh),
            "A 730\u{a0}万，B 5,000\u{a0}万 / 每边 5,000\u{a0}万次试验"
        );
    }

    #[test]
    fn time_is_told_in_the_unit_that_fits() {
        assert_eq!(duration(8_400.0, Lang::En), "9\u{a0}s");
        assert_eq!(duration(120_000.0, Lang::Zh), "2 分钟");
        assert_eq!(duration(7_300_000.0, Lang::En), "3\u{a0}h");
    }
}
