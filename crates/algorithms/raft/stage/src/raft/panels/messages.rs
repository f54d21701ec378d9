//! Messages: one in flight waits on its link, and one that was delivered or lost since the previous frame travels on.
//!
//! A vote request is a triangle, an append a square, a heartbeat a dot, and a response a tick or a cross.
//! One message of each kind carries its name. Among logs, an append is drawn as the entry that it carries.

use raft::{Message, MessageKind};
use raft_world::raft::RaftWorld;
use sim::SimEvent;
use stage_kit::selectable;
use stage_kit::shapes::{Point, WHOLE, cross, disc, distance, fitted, keyed, pill, text};
use yew::Html;

use super::context::{Context, EVENTS_MAX};
use super::entries;
use crate::raft::label;
use crate::raft::view::WAITING_MAX;
use crate::shapes::{ORIGIN, Symbol};

/// The most messages that travel in one frame.
const TRAVELLING_MAX: usize = 16;

/// The radius of the area that selects a message.
pub(super) const REACH: f64 = 15.0;

/// The points that a message passes.
pub(super) struct Route {
    pub start: Point,
    /// Where it waits while it is in flight.
    pub rest: Point,
    pub end: Point,
    /// Where it ends if its link is cut.
    pub lost: Point,
    /// The bends after its start and before its end.
    pub corners: Option<[Point; 2]>,
    /// Its size, if it is drawn as the entry that it carries.
    pub entry: Option<Point>,
}

/// A message that was delivered or lost since the previous frame.
struct Ended<'a> {
    message: &'a Message,
    is_lost: bool,
}

/// The messages of one frame.
struct Traffic<'a> {
    context: &'a Context<'a>,
    /// What happened since the previous frame, newest first.
    since: Vec<&'a SimEvent>,
    waiting: &'a [&'a Message],
    ended: Vec<Ended<'a>>,
    route: &'a dyn Fn(&Message) -> Route,
    colour: &'a dyn Fn(&Message) -> &'static str,
}

/// Draws the `waiting` messages, and those that have just ended and are `wanted`.
pub(super) fn draw(
    context: &Context,
    waiting: &[&Message],
    wanted: &dyn Fn(&Message) -> bool,
    route: &dyn Fn(&Message) -> Route,
    colour: &dyn Fn(&Message) -> &'static str,
) -> Html {
    let since = context.frame.since().iter().rev().take(EVENTS_MAX);
    let since = Vec::from_iter(since.filter_map(|event| event.happening()));
    let mut ended: Vec<Ended> = Vec::new();
    for happening in &since {
        let (SimEvent::Delivered(message) | SimEvent::Lost(message)) = happening else {
            continue;
        };
        let is_like = |other: &Message| {
            (other.from, other.to, other.kind) == (message.from, message.to, message.kind)
        };
        let is_drawn = ended.iter().any(|other| is_like(other.message))
            || waiting.iter().any(|other| key(other) == key(message));
        if ended.len() < TRAVELLING_MAX
            && !is_drawn
            && is_between_nodes(context, message)
            && wanted(message)
        {
            let is_lost = matches!(happening, SimEvent::Lost(_));
            ended.push(Ended { message, is_lost });
        }
    }
    let traffic = Traffic {
        context,
        since,
        waiting,
        ended,
        route,
        colour,
    };
    let mut shapes = Vec::from_iter(traffic.ended.iter().map(|ended| traffic.ending(ended)));
    shapes.extend(waiting.iter().map(|message| traffic.in_flight(message)));
    shapes.push(traffic.areas());
    shapes.into_iter().collect()
}

impl Traffic<'_> {
    fn is_new(&self, message: &Message) -> bool {
        let mut since = self.since.iter();
        since.any(|happening| matches!(happening, SimEvent::Sent(sent) if sent == message))
    }

    fn drawing(&self, message: &Message, way: &Route) -> Vec<Html> {
        let context = self.context;
        if let (Some(size), Some(entry)) = (way.entry, message.entries.first()) {
            let more = if message.entries.len() > 1 {
                ",…"
            } else {
                ""
            };
            let arrow = if message.to > message.from {
                '↓'
            } else {
                '↑'
            };
            let words = format!("{arrow}{}{more}", entries::payload(context, entry));
            return vec![
                pill("paper", ORIGIN, size, 5.0),
                pill("hollow", ORIGIN, size, 5.0),
                text("small b", ORIGIN, fitted(&words, 10.5, size.0)),
            ];
        }
        let words = name(context, message);
        let all = self
            .ended
            .iter()
            .map(|ended| ended.message)
            .chain(self.waiting.iter().copied());
        let alike = all.filter(|other| name(context, other) == words);
        let first = alike.min_by_key(|other| (other.from, other.to));
        // The margin beside the logs is too narrow on a phone.
        let has_room = way.corners.is_none() || !context.frame.is_compact();
        // On a straight link the name trails, so that it stays clear of the receiver.
        let is_below = match way.corners {
            Some(_) => message.kind.is_response(),
            None => way.end.1 < way.start.1,
        };
        let y = context.pick(22.0, 17.0) * if is_below { 1.0 } else { -1.0 };
        // Beside the logs, the Chinese name of a vote request would reach that of a response in the row above.
        let is_crowded = way.corners.is_some() && message.kind == MessageKind::Vote;
        let x = if is_crowded { -8.0 } else { 0.0 };
        let mut shapes = symbol(message, context.pick(13.0, 9.0));
        // While responses return, the name of a request on its way out would seem to be theirs.
        let has_response = |other: &&Message| {
            other.kind.is_response() && (other.from, other.to) == (message.to, message.from)
        };
        let is_clear = message.kind.is_response()
            || way.corners.is_some()
            || !self.waiting.iter().any(has_response);
        if let Some(words) = words.filter(|_| has_room && is_clear && first == Some(message)) {
            shapes.push(text("small halo", (x, y), words));
        }
        shapes
    }

    fn ending(&self, &Ended { message, is_lost }: &Ended) -> Html {
        let way = (self.route)(message);
        let is_new = self.is_new(message);
        let end = match is_lost {
            true if self.context.is_cut(message.from, message.to) => way.lost,
            true => way.rest,
            false => way.end,
        };
        let is_second_leg = message.kind.is_response() && is_new;
        let span = if is_second_leg {
            (0.5, 0.92)
        } else {
            (0.0, 0.55)
        };
        let corners = way.corners.as_ref().map_or(&[][..], |corners| &corners[..]);
        let corners = &corners[usize::from(!is_new).min(corners.len())..];
        let corners = &corners[..corners.len().saturating_sub(usize::from(is_lost))];
        let token = keyed(key(message), end).class((self.colour)(message));
        let token = token.from(way.start).via(corners).span(span).transient();
        let mut shapes = vec![token.draw(self.drawing(message, &way))];
        if is_lost {
            let mark = keyed(format!("{}-lost", key(message)), end).from(end);
            let mark = mark.span((span.1 - 0.05, 0.93)).transient();
            shapes.push(mark.draw(vec![cross(ORIGIN, self.context.pick(7.0, 5.0))]));
        }
        shapes.into_iter().collect()
    }

    fn in_flight(&self, message: &Message) -> Html {
        let way = (self.route)(message);
        let corner = way
            .corners
            .filter(|_| self.is_new(message))
            .map(|[first, _]| first);
        let has_arrivals = self.ended.iter().any(|ended| !ended.is_lost);
        keyed(key(message), way.rest)
            .class((self.colour)(message))
            .from(way.start)
            .via(corner.as_slice())
            .span(if has_arrivals { (0.55, 1.0) } else { WHOLE })
            .draw(self.drawing(message, &way))
    }

    /// The areas that select the waiting messages. Of two that would overlap, the first wins.
    fn areas(&self) -> Html {
        let mut taken: Vec<Point> = Vec::new();
        let mut shapes = Vec::new();
        for message in self.waiting {
            let Route { rest, entry, .. } = (self.route)(message);
            if taken
                .iter()
                .all(|other| distance(*other, rest) >= 2.0 * REACH)
            {
                taken.push(rest);
                shapes.extend(touch(
                    self.context,
                    message,
                    match entry {
                        Some(size) => pill(
                            "hit-area",
                            rest,
                            (size.0.max(2.0 * REACH), 2.0 * REACH),
                            6.0,
                        ),
                        None => disc("hit-area", rest, REACH),
                    },
                ));
            }
        }
        shapes.into_iter().collect()
    }
}

/// Makes `area` select a message in flight, if it is near enough to the front of its link to have an ID.
pub(super) fn touch(context: &Context, message: &Message, area: Html) -> Option<Html> {
    let all = context.frame.world.in_flight().map(|(_, other)| other);
    let link = all.filter(|other| (other.from, other.to) == (message.from, message.to));
    let behind = link.take(WAITING_MAX).position(|other| other == message)?;
    let id = label::message_id(message.from, message.to, behind);
    Some(selectable(
        context.frame,
        id,
        label::message(message, context.lang),
        area,
    ))
}

/// The first `wanted` message of each working link.
pub(super) fn first_of_links<'a>(
    context: &Context<'a>,
    wanted: &dyn Fn(&Message) -> bool,
) -> Vec<&'a Message> {
    let links = context.view.link_queues().into_iter();
    let first = links.filter_map(|link| link.messages.into_iter().find(|message| wanted(message)));
    first
        .filter(|message| {
            is_between_nodes(context, message) && !context.is_cut(message.from, message.to)
        })
        .collect()
}

pub(super) fn is_between_nodes(context: &Context, message: &Message) -> bool {
    message.from != message.to
        && context.node(message.from).is_some()
        && context.node(message.to).is_some()
}

pub(super) fn is_about_votes(message: &Message) -> bool {
    use MessageKind::{PreVote, PreVoteResp, Vote, VoteResp};
    matches!(message.kind, Vote | VoteResp | PreVote | PreVoteResp)
}

pub(super) fn key(message: &Message) -> String {
    let Message {
        from,
        to,
        kind,
        term,
        index,
        ..
    } = message;
    format!("{kind}-{from}-{to}-{term}-{index}")
}

fn name(context: &Context, message: &Message) -> Option<&'static str> {
    let (en, zh) = match message.kind {
        _ if message.is_rejection => ("reject", "拒绝"),
        MessageKind::Vote => ("vote?", "请求投票"),
        MessageKind::PreVote => ("pre-vote?", "预投票"),
        MessageKind::VoteResp | MessageKind::PreVoteResp => ("yes", "同意"),
        MessageKind::App => ("append", "追加"),
        MessageKind::AppResp => ("ack", "确认"),
        MessageKind::Heartbeat => ("heartbeat", "心跳"),
        MessageKind::Snap => ("snapshot", "快照"),
        _ => return None,
    };
    Some(context.say(en, zh))
}

pub(super) fn symbol(message: &Message, size: f64) -> Vec<Html> {
    let symbol = match message.kind {
        MessageKind::Vote => Symbol::Vote,
        MessageKind::PreVote => Symbol::PreVote,
        MessageKind::Heartbeat => Symbol::Heartbeat,
        MessageKind::HeartbeatResp => Symbol::Response,
        MessageKind::Snap => Symbol::Snapshot,
        _ if message.is_rejection => Symbol::Rejection,
        kind if kind.is_response() => Symbol::Acceptance,
        _ => Symbol::Append,
    };
    symbol.draw(size)
}

/// Whether a message is a response to an append that its leader had not committed before this frame.
pub(super) fn is_new_acknowledgement(context: &Context, message: &Message) -> bool {
    let world = context.frame.world;
    let is_news = |world: &RaftWorld| {
        world
            .cluster()
            .node(message.to)
            .is_none_or(|it| it.log().committed() < message.index)
    };
    let is_waiting = || world.in_flight().take(64).any(|(_, it)| it == message);
    message.kind == MessageKind::AppResp
        && (message.is_rejection
            || is_news(world)
            || !is_waiting() && context.frame.before().is_some_and(is_news))
}
