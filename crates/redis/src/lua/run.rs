//! A script that runs.

use std::cell::RefCell;
use std::rc::Rc;

use super::Host;
use super::convert::to_reply;
use super::names;
use super::syntax::{Block, Expression, Function, Statement};
use super::value::{Closure, Place, Table, Value};
use crate::{Bytes, Reply};

mod expression;
use expression::{closure, described};

/// Statements and calls of a script, at most. A real server would go on, and answer nobody else.
const STEPS_MAX: usize = 5_000_000;
/// Calls may lie in each other so deep.
const CALLS_MAX: usize = 150;

/// The error that ended a script.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Raised {
    pub message: String,
    /// The line, if there is one.
    pub line: Option<u32>,
}

/// An error on its way: what was raised, and where.
pub struct Error {
    pub value: Value,
    pub line: u32,
}

pub type Done<T> = Result<T, Error>;

/// The control flow after a statement.
enum Flow {
    Next,
    Break,
    Return(Vec<Value>),
}

/// Runs a script with its keys and arguments.
pub fn run(
    script: &Rc<Function>,
    keys: &[Bytes],
    arguments: &[Bytes],
    host: &mut dyn Host,
) -> Result<Reply, Raised> {
    let list = |words: &[Bytes]| {
        let values = words.iter().map(Value::text).collect();
        Value::table(Table::of_list(values))
    };
    let mut globals = names::globals();
    globals.set(&Value::text("KEYS"), list(keys));
    globals.set(&Value::text("ARGV"), list(arguments));
    let mut machine = Machine {
        host,
        globals,
        steps: 0,
        depth: 0,
    };
    let closure = Closure {
        function: script.clone(),
        around: Vec::new(),
    };
    match machine.call_closure(&closure, Vec::new(), 1) {
        Ok(values) => Ok(to_reply(values.first().unwrap_or(&Value::Nil), 0)),
        Err(error) => Err(raised(&error)),
    }
}

fn raised(error: &Error) -> Raised {
    let own = match &error.value {
        Value::Table(table) => match table.borrow().field("err") {
            Value::Text(text) => Some(String::from_utf8_lossy(&text).into_owned()),
            _ => Some("ERR unknown error".to_string()),
        },
        _ => None,
    };
    let message = own.unwrap_or_else(|| {
        let shown = error.value.shown();
        format!("ERR {}", String::from_utf8_lossy(&shown))
    });
    Raised {
        message,
        line: Some(error.line),
    }
}

pub struct Machine<'h> {
    pub host: &'h mut dyn Host,
    globals: Table,
    steps: usize,
    depth: usize,
}

/// The variables that are in sight, the newest last.
struct Frame {
    variables: Vec<(Rc<str>, Place)>,
    /// How many of them belong to functions around this one.
    outer: usize,
    rest: Vec<Value>,
}

impl Frame {
    fn declare(&mut self, name: &Rc<str>, value: Value) {
        let place = Rc::new(RefCell::new(value));
        self.variables.push((name.clone(), place));
    }

    fn find(&self, name: &str) -> Option<(usize, &Place)> {
        let mut variables = self.variables.iter().enumerate().rev();
        let (at, (_, place)) = variables.find(|(_, (known, _))| **known == *name)?;
        Some((at, place))
    }
}

/// An error of Lua's own, with its place.
pub fn error(line: u32, message: impl AsRef<str>) -> Error {
    Error {
        value: Value::text(format!("user_script:{line}: {}", message.as_ref())),
        line,
    }
}

impl Machine<'_> {
    fn step(&mut self, line: u32) -> Done<()> {
        self.steps += 1;
        match self.steps > STEPS_MAX {
            true => Err(error(
                line,
                format!("it does not end within {STEPS_MAX} steps"),
            )),
            false => Ok(()),
        }
    }

    fn call_closure(
        &mut self,
        closure: &Closure,
        arguments: Vec<Value>,
        line: u32,
    ) -> Done<Vec<Value>> {
        self.step(line)?;
        if self.depth == CALLS_MAX {
            return Err(error(line, "stack overflow"));
        }
        let function = &closure.function;
        let mut frame = Frame {
            variables: closure.around.clone(),
            outer: closure.around.len(),
            rest: Vec::new(),
        };
        let mut arguments = arguments.into_iter();
        for name in &function.parameters {
            frame.declare(name, arguments.next().unwrap_or(Value::Nil));
        }
        if function.takes_rest {
            frame.rest = arguments.collect();
        }
        self.depth += 1;
        let flow = self.block(&function.body, &mut frame);
        self.depth -= 1;
        Ok(match flow? {
            Flow::Return(values) => values,
            _ => Vec::new(),
        })
    }

    pub fn call(&mut self, function: &Value, arguments: Vec<Value>, line: u32) -> Done<Vec<Value>> {
        match function {
            Value::Function(closure) => self.call_closure(closure, arguments, line),
            Value::Native(native) => {
                self.step(line)?;
                native.call(self, arguments, line)
            }
            other => Err(error(
                line,
                format!("attempt to call a {} value", other.kind()),
            )),
        }
    }

    fn block(&mut self, block: &Block, frame: &mut Frame) -> Done<Flow> {
        let variables = frame.variables.len();
        let mut flow = Flow::Next;
        for statement in block {
            flow = self.statement(statement, frame)?;
            if !matches!(flow, Flow::Next) {
                break;
            }
        }
        frame.variables.truncate(variables);
        Ok(flow)
    }

    fn statement(&mut self, statement: &Statement, frame: &mut Frame) -> Done<Flow> {
        match statement {
            Statement::Local(names, values) => {
                let values = self.values(values, frame)?;
                let values = values.into_iter().chain(std::iter::repeat(Value::Nil));
                for (name, value) in names.iter().zip(values) {
                    frame.declare(name, value);
                }
            }
            Statement::LocalFunction(name, function) => {
                frame.declare(name, Value::Nil);
                let closure = closure(function, frame);
                let (_, place) = frame.find(name).expect("it was just declared");
                *place.borrow_mut() = closure;
            }
            Statement::Assign(places, values, line) => {
                let values = self.values(values, frame)?;
                let values = values.into_iter().chain(std::iter::repeat(Value::Nil));
                for (place, value) in places.iter().zip(values) {
                    self.assign(place, value, frame, *line)?;
                }
            }
            Statement::Call(call) => {
                self.all(call, frame)?;
            }
            Statement::Do(block) => return self.block(block, frame),
            Statement::While(condition, block) => {
                while self.one(condition, frame)?.is_true() {
                    self.step(0)?;
                    match self.block(block, frame)? {
                        Flow::Next => {}
                        Flow::Break => break,
                        returned => return Ok(returned),
                    }
                }
            }
            Statement::Repeat(block, condition) => loop {
                self.step(0)?;
                // What the block declares can be seen by the condition.
                let variables = frame.variables.len();
                let mut flow = Flow::Next;
                for statement in block {
                    flow = self.statement(statement, frame)?;
                    if !matches!(flow, Flow::Next) {
                        break;
                    }
                }
                let is_over = matches!(flow, Flow::Next) && self.one(condition, frame)?.is_true();
                frame.variables.truncate(variables);
                match flow {
                    Flow::Next if is_over => break,
                    Flow::Next => {}
                    Flow::Break => break,
                    returned => return Ok(returned),
                }
            },
            Statement::If(branches, otherwise) => {
                for (condition, block) in branches {
                    if self.one(condition, frame)?.is_true() {
                        return self.block(block, frame);
                    }
                }
                return self.block(otherwise, frame);
            }
            Statement::Count(name, bounds, block, line) => {
                return self.count(name, bounds, block, frame, *line);
            }
            Statement::Each(names, values, block, line) => {
                return self.each(names, values, block, frame, *line);
            }
            Statement::Return(values) => return Ok(Flow::Return(self.values(values, frame)?)),
            Statement::Break => return Ok(Flow::Break),
        }
        Ok(Flow::Next)
    }

    fn count(
        &mut self,
        name: &Rc<str>,
        bounds: &[Expression; 3],
        block: &Block,
        frame: &mut Frame,
        line: u32,
    ) -> Done<Flow> {
        let mut numbers = [0.0; 3];
        let names = ["initial", "limit", "step"].iter();
        for ((number, bound), what) in numbers.iter_mut().zip(bounds).zip(names) {
            let value = self.one(bound, frame)?.number();
            let what = if *what == "initial" {
                "initial value"
            } else {
                what
            };
            *number = value.ok_or_else(|| error(line, format!("'for' {what} must be a number")))?;
        }
        let [mut at, end, step] = numbers;
        while if step > 0.0 { at <= end } else { at >= end } {
            self.step(line)?;
            let variables = frame.variables.len();
            frame.declare(name, Value::Number(at));
            let flow = self.block(block, frame)?;
            frame.variables.truncate(variables);
            match flow {
                Flow::Next => {}
                Flow::Break => break,
                returned => return Ok(returned),
            }
            at += step;
        }
        Ok(Flow::Next)
    }

    fn each(
        &mut self,
        names: &[Rc<str>],
        values: &[Expression],
        block: &Block,
        frame: &mut Frame,
        line: u32,
    ) -> Done<Flow> {
        let mut values = self.values(values, frame)?.into_iter();
        let mut next = || values.next().unwrap_or(Value::Nil);
        let (function, state, mut control) = (next(), next(), next());
        loop {
            self.step(line)?;
            let came = self.call(&function, vec![state.clone(), control], line)?;
            control = came.first().cloned().unwrap_or(Value::Nil);
            if control == Value::Nil {
                return Ok(Flow::Next);
            }
            let variables = frame.variables.len();
            let came = came.into_iter().chain(std::iter::repeat(Value::Nil));
            for (name, value) in names.iter().zip(came) {
                frame.declare(name, value);
            }
            let flow = self.block(block, frame)?;
            frame.variables.truncate(variables);
            match flow {
                Flow::Next => {}
                Flow::Break => return Ok(Flow::Next),
                returned => return Ok(returned),
            }
        }
    }

    fn assign(
        &mut self,
        place: &Expression,
        value: Value,
        frame: &mut Frame,
        line: u32,
    ) -> Done<()> {
        match place {
            Expression::Name(name, _) => match frame.find(name) {
                Some((_, place)) => *place.borrow_mut() = value,
                None => return Err(error(line, "Attempt to modify a readonly table")),
            },
            Expression::Index(table, key, line) => {
                let held = self.one(table, frame)?;
                let key = self.one(key, frame)?;
                let Value::Table(held) = held else {
                    let what = described("index", &held, table, frame);
                    return Err(error(*line, what));
                };
                if held.borrow().is_readonly {
                    return Err(error(*line, "Attempt to modify a readonly table"));
                }
                if !held.borrow_mut().set(&key, value) {
                    let what = if key == Value::Nil { "nil" } else { "NaN" };
                    return Err(error(*line, format!("table index is {what}")));
                }
            }
            other => panic!("{other:?} is no place"),
        }
        Ok(())
    }
}
