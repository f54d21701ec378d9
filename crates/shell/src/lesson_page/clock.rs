//! The browser's clock, and the time slice of work that runs in the page.

/// The same as in a worker: input waits at most half a frame.
pub(crate) const SLICE_MS: f64 = 8.0;

/// The browser's clock in milliseconds, or 0 where there is none.
pub(crate) fn now() -> f64 {
    if cfg!(not(target_arch = "wasm32")) {
        return 0.0;
    }
    let clock = gloo_utils::window().performance();
    clock.map_or(0.0, |clock| clock.now())
}
