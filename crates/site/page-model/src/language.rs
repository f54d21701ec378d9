//! The command language of a world, as far as an editor needs it.

#![expect(missing_docs, reason = "a field is the item of that name in `World`")]

use std::ops::Range;

use lesson::{Offer, Verb, World};

/// The parsing functions of a [`World`], with its type erased.
#[derive(Clone, Copy, Debug)]
pub struct CommandLanguage {
    pub world: &'static str,
    pub verbs: &'static [Verb],
    pub offers: &'static [Offer],
    pub commands: fn(&str) -> Vec<Range<usize>>,
    pub continuation: fn(&str) -> Option<&'static str>,
    pub without_file: fn(&str) -> Option<String>,
    pub optional_part: Option<&'static str>,
    pub needs_optional_part: fn(&str) -> bool,
}

impl CommandLanguage {
    pub fn of<W: World>() -> CommandLanguage {
        CommandLanguage {
            world: W::NAME,
            verbs: W::verbs(),
            offers: W::completions(),
            commands: W::commands,
            continuation: W::continuation,
            without_file: W::without_file,
            optional_part: W::OPTIONAL_PART.map(|part| part.name),
            needs_optional_part: lesson::needs_optional_part::<W>,
        }
    }
}

impl PartialEq for CommandLanguage {
    fn eq(&self, other: &Self) -> bool {
        self.world == other.world
    }
}
