//! The instructions that only touch the stack, for the hot loops of machines and processes.
//!
//! The frequent values own nothing, and are written in place, field by field. Moving a whole value just after writing a
//! part of it stalls the processor, and cloning or dropping one is a call.

use super::arithmetic::{convert, integers};
use super::collection::length;
use crate::Value;
use crate::code::{Collection, Instruction};
use crate::value::Slice;

/// Executes an instruction that cannot fail here, and returns the work that it counts as. `None` if it needs the general
/// path. The slots of the frame start at `base`.
#[inline(always)]
pub(super) fn try_execute(
    instruction: &Instruction,
    stack: &mut Vec<Value>,
    base: usize,
) -> Option<usize> {
    // Runs that were stored depend on these amounts, which decide when a goroutine is preempted.
    let mut work = 1;
    match (instruction, &mut stack[..]) {
        (Instruction::Constant(value), _) => match *value {
            Value::Int(number) => push_with(stack, || Value::Int(number)),
            Value::Address(address) => push_with(stack, || Value::Address(address)),
            _ => stack.push(value.clone()),
        },
        (Instruction::Local(slot), _) => push_copy(stack, base + slot),
        (Instruction::Duplicate, _) => push_copy(stack, stack.len() - 1),
        (Instruction::SetLocal(slot), [slots @ .., top]) => {
            transfer(&mut slots[base + slot], top);
            pop(stack);
        }
        (Instruction::Drop, _) => pop(stack),
        (Instruction::Swap, [.., below, top]) => std::mem::swap(below, top),
        (Instruction::Not, [.., Value::Bool(truth)]) => *truth = !*truth,
        (Instruction::Binary(operator, numeric), [.., left, Value::Int(right)]) => {
            let Value::Int(number) = *left else {
                return None;
            };
            overwrite(left, integers(*operator, *numeric, number, *right)?);
            pop(stack);
        }
        (Instruction::Convert { from, to, depth }, values) => {
            let value = &mut values[values.len() - 1 - depth];
            (*value, work) = (convert(value, *from, *to), 3);
        }
        (Instruction::Offset(offset), [.., Value::Address(address)]) => {
            (*address, work) = (*address + offset, 3);
        }
        (Instruction::Collection(Collection::Length), [.., top]) => {
            let length = length(top) as i64;
            clear(top);
            overwrite(top, Value::Int(length));
            work = 3;
        }
        (Instruction::Collection(Collection::Index(cells)), [.., of, Value::Int(index)]) => {
            let index = usize::try_from(*index).ok()?;
            match *of {
                Value::Slice(slice) if index < slice.length => {
                    overwrite(of, Value::Address(slice.address + index * cells));
                }
                _ => *of = Value::Int((*of.bytes().get(index)?).into()),
            }
            pop(stack);
            work = 3;
        }
        _ => return None,
    }
    Some(work)
}

#[inline(always)]
fn owns_nothing(value: &Value) -> bool {
    use Value::{Address, Bool, Empty, Int, Nil, Slice};
    matches!(
        value,
        Int(_) | Bool(_) | Empty | Nil | Address(_) | Slice(_)
    )
}

/// Makes a place own nothing.
#[inline(always)]
pub(super) fn clear(place: &mut Value) {
    if !owns_nothing(place) {
        *place = Value::Empty;
    }
}

/// Writes to a place that owns nothing.
#[inline(always)]
pub(super) fn overwrite(place: &mut Value, value: Value) {
    std::mem::forget(std::mem::replace(place, value));
}

/// `clone_from`.
#[inline(always)]
pub(super) fn assign(place: &mut Value, value: &Value) {
    clear(place);
    // The hint keeps integers out of the jump table.
    if let Value::Int(number) = *value {
        return overwrite(place, Value::Int(number));
    }
    std::hint::cold_path();
    match *value {
        Value::Bool(truth) => overwrite(place, Value::Bool(truth)),
        Value::Address(address) => overwrite(place, Value::Address(address)),
        Value::Text(ref text) => overwrite(place, Value::Text(text.clone())),
        Value::Function(number, ref captured) => {
            overwrite(place, Value::Function(number, captured.clone()));
        }
        // A slice that is copied whole takes a detour through the call stack.
        Value::Slice(Slice {
            address,
            length,
            capacity,
        }) => {
            let slice = Slice {
                address,
                length,
                capacity,
            };
            overwrite(place, Value::Slice(slice));
        }
        _ => overwrite(place, value.clone()),
    }
}

/// Like [`assign`], from a value that is about to be dropped.
#[inline(always)]
pub(super) fn transfer(place: &mut Value, value: &mut Value) {
    if owns_nothing(value) {
        assign(place, value);
    } else {
        std::mem::swap(place, value);
    }
}

/// `Vec::push` builds its value in memory before it checks for room, and then moves it.
#[inline(always)]
pub(super) fn push_with(stack: &mut Vec<Value>, make: impl FnOnce() -> Value) {
    #[cold]
    #[inline(never)]
    fn push_to_full(stack: &mut Vec<Value>, value: Value) {
        stack.push(value);
    }
    if stack.len() == stack.capacity() {
        push_to_full(stack, make());
    } else {
        stack.push(make());
    }
}

#[inline(always)]
fn push_copy(stack: &mut Vec<Value>, at: usize) {
    push_with(stack, || Value::Empty);
    if let [below @ .., top] = &mut stack[..] {
        assign(top, &below[at]);
    }
}

#[inline(always)]
pub(super) fn pop(stack: &mut Vec<Value>) {
    if stack.last().is_some_and(owns_nothing) {
        std::mem::forget(stack.pop());
    } else {
        stack.pop();
    }
}
