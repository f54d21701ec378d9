//! The command language of a world, as far as an editor needs it.

use std::ops::Range;

use lesson::{Offer, ParseError, Verb, World};

/// The functions of [`World`] that read text, as a value.
#[derive(Clone, Copy)]
pub struct Language {
    pub world: &'static str,
    pub verbs: &'static [Verb],
    pub offers: &'static [Offer],
    pub commands: fn(&str) -> Vec<Range<usize>>,
    /// Parses a line, for its error alone.
    pub check: fn(&str) -> Result<(), ParseError>,
}

impl Language {
    pub fn of<W: World>() -> Language {
        Language {
            world: W::NAME,
            verbs: W::verbs(),
            offers: W::offers(),
            commands: W::commands,
            check: |line| line.parse::<W::Command>().map(drop),
        }
    }
}

impl PartialEq for Language {
    fn eq(&self, other: &Self) -> bool {
        self.world == other.world
    }
}
