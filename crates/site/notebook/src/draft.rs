//! A notebook's text, in the pieces that you edit and move.

use std::rc::Rc;

use lesson::Lesson;
use lesson::format::{FencedText, Outline, blocks_of, front_value, missing_delimiter};
use lesson::text::normalize;

/// A notebook's text. A copy shares the texts of its pieces.
#[derive(Clone, Debug, Default)]
pub struct Draft {
    /// The front matter, with its `---`.
    pub front: Rc<str>,
    /// The heading of level 1.
    pub title: Rc<str>,
    /// All below that.
    pub pieces: Vec<Piece>,
    /// The keys of the pieces that were added on this visit.
    pub(crate) added: Vec<usize>,
    /// The key of the latest piece.
    last_key: usize,
}

/// One block. While you type in it, it may be several or none.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Piece {
    /// It stays the same when the piece is edited or moved.
    pub key: usize,
    /// Its Markdown, without a line break at the end.
    pub text: Rc<str>,
}

impl Piece {
    /// Its parts, if it is one fenced block with an ID.
    #[must_use]
    pub fn fence(&self) -> Option<FencedText> {
        FencedText::parse(&self.text)
    }
}

/// A text as a notebook keeps it: its lines end in `\n`, and without spaces.
pub(crate) fn tidy(text: &str) -> String {
    let text = normalize(text);
    let lines = Vec::from_iter(text.lines().map(str::trim_end));
    lines.join("\n").trim_matches('\n').to_owned()
}

/// The same with its last fence closed, which would otherwise swallow the pieces below.
pub(crate) fn closed(text: &str) -> String {
    let text = tidy(text);
    match blocks_of(&text, 1)
        .last()
        .and_then(|(_, last)| missing_delimiter(last))
    {
        Some(delimiter) => format!("{text}\n{delimiter}"),
        None => text,
    }
}

impl Draft {
    /// Divides any text. Nothing of it is dropped but blank lines and invisible characters at the ends of lines.
    #[must_use]
    pub fn parse(text: &str) -> Draft {
        let text = tidy(text);
        let outline = Outline::of(&text);
        let mut draft = Draft {
            front: outline.front.into(),
            title: outline.title.into(),
            ..Draft::default()
        };
        for (_, block) in outline.blocks {
            let end = missing_delimiter(block).map(|it| format!("\n{it}"));
            let piece = draft.new_piece(&[block, &end.unwrap_or_default()].concat());
            draft.pieces.push(piece);
        }
        draft
    }

    /// A text that is being typed as a whole, and is one piece until then.
    pub(crate) fn undivided(text: &str) -> Draft {
        let mut draft = Draft::default();
        draft.pieces = vec![draft.new_piece(text)];
        draft
    }

    pub(crate) fn new_piece(&mut self, text: &str) -> Piece {
        self.last_key += 1;
        Piece {
            key: self.last_key,
            text: text.into(),
        }
    }

    /// Whether nothing has been written into a piece yet. The text leaves it out.
    fn is_blank(&self, piece: &Piece) -> bool {
        let is_empty_cell = |it: FencedText| it.is_cell() && it.body.trim().is_empty();
        piece.text.is_empty()
            || self.added.contains(&piece.key) && piece.fence().is_some_and(is_empty_cell)
    }

    /// The file's text.
    #[must_use]
    pub fn text(&self) -> String {
        self.text_and_lines().0
    }

    /// The file's text, and the line at which each piece starts or would start.
    #[must_use]
    pub fn text_and_lines(&self) -> (String, Vec<usize>) {
        let mut text = String::new();
        for head in [&self.front, &self.title]
            .into_iter()
            .filter(|it| !it.is_empty())
        {
            text.extend([head, "\n"]);
        }
        let mut written = text.lines().count();
        let mut lines = Vec::new();
        for piece in &self.pieces {
            let gap = if text.is_empty() { "" } else { "\n" };
            lines.push(written + gap.len() + 1);
            if !self.is_blank(piece) {
                text.extend([gap, &piece.text, "\n"]);
                written += gap.len() + piece.text.split('\n').count();
            }
        }
        (text, lines)
    }

    /// The text of a download: each cell has the output that it has in `lesson`.
    #[must_use]
    pub fn file(&self, lesson: &Lesson) -> String {
        let mut draft = self.clone();
        draft.change_fences(|fence| {
            let is_same = |cell: &&lesson::Cell| cell.id == fence.id && cell.input == fence.body;
            if let Some(cell) = lesson.cells().find(is_same) {
                fence.recorded.clone_from(&cell.output);
            }
        });
        draft.text()
    }

    /// Changes each fenced block that has an ID. One that stays the same keeps its spelling.
    pub(crate) fn change_fences(&mut self, mut change: impl FnMut(&mut FencedText)) {
        for piece in &mut self.pieces {
            let Some(before) = piece.fence() else {
                continue;
            };
            let mut after = before.clone();
            change(&mut after);
            if after != before {
                piece.text = after.to_string().into();
            }
        }
    }

    /// Makes each piece one block again, after typing. A piece keeps its key for its first block.
    pub(crate) fn settle(&mut self) {
        let whole = Draft::parse(&self.text());
        let is_same = |(a, b): (&Piece, &Piece)| a.text == b.text;
        let mut pieces = Vec::new();
        for piece in std::mem::take(&mut self.pieces) {
            for (at, (_, block)) in blocks_of(&piece.text, 1).into_iter().enumerate() {
                let new = self.new_piece(block);
                let key = if at == 0 { piece.key } else { new.key };
                pieces.push(Piece { key, ..new });
            }
        }
        let written = || pieces.iter().filter(|it| !self.is_blank(it));
        if written().count() != whole.pieces.len() || !written().zip(&whole.pieces).all(is_same) {
            // Pieces have joined, as two lists do, or one has become the title.
            let mut known = std::mem::take(&mut pieces);
            for piece in whole.pieces {
                let at = known.iter().position(|it| it.text == piece.text);
                pieces.push(at.map_or_else(|| self.new_piece(&piece.text), |at| known.remove(at)));
            }
        }
        (self.front, self.title, self.pieces) = (whole.front, whole.title, pieces);
    }

    /// The index of a piece.
    #[must_use]
    pub fn position(&self, key: usize) -> Option<usize> {
        self.pieces.iter().position(|it| it.key == key)
    }

    /// A piece by its key.
    #[must_use]
    pub fn piece(&self, key: usize) -> Option<&Piece> {
        self.pieces.get(self.position(key)?)
    }

    /// The value of a key in the front matter.
    #[must_use]
    pub fn front_value(&self, key: &str) -> Option<String> {
        front_value(&self.front, key)
    }

    /// The title's words, as they are typed.
    #[must_use]
    pub fn title_text(&self) -> &str {
        let line = self.title.lines().next().unwrap_or_default().trim();
        line.strip_prefix('#').unwrap_or(line).trim()
    }

    /// Sets the title, which has one line.
    pub fn set_title(&mut self, words: &str) {
        let words = Vec::from_iter(words.split_whitespace()).join(" ");
        self.title = format!("# {words}").trim_end().into();
    }

    /// An ID that no block has: `stem`, or that with a number.
    #[must_use]
    pub fn free_id(&self, stem: &str) -> String {
        let taken = Vec::from_iter(self.pieces.iter().filter_map(|it| Some(it.fence()?.id)));
        let stem = match stem.rsplit_once('-') {
            Some((stem, number)) if number.parse::<u32>().is_ok() => stem,
            _ => stem,
        };
        let numbered = (2..).map(|number| format!("{stem}-{number}"));
        let mut ids = std::iter::once(stem.to_owned()).chain(numbered);
        ids.find(|id| !taken.contains(id))
            .expect("there are more numbers than blocks")
    }
}
