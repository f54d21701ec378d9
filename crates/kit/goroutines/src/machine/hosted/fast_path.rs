//! The fast path of a process: the common cases of the common instructions, which cannot fail and allocate nothing.
//!
//! An instruction that meets anything unusual, such as a nil pointer, is left untouched for [`Machine::execute`]. The count of
//! instructions decides when a goroutine gives way, so stored seeds depend on each amount that is added to it here.
//!
//! [`registers`] runs most of them as translated blocks, and the stack machine here runs the rest.
//! Both are inlined into one loop, which keeps the count and the [`Cursor`] in local variables.

use std::ops::ControlFlow::{self, Break, Continue};

use super::Host;
use super::stamps::{Cost, Question};
use super::writes::site;
use crate::code::{Code, Instruction, Operator};
use crate::machine::access::Access;
use crate::machine::memory::{BYTES, CELL_BYTES, Memory};
use crate::machine::operands::{assign, try_execute};
use crate::machine::values::Stack;
use crate::machine::{Frame, Goroutine, Machine};
use crate::{CALL_DEPTH_MAX, Program, Value};

mod registers;

/// Quiet code relies on not being preempted, and gives way only after this many instructions.
const QUIET_QUANTUM: usize = 1_000_000;

/// What a call or a return counts for.
const CALL_WORK: usize = 4;

/// Comparing a string of this length or more is charged by its length, on the general path.
const LONG_STRING: usize = 64;

/// Why the loop has stopped.
pub(super) enum Halt {
    /// The next instruction needs the general path.
    Instruction,
    /// The next instruction accesses shared memory, and a preemption is due.
    Preemption,
    /// The goroutine has used up its quantum.
    Quantum,
}

/// Why the instructions of one call have stopped.
enum Exit {
    Halt(Halt),
    /// The next instruction is a call with this many arguments.
    Call(usize),
    /// It returns this many results.
    Return(usize),
}

/// The parts of the machine that the fast path uses.
struct FastPath<'m> {
    program: &'m Program,
    shared: Shared<'m>,
    stack: &'m mut Stack,
    /// The instructions of this turn, and how many the user's code may take.
    count: usize,
    fuel: usize,
    /// The bytes allocated so far, and the total at which garbage is collected next.
    bytes: &'m mut usize,
    collection_due: usize,
    /// Whether it stops after one instruction.
    only_one: bool,
}

/// The parts that a load or a store uses.
struct Shared<'m> {
    memory: &'m mut Memory,
    host: &'m mut Host,
    me: usize,
    has_progressed: &'m mut bool,
}

/// The place in the innermost call.
struct Cursor<'m> {
    function: &'m Code,
    code: &'m [(Instruction, u32)],
    at: usize,
    base: usize,
    origin: u32,
    /// Whether its accesses to shared memory may be preempted, and may race.
    is_watched: bool,
    /// The count beyond which a loop gives way.
    end: usize,
}

impl Cursor<'_> {
    #[inline(always)]
    fn line(&self) -> u32 {
        self.line_for(self.code[self.at].1)
    }

    /// Library code has no lines, and counts as the user's line that called it.
    #[inline(always)]
    fn line_for(&self, line: u32) -> u32 {
        if line == 0 { self.origin } else { line }
    }
}

impl Machine<'_> {
    pub(super) fn run_fast_path(&mut self, me: usize) -> Halt {
        FastPath::run(self, me, false).expect("only a halt ends it")
    }

    /// Returns `None` if the instruction has been executed, and the goroutine may go on.
    pub(super) fn run_one_instruction(&mut self, me: usize) -> Option<Halt> {
        FastPath::run(self, me, true)
    }
}

impl FastPath<'_> {
    #[inline(never)]
    fn run(machine: &mut Machine<'_>, me: usize, only_one: bool) -> Option<Halt> {
        let run = &mut machine.state.run.0;
        let host = &mut **run.host.as_mut().expect("it is a process");
        let Goroutine { frames, stack, .. } = &mut machine.state.goroutines[me];
        let mut path = FastPath {
            program: machine.program,
            fuel: host.tasks[me].pace.fuel,
            shared: Shared {
                memory: &mut machine.state.memory,
                host,
                me,
                has_progressed: &mut run.has_progressed,
            },
            stack,
            count: run.instructions,
            bytes: &mut run.bytes,
            collection_due: run.collector.map_or(0, |collector| collector.due),
            only_one,
        };
        loop {
            let halt = path.run_frame(frames).break_value();
            if halt.is_some() || only_one {
                run.instructions = path.count;
                return halt;
            }
        }
    }

    /// Runs the innermost call, and then enters the next or leaves this one.
    #[inline(always)]
    fn run_frame(&mut self, frames: &mut Vec<Frame>) -> ControlFlow<Halt> {
        if let Some(writes) = &mut self.shared.host.writes {
            writes.callers = site(self.program, &frames[..frames.len() - 1]);
        }
        let frame = frames.last_mut().expect("it is not over");
        let function = &self.program.functions[frame.function];
        let mut cursor = Cursor {
            code: &function.instructions,
            function,
            at: frame.at,
            base: frame.base,
            origin: frame.origin,
            is_watched: !function.is_quiet && !self.shared.host.is_probing,
            end: if function.is_quiet {
                QUIET_QUANTUM
            } else {
                self.fuel
            },
        };
        // Recursion gives way as a loop does.
        if cursor.at == 0 && self.count > cursor.end {
            return Break(Halt::Quantum);
        }
        // The instructions to execute one by one, before the next block.
        let mut steps = usize::from(self.only_one);
        let exit = loop {
            // A function that returns a call's result has nothing to translate.
            if steps == 0 && !matches!(cursor.code[cursor.at].0, Instruction::Return(_)) {
                match self.run_blocks(&mut cursor) {
                    Continue(left_over) => steps = left_over,
                    Break(exit) => break exit,
                }
            }
            if let Break(exit) = self.step(&mut cursor, frame) {
                break exit;
            }
            if self.only_one {
                frame.at = cursor.at;
                return Continue(());
            }
            steps = steps.saturating_sub(1);
        };
        frame.at = cursor.at;
        match exit {
            Exit::Halt(halt) => Break(halt),
            Exit::Call(arguments) => self.enter(frames, arguments, &cursor),
            Exit::Return(results) => self.leave(frames, results),
        }
    }

    #[inline(always)]
    fn step(&mut self, cursor: &mut Cursor<'_>, frame: &Frame) -> ControlFlow<Exit> {
        match (&cursor.code[cursor.at].0, &mut self.stack[..]) {
            (Instruction::Jump(target), _) => {
                let has_looped = *target <= cursor.at;
                cursor.at = *target;
                self.count += 1;
                return match has_looped && self.count > cursor.end {
                    true => Break(Exit::Halt(Halt::Quantum)),
                    false => Continue(()),
                };
            }
            (Instruction::Unless(target), [.., top]) => {
                // A loop over a map tests the number at which it started.
                let is_false = matches!(top, Value::Bool(false));
                self.stack.discard(1);
                if is_false {
                    cursor.at = *target;
                    self.count += 1;
                    return Continue(());
                }
            }
            (
                Instruction::Binary(operator @ (Operator::Equal | Operator::NotEqual), _),
                [
                    ..,
                    left @ (Value::Bool(_) | Value::Nil | Value::Address(_) | Value::Text(_)),
                    right,
                ],
            ) if left.bytes().len() < LONG_STRING => {
                let holds = (left == right) == (*operator == Operator::Equal);
                let may_be_case = !holds && matches!(left, Value::Text(_));
                *left = Value::Bool(holds);
                self.stack.discard(1);
                if may_be_case {
                    let skipped =
                        failing_cases(&cursor.code[cursor.at + 1..], &self.stack[cursor.base..]);
                    cursor.at += skipped;
                    self.count += skipped;
                }
            }
            (Instruction::Part(offset, 1), [.., whole]) => *whole = whole.cells()[*offset].clone(),
            (Instruction::Load(kind, may_change), [.., top @ Value::Address(_)])
                if self.program.types.cells(*kind) == 1 =>
            {
                let (address, line) = (top.address(), cursor.code[cursor.at].1);
                let cell = self.shared.load(address, *may_change, cursor, line);
                assign(top, cell.map_break(Exit::Halt)?);
            }
            (Instruction::Store(_), [.., value, Value::Address(address)]) => {
                let line = cursor.code[cursor.at].1;
                let stored = self.shared.store(*address, value, cursor, line);
                stored.map_break(Exit::Halt)?;
                self.stack.discard(2);
            }
            (Instruction::RunDeferred, _) if frame.deferred.is_empty() && frame.panic.is_none() => {
            }
            (Instruction::StartMeter | Instruction::StopMeter { .. }, _) => {
                self.count = meter(&cursor.code[cursor.at].0, self.stack, self.count);
                cursor.at += 1;
                return Continue(());
            }
            (Instruction::NoteRead(cells), [.., top]) => {
                if let (Some(lanes), &mut Value::Address(address)) =
                    (&mut self.shared.host.lanes, top)
                    && cursor.is_watched
                    && self.shared.memory.is_published(address)
                {
                    lanes.access(
                        self.shared.me,
                        Access::new(address, *cells, false),
                        cursor.line(),
                    );
                }
                cursor.at += 1;
                return Continue(());
            }
            (Instruction::Call(arguments), _) => return Break(Exit::Call(*arguments)),
            (Instruction::Return(results), _) => return Break(Exit::Return(*results)),
            (other, _) => {
                if try_execute(other, self.stack, cursor.base).is_none() {
                    return Break(Exit::Halt(Halt::Instruction));
                }
            }
        }
        cursor.at += 1;
        self.count += 1;
        Continue(())
    }

    #[inline(always)]
    fn enter(
        &mut self,
        frames: &mut Vec<Frame>,
        arguments: usize,
        cursor: &Cursor<'_>,
    ) -> ControlFlow<Halt> {
        let depth = frames.len();
        let base = self.stack.len() - arguments;
        let (&Value::Function(function, _), ..CALL_DEPTH_MAX) = (&self.stack[base - 1], depth)
        else {
            return Break(Halt::Instruction);
        };
        let callee = &self.program.functions[function];
        // A stack that may have to grow is accounted for on the general path.
        if depth.is_multiple_of(64) {
            *self.bytes += 63 * CELL_BYTES * (callee.slots + 4);
            return Break(Halt::Instruction);
        }
        if arguments == 2
            && callee.is_quiet
            && callee.name == "Format"
            && self.recalls(base, depth + 1)
        {
            frames[depth - 1].at += 1;
            return Continue(());
        }
        let called = std::mem::replace(&mut self.stack[base - 1], Value::Empty);
        self.stack.pad(base + callee.slots);
        if let Value::Function(_, captured) = called {
            for (slot, address) in captured.iter() {
                self.stack[base + slot] = Value::Address(*address);
            }
        }
        frames[depth - 1].at += 1;
        frames.push(Frame {
            function,
            base,
            origin: if callee.is_library { cursor.line() } else { 0 },
            ..Frame::default()
        });
        self.count += CALL_WORK;
        Continue(())
    }

    /// Returns to a caller. The end of a goroutine is left to the general path.
    #[inline(always)]
    fn leave(&mut self, frames: &mut Vec<Frame>, results: usize) -> ControlFlow<Halt> {
        let [.., _, frame] = &frames[..] else {
            return Break(Halt::Instruction);
        };
        // The results take the place of the function, which lies below the frame's slots.
        let place = frame.base - 1;
        let kept = if frame.is_detached { 0 } else { results };
        self.stack.collapse(place, kept);
        self.count += CALL_WORK;
        if frames.len() == self.shared.host.stamps.measured_depth {
            let totals = self.totals();
            self.shared.host.stamps.finish(&self.stack[place], totals);
        }
        frames.pop();
        Continue(())
    }

    /// Replaces a call of `time.Time.Format` by its remembered result, or else prepares to remember it. Returns whether it is replaced.
    #[inline(always)]
    fn recalls(&mut self, base: usize, depth: usize) -> bool {
        let Some(question) = Question::of(&self.stack[base..], depth) else {
            return false;
        };
        let Some((text, cost)) = self.shared.host.stamps.answer(&question) else {
            let totals = self.totals();
            self.shared.host.stamps.begin(question, depth, totals);
            return false;
        };
        let is_undisturbed = self.count + cost.instructions <= QUIET_QUANTUM
            && *self.bytes + cost.bytes < self.collection_due;
        if is_undisturbed {
            self.stack.set_height(base);
            self.stack[base - 1] = text;
            self.count += cost.instructions;
            *self.bytes += cost.bytes;
        }
        is_undisturbed
    }

    #[inline(always)]
    fn totals(&self) -> Cost {
        Cost {
            instructions: self.count,
            bytes: *self.bytes,
        }
    }
}

/// Executes an instruction of the meter, and returns the new count.
#[inline(never)]
fn meter(instruction: &Instruction, stack: &mut Stack, count: usize) -> usize {
    let &Instruction::StopMeter { depth, price } = instruction else {
        stack.push(Value::Int(count as i64));
        return count;
    };
    let place = stack.len() - 1 - depth;
    let start = stack[place].int() as usize;
    stack.collapse(place, depth);
    // The count starts again if the goroutine has given way, as it may in a user's `rand.Source`.
    start.min(count).saturating_add_signed(price)
}

/// After a comparison that was false: the length of the code that tests further cases of a `switch` on a string in vain.
///
/// Executing that code would leave the same `false` on the stack. `time.Time.Format` is mostly such tests, and every logger calls it.
fn failing_cases(code: &[(Instruction, u32)], slots: &[Value]) -> usize {
    use Instruction::{Binary, Constant, Local, Not, Unless};
    let fails = |test: &&[(Instruction, u32); 5]| match test {
        [
            (Not, _),
            (Unless(_), _),
            (Local(slot), _),
            (Constant(Value::Text(case)), _),
            (Binary(Operator::Equal, _), _),
        ] => {
            // The first byte spares most calls of `memcmp`.
            matches!(&slots[*slot], Value::Text(tag)
                if tag.len() < LONG_STRING && (tag.bytes().next() != case.bytes().next() || tag != case))
        }
        _ => false,
    };
    5 * code.as_chunks().0.iter().take_while(fails).count()
}

impl Shared<'_> {
    /// The cell that a load reads.
    #[inline(always)]
    fn load(
        &mut self,
        address: usize,
        may_change: bool,
        cursor: &Cursor<'_>,
        line: u32,
    ) -> ControlFlow<Halt, &Value> {
        let is_shared = may_change && cursor.is_watched && self.memory.is_published(address);
        if is_shared
            && !self
                .host
                .admits(self.me, address, false, cursor.line_for(line))
        {
            return Break(Halt::Preemption);
        }
        Continue(self.memory.cell(address))
    }

    /// Stores one cell, unless that would publish what the value refers to.
    #[inline(always)]
    fn store(
        &mut self,
        address: usize,
        value: &Value,
        cursor: &Cursor<'_>,
        line: u32,
    ) -> ControlFlow<Halt> {
        let is_published = self.memory.is_published(address);
        if matches!(value, Value::Fields(_)) || is_published && value.may_refer() {
            return Break(Halt::Instruction);
        }
        if cursor.is_watched {
            if is_published
                && !self
                    .host
                    .admits(self.me, address, true, cursor.line_for(line))
            {
                return Break(Halt::Preemption);
            }
            if let Some(writes) = &mut self.host.writes {
                writes.note(address, 1, cursor.line_for(line));
            }
        }
        if address >= BYTES {
            self.memory.set(address, value.clone());
            *self.has_progressed = true;
        } else {
            // A loop that keeps storing the same number is still spinning.
            let cell = self.memory.cell_mut(address);
            *self.has_progressed |= !is_same_scalar(cell, value);
            assign(cell, value);
        }
        Continue(())
    }
}

impl Host {
    /// Notes an access to a shared cell, unless a preemption is due first. Returns whether it did.
    #[inline(always)]
    fn admits(&mut self, me: usize, address: usize, writes: bool, line: u32) -> bool {
        if self.accesses_left == 0 {
            return false;
        }
        if let Some(lanes) = &mut self.lanes {
            lanes.access_cell(me, address, writes, line);
        }
        self.accesses_left -= 1;
        true
    }
}

#[inline(always)]
fn is_same_scalar(old: &Value, new: &Value) -> bool {
    match (old, new) {
        (Value::Int(old), Value::Int(new)) => old == new,
        (Value::Bool(old), Value::Bool(new)) => old == new,
        _ => false,
    }
}
