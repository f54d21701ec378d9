//! Serves our site with the learner's files beside the Raft laboratory.

use super::files;
use crate::listen::{Pages, launch};
use crate::terminal::say;
use crate::{embedded, own_site};
use anyhow::Result;
use preview::{Content, Files, Server};
use raft_lab::Case;
use serde_json::{Value, json};
use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// What the laboratory fetches if its address ends in `#local`.
const FILES: [&str; 2] = ["lab/raft/files.json", "zh/lab/raft/files.json"];

/// Opens the laboratory on a case, and serves until the process is stopped.
pub(crate) fn serve(folder: &Path, case: Option<&Case>, port: Option<u16>) -> Result<()> {
    let pages = own_site::pages(&embedded::assets()?)?;
    let server = Server::bind(port.unwrap_or(0))?;
    let case = case.map(|it| format!("&scenario={}&seed={}", it.scenario.name(), it.seed));
    let url = format!(
        "http://{}/lab/raft/#local{}",
        server.address(),
        case.unwrap_or_default()
    );
    say(format_args!(
        "\nServing the laboratory at {url}\nPress Ctrl+C to stop."
    ));
    launch(url);
    let folder = folder.to_owned();
    server.serve(Arc::new(preview::Site::new(WithProgram { pages, folder })))?;
    Ok(())
}

struct WithProgram {
    pages: Pages,
    folder: PathBuf,
}

impl Files for WithProgram {
    fn has(&self, path: &str) -> bool {
        FILES.contains(&path) || self.pages.has(path)
    }

    /// The program is read for each request, so a reload tries the learner's latest fix.
    fn read(&self, path: &str) -> io::Result<Option<Content>> {
        if !FILES.contains(&path) {
            return self.pages.read(path);
        }
        let files = files::read(&self.folder).map_err(|it| io::Error::other(format!("{it:#}")))?;
        let files = files
            .iter()
            .map(|it| json!({ "path": it.path, "text": it.text }));
        Ok(Some(
            Value::from_iter(files).to_string().into_bytes().into(),
        ))
    }

    fn not_found(&self, path: &str) -> io::Result<Option<Content>> {
        self.pages.not_found(path)
    }
}
