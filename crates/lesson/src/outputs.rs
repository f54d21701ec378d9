//! The outputs of a lesson's cells, in the language of its page.

use crate::attempt::joined;
use crate::script::parse_script;
use crate::{Block, Entry, Lang, Lesson, World};

impl Lesson {
    /// The lesson with what its cells print in another language than that of `en.md`, in which it is recorded. It is what one reads on
    /// paper, and where nothing runs.
    #[must_use]
    pub fn printing<W: World>(mut self, lang: Lang) -> Self {
        let mut world = W::new(self.seed);
        for block in &mut self.blocks {
            let Block::Cell(cell) = block else {
                continue;
            };
            // A cell that can't be read is the check's to tell.
            let commands = parse_script::<W>(&cell.input).unwrap_or_default();
            let printed = commands.into_iter().map(|command| {
                let outcome = world.apply(&command);
                Entry::<W> { command, outcome }.told(lang)
            });
            cell.output = Some(joined(&printed.collect::<Vec<_>>()));
        }
        self
    }
}
