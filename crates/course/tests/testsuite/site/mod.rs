//! Loading, rendering and building courses. The assets are stand-ins, so these tests need no WebAssembly.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use std::sync::LazyLock;

use course::{Assets, Course, Markdown, Site};
use serde_json::{Map, json};
use tempfile::TempDir;

mod build;
mod images;
mod load;
mod notebooks;
mod pages;
mod print;
mod publishing;

const LESSON: &str = "\
---
world: shuffle
---
# Swapping

A swap exchanges two elements. Try one.

```shuffle #first
new 3
swap 0 2
```
";

const CHINESE_LESSON: &str = "\
---
world: shuffle
---
# 交换

一次交换对调两个元素。试一试。

```shuffle #first
new 3
```
";

const TRANSLATION: &str = "---\n---\n# 交换\n\n对调两个元素。\n\n```shuffle #first\n```\n";

const EN: &str = "lessons/swap/en.md";
const ZH: &str = "lessons/swap/zh.md";
const TOML: &str = "lockstep.toml";
const SUMMARY: &str = "lessons/SUMMARY.md";

static BUILT_IN: LazyLock<Markdown> = LazyLock::new(|| {
    let lessons = Path::new(env!("LOCKSTEP_ROOT")).join("lessons");
    web::prerender::markdown(&lessons).expect("our lessons can be read")
});

/// A course with an empty configuration and one English lesson. `files` add to these, or replace them.
fn folder(files: &[(&str, &str)]) -> TempDir {
    let folder = TempDir::new().unwrap();
    for (path, text) in [(TOML, ""), (EN, LESSON)].iter().chain(files) {
        write(&folder.path().join(path), text);
    }
    folder
}

fn write(file: &Path, content: impl AsRef<[u8]>) {
    fs::create_dir_all(file.parent().unwrap()).unwrap();
    fs::write(file, content).unwrap();
}

fn try_load(folder: &TempDir) -> Result<Course, String> {
    Course::load(folder.path(), &BUILT_IN).map_err(|errors| lines(&errors))
}

fn lines(diagnostics: &[lesson::Diagnostic]) -> String {
    let lines: Vec<String> = diagnostics.iter().map(ToString::to_string).collect();
    lines.join("\n")
}

fn course(files: &[(&str, &str)]) -> Course {
    try_load(&folder(files)).unwrap_or_else(|errors| panic!("{errors}"))
}

fn site(files: &[(&str, &str)]) -> Site {
    Site::new(&course(files), &assets())
}

fn text(site: &Site, path: &str) -> String {
    let file = site.file(path).unwrap();
    String::from_utf8(file.unwrap_or_else(|| panic!("no {path}")).into()).unwrap()
}

/// What stands between each `before` and the next double quote.
fn values<'a>(html: &'a str, before: &str) -> Vec<&'a str> {
    let rests = html.split(before).skip(1);
    rests.filter_map(|rest| rest.split('"').next()).collect()
}

/// A bundle with the real one's names, and empty programs.
fn assets() -> Assets {
    let (mut manifest, mut parts) = (Map::new(), Map::new());
    let mut files = BTreeMap::new();
    let mut add = |key: &str, name: &str| {
        let path = format!("assets/{name}");
        manifest.insert(key.to_owned(), json!(path));
        files.insert(path.clone(), String::new());
        path
    };
    for program in [
        "page",
        "worker",
        "script_worker",
        "trace_worker",
        "history_worker",
        "raft_worker",
        "client_worker",
        "orders_worker",
    ] {
        add(program, &format!("{program}.js"));
        add(&format!("{program}_wasm"), &format!("{program}.wasm"));
    }
    for script in ["theme", "waiting", "language", "print", "report", "offline"] {
        add(script, &format!("{script}.js"));
    }
    add("style", "style.css");
    add("playground_style", "playground.css");
    add("exercise_style", "exercise.css");
    add("experiment_style", "experiment.css");
    add("offline_style", "offline.css");
    add("print_style", "print.css");
    add("report_style", "report.css");
    let export = add("export_part", "export.wasm");
    for part in labs::worlds::NAMES.into_iter().chain(["home", "lab"]) {
        add(&format!("{part}_style"), &format!("{part}.css"));
        let file = add(&format!("{part}_part"), &format!("{part}.wasm"));
        parts.insert(part.to_owned(), json!([file]));
    }
    parts.insert("shuffle+export".to_owned(), json!([export]));
    for part in ["draw_raft", "draw_raft_election"] {
        let file = add(&format!("{part}_part"), &format!("{part}.wasm"));
        parts.insert(format!("raft+{part}"), json!([file]));
    }
    manifest.insert("parts".to_owned(), parts.into());
    files.extend([
        ("assets.json".into(), json!(manifest).to_string()),
        (
            "index.html".into(),
            include_str!(concat!(env!("LOCKSTEP_ROOT"), "/index.html")).into(),
        ),
        ("icon.svg".into(), String::new()),
        (
            "manifest.webmanifest".into(),
            r#"{"name":"Lockstep","scope":"./"}"#.into(),
        ),
    ]);
    Assets::new(
        files
            .into_iter()
            .map(|(path, text)| (path, text.into_bytes().into())),
    )
    .unwrap()
}
