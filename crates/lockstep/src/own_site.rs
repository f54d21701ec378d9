//! `lockstep` without a subcommand: serves our own lessons.

use crate::embedded;
use crate::listen::{Args, OWN_PORT, Pages};
use anyhow::{Result, anyhow};
use course::{Assets, Course, Site};
use std::process::ExitCode;
use std::sync::Arc;

pub(crate) fn run(args: Args) -> Result<ExitCode> {
    let assets = embedded::assets()?;
    let server = args.bind(OWN_PORT)?;
    // The browser starts while the lessons are parsed. Its request waits in the socket's queue.
    args.announce("Lockstep", &server);
    server.serve(Arc::new(preview::Site::new(pages(&assets)?)))?;
    Ok(ExitCode::SUCCESS)
}

/// The site of our own lessons.
pub(crate) fn pages(assets: &Assets) -> Result<Pages> {
    let course = Course::built_in(&embedded::lessons())
        .map_err(|errors| anyhow!("the built-in lessons are invalid: {}", errors[0]))?;
    let pages = Pages::default();
    pages.replace(Site::new(&course, assets));
    Ok(pages)
}
