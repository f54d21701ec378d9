//! A panel's caption: the most important thing that the latest command did.

use raft::{Ballot, EventKind, MessageKind, NodeId};
use raft_world::raft::{Command, Event};
use sim::SimEvent;

use self::replication::{client_news, conflict_news, log_news};
use super::context::{Context, EVENTS_MAX};

mod replication;

/// What a panel is about.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Topic {
    Elections,
    Logs,
    /// Elections, and what clients are told.
    Reads,
}

/// The kinds of news, most important first. Those that the world offers a frame for have the name of that frame.
const KINDS: [&str; 25] = [
    "violated",
    "skipped",
    "overwritten",
    "installed",
    "crashed",
    "answered",
    "stepped-down",
    "elected",
    "unseated",
    "followed",
    "asked",
    "heartbeat",
    "refused",
    "voted",
    "campaigned",
    "pre-voted",
    "pre-campaigned",
    "counted",
    "applied",
    "appended",
    "backtracked",
    "saved",
    "received",
    "fault",
    "began",
];

/// A command that only prints has no news, so the search goes back this many commands.
const COMMANDS_MAX: usize = 8;

/// A kind, and its sentence in English and Chinese.
type News = (&'static str, String, String);

pub(super) fn caption(context: &Context, topic: Topic) -> String {
    let frame = context.frame;
    if frame.refusal().is_some() {
        let is_write = matches!(frame.command(), Some(Command::Write { .. }));
        return match is_write && context.view.leaders().is_empty() {
            true => context.say(
                "The write fails, and the cluster has no leader.",
                "写入失败，集群没有领导者。",
            ),
            false => context.say(
                "The command is refused, and nothing changes.",
                "命令被拒绝，状态没有变化。",
            ),
        }
        .to_owned();
    }
    let beat = frame.beat().map(|it| it.kind);
    let rank = |news: &News| {
        (
            Some(news.0) != beat,
            KINDS.iter().position(|it| *it == news.0),
        )
    };
    let best = |events: &[Event]| {
        let events = events.iter().rev().take(EVENTS_MAX);
        let mut has_heartbeat = false;
        // One heartbeat says as much as hundreds.
        let events = events
            .filter(|event| !is_heartbeat(event) || !std::mem::replace(&mut has_heartbeat, true));
        events
            .filter_map(|event| news(context, topic, event))
            .min_by_key(rank)
    };
    let earlier = frame
        .earlier()
        .iter()
        .rev()
        .take(COMMANDS_MAX)
        .map(|it| it.events());
    let wait = context.is_wait().then(|| wait(context)).flatten();
    let (_, en, zh) = wait
        .or_else(|| [frame.last].into_iter().chain(earlier).find_map(best))
        .unwrap_or_else(|| began(context));
    context.say(en, zh)
}

fn is_heartbeat(event: &Event) -> bool {
    matches!(event.happening(), Some(SimEvent::Delivered(it)) if it.kind == MessageKind::Heartbeat)
}

fn wait(context: &Context) -> Option<News> {
    let due = context
        .view
        .nodes
        .iter()
        .filter(|it| it.ticks_left() == Some(1));
    let due = Vec::from_iter(due.map(|it| it.seen.id));
    let names = context.names(&due);
    let zh = format!("没有领导者重置 {names} 的选举定时器，只剩 1 个刻度。");
    (!due.is_empty()).then(|| {
        (
            "waited",
            format!("No leader resets the election timer of {names}, and only 1 tick is left."),
            zh,
        )
    })
}

fn began(context: &Context) -> News {
    let count = context.view.nodes.len();
    match context.view.leaders().first().map(|it| it.seen.id) {
        Some(id) => (
            "began",
            format!("n{id} leads a cluster of {count}."),
            format!("n{id} 领导着 {count} 个节点的集群。"),
        ),
        None => (
            "began",
            format!("A cluster of {count} has no leader, and waits for an election timeout."),
            format!("{count} 个节点的集群还没有领导者，等待选举超时。"),
        ),
    }
}

fn news(context: &Context, topic: Topic, event: &Event) -> Option<News> {
    let of_clients = || client_news(event).filter(|_| topic != Topic::Elections);
    match event.happening() {
        Some(SimEvent::Node(event)) => election_news(context, event)
            .or_else(|| conflict_news(event).filter(|_| topic == Topic::Logs)),
        Some(SimEvent::Crashed(id)) => Some((
            "crashed",
            format!("n{id} crashes."),
            format!("n{id} 宕机。"),
        )),
        Some(SimEvent::Started(id)) => Some((
            "crashed",
            format!("n{id} restarts from its disk, as a follower."),
            format!("n{id} 从磁盘恢复，以跟随者身份启动。"),
        )),
        Some(SimEvent::Delivered(message)) if is_heartbeat(event) => {
            let id = message.from;
            let is_calm = context.view.nodes.iter().all(|it| {
                it.node.is_none() || it.seen.leader == id && !context.is_cut(id, it.seen.id)
            });
            (topic == Topic::Elections && is_calm && context.is_up(id)).then(|| {
                (
                    "heartbeat",
                    format!("n{id}’s heartbeats keep resetting its followers’ election timers."),
                    format!("n{id} 的心跳不断重置跟随者的选举定时器。"),
                )
            })
        }
        Some(happening) => log_news(context, happening).filter(|_| topic == Topic::Logs),
        None => network_news(context, event).or_else(of_clients),
    }
}

fn network_news(context: &Context, event: &Event) -> Option<News> {
    Some(match event {
        Event::Began(_) => began(context),
        Event::Cut(link) => match context
            .islands()
            .iter()
            .find(|it| it.contains(&link.from) != it.contains(&link.to))
        {
            Some(island) => {
                let names = context.names(island);
                (
                    "fault",
                    format!("A partition separates {names} from the others."),
                    format!("网络分区把 {names} 与其他节点隔开。"),
                )
            }
            None => {
                let (from, to) = (link.from, link.to);
                (
                    "fault",
                    format!("Messages from n{from} no longer reach n{to}."),
                    format!("n{from} 的消息再也到不了 n{to}。"),
                )
            }
        },
        Event::Healed(_) if context.cuts.is_empty() => (
            "fault",
            "All links work again.".into(),
            "所有链路都已恢复。".into(),
        ),
        Event::Healed(link) => {
            let (from, to) = (link.from, link.to);
            (
                "fault",
                format!("Messages from n{from} reach n{to} again."),
                format!("n{from} 的消息又能到达 n{to} 了。"),
            )
        }
        Event::Rule(name, true) => (
            "fault",
            format!("The rule {name} is on."),
            format!("规则 {name} 已开启。"),
        ),
        Event::Rule(name, false) => (
            "fault",
            format!("The rule {name} is off."),
            format!("规则 {name} 已关闭。"),
        ),
        _ => return None,
    })
}

fn election_news(context: &Context, event: &raft::Event) -> Option<News> {
    let (id, term) = (event.node, event.term);
    Some(match &event.kind {
        EventKind::BecameLeader => (
            "elected",
            format!("n{id} has votes from a majority, and becomes the leader of term {term}."),
            format!("n{id} 得到多数派的选票，成为任期 {term} 的领导者。"),
        ),
        EventKind::QuorumInactive => (
            "stepped-down",
            format!("No majority has responded to n{id} since its last check, so it steps down."),
            format!("上次检查以来没有多数派响应 n{id}，它主动退位。"),
        ),
        EventKind::BecameCandidate => campaign(context, event),
        EventKind::BecamePreCandidate => (
            "pre-campaigned",
            format!("n{id} asks for pre-votes, without leaving term {term}."),
            format!("n{id} 请求预投票，任期仍是 {term}。"),
        ),
        EventKind::CastVote(ballot) => vote(context, event, ballot),
        EventKind::RejectedVote(ballot) => rejection(id, ballot),
        EventKind::IgnoredVote {
            ballot: Ballot { candidate, .. },
            ..
        } => (
            "refused",
            format!(
                "n{id} ignores n{candidate}’s request, because its leader was recently active."
            ),
            format!("n{id} 的领导者不久前还在工作，所以它忽略 n{candidate} 的请求。"),
        ),
        EventKind::ReceivedVote {
            from,
            granted: true,
            ..
        } if *from != id => (
            "counted",
            format!("n{id} counts a yes from n{from}."),
            format!("n{id} 收到 n{from} 的同意。"),
        ),
        EventKind::ReceivedVote {
            from,
            granted: false,
            ..
        } => (
            "counted",
            format!("n{id} counts a rejection from n{from}."),
            format!("n{id} 收到 n{from} 的拒绝。"),
        ),
        EventKind::SawHigherTerm { from, higher, kind } if kind.is_from_leader() => (
            "followed",
            format!("n{id} hears from the leader n{from}, and adopts its term {higher}."),
            format!("n{id} 收到领导者 n{from} 的消息，改用任期 {higher}。"),
        ),
        EventKind::SawHigherTerm { from, higher, .. } if context.frame.world.has_led(id, term) => (
            "unseated",
            format!("n{id} sees term {higher} in n{from}’s message, and stops acting as leader."),
            format!("n{id} 在 n{from} 的消息里看到任期 {higher}，不再担任领导者。"),
        ),
        _ => return None,
    })
}

fn campaign(context: &Context, event: &raft::Event) -> News {
    let (id, term) = (event.node, event.term);
    let is_tied = |id: &NodeId| {
        let mut periods = context.frame.world.periods().iter();
        periods.any(|it| {
            !it.is_leadership
                && (it.node, it.term, it.end) == (*id, term, Some(context.frame.world.clock()))
        })
    };
    let tied = Vec::from_iter(context.ids().filter(is_tied));
    if tied.len() > 1 {
        let names = context.names(&tied);
        return (
            "campaigned",
            format!("{names} time out together, and each votes for itself in term {term}."),
            format!("{names} 同时超时，在任期 {term} 各自投给自己。"),
        );
    }
    (
        "campaigned",
        format!(
            "n{id} starts an election for term {term}: it votes for itself and asks the others."
        ),
        format!("n{id} 发起任期 {term} 的选举：投自己一票，并向其他节点请求投票。"),
    )
}

fn vote(
    context: &Context,
    event: &raft::Event,
    &Ballot {
        kind, candidate, ..
    }: &Ballot,
) -> News {
    let (id, term) = (event.node, event.term);
    if kind == MessageKind::PreVote {
        return (
            "pre-voted",
            format!("n{id} grants n{candidate} a pre-vote, and changes nothing."),
            format!("n{id} 同意 n{candidate} 的预投票，自身状态不变。"),
        );
    }
    let is_alike = |it: &&raft::Event| {
        it.term == term
            && matches!(&it.kind, EventKind::CastVote(it) if (it.kind, it.candidate) == (kind, candidate))
    };
    let voters = Vec::from_iter(
        context
            .node_events()
            .rev()
            .take(64)
            .filter(is_alike)
            .map(|it| it.node),
    );
    let voters = Vec::from_iter(context.ids().filter(|it| voters.contains(it)));
    if voters.len() > 1 {
        let names = context.names(&voters);
        return (
            "voted",
            format!("{names} each give n{candidate} their one vote of term {term}."),
            format!("{names} 都把任期 {term} 唯一的一票投给 n{candidate}。"),
        );
    }
    (
        "voted",
        format!("n{id} gives n{candidate} its one vote of this term."),
        format!("n{id} 把本任期唯一的一票投给 n{candidate}。"),
    )
}

fn rejection(id: NodeId, ballot: &Ballot) -> News {
    let Ballot {
        candidate,
        vote,
        candidate_last: theirs,
        own_last: own,
        ..
    } = *ballot;
    let (en, zh) = if (theirs.term, theirs.index) < (own.term, own.index) {
        (
            format!("n{id} rejects n{candidate}, whose log is behind its own."),
            format!("n{id} 拒绝 n{candidate}：对方的日志比自己的旧。"),
        )
    } else if vote == id {
        (
            format!("n{id} rejects n{candidate}: it has already voted for itself."),
            format!("n{id} 拒绝 n{candidate}：它已经投票给自己。"),
        )
    } else if vote != raft::NOBODY {
        (
            format!("n{id} rejects n{candidate}: it has already voted for n{vote}."),
            format!("n{id} 拒绝 n{candidate}：它已经投票给 n{vote}。"),
        )
    } else {
        (
            format!("n{id} rejects n{candidate}."),
            format!("n{id} 拒绝 n{candidate}。"),
        )
    };
    ("refused", en, zh)
}
