//! Opens the notebook that the page's address names; see [`crate::site::notebooks`].

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use gloo::events::EventListener;
use lesson::format::is_id;
use lesson::{Sentence, Staging, say};
use notebook::examples::{ExampleExperiment, Kit};
use notebook::{Draft, Part, Saved, Writer, cell, copy, library, link};
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;
use web_sys::Response;

use super::KIT;
use super::desk::{Desk, FIELD};
use super::shown::{NotShown, Shown, with_line};
use crate::app::LessonProps;
use crate::components::confirm;
use crate::lesson_page::initial_parts::load_initial_parts;
use crate::lesson_page::review::replace_address;
use crate::page::Page;
use crate::site::notebooks::{self, Handover};
use crate::site::work::Browser;
use crate::{address, frame, page_data};

/// Where a notebook comes from.
enum Source {
    /// The library, under this key.
    Own(String, String),
    /// Nowhere yet. The flag says whether this page has its only copy.
    New(Draft, bool),
    /// A link or a file.
    Other(String),
}

pub(super) async fn open(props: LessonProps) {
    let (page, lang) = (props.page.clone(), props.page.lang);
    let shared = props
        .shared
        .clone()
        .expect("a notebook's page has its world's stage");
    let kit = gloo::utils::document()
        .get_element_by_id(KIT)
        .and_then(|it| it.text_content());
    let kit: Kit = page_data::read(&kit.unwrap_or_default()).expect("the page has its kit");
    let source = source(&page, &kit).await;
    let (text, key) = match &source {
        Ok(Source::Own(key, text)) => (text.clone(), Some(key.clone())),
        Ok(Source::New(draft, _)) => (draft.text(), None),
        Ok(Source::Other(text)) => (text.clone(), None),
        Err(_) => (String::new(), None),
    };
    let shown = Shown::empty(&page, shared.own().script.clone());
    shared.change_model(|it| {
        it.replace_lesson(
            shown.page.lesson().clone(),
            shown.script.clone(),
            Staging::default(),
        )
    });
    let world_type = shared.own().world_type();
    let desk = Desk {
        world_type,
        shared,
        page,
        kit,
        is_writing: matches!(source, Ok(Source::Own(..) | Source::New(..))),
        writer: RefCell::new(Writer::new(&text, key)),
        typed: RefCell::default(),
        shown: RefCell::new(Rc::new(shown)),
        showings: Cell::default(),
        controls: RefCell::default(),
        checker: RefCell::default(),
        check_timer: RefCell::default(),
        save_timer: RefCell::default(),
        saved: Cell::new(Saved::Done),
        sources: RefCell::default(),
        redraw_toolbar: RefCell::default(),
    }
    .install();
    let question = lang.say(
        "This notebook’s cells have run for three seconds, and need more. Go on?",
        "这个笔记本的单元格已经运行了三秒，还没有结束。要继续吗？",
    );
    let draft = desk.writer.borrow().draft().clone();
    let shown = match &source {
        Ok(_) => desk.show_draft(draft, &|| confirm(question)).await,
        Err(why) => Err(NotShown::Refused(why.clone())),
    };
    if let Err(NotShown::Refused(why)) = shown {
        desk.refuse(why);
    }
    keep_link();
    if desk.is_writing {
        begin_writing(desk, matches!(source, Ok(Source::New(_, true))));
    } else {
        let language = desk.shared.own().setup.language;
        // The loader has reported a failed download.
        if !load_initial_parts(desk.shown().page.lesson(), language).await {
            return;
        }
    }
    crate::app::render(LessonProps {
        page: desk.shown().page.clone(),
        ..props
    });
}

fn begin_writing(desk: &'static Desk, is_only_copy: bool) {
    frame::start_writing();
    desk.listen();
    if is_only_copy {
        desk.store();
    }
    let is_blank = desk.key().is_none() && desk.writer.borrow().draft().pieces.is_empty();
    if is_blank {
        desk.controls.borrow_mut().editing = Some(Part::Title);
        desk.focus(FIELD);
    }
    if desk.controls().refusal.is_none() {
        desk.check();
    }
}

/// A link's hash is the only place that has its notebook, so it comes back after a jump to an anchor.
fn keep_link() {
    let location = || gloo::utils::window().location();
    let own = location().hash().unwrap_or_default();
    let listener = EventListener::new(&gloo::utils::window(), "hashchange", move |_| {
        let hash = location().hash().unwrap_or_default();
        if hash.starts_with(link::PREFIX) && hash != own {
            // If the browser refuses, so would it any other way to that notebook.
            let _ = location().reload();
        } else if own.starts_with(link::PREFIX) {
            replace_address(&own);
        }
    });
    listener.forget();
}

async fn source(page: &Page, kit: &Kit) -> Result<Source, Sentence> {
    let location = gloo::utils::window().location();
    let [query, hash] = [location.search(), location.hash()].map(Result::unwrap_or_default);
    let world = &page.lesson().world;
    let of_file = |text: &str, name: &str| {
        let draft = copy::of_file(text, name, world, &kit.language);
        draft.map_err(|(line, why)| with_line(line, &why))
    };
    if hash.starts_with(link::PREFIX) {
        let text = link::decode(&address::as_sent(&hash))?;
        return of_this_world(of_file(&text, "notebook")?, world);
    }
    if let Some(key) = address::parameter(&query, "id") {
        let entry = library::read(&Browser, key).ok_or([
            "this browser does not have it. This address works only where the notebook was written; to pass one on, use Share",
            "这个浏览器里没有它。这个地址只能在编写它的浏览器里打开；要发给别人，请用“分享”",
        ])?;
        if entry.world != *world {
            // If the browser refuses, the cells show that they are another world's.
            let _ = location.replace(&(notebooks::link(page, &entry.world) + query.as_str()));
        }
        return Ok(Source::Own(key.to_owned(), entry.text));
    }
    let mut draft = copy::blank(world, page.lang);
    let handover = Handover::take();
    match (&handover, address::parameter(&query, "lesson")) {
        (Some(Handover::File { name, text }), _) => {
            let draft = of_file(text, name)?;
            replace_address(&format!("./{}", link::encode(&draft.text())));
            return of_this_world(draft, world);
        }
        (
            Some(Handover::Run {
                seed,
                panel,
                commands,
                experiment,
            }),
            _,
        ) => {
            draft = of_run(draft, kit, [seed, panel, commands, experiment]);
        }
        (None, Some(lesson)) => {
            draft = of_file(&fetch_lesson(page, lesson).await?, lesson)?;
            if let Some(experiment) = address::parameter(&query, "experiment") {
                copy::keep_only(&mut draft, experiment);
            }
        }
        (None, None) => {}
    }
    draft.set_front("notebook", &new_identity());
    Ok(Source::New(draft, handover.is_some()))
}

fn of_this_world(draft: Draft, world: &str) -> Result<Source, Sentence> {
    match draft.front_value("world").filter(|named| named != world) {
        Some(named) => Err(say!(
            "it is for `{named}`, and this page runs `{world}`",
            "它属于 `{named}`，而本页运行的是 `{world}`",
        )),
        None => Ok(Source::Other(draft.text())),
    }
}

/// Adds a playground's run as a cell, and its experiment.
fn of_run(mut draft: Draft, kit: &Kit, [seed, panel, commands, fields]: [&String; 4]) -> Draft {
    draft.set_front("seed", seed);
    let mut text = draft.text();
    if !commands.is_empty() {
        let mut cell = kit.cell(commands, false);
        cell::set_picture(&mut cell, panel);
        text += &format!("\n{cell}\n");
    }
    let world = draft.front_value("world").unwrap_or_default();
    if let Some((_, title)) = kit
        .worlds
        .iter()
        .find(|it| it.0 == world && !fields.is_empty())
    {
        let example = ExampleExperiment {
            world: world.clone(),
            caption: title.clone(),
            fields: fields.clone(),
            ..ExampleExperiment::default()
        };
        text += &format!("\n{}\n", kit.experiment(&example, &world));
    }
    Draft::parse(&text)
}

/// Ten random hexadecimal digits.
fn new_identity() -> String {
    format!(
        "{:010x}",
        (js_sys::Math::random() * (1_u64 << 40) as f64) as u64
    )
}

async fn fetch_lesson(page: &Page, id: &str) -> Result<String, Sentence> {
    let fetch = async {
        let url = page.link(&notebooks::copy_path(Some(id).filter(|id| is_id(id))?));
        let response = JsFuture::from(gloo::utils::window().fetch_with_str(&url)).await;
        let response = Some(response.ok()?.unchecked_into::<Response>()).filter(Response::ok)?;
        JsFuture::from(response.text().ok()?)
            .await
            .ok()?
            .as_string()
    };
    let text = fetch
        .await
        .filter(|it| lesson::format::front_value(it, "format").is_some());
    text.ok_or_else(|| {
        [
            "the lesson’s text did not load; check the address and your connection",
            "课文没能载入；请检查地址和网络",
        ]
        .into()
    })
}
