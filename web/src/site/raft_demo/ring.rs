//! The ring: five nodes, their election timers, and the messages in flight at one tick.
//!
//! Drawn as on the Raft stage: a leader is solid and has a crown, a candidate a dashed one, and a node that is down is
//! hatched. The arc around a node is the rest of its election timeout. Here all arcs share one scale, so the shortest
//! expires first.

use std::f64::consts::PI;

use raft::{NodeId, Role};
use yew::prelude::*;

use super::cluster::{
    LATENCY, MAJORITY, MessageType, NODES, NodeSnapshot, SentMessage, node_index,
};
use super::run::Run;
use crate::strings::Lang;
use stage_kit::draw;

const NODE_RADIUS: f64 = 27.0;
const OUTER_RADIUS: f64 = 33.0;
/// A message's offset to the right of its link, so that messages in opposite directions do not overlap.
const LANE_OFFSET: f64 = 8.0;
/// For how many ticks the cross of a lost message stays visible.
const LOST_MARK_TICKS: usize = 10;
/// Messages sent within this many ticks of each other would overlap.
const OVERLAP_TICKS: usize = 4;

/// Draws the ring at a tick. Once the page is hydrated, the nodes are buttons.
pub(crate) fn ring(
    lang: Lang,
    run: &Run,
    at: usize,
    label: AttrValue,
    press: Option<&Callback<NodeId>>,
) -> Html {
    let nodes = run.nodes(at);
    html! {
        <svg class="drawing" viewBox="0 -8 430 344" role="group" aria-label={label}>
            { draw::hatch("dead") }
            <g aria-hidden="true">
                { for (1..=NODES as NodeId).flat_map(|a| (a + 1..=NODES as NodeId).map(move |b| (a, b))).map(|(a, b)| {
                    let ((x, y), (to_x, to_y)) = (centre(a), centre(b));
                    html! { <path class="link" d={format!("M{x:.1} {y:.1}L{to_x:.1} {to_y:.1}")} /> }
                }) }
                { for visible_messages(run.flights(), at).map(|flight| message(flight, at)) }
            </g>
            { for nodes.iter().zip(1..).map(|(seen, id)| node(lang, seen, id, press)) }
            <g aria-hidden="true">{ for nodes.iter().zip(1..).map(|(seen, id)| node_labels(lang, seen, id)) }</g>
        </svg>
    }
}

/// The messages in flight or just lost at a tick. Of two like messages that would overlap, only one is drawn.
fn visible_messages(flights: &[SentMessage], at: usize) -> impl Iterator<Item = &SentMessage> {
    let from = flights.partition_point(|flight| flight.sent + LATENCY + LOST_MARK_TICKS <= at);
    let to = flights.partition_point(|flight| flight.sent <= at);
    let there = &flights[from..to];
    there.iter().enumerate().filter_map(|(position, flight)| {
        let follows = |later: &SentMessage| {
            let same = (later.from, later.to, later.kind) == (flight.from, flight.to, flight.kind);
            same && later.sent < flight.sent + OVERLAP_TICKS
        };
        (!there[position + 1..].iter().any(follows)).then_some(flight)
    })
}

fn centre(id: NodeId) -> (f64, f64) {
    let angle = 2.0 * PI * node_index(id) as f64 / NODES as f64;
    (215.0 + 116.0 * angle.sin(), 176.0 - 112.0 * angle.cos())
}

/// Draws a message in flight, or a cross where it was lost.
fn message(flight: &SentMessage, at: usize) -> Html {
    let gone = at - flight.sent;
    if gone >= LATENCY && !flight.lost {
        return html! {};
    }
    let ((x, y), (to_x, to_y)) = (centre(flight.from), centre(flight.to));
    let length = ((to_x - x).powi(2) + (to_y - y).powi(2)).sqrt();
    let (along_x, along_y) = ((to_x - x) / length, (to_y - y) / length);
    // Keep a lost message's cross clear of the node.
    let gap = if gone >= LATENCY { 10.0 } else { 0.0 };
    let distance = OUTER_RADIUS
        + (length - 2.0 * OUTER_RADIUS) * gone.min(LATENCY) as f64 / LATENCY as f64
        - gap;
    let (x, y) = (
        x + along_x * distance - along_y * LANE_OFFSET,
        y + along_y * distance + along_x * LANE_OFFSET,
    );
    let (class, d) = match flight.kind {
        _ if gone >= LATENCY => ("line", "M-5-5L5 5M5-5L-5 5"),
        MessageType::Append => ("msg", "M4 0A4 4 0 1 1-4 0A4 4 0 1 1 4 0Z"),
        MessageType::AppendResponse => ("reply", "M3 0A3 3 0 1 1-3 0A3 3 0 1 1 3 0Z"),
        MessageType::VoteRequest => ("msg", "M0-9L9 7H-9Z"),
        MessageType::VoteGranted => ("reply", "M0-10L10 8H-10ZM-4 3H4M0-1V7"),
        MessageType::VoteRejected => ("reply", "M0-10L10 8H-10ZM-4 3H4"),
    };
    html! { <path {class} {d} transform={format!("translate({x:.1} {y:.1})")} /> }
}

fn node(lang: Lang, seen: &NodeSnapshot, id: NodeId, press: Option<&Callback<NodeId>>) -> Html {
    let (x, y) = centre(id);
    let leads = seen.role == Some(Role::Leader);
    let class = classes!(
        "node",
        "peer",
        term_class(seen),
        match seen.role {
            None => "down",
            Some(Role::Leader) => "leader",
            Some(Role::Candidate | Role::PreCandidate) => "candidate",
            Some(Role::Follower) => "follower",
        }
    );
    let onclick = press.map(|press| {
        let press = press.clone();
        Callback::from(move |_: MouseEvent| press.emit(id))
    });
    let onkeydown = press.map(|press| {
        let press = press.clone();
        Callback::from(move |event: KeyboardEvent| {
            if !event.repeat() && matches!(event.key().as_str(), "Enter" | " ") {
                event.prevent_default();
                press.emit(id);
            }
        })
    });
    let is_button = press.is_some();
    html! {
        <g {class} transform={format!("translate({x:.1} {y:.1})")} {onclick} {onkeydown}
            role={is_button.then_some("button")} tabindex={is_button.then_some("0")}
            aria-label={is_button.then(|| button_label(lang, seen, id))}>
            <circle class="hit-area" r={OUTER_RADIUS.to_string()} />
            if leads { <circle class="edge" r={OUTER_RADIUS.to_string()} /> }
            <circle class="edge" r={NODE_RADIUS.to_string()} />
            if seen.role.is_none() {
                <circle class="edge" r={NODE_RADIUS.to_string()} fill="url(#dead)" />
                <rect class="paper" x="-15" y="-12" width="30" height="24" />
            } else if !leads {
                { election_timer(seen) }
            }
        </g>
    }
}

fn term_class(seen: &NodeSnapshot) -> String {
    format!("t{}", (seen.term.max(1) - 1) % 6 + 1)
}

/// The labels inside and beside a node. They are outside its button, which has a fuller accessible name.
fn node_labels(lang: Lang, seen: &NodeSnapshot, id: NodeId) -> Html {
    let (x, y) = centre(id);
    // Keep labels off the links: above the upper three nodes, below the lower two.
    let beside = match seen.role {
        _ if y >= 200.0 => "53",
        Some(Role::Leader) => "-56",
        _ => "-42",
    };
    let is_up = seen.role.is_some();
    let ink = (seen.role == Some(Role::Leader)).then_some("on-leader");
    html! {
        <g class={term_class(seen)} transform={format!("translate({x:.1} {y:.1})")}>
            <text class={classes!("mid", "t14", ink)} y={if is_up { "-2" } else { "5" }}>{ format!("n{id}") }</text>
            if is_up {
                <text class={classes!("mid", ink)} y="14">{ lang.say(format!("term {}", seen.term), format!("任期 {}", seen.term)) }</text>
            }
            if ink.is_some() { <path class="crown" d="M-11-35L-13-48L-6-42L0-51L6-42L13-48L11-35Z" /> }
            <text class="mid halo t13" y={beside}>{ role(lang, seen) }</text>
        </g>
    }
}

/// The rest of the election timeout, clockwise from 12 o'clock.
fn election_timer(seen: &NodeSnapshot) -> Html {
    let [left, longest] = seen.patience;
    // Leave a gap: a closed ring would look like a leader's second ring.
    let share = (left as f64 / longest as f64).min(0.965);
    let angle = 2.0 * PI * share;
    let (x, y) = (OUTER_RADIUS * angle.sin(), -OUTER_RADIUS * angle.cos());
    let large = u8::from(share > 0.5);
    html! {
        <>
            <circle class="timer-way" r={OUTER_RADIUS.to_string()} />
            if left > 0 {
                <path class="timer" d={format!("M0-{OUTER_RADIUS}A{OUTER_RADIUS} {OUTER_RADIUS} 0 {large} 1 {x:.1} {y:.1}")} />
            }
        </>
    }
}

fn role(lang: Lang, seen: &NodeSnapshot) -> String {
    match seen.role {
        None => lang.say("down", "宕机").to_string(),
        Some(Role::Leader) => lang.say("leader", "领导者").to_string(),
        Some(Role::Candidate | Role::PreCandidate) => lang.say(
            format!("{} of {MAJORITY} votes", seen.votes),
            format!("{} 票，需 {MAJORITY} 票", seen.votes),
        ),
        Some(Role::Follower) => String::new(),
    }
}

/// A node's accessible name: its state, and the effect of pressing it.
fn button_label(lang: Lang, seen: &NodeSnapshot, id: NodeId) -> String {
    match seen.role {
        None => lang.say(
            format!("n{id}, down: restart it"),
            format!("n{id}，已宕机：重新启动"),
        ),
        Some(Role::Leader) => lang.say(
            format!("n{id}, the leader: kill it"),
            format!("n{id}，领导者：让它宕机"),
        ),
        Some(_) => lang.say(format!("n{id}: kill it"), format!("n{id}：让它宕机")),
    }
}
