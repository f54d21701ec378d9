//! The exact sum of each group.
//!
//! With many groups, most of the time goes into cache misses. So sums take 64 bits until one of them needs 128.

use std::ops::Range;

/// One of the two vectors is empty.
#[derive(Default)]
pub(crate) struct Sums {
    narrow: Vec<i64>,
    wide: Vec<i128>,
}

impl Sums {
    pub(crate) fn len(&self) -> usize {
        self.narrow.len() + self.wide.len()
    }

    /// The sums of some groups.
    pub(crate) fn get(&self, groups: Range<usize>) -> Vec<i128> {
        match self.narrow.get(groups.clone()) {
            Some(sums) => sums.iter().map(|&sum| sum.into()).collect(),
            None => self.wide[groups].to_vec(),
        }
    }

    /// Adds each value to its group, of which there are `total`. Returns `None` if a sum overflows 128 bits.
    pub(crate) fn add<T>(&mut self, values: &[T], groups: &[u32], total: usize) -> Option<()>
    where
        T: Copy + Into<i128>,
    {
        let mut added = 0;
        if self.wide.is_empty() {
            self.narrow.resize(total, 0);
            let sums = &mut self.narrow[..];
            let overflow = groups.iter().zip(values).position(|(&group, &value)| {
                let (sum, value) = (&mut sums[group as usize], i64::try_from(value.into()));
                let next = value.ok().and_then(|value| sum.checked_add(value));
                next.map(|next| *sum = next).is_none()
            });
            let Some(row) = overflow else { return Some(()) };
            (added, self.wide, self.narrow) = (row, self.get(0..total), Vec::new());
        }
        self.wide.resize(total, 0);
        for (&group, &value) in groups[added..].iter().zip(&values[added..]) {
            let sum = &mut self.wide[group as usize];
            *sum = sum.checked_add(value.into())?;
        }
        Some(())
    }
}
