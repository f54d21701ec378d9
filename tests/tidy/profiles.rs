//! The profiles of Cargo.toml agree with each other, and turn off no check that our code relies on.

use std::collections::BTreeMap;

use super::{files, read, root, shown};

/// Optimised packages that only the build tools link.
const OF_TOOLS: [&str; 6] = [
    "brotli",
    "compression",
    "rustc-demangle",
    "walrus",
    "wasm-encoder",
    "wasmparser",
];

/// The optimisation level of each package that a profile overrides, by its name without a version.
fn levels(profile: &str) -> BTreeMap<String, String> {
    let (manifest, header) = (read("Cargo.toml"), format!("[profile.{profile}.package]"));
    let table = manifest.lines().skip_while(|line| *line != header).skip(1);
    let rows = table.take_while(|line| !line.starts_with('['));
    let levels = rows.filter(|row| !row.starts_with('#')).filter_map(|row| {
        let name = row.trim_start_matches('"').split([' ', '@']).next()?;
        let level = row.split_once("opt-level = ")?.1.split([',', ' ']).next()?;
        Some((name.to_owned(), level.to_owned()))
    });
    let levels: BTreeMap<_, _> = levels.collect();
    assert!(levels.len() > 20, "{header} has only {levels:?}");
    levels
}

#[test]
fn an_installation_has_the_levels_of_the_dev_profile() {
    let mut dev = levels("dev");
    dev.retain(|name, _| !OF_TOOLS.contains(&name.as_str()));
    assert_eq!(levels("release"), dev);
}

#[test]
fn no_level_of_an_installation_reaches_the_site_or_the_benchmarks() {
    for profile in ["fast", "web"] {
        let own = levels(profile);
        for name in levels("release").keys() {
            assert!(
                own.contains_key(name),
                "give {name} a level in [profile.{profile}.package] of Cargo.toml"
            );
        }
    }
}

#[test]
fn a_crate_with_debug_assertions_or_unsafe_code_is_tested_with_them() {
    let manifest = read("Cargo.toml");
    let checked = manifest
        .lines()
        .filter(|line| line.contains("debug-assertions = true"));
    let checked: Vec<_> = checked.filter_map(|line| line.split(' ').next()).collect();
    for file in ["crates", "subjects", "web/src", "tests"]
        .map(|folder| files(folder, ".rs"))
        .concat()
    {
        let text = read(&file);
        // Yew checks a dynamic tag with a debug assertion that expands in the calling crate.
        let relies = ["debug_assert", "unsafe {", "<@{"]
            .iter()
            .any(|word| text.contains(word));
        let is_in = |name: &&str| {
            let of_subject = name.rsplit_once('-');
            let of_subject = of_subject.map(|(subject, half)| format!("subjects/{subject}/{half}"));
            file.starts_with(root().join(name))
                || of_subject.is_some_and(|folder| file.starts_with(root().join(folder)))
                || file.starts_with(root().join("crates").join(name))
                || file.starts_with(root().join("crates/tools").join(name))
        };
        assert!(
            !relies || file.ends_with(file!()) || checked.iter().any(is_in),
            "{}: give its crate `debug-assertions = true` in [profile.dev.package] of Cargo.toml",
            shown(&file)
        );
    }
}

#[test]
#[should_panic(expected = "overflow")]
fn overflow_is_checked() {
    std::hint::black_box(std::hint::black_box(u8::MAX) + 1);
}
