//! Tests of whole labs. Their programs are the example, with edits.

use raft_lab::example::{PATH, Variant};
use raft_lab::{Lab, SourceFile};

mod diagnoses;
mod opening;
mod runs;

/// The correct example, with the first occurrence of each text replaced.
fn edited(edits: &[(&str, &str)]) -> String {
    edits
        .iter()
        .fold(Variant::Correct.source(), |source, (old, new)| {
            assert!(source.contains(old), "the example has no {old:?}");
            source.replacen(old, new, 1)
        })
}

fn open(source: &str) -> Lab {
    Lab::open(vec![SourceFile::new(PATH, source)]).unwrap()
}
