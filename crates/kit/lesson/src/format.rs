//! The lesson format: Markdown with executable fenced blocks.
//!
//! ````md
//! ---
//! id: counting
//! world: counter
//! seed: 1
//! minutes: 5
//! needs: [other-lesson]
//! sources: [where the facts come from]
//! summary: One sentence.
//! ---
//! # The title
//!
//! Prose, with [terms](glossary#term), [lessons](lesson/mvcc), [trials](lab/shuffle) and [blocks](#first) as links.
//!
//! ```counter #first
//! add 3
//! halve
//! ---
//! now 3
//! the number is odd
//! why: 3 has no half
//! ```
//!
//! ```predict #p1 number
//! What will it be after two more?
//! answer: 5
//! tolerance: 0
//! probe: add 2
//! why: Three and two.
//! ```
//! ````
//!
//! A fence with an id is a block. `predict`, `challenge`, `program`, `experiment`, `figure`, `note`, `invariant` and `mistake` have
//! their own grammar (below); any other word is the language of a cell. A fence without an id is ordinary code that
//! doesn't run. A block starts with text, followed by fields. A field starts with a line `key: value` or
//! `key name: value`, where the key is a lower-case word, and extends to the next field. Indent its continuation lines
//! by two spaces.
//!
//! | block | fields |
//! |---|---|
//! | `predict #id choice` | `choice name:` several, `feedback name:` for each wrong one, `answer:` a name, `probe:` with `prints:`, `at:`, `look:`, `why:` |
//! | `predict #id number` | `answer:`, `tolerance:`, `unit:`, `probe:`s, `at:`, `look:`, `why:` |
//! | `predict #id point` | `answer:` the stage element, `probe:` with `prints:`, `at:`, `look:`, `why:` |
//! | `challenge #id` | `from:` a cell or `start`, `limit:`, `allow:` and `forbid:` verbs, conditions, `over:`, `hint:`, `program:`, `replaces:`, `solution:`, `why:` |
//! | `program #id` | none: a program as the learner would write it, and its recorded verdict below `---` |
//! | `experiment #id` | `world:`, `from:`, `run:`, `vary:`, `measure:`, `label:`, `over:` and those of its chart, and its recorded table below `---` |
//! | `figure #id` | `draw:` commands for a fresh world, separated by `;`, and the caption as text |
//!
//! Probes are commands that run in order on a copy of the world at that point of the lesson (or after the cell named by
//! `at:`), so earlier ones can set up later ones. `prints:` is a probe's complete output, where `...` is a wildcard.
//! `look:` names a stage element that the learner must see to answer. For a number, the answer must appear in the last
//! probe's `prints:`, or be the last number in its output. A challenge's conditions include probes of the world after
//! the learner's commands, `trace:` (some output line matches) and `never:` (no line matches). `over: 64 seeds` runs
//! the commands on that many seeds. A condition must hold on all of them unless `holds:` follows it: `none`,
//! `at most 5 %`, `at least 95 %`. A challenge with a `program:` is judged by the lines of the judge's verdict.
//!
//! After its id, a cell may have `whole`, `expect-error`, and the attributes of [`Staging`].
//! A note may have `fold="A title"`, which folds it under that title.
//!
//! A translation has the same headings and blocks in the same order. Its blocks contain only prose (question, choices,
//! hints and so on), and its cells and programs are empty, so nothing executable is duplicated.

mod fence_delimiter;
pub(crate) use fence_delimiter::FenceDelimiter;

mod document;
pub use document::is_id;
pub(crate) use document::unknown_block;
mod fields;
pub(crate) use fields::misspelt_field;

pub(crate) mod challenge;
pub(crate) use challenge::query_of;
mod defaults;
pub(crate) mod digression;
mod english;
pub(crate) use english::EXPECT_ERROR;
mod experiment;
pub mod notebook;
mod outline;
pub use outline::{FencedText, Outline, blocks_of, front_value, missing_delimiter};
mod predict;
pub(crate) mod staging;
pub use staging::{Focus, Staging};
mod translation;
pub use translation::Translation;

mod saved_work;
pub use saved_work::{
    Compatibility, SavedAnswer, SavedAttempt, SavedCell, SavedSubmission, SavedWork,
};
