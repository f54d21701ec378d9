//! Common sequences of instructions, which the fast path of a process executes at once.
//!
//! ```text
//!   i--        Local, Constant, Binary, SetLocal     adds to the slot, and pushes nothing
//!   i < n      Local, Local, Binary, Unless          compares two slots, and jumps
//!   &a[i]      Local, Local, Index                   pushes only the address
//! ```
//!
//! A shortcut leaves the same stack as its instructions, and counts for as many. They stay in the code, so a jump may land
//! among them. They also run one by one if an operand is unusual, such as an index that is out of range.

use std::cmp::Ordering;

use super::operands::{assign, clear, overwrite, pop, push_with};
use crate::Value;
use crate::code::{Collection, Instruction, Operator};
use crate::types::Numeric;

/// The sequence that starts at one position of a function.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct Shortcut {
    /// The number of its instructions, or 0 if no sequence starts here.
    pub length: u8,
    action: Action,
    /// The slot of the first operand. `None` if that is on the stack.
    left: Option<u16>,
    /// The slot of the result. `None` if that is pushed.
    result: Option<u16>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq)]
#[repr(u8)]
enum Action {
    /// Pushes slots and constants.
    #[default]
    Push,
    /// Copies adjacent slots to later ones, as a function does with its parameters.
    Copy {
        from: u16,
        to: u16,
    },
    Add(Integer),
    Subtract(Integer),
    /// The address of a field at this offset.
    Field(u32),
    /// The address of a slice's element, which has this many cells.
    Element(u16, Integer),
    Compare(Branch, Integer),
    CompareWithNil(Branch),
}

/// A second operand.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Integer {
    Slot(u16),
    Constant(i32),
}

/// A jump that is taken unless a comparison holds.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Branch {
    /// Whether it holds if the first operand is less, equal and greater.
    holds: [bool; 3],
    target: u32,
}

impl Shortcut {
    /// The shortcut for each position of a function.
    pub(crate) fn all_of(code: &[(Instruction, u32)]) -> Vec<Shortcut> {
        let mut all = vec![Shortcut::default(); code.len()];
        for at in (0..code.len()).rev() {
            let (code, later) = (&code[at..], &all[at + 1..]);
            all[at] = Shortcut::operation(code, later).unwrap_or_else(|| {
                let found = Shortcut::copies(code, later).or_else(|| Shortcut::pushes(code, later));
                found.unwrap_or_default()
            });
        }
        all
    }

    fn new(action: Action, length: u8) -> Shortcut {
        Shortcut {
            length,
            action,
            ..Shortcut::default()
        }
    }

    /// `later` has the shortcuts of the following positions.
    fn operation(code: &[(Instruction, u32)], later: &[Shortcut]) -> Option<Shortcut> {
        if let ([(Instruction::Local(slot), _), ..], [next, ..]) = (code, later)
            && next.left.is_none()
            && !matches!(next.action, Action::Push | Action::Copy { .. })
        {
            return Some(Shortcut {
                length: next.length + 1,
                left: Some(u16::try_from(*slot).ok()?),
                ..*next
            });
        }
        let mut found = Shortcut::operation_on_stack(code)?;
        if let Some((Instruction::SetLocal(slot), _)) = code.get(usize::from(found.length))
            && !matches!(
                found.action,
                Action::Compare(..) | Action::CompareWithNil(_)
            )
        {
            found.result = Some(u16::try_from(*slot).ok()?);
            found.length += 1;
        }
        Some(found)
    }

    fn operation_on_stack(code: &[(Instruction, u32)]) -> Option<Shortcut> {
        use Instruction::{Binary, Constant, Offset, Unless};
        let [(first, _), rest @ ..] = code else {
            return None;
        };
        let (action, length) = match (first, rest) {
            (Offset(offset), _) => (Action::Field(u32::try_from(*offset).ok()?), 1),
            (_, [(Binary(Operator::Add, Numeric::Signed(64)), _), ..]) => {
                (Action::Add(Integer::of(first)?), 2)
            }
            (_, [(Binary(Operator::Subtract, Numeric::Signed(64)), _), ..]) => {
                (Action::Subtract(Integer::of(first)?), 2)
            }
            (_, [(Instruction::Collection(Collection::Index(cells)), _), ..]) => {
                let cells = u16::try_from(*cells).ok()?;
                (Action::Element(cells, Integer::of(first)?), 2)
            }
            (_, [(Binary(operator, numeric), _), (Unless(target), _), ..])
                if !matches!(numeric, Numeric::Unsigned(64) | Numeric::Float(_)) =>
            {
                let branch = Branch::of(*operator, *target)?;
                match first {
                    Constant(Value::Nil) => (Action::CompareWithNil(branch), 3),
                    _ => (Action::Compare(branch, Integer::of(first)?), 3),
                }
            }
            _ => return None,
        };
        Some(Shortcut::new(action, length))
    }

    fn copies(code: &[(Instruction, u32)], later: &[Shortcut]) -> Option<Shortcut> {
        use Instruction::{Local, SetLocal};
        let [(Local(from), _), (SetLocal(to), _), ..] = code else {
            return None;
        };
        let gap = to.checked_sub(*from).filter(|gap| *gap > 0)?;
        let (from, to) = (*from as u16, u16::try_from(to + 1).ok()? - 1);
        let adjacent = Action::Copy {
            from: from + 1,
            to: to + 1,
        };
        // No slot may be both read and written.
        let next = later.get(1);
        let next =
            next.filter(|next| next.action == adjacent && usize::from(next.length) / 2 < gap);
        let length = next.map_or(0, |next| next.length).checked_add(2)?;
        Some(Shortcut::new(Action::Copy { from, to }, length))
    }

    fn pushes(code: &[(Instruction, u32)], later: &[Shortcut]) -> Option<Shortcut> {
        let [(Instruction::Local(_) | Instruction::Constant(_), _), ..] = code else {
            return None;
        };
        let next = later.first().filter(|next| next.action == Action::Push);
        let length = next.map_or(0, |next| next.length).checked_add(1)?;
        Some(Shortcut::new(Action::Push, length))
    }

    /// Executes the sequence at position `at`, and returns the next position. `None` if it has done nothing. The slots of the
    /// frame start at `base`.
    #[inline(always)]
    pub(super) fn take(
        &self,
        code: &[(Instruction, u32)],
        at: usize,
        stack: &mut Vec<Value>,
        base: usize,
    ) -> Option<usize> {
        let length = usize::from(self.length);
        let next = at + length;
        match &self.action {
            Action::Push => {
                for (instruction, _) in &code[at..next] {
                    push_with(stack, || Value::Empty);
                    match (instruction, &mut stack[..]) {
                        (Instruction::Local(slot), [below @ .., top]) => {
                            assign(top, &below[base + slot]);
                        }
                        (Instruction::Constant(value), [.., top]) => assign(top, value),
                        _ => unreachable!("only slots and constants are pushed"),
                    }
                }
            }
            Action::Copy { from, to } => {
                let (below, places) = stack.split_at_mut(base + usize::from(*to));
                let values = &below[base + usize::from(*from)..][..length / 2];
                for (place, value) in places.iter_mut().zip(values) {
                    assign(place, value);
                }
            }
            Action::Add(right) | Action::Subtract(right) => {
                let (left, mut right) = self.integers(right, stack, base)?;
                if let Action::Subtract(_) = self.action {
                    right = right.wrapping_neg();
                }
                overwrite(
                    self.place(stack, base),
                    Value::Int(left.wrapping_add(right)),
                );
            }
            Action::Field(offset) => {
                let Value::Address(address) = *self.left(stack, base)? else {
                    return None;
                };
                let address = address + *offset as usize;
                overwrite(self.place(stack, base), Value::Address(address));
            }
            Action::Element(cells, index) => {
                let Value::Slice(slice) = self.left(stack, base)? else {
                    return None;
                };
                let index = usize::try_from(index.read(stack, base)?).ok();
                let index = index.filter(|index| *index < slice.length)?;
                let address = slice.address + index * usize::from(*cells);
                overwrite(self.place(stack, base), Value::Address(address));
            }
            Action::Compare(branch, right) => {
                let (left, right) = self.integers(right, stack, base)?;
                self.consume(stack);
                return Some(branch.follow(left.cmp(&right), next));
            }
            Action::CompareWithNil(branch) => {
                let order = match self.left(stack, base)? {
                    Value::Nil => Ordering::Equal,
                    Value::Address(_) => Ordering::Greater,
                    _ => return None,
                };
                self.consume(stack);
                return Some(branch.follow(order, next));
            }
        }
        Some(next)
    }

    #[inline(always)]
    fn left<'s>(&self, stack: &'s [Value], base: usize) -> Option<&'s Value> {
        match self.left {
            Some(slot) => stack.get(base + usize::from(slot)),
            None => stack.last(),
        }
    }

    #[inline(always)]
    fn integers(&self, right: &Integer, stack: &[Value], base: usize) -> Option<(i64, i64)> {
        match *self.left(stack, base)? {
            Value::Int(left) => Some((left, right.read(stack, base)?)),
            _ => None,
        }
    }

    /// Pops the first operand, if that is on the stack.
    #[inline(always)]
    fn consume(&self, stack: &mut Vec<Value>) {
        if self.left.is_none() {
            pop(stack);
        }
    }

    /// Makes room for the result, in a place that owns nothing.
    #[inline(always)]
    fn place<'s>(&self, stack: &'s mut Vec<Value>, base: usize) -> &'s mut Value {
        if let Some(slot) = self.result {
            self.consume(stack);
            let place = &mut stack[base + usize::from(slot)];
            clear(place);
            return place;
        }
        if self.left.is_some() {
            push_with(stack, || Value::Empty);
        }
        stack.last_mut().expect("the compiler counts the operands")
    }
}

impl Integer {
    fn of(instruction: &Instruction) -> Option<Integer> {
        match *instruction {
            Instruction::Local(slot) => slot.try_into().ok().map(Integer::Slot),
            Instruction::Constant(Value::Int(number)) => {
                number.try_into().ok().map(Integer::Constant)
            }
            _ => None,
        }
    }

    #[inline(always)]
    fn read(&self, stack: &[Value], base: usize) -> Option<i64> {
        match *self {
            Integer::Constant(number) => Some(number.into()),
            Integer::Slot(slot) => match stack.get(base + usize::from(slot)) {
                Some(Value::Int(number)) => Some(*number),
                _ => None,
            },
        }
    }
}

impl Branch {
    fn of(operator: Operator, target: usize) -> Option<Branch> {
        let holds = |order| operator.compare(Some(order));
        Some(Branch {
            holds: [
                holds(Ordering::Less)?,
                holds(Ordering::Equal)?,
                holds(Ordering::Greater)?,
            ],
            target: target.try_into().ok()?,
        })
    }

    #[inline(always)]
    fn follow(&self, order: Ordering, next: usize) -> usize {
        match self.holds[(order as isize + 1) as usize] {
            true => next,
            false => self.target as usize,
        }
    }
}
