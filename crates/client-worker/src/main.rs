//! The worker's program. A message is an array whose first element has the bytes of a request.

#[cfg(target_arch = "wasm32")]
fn main() {
    use client_worker::internal::{Response, Runner};
    use js_sys::{Array, Uint8Array};
    use wasm_bindgen::prelude::*;
    use web_sys::{DedicatedWorkerGlobalScope, MessageEvent};

    fn scope() -> DedicatedWorkerGlobalScope {
        js_sys::global().unchecked_into()
    }

    fn post(response: Response) {
        let bytes = postcard::to_allocvec(&response).expect("plain data can be serialized");
        scope()
            .post_message(&Uint8Array::from(&bytes[..]))
            .expect("bytes can be posted");
    }

    let mut runner = Runner::default();
    let on_message = Closure::<dyn FnMut(MessageEvent)>::new(move |event: MessageEvent| {
        let request = Uint8Array::new(&event.data().unchecked_into::<Array>().get(0)).to_vec();
        let request = postcard::from_bytes(&request).expect("the page is from the same build");
        runner.handle(request, &mut post);
    });
    scope().set_onmessage(Some(on_message.into_js_value().unchecked_ref()));
    // Tells the page that the worker is ready.
    scope()
        .post_message(&JsValue::NULL)
        .expect("null can be posted");
}

#[cfg(not(target_arch = "wasm32"))]
fn main() {
    eprintln!("the worker runs in a browser: cargo xtask serve");
}
