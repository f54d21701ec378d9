//! A histogram with the buckets of [HdrHistogram](https://hdrhistogram.github.io/HdrHistogram/) at three significant
//! digits: each power of two is divided into 1,024 buckets, so a value is accurate to 0.1%.
//!
//! It has buckets only up to its largest value, so that a new simulation is cheap to create and to copy.

/// The bits of a value that are kept below its highest one.
const BITS: u32 = 10;

/// Buckets are added and searched in rows of this many.
const ROW: usize = 128;

/// A value of twice this or more is counted as this.
const LARGEST: u64 = 1 << 40;

/// The counts of values.
#[derive(Clone, Debug, Default)]
pub(super) struct Histogram {
    counts: Vec<u32>,
}

impl Histogram {
    #[inline(always)]
    pub(super) fn record(&mut self, value: u64) {
        match self.counts.get_mut(bucket(value)) {
            Some(count) => *count += 1,
            None => self.grow_and_record(value),
        }
    }

    #[cold]
    #[inline(never)]
    fn grow_and_record(&mut self, value: u64) {
        let bucket = bucket(if value < 2 * LARGEST { value } else { LARGEST });
        let len = (bucket + 1).next_multiple_of(ROW);
        self.counts.resize(len.max(self.counts.len()), 0);
        self.counts[bucket] += 1;
    }

    /// The highest value in the bucket of a percentile, or the lowest for percentile 0. `total` is the number of values.
    /// Without any, it is 0.
    pub(super) fn percentile(&self, percent: f64, total: u64) -> u64 {
        let share = (percent / 100.0).min(1.0);
        let mut rank = ((share * total as f64).ceil() as u64).max(1);
        // Whole rows are skipped by their sums, which takes no branch for each bucket.
        let mut bucket = 0;
        for width in [ROW, 1] {
            for counts in self.counts[bucket..].chunks(width) {
                let sum: u64 = counts.iter().map(|&count| u64::from(count)).sum();
                if rank <= sum {
                    break;
                }
                rank -= sum;
                bucket += width;
            }
        }
        match bucket {
            _ if total == 0 => 0,
            _ if share == 0.0 => lowest(bucket),
            _ => lowest(bucket + 1) - 1,
        }
    }

    /// The values that were recorded since `before`, an earlier copy.
    pub(super) fn since(&self, before: &Histogram) -> Histogram {
        let mut counts = self.counts.clone();
        for (count, earlier) in counts.iter_mut().zip(&before.counts) {
            *count -= earlier;
        }
        Histogram { counts }
    }
}

#[inline(always)]
fn bucket(value: u64) -> usize {
    let dropped = (value | 1 << BITS).ilog2() - BITS;
    ((dropped as usize) << BITS) + (value >> dropped) as usize
}

/// The lowest value in a bucket.
fn lowest(bucket: usize) -> u64 {
    let dropped = (bucket >> BITS).saturating_sub(1);
    ((bucket - (dropped << BITS)) as u64) << dropped
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn percentiles_equal_those_of_hdrhistogram() {
        let mut random = fastrand::Rng::with_seed(1);
        for (values, bits_max) in [(0, 1), (1, 20), (300, 12), (2_000, 25), (2_000, 54)] {
            let mut ours = Histogram::default();
            let mut theirs =
                hdrhistogram::Histogram::<u32>::new_with_bounds(1, LARGEST, 3).unwrap();
            let mut earlier = (ours.clone(), theirs.clone());
            for done in 0..values {
                if done == values / 8 {
                    earlier = (ours.clone(), theirs.clone());
                }
                let value = random.u64(..) >> (64 - random.u32(1..=bits_max));
                ours.record(value);
                theirs.saturating_record(value);
            }
            let since = (ours.since(&earlier.0), theirs.clone() - earlier.1);
            for (ours, theirs) in [(ours, theirs), since] {
                for percent in [0.0, 0.01, 10.0, 50.0, 75.0, 99.0, 99.9, 100.0, 101.0] {
                    let expected = theirs.value_at_percentile(percent);
                    let actual = ours.percentile(percent, theirs.len());
                    assert_eq!(actual, expected, "p{percent} of {values} values");
                }
            }
        }
    }
}
