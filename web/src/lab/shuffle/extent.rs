//! The size of a bias, in words.

use lesson::say;
use shuffle_world::script::Bias;

use crate::strings::{Lang, times};

/// A bias among whole orders or, where those are too many, among the positions of each element.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Extent {
    Orders(Bias),
    Positions(Bias),
}

impl Extent {
    /// A few words for the headline, above the bars of `shown` elements.
    pub(super) fn brief(self, shown: usize, lang: Lang) -> String {
        let (Extent::Orders(bias) | Extent::Positions(bias)) = self;
        let n = bias.n;
        let size = match self {
            Extent::Orders(_) if bias.missing + 1 == balance::order::count(n) => say!(
                lang,
                "the order of {n} elements never changes",
                "{n} 个元素的顺序始终不变"
            ),
            Extent::Positions(_) if bias.missing == 0 => {
                let ratio = ratio(bias, lang);
                say!(
                    lang,
                    "some positions are {ratio} times as likely as others",
                    "有些位置的概率是另一些的 {ratio} 倍"
                )
            }
            Extent::Orders(_) if bias.missing == 0 => {
                let ratio = ratio(bias, lang);
                if n == shown {
                    say!(lang, "orders differ {ratio} to 1", "顺序相差 {ratio} 比 1")
                } else {
                    say!(
                        lang,
                        "orders differ {ratio} to 1 for {n} elements",
                        "{n} 个元素时顺序相差 {ratio} 比 1"
                    )
                }
            }
            Extent::Orders(_) => {
                let [missing, all] = [bias.missing, balance::order::count(bias.n)]
                    .map(|count| charts::count(count as u64, lang));
                say!(
                    lang,
                    "misses {missing} of {all} orders of {n} elements",
                    "{n} 个元素的 {all} 种顺序缺了 {missing} 种"
                )
            }
            Extent::Positions(_) => lang
                .say("misses some positions", "有些位置到不了")
                .to_owned(),
        };
        match bias.trials {
            0 => say!(lang, "proved: {size}", "已证明：{size}"),
            _ => say!(lang, "measured: {size}", "实测：{size}"),
        }
    }

    /// What the size means, and whether it is proved or measured.
    pub(super) fn sentence(self, lang: Lang) -> String {
        let (Extent::Orders(bias) | Extent::Positions(bias)) = self;
        let ratio = ratio(bias, lang);
        let finding = match (self, bias.missing) {
            (Extent::Orders(_), 0) => say!(
                lang,
                "the likeliest order is {ratio} times as frequent as the rarest. ",
                "最常见与最罕见的顺序，频率之比为 {ratio}。"
            ),
            (Extent::Positions(_), 0) => say!(
                lang,
                "an element’s likeliest position is {ratio} times as frequent as the rarest. ",
                "元素最常到与最少到的位置，频率之比为 {ratio}。"
            ),
            (Extent::Orders(_), _) => say!(lang, "some orders never occur. ", "有些顺序从不出现。"),
            (Extent::Positions(_), _) => say!(
                lang,
                "some elements never reach some positions. ",
                "有些元素从不出现在某些位置。"
            ),
        };
        basis(bias.n, bias.trials, lang) + finding.as_str()
    }
}

/// How a sentence about a bias begins. A proof has no trials.
pub(super) fn basis(n: usize, trials: u64, lang: Lang) -> String {
    let count = charts::count(trials, lang);
    match trials {
        0 => say!(lang, "Proved for {n} elements: ", "已对 {n} 个元素证明："),
        _ => lang.say(
            format!("Measured in {count} trials of {n} elements: "),
            format!("对 {n} 个元素的 {}试验测得：", times(&count)),
        ),
    }
}

fn ratio(Bias { ratio, trials, .. }: Bias, lang: Lang) -> String {
    let number = match ratio {
        ..1.001 => return lang.say("under 1.001", "不到 1.001").to_owned(),
        ..1.1 => format!("{ratio:.3}"),
        ..10.0 => format!("{ratio:.2}"),
        ..1e9 => charts::count(ratio.round() as u64, lang),
        _ => return lang.say("over a billion", "超过十亿").to_owned(),
    };
    match trials {
        0 => number,
        _ => say!(lang, "about {number}", "约 {number}"),
    }
}
