//! The optional parts without which a page cannot start. Later ones are the model's to ask for.

use lesson::Lesson;
use page_model::{CommandLanguage, scripts};
use wasm_bindgen_futures::spawn_local;

use super::saving::opening;
use crate::optional;
use crate::site::work::shelf;

/// Loads the optional parts that the lesson, its saved work or the link in the address needs, before the page starts. Returns
/// false if a download fails: the page must not start then, or it would save over work that it could not open.
pub async fn load_initial_parts(lesson: &Lesson, language: CommandLanguage) -> bool {
    if crate::frame::is_review() {
        for part in optional::listed_in_page()
            .iter()
            .map(String::as_str)
            .chain([optional::REVIEW])
        {
            if !optional::load(part).await {
                return false;
            }
        }
        return true;
    }
    if opening::opens_anything(lesson, language.world) {
        // Both downloads start now.
        spawn_local(async {
            optional::load(optional::INTERACTION).await;
        });
        // Before the world's part, because the saved work says whether that is needed.
        if !optional::load(optional::SAVED_WORK).await
            || !optional::load(optional::INTERACTION).await
        {
            return false;
        }
        shelf::load(&lesson.id).await;
    }
    for part in initial_parts(lesson, language) {
        if !optional::load(&part).await {
            return false;
        }
    }
    true
}

fn initial_parts(lesson: &Lesson, language: CommandLanguage) -> Vec<String> {
    let mut parts = optional::listed_in_page();
    if crate::frame::is_embedded() {
        parts.extend([optional::EXPORT, optional::INTERACTION].map(String::from));
    }
    let is_needed = |_: &&str| {
        let opened = opening::opened_at_start(lesson, language.world);
        let mut scripts = opened.iter().flat_map(|event| scripts(event, None));
        scripts.any(language.needs_optional_part)
    };
    parts.extend(language.optional_part.filter(is_needed).map(String::from));
    parts
}
