//! The site: one owner of state per page, every other component a function of its props.
//!
//! A page is a pure function of its data ([`page::Page`]). The pre-renderer writes that data into the page and renders
//! it natively; the app reads it back and hydrates the same tree. What only the browser knows (saved work, the theme,
//! the link's hash) is read in effects, after hydration.

pub mod app;
pub mod by_id;
pub mod frame;
pub mod optional;
pub mod page;
pub mod page_data;
pub mod storage;
pub mod strings;
mod travel;

pub mod lab;
pub mod lesson_page;
pub mod site;
pub mod stages;
mod workshops;

pub mod components;

pub mod worker;

#[cfg(all(feature = "ssr", not(target_arch = "wasm32")))]
pub mod prerender;

// Former names, kept for compatibility.
#[doc(hidden)]
pub use self::{components as parts, page_data as block, stages as rooms, strings as words};
#[doc(hidden)]
pub use for_stages as for_rooms;
