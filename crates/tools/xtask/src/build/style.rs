//! Bundles the style sheets by inlining `@import url("x.css");` lines. Each world has a separate sheet.

use crate::subjects;
use anyhow::{Context, Result, ensure};
use std::fs;
use std::path::Path;

/// The files that are a sheet by themselves, with the sheet's name.
const STANDALONE: [(&str, &str); 5] = [
    ("experiment_style", "experiment.css"),
    ("notebook_style", "notebook.css"),
    ("offline_style", "offline-page.css"),
    ("print_style", "track-document.css"),
    ("report_style", "report-link.css"),
];

/// The site's style sheets by name: one for most pages, one for laboratories, and extra sheets for the home page, for
/// playgrounds, for exercises, for experiments, for a printed track, for the link that reports an error and for each world's stage.
pub(crate) fn all(root: &Path) -> Result<Vec<(String, String)>> {
    let index = root.join("web/css/index.css");
    let is_of_labs = |name: &str| name.starts_with("lab");
    let is_extra = |name: &str| {
        let stands_alone = STANDALONE.iter().any(|(_, file)| *file == name);
        is_of_home(name) || is_of_playgrounds(name) || is_of_exercises(name) || stands_alone
    };
    let most = bundle(&index, |name| !is_of_labs(name) && !is_extra(name))?;
    let mut all = vec![
        ("style".to_string(), most),
        (
            "lab_style".to_string(),
            bundle(&index, |name| !is_extra(name))?,
        ),
        (
            "exercise_style".to_string(),
            bundle(&index, is_of_exercises)?,
        ),
        ("home_style".to_string(), bundle(&index, is_of_home)?),
        (
            "playground_style".to_string(),
            bundle(&index, is_of_playgrounds)?,
        ),
    ];
    for (name, file) in STANDALONE {
        all.push((name.to_string(), bundle(&index, |name| name == file)?));
    }
    for subject in subjects::all(root)? {
        for world in &subject.worlds {
            let sheet = subject.folder.join(format!("stage/css/{world}.css"));
            all.push((format!("{world}_style"), minified(&read(&sheet)?)));
        }
    }
    Ok(all)
}

/// Every rule in these sheets uses a class that only the home page, the review or a list has.
fn is_of_home(name: &str) -> bool {
    ["home.css", "lists.css", "first-picture.css"].contains(&name)
}

/// Every rule in these sheets uses a class that only an exercise has.
fn is_of_exercises(name: &str) -> bool {
    ["exercise.css", "workbench.css"].contains(&name)
}

/// Every rule in these sheets uses a class that only a playground or its command reference has.
fn is_of_playgrounds(name: &str) -> bool {
    [
        "terminal.css",
        "playground.css",
        "guide.css",
        "reference.css",
    ]
    .contains(&name)
}

/// The sheet at `index` with the wanted imports inlined. Imports must be in the same folder and import nothing
/// themselves, so that index.css alone defines the order.
fn bundle(index: &Path, is_wanted: impl Fn(&str) -> bool) -> Result<String> {
    let folder = index
        .parent()
        .context("the style sheet has no parent folder")?;
    let mut bundle = String::new();
    let mut listed = Vec::new();
    for line in read(index)?.lines() {
        match imported(line) {
            Some(name) if !is_wanted(name) => listed.push(name.to_string()),
            Some(name) => {
                let sheet = read(&folder.join(name))?;
                ensure!(
                    !sheet.lines().any(|line| imported(line).is_some()),
                    "{name} has an @import: move it to index.css"
                );
                bundle += &sheet;
                listed.push(name.to_string());
            }
            None => bundle += line,
        }
        bundle += "\n";
    }
    for entry in folders::list(folder)? {
        let name = entry.file_name().to_string_lossy().into_owned();
        ensure!(
            name == "index.css" || !name.ends_with(".css") || listed.contains(&name),
            "web/css/{name} is not listed in index.css"
        );
    }
    Ok(minified(&bundle))
}

/// Strips comments, indentation and line breaks, which would be a tenth of the transfer size.
fn minified(sheet: &str) -> String {
    let mut kept = String::new();
    let mut rest = sheet;
    // Comments cannot start inside quotes.
    while let Some(at) = rest.find(['"', '\'', '/']) {
        kept += &rest[..at];
        rest = &rest[at..];
        let (length, drop) = match rest.as_bytes() {
            [b'/', b'*', ..] => (rest[2..].find("*/").map_or(rest.len(), |end| end + 4), true),
            [b'/', ..] => (1, false),
            [quote, text @ ..] => (
                text.iter()
                    .position(|byte| byte == quote)
                    .map_or(rest.len(), |end| end + 2),
                false,
            ),
            [] => (0, false),
        };
        if !drop {
            kept += &rest[..length];
        }
        rest = &rest[length..];
    }
    kept += rest;
    let lines = kept.lines().map(str::trim).filter(|line| !line.is_empty());
    // Elsewhere a line break separates two values, or is a descendant combinator.
    let gap = |line: &str| {
        if line.ends_with(['{', '}', ';', ',']) {
            ""
        } else {
            " "
        }
    };
    lines.flat_map(|line| [line, gap(line)]).collect()
}

fn read(path: &Path) -> Result<String> {
    fs::read_to_string(path).with_context(|| format!("could not read {}", path.display()))
}

fn imported(line: &str) -> Option<&str> {
    line.trim().strip_circumfix("@import url(\"", "\");")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_world_has_a_sheet_beside_the_site_s_four() {
        let sheets = all(crate::process::root()).unwrap();
        assert!(sheets.len() >= 4 + 22, "{} sheets", sheets.len());
        assert!(sheets.iter().any(|(name, _)| name == "nsq_style"));
    }

    #[test]
    fn comments_go_and_quoted_text_stays() {
        let sheet = "/* a\n   \"b */\na {\n  content: \"/* c */\"; /* d */\n\n  background: url('x/*y.svg');\n}\n";
        let expected = "a {content: \"/* c */\";background: url('x/*y.svg');}";
        assert_eq!(minified(sheet), expected);
        assert_eq!(minified("a { b: 1 / 2 } /* open"), "a { b: 1 / 2 }");
        assert_eq!(
            minified("a\n  b,\nc {\n  d: 1\n    2;\n}"),
            "a b,c {d: 1 2;}"
        );
    }
}
