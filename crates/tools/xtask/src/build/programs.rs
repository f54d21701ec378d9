//! The WebAssembly programs of the site: compiled by cargo, bound to JavaScript by wasm-bindgen.
//!
//! Cargo compiles a dependency again if its features differ. So related commands select the same
//! packages, and name the binary that they want.

use crate::process::{self, WASM, cargo, dev_cargo};
use crate::{cpu, tools};
use anyhow::{Context, Result, ensure};
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::thread;

/// A program of the site.
pub(crate) struct Program {
    /// The binary's name, and the prefix of its output files.
    pub name: &'static str,
    pub package: &'static str,
    /// The feature of the package that it is compiled with.
    pub feature: &'static str,
}

pub(crate) const PROGRAMS: &[Program] = &[
    Program {
        name: "page",
        package: "web",
        feature: "csr",
    },
    worker("worker"),
    worker("script_worker"),
    Program {
        name: "trace_worker",
        package: "trace-worker",
        feature: "viewer",
    },
    Program {
        name: "history_worker",
        package: "history-worker",
        feature: "inspector",
    },
    Program {
        name: "orders_worker",
        package: "orders-worker",
        feature: "search",
    },
    Program {
        name: "raft_worker",
        package: "raft-worker",
        feature: "runner",
    },
    Program {
        name: "client_worker",
        package: "client-worker",
        feature: "runner",
    },
];

const fn worker(name: &'static str) -> Program {
    Program {
        name,
        package: "worker",
        feature: "script",
    }
}

/// The build profile of the site.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Profile {
    /// For publishing: the `web` profile of Cargo.toml.
    Release,
    /// Like `Release`, but with the page program in one file, as a fallback if splitting fails. Every page then loads
    /// all worlds.
    Whole,
    /// For development: cargo's `dev` profile, also unsplit.
    Dev,
}

impl Profile {
    pub(crate) fn is_quick(self) -> bool {
        self == Profile::Dev
    }

    fn splits(self) -> bool {
        self == Profile::Release
    }
}

/// The module through which the page program loads its parts. Our own script replaces it; see
/// [`BoundProgram::with_parts`].
const LOADER: &str = "./parts.js";

/// The module from which parts import functions, named by their index in the program's table.
const SLOTS: &str = "slots";

/// The parts that a program loads lazily.
#[derive(Default)]
pub(crate) struct Parts {
    /// The file contents by name.
    pub files: BTreeMap<String, Vec<u8>>,
    /// For each part the files that it takes, in the order in which they are started. `raft+export` is the optional
    /// part `export` on a page of `raft`.
    pub needs: BTreeMap<String, Vec<String>>,
}

/// Splits a program that was linked with relocations. Returns the entry module, which still needs wasm-bindgen, and the
/// parts.
fn split_program(wasm: &Path, folder: &Path) -> Result<(PathBuf, Parts)> {
    std::fs::create_dir_all(folder)?;
    let mut cut = Command::new(tools::program("wasm-split")?);
    cut.args([wasm, folder]).args([LOADER, SLOTS]);
    let needs: BTreeMap<String, Vec<String>> = serde_json::from_str(&process::output(&mut cut)?)?;
    let names: BTreeSet<&String> = needs.values().flatten().collect();
    let read =
        |name: &String| std::fs::read(folder.join("files").join(name).with_extension("wasm"));
    let files = names
        .into_iter()
        .map(|name| Ok((name.clone(), read(name)?)));
    Ok((
        folder.join("main.wasm"),
        Parts {
            files: files.collect::<Result<_>>()?,
            needs,
        },
    ))
}

/// A program after wasm-bindgen, ready for the browser.
pub(crate) struct BoundProgram {
    pub js: String,
    pub wasm: Vec<u8>,
    /// Its lazily loaded parts.
    pub parts: Parts,
}

/// JavaScript that delays fetching a page's program until the first paint. The page is readable without it, so on a
/// slow connection the text should not compete with half a megabyte of wasm. A hidden page never paints, hence the
/// timeout.
const AWAIT_FIRST_PAINT: &str = "\
await new Promise((painted) => { requestAnimationFrame(() => setTimeout(painted)); setTimeout(painted, 300); });
";

/// JavaScript that fetches the page's parts in parallel with the program.
const FETCH_PARTS: &str = "\
parts = Promise.all(Array.from(document.querySelectorAll('link[rel=part]'), (link) => compiledPart(link, fetched)));
parts.catch(failed);
";

/// JavaScript that starts the page's program in an experiment's worker, and never gets to the scripts below it.
/// `{parts}` stands for loading the parts.
const START_IN_WORKER: &str = "\
if (!self.document) {
const { program, files } = await receiveProgram();
{parts}
await __wbg_init({ module_or_path: program });
await new Promise(() => {});
}
";

const FETCH_PARTS_IN_WORKER: &str = "\
parts = Promise.all(files.map((file) => compiledPart(file, fetched)));
parts.catch(failed);";

/// Builds the page's program, then the workers. The tools compile while the page is linked, which takes one core for
/// minutes, and the page is split and bound while the workers compile.
pub(crate) fn build(profile: Profile) -> Result<Vec<(&'static Program, BoundProgram)>> {
    if profile.is_quick() {
        return build_quickly();
    }
    let built: Result<Vec<_>> = thread::scope(|scope| {
        cpu::spawn(scope, || {
            if profile.splits() {
                tools::prebuild("wasm-split");
            }
            tools::prebuild("wasm-bind");
        });
        let mut bound = Vec::new();
        for programs in by_step() {
            let messages = compile(programs, profile)?;
            bound.push(cpu::spawn(scope, move || -> Result<Vec<_>> {
                let bind =
                    |program: &'static Program| Ok((program, program.bind(&messages, profile)?));
                programs.iter().map(bind).collect()
            }));
        }
        let bound = bound.into_iter().map(|bound| bound.join());
        bound
            .map(|bound| bound.expect("binding a program does not panic"))
            .collect()
    });
    Ok(built?.into_iter().flatten().collect())
}

/// The programs, grouped by package.
fn by_package() -> impl Iterator<Item = &'static [Program]> {
    PROGRAMS.chunk_by(|a, b| a.package == b.package)
}

/// The programs that each step of a release build compiles: the page, then all workers, which are linked in parallel.
fn by_step() -> impl Iterator<Item = &'static [Program]> {
    PROGRAMS.chunk_by(|a, b| a.is_page() == b.is_page())
}

/// The number of compilation steps.
pub(crate) fn steps(profile: Profile) -> usize {
    match profile.is_quick() {
        true => 1,
        false => by_step().count(),
    }
}

/// Cargo's arguments for the packages of all programs, with their features.
pub(crate) fn packages(profile: Profile) -> Vec<String> {
    let mut args = vec!["--no-default-features".to_owned()];
    for package in by_package() {
        let name = package[0].package;
        args.extend(["--package", name, "--features"].map(str::to_owned));
        args.push(format!("{name}/{}", package[0].feature(profile)));
    }
    args
}

/// Workers need fast engines for long experiments, while pages need small ones. Everything else is compiled once for
/// both, as long as cargo is given the same packages.
const FAST: [&str; 6] = [
    "--config=profile.web.package.balance.opt-level=3",
    "--config=profile.web.package.goroutines.opt-level=3",
    "--config=profile.web.package.raft.opt-level='s'",
    "--config=profile.web.package.raft-lab.opt-level=3",
    // Link-time optimisation uses the level of the binary.
    "--config=profile.web.package.raft-worker.opt-level=3",
    "--config=profile.web.package.sim.opt-level='s'",
];

/// A cargo command with the settings of the release build. Commands with the same settings share their libraries.
pub(crate) fn release_cargo(verb: &str) -> Command {
    let mut command = cargo();
    command.args([verb, "--target", WASM, "--profile", "web"]);
    command.env("CARGO_ENCODED_RUSTFLAGS", remap_flags());
    super::calls::record_from(&mut command);
    command
}

/// Compiles one step's programs for release, and returns cargo's JSON messages.
fn compile(programs: &[Program], profile: Profile) -> Result<String> {
    let before = by_step().take_while(|it| it[0].name != programs[0].name);
    let names: Vec<_> = programs.iter().map(|program| program.name).collect();
    let what = format!("compiling {}", names.join(", "));
    super::print_step(before.count() + 1, steps(profile) + 1, &what);
    let mut command;
    if programs[0].is_page() {
        command = release_cargo("rustc");
        let feature = programs[0].feature(profile);
        command.args(["--package", programs[0].package]);
        command.args(["--no-default-features", "--features", feature]);
    } else {
        command = release_cargo("build");
        command.args(FAST).args(packages(profile));
    }
    for name in names {
        command.args(["--bin", name]);
    }
    command.args(["--message-format", "json-render-diagnostics"]);
    command.args(super::quiet_flag());
    if programs[0].is_page() && profile.splits() {
        // The splitter needs relocations to build the call graph.
        command.args(["--", "-Clink-arg=--emit-relocs", "-Cstrip=none"]);
    }
    process::output(&mut command)
}

/// A cargo command that compiles these binaries for the quick build. It always selects the packages of all programs, so
/// that shared dependencies are compiled once, with unified features.
fn quick_compilation<'a>(binaries: impl IntoIterator<Item = &'a str>) -> Command {
    let mut command = dev_cargo();
    command.args(["build", "--target", WASM]);
    command.args(packages(Profile::Dev));
    for name in binaries {
        command.args(["--bin", name]);
    }
    command.args(["--message-format", "json-render-diagnostics"]);
    command.args(super::quiet_flag());
    command
}

fn build_quickly() -> Result<Vec<(&'static Program, BoundProgram)>> {
    super::print_step(1, steps(Profile::Dev) + 1, "compiling the programs");
    thread::scope(|scope| {
        // The last crates leave a core idle, so prebuild the binder and the pre-renderer.
        cpu::spawn(scope, || tools::prebuild("wasm-bind"));
        let messages = process::output(&mut quick_compilation(
            PROGRAMS.iter().map(|program| program.name),
        ))?;
        cpu::spawn(scope, super::prebuild_renderer);
        let bind =
            |program: &'static Program| Ok((program, program.bind(&messages, Profile::Dev)?));
        PROGRAMS.iter().map(bind).collect()
    })
}

impl Program {
    /// Whether this is the page program, which is split into parts.
    fn is_page(&self) -> bool {
        self.feature == "csr"
    }

    /// The folder for its intermediate files.
    fn work_dir(&self, profile: Profile) -> PathBuf {
        super::work_dir(profile).join(self.name)
    }

    /// The feature to compile it with for this profile.
    fn feature(&self, profile: Profile) -> &'static str {
        match self.is_page() && profile.splits() {
            true => "parts",
            false => self.feature,
        }
    }

    /// Runs wasm-bindgen on the artifact that cargo's messages name.
    fn bind(&self, messages: &str, profile: Profile) -> Result<BoundProgram> {
        let wasm = artifact(messages, self.name)
            .with_context(|| format!("cargo produced no .wasm file for {}", self.name))?;
        let folder = self.work_dir(profile);
        let bound = match self.is_page() && profile.splits() {
            true => split_program(&wasm, &folder.join("parts"))
                .and_then(|(main, parts)| bind(&main, &folder, profile)?.with_parts(parts)),
            false => bind(&wasm, &folder, profile),
        };
        bound.with_context(|| format!("could not bind {}", self.name))
    }
}

impl BoundProgram {
    /// Reads what [`bind`] has written to `folder`.
    pub(crate) fn read(folder: &Path) -> Result<BoundProgram> {
        Ok(BoundProgram {
            js: std::fs::read_to_string(folder.join("bound.js"))?,
            wasm: std::fs::read(folder.join("bound.wasm"))?,
            parts: Parts::default(),
        })
    }

    /// Appends the loader (web/js/page/start.js) and the call that starts the program, with the name and integrity of its
    /// WebAssembly file.
    ///
    /// wasm-bindgen's default loader would fetch a fixed name, skip the integrity check, and not report which file is
    /// missing.
    pub(crate) fn start_with(
        &mut self,
        program: &Program,
        wasm: &super::assets::Asset,
    ) -> Result<()> {
        let name = wasm.path.rsplit('/').next().unwrap_or(&wasm.path);
        let painted = if program.is_page() {
            AWAIT_FIRST_PAINT
        } else {
            ""
        };
        let (parts, parts_in_worker) = match self.parts.needs.is_empty() {
            true => ("", ""),
            false => (FETCH_PARTS, FETCH_PARTS_IN_WORKER),
        };
        let read = |script: &str| std::fs::read_to_string(process::root().join(script));
        self.js += &format!("\n{}", read("web/js/page/start.js")?);
        if program.is_page() {
            self.js += &read("web/js/page/experiment-worker.js")?;
            self.js += &START_IN_WORKER.replace("{parts}", parts_in_worker);
            // The program imports its functions by name.
            for script in [
                "web/js/page/travel.js",
                "web/js/page/layout.js",
                "web/js/page/follow.js",
                "web/js/page/figures.js",
                "web/js/page/small-screen.js",
                "web/js/page/paste-limit.js",
                "web/js/page/unsaved.js",
                "web/js/page/undo.js",
                "web/js/page/digressions.js",
                "web/js/page/workbench-exit.js",
                "web/js/page/focus.js",
                "web/js/page/veil.js",
                "web/js/page/names.js",
                "web/js/page/handles.js",
                "web/js/page/press.js",
                "web/js/page/touch.js",
                "web/js/page/double-click.js",
                "web/js/page/fetch-file.js",
                "web/js/offline/large.js",
            ] {
                // They become one module, so their imports of each other go.
                let script = read(script)?;
                let lines = script.split_inclusive('\n');
                self.js
                    .extend(lines.filter(|line| !line.starts_with("import ")));
            }
        }
        self.js += &format!(
            "\n{painted}{parts}const program = await fetched(new URL('{name}', import.meta.url), '{}').catch(failed);
if (program) await __wbg_init({{ module_or_path: program }});\n",
            wasm.integrity
        );
        Ok(())
    }

    /// Replaces the program's import of the loader module with an inline implementation. A request for any part
    /// instantiates all the parts that the page has fetched. They share the program's memory and call its functions
    /// through its table.
    fn with_parts(mut self, parts: Parts) -> Result<BoundProgram> {
        let from = format!(" from \"{}\"\n", LOADER);
        let imported = |line: &str| Some(line.strip_circumfix("import * as ", &from)?.to_string());
        let lines = self.js.split_inclusive('\n');
        let (imports, rest): (Vec<_>, Vec<_>) = lines.partition(|line| imported(line).is_some());
        ensure!(!imports.is_empty(), "the program loads no parts");
        let imports = imports.into_iter().filter_map(imported);
        let imports: Vec<String> = imports.map(|name| format!("{name} = loaders")).collect();
        let loaders = parts.needs.keys().map(|key| match key.split_once('+') {
            Some((_, part)) => format!("__wasm_split_load_{part}: loadOptional('{part}')"),
            None => format!("__wasm_split_load_{key}: load"),
        });
        let loaders = Vec::from_iter(loaders.collect::<BTreeSet<_>>());
        self.js = format!(
            "let parts;
const {slots} = new Proxy({{}}, {{ get: (_, slot) => wasm.__indirect_function_table.get(Number(slot)) }});
const instantiate = (part) => WebAssembly.instantiate(part, {{ __wasm_split: wasm, {slots} }});
const load = async (then, data) => {{
    // Without them the program waits; that they are missing has been said.
    for (const part of await parts.catch(() => new Promise(() => {{}}))) await instantiate(part);
    wasm.__indirect_function_table.get(then)(data, true);
}};
// An optional part that the page needs from the start has no such link: `load` has instantiated it.
const loadOptional = (name) => async (then, data) => {{
    const link = optionalFile(name);
    const isLoaded = !link || await compiledPart(link, fetched).then(instantiate).catch(failed);
    wasm.__indirect_function_table.get(then)(data, Boolean(isLoaded));
}};
const loaders = {{ {} }};
const {};
{}",
            loaders.join(", "),
            imports.join(", "),
            rest.concat(),
            slots = SLOTS,
        );
        self.parts = parts;
        Ok(self)
    }
}

/// Minifies a script by removing indentation, blank lines and comment lines. No string literal in it may span lines.
pub(crate) fn minify(script: &str) -> String {
    let lines = script.lines().map(str::trim);
    let mut is_in_doc = false;
    let lines = lines.filter(|line| {
        let is_doc = is_in_doc || line.starts_with("/**");
        is_in_doc = is_doc && !line.contains("*/");
        let is_only_doc = is_doc && (is_in_doc || line.ends_with("*/"));
        !line.is_empty() && !line.starts_with("//") && !is_only_doc
    });
    lines.collect::<Vec<_>>().join("\n")
}

/// Runs wasm-bindgen on a compiled program to produce an ES module. Each program needs its own folder, since several
/// may be bound concurrently.
pub(crate) fn bind(wasm: &Path, folder: &Path, profile: Profile) -> Result<BoundProgram> {
    let mut bind = Command::new(tools::program("wasm-bind")?);
    bind.args([wasm, folder]).arg(LOADER);
    bind.args(profile.is_quick().then_some("--names"));
    process::run(&mut bind)?;
    BoundProgram::read(folder)
}

/// Finds the .wasm file in cargo's messages, which are JSON lines.
pub(crate) fn artifact(messages: &str, name: &str) -> Option<PathBuf> {
    process::messages(messages).find_map(|message| {
        if message["reason"] != "compiler-artifact" || message["target"]["name"] != name {
            return None;
        }
        let files = message["filenames"]
            .as_array()?
            .iter()
            .filter_map(|file| file.as_str());
        files
            .into_iter()
            .find(|file| file.ends_with(".wasm"))
            .map(PathBuf::from)
    })
}

/// The source locations on this machine, each with the path that replaces it: cargo's home, with its registry and git
/// checkouts, and the project.
pub(crate) fn machine_paths() -> Vec<(PathBuf, &'static str)> {
    let cargo = std::env::var_os("CARGO_HOME")
        .map(PathBuf::from)
        .or_else(|| Some(std::env::home_dir()?.join(".cargo")));
    let project = (process::root().to_path_buf(), "/lockstep");
    let cargo = cargo.map(|cargo| (cargo, "/cargo"));
    cargo.into_iter().chain([project]).collect()
}

/// Compiler flags that remap those paths, in the format of CARGO_ENCODED_RUSTFLAGS (separated by 0x1f).
fn remap_flags() -> String {
    let flags: Vec<String> = machine_paths()
        .iter()
        .map(|(from, to)| format!("--remap-path-prefix={}={to}", from.display()))
        .collect();
    flags.join("\x1f")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_script_is_shortened_by_what_only_people_need() {
        let script = "// What this is.\n/**\n * Its docs.\n */\nfunction a() {\n    /** @type {b} */\n    return 'x // y';\n}\n\n";
        assert_eq!(minify(script), "function a() {\nreturn 'x // y';\n}");
    }

    #[test]
    fn the_wasm_file_is_found_among_cargo_s_messages() {
        let messages = r#"{"reason":"compiler-artifact","target":{"name":"web"},"filenames":["/t/libweb.rlib"]}
not json
{"reason":"compiler-artifact","target":{"name":"page"},"filenames":["/t/page.wasm"]}
{"reason":"build-finished","success":true}"#;
        assert_eq!(
            artifact(messages, "page"),
            Some(PathBuf::from("/t/page.wasm"))
        );
        assert_eq!(artifact(messages, "worker"), None);
    }
}
