//! The README's counts are those of the curriculum and of the list of worlds.

use labs::worlds::NAMES;

use super::read;
use crate::book::BOOK;

#[test]
fn the_readme_counts_the_lessons_playgrounds_and_tracks() {
    let readme = read("README.md").replace('\n', " ");
    let summary = &BOOK.summary;
    for phrase in [
        format!("with {} lessons", summary.lessons().count()),
        format!("the {} simulated systems has a playground", NAMES.len()),
        format!("{} tracks", summary.tracks.len()),
    ] {
        assert!(readme.contains(&phrase), "README.md must say `{phrase}`");
    }
}
