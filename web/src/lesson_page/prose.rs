//! Renders a lesson's prose on a page of the site.

use lesson::{Inline, Prose};
use shell::internal::{prose_blocks, prose_inline, prose_view};
use yew::Html;

use crate::page::Page;

/// Renders a sequence of blocks.
pub fn blocks(blocks: &[Prose], page: &Page) -> Html {
    prose_blocks(blocks, &page.for_shell())
}

/// Renders one block.
pub fn view(block: &Prose, page: &Page) -> Html {
    prose_view(block, &page.for_shell())
}

/// Renders inline text.
pub fn inline(text: &[Inline], page: &Page) -> Html {
    prose_inline(text, &page.for_shell())
}
