//! The player's keyboard shortcuts. They apply only while the player has focus, and never take a key that a field or
//! button needs.

use page_model::{Move, PageEvent, PlayerEvent, RunEvent};
use yew::prelude::*;

use super::popup::Popup;
use crate::components::button;
use crate::lesson_page::context::Context;
use crate::lesson_page::player;
use crate::lesson_page::stage::slider;

/// A keyboard shortcut.
pub(crate) enum Shortcut {
    /// Sends an event.
    Send(PageEvent),
    /// Presses the player's button.
    Toggle,
    /// Moves by one frame of the film, forwards if true.
    Frame(bool),
    /// Toggles the list of shortcuts.
    Help,
}

/// The shortcut of a key event.
#[must_use]
pub(crate) fn message(event: &KeyboardEvent) -> Option<Shortcut> {
    let target = event.target_dyn_into::<web_sys::Element>();
    let command = event.ctrl_key() || event.meta_key();
    // A slider has no use for undo and redo.
    let target = target.filter(|element| !command || !element.id().starts_with(slider::ID));
    let tag = target
        .map(|element| element.tag_name().to_ascii_lowercase())
        .unwrap_or_default();
    if matches!(tag.as_str(), "input" | "textarea" | "select") {
        return None;
    }
    shortcut_for(
        &event.key(),
        event.shift_key(),
        command,
        tag == "button" || tag == "summary",
    )
}

fn shortcut_for(key: &str, shift: bool, command: bool, on_button: bool) -> Option<Shortcut> {
    let event: PageEvent = match (key, shift, command) {
        ("z" | "Z", false, true) => RunEvent::Undo.into(),
        ("z" | "Z", true, true) | ("y", _, true) => RunEvent::Redo.into(),
        (_, _, true) => return None,
        ("ArrowRight" | "ArrowUp", false, _) => Move::Next.into(),
        ("ArrowLeft" | "ArrowDown", false, _) => Move::Back.into(),
        ("ArrowRight" | "ArrowUp", true, _) | ("PageUp", ..) => Move::NextStep.into(),
        ("ArrowLeft" | "ArrowDown", true, _) | ("PageDown", ..) => Move::PreviousStep.into(),
        ("Home", ..) => Move::First.into(),
        ("End", ..) => Move::Last.into(),
        (" ", ..) if !on_button => return Some(Shortcut::Toggle),
        ("." | ",", ..) => return Some(Shortcut::Frame(key == ".")),
        ("t" | "T", ..) => PlayerEvent::TurnAxis.into(),
        ("Escape", ..) => PlayerEvent::Close.into(),
        ("?", ..) => return Some(Shortcut::Help),
        _ => return None,
    };
    Some(Shortcut::Send(event))
}

/// The list of shortcuts, beside the player's menu. A world without a clock has no shortcut for the axis.
pub(crate) fn help(context: &Context, timed: bool) -> Html {
    let lang = context.lang();
    let rows = [
        (
            "→ ←",
            lang.say("next, previous command", "前进、后退一条命令"),
        ),
        (
            "⇧ → ⇧ ←",
            lang.say("next, previous cell", "前进、后退一个单元格"),
        ),
        (". ,", lang.say("step forward, back", "前进、后退一步")),
        ("Home End", lang.say("first, last", "开头、结尾")),
        ("Space", lang.say("play, pause, replay", "播放、暂停、重播")),
        (
            "⏎",
            lang.say("act on an object of the picture", "操作图中的对象"),
        ),
        ("T", lang.say("event axis, time axis", "按事件、按时间")),
        ("Ctrl Z", lang.say("undo", "撤销")),
        ("Ctrl ⇧ Z", lang.say("redo", "重做")),
        (
            "Esc",
            lang.say("close the table or the commands", "关闭表格或命令列表"),
        ),
        ("?", lang.say("this list", "显示这张表")),
    ];
    let cell = [
        ("Ctrl ⏎", lang.say("run the cell", "运行单元格")),
        (
            "Tab",
            lang.say(
                "leave the cell, or accept a suggestion",
                "离开单元格；有候选词时选中它",
            ),
        ),
        (
            "Esc Tab",
            lang.say(
                "leave without accepting a suggestion",
                "不选候选词，直接离开",
            ),
        ),
        ("↑ ↓", lang.say("command history", "以前运行过的内容")),
        (
            "F6",
            lang.say(
                "from a lesson’s text to its picture, and back",
                "在课文和图之间切换",
            ),
        ),
    ];
    let rows_of = |rows: Vec<(&'static str, &'static str)>| {
        html! {
            <dl>{ for rows.into_iter().map(|(keys, what)| html! { <><dt>{ for keys.split(' ').map(|key| html! { <kbd>{ key }</kbd> }) }</dt><dd>{ what }</dd></> }) }</dl>
        }
    };
    let shown = rows.into_iter().filter(|(keys, _)| timed || *keys != "T");
    let close = context.interface.on(|layout| layout.popup = None);
    html! {
        <Popup key="keys" label={lang.say("Keyboard shortcuts", "键盘快捷键")} anchor={player::more_button()} close={close.clone()}>
            <div class="keys">
                <p>{ lang.say("While the picture or its buttons have the focus", "焦点在图或它的按钮上时可用") }
                    { button("btn text small", lang.say("Close", "关闭"), close.reform(drop)) }</p>
                { rows_of(shown.collect()) }
                <p>{ lang.say("In a cell", "在单元格里") }</p>
                { rows_of(cell.to_vec()) }
            </div>
        </Popup>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn sends(key: &str, shift: bool, command: bool, on_button: bool) -> Option<PageEvent> {
        match shortcut_for(key, shift, command, on_button) {
            Some(Shortcut::Send(message)) => Some(message),
            _ => None,
        }
    }

    #[test]
    fn shift_moves_by_steps_and_plain_arrows_by_commands() {
        assert_eq!(
            sends("ArrowRight", false, false, false),
            Some(Move::Next.into())
        );
        assert_eq!(
            sends("ArrowRight", true, false, false),
            Some(Move::NextStep.into())
        );
        assert_eq!(
            sends("ArrowLeft", true, false, true),
            Some(Move::PreviousStep.into())
        );
    }

    #[test]
    fn space_belongs_to_a_focused_button_and_ctrl_to_the_browser() {
        assert!(shortcut_for(" ", false, false, true).is_none());
        assert!(matches!(
            shortcut_for(" ", false, false, false),
            Some(Shortcut::Toggle)
        ));
        assert_eq!(sends("ArrowLeft", false, true, false), None);
        assert_eq!(sends("z", false, true, false), Some(RunEvent::Undo.into()));
    }
}
