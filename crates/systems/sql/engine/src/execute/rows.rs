//! Lists of row numbers within a batch.

/// The numbers of the first `count` rows.
pub(crate) fn all(count: usize) -> Vec<u32> {
    (0..count as u32).collect()
}

/// Those of `rows` that pass a test, which sees them in order. Every row is written and only those that pass are counted,
/// because a branch on the test would often be mispredicted.
#[inline(always)]
pub(crate) fn filter(mut rows: Vec<u32>, mut test: impl FnMut(usize) -> bool) -> Vec<u32> {
    let (list, mut kept) = (&mut rows[..], 0);
    for position in 0..list.len() {
        let row = list[position];
        list[kept] = row;
        kept += usize::from(test(row as usize));
    }
    rows.truncate(kept);
    rows
}

/// The rows at which each key numbered `known` or more first occurs, given the number of each row's key.
pub(crate) fn first_rows(numbers: &[u32], mut known: usize) -> Vec<u32> {
    filter(all(numbers.len()), |row| {
        let is_new = numbers[row] as usize == known;
        known += usize::from(is_new);
        is_new
    })
}
