//! `lockstep judge`: the hidden command of the processes in which `lockstep grade` judges answers.

use crate::allocator;
use anyhow::Result;
use std::process::ExitCode;

#[derive(clap::Args)]
pub(crate) struct Args {
    /// The memory limit, in MB
    megabytes: usize,
}

pub(crate) fn run(args: Args) -> Result<ExitCode> {
    // Long before the machine would start to swap.
    allocator::limit(args.megabytes.saturating_mul(1_000_000));
    course::grade::serve_judge()?;
    Ok(ExitCode::SUCCESS)
}
