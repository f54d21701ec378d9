//! A goroutine's turn in a process, and the instructions that the hot loop leaves over.

use super::fast_path::Halt;
use crate::Value;
use crate::code::{Collection, Host, Instruction, Native, Sync, Timing};
use crate::inspect::Answers;
use crate::machine::detector::SyncPoint;
use crate::machine::{ExecResult, Machine, Wait, address_of, channel};

/// What an instruction on the general path counts for.
pub(super) const DISPATCH_WORK: usize = 3;

impl Machine<'_> {
    /// Runs a goroutine until another one has its turn or the host is needed.
    pub(super) fn take_turn(&mut self, me: usize, mut answers: Option<&mut Answers<'_>>) {
        self.begin_turn(me);
        while self.keeps_turn(me) {
            let before = self.total_work();
            let halt = self.run_fast_path(me);
            if let (Halt::Instruction, Some(answers)) = (&halt, &mut answers)
                && self.answer_at_once(me, answers).is_some()
            {
                continue;
            }
            let line = self.counted_line(me);
            self.handle_halt(me, halt);
            if let Some(line) = line {
                let work = self.total_work() - before;
                let lines = self.host().accounts.lines.get_or_insert_default();
                *lines.entry(line).or_default() += work;
            }
        }
        self.finish_turn(me);
    }

    pub(super) fn begin_turn(&mut self, me: usize) {
        self.bank_work();
        self.host().stamps.measured_depth = 0;
        self.state.run.has_progressed = self.task(me).pace.has_progressed;
        if let Err(fault) = self.resume(me) {
            self.raise(me, self.user_line(me), fault);
        }
    }

    /// Does what is due between two instructions, and returns whether the goroutine goes on.
    #[inline]
    pub(super) fn keeps_turn(&mut self, me: usize) -> bool {
        while let Some(lanes) = &mut self.host().lanes
            && let Some((address, accesses)) = lanes.conflicts.pop()
        {
            self.report_race(address, accesses);
        }
        self.collect_if_due(me);
        let host = self.seen_host();
        host.current() == Some(me) && host.outbox.is_empty() && self.state.ended.is_none()
    }

    #[inline]
    pub(super) fn handle_halt(&mut self, me: usize, halt: Halt) {
        match halt {
            Halt::Instruction => self.dispatch(me),
            Halt::Preemption => self.preempt(me),
            Halt::Quantum => self.refuel(me),
        }
    }

    pub(super) fn finish_turn(&mut self, me: usize) {
        self.bill(me);
        self.task(me).pace.has_progressed = self.state.run.has_progressed;
    }

    /// Completes the operation from which a goroutine was woken.
    fn resume(&mut self, me: usize) -> ExecResult {
        match self.state.goroutines[me].wait {
            Wait::Closed => {
                self.set_wait(me, Wait::Ready);
                Err(channel::closed())
            }
            Wait::Group(address, _) => self.leave_group(me, address).map(drop),
            _ => Ok(()),
        }
    }

    fn dispatch(&mut self, me: usize) {
        let next = self.next_of(me).expect("it has not returned");
        match next {
            Instruction::BeginPrint(print) => return self.begin_print(me, *print),
            Instruction::EndPrint => return self.end_print(me),
            _ => {}
        }
        if is_scheduling_point(next) && (self.is_delayed(me, next) || self.gives_way(me)) {
            return;
        }
        if let Instruction::Native(Native::Sync(operation), count) = next
            && self.waits_for_lock(me, *operation, *count)
        {
            return;
        }
        let line = self.line_of(me);
        self.frame(me).at += 1;
        self.charge(DISPATCH_WORK);
        if let Err(fault) = self.execute_hosted(me, next, line) {
            self.raise(me, line, fault);
        }
    }

    fn execute_hosted(&mut self, me: usize, next: &Instruction, line: u32) -> ExecResult {
        match next {
            Instruction::Native(native, count) => {
                return self.call_hosted(me, next, *native, *count, line);
            }
            Instruction::Finish => self.retire(me),
            Instruction::Send | Instruction::Receive | Instruction::Select { .. } => {
                let had_progressed = std::mem::take(&mut self.state.run.has_progressed);
                let case = match next {
                    Instruction::Select { sends, .. } => {
                        let ready = self.ready_cases(me, sends);
                        ready.get(self.draw(ready.len())).copied()
                    }
                    _ => None,
                };
                self.perform_instruction(me, next, case, line)?;
                if self.state.run.has_progressed {
                    self.task(me).pace.cool();
                } else {
                    self.note_poll(me, case.is_some() || matches!(next, Instruction::Receive));
                }
                self.state.run.has_progressed |= had_progressed;
            }
            Instruction::Go(_)
            | Instruction::Panic
            | Instruction::ChannelLength
            | Instruction::Close => drop(self.perform_instruction(me, next, None, line)?),
            _ => {
                self.check_accesses(me, next, line);
                match next {
                    Instruction::Collection(Collection::Next) => self.next_from_random_start(me),
                    _ => self.execute(me, next, line)?,
                }
            }
        }
        Ok(())
    }

    fn call_hosted(
        &mut self,
        me: usize,
        next: &Instruction,
        native: Native,
        count: usize,
        line: u32,
    ) -> ExecResult {
        if let Native::Write | Native::Timing(Timing::Now | Timing::Reason) = native {
            self.note_poll(me, false);
        }
        match native {
            Native::Sync(operation) => self.synchronize(me, operation, count)?,
            Native::Atomic(operation, numeric) => {
                // What the operation observes comes before it, including a plain write to the same variable.
                let point = SyncPoint::Cell(address_of(self.peek(me, count - 1))?);
                self.notify_detector(|detector| detector.acquire(me, point));
                self.check_accesses(me, next, line);
                let mut arguments = [Value::Nil, Value::Nil, Value::Nil];
                for at in (0..count).rev() {
                    arguments[at] = self.pop(me);
                }
                self.atomic(me, operation, numeric, &arguments)?;
            }
            Native::Host(Host::Seeded) => self.push(me, Value::Bool(true)),
            Native::Host(Host::Standalone) => self.push(me, Value::Bool(false)),
            Native::Host(function) => self.request(me, function == Host::Call),
            Native::Write => self.print_line(me),
            Native::Exit => self.exit(me)?,
            Native::Timing(Timing::Now) => {
                self.task(me).pace.polls += 1;
                self.push(me, Value::Int(self.state.clock.unix(self.now())));
            }
            Native::Render | Native::SwapElements => {
                self.check_accesses(me, next, line);
                self.execute(me, next, line)?;
            }
            _ if self.is_step(me, next) => drop(self.perform_instruction(me, next, None, line)?),
            _ => self.execute(me, next, line)?,
        }
        Ok(())
    }

    fn check_accesses(&mut self, me: usize, next: &Instruction, line: u32) {
        let host = self.seen_host();
        if host.lanes.is_some() || host.writes.is_some() {
            for access in self.accesses(me, next) {
                self.check_for_race(me, access, line);
            }
            self.track_private_store(me, next, line);
        }
    }
}

/// Whether other goroutines may run first. Giving way before a release would only keep them waiting.
fn is_scheduling_point(instruction: &Instruction) -> bool {
    use Instruction::{ChannelLength, Close, Go, Receive, Select, Send};
    match instruction {
        Go(_) | ChannelLength | Send | Receive | Close | Select { .. } => true,
        Instruction::Native(Native::Sync(operation), _) => !matches!(
            operation,
            Sync::Unlock
                | Sync::ReadUnlock
                | Sync::WriteUnlock
                | Sync::EndOnce
                | Sync::Enqueue
                | Sync::Park
        ),
        Instruction::Native(Native::Timing(operation), _) => {
            !matches!(operation, Timing::Now | Timing::StartTimer | Timing::Link)
        }
        Instruction::Native(native, _) => matches!(native, Native::Atomic(..) | Native::Yield),
        _ => false,
    }
}
