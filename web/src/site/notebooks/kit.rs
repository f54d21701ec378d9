//! Gathers what a notebook's page knows about its world and the others.

use std::rc::Rc;
use std::sync::LazyLock;

use labs::worlds::{self, NAMES};
use lesson::prose::to_markdown;
use lesson::{Book, Entry, Lang, World, parse_script};
use notebook::examples::{CAPTION, ExampleExperiment, Kit};

use super::STARTERS;
use crate::site::reference::gather::reference;
use crate::stages::{HasWorkshop, Visitor, with_stage};

/// An experiment for each world that has one, without its title. Each takes a run, and every page lists them all.
static OF_WORLDS: LazyLock<Vec<(ExampleExperiment, lesson::Sentence)>> = LazyLock::new(|| {
    let of_world = |world: &str| {
        let (world_type, reference) = (worlds::world_type(world)?, reference(world));
        let mut starters = reference.starters.iter();
        let example = starters.find_map(|(_, script)| {
            ExampleExperiment::of_starter(world_type, script, &reference.metrics)
        })?;
        Some((example, reference.title))
    };
    NAMES.into_iter().filter_map(of_world).collect()
});

/// The kit of a world's page.
#[must_use]
pub fn kit(world: &str, book: &Book, lang: Lang) -> Kit {
    let own = reference(world);
    let starter = own
        .starters
        .first()
        .map(|it| it.1.clone())
        .unwrap_or_default();
    let results = own.metrics.iter().filter(|it| it.is_result());
    let of_lessons = STARTERS.iter().filter_map(|starter| {
        let lesson = lang.of(book.lessons.iter().find(|it| it[0].id == starter.lesson)?);
        let experiment = lesson
            .experiments()
            .find(|it| it.id == starter.experiment)?;
        Some(ExampleExperiment {
            title: (*lang.of(&starter.question)).to_owned(),
            world: lesson.world.clone(),
            caption: to_markdown(&experiment.caption),
            fields: experiment.fields.clone(),
            is_from_lesson: true,
        })
    });
    let of_worlds = OF_WORLDS.iter().map(|(example, title)| ExampleExperiment {
        title: title.in_lang(lang).to_owned(),
        caption: caption(title.in_lang(lang), lang),
        ..example.clone()
    });
    Kit {
        language: worlds::language(world).unwrap_or_default().to_owned(),
        panel: with_stage(world, PanelAfter(&starter))
            .flatten()
            .unwrap_or_default()
            .to_owned(),
        metrics: results
            .map(|it| (it.id.clone(), it.name.in_lang(lang).to_owned()))
            .collect(),
        worlds: NAMES
            .map(|it| (it.to_owned(), reference(it).title.in_lang(lang).to_owned()))
            .into(),
        experiments: of_lessons.chain(of_worlds).collect(),
        starter,
    }
}

fn caption(subject: &str, lang: Lang) -> String {
    let [en, zh] = CAPTION;
    // With a colon, a subject such as `etcd` would read as a key.
    lesson::say!(lang, "{subject} ({en})", "{subject}：{zh}")
}

/// The panel that a playground shows after some commands.
struct PanelAfter<'a>(&'a str);

impl Visitor for PanelAfter<'_> {
    type Out = Option<&'static str>;

    fn run<R: HasWorkshop>(self) -> Self::Out {
        let mut world = R::World::new(1);
        let apply = |command| {
            let outcome = world.apply(&command);
            Rc::new(Entry { command, outcome })
        };
        let log = Vec::from_iter(
            parse_script::<R::World>(self.0)
                .ok()?
                .into_iter()
                .map(apply),
        );
        R::playground_panel(&world, &log)
    }
}
