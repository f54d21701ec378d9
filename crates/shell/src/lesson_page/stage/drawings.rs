//! Loads the drawings that are optional parts; see `stage_kit::internal::on_demand`.
//!
//! A page starts with those that its lesson shows, and downloads another when the stage shows it.

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::focus::Choice;
use crate::lesson_page::context::Context;
use crate::optional;

/// The parts that would hold these panels, or the complete drawing if there are none.
fn parts(world: &str, panels: &[String]) -> Vec<String> {
    if panels.is_empty() {
        return vec![format!("draw_{world}")];
    }
    let part = |panel: &String| format!("draw_{world}_{}", panel.replace('-', "_"));
    panels.iter().map(part).collect()
}

/// Those of the parts that the page has yet to load. Most worlds have no such parts.
pub(in crate::lesson_page) fn missing_parts(world: &str, panels: &[String]) -> Vec<String> {
    let mut parts = parts(world, panels);
    parts.retain(|part| !optional::is_loaded(part) && optional::is_offered(part));
    parts
}

/// Whether an optional part is a drawing that the page can show without the learner choosing it.
#[cfg(all(feature = "ssr", not(target_arch = "wasm32")))]
pub(crate) fn is_initial(part: &str, page: &crate::page::Page, staging: &lesson::Staging) -> bool {
    if !part.starts_with("draw_") {
        return false;
    }
    let lesson = page.lesson();
    let shows = |panels| parts(&lesson.world, panels).iter().any(|name| name == part);
    let blocks = staging.blocks();
    // A playground's picture follows its commands.
    lesson.laboratory
        || blocks.iter().any(|focus| shows(&focus.panels))
        || blocks.is_empty() && shows(&[])
}

/// Downloads what the stage's view lacks. If that fails, the stage returns to the lesson's view,
/// and the next move or choice tries again.
#[hook]
pub(in crate::lesson_page) fn use_download(context: &Context<'_>, panels: &[String]) {
    let world = context.session.language().world;
    let missing = missing_parts(world, panels);
    let position = context.run.position;
    let projector = context.projector.clone();
    let is_loading = use_mut_ref(|| false);
    use_effect_with((missing, position), move |(missing, _)| {
        if missing.is_empty() || is_loading.replace(true) {
            return;
        }
        spawn_local(async move {
            // The view may change during a download.
            while let Some(part) = missing_parts(world, &projector.view().panels).pop() {
                if !optional::load_or_report(&part).await {
                    projector.choose(Choice::Automatic);
                    break;
                }
                projector.draw_again();
            }
            is_loading.replace(false);
        });
    });
}
