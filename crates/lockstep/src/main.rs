//! `lockstep`: serves our site, and writes, builds and grades courses. docs/courses.md is its manual.
//!
//! Each subcommand has a module of its name. The WebAssembly is the same for every course, so it is embedded
//! (`embedded`), and only the pages are rendered at run time.

mod build;
mod check;
mod clients;
mod exercise;
mod experiment;
mod grade;
mod history;
mod judge;
mod metrics;
mod new;
mod own_site;
mod play;
mod raft;
mod record;
mod serve;
mod shuffle;

mod allocator;
mod embedded;
mod folder;
mod listen;
mod own_code;
mod terminal;

use clap::{Parser, Subcommand};
use std::io;
use std::process::ExitCode;

/// An interactive notebook about distributed systems, and a tool to write your own courses
#[derive(Parser)]
#[command(
    version,
    args_conflicts_with_subcommands = true,
    after_help = "Run `lockstep` alone to open the site. See `lockstep help <COMMAND>` for more about a command."
)]
struct Cli {
    #[command(subcommand)]
    command: Option<Command>,
    #[command(flatten)]
    own_site: listen::Args,
}

#[derive(Subcommand)]
enum Command {
    /// Create a course with one working lesson
    New(new::Args),
    /// Serve a course, and reload it whenever you save a file
    Serve(serve::Args),
    /// Run a course's cells, predictions and challenges, and report every error
    Check(check::Args),
    /// Write the current output of each cell into its lesson
    Record(record::Args),
    /// Check a course, and write it as a static site
    Build(build::Args),
    /// Replay a class's exported work, and write their marks as CSV
    Grade(grade::Args),
    /// Use a world's playground in the terminal, or run a file of its commands
    Play(play::Args),
    /// Run a lesson's experiments, and print their tables or draw a chart
    Experiment(experiment::Args),
    /// List the worlds, or the metrics that a world's experiments and challenges can use
    Metrics(metrics::Args),
    /// List the exercises in Go, start one, or judge your answer
    Exercise(exercise::Args),
    /// Judge whether counts, picks, samples or shuffled orders are fair
    Shuffle(shuffle::Args),
    /// Check a Jepsen history for linearizability
    History(history::Args),
    /// Run your Raft for MIT 6.5840 under seeded faults, and replay what fails
    Raft(raft::Args),
    /// Run your Go code for etcd or Redis under faults, and replay what breaks it
    Clients(clients::Args),
    #[command(hide = true)]
    Judge(judge::Args),
}

/// The exit code of a failed command, as in cargo and mdBook. Clap exits with 2 if the arguments are wrong.
const FAILURE: u8 = 101;

fn main() -> ExitCode {
    let cli = Cli::parse();
    let result = match cli.command {
        None => own_site::run(cli.own_site),
        Some(Command::New(args)) => new::run(args),
        Some(Command::Serve(args)) => serve::run(args),
        Some(Command::Check(args)) => check::run(args),
        Some(Command::Record(args)) => record::run(args),
        Some(Command::Build(args)) => build::run(args),
        Some(Command::Grade(args)) => grade::run(args),
        Some(Command::Play(args)) => play::run(args),
        Some(Command::Experiment(args)) => experiment::run(args),
        Some(Command::Metrics(args)) => metrics::run(args),
        Some(Command::Exercise(args)) => exercise::run(args),
        Some(Command::Shuffle(args)) => shuffle::run(args),
        Some(Command::History(args)) => history::run(args),
        Some(Command::Raft(args)) => raft::run(args),
        Some(Command::Clients(args)) => clients::run(args),
        Some(Command::Judge(args)) => judge::run(args),
    };
    result.unwrap_or_else(|error| {
        // The reader has all that it wants, as in `lockstep metrics | head`.
        if error.downcast_ref().map(io::Error::kind) == Some(io::ErrorKind::BrokenPipe) {
            return ExitCode::SUCCESS;
        }
        terminal::error(format_args!("{error:#}"));
        ExitCode::from(FAILURE)
    })
}
