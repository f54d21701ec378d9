//! Notebooks that start from our lessons and examples, and their downloads in a new course.

use labs::worlds;
use lesson::format::notebook::{Notebook, NotebookWorld};
use lesson::{Block, Book, Lang, Lesson, Prose, check_tasks};
use notebook::{Draft, copy};
use web::site::notebooks::kit::kit;

use super::{BUILT_IN, EN, TOML, course};

fn read(text: &str, world: &str) -> Notebook {
    let world = NotebookWorld {
        world_type: worlds::world_type(world).unwrap(),
        language: worlds::language(world).unwrap(),
        names: &worlds::NAMES,
    };
    let notebook = Notebook::read(text, "notebook.md", world).unwrap();
    assert_eq!(notebook.problems, [], "{text}");
    notebook
}

/// Opens a file and downloads it, as the page does.
fn round_trip(file: &str, world: &str) -> String {
    let draft =
        copy::of_file(file, "notebook.md", world, worlds::language(world).unwrap()).unwrap();
    let mut lesson = read(&draft.text(), world).lesson;
    let script = worlds::world_type(world)
        .unwrap()
        .rehearsal(&lesson)
        .unwrap()
        .finish();
    lesson.take_outputs(&script);
    draft.file(&lesson)
}

/// What `lockstep check` looks at, and the prose. Lines and the anchors of headings may differ in a copy.
fn content(lesson: &Lesson) -> Vec<String> {
    let block = |block: &Block| {
        let recorded = match block {
            Block::Cell(cell) => cell.output.clone(),
            Block::Experiment(experiment) => experiment
                .recorded
                .clone()
                .map(|it| it + experiment.fields.as_str()),
            Block::Program(program) => program.verdict.clone(),
            _ => None,
        };
        let recorded =
            String::from_iter(recorded.iter().flat_map(|it| it.lines()).map(str::trim_end));
        recorded + String::from_iter(block.prose().concat().iter().map(Prose::to_string)).as_str()
    };
    let head = [&lesson.title, &lesson.summary, &lesson.version].map(String::clone);
    head.into_iter()
        .chain(lesson.blocks.iter().map(block))
        .collect()
}

fn copy_of(lesson: &Lesson, lang: Lang) -> Draft {
    let translation = &BUILT_IN[&format!("{}/zh.md", lesson.id)];
    copy::of_lesson(
        lesson,
        &BUILT_IN[&lesson.file],
        lang.say(None, Some(translation)),
    )
}

/// Our lessons pass the check in their own test, so a copy with the same content does too.
#[test]
fn every_lesson_opens_as_a_copy_whose_download_is_that_lesson_in_a_new_course() {
    let book = Book::read(&BUILT_IN).unwrap();
    let lessons = book
        .lessons
        .iter()
        .chain(&book.retired)
        .filter(|it| !it[0].laboratory);
    for lang in Lang::ALL {
        let mut files = Vec::new();
        for both @ [lesson, _] in lessons.clone() {
            let draft = copy_of(lesson, lang);
            let file = match lang {
                Lang::En => round_trip(&draft.text(), &lesson.world),
                // Its cells are the same, and have just been played.
                Lang::Zh => draft.file(lesson),
            };
            assert_eq!(
                content(&read(&file, &lesson.world).lesson),
                content(lang.of(both)),
                "{}",
                lesson.id
            );
            let again = copy::of_file(
                &file,
                "",
                &lesson.world,
                worlds::language(&lesson.world).unwrap(),
            )
            .unwrap();
            assert_eq!(again.text(), draft.text(), "{}", lesson.id);
            files.push((format!("lessons/copy-{}/en.md", lesson.id), file));
        }
        let files = Vec::from_iter(
            files
                .iter()
                .map(|(path, text)| (path.as_str(), text.as_str())),
        );
        assert_eq!(course(&files).lessons().count(), files.len() + 1);
    }
}

#[test]
fn each_starter_is_one_chart_that_has_its_table() {
    let book = Book::read(&BUILT_IN).unwrap();
    let lessons = book.lessons.iter().map(|[lesson, _]| lesson);
    let experiments =
        Vec::from_iter(lessons.flat_map(|lesson| lesson.experiments().map(move |it| (lesson, it))));
    for lang in Lang::ALL {
        let kit = kit("redis", &book, lang);
        let offered = Vec::from_iter(kit.experiments.iter().filter(|it| it.is_from_lesson));
        assert_eq!(offered.len(), experiments.len());
        assert_eq!(kit.experiments.len() - offered.len(), worlds::NAMES.len());
        let mut all = copy::blank("redis", lang).text();
        for (number, example) in kit.experiments.iter().enumerate() {
            let mut experiment = kit.experiment(example, "redis");
            experiment.id = format!("chart-{number}");
            all += &format!("\n{experiment}\n");
        }
        assert_eq!(
            read(&all, "redis").lesson.experiments().count(),
            kit.experiments.len()
        );
        for (lesson, experiment) in &experiments {
            let mut draft = copy_of(lesson, lang);
            copy::keep_only(&mut draft, &experiment.id);
            let starter = read(&draft.text(), &lesson.world).lesson;
            assert!(
                matches!(&starter.blocks[..], [Block::Experiment(it)] if it.recorded == experiment.recorded)
            );
        }
    }
}

#[test]
fn in_every_world_the_first_cell_question_and_challenge_pass_the_check() {
    let book = Book::read(&BUILT_IN).unwrap();
    for (number, world) in worlds::NAMES.into_iter().enumerate() {
        let lang = Lang::ALL[number % 2];
        let (kit, world_type) = (kit(world, &book, lang), worlds::world_type(world).unwrap());
        let start = world_type.new_world(1);
        let blocks = [
            kit.question(&*start, "", lang),
            kit.cell(&kit.starter, true),
            kit.challenge(&*start, lang),
        ];
        let asks_author = blocks
            .each_ref()
            .map(|it| notebook::examples::has_placeholder(&it.body));
        assert_eq!(asks_author, [true, false, true], "{world}");
        let text = blocks
            .iter()
            .fold(copy::blank(world, lang).text(), |text, it| {
                format!("{text}\n{it}\n")
            });
        assert_eq!(
            check_tasks(
                world_type,
                &read(&text, world).lesson,
                &text,
                &|_| Vec::new()
            ),
            [],
            "{text}"
        );
        let file = round_trip(&text, world);
        assert_eq!(round_trip(&file, world), file);
        let course = course(&[(TOML, ""), (EN, &file)]);
        assert_eq!(course::check::check(course.lessons()), [], "{file}");
        assert_eq!(course.check_staging(course.lessons()), [], "{file}");
    }
}
