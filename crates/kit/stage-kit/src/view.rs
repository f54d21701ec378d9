//! Renders a frame as a view asks: the chosen panels or the complete drawing, with its marks.

use std::rc::Rc;

use lesson::{Focus, World};
use yew::prelude::*;
use yew::virtual_dom::VTag;

use crate::draw::element;
use crate::handle::Handle;
use crate::on_demand::draw_panel;
use crate::panel::RunningLine;
use crate::shapes::{Point, pair};
use crate::{Frame, Panel, Picture, Scene, Stage};

/// What the stage shows, and in which layout.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct View {
    /// The names of the panels, the subject first. Empty for the complete drawing.
    pub panels: Vec<String>,
    /// The keys and ids of the elements to highlight.
    pub marks: Vec<String>,
    /// Whether a film may take longer.
    pub is_slow: bool,
    /// Whether the stage is too small for the wide box. It then shows only the first panel.
    pub is_compact: bool,
    /// See `Frame::targets`.
    pub targets: Vec<(String, String)>,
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
            targets: Vec::new(),
        }
    }

    /// The indexes of the panels to show, among those with these names.
    fn chosen(&self, names: &[&str]) -> Vec<usize> {
        let index = |wanted: &String| names.iter().position(|name| name == wanted);
        let mut chosen: Vec<usize> = self.panels.iter().filter_map(index).collect();
        if self.is_compact {
            chosen.truncate(1);
        }
        chosen
    }
}

/// A rendered frame.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Still {
    /// The picture.
    pub html: Html,
    /// What just happened. Empty for the complete drawing, which has a description instead.
    pub caption: String,
    /// The numbers of a chart that shows something other than the world's table.
    pub numbers: Option<std::rc::Rc<charts::Table>>,
    pub(crate) is_slow: bool,
    pub(crate) running: Vec<RunningLine>,
    pub(crate) handles: Vec<Handle>,
}

/// A panel's picture, and the box that it fills.
struct PanelBox {
    name: &'static str,
    title: &'static str,
    class: &'static str,
    size: Point,
    picture: Picture,
}

impl Still {
    /// The line of this listing that caused the frame.
    #[must_use]
    pub fn running(&self, listing: &str) -> Option<&RunningLine> {
        self.running.iter().find(|line| line.listing == listing)
    }

    /// The first panel's handle of this name.
    #[must_use]
    pub fn handle(&self, name: &str) -> Option<&Handle> {
        self.handles.iter().find(|handle| handle.name == name)
    }

    /// All handles of the first panel.
    #[must_use]
    pub fn handles(&self) -> &[Handle] {
        &self.handles
    }

    fn of_drawing(mut html: Html, view: &View) -> Still {
        if !view.marks.is_empty() {
            mark(&mut html, &view.marks);
        }
        Still {
            html,
            ..Still::default()
        }
    }

    /// The first panel gives the caption, the running lines and the handles.
    fn of_panels(mut boxes: Vec<PanelBox>, view: &View) -> Still {
        let caption = std::mem::take(&mut boxes[0].picture.caption);
        let is_slow = boxes.iter().any(|panel| panel.picture.is_slow);
        let running = std::mem::take(&mut boxes[0].picture.running);
        let handles = std::mem::take(&mut boxes[0].picture.handles);
        let numbers = boxes.iter().find_map(|panel| panel.picture.numbers.clone());
        let svg = |panel: PanelBox| {
            let values = [
                format!("scene {} {}-panel", panel.class, panel.name).into(),
                format!("0 0 {}", pair(panel.size)).into(),
                "group".into(),
                panel.title.into(),
            ];
            let keys = &["class", "viewBox", "role", "aria-label"];
            element("svg", keys, &values, Some(panel.picture.body))
        };
        let boxes = boxes.into_iter().map(svg).collect();
        let html = element("div", &["class"], &["scenes".into()], Some(boxes));
        Still {
            caption,
            numbers,
            is_slow,
            running,
            handles,
            ..Still::of_drawing(html, view)
        }
    }
}

/// The drawing functions of a stage.
pub struct Painter<W: World> {
    complete: fn(&Scene<W>) -> Html,
    panels: &'static [Panel<W>],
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
    pub fn paint(&self, view: &View, frame: Frame<W>) -> Still {
        let mut frame = Frame {
            targets: &view.targets,
            ..frame
        };
        let chosen = view.chosen(&self.panel_names());
        frame.is_compact = view.is_compact || chosen.len() > 1;
        if chosen.is_empty() {
            return Still::of_drawing((self.complete)(&frame), view);
        }
        let mut boxes = Vec::new();
        for index in chosen {
            let panel = &self.panels[index];
            boxes.push(PanelBox {
                name: panel.name(),
                title: panel.title(frame.lang),
                class: frame.pick("wide-box", "compact-box"),
                size: frame.size(),
                picture: draw_panel(panel, &frame),
            });
        }
        Still::of_panels(boxes, view)
    }

    pub(crate) fn panel_names(&self) -> Vec<&'static str> {
        let mut names = Vec::new();
        for panel in self.panels {
            names.push(panel.name());
        }
        names
    }
}

/// Renders a picture in a panel's box, although it shows more than its frame has.
pub fn paint_as<W: World>(
    panel: &Panel<W>,
    is_compact: bool,
    mut frame: Frame<W>,
    draw: &dyn Fn(&Frame<W>) -> crate::Picture,
) -> Still {
    frame.is_compact = is_compact;
    let only = PanelBox {
        name: panel.name(),
        title: panel.title(frame.lang),
        class: frame.pick("wide-box", "compact-box"),
        size: frame.size(),
        picture: draw(&frame),
    };
    Still::of_panels(vec![only], &View::default())
}

/// The key or id by which `mark=` can name an element.
fn id_of(tag: &VTag) -> Option<&str> {
    let mut attributes = tag.attributes.iter();
    let id = attributes.find(|(name, _)| ["data-key", "data-point"].contains(name));
    id.map(|(_, id)| id)
}

/// Returns whether it has marked an object, which makes the other objects of its picture recede.
fn mark(html: &mut Html, marks: &[String]) -> bool {
    match html {
        Html::VTag(tag) => {
            let tag = Rc::make_mut(tag);
            if id_of(tag).is_some_and(|id| marks.iter().any(|mark| mark == id)) {
                tag.add_attribute("data-marked", "");
                return tag.attributes.iter().any(|(name, _)| name == "data-key");
            }
            let has_marks = tag.children_mut().is_some_and(|it| mark(it, marks));
            if has_marks && tag.tag() == "svg" {
                tag.add_attribute("data-has-marks", "");
            }
            has_marks
        }
        Html::VList(list) => {
            let mut has_marks = false;
            for child in Rc::make_mut(list).iter_mut() {
                has_marks |= mark(child, marks);
            }
            has_marks
        }
        _ => false,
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
