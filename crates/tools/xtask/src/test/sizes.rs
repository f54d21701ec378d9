//! Transfer sizes after brotli, checked against a limit for each world, each optional part, the shared files and the total.
//!
//! The limits apply at the level that `serve` uses, which takes seconds. The highest level takes minutes, so only
//! `cargo xtask bench --weights` uses it.
//!
//! Raise a limit only in a commit of its own that says why.

use super::outcome::Outcome;
use crate::build::files;
use crate::process::{parallel_map, root};
use crate::serve::BROTLI_LEVEL;
use crate::subjects;
use anyhow::{Context, Result, ensure};
use compression::compressed;
use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

/// What every lesson loads before its world.
const COMMON: &str = "every lesson";
const COMMON_FILES: [&str; 7] = [
    "page", "shared", "lesson", "style", "theme", "waiting", "language",
];

/// The sum of all programs and styles.
const TOTAL: &str = "total";

/// The limits in KiB. A name covers its WebAssembly, its script and its stylesheet; an asset without a limit fails. Worlds
/// and their optional parts have theirs in their subject's `sizes.txt`.
const LIMITS: &[(&str, u64)] = &[
    (COMMON, 537),
    (TOTAL, 16_380),
    // Optional parts of every world.
    ("exercise", 69),
    ("experiment", 123),
    ("export", 90),
    ("interaction", 92),
    ("judge", 18),
    ("notebook", 243),
    ("notes", 28),
    ("playground", 64),
    ("review", 26),
    ("saved_work", 49),
    ("site_search", 17),
    ("timeline", 15),
    ("workbench", 61),
    // Other pages, and the workers.
    ("client_laboratory", 120),
    ("client_worker", 1_352),
    ("history_laboratory", 39),
    ("history_worker", 163),
    ("home", 284),
    ("laboratory", 288),
    ("load_laboratory", 158),
    ("offline", 10),
    ("orders_worker", 563),
    ("print", 5),
    ("raft_laboratory", 135),
    ("raft_worker", 1_619),
    ("report", 1),
    ("script_worker", 468),
    ("shuffle_runs", 27),
    ("trace_laboratory", 59),
    ("trace_worker", 205),
    ("worker", 140),
];

/// The compressed size of one file.
struct File {
    path: String,
    bytes: u64,
}

impl File {
    /// The name of its limit: `raft` for `assets/raft_style-0123.css`.
    fn group(&self) -> Option<&str> {
        let (name, _hash) = self.path.strip_prefix("assets/")?.rsplit_once('-')?;
        Some(match name.trim_end_matches("_style") {
            name if COMMON_FILES.contains(&name) => COMMON,
            "lab" => "laboratory",
            // All drawings of a world share the limit `draw_<world>`.
            name if name.starts_with("draw_") => match name.match_indices('_').nth(1) {
                Some((panel, _)) => &name[..panel],
                None => name,
            },
            name => name,
        })
    }
}

/// The level at which hosts compress files ahead of time.
const PRECOMPRESSED: u32 = 11;

/// The site's programs and styles, compressed at `level`.
fn code(site: &Path, level: u32) -> Result<Vec<File>> {
    let is_code = |file: &Path| {
        file.extension()
            .is_some_and(|it| it == "wasm" || it == "js" || it == "css")
    };
    let code = files(site)?.into_iter().filter(|file| is_code(file));
    parallel_map(code.collect(), |file| {
        let path = file
            .strip_prefix(site)?
            .to_string_lossy()
            .replace('\\', "/");
        let bytes = compressed(&fs::read(&file)?, level)?.len() as u64;
        Ok(File { path, bytes })
    })
}

/// Bytes by the name of their limit.
fn by_group(code: &[File]) -> BTreeMap<&str, u64> {
    let mut sizes = BTreeMap::from([(TOTAL, code.iter().map(|file| file.bytes).sum())]);
    for (group, file) in code.iter().filter_map(|file| Some((file.group()?, file))) {
        *sizes.entry(group).or_default() += file.bytes;
    }
    sizes
}

/// Prints the weights of a precompressed site.
pub(crate) fn print_weights(site: &Path) -> Result<()> {
    let code = code(site, PRECOMPRESSED)?;
    let mut lessons = Vec::new();
    for entry in folders::list(site.join("lessons"))? {
        if entry.file_type().is_dir() {
            lessons.push(entry.file_name().to_string_lossy().into_owned());
        }
    }
    let mut visits = parallel_map(lessons, |lesson| {
        let weight = |folder| {
            let page = site.join(folder).join(&lesson).join("index.html");
            first_visit(&fs::read_to_string(page)?, &code)
        };
        Ok(([weight("lessons")?, weight("zh/lessons")?], lesson))
    })?;
    visits.sort();
    println!("English Chinese  KiB that a first visit downloads before any input");
    for (bytes, lesson) in visits {
        let [english, chinese] = bytes.map(kibibytes);
        println!("{english:7.1} {chinese:7.1}  {lesson}");
    }
    println!("\n{:>7}  own files", "KiB");
    for (group, bytes) in by_group(&code) {
        println!("{:7.1}  {group}", kibibytes(bytes));
    }
    Ok(())
}

pub(crate) fn check(site: &Path) -> Result<Outcome> {
    let code = code(site, BROTLI_LEVEL)?;
    let sizes = by_group(&code);
    let limits = limits()?;
    println!("\n{:>7} {:>6}", "KiB", "limit");
    for (group, bytes) in &sizes {
        println!(
            "{:7.1} {:6}  {group}",
            kibibytes(*bytes),
            limit(&limits, group)
        );
    }
    let over = over_limit(&limits, &sizes);
    let note = match over.is_empty() {
        true => format!("total {:.0} KiB", kibibytes(sizes[TOTAL])),
        false => format!("over the limit: {}", over.join(", ")),
    };
    let counts = ((sizes.len() - over.len()) as u64, over.len() as u64);
    Ok(Outcome::counted(Some(counts), over.is_empty()).with_note(note))
}

/// KiB by name.
type Limits = BTreeMap<String, u64>;

/// [`LIMITS`] and those of the subjects. Every world must have one.
fn limits() -> Result<Limits> {
    let mut limits: Limits = LIMITS
        .iter()
        .map(|(name, it)| (name.to_string(), *it))
        .collect();
    for subject in subjects::all(root())? {
        let file = folders::relative(root(), &subject.folder.join("sizes.txt"));
        let text = fs::read_to_string(root().join(&file))
            .with_context(|| format!("could not read {file}"))?;
        let lines = text.lines().filter_map(|line| line.split('#').next());
        for line in lines.map(str::trim).filter(|line| !line.is_empty()) {
            let row = line.split_once(char::is_whitespace);
            let row = row.and_then(|(name, limit)| Some((name, limit.trim().parse().ok()?)));
            let (name, limit) =
                row.with_context(|| format!("{file}: `{line}` is not a name and a number of KiB"))?;
            ensure!(
                limits.insert(name.to_owned(), limit).is_none(),
                "{file}: {name} already has a limit"
            );
        }
        for world in &subject.worlds {
            ensure!(
                limits.contains_key(world),
                "{file} has no limit for {world}"
            );
        }
    }
    Ok(limits)
}

fn limit(limits: &Limits, group: &str) -> u64 {
    limits.get(group).copied().unwrap_or(0)
}

fn over_limit<'a>(limits: &Limits, sizes: &BTreeMap<&'a str, u64>) -> Vec<&'a str> {
    let over = sizes
        .iter()
        .filter(|(group, bytes)| **bytes > limit(limits, group) * 1024);
    over.map(|(group, _)| *group).collect()
}

/// The bytes that a page downloads before any input. That includes the part `interaction`, which
/// follows as soon as the page is interactive.
fn first_visit(html: &str, code: &[File]) -> Result<u64> {
    let head = html.split("</head>").next().unwrap_or_default();
    let tags: Vec<&str> = head
        .lines()
        .filter(|tag| !tag.contains("\"optional-part\"") || tag.contains("\"interaction\""))
        // These name workers, which start on demand.
        .filter(|tag| !tag.starts_with("<meta"))
        .collect();
    // The page's script fetches the entry module by itself.
    let is_loaded = |file: &&File| {
        file.path.starts_with("assets/page-") || tags.iter().any(|tag| tag.contains(&file.path))
    };
    let bytes: u64 = code.iter().filter(is_loaded).map(|file| file.bytes).sum();
    Ok(bytes + compressed(html.as_bytes(), PRECOMPRESSED)?.len() as u64)
}

fn kibibytes(bytes: u64) -> f64 {
    bytes as f64 / 1024.0
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_small_world_fails_at_its_own_limit_and_a_new_one_needs_a_limit() {
        let limits = limits().unwrap();
        let timers = limit(&limits, "timers") * 1024;
        assert!(over_limit(&limits, &BTreeMap::from([("timers", timers)])).is_empty());
        let sizes = BTreeMap::from([("timers", timers + 1), ("new", 1), ("raft", timers + 1)]);
        assert_eq!(over_limit(&limits, &sizes), ["new", "timers"]);
    }

    #[test]
    fn a_first_visit_counts_what_the_page_downloads_without_input() {
        let code = [
            "page-0.wasm",
            "search-1.wasm",
            "sql-2.wasm",
            "export-3.wasm",
            "interaction-4.wasm",
            "raft_worker-5.js",
        ];
        let code = code.map(|name| File {
            path: format!("assets/{name}"),
            bytes: 1_000_000,
        });
        let html = "<link rel=\"part\" href=\"assets/search-1.wasm\">\n\
            <link rel=\"part\" data-part=\"sql\" href=\"assets/sql-2.wasm\">\n\
            <link rel=\"optional-part\" data-part=\"interaction\" href=\"assets/interaction-4.wasm\">\n\
            <meta name=\"worker\" content=\"assets/raft_worker-5.js\">\n\
            <link rel=\"optional-part\" data-part=\"export\" href=\"assets/export-3.wasm\">\n</head>";
        assert_eq!(first_visit(html, &code).unwrap() / 1_000_000, 4);
    }
}
