//! Checks that the panels and elements that a lesson's attributes name are on its stage.

use lesson::internal::{AnyPlayer, AnyReplay, WorldType, world_type};
use lesson::{Diagnostic, Focus, Lang, Lesson, Staging, World};
use yew::Callback;

use crate::view::collect_ids;
use crate::{Frame, Painter, Scene, Still, View};

/// The most ids that an error lists.
const LISTED_MAX: usize = 40;

impl<W: World> Painter<W> {
    /// Reports each unknown panel of a `show=`, and each id of a `mark=` that is not in the picture at the end of its cell.
    #[must_use]
    pub fn check(&self, lesson: &Lesson, staging: &Staging) -> Vec<Diagnostic> {
        let paint = |player: &AnyPlayer, view: &View| {
            let log = &player.branch().log().typed::<W>()[..player.position()];
            let scene = Scene {
                world: player.world().typed(),
                last: log.last().map_or(&[], |entry| entry.events()),
                lang: Lang::En,
                pointed: None,
                on_point: Callback::noop(),
                on_act: None,
                id: "a",
            };
            self.paint(view, Frame::at_rest(scene, log))
        };
        let checker = Checker {
            world_type: world_type::<W>(),
            panels: self.panel_names(),
            paint: &paint,
        };
        checker.check(lesson, staging)
    }
}

/// A [`Painter`] of any world.
struct Checker<'a> {
    world_type: &'static dyn WorldType,
    panels: Vec<&'static str>,
    paint: &'a dyn Fn(&AnyPlayer, &View) -> Still,
}

impl Checker<'_> {
    fn check(&self, lesson: &Lesson, staging: &Staging) -> Vec<Diagnostic> {
        let play = || self.world_type.rehearsal(lesson).map(AnyReplay::finish);
        let mut errors = Vec::new();
        let mut player = None;
        let mut inherited: &[String] = &[];
        for focus in staging.blocks() {
            let mut problems = Vec::new();
            if focus.panels != inherited {
                problems = self.unknown_panels(focus);
            }
            inherited = &focus.panels;
            // The lesson's own check reports cells that do not parse.
            if problems.is_empty()
                && !focus.marks.is_empty()
                && let Ok(player) = player.get_or_insert_with(play)
            {
                problems = self.unknown_marks(focus, player);
            }
            errors.extend(problems.into_iter().map(|problem| Diagnostic {
                file: lesson.file.clone(),
                line: focus.line,
                message: problem.into(),
            }));
        }
        errors
    }

    fn unknown_panels(&self, focus: &Focus) -> Vec<String> {
        let mut known = self.panels.clone();
        known.push("all");
        let unknown = focus.panels.iter().filter(|it| !known.contains(&&***it));
        let (world, names) = (self.world_type.name(), known.join(", "));
        unknown
            .map(|name| format!("the world `{world}` has no panel `{name}`; it has: {names}"))
            .collect()
    }

    fn unknown_marks(&self, focus: &Focus, player: &mut AnyPlayer) -> Vec<String> {
        let Some(step) = player.branch().step_named(&focus.block) else {
            return Vec::new();
        };
        player.seek(player.branch().step_range(step).end);
        let mut ids = Vec::new();
        collect_ids(&(self.paint)(player, &View::of(focus)).html, &mut ids);
        let listed = match ids.len() {
            0 => "nothing to mark".to_owned(),
            1..=LISTED_MAX => ids.join(", "),
            _ => ids[..LISTED_MAX].join(", ") + " and more",
        };
        let unknown = focus.marks.iter().filter(|mark| !ids.contains(mark));
        unknown
            .map(|id| format!("after this cell the picture has no `{id}`; it has: {listed}"))
            .collect()
    }
}
