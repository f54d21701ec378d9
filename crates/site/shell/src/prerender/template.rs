//! Fills index.html with a page: its content, its data, and the files that it loads.

use std::collections::BTreeMap;

use html_escape::encode_double_quoted_attribute;
use lesson::{Lang, Staging};

use super::Manifest;
use crate::page::{Assets, Page, Route};
use crate::site::succession::{self, Succession};
use crate::site::work::place;
use crate::{metrics_path, optional, page_data};

/// People open the repository's index.html in a browser, so it keeps the template in a comment.
const TEMPLATE_COMMENT: &str = "<!-- The template of every built page:";

/// What the policy of such a page allows: HTTPS, and a server on your own computer.
const OTHER_HOSTS: &str = " https: http://localhost:* http://127.0.0.1:*";

/// The text of index.html, and the built files that its pages load.
pub struct Template {
    /// The text, with its `{{placeholders}}`.
    pub html: String,
    /// The files that a page's `<head>` loads.
    pub files: Manifest,
    /// The files that a running page loads.
    pub assets: Assets,
}

/// A rendered page, before it is put into the [`Template`].
#[derive(Default)]
pub struct Document {
    /// The title of its tab.
    pub title: String,
    /// Its description, for search engines.
    pub description: String,
    /// The names of its style sheets in the manifest.
    pub styles: Vec<String>,
    /// The part of the program that hydrates it.
    pub part: &'static str,
    /// The optional parts that it needs from the start.
    pub initial_parts: Vec<&'static str>,
    /// The drawings that it starts with, by their names as optional parts.
    pub drawings: Vec<String>,
    /// The worlds that its experiments can run in, its own first. Empty if it can have none.
    pub experiment_worlds: Vec<String>,
    /// The name in the manifest of a worker that only this page starts.
    pub worker: Option<&'static str>,
    /// The path of the pictures that stand in for those that take long to compute.
    pub stills: Option<String>,
    /// Whether it runs pasted JavaScript.
    pub has_sandbox: bool,
    /// What a notebook's page knows about the worlds.
    pub kit: Option<notebook::examples::Kit>,
    /// Whether it may fetch from other hosts. Only one page does.
    pub fetches_elsewhere: bool,
    /// Its tree as HTML.
    pub body: String,
    /// What its lesson's blocks ask the stage to show.
    pub staging: Staging,
    /// What its lesson inherits from retired ones; on a page that shows progress, what all do.
    pub successions: Vec<Succession>,
}

impl Template {
    /// The whole HTML file. `data` is the block from which the page's program reads the page.
    #[must_use]
    pub fn render(&self, page: &Page, document: &Document, data: &str) -> String {
        self.render_with_script(page, document, data, "page")
    }

    /// The whole HTML file of a page without the program. `script` is the name in the manifest of the module that it runs instead.
    #[must_use]
    pub fn render_plain(&self, page: &Page, document: &Document, script: &str) -> String {
        self.render_with_script(page, document, "null", script)
    }

    fn render_with_script(
        &self,
        page: &Page,
        document: &Document,
        data: &str,
        script: &str,
    ) -> String {
        let root = page.to_root();
        let course = page.summary.course.as_ref();
        let course = course.map(|course| format!(" data-course=\"{}\"", escape(&course.id)));
        self.fill(&[
            ("course", &course.unwrap_or_default()),
            (
                "hosts",
                if document.fetches_elsewhere {
                    OTHER_HOSTS
                } else {
                    ""
                },
            ),
            ("lang", page.lang.tag()),
            ("root", &root),
            ("title", &escape(&document.title)),
            ("description", &escape(&document.description)),
            ("head", &self.head(page, document, &root, script)),
            ("app", &document.body),
            ("page", data),
            ("assets", &page_data::write(&self.assets)),
            ("staging", &page_data::write(&document.staging)),
        ])
    }

    /// The tags of `<head>`: styles, the early scripts (theme, waiting, language), the icon and the app's module. The
    /// module fetches its WebAssembly after the first paint: the common program and, in parallel, the parts that this
    /// page lists.
    fn head(&self, page: &Page, document: &Document, root: &str, script: &str) -> String {
        let mut head = String::new();
        let course = page.summary.course.as_ref();
        if !self.files.is_empty() {
            let has_program = script == "page";
            let script = self.files.path(script);
            let integrity = |path| self.files.integrity(path);
            let styles = document
                .styles
                .iter()
                .map(String::as_str)
                .chain(["course_style"]);
            let styles = styles.map(|name| self.files.path(name));
            for style in styles.filter(|path| !path.is_empty()) {
                head += &format!(
                    "<link rel=\"stylesheet\" href=\"{root}{style}\"{}>\n",
                    integrity(style)
                );
            }
            // Only the root page, whose URL names no language, loads the language script.
            let is_first = matches!(page.place, Route::Home)
                && page.lang == Lang::En
                && page.summary.only_language().is_none();
            for name in ["theme"]
                .into_iter()
                .chain(has_program.then_some("waiting"))
                .chain(is_first.then_some("language"))
            {
                let early = self.files.path(name);
                // A sandboxed frame may block every file with an `integrity`, and this script then shows a link to the run.
                let checked = (name != "theme").then(|| integrity(early));
                let checked = checked.unwrap_or_default();
                head += &format!("<script src=\"{root}{early}\"{checked}></script>\n");
            }
            head += &format!(
                "<script type=\"module\" src=\"{root}{script}\"{}></script>\n",
                integrity(script)
            );
            for part in self.files.of_part(document.part) {
                head += &format!(
                    "<link rel=\"part\" href=\"{root}{part}\"{}>\n",
                    integrity(part)
                );
            }
            if let Some(name) = document.worker {
                let worker = self.files.path(name);
                head += &format!("<meta name=\"worker\" content=\"{root}{worker}\">\n");
            }
            if let Some(stills) = &document.stills {
                head += &format!("<meta name=\"stills\" content=\"{root}{stills}\">\n");
            }
            head += &self.for_experiments(document, root);
            if document.has_sandbox {
                let sandbox = self.files.path("sandbox");
                head += &format!("<meta name=\"sandbox\" content=\"{root}{sandbox}\">\n");
            }
            for (name, file) in self.files.optional_parts(document.part) {
                let rel = match document.initial_parts.contains(&name) {
                    true => "part",
                    false if document.drawings.iter().any(|part| part == name) => "part",
                    false if [optional::PLAYGROUND, optional::NOTEBOOK].contains(&name) => continue,
                    // A notebook may have any block.
                    false if document.kit.is_some() => "optional-part",
                    false
                        if name == optional::WORKBENCH
                            && !document.initial_parts.contains(&optional::EXERCISE) =>
                    {
                        continue;
                    }
                    // A lesson with a program names the worker for Go.
                    false
                        if [optional::JUDGE, "own_shuffle"].contains(&name)
                            && document.worker != Some("raft_worker") =>
                    {
                        continue;
                    }
                    false
                        if name == optional::EXPERIMENT
                            && document.experiment_worlds.is_empty() =>
                    {
                        continue;
                    }
                    false if name == optional::EXERCISE => continue,
                    false => "optional-part",
                };
                head += &format!(
                    "<link rel=\"{rel}\" data-part=\"{name}\" href=\"{root}{file}\"{}>\n",
                    integrity(file)
                );
            }
        }
        head += &match course.filter(|course| !course.logo.is_empty()) {
            Some(course) => format!(
                "<link rel=\"icon\" href=\"{root}{}\">\n",
                escape(&course.logo)
            ),
            None => format!("<link rel=\"icon\" href=\"{root}icon.svg\" type=\"image/svg+xml\">\n"),
        };
        if !document.successions.is_empty() {
            head += &format!(
                "<script type=\"application/json\" id=\"{}\">{}</script>\n",
                succession::DATA_BLOCK,
                page_data::write(&document.successions)
            );
        }
        if let Some(kit) = &document.kit {
            head += &format!(
                "<script type=\"application/json\" id=\"{}\">{}</script>\n",
                crate::lesson_page::notebook::KIT,
                page_data::write(kit)
            );
        } else if let Route::Lesson { lesson } = &page.place {
            head += &format!(
                "<meta name=\"lesson\" content=\"{}\">\n",
                escape(&lesson.id)
            );
        }
        if let Route::Lesson { lesson } | Route::Playground { lesson, .. } = &page.place
            && let counts = place::former_counts(&lesson.id)
            && !counts.is_empty()
        {
            head += &format!(
                "<script type=\"application/json\" id=\"{}\">{}</script>\n",
                crate::lesson_page::host::FORMER_COUNTS,
                page_data::write(&counts)
            );
        }
        head += &format!("<link rel=\"manifest\" href=\"{root}manifest.webmanifest\">");
        head
    }

    /// The tags that name what a page's experiments load, once there is one.
    fn for_experiments(&self, document: &Document, root: &str) -> String {
        let link = |rel: &str, attributes: &str, file: &str| {
            let integrity = self.files.integrity(file);
            format!("<link rel=\"{rel}\"{attributes} href=\"{root}{file}\"{integrity}>\n")
        };
        let mut tags = String::new();
        let style = "experiment_style";
        if !document.experiment_worlds.is_empty() && !document.styles.iter().any(|it| it == style) {
            tags += &link("experiment-style", "", self.files.path(style));
        }
        for world in &document.experiment_worlds {
            tags += &format!(
                "<meta name=\"metrics\" content=\"{root}{}\">\n",
                escape(&metrics_path(world))
            );
        }
        for world in document.experiment_worlds.iter().skip(1) {
            let of_world = format!(" data-world=\"{}\"", escape(world));
            // The page lists the files that all worlds share. A worker draws nothing.
            if let Some(file) = self.files.of_part(world).last() {
                tags += &link("world-part", &of_world, file);
            }
            let is_own = |name: &str| {
                self.files
                    .optional_parts(document.part)
                    .any(|it| it.0 == name)
            };
            let is_needed = |(name, _): &(&str, &str)| {
                !is_own(name) && !name.starts_with("draw_") && !name.starts_with("cases_")
            };
            for (name, file) in self.files.optional_parts(world).filter(is_needed) {
                tags += &link(
                    "world-part",
                    &format!("{of_world} data-part=\"{name}\""),
                    file,
                );
            }
        }
        tags
    }

    /// One pass over the template, so that text which looks like a placeholder stays text.
    fn fill(&self, values: &[(&str, &str)]) -> String {
        let values: BTreeMap<_, _> = values.iter().copied().collect();
        let commented = self.html.split_once(TEMPLATE_COMMENT);
        let commented = commented.and_then(|(_, rest)| rest.trim().strip_suffix("-->"));
        let mut parts = commented.unwrap_or(&self.html).split("{{");
        let mut html = parts.next().unwrap_or_default().to_string();
        for part in parts {
            let (name, rest) = part
                .split_once("}}")
                .expect("a placeholder of the shell ends with }}");
            html += values
                .get(name)
                .unwrap_or_else(|| panic!("the shell asks for `{name}`"));
            html += rest;
        }
        html
    }
}

/// Escapes the content of an element, or of an attribute in double quotes.
#[must_use]
pub fn escape(text: &str) -> String {
    encode_double_quoted_attribute(text).into_owned()
}
