//! `cargo xtask serve`: builds the site and serves it on loopback.

use crate::build::{self, Profile};
use crate::process::root;
use crate::{subjects, tools, watch};
use anyhow::{Context, Result, ensure};
use preview::{Folder, Server, Site};
use std::path::PathBuf;
use std::process::ExitCode;
use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering::Relaxed};

pub const HELP: &str = "\
Usage: cargo xtask serve [subject] [--port N] [--release]
       cargo xtask serve --no-build [--dir dist] [--prefix /some/path/] [--port N]

Makes a quick build of the site, serves it on loopback as a plain static host would, and prints the URL. It then watches
the sources, rebuilds on changes, and reloads open pages. On the first run it serves the pages as soon as they are
readable, while the wasm programs still compile. The lessons of the first lesson's world become playable first, or those
of the named subject. Playgrounds and long experiments follow with the rest.

  --port N      the port (default: 8017, or a free one if that is taken; 0: any free one)
  --release     serve the optimised release build, compressed; it takes about twice as long and is not watched
  --dev         serve the quick build (the default)
  --no-build    serve an existing build
  --dir DIR     the folder to serve (default: dist)
  --prefix P    serve the site under this URL path
  --brotli N    the compression level of a release build, from 0 (fastest) to 11 (default: 6)";

/// The default compression level, which is typical of hosts that compress on the fly.
pub const BROTLI_LEVEL: u32 = 6;

/// The level in use. It is static because the server takes a plain function.
static LEVEL: AtomicU32 = AtomicU32::new(BROTLI_LEVEL);

/// The default port.
const PORT: u16 = 8017;

pub fn run(args: Vec<String>) -> Result<ExitCode> {
    let mut subject = None;
    let mut port = None;
    let mut profile = None;
    let mut build = true;
    let mut folder = None;
    let mut prefix = "/".to_string();
    let mut parser = lexopt::Parser::from_args(args);
    while let Some(arg) = parser.next()? {
        use lexopt::prelude::*;
        match arg {
            Long("port") => port = Some(parser.value()?.parse()?),
            Long("dev") => profile = Some(Profile::Dev),
            Long("release") => profile = Some(Profile::Release),
            Long("no-build") => build = false,
            Long("dir") => folder = Some(PathBuf::from(parser.value()?)),
            Long("brotli") => {
                let level = parser.value()?.parse()?;
                ensure!(level <= 11, "--brotli takes a level from 0 to 11");
                LEVEL.store(level, Relaxed);
            }
            Long("prefix") => {
                prefix =
                    format!("/{}/", parser.value()?.string()?.trim_matches('/')).replace("//", "/")
            }
            Value(name) if subject.is_none() => subject = Some(name.string()?),
            _ => return Err(arg.unexpected().into()),
        }
    }
    ensure!(
        folder.is_none() || !build,
        "--dir serves an existing build, so it requires --no-build"
    );
    // With `--no-build`, serve the release build by default.
    let usual = if build {
        Profile::Dev
    } else {
        Profile::Release
    };
    let profile = profile.unwrap_or(usual);
    let watches = build && profile == Profile::Dev;
    ensure!(
        watches || subject.is_none(),
        "a subject cannot be combined with --release or --no-build"
    );
    let is_first =
        subject.is_some() || (watches && !build::folder(profile).join("index.html").is_file());
    let mut first = Vec::new();
    if is_first {
        first = first_worlds(subject.as_deref())?;
        std::thread::spawn(|| tools::prebuild("wasm-bind"));
        build::build_pages_only()?;
    } else if build {
        build::build(profile)?;
    }
    let folder = folder.unwrap_or_else(|| build::folder(profile));
    ensure!(
        folder.join("index.html").is_file(),
        "{} holds no site; run `cargo xtask build`",
        folder.display()
    );
    let server = match port {
        Some(port) => Server::bind(port)?,
        None => Server::bind(PORT).or_else(|_| Server::bind(0))?,
    };
    println!("serving http://{}{prefix}", server.address());
    let site = Site::new(Folder(folder)).under(prefix);
    let site = Arc::new(match profile.is_quick() {
        true => site.live(),
        false => site.compressed(|bytes| compression::compressed(bytes, LEVEL.load(Relaxed)).ok()),
    });
    if watches {
        if is_first {
            println!(
                "the pages are readable now, and become interactive once the programs are built"
            );
        }
        let site = site.clone();
        std::thread::spawn(move || {
            if is_first {
                make_playable(&first, &site);
            }
            watch::rebuild_forever(&site, is_first);
        });
    }
    server.serve(site)?;
    Ok(ExitCode::SUCCESS)
}

/// The worlds of the named subject, or else the world of the curriculum's first lesson.
fn first_worlds(subject: Option<&str>) -> Result<Vec<String>> {
    if let Some(name) = subject {
        let found = subjects::all(root())?
            .into_iter()
            .find(|it| it.name == name);
        return Ok(found
            .with_context(|| {
                format!("there is no subject `{name}`; see `cargo xtask test --list`")
            })?
            .worlds);
    }
    let read = |file: &str| std::fs::read_to_string(root().join("lessons").join(file));
    let summary = read("SUMMARY.md")?;
    let link = summary
        .lines()
        .find_map(|line| line.strip_suffix(')')?.split_once("]("));
    let lesson = read(link.context("SUMMARY.md lists no lesson")?.1)?;
    let world = lesson.lines().find_map(|line| line.strip_prefix("world: "));
    Ok(vec![
        world.context("the first lesson names no world")?.to_owned(),
    ])
}

fn make_playable(worlds: &[String], site: &Site) {
    match build::incremental::build_lessons_of(worlds) {
        Ok(()) => {
            println!("the lessons of {} are playable", worlds.join(", "));
            site.reload();
        }
        Err(error) => eprintln!("error: {error:#}"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_first_lesson_s_world_is_built_first_unless_a_subject_is_named() {
        let first = first_worlds(None).unwrap();
        let subjects = subjects::all(root()).unwrap();
        assert!(subjects.iter().any(|it| it.worlds.contains(&first[0])));
        assert_eq!(first_worlds(Some("timers")).unwrap(), ["tasks", "timers"]);
        assert!(first_worlds(Some("nosuch")).is_err());
    }
}
