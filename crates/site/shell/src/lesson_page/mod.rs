//! The lesson page's views. The crate `page-model` has their state, and ARCHITECTURE.md the way of an event.
//!
//! The article on the left is the lesson's prose with its cells, predictions and challenges. The stage on the right
//! shows the world at the run's current position. The player under it moves through the run and its films. A playground
//! replaces most of the article with a terminal.
//!
//! | Modules | Job |
//! | --- | --- |
//! | `session`, `dispatch`, `host` | read the model; send it events, and carry out its effects; answer its questions |
//! | `any_stage`, `log_entry` | hide the world's type, so that the page is compiled once |
//! | `script` | plays the lesson's own run |
//! | `root`, `body`, `context` | the page's components, and what every view is rendered from |
//! | `region` | renders only what a frame changes |
//! | `following`, `previews` | report where you are reading; run the program that you are writing |
//! | `time` | the timers, and the controls of a running picture |
//! | `inline` | the figures in the text, where two columns do not fit |
//! | `article`, `editor`, `question` | the left side, the field in which you type commands, and the markup of `article::predict` and `practice` |
//! | `experiment` | an experiment's commands, chart and workers |
//! | `notebook` | the page of a notebook, whose lesson you write |
//! | `stage`, `player`, `timeline` | the picture, the controls under it, and the bar at the bottom |
//! | `playground`, `terminal`, `review`, `practice` | the page's other layouts |
//! | `saving` | storage, files and links |
//! | `interface`, `panes`, `early_input` | what is open, where the focus is, and what you typed before the program started |
//! | `dom` | finds and focuses elements |
//! | `headless`, `survey` | the page without a browser, and every question's and challenge's figure on it, for tests |
//! | `initial_parts`, `interaction`, `running` | work that must wait for a download, or run in slices |

mod script;

mod any_stage;
mod dispatch;
mod log_entry;
pub(crate) mod session;

mod body;
mod context;
mod following;
mod inline;
mod previews;
mod region;
pub(crate) mod root;

pub(crate) mod article;
mod editor;
pub(crate) mod experiment;
pub(crate) mod notebook;
mod question;

pub(crate) mod player;
pub(crate) mod stage;
pub(crate) mod timeline;

pub(crate) mod playground;
mod practice;
pub(crate) mod review;
mod terminal;

mod saving;

mod dom;
#[cfg(target_arch = "wasm32")]
mod early_input;
mod interface;
mod panes;

pub(crate) mod host;
mod initial_parts;
pub(crate) mod interaction;
mod running;
mod time;

#[cfg(all(feature = "ssr", not(target_arch = "wasm32")))]
pub(crate) mod headless;
#[cfg(all(feature = "ssr", not(target_arch = "wasm32")))]
pub(crate) mod survey;

pub(crate) use article::static_html::StaticHtml;
#[cfg(target_arch = "wasm32")]
pub use early_input::EarlyInput;
pub use experiment::link_experiment;
pub use initial_parts::load_initial_parts;
pub use notebook::link_notebook;
pub use page_model::is_program;
pub use playground::link_playground;
pub use saving::export::link_export;
#[cfg(all(target_arch = "wasm32", feature = "csr"))]
pub(crate) use saving::saved_work::follow_predecessors;
pub use saving::saved_work::link_saved_work;
pub(crate) use saving::saved_work::restore_aside;
pub use script::Script;
pub(crate) use session::SharedSession;
pub use timeline::axis;
