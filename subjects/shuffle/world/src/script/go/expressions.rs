//! Parses expressions, and decides what each name means.

use super::file::UNNAMED;
use super::parser::{INTEGERS, Parser, Type};
use super::problem::{Fallible, Problem};
use super::tokens::{Position, Token, is_among};
use super::tree::{Expression, Form, LIST, NIL, Operation, Operator, Value};

/// The methods of `math/rand` and `math/rand/v2` that draw below a bound.
const BOUNDED_DRAWS: &str = "Intn IntN Int31n Int32N Int63n Int64N N";
const WIDE_DRAWS: &str = "Int Int31 Int32 Int63 Int64 Uint32 Uint64 Float32 Float64";

/// A binary operator and its precedence.
pub(super) fn operator(text: &str) -> Option<(Operator, u8)> {
    const ALL: [(&str, Operator, u8); 18] = [
        ("||", Operator::Or, 1),
        ("&&", Operator::And, 2),
        ("==", Operator::Equal, 3),
        ("!=", Operator::Unequal, 3),
        ("<", Operator::Less, 3),
        ("<=", Operator::AtMost, 3),
        (">", Operator::Greater, 3),
        (">=", Operator::AtLeast, 3),
        ("+", Operator::Add, 4),
        ("-", Operator::Subtract, 4),
        ("|", Operator::BitOr, 4),
        ("^", Operator::BitXor, 4),
        ("*", Operator::Multiply, 5),
        ("/", Operator::Divide, 5),
        ("%", Operator::Remainder, 5),
        ("<<", Operator::ShiftLeft, 5),
        (">>", Operator::ShiftRight, 5),
        ("&", Operator::BitAnd, 5),
    ];
    let (_, operator, precedence) = ALL.iter().find(|(sign, ..)| *sign == text)?;
    Some((*operator, *precedence))
}

impl<'a> Parser<'a> {
    pub(super) fn expression(&mut self) -> Fallible<Expression> {
        self.binary(0)
    }

    /// Parses a list with commas between its expressions.
    pub(super) fn expressions(&mut self) -> Fallible<Vec<Expression>> {
        let mut all = vec![self.expression()?];
        while self.accept(",") && !is_among(self.peek().text, ") }") {
            all.push(self.expression()?);
        }
        Ok(all)
    }

    /// Parses an expression whose operators bind more tightly than `floor`.
    fn binary(&mut self, floor: u8) -> Fallible<Expression> {
        let mut left = self.unary()?;
        while let Some((operator, precedence)) = operator(self.peek().text)
            && precedence > floor
        {
            let at = self.take().at;
            left = Form::Binary(operator, Box::new([left, self.binary(precedence)?])).at(at);
        }
        Ok(left)
    }

    fn unary(&mut self) -> Fallible<Expression> {
        self.descend()?;
        let Token { text, at } = self.peek();
        let expression = match text {
            "-" | "!" => {
                self.next += 1;
                let (operator, left) = match text {
                    "-" => (Operator::Subtract, Value::Int(0)),
                    _ => (Operator::Equal, Value::Bool(false)),
                };
                let operands = [Form::Constant(left).at(at), self.unary()?];
                Form::Binary(operator, Box::new(operands)).at(at)
            }
            "*" | "&" => return Problem::Feature("pointers", "指针").at(at),
            _ => self.postfix()?,
        };
        self.nesting -= 1;
        Ok(expression)
    }

    fn postfix(&mut self) -> Fallible<Expression> {
        let at = self.peek().at;
        let mut left = self.operand()?.at(at);
        loop {
            let form = if self.accept("(") {
                Form::Apply(Operation::Call, self.arguments(vec![left], ")")?)
            } else if self.accept("[") {
                self.subscript(left)?
            } else if self.is_at(".") {
                return Problem::Feature("fields and methods", "字段和方法").at(self.peek().at);
            } else {
                return Ok(left);
            };
            left = form.at(at);
        }
    }

    /// Adds the expressions up to the closing bracket to `operands`.
    fn arguments(
        &mut self,
        mut operands: Vec<Expression>,
        close: &str,
    ) -> Fallible<Vec<Expression>> {
        if !self.is_at(close) {
            operands.extend(self.expressions()?);
        }
        self.expect(close)?;
        Ok(operands)
    }

    fn subscript(&mut self, left: Expression) -> Fallible<Form> {
        let index = match self.is_at(":") {
            true => Form::Constant(Value::Int(0)).at(left.at),
            false => self.expression()?,
        };
        if self.accept(":") {
            let operands = self.arguments(vec![left, index], "]")?;
            return Ok(Form::Apply(Operation::Slice, operands));
        }
        self.expect("]")?;
        Ok(Form::Index(Box::new([left, index])))
    }

    fn operand(&mut self) -> Fallible<Form> {
        let Token { text, at } = self.peek();
        if self.peek().is_name() {
            return self.named();
        }
        if self.accept("(") {
            let inner = self.expression()?;
            self.expect(")")?;
            return Ok(inner.form);
        }
        if self.accept("func") {
            let signature = self.signature()?;
            return Ok(Form::Closure(self.function(&signature)?));
        }
        if is_among(text, "[ map") {
            return self.literal(at);
        }
        if text.starts_with(['"', '`', '\'']) {
            return Problem::Feature("strings", "字符串").at(at);
        }
        // A leading zero makes a number octal.
        match text.parse::<i32>() {
            Ok(number) if number == 0 || !text.starts_with('0') => {
                self.next += 1;
                Ok(Form::Constant(Value::Int(number.into())))
            }
            _ => self.refuse(),
        }
    }

    /// Parses `[]T{..}`, `[]T(x)` or `map[K]V{}`.
    fn literal(&mut self, at: Position) -> Fallible<Form> {
        if let Type::Map(zero) = self.kind()? {
            self.expect("{")?;
            self.expect("}")?;
            return Ok(Form::Apply(
                Operation::MakeMap,
                vec![Form::Constant(zero).at(at)],
            ));
        }
        if self.is_at("(") {
            return self.operand();
        }
        self.expect("{")?;
        let operands = self.arguments(vec![Form::Constant(NIL).at(at)], "}")?;
        Ok(Form::Apply(Operation::Append, operands))
    }

    fn named(&mut self) -> Fallible<Form> {
        let Token { text: name, at } = self.take();
        if let Some(index) = self.variable(name).filter(|_| name != "_") {
            return Ok(Form::Variable(index));
        }
        let mut declarations = self.declarations.iter();
        if let Some(index) =
            declarations.position(|function| function.name.text == name && !function.is_method)
        {
            self.declarations[index].is_called = true;
            return Ok(Form::Constant(Value::Function(index)));
        }
        if self.is_at("(") {
            return self.library_call(name, at);
        }
        Ok(match name {
            "true" | "false" => Form::Constant(Value::Bool(name == "true")),
            "nil" => Form::Constant(NIL),
            "rand.Intn" | "rand.IntN" => Form::Constant(Value::Generator),
            _ if self.is_bare && self.variables[LIST] == UNNAMED && self.is_used_as_list(name) => {
                self.variables[LIST] = name;
                Form::Variable(LIST)
            }
            _ if name.contains('.') => return Problem::Unsupported(name).at(at),
            _ => return Problem::Undeclared(name).at(at),
        })
    }

    /// Whether the text indexes the name or takes its length anywhere. `a` is the list in any case.
    fn is_used_as_list(&self, name: &str) -> bool {
        let shows_it = |three: &[Token]| match [three[0].text, three[1].text, three[2].text] {
            ["len" | "swap" | "slices.Clone", "(", used] | [used, "[" | "...", _] => used == name,
            _ => false,
        };
        name == "a" || self.tokens.windows(3).any(shows_it)
    }

    /// Parses the call of a function that the program does not declare.
    fn library_call(&mut self, name: &str, at: Position) -> Fallible<Form> {
        let method = name.rsplit_once('.').map_or("", |(_, method)| method);
        // A generator that the program implements must not be mistaken for the trial's.
        let is_own = |name: &str| {
            (self.declarations.iter())
                .any(|function| function.is_method && function.name.text == name)
        };
        let operation = match (name, method) {
            _ if is_own(method) && !name.starts_with("rand.") => {
                return Problem::Feature("calls of methods", "方法调用").at(at);
            }
            ("make", _) => return self.make(),
            ("rand.New", _) | (_, "Seed") => return self.seeding(name, at),
            ("panic", _) => {
                self.skip()?;
                return Ok(Form::Apply(Operation::Panic, Vec::new()));
            }
            ("len", _) => Operation::Len,
            ("append", _) => Operation::Append,
            ("copy", _) => Operation::Copy,
            ("min", _) => Operation::Min,
            ("max", _) => Operation::Max,
            ("slices.Clone", _) => Operation::Clone,
            ("swap", _) => Operation::Swap,
            ("rand" | "intn", _) => Operation::Intn,
            (_, "Perm") => Operation::Perm,
            (_, "Shuffle") => Operation::Shuffle,
            _ if is_among(name, INTEGERS) => Operation::Convert,
            _ if is_among(method, BOUNDED_DRAWS) => Operation::Intn,
            _ if is_among(method, WIDE_DRAWS) => return Problem::WideDraw(name).at(at),
            _ => return Problem::Unsupported(name).at(at),
        };
        self.expect("(")?;
        let operands = self.expressions()?;
        let is_spread = operation == Operation::Append && self.accept("...");
        self.expect(")")?;
        let operation = if is_spread {
            Operation::AppendAll
        } else {
            operation
        };
        Ok(Form::Apply(operation, operands))
    }

    fn make(&mut self) -> Fallible<Form> {
        self.expect("(")?;
        let first = self.peek();
        let (operation, zero) = match self.kind()? {
            Type::Slice(zero) => (Operation::MakeSlice, zero),
            Type::Map(zero) => (Operation::MakeMap, zero),
            _ => return Problem::Unsupported(first.text).at(first.at),
        };
        self.accept(",");
        let operands = self.arguments(vec![Form::Constant(zero).at(first.at)], ")")?;
        Ok(Form::Apply(operation, operands))
    }

    /// A generator that is seeded from the clock's nanoseconds stands for the trial's. Any other seed may repeat
    /// between calls, and ignoring it would make such a shuffle look fair.
    fn seeding(&mut self, name: &str, at: Position) -> Fallible<Form> {
        let start = self.next;
        self.skip()?;
        let seed = &self.tokens[start..self.next];
        let is_clock = seed.iter().any(|token| token.text == "UnixNano");
        match is_clock && seed.iter().all(|token| operator(token.text).is_none()) {
            true => Ok(Form::Constant(Value::Generator)),
            false => Problem::OwnSeed(name).at(at),
        }
    }
}
