//! Checks a notebook in a worker, since judging a solution can take seconds. Each check has its own, and ends the one before.
//!
//! ```text
//!   worker  null                                      it has started
//!   page    [text, language, metrics, worlds..]
//!   worker  [line, English, Chinese, line, ..]        the parser's messages, and the checker's
//! ```

use gloo::events::{EventListener, EventListenerOptions};
use js_sys::Array;
use lesson::format::notebook::{Notebook, NotebookWorld};
use lesson::{Block, Diagnostic, Sentence, WorldType, check_tasks};
use notebook::Piece;
use page_model::{Change, CommandLanguage};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::spawn_local;
use web_sys::{DedicatedWorkerGlobalScope, MessageEvent, Worker};

use super::desk::Desk;
use super::shown::Problem;
use crate::optional;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_name = startExperimentWorker, catch)]
    fn start_worker_for(world: &str, program: JsValue, part: &str) -> Result<Worker, JsValue>;
}

/// The latest check.
#[derive(Default)]
pub(super) struct Checker {
    /// The text that it has, or is checking.
    text: String,
    worker: Option<(Worker, [EventListener; 2])>,
    /// The pieces of the latest check that has finished, and its messages.
    pub result: Option<(Vec<Piece>, Vec<Problem>)>,
}

impl Checker {
    fn stop(&mut self) {
        self.worker.take().inspect(|(worker, _)| worker.terminate());
    }

    pub(super) fn is_running(&self) -> bool {
        self.worker.is_some()
    }
}

fn texts_of(event: &web_sys::Event) -> Option<Vec<String>> {
    let message: Array = event
        .unchecked_ref::<MessageEvent>()
        .data()
        .dyn_into()
        .ok()?;
    message.iter().map(|it| it.as_string()).collect()
}

fn message_of<'a>(texts: impl Iterator<Item = &'a str>) -> Array {
    texts.map(JsValue::from).collect()
}

impl Desk {
    /// Starts to check the text, unless the page's own reading has said all about it.
    pub(super) fn check(&'static self) {
        let draft = self.writer.borrow().draft().clone();
        let (text, starts) = draft.text_and_lines();
        let shown = self.shown();
        let has_task = |it: &Block| {
            matches!(
                it,
                Block::Predict(_) | Block::Challenge(_) | Block::Figure(_)
            )
        };
        let is_read = shown.pieces.iter().map(|it| &it.0).eq(&draft.pieces)
            && self.controls().editing.is_none();
        let mut checker = self.checker.borrow_mut();
        if checker.text == text
            && checker
                .result
                .as_ref()
                .is_some_and(|it| it.0 == draft.pieces)
        {
            return;
        }
        checker.stop();
        checker.text.clear();
        if is_read && !shown.page.lesson().blocks.iter().any(has_task) {
            checker.result = None;
            return;
        }
        let Ok(worker) = start_worker_for(
            self.world_type.name(),
            wasm_bindgen::module(),
            optional::NOTEBOOK,
        ) else {
            return;
        };
        let metrics = Vec::from_iter(self.kit.metrics.iter().map(|it| it.0.as_str())).join("\n");
        let request = message_of(
            [&*text, &self.kit.language, &metrics]
                .into_iter()
                .chain(self.world_names()),
        );
        let sender = worker.clone();
        let on_message = move |event: &web_sys::Event| {
            let Some(reply) = texts_of(event) else {
                return sender.post_message(&request).expect("strings can be sent");
            };
            let problem = |[line, en, zh]: &[String; 3]| {
                Problem::at(
                    line.parse().unwrap_or(1),
                    Sentence::new(en, zh),
                    &draft.pieces,
                    &starts,
                )
            };
            let problems = reply.as_chunks().0.iter().map(problem).collect();
            self.checker.borrow_mut().result = Some((draft.pieces.clone(), problems));
            self.checker.borrow_mut().text.clone_from(&text);
            self.end_check();
        };
        let options = EventListenerOptions::enable_prevent_default();
        let listeners = [
            EventListener::new(&worker, "message", on_message),
            EventListener::new_with_options(&worker, "error", options, |event| {
                event.prevent_default();
                self.checker.borrow_mut().result = None;
                self.end_check();
            }),
        ];
        checker.worker = Some((worker, listeners));
    }

    fn end_check(&self) {
        self.checker.borrow_mut().stop();
        self.shared.render(Change::Page);
    }

    /// The messages about a piece as it is now, or about the front matter and the title. While you type, they are those of your last pause.
    pub(super) fn problems_of(&self, piece: Option<&Piece>, is_open: bool) -> Vec<Problem> {
        let (shown, checker) = (self.shown(), self.checker.borrow());
        let key = piece.map(|it| it.key);
        let own = |all: &[Problem]| Vec::from_iter(all.iter().filter(|it| it.key == key).cloned());
        let checked = checker
            .result
            .as_ref()
            .filter(|(pieces, _)| is_open || piece.is_some_and(|it| pieces.contains(it)));
        let is_shown = piece.is_none_or(|piece| shown.pieces.iter().any(|it| it.0 == *piece));
        match checked {
            Some((_, problems)) if is_open => own(problems),
            _ if is_shown && shown.problems.iter().any(|it| it.key == key) => own(&shown.problems),
            Some((_, problems)) => own(problems),
            None => Vec::new(),
        }
    }

    /// All messages, with their lines in the file.
    pub(super) fn problems(&self) -> Vec<Problem> {
        let checker = self.checker.borrow();
        checker
            .result
            .as_ref()
            .map_or_else(|| self.shown().problems.clone(), |it| it.1.clone())
    }
}

/// The worker's end.
pub(super) fn serve(world_type: &'static dyn WorldType, language: CommandLanguage) {
    let scope = || js_sys::global().unchecked_into::<DedicatedWorkerGlobalScope>();
    let post = move |message: &JsValue| scope().post_message(message).expect("strings can be sent");
    let listener = EventListener::new(&scope(), "message", move |event| {
        let request = texts_of(event).expect("the page sends strings");
        spawn_local(async move {
            if let Some(part) = language.optional_part {
                optional::load(part).await;
            }
            let problems = check(world_type, &request);
            let lines = Vec::from_iter(problems.iter().map(|it| it.line.to_string()));
            let texts = problems
                .iter()
                .zip(&lines)
                .flat_map(|(it, line)| [line, it.message.en(), it.message.zh()]);
            post(&message_of(texts));
        });
    });
    listener.forget();
    post(&JsValue::NULL);
}

fn check(world_type: &'static dyn WorldType, request: &[String]) -> Vec<Diagnostic> {
    let [text, language, metrics, worlds @ ..] = request else {
        panic!("a request has at least three texts");
    };
    let names = &Vec::from_iter(worlds.iter().map(String::as_str));
    let world = NotebookWorld {
        world_type,
        language,
        names,
    };
    match Notebook::read(text, "", world) {
        Ok(Notebook {
            lesson,
            mut problems,
            ..
        }) => {
            let shares_word =
                |a: &str, b: &str| a.split(['.', '-', ' ']).any(|word| b.contains(word));
            let nearest = |unknown: &str| {
                metrics
                    .lines()
                    .filter(|it| shares_word(unknown, it))
                    .take(4)
                    .map(str::to_owned)
                    .collect()
            };
            for problem in check_tasks(world_type, &lesson, text, &nearest) {
                problems.insert(
                    problems.partition_point(|it| it.line <= problem.line),
                    problem,
                );
            }
            problems
        }
        Err(refusal) => vec![refusal],
    }
}
