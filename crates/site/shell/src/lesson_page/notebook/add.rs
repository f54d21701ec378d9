//! The buttons that add a block, and the example that each starts from.

use lesson::format::FencedText;
use lesson::{Lang, say};
use notebook::{Draft, Part};
use web_sys::HtmlSelectElement;
use yew::prelude::*;

use super::desk::{Controls, Desk, FIELD, Popup, cell_field, desk, on};
use crate::components::button;

/// What you can add.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Kind {
    Text,
    Cell,
    /// By its index in the kit.
    Experiment(usize),
    Question,
    Challenge,
}

/// The row at the end of the notebook.
pub(super) fn row(controls: &Controls) -> Html {
    let lang = desk().lang();
    let is_empty = desk().writer.borrow().draft().pieces.is_empty();
    html! {
        <div class="adding no-print">
            <p class="add-row" role="group" aria-label={lang.say("Add a block", "添加一个块")}>{ buttons("btn small", None) }</p>
            if controls.popup == Some(Popup::Experiments(None)) {
                <div class="block-menu">{ experiments(None) }</div>
            } else if is_empty {
                <p class="small quiet">{ lang.say(
                    "A cell runs commands, and the picture shows their result. An experiment repeats commands with many values, and plots a chart. Readers answer questions and challenges.",
                    "单元格运行命令，结果画在图里。实验换用多个取值重复运行命令，并画成图表。问题和挑战由读者作答。",
                ) }</p>
            }
        </div>
    }
}

/// A button for each kind of block, which adds it below a piece or at the end.
pub(super) fn buttons(class: &'static str, below: Option<usize>) -> Html {
    let lang = desk().lang();
    let name = |en: &str, zh: &str| match below {
        Some(_) => say!(lang, "+ {en} below", "+ 在下方加{zh}"),
        None => say!(lang, "+ {en}", "+ {zh}"),
    };
    let add = |kind| on(move |desk| desk.add(kind, below));
    let choose = on(move |desk| {
        desk.focus(".block-menu .item");
        desk.change(|controls| controls.popup = Some(Popup::Experiments(below)));
    });
    html! {
        <>
            { button(class, name("Text", "文字"), add(Kind::Text)) }
            { button(class, name("Cell", "单元格"), add(Kind::Cell)) }
            { button(class, name("Experiment", "实验"), choose) }
            { button(class, name("Question", "问题"), add(Kind::Question)) }
            { button(class, name("Challenge", "挑战"), add(Kind::Challenge)) }
        </>
    }
}

/// The experiments to start from.
pub(super) fn experiments(below: Option<usize>) -> Html {
    let (desk, lang) = (desk(), desk().lang());
    let all = || desk.kit.experiments.iter().enumerate();
    let add = |at: usize| on(move |desk| desk.add(Kind::Experiment(at), below));
    let of_lessons = all()
        .filter(|it| it.1.is_from_lesson)
        .map(|(at, it)| button("item", it.title.clone(), add(at)));
    let of_worlds = all().filter(|it| !it.1.is_from_lesson).map(|(at, it)| html! {
        <option value={at.to_string()} selected={it.world == desk.world_type.name()}>{ &it.title }</option>
    });
    let select = NodeRef::default();
    let chosen = select.clone();
    let add_chosen = on(move |desk| {
        if let Some(at) = chosen
            .cast::<HtmlSelectElement>()
            .and_then(|it| it.value().parse().ok())
        {
            desk.add(Kind::Experiment(at), below);
        }
    });
    html! {
        <div class="experiment-choices" role="group" aria-label={lang.say("Experiments", "实验")}>
            <p>{ lang.say("Start from one of ours, and change it:", "从现成的实验开始，再修改：") }</p>
            { for of_lessons }
            <p>
                <label>{ lang.say("Or from any system: ", "或者从任一系统开始：") }<select ref={select}>{ for of_worlds }</select></label>
                { button("btn small", lang.say("Add", "添加"), add_chosen) }
            </p>
        </div>
    }
}

impl Desk {
    pub(super) fn add(&'static self, kind: Kind, below: Option<usize>) {
        // A text that you were typing may have become several pieces, so the place is above the piece that followed it.
        let next = below.and_then(|key| {
            let writer = self.writer.borrow();
            Some(
                writer
                    .draft()
                    .pieces
                    .get(writer.draft().position(key)? + 1)?
                    .key,
            )
        });
        let (key, id) = self.edit(|writer| {
            let draft = writer.draft();
            let at = next
                .and_then(|key| draft.position(key))
                .unwrap_or(draft.pieces.len());
            let mut fence = self.example(kind, draft, at, self.lang());
            fence
                .iter_mut()
                .for_each(|it| it.id = draft.free_id(&it.id));
            let text = fence.as_ref().map(ToString::to_string).unwrap_or_default();
            (writer.insert(at, &text), fence.map(|it| it.id))
        });
        match kind {
            Kind::Cell => {
                self.focus(cell_field(key));
                self.run(key);
            }
            Kind::Experiment(_) => {
                let sources = self.sources.borrow().clone();
                sources.inspect(|it| it.interface.change(|layout| layout.wanted_experiment = id));
            }
            Kind::Text | Kind::Question | Kind::Challenge => {
                self.controls.borrow_mut().editing = Some(Part::Block(key));
                self.focus(FIELD);
            }
        }
    }

    /// The block to add at an index; `None` for a text, which starts empty.
    fn example(&self, kind: Kind, draft: &Draft, at: usize, lang: Lang) -> Option<FencedText> {
        let (kit, script) = (&self.kit, &self.shown().script);
        let cell = |piece| self.cell_of(piece);
        let above = draft.pieces[..at].iter().rev().find_map(cell);
        let below = draft.pieces[at..].iter().find_map(cell);
        Some(match kind {
            Kind::Text => return None,
            Kind::Cell if above.is_none() && below.is_none() => kit.cell(&kit.starter, true),
            Kind::Cell => kit.cell("", false),
            Kind::Experiment(index) => {
                kit.experiment(kit.experiments.get(index)?, self.world_type.name())
            }
            Kind::Question => {
                let step = above
                    .as_ref()
                    .and_then(|it| script.branch().step_named(&it.id));
                let world =
                    script.world_at(0, step.map_or(0, |it| script.branch().step_range(it).end));
                let nearby = below.or(above).map(|it| it.body).unwrap_or_default();
                kit.question(&*world, &nearby, lang)
            }
            Kind::Challenge => kit.challenge(&*script.world_at(0, 0), lang),
        })
    }
}
