//! Lists folders without what file managers and editors leave in them, such as `.DS_Store` and
//! `en.md~`, and in the same order on every system. A lint makes all our code use it.

#[doc(hidden)]
pub mod internal;
