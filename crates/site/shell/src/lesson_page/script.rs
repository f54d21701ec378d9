//! The lesson's own run, played once for the whole page.

use std::marker::PhantomData;
use std::rc::Rc;

use lesson::{AnyPlayer, Entry, Lesson, Player, World, world_type};
use page_model::rehearse;

#[cfg(target_arch = "wasm32")]
use super::host::{SLICE_MS, now};

/// The delay before precomputation. A page is read before it is used, and unrequested work should not occupy a slow
/// phone's CPU in those first seconds.
#[cfg(target_arch = "wasm32")]
const PRECOMPUTE_DELAY_MS: i32 = 6_000;

/// How long precomputation leaves the CPU to the input that started it.
#[cfg(target_arch = "wasm32")]
const RESPONSE_MS: u32 = 100;

/// The lesson's own run, positioned at its start. Clones share it.
#[derive(Clone, Debug)]
pub struct Script<W: World> {
    pub(super) run: Rc<AnyPlayer>,
    world: PhantomData<W>,
}

/// Compares by identity, which is only a pointer comparison.
impl<W: World> PartialEq for Script<W> {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.run, &other.run)
    }
}

impl<W: World> Script<W> {
    /// The log of the current branch, oldest entry first.
    #[must_use]
    pub fn log(&self) -> &[Rc<Entry<W>>] {
        self.run.branch().log().typed()
    }

    /// Plays a lesson synchronously.
    ///
    /// # Panics
    /// If a cell does not parse. The lesson's test catches that first.
    #[must_use]
    pub fn of(lesson: &Lesson) -> Self {
        Self {
            run: Rc::new(rehearse(world_type::<W>(), lesson).finish()),
            world: PhantomData,
        }
    }

    /// Plays a lesson in time slices, so that the page stays responsive: a long lesson takes several frames.
    ///
    /// # Panics
    /// If a cell does not parse.
    #[cfg(target_arch = "wasm32")]
    pub async fn in_slices(lesson: &Lesson) -> Self {
        Self {
            run: Rc::new(in_slices(world_type::<W>(), lesson).await),
            world: PhantomData,
        }
    }

    /// Precomputes the output of the lesson's commands in the background, so that a slow result, such as a million
    /// trials, is ready before it is viewed. Starts after a delay, or on the first input.
    #[cfg(target_arch = "wasm32")]
    pub async fn work_out(&self) {
        work_out(&self.run).await;
    }

    /// A new player of the script, positioned at the start.
    #[must_use]
    pub fn player(&self) -> Player<W> {
        AnyPlayer::clone(&self.run).into_typed()
    }

    /// The number of commands.
    #[must_use]
    pub fn len(&self) -> usize {
        self.run.len()
    }

    /// Whether the script has no commands.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }
}

#[cfg(target_arch = "wasm32")]
async fn in_slices(world_type: &dyn lesson::WorldType, lesson: &Lesson) -> AnyPlayer {
    let mut replay = rehearse(world_type, lesson);
    let mut start = now();
    while replay.advance() {
        if now() - start > SLICE_MS {
            gloo::timers::future::TimeoutFuture::new(0).await;
            start = now();
        }
    }
    replay.finish()
}

#[cfg(target_arch = "wasm32")]
async fn work_out(run: &AnyPlayer) {
    delay_or_first_input().await;
    // The response to that input is painted first.
    gloo::timers::future::TimeoutFuture::new(RESPONSE_MS).await;
    let mut start = now();
    for entry in run.branch().log().iter() {
        for event in 0..entry.event_count() {
            while entry.precompute(event) {
                if now() - start > SLICE_MS {
                    gloo::timers::future::TimeoutFuture::new(0).await;
                    start = now();
                }
            }
        }
    }
}

/// Waits for `PRECOMPUTE_DELAY_MS`, or for a key or pointer press if that comes first.
#[cfg(target_arch = "wasm32")]
async fn delay_or_first_input() {
    let awaited = js_sys::Promise::new(&mut |resolve, _| {
        let window = gloo::utils::window();
        // These calls do not fail for a function argument; if one did, the others would suffice.
        let _ = window.add_event_listener_with_callback("pointerdown", &resolve);
        let _ = window.add_event_listener_with_callback("keydown", &resolve);
        let _ = window
            .set_timeout_with_callback_and_timeout_and_arguments_0(&resolve, PRECOMPUTE_DELAY_MS);
    });
    // The promise never rejects.
    let _ = wasm_bindgen_futures::JsFuture::from(awaited).await;
}
