//! Lua 5.1, as far as scripts for locks and limiters go.
//!
//! An interpreter of our own, since none that is kept in Rust has this version's numbers and messages, and a learner reads them: all
//! numbers are doubles, `tostring` writes 14 digits, a missing key is `false`. Variables that no script may make are refused as Redis
//! does it.
//!
//! There are no metatables, coroutines or patterns (`string.find` and the like).

use crate::{Bytes, Reply};

mod convert;

mod format;

mod lex;

mod library;

mod names;

mod parse;
pub use parse::parse;

mod run;
pub use run::run;

mod syntax;

mod value;

/// The server behind `redis.call`.
pub trait Host {
    fn call(&mut self, words: &[Bytes]) -> Reply;
}
