//! A cell of your notebook. Its commands are the notebook's own, so it has no original to go back to.

use std::rc::Rc;

use lesson::format::FencedText;
use lesson::{Block, say};
use notebook::cell::{attribute, numbers, remove_sliders, set_picture, set_slider};
use notebook::{Part, Piece};
use page_model::{CellEvent, PageEvent, SessionEvent};
use web_sys::HtmlSelectElement;
use yew::prelude::*;

use super::add::Kind;
use super::block::problem_list;
use super::desk::{Desk, desk, on};
use super::shown::Problem;
use crate::components::{Icon, Tone, chip, icon, show_notice};
use crate::lesson_page::context::Context;
use crate::lesson_page::dispatch::Sender;
use crate::lesson_page::editor::{EditTarget, Editor};
use crate::lesson_page::inline;

/// The cell of a piece, and its figure. `block` is its index in the page's lesson.
pub(super) fn view(context: &Context, piece: &Piece, block: Option<usize>) -> Html {
    let (desk, model) = (desk(), context.model);
    let shown = desk.shown();
    let lesson = shown.page.lesson();
    let played = block.and_then(|at| match &lesson.blocks[at] {
        Block::Cell(cell) => Some(cell),
        _ => None,
    });
    let index = played.and_then(|played| lesson.cells().position(|it| it.id == played.id));
    let id = played.map(|it| it.id.clone());
    let is_staged = id.as_deref().is_some_and(|id| context.is_staged(id));
    let read = shown
        .pieces
        .iter()
        .find(|it| it.0.key == piece.key)
        .map(|it| it.0.text.clone());
    html! {
        <>
            <Cell piece={piece.clone()} id={id.clone()} {read} {is_staged} output={index.map(|at| shown.previews[at].clone())} problems={desk.problems_of(Some(piece), false)} />
            if let Some(id) = id.filter(|id| model.slot_of(id) == *id) { { inline::slot(&id) } }
        </>
    }
}

#[derive(PartialEq, Properties)]
struct CellProps {
    piece: Piece,
    /// Its ID, if it has been played.
    id: Option<String>,
    /// The text that the page has read.
    read: Option<Rc<str>>,
    is_staged: bool,
    /// As HTML.
    output: Option<AttrValue>,
    problems: Vec<Problem>,
}

#[component]
fn Cell(props: &CellProps) -> Html {
    let (desk, lang, key) = (desk(), desk().lang(), props.piece.key);
    let redraw = use_force_update();
    let send = use_memo(key, |&key| {
        Sender::new(move |event| match event {
            PageEvent::Session(SessionEvent::Cell(CellEvent::Edit(_, text))) => {
                desk.type_in(Part::Commands(key), &text);
                desk.typed.replace(Some((key, text)));
                redraw.force_update();
            }
            _ => desk.run(key),
        })
    });
    let piece = desk
        .writer
        .borrow()
        .draft()
        .piece(key)
        .cloned()
        .unwrap_or_else(|| props.piece.clone());
    let fence = piece.fence().unwrap_or_default();
    // The notebook drops spaces at the ends of lines, which you may be about to type after.
    let typed = desk.typed.borrow().clone().filter(|it| it.0 == key);
    let text = typed.map_or_else(|| fence.body.trim_end().to_owned(), |it| it.1);
    let is_edited = props.read.as_ref() != Some(&piece.text) && !text.is_empty();
    let problems = if is_edited { &[][..] } else { &props.problems };
    let class = match () {
        () if is_edited => "stale edited",
        () if !problems.is_empty() => "bad",
        () => "fresh",
    };
    let language = desk.shared.own().setup.language;
    let id = &fence.id;
    let name = say!(lang, "Cell {id}", "单元格 {id}");
    html! {
        <div class={classes!("cell", "read", class, props.is_staged.then_some("staged"))} id={props.id.clone()} data-cell={key.to_string()} role="group" aria-label={name.clone()}>
            <header class="no-print">
                { picture_menu(key, &fence) }
                { slider_menu(key, &fence) }
                <span class="grow"></span>
                <button type="button" class={classes!("btn", "text", "small", is_edited.then_some("due"))} title={lang.say("Shift+Enter", "Shift+回车")} onclick={on(move |desk| desk.run(key))}>
                    if is_edited { { icon(Icon::Play) } }
                    { lang.say("Run", "运行") }
                </button>
            </header>
            <Editor {text} label={name} failure={None} history={Rc::<Vec<String>>::default()} verbs={language.verbs} further={language.offers} {lang}
                of={EditTarget::Cell(0)} send={(*send).clone()} on_next={on(move |desk| desk.run_and_move_on(key))}
                placeholder={lang.say("Type a command, or help", "输入命令，或输入 help").to_owned()} />
            <div role="status">{ problem_list(problems, None, lang) }</div>
            if let Some(output) = &props.output {
                <div class="preview reserved">
                    <span class="outdated">{ chip(Tone::Unknown, Some(Icon::Again), lang.say("stale until you run", "已过时，运行后更新")) }</span>
                    { Html::from_html_unchecked(output.clone()) }
                </div>
            }
        </div>
    }
}

fn menu(
    label: &'static str,
    options: Vec<(String, String)>,
    chosen: &str,
    choose: impl Fn(String) + 'static,
) -> Html {
    let onchange = Callback::from(move |event: Event| {
        choose(event.target_unchecked_into::<HtmlSelectElement>().value())
    });
    // The browser shows the option that was last picked, so another choice needs new elements.
    let option = |(value, words): (String, String)| html! { <option key={format!("{chosen} {value}")} selected={value == chosen} value={value.clone()}>{ words }</option> };
    html! { <label>{ label }<select {onchange}>{ for options.into_iter().map(option) }</select></label> }
}

fn picture_menu(key: usize, fence: &FencedText) -> Html {
    let (desk, lang) = (desk(), desk().lang());
    let own = attribute(fence, "show").unwrap_or_default();
    let mut options = vec![("", lang.say("As above", "同上"))];
    options.extend(desk.shared.stage().panels(lang));
    options.push(("all", lang.say("Everything", "完整的图")));
    // Two panels side by side.
    if options.iter().all(|it| it.0 != own) {
        options.push((own, own));
    }
    let options = options
        .into_iter()
        .map(|(name, title)| (name.to_owned(), title.to_owned()));
    menu(
        lang.say("Picture", "图"),
        options.collect(),
        own,
        move |panel| {
            desk.change_cell(key, |fence| set_picture(fence, &panel));
        },
    )
}

fn slider_menu(key: usize, fence: &FencedText) -> Html {
    const KEPT: &str = "kept";
    let (desk, lang) = (desk(), desk().lang());
    let numbers = numbers(fence);
    let own = attribute(fence, "drag");
    if numbers.is_empty() && own.is_none() {
        return html! {};
    }
    let mut options = vec![(String::new(), lang.say("None", "无").to_owned())];
    options.extend(own.map(|pattern| (KEPT.to_owned(), pattern.to_owned())));
    options.extend(
        numbers
            .iter()
            .enumerate()
            .map(|(at, (_, line))| (at.to_string(), line.clone())),
    );
    menu(
        lang.say("Slider", "滑块"),
        options,
        own.map_or("", |_| KEPT),
        move |choice| {
            let span = choice
                .parse()
                .ok()
                .and_then(|at: usize| Some(numbers.get(at)?.0.clone()));
            desk.change_cell(key, |fence| match span {
                Some(span) => {
                    if set_slider(fence, span, desk.world_type, lang).is_none() {
                        show_notice(|lang| {
                            lang.say(
                                "That number cannot have a slider. Choose another.",
                                "这个数不能加滑块，请另选一个。",
                            )
                        });
                    }
                }
                None if choice.is_empty() => remove_sliders(fence),
                None => {}
            });
        },
    )
}

impl Desk {
    /// Changes a cell's attributes, and shows its picture.
    fn change_cell(&'static self, key: usize, change: impl FnOnce(&mut FencedText)) {
        self.close();
        self.writer.borrow_mut().change(key, change);
        self.run(key);
    }

    /// Plays all cells as they are now, and then this one's film.
    pub(super) fn run(&'static self, key: usize) {
        self.close();
        self.commit(Some(Box::new(move || {
            let id = self
                .writer
                .borrow()
                .draft()
                .piece(key)
                .and_then(|it| Some(it.fence()?.id));
            let index = self
                .shown()
                .page
                .lesson()
                .cells()
                .position(|it| Some(&it.id) == id.as_ref());
            index.inspect(|index| self.send(CellEvent::Run(*index)));
        })));
    }

    fn run_and_move_on(&'static self, key: usize) {
        let is_empty = self.writer.borrow().source(Part::Commands(key)).is_empty();
        if !self.move_on(Some(key)) && !is_empty {
            self.add(Kind::Cell, None);
        }
        self.run(key);
    }
}
