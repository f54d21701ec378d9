//! The instructions that only touch the stack, for the hot loops of machines and processes.
//!
//! The frequent values own nothing, and are written in place, field by field. Moving a whole value just after writing a
//! part of it stalls the processor, and cloning or dropping one is a call.

use super::arithmetic::{convert, integers};
use super::collection::length;
use super::values::Stack;
use crate::Value;
use crate::code::{Collection, Instruction};
use crate::value::Slice;

/// Executes an instruction that cannot fail here, and returns the work that it counts as. `None` if it needs the general
/// path. The slots of the frame start at `base`.
#[inline(always)]
pub(super) fn try_execute(
    instruction: &Instruction,
    stack: &mut Stack,
    base: usize,
) -> Option<usize> {
    // Runs that were stored depend on these amounts, which decide when a goroutine is preempted.
    let mut work = 1;
    match (instruction, &mut stack[..]) {
        (Instruction::Constant(value), _) => assign(stack.push_place(), value),
        (Instruction::Local(slot), _) => push_copy(stack, base + slot),
        (Instruction::Duplicate, _) => push_copy(stack, stack.len() - 1),
        (Instruction::SetLocal(slot), [slots @ .., top]) => {
            transfer(&mut slots[base + slot], top);
            stack.discard(1);
        }
        (Instruction::Drop, _) => stack.discard(1),
        (Instruction::Swap, [.., below, top]) => std::mem::swap(below, top),
        (Instruction::Not, [.., Value::Bool(truth)]) => *truth = !*truth,
        (Instruction::Binary(operator, numeric), [.., left, Value::Int(right)]) => {
            let Value::Int(number) = *left else {
                return None;
            };
            overwrite(left, integers(*operator, *numeric, number, *right)?);
            stack.discard(1);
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
            put(top, Value::Int(length));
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
            stack.discard(1);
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
fn clear(place: &mut Value) {
    /// Inlined, this would be most of the hot loops' code.
    #[cold]
    #[inline(never)]
    fn release(place: &mut Value) {
        *place = Value::Empty;
    }
    if !owns_nothing(place) {
        release(place);
    }
}

/// Writes to a place that owns nothing.
#[inline(always)]
fn overwrite(place: &mut Value, value: Value) {
    std::mem::forget(std::mem::replace(place, value));
}

/// An assignment that calls no destructor for the frequent values.
#[inline(always)]
pub(super) fn put(place: &mut Value, value: Value) {
    clear(place);
    overwrite(place, value);
}

/// `clone_from`.
#[inline(always)]
pub(super) fn assign(place: &mut Value, value: &Value) {
    clear(place);
    // The hints keep integers and addresses out of the jump table.
    if let Value::Int(number) = *value {
        return overwrite(place, Value::Int(number));
    }
    std::hint::cold_path();
    if let Value::Address(address) = *value {
        return overwrite(place, Value::Address(address));
    }
    std::hint::cold_path();
    match *value {
        Value::Nil => overwrite(place, Value::Nil),
        Value::Bool(truth) => overwrite(place, Value::Bool(truth)),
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

#[inline(always)]
fn push_copy(stack: &mut Stack, at: usize) {
    stack.push_place();
    if let [below @ .., top] = &mut stack[..] {
        assign(top, &below[at]);
    }
}
