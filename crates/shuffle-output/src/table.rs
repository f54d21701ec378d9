//! Splits a printed map of counts into its entries: Go's `map[0:7 1:9]`, Python's `Counter({0: 7})`, Java's `{0=7}`.
//! Python's `most_common()` gives a list of pairs instead.

use crate::records::Record;

/// The entries, if the text has one such map. Each has the line on which it ends.
pub(crate) fn entries(text: &[u8]) -> Option<Vec<Record>> {
    of_pairs(text).or_else(|| of_map(text))
}

fn of_pairs(text: &[u8]) -> Option<Vec<Record>> {
    let list = str::from_utf8(text).ok()?.trim();
    let pairs = list.strip_circumfix("[(", ")]")?;
    let entry = |pair: &str| {
        let is_counted = pair.rsplit_once(", ")?.1.parse::<u64>().is_ok();
        (is_counted && !pair.contains('\n')).then(|| (1, pair.into()))
    };
    pairs.split("), (").map(entry).collect()
}

fn of_map(text: &[u8]) -> Option<Vec<Record>> {
    let mut start = opening(text)?;
    let mut line = 1 + text[..start].iter().filter(|it| **it == b'\n').count() as u64;
    let mut entries = Vec::new();
    let mut depth = 0;
    for (at, byte) in text.iter().enumerate().skip(start) {
        depth += i32::from(b"([{".contains(byte)) - i32::from(b")]}".contains(byte));
        let is_end = depth < 0 || depth == 0 && (*byte == b',' || byte.is_ascii_whitespace());
        if is_end && text[at - 1].is_ascii_digit() && ends_with_count(&text[start..at]) {
            entries.push((line, text[start..at].trim_ascii().to_vec()));
            start = at + 1;
        }
        if depth < 0 {
            let rest = text.get(start..at).unwrap_or_default();
            let is_whole = !rest.iter().any(u8::is_ascii_alphanumeric);
            let is_alone = opening(&text[at..]).is_none();
            return (is_whole && is_alone && !entries.is_empty()).then_some(entries);
        }
        line += u64::from(*byte == b'\n');
    }
    None
}

/// The place after the first map's opening bracket.
fn opening(text: &[u8]) -> Option<usize> {
    (1..=text.len()).find(|end| text[..*end].ends_with(b"map[") || text[end - 1] == b'{')
}

fn ends_with_count(entry: &[u8]) -> bool {
    let digits = entry.iter().rev().take_while(|it| it.is_ascii_digit());
    let key = entry[..entry.len() - digits.count()].trim_ascii_end();
    matches!(key, [_, .., b':' | b'=' | b'>'])
}
