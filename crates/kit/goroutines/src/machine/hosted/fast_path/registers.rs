//! The register machine, which runs [`Block`]s.

use std::ops::ControlFlow::{self, Break, Continue};

use super::{Cursor, Exit, FastPath, Halt, Host, Shared};
use crate::machine::arithmetic::integers;
use crate::machine::block::{Action, Block, Integer, Mark, Operation, Place};
use crate::machine::collection::length;
use crate::machine::hosted::dispatch::DISPATCH_WORK;
use crate::machine::operands::{assign, put};
use crate::{Slice, Value};

impl FastPath<'_> {
    /// Runs blocks, and returns how many instructions they leave to the stack machine.
    #[inline(always)]
    pub(super) fn run_blocks(&mut self, cursor: &mut Cursor<'_>) -> ControlFlow<Exit, usize> {
        let function = cursor.function;
        loop {
            let (at, height) = (cursor.at, self.stack.len() - cursor.base);
            let types = &self.program.types;
            let translate = move || Block::new(function, types, Mark { at, height });
            let block = function.translations[at].get_or_init(translate);
            // A block fits only the height for which it was translated.
            if block.height != height {
                return Continue(1);
            }
            let registers = self.stack.registers(cursor.base, block.registers);
            let mut operations = block.operations.iter();
            let (last, has_jumped) = loop {
                let operation = operations.next().expect("the last one leaves the block");
                match execute(
                    operation,
                    registers,
                    &mut self.shared,
                    cursor,
                    &mut self.count,
                ) {
                    Some(false) => {}
                    outcome => break (operation, outcome.is_some()),
                }
            };
            let reached = if has_jumped { &last.end } else { &last.start };
            self.count += reached.at - at;
            self.stack.set_height(cursor.base + reached.height);
            if !has_jumped {
                cursor.at = reached.at;
                return Continue(last.end.at - reached.at);
            }
            cursor.at = last.to;
            let has_looped = matches!(last.action, Action::Jump) && last.to < reached.at;
            if has_looped && self.count > cursor.end {
                return Break(Exit::Halt(Halt::Quantum));
            }
        }
    }
}

/// Returns whether the operation jumps. `None` if it has done nothing. The caller counts 1 for each of its instructions.
#[inline(always)]
fn execute(
    operation: &Operation,
    registers: &mut [Value],
    shared: &mut Shared<'_>,
    cursor: &Cursor<'_>,
    count: &mut usize,
) -> Option<bool> {
    let to = operation.to;
    match &operation.action {
        Action::Copy(from) => {
            let [place, value] = registers.get_disjoint_mut([to, *from]).ok()?;
            assign(place, value);
        }
        Action::Constant(value) => assign(&mut registers[to], value),
        Action::Swap => registers.swap(to - 1, to),
        Action::Not(from) => set(registers, to, Value::Bool(!registers[*from].is_true())),
        Action::Add(left, right) => {
            let sum = int(registers, *left)?.wrapping_add(right.read(registers)?);
            set(registers, to, Value::Int(sum));
        }
        Action::Binary(operator, numeric, left, right) => {
            let (left, right) = (int(registers, *left)?, right.read(registers)?);
            match integers(*operator, *numeric, left, right)? {
                Value::Int(number) => set(registers, to, Value::Int(number)),
                truth => set(registers, to, truth),
            }
        }
        Action::Convert(numeric, from) => {
            set(
                registers,
                to,
                Value::Int(numeric.wrap(int(registers, *from)?)),
            );
        }
        Action::Length(of) => set(registers, to, Value::Int(length(&registers[*of]) as i64)),
        Action::Part(whole, offset) => {
            let part = registers[*whole].cells()[*offset].clone();
            set(registers, to, part);
        }
        // It counts as on the general path, and goes there if that has a race to report or a line to charge.
        &Action::View(array, length) => {
            let Host {
                lanes, accounts, ..
            } = &*shared.host;
            let has_raced = lanes.as_ref().is_some_and(|it| !it.conflicts.is_empty());
            let (&Value::Address(address), false, None) =
                (&registers[array], has_raced, &accounts.lines)
            else {
                return None;
            };
            let slice = Slice {
                address,
                length,
                capacity: length,
            };
            set(registers, to, Value::Slice(slice));
            *count += DISPATCH_WORK - 1;
        }
        Action::Address(place) => match place.address(registers) {
            Some(address) => set(registers, to, Value::Address(address)),
            None => set(registers, to, Value::Int(place.byte(registers)?.into())),
        },
        Action::Load {
            place,
            may_change,
            line,
        } => {
            let cell = shared.load(place.address(registers)?, *may_change, cursor, *line);
            assign(&mut registers[to], cell.continue_value()?);
        }
        Action::Store { value, place, line } => {
            let stored = shared.store(place.address(registers)?, &registers[*value], cursor, *line);
            stored.continue_value()?;
        }
        Action::Unless(condition) => {
            return Some(matches!(registers[*condition], Value::Bool(false)));
        }
        Action::Compare(holds, left, right) => {
            let (left, right) = (int(registers, *left)?, right.read(registers)?);
            let bit = u8::from(left >= right) + u8::from(left > right);
            return Some(holds >> bit & 1 == 0);
        }
        Action::IfNil(jumps, pointer) => {
            return match registers[*pointer] {
                Value::Nil => Some(*jumps),
                Value::Address(_) => Some(!jumps),
                _ => None,
            };
        }
        Action::Jump => return Some(true),
        Action::Step => return None,
    }
    Some(false)
}

#[inline(always)]
fn set(registers: &mut [Value], to: usize, value: Value) {
    put(&mut registers[to], value);
}

#[inline(always)]
fn int(registers: &[Value], at: usize) -> Option<i64> {
    match registers.get(at) {
        Some(Value::Int(number)) => Some(*number),
        _ => None,
    }
}

impl Integer {
    #[inline(always)]
    fn read(&self, registers: &[Value]) -> Option<i64> {
        match *self {
            Integer::Register(at) => int(registers, at),
            Integer::Constant(number) => Some(number.into()),
        }
    }
}

impl Place {
    #[inline(always)]
    fn address(&self, registers: &[Value]) -> Option<usize> {
        let start = match (&self.element, registers.get(self.of)?) {
            (None, Value::Address(address)) => *address,
            (Some((index, cells)), Value::Slice(slice)) => {
                let index = index.read(registers)? as u64;
                (index < slice.length as u64).then(|| slice.address + index as usize * cells)?
            }
            _ => return None,
        };
        Some(start + self.offset)
    }

    fn byte(&self, registers: &[Value]) -> Option<u8> {
        let index = usize::try_from(self.element?.0.read(registers)?).ok()?;
        registers[self.of].bytes().get(index).copied()
    }
}
