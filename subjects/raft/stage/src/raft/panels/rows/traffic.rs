//! The messages beside the logs, each on a bracket from its sender's row to its receiver's.

use raft::{Context as ReadContext, Message, MessageKind};
use stage_kit::selectable_over;
use stage_kit::shapes::{group, path, pill, through, tip};
use yew::Html;

use super::Rows;
use crate::raft::label;
use crate::raft::panels::context::colour_of;
use crate::raft::panels::messages::{self, Route};
use crate::raft::view::WAITING_MAX;

impl Rows<'_> {
    /// A request waits in its receiver's row, and a response in its sender's.
    fn route(&self, message: &Message) -> Route {
        let (from, to, edge) = (
            self.y(message.from),
            self.y(message.to),
            self.node_edges().0,
        );
        let is_response = message.kind.is_response();
        let x = if is_response {
            self.context.pick(62.0, 47.0)
        } else {
            self.context.pick(24.0, 16.0)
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
