//! The metrics that challenges can judge. All but the last three are about the latest `search`, which an edit discards. Put
//! `then: search 20` before them.
//!
//! | metric | value |
//! | --- | --- |
//! | `seeds` | seeds that were run to their end; 0 if the program does not compile |
//! | `violations` | seeds with two leaders in a term, a panic, a stuck lock or a data race |
//! | `leaderless` | seeds in which the healed cluster elects no leader in time |
//! | `winners` | different servers that win an election, over all seeds |
//! | `failovers` | seeds in which a server wins an election while another is down or partitioned from it |
//! | `faults` | faults of the current seed that are left after `shrink` |
//! | `changes <function>` | lines of that function that differ from the example's |
//! | `timing.changes` | lines with `time`, `deadline` or `resetTimeout` that differ from the example's |

use lesson::{Measurement, Value};
use raft_lab::{Fault, FaultKind, Leadership, Report};

use super::{Outcome, SimulationWorld};

pub(super) fn measure(metric: &str, world: &SimulationWorld) -> Option<Measurement> {
    if let Some(name) = metric.strip_prefix("changes ") {
        return Some(Measurement::new(
            format!("The number of changed lines in {name}"),
            format!("{name} 中改动的行数"),
            Value::count(world.program.changes_in(name)?),
        ));
    }
    let reports = || world.search.iter().flat_map(|it| it.reports());
    let count = |outcome| reports().filter(|it| Outcome::of(it) == outcome).count();
    let (en, zh, value) = match metric {
        "seeds" => (
            "The number of seeds that ran to their end",
            "运行完毕的种子数",
            Value::count(reports().count() - count(Outcome::Unfinished)),
        ),
        "violations" => (
            "The number of seeds with a violation",
            "出现违规的种子数",
            Value::count(count(Outcome::Violation)),
        ),
        "leaderless" => (
            "The number of seeds that elect no leader in time",
            "未能按时选出领导者的种子数",
            Value::count(count(Outcome::Leaderless)),
        ),
        "winners" => {
            let leaders = reports().flat_map(|it| &it.leaders);
            let set = leaders.fold(0_u32, |set, it| set | 1 << it.server);
            (
                "The number of different servers that win an election",
                "赢得过选举的服务器数",
                Value::count(set.count_ones() as usize),
            )
        }
        "failovers" => (
            "The number of seeds that elect a leader while a server is unreachable",
            "有服务器不可达时仍选出领导者的种子数",
            Value::count(reports().filter(|it| has_failover(it)).count()),
        ),
        "faults" => (
            "The number of faults that are left",
            "剩余的故障数",
            world
                .shrinking
                .as_ref()
                .map_or(Value::Missing, |it| Value::count(it.best().faults.len())),
        ),
        "timing.changes" => (
            "The number of changed lines that involve time",
            "涉及时间的改动行数",
            Value::count(world.program.timing_changes()),
        ),
        _ => return None,
    };
    Some(Measurement::new(en, zh, value))
}

fn has_failover(report: &Report) -> bool {
    let is_during = |leader: &Leadership, fault: &Fault| {
        matches!(fault.kind, FaultKind::Crash(_) | FaultKind::Partition(_))
            && fault.time < leader.time
            && leader.time < fault.until
    };
    report
        .leaders
        .iter()
        .any(|leader| report.faults.iter().any(|it| is_during(leader, it)))
}
