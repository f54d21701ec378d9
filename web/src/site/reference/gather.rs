//! Builds the playground and reference pages of a world from its [`World::verbs`] and [`World::reference`].

use std::rc::Rc;

use labs::worlds::{NAMES, Task, visit};
use lesson::{
    Book, Lesson, Link, Metric, Player, Playground, Reference, Verb, World, parse_script, say,
};
use shell::{blank_lesson, playground_title, starters, titled};

use super::{Command, Manual};
use crate::page::StageContent;
use crate::strings::Lang;

/// The most lines of one command's output that an example shows.
const OUTPUT_LINES: usize = 12;

pub(crate) fn reference(world: &str) -> Reference {
    struct GetReference;
    impl Task for GetReference {
        type Output = Reference;
        fn run<W: World>(self) -> Reference {
            W::reference()
        }
    }
    visit(world, GetReference).unwrap_or_default()
}

/// The playground of every world, for lists.
#[must_use]
pub fn playgrounds() -> Vec<Playground> {
    let listed = NAMES.map(|world| {
        let reference = reference(world);
        Playground {
            world: world.to_owned(),
            title: Lang::ALL.map(|lang| playground_title(&reference, lang)),
            about: Lang::ALL.map(|lang| reference.about.in_lang(lang).to_owned()),
        }
    });
    listed.into()
}

/// The worlds that have a playground: in a course those of its lessons and their experiments, and otherwise all.
#[must_use]
pub fn worlds_of(book: &Book) -> Vec<&'static str> {
    let lessons = || book.lessons.iter().chain(&book.retired);
    let uses = |lesson: &Lesson, world: &str| {
        let mut others = lesson.experiments().filter_map(|it| it.design().world);
        lesson.world == world || others.any(|other| other == world)
    };
    let is_used = |world: &&str| lessons().any(|[lesson, _]| uses(lesson, world));
    let is_kept = |world: &&str| book.summary.course.is_none() || is_used(world);
    NAMES.into_iter().filter(is_kept).collect()
}

/// The playgrounds of [`worlds_of`], for lists.
#[must_use]
pub fn playgrounds_of(book: &Book) -> Vec<Playground> {
    let (worlds, mut playgrounds) = (worlds_of(book), playgrounds());
    playgrounds.retain(|playground| worlds.contains(&playground.world.as_str()));
    playgrounds
}

/// The blank lesson of a world's playground.
#[must_use]
pub fn blank(world: &str, lang: Lang) -> Lesson {
    blank_lesson(world, &reference(world), lang)
}

/// The playground page of a blank lesson or a laboratory's guide.
pub(crate) fn playground_content(lesson: Lesson, lang: Lang) -> StageContent {
    StageContent::Playground {
        starters: starters(reference(&lesson.world), lang),
        lesson: Rc::new(lesson),
    }
}

/// The title of a world's reference.
#[must_use]
pub fn manual_title(world: &str, lang: Lang) -> String {
    titled(&reference(world), lang, ["command reference", "命令参考"])
}

/// The reference of a world.
///
/// # Panics
/// If there is no such world.
#[must_use]
pub fn manual(world: &str, lang: Lang) -> Manual {
    struct BuildManual(Lang);
    impl Task for BuildManual {
        type Output = Manual;
        fn run<W: World>(self) -> Manual {
            let (lang, reference) = (self.0, W::reference());
            let text = |sentences: &[lesson::Sentence]| {
                let sentences = sentences.iter();
                sentences.map(|it| it.in_lang(lang).to_owned()).collect()
            };
            let verbs = W::verbs().iter();
            Manual {
                world: W::NAME.to_owned(),
                title: manual_title(W::NAME, lang),
                playground: playground_title(&reference, lang),
                commands: verbs
                    .map(|verb| command::<W>(verb, &reference, lang))
                    .collect(),
                metrics: reference
                    .metrics
                    .iter()
                    .map(|it| metric(it, lang))
                    .collect(),
                notes: text(&reference.notes),
                limits: text(&reference.limits),
                missing: text(&reference.missing),
            }
        }
    }
    visit(world, BuildManual(lang)).expect("a world of that name")
}

/// The usage of a world's verbs and options in one text, for the site's search.
#[must_use]
pub fn search_text(world: &str) -> String {
    struct GetSearchText;
    impl Task for GetSearchText {
        type Output = String;
        fn run<W: World>(self) -> String {
            let verbs = W::verbs().iter().map(|verb| verb.usage);
            let options = W::completions().iter().map(|offer| offer.word);
            verbs.chain(options).collect::<Vec<_>>().join(" · ")
        }
    }
    visit(world, GetSearchText).unwrap_or_default()
}

fn command<W: World>(verb: &Verb, reference: &Reference, lang: Lang) -> Command {
    let script = reference.example(verb.name).unwrap_or_default();
    let mut player = Player::<W>::new(1);
    let commands = parse_script::<W>(script).unwrap_or_default();
    let example = W::commands(script).into_iter().zip(commands);
    let example = example.map(|(at, command)| {
        let output = player.act(command).told(lang);
        [format!("{}\n", &script[at]), shortened(&output)]
    });
    let example = example.collect();
    let options = world_kit::help::options(verb, W::completions());
    Command {
        name: verb.name.to_owned(),
        usage: verb.usage.to_owned(),
        about: (*lang.of(&verb.about)).to_owned(),
        options: options
            .map(|(words, about)| [words, (*lang.of(&about)).to_owned()])
            .collect(),
        example,
        link: Link::of(&player, 1).encode().expect("an example is short"),
    }
}

fn metric(metric: &Metric, lang: Lang) -> String {
    let (id, name, meaning) = (
        &metric.id,
        metric.name.in_lang(lang),
        metric.meaning.in_lang(lang),
    );
    let unit = match metric.unit.as_str() {
        "" => String::new(),
        unit => say!(lang, " ({unit})", "（{unit}）"),
    };
    say!(
        lang,
        "`{id}`: {name}{unit}. {meaning}",
        "`{id}`：{name}{unit}。{meaning}"
    )
}

fn shortened(output: &str) -> String {
    let shown = output.lines().take(OUTPUT_LINES);
    let rest = output.lines().nth(OUTPUT_LINES).map(|_| "…");
    shown.chain(rest).flat_map(|line| [line, "\n"]).collect()
}
