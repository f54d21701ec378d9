//! Small UI components that any page can use.

use yew::Html;

use crate::page::Page;

pub use shell::components::*;

/// ` · Prerequisites: A, B`, to follow a lesson's duration; nothing if it has none.
pub fn prerequisites(page: &Page, needs: &[String]) -> Html {
    shell::internal::prerequisites(&page.for_shell(), needs)
}
