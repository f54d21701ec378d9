//! Reads a notebook's text, plays its cells, and makes the result the lesson of the page.

use std::ops::Range;
use std::rc::Rc;

use gloo::timers::future::TimeoutFuture;
use lesson::format::notebook::{ID_PREFIX, Notebook, NotebookWorld};
use lesson::{AnyPlayer, Block, Diagnostic, Lesson, Sentence, Staging, folds, say};
use notebook::{Draft, Part, Piece};
use page_model::{Change, SLICE_MS, rehearse};
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::desk::Desk;
use crate::lesson_page::article::{preview, static_html};
use crate::lesson_page::host::now;
use crate::lesson_page::stage::drawings::missing_parts;
use crate::lesson_page::{StaticHtml, dom};
use crate::optional;
use crate::page::{Page, Route};
use crate::site::notebooks;

/// How long the cells may take before the page has been clicked, in ms.
const UNASKED_MS: f64 = 3_000.0;

/// The lesson that the page has now, and the pieces that it was read from.
pub(super) struct Shown {
    pub page: Page,
    pub static_html: StaticHtml,
    /// Each block, if it is static.
    pub blocks: Vec<Option<Html>>,
    /// Each piece, with the indexes of its blocks.
    pub pieces: Vec<(Piece, Range<usize>)>,
    /// The output of each cell, as HTML.
    pub previews: Rc<[AttrValue]>,
    pub script: Rc<AnyPlayer>,
    pub problems: Vec<Problem>,
}

/// A message of the parser or the checker.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Problem {
    /// The piece that it is about; `None` for the front matter and the title.
    pub key: Option<usize>,
    /// Its line in the file, and in its piece.
    pub lines: [usize; 2],
    pub message: Sentence,
}

impl Problem {
    /// Finds the piece of a line. `starts` has the first line of each.
    pub(super) fn at(
        line: usize,
        message: Sentence,
        pieces: &[Piece],
        starts: &[usize],
    ) -> Problem {
        let at = starts
            .partition_point(|start| *start <= line)
            .checked_sub(1);
        Problem {
            key: at.map(|at| pieces[at].key),
            lines: [line, at.map_or(line, |at| line + 1 - starts[at])],
            message,
        }
    }
}

/// The reason for a refusal, after its line.
pub(super) fn with_line(line: usize, message: &Sentence) -> Sentence {
    let (en, zh) = message.both();
    say!("line {line}: {en}", "第 {line} 行：{zh}")
}

fn with_lesson(page: &Page, lesson: Lesson) -> Page {
    let lesson = Rc::new(lesson);
    Page {
        place: Route::Lesson { lesson },
        ..page.clone()
    }
}

impl Shown {
    /// A notebook that has nothing to show yet. `page` has the placeholder, and `script` no command.
    pub(super) fn empty(page: &Page, script: Rc<AnyPlayer>) -> Shown {
        let lesson = Lesson {
            id: ID_PREFIX.to_owned(),
            ..Lesson::clone(page.lesson())
        };
        Shown {
            page: with_lesson(page, lesson),
            static_html: StaticHtml::default(),
            blocks: Vec::new(),
            pieces: Vec::new(),
            previews: Rc::default(),
            script,
            problems: Vec::new(),
        }
    }
}

/// Why a text has not been shown.
pub(super) enum NotShown {
    Refused(Sentence),
    /// A later one has taken its place.
    Outdated,
}

fn has_same_cells(a: &Lesson, b: &Lesson) -> bool {
    let cells = |lesson| Lesson::cells(lesson).map(|it| (&it.id, &it.input));
    a.seed == b.seed && cells(a).eq(cells(b))
}

impl Desk {
    /// Shows the text as it is now, and then does `next`.
    pub(super) fn show(&'static self, next: Option<Box<dyn FnOnce()>>) {
        let draft = self.writer.borrow().draft().clone();
        let world = self.named_world();
        if let Some(key) = self
            .key()
            .filter(|_| world != self.world_type.name() && self.writer.borrow_mut().is_safe())
        {
            let address = notebooks::link(&self.page, &world) + notebooks::own_query(&key).as_str();
            // If the browser refuses, the cells show that they are another world's.
            let _ = gloo::utils::window().location().replace(&address);
        }
        spawn_local(async move {
            match self.show_draft(draft, &|| true).await {
                Ok(()) => self.check(),
                Err(NotShown::Outdated) => return,
                Err(NotShown::Refused(why)) => self.refuse(why),
            }
            next.into_iter().for_each(|next| next());
        });
    }

    /// Says why the text cannot be shown, and opens it for editing.
    pub(super) fn refuse(&self, why: Sentence) {
        self.change(|controls| {
            controls.refusal = Some(why);
            controls.editing = Some(Part::Whole);
        });
    }

    /// `may_go_on` is asked once, if the cells take long.
    pub(super) async fn show_draft(
        &self,
        draft: Draft,
        may_go_on: &dyn Fn() -> bool,
    ) -> Result<(), NotShown> {
        self.showings.update(|count| count.wrapping_add(1));
        let showing = self.showings.get();
        let (text, starts) = draft.text_and_lines();
        let language = self.shared.own().setup.language;
        // Without its optional part, a world cannot read every command.
        let has_commands = || {
            draft
                .pieces
                .iter()
                .any(|it| it.fence().is_some_and(|it| it.kind != "experiment"))
        };
        load(
            language
                .optional_part
                .filter(|it| !optional::is_loaded(it) && has_commands()),
        )
        .await?;
        let world = NotebookWorld {
            world_type: self.world_type,
            language: &self.kit.language,
            names: &self.world_names(),
        };
        let refused = |it: Diagnostic| NotShown::Refused(with_line(it.line, &it.message));
        let mut notebook = Notebook::read(&text, "", world).map_err(refused)?;
        let lesson = &notebook.lesson;
        load(
            lesson::exercise::all(lesson)
                .next()
                .map(|_| optional::EXERCISE),
        )
        .await?;
        let first_panels = notebook
            .staging
            .blocks()
            .first()
            .map_or(&[][..], |it| &it.panels);
        for part in missing_parts(&lesson.world, first_panels) {
            // If this fails, the stage tries again, and reports it.
            optional::load(&part).await;
        }
        let before = self.shown();
        let script = match has_same_cells(lesson, before.page.lesson()) {
            true => before.script.clone(),
            false => Rc::new(self.play(lesson, showing, may_go_on).await?),
        };
        if self.showings.get() != showing {
            return Err(NotShown::Outdated);
        }
        notebook.lesson.take_outputs(&script);
        self.install_lesson(notebook, script, &draft.pieces, &starts);
        Ok(())
    }

    /// Plays the cells in slices, and computes what they print.
    async fn play(
        &self,
        lesson: &Lesson,
        showing: u32,
        may_go_on: &dyn Fn() -> bool,
    ) -> Result<AnyPlayer, NotShown> {
        let (mut start, mut allowed) = (now(), UNASKED_MS);
        let mut pause = async || {
            let spent = now() - start;
            if spent < SLICE_MS {
                return Ok(());
            }
            allowed -= spent;
            if allowed < 0.0 {
                allowed = f64::INFINITY;
                if !may_go_on() {
                    return Err(NotShown::Refused(
                        [
                            "its cells take long, so they have not been run",
                            "它的单元格耗时很长，所以没有运行",
                        ]
                        .into(),
                    ));
                }
            }
            TimeoutFuture::new(0).await;
            start = now();
            (self.showings.get() == showing)
                .then_some(())
                .ok_or(NotShown::Outdated)
        };
        let mut replay = rehearse(self.world_type, lesson);
        while replay.advance() {
            pause().await?;
        }
        let script = replay.finish();
        for entry in script.branch().log().iter() {
            for event in 0..entry.event_count() {
                while entry.precompute(event) {
                    pause().await?;
                }
            }
        }
        Ok(script)
    }

    fn install_lesson(
        &self,
        notebook: Notebook,
        script: Rc<AnyPlayer>,
        pieces: &[Piece],
        starts: &[usize],
    ) {
        let Notebook {
            lesson,
            staging,
            lines,
            mut problems,
        } = notebook;
        problems.extend(self.unknown_panels(&staging));
        let before = self.shown();
        let page = with_lesson(&self.page, lesson);
        let lesson = page.lesson();
        // A cell's attributes say how much of its output shows.
        let outputs = |lesson: &Lesson, staging: &Staging| {
            Vec::from_iter(
                lesson
                    .cells()
                    .map(|it| (it.whole, staging.of(&it.id).map(|it| it.setup))),
            )
        };
        let has_same_output = Rc::ptr_eq(&script, &before.script)
            && outputs(lesson, &staging)
                == outputs(before.page.lesson(), self.shared.own().staging());
        self.shared.change_model(|model| match self.is_writing {
            true => model.revise(lesson.clone(), script.clone(), staging),
            false => model.replace_lesson(lesson.clone(), script.clone(), staging),
        });
        let stage = self.shared.stage();
        let previews = match has_same_output {
            true => before.previews.clone(),
            false => {
                let session = self.shared.own();
                let cells = 0..session.page_state.work.cells.len();
                cells
                    .map(|index| preview::of_cell(stage, &session, index, page.lang))
                    .collect()
            }
        };
        // An author sees the blocks that a fold hides.
        let folds = if self.is_writing {
            Vec::new()
        } else {
            folds(&lesson.blocks)
        };
        let draw = |(at, block): (usize, &Block)| {
            static_html::is_static(block, lesson)
                .then(|| static_html::block(at, &page, &folds, &|it| stage.figure(it, page.lang)))
        };
        let blocks = Vec::from_iter(lesson.blocks.iter().enumerate().map(draw));
        let first_block = |at: usize| {
            starts.get(at).map_or(lines.len(), |start| {
                lines.partition_point(|line| line < start)
            })
        };
        let with_blocks =
            |(at, piece): (usize, &Piece)| (piece.clone(), first_block(at)..first_block(at + 1));
        if let Some(title) = dom::find("title") {
            title.set_text_content(Some(&format!("{} · Lockstep", lesson.title)));
        }
        self.shown.replace(Rc::new(Shown {
            static_html: StaticHtml::of_blocks(lesson, &blocks, previews.clone()),
            blocks,
            pieces: pieces.iter().enumerate().map(with_blocks).collect(),
            previews,
            script,
            problems: Vec::from_iter(
                problems
                    .into_iter()
                    .map(|it| Problem::at(it.line, it.message, pieces, starts)),
            ),
            page,
        }));
        self.controls.borrow_mut().refusal = None;
        let sources = self.sources.borrow().clone();
        sources.inspect(|it| it.projector.cut(false));
        self.shared.render(Change::Page);
    }

    /// The blocks whose `show=` names a panel that the stage lacks.
    fn unknown_panels(&self, staging: &Staging) -> Vec<Diagnostic> {
        let known = Vec::from_iter(
            self.shared
                .stage()
                .panels(self.lang())
                .into_iter()
                .map(|it| it.0),
        );
        let mut problems = Vec::new();
        let mut above: &[String] = &[];
        for focus in staging.blocks() {
            let unknown = focus.panels.iter().find(|it| !known.contains(&it.as_str()));
            if let Some(name) = unknown.filter(|_| focus.panels != above) {
                let known = known.join(", ");
                problems.push(Diagnostic {
                    file: String::new(),
                    line: focus.line,
                    message: say!(
                        "there is no picture `{name}`; expected one of {known}",
                        "没有 `{name}` 这幅图；可选的有 {known}"
                    ),
                });
            }
            above = &focus.panels;
        }
        problems
    }
}

async fn load(part: Option<&str>) -> Result<(), NotShown> {
    match part {
        Some(part) if !optional::load(part).await => Err(NotShown::Refused([
            "a part of the program that it needs did not load; check your connection, and try again",
            "它需要的一部分程序没能载入；请检查网络后重试",
        ].into())),
        _ => Ok(()),
    }
}
