//! Export and import of the run as a link, `iframe`, file, picture or table, and starting over.

use std::rc::Rc;

use charts::Table;
use lesson::{
    Deferred, Diagnostic, Journal, LINK_MAX, Lesson, LinkError, SavedWork, Sentence, say,
};
use page_model::{Notice, NoticeEvent, OpenEvent, PageEvent};
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::opening::with_figure;
use super::{earlier, embed};
use crate::components::{Icon, button, download, icon, picture, show_notice};
use crate::lesson_page::context::Context;
use crate::lesson_page::dispatch::Sender;
use crate::lesson_page::dom;
use crate::lesson_page::session::SharedSession;
use crate::lesson_page::stage::focus::Choice;
use crate::site::all_work::{AllWork, ImportError, other_course, text_of};
use crate::site::retention::ExpiryWarning;
use crate::site::succession::work::inherited;
use crate::site::{journal, notebooks};
use crate::strings::Lang;
use crate::{optional, storage};

mod menu;

/// What the learner can save as a file.
#[derive(Clone)]
pub(crate) enum Format {
    SavedWork,
    /// The numbers of the chart on the stage, or else the world's table.
    Csv(Option<Rc<Table>>),
    /// The rows of the latest query.
    Result,
    Svg,
    Png,
}

/// The export menu, writing and reading files, and embedding: the optional part `export`.
#[derive(Clone, Copy)]
struct Files {
    save: fn(Format, &SharedSession, Lang) -> Result<(), JsValue>,
    open: fn(web_sys::File, Rc<Lesson>, Sender),
    menu: fn(&Context) -> Html,
    embedded_view: fn(&Context, Callback<KeyboardEvent>) -> Html,
}

const FUNCTIONS: Files = Files {
    save,
    open,
    menu: menu::view,
    embedded_view: embed::view,
};

static FILES: Deferred<Files> = Deferred::new(FUNCTIONS);

/// The entry point of the optional part `export`.
pub fn link_export() {
    FILES.link(FUNCTIONS);
}

/// Runs `action` at once if the part is loaded, and otherwise after its download.
fn with_files(action: impl FnOnce(Files) + 'static) {
    if let Ok(files) = FILES.get() {
        return action(files);
    }
    spawn_local(async move {
        if optional::load_or_report(optional::EXPORT).await {
            action(FILES.get().expect("it has just been loaded"));
        }
    });
}

/// The content of an embedded page.
pub(crate) fn embedded_view(context: &Context, onkeydown: Callback<KeyboardEvent>) -> Html {
    let files = FILES
        .get()
        .expect("an embedded page loads the part before it starts");
    (files.embedded_view)(context, onkeydown)
}

/// The click handler of a button that saves a file.
pub(crate) fn on_save(context: &Context, format: Format) -> Callback<MouseEvent> {
    let (lang, shared) = (context.lang(), context.shared.clone());
    Callback::from(move |_| {
        let (shared, format) = (shared.clone(), format.clone());
        with_files(move |files| {
            if let Err(error) = (files.save)(format, &shared, lang) {
                web_sys::console::error_1(&error);
            }
        });
    })
}

fn save(format: Format, shared: &SharedSession, lang: Lang) -> Result<(), JsValue> {
    let session = shared.own();
    let lesson = &session.page_state.lesson;
    let id = &lesson.id;
    match format {
        Format::SavedWork => {
            let saved_work = session.saved_work();
            let course = storage::course_id().unwrap_or_default();
            let markdown = journal::read(id).to_markdown(&saved_work, lesson, &course);
            let tables = saved_work.unsaved_files().join(lang.say(", ", "、"));
            if !tables.is_empty() {
                show_notice(|lang| {
                    say!(
                        lang,
                        "The file lacks the data of an earlier import, which this browser could not store: {tables}. Keep the original files.",
                        "文件里缺少之前导入、但浏览器存不下的数据：{tables}。请保留原始文件。",
                    )
                });
            }
            download::save(&format!("{id}.work.md"), "text/markdown", &markdown)
        }
        Format::Csv(numbers) => {
            let csv = table(numbers, shared, lang).csv();
            download::save(&format!("{id}.csv"), "text/csv", &csv)
        }
        Format::Result => {
            let result = shared.stage().result(&shared.shown());
            super::result_csv::save(format!("{id}.result.csv"), result);
            Ok(())
        }
        Format::Svg => match stage_svg(shared, lang)? {
            Some(svg) => download::save(&format!("{id}.svg"), "image/svg+xml", &svg),
            None => Ok(()),
        },
        Format::Png => match stage_svg(shared, lang)? {
            Some(svg) => picture::save_png(format!("{id}.png"), &svg),
            None => Ok(()),
        },
    }
}

fn table(numbers: Option<Rc<Table>>, shared: &SharedSession, lang: Lang) -> Table {
    numbers.map_or_else(|| shared.description(lang).table, Rc::unwrap_or_clone)
}

fn open(file: web_sys::File, lesson: Rc<Lesson>, send: Sender) {
    spawn_local(async move {
        let name = file.name();
        match text_of(&file).await {
            Ok(text) if notebooks::forward(&name, &text) => {}
            Ok(text) => match other_course(&text) {
                Some(why) => show_notice(|lang| why.in_lang(lang).to_owned()),
                None => send.emit(import(&text, &name, &lesson)),
            },
            Err(why) => send.emit(bad_file(&name, why)),
        }
    });
}

/// The id of the field that takes a file. It outlives the menu, whose item opens it.
const FILE_FIELD: &str = "work-file";

/// The "Save and export" menu at the end of the article. Warnings and offers to restore work stand
/// outside it.
pub(crate) fn view(context: &Context) -> Html {
    let (lang, send) = (context.lang(), context.send.clone());
    let menu = FILES.get().ok().filter(|_| context.layout.has_exports);
    let interface = context.interface.clone();
    let toggle = Callback::from(move |_: MouseEvent| {
        let interface = interface.clone();
        with_files(move |_| interface.change(|layout| layout.has_exports = !layout.has_exports));
    });
    let onchange = {
        let send = send.clone();
        let lesson = context.page_state.lesson.clone();
        Callback::from(move |event: Event| {
            let input: web_sys::HtmlInputElement = event.target_unchecked_into();
            let Some(file) = input.files().and_then(|files| files.get(0)) else {
                return;
            };
            // So that the same file can be chosen again.
            input.set_value("");
            let send = send.clone();
            let lesson = lesson.clone();
            with_files(move |files| (files.open)(file, lesson, send));
        })
    };
    html! {
        <section class="take no-print" aria-labelledby="take-name">
            if let Some(warning) = super::recheck::warning(context, None) { { warning } }
            <button type="button" id="take-name" class="btn small export-button" aria-expanded={menu.is_some().to_string()} onclick={toggle}>
                { lang.say("Save and export", "保存与导出") }{ icon(Icon::Next) }
            </button>
            if let Some(files) = menu { { (files.menu)(context) } }
            <input type="file" id={FILE_FIELD} hidden=true {onchange} />
            <ExpiryWarning {lang} />
            if context.page_state.work.before.is_some() {
                <p class="do" role="status">
                    <span>{ lang.say("You can still restore your earlier work on this page.", "你之前在本页的进度还可以找回。") }</span>
                    { button("btn small", lang.say("Restore my work", "找回我的进度"), context.on(OpenEvent::BringBack)) }
                </p>
            }
            if let Some(versions) = earlier::of_page(context) { { versions } }
        </section>
    }
}

fn bad_file(name: &str, why: Sentence) -> PageEvent {
    let error = Diagnostic {
        file: name.to_string(),
        line: 1,
        message: why,
    };
    NoticeEvent::Notice(Some(Notice::BadFile(vec![error]))).into()
}

/// Merges an imported journal into the lesson's own, and says if the storage refuses it.
fn import_journal(lesson: &str, imported: &Journal) {
    if !journal::import(lesson, imported) {
        show_notice(|lang| {
            lang.say(
                "This browser cannot save the file’s notes and answers: its storage is full or disabled. Keep the file.",
                "浏览器无法保存文件里的笔记和答题记录：存储已满或被关闭。请保留这个文件。",
            )
        });
    }
}

/// Imports the journal in a file, and returns the event that opens its work. The file is one lesson's Markdown, or all
/// work. If it has no work on this lesson, it may have some on a lesson that was split.
fn import(text: &str, name: &str, page: &Lesson) -> PageEvent {
    let lesson = &*page.id;
    let open = |(work, journal): (SavedWork, Journal)| {
        import_journal(lesson, &journal);
        OpenEvent::Import(Rc::new(work)).into()
    };
    let bad = |en: String, zh: String| bad_file(name, Sentence::new(en, zh));
    if text.trim_start().starts_with('{') {
        return match AllWork::parse(text) {
            Ok(whole) => match (whole.of_lesson(lesson), whole.journal(lesson)) {
                (Some(saved_work), journal) => {
                    journal.inspect(|journal| import_journal(lesson, journal));
                    OpenEvent::Import(Rc::new(saved_work.clone())).into()
                }
                (None, journal)
                    if let Some(moved) =
                        inherited(page, &|id| (whole.of_lesson(id), whole.journal(id))) =>
                {
                    journal.inspect(|journal| import_journal(lesson, journal));
                    open(moved)
                }
                (None, Some(journal)) => {
                    import_journal(lesson, journal);
                    NoticeEvent::Notice(None).into()
                }
                (None, None) => bad(
                    format!("it contains no work for this page, `{lesson}`"),
                    format!("里面没有本页（`{lesson}`）的进度"),
                ),
            },
            Err(ImportError::TooNew(version)) => bad(
                format!("it uses the newer format {version}"),
                format!("它是更新的第 {version} 版格式"),
            ),
            Err(ImportError::Malformed(error)) => bad(error.clone(), error),
            Err(ImportError::NoText(why)) => bad_file(name, why),
            Err(ImportError::Misfiled { under, of }) => bad(
                format!("work for the lesson `{of}` is stored under `{under}`"),
                format!("课程 `{of}` 的进度放在了 `{under}` 名下"),
            ),
        };
    }
    match SavedWork::parse(text, name) {
        Ok(saved_work) => {
            let journal = Journal::from_markdown(text);
            if saved_work.lesson == lesson {
                return open((saved_work, journal));
            }
            let in_file = |id: &str| {
                (id == saved_work.lesson)
                    .then_some((&saved_work, &journal))
                    .unzip()
            };
            inherited(page, &in_file)
                .map_or_else(|| OpenEvent::Import(Rc::new(saved_work)).into(), open)
        }
        Err(errors) => NoticeEvent::Notice(Some(Notice::BadFile(errors))).into(),
    }
}

fn stage_svg(shared: &SharedSession, lang: Lang) -> Result<Option<String>, JsValue> {
    let Some(stage) = gloo::utils::document().get_element_by_id("stage-panel") else {
        return Ok(None);
    };
    let title = shared.description(lang).sentence();
    let caption = dom::find("#in-words [role=status] > b");
    let caption = caption.and_then(|it| it.text_content()).unwrap_or_default();
    let source = format!("{} · Lockstep", shared.own().page_state.lesson.title);
    picture::captioned_svg_of(&stage, &title, &[&caption, &source])
}

/// The longest URL, in bytes, that no chat app truncates: Discord allows 2,000 characters, Telegram 4,096.
const MAX_SAFE_LINK: usize = 2_000;

/// Properties of [`CopyLink`].
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct CopyLinkProps {
    /// The page's session.
    pub shared: SharedSession,
    /// The language.
    pub lang: Lang,
    /// Sends an event to the model.
    pub send: Sender,
    /// Gives the end of a link that carries the notes of a lesson. Without it, the link has only the run.
    #[prop_or_default]
    pub notes: Option<Callback<String, String>>,
    /// The view that the learner has chosen.
    pub view: Choice,
    /// Whether the button is at the end of the text, so that the stage has followed the learner on their way to it.
    #[prop_or_default]
    pub is_at_end: bool,
}

/// Copies a link to what the stage shows.
#[component]
pub(crate) fn CopyLink(props: &CopyLinkProps) -> Html {
    let lang = props.lang;
    // The result of the last click: copied, or the URL to copy manually.
    let status = use_state(|| None::<Result<(), String>>);
    let onclick = {
        let (shared, send, status) = (props.shared.clone(), props.send.clone(), status.clone());
        let (notes, view, is_at_end) = (props.notes.clone(), props.view, props.is_at_end);
        Callback::from(move |_: MouseEvent| {
            let left = is_at_end
                .then(|| shared.model().link_left_behind())
                .flatten();
            let (elsewhere, run) = shared.in_playground().unzip();
            let (link, figure) = run
                .map(|it| (it, None))
                .or(left)
                .unwrap_or_else(|| shared.model().link());
            let lesson = shared.own().page_state.lesson.id.clone();
            let notes = notes.as_ref().map(|notes| notes.emit(lesson));
            if crate::site::work::files::overflows_link(&link, shared.own().setup.language) {
                return send.emit(NoticeEvent::Notice(Some(Notice::FileInLink)));
            }
            match link.encode().map(|hash| {
                with_figure(hash, figure)
                    + view.in_link().as_str()
                    + notes.as_deref().unwrap_or_default()
            }) {
                Ok(hash) if hash.len() > LINK_MAX => show_notice(|lang| {
                    lang.say(
                        "Your notes do not fit in a link. Export your work instead: the file has them all.",
                        "笔记太长，链接里放不下。请改为导出进度，文件里有全部笔记。",
                    )
                }),
                Err(LinkError::TooLong(bytes)) => {
                    send.emit(NoticeEvent::Notice(Some(Notice::TooLong(bytes))))
                }
                Err(error) => send.emit(NoticeEvent::Notice(Some(Notice::BadLink(error)))),
                Ok(hash) => {
                    let address = gloo::utils::window().location();
                    let here = elsewhere.unwrap_or_else(|| address.href().unwrap_or_default());
                    let link = format!("{}{hash}", here.split('#').next().unwrap_or_default());
                    let (status, send) = (status.clone(), send.clone());
                    spawn_local(async move {
                        let copied = download::copy(&link).await;
                        if copied && link.len() > MAX_SAFE_LINK {
                            send.emit(NoticeEvent::Notice(Some(Notice::LongLink(link.len()))));
                        }
                        status.set(Some(if copied { Ok(()) } else { Err(link) }));
                    });
                }
            }
        })
    };
    let label = match props.notes {
        Some(_) => lang.say("Copy link with my notes", "复制链接，附上我的笔记"),
        None => lang.say("Copy link", "复制链接"),
    };
    html! {
        <span class="copy-link">
            <button type="button" class="item" {onclick}>{ label }</button>
            <span role="status">
                { match &*status {
                    None => html! {},
                    Some(Ok(())) => html! { { lang.say("copied", "已复制") } },
                    Some(Err(link)) => html! { <a href={link.clone()}>{ lang.say("copy this link", "请复制此链接") }</a> },
                } }
            </span>
        </span>
    }
}
