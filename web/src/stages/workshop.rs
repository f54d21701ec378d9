//! A world's workshop, shown below its lessons: experiments that produce runs, and files that open as runs.

use lesson::{Branch, World};
use shell::internal::{Draft, RunScript, Variation, Workshop};
use yew::prelude::*;

use crate::page::{Assets, Page};

/// The inputs of a workshop.
pub struct WorkshopInput<'a, W: World> {
    /// The run on the stage.
    pub branch: &'a Branch<W>,
    /// The run's current position.
    pub position: usize,
    /// The page's data.
    pub page: &'a Page,
    /// The locations of the workers' files.
    pub assets: &'a Assets,
    /// Called to open a run on the stage, as a new branch.
    pub open: Callback<RunScript>,
    /// Called to replace one command. The resulting run is shown beside the current one.
    pub vary: Callback<Variation>,
    /// Called to run a command at the current position, as a stage's controls do.
    pub act: Callback<String>,
}

/// Renders the workshop of `R` for the shell.
pub(crate) fn draw<R: super::Stage>(input: &shell::internal::WorkshopInput<R::World>) -> Html {
    R::workshop_in_shell(input)
}

/// Renders a workshop that takes the released input, as that of another crate's stage does.
pub(super) fn draw_released<R: super::Stage>(
    input: &shell::internal::WorkshopInput<R::World>,
) -> Html {
    let released = WorkshopInput {
        branch: input.branch,
        position: input.position,
        page: &Page::of_shell(input.page),
        assets: input.assets,
        open: input.open.clone(),
        vary: input.vary.clone(),
        act: input.act.clone(),
    };
    R::workshop_with_draft(&released, &input.draft)
}

/// Renders one of our workshops for a caller that has the released input.
pub(super) fn draw_from_released<W: World>(
    input: &WorkshopInput<W>,
    draft: &Draft,
    workshop: Workshop<W>,
) -> Html {
    workshop(&shell::internal::WorkshopInput {
        branch: input.branch,
        position: input.position,
        page: &input.page.for_shell(),
        assets: input.assets,
        open: input.open.clone(),
        vary: input.vary.clone(),
        act: input.act.clone(),
        draft: draft.clone(),
    })
}
