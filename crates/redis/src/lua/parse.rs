//! From words to syntax, with the messages of Lua's own parser.

use std::rc::Rc;

use super::lex::{Placed, Token, tokens, wrong};
use super::syntax::{Block, Expression, Function, Statement};

/// Brackets and blocks may lie in each other so deep.
const DEPTH_MAX: usize = 150;

/// Reads a script.
pub fn parse(text: &[u8]) -> Result<Rc<Function>, String> {
    let mut parser = Parser {
        tokens: tokens(text)?,
        at: 0,
        depth: 0,
        loops: 0,
        has_rest: vec![true],
    };
    let body = parser.block()?;
    if *parser.peek() != Token::End {
        return Err(parser.near("'<eof>' expected"));
    }
    Ok(Rc::new(Function {
        parameters: Vec::new(),
        takes_rest: true,
        body,
    }))
}

type Read<T> = Result<T, String>;

struct Parser {
    tokens: Vec<Placed>,
    at: usize,
    depth: usize,
    /// Loops around this place: `break` needs one.
    loops: usize,
    /// Whether the functions around this place take `...`.
    has_rest: Vec<bool>,
}

impl Parser {
    fn peek(&self) -> &Token {
        &self.tokens[self.at].token
    }

    fn line(&self) -> u32 {
        self.tokens[self.at].line
    }

    fn next(&mut self) -> Token {
        let token = self.peek().clone();
        self.at = (self.at + 1).min(self.tokens.len() - 1);
        token
    }

    fn near(&self, message: &str) -> String {
        wrong(self.line(), message, &self.tokens[self.at].shown)
    }

    fn is(&self, sign: &str) -> bool {
        matches!(self.peek(), Token::Sign(next) if *next == sign)
    }

    fn takes(&mut self, sign: &str) -> bool {
        let is = self.is(sign);
        if is {
            self.next();
        }
        is
    }

    fn expect(&mut self, sign: &str) -> Read<()> {
        match self.takes(sign) {
            true => Ok(()),
            false => Err(self.near(&format!("'{sign}' expected"))),
        }
    }

    /// Expects a closing token; the error names the opening line if that is another.
    fn close(&mut self, sign: &str, opened: &str, line: u32) -> Read<()> {
        if self.takes(sign) {
            return Ok(());
        }
        let message = match line == self.line() {
            true => format!("'{sign}' expected"),
            false => format!("'{sign}' expected (to close '{opened}' at line {line})"),
        };
        Err(self.near(&message))
    }

    fn name(&mut self) -> Read<Rc<str>> {
        match self.peek().clone() {
            Token::Name(name) => {
                self.next();
                Ok(name.into())
            }
            _ => Err(self.near("'<name>' expected")),
        }
    }

    fn block(&mut self) -> Read<Block> {
        self.deeper()?;
        let mut block = Block::new();
        while !["end", "else", "elseif", "until"]
            .iter()
            .any(|sign| self.is(sign))
            && *self.peek() != Token::End
        {
            let is_last = self.is("return") || self.is("break");
            block.push(self.statement()?);
            self.takes(";");
            if is_last {
                break;
            }
        }
        self.depth -= 1;
        Ok(block)
    }

    fn deeper(&mut self) -> Read<()> {
        self.depth += 1;
        match self.depth > DEPTH_MAX {
            true => Err(format!(
                "user_script:{}: chunk has too many syntax levels",
                self.line()
            )),
            false => Ok(()),
        }
    }

    fn body_of_loop(&mut self) -> Read<Block> {
        self.loops += 1;
        let block = self.block();
        self.loops -= 1;
        block
    }

    fn statement(&mut self) -> Read<Statement> {
        let line = self.line();
        let Token::Sign(word) = *self.peek() else {
            return self.simple();
        };
        match word {
            "if" => self.branch(line),
            "while" => {
                self.next();
                let condition = self.expression()?;
                self.expect("do")?;
                let body = self.body_of_loop()?;
                self.close("end", "while", line)?;
                Ok(Statement::While(condition, body))
            }
            "do" => {
                self.next();
                let body = self.block()?;
                self.close("end", "do", line)?;
                Ok(Statement::Do(body))
            }
            "for" => self.cycle(line),
            "repeat" => {
                self.next();
                let body = self.body_of_loop()?;
                self.close("until", "repeat", line)?;
                Ok(Statement::Repeat(body, self.expression()?))
            }
            "function" => {
                self.next();
                let mut place = Expression::Name(self.name()?, line);
                while self.takes(".") {
                    let field = Expression::Text(self.name()?.as_bytes().to_vec());
                    place = Expression::Index(Box::new(place), Box::new(field), line);
                }
                let function = Expression::Function(self.function(line)?);
                Ok(Statement::Assign(vec![place], vec![function], line))
            }
            "local" => {
                self.next();
                if self.takes("function") {
                    let name = self.name()?;
                    return Ok(Statement::LocalFunction(name, self.function(line)?));
                }
                let names = self.names()?;
                let values = if self.takes("=") {
                    self.expressions()?
                } else {
                    Vec::new()
                };
                Ok(Statement::Local(names, values))
            }
            "return" => {
                self.next();
                let is_empty = self.is(";")
                    || ["end", "else", "elseif", "until"]
                        .iter()
                        .any(|sign| self.is(sign))
                    || *self.peek() == Token::End;
                let values = if is_empty {
                    Vec::new()
                } else {
                    self.expressions()?
                };
                Ok(Statement::Return(values))
            }
            "break" => {
                self.next();
                match self.loops {
                    0 => Err(self.near("no loop to break")),
                    _ => Ok(Statement::Break),
                }
            }
            _ => self.simple(),
        }
    }

    fn branch(&mut self, line: u32) -> Read<Statement> {
        let mut branches = Vec::new();
        loop {
            self.next(); // `if` or `elseif`
            let condition = self.expression()?;
            self.expect("then")?;
            branches.push((condition, self.block()?));
            if !self.is("elseif") {
                break;
            }
        }
        let otherwise = if self.takes("else") {
            self.block()?
        } else {
            Block::new()
        };
        self.close("end", "if", line)?;
        Ok(Statement::If(branches, otherwise))
    }

    fn cycle(&mut self, line: u32) -> Read<Statement> {
        self.next();
        let first = self.name()?;
        if self.takes("=") {
            let from = self.expression()?;
            self.expect(",")?;
            let to = self.expression()?;
            let step = match self.takes(",") {
                true => self.expression()?,
                false => Expression::Number(1.0),
            };
            self.expect("do")?;
            let body = self.body_of_loop()?;
            self.close("end", "for", line)?;
            return Ok(Statement::Count(first, [from, to, step], body, line));
        }
        let mut names = vec![first];
        while self.takes(",") {
            names.push(self.name()?);
        }
        if !self.takes("in") {
            return Err(self.near("'=' or 'in' expected"));
        }
        let values = self.expressions()?;
        self.expect("do")?;
        let body = self.body_of_loop()?;
        self.close("end", "for", line)?;
        Ok(Statement::Each(names, values, body, line))
    }

    /// A call, or an assignment.
    fn simple(&mut self) -> Read<Statement> {
        let line = self.line();
        let first = self.suffixed()?;
        if matches!(first, Expression::Call(..) | Expression::Method(..))
            && !self.is("=")
            && !self.is(",")
        {
            return Ok(Statement::Call(first));
        }
        let mut places = vec![first];
        while self.takes(",") {
            places.push(self.suffixed()?);
        }
        let is_place = |it: &Expression| matches!(it, Expression::Name(..) | Expression::Index(..));
        if !places.iter().all(is_place) {
            return Err(self.near("syntax error"));
        }
        self.expect("=")?;
        Ok(Statement::Assign(places, self.expressions()?, line))
    }

    fn names(&mut self) -> Read<Vec<Rc<str>>> {
        let mut names = vec![self.name()?];
        while self.takes(",") {
            names.push(self.name()?);
        }
        Ok(names)
    }

    /// From the bracket on.
    fn function(&mut self, line: u32) -> Read<Rc<Function>> {
        self.expect("(")?;
        let mut parameters = Vec::new();
        let mut takes_rest = false;
        while !self.is(")") {
            if self.takes("...") {
                takes_rest = true;
                break;
            }
            parameters.push(self.name()?);
            if !self.takes(",") {
                break;
            }
        }
        self.expect(")")?;
        let loops = std::mem::take(&mut self.loops);
        self.has_rest.push(takes_rest);
        let body = self.block()?;
        self.has_rest.pop();
        self.loops = loops;
        self.close("end", "function", line)?;
        Ok(Rc::new(Function {
            parameters,
            takes_rest,
            body,
        }))
    }

    fn expressions(&mut self) -> Read<Vec<Expression>> {
        let mut expressions = vec![self.expression()?];
        while self.takes(",") {
            expressions.push(self.expression()?);
        }
        Ok(expressions)
    }

    fn expression(&mut self) -> Read<Expression> {
        self.binary(0)
    }

    /// Operators that bind tighter than `least`.
    fn binary(&mut self, least: u8) -> Read<Expression> {
        /// How tightly a unary operator binds.
        const UNARY: u8 = 8;
        self.deeper()?;
        let line = self.line();
        let mut left = match *self.peek() {
            Token::Sign(sign @ ("not" | "-" | "#")) => {
                self.next();
                Expression::Unary(sign, Box::new(self.binary(UNARY)?), line)
            }
            _ => self.primary()?,
        };
        while let Token::Sign(sign) = *self.peek()
            && let Some((to_left, to_right)) = binding(sign)
            && to_left > least
        {
            let line = self.line();
            self.next();
            let right = self.binary(to_right)?;
            left = Expression::Binary(sign, Box::new(left), Box::new(right), line);
        }
        self.depth -= 1;
        Ok(left)
    }

    fn primary(&mut self) -> Read<Expression> {
        let line = self.line();
        let simple = match self.peek().clone() {
            Token::Number(number) => Expression::Number(number),
            Token::Text(text) => Expression::Text(text),
            Token::Sign("nil") => Expression::Nil,
            Token::Sign("true") => Expression::Truth(true),
            Token::Sign("false") => Expression::Truth(false),
            Token::Sign("...") => {
                if self.has_rest.last() != Some(&true) {
                    return Err(self.near("cannot use '...' outside a vararg function"));
                }
                Expression::Rest
            }
            Token::Sign("{") => return self.table(),
            Token::Sign("function") => {
                self.next();
                return Ok(Expression::Function(self.function(line)?));
            }
            _ => return self.suffixed(),
        };
        self.next();
        Ok(simple)
    }

    /// A name or brackets, and what hangs on them.
    fn suffixed(&mut self) -> Read<Expression> {
        let line = self.line();
        let mut place = match self.peek().clone() {
            Token::Name(name) => {
                self.next();
                Expression::Name(name.into(), line)
            }
            Token::Sign("(") => {
                self.next();
                let inner = self.expression()?;
                self.close(")", "(", line)?;
                Expression::One(Box::new(inner))
            }
            _ => return Err(self.near("unexpected symbol")),
        };
        loop {
            let line = self.line();
            if self.takes(".") {
                let name = Expression::Text(self.name()?.as_bytes().to_vec());
                place = Expression::Index(Box::new(place), Box::new(name), line);
            } else if self.takes("[") {
                let key = self.expression()?;
                self.expect("]")?;
                place = Expression::Index(Box::new(place), Box::new(key), line);
            } else if self.takes(":") {
                let name = self.name()?;
                let arguments = self.arguments()?;
                place = Expression::Method(Box::new(place), name, arguments, line);
            } else if self.is("(") || self.is("{") || matches!(self.peek(), Token::Text(_)) {
                let arguments = self.arguments()?;
                place = Expression::Call(Box::new(place), arguments, line);
            } else {
                return Ok(place);
            }
        }
    }

    fn arguments(&mut self) -> Read<Vec<Expression>> {
        let line = self.line();
        if let Token::Text(text) = self.peek().clone() {
            self.next();
            return Ok(vec![Expression::Text(text)]);
        }
        if self.is("{") {
            return Ok(vec![self.table()?]);
        }
        if !self.takes("(") {
            return Err(self.near("function arguments expected"));
        }
        let arguments = if self.is(")") {
            Vec::new()
        } else {
            self.expressions()?
        };
        self.close(")", "(", line)?;
        Ok(arguments)
    }

    fn table(&mut self) -> Read<Expression> {
        let line = self.line();
        self.expect("{")?;
        let mut fields = Vec::new();
        while !self.is("}") {
            let is_named = matches!(self.peek(), Token::Name(_))
                && matches!(&self.tokens[self.at + 1].token, Token::Sign("="));
            let key = if is_named {
                let name = Expression::Text(self.name()?.as_bytes().to_vec());
                self.expect("=")?;
                Some(name)
            } else if self.takes("[") {
                let key = self.expression()?;
                self.expect("]")?;
                self.expect("=")?;
                Some(key)
            } else {
                None
            };
            fields.push((key, self.expression()?));
            if !self.takes(",") && !self.takes(";") {
                break;
            }
        }
        self.close("}", "{", line)?;
        Ok(Expression::Table(fields))
    }
}

/// How tightly an operator binds to its left and to its right.
fn binding(sign: &str) -> Option<(u8, u8)> {
    Some(match sign {
        "or" => (1, 1),
        "and" => (2, 2),
        "<" | ">" | "<=" | ">=" | "~=" | "==" => (3, 3),
        ".." => (5, 4),
        "+" | "-" => (6, 6),
        "*" | "/" | "%" => (7, 7),
        "^" => (10, 9),
        _ => return None,
    })
}
