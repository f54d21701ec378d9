//! The site of one subject, which `serve` shows until the whole site is built. It compiles `crates/subject-site`, and
//! therefore no other subject. The whole site reuses its dependencies.

use super::assets::Assets;
use super::programs::{self, PROGRAMS};
use super::{Profile, build_with, native};
use crate::process::{root, run};
use anyhow::Result;
use std::fs;
use std::path::Path;
use std::process::Command;

const BINARY: &str = "subject_site";

/// Builds the subject's pages without their program, so that they can be read while it compiles.
pub(crate) fn build_pages(subject: &str) -> Result<()> {
    build(subject, |assets| {
        let coming = fs::read(root().join("web/coming.js"))?;
        assets.add("page", "page", "js", &coming).map(drop)
    })
}

/// Builds the subject's pages and their program.
pub(crate) fn build_playable(subject: &str) -> Result<()> {
    build(subject, |assets| {
        let mut bound = programs::build_beside_page(BINARY, &cargo_args(subject))?;
        let wasm = assets.add("page_wasm", "page", "wasm", &bound.wasm)?;
        bound.start_with(&PROGRAMS[0], &wasm)?;
        assets
            .add("page", "page", "js", bound.js.as_bytes())
            .map(drop)
    })
}

fn build(subject: &str, add_program: impl FnOnce(&mut Assets) -> Result<()>) -> Result<()> {
    let render = |manifest: &Path, site: &Path| {
        // The template is among the assets, and no home page replaces it here.
        fs::remove_file(site.join("index.html"))?;
        let mut renderer = Command::new(native::program_with(BINARY, &cargo_args(subject))?);
        run(renderer.current_dir(root()).args([manifest, site]))
    };
    build_with(Profile::Dev, add_program, render)
}

fn cargo_args(subject: &str) -> [String; 2] {
    [
        "--package=subject-site".to_owned(),
        format!("--features=subject-site/{subject}-stage"),
    ]
}
