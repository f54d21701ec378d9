//! What `serve` builds, in which order, and which of it a URL needs.
//!
//! Each core subject comes first, as `subject-site`, which has its lessons and playgrounds without
//! workshops or judges. Raft is the last of the six, because its world `simulation` needs the Go
//! interpreter. The search engine that uses all six comes next. The other subjects' libraries
//! follow, then the workers and `web`, and last each subject again, complete. The judge and the
//! laboratories come late because their pages are in `web`, which links every subject.

use crate::process::root;
use crate::subjects;
use std::{fs, io};

/// A core algorithm: its unit, the lesson that introduces it, and its name in both languages.
pub(super) struct Algorithm {
    pub unit: &'static str,
    pub lesson: &'static str,
    pub name: [&'static str; 2],
}

/// In the order of the build, the cheapest first. Raft needs the Go interpreter.
pub(super) const CORE: [Algorithm; 6] = [
    algorithm("shuffle", "fair-shuffle", ["Shuffles", "洗牌"]),
    algorithm(
        "snowflake",
        "snowflake-layout",
        ["Snowflake IDs", "Snowflake ID"],
    ),
    algorithm("timers", "hashed-wheel", ["Timing wheels", "时间轮"]),
    algorithm("mvcc", "revisions", ["MVCC revisions", "MVCC 版本号"]),
    algorithm("postings", "inverted-index", ["Posting lists", "倒排列表"]),
    algorithm("raft", "new-leader", ["Raft elections", "Raft 选举"]),
];

/// The unit in which the six run together. It comes right after them, since it needs their engines.
const SYSTEM: &str = "crawler";

/// The units that are first built by themselves, in that order.
fn early_units() -> impl Iterator<Item = &'static str> {
    CORE.iter().map(|core| core.unit).chain([SYSTEM])
}

const fn algorithm(unit: &'static str, lesson: &'static str, name: [&'static str; 2]) -> Algorithm {
    Algorithm { unit, lesson, name }
}

/// A subject, whose worlds share a program.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Unit {
    pub name: String,
    pub worlds: Vec<String>,
}

/// All units, the core ones first.
pub(super) fn units() -> io::Result<Vec<Unit>> {
    let mut units = Vec::new();
    for subject in subjects::all(root())? {
        units.push(Unit {
            name: subject.name,
            worlds: subject.worlds,
        });
    }
    units.sort_by_key(|unit| early_units().take_while(|name| *name != unit.name).count());
    Ok(units)
}

/// Each target has its own cargo profile, and so its own lock. The two compile side by side.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Target {
    /// For the renderers.
    Native,
    /// For the browser.
    Wasm,
}

/// One call of cargo, and what follows from it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Job {
    /// A unit's renderer or program from `subject-site`, which compiles no other subject.
    Early(Unit, Target),
    /// Only a unit's libraries. One call for all would keep an opened lesson waiting for minutes.
    Libraries(Unit, Target),
    /// The renderer of every page.
    Renderer,
    Workers,
    /// A unit's program with its workshop and judges, or that of the pages without a stage.
    Program(Option<Unit>),
}

impl Job {
    pub(super) fn target(&self) -> Target {
        match self {
            Job::Early(_, target) | Job::Libraries(_, target) => *target,
            Job::Renderer => Target::Native,
            Job::Workers | Job::Program(_) => Target::Wasm,
        }
    }

    /// The name of its files.
    pub(super) fn name(&self) -> String {
        match self {
            Job::Early(unit, _) | Job::Libraries(unit, _) => format!("{}_early", unit.name),
            Job::Program(Some(unit)) => unit.name.clone(),
            Job::Renderer | Job::Program(None) => "site".to_owned(),
            Job::Workers => "workers".to_owned(),
        }
    }
}

/// The jobs that a page comes from.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Needs {
    pub renderer: Job,
    pub program: Job,
}

impl Needs {
    pub(super) fn early(unit: &Unit) -> Needs {
        Needs {
            renderer: Job::Early(unit.clone(), Target::Native),
            program: Job::Early(unit.clone(), Target::Wasm),
        }
    }

    pub(super) fn complete(unit: Option<&Unit>) -> Needs {
        Needs {
            renderer: Job::Renderer,
            program: Job::Program(unit.cloned()),
        }
    }

    pub(super) fn is_complete(&self) -> bool {
        self.renderer == Job::Renderer
    }

    pub(super) fn jobs(&self) -> Vec<Job> {
        let workers = self.is_complete().then_some(Job::Workers);
        let own = [self.renderer.clone(), self.program.clone()];
        workers.into_iter().chain(own).collect()
    }
}

/// The jobs of a run, starting with the subject `first`. After a finished run most libraries are
/// compiled, so the other subjects need no early stage.
pub(super) fn jobs(units: &[Unit], first: Option<&str>, was_built: bool) -> Vec<Job> {
    let (named, others): (Vec<_>, Vec<_>) =
        units.iter().partition(|unit| first == Some(&unit.name));
    let mut jobs: Vec<Job> = named
        .iter()
        .flat_map(|unit| Needs::early(unit).jobs())
        .collect();
    for &unit in others.iter().filter(|_| !was_built) {
        if early_units().any(|name| name == unit.name) {
            jobs.extend(Needs::early(unit).jobs());
        } else {
            jobs.extend(
                [Target::Native, Target::Wasm].map(|target| Job::Libraries(unit.clone(), target)),
            );
        }
    }
    jobs.extend(Needs::complete(None).jobs());
    let in_order = named.into_iter().chain(others);
    jobs.extend(in_order.map(|unit| Job::Program(Some(unit.clone()))));
    jobs
}

/// The unit of a lesson's or a playground's file, given by its path in the site.
pub(super) fn unit_of<'a>(units: &'a [Unit], path: &str) -> Option<&'a Unit> {
    let segments: Vec<&str> = path
        .strip_prefix("zh/")
        .unwrap_or(path)
        .split('/')
        .collect();
    let world = match segments[..] {
        ["play" | "practice" | "notebooks", world, _] => world.to_owned(),
        // A laboratory's guide is a lesson too, but a lesson may also share a laboratory's name.
        [folder @ ("lessons" | "lab"), id, _] => {
            let is_guide = lesson_line(id, "en", "laboratory: ").is_some();
            lesson_line(id, "en", "world: ").filter(|_| is_guide == (folder == "lab"))?
        }
        _ => return None,
    };
    units.iter().find(|unit| unit.worlds.contains(&world))
}

/// The rest of a lesson's first line with this prefix. The real parser is not compiled yet.
pub(super) fn lesson_line(id: &str, language: &str, prefix: &str) -> Option<String> {
    let text = fs::read_to_string(root().join(format!("lessons/{id}/{language}.md"))).ok()?;
    let rest = text.lines().find_map(|line| line.strip_prefix(prefix))?;
    Some(rest.trim().to_owned())
}

/// The IDs of the curriculum's lessons, in order, each with its unit.
pub(super) fn lessons(units: &[Unit]) -> Vec<(String, Unit)> {
    let summary = fs::read_to_string(root().join("lessons/SUMMARY.md")).unwrap_or_default();
    let lesson = |line: &str| {
        let (_, id) = line.strip_suffix("/en.md)")?.rsplit_once("](")?;
        Some((
            id.to_owned(),
            unit_of(units, &format!("lessons/{id}/"))?.clone(),
        ))
    };
    summary.lines().filter_map(lesson).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_six_algorithms_are_built_first_unless_a_subject_is_named() {
        let units = units().unwrap();
        let early = |first, was_built| -> Vec<String> {
            let jobs = jobs(&units, first, was_built).into_iter().step_by(2);
            let names = jobs.map_while(|job| match job {
                Job::Early(unit, _) => Some(unit.name),
                _ => None,
            });
            names.collect()
        };
        assert_eq!(early(None, false)[..6], CORE.map(|core| core.unit));
        assert_eq!(early(None, false)[6..], [SYSTEM]);
        assert_eq!(early(Some("queues"), false)[..2], ["queues", "shuffle"]);
        assert_eq!(early(Some("raft"), true), ["raft"]);
        assert!(early(None, true).is_empty());
    }

    #[test]
    fn each_algorithm_s_lesson_is_in_the_curriculum_and_in_its_unit() {
        let lessons = lessons(&units().unwrap());
        for core in CORE {
            let found = lessons.iter().find(|(id, _)| id == core.lesson);
            assert_eq!(found.unwrap().1.name, core.unit);
        }
    }
}
