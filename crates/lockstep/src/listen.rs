//! Starts a server for our site or a course, and opens the browser.

use crate::terminal::{say, warning};
use anyhow::{Result, anyhow};
use preview::{Content, Files, Server};
use std::io;
use std::sync::{Arc, PoisonError, RwLock};
use std::thread;

#[derive(clap::Args)]
#[group(id = "listen")]
pub(crate) struct Args {
    /// The port on 127.0.0.1; 0 picks a free one [default: 8020 for our site, 8030 for a course]
    #[arg(short, long)]
    port: Option<u16>,
    /// Do not open the browser
    #[arg(long)]
    no_open: bool,
    /// The default, accepted for those who are used to mdBook.
    #[arg(long, hide = true, overrides_with = "no_open")]
    open: bool,
}

// A browser keeps saved work per port, so these must never change.
pub(crate) const OWN_PORT: u16 = 8020;
pub(crate) const COURSE_PORT: u16 = 8030;

impl Args {
    /// Listens on the chosen port. Without one, it takes the default, or a free one if that is busy.
    pub(crate) fn bind(&self, default: u16) -> Result<Server> {
        if let Some(port) = self.port {
            return Server::bind(port)
                .map_err(|error| anyhow!("{error}\nChoose another port with `--port`."));
        }
        Server::bind(default).or_else(|error| {
            let server = Server::bind(0)?;
            warning(format_args!(
                "{error}\nUsing port {} instead. Your browser saves work per port, so what you saved on port {default} \
                 will not appear here.",
                server.address().port()
            ));
            Ok(server)
        })
    }

    /// Prints the server's address, and opens it in the browser.
    pub(crate) fn announce(&self, what: &str, server: &Server) {
        let url = format!("http://{}/", server.address());
        say(format_args!(
            "Serving {what} at {url}\nPress Ctrl+C to stop."
        ));
        if self.open || !self.no_open {
            launch(url);
        }
    }
}

/// Opens an address in the browser.
pub(crate) fn launch(url: String) {
    // Some launchers return only when the browser exits.
    thread::spawn(move || {
        if opener::open_browser(&url).is_err() {
            warning(format_args!(
                "could not start a browser; open {url} yourself"
            ));
        }
    });
}

/// The latest version of a site that could be loaded, if any. Its pages are rendered when they are requested.
#[derive(Clone, Default)]
pub(crate) struct Pages(Arc<RwLock<Option<Arc<course::Site>>>>);

impl Pages {
    pub(crate) fn replace(&self, site: course::Site) {
        *self.0.write().unwrap_or_else(PoisonError::into_inner) = Some(Arc::new(site));
    }

    fn latest(&self) -> io::Result<Arc<course::Site>> {
        let latest = self.0.read().unwrap_or_else(PoisonError::into_inner);
        latest
            .clone()
            .ok_or_else(|| io::Error::other("the course could not be loaded"))
    }
}

impl Files for Pages {
    fn has(&self, path: &str) -> bool {
        self.latest().is_ok_and(|site| site.has(path))
    }

    fn read(&self, path: &str) -> io::Result<Option<Content>> {
        self.latest()?.file(path)
    }

    fn not_found(&self, path: &str) -> io::Result<Option<Content>> {
        self.latest()?.not_found(path).map(Some)
    }
}
