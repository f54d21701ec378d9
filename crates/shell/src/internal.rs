//! What `web` and `subject-site` need beyond the public modules. It may change in any release.

pub use notebook::internal::is_exercise;

pub use crate::app::{LessonApp, LessonProps, lesson_app};
pub use crate::components::go::coloured_go;
pub use crate::components::notice::confirm;
pub use crate::components::prerequisites::prerequisites;
pub use crate::lesson_page::article::exercise::editor::{
    CodeEditor, LineMark, LineRequest, MarkKind, Marks,
};
pub use crate::lesson_page::article::exercise::pane::{PaneProps, SavedCalls};
pub use crate::lesson_page::article::exercise::{
    ExerciseTools, StartJudge, link_exercise, set_exercise_tools,
};
pub use crate::lesson_page::article::judges::{
    JudgeReport, ProgramPicture, Purpose, RunningJudge, set_judge,
};
pub use crate::lesson_page::article::notes::link_notes;
pub use crate::lesson_page::article::prose::{
    blocks as prose_blocks, inline as prose_inline, view as prose_view,
};
pub use crate::lesson_page::article::static_html::StaticHtml;
pub use crate::lesson_page::interaction::link_interaction;
pub use crate::lesson_page::playground::pass_moves;
pub use crate::lesson_page::review::link_review;
pub use crate::lesson_page::root::lesson_page;
pub use crate::lesson_page::session::SharedSession;
pub use crate::lesson_page::stage::description::table;
pub use crate::lesson_page::timeline::link_timeline;
pub use crate::page::{
    Assets, CURRICULUM_PATH, Crumb, PLAY_PATH, PLAY_TITLE, Page, Route, Starter, chapter_anchor,
    example_path, goal_path, laboratories_title, language_folder, lesson_path, path_of,
    playground_path, reference_path, site_name, to_root,
};
pub use crate::site::core_lessons::{
    ALGORITHM_NAMES, ALGORITHM_PATHS, CORE_LESSONS, CORE_TRACK, HOUR_TRACK, SYSTEM_LESSON,
    introduced_by, taught_by,
};
pub use crate::site::header::page_header;
pub use crate::site::journal::notes::has_notes;
pub use crate::site::notebook::section::NotebookSection;
pub use crate::site::offline::UpdateOffer;
pub use crate::site::retention::{ExpiryWarning, ExpiryWarningProps, Retention, use_retention};
pub use crate::site::search::dialog::Search;
pub use crate::site::succession::Succession;
pub use crate::site::work::achievements::Achievements;
pub use crate::workshop::{Draft, RunScript, Variation, Workshop, WorkshopInput, no_workshop};

#[cfg(all(target_arch = "wasm32", feature = "csr"))]
pub use crate::app::browser::{Start, data_block, hydrate, report_panics, start_lesson};

#[cfg(not(target_arch = "wasm32"))]
pub use crate::site::search::lessons::{lesson_entries, term_names};

#[cfg(feature = "ssr")]
pub use crate::lesson_page::playground::data::{blank_lesson, playground_title, starters, titled};

#[cfg(all(feature = "ssr", not(target_arch = "wasm32")))]
pub use crate::lesson_page::headless::HeadlessPage;
#[cfg(all(feature = "ssr", not(target_arch = "wasm32")))]
pub use crate::lesson_page::survey::{Survey, SurveyedAnswer, SurveyedFigure};

#[cfg(all(feature = "ssr", not(target_arch = "wasm32")))]
pub use crate::prerender::{
    Document, Manifest, StageRenderer, Template, crawler_files, escape, has_thumbnail, markdown,
    not_found, offline, read_book, read_text, render_on_demand, rendered, search_path, static_html,
    without_descriptions,
};

/// The length of the film on a card of the home page, in milliseconds. Motion that starts by itself
/// and cannot be paused must end within 5 seconds (WCAG 2.2.2).
pub const CARD_FILM_MS: u32 = 4_800;

/// Spells out the characters with which a user's text could reverse the sentence that quotes it.
#[must_use]
pub fn without_direction_controls(text: &str) -> String {
    crate::strings::without_direction_controls(text)
}

/// Removes what mail and chat programs add to an address.
pub mod address {
    pub use crate::address::{as_sent, without_tracking};
}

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

/// Moves the objects of a picture from one frame to the next.
pub mod travel {
    pub use crate::travel::{allows_motion, animation_frame, is_in_view, overlay, pose};
}
