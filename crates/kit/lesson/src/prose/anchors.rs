//! The anchors of a lesson's sections.
//!
//! A section is named after its heading, so a link to it survives the addition or removal of
//! others. It also answers to its position, which was its only anchor in earlier releases.

use std::collections::BTreeSet;

use super::{Inline, Prose};
use crate::Block;

/// The anchor of a heading: `section-in-production`. `taken` has those of the headings above it.
pub(super) fn named_anchor(heading: &str, taken: &BTreeSet<String>) -> String {
    let heading = heading.to_lowercase().replace(['\'', '’'], "");
    let words = heading.split(|letter: char| !letter.is_ascii_alphanumeric());
    let words: Vec<&str> = words.filter(|word| !word.is_empty()).collect();
    let name = words.join("-");
    // A number would be another section's position.
    if name.chars().all(|letter| letter.is_ascii_digit()) {
        return format!("section-{}", taken.len() + 1);
    }
    let repeats = (2..).map(|count| format!("section-{name}-{count}"));
    let mut anchors = std::iter::once(format!("section-{name}")).chain(repeats);
    let anchor = anchors.find(|anchor| !taken.contains(anchor));
    anchor.expect("there are more numbers than headings")
}

/// Removes the `{#section-name}` with which a reworded heading keeps its anchor, and returns the name.
pub(super) fn take_kept_name(heading: &mut [Inline]) -> Option<String> {
    let Inline::Text(last) = heading.last_mut()? else {
        return None;
    };
    let (words, name) = last.strip_suffix('}')?.rsplit_once(" {#section-")?;
    let name = name.to_owned();
    last.truncate(words.len());
    Some(name)
}

/// The anchors of the sections among these blocks.
pub(crate) fn anchors(blocks: &[Block]) -> impl Iterator<Item = &String> {
    blocks.iter().filter_map(|block| match block {
        Block::Prose(Prose::Heading { id, .. }) => Some(id),
        _ => None,
    })
}

/// The anchor that gives the position of the section with this id: `section-2`.
#[must_use]
pub fn numbered_anchor(blocks: &[Block], id: &str) -> Option<String> {
    let at = anchors(blocks).position(|anchor| anchor == id)?;
    Some(format!("section-{}", at + 1))
}

#[cfg(test)]
mod tests {
    #[test]
    fn an_anchor_is_unique_and_is_never_the_position_of_another_section() {
        let mut taken = Vec::new();
        for heading in ["What’s a B+ tree?", "Again", "Again", "7", "生产实践"] {
            taken.push(super::named_anchor(
                heading,
                &taken.iter().cloned().collect(),
            ));
        }
        let names = ["whats-a-b-tree", "again", "again-2", "4", "5"];
        assert_eq!(taken, names.map(|name| format!("section-{name}")));
    }
}
