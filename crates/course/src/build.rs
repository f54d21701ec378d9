//! Writes a site to a folder, without harming files that the build did not write.
//!
//! The folder holds a list of the files that the last build wrote. A build replaces or removes only those, so `.git`,
//! `CNAME` and the like survive. It refuses a folder that has content but no list. All files are staged beside the
//! folder first, so an error in rendering or a full disk leaves the previous site as it was.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Component, Path};
use std::{fs, io};

use web::prerender::{BY_USE_WORKER, CATALOG, Catalog, ROBOTS, Swatches, offline};

use crate::assets::Content;
use crate::render::SERVICE_WORKER;
use crate::{Site, parallel};

/// The list of the files that a build wrote, one per line.
const FILE_LIST: &str = ".lockstep-build";

/// The size of a built site.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Built {
    /// Its HTML pages.
    pub pages: usize,
    /// All of its files.
    pub files: usize,
    /// Their total size.
    pub bytes: u64,
}

impl Site {
    /// Writes the site to `out`, ready for any static host and any sub-path. It does not check the lessons.
    ///
    /// # Errors
    /// If `out` has content that no build wrote, if a file that somebody added is in the way, or if writing fails.
    pub fn build(&self, out: &Path) -> io::Result<Built> {
        Ok(self.write(out)?.0)
    }

    /// Like [`Site::build`], with a sentence on what a first visit costs.
    pub fn build_and_weigh(&self, out: &Path) -> io::Result<(Built, String)> {
        let (built, catalog) = self.write(out)?;
        let [whole, heaviest] = [catalog.total_bytes(), catalog.heaviest_visit_bytes()]
            .map(|bytes| format!("{:.1} MB", bytes as f64 / 1e6));
        let cost = match self.is_offline_by_use {
            true => format!(
                "A first visit downloads up to {heaviest} with gzip; the whole site is {whole}."
            ),
            false => format!(
                "A first visit downloads the whole site, {whole} with gzip. With `offline = \"by-use\"` \
                 in lockstep.toml, it downloads up to {heaviest}."
            ),
        };
        Ok((built, cost))
    }

    fn write(&self, out: &Path) -> io::Result<(Built, Catalog)> {
        let mut paths = self.paths();
        paths.extend(self.is_offline_by_use.then_some(CATALOG));
        let previous = previous_files(out)?;
        // The author's own rules for crawlers take precedence.
        if out.join(ROBOTS).exists() && !previous.contains(ROBOTS) {
            paths.remove(ROBOTS);
        }
        for path in &paths {
            ensure_replaceable(out, path, &previous)?;
        }
        let mut files = self.render_all(paths.clone())?;
        let catalog = Catalog::new(&files, &self.book.summary);
        let worker = if self.is_offline_by_use {
            files.insert(CATALOG.to_owned(), catalog.to_json().into_bytes().into());
            BY_USE_WORKER.to_owned()
        } else {
            offline::worker(&files)
        };
        files.insert(SERVICE_WORKER.to_owned(), worker.into_bytes().into());

        fs::create_dir_all(out).map_err(about(out))?;
        let out = &out.canonicalize().map_err(about(out))?;
        // The parent may be read-only, as when the folder is mounted into a container.
        let stage_in = |folder: &Path| tempfile::TempDir::with_prefix_in(".lockstep-", folder);
        let stage = stage_in(out.parent().unwrap_or(out)).or_else(|_| stage_in(out));
        let stage = stage.map_err(about(out))?;
        let staged = |index: usize| stage.path().join(index.to_string());
        for (index, content) in files.values().enumerate() {
            fs::write(staged(index), content).map_err(about(stage.path()))?;
        }

        // If the build is interrupted, the next one must still know the old files and the new.
        let both = previous.iter().map(String::as_str).chain(paths.clone());
        write_list(out, both.collect())?;
        for (index, path) in files.keys().enumerate() {
            let file = out.join(path);
            move_file(&staged(index), &file).map_err(about(&file))?;
        }
        for path in previous.iter().filter(|path| !files.contains_key(*path)) {
            remove(out, path)?;
        }
        write_list(out, paths)?;
        let built = Built {
            pages: files.keys().filter(|path| path.ends_with(".html")).count(),
            files: files.len(),
            bytes: files.values().map(|content| content.len() as u64).sum(),
        };
        Ok((built, catalog))
    }

    /// Renders these files, on one thread per CPU.
    fn render_all(&self, paths: BTreeSet<&str>) -> io::Result<BTreeMap<String, Content>> {
        let paths = Vec::from_iter(paths);
        let contents = parallel::map(&paths, |path| self.content(path, Swatches::All));
        let mut files = BTreeMap::new();
        for (path, content) in paths.into_iter().zip(contents) {
            files.extend(content?.map(|content| (path.to_owned(), content)));
        }
        Ok(files)
    }
}

/// The files that the last build wrote; none if the folder is missing or empty.
fn previous_files(out: &Path) -> io::Result<BTreeSet<String>> {
    let list = out.join(FILE_LIST);
    if list.is_file() {
        let text = fs::read_to_string(&list).map_err(about(&list))?;
        let is_name = |part: Component| matches!(part, Component::Normal(_));
        let is_inside = |path: &&str| !path.is_empty() && Path::new(path).components().all(is_name);
        return Ok(text.lines().filter(is_inside).map(str::to_owned).collect());
    }
    if out.exists() && !folders::is_empty(out).map_err(about(out))? {
        return Err(io::Error::other(format!(
            "{} is not empty, and `lockstep build` did not create it: choose another folder, or empty it",
            out.display()
        )));
    }
    Ok(BTreeSet::new())
}

/// Refuses a path that is taken by somebody else's file, or that leads through a link.
fn ensure_replaceable(out: &Path, path: &str, previous: &BTreeSet<String>) -> io::Result<()> {
    let is_foreign = |part: &&Path| match fs::symlink_metadata(out.join(part)) {
        Err(_) => false,
        Ok(found) if *part == Path::new(path) => !found.is_file() || !previous.contains(path),
        Ok(found) => !found.is_dir(),
    };
    match with_parents(path).find(is_foreign) {
        Some(part) => Err(io::Error::other(format!(
            "{} is in the way, and `lockstep build` did not create it: move it, or choose another folder",
            out.join(part).display()
        ))),
        None => Ok(()),
    }
}

/// `a/b/c`, `a/b`, `a`.
fn with_parents(path: &str) -> impl Iterator<Item = &Path> {
    let ancestors = Path::new(path).ancestors();
    ancestors.filter(|part| !part.as_os_str().is_empty())
}

fn move_file(from: &Path, to: &Path) -> io::Result<()> {
    fs::create_dir_all(to.parent().unwrap_or(to))?;
    // A rename cannot cross file systems.
    fs::rename(from, to).or_else(|_| fs::copy(from, to).map(drop))
}

/// Removes a file of an earlier build, and the folders that this leaves empty.
fn remove(out: &Path, path: &str) -> io::Result<()> {
    let file = out.join(path);
    if with_parents(path).any(|part| out.join(part).is_symlink()) || !file.is_file() {
        return Ok(());
    }
    fs::remove_file(&file).map_err(about(&file))?;
    for folder in with_parents(path).skip(1) {
        // This fails, as it should, if the folder has other files.
        let _ = fs::remove_dir(out.join(folder));
    }
    Ok(())
}

fn write_list(out: &Path, paths: BTreeSet<&str>) -> io::Result<()> {
    let lines: String = paths.into_iter().flat_map(|path| [path, "\n"]).collect();
    let list = out.join(FILE_LIST);
    fs::write(&list, lines).map_err(about(&list))
}

/// Adds the path to an I/O error, which does not include it.
fn about(path: &Path) -> impl Fn(io::Error) -> io::Error + '_ {
    move |error| io::Error::new(error.kind(), format!("{}: {error}", path.display()))
}
