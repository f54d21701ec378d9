//! The messages beside the logs, each on a bracket from its sender's row to its receiver's.

use raft::{Context as ReadContext, Message, MessageKind, NodeId};
use stage_kit::selectable_over;
use stage_kit::shapes::{arrow, disc, group, keyed, path, pill, text, through, tick, tip};
use yew::Html;

use super::{ORIGIN, Rows};
use crate::raft::label;
use crate::raft::panels::context::colour_of;
use crate::raft::panels::messages::{self, Route};
use crate::raft::view::WAITING_MAX;

impl Rows<'_> {
    /// A request waits in its receiver's row, and a response in its sender's.
    fn route(&self, message: &Message) -> Route {
        self.bracket(message.from, message.to, message.kind.is_response())
    }

    fn bracket(&self, from: NodeId, to: NodeId, is_response: bool) -> Route {
        let (from, to, edge) = (self.y(from), self.y(to), self.node_edges().0);
        let x = if is_response {
            self.context.pick(66.0, 47.0)
        } else {
            self.context.pick(33.0, 16.0)
        };
        let shift = self.cell.1 * if is_response { 0.2 } else { -0.2 };
        let (from, to) = (from + shift, to + shift);
        Route {
            start: (edge, from),
            rest: (x, if is_response { from } else { to }),
            end: (edge, to),
            lost: (x, to + (from - to).signum() * self.pitch.1 * 0.6),
            corners: Some([(x, from), (x, to)]),
        }
    }

    /// The trace of the acknowledgements that have reached a leader.
    pub(in crate::raft::panels) fn acks(&self, leader: NodeId, followers: &[NodeId]) -> Html {
        let context = self.context;
        let Some(&nearest) = followers.iter().min_by_key(|it| it.abs_diff(leader)) else {
            return Html::default();
        };
        let trace = |&id: &NodeId| {
            let way = self.bracket(id, leader, true);
            let [first, second] = way.corners.unwrap_or([way.rest; 2]);
            let points = [way.start, first, second, way.end];
            arrow(
                format!("ack-{id}-{leader}"),
                "good thick",
                &points,
                (0.0, 0.55),
            )
        };
        let side = if nearest > leader { 0.5 } else { -0.5 };
        let at = (
            self.bracket(nearest, leader, true).rest.0,
            self.y(leader) + side * self.pitch.1,
        );
        let size = context.pick(13.0, 9.0);
        let mut shapes = vec![disc("hollow", ORIGIN, size), tick(ORIGIN, size * 0.48)];
        if self.pitch.1 - self.cell.1 >= context.pick(48.0, 28.0) {
            let words = context.say("ack received", "已收到确认");
            shapes.push(text("start b coloured halo", (size + 5.0, 0.0), words));
        }
        let mark = keyed(format!("acked-{leader}"), at)
            .class("good")
            .span((0.55, 0.8));
        followers
            .iter()
            .map(trace)
            .chain([mark.draw(shapes)])
            .collect()
    }

    pub(super) fn messages(&self) -> Html {
        let context = self.context;
        let is_end = context.frame.beat().is_none();
        let matters = |it: &Message| match it.kind {
            MessageKind::Heartbeat | MessageKind::HeartbeatResp => {
                !matches!(it.context, ReadContext::None)
            }
            MessageKind::App => !it.entries.is_empty(),
            MessageKind::AppResp => messages::is_new_acknowledgement(context, it),
            _ => true,
        };
        let waits = |it: &Message| {
            context.is_up(it.to) && (matters(it) || is_end && it.kind == MessageKind::App)
        };
        let mut waiting: Vec<&Message> = Vec::new();
        let (mut shapes, mut areas) = (Vec::new(), Vec::new());
        for (behind, message) in messages::first_of_links(context, &waits) {
            let way = self.route(message);
            if waiting.iter().any(|it| self.route(it).rest == way.rest) {
                continue;
            }
            waiting.push(message);
            let [first, second] = way.corners.unwrap_or([way.rest; 2]);
            shapes.push(group(
                "plain",
                vec![
                    path("line thin", through(&[way.start, first, second, way.end])),
                    tip(second, way.end, 6.0),
                ],
            ));
            if behind < WAITING_MAX && self.pitch.1 >= 32.0 {
                let id = label::message_id(message.from, message.to, behind);
                let area = pill("hit-area", way.rest, (30.0, 30.0), 6.0);
                areas.push(selectable_over(
                    context.frame,
                    id,
                    label::message(message, context.lang),
                    area,
                    Html::default(),
                ));
            }
        }
        let travels = |it: &Message| context.is_up(it.to) && matters(it);
        shapes.push(messages::draw(
            context,
            &waiting,
            &travels,
            &|it| self.route(it),
            &|it| colour_of(it.term),
        ));
        shapes.into_iter().chain(areas).collect()
    }
}
