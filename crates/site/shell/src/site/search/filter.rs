//! The search for a page that lists the results itself.

use std::rc::Rc;

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::dialog::{IndexState, load};
use super::results::CODE;
use crate::page::{Assets, Page};

/// The paths of what a query finds, best first, or words to show until then. The first query downloads the index.
#[hook]
pub fn use_found_paths(page: &Page, assets: &Assets, query: &str) -> Result<Vec<String>, String> {
    let (loaded, lang) = (use_state(|| IndexState::NotLoaded), page.lang);
    let url = format!("{}{}", page.to_root(), assets.search);
    let state = loaded.clone();
    use_effect_with(query.to_owned(), move |query| {
        if !query.is_empty() && matches!(*state, IndexState::NotLoaded | IndexState::Failed(_)) {
            state.set(IndexState::Loading);
            spawn_local(async move {
                let index = load(&url).await.map(Rc::new);
                state.set(index.map_or_else(IndexState::Failed, IndexState::Ready));
            });
        }
    });
    match (&*loaded, CODE.get()) {
        (IndexState::Ready(index), Ok(code)) => Ok((code.paths)(index, query, lang)),
        (IndexState::Failed(why), _) => Err(why.words(lang).to_string()),
        _ => Err(lang.say("Loading …", "正在载入……").to_owned()),
    }
}
