//! The shuffles' display names, their one-sentence descriptions, and why each is fair or unfair.

use balance::Shuffle;
use balance::generator::Kind;
use balance::shuffle::NAMES;

use super::settings::Settings;
use crate::strings::Lang;
use crate::worker::ShuffleUnderTest;

/// The name of the chosen shuffle. A program that came with a link is `theirs`.
#[must_use]
pub(crate) fn name(what: &ShuffleUnderTest, theirs: bool, lang: Lang) -> &'static str {
    match what {
        ShuffleUnderTest::Program(_) if theirs => lang.say("Program from the link", "链接里的程序"),
        ShuffleUnderTest::Program(_) => lang.say("Your own program", "你自己的程序"),
        ShuffleUnderTest::Shuffle(name) => NAMES
            .iter()
            .position(|known| known == name)
            .map_or("", |index| DISPLAY_NAMES[index][lang as usize]),
    }
}

const DISPLAY_NAMES: [[&str; 2]; NAMES.len()] = [
    ["Random swaps", "随机交换"],
    ["Swap with any", "与任意位置交换"],
    ["Fisher–Yates", "Fisher–Yates"],
    ["Inside-out (Go’s rand.Perm)", "由内向外（Go 的 rand.Perm）"],
    ["Sattolo", "Sattolo"],
    [
        "Random comparator, insertion sort",
        "随机比较函数（插入排序）",
    ],
    [
        "Random comparator, Node.js 20",
        "随机比较函数（Node.js 20）",
    ],
    [
        "Random comparator, Node.js 26",
        "随机比较函数（Node.js 26）",
    ],
];

/// A one-sentence description of the shuffle on `side`.
#[must_use]
pub(crate) fn sentence(settings: &Settings, side: usize, theirs: bool, lang: Lang) -> String {
    let k = settings.k;
    let Some(shuffle) = settings.shuffle(side) else {
        return match theirs {
            true => lang.say(
                "This program came with the link. It runs in your browser.",
                "链接里带的程序，在你的浏览器里运行。",
            ),
            false => lang.say(
                "A program that you wrote. It runs in your browser.",
                "你写的程序，在你的浏览器里运行。",
            ),
        }
        .to_owned();
    };
    match shuffle {
        Shuffle::TwoRandom { .. } => match (lang, k) {
            (Lang::En, 1) => "Once, swap two positions drawn at random.".to_owned(),
            (Lang::En, _) => {
                format!("{k} times, swap two positions drawn at random. A common mistake.")
            }
            (Lang::Zh, _) => format!("{k} 次，每次交换随机抽到的两个位置。常见的错误。"),
        },
        Shuffle::SwapWithAny => lang
            .say(
                "Swap each position with any position, itself included. A common mistake.",
                "每个位置与任意一个位置交换（可以是它自己）。常见的错误。",
            )
            .to_owned(),
        Shuffle::FisherYates => lang
            .say(
                "From the end, swap each position with a random one at or before it.",
                "从末尾开始，每个位置与不在它之后的一个位置交换。",
            )
            .to_owned(),
        Shuffle::InsideOut => lang
            .say(
                "From the start, swap each position with a random one at or before it.",
                "从开头开始，每个位置与不在它之后的一个位置交换。",
            )
            .to_owned(),
        Shuffle::Sattolo => lang
            .say(
                "Like Fisher–Yates, but off by one: a position is never swapped with itself.",
                "同 Fisher–Yates，但从不与自己交换：少了一个可抽的位置。",
            )
            .to_owned(),
        Shuffle::CoinNode20 | Shuffle::CoinNode26 if !shuffle.as_in_the_wild(settings.n) => lang
            .say(
                "V8’s binary insertion sort with a random comparator. V8 itself starts merging at 64 elements; this version does not.",
                "V8 的二分插入排序加随机比较函数；V8 从 64 个元素起改用归并，这里仍继续插入。",
            )
            .to_owned(),
        Shuffle::CoinInsertion => lang
            .say(
                "Insertion sort with a comparator that answers at random.",
                "插入排序，比较函数随机返回结果。",
            )
            .to_owned(),
        Shuffle::CoinNode20 => lang
            .say(
                "JavaScript’s list.sort(() => Math.random() - 0.5), as V8 does it in Node.js 20.",
                "JavaScript 的 list.sort(() => Math.random() - 0.5)，按 Node.js 20 中 V8 的做法。",
            )
            .to_owned(),
        Shuffle::CoinNode26 => lang
            .say(
                "JavaScript’s list.sort(() => Math.random() - 0.5), as V8 does it in Node.js 26. Your browser’s bias may differ.",
                "JavaScript 的 list.sort(() => Math.random() - 0.5)，按 Node.js 26 中 V8 的做法。你的浏览器的偏差可能不同。",
            )
            .to_owned(),
    }
}

/// Whether every permutation of `n` elements is equally likely.
pub(super) fn is_fair(shuffle: Shuffle, n: usize) -> bool {
    shuffle.is_fair()
        || (n == 2 && !matches!(shuffle, Shuffle::Sattolo | Shuffle::TwoRandom { swaps: 0 }))
}

/// Why a shuffle is fair or unfair.
#[must_use]
pub(crate) fn reason(shuffle: Shuffle, n: usize, lang: Lang) -> String {
    let fair = is_fair(shuffle, n);
    let outcomes = |exponent: u32| format!("{n}{}", superscript(exponent));
    match shuffle {
        _ if n == 2 && fair => lang.say(
            "With two elements, swapping and not swapping are equally likely.".to_owned(),
            "只有两个元素时，换与不换机会均等。".to_owned(),
        ),
        Shuffle::TwoRandom { swaps: 0 } => {
            lang.say("Nothing is swapped.", "什么都没换。").to_owned()
        }
        Shuffle::TwoRandom { swaps } => {
            let outcomes = outcomes(2 * swaps);
            lang.say(
                format!("Each swap draws both positions: {outcomes} equally likely outcomes, which {n}! doesn’t divide."),
                format!("每次交换要抽两个位置：共 {outcomes} 种等可能的结果，不能被 {n}! 整除。"),
            )
        }
        Shuffle::SwapWithAny => {
            let outcomes = outcomes(n as u32);
            lang.say(
                format!("{outcomes} equally likely outcomes, which {n}! doesn’t divide."),
                format!("{outcomes} 种等可能的结果，不能被 {n}! 整除。"),
            )
        }
        Shuffle::FisherYates | Shuffle::InsideOut => lang.say(
            format!("{n}! equally likely outcomes, one for each permutation."),
            format!("{n}! 种等可能的结果，每种排列恰好一种。"),
        ),
        Shuffle::Sattolo => lang.say(
            "No element stays in place: only single-cycle permutations occur.".to_owned(),
            "没有元素能留在原位：只会出现恰好构成一个环的排列。".to_owned(),
        ),
        Shuffle::CoinInsertion | Shuffle::CoinNode20 | Shuffle::CoinNode26 => lang.say(
            format!("Every probability is a multiple of a power of 1/2, and 1/{n}! is not."),
            format!("每种排列的概率都是 1/2 的幂的整数倍，而 1/{n}! 不是。"),
        ),
    }
}

/// A generator's display name.
#[must_use]
pub(crate) fn generator(kind: Kind, lang: Lang) -> &'static str {
    match kind {
        Kind::Pcg32 => "PCG32",
        Kind::Xoshiro128pp => "xoshiro128++",
        Kind::ChaCha8 => "ChaCha8",
        Kind::Lcg => lang.say("LCG, low bits (bad)", "线性同余，低位（差）"),
        Kind::Go119 => lang.say("Go 1.19’s math/rand", "Go 1.19 的 math/rand"),
    }
}

fn superscript(exponent: u32) -> String {
    const DIGITS: [char; 10] = ['⁰', '¹', '²', '³', '⁴', '⁵', '⁶', '⁷', '⁸', '⁹'];
    exponent
        .to_string()
        .bytes()
        .map(|digit| DIGITS[usize::from(digit - b'0')])
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use balance::exact::PermutationCounts;

    #[test]
    fn the_verdicts_are_those_of_the_mathematics() {
        for n in 2..=6 {
            let shuffles = Shuffle::all(n).into_iter().chain([
                Shuffle::TwoRandom { swaps: 0 },
                Shuffle::TwoRandom { swaps: 1 },
            ]);
            for shuffle in shuffles {
                let orders = PermutationCounts::of(shuffle, n).unwrap();
                let fair = orders.counts.iter().all(|&count| count == orders.counts[0]);
                assert_eq!(is_fair(shuffle, n), fair, "{shuffle:?} of {n}");
            }
        }
    }

    #[test]
    fn the_notes_shuffle_has_7_to_the_14th_outcomes() {
        let reason = reason(Shuffle::TwoRandom { swaps: 7 }, 7, Lang::En);
        assert!(reason.contains("7¹⁴"), "{reason}");
    }
}
