//! What a statement returns.

use sql::Value;

use crate::{Error, SessionId};

/// The outcome of one session's statement.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Reply {
    /// The session that sent the statement.
    pub session: SessionId,
    /// Its answer or its error.
    pub result: Result<Answer, Error>,
}

/// The answer of a statement that succeeded.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct Answer {
    /// PostgreSQL's command tag, without counts. The COMMIT of a failed transaction has the tag `ROLLBACK`.
    pub tag: &'static str,
    /// The rows of a query or of RETURNING, unless variables received them.
    pub rows: Option<Rows>,
    /// The rows that were matched or inserted. InnoDB counts an upsert that changes a row twice.
    pub matched: u64,
    /// The rows that InnoDB reports as affected, which leaves out those that kept their values.
    pub changed: u64,
    /// A line that psql prints first, such as a WARNING.
    pub notice: Option<String>,
    /// The rows that an INSERT or REPLACE was given.
    pub(crate) records: u64,
}

impl Answer {
    pub(crate) fn done(tag: &'static str) -> Answer {
        Answer {
            tag,
            ..Answer::default()
        }
    }

    pub(crate) fn of(tag: &'static str, rows: Rows) -> Answer {
        Answer {
            matched: rows.values.len() as u64,
            rows: Some(rows),
            ..Answer::done(tag)
        }
    }

    pub(crate) fn warning(tag: &'static str, text: &str) -> Answer {
        Answer {
            notice: Some(format!("WARNING:  {text}")),
            ..Answer::done(tag)
        }
    }
}

/// A result set.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct Rows {
    /// One for each column.
    pub headings: Vec<Heading>,
    /// The rows.
    pub values: Vec<Vec<Value>>,
}

/// A column of a result.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Heading {
    /// The name that the server gives it.
    pub name: String,
    /// The type of its values.
    pub kind: Kind,
}

/// The type of an expression.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Kind {
    /// The literal NULL.
    Null,
    /// An integer.
    Integer,
    /// An exact number.
    Decimal,
    /// Text.
    Text,
    /// PostgreSQL's boolean, whose values are the integers 0 and 1.
    Boolean,
}

impl Kind {
    /// Whether clients align it to the right.
    pub fn is_number(self) -> bool {
        matches!(self, Kind::Integer | Kind::Decimal)
    }

    /// A value of this type as the server sends it.
    pub fn text(self, value: &Value) -> String {
        match (self, value) {
            (Kind::Boolean, Value::Int(0)) => "f".into(),
            (Kind::Boolean, Value::Int(_)) => "t".into(),
            _ => value.to_string(),
        }
    }

    pub(crate) fn of(value: &Value) -> Kind {
        match value {
            Value::Null => Kind::Null,
            Value::Int(_) => Kind::Integer,
            Value::Decimal(_) => Kind::Decimal,
            _ => Kind::Text,
        }
    }

    /// PostgreSQL's name.
    pub(crate) fn name(self) -> &'static str {
        ["unknown", "integer", "numeric", "text", "boolean"][self as usize]
    }
}
