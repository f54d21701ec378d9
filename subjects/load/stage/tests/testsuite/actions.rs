//! What the menu of an element offers, and what comes of it.

use lesson::{Lang, Player};
use load_stage::{LoadStage, OverloadStage};
use load_world::load::{Event, LoadWorld};
use stage_kit::Stage;
use test_kit::stages::internal::after_first_action;

#[test]
fn a_paused_server_builds_a_queue_unless_the_balancer_looks() {
    let player = after_first_action::<LoadStage>("b least-conn", "a3");
    let world = player.world();
    assert!(world.is_stopped(2));
    assert!(world.queues(0)[2] > 100 && world.queues(1)[2] < 100);
}

#[test]
fn removing_a_server_remaps_more_clients_under_modulo_than_on_a_ring() {
    let player = after_first_action::<LoadStage>("a hash\nb consistent-hash", "b8");
    let events = player.branch().log().last().expect("it ran").events();
    assert!(matches!(events, [Event::Moved(8, [Some(874), Some(125)])]));
}

#[test]
fn a_server_that_refuses_is_ejected() {
    let player = after_first_action::<OverloadStage>("b eject 5 10s", "b3");
    assert_eq!(player.world().ejected(1), [2]);
    assert!(player.world().ejected(0).is_empty());
}

#[test]
fn a_server_is_explained_to_the_end_of_a_long_run() {
    let mut player: Player<LoadWorld> = Player::new(2);
    // Little load keeps it cheap: a run's cost counts only its time.
    for line in ["load 1%", "run 600s", "run 600s", "pause 3 60s", "run 30s"] {
        player.act(line.parse().expect("a command"));
    }
    let queue = player.world().queues(0)[2];
    let explanation = LoadStage::explain(player.branch(), 5, "a3", Lang::En).expect("a server");
    let last = explanation.chain.last().expect("its queue has changed");
    assert_eq!(last.position, 5);
    assert_eq!(last.what, format!("{queue} requests"));
}
