//! Messages in cargo's style. Unlike `println!`, they ignore a closed pipe: a command finishes its work even if nobody
//! reads about it.

use clap::builder::styling::{AnsiColor, Style};
use std::fmt::Display;
use std::io::{self, IsTerminal, Write};

/// Prints a line of progress or a result to standard output.
pub(crate) fn say(message: impl Display) {
    let _ = writeln!(io::stdout(), "{message}");
}

pub(crate) fn error(message: impl Display) {
    labelled("error", AnsiColor::Red, message);
}

pub(crate) fn warning(message: impl Display) {
    labelled("warning", AnsiColor::Yellow, message);
}

pub(crate) fn help(message: impl Display) {
    labelled("help", AnsiColor::Cyan, message);
}

fn labelled(label: &str, color: AnsiColor, message: impl Display) {
    // Older Windows consoles print escape codes literally.
    let is_colored =
        cfg!(unix) && io::stderr().is_terminal() && std::env::var_os("NO_COLOR").is_none();
    let style = match is_colored {
        true => color.on_default().bold(),
        false => Style::new(),
    };
    let _ = writeln!(io::stderr(), "{style}{label}{style:#}: {message}");
}
