//! The captions of the panels that show a running cluster.

use lesson::Lang;
use timers::tasks::Event as Happening;
use timers_world::tasks::{Event, NodeState, significance};

use super::Frame;
use crate::labels::refused;
use crate::tasks::strings::short;

pub(super) fn caption(frame: &Frame) -> String {
    let (cluster, lang) = (frame.world.cluster(), frame.lang);
    if frame.refusal().is_some() {
        return refused(lang);
    }
    let happenings = frame.last.iter().rev().filter_map(|event| match event {
        Event::Cluster(happening) => Some(happening),
        _ => None,
    });
    let latest = happenings
        .take_while(|it| it.at() == cluster.now())
        .max_by_key(|it| significance(it).0);
    if let Some(happening) = latest {
        return of_happening(happening, lang);
    }
    match frame.last.first() {
        Some(Event::Scheduled { task, shard }) => {
            let (due, task) = (cluster.due(*task).unwrap_or_default(), short(*task));
            lang.say(
                format!("A client schedules task {task} in shard {shard}, due at tick {due}."),
                format!("客户端安排任务 {task}，属于分片 {shard}，在刻度 {due} 到期。"),
            )
        }
        Some(Event::Node { node, state }) => match state {
            NodeState::Dead => lang.say(
                format!("Node {node} crashes, and loses everything in memory."),
                format!("节点 {node} 宕机，内存里的数据全部丢失。"),
            ),
            NodeState::Cut => lang.say(
                format!(
                    "Node {node} is partitioned from the cluster, but can still reach the consumer."
                ),
                format!("节点 {node} 与集群隔开，但仍能访问消费者。"),
            ),
            NodeState::Back => lang.say(
                format!("Node {node} rejoins the cluster."),
                format!("节点 {node} 重新加入集群。"),
            ),
        },
        Some(Event::Many { .. } | Event::Shards(_)) => {
            let shards = cluster.settings().shards;
            lang.say(format!("A task's shard is its number mod {shards}, and the shard's primary will send it."), format!("任务编号 mod {shards} 就是它的分片，由该分片的主副本发送。"))
        }
        Some(Event::Slow(_) | Event::Lose(_)) => {
            let (ticks, acks) = (cluster.latency(), cluster.replies_to_lose());
            lang.say(format!("The consumer's processing time is {ticks}, and {acks} of its next acks will be lost."), format!("消费者的处理时间是 {ticks} 个刻度，接下来会丢失 {acks} 个确认。"))
        }
        _ if cluster.scheduled().next().is_none() => lang
            .say(
                "The cluster has no tasks yet. Add one with schedule.",
                "集群里还没有任务，请用 schedule 添加。",
            )
            .into(),
        _ if cluster.calls().len() == 1 && !cluster.calls()[0].reached => {
            let (task, node, now) = (
                short(cluster.calls()[0].task),
                cluster.calls()[0].node,
                cluster.now(),
            );
            lang.say(
                format!("At tick {now}, node {node}'s call for task {task} is still in flight."),
                format!("刻度 {now}，节点 {node} 对任务 {task} 的调用还在途中。"),
            )
        }
        _ => {
            let (now, score) = (cluster.now(), cluster.score());
            let (done, due, lost, doubled) = (score.done, score.due, score.lost, score.doubled);
            lang.say(
                format!(
                    "At tick {now}: {due} due, {done} done, {lost} lost, {doubled} duplicated."
                ),
                format!(
                    "刻度 {now}：到期 {due} 个，完成 {done} 个，丢失 {lost} 个，重复 {doubled} 次。"
                ),
            )
        }
    }
}

fn of_happening(happening: &Happening, lang: Lang) -> String {
    match *happening {
        Happening::Sent { at, task, node } => {
            let task = short(task);
            lang.say(format!("At tick {at}, node {node} sends task {task} to the consumer."), format!("刻度 {at}，节点 {node} 把任务 {task} 发给消费者。"))
        }
        Happening::Effect { at, task, node, times } => {
            let task = short(task);
            match times {
                1 => lang.say(format!("At tick {at}, the consumer executes task {task}."), format!("刻度 {at}，消费者执行任务 {task}。")),
                _ => lang.say(format!("Node {node} has sent task {task}, which has already run, and the consumer executes it again."), format!("节点 {node} 发来已经执行过的任务 {task}，消费者又执行了一次。")),
            }
        }
        Happening::Suppressed { task, .. } => {
            let task = short(task);
            lang.say(format!("The consumer has seen task {task}'s idempotency key, so it does not execute the repeat."), format!("消费者见过任务 {task} 的幂等键，不再执行这次重复。"))
        }
        Happening::Fenced { task, node, .. } => {
            let task = short(task);
            lang.say(format!("Node {node}'s epoch is stale, so the consumer rejects its call for task {task}."), format!("节点 {node} 的纪元已过时，消费者拒绝了它发来的任务 {task}。"))
        }
        Happening::TimedOut { task, node, .. } => {
            let task = short(task);
            lang.say(format!("Node {node} gets no ack for task {task} in time, so it retries."), format!("节点 {node} 没有及时收到任务 {task} 的确认，于是重试。"))
        }
        Happening::Promoted { at, shard, from, to, .. } => lang.say(format!("At tick {at}, node {to} takes over shard {shard} from node {from}, with the tasks it has as pending."), format!("刻度 {at}，节点 {to} 从节点 {from} 接管分片 {shard} 及其待办任务。")),
        Happening::Copied { shard, to, .. } => lang.say(format!("The coordinator puts a new replica of shard {shard} on node {to}."), format!("协调者在节点 {to} 上新建分片 {shard} 的从副本。")),
        Happening::Loaded { at, to, tasks, .. } => lang.say(format!("At tick {at}, node {to} prefetches the tasks of the new window, and finds {tasks}."), format!("刻度 {at}，节点 {to} 预取新窗口的任务，取到 {tasks} 个。")),
        Happening::Orphaned { at, shard } => lang.say(format!("At tick {at}, the coordinator finds no replica of shard {shard} to promote."), format!("刻度 {at}，分片 {shard} 没有可以提升的从副本。")),
    }
}
