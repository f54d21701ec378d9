//! What a learner has dragged and done in a lesson's figures.
//!
//! [`Notebook`] cannot gain a field, so each such figure is one more item of `reached`, as its [place](super::place) is. The
//! item holds the figure's address, which `lesson_page::state::figure` reads. Earlier releases keep it, and ignore it.

use lesson::Notebook;

const PREFIX: &str = "figure:";

pub(crate) fn item(address: &str) -> String {
    format!("{PREFIX}{address}")
}

pub(crate) fn is_item(item: &str) -> bool {
    item.starts_with(PREFIX)
}

pub(crate) fn addresses(work: &Notebook) -> impl Iterator<Item = &str> {
    work.reached.iter().filter_map(|it| it.strip_prefix(PREFIX))
}

/// Each item, after what tells its figure from the others: the block and the moment.
pub(super) fn keyed(work: &Notebook) -> Vec<(String, String)> {
    let key = |address: &str| address.split('.').take(2).collect::<Vec<_>>().join(".");
    addresses(work).map(|it| (key(it), item(it))).collect()
}
