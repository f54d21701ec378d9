//! `lockstep new`: creates a course with one lesson, from the files in template/ or from one of ours.

use crate::embedded;
use crate::folder::shell_word;
use crate::terminal::say;
use anyhow::{Context, Result, anyhow, ensure};
use course::{CONFIG_FILE, LESSONS_FOLDER};
use folders::{is_from_file_manager, list_without};
use lesson::Lesson;
use notebook::copy;
use std::fs;
use std::hash::{BuildHasher, RandomState};
use std::path::{Path, PathBuf};
use std::process::ExitCode;

#[derive(clap::Args)]
pub(crate) struct Args {
    /// The folder to create; it may exist if it is empty
    #[arg(default_value = ".")]
    dir: PathBuf,
    /// The course's languages: en, zh, or en,zh
    #[arg(long, value_delimiter = ',', default_value = "en", value_parser = ["en", "zh"])]
    lang: Vec<String>,
    /// The course's title [default: the folder's name]
    #[arg(long, value_parser = clap::builder::NonEmptyStringValueParser::new())]
    title: Option<String>,
    /// Start from a copy of one of Lockstep's lessons, such as new-leader
    #[arg(long, value_name = "LESSON")]
    from: Option<String>,
}

pub(crate) fn run(args: Args) -> Result<ExitCode> {
    let dir = &args.dir;
    ensure!(
        !dir.exists() || is_empty(dir)?,
        "`{}` already exists and is not an empty folder",
        dir.display()
    );
    let has = |lang| args.lang.iter().any(|it| it == lang);
    let (languages, template): (&str, &[(&str, &str)]) = match (has("en"), has("zh")) {
        (true, false) => (r#"["en"]"#, &[("en", ENGLISH)]),
        (true, true) => (r#"["en", "zh"]"#, &[("en", ENGLISH), ("zh", TRANSLATION)]),
        (false, _) => (r#"["zh"]"#, &[("zh", CHINESE)]),
    };
    let id = args.from.as_deref().map_or("first", lesson_id);
    let mut lessons = Vec::from_iter(template.iter().map(|&(lang, text)| (lang, text.to_owned())));
    if args.from.is_some() {
        copy_lesson(id, &mut lessons)?;
    }
    let could_not_create = |path: &Path| format!("could not create `{}`", path.display());
    fs::create_dir_all(dir).with_context(|| could_not_create(dir))?;
    let absolute = dir.canonicalize()?;
    let name = absolute.file_name().unwrap_or_default().to_string_lossy();

    let config = include_str!("../template/lockstep.toml")
        .replace("{languages}", languages)
        .replace("{id}", &unique_id(&name))
        .replace("{title}", &escaped(args.title.as_deref().unwrap_or(&name)));
    let mut files = vec![
        (CONFIG_FILE.to_owned(), config.as_str()),
        (".gitignore".to_owned(), "/dist\n"),
    ];
    for (lang, text) in &lessons {
        files.push((format!("{LESSONS_FOLDER}/{id}/{lang}.md"), text));
    }
    for (path, text) in files {
        let file = dir.join(path);
        fs::create_dir_all(file.parent().unwrap_or(dir))
            .and_then(|()| fs::write(&file, text))
            .with_context(|| could_not_create(&file))?;
    }
    say(format_args!(
        "Created a course in {}\nRun `lockstep serve {}`, then edit {}",
        dir.display(),
        shell_word(dir),
        dir.join(LESSONS_FOLDER)
            .join(id)
            .join(format!("{}.md", lessons[0].0))
            .display()
    ));
    Ok(ExitCode::SUCCESS)
}

/// A lesson's id, given that or the address of its page.
fn lesson_id(named: &str) -> &str {
    let path = named.split(['#', '?']).next().unwrap_or(named);
    path.trim_end_matches('/')
        .rsplit('/')
        .next()
        .unwrap_or(named)
}

/// Replaces the text of each language's file with that of one of our lessons. The first file has the cells.
fn copy_lesson(id: &str, files: &mut [(&str, String)]) -> Result<()> {
    let ours = embedded::lessons();
    let [english, chinese] = ["en", "zh"].map(|lang| ours.get(&format!("{id}/{lang}.md")));
    let (english, chinese) = english.zip(chinese).with_context(|| {
        format!("Lockstep has no lesson `{id}`; a lesson's id is the last part of its address, such as `new-leader`")
    })?;
    let lesson = Lesson::parse(english, id)
        .map_err(|errors| anyhow!("the built-in lesson is broken: {errors:?}"))?;
    let (main, translations) = files.split_first_mut().expect("a course has a language");
    let prose = (main.0 == "zh").then_some(chinese.as_str());
    main.1 = copy::of_lesson(&lesson, english, prose).file(&lesson);
    for (_, text) in translations {
        *text = copy::of_translation(chinese).text();
    }
    Ok(())
}

const ENGLISH: &str = include_str!("../template/en.md");
const TRANSLATION: &str = include_str!("../template/translation.md");
const CHINESE: &str = include_str!("../template/zh.md");

/// Whether this is a folder with nothing in it but what `git init` or a file manager leaves.
fn is_empty(dir: &Path) -> Result<bool> {
    if !dir.is_dir() {
        return Ok(false);
    }
    let entries = list_without(dir, |name| name == ".git" || is_from_file_manager(name))
        .with_context(|| format!("could not read `{}`", dir.display()))?;
    Ok(entries.is_empty())
}

/// The name as an id, with a random suffix: two folders named `course` must not share their learners' saved work.
fn unique_id(name: &str) -> String {
    let name = name.to_ascii_lowercase();
    let words = name.split(|letter: char| !letter.is_ascii_alphanumeric());
    let words = Vec::from_iter(words.filter(|word| (1..=12).contains(&word.len())).take(2));
    let stem = match words.is_empty() {
        true => "course".to_owned(),
        false => words.join("-"),
    };
    format!(
        "{stem}-{:06x}",
        RandomState::new().hash_one(&stem) & 0xff_ffff
    )
}

/// The text as the inside of a TOML string.
fn escaped(text: &str) -> String {
    let text = text.replace(char::is_control, " ");
    text.replace('\\', "\\\\").replace('"', "\\\"")
}
