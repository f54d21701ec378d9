//! The learner's work outside the page: in the browser's storage, in files and in links.
//!
//! | Modules | Job |
//! | --- | --- |
//! | `opening` | opens the stored work and the run in the address |
//! | `autosave`, `answers` | write the work and the log of answers |
//! | `earlier` | shows and restores earlier versions |
//! | `save_alert` | says that a save has failed |
//! | `saved_work`, `notice` | read stored work, and say what became of it |
//! | `recheck` | judges accepted answers again after an update |
//! | `export`, `result_csv`, `embed` | exports, links, pictures, tables and frames |
//! | `handoff` | takes a lesson's run to its playground |

pub(super) mod answers;
pub(super) mod autosave;
pub(super) mod earlier;
pub(super) mod embed;
pub(super) mod export;
pub(super) mod handoff;
pub(super) mod notice;
pub(super) mod opening;
pub(super) mod recheck;
pub(super) mod result_csv;
pub(super) mod save_alert;
pub(super) mod saved_work;
