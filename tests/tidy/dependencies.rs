//! Dependencies follow ARCHITECTURE.md.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::process::Command;

use super::{root, shown};

/// A package of the workspace.
pub(super) struct Package {
    /// From the root, with slashes.
    pub folder: String,
    /// Its dependencies, without those of its tests.
    pub needs: BTreeSet<String>,
}

impl Package {
    /// Its place in [`LAYERS`].
    fn layer(&self) -> usize {
        let layer = LAYERS.iter().position(|it| self.folder.starts_with(it));
        layer.unwrap_or_else(|| panic!("{} is in no layer", self.folder))
    }

    /// The name of its subject's folder.
    fn subject(&self) -> Option<&str> {
        let group = ["crates/algorithms/", "crates/systems/"];
        let below = group.iter().find_map(|it| self.folder.strip_prefix(it))?;
        below.split('/').next()
    }

    fn is_called(&self, names: &[&str]) -> bool {
        names
            .iter()
            .any(|it| self.folder.rsplit('/').next() == Some(it))
    }

    /// Whether it simulates a system. The other packages of a subject word or draw the results.
    pub(super) fn is_engine(&self) -> bool {
        let others = [
            "world",
            "stage",
            "worker",
            "exercises",
            "output",
            "deadlock-report",
        ];
        self.subject().is_some() && !self.is_called(&others)
            || self.is_called(&["goroutines", "linearizability"])
    }
}

/// The packages, by name.
pub(super) fn packages() -> BTreeMap<String, Package> {
    let output = Command::new(env!("CARGO"))
        .args([
            "metadata",
            "--no-deps",
            "--offline",
            "--format-version",
            "1",
        ])
        .current_dir(root())
        .output()
        .expect("cargo runs");
    assert!(
        output.status.success(),
        "{}",
        String::from_utf8_lossy(&output.stderr)
    );
    let metadata: serde_json::Value =
        serde_json::from_slice(&output.stdout).expect("cargo prints JSON");
    let packages = metadata["packages"].as_array().expect("there are packages");
    let text = |value: &serde_json::Value| value.as_str().expect("a name is text").to_string();
    packages
        .iter()
        .map(|package| {
            let needed = package["dependencies"]
                .as_array()
                .expect("a list, perhaps empty")
                .iter();
            let needed = needed
                .filter(|needed| needed["kind"].is_null())
                .map(|needed| text(&needed["name"]));
            let manifest = text(&package["manifest_path"]);
            let folder = Path::new(&manifest).parent().expect("it is in a folder");
            let (folder, needs) = (shown(folder), needed.collect());
            (text(&package["name"]), Package { folder, needs })
        })
        .collect()
}

/// A package may use only its own layer, and those before it.
const LAYERS: [&str; 9] = [
    "crates/kit/",
    "crates/algorithms/",
    "crates/systems/",
    "crates/site/",
    "web",
    "crates/course",
    "crates/lockstep",
    "crates/tools/",
    "tests",
];

/// The subjects that use another of their own group.
const WITHIN_A_GROUP: [(&str, &str); 8] = [
    ("mvcc", "raft"),
    ("snowflake", "shuffle"),
    ("timers", "shuffle"),
    ("clients", "redis"),
    ("commit", "transactions"),
    ("transactions", "sql"),
    ("dynamo", "load"),
    ("replicas", "load"),
];

/// Libraries of `kit` without dependencies, which an engine may use.
const UTILITIES: &[&str] = &["go-duration", "go-rand", "go-text", "hashes"];

/// The libraries of others that engines use. Each is deterministic, and does no I/O.
const ENGINES_MAY_NEED: &[&str] = &[
    "base64",
    "crc",
    "csv",
    "fastrand",
    "flate2",
    "tiny_sort",
    "text-file",
    "jiff",
    "unicode-width",
    "libm",
    "md5",
    "serde",
    "serde_json",
    "sha1_smol",
    "sha2",
    "sqlparser",
    "statrs",
    "strsim",
];

#[test]
fn dependencies_point_one_way() {
    let packages = packages();
    assert!(packages.len() > 120, "only {} packages", packages.len());
    for (name, package) in &packages {
        for needed in &package.needs {
            let Some(other) = packages.get(needed) else {
                continue;
            };
            let is_allowed = match package.subject().zip(other.subject()) {
                Some((subject, used)) if package.layer() == other.layer() => {
                    subject == used || WITHIN_A_GROUP.contains(&(subject, used))
                }
                _ => other.layer() <= package.layer(),
            };
            assert!(
                is_allowed,
                "{name} must not need {needed}: see ARCHITECTURE.md"
            );
        }
    }
}

#[test]
fn an_engine_uses_only_engines_and_listed_libraries() {
    let packages = packages();
    let engines = Vec::from_iter(packages.iter().filter(|(_, it)| it.is_engine()));
    assert!(engines.len() > 35, "only {} engines", engines.len());
    for (name, engine) in engines {
        for needed in &engine.needs {
            let is_listed = [UTILITIES, ENGINES_MAY_NEED]
                .concat()
                .contains(&needed.as_str());
            assert!(
                is_listed || packages.get(needed).is_some_and(Package::is_engine),
                "the engine {name} must not need {needed}"
            );
        }
    }
    for utility in UTILITIES {
        assert!(
            packages[*utility].needs.is_empty(),
            "{utility} must have no dependencies"
        );
    }
}

/// `serve` can then show one subject before the others compile, and a worker compiles no stage.
#[test]
fn the_shell_and_xtask_know_no_subject_and_only_a_site_knows_a_stage() {
    let packages = packages();
    for (name, package) in &packages {
        for (needed, other) in package
            .needs
            .iter()
            .filter_map(|it| packages.get_key_value(it))
        {
            if ["notebook", "page-model", "shell", "xtask"].contains(&name.as_str()) {
                assert!(
                    other.subject().is_none() && !other.is_engine(),
                    "{name} needs {needed}"
                );
            }
            if other.is_called(&["stage"]) {
                assert!(
                    ["subject-site", "tests", "web"].contains(&name.as_str()),
                    "{name} needs {needed}"
                );
            }
        }
    }
}

#[test]
fn only_the_page_its_stages_and_its_workers_know_the_browser() {
    let browser = [
        "yew",
        "web-sys",
        "js-sys",
        "wasm-bindgen",
        "wasm-bindgen-futures",
    ];
    for (name, package) in packages()
        .iter()
        .filter(|(name, _)| {
            ![
                "web",
                "shell",
                "worker",
                "trace-worker",
                "history-worker",
                "orders-worker",
                "raft-worker",
                "client-worker",
                "worker-loop",
                "stage-kit",
                "test-kit",
                "bench",
            ]
            .contains(&name.as_str())
        })
        .filter(|(name, _)| !name.ends_with("-stage"))
    {
        let found: Vec<_> = browser
            .iter()
            .filter(|&&library| package.needs.contains(library))
            .collect();
        assert!(
            found.is_empty(),
            "{name} needs {found:?}: only the shell, web, the stages and the workers know the browser"
        );
    }
}
