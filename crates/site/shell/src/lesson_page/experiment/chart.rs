//! An experiment's chart, and the lines below it about the chosen point and the runs without a value.

use lesson::experiment::{Outcome, Pick, Results};
use lesson::{Sentence, say};
use web_sys::Element;
use yew::prelude::*;

use super::address;
use super::message::{Edit, Message};
use super::view::{View, as_sentence};
use crate::components::{button, with_code};

/// The widths at which a page is pre-rendered, before it knows its own. `experiment.css` shows one.
const STILL_WIDTHS: [u32; 2] = [340, 540];

pub(super) fn view(view: &View) -> Html {
    let (study, lang) = (view.study, view.lang);
    let chart = study.chart(lang);
    let widths = view
        .controls
        .width
        .map_or(STILL_WIDTHS.to_vec(), |width| vec![width]);
    let drawings: String = widths
        .iter()
        .map(|width| charts::svg(&chart, *width, lang))
        .collect();
    let onclick = view.send.reform(|event: MouseEvent| {
        let chart = event
            .target_unchecked_into::<Element>()
            .closest(".experiment-chart");
        let corner = chart.ok().flatten().map(|it| it.get_bounding_client_rect());
        let (left, top) = corner.map_or((0.0, 0.0), |it| (it.left(), it.top()));
        Message::Click(
            f64::from(event.client_x()) - left,
            f64::from(event.client_y()) - top,
        )
    });
    let send = view.send.clone();
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        if let Some(message) = message_of(&event) {
            event.prevent_default();
            event.stop_propagation();
            send.emit(message);
        }
    });
    let label = lang.say(
        "Chart. The arrow keys choose a point, and Enter plays its run.",
        "图表。用方向键选择一个点，按回车播放它的运行。",
    );
    let sources = chart.sources();
    html! {
        <div class="experiment-result">
            <div class="experiment-chart" tabindex="0" role="application" aria-label={label} {onclick} {onkeydown}>
                { Html::from_html_unchecked(drawings.into()) }
            </div>
            { point(view) }
            { failures(view) }
            if study.is_complete() && study.results.as_ref().is_some_and(Results::ignores_variables) {
                <p class="experiment-note no-print">{ lang.say(
                    "These values make no difference to this metric. Try another metric, or other values.",
                    "这些取值对这个指标没有影响。可以换一个指标，或换一组取值。",
                ) }</p>
            }
            if !sources.is_empty() { <p class="experiment-note">{ sources }</p> }
        </div>
    }
}

fn message_of(event: &KeyboardEvent) -> Option<Message> {
    if event.alt_key() || event.ctrl_key() || event.meta_key() {
        return None;
    }
    Some(match event.key().as_str() {
        "ArrowLeft" => Message::Move(-1, 0),
        "ArrowRight" => Message::Move(1, 0),
        "ArrowUp" => Message::Move(0, -1),
        "ArrowDown" => Message::Move(0, 1),
        "Home" => Message::Move(isize::MIN, 0),
        "End" => Message::Move(isize::MAX, 0),
        "Enter" | " " => Message::Play(None, Pick::Typical),
        _ => return None,
    })
}

/// Whether this page plays a run with such an outcome. Another world's opens in its playground.
pub(super) fn has_stage(view: &View, outcome: Outcome) -> bool {
    view.world_type.is_some() && !view.is_embedded && can_play(view, outcome)
}

fn can_play(view: &View, outcome: Outcome) -> bool {
    outcome != Outcome::TooLong && syntax_error(view, outcome).is_none()
}

/// Why the chosen run has not even started. No stage could show that.
fn syntax_error(view: &View, outcome: Outcome) -> Option<Sentence> {
    let case = view
        .study
        .chosen_case()
        .filter(|_| outcome == Outcome::Error)?;
    view.study.design().syntax_error(case, view.world_type?)
}

/// The line about the chosen point.
fn point(view: &View) -> Html {
    let (study, lang) = (view.study, view.lang);
    let chart = study.chart(lang);
    let run = study
        .chosen_run(!view.is_running)
        .filter(|_| view.controls.is_playing);
    let words = match (study.choice, &run) {
        (None, _) if study.grid.rows.is_empty() => String::new(),
        (None, _) => lang
            .say(
                "Choose a point to watch its run.",
                "选一个点，观看它的运行。",
            )
            .to_owned(),
        (Some(_), Some((run, outcome))) => match syntax_error(view, *outcome) {
            Some(error) => as_sentence(&error, lang),
            None => study.describe_run(run, *outcome, lang).unwrap_or_default(),
        },
        (Some((spot, _)), None) => {
            let (name, value) = (
                chart.name_of(spot),
                study.grid.rows[spot.row][spot.line].text(lang),
            );
            let unit = chart.unit();
            let next = match view.controls.is_playing {
                true => lang.say("Its runs are being made…", "正在运行……"),
                false => lang.say("Enter plays its run.", "按回车播放它的运行。"),
            };
            let unit = if unit.is_empty() {
                String::new()
            } else {
                say!(lang, ", in {unit}", "，单位 {unit}")
            };
            say!(
                lang,
                "{name}{unit}: {value}. {next}",
                "{name}{unit}：{value}。{next}"
            )
        }
    };
    let is_worst = matches!(study.choice, Some((_, Pick::Worst)));
    let other = match (is_worst, study.has_worst()) {
        (true, _) => (
            lang.say("Show a typical run", "看典型的一次"),
            Pick::Typical,
        ),
        (false, true) => (lang.say("Show the worst", "看最差的一次"), Pick::Worst),
        (false, false) => (lang.say("Show the highest", "看最高的一次"), Pick::Worst),
    };
    let elsewhere = run
        .as_ref()
        .filter(|(_, outcome)| !has_stage(view, *outcome) && can_play(view, *outcome));
    let is_staged = run.as_ref().is_some_and(|it| has_stage(view, it.1));
    let to_player = view.on(Message::ToPlayer);
    html! {
        <p class="experiment-point needs-script no-print">
            <span role="status">{ with_code(&words) }</span>
            if is_staged { { button("btn text small", lang.say("Go to the picture", "转到图"), to_player) } }
            if let Some((run, _)) = elsewhere {
                <a href={address::of_run(view, run)} target="_blank" rel="noopener">{ lang.say("Watch this run in a new tab", "在新标签页观看这次运行") }</a>
            }
            if run.is_some() && study.has_different_runs() {
                { button("btn text small", other.0, view.on(Message::Play(None, other.1))) }
            }
        </p>
    }
}

fn failures(view: &View) -> Html {
    let (results, lang) = (view.study.results.as_ref(), view.lang);
    let failures = results.and_then(|it| it.failures());
    html! {
        if let Some(failures) = failures {
            <p class="experiment-failures">
                { "× " }{ with_code(failures.in_lang(lang)) }
                if results.is_some_and(|it| it.has_errors()) && !view.study.design().ignores_errors {
                    { button("btn text small no-print", lang.say("Go on after errors", "出错后继续运行"), view.on(Message::Edit(Edit::IgnoreErrors(true)))) }
                }
            </p>
        }
    }
}
