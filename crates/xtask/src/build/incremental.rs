//! Incremental rebuilds for `serve`. After an edit to a lesson, a style sheet or a stage, the site is patched in place,
//! which takes seconds instead of most of a minute. The search, and other pages that mention the lesson or show the
//! stage, catch up with the next full build.

use super::assets::{Asset, Assets};
use super::programs::{PROGRAMS, build_stage};
use super::{Profile, cached_renderer, files, folder, renderer, style, work_dir};
use crate::process::{output, root};
use crate::subjects::{self, Subject};
use anyhow::{Context, Result};
use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

/// Patches the site for these changed files. Returns false if they need a full build.
pub(crate) fn rebuild_changed(changed: &BTreeSet<PathBuf>) -> Result<bool> {
    let (site, list) = (
        folder(Profile::Dev),
        work_dir(Profile::Dev).join("assets.json"),
    );
    if !site.join("index.html").is_file() || !cached_renderer(Profile::Dev).is_file() {
        return Ok(false);
    }
    let lessons: Option<BTreeSet<&str>> = changed.iter().map(|file| lesson_of(file)).collect();
    if let Some(lessons) = lessons.filter(|lessons| !lessons.is_empty()) {
        let mut draw = renderer(Profile::Dev);
        draw.arg("--assets").arg(&list).arg("--out").arg(&site);
        for lesson in lessons {
            draw.args(["--only", lesson]);
        }
        output(&mut draw)?;
        load_stages(&site)?;
        return Ok(true);
    }
    let subjects = subjects::all(root())?;
    let worlds: Option<BTreeSet<String>> = changed
        .iter()
        .map(|file| world_of(file, &subjects))
        .collect();
    if let Some(worlds) = worlds.filter(|worlds| !worlds.is_empty()) {
        for world in &worlds {
            rebuild_stage(&site, world)?;
        }
        load_stages(&site)?;
        return Ok(true);
    }
    if changed.is_empty() || !changed.iter().all(|file| is_style(file, &subjects)) {
        return Ok(false);
    }
    rebuild_styles(&site, &list)?;
    Ok(true)
}

/// The lesson that a file under `lessons/` belongs to.
fn lesson_of(file: &Path) -> Option<&str> {
    let mut below = file.strip_prefix(root().join("lessons")).ok()?.iter();
    let (folder, _file) = (below.next()?, below.next()?);
    folder.to_str()
}

/// The world whose stage a source file belongs to. A module that a subject's stages share gives `None`.
fn world_of(file: &Path, subjects: &[Subject]) -> Option<String> {
    subjects.iter().find_map(|subject| {
        let below = file.strip_prefix(subject.folder.join("stage/src")).ok()?;
        let stem = Path::new(below.iter().next()?).file_stem()?.to_str()?;
        subject.worlds.iter().find(|world| *world == stem).cloned()
    })
}

fn is_style(file: &Path, subjects: &[Subject]) -> bool {
    let mut folders = subjects.iter().map(|it| it.folder.join("stage/css"));
    file.starts_with(root().join("web/css")) || folders.any(|it| file.starts_with(it))
}

/// The script tag of a page's program, up to the URL.
const SCRIPT: &str = "<script type=\"module\" src=\"";

/// The folder with one file per rebuilt stage, holding the path and integrity of its script. A full build empties it.
fn stages() -> Result<PathBuf> {
    let folder = work_dir(Profile::Dev).join("stages");
    fs::create_dir_all(&folder)?;
    Ok(folder)
}

/// Compiles a separate program for a world's lessons, with the current source of its stage. It compiles much faster
/// than the program of all pages.
fn rebuild_stage(site: &Path, world: &str) -> Result<()> {
    let mut stage = build_stage(world)?;
    let mut assets = Assets::new(site)?;
    let wasm = assets.add("stage_wasm", "stage", "wasm", &stage.wasm)?;
    stage.start_with(&PROGRAMS[0], &wasm)?;
    let Asset { path, integrity } = assets.add("stage", "stage", "js", stage.js.as_bytes())?;
    Ok(fs::write(
        stages()?.join(world),
        format!("{path} {integrity}"),
    )?)
}

/// Points lesson pages at their world's separate program, if it has one.
fn load_stages(site: &Path) -> Result<()> {
    for stage in files(&stages()?)? {
        let world = stage.file_name().unwrap_or_default().to_string_lossy();
        load_stage(site, &world, &fs::read_to_string(&stage)?)?;
    }
    Ok(())
}

fn load_stage(site: &Path, world: &str, script: &str) -> Result<()> {
    let (path, integrity) = script
        .split_once(' ')
        .context("a stage's script has no integrity value")?;
    let style = format!("assets/{world}_style-");
    for file in pages(site)? {
        let html = fs::read_to_string(&file)?;
        let (before, rest) = html
            .split_once(SCRIPT)
            .context("a page has no script tag")?;
        let (address, rest) = rest.split_once('>').context("a script tag is not closed")?;
        if !before.contains(&style) || address.contains(path) {
            continue;
        }
        // Skip pages that show a stage but are not lessons.
        if !rest.contains("<article class=\"prose\">") {
            continue;
        }
        let to_root = address.split("assets/").next().unwrap_or_default();
        let html = format!("{before}{SCRIPT}{to_root}{path}\" integrity=\"{integrity}\">{rest}");
        fs::write(file, html)?;
    }
    Ok(())
}

fn pages(site: &Path) -> Result<impl Iterator<Item = PathBuf>> {
    let is_page = |file: &PathBuf| {
        file.extension()
            .is_some_and(|extension| extension == "html")
    };
    Ok(files(site)?.into_iter().filter(is_page))
}

/// Rebuilds the style sheets, and updates their references in the pages and the asset manifest.
fn rebuild_styles(site: &Path, list: &Path) -> Result<()> {
    let known: serde_json::Value = serde_json::from_str(&fs::read_to_string(list)?)?;
    let mut assets = Assets::new(site)?;
    let mut changes = Vec::new();
    for (name, text) in style::all()? {
        let new = assets.add(&name, &name, "css", text.as_bytes())?;
        let path = known[&name]
            .as_str()
            .context("assets.json does not list a style sheet")?;
        let integrity = known["integrity"][path].as_str().unwrap_or_default();
        changes.push((path.to_string(), new.path));
        changes.push((integrity.to_string(), new.integrity));
    }
    for file in pages(site)?.chain([list.to_path_buf()]) {
        let mut text = fs::read_to_string(&file)?;
        for (old, new) in &changes {
            text = text.replace(old, new);
        }
        fs::write(file, text)?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_edit_under_subjects_is_known_as_a_stage_or_a_style_sheet() {
        let subjects = subjects::all(root()).unwrap();
        let path = |file: &str| root().join("subjects/queues").join(file);
        let of = |file: &str| world_of(&path(file), &subjects);
        assert_eq!(of("stage/src/nsq.rs").as_deref(), Some("nsq"));
        assert_eq!(of("stage/src/stream/view.rs").as_deref(), Some("stream"));
        for other in ["stage/src/lib.rs", "world/src/nsq.rs", "stage/css/nsq.css"] {
            assert_eq!(of(other), None, "{other}");
        }
        assert!(is_style(&path("stage/css/nsq.css"), &subjects));
        assert!(!is_style(&path("stage/src/nsq.rs"), &subjects));
    }

    #[test]
    fn a_lesson_is_known_by_its_files_and_the_book_s_own_files_are_none() {
        let of = |file: &str| lesson_of(&root().join(file)).map(str::to_string);
        assert_eq!(of("lessons/heap/zh.md").as_deref(), Some("heap"));
        for other in ["lessons/SUMMARY.md", "web/css/index.css", "Cargo.toml"] {
            assert_eq!(of(other), None, "{other}");
        }
    }
}
