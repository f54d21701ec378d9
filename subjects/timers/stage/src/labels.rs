//! Text that the panels of both worlds share.

use lesson::{Lang, World};
use stage_kit::Frame;
use stage_kit::shapes::text;
use yew::Html;

/// The phrase above a picture.
pub(crate) fn head<W: World>(frame: &Frame<W>, class: &str, words: impl Into<String>) -> Html {
    text(
        &format!("start head coloured {class}"),
        frame.pick((14.0, 24.0), (6.0, 13.0)),
        words,
    )
}

/// The current tick, in the upper right corner.
pub(crate) fn clock<W: World>(frame: &Frame<W>, now: u64) -> Html {
    text(
        "end head",
        frame.pick((702.0, 24.0), (384.0, 13.0)),
        format!("t = {now}"),
    )
}

/// The caption of a refused command.
pub(crate) fn refused(lang: Lang) -> String {
    lang.say(
        "The command is refused, so nothing changes.",
        "命令被拒绝，状态没有变化。",
    )
    .to_owned()
}

/// A number with commas between its thousands.
pub(crate) fn grouped(number: u64) -> String {
    match number {
        0..1000 => number.to_string(),
        _ => format!("{},{:03}", grouped(number / 1000), number % 1000),
    }
}
