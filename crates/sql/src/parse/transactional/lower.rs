//! Turns the parser's queries and terms into the public tree, and refuses what that has no place for.

use super::Reader;
use super::respell::{EXISTS, OWN_TABLE, SUBQUERY, VARIABLE};
use crate::error::{Error, Result};
use crate::statement::{IndexHint, Name, TableName};
use crate::syntax::{self, Body, Clause, Form, OrderKey, Query, Term};
use crate::transactional::{Comparison, Expr, Item, Op, Select, Source};
use crate::value::Value;

/// The parts that SELECT, UPDATE and DELETE have in common.
pub(super) struct Clauses<'a> {
    pub table: Option<(&'a TableName, &'a Option<Name>, &'a [IndexHint])>,
    pub filter: &'a Option<Clause<Term>>,
    pub order_by: &'a Option<Clause<Vec<OrderKey>>>,
    pub limit: &'a Option<Clause<(u64, u64)>>,
}

impl Reader {
    /// `text` is what the query's spans refer to.
    pub(super) fn lower_query(&self, query: &Query, text: &str) -> Result<Select> {
        let Body::Select(select) = &query.body else {
            return Err(Error::unsupported("UNION"));
        };
        let table = match &select.from {
            None => None,
            Some(syntax::Source::Table { name, alias, hints }) => Some((name, alias, &hints[..])),
            Some(_) => return Err(Error::unsupported("joins")),
        };
        let own =
            table.map(|(name, alias, _)| alias.as_ref().map_or(&name.name, |alias| &alias.text));
        for item in &select.items.body {
            if let syntax::Item::Star(names, _) = item
                && names
                    .last()
                    .filter(|name| *name != OWN_TABLE)
                    .is_some_and(|name| own.is_none_or(|own| !own.eq_ignore_ascii_case(name)))
            {
                return Err(Error::unsupported(
                    "all columns of a table that is not in FROM",
                ));
            }
        }
        let clauses = Clauses {
            table,
            filter: &select.filter,
            order_by: &query.order_by,
            limit: &query.limit,
        };
        let group_by = select.group_by.iter().flat_map(|keys| &keys.body);
        Ok(Select {
            source: source(&clauses, text)?,
            distinct: select.distinct.is_some(),
            items: select
                .items
                .body
                .iter()
                .map(|item| self.item(item, text))
                .collect::<Result<_>>()?,
            group_by: group_by.map(|key| expr(key, text)).collect::<Result<_>>()?,
            having: select
                .having
                .as_ref()
                .map(|having| expr(&having.body, text))
                .transpose()?,
            locking: None,
            into: None,
        })
    }

    fn item(&self, item: &syntax::Item, text: &str) -> Result<Item> {
        let syntax::Item::Term(term, heading) = item else {
            return Ok(Item {
                expr: None,
                heading: "*".into(),
                is_alias: false,
            });
        };
        let is_default = match &term.form {
            Form::Column(names) => names.last() == Some(heading),
            Form::Literal(Value::Text(text)) => text == heading,
            _ => term.span.of(text).eq_ignore_ascii_case(heading),
        };
        Ok(Item {
            expr: Some(expr(term, text)?),
            heading: self.as_written(heading),
            is_alias: !is_default,
        })
    }
}

pub(super) fn source(clauses: &Clauses, text: &str) -> Result<Source> {
    if clauses.table.is_some_and(|(.., hints)| !hints.is_empty()) {
        return Err(Error::unsupported("index hints"));
    }
    if clauses.limit.as_ref().is_some_and(|limit| limit.body.0 > 0) {
        return Err(Error::unsupported("OFFSET"));
    }
    let keys = clauses.order_by.iter().flat_map(|keys| &keys.body);
    Ok(Source {
        table: clauses
            .table
            .map(|(name, ..)| table_name(name))
            .transpose()?,
        alias: clauses
            .table
            .and_then(|(_, alias, _)| Some(alias.as_ref()?.text.clone())),
        filter: clauses
            .filter
            .as_ref()
            .map(|filter| expr(&filter.body, text))
            .transpose()?,
        order_by: keys
            .map(|key| Ok((expr(&key.term, text)?, key.descending)))
            .collect::<Result<_>>()?,
        limit: clauses.limit.as_ref().map(|limit| limit.body.1),
    })
}

pub(super) fn table_name(table: &TableName) -> Result<String> {
    match &table.database {
        Some(schema) if !schema.eq_ignore_ascii_case("public") => {
            Err(Error::unsupported(&format!("the schema {schema}")))
        }
        _ => Ok(table.name.clone()),
    }
}

/// The number of the subquery that a name stands for.
pub(super) fn subquery_number(name: &str) -> Option<usize> {
    name.trim_start_matches('@')
        .strip_prefix(&SUBQUERY[2..])?
        .parse()
        .ok()
}

pub(super) fn expr(term: &Term, text: &str) -> Result<Expr> {
    let mut args = term
        .args
        .iter()
        .map(|arg| expr(arg, text))
        .collect::<Result<Vec<_>>>()?;
    let op = match (&term.form, &args[..]) {
        (Form::Literal(Value::Int(number)), _)
            if term.span.of(text).contains(char::is_alphabetic) =>
        {
            Op::Boolean(*number == 1)
        }
        (
            Form::Literal(
                value @ (Value::Null | Value::Int(_) | Value::Decimal(_) | Value::Text(_)),
            ),
            _,
        ) => Op::Literal(value.clone()),
        (Form::Literal(Value::Double(_)), _) => {
            return Err(Error::unsupported("floating-point numbers"));
        }
        (Form::Column(names), _) => Op::Column(
            names.iter().nth_back(1).cloned(),
            names[names.len() - 1].clone(),
        ),
        (Form::Variable(name), _) => {
            match (subquery_number(name), name.strip_prefix(&VARIABLE[2..])) {
                (Some(number), _) => Op::Subquery(number),
                (_, Some(variable)) => Op::Variable(variable.to_owned()),
                _ => Op::Setting(name.clone()),
            }
        }
        (Form::Default, _) => Op::Default,
        (Form::Compare(comparison), _) => Op::Compare(*comparison),
        (Form::Arithmetic(arithmetic), _) => Op::Arithmetic(*arithmetic),
        (Form::And, _) => Op::And,
        (Form::Or, _) => Op::Or,
        (Form::Not, _) => Op::Not,
        (Form::IsNull, _) => Op::IsNull,
        (Form::Between, _) => Op::Between,
        (
            Form::In,
            [
                _,
                Expr {
                    op: Op::Subquery(number),
                    ..
                },
            ],
        ) => {
            let op = Op::InQuery(*number);
            args.pop();
            op
        }
        (Form::In, _) => Op::In,
        (Form::Case { operand }, _) => {
            if *operand {
                let operand = args.remove(0);
                for pair in args.chunks_exact_mut(2) {
                    pair[0] = Expr {
                        op: Op::Compare(Comparison::Eq),
                        args: vec![operand.clone(), pair[0].clone()],
                    };
                }
            }
            Op::Case
        }
        (
            Form::Function(name),
            [
                Expr {
                    op: Op::Subquery(number),
                    ..
                },
            ],
        ) if name == EXISTS => {
            return Ok(Expr {
                op: Op::Exists(*number),
                args: Vec::new(),
            });
        }
        (
            Form::Function(name),
            [
                Expr {
                    op: Op::Column(None, column),
                    ..
                },
            ],
        ) if name.eq_ignore_ascii_case("VALUES") => {
            return Ok(Expr {
                op: Op::Column(Some("excluded".into()), column.clone()),
                args: Vec::new(),
            });
        }
        (Form::Function(name), _) => Op::Function(name.to_ascii_lowercase()),
        (Form::Aggregate(aggregate), _) => {
            Op::Aggregate(aggregate.name.clone(), aggregate.distinct)
        }
        (Form::Like(_), _) => return Err(Error::unsupported("LIKE")),
        (Form::NullEq, _) => return Err(Error::unsupported("the operator <=>")),
        (Form::Row, _) => return Err(Error::unsupported("row constructors")),
        (Form::Cast(_) | Form::AllDigits, _) => return Err(Error::unsupported("CAST")),
        (Form::Literal(_) | Form::Interval(_), _) => {
            return Err(Error::unsupported("dates and times"));
        }
        (Form::Subquery(_) | Form::Exists(_) | Form::InQuery(_), _) => {
            return Err(Error::unsupported("WITH"));
        }
    };
    Ok(Expr { op, args })
}
