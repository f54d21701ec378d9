//! The fast ways to read and count orders agree with plain ones.

use fastrand::Rng;

use crate::{FAIR, Shuffle, assert_says, judge, orders, printed};

/// Spaces before the first element make it a long field, so the judge reads that list byte by byte.
#[test]
fn short_fields_are_read_like_long_ones() {
    let names = ["a", "10", "2♠", "b-1", "sixsix", "x=", "1"];
    let mut random = Rng::with_seed(1);
    let mut verdicts = 0;
    for _ in 0..400 {
        let separator = random.choice([",", ", ", " ", ";", "\t", " | "]).unwrap();
        let quote = random.choice(["", "'", "\""]).unwrap();
        let n = random.u16(4..=7);
        let name = |it: &u16| format!("{quote}{}{quote}", names[usize::from(*it)]);
        let line = |order: &Vec<u16>| Vec::from_iter(order.iter().map(name)).join(separator);
        let mut lines = Vec::from_iter(orders(n, 12, FAIR).iter().map(line));
        let line = &mut lines[random.usize(1..12)];
        let start = random.usize(..=line.len());
        let end = start + random.usize(..4);
        let damage = ["", " ", "'", "\"", "(", "}", "\r", "1", "a", separator];
        line.replace_range(
            line.floor_char_boundary(start)..line.floor_char_boundary(end),
            random.choice(damage).unwrap(),
        );
        let [short, long] = ["", "        "].map(|spaces| {
            let lists = lines.iter().map(|line| format!("[{spaces}{line}]\n"));
            let report = judge(String::from_iter(lists)).ok();
            report.map(|it| (it.answer, it.trials, it.evidence, it.counts))
        });
        assert_eq!(short, long, "{lines:#?}");
        verdicts += usize::from(short.is_some());
    }
    assert!(verdicts > 300, "only {verdicts} verdicts");
}

#[test]
fn a_count_may_exceed_16_bits() {
    let orders = orders(4, 70_000, |list, random| random.shuffle(&mut list[1..]));
    let mut positions = vec![0; 16];
    for (position, element) in orders.iter().flat_map(|it| it.iter().enumerate()) {
        positions[usize::from(*element) * 4 + position] += 1;
    }
    let counts = judge(printed(&orders)).unwrap().counts.unwrap();
    assert_eq!((counts.is_of_moves, counts.positions), (false, positions));
}

#[test]
fn parity_is_found_in_lists_of_up_to_64_elements_and_more() {
    let even: Shuffle = |list, random| {
        random.shuffle(list);
        let smaller_after = |at: usize| list[at..].iter().filter(|it| **it < list[at]).count();
        let inversions: usize = (0..list.len()).map(smaller_after).sum();
        list.swap(0, inversions % 2);
    };
    for n in [20, 64, 65] {
        assert_says(printed(&orders(n, 100, even)), "Biased | same parity");
    }
}
