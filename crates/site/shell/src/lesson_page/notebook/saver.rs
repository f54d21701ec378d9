//! When a notebook is stored, and how its page follows other tabs.
//!
//! An edit is saved at once, and typing within 0.4 s. A save that fails is tried again every 5 s, and leaving the page then asks first.

use gloo::events::{EventListener, EventListenerOptions};
use gloo::timers::callback::Timeout;
use notebook::{Part, Saved, library};
use page_model::Change;
use wasm_bindgen::JsCast;
use web_sys::StorageEvent;
use yew::prelude::*;

use super::desk::Desk;
use crate::components::show_notice;
use crate::lesson_page::review::replace_address;
use crate::site::work::Browser;
use crate::site::{journal, notebooks, retention};

const SAVE_DELAY_MS: u32 = 400;
const RETRY_DELAY_MS: u32 = 5_000;

impl Desk {
    pub(super) fn save_soon(&'static self) {
        if self.save_timer.borrow().is_none() {
            self.save_after(SAVE_DELAY_MS);
            self.draw_toolbar();
        }
    }

    fn save_after(&'static self, ms: u32) {
        self.save_timer
            .replace(Some(Timeout::new(ms, || self.save())));
    }

    pub(super) fn draw_toolbar(&self) {
        let redraw = self.redraw_toolbar.borrow().clone();
        redraw.inspect(UseForceUpdateHandle::force_update);
    }

    /// The world that the text names, if that exists, and otherwise the page's.
    pub(super) fn named_world(&self) -> String {
        let text = self.writer.borrow().draft().text();
        let named = lesson::format::front_value(&text, "world");
        let named = named.filter(|it| self.world_names().contains(&&**it));
        named.unwrap_or_else(|| self.world_type.name().to_owned())
    }

    pub(super) fn save(&'static self) {
        self.save_with(notebook::Writer::save);
    }

    /// Saves a new notebook that has no edit yet.
    pub(super) fn store(&'static self) {
        self.save_with(notebook::Writer::store);
    }

    fn save_with(
        &'static self,
        save: fn(&mut notebook::Writer, &dyn crate::site::work::Disk, &str, u64) -> Saved,
    ) {
        self.save_timer.take();
        if !self.is_writing {
            return;
        }
        let (world, before) = (self.named_world(), self.key());
        let saved = save(
            &mut self.writer.borrow_mut(),
            &Browser,
            &world,
            journal::now(),
        );
        if let Some(key) = self.key().filter(|key| Some(key) != before.as_ref()) {
            replace_address(&notebooks::own_query(&key));
            retention::request_persistence();
        }
        match saved {
            Saved::Done => {}
            Saved::AsCopy => show_notice(|lang| {
                lang.say(
                    "You changed this notebook in another tab too. This tab now saves a second notebook, and your list has both.",
                    "你在另一个标签页里也改动了这个笔记本。本页从现在起存为另一本，列表里两本都在。",
                )
            }),
            Saved::WithoutVersion | Saved::Refused => self.save_after(RETRY_DELAY_MS),
        }
        if self.saved.replace(saved) != saved {
            self.shared.render(Change::Page);
        }
        self.draw_toolbar();
    }

    pub(super) fn key(&self) -> Option<String> {
        self.writer.borrow().key().map(str::to_owned)
    }

    /// Shows what another tab has saved. A field that is open here stays, and its next edit makes a second notebook.
    fn catch_up(&'static self) {
        let is_typing = matches!(
            self.controls().editing,
            Some(Part::Whole | Part::Block(_) | Part::Caption(_))
        );
        if !is_typing && self.writer.borrow_mut().pull(&Browser) {
            self.edit(|_| ());
        }
    }

    /// Listens for the lifetime of the page.
    pub(super) fn listen(&'static self) {
        let on = |name: &'static str, handle: fn(&'static Desk, &Event)| {
            let options = EventListenerOptions::enable_prevent_default();
            EventListener::new_with_options(&gloo::utils::window(), name, options, move |event| {
                handle(self, event)
            })
            .forget();
        };
        on("lockstep-leaving", |desk, event| {
            desk.save();
            if !desk.writer.borrow_mut().is_safe() {
                event.prevent_default();
            }
        });
        on("pagehide", |desk, _| desk.save());
        on("pageshow", |desk, _| desk.catch_up());
        // A hidden page may never come back, and on a phone this is the last event that fires.
        on("visibilitychange", |desk, _| {
            match gloo::utils::document().hidden() {
                true => desk.save(),
                false => desk.catch_up(),
            }
        });
        on("storage", |desk, event| {
            let changed = event.unchecked_ref::<StorageEvent>().key();
            if changed.is_some() && changed == desk.key().map(|it| library::entry_key(&it)) {
                desk.catch_up();
            }
        });
    }
}
