//! Assigns the splitter's modules to files.
//!
//! A page loads one main part at its start, and optional parts later. An optional part is one file for all its host pages, and has
//! a copy of every module that one of them lacks. A page may therefore load a module twice, which is harmless for code and
//! constants, but would reset mutable statics. A module with those moves from the optional part to the hosts if one of them has it
//! already, or if two optional parts of one host use it.
//!
//! A lesson often loads several drawings, so what most of a world's drawings use is in the world.

use std::collections::{BTreeMap, BTreeSet};

/// The main parts that can load an optional part.
#[derive(Clone, Copy)]
enum Hosts {
    All,
    Lessons,
    Worlds(&'static [&'static str]),
}

/// The optional parts; see `web/src/bin/page.rs`.
const OPTIONAL: &[(&str, Hosts)] = &[
    ("site_search", Hosts::All),
    ("interaction", Hosts::Lessons),
    ("export", Hosts::Lessons),
    ("experiment", Hosts::Lessons),
    ("notebook", Hosts::Lessons),
    ("judge", Hosts::Lessons),
    ("exercise", Hosts::Lessons),
    ("workbench", Hosts::Lessons),
    ("playground", Hosts::Lessons),
    ("saved_work", Hosts::Lessons),
    ("notes", Hosts::Lessons),
    ("review", Hosts::Lessons),
    ("timeline", Hosts::Lessons),
    ("cases_crawler", Hosts::Worlds(&["crawler"])),
    ("cases_etcd", Hosts::Worlds(&["etcd"])),
    ("cases_ids", Hosts::Worlds(&["ids"])),
    ("cases_raft", Hosts::Worlds(&["raft"])),
    ("cases_search", Hosts::Worlds(&["search"])),
    ("cases_shuffle", Hosts::Worlds(&["shuffle"])),
    ("cases_timers", Hosts::Worlds(&["timers"])),
    ("more_sql", Hosts::Worlds(&["commit", "saga"])),
    ("nginx", Hosts::Worlds(&["load", "overload"])),
    ("own_shuffle", Hosts::Worlds(&["shuffle"])),
    ("pasted_sql", Hosts::Worlds(&["transactions"])),
    ("raft_trace", Hosts::Worlds(&["raft"])),
    ("shell", Hosts::Worlds(&["cluster"])),
    ("shuffle_runs", Hosts::Worlds(&["laboratory"])),
    ("sql_to_dsl", Hosts::Worlds(&["search"])),
];

/// The functions that a module defines, and those of other modules that it calls, by their slots in the program's table.
#[derive(Default)]
pub(crate) struct Slots {
    pub filled: Vec<u32>,
    pub called: Vec<u32>,
}

/// The files of the program.
pub(crate) struct Layout<'a> {
    /// The modules in each file.
    pub files: BTreeMap<String, BTreeSet<&'a str>>,
    /// The files of each main part, in the order of instantiation, and under `host+part` the file of an optional part.
    pub needs: BTreeMap<String, Vec<String>>,
}

impl<'a> Layout<'a> {
    /// Lays out the program, given the modules that each part needs, and those that have mutable statics.
    pub(crate) fn of(
        parts: &'a BTreeMap<String, Vec<String>>,
        stateful: &BTreeSet<&str>,
    ) -> Layout<'a> {
        let mut users: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
        for (part, modules) in parts {
            for module in modules {
                users.entry(module).or_default().insert(part);
            }
        }
        let is_main = |part: &&str| {
            drawn_world(part).is_none() && OPTIONAL.iter().all(|(name, _)| name != part)
        };
        let main: BTreeSet<&str> = parts.keys().map(String::as_str).filter(is_main).collect();
        let lessons: BTreeSet<&str> = main.iter().copied().filter(|it| is_lesson(it)).collect();
        let hosts = OPTIONAL
            .iter()
            .filter(|(part, _)| parts.contains_key(*part));
        let mut hosts: BTreeMap<&str, BTreeSet<&str>> = hosts
            .map(|&(part, hosts)| match hosts {
                Hosts::All => (part, main.clone()),
                Hosts::Lessons => (part, lessons.clone()),
                Hosts::Worlds(hosts) => (part, hosts.iter().copied().collect()),
            })
            .collect();

        let mut drawings: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
        for part in parts.keys() {
            if let Some(world) = drawn_world(part) {
                hosts.insert(part, [world].into());
                drawings.entry(world).or_default().insert(part);
            }
        }

        let mut files: BTreeMap<String, BTreeSet<&str>> = BTreeMap::new();
        for (module, users) in users {
            let (mut owners, mut optional): (BTreeSet<&str>, BTreeSet<&str>) =
                users.into_iter().partition(is_main);
            for (world, all) in &drawings {
                if all.intersection(&optional).count() * 2 > all.len().max(2) {
                    owners.insert(world);
                }
            }
            let overlaps = |part: &str, owners: &BTreeSet<&str>, optional: &BTreeSet<&str>| {
                let is_rival =
                    |other: &&str| *other != part && !hosts[other].is_disjoint(&hosts[part]);
                match stateful.contains(module) {
                    true => !hosts[part].is_disjoint(owners) || optional.iter().any(is_rival),
                    false => hosts[part].is_subset(owners),
                }
            };
            let is_common =
                |owners: &BTreeSet<&str>| owners.intersection(&lessons).count() * 2 > lessons.len();
            loop {
                if is_common(&owners) {
                    owners.extend(&lessons);
                }
                let Some(&part) = optional.iter().find(|it| overlaps(it, &owners, &optional))
                else {
                    break;
                };
                optional.remove(part);
                owners.extend(&hosts[part]);
            }
            for &part in owners.iter().chain(&optional) {
                let file = match part {
                    _ if owners == main => "shared",
                    part if lessons.contains(part) && is_common(&owners) => "lesson",
                    part => part,
                };
                files.entry(file.to_string()).or_default().insert(module);
            }
        }

        let mut needs = BTreeMap::new();
        for part in main {
            let names = ["shared", "lesson", part].into_iter();
            let names =
                names.filter(|it| files.contains_key(*it) && (*it != "lesson" || is_lesson(part)));
            needs.insert(part.to_string(), names.map(String::from).collect());
        }
        for (part, hosts) in hosts {
            let key = |host| (format!("{host}+{part}"), vec![part.to_string()]);
            needs.extend(hosts.into_iter().map(key));
        }
        Layout { files, needs }
    }

    /// A part, one of its files, and a function that the file calls although the part has not loaded it. A page would fail to
    /// start. It happens when a module with a mutable static has moved to the hosts, and what it calls has not.
    pub(crate) fn missing_call(
        &self,
        modules: &BTreeMap<&str, Slots>,
    ) -> Option<(&str, &str, u32)> {
        let of_file = |file: &String| {
            self.files
                .get(file)
                .into_iter()
                .flatten()
                .map(|name| &modules[name])
        };
        let in_parts: BTreeSet<u32> = modules
            .values()
            .flat_map(|slots| slots.filled.clone())
            .collect();
        self.needs.iter().find_map(|(part, files)| {
            let host = part.split_once('+').map(|(host, _)| &self.needs[host]);
            let loaded = files
                .iter()
                .chain(host.into_iter().flatten())
                .flat_map(of_file);
            let filled: BTreeSet<u32> = loaded.flat_map(|slots| slots.filled.clone()).collect();
            files.iter().find_map(|file| {
                let mut called = of_file(file).flat_map(|slots| &slots.called);
                let slot = called.find(|slot| in_parts.contains(slot) && !filled.contains(slot))?;
                Some((part.as_str(), file.as_str(), *slot))
            })
        })
    }
}

/// The world of a part that holds a drawing: `draw_<world>` or `draw_<world>_<panel>`.
fn drawn_world(part: &str) -> Option<&str> {
    part.strip_prefix("draw_")?.split('_').next()
}

/// Whether a main part is that of a world.
fn is_lesson(part: &str) -> bool {
    ![
        "home",
        "laboratory",
        "load_laboratory",
        "trace_laboratory",
        "history_laboratory",
        "raft_laboratory",
        "client_laboratory",
    ]
    .contains(&part)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parts() -> BTreeMap<String, Vec<String>> {
        let parts = [
            ("home", "all few most download home"),
            ("laboratory", "all laboratory"),
            ("load", "all most load"),
            ("overload", "all few most ring overload"),
            ("raft", "all few raft"),
            ("search", "all most json search"),
            ("sql_to_dsl", "all json sql"),
            ("nginx", "all ring text nginx"),
            ("export", "all text download export"),
        ];
        let parts = parts.map(|(part, modules)| {
            (
                part.to_string(),
                modules.split(' ').map(String::from).collect(),
            )
        });
        parts.into_iter().collect()
    }

    #[test]
    fn an_optional_part_has_a_copy_of_the_stateless_modules_that_a_host_lacks() {
        let parts = parts();
        let files = Layout::of(&parts, &BTreeSet::new()).files;
        assert_eq!(files["lesson"], BTreeSet::from(["most"]));
        assert_eq!(files["load"], BTreeSet::from(["load"]));
        assert_eq!(files["nginx"], BTreeSet::from(["nginx", "ring", "text"]));
        assert_eq!(
            files["export"],
            BTreeSet::from(["download", "export", "text"])
        );
        assert_eq!(files["sql_to_dsl"], BTreeSet::from(["sql"]));
    }

    #[test]
    fn a_world_holds_what_most_of_its_drawings_use() {
        let mut parts = parts();
        for (part, modules) in [
            ("draw_raft", ["all", "complete"]),
            ("draw_raft_logs", ["captions", "logs"]),
            ("draw_raft_check_quorum", ["captions", "quorum"]),
        ] {
            parts.insert(part.to_owned(), modules.map(String::from).into());
        }
        let layout = Layout::of(&parts, &BTreeSet::new());
        assert_eq!(layout.files["raft"], ["captions", "few", "raft"].into());
        assert_eq!(layout.files["draw_raft"], ["complete"].into());
        assert_eq!(layout.files["draw_raft_check_quorum"], ["quorum"].into());
        assert_eq!(layout.needs["raft+draw_raft_logs"], ["draw_raft_logs"]);
        assert!(!layout.needs.contains_key("load+draw_raft"));
    }

    #[test]
    fn a_page_gets_every_stateful_module_it_needs_once_and_optional_code_stays_optional() {
        let parts = parts();
        let stateful = parts.values().flatten().map(String::as_str).collect();
        let layout = Layout::of(&parts, &stateful);
        assert_eq!(layout.needs["raft"], ["shared", "lesson", "raft"]);
        assert_eq!(layout.needs["home"], ["shared", "home"]);
        assert_eq!(layout.files["lesson"], BTreeSet::from(["most", "text"]));
        assert_eq!(layout.files["sql_to_dsl"], BTreeSet::from(["sql"]));
        assert_eq!(
            layout.files["export"],
            BTreeSet::from(["download", "export"])
        );
        assert_eq!(layout.files["load"], BTreeSet::from(["load", "ring"]));
        for (key, optional) in &layout.needs {
            let (host, part) = key.split_once('+').unwrap_or((key, key));
            let of = |files: &[String]| -> Vec<&str> {
                files
                    .iter()
                    .flat_map(|file| &layout.files[file])
                    .copied()
                    .collect()
            };
            let loaded = [of(&layout.needs[host]), of(optional)].concat();
            for module in &parts[part] {
                assert!(loaded.contains(&module.as_str()), "{key} lacks {module}");
            }
            let page = layout
                .needs
                .iter()
                .filter(|(key, _)| key.split('+').next() == Some(host));
            let all: Vec<&str> = page.flat_map(|(_, files)| of(files)).collect();
            assert_eq!(BTreeSet::from_iter(&all).len(), all.len(), "{host}");
        }
    }

    #[test]
    fn a_static_that_moves_to_the_hosts_without_what_it_calls_is_found() {
        let part = |(name, modules): (&str, &[&str])| {
            (
                name.to_owned(),
                modules.iter().map(|module| (*module).to_owned()).collect(),
            )
        };
        let parts: [(&str, &[&str]); 4] = [
            ("raft", &["raft"]),
            ("export", &["held", "reader"]),
            ("notes", &["held", "reader"]),
            ("saved_work", &["reader"]),
        ];
        let parts = parts.into_iter().map(part).collect();
        let slots = |filled, called: &[u32]| Slots {
            filled: vec![filled],
            called: called.to_vec(),
        };
        let modules = [
            ("raft", slots(1, &[0])),
            ("held", slots(2, &[3])),
            ("reader", slots(3, &[])),
        ]
        .into();
        assert_eq!(
            Layout::of(&parts, &BTreeSet::new()).missing_call(&modules),
            None
        );
        let layout = Layout::of(&parts, &["held"].into());
        assert_eq!(
            layout
                .missing_call(&modules)
                .map(|(part, _, slot)| (part, slot)),
            Some(("raft", 3))
        );
    }
}
