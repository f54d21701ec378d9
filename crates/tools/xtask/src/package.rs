//! `cargo xtask package`: the two archives of a release, the program and the static site.

mod notices;

use crate::build::{self, Profile, Publishing};
use crate::install;
use crate::process::{self, cargo, dev_cargo, executable, lint_while_compiling, output, root};
use anyhow::{Context, Result, ensure};
use std::env::consts::EXE_SUFFIX;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, ExitCode};

pub(crate) const HELP: &str = "\
Usage: cargo xtask package [--site-url URL] [--report-url URL] [--offline MODE]
       cargo xtask package --dev

Builds the site and the `lockstep` program, and leaves two archives in target/package/:

  lockstep-<version>-<target>.tar.gz   the program with its manual and licences (a .zip on Windows)
  lockstep-site-<version>.tar.gz       the site, ready for any static host

  --site-url, --report-url, --offline   as for `cargo xtask build`; they apply to the site, and not to the program
  --dev   for tests: package an unoptimised program with the site that is already built, into target/package-dev/.
          That is the site of `cargo xtask build`, or else that of `cargo xtask build --dev`";

const VERSION: &str = env!("CARGO_PKG_VERSION");

const LICENCES: [&str; 2] = ["LICENSE-APACHE", "LICENSE-MIT"];

/// The licences of the libraries that both archives contain.
const NOTICES: &str = "THIRD-PARTY.txt";

const SITE_README: &str = "\
This folder is Lockstep, an interactive notebook about distributed systems.

A browser runs it only from a web server. Run this here, and open http://127.0.0.1:8000/:

    python3 -m http.server --bind 127.0.0.1

To publish it, copy the folder to any static host.

浏览器只能通过 Web 服务器运行本站。请在本目录执行上面的命令，再打开 http://127.0.0.1:8000/zh/。
";

/// The pages for learners and teachers, and the examples that they link to. They keep their paths,
/// so that their links work. The suite `package` fails on a link to a file that is not listed here.
const MANUAL: &[&str] = &[
    "crates/systems/clients/lab/src/go/mains/bug-registration.go",
    "crates/algorithms/raft/lab/src/go/example.go",
    "docs/courses.md",
    "docs/deadlocks.md",
    "docs/exercises.md",
    "docs/experiments.md",
    "docs/histories.md",
    "docs/hosting.md",
    "docs/notebooks.md",
    "docs/own-clients.md",
    "docs/own-raft.md",
    "docs/panels.md",
    "docs/pictures.md",
    "docs/shuffles.md",
    "docs/studying.md",
    "docs/traces.md",
    "docs/workbench.md",
    "lessons/README.md",
    "crates/systems/go/README.md",
    "crates/systems/transactions/README.md",
];

pub(crate) fn run(args: Vec<String>) -> Result<ExitCode> {
    let mut is_dev = false;
    let mut publishing = Publishing::default();
    let mut parser = lexopt::Parser::from_args(args);
    while let Some(arg) = parser.next()? {
        match arg {
            lexopt::Arg::Long("dev") => is_dev = true,
            lexopt::Arg::Long("site-url") => publishing.read_site_url(&mut parser)?,
            lexopt::Arg::Long("report-url") => publishing.read_report_url(&mut parser)?,
            lexopt::Arg::Long("offline") => publishing.read_offline(&mut parser)?,
            _ => return Err(arg.unexpected().into()),
        }
    }
    if is_dev {
        ensure!(
            publishing == Publishing::default(),
            "--dev packages the site that is already built; pass the settings to `cargo xtask build`"
        );
        // The tests are compiled with clippy, and this build shares their artifacts.
        install::rust(&["clippy"])?;
        lint_while_compiling();
        let built = [Profile::Release, Profile::Dev]
            .into_iter()
            .find(|it| is_built(*it));
        if built.is_none() {
            ensure!(
                crate::serve::was_started(),
                "there is no site; run `cargo xtask build`"
            );
            // `serve` stores no pages.
            build::build(Profile::Dev)?;
        }
        package_dev(built.unwrap_or(Profile::Dev))?;
    } else {
        build::build_published(Profile::Release, &publishing)?;
        println!("compiling lockstep");
        let mut compile = cargo();
        compile.args(["build", "--locked", "--release", "--package", "lockstep"]);
        package(compile, Profile::Release, &root().join("target/package"))?;
    }
    Ok(ExitCode::SUCCESS)
}

/// Whether a build has left both its site and its assets.
pub(crate) fn is_built(site: Profile) -> bool {
    build::folder(site).join("index.html").is_file()
        && build::assets_dir(site).join("assets.json").is_file()
}

/// Packages an existing site with an unoptimised program. After the native tests, only `lockstep` is compiled again.
pub(crate) fn package_dev(site: Profile) -> Result<()> {
    let mut compile = dev_cargo();
    // Naming a test enables the features of dev-dependencies, as `cargo test` did.
    compile.args([
        "build",
        "--quiet",
        "--profile=test",
        "--bin",
        "lockstep",
        "--test",
        "testsuite",
    ]);
    package(compile, site, &root().join("target/package-dev"))
}

fn package(mut compile: Command, site: Profile, out: &Path) -> Result<()> {
    compile.env("LOCKSTEP_ASSETS", build::assets_dir(site));
    compile.args(["--message-format", "json-render-diagnostics"]);
    let program =
        executable(&output(&mut compile)?, "lockstep").context("cargo built no `lockstep`")?;
    if out.exists() {
        fs::remove_dir_all(out)?;
    }

    let folder = out.join(format!("lockstep-{VERSION}-{}", host()?));
    copy(&program, &folder.join(format!("lockstep{EXE_SUFFIX}")))?;
    copy(
        &root().join("crates/lockstep/README.md"),
        &folder.join("README.md"),
    )?;
    for file in LICENCES.iter().chain(MANUAL) {
        copy(&root().join(file), &folder.join(file))?;
    }
    let notices = notices::text()?;
    fs::write(folder.join(NOTICES), &notices)?;
    archive(&folder, if cfg!(windows) { "zip" } else { "tar.gz" })?;

    let folder = out.join(format!("lockstep-site-{VERSION}"));
    build::copy_folder(&build::folder(site), &folder)?;
    for file in LICENCES {
        copy(&root().join(file), &folder.join(file))?;
    }
    fs::write(folder.join(NOTICES), &notices)?;
    fs::write(folder.join("README.txt"), SITE_README)?;
    archive(&folder, "tar.gz")
}

fn copy(from: &Path, to: &Path) -> Result<()> {
    fs::create_dir_all(to.parent().unwrap_or(to))?;
    fs::copy(from, to).with_context(|| format!("could not copy {}", from.display()))?;
    Ok(())
}

/// Replaces a folder with an archive that unpacks to it. Linux, macOS and Windows all have `tar`, and that of Windows
/// writes zip files too.
fn archive(folder: &Path, extension: &str) -> Result<()> {
    let name = folder.file_name().unwrap_or_default().to_string_lossy();
    let file = PathBuf::from(format!("{name}.{extension}"));
    let out = folder.parent().unwrap_or(folder);
    let mut tar = Command::new("tar");
    // Without this variable, macOS adds a `._` file for each file's extended attributes.
    tar.current_dir(out).env("COPYFILE_DISABLE", "1");
    process::run(tar.arg("-acf").arg(&file).arg(&*name))?;
    fs::remove_dir_all(folder)?;
    let file = out.join(file);
    let megabytes = file.metadata()?.len() as f64 / 1e6;
    println!(
        "packaged {} ({megabytes:.1} MB)",
        file.strip_prefix(root())?.display()
    );
    Ok(())
}

/// The target triple of this machine.
fn host() -> Result<String> {
    let host = output(
        Command::new("rustc")
            .current_dir(root())
            .args(["--print", "host-tuple"]),
    )?;
    ensure!(!host.trim().is_empty(), "rustc printed no host");
    Ok(host.trim().to_owned())
}
