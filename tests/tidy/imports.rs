//! Checks that worlds, and stages, do not import each other in a cycle. What two of them share gets a module of its own.

use std::collections::{BTreeMap, BTreeSet};

use labs::worlds::NAMES;

use super::worlds::subject_of;
use super::{files, read_if_there, shown};

/// The modules that each module imports.
type Imports = BTreeMap<String, BTreeSet<String>>;

/// The first segment of each path in `text`, which follows a `::`: a name, or a list in braces.
fn first_segments(text: &str) -> Vec<&str> {
    fn name(text: &str) -> &str {
        let mut words = text
            .trim_start()
            .split(|it: char| !it.is_alphanumeric() && it != '_');
        words.next().unwrap_or_default()
    }
    if !text.starts_with('{') {
        return vec![name(text)];
    }
    let (mut names, mut depth) = (Vec::new(), 0);
    for (at, sign) in text.char_indices() {
        depth += i32::from(sign == '{') - i32::from(sign == '}');
        match (depth, sign) {
            (0, _) => break,
            (1, '{' | ',') => names.push(name(&text[at + 1..])),
            _ => {}
        }
    }
    names
}

/// The imports among the modules in `folder`, whose path is `prefix`. Comments, tests and the folder's root are skipped.
fn imports(folder: &str, prefix: &str) -> Imports {
    let mut imports = Imports::new();
    for file in files(folder, ".rs") {
        let path = shown(&file);
        let path = path[folder.len() + 1..].trim_end_matches(".rs");
        let segments: Vec<&str> = path.trim_end_matches("/mod").split('/').collect();
        if segments.contains(&"tests") || matches!(path, "lib" | "mod") {
            continue;
        }
        let text = read_if_there(&file);
        let code = text.split("#[cfg(test)]\nmod tests {").next();
        let lines = code.unwrap_or_default().lines();
        let code: String = lines
            .filter(|line| !line.trim_start().starts_with("//"))
            .collect();
        let imported = imports.entry(segments[0].to_string()).or_default();
        for prefix in [prefix, &"super::".repeat(segments.len())] {
            let names = code.split(prefix).skip(1).flat_map(first_segments);
            imported.extend(
                names
                    .filter(|name| *name != segments[0])
                    .map(str::to_string),
            );
        }
    }
    imports
}

/// The modules that `module` imports, directly or through others.
fn reachable<'a>(imports: &'a Imports, module: &'a str) -> BTreeSet<&'a str> {
    let (mut seen, mut pending) = (BTreeSet::new(), vec![module]);
    while let Some(module) = pending.pop() {
        let next = imports.get(module).into_iter().flatten();
        pending.extend(next.map(String::as_str).filter(|name| seen.insert(*name)));
    }
    seen
}

#[test]
fn no_world_or_stage_is_part_of_an_import_cycle() {
    for (half, shared) in [("world/src", "simulation"), ("stage/src", "nginx")] {
        for world in NAMES {
            let folder = shown(&subject_of(world).join(half));
            let imports = imports(&folder, "crate::");
            assert!(
                imports.contains_key(world),
                "{folder} has no module {world}"
            );
            let reached = reachable(&imports, world);
            assert!(
                !reached.contains(world),
                "{folder}/{world} imports itself through one of {reached:?}"
            );
            if ["load", "overload"].contains(&world) {
                assert!(reached.contains(shared), "{folder}/{world}: {reached:?}");
                assert!(
                    !reached.contains("load") && !reached.contains("overload"),
                    "{folder}/{world}: {reached:?}"
                );
            }
        }
    }
}

#[test]
fn a_cycle_is_found_through_lists_and_other_modules() {
    let names = |text| {
        first_segments(text)
            .into_iter()
            .map(str::to_string)
            .collect()
    };
    let imports = Imports::from([
        ("a".to_string(), names("{x::{y, d}, b::Item}; use d;")),
        ("b".to_string(), names("c::Item;")),
        ("c".to_string(), names("{ a }")),
    ]);
    assert_eq!(reachable(&imports, "a"), ["a", "b", "c", "x"].into());
}
