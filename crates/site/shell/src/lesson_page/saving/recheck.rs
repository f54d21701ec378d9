//! Judges accepted answers again after an update, because a teacher's grading will.
//!
//! It takes one answer at a time, in slices or in a worker. A recheck is no attempt: it changes
//! neither the run nor the work, and a challenge stays marked as solved. All but [`use_recheck`] and
//! [`warning`] is in the optional part `interaction`.

use std::cell::Cell;
use std::rc::Rc;

use gloo::timers::future::TimeoutFuture;
use lesson::{AnyJudging, Block, Challenge, Lesson, WorldType, say};
use page_model::StoreEvent;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::lesson_page::article::{exercise, judges};
use crate::lesson_page::context::{Context, Sources};
use crate::lesson_page::host::{SLICE_MS, now};
use crate::lesson_page::interaction;
use crate::optional;
use crate::site::work::rechecked::{Recheck, Rechecked, answer_hash};

/// The pause before a judge starts, so that the page opens first, and between looks at a worker.
const PAUSE_MS: u32 = 300;

/// The next step of the recheck. It ends early once `is_outdated` is set.
pub(in crate::lesson_page) struct Step {
    sources: Rc<Sources>,
    /// The hash of each accepted answer, and what is known about it.
    answers: Vec<(u64, Option<Recheck>)>,
    is_outdated: Rc<Cell<bool>>,
}

#[hook]
pub(in crate::lesson_page) fn use_recheck(context: &Context<'_>) {
    let marks = context.page_state.marks();
    let answers: Vec<_> = marks
        .map(|(id, attempt)| (answer_hash(id, &attempt.accepted), attempt.recheck))
        .collect();
    let views = answers.first().and_then(|_| interaction::views(context));
    let sources = context.sources.clone();
    use_effect_with((answers, views.is_some()), move |(answers, _)| {
        let is_outdated = Rc::new(Cell::new(false));
        if let Some(views) = views {
            (views.recheck)(Step {
                sources,
                answers: answers.clone(),
                is_outdated: is_outdated.clone(),
            });
        }
        move || is_outdated.set(true)
    });
}

impl Step {
    /// Judges the first answer that needs it, or else stores the results.
    pub(in crate::lesson_page) fn start(self) {
        let lesson = self.sources.page.lesson().clone();
        let session = self.sources.shared.own();
        let next = (session.page_state.marks()).find(|(_, it)| it.recheck.is_none());
        let Some((id, attempt)) = next else {
            return Rechecked::write(&lesson.id, &lesson.version, &self.answers);
        };
        let record = Rechecked::read(&lesson.id, &lesson.version);
        let known = record.of(answer_hash(id, &attempt.accepted));
        // Work from early releases has only the latest text.
        let accepted = Some(&attempt.accepted).filter(|it| !it.is_empty());
        let (id, answer) = (id.to_owned(), accepted.unwrap_or(&attempt.text).clone());
        drop(session);
        spawn_local(async move {
            let recheck = match (known, lesson.block(&id)) {
                (None, Some(Block::Challenge(challenge))) => self.judge(challenge, &answer).await,
                _ => known,
            };
            if !self.is_outdated.get() {
                let event = StoreEvent::Rechecked(id, recheck.unwrap_or(Recheck::NotJudged));
                self.sources.send.emit(event);
                self.sources.interface.change(|_| {});
            }
        });
    }

    async fn pause(&self, ms: u32) -> Option<()> {
        TimeoutFuture::new(ms).await;
        (!self.is_outdated.get()).then_some(())
    }

    async fn judge(&self, challenge: &Challenge, answer: &str) -> Option<Recheck> {
        let Sources {
            shared,
            page,
            assets,
            ..
        } = &*self.sources;
        self.pause(PAUSE_MS).await?;
        if crate::lesson_page::is_program(page.lesson(), &challenge.id) {
            let result = Rc::new(Cell::new(None));
            let report = result.clone();
            let report = Callback::from(move |recheck| report.set(Some(recheck)));
            let _worker = match lesson::exercise::name_of(challenge) {
                Some(name) => exercise::recheck(name, answer, page.lang, report)?,
                None => judges::recheck(challenge.clone(), answer, page, assets, report)?,
            };
            while result.get().is_none() {
                self.pause(PAUSE_MS).await?;
            }
            return result.get();
        }
        let language = shared.own().setup.language;
        if let Some(part) = language.optional_part
            && (language.needs_optional_part)(answer)
        {
            optional::load(part).await.then_some(())?;
        }
        let world_type = shared.own().player.world_type();
        let Some(mut judging) = judging(world_type, page.lesson(), challenge, answer) else {
            return Some(Recheck::Fails);
        };
        let mut start = now();
        while judging.advance() {
            if now() - start > SLICE_MS {
                self.pause(0).await?;
                start = now();
            }
        }
        match judging.finish() {
            (_, evidence) if evidence.is_cut_short => None,
            (verdict, _) if verdict.solved => Some(Recheck::Passes),
            _ => Some(Recheck::Fails),
        }
    }
}

/// `None` if the answer no longer parses, or is over the budget.
fn judging(
    world_type: &dyn WorldType,
    lesson: &Lesson,
    challenge: &Challenge,
    answer: &str,
) -> Option<AnyJudging> {
    let commands = world_type.parse_script(answer).ok()?;
    if world_type.first_over_budget(challenge, &commands).is_some() {
        return None;
    }
    AnyJudging::new(world_type, challenge, lesson, &commands).ok()
}

/// Warns of the answers that no longer pass: that of one challenge, or else all, with links.
pub(in crate::lesson_page) fn warning(context: &Context, challenge: Option<&str>) -> Option<Html> {
    let marks = context.page_state.marks();
    let mut lost = marks.filter(|(_, attempt)| attempt.recheck == Some(Recheck::Fails));
    let lang = context.lang();
    let links: Vec<Html> = match challenge {
        // The verdict has a note of its own about that answer.
        Some(own) => lost
            .find(|(id, it)| *id == own && !it.rejects_accepted())
            .map(|_| Vec::new())?,
        None => {
            let link = |(id, _)| html! { <a class="btn small" href={format!("#{id}")}>{ say!(lang, "Go to the challenge “{id}”", "前往挑战“{id}”") }</a> };
            Some(lost.map(link).collect::<Vec<_>>()).filter(|links| !links.is_empty())?
        }
    };
    Some(html! {
        <div class="about-work lost-mark">
            <p>{ lang.say(
                "An answer that was accepted earlier does not pass today’s judge. It stays marked as solved here, but a teacher’s grading judges it again. Solve the challenge again before you hand it in.",
                "有一份以前通过的答案，现在无法通过判题。这里仍标记为已解决，但老师评分时会重新判题。请重新完成这个挑战后再提交。",
            ) }</p>
            <p class="do">{ links }</p>
        </div>
    })
}
