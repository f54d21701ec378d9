//! Lua's values.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

use super::names::Native;
use super::syntax::Function;
use crate::Bytes;
use crate::number::general;

/// A value.
#[derive(Clone, Debug)]
pub enum Value {
    Nil,
    Truth(bool),
    Number(f64),
    Text(Rc<[u8]>),
    Table(Rc<RefCell<Table>>),
    Function(Rc<Closure>),
    Native(Native),
}

/// A function with the variables around it.
#[derive(Debug)]
pub struct Closure {
    pub function: Rc<Function>,
    pub around: Vec<(Rc<str>, Place)>,
}

/// Where a variable's value lies: functions that use the variable share it.
pub type Place = Rc<RefCell<Value>>;

/// Values from 1 on, and all others.
#[derive(Clone, Debug, Default)]
pub struct Table {
    list: Vec<Value>,
    others: BTreeMap<Key, Value>,
    pub is_readonly: bool,
}

/// A key that is no place of the list.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Key {
    Truth(bool),
    /// The number's bits, so that they can be told apart.
    Number(u64),
    Text(Rc<[u8]>),
    /// A table or a function, by where it lies.
    Thing(usize),
}

impl Value {
    pub fn text(text: impl AsRef<[u8]>) -> Value {
        Value::Text(text.as_ref().into())
    }

    pub fn table(table: Table) -> Value {
        Value::Table(Rc::new(RefCell::new(table)))
    }

    pub fn is_true(&self) -> bool {
        !matches!(self, Value::Nil | Value::Truth(false))
    }

    pub fn kind(&self) -> &'static str {
        match self {
            Value::Nil => "nil",
            Value::Truth(_) => "boolean",
            Value::Number(_) => "number",
            Value::Text(_) => "string",
            Value::Table(_) => "table",
            Value::Function(_) | Value::Native(_) => "function",
        }
    }

    /// As a number; a string that is one counts.
    pub fn number(&self) -> Option<f64> {
        match self {
            Value::Number(number) => Some(*number),
            Value::Text(text) => super::convert::number(text),
            _ => None,
        }
    }

    /// As a string, if it is one or a number.
    pub fn as_text(&self) -> Option<Bytes> {
        match self {
            Value::Text(text) => Some(text.to_vec()),
            Value::Number(number) => Some(general(*number, 14).into_bytes()),
            _ => None,
        }
    }

    /// `tostring`
    pub fn shown(&self) -> Bytes {
        match self {
            Value::Nil => b"nil".to_vec(),
            Value::Truth(truth) => truth.to_string().into_bytes(),
            // Real ones are different at each run.
            Value::Table(_) | Value::Function(_) | Value::Native(_) => {
                format!("{}: 0x0", self.kind()).into_bytes()
            }
            other => other.as_text().expect("it is a string or a number"),
        }
    }

    fn key(&self) -> Option<Key> {
        Some(match self {
            Value::Nil => return None,
            Value::Truth(truth) => Key::Truth(*truth),
            Value::Number(number) if number.is_nan() => return None,
            // 0 and -0 are one key.
            Value::Number(number) => Key::Number((number + 0.0).to_bits()),
            Value::Text(text) => Key::Text(text.clone()),
            Value::Table(table) => Key::Thing(Rc::as_ptr(table).addr()),
            Value::Function(function) => Key::Thing(Rc::as_ptr(function).addr()),
            Value::Native(native) => Key::Text(native.name().as_bytes().into()),
        })
    }
}

impl PartialEq for Value {
    fn eq(&self, other: &Value) -> bool {
        match (self, other) {
            (Value::Nil, Value::Nil) => true,
            (Value::Truth(a), Value::Truth(b)) => a == b,
            (Value::Number(a), Value::Number(b)) => a == b,
            (Value::Text(a), Value::Text(b)) => a == b,
            (Value::Table(a), Value::Table(b)) => Rc::ptr_eq(a, b),
            (Value::Function(a), Value::Function(b)) => Rc::ptr_eq(a, b),
            (Value::Native(a), Value::Native(b)) => a == b,
            _ => false,
        }
    }
}

/// The place in the list that a key names, from 0.
fn place(key: &Value) -> Option<usize> {
    match key {
        Value::Number(number) if *number >= 1.0 && number.fract() == 0.0 && *number < 1e9 => {
            Some(*number as usize - 1)
        }
        _ => None,
    }
}

impl Table {
    pub fn of_list(list: Vec<Value>) -> Table {
        let mut table = Table {
            list,
            ..Table::default()
        };
        table.trim();
        table
    }

    pub fn of_names<'n>(names: impl IntoIterator<Item = (&'n str, Value)>) -> Table {
        let mut table = Table::default();
        for (name, value) in names {
            table.set(&Value::text(name), value);
        }
        table
    }

    pub fn get(&self, key: &Value) -> Value {
        if let Some(value) = place(key).and_then(|at| self.list.get(at)) {
            return value.clone();
        }
        let value = key.key().and_then(|key| self.others.get(&key));
        value.cloned().unwrap_or(Value::Nil)
    }

    pub fn field(&self, name: &str) -> Value {
        self.get(&Value::text(name))
    }

    /// Whether the key can be one: nil and what is no number can't.
    pub fn set(&mut self, key: &Value, value: Value) -> bool {
        let at = place(key);
        if let Some(known) = at.and_then(|at| self.list.get_mut(at)) {
            *known = value;
            self.trim();
            return true;
        }
        if at == Some(self.list.len()) && value != Value::Nil {
            self.list.push(value);
            // Those that follow may have been there before.
            while let Some(key) = Value::Number((self.list.len() + 1) as f64).key()
                && let Some(next) = self.others.remove(&key)
            {
                self.list.push(next);
            }
            return true;
        }
        let Some(key) = key.key() else {
            return false;
        };
        match value {
            Value::Nil => self.others.remove(&key),
            value => self.others.insert(key, value),
        };
        true
    }

    fn trim(&mut self) {
        while self.list.last() == Some(&Value::Nil) {
            self.list.pop();
        }
    }

    /// `#`
    pub fn len(&self) -> usize {
        self.list.len()
    }

    pub fn list_mut(&mut self) -> &mut Vec<Value> {
        &mut self.list
    }

    pub fn list(&self) -> &[Value] {
        &self.list
    }

    /// Keys and values, the list first.
    pub fn pairs(&self) -> Vec<(Value, Value)> {
        let list = (1..).map(f64::from).zip(&self.list);
        let list = list.map(|(at, value)| (Value::Number(at), value.clone()));
        let others = self.others.iter().map(|(key, value)| {
            let key = match key {
                Key::Truth(truth) => Value::Truth(*truth),
                Key::Number(bits) => Value::Number(f64::from_bits(*bits)),
                Key::Text(text) => Value::Text(text.clone()),
                // What has no name can't be given back; scripts don't use it.
                Key::Thing(_) => Value::Nil,
            };
            (key, value.clone())
        });
        let pairs = list.chain(others);
        pairs
            .filter(|(key, value)| *key != Value::Nil && *value != Value::Nil)
            .collect()
    }
}
