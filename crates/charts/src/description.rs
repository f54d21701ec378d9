//! The description of a picture: one sentence and a table that say the same to those who can't see it, and to everyone.

/// The language of a description and of the words inside a picture.
pub use lesson::Lang;

/// The text alternative of a picture.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Description {
    /// The verdict, a word or two to be set in bold ("Biased."); may be empty.
    pub verdict: String,
    /// The rest of the finding, in whole sentences. Empty if the picture is decoration.
    pub finding: String,
    /// The numbers behind the picture.
    pub table: Table,
}

impl Description {
    /// Verdict and finding as one line, for a label or a caption.
    pub fn sentence(&self) -> String {
        match (self.verdict.is_empty(), self.finding.is_empty()) {
            (true, _) => self.finding.clone(),
            (false, true) => self.verdict.clone(),
            // Chinese full stops bring their own space.
            (false, false) if self.verdict.ends_with('。') => {
                format!("{}{}", self.verdict, self.finding)
            }
            (false, false) => format!("{} {}", self.verdict, self.finding),
        }
    }
}

/// A table of words: every row is as long as the headers.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Table {
    /// The caption, which names the rows.
    pub caption: String,
    /// One name per column.
    pub headers: Vec<String>,
    /// The cells, already formatted.
    pub rows: Vec<Vec<String>>,
}

impl Table {
    pub(crate) fn new<const N: usize>(caption: impl Into<String>, headers: [&str; N]) -> Table {
        Table {
            caption: caption.into(),
            headers: headers.map(String::from).to_vec(),
            rows: Vec::new(),
        }
    }

    pub(crate) fn row<const N: usize>(&mut self, cells: [String; N]) {
        assert_eq!(
            N,
            self.headers.len(),
            "a row of {N} cells under {:?}",
            self.headers
        );
        self.rows.push(cells.to_vec());
    }
}
