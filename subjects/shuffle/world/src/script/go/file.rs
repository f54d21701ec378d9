//! The top level of a Go text: its functions, and the bare code or the function that is the shuffle.
//!
//! Only the functions that the shuffle calls are compiled, so a pasted file may hold others, such as `main`.

use std::ops::Range;

use super::parser::{Field, Parser, Signature, Type};
use super::problem::{Fallible, Problem};
use super::tokens::{Token, is_among};
use super::tree::{Code, Form, Function, LENGTH, LIST, Operation, SWAPS, Statement, Value};

/// The name of the list until bare code uses it. No token has this text.
pub(super) const UNNAMED: &str = " ";

pub(super) struct Declaration<'a> {
    pub name: Token<'a>,
    pub is_method: bool,
    pub is_called: bool,
    signature: Signature<'a>,
    /// The tokens of its body, with the braces.
    body: Range<usize>,
}

pub(super) fn compile<'a>(tokens: &'a [Token<'a>]) -> Fallible<Code> {
    let mut parser = Parser::new(tokens);
    let statements = parser.outline()?;
    let is_code = |&start: &usize| !is_among(tokens[start].text, "var const");
    let is_alone = parser.declarations.is_empty() && !statements.is_empty();
    let is_bare = is_alone || statements.iter().any(is_code);
    let body = match is_bare {
        true => parser.bare_code(&statements)?,
        false => parser.call_of_shuffle()?,
    };
    parser.is_bare = false;
    let mut functions = Vec::from_iter(parser.declarations.iter().map(|_| None));
    while let Some(index) = (0..functions.len())
        .find(|&index| parser.declarations[index].is_called && functions[index].is_none())
    {
        let declaration = &parser.declarations[index];
        let signature = declaration.signature.clone();
        parser.next = declaration.body.start;
        parser.variables.clear();
        functions[index] = Some(parser.function(&signature)?);
    }
    let start = Function {
        parameters: SWAPS + 1,
        body,
    };
    Ok(Code { functions, start })
}

impl<'a> Parser<'a> {
    /// Collects the declared functions. Returns the first token of each statement outside them.
    fn outline(&mut self) -> Fallible<Vec<usize>> {
        let mut statements = Vec::new();
        while !self.is_at("") {
            if self.peek().is_semicolon() {
                self.next += 1;
            } else if self.accept("func") {
                self.declaration()?;
            } else {
                if !is_among(self.peek().text, "package import type") {
                    statements.push(self.next);
                }
                while !self.peek().ends_line() {
                    self.skip()?;
                }
            }
        }
        Ok(statements)
    }

    fn declaration(&mut self) -> Fallible<()> {
        let is_method = self.is_at("(");
        if is_method {
            self.skip()?;
        }
        let name = self.name()?;
        let first = self.next;
        if self.is_at("[") {
            self.skip()?;
        }
        let generics = &self.tokens[first..self.next];
        let mut signature = self.signature()?;
        // In `[S ~[]E, E any](list S)`, the list's type has a name.
        if generics.iter().any(|token| token.text == "~") {
            for fields in [&mut signature.parameters, &mut signature.results] {
                if let Some(field) = fields.iter_mut().find(|field| field.kind == Type::Other) {
                    field.kind = Type::Slice(field.kind.zero());
                }
            }
        }
        let start = self.next;
        if !self.is_at("{") {
            return self.refuse();
        }
        self.skip()?;
        self.declarations.push(Declaration {
            name,
            is_method,
            is_called: false,
            signature,
            body: start..self.next,
        });
        Ok(())
    }

    fn bare_code(&mut self, starts: &[usize]) -> Fallible<Vec<Statement>> {
        self.is_bare = true;
        self.variables = vec![UNNAMED, "n", "k"];
        self.result = Some(LIST);
        self.open_scope();
        let mut body = Vec::new();
        for &start in starts {
            self.next = start;
            while !self.peek().ends_line() {
                body.push(self.terminated_statement()?);
                self.accept(";");
            }
        }
        let at = self.tokens[starts[0]].at;
        let returns = matches!(body.last(), Some(Statement::Return(_)));
        if self.variables[LIST] == UNNAMED && !returns {
            return Problem::NoList.at(at);
        }
        body.push(Statement::Return(Form::Variable(LIST).at(at)));
        Ok(body)
    }

    /// The code that calls the shuffle, and returns its result or else the list.
    fn call_of_shuffle(&mut self) -> Fallible<Vec<Statement>> {
        let index = self.shuffle()?;
        let shuffle = &mut self.declarations[index];
        shuffle.is_called = true;
        let at = shuffle.name.at;
        let mut operands = vec![Form::Constant(Value::Function(index)).at(at)];
        let parameters = &shuffle.signature.parameters;
        let list = parameters.iter().position(|field| field.kind.is_slice());
        for (place, Field { name, kind }) in parameters.iter().enumerate() {
            let argument = match kind {
                _ if list == Some(place) => Form::Variable(LIST),
                Type::Generator => Form::Constant(Value::Generator),
                Type::Int if is_among(name.text, "n size length") => Form::Variable(LENGTH),
                Type::Int if is_among(name.text, "k swaps") => Form::Variable(SWAPS),
                _ => return Problem::Parameter(name.text).at(name.at),
            };
            operands.push(argument.at(at));
        }
        let call = Form::Apply(Operation::Call, operands).at(at);
        Ok(match shuffle.signature.results.is_empty() {
            true => vec![
                Statement::Evaluate(call),
                Statement::Return(Form::Variable(LIST).at(at)),
            ],
            false => vec![Statement::Return(call)],
        })
    }

    /// The index of the shuffle: a function that changes or returns a slice, and is not a helper of another such one.
    /// If there are several, it is the one with "shuffle" in its name.
    fn shuffle(&self) -> Fallible<usize> {
        let all = &self.declarations;
        let fits = |&index: &usize| match &all[index].signature.results[..] {
            [] => (all[index].signature.parameters.iter()).any(|field| field.kind.is_slice()),
            [result, ..] => result.kind.is_slice(),
        };
        let calls = |caller: usize, callee: usize| {
            let mut body = self.tokens[all[caller].body.clone()].iter();
            caller != callee && body.any(|token| token.text == all[callee].name.text)
        };
        let fitting = || (0..all.len()).filter(fits);
        let is_outermost = |&index: &usize| !fitting().any(|caller| calls(caller, index));
        let mut found: Vec<usize> = fitting().filter(is_outermost).collect();
        let is_named = |&index: &usize| {
            all[index]
                .name
                .text
                .to_ascii_lowercase()
                .contains("shuffle")
        };
        if found.iter().any(is_named) {
            found.retain(is_named);
        }
        match found[..] {
            [] => Problem::NoList.at(all.first().map_or((1, 1), |first| first.name.at)),
            [only] => Ok(only),
            [first, second, ..] => {
                Problem::TwoShuffles(all[first].name.text, all[second].name.text)
                    .at(all[second].name.at)
            }
        }
    }
}
