//! The lesson's own run, played once for the whole page.

use std::rc::Rc;

use lesson::{Entry, Lesson, Player, Rehearsal, World};

/// A page is read before it is used: in its first seconds nothing takes a slow phone's processor that was not asked for.
#[cfg(target_arch = "wasm32")]
const READ_FIRST_MS: i32 = 6_000;

/// The run as the lesson has it, standing at its start. Copies share it.
#[derive(Clone, Debug)]
pub struct Script<W: World>(Rc<Player<W>>);

/// The same run, not an equal one: that is a pointer's work.
impl<W: World> PartialEq for Script<W> {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl<W: World> Script<W> {
    /// Its log.
    #[must_use]
    pub fn log(&self) -> &[Rc<Entry<W>>] {
        self.0.branch().log()
    }

    /// Plays a lesson in one go.
    ///
    /// # Panics
    /// If a cell cannot be read: the lesson's own test finds that first.
    #[must_use]
    pub fn of(lesson: &Lesson) -> Self {
        Self(Rc::new(rehearsal(lesson).finish()))
    }

    /// Plays a lesson in slices, between which the page scrolls and answers: a long one takes several frames.
    ///
    /// # Panics
    /// If a cell cannot be read.
    #[cfg(target_arch = "wasm32")]
    pub async fn in_slices(lesson: &Lesson) -> Self {
        use super::clock::{SLICE_MS, now};
        let mut rehearsal = rehearsal(lesson);
        let mut start = now();
        while rehearsal.advance() {
            if now() - start > SLICE_MS {
                gloo_timers::future::TimeoutFuture::new(0).await;
                start = now();
            }
        }
        Self(Rc::new(rehearsal.finish()))
    }

    /// Works out what the lesson's commands print, between whatever else happens on the page: an answer that takes long, like a
    /// million trials, is there then before somebody looks. It begins when the page has been read for a while or is used.
    #[cfg(target_arch = "wasm32")]
    pub async fn work_out(&self) {
        read_or_used().await;
        for entry in self.0.branch().log() {
            for event in entry.events() {
                while W::work_out(event) {
                    gloo_timers::future::TimeoutFuture::new(0).await;
                }
            }
        }
    }

    /// A player to act with, standing at the start.
    #[must_use]
    pub fn player(&self) -> Player<W> {
        (*self.0).clone()
    }

    /// How many commands it has.
    #[must_use]
    pub fn len(&self) -> usize {
        self.0.len()
    }

    /// Whether it has none.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}

/// Waits until the page has been read for a while, or until a key or a pointer is pressed if that is sooner.
#[cfg(target_arch = "wasm32")]
async fn read_or_used() {
    let awaited = js_sys::Promise::new(&mut |resolve, _| {
        let window = gloo_utils::window();
        // None of these is refused for a function; were it, the others would do.
        let _ = window.add_event_listener_with_callback("pointerdown", &resolve);
        let _ = window.add_event_listener_with_callback("keydown", &resolve);
        let _ =
            window.set_timeout_with_callback_and_timeout_and_arguments_0(&resolve, READ_FIRST_MS);
    });
    // A promise that is only ever resolved.
    let _ = wasm_bindgen_futures::JsFuture::from(awaited).await;
}

fn rehearsal<W: World>(lesson: &Lesson) -> Rehearsal<W> {
    lesson.rehearsal().unwrap_or_else(|error| {
        panic!(
            "{}: {error}; the lesson's own test finds that first",
            lesson.file
        )
    })
}
