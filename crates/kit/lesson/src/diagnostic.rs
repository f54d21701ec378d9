//! Diagnostics: errors in a lesson file, with their location.

use std::fmt;

use crate::{Lang, Localized, Sentence};

const PER_LINE_MAX: usize = 20;

/// An error at a line of a file.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Diagnostic {
    /// The file name that was given to the parser.
    pub file: String,
    /// The 1-based line number.
    pub line: usize,
    /// What is wrong and what was expected. May span several lines, as a diff of outputs does. Translated only if a
    /// learner may see it, since authors read both languages.
    pub message: Sentence,
}

impl Localized for Diagnostic {
    fn tell(&self, lang: Lang, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (file, line) = (&self.file, self.line);
        write!(f, "{file}:{line}: {}", self.message.in_lang(lang))
    }
}

impl fmt::Display for Diagnostic {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.tell(Lang::En, f)
    }
}

impl std::error::Error for Diagnostic {}

/// Collects the diagnostics of one file. Parsing continues after an error, so that the author sees all of them.
#[derive(Debug)]
pub(crate) struct Diagnostics {
    file: String,
    /// Sorted by line.
    found: Vec<Diagnostic>,
    /// Whether the file may have images. Only the lessons of a course may: ours are drawn by the engines.
    pub(crate) allows_images: bool,
    /// Whether a question with choices needs a probe. One in a notebook may ask what no command shows.
    pub(crate) needs_probes: bool,
}

impl Diagnostics {
    pub(crate) fn in_file(file: &str) -> Self {
        Self {
            file: file.to_owned(),
            found: Vec::new(),
            allows_images: false,
            needs_probes: true,
        }
    }

    pub(crate) fn allowing_images(self, allows_images: bool) -> Self {
        Self {
            allows_images,
            ..self
        }
    }

    pub(crate) fn add(&mut self, line: usize, message: impl Into<Sentence>) {
        let message = message.into();
        let location = self
            .found
            .partition_point(|other| (other.line, &other.message) <= (line, &message));
        // Nobody reads more, and a damaged line may have an error at every other byte.
        if self.found[..location]
            .iter()
            .rev()
            .take_while(|it| it.line == line)
            .count()
            >= PER_LINE_MAX
        {
            return;
        }
        let file = self.file.clone();
        self.found.insert(
            location,
            Diagnostic {
                file,
                line,
                message,
            },
        );
    }

    /// The line of each diagnostic, in ascending order.
    pub(crate) fn lines(&self) -> impl ExactSizeIterator<Item = usize> {
        self.found.iter().map(|it| it.line)
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.found.is_empty()
    }

    /// All diagnostics, sorted by line.
    pub(crate) fn into_vec(self) -> Vec<Diagnostic> {
        self.found
    }
}
