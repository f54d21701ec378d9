//! `serve`: looks for changed files a few times a second, builds, and lets open pages reload.
//!
//! Times of change are polled: a few hundred files take a millisecond, and no watcher differs from one system to the next.

use crate::build::{self, Profile};
use crate::process::root;
use crate::server::Site;
use anyhow::Result;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::time::{Duration, SystemTime};

/// The sources of the site. xtask is not among it: restart it yourself.
const SOURCES: &[&str] = &["crates", "web", "lessons", "index.html", "Cargo.toml"];

const PAUSE: Duration = Duration::from_millis(150);

/// Builds whenever something has changed, and at once if there is something to be built.
pub fn rebuild_for_ever(site: &Site, at_once: bool) {
    println!("watching {}", SOURCES.join(", "));
    let mut built = if at_once { Times::new() } else { times() };
    // What was edited and is not on the site: more than the last edit, where one before could not be built.
    let mut edited = (!at_once).then(BTreeSet::new);
    loop {
        std::thread::park_timeout(PAUSE);
        let now = times();
        if now == built {
            continue;
        }
        edited = edited.zip(changed(&built, &now)).map(|(a, b)| &a | &b);
        built = now;
        match make(edited.as_ref()) {
            Ok(()) => {
                edited = Some(BTreeSet::new());
                println!("built");
                site.rebuilt();
            }
            Err(error) => eprintln!("error: {error:#}"),
        }
    }
}

/// Builds the site, or less where it is known what was edited and that is enough.
fn make(edited: Option<&BTreeSet<PathBuf>>) -> Result<()> {
    match edited.map(build::edit::mend).transpose()? {
        Some(true) => Ok(()),
        _ => build::build(Profile::Dev),
    }
}

/// The files that were edited; none if some came or went.
fn changed(before: &Times, now: &Times) -> Option<BTreeSet<PathBuf>> {
    let edited = now
        .iter()
        .filter(|&(file, time)| before.get(file) != Some(time));
    before
        .keys()
        .eq(now.keys())
        .then(|| edited.map(|(file, _)| file.clone()).collect())
}

/// Temporary files of editors: `.en.md.swp`, `en.md~`, `4913`.
fn is_passing(file: &Path) -> bool {
    let name = file.file_name().unwrap_or_default().to_string_lossy();
    name.starts_with('.') || name.ends_with('~') || !name.contains('.')
}

/// When each file was changed.
type Times = BTreeMap<PathBuf, Option<SystemTime>>;

fn times() -> Times {
    let mut files = Vec::new();
    for source in SOURCES {
        let path = root().join(source);
        if path.is_dir() {
            // A folder that vanishes while we look is seen at the next look.
            files.extend(build::files(&path).unwrap_or_default());
        } else {
            files.push(path);
        }
    }
    files.retain(|file| !is_passing(file));
    let changed = |file: &PathBuf| file.metadata().and_then(|data| data.modified()).ok();
    let times = files.into_iter().map(|file| (file.clone(), changed(&file)));
    times.collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn edited_files_are_told_unless_some_came_or_went() {
        let at = |names: &[&str], second| -> Times {
            let time = SystemTime::UNIX_EPOCH + Duration::from_secs(second);
            names.iter().map(|name| (name.into(), Some(time))).collect()
        };
        let before = at(&["a.md", "b.md"], 1);
        let mut now = before.clone();
        now.extend(at(&["b.md"], 2));
        assert_eq!(changed(&before, &now), Some(["b.md".into()].into()));
        now.extend(at(&["c.md"], 2));
        assert_eq!(changed(&before, &now), None);
    }
}
