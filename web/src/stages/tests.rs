//! Properties of every stage, tested on runs of its world's samples.

use labs::samples::{played, seeds};
use labs::timers::TimerWorld;
use labs::worlds::NAMES;
use lesson::{Lang, Player};

use super::*;

/// Runs `visitor` on every stage.
fn for_each_stage<V: Visitor<Out = ()> + Copy>(visitor: V) {
    for world in NAMES {
        with_stage(world, visitor).expect("every world has a stage");
    }
}

#[test]
fn every_selectable_element_has_an_explanation_and_a_unique_id() {
    #[derive(Clone, Copy)]
    struct IsExplained;
    impl Visitor for IsExplained {
        type Out = ();
        fn run<R: Stage>(self) {
            for seed in seeds(4) {
                let player: Player<R::World> = played(seed, 30);
                for (position, lang) in [(0, Lang::En), (15, Lang::Zh), (30, Lang::En)] {
                    let at = format!("{}, seed {seed}, position {position}", R::World::NAME);
                    let world = player.branch().world_at(position);
                    let points = R::points(&world, lang);
                    let mut ids: Vec<&str> = points.iter().map(|point| &*point.id).collect();
                    ids.sort_unstable();
                    ids.dedup();
                    assert_eq!(ids.len(), points.len(), "{at}: {points:?}");
                    for id in ids {
                        let why = R::why(player.branch(), position, id, lang)
                            .unwrap_or_else(|| panic!("{at}: nothing is known of `{id}`"));
                        let last = why.chain.last().map(|reason| reason.position);
                        assert!(last.is_some_and(|last| last <= position), "{at}: {why:?}");
                        let is_in_order = why.chain.is_sorted_by_key(|reason| reason.position);
                        assert!(is_in_order, "{at}: {why:?}");
                    }
                }
            }
        }
    }
    for_each_stage(IsExplained);
}

#[test]
fn every_command_has_a_short_summary_in_both_languages() {
    #[derive(Clone, Copy)]
    struct HasSummary;
    impl Visitor for HasSummary {
        type Out = ();
        fn run<R: Stage>(self) {
            for seed in seeds(10) {
                let player: Player<R::World> = played(seed, 60);
                let log = player.branch().log().iter();
                for entry in log.filter(|entry| entry.outcome.is_ok()) {
                    let told = Lang::ALL.map(|lang| R::moment(entry, lang));
                    let at = format!("{}: `{}`: {told:?}", R::World::NAME, entry.command);
                    for line in told {
                        assert!(!line.is_empty() && !line.contains('\n'), "{at}");
                        assert!(line.chars().count() <= 130, "{at}");
                    }
                }
            }
        }
    }
    for_each_stage(HasSummary);
}

#[test]
fn a_chain_has_a_link_for_each_change_and_says_where_it_had_to_stop() {
    let mut player: Player<TimerWorld> = Player::new(1);
    for line in ["add 1 50", "counts", "add 2 50", "cancel 1"] {
        player.act(line.parse().expect("a line"));
    }
    let told = |most, lang| {
        let look = |world: &TimerWorld| world.binary().pending();
        let say = |was: &_, is: &_, _: &_| vec![(format!("{was} to {is}"), String::new())];
        let chain = history_of((player.branch(), 4), most, lang, look, say);
        let links = chain.into_iter();
        let links = links.map(|it| format!("{}: {}, {}", it.position, it.how, it.what));
        links.collect::<Vec<_>>().join("; ")
    };
    assert_eq!(
        told(9, Lang::En),
        "1: add 1 50, 0 to 1; 3: add 2 50, 1 to 2; 4: cancel 1, 2 to 1"
    );
    assert_eq!(
        told(2, Lang::Zh),
        "1: add 1 50, 0 to 1; 3: add 2 50, 后面的命令太费时，没有逐条查看"
    );
}
