//! Grades a class: replays the answers in exported work against the course's own challenges.
//!
//! ```text
//!   folder ──> files ──> exports ────> answers ──> marks ──> table, CSV
//!              files.rs                judge.rs              report.rs
//! ```
//!
//! Only the text of an answer is taken from a student's file. The seed, the setup cells and the conditions are the course's,
//! and a "solved" flag earns nothing. What replaying cannot tell is who wrote an answer: a lesson's page contains its
//! sample solutions.
//!
//! Saved work keeps the last answer that solved each challenge (`SavedAttempt::accepted`) beside the current draft, and
//! starting over keeps it. The grader replays the one, then the other. It shares `Challenge::attempt` and its cost limit with
//! the page. An export names its course, and one from another course is not graded. `cargo test -p course grade::` compares
//! the grader with the page on a sample of lessons, and `cargo xtask test fuzz` on all.

use std::io;
use std::path::Path;
use std::process::Command;
use std::sync::Arc;
use std::time::Duration;

use lesson::{Block, Book, Challenge, Lesson, SavedWork, mark_of, playground_id};

use crate::parallel;

mod files;
pub use files::MAX_FILE_BYTES;
use files::Submission;

mod guard;
pub use guard::THREAD_NAME;
use guard::{Failure, guarded};

mod judge;
use judge::Judgement;

mod moves;
use moves::Moves;

mod pool;
use pool::Pool;
pub use pool::serve_judge;

mod questions;
use questions::FirstAnswer;

mod report;
pub use report::{Column, Gradebook, Mark, Report, Row, is_report, printable};

/// The default time limit for one answer. The cost limit of an attempt keeps an answer far below it, so this is only a
/// safety net.
pub const TIME_LIMIT: Duration = Duration::from_secs(60);

/// Grades every file in and below `folder`, in the order of their paths. `skip` is the file that the result will be written to.
///
/// A file that cannot be graded gets a row that says why. Answers are judged in threads of this process, so one that
/// overflows its stack or exhausts memory ends the process; [`grade_isolated`] survives that. Work that exceeds `time_limit` is
/// abandoned, but its thread runs on until it finishes or the process ends.
///
/// # Errors
/// `folder` itself cannot be read.
pub fn grade(
    book: &Book,
    folder: &Path,
    skip: Option<&Path>,
    time_limit: Duration,
) -> io::Result<Report> {
    let gradebook = Grader::new(book, time_limit, None).grade(folder, skip)?;
    Ok(gradebook.report)
}

/// Like [`grade`], but judges the answers in child processes, so that whatever an answer does costs only its own mark.
/// `judge` gives the command for a child, which must call [`serve_judge`].
///
/// # Errors
/// `folder` itself cannot be read.
pub fn grade_isolated(
    book: &Book,
    folder: &Path,
    skip: Option<&Path>,
    time_limit: Duration,
    judge: &(dyn Fn() -> Command + Sync),
) -> io::Result<Gradebook> {
    Grader::new(book, time_limit, Some(Pool::new(judge))).grade(folder, skip)
}

/// What a file says beyond its marks.
#[derive(Default)]
struct Student {
    /// The name that they gave; empty if none.
    name: String,
    first_answers: Vec<FirstAnswer>,
}

struct Grader<'a> {
    /// The course's id; empty for Lockstep's own lessons.
    course: &'a str,
    lessons: Vec<Arc<Lesson>>,
    moves: Moves,
    time_limit: Duration,
    /// The processes that judge; `None` to judge in threads.
    pool: Option<Pool<'a>>,
}

impl<'a> Grader<'a> {
    fn new(book: &'a Book, time_limit: Duration, pool: Option<Pool<'a>>) -> Self {
        let lessons = book.lessons.iter().chain(&book.retired);
        Grader {
            course: book.summary.course.as_ref().map_or("", |it| &it.id),
            lessons: lessons.map(|[it, _]| Arc::new(it.clone())).collect(),
            moves: Moves::of(book),
            time_limit,
            pool,
        }
    }

    fn grade(&self, folder: &Path, skip: Option<&Path>) -> io::Result<Gradebook> {
        let submissions = files::find(folder, skip)?;
        let rows = parallel::map(&submissions, |submission| self.row(submission));
        let (rows, students): (Vec<Row>, Vec<Student>) = rows.into_iter().unzip();
        let mut report = Report {
            columns: self.columns(),
            rows,
        };
        // A superseded lesson is no longer part of the course, unless a student has handed in work on it.
        let superseded = self.lessons.iter().filter(|it| !it.became.is_empty());
        superseded.for_each(|lesson| report.drop_if_unanswered(&lesson.id));
        Ok(Gradebook {
            report,
            students: students
                .iter()
                .map(|student| student.name.clone())
                .collect(),
            first_answers: students
                .into_iter()
                .flat_map(|student| student.first_answers)
                .collect(),
        })
    }

    fn challenges(&self) -> impl Iterator<Item = (&Arc<Lesson>, &Challenge)> {
        self.lessons.iter().flat_map(|lesson| {
            lesson.blocks.iter().filter_map(move |block| match block {
                Block::Challenge(challenge) => Some((lesson, challenge)),
                _ => None,
            })
        })
    }

    fn columns(&self) -> Vec<Column> {
        let own = self.challenges().filter_map(|(lesson, challenge)| {
            let column = self.column_of(lesson, challenge);
            (column.lesson == lesson.id && column.challenge == challenge.id).then_some(column)
        });
        own.collect()
    }

    /// A challenge counts under the lesson that has it now, and the oldest ID that it replaces.
    fn column_of(&self, lesson: &Lesson, challenge: &Challenge) -> Column {
        let home = self.moves.home(&lesson.id, &challenge.id);
        let home = self.lessons.iter().find(|it| it.id == home);
        let home = home.expect("a challenge moves only to a listed lesson");
        Column {
            lesson: home.id.clone(),
            challenge: mark_of(home, &challenge.id).to_owned(),
        }
    }

    fn row(&self, submission: &Submission) -> (Row, Student) {
        let mut row = Row {
            file: submission.name.clone(),
            marks: vec![Mark::Unanswered; self.columns().len()],
            is_graded: false,
            notes: Vec::new(),
        };
        let submission = submission.clone();
        let mut student = Student::default();
        match guarded(self.time_limit, move || submission.read()) {
            Ok(Ok(export)) => {
                student.name = report::shortened(export.student.trim());
                // A file from an earlier release names no course.
                match export
                    .course
                    .as_ref()
                    .filter(|course| *course != self.course)
                {
                    Some(other) => row.notes.push(other_course_note(other, self.course)),
                    None => {
                        student.first_answers =
                            questions::first_answers(&self.lessons, &self.moves, &export);
                        self.mark(export.works, &mut row);
                    }
                }
            }
            Ok(Err(why)) => row.notes.push(why),
            Err(failure) => row.notes.push(format!("cannot be read: {failure}")),
        }
        (row, student)
    }

    fn mark(&self, mut works: Vec<SavedWork>, row: &mut Row) {
        let is_playground = |id: &str| labs::worlds::NAMES.iter().any(|it| playground_id(it) == id);
        let is_known = |id: &str| self.lessons.iter().any(|lesson| lesson.id == id);
        works.retain(|it| is_known(&it.lesson) || !is_playground(&it.lesson));
        let (works, foreign): (Vec<_>, Vec<_>) =
            works.into_iter().partition(|it| is_known(&it.lesson));
        row.is_graded = !works.is_empty();
        row.notes.extend(foreign_note(&foreign, row.is_graded));
        let works: Vec<Arc<SavedWork>> = works.into_iter().map(Arc::new).collect();
        let columns = self.columns();
        let mut notes: Vec<(usize, String)> = Vec::new();
        for (lesson, challenge) in self.challenges() {
            let Some(saved_work) = works.iter().find(|it| it.lesson == lesson.id) else {
                continue;
            };
            let own = self.column_of(lesson, challenge);
            let home = &own.lesson;
            let column = columns.iter().position(|column| *column == own);
            let column = column.expect("every challenge counts in some column");
            if row.marks[column] == Mark::Solved {
                continue;
            }
            let judged = self.judge(lesson, challenge, saved_work);
            let is_stuck = judged == Err(Failure::TimedOut) && self.pool.is_none();
            let (mark, note) = judged.unwrap_or_else(|failure| {
                let mut note = failure.to_string();
                if judge::is_claimed(saved_work, &challenge.id) {
                    note = judge::lost_mark_note(lesson, saved_work, &note);
                }
                (Mark::Failed, Some(note))
            });
            if mark != Mark::Unanswered {
                row.marks[column] = mark;
            }
            if mark == Mark::Solved {
                notes.retain(|(about, _)| *about != column);
            }
            let note = note.map(|note| (column, format!("{home}/{}: {note}", challenge.id)));
            let note = note.filter(|note| !notes.contains(note));
            notes.extend(note);
            // Each abandoned thread keeps a processor busy, and so slows down everyone else's answers.
            if is_stuck {
                notes.push((column, "the rest of this file was not graded".to_owned()));
                break;
            }
        }
        row.notes.extend(notes.into_iter().map(|(_, note)| note));
        if row.is_graded
            && row.notes.is_empty()
            && row.marks.iter().all(|it| *it == Mark::Unanswered)
        {
            row.notes
                .push("no answer to any of this course's challenges".to_owned());
        }
    }

    fn judge(
        &self,
        lesson: &Arc<Lesson>,
        challenge: &Challenge,
        saved_work: &Arc<SavedWork>,
    ) -> Result<Judgement, Failure> {
        if let Some(pool) = &self.pool {
            return pool.judge(lesson, &challenge.id, saved_work, self.time_limit);
        }
        let (lesson, challenge, saved_work) =
            (lesson.clone(), challenge.clone(), saved_work.clone());
        guarded(self.time_limit, move || {
            judge::mark(&lesson, &challenge, &saved_work)
        })
    }
}

/// The note on a file that was exported from the course `other`.
fn other_course_note(other: &str, own: &str) -> String {
    let name = |id: &str| match id {
        "" => "Lockstep's own site".to_owned(),
        id => format!("the course `{}`", report::shortened(id)),
    };
    format!(
        "from another course: exported from {}, not from {}",
        name(other),
        name(own)
    )
}

/// The note on a file's work on lessons that the course lacks, or on a file without any lesson.
fn foreign_note(foreign: &[SavedWork], has_own: bool) -> Option<String> {
    let Some(first) = foreign.first() else {
        return (!has_own).then(|| "no work on a lesson; playgrounds are not graded".to_owned());
    };
    let first = report::shortened(&first.lesson);
    let lessons = match foreign.len() - 1 {
        0 => format!("`{first}`"),
        more => format!("`{first}` and {more} more"),
    };
    Some(match has_own {
        true => format!("ignored work on lessons that this course lacks: {lessons}"),
        false => format!("from another course: this one lacks the lesson {lessons}"),
    })
}
