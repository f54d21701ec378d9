//! A public enum is `#[non_exhaustive]`, or listed with a reason. Once an exhaustive enum is
//! released, a new variant breaks other crates' matches.

use std::collections::BTreeMap;

use super::exports::exhaustive_enums;
use super::read;
use super::source::{SOURCES, Sources, sample};

const LIST: &str = "tests/tidy/exhaustive_enums.txt";

#[test]
fn a_public_enum_can_grow_or_is_listed_with_a_reason() {
    let library = |file: &'static String| {
        let package = file.strip_suffix("/src/lib.rs")?;
        let manifest = read(format!("{package}/Cargo.toml"));
        let name = manifest
            .lines()
            .find_map(|line| line.strip_prefix("name = "));
        let name = name.expect("a package has a name").trim_matches('"');
        Some((name.replace('-', "_"), file.strip_suffix("/lib.rs")?))
    };
    let libraries: Vec<_> = SOURCES.keys().filter_map(library).collect();
    let problems = problems(&SOURCES, &libraries, &read(LIST));
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

fn problems(sources: &Sources, libraries: &[(String, &str)], list: &str) -> Vec<String> {
    let mut problems = Vec::new();
    let mut listed = read_list(list, &mut problems);
    for (definition, mut paths) in exhaustive_enums(sources, libraries) {
        if paths.iter().any(|path| listed.remove(&**path).is_some()) {
            continue;
        }
        let file = definition.file;
        let line = sources[file].line_number(definition.offset);
        let owner = libraries
            .iter()
            .find(|(_, folder)| file.starts_with(folder));
        let prefix = format!("{}::", owner.expect("a library has the file").0);
        let name = sources[file].code[definition.offset..]
            .split([' ', '<'])
            .next();
        // Suggest the shortest path in its own crate, and not a former name.
        paths.sort_by_key(|path| {
            let is_own = path.starts_with(&prefix) && path.rsplit(':').next() == name;
            (!is_own, path.len())
        });
        problems.push(format!(
            "{file}:{line}: `{}` is public and exhaustive, so after a release it cannot gain a \
             variant. Mark it `#[non_exhaustive]`, make it `pub(crate)`, or export it only through \
             an `internal` module. If it can never grow, list it under the reason in {LIST}.",
            paths[0]
        ));
    }
    problems.extend(listed.iter().map(|(path, line)| {
        format!(
            "{LIST}:{line}: `{path}` is not a public exhaustive enum, or is listed by another path \
             too. Remove the entry. If you changed a released enum, restore it instead."
        )
    }));
    problems
}

/// The line number of each path in the list.
fn read_list<'a>(list: &'a str, problems: &mut Vec<String>) -> BTreeMap<&'a str, usize> {
    let mut listed = BTreeMap::new();
    let mut has_reason = false;
    for (number, line) in (1..).zip(list.lines().map(str::trim)) {
        if line.is_empty() || line.starts_with('#') {
            has_reason = line.len() > 1;
        } else if listed.insert(line, number).is_some() {
            problems.push(format!(
                "{LIST}:{number}: `{line}` is listed twice. Remove one entry."
            ));
        } else if !has_reason {
            problems.push(format!(
                "{LIST}:{number}: `{line}` has no reason. Give it in a `#` line directly above."
            ));
        }
    }
    listed
}

/// The problems of a library `a` with this root, beside a library `b`.
fn problems_of(root: &str, list: &str) -> Vec<String> {
    let sources = sample(&[
        ("a/lib.rs", root),
        ("a/file.rs", "/// Docs.\npub enum E {}"),
        ("a/folder/mod.rs", "pub mod inline { pub mod leaf; }"),
        ("a/folder/inline/leaf.rs", "pub enum E {}"),
        ("a/main.rs", "pub mod file; pub enum InBinary {}"),
        ("a/tests/main.rs", "pub enum InTest {}"),
        ("b/lib.rs", "pub mod internal { pub enum E {} }"),
    ]);
    problems(
        &sources,
        &["a", "b"].map(|name| (name.to_owned(), name)),
        list,
    )
}

#[test]
fn an_enum_that_can_grow_or_is_not_public_passes() {
    for root in [
        "#[non_exhaustive]\n/// Docs.\n#[derive(\nClone,\n)]\npub enum E {}",
        "enum E {} pub(crate) enum F {} pub(crate) mod file; use file::E as G;",
        "pub mod internal { pub enum E {} pub mod inner { pub enum F {} } }",
        "mod file; pub mod internal { pub use crate::file::E; }",
        "mod file; pub mod m { pub mod internal { pub use crate::file::*; } }",
        "mod file; mod m { pub struct E; } pub use m::E;",
        "mod file; pub use file::*; pub struct E;",
        "mod m { pub(crate) enum E {} } pub use m::*;",
        "#[cfg(test)] pub mod file; #[cfg(test)] pub mod m { pub enum E {} }",
        "// pub enum E {}\nconst S: &str = \"; pub enum E {}\"; fn f() { pub enum E {} }",
        "pub use b::*; pub mod m { pub use super::*; } pub use m::*;",
    ] {
        assert_eq!(problems_of(root, ""), [""; 0], "{root}");
    }
}

#[test]
fn an_exhaustive_enum_fails_by_any_public_path_until_it_is_listed() {
    for (path, root) in [
        ("a::E", "#[non_exhaustive] pub struct S; pub enum E<T> {}"),
        ("a::E", "pub enum E { #[non_exhaustive] V {} }"),
        ("a::E", "#[cfg(test)] mod tests {} pub enum E {}"),
        (
            "a::E",
            "pub mod internal { pub use super::E; } pub enum E {}",
        ),
        ("a::E", "mod file; pub use file::*;"),
        ("a::E", "pub use b::internal::E;"),
        (
            "a::E",
            "macro_rules! m { () => { $(#[$a])* pub enum E {} }; }",
        ),
        ("a::E", "m!(pub enum E {});"),
        ("a::F", "mod file; pub use self::{file::{f, E as F}};"),
        ("a::F", "mod file; use file::E; pub type F = E<u8>;"),
        ("a::m::E", "pub use b::internal::{self as m};"),
        ("a::file::E", "#[doc(hidden)] pub mod file;"),
        ("a::folder::inline::leaf::E", "pub mod folder;"),
    ] {
        let problems = problems_of(root, "");
        assert_eq!(problems.len(), 1, "{root}: {problems:?}");
        assert!(problems[0].contains(&format!("`{path}`")), "{problems:?}");
        assert_eq!(problems_of(root, &format!("# Why.\n{path}")), [""; 0]);
    }
}

#[test]
fn a_missing_stale_repeated_or_unexplained_entry_fails() {
    for (list, expected) in [
        ("", "a/file.rs:2: `a::E` is public"),
        ("# Why.\na::E\na::Gone", ":3: `a::Gone` is not"),
        (
            "# Why.\na::E\nb::internal::E",
            ":3: `b::internal::E` is not",
        ),
        ("# Why.\na::E\na::file::E", ":3: `a::file::E` is not"),
        ("# Why.\na::E\na::E", ":3: `a::E` is listed twice"),
        ("# Why.\n\na::E", ":3: `a::E` has no reason"),
    ] {
        let problems = problems_of("pub mod file; pub use file::E;", list);
        assert_eq!(problems.len(), 1, "{list}: {problems:?}");
        assert!(problems[0].contains(expected), "{problems:?}");
    }
}
