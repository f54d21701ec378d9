//! Tells an edit that removes much of a text, as one wrong key can, from ordinary typing.

/// Fewer bytes than the first are quickly typed again. The second is a few lines of code.
const SLIGHT_BYTES: usize = 20;
const MUCH_BYTES: usize = 120;

/// Whether one edit deletes or overwrites much. Spaces do not count, so indenting removes nothing.
pub fn removes_much(old: &str, new: &str) -> bool {
    let [old, new] = [old, new].map(|text| {
        let mut bytes = text.as_bytes().to_vec();
        bytes.retain(|byte| !byte.is_ascii_whitespace());
        bytes
    });
    let is_kept = |(old, new): &(&u8, &u8)| old == new;
    let start = old.iter().zip(&new).take_while(is_kept).count();
    let from_end = old[start..].iter().rev().zip(new[start..].iter().rev());
    is_much(
        old.len() - start - from_end.take_while(is_kept).count(),
        old.len(),
    )
}

/// Whether this many bytes are much of a text of this length.
pub fn is_much(removed: usize, length: usize) -> bool {
    removed >= (length / 2).clamp(SLIGHT_BYTES, MUCH_BYTES)
}
