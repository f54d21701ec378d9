//! Generates posting lists of a given length, density and distribution.

/// Two lists to be intersected.
pub(crate) struct ListPair {
    /// Entries of the longer list.
    pub long: usize,
    /// The length of the longer list divided by that of the shorter.
    pub ratio: usize,
    /// The longer list contains one in this many documents.
    pub every: usize,
    /// The distribution of the entries.
    pub spread: Distribution,
}

/// How a list's entries are distributed over the document IDs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Distribution {
    /// Every document is as likely as any other.
    Uniform,
    /// Recursively clustered, as documents from one source are adjacent: Anh and Moffat, "Index compression using
    /// 64-bit words" (2010).
    Clustered,
}

impl ListPair {
    /// The name in the report, such as `1e4 x 1e6 sparse uniform`.
    pub(crate) fn name(&self) -> String {
        let power = |n: usize| format!("1e{}", n.ilog10());
        let dense = match self.every {
            4 => "dense",
            50 => "between",
            _ => "sparse",
        };
        let spread = format!("{:?}", self.spread).to_lowercase();
        format!(
            "{} x {} {dense} {spread}",
            power(self.long / self.ratio),
            power(self.long)
        )
    }

    /// Generates the shorter and the longer list, deterministically.
    pub(crate) fn lists(&self) -> (Vec<u32>, Vec<u32>) {
        let documents = (self.long * self.every) as u64;
        let mut rng = fastrand::Rng::with_seed(documents ^ (self.ratio as u64) << 40);
        let mut list = |length| {
            let mut list = Vec::with_capacity(length);
            match self.spread {
                Distribution::Uniform => uniform(&mut rng, length, 0, documents, &mut list),
                Distribution::Clustered => clustered(&mut rng, length, 0, documents, &mut list),
            }
            list
        };
        (list(self.long / self.ratio), list(self.long))
    }
}

/// Selection sampling (Knuth's algorithm S): every set of `length` documents is equally likely.
fn uniform(rng: &mut fastrand::Rng, length: usize, from: u64, to: u64, list: &mut Vec<u32>) {
    let mut wanted = length as u64;
    for document in from..to {
        if wanted > 0 && rng.u64(..to - document) < wanted {
            list.push(document as u32);
            wanted -= 1;
        }
    }
}

fn clustered(rng: &mut fastrand::Rng, length: usize, from: u64, to: u64, list: &mut Vec<u32>) {
    let half = length / 2;
    if half < 5 || (to - from) as usize == length {
        return uniform(rng, length, from, to, list);
    }
    let free = to - from - length as u64;
    let cut = from + half as u64 + rng.u64(..=free);
    let kind = rng.u32(..4);
    match kind {
        0 => uniform(rng, half, from, cut, list),
        _ => clustered(rng, half, from, cut, list),
    }
    match kind {
        1 => uniform(rng, length - half, cut, to, list),
        _ => clustered(rng, length - half, cut, to, list),
    }
}
