//! Answers `host.Call` in the middle of a turn, which costs a fraction of stopping the process and resuming it.

use super::dispatch::DISPATCH_WORK;
use crate::Value;
use crate::code::{Host, Instruction, Native};
use crate::inspect::Answers;
use crate::machine::Machine;
use crate::machine::memory::CELL_BYTES;
use crate::machine::operands::put;

impl Machine<'_> {
    /// If a goroutine's next instruction is `host.Call`, leaves everything as a request, its answer and the start of the
    /// next turn would. Returns `None` and does nothing if anything else could happen between those.
    pub(super) fn answer_at_once(&mut self, me: usize, answers: &mut Answers<'_>) -> Option<()> {
        let work = self.total_work() + DISPATCH_WORK as u64;
        let (now, run) = (self.now(), &mut self.state.run.0);
        let (host, goroutine) = (run.host.as_mut()?, &mut self.state.goroutines[me]);
        let frame = goroutine.frames.last_mut()?;
        let (Instruction::Native(Native::Host(Host::Call), _), _) =
            self.program.functions[frame.function].instructions[frame.at]
        else {
            return None;
        };
        let is_alone = host.ready.is_empty() && host.probes.is_empty() && host.early.is_none();
        let is_observed = host.lanes.is_some() || host.accounts.lines.is_some();
        let is_due = host.spent.saturating_add(run.instructions + DISPATCH_WORK) >= host.slice
            || run.bytes + CELL_BYTES >= run.collector?.due;
        if !is_alone || is_observed || is_due {
            return None;
        }
        use Value::Int;
        let [.., Int(kind), Int(first), Int(second), Int(third), _, _] = goroutine.stack[..] else {
            return None;
        };
        let number = answers(kind, [first, second, third], work)?;
        frame.at += 1;
        goroutine.stack.discard(6);
        put(goroutine.stack.push_place(), Int(number));
        put(
            goroutine.stack.push_place(),
            Value::Text(host.blank.clone()),
        );
        run.instructions += DISPATCH_WORK;
        run.bytes += CELL_BYTES;
        run.has_progressed = true;
        host.stamps.measured_depth = 0;
        host.tasks[me].block(now);
        self.bill(me);
        self.task(me).wake(now);
        Some(())
    }
}
