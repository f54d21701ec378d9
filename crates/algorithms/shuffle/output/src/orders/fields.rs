//! Reads the typical order, whose fields are short and have all occurred before, with one lookup for each field.
//!
//! A field is the text between two separators, with its spaces and quotes. `Layout::elements` reads any order,
//! but byte by byte.

use crate::layout::unquoted;

/// The bytes of a key: a field and its separator, followed by zeros.
const KEY: usize = size_of::<u64>();

/// No key is zero, because it has a separator.
const EMPTY: u64 = 0;

/// The fields that have occurred, and the element that each one names.
pub(super) struct Fields {
    separator: u8,
    /// A hash table, which is at most half full. Its size is a power of two.
    slots: Vec<(u64, u16)>,
    used: usize,
    /// Whether the current order has had each element.
    is_seen: Vec<bool>,
    /// The current order, followed by enough separators to read a key at any field.
    padded: Vec<u8>,
}

impl Fields {
    /// For lists of n elements.
    pub(super) fn new(separator: u8, n: usize) -> Fields {
        Fields {
            separator,
            slots: vec![(EMPTY, 0); (16 * n).next_power_of_two()],
            used: 0,
            is_seen: vec![false; n],
            padded: Vec::new(),
        }
    }

    /// Fills `order` with the index in `elements` of each field. Fails unless the fields are short and name each
    /// element once.
    #[inline(never)] // Within its caller, the loop runs out of registers.
    pub(super) fn read(
        &mut self,
        body: &[u8],
        elements: &[Vec<u8>],
        order: &mut Vec<u16>,
    ) -> Option<()> {
        let (separator, slots) = (self.separator, &mut self.slots[..]);
        let mask = slots.len() - 1;
        body.clone_into(&mut self.padded);
        self.padded.extend([separator; KEY]);
        let mut rest = &self.padded[..];
        let is_seen = &mut self.is_seen[..];
        is_seen.fill(false);
        order.resize(elements.len(), 0);
        for number in order {
            let (key, length) = first_field(rest.first_chunk()?, separator)?;
            let mut at = hash(key) & mask;
            while slots[at].0 != key {
                std::hint::cold_path();
                if slots[at].0 != EMPTY {
                    at = (at + 1) & mask;
                } else if self.used < slots.len() / 2 {
                    slots[at] = (key, element_of(&rest[..length], elements)?);
                    self.used += 1;
                } else {
                    return None;
                }
            }
            *number = slots[at].1;
            if std::mem::replace(&mut is_seen[usize::from(*number)], true) {
                return None;
            }
            rest = &rest[length + 1..];
        }
        rest.iter().all(|it| *it == separator).then_some(())
    }
}

/// The top bits of a product depend on the whole key. These are enough for the largest table.
fn hash(key: u64) -> usize {
    (key.wrapping_mul(0x9e37_79b9_7f4a_7c15) >> 50) as usize
}

/// The key and the length of the first field, if it ends within these bytes.
fn first_field(bytes: &[u8; KEY], separator: u8) -> Option<(u64, usize)> {
    let each = |byte| u64::from_le_bytes([byte; KEY]);
    let word = u64::from_le_bytes(*bytes);
    let differences = word ^ each(separator);
    // The lowest bit that is set here is the top bit of the first zero byte.
    let zeros = differences.wrapping_sub(each(1)) & !differences & each(0x80);
    (zeros != 0).then(|| {
        let up_to_separator = zeros ^ (zeros - 1);
        (word & up_to_separator, zeros.trailing_zeros() as usize / 8)
    })
}

/// `None` also if the field's meaning may depend on its neighbours, as that of an open bracket or quote does.
#[cold]
fn element_of(field: &[u8], elements: &[Vec<u8>]) -> Option<u16> {
    let name = unquoted(field);
    if field.iter().any(u8::is_ascii_control) || name.iter().any(|it| b"()[]{}\"'".contains(it)) {
        return None;
    }
    Some(elements.iter().position(|it| it == name)? as u16)
}
