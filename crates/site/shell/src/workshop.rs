//! A world's workshop, shown in its playground: experiments that produce runs, and files that open as runs.

use lesson::{Branch, World};
pub use page_model::{RunScript, Variation};
use yew::prelude::*;

use crate::page::Page;

/// Renders a world's workshop.
pub type Workshop<W> = fn(&WorkshopInput<W>) -> Html;

/// The workshop of a world that has none.
pub fn no_workshop<W: World>(_: &WorkshopInput<W>) -> Html {
    Html::default()
}

/// The inputs of a workshop.
pub struct WorkshopInput<'a, W: World> {
    /// The run on the stage.
    pub branch: &'a Branch<W>,
    /// The run's current position.
    pub position: usize,
    /// The page's data.
    pub page: &'a Page,
    /// Called to open a run on the stage, as a new branch.
    pub open: Callback<RunScript>,
    /// Called to replace one command. The resulting run is shown beside the current one.
    pub vary: Callback<Variation>,
    /// Called to run a command at the current position, as a stage's controls do.
    pub act: Callback<String>,
    /// The text of the workshop's form.
    pub draft: Draft,
}

/// A text that you write in a playground's workshop. It is saved and exported like a cell.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Draft {
    /// Empty until you edit it.
    pub text: String,
    /// Called with the whole text after each edit.
    pub edit: Callback<String>,
    /// The texts that it has replaced, in a form of the workshop's choice. They are saved too.
    pub earlier: String,
    /// Called to change those.
    pub edit_earlier: Callback<String>,
    /// The page's alerts, while the work is not saved. A modal dialog must show them itself, because it covers the page's.
    pub unsaved: Option<Html>,
}
