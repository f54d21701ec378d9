//! A verdict, in words and numbers.

use lesson::{Lang, say};
use serde::{Deserialize, Serialize};

use crate::wording::grouped;

/// The fewest shuffles for "no bias found", and the fewest for each element.
const MIN_TRIALS: u64 = 1_000;
const MIN_PER_ELEMENT: u64 = 10;

/// The answer in one word.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Answer {
    /// Every test that could be applied has passed.
    NoBiasFound,
    /// A test has failed, or a list has lost or doubled an element.
    Biased,
    /// No test has failed, but that says little.
    TooLittleData,
}

/// A verdict. Its sentences have names from the input in backticks.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Report {
    /// The answer.
    pub answer: Answer,
    /// The answer in a few words, without a full stop.
    pub headline: String,
    /// The pattern that was found, or what could have been missed.
    pub evidence: Vec<String>,
    /// That pattern as bars.
    pub drawing: Option<Drawing>,
    /// How the text was read, and what was tested, skipped and assumed.
    pub notes: Vec<String>,
    /// The data of the laboratory's charts, unless the list is too long for them.
    pub counts: Option<Counts>,
}

/// Shares to compare. The last is that of a fair shuffle.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Drawing {
    /// What the bars measure.
    pub title: String,
    /// From top to bottom.
    pub bars: Vec<Bar>,
}

/// One row of a drawing.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Bar {
    /// What it stands for.
    pub label: String,
    /// From 0 to 1.
    pub share: f64,
    /// The share as a percentage.
    pub value: String,
    /// Whether the verdict is about this bar.
    pub is_marked: bool,
}

/// What was counted. Elements are numbered by their place in `names`.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Counts {
    /// The elements, sorted.
    pub names: Vec<String>,
    /// Whether these are the moves from each line to the next, so that an element is a position in the line before.
    pub is_of_moves: bool,
    /// The number of shuffles.
    pub trials: u64,
    /// How often each element came first.
    pub first: Vec<u64>,
    /// `positions[v * n + p]`: how often element v was at position p. Empty if only first places were given.
    pub positions: Vec<u64>,
    /// The p-value of their chi-squared test, if that is valid.
    pub positions_p: Option<f64>,
    /// How often each order occurred, by rank. Empty for a long list.
    pub orders: Vec<u64>,
    /// The p-value of their chi-squared test, if that is valid.
    pub orders_p: Option<f64>,
}

impl Report {
    pub(crate) fn biased(evidence: Vec<String>, drawing: Drawing, lang: Lang) -> Report {
        Report {
            drawing: Some(drawing),
            ..Report::new(Answer::Biased, say!(lang, "Biased", "有偏"), evidence)
        }
    }

    /// For shuffles of n elements that have failed no test. `limits` says what could have been missed.
    pub(crate) fn passed(n: usize, trials: u64, limits: Vec<String>, lang: Lang) -> Report {
        let needed = MIN_TRIALS.max(MIN_PER_ELEMENT * n as u64);
        if trials >= needed {
            let headline = say!(lang, "No bias found", "未发现偏差");
            return Report::new(Answer::NoBiasFound, headline, limits);
        }
        let [trials, needed] = [trials, needed].map(grouped);
        let evidence = say!(
            lang,
            "No test has failed, but a verdict needs at least {needed} shuffles, and the input has {trials}. Print 100,000, one per line.",
            "各项检验都没有失败，但得出结论至少需要 {needed} 次洗牌，而输入只有 {trials} 次。请输出 100,000 次，每次一行。"
        );
        let headline = say!(lang, "Too little data", "数据太少");
        Report::new(Answer::TooLittleData, headline, vec![evidence])
    }

    fn new(answer: Answer, headline: String, evidence: Vec<String>) -> Report {
        Report {
            answer,
            headline,
            evidence,
            drawing: None,
            notes: Vec::new(),
            counts: None,
        }
    }
}
