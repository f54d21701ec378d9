//! What a side's result says: which code was judged, its verdict, and the grounds for that.

use std::rc::Rc;

use lesson::say;
use shuffle_world::script::{Bias, Findings, LongBias, OwnShares};

use super::View;
use crate::lab::shuffle::extent::{Extent, basis};
use crate::lab::shuffle::findings::label;
use crate::lab::shuffle::names;
use crate::lab::shuffle::settings::Settings;
use crate::lab::shuffle::verdict::Verdict;
use crate::strings::{Lang, times};

impl View {
    pub(crate) fn learn(&mut self, findings: &Rc<Findings>) {
        self.findings = findings.clone();
    }

    pub(crate) fn findings(&self) -> &Findings {
        &self.findings
    }

    /// The shares with the code's own data, once the verdict is about them.
    pub(crate) fn own_shares(&self) -> Option<&OwnShares> {
        let is_concluded = self.verdict.is_known() || self.verdict == Verdict::NeedsShares;
        self.findings.own_shares.as_ref().filter(|_| is_concluded)
    }

    /// The shuffle's name, with identifiers in backticks.
    pub(crate) fn title(
        &self,
        settings: &Settings,
        side: usize,
        theirs: bool,
        lang: Lang,
    ) -> String {
        let program = names::name(&settings.programs[side], theirs, lang);
        match &*self.findings.name {
            "" => program.to_owned(),
            name => [program, &label(name, lang)].join(lang.say(": ", "：")),
        }
    }

    /// The verdict with its qualifier.
    pub(crate) fn headline(&self, lang: Lang) -> String {
        match self.qualifier(lang) {
            Some(qualifier) => [self.verdict.headline(lang), &qualifier].join(lang.say(", ", "，")),
            None => self.verdict.headline(lang).to_owned(),
        }
    }

    /// Whether the verdict is proved or measured, and the size of a bias.
    pub(crate) fn qualifier(&self, lang: Lang) -> Option<String> {
        if let Some(shares) = self.own_shares() {
            return Some(match (self.verdict, shares.trials) {
                (Verdict::NeedsShares, _) => {
                    say!(lang, "the shares depend on your data", "份额取决于你的数据")
                }
                (Verdict::Fair | Verdict::Unfair, 0) => say!(
                    lang,
                    "proved for your data and your shares",
                    "已对你的数据和预期份额证明"
                ),
                _ => say!(
                    lang,
                    "measured for your data and your shares",
                    "按你的数据和预期份额实测"
                ),
            });
        }
        let basis = self.basis_of_verdict(lang)?;
        Some(match self.findings.subset_size {
            None => basis,
            Some(1) => say!(
                lang,
                "as a pick with equal shares, {basis}",
                "按份额均等的单次选取评判，{basis}"
            ),
            Some(size) => say!(
                lang,
                "as a sample of {size} with equal shares, {basis}",
                "按份额均等、大小为 {size} 的样本评判，{basis}"
            ),
        })
    }

    fn basis_of_verdict(&self, lang: Lang) -> Option<String> {
        let trials = charts::count(self.trials, lang);
        match self.verdict {
            Verdict::Unfair
                if self
                    .findings
                    .long_bias
                    .as_ref()
                    .is_some_and(|bias| bias.is_successive) =>
            {
                Some(say!(lang, "measured in successive calls", "对连续调用实测"))
            }
            Verdict::Unfair
                if let Some(LongBias { n, trials: 0, .. }) = self.findings.long_bias =>
            {
                Some(say!(lang, "proved for {n} elements", "已对 {n} 个元素证明"))
            }
            Verdict::Unfair if let Some(LongBias { n, .. }) = self.findings.long_bias => {
                Some(say!(lang, "measured for {n} elements", "对 {n} 个元素实测"))
            }
            verdict
                if verdict.is_good()
                    && let Some(lengths) = listed(&self.findings.fair_lengths, lang) =>
            {
                Some(say!(
                    lang,
                    "proved for {lengths} elements",
                    "已对 {lengths} 个元素证明"
                ))
            }
            verdict if verdict.is_good() => Some(say!(lang, "proved", "已证明")),
            Verdict::NoBiasFound => Some(lang.say(
                format!("in {trials} trials"),
                format!("{}试验", times(&trials)),
            )),
            _ => self.extent().map(|extent| extent.brief(self.n, lang)),
        }
    }

    /// Why the shuffle has its verdict.
    pub(crate) fn grounds(&self, settings: &Settings, side: usize, lang: Lang) -> String {
        if let Some(grounds) = self.own_shares().map(OwnShares::grounds) {
            return lang.say(grounds.en(), grounds.zh()).to_owned();
        }
        if let Some(size) = self
            .findings
            .subset_size
            .filter(|_| self.verdict.is_known())
        {
            return self.grounds_of_subset(size, settings, side, lang);
        }
        let mut grounds = self
            .extent()
            .map(|extent| extent.sentence(lang))
            .unwrap_or_default();
        match (self.verdict, listed(&self.findings.fair_lengths, lang)) {
            (Verdict::Fair, Some(lengths)) => {
                grounds += &say!(
                    lang,
                    "Proved for lists of {lengths} elements: every permutation is equally likely.",
                    "已对 {lengths} 个元素的列表证明：每种排列的概率都相同。"
                )
            }
            (Verdict::Unfair, _) if let Some(bias) = &self.findings.long_bias => {
                grounds += &evidence(bias, lang);
                if bias.is_successive {
                    grounds += lang.say(
                        " The code keeps state between calls. The charts show only the first call of each process, so they miss this.",
                        "代码在两次调用之间保留了状态。图表只统计每个进程的第一次调用，所以看不出这个问题。",
                    );
                }
            }
            (Verdict::Unfair, _) if self.findings.bias.is_some() => {}
            _ => grounds += &self.verdict.reason(settings, side, lang),
        }
        if matches!(self.verdict, Verdict::Fair | Verdict::NoBiasFound)
            && let Some(lengths) = listed(&self.findings.sampled_lengths, lang)
        {
            grounds += &say!(
                lang,
                " The judge’s trials of {lengths} elements show no bias. It has tried no longer list.",
                "评判时对 {lengths} 个元素做了试验，未发现偏差，更长的列表没有试过。"
            );
        }
        grounds + self.why_this_length(lang).as_str()
    }

    /// The grounds for a pick or a sample, which always say what was checked.
    fn grounds_of_subset(
        &self,
        size: usize,
        settings: &Settings,
        side: usize,
        lang: Lang,
    ) -> String {
        let findings = &self.findings;
        let mut grounds = match (self.verdict, &findings.long_bias) {
            (Verdict::Unfair, Some(bias)) => evidence(bias, lang),
            (Verdict::Fair | Verdict::FairForLength, _) if size == 1 => say!(
                lang,
                "Every element is equally likely to be picked.",
                "每个元素被选中的概率都相同。"
            ),
            (Verdict::Fair | Verdict::FairForLength, _) => say!(
                lang,
                "Every sample of {size} elements is equally likely.",
                "每种由 {size} 个元素组成的样本，概率都相同。"
            ),
            (Verdict::NoBiasFound, _) => say!(
                lang,
                "Each element is returned about equally often. That is no proof: trials can miss a bias that is small.",
                "各元素被返回的次数大致相同。但这不是证明：试验可能漏掉微小的偏差。"
            ),
            _ => self.verdict.reason(settings, side, lang),
        };
        if size > 1 {
            grounds += lang.say(
                " Only which elements are in the sample is checked, not their order.",
                "只检查样本由哪些元素组成，不看它们的顺序。",
            );
        }
        if self.verdict.is_bad() {
            grounds += lang.say(
                " Equal shares were assumed. If some elements are meant to be likelier, call the code with your own list, and add a last line such as `// judge: shares 3, 1, 1`.",
                "这里假定份额均等。如果本来就要偏向某些元素，请用你自己的列表调用代码，并在末尾加一行注释，例如 `// judge: shares 3, 1, 1`。",
            );
        } else if let Some(lengths) = listed(&findings.sampled_lengths, lang) {
            grounds += &say!(
                lang,
                " The judge’s trials of {lengths} elements show no bias.",
                "评判时对 {lengths} 个元素做了试验，未发现偏差。"
            );
        }
        grounds + self.why_this_length(lang).as_str()
    }

    fn why_this_length(&self, lang: Lang) -> String {
        let n = self.n;
        if self.findings.length != Some(n) {
            String::new()
        } else if self.findings.own_length == Some(n) {
            say!(
                lang,
                " The program’s own list has {n} elements, so n was set to {n}.",
                "程序自带的列表有 {n} 个元素，所以 n 被设为 {n}。"
            )
        } else if self.findings.is_fixed() {
            say!(
                lang,
                " The code is written for {n} elements, so n was set to {n}.",
                "代码是按 {n} 个元素写的，所以 n 被设为 {n}。"
            )
        } else {
            String::new()
        }
    }

    /// The title of the first screen's bars.
    pub(crate) fn first_title(&self, lang: Lang) -> &'static str {
        match self.findings.subset_size {
            None => lang.say("How often each element comes first", "每个元素排第一的占比"),
            Some(1) => lang.say("How often each element is picked", "每个元素被选中的占比"),
            Some(_) => lang.say(
                "Each element’s share of the samples",
                "每个元素在全部样本中的占比",
            ),
        }
    }

    fn extent(&self) -> Option<Extent> {
        let measured = |counts: &[u64]| {
            let counts: Vec<f64> = counts.iter().map(|count| *count as f64).collect();
            Bias::of(self.n, &counts, self.trials)
        };
        match (self.verdict, &self.exact) {
            // Whole orders can be counted only for short lists, and the headline must have one measure for every n.
            (Verdict::Unfair, Some(exact)) => {
                Some(Extent::Positions(Bias::of(self.n, exact.matrix.cells(), 0)))
            }
            (Verdict::Unfair, None) => self.findings.bias.map(Extent::Orders),
            // The ratio of an even matrix would measure only chance.
            (verdict, _) if verdict.is_bad() && !self.matrix_misses_bias() => {
                Some(Extent::Positions(measured(&self.positions)))
            }
            _ => None,
        }
    }
}

fn evidence(bias: &LongBias, lang: Lang) -> String {
    let mut sentence = basis(bias.n, bias.trials, lang);
    sentence.extend(lang.say([bias.evidence.en(), "."], [bias.evidence.zh(), "。"]));
    sentence
}

/// `3, 4 and 7`, unless there are none.
fn listed(lengths: &[usize], lang: Lang) -> Option<String> {
    let mut words: Vec<String> = lengths.iter().map(usize::to_string).collect();
    let last = words.pop()?;
    if words.is_empty() {
        return Some(last);
    }
    Some([words.join(lang.say(", ", "、")), last].join(lang.say(" and ", "、")))
}
