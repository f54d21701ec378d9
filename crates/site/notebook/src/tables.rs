//! Keeps an experiment's recorded table only for as long as it is the result of that experiment.

use lesson::experiment::{Design, Plan};
use lesson::format::FencedText;

use crate::Draft;

/// Each table that a notebook has had on this visit, and the plan that it came with.
#[derive(Debug, Default)]
pub(crate) struct Tables(Vec<(String, Option<Plan>)>);

/// What an experiment's runs depend on. `None` if its fields have an error.
fn plan_of(experiment: &FencedText, draft: &Draft) -> Option<Plan> {
    let design = Design::parse(&experiment.fields()[1..].concat()).ok()?;
    let mut prelude = Vec::new();
    if let Some(from) = &design.from {
        let cells = draft
            .pieces
            .iter()
            .filter_map(|it| it.fence().filter(FencedText::is_cell));
        let cells = Vec::from_iter(cells);
        let last = cells.iter().position(|cell| cell.id == *from)?;
        prelude.extend(cells.into_iter().take(last + 1).map(|cell| cell.body));
    }
    let seed = draft.front_value("seed").and_then(|it| it.parse().ok());
    Some(Plan {
        world: design
            .world
            .clone()
            .or_else(|| draft.front_value("world"))?,
        seed: seed.unwrap_or(1),
        prelude,
        design,
    })
}

impl Tables {
    /// Removes the tables whose experiments have changed. One that is new is taken at its word.
    pub(crate) fn drop_outdated(&mut self, draft: &mut Draft) {
        let before = draft.clone();
        let mut new = Vec::new();
        draft.change_fences(|fence| {
            let Some(table) = fence
                .recorded
                .clone()
                .filter(|_| fence.kind == "experiment")
            else {
                return;
            };
            let entry = (table, plan_of(fence, &before));
            if self.0.iter().all(|(known, _)| *known != entry.0) {
                new.push(entry);
            } else if !self.0.contains(&entry) {
                fence.recorded = None;
            }
        });
        self.0.extend(new);
    }

    /// Gives a table to the experiment with this ID, if that still has the plan that was run.
    pub(crate) fn record(&mut self, draft: &mut Draft, id: &str, plan: &Plan, table: &str) {
        let before = draft.clone();
        draft.change_fences(|fence| {
            if fence.id == id
                && fence.kind == "experiment"
                && plan_of(fence, &before).as_ref() == Some(plan)
            {
                fence.recorded = Some(table.to_owned());
                self.0.push((table.to_owned(), Some(plan.clone())));
            }
        });
    }
}

/// Whether two texts differ in more than what is recorded in them.
pub(crate) fn differ_in_writing(a: &str, b: &str) -> bool {
    let written = |text: &str| {
        let mut draft = Draft::parse(text);
        draft.change_fences(|fence| drop(fence.recorded.take_if(|_| fence.kind == "experiment")));
        draft.text()
    };
    a != b && written(a) != written(b)
}
