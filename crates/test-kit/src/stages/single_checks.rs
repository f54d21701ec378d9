//! Each check of a stage by itself. `stage_tests!` runs them together, which is several times quicker.

use std::path::Path;

use stage_kit::Stage;
use world_kit::Declared;

use super::chinese::{IsRealOutput, KeptEnglish};
use super::run::{StageUnderTest, sampled};
use super::{lessons, random_runs};
use crate::report::{Check, Report};

fn check_lessons<R: Stage>(check: Check, golden: &Path, kept: Option<KeptEnglish>) {
    let stage = StageUnderTest::of::<R>();
    lessons::check(&stage, golden, kept, Report::only(check));
}

fn check_pictures<R: Stage<World: Declared>>(check: Check) {
    let stage = StageUnderTest::of::<R>();
    random_runs::check_pictures(&stage, sampled::<R>, Report::only(check));
}

pub fn assert_golden_descriptions<R: Stage>(golden: &Path) {
    check_lessons::<R>(lessons::DESCRIPTIONS, golden, None);
}

pub fn assert_golden_pictures<R: Stage>(golden: &Path) {
    check_lessons::<R>(lessons::PICTURES, golden, None);
}

pub fn assert_golden_films<R: Stage>(golden: &Path) {
    check_lessons::<R>(lessons::FILMS, golden, None);
}

pub fn every_picture_obeys_the_security_policy_and_has_a_name<R: Stage>() {
    check_lessons::<R>(lessons::DRAWING, Path::new(""), None);
}

pub fn what_a_prediction_points_at_is_on_the_stage<R: Stage>() {
    check_lessons::<R>(lessons::PREDICTIONS, Path::new(""), None);
}

pub fn what_its_lessons_show_and_mark_is_on_the_stage<R: Stage>() {
    check_lessons::<R>(lessons::STAGING, Path::new(""), None);
}

pub fn assert_lessons_are_translated<R: Stage>(words: &[&str], is_real: IsRealOutput) {
    let kept = KeptEnglish { words, is_real };
    check_lessons::<R>(lessons::TRANSLATION, Path::new(""), Some(kept));
}

pub fn every_selectable_element_has_an_explanation_and_a_unique_id<R: Stage<World: Declared>>() {
    check_pictures::<R>(random_runs::EXPLANATIONS);
}

pub fn every_panel_draws_every_frame_of_random_runs<R: Stage<World: Declared>>() {
    check_pictures::<R>(random_runs::PANELS);
}

pub fn every_command_has_a_short_summary_in_both_languages<R: Stage<World: Declared>>() {
    random_runs::check_sentences(sampled::<R>, None, Report::only(random_runs::SUMMARIES));
}

pub fn assert_samples_are_translated<R: Stage<World: Declared>>(
    words: &[&str],
    is_real: IsRealOutput,
) {
    let kept = KeptEnglish { words, is_real };
    let report = Report::only(random_runs::TRANSLATION);
    random_runs::check_sentences(sampled::<R>, Some(kept), report);
}
