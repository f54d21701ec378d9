//! Benchmarks of our engines against comparable libraries (peers), side by side in one run.
//!
//! Absolute times vary with the machine and its load, so contestants alternate within one process and the result is the
//! ratio of their medians. An area is a file with `pub fn run(report: &mut Report)`, behind a feature of the same name,
//! and an entry in [`AREAS`].

mod report;
pub mod stopwatch;

pub use report::{Contestant, Report, Row};

#[cfg(any(feature = "mvcc", feature = "seek"))]
mod memory;

#[cfg(all(any(feature = "shuffle", feature = "sql"), not(target_arch = "wasm32")))]
mod python;

#[cfg(feature = "mvcc")]
pub mod mvcc;

#[cfg(feature = "ids")]
pub mod ids;

#[cfg(feature = "shuffle")]
pub mod shuffle;

#[cfg(feature = "timers")]
pub mod timers;

#[cfg(feature = "player")]
pub mod player;

#[cfg(feature = "postings")]
pub mod postings;

#[cfg(feature = "seek")]
pub mod seek;

#[cfg(feature = "growth")]
pub mod growth;

#[cfg(feature = "raft")]
pub mod raft;

#[cfg(feature = "server")]
pub mod server;

#[cfg(feature = "load")]
pub mod load;

#[cfg(feature = "tracing")]
pub mod tracing;

#[cfg(feature = "queue")]
pub mod queue;

#[cfg(feature = "sql")]
pub mod sql;

#[cfg(feature = "histories")]
pub mod histories;

#[cfg(all(feature = "survey", not(target_arch = "wasm32")))]
pub mod survey;

/// A benchmark area: its name, and the function that adds its rows.
pub type Area = (&'static str, fn(&mut Report));

/// The areas that were compiled in.
pub const AREAS: &[Area] = &[
    #[cfg(feature = "ids")]
    ("ids", ids::run),
    #[cfg(feature = "shuffle")]
    ("shuffle", shuffle::run),
    #[cfg(feature = "timers")]
    ("timers", timers::run),
    #[cfg(feature = "mvcc")]
    ("mvcc", mvcc::run),
    #[cfg(feature = "postings")]
    ("postings", postings::run),
    #[cfg(feature = "player")]
    ("player", player::run),
    #[cfg(feature = "seek")]
    ("seek", seek::run),
    #[cfg(feature = "growth")]
    ("growth", growth::run),
    #[cfg(feature = "raft")]
    ("raft", raft::run),
    #[cfg(feature = "server")]
    ("server", server::run),
    #[cfg(feature = "load")]
    ("load", load::run),
    #[cfg(feature = "tracing")]
    ("tracing", tracing::run),
    #[cfg(feature = "queue")]
    ("queue", queue::run),
    #[cfg(feature = "sql")]
    ("sql", sql::run),
    #[cfg(feature = "histories")]
    ("histories", histories::run),
];

/// Measures the named areas, or all if none is named.
///
/// # Errors
/// Returns an error that lists the available areas if a name is not in [`AREAS`].
pub fn measure(names: &[String]) -> Result<Report, String> {
    if let Some(name) = names
        .iter()
        .find(|name| AREAS.iter().all(|(area, _)| area != name))
    {
        let known: Vec<&str> = AREAS.iter().map(|(area, _)| *area).collect();
        return Err(format!(
            "there is no area `{name}` in this program, only {}",
            known.join(", ")
        ));
    }
    let mut report = Report::default();
    for (area, run) in AREAS {
        if names.is_empty() || names.iter().any(|name| name == area) {
            report.begin(area);
            run(&mut report);
        }
    }
    Ok(report)
}
