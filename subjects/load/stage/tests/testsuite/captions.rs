//! A caption is true in every state that shows it, also in those that no lesson reaches.

use lesson::{Lang, Player};
use load_stage::LoadStage;
use load_world::load::LoadWorld;
use stage_kit::{Frame, Painter, Scene, View};
use test_kit::script;
use yew::Callback;

/// A panel's caption at the end of a run.
fn caption(panel: &str, player: &Player<LoadWorld>) -> String {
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
    Painter::of::<LoadStage>().paint(&view, frame).caption
}

#[track_caller]
fn assert_says(panel: &str, lines: &str, words: &str) {
    let player = script::player(1, lines);
    script::assert_accepted(player.branch().log());
    let caption = caption(panel, &player);
    assert!(caption.contains(words), "after `{lines}`: {caption}");
}

const OPENING: &str = "start 2 20ms\nload 30%\nrun 500ms";

#[test]
fn the_traffic_names_what_has_happened_to_the_servers() {
    for (lines, words) in [
        (
            "change server 1 down\nchange server 2 down",
            "Every server is down",
        ),
        ("change server 1 down", "the balancers do not eject it"),
        ("pause 1 1s\nrun 50ms", "Server 1 is paused"),
        ("reset", "No requests yet"),
    ] {
        assert_says("traffic", &format!("{OPENING}\n{lines}"), words);
    }
}

#[test]
fn a_server_is_overloaded_only_while_it_gets_more_than_it_can_serve() {
    let slowed = format!("{OPENING}\nchange server 1 5%\nrun 3s");
    assert_says("traffic", &slowed, "Slow server 1 is overloaded");
    assert_says(
        "traffic",
        &format!("{slowed}\nchange server 1 90%"),
        "Server 1 has a backlog",
    );
}

#[test]
fn a_server_that_is_down_is_not_stalled() {
    assert_says(
        "queues",
        &format!("{OPENING}\nchange server 1 down"),
        "Server 1 is down",
    );
}

#[test]
fn latencies_belong_to_one_load_only_if_it_has_not_changed() {
    let changed = format!("{OPENING}\nchange load 90%\nrun 50ms");
    assert_says("queues", &changed, "Over all loads so far");
    assert_says(
        "queues",
        &format!("{changed}\nreset\nrun 500ms"),
        "At 90% utilisation",
    );
}

#[test]
fn one_client_is_singular() {
    assert_says("shares", "clients 1\nnext 100", "With 1 client,");
}
