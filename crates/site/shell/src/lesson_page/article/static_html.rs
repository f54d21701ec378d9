//! A lesson's static content: prose, figures and remarks. The pre-renderer renders it; the page's program adopts the
//! existing DOM and holds no virtual nodes for it.
//!
//! ```text
//!   blocks    prose prose figure  cell  prose     predict  prose remark
//!   segments  └─── static 0 ───┘  live  static 1  live     └ static 2 ┘
//! ```
//!
//! It makes up most of a lesson's page, so rebuilding it in the browser just for hydration would be wasteful.

use std::ops::Range;
use std::rc::Rc;

use lesson::{Block, Lesson, Listing, Prose};
use page_model::{button_of, opening_index};
use yew::prelude::*;

/// The HTML of a lesson's static segments, in order, and of its experiments by their IDs. Empty in the browser, where it is already in the DOM.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct StaticHtml(Rc<[AttrValue]>, Rc<[(String, AttrValue)]>);

impl StaticHtml {
    /// The static segment with this index.
    pub fn part(&self, number: usize) -> Html {
        // Hydration adopts the existing DOM whatever this string is, and an unchanged string is never re-rendered.
        Html::from_html_unchecked(self.0.get(number).cloned().unwrap_or_default())
    }

    /// An experiment as it is until the program runs it.
    pub(crate) fn experiment(&self, id: &str) -> Html {
        let found = self.1.iter().find(|(of, _)| of == id);
        Html::from_html_unchecked(found.map(|(_, html)| html.clone()).unwrap_or_default())
    }
}

#[cfg(feature = "ssr")]
pub(crate) use drawn::StaticBlocks;

/// A run of consecutive static blocks, or one interactive block.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Segment {
    /// A static segment: its index and its range of blocks.
    Static(usize, Range<usize>),
    /// An interactive block, by its index.
    Live(usize),
}

/// Splits a lesson into segments, and at its opening figure. A laboratory's guide renders its section headings and buttons itself.
#[must_use]
pub(crate) fn segments(lesson: &Lesson) -> Vec<Segment> {
    let mut parts = Vec::new();
    let mut count = 0;
    for (at, block) in lesson.blocks.iter().enumerate() {
        let is_static = match block {
            Block::Prose(Prose::Heading { level: 2, .. }) => !lesson.laboratory,
            Block::Prose(_) if Listing::of(block).is_some() => false,
            Block::Prose(_) => !lesson.laboratory || button_of(block).is_none(),
            block => matches!(block, Block::Figure(_) | Block::Callout(_)),
        };
        match parts.last_mut() {
            _ if !is_static => parts.push(Segment::Live(at)),
            Some(Segment::Static(_, range)) if lesson.laboratory || at != opening_index(lesson) => {
                range.end = at + 1
            }
            _ => {
                parts.push(Segment::Static(count, at..at + 1));
                count += 1;
            }
        }
    }
    parts
}

#[cfg(feature = "ssr")]
mod drawn {
    use lesson::{Block, CalloutKind, Digression, Prose, World, folds};
    use yew::LocalServerRenderer;
    use yew::html::ChildrenProps;
    use yew::prelude::*;

    use super::{Segment, StaticHtml, segments};
    use crate::lesson_page::article::prose;
    use crate::page::Page;
    use crate::strings::Lang;
    use stage_kit::{Scene, Stage};

    impl StaticHtml {
        /// Renders the static segments of a page's lesson.
        #[must_use]
        pub fn of<R: Stage>(page: &Page) -> StaticHtml {
            StaticHtml::with(page, picture::<R>)
        }

        fn with(page: &Page, picture: DrawFigure) -> StaticHtml {
            let segments = segments(page.lesson()).into_iter();
            let ranges = segments.filter_map(|part| match part {
                Segment::Static(_, range) => Some(range),
                Segment::Live(_) => None,
            });
            let html = ranges.map(|range| {
                let children = range.map(|at| block(at, page, picture)).collect();
                let renderer =
                    LocalServerRenderer::<StaticBlocks>::with_props(ChildrenProps { children });
                AttrValue::from(pollster::block_on(renderer.hydratable(false).render()))
            });
            StaticHtml(html.collect(), Default::default())
        }

        /// Adds the page's experiments. `metrics` gives those of a world.
        #[cfg(not(target_arch = "wasm32"))]
        pub(crate) fn with_experiments(
            self,
            page: &Page,
            metrics: &dyn Fn(&str) -> Vec<lesson::Metric>,
        ) -> StaticHtml {
            let draw = |it: &lesson::Experiment| {
                let html = crate::lesson_page::experiment::still::html(it, page, metrics);
                (it.id.clone(), html.into())
            };
            StaticHtml(self.0, page.lesson().experiments().map(draw).collect())
        }
    }

    /// Renders a figure's picture from its commands.
    type DrawFigure = fn(&str, Lang) -> Html;

    /// A sequence of static blocks.
    #[component]
    pub(crate) fn StaticBlocks(props: &ChildrenProps) -> Html {
        props.children.clone()
    }

    fn block(at: usize, page: &Page, picture: DrawFigure) -> Html {
        let lang = page.lang;
        let fold = folds(&page.lesson().blocks)
            .iter()
            .position(|fold| [fold.start, fold.end].contains(&at))
            .map(|number| number.to_string());
        match &page.lesson().blocks[at] {
            Block::Prose(Prose::Rule) if fold.is_some() => {
                html! { <hr class="fold-end" data-fold={fold} /> }
            }
            // The first paragraph says what the lesson is about.
            Block::Prose(Prose::Paragraph(text)) if at == 0 => {
                html! { <p class="lead">{ prose::inline(text, page) }</p> }
            }
            Block::Prose(block) => prose::view(block, page),
            Block::Figure(figure) => html! {
                <figure id={figure.id.clone()}>
                    { picture(&figure.draw, lang) }
                    <figcaption>{ prose::blocks(&figure.caption, page) }</figcaption>
                </figure>
            },
            Block::Callout(callout) if let Some(digression) = Digression::of(callout) => html! {
                <details id={callout.id.clone()} class="remark digression" data-fold={fold}>
                    <summary>{ prose::inline(digression.title, page) }</summary>
                    { prose::blocks(digression.body, page) }
                </details>
            },
            Block::Callout(callout) => {
                let (class, name) = match callout.kind {
                    CalloutKind::Note => ("note", lang.say("Note", "旁注")),
                    CalloutKind::Invariant => ("invariant", lang.say("Invariant", "不变量")),
                    CalloutKind::Mistake => {
                        ("mistake", lang.say("Common misconception", "常见的误解"))
                    }
                };
                html! {
                    <aside id={callout.id.clone()} class={classes!("remark", class)}>
                        <p class="tag">{ name }</p>
                        { prose::blocks(&callout.text, page) }
                    </aside>
                }
            }
            Block::Cell(_)
            | Block::Predict(_)
            | Block::Challenge(_)
            | Block::Program(_)
            | Block::Experiment(_) => {
                panic!("block {at} of {} is not static", page.lesson().id)
            }
        }
    }

    /// Renders a figure as the stage would: a fresh world after a few commands, such as `exact matrix` or
    /// `new 3; trial`.
    fn picture<R: Stage>(draw: &str, lang: Lang) -> Html {
        let mut world = R::World::new(1);
        let mut last = Vec::new();
        for line in draw.split(';') {
            if let Ok(command) = line.trim().parse()
                && let Ok(events) = world.apply(&command)
            {
                last = events;
            }
        }
        let scene = Scene {
            world: &world,
            last: &last,
            lang,
            pointed: None,
            on_point: Callback::noop(),
            on_act: None,
            id: "figure",
        };
        R::draw(&scene)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn consecutive_static_blocks_are_one_segment_and_each_interactive_block_is_its_own() {
        let prose = || Block::Prose(Prose::Rule);
        let lesson = lesson::Lesson::parse(
            "---\nid: a\nworld: shuffle\nseed: 1\nminutes: 1\nneeds: []\nsources: []\nsummary: A.\n---\n# A\n\nOne.\n\n```shuffle #c\nnew 3\n```\n",
            "a/en.md",
        );
        let mut lesson = lesson.expect("the fixture is a lesson");
        let cell = lesson.blocks[1].clone();
        lesson.blocks = vec![prose(), prose(), cell.clone(), cell, prose()];
        assert_eq!(
            segments(&lesson),
            [
                Segment::Static(0, 0..2),
                Segment::Live(2),
                Segment::Live(3),
                Segment::Static(1, 4..5)
            ]
        );
    }
}
