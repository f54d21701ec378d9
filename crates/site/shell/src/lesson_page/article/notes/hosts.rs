//! The elements that hold the notes after a lesson's blocks.
//!
//! Prose is static HTML without virtual nodes, so a note cannot be its sibling in the tree. It is a portal into an element that
//! is put into the article here.

use lesson::Lesson;
use web_sys::Element;

const CLASS: &str = "my-notes";

/// A new, empty element after each block of the lesson; none in a playground.
pub(super) fn insert(lesson: &Lesson) -> Vec<Element> {
    let document = gloo::utils::document();
    let Some(finish) = document
        .get_element_by_id("finish")
        .filter(|_| !lesson.laboratory)
    else {
        return Vec::new();
    };
    // Each block is one element, and only figures, the learner's own cells and the sources stand between them and the end.
    let is_block = |element: &Element| {
        !element
            .matches(".cell, .figure-slot, .sources")
            .unwrap_or(false)
            || lesson.block(&element.id()).is_some()
    };
    let above = std::iter::successors(
        finish.previous_element_sibling(),
        Element::previous_element_sibling,
    );
    let blocks: Vec<Element> = above.filter(is_block).take(lesson.blocks.len()).collect();
    let host = |block: &Element| {
        let host = document.create_element("div").ok()?;
        host.set_class_name(CLASS);
        host.set_attribute("tabindex", "-1").ok()?;
        block.after_with_node_1(&host).ok()?;
        Some(host)
    };
    blocks.iter().rev().filter_map(host).collect()
}

/// The first of them that you can see, below the header.
pub(super) fn first_in_sight(hosts: &[Element]) -> Option<&Element> {
    let header = gloo::utils::document().query_selector(".site-head").ok()?;
    let top = header.map_or(0.0, |it| it.get_bounding_client_rect().bottom());
    let is_below = |host: &&Element| host.get_bounding_client_rect().top() > top + 16.0;
    hosts.iter().find(is_below).or(hosts.last())
}
