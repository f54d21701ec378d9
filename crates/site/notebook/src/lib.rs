//! A notebook is a lesson that you write in the browser. This crate has all of that but the page.
//!
//! ```text
//!   a file, a link, a lesson ──copy──> Draft <──edits── Writer ──saves──> library
//!                                        │
//!                                        └─ its text ──> lesson::format::notebook ──> the page's lesson
//! ```
//!
//! | Module | Job |
//! | --- | --- |
//! | `draft`, `front`, `typed` | the text, in the pieces that you edit; what you meant by what you typed |
//! | `writer`, `tables` | edits with Undo, and saving; which recorded tables still hold |
//! | `library` | the notebooks in the browser's storage, and their earlier versions |
//! | `copy`, `examples`, `cell` | where a notebook or a new block comes from; a cell's picture and slider |
//! | `link`, `address` | a notebook in a link, and on another host |
//!
//! The stored form is the lesson's Markdown. It has the tables of experiments, which take long to compute. Only a downloaded
//! file has the output of cells too.

pub mod address;
pub mod cell;
pub mod copy;
mod draft;
pub mod examples;
mod front;
pub mod library;
pub mod link;
mod tables;
mod typed;
mod writer;

pub use draft::{Draft, Piece};
pub use writer::{Part, Saved, Writer};

/// The most bytes of a file. It may be longer than a notebook, because it has the output of its cells.
pub const FILE_MAX: usize = 2_000_000;

/// Why a file of more than [`FILE_MAX`] bytes is not opened.
#[must_use]
pub fn too_large() -> lesson::Sentence {
    let most = FILE_MAX / 1_000_000;
    lesson::say!(
        "a notebook’s file may have {most} MB, and this has more",
        "笔记本文件最大 {most} MB，这个文件超过了"
    )
}
