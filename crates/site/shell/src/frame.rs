//! Whether the page runs in another site's frame.
//!
//! An embedded page is an ordinary lesson or playground with `?embed` in its address. `web/static/theme.js` marks the root
//! element before the first paint, so that `web/css/embed.css` hides the lesson from the start. Such a page has no storage
//! and no service worker.
//!
//! It does not pause at predictions either. `theme.js` is the only script without an `integrity` attribute: a sandboxed frame
//! may block all the others, and it then shows a link to the run.

/// The query that makes a page an embedded one.
pub const QUERY: &str = "?embed";

/// Whether this page is embedded. Call it only in effects and handlers: the pre-renderer has no document.
#[must_use]
pub fn is_embedded() -> bool {
    gloo::utils::document_element().has_attribute("data-embed")
}

/// Whether this page asks one question of a review. `theme.js` marks that too, so that the lesson's text is never shown.
pub(crate) fn is_review() -> bool {
    gloo::utils::document_element().has_attribute("data-review")
}

/// Whether this page has a notebook that you are writing. Only its text is saved then, and no answer or run.
pub(crate) fn is_writing() -> bool {
    gloo::utils::document_element().has_attribute("data-writing")
}

/// Marks such a page. An author needs no veil over the answers either.
pub(crate) fn start_writing() {
    for name in ["data-writing", "data-reading"] {
        let root = gloo::utils::document_element();
        root.set_attribute(name, "").expect("the name is valid");
    }
}

/// Whether this page neither opens nor saves a learner's work.
pub(crate) fn keeps_no_work() -> bool {
    is_review() || is_writing()
}
