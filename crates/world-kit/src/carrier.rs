//! Carries a new command through a released `Command`, which cannot gain a variant.
//!
//! The command travels as its canonical line, in the variant that holds a [`Help`]. ARCHITECTURE.md
//! has the recipe, under "Adding a command".

use std::collections::BTreeMap;
use std::str::FromStr;
use std::sync::{Mutex, PoisonError};

use lesson::Verb;

use crate::help::Help;

/// The name of a verb whose usage is a carried line. It has a space, so `help` cannot ask for it.
const MARK: &str = "carried line";

/// Wraps the canonical line of a command.
///
/// A [`Help`] holds only static references, so each distinct line is stored once and never freed.
/// That suits a few words and numbers, but not a pasted text.
#[must_use]
pub fn carry(line: &str) -> Help {
    static INTERNED: Mutex<BTreeMap<&str, &Verb>> = Mutex::new(BTreeMap::new());
    let mut interned = INTERNED.lock().unwrap_or_else(PoisonError::into_inner);
    let verb = interned.get(line).copied().unwrap_or_else(|| {
        let line: &str = line.to_owned().leak();
        let verb: &Verb = Box::leak(Box::new(Verb::new(MARK, line, "", "")));
        interned.insert(line, verb);
        verb
    });
    Help {
        verbs: &[],
        offers: &[],
        about: Some(verb),
    }
}

/// Parses the line that [`carry`] wrapped. `None` for a real `help`, or a line that is no `Op`.
#[must_use]
pub fn carried<Op: FromStr>(help: &Help) -> Option<Op> {
    let verb = help.about.filter(|verb| verb.name == MARK)?;
    verb.usage.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::help::VERB;
    use crate::line::Line;

    #[test]
    fn a_line_comes_back_and_is_stored_once() {
        let [first, other, again] = ["7", "8", "7"].map(carry);
        assert_eq!(carried(&first), Some(7));
        assert_eq!(carried(&other), Some(8));
        assert_eq!(carried::<bool>(&first), None);
        assert!(std::ptr::eq(first.about.unwrap(), again.about.unwrap()));
    }

    #[test]
    fn a_real_help_carries_nothing() {
        for argument in ["", "help"] {
            let help = Help::parse(&mut Line::new(argument), &[VERB]).unwrap();
            assert_eq!(carried::<String>(&help), None);
        }
    }
}
