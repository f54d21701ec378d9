//! Detects lost updates: writes computed from a stale read.

use std::collections::BTreeMap;

use goroutines::{Effect, Operation, Step, Value};

/// A write that overwrites a value its goroutine never read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LostUpdate {
    /// The value that the goroutine had read.
    pub read: Value,
    /// The variable's value just before the write.
    pub held: Value,
}

/// For each step, the update that it loses: a value that another goroutine wrote after this one read the variable.
#[must_use]
pub fn overwrites(steps: &[Step]) -> Vec<Option<LostUpdate>> {
    let mut known = AccessTracker::default();
    steps.iter().map(|step| known.follow(step)).collect()
}

/// The current value of each variable, and each goroutine's last read of it.
#[derive(Default)]
struct AccessTracker<'s> {
    held: BTreeMap<&'s str, Value>,
    read: BTreeMap<(usize, &'s str), Value>,
}

impl<'s> AccessTracker<'s> {
    fn follow(&mut self, step: &'s Step) -> Option<LostUpdate> {
        let me = step.goroutine;
        let (name, new) = match &step.did {
            Effect::Reads(name, value) => {
                self.read.insert((me, name), value.clone());
                return None;
            }
            Effect::On(name, Operation::Load(value)) => {
                self.read.insert((me, name), Value::Int(*value));
                return None;
            }
            Effect::On(
                name,
                Operation::AtomicAdd(value) | Operation::CompareAndSwap(value, true),
            ) => {
                self.held.insert(name, Value::Int(*value));
                return None;
            }
            Effect::Writes(name, value) => (name, value.clone()),
            Effect::On(name, Operation::Store(value)) => (name, Value::Int(*value)),
            _ => return None,
        };
        let held = self.held.insert(name, new)?;
        let read = self.read.remove(&(me, &**name))?;
        (read != held).then_some(LostUpdate { read, held })
    }
}

#[cfg(test)]
mod tests {
    use lesson::{Player, World};

    use super::*;
    use crate::go::GoWorld;

    /// With only `n++`, the final count falls short by exactly the lost updates.
    #[test]
    fn what_is_missing_was_overwritten() {
        const PROGRAM: &str = "var n int\nfunc add() { n++ }\ngo add()\ngo add()\ngo add()\ngo add()\ntime.Sleep(1)\nfmt.Println(n)";
        let mut random = raft::Random::new(5);
        let mut seen = std::collections::BTreeSet::new();
        for run in 0..200 {
            let mut player = Player::<GoWorld>::new(1);
            player.act(PROGRAM.parse().expect("a program"));
            player.act("run g1".parse().expect("a line"));
            for _ in 0..20 {
                let line = format!("step g{}", random.below(4) + 2);
                player.act(line.parse().expect("a line"));
            }
            player.act("run".parse().expect("a line"));
            let world = player.world();
            let lost = overwrites(world.steps()).into_iter().flatten();
            let lost = lost.map(|it| match (it.held, it.read) {
                (Value::Int(held), Value::Int(read)) => held - read,
                other => panic!("{other:?} are no numbers"),
            });
            let lost: i64 = lost.sum();
            let machine = world.machine().expect("there is a program");
            let printed: i64 = machine.printed().trim().parse().expect("a number");
            assert_eq!(printed, 4 - lost, "run {run}: {:?}", world.steps());
            seen.insert(lost);
        }
        assert!(seen.len() > 2, "{seen:?} of {}", GoWorld::NAME);
    }
}
