//! A deterministic random number generator for tests: PCG32 (O'Neill, 2014).

/// A PCG32 generator.
#[derive(Clone, Debug)]
pub struct Pcg32(u64);

impl Pcg32 {
    /// Creates a generator from a seed.
    #[must_use]
    pub fn new(seed: u64) -> Pcg32 {
        let mut rng = Pcg32(seed.wrapping_mul(0x9e37_79b9_7f4a_7c15));
        rng.next();
        rng
    }

    fn next(&mut self) -> u32 {
        let old = self.0;
        self.0 = old
            .wrapping_mul(6_364_136_223_846_793_005)
            .wrapping_add(1_442_695_040_888_963_407);
        let shifted = ((old >> 18 ^ old) >> 27) as u32;
        shifted.rotate_right((old >> 59) as u32)
    }

    /// A number in `0..n`. Modulo bias does not matter here.
    pub fn below(&mut self, n: u32) -> u32 {
        self.next() % n
    }

    /// True with probability `1/n`.
    pub fn one_in(&mut self, n: u32) -> bool {
        self.below(n) == 0
    }

    /// A random element of `list`.
    pub fn pick<'a, T>(&mut self, list: &'a [T]) -> &'a T {
        &list[self.below(list.len() as u32) as usize]
    }
}
