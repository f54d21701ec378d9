//! What both stages show beside their panels: the complete drawing, and the summary of a command.

use charts::Description;
use lesson::{Entry, Lang, World};
use stage_kit::internal::button_rows;
use stage_kit::{Action, Scene, draw};
use time_world::Output;
use yew::prelude::*;

use crate::diagram::Diagram;

/// The diagram, the description's table, and rows of buttons.
pub(crate) fn draw<W: World>(
    scene: &Scene<W>,
    diagram: Diagram,
    description: &Description,
    buttons: Vec<Vec<Action>>,
) -> Html {
    let (size, table) = (diagram.size, &description.table);
    let shapes = diagram.into_shapes().into_iter().collect();
    let row = |cells: &Vec<String>| html! { <tr>{ for cells.iter().map(|cell| html! { <td>{ cell.clone() }</td> }) }</tr> };
    html! {
        <div class={classes!("stage-picture", format!("{}-picture", W::NAME))}>
            { draw::picture("scene compact-box", (size.0 as u32, size.1 as u32), description.sentence(), shapes) }
            { button_rows(scene.on_act.as_ref(), scene.lang.say("Commands", "命令"), buttons) }
            if !table.rows.is_empty() {
                <div class="time-table" role="group" tabindex="0" aria-label={table.caption.clone()}>
                    <table>
                        <thead><tr>{ for table.headers.iter().map(|it| html! { <th scope="col">{ it.clone() }</th> }) }</tr></thead>
                        <tbody>{ for table.rows.iter().map(row) }</tbody>
                    </table>
                </div>
            }
        </div>
    }
}

/// A command's output if that is one line, and otherwise the command.
pub(crate) fn summary<T, W: World<Event = Output<T>>>(entry: &Entry<W>, lang: Lang) -> String {
    let text = match entry.events() {
        [only] if !only.text.en().contains('\n') => only.text.in_lang(lang).to_owned(),
        _ => entry.command.to_string(),
    };
    draw::truncated(&text, 130)
}
