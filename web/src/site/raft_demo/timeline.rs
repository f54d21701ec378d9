//! The timeline: every node as a thread from left to right, every message as a stroke between two, and the needle.
//!
//! The threads are drawn in an SVG that is stretched to the page's width. Text and the needle must not be stretched, so
//! they are outside it, positioned by percentage.

use raft::{NodeId, Role};
use yew::prelude::*;

use super::cluster::{LATENCY, MessageType, NODES, NodeSnapshot, SentMessage, node_index};
use super::run::{ClusterStatus, Run};
use crate::strings::Lang;

const TOP: f64 = 36.0;
const LANE: f64 = 24.0;
/// The minimum number of ticks that the timeline spans. A longer run is compressed.
const MIN_TICKS: usize = 520;

/// The number of ticks that the timeline spans.
pub(crate) fn width(run: &Run) -> usize {
    MIN_TICKS.max(run.last() + 40)
}

/// The timeline.
pub(crate) fn draw(lang: Lang, run: &Run, at: usize) -> Html {
    let width = width(run);
    let percent = |moment: usize| format!("{:.3}%", 100.0 * moment as f64 / width as f64);
    let terms = spans(run, |run, moment| highest_term(run.nodes(moment)));
    let stories = spans(run, |run, moment| leader(run.status(moment)));
    let strokes = |asking: bool| -> String {
        let flights = run.flights().iter();
        let wanted = flights.filter(|flight| match flight.kind {
            MessageType::Append => !asking,
            MessageType::AppendResponse => false,
            MessageType::VoteRequest | MessageType::VoteGranted | MessageType::VoteRejected => {
                asking
            }
        });
        wanted.map(stroke).collect()
    };
    html! {
        <svg class="home-threads" aria-hidden="true">
            <svg class="wv" viewBox={format!("0 0 {width} 160")} preserveAspectRatio="none" width="100%" height="160">
                { for terms.iter().filter(|piece| piece.what > 0).map(|piece| html! {
                    <rect class={format!("band t{}", (piece.what - 1) % 6 + 1)} x={piece.from.to_string()} y="0" width={piece.length().to_string()} height="18" />
                }) }
                <path class="ms" d={strokes(false)} />
                <path class="ms vote-asked" d={strokes(true)} />
                { for (1..=NODES as NodeId).map(|id| thread(run, id)) }
            </svg>
            { for (1..=NODES as NodeId).map(|id| html! {
                <text class="home-row" x="-8" y={(lane(id) + 4.0).to_string()}>{ format!("n{id}") }</text>
            }) }
            { for terms.iter().filter(|piece| piece.what > 0).map(|piece| {
                let term = piece.what;
                html! {
                    <svg x={percent(piece.from)} y="0" width={percent(piece.length())} height="18">
                        <text class={format!("lab t{}", (term - 1) % 6 + 1)} x="6" y="13">{ lang.say(format!("term {term}"), format!("任期 {term}")) }</text>
                    </svg>
                }
            }) }
            { for run.actions().iter().map(|&(when, id)| html! {
                <svg x={percent(when)} y={lane(id).to_string()} width="1" height="1" overflow="visible">
                    if run.nodes(when)[node_index(id)].role.is_none() { <path class="did" d="M-5-5L5 5M5-5L-5 5" /> }
                </svg>
            }) }
            { for stories.iter().filter(|piece| piece.what > 0).map(|piece| html! {
                <svg x={percent(piece.from)} y="0" width="1" height="1" overflow="visible">
                    <path class="ann-rule" d="M1 158V178" />
                    <text class="ann" x="8" y="174">{ format!("n{}", piece.what) }<tspan class="wide">{ lang.say(" leads", " 当选") }</tspan></text>
                </svg>
            }) }
            <rect class="fade" x={percent(at)} y="0" width={percent(width - at)} height="190" />
            <svg class="now" x={percent(at)} y="0" width="1" height="1">
                <path d="M0-4V182" />
                <path class="f" d="M-7-13H7V-2L0 6L-7-2Z" />
                <circle cx="0" cy="186" r="4" />
            </svg>
        </svg>
    }
}

/// A range of ticks in which a value is constant.
struct Span<T> {
    from: usize,
    to: usize,
    what: T,
}

impl<T> Span<T> {
    fn length(&self) -> usize {
        self.to - self.from
    }
}

fn spans<T: PartialEq>(run: &Run, what: impl Fn(&Run, usize) -> T) -> Vec<Span<T>> {
    let mut pieces: Vec<Span<T>> = Vec::new();
    for moment in 0..=run.last() {
        let now = what(run, moment);
        match pieces.last_mut() {
            Some(piece) if piece.what == now => piece.to = moment,
            last => {
                if let Some(piece) = last {
                    piece.to = moment;
                }
                pieces.push(Span {
                    from: moment,
                    to: moment,
                    what: now,
                });
            }
        }
    }
    pieces
}

fn highest_term(nodes: &[NodeSnapshot; NODES]) -> u64 {
    nodes.iter().map(|node| node.term).max().unwrap_or_default()
}

/// The leader's ID, or 0 if there is none.
fn leader(story: ClusterStatus) -> NodeId {
    match story {
        ClusterStatus::HasLeader { by, .. } => by,
        _ => 0,
    }
}

fn lane(id: NodeId) -> f64 {
    TOP + LANE * node_index(id) as f64
}

fn stroke(flight: &SentMessage) -> String {
    let (from, to) = (lane(flight.from), lane(flight.to));
    format!("M{} {from}L{} {to}", flight.sent, flight.sent + LATENCY)
}

/// A node's thread, in the colour of its term: double as leader, dashed as candidate, dotted while down.
fn thread(run: &Run, id: NodeId) -> Html {
    let lives = spans(run, |run, moment| {
        let NodeSnapshot { role, term, .. } = run.nodes(moment)[node_index(id)];
        (role, term)
    });
    let y = lane(id);
    let draw = |piece: &Span<(Option<Role>, u64)>| {
        let (role, term) = piece.what;
        let line = match role {
            None => "d",
            Some(Role::Candidate | Role::PreCandidate) => "c",
            Some(_) => "",
        };
        let colour = match term {
            0 => "quiet".to_string(),
            term => format!("t{}", (term - 1) % 6 + 1),
        };
        let trail = |y: f64| format!("M{} {y}H{}", piece.from, piece.to);
        let d = match role {
            Some(Role::Leader) => [trail(y - 2.0), trail(y + 2.0)].concat(),
            _ => trail(y),
        };
        html! { <path class={format!("th {line} {colour}")} {d} /> }
    };
    lives.iter().map(draw).collect()
}
