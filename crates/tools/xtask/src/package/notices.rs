//! The licence texts of the libraries in the program and the site. Their licences ask that copies carry them.

use crate::build::{Profile, programs};
use crate::process::{WASM, cargo, output};
use anyhow::{Context, Result};
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

/// Lists the libraries with their licences, then each distinct licence text once, below the libraries that have it.
pub(crate) fn text() -> Result<String> {
    let mut linked = libraries(&["--package".into(), "lockstep".into()])?;
    let mut site = programs::packages(Profile::Release);
    site.extend(["--target".into(), WASM.into()]);
    linked.extend(libraries(&site)?);

    let mut metadata = cargo();
    metadata.args([
        "metadata",
        "--locked",
        "--all-features",
        "--format-version=1",
    ]);
    metadata.args(["--filter-platform", &super::host()?]);
    metadata.args(["--filter-platform", WASM]);
    let metadata: Value = serde_json::from_str(&output(&mut metadata)?)?;

    let mut list = BTreeSet::new();
    let mut users: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for package in metadata["packages"].as_array().context("no packages")? {
        let field = |name: &str| package[name].as_str().unwrap_or_default();
        let name = format!("{} v{}", field("name"), field("version"));
        if package["source"].is_null() || !linked.contains(&name) {
            continue;
        }
        let (licence, repository) = (field("license"), field("repository"));
        list.insert(format!("{name} ({licence}) {repository}\n"));
        let folder = Path::new(field("manifest_path")).with_file_name("");
        for text in licence_texts(&folder)? {
            users.entry(text).or_default().push(name.clone());
        }
    }
    let mut notices = String::from("Lockstep contains these libraries.\n\n");
    notices.extend(list);
    for (text, names) in users {
        notices.push_str(&format!("\n\n===== {}\n\n{text}\n", names.join(", ")));
    }
    Ok(notices)
}

/// The packages that are linked into the selected ones, as `name v1.2.3`.
fn libraries(selection: &[String]) -> Result<BTreeSet<String>> {
    let mut tree = cargo();
    tree.args([
        "tree",
        "--locked",
        "--prefix=none",
        "--edges=normal,no-proc-macro",
    ]);
    let name = |line: &str| Vec::from_iter(line.split(' ').take(2)).join(" ");
    Ok(output(tree.args(selection))?.lines().map(name).collect())
}

/// A library that bundles C sources keeps their licence in their folder.
fn licence_texts(folder: &Path) -> Result<BTreeSet<String>> {
    let mut texts = BTreeSet::new();
    for file in folders::files(folder)? {
        let name = file.file_name().unwrap_or_default();
        let name = name.to_string_lossy().to_uppercase();
        let starts = ["LICENSE", "LICENCE", "COPYING", "COPYRIGHT", "NOTICE"];
        if starts.iter().any(|start| name.starts_with(start)) {
            let bytes = fs::read(file)?;
            texts.insert(String::from_utf8_lossy(&bytes).trim().to_owned());
        }
    }
    Ok(texts)
}
