//! Go's operators and built-in functions, and the parts of `math/rand` that shuffles use.

use super::machine::{Machine, Map};
use super::problem::{Fallible, Problem};
use super::tokens::Position;
use super::tree::{NIL, Operation, Operator, Slice, Value};

/// The largest capacity of a slice.
const MAX_CAPACITY: i64 = 4_096;

pub(super) fn integer(value: Value, at: Position) -> Fallible<i64> {
    match value {
        Value::Int(number) => Ok(number),
        _ => Problem::Operand.at(at),
    }
}

pub(super) fn boolean(value: Value, at: Position) -> Fallible<bool> {
    match value {
        Value::Bool(truth) => Ok(truth),
        _ => Problem::Operand.at(at),
    }
}

pub(super) fn slice(value: Value, at: Position) -> Fallible<Slice> {
    match value {
        Value::Slice(slice) => Ok(slice),
        _ => Problem::Operand.at(at),
    }
}

pub(super) fn binary(
    operator: Operator,
    left: Value,
    right: Value,
    at: Position,
) -> Fallible<Value> {
    if matches!(operator, Operator::Equal | Operator::Unequal) {
        return Ok(Value::Bool(
            (left == right) == (operator == Operator::Equal),
        ));
    }
    let left = integer(left, at)?;
    let right = integer(right, at)?;
    // Both fit in 32 bits, so nothing here overflows.
    let number = match operator {
        Operator::Less => return Ok(Value::Bool(left < right)),
        Operator::AtMost => return Ok(Value::Bool(left <= right)),
        Operator::Greater => return Ok(Value::Bool(left > right)),
        Operator::AtLeast => return Ok(Value::Bool(left >= right)),
        Operator::Divide | Operator::Remainder if right == 0 => {
            return Problem::Panic("integer divide by zero").at(at);
        }
        Operator::ShiftLeft | Operator::ShiftRight if right < 0 => {
            return Problem::Panic("negative shift amount").at(at);
        }
        Operator::Add => left + right,
        Operator::Subtract => left - right,
        Operator::Multiply => left * right,
        Operator::Divide => left / right,
        Operator::Remainder => left % right,
        Operator::ShiftLeft => left << right.min(32),
        Operator::ShiftRight => left >> right.min(32),
        Operator::BitAnd => left & right,
        Operator::BitOr => left | right,
        Operator::BitXor => left ^ right,
        Operator::And | Operator::Or | Operator::Equal | Operator::Unequal => {
            return Problem::Operand.at(at);
        }
    };
    // Beyond that, the result would depend on the operands' types, which are not tracked.
    match i32::try_from(number) {
        Ok(_) => Ok(Value::Int(number)),
        Err(_) => Problem::Feature("numbers beyond 32 bits", "超过 32 位的数").at(at),
    }
}

impl Machine<'_> {
    pub(super) fn apply(
        &mut self,
        operation: Operation,
        operands: &[Value],
        at: Position,
    ) -> Fallible<Value> {
        let int = |value: Value| integer(value, at);
        Ok(match (operation, operands) {
            (Operation::Slice, &[list, low]) => {
                let list = slice(list, at)?;
                window(list, int(low)?, list.len as i64, at)?
            }
            (Operation::Slice, &[list, low, high]) => {
                window(slice(list, at)?, int(low)?, int(high)?, at)?
            }
            (Operation::MakeSlice, &[zero, len @ capacity] | &[zero, len, capacity]) => {
                let whole = self.allocate(zero, int(capacity)?, at)?;
                window(whole, 0, int(len)?, at)?
            }
            (Operation::MakeMap, &[zero, ..]) => {
                let entries = Vec::new();
                self.maps.push(Map { zero, entries });
                Value::Map(self.maps.len() - 1)
            }
            (Operation::Append, [list, added @ ..]) => self.append(*list, added, at)?,
            (Operation::AppendAll, &[list, added]) => {
                let added = self.elements(slice(added, at)?).to_vec();
                self.append(list, &added, at)?
            }
            (Operation::Clone, &[list]) => self.apply(Operation::AppendAll, &[NIL, list], at)?,
            (Operation::Copy, &[to, from]) => {
                let to = slice(to, at)?;
                let from = slice(from, at)?;
                let len = to.len.min(from.len);
                self.spend(len, at)?;
                self.memory
                    .copy_within(from.start..from.start + len, to.start);
                Value::Int(len as i64)
            }
            (Operation::Len, &[Value::Map(map)]) => Value::Int(self.maps[map].entries.len() as i64),
            (Operation::Len, &[list]) => Value::Int(slice(list, at)?.len as i64),
            (Operation::Min, &[left, right]) => Value::Int(int(left)?.min(int(right)?)),
            (Operation::Max, &[left, right]) => Value::Int(int(left)?.max(int(right)?)),
            (Operation::Convert, &[number]) => Value::Int(int(number)?),
            (Operation::Panic, _) => return Problem::Panic("panic(..)").at(at),
            (Operation::Intn, &[bound]) => Value::Int(self.draw(int(bound)?, at)?),
            (Operation::Perm, &[len]) => {
                let list = self.identity(int(len)?, at)?;
                for i in 0..list.len {
                    let j = self.draw(i as i64 + 1, at)? as usize;
                    self.swap(list.start + i, list.start + j);
                }
                Value::Slice(list)
            }
            (Operation::Shuffle, &[len, swap]) => {
                if int(len)? < 0 {
                    return Problem::Panic("invalid argument to Shuffle").at(at);
                }
                for i in (1..int(len)?).rev() {
                    let j = self.draw(i + 1, at)?;
                    self.call(swap, &[Value::Int(i), Value::Int(j)], at)?;
                }
                NIL
            }
            (Operation::Swap, &[list, i, j]) => {
                self.swap(
                    Machine::element(list, i, at)?,
                    Machine::element(list, j, at)?,
                );
                NIL
            }
            _ => return Problem::Count.at(at),
        })
    }

    pub(super) fn draw(&mut self, bound: i64, at: Position) -> Fallible<i64> {
        if bound < 1 {
            return Problem::Panic(&format!("invalid argument to Intn ({bound})")).at(at);
        }
        match self.supply.draw(bound as u32) {
            Ok(value) => Ok(value.into()),
            Err(error) => Problem::Draw(error).at(at),
        }
    }

    /// A new slice of `0, 1, .., len-1`.
    pub(super) fn identity(&mut self, len: i64, at: Position) -> Fallible<Slice> {
        let list = self.allocate(NIL, len, at)?;
        for index in 0..list.len {
            self.memory[list.start + index] = Value::Int(index as i64);
        }
        Ok(list)
    }

    fn swap(&mut self, first: usize, second: usize) {
        let kept = self.memory[first];
        self.write(first, self.memory[second]);
        self.write(second, kept);
    }

    fn allocate(&mut self, zero: Value, len: i64, at: Position) -> Fallible<Slice> {
        let len = match len {
            ..0 => return Problem::Panic("makeslice: len out of range").at(at),
            0..=MAX_CAPACITY => len as usize,
            _ => return Problem::TooLarge.at(at),
        };
        self.spend(len, at)?;
        let start = self.memory.len();
        self.memory.resize(start + len, zero);
        Ok(Slice {
            start,
            len,
            capacity: len,
        })
    }

    /// Appends in place if the capacity allows, and otherwise to a copy with twice the capacity.
    fn append(&mut self, list: Value, added: &[Value], at: Position) -> Fallible<Value> {
        let old = slice(list, at)?;
        let len = old.len + added.len();
        let mut new = old;
        if len > old.capacity {
            new = self.allocate(NIL, len.max(2 * old.capacity) as i64, at)?;
            self.memory
                .copy_within(old.start..old.start + old.len, new.start);
        }
        self.spend(added.len(), at)?;
        self.memory[new.start + old.len..new.start + len].copy_from_slice(added);
        Ok(Value::Slice(Slice { len, ..new }))
    }
}

/// `list[low:high]`.
fn window(list: Slice, low: i64, high: i64, at: Position) -> Fallible<Value> {
    if low < 0 || low > high || high > list.capacity as i64 {
        return Problem::Panic(&format!("slice bounds out of range [{low}:{high}]")).at(at);
    }
    Ok(Value::Slice(Slice {
        start: list.start + low as usize,
        len: (high - low) as usize,
        capacity: list.capacity - low as usize,
    }))
}
