//! Translates a run of instructions for the register machine on the fast path of a process.
//!
//! A register is a place in the frame: a slot, or an operand above the slots. So nothing is pushed or popped, and an
//! operation absorbs the instructions that only fetch its operands or put its result away.
//!
//! ```text
//!   i--         Local, Constant, Binary, SetLocal      Add
//!   i < n       Local, Local, Binary, Unless           Compare
//!   a[i].x      Local, Local, Index, Offset, Load      Load
//! ```
//!
//! Between two operations, the frame is exactly as the instructions would have left it. An operation that meets anything
//! unusual, such as an index that is out of range, does nothing, and its instructions run one by one.

use std::cmp::Ordering;

use crate::Value;
use crate::code::{Code, Collection, Instruction, Operator};
use crate::types::{Numeric, Types};

/// The most instructions of a block. Blocks may overlap, so longer ones would take quadratic memory.
const LENGTH_MAX: usize = 100;

/// The operations from one position up to a jump, or to an instruction that has no operation.
#[derive(Clone, Debug)]
pub(crate) struct Block {
    pub(super) operations: Vec<Operation>,
    /// The height of the frame at its start, and the most that it reaches.
    pub(super) height: usize,
    pub(super) registers: usize,
}

/// A position in a function, and the height of the frame there.
#[derive(Clone, Copy, Debug)]
pub(super) struct Mark {
    pub at: usize,
    pub height: usize,
}

#[derive(Clone, Debug)]
pub(super) struct Operation {
    pub action: Action,
    /// The register of the result. For a jump, the position of its target.
    pub to: usize,
    /// Where its instructions start and end.
    pub start: Mark,
    pub end: Mark,
}

/// Operands are registers, unless their type says otherwise.
#[derive(Clone, Debug)]
#[repr(u8)]
pub(super) enum Action {
    Copy(usize),
    Constant(Value),
    /// Exchanges the result's register with the one below.
    Swap,
    Not(usize),
    Add(usize, Integer),
    Binary(Operator, Numeric, usize, Integer),
    /// Converts one type of integer to another.
    Convert(Numeric, usize),
    Length(usize),
    /// The cell of a struct at an offset.
    Part(usize, usize),
    /// The slice of an array with this length.
    View(usize, usize),
    /// The address of a place, or a byte of a string.
    Address(Place),
    Load {
        place: Place,
        may_change: bool,
        line: u32,
    },
    Store {
        value: usize,
        place: Place,
        line: u32,
    },
    Unless(usize),
    /// Jumps unless a comparison holds. It has a bit each for less, equal and greater.
    Compare(u8, usize, Integer),
    /// Jumps if a pointer is nil, or else if it is not.
    IfNil(bool, usize),
    Jump,
    /// Leaves its instruction to the stack machine.
    Step,
}

#[derive(Clone, Copy, Debug)]
pub(super) enum Integer {
    Register(usize),
    Constant(i32),
}

/// A cell at an offset from a pointer, or from an element of a slice.
#[derive(Clone, Copy, Debug)]
pub(super) struct Place {
    pub of: usize,
    /// The index, and the number of cells in an element.
    pub element: Option<(Integer, usize)>,
    pub offset: usize,
}

struct Translator<'c> {
    code: &'c Code,
    types: &'c Types,
    operations: Vec<Operation>,
    next: Mark,
    /// The start of the operation that is being made. It moves back over those that are absorbed.
    start: Mark,
}

impl Block {
    #[cold]
    #[inline(never)]
    pub(super) fn new(code: &Code, types: &Types, start: Mark) -> Block {
        let mut translator = Translator {
            code,
            types,
            operations: Vec::new(),
            next: start,
            start,
        };
        let mut registers = start.height;
        loop {
            let before = translator.next;
            translator.start = before;
            if before.at - start.at >= LENGTH_MAX || translator.translate().is_none() {
                (translator.next.at, translator.start) = (before.at + 1, before);
                translator.emit(Action::Step, 0);
            }
            registers = registers.max(translator.next.height);
            let last = translator.operations.last().map(|it| &it.action);
            if let Some(Action::Jump | Action::Step) = last {
                return Block {
                    operations: translator.operations,
                    height: start.height,
                    registers,
                };
            }
        }
    }
}

impl Translator<'_> {
    /// Translates the next instruction. Returns `None`, and absorbs nothing, if it has no operation.
    fn translate(&mut self) -> Option<()> {
        let (instruction, line) = &self.code.instructions[self.next.at];
        self.next.at += 1;
        let action = match *instruction {
            Instruction::Constant(ref value) => Action::Constant(value.clone()),
            Instruction::Local(slot) => Action::Copy(slot),
            Instruction::Duplicate => Action::Copy(self.next.height - 1),
            Instruction::Not => Action::Not(self.operand()),
            Instruction::Binary(operator, numeric) => return self.binary(operator, numeric),
            Instruction::Convert {
                from: Numeric::Signed(_) | Numeric::Unsigned(_),
                to: to @ (Numeric::Signed(_) | Numeric::Unsigned(_)),
                depth: 0,
            } => Action::Convert(to, self.operand()),
            Instruction::Collection(Collection::Length) => Action::Length(self.operand()),
            Instruction::Part(offset, 1) => Action::Part(self.operand(), offset),
            Instruction::View(length) => Action::View(self.operand(), length),
            Instruction::Offset(offset) => {
                let mut place = self.place();
                place.offset += offset;
                Action::Address(place)
            }
            Instruction::Collection(Collection::Index(cells)) => Action::Address(Place {
                element: Some((self.integer(), cells)),
                of: self.operand(),
                offset: 0,
            }),
            Instruction::Load(kind, may_change) if self.types.cells(kind) == 1 => Action::Load {
                place: self.place(),
                may_change,
                line: *line,
            },
            _ => return self.without_result(instruction, *line),
        };
        self.push(action);
        Some(())
    }

    fn without_result(&mut self, instruction: &Instruction, line: u32) -> Option<()> {
        match *instruction {
            Instruction::Drop => self.next.height -= 1,
            Instruction::Swap => self.swap(),
            Instruction::SetLocal(slot) => {
                let action = self.absorb(|action| Some(action.clone()));
                let action = action.unwrap_or_else(|| Action::Copy(self.operand()));
                self.emit(action, slot);
            }
            Instruction::Store(_) => {
                let (place, value) = (self.place(), self.operand());
                self.emit(Action::Store { value, place, line }, 0);
            }
            Instruction::Unless(target) => {
                let action = self.absorb(comparison);
                let action = action.unwrap_or_else(|| Action::Unless(self.operand()));
                self.emit(action, target);
            }
            Instruction::Jump(target) => self.emit(Action::Jump, target),
            _ => return None,
        }
        Some(())
    }

    fn binary(&mut self, operator: Operator, numeric: Numeric) -> Option<()> {
        let following = &self.code.instructions[self.next.at].0;
        match (self.producer(), following) {
            (Some(Action::Constant(Value::Nil)), Instruction::Unless(target)) => {
                self.absorb(|_| Some(()));
                self.next.at += 1;
                let action = Action::IfNil(operator == Operator::NotEqual, self.operand());
                self.emit(action, *target);
                return Some(());
            }
            (Some(Action::Constant(value)), _) if !matches!(value, Value::Int(_)) => return None,
            _ if matches!(numeric, Numeric::Float(_)) => return None,
            _ => {}
        }
        let (right, left) = (self.integer(), self.operand());
        self.push(match (operator, numeric, right) {
            (Operator::Add, Numeric::Signed(64), _) => Action::Add(left, right),
            (Operator::Subtract, Numeric::Signed(64), Integer::Constant(number @ 0..)) => {
                Action::Add(left, Integer::Constant(-number))
            }
            _ => Action::Binary(operator, numeric, left, right),
        });
        Some(())
    }

    /// A method's receiver and the method are usually fetched just before they are exchanged.
    fn swap(&mut self) {
        let (top, slots) = (self.next.height - 1, self.code.slots);
        let fetches = |operation: &Operation, to| match operation.action {
            Action::Copy(from) => operation.to == to && from < slots,
            Action::Constant(_) => operation.to == to,
            _ => false,
        };
        if let [.., first, second] = &mut self.operations[..]
            && fetches(first, top - 1)
            && fetches(second, top)
        {
            std::mem::swap(&mut first.action, &mut second.action);
            // The frame between the two is not as the instructions leave it.
            second.start = first.start;
        } else {
            self.emit(Action::Swap, top);
        }
    }

    fn emit(&mut self, action: Action, to: usize) {
        self.operations.push(Operation {
            action,
            to,
            start: self.start,
            end: self.next,
        });
    }

    fn push(&mut self, action: Action) {
        self.next.height += 1;
        self.emit(action, self.next.height - 1);
    }

    /// The last action, if it has produced the top operand and does nothing else.
    fn producer(&self) -> Option<&Action> {
        let last = self.operations.last()?;
        let is_other = matches!(
            last.action,
            Action::Swap
                | Action::Store { .. }
                | Action::Unless(_)
                | Action::Compare(..)
                | Action::IfNil(..)
        );
        (!is_other && last.to + 1 == self.next.height).then_some(&last.action)
    }

    /// Pops the top operand and takes back the action that produced it, if `convert` has a use for that.
    fn absorb<T>(&mut self, convert: impl FnOnce(&Action) -> Option<T>) -> Option<T> {
        let converted = convert(self.producer()?)?;
        self.start = self.operations.pop()?.start;
        self.next.height -= 1;
        Some(converted)
    }

    /// Pops an operand, and returns the register that has its value.
    fn operand(&mut self) -> usize {
        let slots = self.code.slots;
        let slot = self.absorb(|action| match *action {
            Action::Copy(from) if from < slots => Some(from),
            _ => None,
        });
        slot.unwrap_or_else(|| {
            self.next.height -= 1;
            self.next.height
        })
    }

    fn integer(&mut self) -> Integer {
        let constant = self.absorb(|action| match *action {
            Action::Constant(Value::Int(number)) => number.try_into().ok(),
            _ => None,
        });
        constant.map_or_else(|| Integer::Register(self.operand()), Integer::Constant)
    }

    /// Pops an address.
    fn place(&mut self) -> Place {
        let place = self.absorb(|action| match *action {
            Action::Address(place) => Some(place),
            _ => None,
        });
        place.unwrap_or_else(|| Place {
            of: self.operand(),
            element: None,
            offset: 0,
        })
    }
}

/// The jump that is taken unless this action gives true, if it compares integers by their signed values.
fn comparison(action: &Action) -> Option<Action> {
    let Action::Binary(operator, numeric, left, right) = *action else {
        return None;
    };
    let bit = |order| operator.compare(Some(order)).map(u8::from);
    let holds = bit(Ordering::Less)? | bit(Ordering::Equal)? << 1 | bit(Ordering::Greater)? << 2;
    (numeric != Numeric::Unsigned(64)).then_some(Action::Compare(holds, left, right))
}
