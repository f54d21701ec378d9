//! The calls and the operand stack of a goroutine.

use super::{Frame, Machine, Wait};
use crate::Value;
use crate::code::{Code, Instruction};

impl<'p> Machine<'p> {
    pub(super) fn code(&self, frame: &Frame) -> &'p Code {
        &self.program.functions[frame.function]
    }

    pub(super) fn next_of(&self, goroutine: usize) -> Option<&'p Instruction> {
        let frame = self.state.goroutines[goroutine].frames.last()?;
        Some(&self.code(frame).instructions[frame.at].0)
    }

    /// The user's line for the instruction that is `before` positions before a goroutine's next one.
    pub(super) fn line_before(&self, goroutine: usize, before: usize) -> u32 {
        let frame = self.state.goroutines[goroutine]
            .frames
            .last()
            .expect("it is not over");
        self.line_in(frame, before)
    }

    /// Like [`Machine::line_before`], in any frame.
    pub(super) fn line_in(&self, frame: &Frame, before: usize) -> u32 {
        match self.code(frame).instructions[frame.at.saturating_sub(before)].1 {
            0 => frame.origin,
            line => line,
        }
    }

    /// The line of a goroutine's next step, or of the one in which it is blocked.
    pub(super) fn line_of(&self, goroutine: usize) -> u32 {
        self.line_before(
            goroutine,
            usize::from(self.state.goroutines[goroutine].wait != Wait::Ready),
        )
    }

    pub(super) fn frame(&mut self, goroutine: usize) -> &mut Frame {
        self.state.goroutines[goroutine]
            .frames
            .last_mut()
            .expect("it is not over")
    }

    pub(super) fn push(&mut self, goroutine: usize, value: Value) {
        self.state.goroutines[goroutine].stack.push(value);
    }

    pub(super) fn push_int(&mut self, goroutine: usize, number: usize) {
        self.push(goroutine, Value::Int(number as i64));
    }

    pub(super) fn pop(&mut self, goroutine: usize) -> Value {
        self.state.goroutines[goroutine].stack.pop()
    }

    pub(super) fn pop_many(&mut self, goroutine: usize, count: usize) -> Vec<Value> {
        self.state.goroutines[goroutine].stack.pop_many(count)
    }

    /// The value at this depth of the stack.
    pub(super) fn peek(&self, goroutine: usize, depth: usize) -> &Value {
        &self.top(goroutine, depth + 1)[0]
    }

    pub(super) fn top(&self, goroutine: usize, count: usize) -> &[Value] {
        let stack = &self.state.goroutines[goroutine].stack;
        &stack[stack.len() - count..]
    }

    pub(super) fn peek_mut(&mut self, goroutine: usize, depth: usize) -> &mut Value {
        let stack = &mut self.state.goroutines[goroutine].stack;
        stack
            .iter_mut()
            .nth_back(depth)
            .expect("the compiler counts the operands")
    }
}
