//! The whole notebook: the learner's work on all lessons, as one file that can be imported again.

use std::rc::Rc;

use lesson::{Summary, playground_id};
use shell::internal::NotebookSection;
use yew::prelude::*;

use super::laboratories;
use crate::page::Page;
use crate::strings::Lang;

pub use shell::site::notebook::*;

/// Properties of [`MyNotebook`].
#[derive(Clone, Debug, PartialEq, Properties)]
pub struct MyNotebookProps {
    /// The data of the page that shows the notebook.
    pub page: Page,
    /// The table of contents, which names the pages that can have saved work.
    pub curriculum: Summary,
    /// Called after an import, which makes the displayed progress stale.
    pub changed: Callback<()>,
}

/// The section that exports and imports all work.
#[component]
pub fn MyNotebook(props: &MyNotebookProps) -> Html {
    let lang = props.page.lang;
    let pages = Rc::<[_]>::from(pages(&props.curriculum, lang));
    html! { <NotebookSection {lang} {pages} changed={props.changed.clone()} /> }
}

/// The id and title of every page that saves work: lessons, the etcd laboratory and playgrounds.
fn pages(curriculum: &Summary, lang: Lang) -> Vec<(String, String)> {
    let titled = |id: &str| Some((id.to_owned(), lang.of(curriculum.title_of(id)?).clone()));
    let etcd = (
        "etcd".to_owned(),
        (*lang.of(&laboratories::ETCD)).to_owned(),
    );
    let playgrounds = curriculum.playgrounds.iter();
    let playgrounds = playgrounds.map(|it| (playground_id(&it.world), lang.of(&it.title).clone()));
    let lessons = curriculum.ids().filter_map(titled);
    let etcd = curriculum.course.is_none().then_some(etcd);
    lessons.chain(etcd).chain(playgrounds).collect()
}
