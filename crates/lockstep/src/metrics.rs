//! `lockstep metrics`: what an author needs to know about a world to write a challenge.

use anyhow::{Context, Result};
use clap::builder::PossibleValuesParser;
use labs::worlds::{self, Task};
use lesson::World;
use std::io::{self, Write};
use std::process::ExitCode;

#[derive(clap::Args)]
pub(crate) struct Args {
    /// The world [default: list the worlds, and the code fence of their cells]
    #[arg(value_parser = PossibleValuesParser::new(worlds::NAMES))]
    world: Option<String>,
}

pub(crate) fn run(args: Args) -> Result<ExitCode> {
    let mut out = io::stdout().lock();
    if let Some(world) = args.world {
        let metrics = worlds::metrics(&world)
            .with_context(|| format!("the world `{world}` has no metrics"))?;
        writeln!(out, "{metrics}")?;
    } else {
        writeln!(out, "{:12} {:17} SUBJECT", "WORLD", "CELL")?;
        for world in worlds::NAMES {
            writeln!(out, "{}", worlds::visit(world, Row).unwrap_or_default())?;
        }
    }
    Ok(ExitCode::SUCCESS)
}

/// A world's line in the list.
struct Row;

impl Task for Row {
    type Output = String;

    fn run<W: World>(self) -> String {
        let fence = format!("```{} #id", W::LANGUAGE);
        format!("{:12} {fence:17} {}", W::NAME, W::reference().title.en())
    }
}
