//! The names of tables, columns and aliases in queries and changes.

use super::lexer::{Kind, listed};
use super::{Outcome, Parser, unsupported};
use crate::parse::tokens::is_reserved;

/// Reserved in MySQL, and ordinary names in PostgreSQL.
#[rustfmt::skip]
const FREE_IN_POSTGRES: &[&str] = &[
    "CHANGE", "DATABASES", "FORCE", "IGNORE", "INTERVAL", "KEY", "KEYS", "MATCH", "RANGE", "ROWS",
    "USE",
];

#[rustfmt::skip]
const SYSTEM_SCHEMAS: &[&str] = &[
    "information_schema", "mysql", "performance_schema", "pg_catalog", "sys",
];

/// MySQL's limit, in characters.
pub(super) const MAX_NAME: usize = 64;

impl Parser<'_> {
    pub(super) fn at_name(&self) -> bool {
        let token = self.peek(0);
        match token.kind {
            Kind::Name => !token.text.is_empty(),
            Kind::Word if self.at_sigil() => false,
            Kind::Word if self.is_postgres() && token.is_in(FREE_IN_POSTGRES) => true,
            Kind::Word => !is_reserved(&token.text),
            _ => false,
        }
    }

    /// Whether an alias without AS comes next, and not a keyword that can also be a name.
    pub(super) fn at_alias(&self) -> bool {
        let is_keyword = self.at(&["OFFSET"])
            && !self.peek(1).is_in(&[",", "FROM"])
            && self.peek(1).kind != Kind::End
            || self.at(&["RETURNING"]) && !self.tokens[0].is("SELECT")
            || self.at(&["FULL"]) && self.peek(1).is_in(&["JOIN", "OUTER"])
            || self.is_postgres() && self.at(&["ISNULL", "NOTNULL"]);
        !is_keyword && self.at_name()
    }

    pub(super) fn name(&mut self) -> Outcome<String> {
        if self.at_name() {
            self.word()
        } else {
            Err(self.unexpected())
        }
    }

    /// A name where a reserved word can be one too, as after a dot.
    pub(super) fn word(&mut self) -> Outcome<String> {
        match self.peek(0).kind {
            Kind::Name if self.has_odd_name() => {
                Err(unsupported("quotes and backslashes in names"))
            }
            Kind::Word if self.at_sigil() => Err(self.unexpected()),
            Kind::Word | Kind::Name => Ok(self.advance()),
            _ => Err(self.unexpected()),
        }
    }

    /// Whether a token stands where even a reserved word is a name.
    pub(super) fn is_used_as_name(&self, at: usize) -> bool {
        self.token(at.saturating_sub(1)).is_in(&[".", "AS"]) || self.token(at + 1).is(".")
    }

    /// Whether a variable or one of PostgreSQL's placeholders comes next.
    fn at_sigil(&self) -> bool {
        let text = &self.peek(0).text;
        text.starts_with('@') || self.is_postgres() && text.starts_with('$')
    }

    /// Whether one of PostgreSQL's quoted names comes next that has quotes or backslashes inside.
    pub(super) fn has_odd_name(&self) -> bool {
        let token = self.peek(0);
        self.is_postgres()
            && token.kind == Kind::Name
            && self.sql[token.span.start + 1..token.span.end - 1].contains(['"', '`', '\\'])
    }

    /// The names in parentheses, if there are any.
    pub(super) fn optional_names(&mut self) -> Outcome<Vec<String>> {
        if self.at_symbol("(") {
            self.tuple(Self::name)
        } else {
            Ok(Vec::new())
        }
    }

    /// A column's name, after those of its table and database if they are given.
    pub(super) fn column_path(&mut self) -> Outcome<Vec<String>> {
        let is_qualified = self.peek(1).is(".");
        let mut path = vec![if is_qualified {
            self.word()?
        } else {
            self.name()?
        }];
        while path.len() < 3 && self.eat(".") {
            path.push(self.word()?);
        }
        Ok(path)
    }

    /// There is one namespace, so a qualifier is dropped, unless it names the server's own tables.
    pub(super) fn table_name(&mut self) -> Outcome<String> {
        if !self.peek(1).is(".") {
            return self.name();
        }
        let schema = self.word()?;
        self.next += 1;
        let name = self.word()?;
        if is_system_schema(&schema) {
            return Err(unsupported(&format!("the schema {schema}")));
        }
        Ok(name)
    }
}

pub(super) fn is_system_schema(name: &str) -> bool {
    listed(SYSTEM_SCHEMAS, name)
}
