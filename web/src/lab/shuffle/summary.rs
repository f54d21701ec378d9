//! The first screen's results: the verdict, and a chart of which element comes first, beside a fair shuffle's.
//!
//! The chart uses the shapes of the lessons' panels. Its bars are empty before a run, and follow the counts during one.
//! If the judge has found a bias that those bars may not show, its pattern takes their place. So do the shares
//! of code that was run with its own data.

mod own_shares;

use balance::BAND_Z;
use stage_kit::shapes::*;
use yew::prelude::*;

use super::findings::{self, Offer};
use super::output::charts::Bars as PatternBars;
use super::settings::Settings;
use super::state::Pane;
use super::verdict::Verdict;
use super::view::View;
use crate::components::{Icon, icon, with_code};
use crate::lab::picture::{Picture, RenderedChart};
use crate::strings::{Lang, in_lines};

const SIZE: Point = (350.0, 234.0);
/// The line on which the bars stand, and the height of the tallest.
const GROUND_Y: f64 = 196.0;
const TALLEST: f64 = 156.0;
/// The top of the plot, below its title.
const CEILING_Y: f64 = 22.0;
/// The narrowest column that has room for an element's name and its share.
const ROOMY: f64 = 48.0;
/// The share of a column that its bars fill, and the part of that which a fair shuffle's bar takes.
const BAR: f64 = 0.84;
const BESIDE: f64 = 0.36;
/// A band of chance that is thinner than this is not drawn.
const BAND_HEIGHT_MIN: f64 = 3.0;
/// More bars than this are merged into paths. Each update restyles every `rect`, as does each frame
/// of its transition, and hundreds of them block the page.
const MAX_ANIMATED_BARS: usize = 30;
/// The space that an element's bare number needs.
const NUMBER_WIDTH: f64 = 26.0;
/// Smaller differences are rounding errors of exact probabilities.
const ROUNDING: f64 = 1e-9;

/// Properties of [`Summary`].
#[derive(Clone, Debug, PartialEq, Properties)]
pub(super) struct SummaryProps {
    pub lang: Lang,
    pub settings: Settings,
    /// Which of the programs came with a link.
    pub theirs: [bool; 2],
    /// Whether B has a verdict and a chart of its own. Otherwise its bars stand beside those of A.
    pub shows_b: bool,
    pub views: [View; 2],
    /// The judge's reports.
    pub panes: [Pane; 2],
    /// Runs what was offered beside the verdict of a side.
    pub accept: Callback<(usize, Offer)>,
}

#[component]
pub(super) fn Summary(
    SummaryProps {
        lang,
        settings,
        theirs,
        shows_b,
        views,
        panes,
        accept,
    }: &SummaryProps,
) -> Html {
    let lang = *lang;
    let n = settings.n;
    let bars = views.each_ref().map(Bars::of);
    let most = bars[0].tallest().max(bars[1].tallest());
    let side = |side: usize| {
        let (view, verdict) = (&views[side], views[side].verdict());
        let (tone, sign) = match (verdict.is_good(), verdict.is_bad()) {
            (true, _) => ("is-fair", icon(Icon::Check)),
            (_, true) => ("is-unfair", icon(Icon::Cross)),
            _ => ("is-open", Html::default()),
        };
        let pattern = view
            .findings()
            .pattern
            .as_ref()
            .filter(|_| verdict == Verdict::Unfair);
        let hides_bias = verdict.is_bad()
            && view.is_known()
            && pattern.is_none()
            && bars[side].outlier().is_none();
        // A pick or a sample is no shuffle, so it stands alone.
        let beside = (!shows_b && view.findings().subset_size.is_none()).then_some(&bars[1]);
        let is_named = *shows_b || !view.findings().name.is_empty();
        html! {
            <section class="side-outcome">
                <div>
                    <h2 class={(!is_named).then_some("vh")}>if *shows_b { { ["A ", "B "][side] } }{ with_code(&view.title(settings, side, theirs[side], lang)) }</h2>
                    <p class={classes!("headline", tone)}>{ sign }<b>{ verdict.headline(lang) }</b>
                        if let Some(qualifier) = view.qualifier(lang) { <small>{ " " }{ qualifier }</small> }
                    </p>
                    { findings::beside_verdict(view.findings(), settings, side, accept, lang) }
                    if let Some(shares) = view.own_shares() {
                        <own_shares::Question {lang} stated={shares.stated.clone()} count={shares.names.len()} answer={accept.reform(move |shares| (side, Offer::Shares(shares)))} />
                    }
                </div>
                if let Some(shares) = view.own_shares() {
                    { own_shares::chart(shares, lang) }
                } else if let Some(pattern) = pattern {
                    <Picture {lang} drawn={RenderedChart::new(&PatternBars(pattern.drawing(lang)), SIZE.0 as u32, lang)} />
                } else {
                    <div class="first-place">
                        <svg class="scene" viewBox={format!("0 0 {} {}", SIZE.0, SIZE.1)} role="img" aria-label={view.first_sentence(lang)}>
                            { for bars[side].draw(beside, most, lang) }
                        </svg>
                        { bars[side].key(beside, most, lang) }
                    </div>
                }
                <p class="grounds">
                    { with_code(&view.grounds(settings, side, lang)) }
                    if hides_bias { { lesson::say!(
                        lang,
                        " The bars cover only the first position of {n} elements, where no bias shows.",
                        "柱状图只统计 {n} 个元素时的第一个位置，那里看不出偏差。",
                    ) } }
                </p>
            </section>
        }
    };
    let report = |side: usize| match panes[side].ruling.is_empty() {
        true => Html::default(),
        false => html! {
            <details class="on-request judge-report">
                <summary>if *shows_b { { ["A ", "B "][side] } }{ lang.say("The judge’s report", "评判报告") }</summary>
                <pre>{ in_lines(&panes[side].ruling, lang) }</pre>
                if !views[side].findings().assumptions.is_empty() { <h3>{ lang.say("It assumes", "前提假设") }</h3> }
                { findings::list("assumed", &views[side].findings().assumptions, lang) }
            </details>
        },
    };
    html! {
        <div class={classes!("outcomes", (!shows_b).then_some("alone"))}>
            { side(0) }if *shows_b { { side(1) } } else { { reference(&views[1], lang) } }
            { report(0) }{ report(1) }
        </div>
    }
}

/// What the grey bars show, for those who cannot see them.
fn reference(view: &View, lang: Lang) -> Html {
    html! {
        <p class="vh reference-outcome">
            { lang.say("For comparison, Fisher–Yates: ", "作为对照，Fisher–Yates：") }
            <span class={view.verdict().is_good().then_some("is-fair")}>{ view.verdict().headline(lang) }</span>
            <span role="img" aria-label={view.first_sentence(lang)} />
        </p>
    }
}

/// How often each element comes first.
struct Bars<'a> {
    view: &'a View,
    shares: Vec<f64>,
}

impl Bars<'_> {
    fn of(view: &View) -> Bars<'_> {
        let first = view.first(None);
        let shares = (0..first.counts.len())
            .map(|element| first.share(element))
            .collect();
        Bars { view, shares }
    }

    fn fair(&self) -> f64 {
        1.0 / self.shares.len() as f64
    }

    /// Half the width of the band that chance explains.
    fn band(&self) -> f64 {
        match self.view.trials() {
            0 => ROUNDING,
            trials => BAND_Z * (self.fair() * (1.0 - self.fair()) / trials as f64).sqrt(),
        }
    }

    /// The share that the scale must reach. The least value keeps the scale still while fair bars settle.
    fn tallest(&self) -> f64 {
        self.view.first(None).peak().max(1.75 * self.fair())
    }

    /// The element that is furthest from the fair share, if chance does not explain that.
    fn outlier(&self) -> Option<usize> {
        let gap = |element: &usize| (self.shares[*element] - self.fair()).abs();
        let furthest = (0..self.shares.len())
            .rev()
            .max_by(|a, b| gap(a).total_cmp(&gap(b)));
        furthest.filter(|element| gap(element) > self.band())
    }

    fn shows_band(&self, most: f64) -> bool {
        2.0 * TALLEST * self.band() / most >= BAND_HEIGHT_MIN
    }

    /// Explains the marks that the chart has.
    fn key(&self, beside: Option<&Bars>, most: f64, lang: Lang) -> Html {
        let has_bars = |bars: &Bars| bars.view.is_known();
        html! {
            <ul class="marks-key">
                if beside.is_some_and(has_bars) { <li class="fair-bar">{ lang.say("a fair shuffle", "公平的洗牌") }</li> }
                <li class="fair-share">{ lang.say("fair share: ", "公平值 ") }{ charts::percent(self.fair(), lang) }</li>
                if self.shows_band(most) {
                    <li class="chance-band">{ lang.say("a fair bar ends here 99.9% of the time", "公平的柱有 99.9% 落在此范围内") }</li>
                }
                if has_bars(self) { <li class="basis">{ self.view.basis(lang) }</li> }
            </ul>
        }
    }

    /// The shapes keep their order and number during a run, so that the style sheet can animate the bars.
    fn draw(&self, beside: Option<&Bars>, most: f64, lang: Lang) -> Vec<Html> {
        let n = self.shares.len();
        let pitch = SIZE.0 / n as f64;
        let y = |share: f64| (GROUND_Y - TALLEST * share / most).clamp(CEILING_Y, GROUND_Y);
        let level =
            |class: &str, from: f64, to: f64, y: f64| path(class, through(&[(from, y), (to, y)]));
        let band = (y(self.fair() + self.band()), y(self.fair() - self.band()));
        let outlier = self.outlier().filter(|_| self.view.verdict().is_bad());
        let beside_width = beside.map_or(0.0, |_| BESIDE * BAR * pitch);
        let (mut bars, mut fair_bars, mut labels) = (Vec::new(), Vec::new(), Vec::new());
        for (element, &share) in self.shares.iter().enumerate() {
            let x = (element as f64 + 0.5) * pitch;
            let is_outside =
                self.view.verdict().is_bad() && (share - self.fair()).abs() > self.band();
            let is_excess = is_outside && share > self.fair();
            let class = if is_outside { "bad solid" } else { "c1 solid" };
            bars.push(Rectangle {
                class,
                corner: (x - BAR * pitch / 2.0, y(share)),
                size: (BAR * pitch - beside_width, GROUND_Y - y(share)),
            });
            let fair_top = beside.map(|beside| y(beside.shares[element]));
            fair_bars.extend(fair_top.map(|top| Rectangle {
                class: "plain solid faint",
                corner: (x + BAR * pitch / 2.0 - beside_width, top),
                size: (beside_width, GROUND_Y - top),
            }));
            if pitch >= ROOMY {
                labels.push(node("ink", (x, GROUND_Y + 20.0), 30.0, element.to_string()));
            } else if element.is_multiple_of((NUMBER_WIDTH / pitch).ceil() as usize) {
                let at = (x.clamp(5.0, SIZE.0 - 9.0), GROUND_Y + 14.0);
                labels.push(text("quiet", at, element.to_string()));
            }
            if !self.view.is_known() || (pitch < ROOMY && outlier != Some(element)) {
                continue;
            }
            let words = charts::percent(share, lang);
            let top = y(share).min(band.0).min(fair_top.unwrap_or(GROUND_Y));
            let class = if is_excess || pitch < ROOMY {
                "bad coloured b halo"
            } else {
                "small halo"
            };
            labels.push(text(
                class,
                (x.clamp(24.0, SIZE.0 - 24.0), top - 10.0),
                words,
            ));
        }
        let band_height = if self.shows_band(most) {
            band.1 - band.0
        } else {
            0.0
        };
        vec![
            text("b start", (0.0, 10.0), self.view.first_title(lang)),
            rect("c2 solid faint", (0.0, band.0), (SIZE.0, band_height), 0.0),
            group("", shapes_of(&bars)),
            level("plain line thin", 0.0, SIZE.0, GROUND_Y),
            group("", shapes_of(&fair_bars)),
            level("ink line dashed", 0.0, SIZE.0, y(self.fair())),
            group("", labels),
        ]
    }
}

/// A bar.
struct Rectangle {
    class: &'static str,
    corner: Point,
    size: Point,
}

/// One shape for each rectangle or, if there are many, for each class.
fn shapes_of(rectangles: &[Rectangle]) -> Vec<Html> {
    if rectangles.len() <= MAX_ANIMATED_BARS {
        let shape = |one: &Rectangle| rect(one.class, one.corner, one.size, 0.0);
        return rectangles.iter().map(shape).collect();
    }
    let mut paths: Vec<(&str, String)> = Vec::new();
    for rectangle in rectangles {
        let (left, top) = rectangle.corner;
        let right = left + rectangle.size.0;
        let bottom = top + rectangle.size.1;
        let outline = through(&[(left, top), (right, top), (right, bottom), (left, bottom)]);
        match paths
            .iter_mut()
            .find(|(class, _)| *class == rectangle.class)
        {
            Some((_, data)) => data.push_str(&outline),
            None => paths.push((rectangle.class, outline)),
        }
    }
    paths
        .into_iter()
        .map(|(class, data)| path(class, data))
        .collect()
}
