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

use lesson::{Block, CalloutKind, Digression, Lang, Lesson, Listing, Prose, World};
use page_model::{button_of, opening_index};
use stage_kit::{Scene, Stage};
use yew::prelude::*;

use super::prose;
use crate::page::Page;

/// A lesson's static content. In the browser only a notebook has any: a lesson's is already in the DOM.
#[derive(Clone, Debug, Default)]
pub struct StaticHtml {
    segments: Rc<[Html]>,
    /// Each after its ID.
    experiments: Rc<[(String, AttrValue)]>,
    /// The output of each cell.
    previews: Rc<[AttrValue]>,
}

/// Compares by identity, which needs no code for comparing trees.
impl PartialEq for StaticHtml {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.segments, &other.segments)
    }
}

impl StaticHtml {
    /// That of a lesson whose static blocks are these.
    pub(in crate::lesson_page) fn of_blocks(
        lesson: &Lesson,
        blocks: &[Option<Html>],
        previews: Rc<[AttrValue]>,
    ) -> StaticHtml {
        let segment = |range: Range<usize>| blocks[range].iter().flatten().cloned().collect();
        StaticHtml {
            segments: static_ranges(lesson).map(segment).collect(),
            experiments: Rc::default(),
            previews,
        }
    }

    /// The static segment with this index.
    pub fn part(&self, number: usize) -> Html {
        // Hydration adopts the existing DOM whatever this string is, and an unchanged string is never re-rendered.
        let adopted = || Html::from_html_unchecked(AttrValue::default());
        self.segments.get(number).cloned().unwrap_or_else(adopted)
    }

    pub(super) fn preview(&self, cell: usize) -> AttrValue {
        self.previews.get(cell).cloned().unwrap_or_default()
    }

    /// An experiment as it is until the program runs it.
    pub(crate) fn experiment(&self, id: &str) -> Html {
        let found = self.experiments.iter().find(|(of, _)| of == id);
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

/// Whether a block never changes on the page.
pub(in crate::lesson_page) fn is_static(block: &Block, lesson: &Lesson) -> bool {
    match block {
        Block::Prose(Prose::Heading { level: 2, .. }) => !lesson.laboratory,
        Block::Prose(_) if Listing::of(block).is_some() => false,
        Block::Prose(_) => !lesson.laboratory || button_of(block).is_none(),
        block => matches!(block, Block::Figure(_) | Block::Callout(_)),
    }
}

/// The blocks of each static segment.
fn static_ranges(lesson: &Lesson) -> impl Iterator<Item = Range<usize>> {
    segments(lesson).into_iter().filter_map(|part| match part {
        Segment::Static(_, range) => Some(range),
        Segment::Live(_) => None,
    })
}

/// Splits a lesson into segments, and at its opening figure. A laboratory's guide renders its section headings and buttons itself.
#[must_use]
pub(crate) fn segments(lesson: &Lesson) -> Vec<Segment> {
    let mut parts = Vec::new();
    let mut count = 0;
    for (at, block) in lesson.blocks.iter().enumerate() {
        match parts.last_mut() {
            _ if !is_static(block, lesson) => parts.push(Segment::Live(at)),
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

/// Whether the block at an index begins the fold `#earlier`, and that has only challenges that others replace.
fn is_superseded(lesson: &Lesson, at: usize, folds: &[Range<usize>]) -> bool {
    let fold = folds
        .iter()
        .find(|it| it.start == at && lesson.blocks[at].id() == Some("earlier"));
    let blocks = fold.into_iter().flat_map(|it| &lesson.blocks[it.clone()]);
    let mut challenges = blocks
        .filter(|it| matches!(it, Block::Challenge(_)))
        .filter_map(Block::id)
        .peekable();
    challenges.peek().is_some() && challenges.all(|id| lesson::is_replaced(lesson, id))
}

/// A static block. `picture` draws a figure from its commands.
pub(in crate::lesson_page) fn block(
    at: usize,
    page: &Page,
    folds: &[Range<usize>],
    picture: &dyn Fn(&str) -> Html,
) -> Html {
    let lang = page.lang;
    let fold = folds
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
                { picture(&figure.draw) }
                <figcaption>{ prose::blocks(&figure.caption, page) }</figcaption>
            </figure>
        },
        Block::Callout(callout) if let Some(digression) = Digression::of(callout) => html! {
            <details id={callout.id.clone()} class={classes!("remark", "digression", is_superseded(page.lesson(), at, folds).then_some("superseded"))} data-fold={fold}>
                <summary>{ prose::inline(digression.title, page) }</summary>
                { prose::blocks(digression.body, page) }
            </details>
        },
        Block::Callout(callout) => {
            let (class, name) = match callout.kind {
                CalloutKind::Note => ("note", lang.say("Note", "旁注")),
                CalloutKind::Invariant => ("invariant", lang.say("Invariant", "不变量")),
                CalloutKind::Mistake => ("mistake", lang.say("Common misconception", "常见的误解")),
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
pub(in crate::lesson_page) fn picture<R: Stage>(draw: &str, lang: Lang) -> Html {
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

#[cfg(feature = "ssr")]
mod drawn {
    use lesson::folds;
    use stage_kit::Stage;
    use yew::LocalServerRenderer;
    use yew::html::ChildrenProps;
    use yew::prelude::*;

    use super::{StaticHtml, block, picture, static_ranges};
    use crate::page::Page;
    use crate::strings::Lang;

    impl StaticHtml {
        /// Renders the static segments of a page's lesson.
        #[must_use]
        pub fn of<R: Stage>(page: &Page) -> StaticHtml {
            StaticHtml::with(page, picture::<R>)
        }

        fn with(page: &Page, picture: DrawFigure) -> StaticHtml {
            let folds = folds(&page.lesson().blocks);
            let html = static_ranges(page.lesson()).map(|range| {
                let children = range
                    .map(|at| block(at, page, &folds, &|it| picture(it, page.lang)))
                    .collect();
                let renderer =
                    LocalServerRenderer::<StaticBlocks>::with_props(ChildrenProps { children });
                Html::from_html_unchecked(
                    pollster::block_on(renderer.hydratable(false).render()).into(),
                )
            });
            StaticHtml {
                segments: html.collect(),
                ..StaticHtml::default()
            }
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
            StaticHtml {
                experiments: page.lesson().experiments().map(draw).collect(),
                ..self
            }
        }
    }

    /// Renders a figure's picture from its commands.
    type DrawFigure = fn(&str, Lang) -> Html;

    /// A sequence of static blocks.
    #[component]
    pub(crate) fn StaticBlocks(props: &ChildrenProps) -> Html {
        props.children.clone()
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
