//! Posters of real stages.

use lesson::{Player, parse_script};
use shell::internal::has_thumbnail;

use super::*;
use crate::site::reference::gather as reference;

#[test]
fn a_thumbnail_has_shapes_and_none_of_the_lessons_text() {
    let source = "---\nid: a\nworld: etcd\nseed: 1\nminutes: 1\nneeds: []\nsources: []\nsummary: A.\n---\n# A\n\nOne.\n\n\
        ```etcd #c show=history\nput secret '<b>'\n```\n";
    let lesson = Lesson::parse(source, "a/en.md").unwrap();
    let staging = Staging::parse(source);
    assert!(has_thumbnail(&lesson, &staging));
    assert!(!has_thumbnail(&lesson, &Staging::default()));
    let svg = (renderer("etcd").unwrap().thumbnail)(&lesson, &staging);
    assert!(svg.contains("<rect") && !svg.contains("secret"), "{svg}");
}

struct HasPanel;

impl Visitor for HasPanel {
    type Out = bool;

    fn run<R: Stage>(self) -> bool {
        let mut player = Player::<R::World>::new(reference::blank(R::World::NAME, Lang::En).seed);
        let script = &R::World::reference().starters[0].1;
        player.run("", parse_script::<R::World>(script).unwrap());
        R::PANELS.is_empty() || R::playground_panel(player.world(), player.branch().log()).is_some()
    }
}

#[test]
fn running_the_first_example_shows_the_panel_of_its_poster() {
    let mut worlds = labs::worlds::NAMES.to_vec();
    worlds.retain(|world| with_stage(world, HasPanel) != Some(true));
    assert_eq!(worlds, [""; 0], "they show the complete drawing");
}
