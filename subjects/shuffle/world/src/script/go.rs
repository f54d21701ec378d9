//! Shuffles written in a small part of Go: a bare loop, or a file with a function that takes or returns the list.
//!
//! ```text
//!   tokens        the text as tokens, with Go's implicit semicolons
//!   file          finds the functions, and which of them is the shuffle
//!   parser        the cursor, scopes and types; `statements` and `expressions` build the `tree`
//!   machine       runs the tree; `operations` has the operators and the library
//!   problem       what is refused or panics, in both languages
//! ```
//!
//! The tree is run directly, because the script language copies lists and has no closures, while Go's slices share
//! their elements and `rand.Shuffle` takes a closure. The exercises' interpreter is many times as large as this worker.
//!
//! Types are read only for their zero values, so some programs run that Go would not compile. The list's elements are
//! numbers, whatever their declared type. `let`, `for i in 0..n`, `rand(n)` and `swap(a, i, j)` work as in the script
//! language, so that you can rewrite one of its programs a line at a time.

mod expressions;
mod file;
mod machine;
mod operations;
mod parser;
mod problem;
mod statements;
mod tokens;
mod tree;

use rhai::{Array, Dynamic};

use super::ScriptError;
use super::language::DrawSource;
use machine::Machine;
use tree::{Code, Value};

/// A compiled Go program.
pub(super) struct GoProgram {
    code: Code,
    /// The numbers in its text, in ascending order.
    pub numbers: Vec<usize>,
}

impl GoProgram {
    /// Compiles a text that is not valid in the script language. `None` if it does not look like Go either.
    pub(super) fn parse(text: &str) -> Option<Result<GoProgram, ScriptError>> {
        let tokens = tokens::split(text);
        if !tokens::look_like_go(&tokens) {
            return None;
        }
        let is_written = |number: &usize| {
            let mut texts = tokens.iter().map(|token| token.text);
            texts.any(|text| text.parse() == Ok(*number))
        };
        let numbers = (0..=balance::MAX_N).filter(is_written).collect();
        let code = file::compile(&tokens).map_err(|error| *error);
        Some(code.map(|code| GoProgram { code, numbers }))
    }

    /// Runs the program once. Returns the final list, and the number of operations.
    pub(super) fn run(
        &self,
        n: usize,
        k: u32,
        supply: &mut DrawSource,
    ) -> (Result<Dynamic, ScriptError>, u64) {
        let mut machine = Machine::new(&self.code, supply);
        let element = |value: Value| match value {
            Value::Int(number) => Dynamic::from(number),
            _ => Dynamic::from("nil"),
        };
        let list = match machine.shuffle(n, k) {
            Ok(list) => Ok(Array::from_iter(list.into_iter().map(element)).into()),
            Err(error) => Err(*error),
        };
        (list, machine.steps)
    }
}
