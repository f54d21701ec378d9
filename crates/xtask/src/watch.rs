//! The development loop of `serve`: waits for a change, rebuilds, and reloads open pages.

use crate::build::{self, Profile};
use crate::process::root;
use anyhow::Result;
use preview::{Site, Watcher};
use std::collections::BTreeSet;
use std::path::PathBuf;

/// The watched paths. A change to xtask itself needs a manual restart.
const SOURCES: &[&str] = &[
    "crates",
    "subjects",
    "web",
    "lessons",
    "index.html",
    "Cargo.toml",
];

/// Rebuilds on every change, and also immediately if `at_once` is set.
pub(crate) fn rebuild_forever(site: &Site, at_once: bool) {
    println!("watching {}", SOURCES.join(", "));
    let mut watcher = Watcher::new(SOURCES.iter().map(|source| root().join(source)));
    // The edited files that the site does not reflect yet. They accumulate across failed builds.
    let mut edited = match at_once {
        true => None,
        false => watcher.wait().edited(),
    };
    loop {
        match rebuild(edited.as_ref()) {
            Ok(()) => {
                edited = Some(BTreeSet::new());
                println!("built: every page is playable");
                site.reload();
            }
            Err(error) => eprintln!("error: {error:#}"),
        }
        edited = edited.zip(watcher.wait().edited()).map(|(a, b)| &a | &b);
    }
}

/// Patches the site if the edited files are known and allow it; otherwise does a full build.
fn rebuild(edited: Option<&BTreeSet<PathBuf>>) -> Result<()> {
    match edited
        .map(build::incremental::rebuild_changed)
        .transpose()?
    {
        Some(true) => Ok(()),
        _ => build::build(Profile::Dev),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_source_of_the_assets_is_watched() {
        for path in build::sources::paths(root()).unwrap() {
            let is_watched = SOURCES.iter().any(|it| path.starts_with(root().join(it)));
            // A build may write the lock file, which would start another.
            assert!(is_watched || path.ends_with("Cargo.lock"), "{path:?}");
        }
    }
}
