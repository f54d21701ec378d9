//! What the model may ask of the browser.

use page_model::Host;
pub(crate) use page_model::SLICE_MS;

/// The ID of the data block with the lengths of the lesson's former cells.
pub(crate) const FORMER_COUNTS: &str = "former-counts";

#[cfg(not(target_arch = "wasm32"))]
pub(super) const HOST: Host = Host::NATIVE;

#[cfg(target_arch = "wasm32")]
pub(super) const HOST: Host = Host {
    stopwatch: Some(now),
    is_loaded: crate::optional::is_loaded,
    former_counts: |_| {
        let block = gloo::utils::document().get_element_by_id(FORMER_COUNTS);
        let text = block.and_then(|block| block.text_content());
        text.and_then(|text| crate::page_data::read(&text).ok())
            .unwrap_or_default()
    },
};

/// The browser's clock in milliseconds, or 0 where there is none.
pub(crate) fn now() -> f64 {
    if cfg!(not(target_arch = "wasm32")) {
        return 0.0;
    }
    let clock = gloo::utils::window().performance();
    clock.map_or(0.0, |clock| clock.now())
}
