//! The properties of every stage, tested on its world's lessons and on random runs of its samples.

use lesson::{Lang, Player, World};
use stage_kit::Stage;
use world_kit::Declared;

use crate::{played, seeds};

mod chinese;
pub use chinese::{assert_lessons_are_translated, assert_samples_are_translated};

mod films;
pub use films::{
    assert_golden_films, every_panel_draws_every_frame_of_random_runs,
    what_its_lessons_show_and_mark_is_on_the_stage,
};

mod pictures;
pub use pictures::{
    assert_golden_descriptions, assert_golden_pictures,
    every_picture_obeys_the_security_policy_and_has_a_name,
    what_a_prediction_points_at_is_on_the_stage,
};

/// Defines the tests of a stage, in `src/tests/<world>.rs`.
///
/// After the stage come the English words that the world's Chinese sentences may keep. If the world prints a real
/// system's output, which is never translated, add a function that recognises it from the command and the line.
#[macro_export]
macro_rules! stage_tests {
    ($stage:ty) => {
        $crate::tests_of!($stage, stages:
            every_selectable_element_has_an_explanation_and_a_unique_id
            every_command_has_a_short_summary_in_both_languages
            every_picture_obeys_the_security_policy_and_has_a_name
            what_a_prediction_points_at_is_on_the_stage
            what_its_lessons_show_and_mark_is_on_the_stage
            every_panel_draws_every_frame_of_random_runs
        );

        const GOLDEN: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/golden");

        #[test]
        fn every_position_of_every_lesson_is_described_as_recorded() {
            $crate::stages::assert_golden_descriptions::<$stage>(GOLDEN.as_ref());
        }

        #[test]
        fn every_step_of_every_lesson_is_drawn_as_recorded() {
            $crate::stages::assert_golden_pictures::<$stage>(GOLDEN.as_ref());
        }

        #[test]
        fn every_cell_with_a_panel_is_filmed_as_recorded() {
            $crate::stages::assert_golden_films::<$stage>(GOLDEN.as_ref());
        }
    };
    ($stage:ty, $words:expr) => {
        $crate::stage_tests!($stage, $words, |_, _| false);
    };
    ($stage:ty, $words:expr, $is_real:expr) => {
        $crate::stage_tests!($stage);

        #[test]
        fn what_its_lessons_print_is_translated() {
            $crate::stages::assert_lessons_are_translated::<$stage>($words, $is_real);
        }

        #[test]
        fn what_its_samples_print_is_translated() {
            $crate::stages::assert_samples_are_translated::<$stage>($words, $is_real);
        }
    };
}

pub fn every_selectable_element_has_an_explanation_and_a_unique_id<R: Stage<World: Declared>>() {
    for seed in seeds(4) {
        let player: Player<R::World> = played(seed, 30);
        for (position, lang) in [(0, Lang::En), (15, Lang::Zh), (30, Lang::En)] {
            let at = format!("{}, seed {seed}, position {position}", R::World::NAME);
            let world = player.branch().world_at(position);
            let points = R::selectables(&world, lang);
            let mut ids: Vec<&str> = points.iter().map(|point| &*point.id).collect();
            ids.sort_unstable();
            ids.dedup();
            assert_eq!(ids.len(), points.len(), "{at}: {points:?}");
            for id in ids {
                let why = R::explain(player.branch(), position, id, lang)
                    .unwrap_or_else(|| panic!("{at}: nothing is known of `{id}`"));
                let last = why.chain.last().map(|reason| reason.position);
                assert!(last.is_some_and(|last| last <= position), "{at}: {why:?}");
                let is_in_order = why.chain.is_sorted_by_key(|reason| reason.position);
                assert!(is_in_order, "{at}: {why:?}");
            }
        }
    }
}

pub fn every_command_has_a_short_summary_in_both_languages<R: Stage<World: Declared>>() {
    for seed in seeds(10) {
        let player: Player<R::World> = played(seed, 60);
        let log = player.branch().log().iter();
        for entry in log.filter(|entry| entry.outcome.is_ok()) {
            let told = Lang::ALL.map(|lang| R::summary(entry, lang));
            let at = format!("{}: `{}`: {told:?}", R::World::NAME, entry.command);
            for line in told {
                assert!(!line.is_empty() && !line.contains('\n'), "{at}");
                assert!(line.chars().count() <= 130, "{at}");
            }
        }
    }
}
