//! All work: the learner's work on all lessons, as one file that can be imported again.

use std::rc::Rc;

use lesson::{Summary, playground_id};
use shell::{Page, WorkSection, practice};
use yew::prelude::*;

use super::laboratories;
use crate::strings::Lang;

pub use shell::site::all_work::*;

#[derive(PartialEq, Properties)]
pub(crate) struct WorkViewProps {
    pub page: Page,
    /// Called after an import, which makes the displayed progress stale.
    pub changed: Callback<()>,
}

/// The section that exports and imports all work.
#[component]
pub(crate) fn WorkView(props: &WorkViewProps) -> Html {
    section(&props.page.summary, props.page.lang, &props.changed)
}

pub(crate) fn section(curriculum: &Summary, lang: Lang, changed: &Callback<()>) -> Html {
    let pages = Rc::<[_]>::from(pages(curriculum, lang));
    html! { <WorkSection {lang} {pages} changed={changed.clone()} /> }
}

/// The id and title of every page that saves work: lessons, the etcd laboratory and playgrounds.
pub(super) fn pages(curriculum: &Summary, lang: Lang) -> Vec<(String, String)> {
    let titled = |id: &str| Some((id.to_owned(), lang.of(curriculum.title_of(id)?).clone()));
    let etcd = (
        "etcd".to_owned(),
        (*lang.of(&laboratories::ETCD)).to_owned(),
    );
    let playgrounds = curriculum.playgrounds.iter();
    let playgrounds = playgrounds.map(|it| (playground_id(&it.world), lang.of(&it.title).clone()));
    let lessons = curriculum.ids().filter_map(titled);
    let etcd = curriculum.course.is_none().then_some(etcd);
    let practice = (
        practice::ID.to_owned(),
        (*lang.of(&practice::TITLE)).to_owned(),
    );
    let practice = curriculum.course.is_none().then_some(practice);
    lessons
        .chain(etcd)
        .chain(playgrounds)
        .chain(practice)
        .collect()
}
