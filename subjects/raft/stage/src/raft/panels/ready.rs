//! The Ready loop: the library only fills a tray with work, and the application persists, sends and applies it.

use raft::{Entry, Index, Message, NodeId, Payload, Ready};
use raft_world::raft::{Command, RaftWorld};
use sim::SimEvent;
use stage_kit::shapes::{
    Keyed, Point, cross, disc, fitted, group, keyed, path, pill, text, through, tip,
};
use stage_kit::{Frame, Picture};
use yew::Html;

use super::captions::{self, Topic};
use super::context::{Context, Heading};
use super::entries::{content, value};
use super::messages;
use super::ring::role;
use crate::raft::view::NodeView;

/// The nodes that are opened up.
const ROWS: usize = 3;

/// The stations of a row, from left to right.
const LIBRARY: usize = 0;
const TRAY: usize = 1;
const DISK: usize = 2;
const NETWORK: usize = 3;
const MACHINE: usize = 4;

/// A row per node, a column per station.
struct Stations<'a> {
    context: &'a Context<'a>,
    /// The size of a station, and of an item in it.
    size: Point,
    item: Point,
}

pub(in crate::raft) fn draw(frame: &Frame<RaftWorld>) -> Picture {
    let context = &Context::of(frame);
    let (size, item) = frame.pick(
        ((122.0, 116.0), (104.0, 31.0)),
        ((71.0, 68.0), (65.0, 19.0)),
    );
    let stations = Stations {
        context,
        size,
        item,
    };
    let titles = context.say(
        ["Raft library", "Ready", "1 Persist", "2 Send", "3 Apply"],
        ["Raft 库", "Ready", "1 持久化", "2 发送", "3 应用"],
    );
    let title = |(at, words)| {
        text(
            if at == LIBRARY { "small" } else { "b" },
            (stations.at(1, at).0, frame.pick(62.0, 34.0)),
            words,
        )
    };
    let mut shapes = Vec::from_iter(titles.into_iter().enumerate().map(title));
    let nodes = &context.view.nodes[..context.view.nodes.len().min(ROWS)];
    let readies = Vec::from_iter(nodes.iter().map(|it| {
        it.node
            .filter(|it| it.has_ready())
            .map(|it| it.clone().ready())
    }));
    shapes.extend(nodes.iter().map(|it| stations.row(it)));
    shapes.extend(
        nodes
            .iter()
            .zip(&readies)
            .map(|(node, ready)| stations.items(node, ready.as_ref())),
    );
    shapes.push(stations.network());
    let pending = Vec::from_iter(
        nodes
            .iter()
            .zip(&readies)
            .filter(|it| it.1.is_some())
            .map(|it| it.0.seen.id),
    );
    let names = context.names(&pending);
    let mut heading = match pending[..] {
        [] => Heading(
            "ink",
            context
                .say("Every Ready has been handled", "所有 Ready 都已处理")
                .into(),
        ),
        _ => Heading(
            "waits",
            context.say(
                format!("A Ready waits at {names}"),
                format!("{names} 有 Ready 等待处理"),
            ),
        ),
    };
    if let Some(Command::Work(id)) = frame
        .command()
        .filter(|_| frame.refusal().is_none() && pending.is_empty())
    {
        heading = Heading(
            "ink",
            context.say(
                format!("n{id}’s application does all the I/O"),
                format!("所有 I/O 都由 n{id} 的应用程序完成"),
            ),
        );
    }
    shapes.push(context.heading(heading));
    Picture::new(captions::caption(context, Topic::Logs), shapes)
        .slow(matches!(frame.command(), Some(Command::Work(_))))
}

impl Stations<'_> {
    fn at(&self, id: NodeId, station: usize) -> Point {
        let (top, pitch) = self.context.pick((136.0, 160.0), (78.0, 95.0));
        let column = self.context.frame.size().0 / 5.0;
        (
            (station as f64 + 0.5) * column,
            top + (id.clamp(1, ROWS as NodeId) - 1) as f64 * pitch,
        )
    }

    /// One of a station's three shelves.
    fn shelf(&self, id: NodeId, station: usize, shelf: usize) -> Point {
        let (x, y) = self.at(id, station);
        (
            x,
            y + (shelf as f64 - 1.0) * (self.item.1 + self.context.pick(5.0, 2.0)),
        )
    }

    fn item(&self, object: Keyed, is_done: bool, words: &str) -> Html {
        let (shape, ink) = if is_done {
            ("solid", "on b small")
        } else {
            ("hollow dashed", "small")
        };
        object.draw(vec![
            pill(shape, (0.0, 0.0), self.item, 5.0),
            text(ink, (0.0, 0.0), fitted(words, 11.0, self.item.0)),
        ])
    }

    fn row(&self, node: &NodeView) -> Html {
        let (context, id) = (self.context, node.seen.id);
        let (library, machine) = (self.at(id, LIBRARY), self.at(id, MACHINE));
        let edge = library.1 + self.size.1 / 2.0;
        let below = edge + context.pick(18.0, 12.0);
        let back = [
            (machine.0, edge),
            (machine.0, below),
            (library.0, below),
            (library.0, edge + 1.0),
        ];
        let mut shapes = vec![
            path("plain line thin", through(&[library, machine])),
            group(
                "plain",
                vec![
                    path("line thin", through(&back)),
                    tip(back[2], back[3], 7.0),
                ],
            ),
            pill(
                if node.node.is_some() {
                    "ink hollow"
                } else {
                    "plain hollow dashed"
                },
                library,
                self.size,
                14.0,
            ),
            pill("waits hollow", self.at(id, TRAY), self.size, 6.0),
            text("head", self.shelf(id, LIBRARY, 0), format!("n{id}")),
            text(
                "small quiet",
                self.shelf(id, LIBRARY, 1),
                role(context, node),
            ),
        ];
        shapes.extend(
            [DISK, NETWORK, MACHINE].map(|it| pill("sunk", self.at(id, it), self.size, 6.0)),
        );
        if id == 1 {
            shapes.push(text("b halo", (self.at(id, DISK).0, below), "4 Advance"));
        }
        // Each name takes the shelf that its station leaves empty.
        let names = [
            (DISK, 2, "WAL"),
            (NETWORK, id as usize - 1, context.say("network", "网络")),
            (MACHINE, 0, context.say("register", "寄存器")),
        ];
        shapes.extend(names.map(|(station, shelf, name)| {
            text("small quiet", self.shelf(id, station, shelf), name)
        }));
        if context.frame.before().is_some()
            && context.frame.command() == Some(&Command::Work(id))
            && !context.frame.since().is_empty()
        {
            let advance = keyed(format!("advance-{id}"), back[3])
                .from(back[0])
                .via(&back[1..3])
                .span((0.72, 0.94));
            shapes.push(
                advance
                    .transient()
                    .draw(vec![disc("ink solid", (0.0, 0.0), 6.0)]),
            );
        }
        shapes.into_iter().collect()
    }

    /// The work in a node's tray, and the latest results of such work. An item keeps its key from one to the other.
    fn items(&self, node: &NodeView, ready: Option<&Ready>) -> Html {
        let (context, seen) = (self.context, &node.seen);
        let id = seen.id;
        let what = |entry: &Entry| match &entry.payload {
            Payload::Normal(bytes) => content(context, &String::from_utf8_lossy(bytes)),
            Payload::Change(_) => context.say("change", "变更").to_owned(),
        };
        let stored =
            |verb: &str, index: Index, at: Point| keyed(format!("{verb}-{id}-{index}"), at);
        let library = self.shelf(id, LIBRARY, 2);
        let mut shapes = Vec::new();
        let entry = ready.and_then(|it| it.entries.last());
        let committed = ready.and_then(|it| it.committed.last());
        if let Some(entry) = entry {
            let object = stored("persist", entry.index, self.shelf(id, TRAY, 0))
                .class("c1")
                .from(library)
                .span((0.5, 1.0));
            shapes.push(self.item(
                object,
                false,
                &context.say(
                    format!("save {}", what(entry)),
                    format!("保存 {}", what(entry)),
                ),
            ));
        }
        if let Some(count) = ready.map(|it| it.messages.len()).filter(|it| *it > 0) {
            let object = keyed(format!("outbox-{id}"), self.shelf(id, TRAY, 1))
                .class("c2")
                .from(library)
                .span((0.5, 1.0));
            shapes.push(self.item(
                object,
                false,
                &context.say(format!("send ×{count}"), format!("发送 ×{count}")),
            ));
        }
        if let Some(entry) = committed {
            let object = stored("apply", entry.index, self.shelf(id, TRAY, 2))
                .class("c3")
                .from(library)
                .span((0.5, 1.0));
            shapes.push(self.item(
                object,
                false,
                &context.say(
                    format!("apply {}", what(entry)),
                    format!("应用 {}", what(entry)),
                ),
            ));
        }
        let durable = seen
            .log
            .iter()
            .rfind(|it| it.index <= seen.durable && !it.text.is_empty());
        if let Some(durable) =
            durable.filter(|it| entry.is_none_or(|entry| entry.index != it.index))
        {
            let object = stored("persist", durable.index, self.shelf(id, DISK, 0))
                .class("c1")
                .from(self.shelf(id, TRAY, 0));
            shapes.push(self.item(
                object.span((0.0, 0.3)),
                true,
                &content(context, &durable.text),
            ));
        }
        if !seen.register.is_empty() && committed.is_none_or(|it| it.index != seen.applied) {
            let object = stored("apply", seen.applied, self.shelf(id, MACHINE, 2))
                .class("c3")
                .from(self.shelf(id, TRAY, 2));
            shapes.push(self.item(object.span((0.5, 0.75)), true, &value(&seen.register)));
        }
        shapes.into_iter().collect()
    }

    /// The first message of each link waits at its sender, and travels on to its receiver's library.
    fn network(&self) -> Html {
        let context = self.context;
        let is_shown = |it: &Message| {
            it.from.max(it.to) <= ROWS as NodeId
                && it.from != it.to
                && !matches!(
                    it.kind,
                    raft::MessageKind::Heartbeat | raft::MessageKind::HeartbeatResp
                )
        };
        let key = |it: &Message| format!("{}-{}-{}-{}", it.kind, it.from, it.to, it.index);
        let shelf = |it: &Message| {
            self.shelf(
                it.from,
                NETWORK,
                it.to.clamp(1, ROWS as NodeId) as usize - 1,
            )
        };
        let words = |it: &Message| {
            format!(
                "{}→ n{}",
                if it.kind.is_response() && !it.is_rejection {
                    "OK "
                } else {
                    ""
                },
                it.to
            )
        };
        let (mut shapes, mut keys) = (Vec::new(), Vec::new());
        for (_, message) in messages::first_of_links(context, &is_shown) {
            keys.push(key(message));
            let object = keyed(key(message), shelf(message))
                .class("c2")
                .from(self.shelf(message.from, TRAY, 1));
            shapes.push(self.item(object.span((0.28, 0.55)), true, &words(message)));
        }
        for happening in context
            .frame
            .since()
            .iter()
            .rev()
            .take(64)
            .filter_map(|it| it.happening())
        {
            let SimEvent::Delivered(message) = happening else {
                continue;
            };
            if !is_shown(message) || keys.contains(&key(message)) {
                continue;
            }
            keys.push(key(message));
            let object = keyed(key(message), self.shelf(message.to, LIBRARY, 2))
                .class("c2")
                .from(shelf(message));
            shapes.push(self.item(object.span((0.0, 0.5)).transient(), true, &words(message)));
        }
        // A dropped message leaves a cross, until its link carries another.
        let mut links = Vec::new();
        for happening in context.happenings().rev().take(64) {
            let (SimEvent::Sent(message) | SimEvent::Lost(message)) = happening else {
                continue;
            };
            if is_shown(message) && !links.contains(&(message.from, message.to)) {
                links.push((message.from, message.to));
                let is_empty = !context
                    .frame
                    .world
                    .in_flight()
                    .any(|(_, it)| (it.from, it.to) == (message.from, message.to));
                if is_empty && matches!(happening, SimEvent::Lost(_)) {
                    let mark = keyed(
                        format!("lost-{}-{}", message.from, message.to),
                        shelf(message),
                    );
                    shapes.push(mark.draw(vec![
                        cross((-self.item.0 * 0.3, 0.0), 5.0),
                        text("bad coloured b", (8.0, 0.0), format!("n{}", message.to)),
                    ]));
                }
            }
        }
        shapes.into_iter().collect()
    }
}
