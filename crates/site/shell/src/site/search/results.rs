//! The optional part `site_search`: reads the index, and renders the results of a query.

use lesson::{Deferred, Lang};
use yew::prelude::*;

use super::dialog::MAX_RESULTS;
use super::index::{EntryKind, Index, SearchResult};
use crate::page::Page;
use crate::page_data;

/// A result as the list shows it.
pub(super) struct Found {
    pub href: String,
    pub content: Html,
    /// Whether it has only some words of the query.
    pub is_partial: bool,
    /// The query that it matches, if the typed one seems to be misspelt.
    pub corrected: Option<String>,
}

/// The functions of the part.
#[derive(Clone, Copy)]
pub(super) struct Code {
    pub read: fn(&str) -> Option<Index>,
    pub find: fn(&Index, &str, &Page) -> Vec<Found>,
    pub paths: fn(&Index, &str, Lang) -> Vec<String>,
}

const FUNCTIONS: Code = Code {
    read: |text| page_data::read(text).ok(),
    find,
    paths,
};

pub(super) static CODE: Deferred<Code> = Deferred::new(FUNCTIONS);

/// The entry point of the optional part `site_search`.
pub fn link_site_search() {
    CODE.link(FUNCTIONS);
}

fn find(index: &Index, question: &str, page: &Page) -> Vec<Found> {
    let notes = super::notes::find(index, question, page);
    let mut results = index.find_first(question, page.lang, MAX_RESULTS - notes.len());
    let finds_nothing = results.is_empty() && notes.is_empty();
    let corrected = finds_nothing.then(|| index.corrected(question)).flatten();
    if let Some(corrected) = &corrected {
        results = index.find_first(corrected, page.lang, MAX_RESULTS);
    }
    let is_partial = results.is_empty() && notes.is_empty();
    if is_partial {
        results = index.find_partly(question, page.lang, MAX_RESULTS);
    }
    let shown = results.iter().map(|found| Found {
        href: page.link(&found.entry.path),
        content: option(page, found),
        is_partial,
        corrected: corrected.clone().filter(|_| !is_partial),
    });
    notes.into_iter().chain(shown).collect()
}

fn paths(index: &Index, question: &str, lang: Lang) -> Vec<String> {
    /// A lesson has an entry for each section, so this is a few dozen lessons.
    const ENTRIES_MAX: usize = 100;
    let mut results = index.find_first(question, lang, ENTRIES_MAX);
    if results.is_empty()
        && let Some(corrected) = index.corrected(question)
    {
        results = index.find_first(&corrected, lang, ENTRIES_MAX);
    }
    results
        .iter()
        .map(|found| found.entry.path.clone())
        .collect()
}

/// One search result.
fn option(page: &Page, found: &SearchResult<'_>) -> Html {
    let lang = page.lang;
    // A heading alone does not say which lesson it is in.
    let lesson = found.entry.path.split('/').nth(1);
    let lesson = lesson.and_then(|id| page.summary.title_of(id));
    let kind = match found.entry.kind {
        EntryKind::Lesson => lang.say("Lesson", "课程"),
        EntryKind::Section => match lesson {
            Some(title) => lang.of(title).as_str(),
            None => lang.say("Laboratory", "实验室"),
        },
        EntryKind::Laboratory => lang.say("Laboratory", "实验室"),
        EntryKind::Track => lang.say("Track", "学习路线"),
        EntryKind::Term => lang.say("Term", "术语"),
    };
    let [before, it, after] = &found.around;
    html! {
        <>
            <span class="name">{ found.entry.name(lang) }</span>
            <span class="kind">{ kind }</span>
            <span class="around" lang={found.lang.tag()}>{ before }<mark>{ it }</mark>{ after }</span>
        </>
    }
}
