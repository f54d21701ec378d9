//! The running services: their queues, and below them the distribution of all latencies so far.

use lesson::say;
use load_world::load::Policy;
use load_world::load::internal::{Change, Op};
use stage_kit::Picture;
use stage_kit::internal::refusal_caption;
use stage_kit::shapes::*;
use yew::Html;

use super::parts::{self, Columns};
use super::{Frame, queues};
use crate::load::SIDES;

/// The upper ends of the bars in milliseconds, after which one more takes the rest.
const ENDS: [u64; 8] = [10, 20, 50, 100, 200, 500, 1_000, 2_000];
/// A queue of this length is a backlog.
const BACKLOG: usize = 12;

pub(super) fn draw(frame: &Frame) -> Picture {
    let mut shapes = queues::services(frame, frame.pick(350.0, 196.0));
    shapes.extend([0, 1].map(|side| distribution(frame, Columns::half(frame, side))));
    Picture::new(caption(frame), vec![group("steady", shapes)])
}

/// The number of requests in each bar.
fn counts(frame: &Frame, side: usize) -> Vec<u64> {
    let ends = ENDS.into_iter().chain([u64::from(u32::MAX)]);
    let within = Vec::from_iter(
        [0].into_iter()
            .chain(ends.map(|ms| frame.world.within(side, ms))),
    );
    within.windows(2).map(|pair| pair[1] - pair[0]).collect()
}

/// Both sides have one scale, which doubles when a bar reaches the top.
fn distribution(frame: &Frame, columns: Columns) -> Html {
    let both = [0, 1].map(|side| counts(frame, side));
    let scale = both
        .iter()
        .flatten()
        .max()
        .map_or(1, |most| most.next_power_of_two())
        .max(32) as f64;
    let (floor, height) = frame.pick((476.0, 76.0), (268.0, 42.0));
    let pitch = columns.width / (ENDS.len() + 1) as f64;
    let mut shapes = vec![path(
        "rule",
        through(&[(columns.left, floor), (columns.left + columns.width, floor)]),
    )];
    for (at, count) in both[columns.side].iter().enumerate() {
        let tall = (height * *count as f64 / scale).max(f64::from(*count > 0));
        let class = if at >= 6 { "bad solid" } else { "plain solid" };
        let corner = (columns.left + at as f64 * pitch + 1.0, floor - tall);
        shapes.push(bar(
            columns.key("latencies", at),
            class,
            corner,
            (pitch - 2.0, tall),
        ));
    }
    for (at, label) in [(1.0, "10 ms"), (4.0, "100 ms"), (7.0, "1 s")] {
        shapes.push(text(
            "small quiet",
            (columns.left + at * pitch, floor + 10.0),
            label,
        ));
    }
    group("", shapes)
}

fn caption(frame: &Frame) -> String {
    let (world, lang) = (frame.world, frame.lang);
    if frame.refusal().is_some() {
        return refusal_caption(lang).to_owned();
    }
    let queues = [0, 1].map(|side| world.queues(side));
    let longest = (0..world.servers())
        .flat_map(|server| [0, 1].map(|side| (queues[side][server], side, server)));
    let (length, side, server) = longest.max().unwrap_or_default();
    let (name, number, speed) = (SIDES[side], server + 1, world.speed_percent(server));
    let commands = frame
        .earlier()
        .iter()
        .map(|entry| &entry.command)
        .chain(frame.command());
    let latest = commands
        .rev()
        .map(Op::from)
        .find(|op| !matches!(op, Op::Run(_)));
    let down = (0..world.servers()).find(|server| world.speed_percent(*server) == 0);
    let slow = (0..world.servers()).find(|server| world.speed_percent(*server) < 100);
    let capacity: u64 = (world.speeds().iter().enumerate())
        .map(|(server, size)| size * world.speed_percent(server))
        .sum();
    let is_saturated = world.percent() * world.speeds().iter().sum::<u64>() >= capacity;
    let paused = (0..world.servers())
        .find(|server| world.is_stopped(*server) && world.speed_percent(*server) > 0);
    // Only a balancer that ignores the queues goes on sending a slow server its even share.
    let speeds = world.speeds();
    let is_overloaded = matches!(world.ways()[side], Policy::Any | Policy::Turns)
        && world.percent() * speeds.iter().sum::<u64>()
            >= speed * speeds[server] * speeds.len() as u64;
    match (down, slow) {
        _ if capacity == 0 => say!(
            lang,
            "Every server is down, so every request fails. Restore one.",
            "所有服务器都已宕机，请求全部失败。请恢复一台。"
        ),
        _ if is_saturated => say!(
            lang,
            "Requests arrive as fast as all servers can work, or faster. No algorithm helps: lower the load.",
            "请求到达的速度已达到或超过总容量，换算法也没用：请降低负载。"
        ),
        _ if length >= BACKLOG
            && (1..100).contains(&speed)
            && is_overloaded
            && matches!(latest, Some(Op::Change(Change::Speed(..)))) =>
        {
            say!(
                lang,
                "Slow server {number} is overloaded at {name}, with {length} requests. Restore it, or change {name}’s algorithm.",
                "{name} 的慢服务器 {number} 过载，积压 {length} 个请求。恢复它，或更换 {name} 的算法。"
            )
        }
        _ if length >= BACKLOG => say!(
            lang,
            "Server {number} has a backlog of {length} requests at {name}.",
            "{name} 的服务器 {number} 积压了 {length} 个请求。"
        ),
        _ if let Some(server) = paused => {
            let number = server + 1;
            say!(
                lang,
                "Server {number} is paused, so the requests that reach it wait.",
                "服务器 {number} 正在停顿，发给它的请求只能等待。"
            )
        }
        (Some(server), _) => {
            let number = server + 1;
            say!(
                lang,
                "Server {number} refuses connections. Without health checks, the balancers do not eject it.",
                "服务器 {number} 拒绝连接。没有健康检查，负载均衡器不会摘除它。"
            )
        }
        (None, Some(server)) => {
            let (number, speed) = (server + 1, world.speed_percent(server));
            say!(
                lang,
                "Server {number} runs at {speed}% of its speed. Watch its queue at A and at B.",
                "服务器 {number} 以 {speed}% 的速度运行。注意它在 A、B 两边的队列。"
            )
        }
        (None, None) if world.now_ms() == 0 => parts::latencies(frame),
        (None, None) => say!(
            lang,
            "The queues rise and fall, and the bars below count requests by latency. Click a server.",
            "队列时长时短，下方的柱子按延迟统计请求数。点击一台服务器试试。"
        ),
    }
}
