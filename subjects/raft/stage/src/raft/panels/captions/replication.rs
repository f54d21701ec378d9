//! The sentences about logs, snapshots and clients.

use raft::{EventKind, MessageKind, Payload};
use raft_world::raft::{Event, Request};
use sim::SimEvent;

use super::News;
use crate::raft::panels::context::Context;
use crate::raft::panels::entries::{holders, value};

pub(super) fn conflict_news(event: &raft::Event) -> Option<News> {
    let id = event.node;
    Some(match event.kind {
        EventKind::FoundConflict {
            index,
            existing,
            conflicting,
        } => (
            "overwritten",
            format!(
                "n{id} replaces its entry {index} from term {existing} with the leader’s, from term {conflicting}."
            ),
            format!(
                "n{id} 用领导者任期 {conflicting} 的条目，覆盖自己任期 {existing} 的条目 {index}。"
            ),
        ),
        EventKind::SnapshotSent { to, .. } => (
            "backtracked",
            format!("n{id} no longer has the entries that n{to} needs, so it sends a snapshot."),
            format!("n{id} 已经没有 n{to} 需要的条目，于是发送快照。"),
        ),
        EventKind::AppendRejected { from, index, .. } => (
            "backtracked",
            format!("n{from} lacks n{id}’s entry {index}, so n{id} goes further back."),
            format!("n{from} 没有 n{id} 的条目 {index}，n{id} 向前回退。"),
        ),
        _ => return None,
    })
}

pub(super) fn log_news(context: &Context, happening: &SimEvent) -> Option<News> {
    Some(match happening {
        SimEvent::Installed(id, index) => (
            "installed",
            format!(
                "n{id} installs the leader’s snapshot, which replaces every entry up to {index}."
            ),
            format!("n{id} 安装领导者的快照，取代索引 {index} 及之前的所有条目。"),
        ),
        SimEvent::Applied(id, entry) if matches!(entry.payload, Payload::Change(_)) => (
            "applied",
            format!("n{id} applies the membership change, and uses the new configuration."),
            format!("n{id} 应用成员变更，开始使用新配置。"),
        ),
        SimEvent::Applied(id, raft::Entry { index, .. }) => (
            "applied",
            format!("n{id} knows that entry {index} is committed, and applies it."),
            format!("n{id} 得知条目 {index} 已提交，并应用它。"),
        ),
        SimEvent::Persisted(id, index) => {
            let entry = context
                .node(*id)?
                .seen
                .log
                .iter()
                .find(|it| it.index == *index)?;
            let (count, nodes) = (holders(context, entry).len(), context.view.nodes.len());
            (
                "appended",
                format!("n{id} persists entry {index}, which is now on {count} of {nodes} nodes."),
                format!("n{id} 持久化条目 {index}，{nodes} 个节点中已有 {count} 个持有它。"),
            )
        }
        SimEvent::Delivered(raft::Message {
            kind,
            from,
            to,
            index,
            is_rejection,
            ..
        }) => match kind {
            MessageKind::AppResp if !is_rejection => (
                "received",
                format!("n{to} learns that n{from} has its log up to entry {index}."),
                format!("n{to} 得知 n{from} 的日志已匹配到条目 {index}。"),
            ),
            MessageKind::App => (
                "received",
                format!("n{to} receives AppendEntries from n{from}."),
                format!("n{to} 收到 n{from} 的追加请求。"),
            ),
            MessageKind::Heartbeat => (
                "received",
                format!("n{to} receives a heartbeat from n{from}."),
                format!("n{to} 收到 n{from} 的心跳。"),
            ),
            _ => return None,
        },
        SimEvent::Lost(raft::Message { from, to, .. }) => (
            "fault",
            format!("A message from n{from} to n{to} is lost."),
            format!("n{from} 发给 n{to} 的消息丢失。"),
        ),
        _ => return None,
    })
}

pub(super) fn client_news(event: &Event) -> Option<News> {
    Some(match event {
        Event::Asked {
            client,
            node,
            asked: Request::Write(written),
            ..
        } => {
            let (client, written) = (value(client), value(written));
            (
                "asked",
                format!("Client {client} asks n{node} to write {written}."),
                format!("客户端 {client} 请求 n{node} 写入 {written}。"),
            )
        }
        Event::Asked { client, node, .. } => {
            let client = value(client);
            (
                "asked",
                format!("Client {client} sends n{node} a read."),
                format!("客户端 {client} 向 n{node} 发起读取。"),
            )
        }
        Event::Answered {
            client,
            node,
            value: None,
            ..
        } => {
            let client = value(client);
            (
                "answered",
                format!(
                    "n{node} applies the committed write, and acknowledges it to client {client}."
                ),
                format!("n{node} 应用已提交的写入，并向客户端 {client} 确认。"),
            )
        }
        Event::Answered {
            client,
            node,
            value: Some(read),
            ..
        } => {
            let (client, read) = (value(client), value(read));
            (
                "answered",
                format!("n{node} returns {read} to client {client}."),
                format!("n{node} 向客户端 {client} 返回 {read}。"),
            )
        }
        Event::NotLinearizable { client, .. } => {
            let client = value(client);
            (
                "violated",
                format!(
                    "Client {client} reads a value that a later write had replaced: not linearizable."
                ),
                format!("客户端 {client} 读到已被后续写入取代的值：违反线性一致性。"),
            )
        }
        Event::Deduplicated {
            client,
            operation,
            node,
        } => {
            let client = value(client);
            (
                "skipped",
                format!(
                    "n{node} has already applied {client}#{operation}, so it skips the duplicate."
                ),
                format!("n{node} 已经应用过 {client}#{operation}，于是跳过这个重复请求。"),
            )
        }
        Event::GaveUp { client, .. } => {
            let client = value(client);
            (
                "answered",
                format!("Client {client} stops waiting, without knowing the outcome."),
                format!("客户端 {client} 不再等待，它不知道结果。"),
            )
        }
        Event::Saved(id, index) => (
            "saved",
            format!("n{id} saves a snapshot, and discards its entries up to {index}."),
            format!("n{id} 保存快照，并丢弃索引 {index} 及之前的条目。"),
        ),
        _ => return None,
    })
}
