//! The files that build.rs embeds.

use anyhow::{Result, ensure};
use course::{Assets, Markdown};
use std::borrow::Cow;

/// The output of `cargo xtask assets`. It is empty in a development build.
static ASSETS: &[(&str, &[u8])] = include!(concat!(env!("OUT_DIR"), "/assets.rs"));

/// Our `lessons/` folder.
pub(crate) static LESSONS: &[(&str, &[u8])] = include!(concat!(env!("OUT_DIR"), "/lessons.rs"));

/// The programs, styles and template of every site.
pub(crate) fn assets() -> Result<Assets> {
    ensure!(
        !ASSETS.is_empty(),
        "this development build has no site in it\n\
         Build with `--release`, or set LOCKSTEP_ASSETS to the output of `cargo xtask assets` when you compile."
    );
    let files = ASSETS.iter();
    Ok(Assets::new(files.map(|&(path, bytes)| {
        (path.to_owned(), Cow::Borrowed(bytes))
    }))?)
}

/// Our lessons, which our site shows and a course may include.
pub(crate) fn lessons() -> Markdown {
    let text = |bytes| String::from_utf8_lossy(bytes).into_owned();
    let files = LESSONS.iter();
    files
        .map(|&(path, bytes)| (path.to_owned(), text(bytes)))
        .collect()
}
