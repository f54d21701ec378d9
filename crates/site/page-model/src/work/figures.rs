//! What a learner has dragged and done in a lesson's figures.
//!
//! Each such figure is stored as one more item of [`SavedWork::reached`], as its [place](super::place) is. The
//! item holds the figure's address, which `session::figure` reads. Earlier releases keep it, and ignore it.
//!
//! Changes that are replaced become earlier versions, whose block is the figure's [`key`] and whose
//! text is its address.

use lesson::SavedWork;

const PREFIX: &str = "figure:";

/// The item of `reached` that holds the address of a figure.
pub fn item(address: &str) -> String {
    format!("{PREFIX}{address}")
}

/// Whether an item of `reached` holds a figure.
pub fn is_item(item: &str) -> bool {
    item.starts_with(PREFIX)
}

/// The addresses of the figures in some work.
pub fn addresses(work: &SavedWork) -> impl Iterator<Item = &str> {
    work.reached.iter().filter_map(|it| it.strip_prefix(PREFIX))
}

/// What tells a figure from the others, given its address: the block and the moment.
pub fn key(address: &str) -> String {
    item(&Vec::from_iter(address.split('.').take(2)).join("."))
}

/// Each item, after its key.
pub(super) fn keyed(work: &SavedWork) -> Vec<(String, String)> {
    addresses(work).map(|it| (key(it), item(it))).collect()
}
