//! Other programs: cargo above all, and the folders of the project.

use anyhow::{Context, Result, bail};
use std::cell::Cell;
use std::io::{BufRead, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Command, ExitCode, Stdio};
use std::sync::Mutex;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;

/// The target that the site is compiled for.
pub const WASM: &str = "wasm32-unknown-unknown";

/// The root of the repository.
pub fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR"))
        .ancestors()
        .nth(2)
        .expect("xtask lies in <root>/crates/xtask")
}

/// Where the site is built.
pub fn dist() -> PathBuf {
    root().join("dist")
}

/// The cargo that started us, in the root of the repository.
pub fn cargo() -> Command {
    let mut cargo = Command::new(std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into()));
    cargo.current_dir(root());
    if is_ci() {
        // What makes the next build quicker makes the first a quarter slower, and there is no next one.
        cargo.env("CARGO_INCREMENTAL", "0");
    }
    cargo
}

static LINTS: AtomicBool = AtomicBool::new(false);

/// From now on clippy compiles our own crates in [`dev_cargo`]. That takes a tenth longer, and saves a second pass over all code.
pub fn lint_while_compiling() {
    LINTS.store(true, Ordering::Relaxed);
}

/// Whether [`lint_while_compiling`] has been called.
pub fn lints_while_compiling() -> bool {
    LINTS.load(Ordering::Relaxed)
}

/// Cargo for the dev builds that test suites share. What is published is never compiled by it.
pub fn dev_cargo() -> Command {
    let mut cargo = cargo();
    if lints_while_compiling() {
        cargo.env("RUSTC_WORKSPACE_WRAPPER", "clippy-driver");
    }
    cargo
}

/// Whether we run where every change is tested from nothing.
pub fn is_ci() -> bool {
    std::env::var_os("CI").is_some_and(|ci| !ci.is_empty() && ci != "false")
}

/// Runs a program to its end; anything but success is an error that shows the command.
pub fn run(command: &mut Command) -> Result<()> {
    let status = command
        .status()
        .with_context(|| format!("could not start {}", shown(command)))?;
    if !status.success() {
        bail!("{} failed ({status})", shown(command));
    }
    Ok(())
}

/// Runs a program to its end and gives what it printed on standard output.
pub fn output(command: &mut Command) -> Result<String> {
    let output = command
        .stderr(Stdio::inherit())
        .output()
        .with_context(|| format!("could not start {}", shown(command)))?;
    if !output.status.success() {
        bail!("{} failed ({})", shown(command), output.status);
    }
    Ok(String::from_utf8_lossy(&output.stdout).into_owned())
}

thread_local! {
    /// Whether others print beside this thread.
    static HAS_COMPANY: Cell<bool> = const { Cell::new(false) };
}

/// Runs a program to its end, shows what it prints and also gives it: its standard output, and whether it succeeded. Where others
/// run side by side, the text is shown whole at the end, below the command.
pub fn tee(command: &mut Command) -> Result<(String, bool)> {
    let mut child = command
        .stdout(Stdio::piped())
        .spawn()
        .with_context(|| format!("could not start {}", shown(command)))?;
    let mut text = String::new();
    let stdout = child.stdout.take().expect("standard output is piped");
    for line in BufReader::new(stdout).split(b'\n') {
        let line = line?;
        let line = String::from_utf8_lossy(&line);
        if !HAS_COMPANY.get() {
            println!("{line}");
        }
        text += &line;
        text.push('\n');
    }
    if HAS_COMPANY.get() {
        print!("\n-- {}\n{text}", shown(command));
    }
    Ok((text, child.wait()?.success()))
}

/// Cargo's messages, one JSON object a line.
pub fn messages(text: &str) -> impl Iterator<Item = serde_json::Value> {
    text.lines()
        .filter_map(|line| serde_json::from_str(line).ok())
}

/// The program among cargo's messages; not the tests that stand in its source.
pub fn executable(text: &str, name: &str) -> Option<PathBuf> {
    let mut found = messages(text).filter(|message| {
        message["target"]["name"] == name
            && message["target"]["kind"][0] == "bin"
            && message["profile"]["test"] == false
    });
    found.find_map(|message| message["executable"].as_str().map(PathBuf::from))
}

/// Runs a program in our place: its exit code is ours.
pub fn hand_over(command: &mut Command) -> Result<ExitCode> {
    let status = command
        .status()
        .with_context(|| format!("could not start {}", shown(command)))?;
    let code = status.code().and_then(|code| u8::try_from(code).ok());
    Ok(code.map_or(ExitCode::FAILURE, ExitCode::from)) // a signal has no code
}

/// How many things the machine can do at once.
pub fn processors() -> usize {
    std::thread::available_parallelism().map_or(1, usize::from)
}

/// Does something with each item: each processor takes the next one. What comes of them is in no order.
pub fn side_by_side<T: Send, R: Send>(
    items: Vec<T>,
    work: impl Fn(T) -> Result<R> + Sync,
) -> Result<Vec<R>> {
    if items.len() < 2 {
        return items.into_iter().map(work).collect();
    }
    let queue = Mutex::new(items.into_iter());
    let next = || queue.lock().ok()?.next();
    let take = || -> Result<Vec<R>> {
        HAS_COMPANY.set(true);
        let mut done = Vec::new();
        while let Some(item) = next() {
            done.push(work(item)?);
        }
        Ok(done)
    };
    let done: Result<Vec<Vec<R>>> = thread::scope(|scope| {
        let hands: Vec<_> = (0..processors()).map(|_| scope.spawn(take)).collect();
        let done = hands.into_iter().map(|hand| hand.join());
        done.map(|done| done.expect("an item is done or refused"))
            .collect()
    });
    Ok(done?.into_iter().flatten().collect())
}

/// Where a program of this name is, by `PATH`.
pub fn which(name: &str) -> Option<PathBuf> {
    let path = std::env::var_os("PATH")?;
    std::env::split_paths(&path)
        .map(|dir| dir.join(name))
        .find(|file| file.is_file())
}

/// The command as one would type it.
fn shown(command: &Command) -> String {
    let program = Path::new(command.get_program())
        .file_name()
        .unwrap_or_default()
        .to_string_lossy();
    let mut text = format!("`{program}");
    for arg in command.get_args() {
        text += &format!(" {}", arg.to_string_lossy());
    }
    text + "`"
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_exit_code_of_a_program_in_our_place_is_ours() {
        let mut nothing_to_build = cargo();
        nothing_to_build
            .args(["build", "--manifest-path", "nosuch"])
            .stderr(Stdio::null());
        let code = hand_over(&mut nothing_to_build).expect("cargo starts");
        assert_eq!(code, ExitCode::from(101));
    }

    #[test]
    fn a_program_is_told_from_its_tests_and_from_a_test_of_its_name() {
        let messages = r#"{"target":{"name":"lessons","kind":["test"]},"profile":{"test":true},"executable":"/t/deps/lessons-1"}
{"target":{"name":"lessons","kind":["bin"]},"profile":{"test":true},"executable":"/t/deps/lessons-2"}
{"target":{"name":"lessons","kind":["bin"]},"profile":{"test":false},"executable":"/t/lessons"}
{"reason":"build-finished","success":true}"#;
        assert_eq!(
            executable(messages, "lessons"),
            Some(PathBuf::from("/t/lessons"))
        );
        assert_eq!(executable(messages, "play"), None);
    }
}
