//! The look of the player's controls. They know no world, so a laboratory can play its own pictures with them.

use web_sys::Element;
use yew::prelude::*;

use crate::components::{Icon, icon};
use crate::lesson_page::stage::film::percent;
use crate::strings::Lang;

pub(super) const PLAY_ID: &str = "play-button";
const MORE_ID: &str = "more-button";

/// What the player's button offers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Playback {
    /// To pause.
    Playing,
    /// To play on, before the end of what has run.
    Paused,
    /// To replay.
    Ended,
}

/// The row of controls.
pub struct Row {
    /// What the button offers.
    pub playback: Playback,
    /// Whether there is nothing to play.
    pub is_empty: bool,
    /// The button was pressed.
    pub toggle: Callback<MouseEvent>,
    /// Whether the menu is open.
    pub is_menu_open: bool,
    /// The menu's button was pressed.
    pub toggle_menu: Callback<MouseEvent>,
}

impl Row {
    /// The two buttons, around the scrubber.
    pub fn view(self, lang: Lang, scrubber: Html) -> Html {
        self.with_ids(true, lang, scrubber)
    }

    /// Only one player of a page has the IDs.
    pub(super) fn with_ids(self, has_ids: bool, lang: Lang, scrubber: Html) -> Html {
        let (sign, label) = match self.playback {
            Playback::Playing => (Icon::Pause, lang.say("Pause", "暂停")),
            Playback::Paused => (Icon::Play, lang.say("Play", "播放")),
            Playback::Ended => (Icon::Again, lang.say("Replay", "重播")),
        };
        let more = lang.say("More", "更多");
        html! {
            <div class="player needs-script no-print" role="group" aria-label={lang.say("Playback", "播放控制")}>
                <button type="button" id={has_ids.then_some(PLAY_ID)} class="btn icon text" aria-label={label} title={label}
                    aria-disabled={self.is_empty.then_some("true")} onclick={self.toggle}>{ icon(sign) }</button>
                { scrubber }
                <button type="button" id={has_ids.then_some(MORE_ID)} class="btn icon text more-button" aria-label={more} title={more} aria-haspopup="dialog"
                    aria-expanded={self.is_menu_open.to_string()} onclick={self.toggle_menu}>
                    <svg viewBox="0 0 16 16" aria-hidden="true" focusable="false"><path d="M2.5 8h.1M8 8h.1M13.5 8h.1" /></svg>
                </button>
            </div>
        }
    }
}

/// The slider. Its shares go from 0 to 1.
pub struct Scrubber {
    /// The position that is shown.
    pub position: usize,
    /// The last position.
    pub last: usize,
    /// The position in words.
    pub spoken: String,
    /// The share that has been played.
    pub played: f64,
    /// The share that can be played.
    pub reached: f64,
    /// The number of segments, of equal widths.
    pub segments: usize,
    /// What is drawn above the track.
    pub marks: Html,
    /// The bar and the knob, which a film's clock resizes without a render.
    pub nodes: [NodeRef; 2],
    /// The pointer is at this many pixels along a track of that width.
    pub scrub: Callback<(f64, f64)>,
}

impl Scrubber {
    /// Draws it. Its keys are handled further up in the document.
    pub fn view(self, lang: Lang) -> Html {
        let gaps = (1..self.segments).map(|segment| percent(segment as f64 / self.segments as f64));
        let gaps: Html = gaps
            .map(|x| html! { <rect class="gap" {x} y="12" width="3" height="8" /> })
            .collect();
        let width = percent(self.played);
        let [bar, knob] = self.nodes;
        let drag = Callback::from(move |event: PointerEvent| {
            // The children ignore the pointer, so the target is the slider.
            let slider: Element = event.target_unchecked_into();
            if event.type_() == "pointerdown" && event.button() == 0 {
                // Capture lets a drag leave the slider. Without it, a press still seeks.
                let _ = slider.set_pointer_capture(event.pointer_id());
            } else if !slider.has_pointer_capture(event.pointer_id()) {
                return;
            }
            let bounds = slider.get_bounding_client_rect();
            let x = f64::from(event.client_x()) - bounds.left();
            self.scrub.emit((x, bounds.width().max(1.0)));
        });
        html! {
            <div class="scrubber" role="slider" tabindex="0" aria-label={lang.say("Position in the run", "运行进度")}
                aria-valuemin="0" aria-valuemax={self.last.to_string()} aria-valuenow={self.position.to_string()}
                aria-valuetext={self.spoken} onpointerdown={drag.clone()} onpointermove={drag}>
                <svg width="100%" height="32" aria-hidden="true" focusable="false">
                    <rect class="ahead" y="13" width="100%" height="6" rx="3" />
                    <rect class="reached" y="13" width={percent(self.reached)} height="6" rx="3" />
                    <svg ref={bar} width={width.clone()}><rect class="played" y="13" width="100%" height="6" rx="3" /></svg>
                    { gaps }
                    { self.marks }
                    <svg ref={knob} {width}><circle class="played" cx="100%" cy="16" r="8" /></svg>
                </svg>
            </div>
        }
    }
}

/// The button that the menu and the list of shortcuts open beside.
#[must_use]
pub fn more_button() -> Option<Element> {
    gloo::utils::document().get_element_by_id(MORE_ID)
}

/// A button that steps.
pub fn icon_button(
    sign: Icon,
    label: &'static str,
    is_off: bool,
    onclick: Callback<MouseEvent>,
) -> Html {
    html! {
        <button type="button" class="btn icon small text" aria-label={label} title={label} aria-disabled={is_off.to_string()} {onclick}>{ icon(sign) }</button>
    }
}
