//! One verdict for a shuffle, from its proof and its trials, and the wording that keeps every chart in line with it.

use balance::{BIASED_BELOW, CONCLUSIVE_BELOW};
use charts::{Chart, Description, Pen, Table};
use plotters_backend::DrawingBackend;
use shuffle_world::script::{Agreement, Findings};
use shuffle_world::trials::{PartialResult, Proof};

use super::names;
use super::settings::Settings;
use super::state::{Pane, Phase};
use crate::strings::Lang;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Verdict {
    #[default]
    NotRun,
    Judging,
    Failed,
    /// By mathematics, or by the judge.
    Fair,
    /// By the judge, about a program that is written for the current length only.
    FairForLength,
    /// Proved fair, with a sample as uneven as one fair run in a thousand.
    FairButUneven,
    /// By mathematics, or by the judge.
    Unfair,
    /// The trials leave no doubt, and there is no proof.
    Biased,
    /// The trials leave no doubt, although the algorithm is fair as far as it was proved.
    BiasedDespiteProof,
    /// No proof, and a sample as uneven as one fair run in a thousand.
    Undecided,
    NoBiasFound,
    /// The code was run with its own data, and its text does not say which shares are intended.
    NeedsShares,
}

impl Verdict {
    /// `concluded` has the findings behind the pane's report, if the side is a learner's program.
    pub(super) fn of(
        settings: &Settings,
        side: usize,
        pane: &Pane,
        concluded: &Findings,
    ) -> Verdict {
        let proof = match settings.shuffle(side) {
            Some(shuffle) if names::is_fair(shuffle, settings.n) => Proof::Fair,
            Some(_) => Proof::Unfair,
            None if pane.phase == Phase::Failed => return Verdict::Failed,
            None if let Some(shares) = &concluded.own_shares => {
                return match shares.agreement() {
                    Agreement::Unknown => Verdict::NeedsShares,
                    Agreement::Exact => Verdict::Fair,
                    Agreement::Plausible => Verdict::NoBiasFound,
                    Agreement::Doubtful => Verdict::Undecided,
                    Agreement::Different => Verdict::Unfair,
                };
            }
            None => concluded.proof_for(settings.n, settings.k),
        };
        let is_fixed = settings.shuffle(side).is_none() && concluded.proof() == Proof::None;
        let counted = pane.partial.as_deref().filter(|partial| partial.trials > 0);
        match (proof, counted.map(PartialResult::lowest_p_value)) {
            (Proof::Unfair, _) => Verdict::Unfair,
            (Proof::Fair, Some(..CONCLUSIVE_BELOW)) => Verdict::BiasedDespiteProof,
            (Proof::Fair, Some(..BIASED_BELOW)) => Verdict::FairButUneven,
            (Proof::Fair, _) if is_fixed => Verdict::FairForLength,
            (Proof::Fair, _) => Verdict::Fair,
            (Proof::None, Some(..CONCLUSIVE_BELOW)) => Verdict::Biased,
            (Proof::None, Some(..BIASED_BELOW)) => Verdict::Undecided,
            (Proof::None, Some(_)) => Verdict::NoBiasFound,
            (Proof::None, None) if pane.phase.is_busy() => Verdict::Judging,
            (Proof::None, None) => Verdict::NotRun,
        }
    }

    pub(super) fn is_known(self) -> bool {
        !matches!(
            self,
            Verdict::NotRun | Verdict::Judging | Verdict::Failed | Verdict::NeedsShares
        )
    }

    pub(super) fn is_bad(self) -> bool {
        matches!(
            self,
            Verdict::Unfair | Verdict::Biased | Verdict::BiasedDespiteProof
        )
    }

    pub(super) fn is_good(self) -> bool {
        matches!(
            self,
            Verdict::Fair | Verdict::FairForLength | Verdict::FairButUneven
        )
    }

    pub(super) fn headline(self, lang: Lang) -> &'static str {
        match self {
            Verdict::NotRun => lang.say("Is it fair? Press Run.", "它公平吗？请按“运行”。"),
            Verdict::Judging => lang.say("Judging", "正在评判"),
            Verdict::Failed => lang.say("No verdict", "没有结论"),
            Verdict::NeedsShares => lang.say("No verdict yet", "暂无结论"),
            Verdict::Fair | Verdict::FairButUneven => lang.say("Fair", "公平"),
            Verdict::FairForLength => lang.say("Fair for this length", "在此长度下公平"),
            Verdict::Unfair => lang.say("Unfair", "不公平"),
            Verdict::Biased | Verdict::BiasedDespiteProof => {
                lang.say("Biased in this run", "本次运行有偏")
            }
            Verdict::Undecided => lang.say("Undecided", "尚无定论"),
            Verdict::NoBiasFound => lang.say("No bias found", "未发现偏差"),
        }
    }

    /// Why the shuffle on `side` has this verdict.
    pub(super) fn reason(self, settings: &Settings, side: usize, lang: Lang) -> String {
        let shuffle = settings.shuffle(side);
        let words = match (self, shuffle) {
            (Verdict::Fair | Verdict::Unfair, Some(shuffle)) => {
                return names::reason(shuffle, settings.n, lang);
            }
            (Verdict::NotRun, Some(_)) => return names::sentence(settings, side, false, lang),
            (Verdict::NotRun, None) => lang.say(
                "Run the program to judge it and count its trials.",
                "运行程序，即可评判它并统计试验结果。",
            ),
            (Verdict::Judging, _) => lang.say(
                "The judge is running the program on short and long lists.",
                "正在用长短不同的列表运行这个程序。",
            ),
            (Verdict::Failed, _) => lang.say(
                "The reason is under the program’s editor.",
                "原因见程序编辑框的下方。",
            ),
            (Verdict::NeedsShares, _) => lang.say(
                "The result depends on the code’s data. State the shares that you intend.",
                "结果取决于代码所用的数据。请填写你预期的份额。",
            ),
            (Verdict::Fair, None) => lang.say(
                "Proved for lists of 3 and 4 elements: every permutation is equally likely.",
                "已对 3 个和 4 个元素的列表证明：每种排列的概率都相同。",
            ),
            (Verdict::FairForLength, _) => lang.say(
                "Every permutation is equally likely. Use the list’s length to make the code general.",
                "每种排列的概率都相同。改用列表的长度，代码才能通用。",
            ),
            (Verdict::Unfair, None) => lang.say(
                "The judge found some permutations likelier than others; see its report below.",
                "评判发现有些排列的概率高于其他排列，见下方的报告。",
            ),
            (Verdict::FairButUneven, _) => lang.say(
                "But this sample is as uneven as one fair run in a thousand. Try more trials or another seed.",
                "但这个样本很不均匀，公平的洗牌约一千次运行才有一次如此。请增加试验次数或换个种子。",
            ),
            (Verdict::Biased, _) => lang.say(
                "The counts for this n are far more uneven than chance explains, although the judge found no bias by itself.",
                "虽然评判本身没有发现偏差，但在当前的 n 下，计数的不均匀程度远超随机波动。",
            ),
            (Verdict::BiasedDespiteProof, Some(_)) => lang.say(
                "The algorithm is fair, so the bias comes from the random number generator.",
                "算法本身是公平的，偏差来自随机数生成器。",
            ),
            (Verdict::BiasedDespiteProof, None) => lang.say(
                "The judge’s “fair” covers only the cases in its report. Here the program is biased for this n and k, or the generator is.",
                "评判的“公平”只针对报告里列出的情形。在当前的 n 和 k 下，要么程序有偏，要么随机数生成器有偏。",
            ),
            (Verdict::Undecided, _) => lang.say(
                "This sample is as uneven as one fair run in a thousand. More trials will tell.",
                "这个样本很不均匀，公平的洗牌约一千次运行才有一次如此。需要更多试验。",
            ),
            (Verdict::NoBiasFound, _) => lang.say(
                "The counts are those of a fair shuffle. That is no proof: the draws are too many to enumerate, and trials can miss a bias that is small, or needs another n.",
                "计数与公平的洗牌相符。但这不是证明：抽取序列太多，无法枚举，而试验可能漏掉微小的偏差，或其他 n 下才出现的偏差。",
            ),
        };
        words.to_owned()
    }

    /// A chart whose own test is put in the context of this verdict. `blind_spot` says what that test can miss.
    pub(super) fn qualify<C: Chart>(
        self,
        chart: C,
        shows: Shows,
        blind_spot: [&'static str; 2],
    ) -> Qualified<C> {
        let (verdict, note) = match (self, shows) {
            // The chart's finding says so itself.
            (_, Shows::TooFewTrials) => (Some(["", ""]), ["", ""]),
            (_, Shows::NoBias) if self.is_bad() => (
                Some(["The bias does not show here.", "这张图看不出偏差。"]),
                blind_spot,
            ),
            (Verdict::FairButUneven | Verdict::Undecided, Shows::Bias) => (
                Some(["Uneven, perhaps by chance.", "不均匀，可能只是偶然。"]),
                ["", ""],
            ),
            (Verdict::Undecided, Shows::NoBias) => {
                (Some(["Even in this chart.", "这张图是均匀的。"]), ["", ""])
            }
            _ => (None, ["", ""]),
        };
        Qualified {
            chart,
            verdict,
            note,
        }
    }
}

/// What a chart shows, taken alone.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Shows {
    Nothing,
    TooFewTrials,
    Bias,
    NoBias,
}

/// A chart with another verdict in its description, in English and Chinese.
pub(super) struct Qualified<C> {
    chart: C,
    verdict: Option<[&'static str; 2]>,
    note: [&'static str; 2],
}

impl<C: Chart> Chart for Qualified<C> {
    fn height(&self, width: u32) -> u32 {
        self.chart.height(width)
    }

    fn draw<B: DrawingBackend>(&self, pen: &mut Pen<B>, lang: Lang) {
        self.chart.draw(pen, lang);
    }

    fn description(&self, lang: Lang) -> Description {
        let mut description = self.chart.description(lang);
        if let Some(verdict) = self.verdict {
            description.verdict = verdict[lang as usize].to_owned();
        }
        description.finding += self.note[lang as usize];
        description
    }

    fn sheet(&self, lang: Lang) -> Table {
        self.chart.sheet(lang)
    }
}
