//! Runs a compiled Go program once.
//!
//! Variables and the elements of slices are cells of one memory, which only grows during a run. So slices share their
//! elements, and closures their variables, as in Go.

use super::operations::{binary, boolean, integer, slice};
use super::problem::{Fallible, Problem};
use super::tokens::Position;
use super::tree::{
    Code, Expression, Form, Function, NIL, Operation, Operator, Slice, Statement, Target, Value,
};
use crate::script::OPERATIONS;
use crate::script::language::DrawSource;

/// The deepest nesting of blocks and expressions, over all calls. A recursive shuffle of 100 elements fits.
const MAX_DEPTH: usize = 320;

/// The cell that receives what is assigned to `_`.
const BLANK: usize = 0;

pub(super) struct Machine<'a> {
    code: &'a Code,
    pub supply: &'a mut DrawSource,
    pub memory: Vec<Value>,
    /// The cell of each variable in scope.
    variables: Vec<usize>,
    pub maps: Vec<Map>,
    closures: Vec<Closure<'a>>,
    /// The writes to elements, if the run is watched.
    writes: Vec<Write>,
    pub steps: u64,
    depth: usize,
}

pub(super) struct Map {
    pub zero: Value,
    /// Each key with the cell of its value.
    pub entries: Vec<(Value, usize)>,
}

struct Closure<'a> {
    function: &'a Function,
    variables: Vec<usize>,
}

struct Write {
    cell: usize,
    old: Value,
    new: Value,
}

/// How a statement ends.
enum Flow {
    Next,
    Break,
    Continue,
    Return(Value),
}

/// The target of an assignment, with its operands evaluated.
#[derive(Clone, Copy)]
enum Place {
    New,
    Variable(usize),
    Element(usize),
    Entry(usize, Value),
}

impl<'a> Machine<'a> {
    pub(super) fn new(code: &'a Code, supply: &'a mut DrawSource) -> Machine<'a> {
        Machine {
            code,
            supply,
            memory: vec![NIL],
            variables: Vec::new(),
            maps: Vec::new(),
            closures: Vec::new(),
            writes: Vec::new(),
            steps: 0,
            depth: 0,
        }
    }

    /// Runs the program on the list `0, 1, .., n-1`, and returns its result.
    pub(super) fn shuffle(&mut self, n: usize, k: u32) -> Fallible<Vec<Value>> {
        const START: Position = (1, 1);
        let list = self.identity(n as i64, START)?;
        let arguments = [
            Value::Slice(list),
            Value::Int(n as i64),
            Value::Int(k.into()),
        ];
        let result = self.enter(&self.code.start, Vec::new(), &arguments, START)?;
        let result = slice(result, START)?;
        self.report_swaps(result);
        Ok(self.elements(result).to_vec())
    }

    /// Two writes in a row that exchange their values are a swap, with or without a temporary variable.
    fn report_swaps(&mut self, result: Slice) {
        let position = |write: &Write| {
            write
                .cell
                .checked_sub(result.start)
                .filter(|&index| index < result.len)
        };
        let mut writes = &self.writes[..];
        while let [first, second, ..] = writes {
            let is_swap = first.old == second.new && first.new == second.old;
            if let (true, Some(i), Some(j)) = (is_swap, position(first), position(second)) {
                self.supply.swaps.push((i, j));
            }
            writes = &writes[1 + usize::from(is_swap)..];
        }
    }

    pub(super) fn elements(&self, slice: Slice) -> &[Value] {
        &self.memory[slice.start..][..slice.len]
    }

    pub(super) fn write(&mut self, cell: usize, new: Value) {
        let old = std::mem::replace(&mut self.memory[cell], new);
        if self.supply.watched {
            self.writes.push(Write { cell, old, new });
        }
    }

    /// Counts operations, and stops a program that has used up its share.
    pub(super) fn spend(&mut self, steps: usize, at: Position) -> Fallible<()> {
        self.steps += steps as u64;
        match self.steps > OPERATIONS {
            true => Problem::Endless.at(at),
            false => Ok(()),
        }
    }

    fn new_cell(&mut self, value: Value) -> usize {
        self.memory.push(value);
        self.memory.len() - 1
    }

    fn declare(&mut self, value: Value) {
        let cell = self.new_cell(value);
        self.variables.push(cell);
    }

    pub(super) fn call(
        &mut self,
        callee: Value,
        arguments: &[Value],
        at: Position,
    ) -> Fallible<Value> {
        match (callee, arguments) {
            (Value::Generator, &[bound]) => self.draw(integer(bound, at)?, at).map(Value::Int),
            (Value::Function(index), _) => {
                let function = self.code.functions[index].as_ref();
                let function = function.expect("every function that is named is compiled");
                self.enter(function, Vec::new(), arguments, at)
            }
            (Value::Closure(index), _) => {
                let Closure {
                    function,
                    variables,
                } = &self.closures[index];
                self.enter(function, variables.clone(), arguments, at)
            }
            _ => Problem::Operand.at(at),
        }
    }

    fn enter(
        &mut self,
        function: &'a Function,
        captured: Vec<usize>,
        arguments: &[Value],
        at: Position,
    ) -> Fallible<Value> {
        if arguments.len() != function.parameters {
            return Problem::Count.at(at);
        }
        let caller = std::mem::replace(&mut self.variables, captured);
        arguments
            .iter()
            .for_each(|&argument| self.declare(argument));
        let flow = self.block(&function.body)?;
        self.variables = caller;
        Ok(match flow {
            Flow::Return(value) => value,
            _ => NIL,
        })
    }

    fn block(&mut self, statements: &'a [Statement]) -> Fallible<Flow> {
        let outer = self.variables.len();
        let mut flow = Flow::Next;
        self.depth += 1;
        for statement in statements {
            flow = self.execute(statement)?;
            if !matches!(flow, Flow::Next) {
                break;
            }
        }
        self.depth -= 1;
        self.variables.truncate(outer);
        Ok(flow)
    }

    fn execute(&mut self, statement: &'a Statement) -> Fallible<Flow> {
        match statement {
            Statement::Block(statements) => return self.block(statements),
            Statement::Evaluate(expression) => drop(self.evaluate(expression)?),
            Statement::Assign(targets, values) => self.assign(targets, values)?,
            Statement::Update(operator, target, operand) => {
                let place = self.place(target)?;
                let operand = self.evaluate(operand)?;
                let value = binary(*operator, self.load(place), operand, target.at)?;
                self.store(place, value);
            }
            Statement::If(condition, then, otherwise) => {
                let branch = if self.holds(condition)? {
                    then
                } else {
                    otherwise
                };
                return self.block(branch);
            }
            Statement::Loop {
                first_variable,
                condition,
                post,
                body,
            } => {
                while self.holds(condition)? {
                    match self.block(body)? {
                        Flow::Break => break,
                        Flow::Next | Flow::Continue => {}
                        returned => return Ok(returned),
                    }
                    // Since Go 1.22, each iteration has its own variables.
                    for index in *first_variable..self.variables.len() {
                        self.variables[index] = self.new_cell(self.memory[self.variables[index]]);
                        self.steps += 1;
                    }
                    self.block(post)?;
                }
            }
            Statement::Range { from, over, body } => return self.range(from, over, body),
            Statement::Break => return Ok(Flow::Break),
            Statement::Continue => return Ok(Flow::Continue),
            Statement::Return(value) => return self.evaluate(value).map(Flow::Return),
        }
        Ok(Flow::Next)
    }

    fn range(
        &mut self,
        from: &'a Expression,
        over: &'a Expression,
        body: &'a [Statement],
    ) -> Fallible<Flow> {
        let from = integer(self.evaluate(from)?, from.at)?;
        let (end, list) = match self.evaluate(over)? {
            Value::Int(end) => (end, None),
            Value::Slice(list) if from == 0 => (list.len as i64, Some(list)),
            Value::Map(_) => return Problem::Feature("loops over a map", "遍历 map").at(over.at),
            _ => return Problem::Operand.at(over.at),
        };
        let outer = self.variables.len();
        for index in from..end {
            self.spend(1, over.at)?;
            self.declare(Value::Int(index));
            self.declare(list.map_or(NIL, |list| self.elements(list)[index as usize]));
            let flow = self.block(body)?;
            self.variables.truncate(outer);
            match flow {
                Flow::Break => break,
                Flow::Next | Flow::Continue => {}
                returned => return Ok(returned),
            }
        }
        Ok(Flow::Next)
    }

    /// As in Go: first the indices on the left and the values on the right, then the assignments from left to right.
    fn assign(&mut self, targets: &'a [Target], sources: &'a [Expression]) -> Fallible<()> {
        let mut places = Vec::with_capacity(targets.len());
        for target in targets {
            places.push(match target {
                Target::New => Place::New,
                Target::Blank => Place::Variable(BLANK),
                Target::Existing(expression) => self.place(expression)?,
            });
        }
        let at = sources[0].at;
        let values = match sources {
            _ if sources.len() == targets.len() => self.evaluate_all(sources)?,
            [lookup] if targets.len() == 2 && matches!(lookup.form, Form::Index(_)) => {
                let place @ Place::Entry(map, key) = self.place(lookup)? else {
                    return Problem::Count.at(at);
                };
                vec![
                    self.load(place),
                    Value::Bool(self.entry(map, key).is_some()),
                ]
            }
            _ => return Problem::Count.at(at),
        };
        for (place, value) in places.into_iter().zip(values) {
            self.store(place, value);
        }
        Ok(())
    }

    fn place(&mut self, expression: &'a Expression) -> Fallible<Place> {
        let at = expression.at;
        match &expression.form {
            Form::Variable(index) => Ok(Place::Variable(self.variables[*index])),
            Form::Index(operands) => {
                match (self.evaluate(&operands[0])?, self.evaluate(&operands[1])?) {
                    (Value::Map(map), key) => {
                        // A lookup scans the entries.
                        self.spend(self.maps[map].entries.len() / 8, at)?;
                        Ok(Place::Entry(map, key))
                    }
                    (list, index) => Machine::element(list, index, at).map(Place::Element),
                }
            }
            _ => Problem::Operand.at(at),
        }
    }

    /// The cell of `list[index]`.
    pub(super) fn element(list: Value, index: Value, at: Position) -> Fallible<usize> {
        let Slice { start, len, .. } = slice(list, at)?;
        match integer(index, at)? {
            index if (0..len as i64).contains(&index) => Ok(start + index as usize),
            index => {
                Problem::Panic(&format!("index out of range [{index}] with length {len}")).at(at)
            }
        }
    }

    fn entry(&self, map: usize, key: Value) -> Option<usize> {
        let mut entries = self.maps[map].entries.iter();
        entries
            .find(|(known, _)| *known == key)
            .map(|&(_, cell)| cell)
    }

    fn load(&self, place: Place) -> Value {
        match place {
            Place::New => NIL,
            Place::Variable(cell) | Place::Element(cell) => self.memory[cell],
            Place::Entry(map, key) => {
                (self.entry(map, key)).map_or(self.maps[map].zero, |cell| self.memory[cell])
            }
        }
    }

    fn store(&mut self, place: Place, value: Value) {
        match place {
            Place::New => self.declare(value),
            Place::Variable(cell) => self.memory[cell] = value,
            Place::Element(cell) => self.write(cell, value),
            Place::Entry(map, key) => match self.entry(map, key) {
                Some(cell) => self.memory[cell] = value,
                None => {
                    let cell = self.new_cell(value);
                    self.maps[map].entries.push((key, cell));
                }
            },
        }
    }

    fn holds(&mut self, condition: &'a Expression) -> Fallible<bool> {
        boolean(self.evaluate(condition)?, condition.at)
    }

    fn evaluate_all(&mut self, expressions: &'a [Expression]) -> Fallible<Vec<Value>> {
        let mut values = Vec::with_capacity(expressions.len());
        for expression in expressions {
            values.push(self.evaluate(expression)?);
        }
        Ok(values)
    }

    fn evaluate(&mut self, expression: &'a Expression) -> Fallible<Value> {
        let at = expression.at;
        self.spend(1, at)?;
        if self.depth > MAX_DEPTH {
            return Problem::TooDeep.at(at);
        }
        self.depth += 1;
        let value = match &expression.form {
            Form::Constant(value) => *value,
            Form::Variable(_) | Form::Index(_) => {
                let place = self.place(expression)?;
                self.load(place)
            }
            Form::Closure(function) => {
                self.spend(self.variables.len(), at)?;
                let variables = self.variables.clone();
                self.closures.push(Closure {
                    function,
                    variables,
                });
                Value::Closure(self.closures.len() - 1)
            }
            Form::Binary(operator, operands) => {
                let [left, right] = &**operands;
                match operator {
                    Operator::And => Value::Bool(self.holds(left)? && self.holds(right)?),
                    Operator::Or => Value::Bool(self.holds(left)? || self.holds(right)?),
                    _ => binary(*operator, self.evaluate(left)?, self.evaluate(right)?, at)?,
                }
            }
            Form::Apply(operation, operands) => {
                let operands = self.evaluate_all(operands)?;
                match (operation, &operands[..]) {
                    // Apart from the others, so that recursion does not pile up their stack frame.
                    (Operation::Call, [callee, rest @ ..]) => self.call(*callee, rest, at)?,
                    _ => self.apply(*operation, &operands, at)?,
                }
            }
        };
        self.depth -= 1;
        Ok(value)
    }
}
