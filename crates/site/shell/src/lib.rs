//! The part of the site that knows no subject: the lesson page, playgrounds, the header and the core of the pre-renderer.
//!
//! ```text
//!   lesson, kits -> shell --+-> subject-site   one subject's lessons and playgrounds
//!                           +-> web            all subjects, the laboratories and the home page
//! ```
//!
//! It receives its stages as arguments, so it compiles before any engine does, and `cargo xtask serve` can show a lesson
//! early.
//!
//! # A field never loses text
//!
//! | Your field or control | What to do |
//! | --- | --- |
//! | is saved | Mark it `data-saved`. Otherwise `web/js/page/unsaved.js` asks before the learner leaves the page. |
//! | holds unsaved input outside a text area | Mark it `data-unsaved`. |
//! | replaces typed text | Keep the text, in a lesson as an earlier version, or ask first with `shell::confirm`. |
//! | takes pastes of over 200 KB | Set `data-paste-max`. Otherwise `web/js/page/paste-limit.js` refuses them. |
//! | takes a deadlock report | Put it inside `data-takes-reports`, and do not save the report, which quotes production data. Other fields refuse one. |

pub mod address;
pub mod components;
pub mod frame;
pub mod lesson_page;
pub mod optional;
pub mod page_data;
pub mod site;
pub mod storage;
pub mod strings;
pub mod travel;

mod app;
mod page;
#[cfg(all(feature = "ssr", not(target_arch = "wasm32")))]
mod prerender;
mod workshop;

pub use page_model::{ById, is_exercise};

pub use strings::without_direction_controls;

pub use app::{LessonApp, LessonProps, lesson_app};
pub use components::go::coloured_go;
pub use components::notice::confirm;
pub use components::prerequisites::prerequisites;
pub use lesson_page::article::exercise::editor::{
    CodeEditor, LineMark, LineRequest, MarkKind, Marks,
};
pub use lesson_page::article::exercise::pane::{PaneProps, SavedCalls};
pub use lesson_page::article::exercise::{
    ExerciseTools, StartJudge, link_exercise, set_exercise_tools,
};
pub use lesson_page::article::judges::{
    JudgeReport, ProgramPicture, Purpose, RunningJudge, set_judge,
};
pub use lesson_page::article::notes::link_notes;
pub use lesson_page::article::prose::{
    blocks as prose_blocks, inline as prose_inline, view as prose_view,
};
pub use lesson_page::article::static_html::StaticHtml;
pub use lesson_page::experiment::address::playground_experiment;
pub use lesson_page::experiment::metrics::metrics_path;
pub use lesson_page::interaction::link_interaction;
pub use lesson_page::playground::{has_playground_work, pass_moves};
pub use lesson_page::review::link_review;
pub use lesson_page::root::lesson_page;
pub use lesson_page::session::SharedSession;
pub use lesson_page::stage::description::table;
pub use lesson_page::timeline::link_timeline;
pub use page::{
    Assets, CURRICULUM_PATH, Crumb, PLAY_PATH, PLAY_TITLE, Page, Route, Starter, chapter_anchor,
    example_path, goal_path, laboratories_title, language_folder, lesson_path, path_of,
    playground_path, reference_path, site_name, to_root,
};
pub use site::all_work::section::WorkSection;
pub use site::core_lessons::{
    ALGORITHM_NAMES, ALGORITHM_PATHS, CORE_LESSONS, CORE_TRACK, HOUR_TRACK, SYSTEM_LESSON,
    introduced_by, taught_by,
};
pub use site::header::page_header;
pub use site::journal::notes::has_notes;
pub use site::notebooks;
pub use site::offline::UpdateOffer;
pub use site::retention::{ExpiryWarning, ExpiryWarningProps, Retention, use_retention};
pub use site::search::dialog::Search;
pub use site::search::filter::use_found_paths;
pub use site::succession::Succession;
pub use site::work::Browser;
pub use site::work::achievements::Achievements;
pub use workshop::{Draft, RunScript, Variation, Workshop, WorkshopInput, no_workshop};

#[cfg(all(target_arch = "wasm32", feature = "csr"))]
pub use app::browser::{
    data_block, hydrate, report_panics, start_lesson, start_worker, worker_world,
};

#[cfg(not(target_arch = "wasm32"))]
pub use site::search::lessons::{lesson_entries, term_names};

#[cfg(feature = "ssr")]
pub use lesson_page::experiment::metrics::metrics_file;
#[cfg(feature = "ssr")]
pub use lesson_page::playground::data::{blank_lesson, playground_title, starters, titled};

#[cfg(all(feature = "ssr", not(target_arch = "wasm32")))]
pub use lesson_page::headless::HeadlessPage;
#[cfg(all(feature = "ssr", not(target_arch = "wasm32")))]
pub use lesson_page::survey::{Survey, SurveyedAnswer, SurveyedFigure};

#[cfg(all(feature = "ssr", not(target_arch = "wasm32")))]
pub use prerender::{
    Document, Manifest, StageRenderer, Template, crawler_files, escape, has_thumbnail, markdown,
    not_found, offline, read_book, read_text, render_on_demand, rendered, search_path, static_html,
    without_descriptions,
};

/// The length of the film on a card of the home page, in milliseconds. Motion that starts by itself
/// and cannot be paused must end within 5 seconds (WCAG 2.2.2).
pub const CARD_FILM_MS: u32 = 4_800;

/// The schedule of reviews, and the log of answers that it is derived from.
pub mod review {
    pub use crate::site::journal::{answers, now, record};
    pub use crate::site::review::{
        Due, Item, Outcome, REVIEW_PATH, SITTING_LENGTH, Schedule, Sitting, is_about_its_picture,
    };
}

/// The kinds of practice cases, and their addresses.
pub mod practice {
    pub use crate::site::practice::{
        ABOUT, ID, KINDS, Kind, LEVELS, PATH, TITLE, one_of_each, pages_after, placeholder,
    };
}

/// The player's controls and the frame of its menu, for pictures that are no world's.
pub mod player {
    pub use crate::lesson_page::player::controls::{
        Playback, Row, Scrubber, icon_button, more_button,
    };
    pub use crate::lesson_page::player::popup::{Popup, PopupProps};
}
