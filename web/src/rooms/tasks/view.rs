//! The view: the part of the world that is shown, chosen once for the picture and for its words.

use timers::tasks::Cluster;

/// A node's copy of a shard.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct CopyOf {
    pub shard: u32,
    pub node: u32,
    /// The epoch, if the node believes to lead the shard.
    pub leads: Option<u64>,
    /// Whether the coordinator has it as the primary.
    pub is_primary: bool,
    pub pending: usize,
}

/// The copies of each node, by shard.
pub(super) fn copies(cluster: &Cluster) -> Vec<Vec<CopyOf>> {
    (0..cluster.settings().nodes)
        .map(|node| {
            cluster
                .copies(node)
                .map(|shard| CopyOf {
                    shard,
                    node,
                    leads: cluster
                        .leads(node)
                        .find(|lead| lead.0 == shard)
                        .map(|lead| lead.1),
                    is_primary: cluster.shards()[shard as usize].primary == Some(node),
                    pending: cluster.tasks(node, shard).count(),
                })
                .collect()
        })
        .collect()
}

/// The outcome of a task so far.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Fate {
    /// Its time has not come.
    Waits,
    /// Its time has come, and it has had no effect yet.
    Due,
    /// One effect.
    Done,
    /// More than one.
    Doubled(u32),
    /// None, and none to come.
    Lost,
}

impl Fate {
    pub fn of(cluster: &Cluster, task: u64) -> Fate {
        match cluster.effects(task) {
            1 => Fate::Done,
            0 if cluster.is_lost(task) => Fate::Lost,
            0 if cluster.due(task).is_some_and(|due| due <= cluster.now()) => Fate::Due,
            0 => Fate::Waits,
            times => Fate::Doubled(times),
        }
    }
}

/// Tasks that are drawn; of more, those that went wrong before those that are late, and these before all others.
pub(super) const SHOWN: usize = 66;

/// The tasks that are drawn, by number.
pub(super) fn shown(cluster: &Cluster) -> Vec<u64> {
    let mut tasks: Vec<u64> = cluster.scheduled().map(|(task, _)| task).collect();
    if tasks.len() > SHOWN {
        tasks.sort_by_key(|&task| match Fate::of(cluster, task) {
            Fate::Doubled(_) | Fate::Lost => 0,
            Fate::Due => 1,
            Fate::Waits | Fate::Done => 2,
        });
        tasks.truncate(SHOWN);
        tasks.sort_unstable();
    }
    tasks
}
