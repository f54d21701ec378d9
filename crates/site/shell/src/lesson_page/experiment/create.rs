//! Brings an experiment onto the page: the lesson's own, a link's, a slider's or a playground's.

use std::rc::Rc;

use lesson::Sentence;
use lesson::experiment::{Design, PLAYGROUND_ID};
use page_model::{PageEvent, plot_id};

use super::{IN_ADDRESS, Origin, address, metrics};
use crate::components::show_notice;
use crate::lesson_page::context::Sources;
use crate::lesson_page::dom;
use crate::site::notebooks::{self, Handover};

/// Fetches the style sheet and the metrics, and then shows the page's experiments. Returns whether its own world has its metrics.
pub(super) async fn prepare(sources: Rc<Sources>) -> bool {
    if let Some(link) = dom::find("link[rel=experiment-style]") {
        link.set_attribute("rel", "stylesheet")
            .expect("the name is valid");
    }
    let (page, lesson) = (&sources.page, sources.page.lesson());
    let is_ready = metrics::fetch(&lesson.world, page).await.is_some();
    for world in lesson.experiments().filter_map(|it| it.design().world) {
        metrics::fetch(&world, page).await;
    }
    let hash = gloo::utils::window().location().hash().unwrap_or_default();
    let is_known = |id: &str| sources.shared.own().page_state.is_experiment(id);
    let linked = address::read(&hash).filter(|linked| is_known(&linked.id));
    if linked.is_none() && hash.starts_with(IN_ADDRESS) {
        show_notice(|lang| {
            lang.say(
                "This link’s experiment cannot be opened: the link is incomplete, or this page no longer has its place.",
                "无法打开链接里的实验：链接不完整，或者本页已没有它的位置。",
            )
        });
    }
    sources.interface.change(|layout| {
        layout.has_experiments = true;
        if linked.is_some() && linked != layout.linked_experiment {
            layout.wanted_experiment = linked.as_ref().map(|it| it.id.clone());
            layout.linked_experiment = linked;
        }
    });
    is_ready
}

/// Makes a new experiment. The one that it replaces becomes an earlier version.
pub(super) fn create(sources: &Sources, origin: Origin) {
    if let Origin::Notebook = origin {
        return make_notebook(sources);
    }
    match design(sources, &origin) {
        Ok((id, text)) => {
            if sources
                .interface
                .layout()
                .linked_experiment
                .is_some_and(|it| it.id == id)
            {
                address::forget(sources);
            }
            sources
                .interface
                .change(|layout| layout.wanted_experiment = Some(id.clone()));
            sources.send.emit(PageEvent::Replace(id, text));
        }
        Err(why) => show_notice(|lang| why.in_lang(lang).to_owned()),
    }
}

/// Takes a playground's run and its experiment to a new notebook.
fn make_notebook(sources: &Sources) {
    let session = sources.shared.own();
    let lesson = &session.page_state.lesson;
    let list = metrics::of(&lesson.world).unwrap_or_default();
    let run = Design::of_run(&session.player, &list, session.setup.pace);
    let linked = sources
        .interface
        .layout()
        .linked_experiment
        .map(|it| it.text.to_string());
    let own = || Some(session.page_state.text_of(PLAYGROUND_ID)?.to_owned());
    let handover = Handover::Run {
        seed: lesson.seed.to_string(),
        panel: sources.projector.view().panels.join(","),
        commands: run.map(|it| it.commands).unwrap_or_default(),
        experiment: linked.or_else(own).unwrap_or_default(),
    };
    let address = notebooks::link(&sources.page, &lesson.world);
    // Leaving the page saves its work, which sends events.
    drop(session);
    handover.go_to(&address);
}

/// The ID and the fields of a new experiment.
fn design(sources: &Sources, origin: &Origin) -> Result<(String, String), Sentence> {
    let session = sources.shared.own();
    let lesson = &session.page_state.lesson;
    let (id, design) = match origin {
        Origin::Slider(cell, index, text) => {
            let slider = session
                .staging()
                .of(cell)
                .and_then(|focus| focus.sliders().nth(*index));
            (
                plot_id(cell),
                slider.and_then(|it| Design::of_slider(lesson, cell, text, it)),
            )
        }
        Origin::Run | Origin::Notebook => {
            let list = metrics::of(&lesson.world).unwrap_or_default();
            (
                PLAYGROUND_ID.to_owned(),
                Design::of_run(&session.player, &list, session.setup.pace),
            )
        }
    };
    let text = design.map(|it| it.to_string()).ok_or([
        "Run some commands first. An experiment repeats them with other values and seeds.",
        "请先运行几条命令。实验会换用不同的取值和种子重复它们。",
    ])?;
    Design::parse(&text).map_err(|_| [
        "This run is too long for an experiment. Start over, and run only the commands that it needs.",
        "这次运行太长，无法做成实验。请从头开始，只运行需要的命令。",
    ])?;
    Ok((id, text.trim_end().to_owned()))
}
