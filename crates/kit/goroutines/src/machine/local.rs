//! Local execution of a goroutine, up to its next observable step.

use std::rc::Rc;

use super::memory::CELL_BYTES;
use super::operands;
use super::{ExecResult, Fault, Frame, Goroutine, Machine, Wait, address_of};
use crate::code::{HEAP, Host, Instruction, Native, Sync, Timing};
use crate::types::{Numeric, Type};
use crate::{CALL_DEPTH_MAX, INSTRUCTIONS_MAX, Limit, NESTING_MAX, Slice, Value};

/// A goroutine is preempted after this many instructions without a step.
const QUANTUM: usize = 2_000_000;
/// The minimum quantum of each goroutine that a step wakes.
const QUANTUM_MIN: usize = 2_000;

impl Machine<'_> {
    /// Runs the goroutines that were woken up to their next steps.
    pub(super) fn run_woken(&mut self) {
        let end = self.state.run.instructions + QUANTUM;
        while let Some(goroutine) = self.state.run.woken.pop_front() {
            self.run_alone(
                goroutine,
                end.max(self.state.run.instructions + QUANTUM_MIN),
            );
        }
    }

    /// Runs a goroutine until its next step, or until the count of instructions reaches `end`.
    fn run_alone(&mut self, me: usize, end: usize) {
        self.collect_if_due(me);
        while self.state.ended.is_none()
            && self.state.goroutines[me].wait == Wait::Ready
            && self.next_of(me).is_some()
        {
            self.run_simple(me, end);
            if self.state.run.instructions >= INSTRUCTIONS_MAX {
                self.raise(me, self.line_of(me), Limit::Instructions.into());
                return;
            }
            let (next, line) = (
                self.next_of(me).expect("it has not returned"),
                self.line_of(me),
            );
            if self.state.run.instructions >= end || self.is_step(me, next) {
                return;
            }
            // These order the goroutine's earlier accesses before those of others, without being steps.
            if let Instruction::Native(
                Native::Sync(Sync::EndOnce) | Native::Timing(Timing::StartTimer),
                _,
            ) = next
            {
                self.state.trailing.forget(me);
            }
            self.frame(me).at += 1;
            self.charge(3);
            if let Err(fault) = self.execute(me, next, line) {
                self.raise_between_steps(me, line, fault);
            }
            self.collect_if_due(me);
        }
    }

    /// The hot loop, for instructions that are not steps, change only the stack and cannot fail.
    fn run_simple(&mut self, me: usize, end: usize) {
        let Goroutine { frames, stack, .. } = &mut self.state.goroutines[me];
        let (frame, run) = (
            frames.last_mut().expect("it is not over"),
            &mut self.state.run.0,
        );
        let (code, memory) = (&self.program.functions[frame.function], &self.state.memory);
        while run.instructions < end {
            let mut next = frame.at + 1;
            let mut work = 1;
            match (&code.instructions[frame.at].0, stack.last_mut()) {
                (Instruction::Jump(target), _) => {
                    run.has_looped |= *target < next;
                    next = *target;
                }
                (Instruction::Unless(target), Some(top)) => {
                    if !top.is_true() {
                        next = *target;
                    }
                    stack.discard(1);
                }
                (Instruction::Load(kind, may_change), Some(top @ Value::Address(_))) => {
                    let address = top.address();
                    let is_shared =
                        address < HEAP || run.is_concurrent && memory.is_published(address);
                    if self.program.types.cells(*kind) != 1
                        || *may_change && !code.is_quiet && is_shared
                    {
                        return;
                    }
                    operands::assign(top, memory.cell(address));
                    work = 3;
                }
                (other, _) => match operands::try_execute(other, stack, frame.base) {
                    Some(amount) => work = amount,
                    None => return,
                },
            }
            frame.at = next;
            run.instructions += work;
        }
    }

    /// Whether a goroutine's next instruction is observable by others, which makes it a scheduling point.
    pub(super) fn is_step(&mut self, me: usize, instruction: &Instruction) -> bool {
        use Instruction::{
            ChannelLength, Close, Collection, Finish, Go, Load, Panic, Receive, Select, Send, Store,
        };
        match instruction {
            Go(_) | Finish | Panic | ChannelLength | Send | Receive | Close | Select { .. } => true,
            Load(_, false) => false,
            Load(..) | Store(_) => {
                !self.is_quiet(me)
                    && address_of(self.peek(me, 0)).map_or(true, |it| self.is_shared(it))
            }
            Collection(_) | Instruction::Native(Native::Render | Native::SwapElements, _) => {
                !self.accesses(me, instruction).is_empty()
            }
            _ if self.library_target(me, instruction).is_some() => true,
            Instruction::Native(native, _) => !matches!(
                native,
                Native::Pure(_)
                    | Native::Query(_)
                    | Native::Reflect(_)
                    | Native::Host(Host::Seeded | Host::Standalone)
                    | Native::Wrapped
                    | Native::ExitGoroutine
                    | Native::Random
                    | Native::AssignError
                    | Native::Sync(Sync::EndOnce | Sync::Park)
                    | Native::Timing(Timing::Now | Timing::StartTimer | Timing::Link)
            ),
            _ => false,
        }
    }

    pub(super) fn is_quiet(&self, me: usize) -> bool {
        self.state.goroutines[me]
            .frames
            .last()
            .is_some_and(|it| self.code(it).is_quiet)
    }

    /// Executes an instruction that neither [`Machine::run_simple`] nor [`Machine::perform`] handles itself.
    pub(super) fn execute(
        &mut self,
        me: usize,
        instruction: &Instruction,
        line: u32,
    ) -> ExecResult {
        let result = match instruction {
            Instruction::Negate(numeric @ Numeric::Float(_)) => {
                Value::float(numeric.round(-self.pop(me).real()))
            }
            Instruction::Negate(numeric) => {
                Value::Int(numeric.wrap(self.pop(me).int().wrapping_neg()))
            }
            Instruction::Binary(operator, numeric) => {
                let (right, left) = (self.pop(me), self.pop(me));
                self.binary(*operator, *numeric, &left, &right)?
            }
            Instruction::Box(kind, depth) => return self.box_value(me, *kind, *depth),
            Instruction::Assert(kind, interface) => return self.assert(me, *kind, *interface),
            Instruction::Part(offset, cells) => {
                let whole = self.pop(me);
                self.copy_out(&whole.cells()[*offset..offset + cells])?
            }
            Instruction::SetPart(offset) => return self.set_part(me, *offset),
            Instruction::Element(length, cells) => {
                let index = super::collection::index(&self.pop(me), *length)?;
                let array = self.pop(me);
                self.copy_out(&array.cells()[index * cells..][..*cells])?
            }
            Instruction::Bundle(count) => Value::Fields(self.pop_many(me, *count).into()),
            Instruction::Allocate(site, has_value) => {
                let value = has_value.then(|| self.pop(me));
                Value::Address(self.allocate(*site, 1, value.as_ref().map_or(&[], Value::cells))?)
            }
            Instruction::Renew(slot, site) => {
                let slot = self.frame(me).base + slot;
                let value = self.load(
                    address_of(&self.state.goroutines[me].stack[slot])?,
                    self.program.sites[*site].kind,
                )?;
                self.state.goroutines[me].stack[slot] =
                    Value::Address(self.allocate(*site, 1, value.cells())?);
                return Ok(());
            }
            Instruction::Load(kind, _) => {
                let address = address_of(&self.pop(me))?;
                self.load(address, *kind)?
            }
            Instruction::Store(_) => {
                let (address, value) = (address_of(&self.pop(me))?, self.pop(me));
                self.store(address, value.cells());
                return Ok(());
            }
            Instruction::Offset(offset) => Value::Address(address_of(&self.pop(me))? + offset),
            Instruction::View(length) => Value::Slice(Slice {
                address: address_of(&self.pop(me))?,
                length: *length,
                capacity: *length,
            }),
            Instruction::Collection(collection) => return self.collection(me, *collection),
            Instruction::MakeChannel(element) => self.make_channel(me, *element)?,
            Instruction::Native(native, count) => {
                let arguments = self.pop_many(me, *count);
                return self.native(me, *native, &arguments, line);
            }
            _ => return self.control(me, instruction, line),
        };
        self.push(me, result);
        Ok(())
    }

    /// Executes an instruction that deals with calls and returns.
    fn control(&mut self, me: usize, instruction: &Instruction, line: u32) -> ExecResult {
        match instruction {
            Instruction::Closure(function, captured) => {
                self.reserve(CELL_BYTES * captured.len())?;
                let base = self.frame(me).base;
                let slots = &self.state.goroutines[me].stack[base..];
                let addresses: ExecResult<Rc<[_]>> = captured
                    .iter()
                    .map(|(outer, inner)| Ok((*inner, address_of(&slots[*outer])?)))
                    .collect();
                self.push(me, Value::Function(*function, addresses?));
            }
            Instruction::Method(name) => {
                let Value::Interface(boxed) = self.pop(me) else {
                    return Err(Fault::nil());
                };
                let method = self
                    .program
                    .types
                    .method(boxed.kind, name)
                    .expect("the compiler checks method sets");
                self.push(me, Value::function(method.function));
                self.push(me, boxed.value.clone());
            }
            Instruction::Call(count) => self.enter(me, *count, line, false)?,
            Instruction::TailCall(count) => {
                let is_detached = self.leave(me, count + 1).is_detached;
                self.enter(me, *count, line, is_detached)?;
            }
            Instruction::Defer(count) => {
                self.reserve(CELL_BYTES * (count + 3))?;
                let call = self.pop_many(me, count + 1);
                self.frame(me).deferred.push((line, call));
            }
            Instruction::RunDeferred => self.run_deferred(me)?,
            Instruction::Return(count) => {
                let results = if self.frame(me).is_detached {
                    0
                } else {
                    *count
                };
                self.leave(me, results);
                if self.state.goroutines[me].frames.is_empty() {
                    self.retire(me);
                }
            }
            // Only a process is charged prices, and has such reads.
            Instruction::StartMeter => self.push(me, Value::Empty),
            Instruction::StopMeter { depth, .. } => {
                let stack = &mut self.state.goroutines[me].stack;
                stack.collapse(stack.len() - 1 - depth, *depth);
            }
            Instruction::NoteRead(_) => {}
            Instruction::Recover => self.recover(me),
            other => panic!("{other:?} is handled elsewhere"),
        }
        Ok(())
    }

    /// Calls the function that is below `arguments` arguments on the stack.
    pub(super) fn enter(
        &mut self,
        me: usize,
        arguments: usize,
        line: u32,
        is_detached: bool,
    ) -> ExecResult {
        let Value::Function(function, captured) =
            std::mem::replace(self.peek_mut(me, arguments), Value::Empty)
        else {
            return Err(Fault::nil());
        };
        let code = &self.program.functions[function];
        self.reserve(CELL_BYTES * (code.slots + 4))?;
        let Goroutine { frames, stack, .. } = &mut self.state.goroutines[me];
        if frames.len() >= CALL_DEPTH_MAX {
            return Err(Limit::CallDepth.into());
        }
        let base = stack.len() - arguments;
        stack.pad(base + code.slots);
        for (slot, address) in captured.iter() {
            stack[base + slot] = Value::Address(*address);
        }
        frames.push(Frame {
            function,
            base,
            origin: if code.is_library { line } else { 0 },
            is_detached,
            ..Frame::default()
        });
        Ok(())
    }

    /// Pops the current frame, keeping the top `kept` values of its stack.
    pub(super) fn leave(&mut self, me: usize, kept: usize) -> Frame {
        let Goroutine { frames, stack, .. } = &mut self.state.goroutines[me];
        let frame = frames.pop().expect("it is not over");
        stack.collapse(frame.base - 1, kept);
        frame
    }

    fn set_part(&mut self, me: usize, offset: usize) -> ExecResult {
        let part = self.pop(me);
        // It counts as a copy even if none is made: whether a clone of the machine shares the value must not affect the budgets.
        self.reserve(CELL_BYTES * self.peek(me, 0).cells().len())?;
        match self.peek_mut(me, 0) {
            Value::Fields(cells) => {
                Rc::make_mut(cells)[offset..][..part.cells().len()].clone_from_slice(part.cells())
            }
            only => *only = part,
        }
        Ok(())
    }

    fn box_value(&mut self, me: usize, kind: Type, depth: usize) -> ExecResult {
        let weight = self.peek(me, depth).weight();
        self.charge(weight);
        self.reserve(2 * CELL_BYTES)?;
        if weight > crate::MEMORY_MAX / 8 {
            return Err(Limit::Memory.into());
        }
        let value = self.peek_mut(me, depth);
        *value = Value::boxed(kind, std::mem::replace(value, Value::Nil));
        match value {
            Value::Interface(boxed) if boxed.depth > NESTING_MAX => Err(Limit::Nesting.into()),
            _ => Ok(()),
        }
    }

    /// The value of an interface as `kind`, if it has or implements that type.
    pub(super) fn cast(&self, value: &Value, kind: Type) -> Option<Value> {
        let types = &self.program.types;
        match value {
            Value::Interface(boxed) if boxed.kind == kind => Some(boxed.value.clone()),
            Value::Interface(boxed)
                if types.is_interface(kind) && types.missing_method(boxed.kind, kind).is_none() =>
            {
                Some(value.clone())
            }
            _ => None,
        }
    }

    fn assert(&mut self, me: usize, kind: Type, interface: Option<Type>) -> ExecResult {
        let (value, types) = (self.pop(me), &self.program.types);
        let (result, wanted) = (self.cast(&value, kind), &types[kind].name);
        if let Value::Interface(boxed) = &value {
            self.charge(types[boxed.kind].assertion_work);
        }
        if let (None, Some(interface)) = (&result, interface) {
            let problem = match &value {
                Value::Interface(boxed) => match types.missing_method(boxed.kind, kind) {
                    Some(method) => format!(
                        "{} is not {wanted}: missing method {method}",
                        types[boxed.kind].name
                    ),
                    None => format!(
                        "{} is {}, not {wanted}",
                        types[interface].name, types[boxed.kind].name
                    ),
                },
                _ if types.is_interface(kind) => format!("interface is nil, not {wanted}"),
                _ => format!("{} is nil, not {wanted}", types[interface].name),
            };
            return Err(Fault::Runtime(format!("interface conversion: {problem}")));
        }
        let succeeded = Value::Bool(result.is_some());
        let result = result.map_or_else(|| self.zero(kind), Ok)?;
        self.push(me, result);
        if interface.is_none() {
            self.push(me, succeeded);
        }
        Ok(())
    }
}
