//! `cargo xtask serve`: builds the site and serves it on loopback.

mod first_run;
mod unfinished;

use crate::build::{self, Profile};
use crate::watch;
use anyhow::{Result, ensure};
use preview::{Folder, Server, Site};
use std::path::PathBuf;
use std::process::ExitCode;
use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering::Relaxed};
use unfinished::Unfinished;

pub(crate) const HELP: &str = "\
Usage: cargo xtask serve [subject] [--port N] [--release]
       cargo xtask serve --no-build [--dir dist] [--prefix /some/path/] [--port N]

Makes a quick build of the site, serves it on loopback as a plain static host would, and prints the URL. It then watches
the sources, rebuilds on changes, and reloads open pages.

The first run builds one subject before all others: the named one, or that of the first lesson. You can play its lessons
and playgrounds while the rest compiles; its workshops and long experiments follow with the rest. A page that is not
built yet says so, and reloads when it is.

  --port N      the port (default: 8017, or a free one if that is taken; 0: any free one)
  --release     serve the optimised release build, compressed; it takes about twice as long and is not watched
  --dev         serve the quick build (the default)
  --no-build    serve an existing build
  --dir DIR     the folder to serve (default: dist)
  --prefix P    serve the site under this URL path
  --brotli N    the compression level of a release build, from 0 (fastest) to 11 (default: 6)";

/// The default compression level, which is typical of hosts that compress on the fly.
pub(crate) const BROTLI_LEVEL: u32 = 6;

/// The level in use. It is static because the server takes a plain function.
static LEVEL: AtomicU32 = AtomicU32::new(BROTLI_LEVEL);

/// The default port.
const PORT: u16 = 8017;

pub(crate) fn run(args: Vec<String>) -> Result<ExitCode> {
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
    let folder = folder.unwrap_or_else(|| build::folder(profile));
    let is_built = || folder.join("index.html").is_file();
    let first = match watches && (subject.is_some() || !is_built()) {
        true => Some(first_run::subject(subject)?),
        false => None,
    };
    if first.is_none() {
        if build {
            build::build(profile)?;
        }
        ensure!(
            is_built() || folder.join("lessons").is_dir(),
            "{} holds no site; run `cargo xtask build`",
            folder.display()
        );
    }
    let server = match port {
        Some(port) => Server::bind(port)?,
        None => Server::bind(PORT).or_else(|_| Server::bind(0))?,
    };
    let url = format!("http://{}{prefix}", server.address());
    println!("serving {url}");
    let site = match first {
        Some(_) => Site::new(Unfinished::new(folder, prefix.clone())),
        None => Site::new(Folder(folder)),
    };
    let site = site.under(prefix);
    let site = Arc::new(match profile.is_quick() {
        true => site.live(),
        false => site.compressed(|bytes| compression::compressed(bytes, LEVEL.load(Relaxed)).ok()),
    });
    if watches {
        let site = site.clone();
        std::thread::spawn(move || {
            if let Some(subject) = &first {
                first_run::build(subject, &site, &url);
            }
            watch::rebuild_forever(&site, first.is_some());
        });
    }
    server.serve(site)?;
    Ok(ExitCode::SUCCESS)
}
