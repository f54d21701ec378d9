//! The shuffle laboratory: long experiments with shuffles, two side by side on the same seed.
//!
//! ```text
//!   settings   the experiment, and its form in the URL hash
//!   state      the settings, two panes and the results of their runs; no browser access
//!   exact      a shuffle's exact probabilities, which need no trials
//!   verdict    one verdict per side, from its proof and its trials
//!   findings   which code of a paste was judged, with its warnings; `extent` words the size of its bias
//!   view       builds charts from state, exact and verdict
//!   here       owns the state: exchanges messages with two workers and updates the URL
//!   editor, progress, summary   the first screen: the shuffle, n and the button, the verdict and its bars
//!   pane, sweeps                the heat map, and the links to experiments
//!   board, panel                what opens on request: more charts, and the settings
//!   sides      the page's other side: `table` takes counts or a program's output, and `output` shows their verdict
//!   address    the URL hash, with the settings and that table
//! ```
//!
//! Nothing is judged before you press Run. Without JavaScript, the heat map has the exact probabilities.

pub mod settings;
pub mod state;

pub mod exact;
pub mod view;

mod address;
mod board;
mod editor;
mod export;
mod extent;
mod files;
mod findings;
mod names;
mod optional;
mod output;
mod pane;
mod panel;
mod progress;
mod requests;
mod selection;
mod sides;
mod summary;
mod sweeps;
mod table;
mod verdict;
mod workers;

use std::cell::Cell;
use std::rc::Rc;

use shell::Page;
use shuffle_world::script::Findings;
use yew::prelude::*;

use crate::lab::browser::use_widths;
use crate::lab::url_hash::{ParsedHash, use_url_hash};
use crate::page::Assets;
use crate::strings::Lang;
use address::Address;
use board::{Board, MoreCharts};
use editor::Editor;
use exact::{Exact, first_trial};
use findings::Offer;
use pane::HeatMaps;
use panel::Panel;
use progress::{RunButton, RunStatus};
use settings::Settings;
use sides::{Side, Visit};
use state::{LabAction, LabState, Phase};
use summary::Summary;
use table::{Table, TableJudge};
use view::{View, Views, degrees};
use workers::{RunLength, Runner, use_visibility, use_watchdog};

pub use optional::link_shuffle_runs;

#[derive(PartialEq, Properties)]
pub(crate) struct ShuffleLaboratoryProps {
    pub page: Page,
    pub assets: Assets,
}

/// The shuffle laboratory's page.
#[component]
pub(crate) fn ShuffleLaboratory(
    ShuffleLaboratoryProps { page, assets }: &ShuffleLaboratoryProps,
) -> Html {
    let lang = page.lang;
    let lab = use_reducer(LabState::new);
    let runner = use_memo((), |()| Runner {
        page: page.clone(),
        assets: assets.clone(),
        lab: lab.dispatcher(),
        hands: Rc::default(),
        unseen: Rc::default(),
        heard: Rc::default(),
        latest: Rc::new((0, RunLength::Preview).into()),
    });
    let board = use_node_ref();
    let (width, board_width) = use_widths(board.clone());
    use_visibility(&lab, runner.unseen.clone());
    let halt = {
        let runner = runner.clone();
        Callback::from(move |()| runner.halt())
    };
    let run = {
        let runner = runner.clone();
        Callback::from(move |(settings, extent)| runner.clone().start(settings, extent))
    };
    let findings = lab.judged().map(|pane| pane.findings);
    let is_restarting = use_written_length(&lab, &findings, runner.clone());
    let (visit, table) = (use_state(Visit::default), use_state_eq(Table::default));
    let linked = use_state(|| (0, Rc::<Table>::default()));
    let show_output = {
        let visit = visit.clone();
        Callback::from(move |file| {
            sides::focus_switch();
            visit.set(visit.showing(Side::Table, file));
        })
    };
    let show = {
        let visit = visit.clone();
        Callback::from(move |side| visit.set(visit.showing(side, None)))
    };
    let accept = {
        let (settings, run, show_output) = (lab.settings.clone(), run.clone(), show_output.clone());
        Callback::from(move |(side, offer): (usize, Offer)| match offer {
            Offer::Output => show_output.emit(None),
            offer => run.emit((offer.applied_to(&settings, side), RunLength::UntilClear)),
        })
    };
    let read = {
        let (dispatch, halt, run) = (lab.dispatcher(), halt.clone(), run.clone());
        let (set_visit, set_table) = (visit.setter(), table.setter());
        let (set_linked, links) = (linked.setter(), Cell::new(0));
        Callback::from(move |read: ParsedHash<Address>| {
            let (theirs, whole) = (read.is_theirs, read.wrong.is_empty());
            let Address {
                settings,
                table,
                side,
            } = read.settings;
            halt.emit(());
            dispatch.dispatch(LabAction::Read(settings.clone(), read.wrong, theirs));
            set_linked.set((links.replace(links.get() + 1) + 1, Rc::new(table.clone())));
            set_table.set(table);
            set_visit.set(Visit::default().showing(side, None));
            // Preview a shared link, unless it has invalid parameters: the preview would then show a different
            // experiment.
            if theirs && whole && side == Side::Editor {
                run.emit((settings, RunLength::Preview));
            }
        })
    };
    let address = Address {
        settings: lab.settings.clone(),
        table: (*table).clone(),
        side: visit.side,
    };
    use_url_hash(&address, read);
    use_watchdog(&lab, runner.hands.clone(), runner.heard.clone());
    let change = {
        let (dispatch, halt, before) = (lab.dispatcher(), halt.clone(), lab.settings.clone());
        Callback::from(move |settings: Settings| {
            if !settings.same_run(&before) {
                halt.emit(());
            }
            dispatch.dispatch(LabAction::Set(settings));
        })
    };
    let enough = lab.enough();
    // After a run that ended early with a clear verdict, running again does all the trials.
    let extent = match enough {
        [None, None] => RunLength::UntilClear,
        _ => RunLength::Full,
    };
    let start = {
        let (settings, run, show_output) = (lab.settings.clone(), run.clone(), show_output.clone());
        Callback::from(move |()| match output::in_editor(&settings.programs[0]) {
            None => run.emit((settings.clone(), extent)),
            file => show_output.emit(file),
        })
    };
    let stop = {
        let dispatch = lab.dispatcher();
        Callback::from(move |()| {
            halt.emit(());
            dispatch.dispatch(LabAction::Stop);
        })
    };
    let act = |act: fn() -> LabAction| {
        let dispatch = lab.dispatcher();
        Callback::from(move |()| dispatch.dispatch(act()))
    };
    let back = {
        let dispatch = lab.dispatcher();
        let loses_program = lab.back_loses_program();
        let question = lang.say(
            "This replaces your program, which has no results yet and is not kept. Continue?",
            "这会替换你的程序；它还没有运行结果，不会保留。要继续吗？",
        );
        Callback::from(move |()| {
            if !loses_program || shell::confirm(question) {
                dispatch.dispatch(LabAction::Back);
            }
        })
    };

    // The board redraws only if its properties change, so they hold neither a program's text nor a new callback.
    let shown = lab.settings.without_texts();
    let latest = use_mut_ref(Settings::default);
    latest.replace(lab.settings.clone());
    let change_servers = use_callback(
        lab.dispatcher(),
        move |Settings { dead, retries, .. }, dispatch| {
            let settings = latest.borrow().clone();
            dispatch.dispatch(LabAction::Set(Settings {
                dead,
                retries,
                ..settings
            }));
        },
    );
    let dismiss = act(|| LabAction::Dismiss);
    let change_table = use_callback(table.setter(), |changed, table| table.set(changed));
    let worker = format!("{}{}", page.to_root(), assets.script_worker);
    // The error about the length is no verdict, so it must not flash.
    let restarting = is_restarting.then(|| lab.starting_again());
    let lab = restarting.as_ref().unwrap_or(&lab);
    let panes = lab.judged();
    let pace = lab.pace_of(runner.latest.get().1 != RunLength::Full);
    let exact = [use_exact(&shown, 0), use_exact(&shown, 1)];
    let first_trials = use_memo(shown.clone(), |settings| {
        [0, 1].map(|side| first_trial(settings, side).map(Rc::new))
    });
    let limit = use_memo(lab.settings.n, |&n| {
        shuffle_world::trials::critical_value(degrees(n))
    });
    let open = lab.open_with(|side| lab.panes[side].concluded().proof_for(shown.n, shown.k));
    let mut views = Views::new(lab, &exact, &first_trials, *limit);
    for (view, findings) in views.sides.iter_mut().zip(&findings) {
        view.learn(findings);
    }
    let phases = lab.panes.each_ref().map(|pane| pane.phase);
    let doing = RunStatus::of(lab);
    let theirs = [0, 1].map(|side| lab.is_theirs(side));
    // The first screen shows a link's preview until the full run starts.
    let foremost = [0, 1].map(|side| {
        let pane = &lab.look.as_ref().map_or(&lab.panes, |look| &look.panes)[side];
        if pane.phase == Phase::Idle {
            return View::new(shown.n, pane, None, None);
        }
        let mut view =
            View::new(shown.n, pane, exact[side].clone(), None).judged(&shown, side, pane);
        view.learn(&findings[side]);
        view
    });
    // B is only a fair shuffle to compare with, unless you have chosen another, or the generator has spoiled it.
    let shows_b =
        shown.programs[1] != Settings::default().programs[1] || foremost[1].verdict().is_bad();
    let has_started = panes.iter().any(|pane| pane.phase != Phase::Idle);
    let maps = if has_started { &foremost } else { &views.sides };
    let live = phases.contains(&Phase::Counting);
    let announcement = announcement(lab, doing, &foremost, shows_b, lang);
    html! {
        <main class={classes!("lab-grid", "shuffle-lab", visit.class())}>
            { sides::title(lang, visit.side, &show) }
            if visit.has_shown_table {
                <TableJudge {lang} {worker} linked={(*linked).clone()} change={change_table} file={visit.file.clone()} language={findings[0].foreign.clone()} />
            }
            <div class="settings first-program">
                <Editor {lang} settings={lab.settings.clone()} side={0} theirs={theirs[0]} mistake={panes[0].mistake.clone()} judged={findings[0].lines} accept={accept.clone()} change={change.clone()} start={start.clone()} offers_fix={has_started} on_output={show_output.reform(Some)} />
                <div class="ask">
                    { panel::length_slider(&lab.settings, &change, lang) }
                    <RunButton {lang} is_running={lab.is_counting()} ended_early={enough != [None, None]} start={start.clone()} {stop} />
                </div>
            </div>
            <section class="board" id="results" aria-label={lang.say("Results", "结果")}>
                { progress::bar(lab, lang) }
                if lab.panes.iter().any(|pane| pane.lost) {
                    <div class="misread" role="alert">
                        <p>{ lang.say(
                            "The background worker is not responding: it failed to load or crashed. The counts so far are kept; run again to restart it.",
                            "浏览器里的工作线程没有回应：可能没有载入，或者中途出错。已计的结果保留；再次运行会启动新的线程。",
                        ) }</p>
                    </div>
                }
                if let Some(refused) = lab.panes.iter().find_map(|pane| pane.refused.as_ref()) {
                    <div class="misread" role="alert"><p>{ refused }</p></div>
                }
                if !lab.wrong.is_empty() {
                    <div class="misread" role="alert">
                        <p><b>{ lang.say("Some settings in the URL are invalid. The others were applied.", "网址中有无效的设置，其余设置已生效。") }</b></p>
                        <ul>{ for lab.wrong.iter().map(|wrong| html! { <li>{ wrong.words::<Address>(lang) }</li> }) }</ul>
                        <button class="btn small" type="button" onclick={dismiss.reform(|_: MouseEvent| ())}>{ lang.say("Dismiss", "知道了") }</button>
                    </div>
                }
                <Summary {lang} settings={shown.clone()} {theirs} {shows_b} views={foremost.clone()} panes={panes.clone()} accept={accept.clone()} />
                { progress::status(lab, pace, open, shows_b, &back, lang) }
                <div class="in-detail" ref={board}>
                    <HeatMaps {lang} settings={shown.clone()} {theirs} {shows_b} {has_started} {live} views={maps.clone()} {width} {board_width} />
                    { sweeps::links(page, &shown) }
                    <MoreCharts {lang}>
                        if lab.look.is_some() {
                            <p class="verdict">{ lang.say("These charts are of the full run, which has not started.", "这些图表属于完整运行，它还没有开始。") }</p>
                        }
                        <Board {lang} settings={shown.clone()} {theirs} views={views.clone()} {phases} {width} change={change_servers} />
                    </MoreCharts>
                </div>
                <p class="vh" role="status">{ announcement }</p>
            </section>
            <Panel page={page.clone()} settings={lab.settings.clone()} {panes} {theirs} {views} {change} {start} {accept} />
        </main>
    }
}

/// Starts the run again with the length that is written into a program, and returns whether it is about to. That of A comes
/// first. A longer list that you have chosen stays, if the program takes it.
#[hook]
fn use_written_length(lab: &LabState, findings: &[Rc<Findings>; 2], runner: Rc<Runner>) -> bool {
    let set_here = use_mut_ref(|| 0);
    let n = lab.settings.n;
    let is_chosen = ![Settings::default().n, *set_here.borrow()].contains(&n);
    let written = findings.iter().find(|findings| findings.length.is_some());
    let length = written.filter(|findings| !(is_chosen && findings.takes(n)));
    let length = length.and_then(|findings| findings.length);
    let run = lab.look.as_ref().map_or(lab.run, |look| look.run);
    let wanted = length
        .filter(|length| *length != n && run == runner.latest.get().0)
        .map(|length| lab.settings.with_n(length));
    let is_restarting = wanted.is_some();
    use_effect_with((wanted, run), move |(wanted, run)| {
        let (latest, extent) = runner.latest.get();
        if let Some(settings) = wanted.clone().filter(|_| *run == latest) {
            set_here.replace(settings.n);
            runner.lab.dispatch(LabAction::Set(settings.clone()));
            runner.start(settings, extent);
        }
    });
    is_restarting
}

/// The exact probabilities of one side, which depend only on its shuffle and the length of the list.
#[hook]
fn use_exact(settings: &Settings, side: usize) -> Option<Rc<Exact>> {
    let key = (settings.shuffle(side), settings.n);
    (*use_memo(key, |_| Exact::of(settings, side).map(Rc::new))).clone()
}

/// The announcement for screen readers: beginnings and ends, and every quarter of a run that takes long.
fn announcement(
    lab: &LabState,
    doing: RunStatus,
    views: &[View; 2],
    shows_b: bool,
    lang: Lang,
) -> String {
    let results = || {
        let [a, b] = views.each_ref().map(|view| view.headline(lang));
        match shows_b {
            true => lang.say(format!("A: {a}. B: {b}."), format!("A：{a}。B：{b}。")),
            false => a + lang.say(".", "。"),
        }
    };
    match doing {
        RunStatus::Nothing | RunStatus::Failed => String::new(),
        RunStatus::Beginning => lang.say("Running.", "正在运行。").to_owned(),
        RunStatus::Counting => {
            let takes_long = lab
                .pace()
                .is_some_and(|(rate, _)| lab.settings.trials as f64 / rate > 20.0);
            match progress::percent(lab.done(), lab.settings.trials) / 25 * 25 {
                quarter @ 25.. if takes_long => {
                    lang.say(format!("{quarter} per cent."), format!("{quarter}%。"))
                }
                _ => lang.say("Running.", "正在运行。").to_owned(),
            }
        }
        RunStatus::Done => lang.say("Done. ", "完成。").to_owned() + results().as_str(),
        RunStatus::Stopped => lang.say("Stopped. ", "已停止。").to_owned() + results().as_str(),
    }
}
