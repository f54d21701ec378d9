//! The catalog of a site that is offline by use: each file's hash and size, and what it needs.
//!
//! `web/js/offline/` reads it to save a page or a track, and to tell what an update costs. Saved pages
//! read later catalogs with their old script, so the format may only gain fields.
//!
//! Thumbnails and the search index have stable names, so that editing a lesson changes no other
//! page.

use std::collections::{BTreeMap, BTreeSet};
use std::io::Write;

use flate2::Compression;
use flate2::write::GzEncoder;
use lesson::{Summary, Track};
use serde::Serialize;
use shell::crawler_files::{LESSON_PREVIEWS, PREVIEW_IMAGE, ROBOTS, SITEMAP};
use shell::offline::short_hash;
use shell::practice;

use super::offline_page::PAGE_HASH;
use crate::page::{LABORATORIES_PATH, LOAD_PATH, SHUFFLE_PATH, lesson_path};
use crate::site::footer::OFFLINE_PATH;

/// The catalog's path from the site's root.
pub const CATALOG: &str = "offline.json";

/// The service worker that goes with a catalog.
pub const BY_USE_WORKER: &str = concat!(
    include_str!("../../js/service-worker/sw-cache.js"),
    include_str!("../../js/service-worker/sw-host.js"),
    include_str!("../../js/service-worker/sw-by-use.js"),
);

/// The optional parts that are saved with a page before it has used them.
const ESSENTIAL_PARTS: [&str; 7] = [
    "interaction",
    "saved_work",
    "export",
    "notes",
    "review",
    "timeline",
    "shuffle_runs",
];

/// The files of a site, and the pages of each track.
#[derive(Serialize)]
pub struct Catalog {
    files: Vec<Entry>,
    tracks: BTreeMap<String, Vec<String>>,
}

#[derive(Serialize)]
struct Entry {
    /// A page is listed by its folder, as in links.
    path: String,
    hash: String,
    /// The size with gzip.
    bytes: usize,
    /// The indexes of the files that are always saved with this one.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    needs: BTreeSet<usize>,
    /// Those that are saved once they are used, or with a track.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    extras: BTreeSet<usize>,
}

impl Catalog {
    /// Lists finished files, keyed by their path from the root.
    #[must_use]
    pub fn new(files: &BTreeMap<String, impl AsRef<[u8]>>, summary: &Summary) -> Catalog {
        let listed = || files.iter().filter(|(path, _)| is_saved(path));
        let indexes = listed().map(|(path, _)| path.as_str()).zip(0..).collect();
        let entries = listed().map(|(path, content)| Entry::new(path, content.as_ref(), &indexes));
        let tracks = summary.tracks.iter();
        let tracks = tracks.map(|track| (track.id.clone(), pages_of(track, summary)));
        Catalog {
            files: entries.collect(),
            tracks: tracks.collect(),
        }
    }

    /// The content of [`CATALOG`].
    #[must_use]
    pub fn to_json(&self) -> String {
        serde_json::to_string(self).expect("strings and numbers serialise")
    }

    /// The size of the whole site, with gzip.
    #[must_use]
    pub fn total_bytes(&self) -> usize {
        self.files.iter().map(|file| file.bytes).sum()
    }

    /// The size of a first visit to the heaviest page, with gzip.
    #[must_use]
    pub fn heaviest_visit_bytes(&self) -> usize {
        let list = self.files.iter().position(|file| file.path == OFFLINE_PATH);
        let pages = (0..self.files.len()).filter(|at| !self.files[*at].path.starts_with("assets/"));
        let visits =
            pages.map(|page| self.bytes_with_needs(list.into_iter().chain([page]).collect()));
        let overhead = gzipped_len((self.to_json() + BY_USE_WORKER).as_bytes());
        overhead + visits.max().unwrap_or(0)
    }

    fn bytes_with_needs(&self, mut queue: Vec<usize>) -> usize {
        let mut seen = BTreeSet::new();
        while let Some(index) = queue.pop() {
            if seen.insert(index) {
                queue.extend(&self.files[index].needs);
            }
        }
        seen.iter().map(|index| self.files[*index].bytes).sum()
    }
}

impl Entry {
    fn new(path: &str, content: &[u8], indexes: &BTreeMap<&str, usize>) -> Entry {
        let mut entry = Entry {
            path: path.trim_end_matches("index.html").to_owned(),
            hash: short_hash(content),
            bytes: gzipped_len(content),
            needs: BTreeSet::new(),
            extras: BTreeSet::new(),
        };
        let text = str::from_utf8(content).unwrap_or_default();
        let index = |path: String| indexes.get(path.as_str());
        if path.ends_with("index.html") {
            entry.read_page(text, indexes);
        } else if path.ends_with(".js") {
            let programs = text.split('\'').filter(|name| name.ends_with(".wasm"));
            entry
                .needs
                .extend(programs.filter_map(|name| index(format!("assets/{name}"))));
        } else if let Some(folder) = path.strip_suffix("picture.svg") {
            // The home page swaps a picture for its film.
            entry.needs.extend(index(format!("{folder}film.svg")));
        }
        entry
    }

    /// A page's HTML names, in quotes, every file that it may load.
    fn read_page(&mut self, html: &str, indexes: &BTreeMap<&str, usize>) {
        if let Some((_, rest)) = html.split_once(PAGE_HASH) {
            self.hash = rest.chars().take_while(char::is_ascii_hexdigit).collect();
        }
        let page = self.path.trim_start_matches("zh/");
        for tag in html.split('<') {
            for url in tag.split('"').filter(|url| !url.ends_with("index.html")) {
                let file = url.trim_start_matches(['.', '/']);
                match indexes.get(file) {
                    Some(index) if is_needed(page, tag, file) => self.needs.insert(*index),
                    Some(index) if is_extra(page, file) => self.extras.insert(*index),
                    _ => continue,
                };
            }
        }
    }
}

/// A track's lessons, and then the pages that they lead to.
fn pages_of(track: &Track, summary: &Summary) -> Vec<String> {
    let lessons = track.lessons.iter();
    let after = lessons.flat_map(|id| practice::pages_after(id, summary));
    let mut after = BTreeSet::from_iter(after);
    let own = Vec::from_iter(track.lessons.iter().map(|id| lesson_path(id)));
    after.retain(|path| !own.contains(path));
    own.into_iter().chain(after).collect()
}

/// No page loads the files for crawlers, and an address that is not saved has its own page.
fn is_saved(path: &str) -> bool {
    ![SITEMAP, ROBOTS, PREVIEW_IMAGE, CATALOG, "sw.js"].contains(&path)
        && !path.starts_with(LESSON_PREVIEWS)
        && !path.ends_with("404.html")
}

/// Whether a page's cells, pictures, saved work or export need a file that `tag` names.
fn is_needed(page: &str, tag: &str, file: &str) -> bool {
    let name = file.trim_start_matches("assets/");
    let name = name.split('-').next().unwrap_or_default();
    if tag.starts_with("link rel=\"optional-part\"") {
        let drawing = name.strip_prefix("draw_");
        let is_complete_drawing = drawing.is_some_and(|world| !world.contains('_'));
        return is_complete_drawing || ESSENTIAL_PARTS.contains(&name);
    }
    if tag.starts_with("link rel=\"experiment-style\"")
        || tag.starts_with("link rel=\"world-part\"")
    {
        return false;
    }
    let is_loaded = tag.starts_with("link ") || tag.contains(" src=\"");
    // These two laboratories can run nothing without their worker.
    (is_loaded && !file.ends_with("thumbnail.svg"))
        || (name == "worker" && [SHUFFLE_PATH, LOAD_PATH].contains(&page))
}

/// Every page names the search index and the trace worker, but no lesson needs them.
fn is_extra(page: &str, file: &str) -> bool {
    !file.starts_with("search-")
        && (!file.starts_with("assets/trace_worker") || page.starts_with(LABORATORIES_PATH))
}

fn gzipped_len(content: &[u8]) -> usize {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::default());
    let written = encoder.write_all(content).and_then(|()| encoder.finish());
    written.expect("a vector takes any bytes").len()
}
