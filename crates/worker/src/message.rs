//! Messages between page and worker: bytes, which browsers hand over as they are.

use js_sys::Uint8Array;
use serde::Serialize;
use serde::de::DeserializeOwned;
use wasm_bindgen::{JsCast, JsValue};

/// Sends something. Both sides are of one build: neither has anything that the other can't read.
///
/// # Panics
/// Where the browser does not take it: plain bytes it always does.
pub fn post(message: &impl Serialize, post: impl FnOnce(&JsValue) -> Result<(), JsValue>) {
    let bytes = postcard::to_allocvec(message).expect("plain data becomes bytes");
    post(&Uint8Array::from(&bytes[..])).expect("bytes can be handed over");
}

/// Reads what was sent; `None` if it is no more than a sign.
///
/// # Panics
/// If the other side is of another build.
#[must_use]
pub fn read<T: DeserializeOwned>(data: &JsValue) -> Option<T> {
    let bytes = data.dyn_ref::<Uint8Array>()?.to_vec();
    Some(postcard::from_bytes(&bytes).expect("both sides are of one build"))
}
