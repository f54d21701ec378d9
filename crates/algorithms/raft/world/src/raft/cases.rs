//! Bugs from real projects, as scripts that can be replayed with and without the fix.
//!
//! A case is a script of this world's commands. Its two variants differ in one line, which disables a rule or starts
//! the cluster without an option that was added later. The symptom is an invariant violation that the observer detects,
//! a line that is printed, or a line that is never printed because the cluster makes no progress. `tests/testsuite/raft/cases.rs`
//! checks them all.
//!
//! Each story paraphrases the issue that it cites. The nodes here are etcd-raft's: another project's bug is reproduced
//! by disabling the rule that it lacked, which is not the same as running its code. Bugs that match no rule here are
//! left out: disks that falsely acknowledge writes, torn snapshots, clock jumps.

use sim::Invariant;

/// A bug from a real project.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Case {
    /// Its ID, which names its branch: `two-votes`.
    pub id: &'static str,
    /// The lesson that explains it.
    pub lesson: &'static str,
    /// Its title, in English and in Chinese.
    pub title: [&'static str; 2],
    /// Where and when it was reported: `etcd issue 8243, 2017`.
    pub source: [&'static str; 2],
    /// The real incident, and what the script does.
    pub story: [&'static str; 2],
    /// The script; `*` is a placeholder for the line that differs.
    lines: &'static [&'static str],
    /// That line with the bug, and with the fix.
    differs: [&'static str; 2],
    /// Its symptom.
    pub shows: Symptom,
}

/// The symptom that distinguishes the buggy run from the fixed one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Symptom {
    /// The observer detects a violation of this invariant.
    Broken(Invariant),
    /// This line is printed.
    Line(&'static str),
    /// This line is never printed.
    Never(&'static str),
}

impl Case {
    /// The script, with the fix if `mended`.
    #[must_use]
    pub fn script(&self, mended: bool) -> Vec<&'static str> {
        let differs = self.differs[usize::from(mended)];
        let line = |&line: &&'static str| if line == "*" { differs } else { line };
        self.lines.iter().map(line).collect()
    }

    /// The line that differs: with the bug, and with the fix.
    #[must_use]
    pub fn differs(&self) -> [&'static str; 2] {
        self.differs
    }
}

/// All cases, by lesson.
pub const CASES: &[Case] = &[
    Case {
        id: "two-votes",
        lesson: "new-leader",
        title: ["One node, two votes", "一个节点投了两票"],
        source: [
            "Camunda Zeebe issue 5356, 2020",
            "Camunda Zeebe issue 5356，2020 年",
        ],
        story: [
            "Two leaders were elected in one term: a node voted for one candidate and, milliseconds later, for the other. \
             Hazelcast found a similar bug in 2020 by reading its code: a leader that stepped down deleted its own vote (pull request 16643).",
            "同一任期里出现了两个领导者：一个节点投票给一个候选人，几毫秒后在同一任期又投给了另一个。\
             Hazelcast 在 2020 年读代码时也发现了类似的缺陷：领导者退位时把自己的投票记录删掉了（PR 16643）。",
        ],
        lines: &[
            "start 3",
            "*",
            "campaign 1",
            "campaign 2",
            "deliver 1->3",
            "deliver 2->3",
            "deliver 3->1",
            "deliver 3->2",
            "show",
        ],
        differs: ["rule one-vote-per-term off", "rule one-vote-per-term on"],
        shows: Symptom::Broken(Invariant::OneVote),
    },
    Case {
        id: "past-question",
        lesson: "ask-first",
        title: [
            "Two of three nodes are up, but no leader is elected",
            "三个里有两个在线，却选不出领导者",
        ],
        source: ["etcd issue 8243, 2017", "etcd issue 8243，2017 年"],
        story: [
            "A node rejoins with a stale term just as the leader crashes. It grants the other node's pre-vote, but the response carries the stale term and \
             is ignored. Its own PreVote requests are ignored for the same reason, so neither node can ever win.",
            "一个节点带着旧任期从分区回来，领导者恰好宕机。另一个节点向它发起预投票，它的“同意”带的是自己的旧任期，被当成过期消息忽略；\
             它自己的预投票请求也因此被忽略，两个节点永远选不出领导者。",
        ],
        lines: &[
            "start 3 leader=1 prevote=on",
            "*",
            "partition 3",
            "transfer 2",
            "run 2",
            "transfer 1",
            "run 2",
            "crash 1",
            "heal",
            "run 60",
            "show",
        ],
        differs: [
            "rule pre-votes-cross-terms off",
            "rule pre-votes-cross-terms on",
        ],
        shows: Symptom::Never("2 became leader at term 4"),
    },
    Case {
        id: "rolling-upgrade",
        lesson: "ask-first",
        title: ["Stuck by a rolling upgrade", "滚动升级途中卡死"],
        source: [
            "etcd issue 8501 (CockroachDB issue 18151), 2017; raft-rs pull request 42, 2018",
            "etcd issue 8501（CockroachDB issue 18151），2017 年；raft-rs PR 42，2018 年",
        ],
        story: [
            "CockroachDB switched PreVote on node by node. A node without it had campaigned while partitioned, leaving it a high term and a short log. Restarted with PreVote, \
             it can't win, as its log is too short; and it ignores PreVote requests from the node that could, because their term is lower. Here 3 campaigns \
             while partitioned, then 2 and 3 restart with PreVote, and leader 1 crashes.",
            "CockroachDB 逐个节点打开 PreVote。一个还没打开的节点曾在被隔离时发起选举：任期很高，日志很短。带着 PreVote 重启以后，它因日志太短而赢不了；\
             能赢的那个节点任期低，预投票请求又被它忽略。这里 3 在被隔离时不断发起选举，然后 2 和 3 带着 PreVote 重启，领导者 1 宕机。",
        ],
        lines: &[
            "start 3 leader=1",
            "*",
            "partition 3",
            "tick 3 60",
            "write a 1 x",
            "run 1",
            "crash 2",
            "restart 2 prevote=on",
            "crash 3",
            "restart 3 prevote=on",
            "crash 1",
            "heal",
            "run 80",
            "show",
        ],
        differs: [
            "rule pre-votes-cross-terms off",
            "rule pre-votes-cross-terms on",
        ],
        shows: Symptom::Never("2 became leader at term 6"),
    },
    Case {
        id: "old-entries",
        lesson: "figure-8",
        title: [
            "Committed by counting, and overwritten",
            "数够了副本就提交，后来被覆盖",
        ],
        source: ["LogCabin issue 44, 2013", "LogCabin issue 44，2013 年"],
        story: [
            "LogCabin, written by Raft's author, committed any entry stored on a majority. The paper's second condition, an entry of \
             the current term, was missing. The script is figure 8.",
            "LogCabin 由 Raft 的作者编写，它把所有到达多数派的条目都算作已提交，漏掉了自己论文里的第二个条件：必须有当前任期的条目。脚本就是论文的图 8。",
        ],
        lines: &[
            "start 5 leader=1 append=one",
            "*",
            "partition 1,2|3,4,5",
            "write a 1 old",
            "run 1",
            "crash 1",
            "campaign 5",
            "deliver 5->3",
            "deliver 5->4",
            "deliver 3->5",
            "deliver 4->5",
            "crash 5",
            "drop all",
            "heal",
            "restart 1",
            "campaign 1",
            "drop all",
            "campaign 1",
            "deliver 1->2",
            "deliver 1->3",
            "deliver 2->1",
            "deliver 3->1",
            "deliver 1->2",
            "deliver 1->3",
            "deliver 2->1",
            "deliver 3->1",
            "deliver 1->3",
            "deliver 3->1",
            "crash 1",
            "drop all",
            "restart 5",
            "campaign 5",
            "campaign 5",
            "run 2",
            "show",
        ],
        differs: [
            "rule commit-only-own-term off",
            "rule commit-only-own-term on",
        ],
        shows: Symptom::Broken(Invariant::LeaderCompleteness),
    },
    Case {
        id: "late-append",
        lesson: "log-repair",
        title: [
            "A duplicate AppendEntries truncates the log",
            "重复的追加把日志截短了",
        ],
        source: [
            "hashicorp/raft pull request 113, 2016",
            "hashicorp/raft PR 113，2016 年",
        ],
        story: [
            "A follower removed every entry that overlapped with an AppendEntries request, then wrote the request's entries. Later entries were lost, and the overlapping ones too if it \
             crashed in between. One duplicate request was enough.",
            "跟随者收到追加时，先删掉所有重叠的条目，再写入这次带来的：后面的条目就没了；若恰好在中间崩溃，全都没了。一次重复的追加就够。",
        ],
        lines: &[
            "start 3 leader=1",
            "*",
            "partition 3",
            "propose 1 a",
            "duplicate 1->2",
            "deliver 1->2",
            "propose 1 b",
            "deliver 1->2 1",
            "deliver 2->1",
            "deliver 2->1",
            "deliver 1->2",
            "crash 1",
            "heal",
            "campaign 2",
            "run 1",
            "show",
        ],
        differs: [
            "rule repeated-appends-keep-the-tail off",
            "rule repeated-appends-keep-the-tail on",
        ],
        shows: Symptom::Broken(Invariant::LeaderCompleteness),
    },
    Case {
        id: "half-a-switch",
        lesson: "check-quorum",
        title: ["A partial switch failure", "交换机部分故障"],
        source: ["Cloudflare, 2020", "Cloudflare，2020 年"],
        story: [
            "A switch lost some of its traffic. Two of three etcd nodes could not reach each other, but both reached the third. The node that had lost its leader kept starting \
             elections, which blocked writes. In this replay, PreVote and CheckQuorum together keep the leader stable.",
            "一台交换机丢掉了部分流量。三个 etcd 节点里有两个互相不通，却都能到达第三个，联系不上领导者的那个节点反复发起选举，写入因此受阻。在这里的重放中，\
             PreVote 与 CheckQuorum 一起打开，领导者就稳住了。",
        ],
        lines: &["*", "partition 1<->2", "run 40", "show"],
        differs: [
            "start 3 leader=1",
            "start 3 leader=1 prevote=on checkquorum=on",
        ],
        shows: Symptom::Line("2 became leader at term 2"),
    },
    Case {
        id: "too-early",
        lesson: "read-index",
        title: [
            "A new leader serves reads too early",
            "新领导者过早处理读请求",
        ],
        source: ["etcd issue 7331, 2017", "etcd issue 7331，2017 年"],
        story: [
            "A leader that has just been elected does not know yet what its predecessor committed. etcd still let it confirm reads, using its stale commit index.",
            "刚当选的领导者还不知道前任提交了什么。etcd 却让它照样确认读请求，用的是它手上的旧提交索引。",
        ],
        lines: &[
            "start 3 leader=1",
            "*",
            "write a 1 new",
            "deliver 1->2",
            "deliver 1->3",
            "deliver 2->1",
            "crash 1",
            "drop all",
            "campaign 2",
            "deliver 2->3",
            "deliver 3->2",
            "read b 2 index",
            "deliver 2->3 1",
            "deliver 3->2",
            "run 2",
        ],
        differs: [
            "rule reads-wait-for-own-term off",
            "rule reads-wait-for-own-term on",
        ],
        shows: Symptom::Broken(Invariant::Reads),
    },
    Case {
        id: "old-yes",
        lesson: "read-index",
        title: [
            "A delayed heartbeat response confirms a new read",
            "旧的确认算到了新的读上",
        ],
        source: ["etcd issue 20418", "etcd 的 issue 20418"],
        story: [
            "Reads were matched to heartbeat responses by request ID. After a pause, a read was retried with the same ID, and a delayed response to the first heartbeat \
             confirmed the second read on a leader that had since been replaced.",
            "读请求和心跳响应靠请求 ID 对应。一次停顿之后，读请求用同一个 ID 重试，对前一次心跳的迟到响应就确认了后一次读，而那时这个领导者早已被取代。",
        ],
        lines: &[
            "start 3 leader=1",
            "*",
            "write a 1 old",
            "run 1",
            "read c 1 index",
            "deliver 1->2",
            "deliver 1->3",
            "deliver 3->1",
            "partition 1->2",
            "partition 1->3",
            "partition 3->1",
            "campaign 2",
            "deliver 2->3",
            "deliver 3->2",
            "deliver 2->3",
            "deliver 3->2",
            "write b 2 new",
            "deliver 2->3",
            "deliver 2->3",
            "deliver 3->2",
            "deliver 3->2",
            "read c 1 index as=2",
            "deliver 2->1",
        ],
        differs: [
            "rule reads-have-own-positions off",
            "rule reads-have-own-positions on",
        ],
        shows: Symptom::Broken(Invariant::Reads),
    },
    Case {
        id: "ghost",
        lesson: "members",
        title: ["The leader that was removed", "被移除的领导者"],
        source: [
            "etcd issue 11038, 2019; etcd-raft pull request 77, 2023",
            "etcd issue 11038，2019 年；etcd-raft PR 77，2023 年",
        ],
        story: [
            "A leader that has removed itself keeps sending heartbeats but drops proposals: no follower starts an election, and no write succeeds. \
             The library fixed it with an option, StepDownOnRemoval.",
            "领导者把自己移除之后仍在发心跳，却不接受任何提议：其他节点不会发起选举，什么也写不进去。库后来加了一个选项 StepDownOnRemoval。",
        ],
        lines: &["*", "remove 1", "run 30", "write a 2 5", "run 5", "show"],
        differs: ["start 3 leader=1", "start 3 leader=1 stepdown=on"],
        shows: Symptom::Never("a#1 response from 2: write acknowledged"),
    },
    Case {
        id: "comes-back",
        lesson: "members",
        title: ["Removed, and back again", "移除了，又回来了"],
        source: ["LogCabin issue 205, 2016", "LogCabin issue 205，2016 年"],
        story: [
            "LogCabin's leader removed itself and stepped down, as the paper requires. Then its election timer expired, and it campaigned again and \
             again. Its log is up to date, so the others vote for it: here it leads a cluster that it no longer belongs to, and counts a majority without itself.",
            "LogCabin 的领导者把自己移除，然后像论文要求的那样退位。可它的选举定时器照常到期，于是一次次发起选举。它的日志和其他节点一样新，其他节点就会投给它：\
             这里它当上了一个自己并不属于的集群的领导者，数多数派时不算自己。",
        ],
        lines: &[
            "start 3 leader=1 stepdown=on",
            "*",
            "remove 1",
            "run 1",
            "tick 1 20",
            "run 2",
            "show",
        ],
        differs: [
            "rule strangers-do-not-campaign off",
            "rule strangers-do-not-campaign on",
        ],
        shows: Symptom::Line("1 became leader at term 2"),
    },
    Case {
        id: "not-applied",
        lesson: "members",
        title: ["Committed, not applied", "已提交，未应用"],
        source: [
            "etcd issues 11284, 2019, and 12133, 2020",
            "etcd issue 11284（2019 年）与 12133（2020 年）",
        ],
        story: [
            "In the paper a membership change takes effect when it is appended; in etcd-raft, when it is applied. TiKV's engineers showed what that means: leader 1 removes 3 and \
             then 2, and has applied both; 2 and 3 know of it and have applied neither. For them two of three are still a majority. Since 2020 a node \
             with a committed but unapplied change does not campaign.",
            "在论文里，成员变更写进日志就生效；在 etcd-raft 里，要等到应用。TiKV 的工程师指出了后果：领导者 1 先移除 3，再移除 2，自己都应用了；\
             2 和 3 收到了却一个也没应用，在它们看来三个中的两个仍是多数派。2020 年起，还有变更未应用的节点不能发起选举。",
        ],
        lines: &[
            "start 3 leader=1 storage=threads",
            "*",
            "remove 3",
            "persist 1",
            "deliver 1->2",
            "persist 2",
            "deliver 2->1",
            "apply 1",
            "remove 2",
            "persist 1",
            "persist 1",
            "deliver 1->2",
            "deliver 1->2",
            "persist 2",
            "persist 2",
            "deliver 2->1",
            "deliver 2->1",
            "apply 1",
            "partition 1",
            "write a 1 left",
            "persist 1",
            "persist 1",
            "apply 1",
            "campaign 2",
            "persist 2",
            "deliver 2->3",
            "persist 3",
            "deliver 3->2",
            "show",
        ],
        differs: [
            "rule changes-apply-before-campaigns off",
            "rule changes-apply-before-campaigns on",
        ],
        shows: Symptom::Broken(Invariant::LeaderCompleteness),
    },
    Case {
        id: "read-replica",
        lesson: "members",
        title: ["A read replica starts an election", "只读副本发起选举"],
        source: [
            "hashicorp/raft pull request 483, 2021",
            "hashicorp/raft PR 483，2021 年",
        ],
        story: [
            "Consul's read replicas do not vote. When the leader changed at the wrong moment, one of them still became a candidate. Its higher term deposes \
             the leader, and if enough of the others vote for it, it leads.",
            "Consul 的只读副本没有投票权。领导者在不巧的时刻更替，其中一个竟成了候选人。它的高任期会让领导者下台；若其他节点都投它，它还会当选。",
        ],
        lines: &[
            "start 4 voters=3 leader=1",
            "*",
            "learner 4",
            "run 3",
            "partition 4",
            "tick 4 20",
            "heal",
            "run 12",
            "show",
        ],
        differs: [
            "rule learners-do-not-campaign off",
            "rule learners-do-not-campaign on",
        ],
        shows: Symptom::Line("4 became leader at term 3"),
    },
];
