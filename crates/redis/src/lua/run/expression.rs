//! Evaluation of expressions.

use super::{Done, Frame, Machine, error};
use crate::lua::names;
use crate::lua::syntax::{Expression, Function};
use crate::lua::value::{Closure, Table, Value};
use std::cmp::Ordering;
use std::rc::Rc;

impl Machine<'_> {
    /// The values of a list: the last expression may give several.
    pub(super) fn values(
        &mut self,
        expressions: &[Expression],
        frame: &mut Frame,
    ) -> Done<Vec<Value>> {
        let Some((last, before)) = expressions.split_last() else {
            return Ok(Vec::new());
        };
        let mut values = Vec::with_capacity(expressions.len());
        for expression in before {
            values.push(self.one(expression, frame)?);
        }
        values.extend(self.all(last, frame)?);
        Ok(values)
    }

    /// All that an expression gives.
    pub(super) fn all(&mut self, expression: &Expression, frame: &mut Frame) -> Done<Vec<Value>> {
        match expression {
            Expression::Rest => Ok(frame.rest.clone()),
            Expression::Call(function, arguments, line) => {
                let called = self.one(function, frame)?;
                let arguments = self.values(arguments, frame)?;
                if !matches!(called, Value::Function(_) | Value::Native(_)) {
                    return Err(error(*line, described("call", &called, function, frame)));
                }
                self.call(&called, arguments, *line)
            }
            Expression::Method(object, name, arguments, line) => {
                let held = self.one(object, frame)?;
                let method = self.index(&held, &Value::text(&**name), object, frame, *line)?;
                if !matches!(method, Value::Function(_) | Value::Native(_)) {
                    let kind = method.kind();
                    let message = format!("attempt to call method '{name}' (a {kind} value)");
                    return Err(error(*line, message));
                }
                let mut all = vec![held];
                all.extend(self.values(arguments, frame)?);
                self.call(&method, all, *line)
            }
            other => Ok(vec![self.one(other, frame)?]),
        }
    }

    /// One value.
    pub(super) fn one(&mut self, expression: &Expression, frame: &mut Frame) -> Done<Value> {
        Ok(match expression {
            Expression::Nil => Value::Nil,
            Expression::Truth(truth) => Value::Truth(*truth),
            Expression::Number(number) => Value::Number(*number),
            Expression::Text(text) => Value::text(text),
            Expression::Function(function) => closure(function, frame),
            Expression::Name(name, line) => match frame.find(name) {
                Some((_, place)) => place.borrow().clone(),
                None => self.global(name, *line)?,
            },
            Expression::Index(table, key, line) => {
                let held = self.one(table, frame)?;
                let key = self.one(key, frame)?;
                self.index(&held, &key, table, frame, *line)?
            }
            Expression::Table(fields) => self.table(fields, frame)?,
            Expression::One(inner) => self.one(inner, frame)?,
            Expression::Unary(sign, of, line) => self.unary(sign, of, frame, *line)?,
            Expression::Binary(sign, left, right, line) => {
                self.binary(sign, left, right, frame, *line)?
            }
            several => self
                .all(several, frame)?
                .into_iter()
                .next()
                .unwrap_or(Value::Nil),
        })
    }

    fn global(&self, name: &str, line: u32) -> Done<Value> {
        match self.globals.field(name) {
            Value::Nil if names::is_elsewhere(name) => Err(error(
                line,
                format!("'{name}' is a part of Redis' Lua that this engine does not have"),
            )),
            Value::Nil => {
                let message =
                    format!("Script attempted to access nonexistent global variable '{name}'");
                Err(error(line, message))
            }
            value => Ok(value),
        }
    }

    fn index(
        &self,
        held: &Value,
        key: &Value,
        written: &Expression,
        frame: &Frame,
        line: u32,
    ) -> Done<Value> {
        match held {
            Value::Table(table) => {
                let value = table.borrow().get(key);
                if value == Value::Nil
                    && let (Expression::Name(name, _), Value::Text(text)) = (written, key)
                    && let missing = format!("{name}.{}", String::from_utf8_lossy(text))
                    && names::is_elsewhere(&missing)
                {
                    let message = format!(
                        "'{missing}' is a part of Redis' Lua that this engine does not have"
                    );
                    return Err(error(line, message));
                }
                Ok(value)
            }
            Value::Text(_) => Ok(match self.globals.field("string") {
                Value::Table(library) => library.borrow().get(key),
                _ => Value::Nil,
            }),
            other => Err(error(line, described("index", other, written, frame))),
        }
    }

    fn table(
        &mut self,
        fields: &[(Option<Expression>, Expression)],
        frame: &mut Frame,
    ) -> Done<Value> {
        let mut list = Vec::new();
        let mut named = Vec::new();
        for (at, (key, value)) in fields.iter().enumerate() {
            match key {
                Some(key) => {
                    let key = self.one(key, frame)?;
                    named.push((key, self.one(value, frame)?));
                }
                None if at + 1 == fields.len() => list.extend(self.all(value, frame)?),
                None => list.push(self.one(value, frame)?),
            }
        }
        let mut table = Table::of_list(list);
        for (key, value) in named {
            if !table.set(&key, value) {
                return Err(error(0, "table index is nil"));
            }
        }
        Ok(Value::table(table))
    }

    fn unary(&mut self, sign: &str, of: &Expression, frame: &mut Frame, line: u32) -> Done<Value> {
        let value = self.one(of, frame)?;
        match (sign, &value) {
            ("not", value) => Ok(Value::Truth(!value.is_true())),
            ("#", Value::Text(text)) => Ok(Value::Number(text.len() as f64)),
            ("#", Value::Table(table)) => Ok(Value::Number(table.borrow().len() as f64)),
            ("#", _) => Err(error(line, described("get length of", &value, of, frame))),
            _ => match value.number() {
                Some(number) => Ok(Value::Number(-number)),
                None => Err(error(
                    line,
                    described("perform arithmetic on", &value, of, frame),
                )),
            },
        }
    }

    fn binary(
        &mut self,
        sign: &str,
        left: &Expression,
        right: &Expression,
        frame: &mut Frame,
        line: u32,
    ) -> Done<Value> {
        let first = self.one(left, frame)?;
        match (sign, first.is_true()) {
            ("and", false) | ("or", true) => return Ok(first),
            ("and" | "or", _) => return self.one(right, frame),
            _ => {}
        }
        let second = self.one(right, frame)?;
        let wrong = |what: &str, is_right: fn(&Value) -> bool| {
            // The first one that does not fit is named.
            let (value, written) = match is_right(&first) {
                true => (&second, right),
                false => (&first, left),
            };
            error(line, described(what, value, written, frame))
        };
        Ok(match sign {
            "==" => Value::Truth(first == second),
            "~=" => Value::Truth(first != second),
            "<" | "<=" | ">" | ">=" => {
                let order = order(&first, &second).map_err(|message| error(line, message))?;
                Value::Truth(match sign {
                    "<" => order == Some(Ordering::Less),
                    ">" => order == Some(Ordering::Greater),
                    "<=" => matches!(order, Some(Ordering::Less | Ordering::Equal)),
                    _ => matches!(order, Some(Ordering::Greater | Ordering::Equal)),
                })
            }
            ".." => match (first.as_text(), second.as_text()) {
                (Some(mut text), Some(more)) => {
                    text.extend(more);
                    self.steps += text.len() / 100;
                    Value::text(text)
                }
                _ => return Err(wrong("concatenate", |value| value.as_text().is_some())),
            },
            _ => match (first.number(), second.number()) {
                (Some(a), Some(b)) => Value::Number(match sign {
                    "+" => a + b,
                    "-" => a - b,
                    "*" => a * b,
                    "/" => a / b,
                    "%" => a - (a / b).floor() * b,
                    _ => a.powf(b),
                }),
                _ => {
                    return Err(wrong("perform arithmetic on", |value| {
                        value.number().is_some()
                    }));
                }
            },
        })
    }
}

pub(super) fn closure(function: &Rc<Function>, frame: &Frame) -> Value {
    Value::Function(Rc::new(Closure {
        function: function.clone(),
        around: frame.variables.clone(),
    }))
}

fn order(first: &Value, second: &Value) -> Result<Option<Ordering>, String> {
    match (first, second) {
        (Value::Number(a), Value::Number(b)) => Ok(a.partial_cmp(b)),
        (Value::Text(a), Value::Text(b)) => Ok(Some(a.cmp(b))),
        _ if first.kind() == second.kind() => {
            Err(format!("attempt to compare two {} values", first.kind()))
        }
        _ => Err(format!(
            "attempt to compare {} with {}",
            first.kind(),
            second.kind()
        )),
    }
}

/// `attempt to index local 'b' (a nil value)`: what has a name is called by it.
pub(super) fn described(what: &str, value: &Value, written: &Expression, frame: &Frame) -> String {
    let kind = value.kind();
    let name = match written {
        Expression::Name(name, _) => match frame.find(name) {
            Some((at, _)) if at < frame.outer => format!("upvalue '{name}'"),
            Some(_) => format!("local '{name}'"),
            None => format!("global '{name}'"),
        },
        Expression::Index(_, key, _) => match &**key {
            Expression::Text(name) => format!("field '{}'", String::from_utf8_lossy(name)),
            _ => "field '?'".to_string(),
        },
        _ => return format!("attempt to {what} a {kind} value"),
    };
    format!("attempt to {what} {name} (a {kind} value)")
}
