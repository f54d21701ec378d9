//! Renders a frame as a view asks: the chosen panels or the complete drawing, with its marks.

use std::rc::Rc;

use lesson::{Focus, World};
use yew::prelude::*;
use yew::virtual_dom::VTag;

use crate::draw::element;
use crate::shapes::pair;
use crate::{Frame, Panel, Scene, Stage};

/// What the stage shows, and in which layout.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct View {
    /// The names of the panels, the subject first. Empty for the complete drawing.
    pub panels: Vec<String>,
    /// The keys and ids of the elements to highlight.
    pub marks: Vec<String>,
    /// Whether a film may take longer.
    pub is_slow: bool,
    /// Whether the stage is too small for the wide box. It then shows only the first panel.
    pub is_compact: bool,
}

impl View {
    /// The wide view of a block.
    #[must_use]
    pub fn of(focus: &Focus) -> View {
        View {
            panels: focus.panels.clone(),
            marks: focus.marks.clone(),
            is_slow: focus.is_slow,
            is_compact: false,
        }
    }
}

/// A rendered frame.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct Still {
    /// The picture.
    pub html: Html,
    /// What just happened. Empty for the complete drawing, which has a description instead.
    pub caption: String,
    pub(crate) is_slow: bool,
}

/// The drawing functions of a stage.
pub struct Painter<W: World> {
    complete: fn(&Scene<W>) -> Html,
    pub(crate) panels: &'static [Panel<W>],
}

impl<W: World> Painter<W> {
    /// A painter with a complete drawing and panels.
    #[must_use]
    pub fn new(complete: fn(&Scene<W>) -> Html, panels: &'static [Panel<W>]) -> Self {
        Painter { complete, panels }
    }

    /// The painter of the stage `R`.
    #[must_use]
    pub fn of<R: Stage<World = W>>() -> Self {
        Painter::new(R::draw, R::PANELS)
    }

    /// Renders a frame. If the view names no panel of this stage, the result is the complete drawing.
    #[must_use]
    pub fn paint(&self, view: &View, mut frame: Frame<W>) -> Still {
        let named = |name: &String| self.panels.iter().find(|panel| panel.name() == name);
        let mut panels: Vec<_> = view.panels.iter().filter_map(named).collect();
        if view.is_compact {
            panels.truncate(1);
        }
        frame.is_compact = view.is_compact || panels.len() > 1;
        let mut still = Still::default();
        let mut boxes = Vec::new();
        for panel in &panels {
            let picture = (panel.draw)(&frame);
            if boxes.is_empty() {
                still.caption = picture.caption;
            }
            still.is_slow |= picture.is_slow;
            let layout = frame.pick("wide-box", "compact-box");
            let values = [
                format!("scene {layout} {}-panel", panel.name()).into(),
                format!("0 0 {}", pair(frame.size())).into(),
                "group".into(),
                panel.title(frame.lang).into(),
            ];
            let keys = &["class", "viewBox", "role", "aria-label"];
            boxes.push(element("svg", keys, &values, Some(picture.body)));
        }
        still.html = match panels.is_empty() {
            true => (self.complete)(&frame),
            false => {
                let boxes = boxes.into_iter().collect();
                element("div", &["class"], &["scenes".into()], Some(boxes))
            }
        };
        if !view.marks.is_empty() {
            mark(&mut still.html, &view.marks);
        }
        still
    }
}

/// The key or id by which `mark=` can name an element.
fn id_of(tag: &VTag) -> Option<&str> {
    let mut attributes = tag.attributes.iter();
    let id = attributes.find(|(name, _)| ["data-key", "data-point"].contains(name));
    id.map(|(_, id)| id)
}

fn mark(html: &mut Html, marks: &[String]) {
    match html {
        Html::VTag(tag) => {
            let tag = Rc::make_mut(tag);
            if id_of(tag).is_some_and(|id| marks.iter().any(|mark| mark == id)) {
                tag.add_attribute("data-marked", "");
            } else if let Some(children) = tag.children_mut() {
                mark(children, marks);
            }
        }
        Html::VList(list) => {
            for child in Rc::make_mut(list).iter_mut() {
                mark(child, marks);
            }
        }
        _ => {}
    }
}

/// Appends everything in a picture that `mark=` can name.
pub(crate) fn collect_ids(html: &Html, ids: &mut Vec<String>) {
    match html {
        Html::VTag(tag) => {
            ids.extend(id_of(tag).map(str::to_owned));
            if let Some(children) = tag.children() {
                collect_ids(children, ids);
            }
        }
        Html::VList(list) => list.iter().for_each(|child| collect_ids(child, ids)),
        _ => {}
    }
}
