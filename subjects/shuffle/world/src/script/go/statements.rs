//! Parses statements and function bodies.

use super::expressions::operator;
use super::parser::{Parser, Signature, Type};
use super::problem::{Fallible, Problem};
use super::tokens::{Token, is_among};
use super::tree::{Expression, Form, Function, NIL, Operator, Statement, Target, Value};

impl<'a> Parser<'a> {
    /// Parses the body of a function with this signature.
    pub(super) fn function(&mut self, signature: &Signature<'a>) -> Fallible<Function> {
        let mut fields = signature.parameters.iter().chain(&signature.results);
        if let Some(field) = fields.find(|field| field.kind == Type::OtherNumber) {
            return other_number(field.name);
        }
        let outer = self.open_scope();
        let was_in_loop = std::mem::take(&mut self.is_in_loop);
        let outer_result = self.result.take();
        let names = signature.parameters.iter().map(|field| field.name.text);
        self.variables.extend(names);
        let mut body = Vec::new();
        match signature.results[..] {
            [] => {}
            [result] => {
                self.result = Some(self.variables.len());
                // A result without a name has its type's name, which must not hide a conversion.
                let name = result.name.text;
                self.variables
                    .push(if name.starts_with("int") { "_" } else { name });
                let zero = Form::Constant(result.kind.zero()).at(result.name.at);
                body.push(Statement::Assign(vec![Target::New], vec![zero]));
            }
            [_, second, ..] => {
                return Problem::Feature("functions with several results", "有多个返回值的函数")
                    .at(second.name.at);
            }
        }
        body.extend(self.braces()?);
        self.result = outer_result;
        self.is_in_loop = was_in_loop;
        self.close_scope(outer);
        let parameters = signature.parameters.len();
        Ok(Function { parameters, body })
    }

    fn braces(&mut self) -> Fallible<Vec<Statement>> {
        self.expect("{")?;
        let mut statements = Vec::new();
        while !self.accept("}") {
            if self.peek().is_semicolon() {
                self.next += 1;
            } else {
                statements.push(self.terminated_statement()?);
            }
        }
        Ok(statements)
    }

    fn block(&mut self) -> Fallible<Vec<Statement>> {
        let outer = self.open_scope();
        let statements = self.braces()?;
        self.close_scope(outer);
        Ok(statements)
    }

    /// Parses a statement, and checks that it ends there.
    pub(super) fn terminated_statement(&mut self) -> Fallible<Statement> {
        let statement = self.statement()?;
        match self.is_at_end_of_statement() {
            true => Ok(statement),
            false => self.refuse(),
        }
    }

    fn is_at_end_of_statement(&self) -> bool {
        self.peek().is_semicolon() || self.is_at("}")
    }

    fn statement(&mut self) -> Fallible<Statement> {
        self.descend()?;
        let first = self.take();
        let statement = match first.text {
            "if" => self.conditional()?,
            "for" => self.repetition()?,
            "var" | "const" | "let" => self.variables()?,
            "break" | "continue" if self.peek().is_name() => return labels(self.peek()),
            "break" if self.is_in_loop => Statement::Break,
            "continue" if self.is_in_loop => Statement::Continue,
            "return" if self.is_at_end_of_statement() => {
                let result = self.result.map_or(Form::Constant(NIL), Form::Variable);
                Statement::Return(result.at(first.at))
            }
            "return" => Statement::Return(self.expression()?),
            "{" => {
                self.next -= 1;
                Statement::Block(self.block()?)
            }
            _ if self.is_at(":") => return labels(first),
            "while" | "loop" | "fn" if self.peek().is_name() || self.is_at("{") => {
                return Problem::Unsupported(first.text).at(first.at);
            }
            _ => {
                self.next -= 1;
                self.simple()?
            }
        };
        self.nesting -= 1;
        Ok(statement)
    }

    fn names(&mut self) -> Fallible<Vec<&'a str>> {
        let mut names = vec![self.name()?.text];
        while self.accept(",") {
            names.push(self.name()?.text);
        }
        Ok(names)
    }

    /// The token after the list of names that starts here.
    fn after_names(&self) -> usize {
        let mut distance = 0;
        while self.ahead(distance).is_name() && self.ahead(distance + 1).text == "," {
            distance += 2;
        }
        distance + usize::from(self.ahead(distance).is_name())
    }

    /// Parses what follows `var`.
    fn variables(&mut self) -> Fallible<Statement> {
        if self.is_at("(") {
            return Problem::Feature("grouped declarations", "成组的声明").at(self.peek().at);
        }
        let names = self.names()?;
        let first = self.peek();
        let kind = if self.is_at("=") {
            Type::Other
        } else {
            self.kind()?
        };
        if kind == Type::OtherNumber {
            return other_number(first);
        }
        let zero = |_| Form::Constant(kind.zero()).at(first.at);
        let values = match self.accept("=") {
            true => self.expressions()?,
            false => names.iter().map(zero).collect(),
        };
        let targets = names.iter().map(|_| Target::New).collect();
        self.variables.extend(names);
        Ok(Statement::Assign(targets, values))
    }

    /// Parses an assignment, a short declaration or an expression.
    fn simple(&mut self) -> Fallible<Statement> {
        let at = self.peek().at;
        if self.ahead(self.after_names()).text == ":=" {
            let names = self.names()?;
            self.next += 1;
            // The new variables are not yet in scope on the right.
            let values = self.expressions()?;
            let mut targets = Vec::new();
            for name in names {
                targets.push(
                    match self.variable(name).filter(|&index| index >= self.scope) {
                        Some(index) => Target::Existing(Form::Variable(index).at(at)),
                        None => {
                            self.variables.push(name);
                            Target::New
                        }
                    },
                );
            }
            return Ok(Statement::Assign(targets, values));
        }
        let mut targets = Vec::new();
        while targets.is_empty() || self.accept(",") {
            targets.push(match self.accept("_") {
                true => Target::Blank,
                false => Target::Existing(self.expression()?),
            });
        }
        if self.accept("=") {
            return Ok(Statement::Assign(targets, self.expressions()?));
        }
        let (Some(Target::Existing(left)), true) = (targets.pop(), targets.is_empty()) else {
            return self.refuse();
        };
        let sign = self.peek().text;
        let one = Form::Constant(Value::Int(1)).at(at);
        Ok(if self.accept("++") {
            Statement::Update(Operator::Add, left, one)
        } else if self.accept("--") {
            Statement::Update(Operator::Subtract, left, one)
        } else if let Some((operator, _)) = sign.strip_suffix('=').and_then(operator) {
            self.next += 1;
            Statement::Update(operator, left, self.expression()?)
        } else {
            Statement::Evaluate(left)
        })
    }

    /// Parses what follows `if`.
    fn conditional(&mut self) -> Fallible<Statement> {
        let outer = self.open_scope();
        let mut statements = Vec::new();
        let condition = match self.simple()? {
            Statement::Evaluate(condition) if self.is_at("{") => condition,
            initial => {
                statements.push(initial);
                self.expect(";")?;
                self.expression()?
            }
        };
        let then = self.block()?;
        let otherwise = match self.accept("else") {
            true if is_among(self.peek().text, "if {") => vec![self.statement()?],
            true => return self.refuse(),
            false => Vec::new(),
        };
        self.close_scope(outer);
        statements.push(Statement::If(condition, then, otherwise));
        Ok(Statement::Block(statements))
    }

    /// Parses what follows `for`.
    fn repetition(&mut self) -> Fallible<Statement> {
        let outer = self.open_scope();
        let was_in_loop = std::mem::replace(&mut self.is_in_loop, true);
        let sign = self.after_names();
        let is_range = self.is_at("range")
            || self.ahead(sign).text == "in"
            || self.ahead(sign + 1).text == "range";
        let statement = if is_range {
            self.range()?
        } else {
            self.clauses()?
        };
        self.is_in_loop = was_in_loop;
        self.close_scope(outer);
        Ok(statement)
    }

    fn range(&mut self) -> Fallible<Statement> {
        let at = self.peek().at;
        let mut names = if self.is_at("range") {
            Vec::new()
        } else {
            self.names()?
        };
        if names.len() > 2 {
            return Problem::Count.at(at);
        }
        let from: Expression;
        if self.accept("in") {
            from = self.expression()?;
            self.expect("..")?;
        } else {
            if !names.is_empty() {
                self.expect(":=")?;
            }
            self.expect("range")?;
            from = Form::Constant(Value::Int(0)).at(at);
        }
        let over = self.expression()?;
        names.resize(2, "_");
        self.variables.extend(names);
        let body = self.block()?;
        Ok(Statement::Range { from, over, body })
    }

    /// Parses a loop with three clauses, with a condition alone, or with neither.
    fn clauses(&mut self) -> Fallible<Statement> {
        let first_variable = self.variables.len();
        let mut condition = Form::Constant(Value::Bool(true)).at(self.peek().at);
        let mut statements = Vec::new();
        let mut post = Vec::new();
        if !is_among(self.peek().text, "; {") {
            match self.simple()? {
                Statement::Evaluate(only) if self.is_at("{") => condition = only,
                initial if self.is_at(";") => statements.push(initial),
                _ => return self.refuse(),
            }
        }
        if self.accept(";") {
            if !self.is_at(";") {
                condition = self.expression()?;
            }
            self.expect(";")?;
            if self.ahead(self.after_names()).text == ":=" {
                self.next += self.after_names();
                return self.refuse();
            }
            if !self.is_at("{") {
                post.push(self.simple()?);
            }
        }
        let body = self.block()?;
        statements.push(Statement::Loop {
            first_variable,
            condition,
            post,
            body,
        });
        Ok(Statement::Block(statements))
    }
}

fn labels<T>(token: Token) -> Fallible<T> {
    Problem::Feature("labels", "标签").at(token.at)
}

fn other_number<T>(token: Token) -> Fallible<T> {
    Problem::Feature(
        "numbers other than int, int32 and int64",
        " int、int32 和 int64 以外的数值类型",
    )
    .at(token.at)
}
