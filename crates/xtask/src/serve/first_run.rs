//! The first run of `serve`, which makes one subject playable before the others compile.

use super::unfinished::playable_lessons;
use crate::build::{self, Profile};
use crate::process::root;
use crate::{subjects, tools};
use anyhow::{Context, Result};
use preview::Site;
use std::time::Instant;

/// The named subject, or else that of the curriculum's first lesson.
pub(crate) fn subject(named: Option<String>) -> Result<String> {
    let mut subjects = subjects::all(root())?.into_iter();
    let found = match named {
        Some(name) => subjects
            .find(|subject| subject.name == name)
            .with_context(|| {
                format!("there is no subject `{name}`; see `cargo xtask test --list`")
            }),
        None => {
            let world = first_world()?;
            subjects
                .find(|subject| subject.worlds.contains(&world))
                .with_context(|| format!("no subject has the first lesson's world, `{world}`"))
        }
    };
    Ok(found?.name)
}

fn first_world() -> Result<String> {
    let read = |file: &str| std::fs::read_to_string(root().join("lessons").join(file));
    let summary = read("SUMMARY.md")?;
    let link = summary
        .lines()
        .find_map(|line| line.strip_suffix(')')?.split_once("]("));
    let lesson = read(link.context("SUMMARY.md lists no lesson")?.1)?;
    let world = lesson.lines().find_map(|line| line.strip_prefix("world: "));
    Ok(world.context("the first lesson names no world")?.to_owned())
}

/// Builds the subject's site, and reports each stage. After an error the whole site is still built.
pub(crate) fn build(subject: &str, site: &Site, url: &str) {
    if let Err(error) = build_in_stages(subject, site, url) {
        eprintln!("error: {error:#}");
    }
    println!(
        "stage 3 of 3: compiling the other subjects and the laboratories, which takes longest"
    );
}

fn build_in_stages(subject: &str, site: &Site, url: &str) -> Result<()> {
    let start = Instant::now();
    std::thread::spawn(|| tools::prebuild("wasm-bind"));
    println!(
        "stage 1 of 3: rendering the lessons of `{subject}`; the first time, this takes a few minutes"
    );
    build::subject::build_pages(subject)?;
    site.reload();
    println!("stage 2 of 3: compiling their program; you can read them meanwhile");
    build::subject::build_playable(subject)?;
    site.reload();
    println!("playable after {} s:", start.elapsed().as_secs());
    for id in playable_lessons(&build::folder(Profile::Dev))? {
        println!("  {url}lessons/{id}/");
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_first_lesson_s_subject_is_built_first_unless_another_is_named() {
        assert_eq!(subject(None).unwrap(), "time");
        assert_eq!(subject(Some("timers".into())).unwrap(), "timers");
        assert!(subject(Some("nosuch".into())).is_err());
    }
}
