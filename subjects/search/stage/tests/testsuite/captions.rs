//! A caption is true in every state that shows it, also in those that no lesson reaches.

use lesson::{Lang, Player};
use search_stage::SearchStage;
use search_world::search::SearchWorld;
use stage_kit::{Frame, Painter, Scene, View};
use test_kit::script;
use yew::Callback;

/// A panel's caption at the end of a run.
fn caption(panel: &str, player: &Player<SearchWorld>) -> String {
    let scene = Scene {
        world: player.world(),
        last: player.events(),
        lang: Lang::En,
        pointed: None,
        on_point: Callback::noop(),
        on_act: None,
        id: "a",
    };
    let mut view = View::default();
    view.panels.push(panel.to_owned());
    let frame = Frame::at_rest(scene, player.branch().log());
    Painter::of::<SearchStage>().paint(&view, frame).caption
}

#[track_caller]
fn assert_says(panel: &str, lines: &str, words: &str) {
    let player = script::player(1, lines);
    script::assert_accepted(player.branch().log());
    let caption = caption(panel, &player);
    assert!(caption.contains(words), "after `{lines}`: {caption}");
}

#[test]
fn no_algorithm_wins_a_tie() {
    assert_says("race", "list a 1\nlist b 1\nintersect all a b", "tie");
}

#[test]
fn one_id_is_singular() {
    assert_says("race", "list a 1", "holds 1 sorted ID.");
}

#[test]
fn a_search_without_hits_does_not_count_phrases_among_them() {
    assert_says(
        "phrase",
        "load cafes\nfind phrase zebra crossing",
        "finds no document",
    );
}
