//! The parser's state: its place in the tokens and the variables in scope. It also reads types and signatures.

use super::file::Declaration;
use super::problem::{Fallible, Problem};
use super::tokens::{Token, is_among};
use super::tree::{NIL, Value};

/// The deepest nesting of blocks, expressions and types.
const MAX_NESTING: usize = 40;

/// The types whose arithmetic differs from that of `int`.
const OTHER_NUMBERS: &str =
    "int8 int16 uint uint8 uint16 uint32 uint64 uintptr byte float32 float64";

/// The integer types. They behave alike, because the machine refuses results beyond 32 bits.
pub(super) const INTEGERS: &str = "int int32 int64";

pub(super) struct Parser<'a> {
    pub tokens: &'a [Token<'a>],
    pub next: usize,
    pub declarations: Vec<Declaration<'a>>,
    /// The variables in scope, outermost first.
    pub variables: Vec<&'a str>,
    /// The first variable of the innermost scope.
    pub scope: usize,
    /// Whether this is code outside any declared function, which may use a list without declaring it.
    pub is_bare: bool,
    pub is_in_loop: bool,
    /// The variable that a `return` without a value returns.
    pub result: Option<usize>,
    pub nesting: usize,
}

/// What the parser needs to know of a type.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Type {
    Int,
    Bool,
    /// With the zero value of its elements.
    Slice(Value),
    /// With the zero value of its values.
    Map(Value),
    /// `*rand.Rand` or `func(int) int`.
    Generator,
    /// A number that is not one of [`INTEGERS`].
    OtherNumber,
    Other,
}

impl Type {
    pub(super) fn zero(self) -> Value {
        match self {
            Type::Int => Value::Int(0),
            Type::Bool => Value::Bool(false),
            _ => NIL,
        }
    }

    pub(super) fn is_slice(self) -> bool {
        matches!(self, Type::Slice(_))
    }
}

/// A parameter or a result. One without a name has its type's first token instead.
#[derive(Clone, Copy, Debug)]
pub(super) struct Field<'a> {
    pub name: Token<'a>,
    pub kind: Type,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Signature<'a> {
    pub parameters: Vec<Field<'a>>,
    pub results: Vec<Field<'a>>,
}

impl<'a> Parser<'a> {
    pub(super) fn new(tokens: &'a [Token<'a>]) -> Parser<'a> {
        Parser {
            tokens,
            next: 0,
            declarations: Vec::new(),
            variables: Vec::new(),
            scope: 0,
            is_bare: false,
            is_in_loop: false,
            result: None,
            nesting: 0,
        }
    }

    /// The token that is `distance` ahead, or the last one.
    pub(super) fn ahead(&self, distance: usize) -> Token<'a> {
        self.tokens[(self.next + distance).min(self.tokens.len() - 1)]
    }

    pub(super) fn peek(&self) -> Token<'a> {
        self.ahead(0)
    }

    pub(super) fn take(&mut self) -> Token<'a> {
        let token = self.peek();
        self.next += 1;
        token
    }

    pub(super) fn is_at(&self, text: &str) -> bool {
        self.peek().text == text
    }

    pub(super) fn accept(&mut self, text: &str) -> bool {
        let is_there = self.is_at(text);
        self.next += usize::from(is_there);
        is_there
    }

    pub(super) fn expect(&mut self, text: &str) -> Fallible<()> {
        match self.accept(text) {
            true => Ok(()),
            false => self.refuse(),
        }
    }

    /// Refuses the next token.
    pub(super) fn refuse<T>(&self) -> Fallible<T> {
        Problem::Unsupported(self.peek().text).at(self.peek().at)
    }

    pub(super) fn name(&mut self) -> Fallible<Token<'a>> {
        match self.peek().is_name() {
            true => Ok(self.take()),
            false => self.refuse(),
        }
    }

    /// Skips a token, or a pair of brackets with all that is between them.
    pub(super) fn skip(&mut self) -> Fallible<()> {
        let mut open: Vec<Token> = Vec::new();
        loop {
            let token = self.peek();
            let opener = open.last().copied();
            match (opener.map(|opener| opener.text), token.text) {
                (_, "(" | "[" | "{") => open.push(token),
                (Some("("), ")") | (Some("["), "]") | (Some("{"), "}") => drop(open.pop()),
                (None | Some("{"), "") => return self.refuse(),
                (Some("{"), ")" | "]") => return Problem::Unopened(token.text).at(token.at),
                (Some(text), "" | ")" | "]" | "}") => {
                    return Problem::Unclosed(text).at(opener.unwrap_or(token).at);
                }
                _ => {}
            }
            self.next += 1;
            if open.is_empty() {
                return Ok(());
            }
        }
    }

    /// Goes one level deeper. The caller decrements `nesting` when it is done.
    pub(super) fn descend(&mut self) -> Fallible<()> {
        self.nesting += 1;
        match self.nesting > MAX_NESTING {
            true => Problem::TooDeep.at(self.peek().at),
            false => Ok(()),
        }
    }

    /// Opens a scope, and returns the one around it for [`Parser::close_scope`].
    pub(super) fn open_scope(&mut self) -> usize {
        std::mem::replace(&mut self.scope, self.variables.len())
    }

    pub(super) fn close_scope(&mut self, outer: usize) {
        self.variables.truncate(self.scope);
        self.scope = outer;
    }

    pub(super) fn variable(&self, name: &str) -> Option<usize> {
        self.variables.iter().rposition(|known| *known == name)
    }

    pub(super) fn kind(&mut self) -> Fallible<Type> {
        self.descend()?;
        let kind = if self.accept("[") {
            if !self.accept("]") {
                return Problem::Feature("arrays", "数组").at(self.peek().at);
            }
            Type::Slice(self.kind()?.zero())
        } else if self.accept("map") {
            self.skip()?;
            Type::Map(self.kind()?.zero())
        } else if self.accept("func") {
            let signature = self.signature()?;
            let is_int = |fields: &[Field]| matches!(fields, [only] if only.kind == Type::Int);
            match is_int(&signature.parameters) && is_int(&signature.results) {
                true => Type::Generator,
                false => Type::Other,
            }
        } else if self.accept("interface") || self.accept("struct") {
            self.skip()?;
            Type::Other
        } else if self.accept("*") {
            let is_generator = self.is_at("rand.Rand");
            self.kind()?;
            if is_generator {
                Type::Generator
            } else {
                Type::Other
            }
        } else {
            match self.name()?.text {
                "bool" => Type::Bool,
                name if is_among(name, INTEGERS) => Type::Int,
                name if is_among(name, OTHER_NUMBERS) => Type::OtherNumber,
                _ => Type::Other,
            }
        };
        self.nesting -= 1;
        Ok(kind)
    }

    pub(super) fn signature(&mut self) -> Fallible<Signature<'a>> {
        let parameters = self.fields()?;
        let name = self.peek();
        let results = if self.is_at("(") {
            self.fields()?
        } else if name.is_name() || is_among(name.text, "[ * map func") {
            let kind = self.kind()?;
            vec![Field { name, kind }]
        } else {
            Vec::new()
        };
        Ok(Signature {
            parameters,
            results,
        })
    }

    /// Reads `(i, j int, a []T)` or `(int, int)`.
    fn fields(&mut self) -> Fallible<Vec<Field<'a>>> {
        self.expect("(")?;
        let mut fields: Vec<Field> = Vec::new();
        // The fields from here on are lone words: types, unless a name with a type follows.
        let mut lone = 0;
        while !self.accept(")") {
            let name = self.peek();
            let is_named = name.is_name() && !is_among(self.ahead(1).text, ", )");
            self.next += usize::from(is_named);
            let kind = self.kind()?;
            fields.push(Field { name, kind });
            if is_named {
                fields[lone..]
                    .iter_mut()
                    .for_each(|field| field.kind = kind);
                lone = fields.len();
            }
            if !self.is_at(")") {
                self.expect(",")?;
            }
        }
        Ok(fields)
    }
}
