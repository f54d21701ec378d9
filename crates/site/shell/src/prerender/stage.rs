//! What the pre-renderer needs of a stage, without its type.

use std::rc::Rc;

use lesson::{Block, Lang, Lesson, Metric, PlaygroundGoal, Reference, Staging, Test, World};
use stage_kit::Stage;

use super::pictures::{self, CellPictures};
use super::{Document, last_run, plots, poster, rendered};
use crate::app::{LessonApp, LessonProps};
use crate::lesson_page::headless::HeadlessPage;
use crate::lesson_page::stage::drawings;
use crate::lesson_page::survey::{Survey, survey};
use crate::lesson_page::{SharedSession, StaticHtml};
use crate::optional;
use crate::page::{Assets, Page};
use crate::workshop::Workshop;

type StartSession = dyn Fn(&Rc<Lesson>, &Staging) -> SharedSession;

/// Renders the lessons, the playground and the posters of one stage.
pub struct StageRenderer {
    /// The name of its world.
    pub world: &'static str,
    /// The world's introduction and examples.
    pub reference: fn() -> Reference,
    /// A copy of a Chinese lesson whose recorded output is in Chinese too.
    pub with_chinese_output: fn(&Lesson) -> Lesson,
    /// A lesson's thumbnail, as an SVG file.
    pub thumbnail: fn(&Lesson, &Staging) -> String,
    /// The picture that a cell of a lesson ends with, as an SVG file.
    pub after_cell: fn(&Lesson, &Staging, &str, Lang) -> Option<String>,
    /// The film of that cell, as an animated SVG file.
    pub film_of_cell: fn(&Lesson, &Staging, &str, Lang) -> Option<String>,
    /// The result of the first example of a playground, given as its blank lesson, as an SVG file.
    pub example: fn(&Lesson, Lang) -> String,
    /// The goals of its playground.
    pub goals: &'static [PlaygroundGoal],
    with_plots: fn(&Lesson, Staging) -> Staging,
    cell_pictures: fn(&Lesson, &Staging, &[Lang]) -> CellPictures,
    needed_part: fn(&Lesson) -> Option<&'static str>,
    optional_part: Option<&'static str>,
    panels: Vec<String>,
    static_html: fn(&Page) -> StaticHtml,
    session: Box<StartSession>,
}

impl StageRenderer {
    /// The renderer of the stage `R`.
    #[must_use]
    pub fn of<R: Stage>(workshop: Workshop<R::World>) -> StageRenderer {
        StageRenderer {
            world: R::World::NAME,
            reference: R::World::reference,
            with_chinese_output: last_run::with_chinese_output::<R::World>,
            thumbnail: poster::thumbnail::<R>,
            after_cell: poster::after_cell::<R>,
            film_of_cell: poster::film_of_cell::<R>,
            example: poster::example::<R>,
            goals: R::play().map_or(&[], |play| play.goals),
            with_plots: plots::with_plots::<R::World>,
            cell_pictures: pictures::of_cells::<R>,
            needed_part: needed_part::<R::World>,
            optional_part: R::World::OPTIONAL_PART.map(|part| part.name),
            panels: R::PANELS
                .iter()
                .map(|panel| panel.name().to_owned())
                .collect(),
            static_html: StaticHtml::of::<R>,
            session: Box::new(move |lesson, staging| {
                let script = last_run::script(lesson);
                SharedSession::new::<R>(lesson.clone(), script, staging.clone(), workshop)
            }),
        }
    }

    /// The pictures of a lesson for paper, as JSON: a `<figure>` by the tag of its language, and then by the id of its cell.
    #[must_use]
    pub fn cell_pictures(&self, lesson: &Lesson, staging: &Staging, languages: &[Lang]) -> String {
        let pictures = (self.cell_pictures)(lesson, staging, languages);
        serde_json::to_string(&pictures).expect("a map of strings serialises")
    }

    /// The figures of a lesson, as its page draws them.
    #[must_use]
    pub fn survey(&self, lesson: &Rc<Lesson>, staging: &Staging) -> Survey {
        survey(&self.open(lesson, staging))
    }

    /// The page of a lesson or a playground, before any work has been opened on it.
    #[must_use]
    pub fn open(&self, lesson: &Rc<Lesson>, staging: &Staging) -> HeadlessPage {
        HeadlessPage((self.session)(lesson, staging))
    }

    /// Renders a lesson or a playground. One of another world becomes an error page. `metrics` gives those of any world.
    #[must_use]
    pub fn document(
        &self,
        page: &Page,
        assets: &Assets,
        staging: Staging,
        metrics: &dyn Fn(&str) -> Vec<Metric>,
    ) -> Document {
        let lesson = page.lesson();
        let staging = (self.with_plots)(lesson, staging);
        let sliders = || staging.blocks().iter().flat_map(|focus| focus.sliders());
        let has_experiments = lesson.experiments().next().is_some();
        let is_notebook = crate::site::notebooks::is_placeholder(lesson);
        let can_experiment = has_experiments
            || is_notebook
            || lesson.is_blank()
            || sliders().any(|it| it.plot.is_some());
        let mut experiment_worlds = Vec::from_iter(can_experiment.then(|| lesson.world.clone()));
        for world in lesson.experiments().filter_map(|it| it.design().world) {
            if !experiment_worlds.contains(&world) {
                experiment_worlds.push(world);
            }
        }
        // A playground's workshop is in its world's optional part.
        let has_workshop = matches!(
            page.place,
            crate::page::Route::Playground {
                has_workshop: true,
                ..
            }
        );
        let is_practice = crate::site::practice::is_practice(lesson);
        let initial_parts = [
            (self.needed_part)(lesson).or(self.optional_part.filter(|_| has_workshop)),
            lesson.laboratory.then_some(optional::PLAYGROUND),
            is_practice.then_some(optional::REVIEW),
            is_notebook.then_some(optional::NOTEBOOK),
            // A guided tour opens with its timeline.
            (lesson.laboratory && !lesson.is_blank()).then_some(optional::TIMELINE),
            lesson::exercise::all(lesson)
                .next()
                .map(|_| optional::EXERCISE),
        ];
        let mut styles = vec!["style".to_owned(), format!("{}_style", lesson.world)];
        if initial_parts.contains(&Some(optional::EXERCISE)) || is_notebook {
            styles.push("exercise_style".to_owned());
        }
        if has_experiments || is_notebook {
            styles.push("experiment_style".to_owned());
        }
        if is_notebook {
            styles.push("notebook_style".to_owned());
        }
        if lesson.laboratory {
            styles.insert(1, "playground_style".to_owned());
        }
        Document {
            title: format!("{} · {}", lesson.title, page.site_name()),
            description: lesson.summary.replace('`', ""),
            styles,
            part: self.world,
            initial_parts: initial_parts.into_iter().flatten().collect(),
            drawings: match is_practice {
                true => vec![format!("cases_{}", self.world)],
                false => drawings::initial_parts(lesson, &staging, &self.panels),
            },
            experiment_worlds,
            worker: None,
            stills: None,
            has_sandbox: false,
            kit: None,
            fetches_elsewhere: false,
            body: rendered::<LessonApp>(LessonProps {
                page: page.clone(),
                assets: assets.clone(),
                shared: (lesson.world == self.world).then(|| (self.session)(lesson, &staging)),
                stills: (self.static_html)(page).with_experiments(page, metrics),
            }),
            staging,
            successions: Vec::new(),
        }
    }
}

/// The statements that metrics run, as in `serial.rows UPDATE t SET v=7`. Other arguments are short.
fn scripts_in_metrics(lesson: &Lesson) -> impl Iterator<Item = &str> {
    let conditions = lesson.blocks.iter().flat_map(|block| match block {
        Block::Challenge(challenge) => &challenge.conditions[..],
        _ => &[],
    });
    conditions.filter_map(|condition| match &condition.test {
        Test::Expect(expectation) => {
            let (_, argument) = expectation.metric.split_once(' ')?;
            (argument.split(' ').count() > 2).then_some(argument)
        }
        _ => None,
    })
}

/// The world's optional part, if the lesson's own commands need it.
fn needed_part<W: World>(lesson: &Lesson) -> Option<&'static str> {
    let part = W::OPTIONAL_PART?;
    let scripts = lesson.scripts().into_iter();
    scripts
        .chain(scripts_in_metrics(lesson))
        .any(lesson::needs_optional_part::<W>)
        .then_some(part.name)
}
