//! The refusals of the world: in the cluster's words, with why, and with what would work.

use lesson::{Refusal, Sentence};
use raft::NodeId;
use sim::{Happening, Link, Refused};

use super::Raft;
use super::clients::Asked;
use super::command::Command;
use super::setup::{Setup, Storage};
use super::way::Way;

/// The cluster's refusal as the world's.
pub(super) fn refused(command: &Command, world: &Raft, refused: Refused) -> Refusal {
    // What the library says when it drops a proposal, and what its disk says, is in its own words.
    let message = refused.to_string();
    match refused {
        Refused::NoNode(id) => no_node(id, &world.setup),
        Refused::Down(id) => Refusal::new(Sentence::new(message, format!("n{id} 已宕机")))
            .why([
                "it crashed, and only its disk is left",
                "它崩溃了，只剩磁盘",
            ])
            .fix(format!("restart {id}\n{command}")),
        Refused::Up(id) => Refusal::new(Sentence::new(message, format!("n{id} 正在运行")))
            .why(["it has not crashed", "它没有崩溃"]),
        Refused::NothingInFlight(link) => {
            let zh = format!("{link} 上没有这样的在途消息，或者链路已切断");
            let refusal = Refusal::new(Sentence::new(message, zh));
            if world.cluster.network().is_cut(link) {
                return refusal
                    .why([
                        "the link is cut: what is in flight stays there until it heals",
                        "链路已切断：在途的消息留在原处，直到链路恢复",
                    ])
                    .fix(format!("heal {link}\n{command}"));
            }
            refusal.why(nothing_over(link))
        }
        Refused::Idle(id) => Refusal::new(Sentence::new(message, format!("n{id} 没有要做的工作")))
            .why(idle(world.setup.storage)),
        Refused::Dropped(happenings) => Refusal {
            fix: at_leader(command, world),
            ..Refusal::new(message).why(said(&happenings))
        },
        Refused::Storage(_) => Refusal::new(message).why([
            "a snapshot is of what was applied since the last one",
            "快照保存的是上次快照以来应用的内容",
        ]),
    }
}

fn nothing_over(link: Link) -> Sentence {
    Sentence::new(
        format!("nothing is in flight over {link}"),
        format!("{link} 上没有在途消息"),
    )
}

fn idle(storage: Storage) -> [&'static str; 2] {
    match storage {
        Storage::Instant => [
            "with storage=instant every node does its work at once",
            "storage=instant 时，每个节点立即完成自己的工作",
        ],
        Storage::Ready => ["its Ready is empty", "它的 Ready 是空的"],
        Storage::Threads => [
            "a Ready passes to the threads at once; this one has nothing queued",
            "Ready 会立即交给线程；这个线程没有排队的工作",
        ],
    }
}

/// The node's log message when it dropped a proposal: its own log.
fn said(happenings: &[Happening]) -> Sentence {
    let lines: Vec<String> = happenings.iter().map(Happening::to_string).collect();
    if lines.is_empty() {
        return Sentence::from([
            "it is a candidate and knows of no leader, or it leads and has been removed",
            "它是候选人，不知道领导者是谁；或者它是领导者，却已被移除",
        ]);
    }
    lines.join("; ").into()
}

/// The same request to the leader, if there is one and another was asked.
fn at_leader(command: &Command, world: &Raft) -> Option<String> {
    let leader = world.cluster.leader()?;
    let command = match command.clone() {
        Command::Propose(id, text) if id != leader => Command::Propose(leader, text),
        Command::Write {
            client,
            node,
            value,
        } if node != leader => Command::Write {
            client,
            node: leader,
            value,
        },
        Command::Retry { client, node } if node != leader => Command::Retry {
            client,
            node: leader,
        },
        Command::Read {
            client,
            node,
            how,
            named,
        } if node != leader => Command::Read {
            client,
            node: leader,
            how,
            named,
        },
        _ => return None,
    };
    Some(command.to_string())
}

pub(super) fn no_node(id: NodeId, setup: &Setup) -> Refusal {
    let nodes = setup.nodes;
    Refusal::new(Sentence::new(
        format!("there is no node {id}"),
        format!("没有节点 n{id}"),
    ))
    .why(Sentence::new(
        format!("the cluster has the nodes 1 to {nodes}"),
        format!("这个集群的节点是 n1 到 n{nodes}"),
    ))
}

pub(super) fn no_leader() -> Refusal {
    Refusal::new(["there is no leader", "没有领导者"]).why([
        "no node that is up leads; name a node by at=, or let one be elected",
        "运行中的节点都不是领导者；用 at= 指定一个节点，或者先选出领导者",
    ])
}

pub(super) fn nothing_arrives(in_flight: usize, cut: usize) -> Refusal {
    Refusal::new(["no message can be taken", "没有可以取的消息"]).why(match in_flight {
        0 => Sentence::from([
            "nothing is in flight; clocks, clients and elections make messages",
            "没有在途消息；时钟、客户端和选举才会产生消息",
        ]),
        _ => Sentence::new(
            format!("{in_flight} are in flight, to nodes that are down or over links that are cut ({cut})"),
            format!("在途的 {in_flight} 条，都发往宕机的节点，或者走的是已切断的链路（{cut} 条链路）"),
        ),
    })
}

pub(super) fn no_message(command: &Command, link: Link, count: usize) -> Refusal {
    Refusal::new(Sentence::new(
        format!("no such message is in flight: {command}"),
        format!("没有这样的在途消息：`{command}`"),
    ))
    .why(match count {
        0 => nothing_over(link),
        _ => Sentence::new(
            format!(
                "{count} are in flight over {link}, so at most {} stand before one",
                count - 1
            ),
            format!(
                "{link} 上有 {count} 条在途，所以一条消息前面最多还有 {} 条",
                count - 1
            ),
        ),
    })
}

pub(super) fn nobody_waits(client: &str) -> Refusal {
    Refusal::new(Sentence::new(
        format!("{client} waits for nothing"),
        format!("{client} 没有在等待响应"),
    ))
    .why([
        "all it asked for is answered or given up",
        "它的请求都已得到响应，或者已放弃",
    ])
}

/// The nodes of a trace obey its own commands only.
pub(super) fn a_trace_plays(command: &Command) -> Refusal {
    Refusal::new([
        "a trace is on the stage",
        "舞台上正在播放 etcd-raft 的测试文件",
    ])
    .why([
        "its nodes take the commands of its file, which begin with `trace`",
        "它的节点只接受文件里的命令，以 `trace` 开头",
    ])
    .fix(format!("start 3\n{command}"))
}

pub(super) fn nothing_to_retry(client: &str) -> Refusal {
    Refusal::new(Sentence::new(
        format!("{client} has nothing to ask again"),
        format!("{client} 没有可以重发的请求"),
    ))
    .why([
        "it asked for nothing yet, or was answered",
        "它还没有发过请求，或者已得到响应",
    ])
}

pub(super) fn no_operation(named: usize, count: usize) -> Refusal {
    Refusal::new(Sentence::new(
        format!("there is no operation {named}"),
        format!("没有操作 {named}"),
    ))
    .why(Sentence::new(
        format!("{count} were asked so far, and a name is that of one of them"),
        format!("到现在共有 {count} 个操作，名字只能取自其中之一"),
    ))
}

/// A read that is asked again may see more, so it is a new one.
pub(super) fn reads_are_asked_anew(client: &str, node: NodeId, asked: &Asked) -> Refusal {
    let fix = match asked {
        Asked::Read(how) => Some(format!("timeout {client}\nread {client} {node} {how}")),
        Asked::Write(_) => None,
    };
    Refusal {
        fix,
        ..Refusal::new(["only a write is asked again", "只有写请求可以重发"]).why([
            "a read changes nothing: it can be given up, and another one asked",
            "读取不改变任何数据：放弃它，另发一个就行",
        ])
    }
}

pub(super) fn client_waits(
    command: &Command,
    client: &str,
    operation: usize,
    node: NodeId,
) -> Refusal {
    Refusal::new(Sentence::new(
        format!("{client} waits for an answer"),
        format!("{client} 还在等待响应"),
    ))
    .why(Sentence::new(
        format!(
            "node {node} has not answered operation {operation}, and a client does one at a time"
        ),
        format!("n{node} 还没有响应操作 {operation}，而客户端一次只做一件事"),
    ))
    .fix(format!("timeout {client}\n{command}"))
}

/// ReadIndex where the cluster reads by lease, or the other way round.
pub(super) fn other_way(client: &str, node: NodeId, how: Way, setup: &Setup) -> Refusal {
    let (message, other) = if how == Way::Lease {
        let zh = "这个集群用 ReadIndex 确认读取";
        (["this cluster confirms reads by ReadIndex", zh], Way::Index)
    } else {
        let zh = "这个集群用领导者租约确认读取";
        (
            ["this cluster confirms reads by the leader's lease", zh],
            Way::Lease,
        )
    };
    Refusal::new(message)
        .why(Sentence::new(
            format!("it was started as `start {setup}`, and all nodes read alike"),
            format!("它是用 `start {setup}` 启动的，所有节点的读法都一样"),
        ))
        .fix(format!("read {client} {node} {other}"))
}

/// With all rules on, nodes assert what only a cluster keeps that never broke one.
pub(super) fn rule_stays_off(name: &str, setup: &Setup) -> Refusal {
    Refusal::new(Sentence::new(
        format!("rule {name} stays off"),
        format!("规则 {name} 只能保持关闭"),
    ))
    .why([
        "what happened without it cannot be taken back; a fresh cluster has all rules",
        "没有它时发生的事已无法撤回；新集群的规则都是打开的",
    ])
    .fix(format!("start {setup}"))
}
