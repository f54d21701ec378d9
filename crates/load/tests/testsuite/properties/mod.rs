//! Property tests on random input, against naive models or measured guarantees. A failure names its seed.

mod balancers;
mod breakers;
mod choose;
mod limits;
mod retries;

/// splitmix64.
struct Random(u64);

impl Random {
    fn below(&mut self, bound: u64) -> u64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut z = self.0;
        z = (z ^ z >> 30).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        z = (z ^ z >> 27).wrapping_mul(0x94d0_49bb_1331_11eb);
        (z ^ z >> 31) % bound
    }

    fn one_in(&mut self, n: u64) -> bool {
        self.below(n) == 0
    }

    /// A number in `[0, 1)`.
    fn part(&mut self) -> f64 {
        self.below(1 << 53) as f64 / (1_u64 << 53) as f64
    }

    /// 2 to 7 weights from 1 to 9.
    fn weights(&mut self) -> Vec<u32> {
        (0..2 + self.below(6))
            .map(|_| 1 + self.below(9) as u32)
            .collect()
    }
}
