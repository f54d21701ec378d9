//! The built-in functions of scripts.

use super::convert::{from_reply, word};
use super::format::format;
use super::names::Native;
use super::run::{Done, Error, Machine, error};
use super::value::{Table, Value};
use crate::{Bytes, Reply};

/// The arguments of a call.
pub struct Arguments<'a> {
    native: Native,
    pub values: &'a [Value],
    pub line: u32,
}

impl Arguments<'_> {
    fn get(&self, at: usize) -> &Value {
        self.values.get(at).unwrap_or(&Value::Nil)
    }

    /// That one of them is of another type.
    pub fn wrong(&self, at: usize, expected: &str) -> Error {
        let name = self.native.name().rsplit('.').next().unwrap_or_default();
        let got = match self.get(at) {
            Value::Nil => "no value",
            other => other.kind(),
        };
        let at = at + 1;
        error(
            self.line,
            format!("bad argument #{at} to '{name}' ({expected} expected, got {got})"),
        )
    }

    pub fn number(&self, at: usize) -> Done<f64> {
        self.get(at)
            .number()
            .ok_or_else(|| self.wrong(at, "number"))
    }

    fn number_or(&self, at: usize, otherwise: f64) -> Done<f64> {
        match self.get(at) {
            Value::Nil => Ok(otherwise),
            _ => self.number(at),
        }
    }

    pub fn text(&self, at: usize) -> Done<Bytes> {
        self.get(at)
            .as_text()
            .ok_or_else(|| self.wrong(at, "string"))
    }

    fn table(&self, at: usize) -> Done<&std::rc::Rc<std::cell::RefCell<Table>>> {
        match self.get(at) {
            Value::Table(table) => Ok(table),
            _ => Err(self.wrong(at, "table")),
        }
    }
}

/// The longest string that a script may make.
const LENGTH_MAX: usize = 1024 * 1024;

impl Native {
    pub fn call(self, machine: &mut Machine, values: Vec<Value>, line: u32) -> Done<Vec<Value>> {
        let given = Arguments {
            native: self,
            values: &values,
            line,
        };
        let one = |value: Value| Ok(vec![value]);
        let number = |number: f64| Ok(vec![Value::Number(number)]);
        let text = |text: Bytes| match text.len() > LENGTH_MAX {
            true => Err(error(
                line,
                format!("strings of this engine have {LENGTH_MAX} bytes at most"),
            )),
            false => Ok(vec![Value::text(text)]),
        };
        match self {
            Native::Assert if given.get(0).is_true() => Ok(values),
            Native::Assert => Err(match given.get(1) {
                Value::Nil => error(line, "assertion failed!"),
                // As it is, without a place.
                message => Error {
                    value: message.clone(),
                    line,
                },
            }),
            Native::Error => Err(match (given.get(0), given.number_or(1, 1.0)?) {
                (Value::Text(message), level) if level > 0.0 => {
                    error(line, String::from_utf8_lossy(message))
                }
                (other, _) => Error {
                    value: other.clone(),
                    line,
                },
            }),
            // Nobody called it whose place it could tell.
            Native::Pcall if *given.get(0) == Value::Native(Native::Error) => {
                Ok(vec![Value::Truth(false), given.get(1).clone()])
            }
            Native::Pcall => {
                let called =
                    machine.call(given.get(0), values[1.min(values.len())..].to_vec(), line);
                Ok(match called {
                    Ok(mut came) => {
                        came.insert(0, Value::Truth(true));
                        came
                    }
                    Err(error) => vec![Value::Truth(false), error.value],
                })
            }
            Native::Ipairs => {
                let table = Value::Table(given.table(0)?.clone());
                Ok(vec![
                    Value::Native(Native::IpairsNext),
                    table,
                    Value::Number(0.0),
                ])
            }
            Native::IpairsNext => {
                let at = Value::Number(given.number(1)? + 1.0);
                Ok(match given.table(0)?.borrow().get(&at) {
                    Value::Nil => vec![Value::Nil],
                    value => vec![at, value],
                })
            }
            Native::Pairs => {
                let table = Value::Table(given.table(0)?.clone());
                Ok(vec![Value::Native(Native::Next), table, Value::Nil])
            }
            Native::Next => {
                let pairs = given.table(0)?.borrow().pairs();
                let at = match given.get(1) {
                    Value::Nil => Some(0),
                    key => pairs
                        .iter()
                        .position(|(known, _)| known == key)
                        .map(|at| at + 1),
                };
                let next = at.and_then(|at| pairs.into_iter().nth(at));
                Ok(next.map_or(vec![Value::Nil], |(key, value)| vec![key, value]))
            }
            Native::Select => match given.get(0) {
                Value::Text(sign) if **sign == *b"#" => number((values.len() - 1) as f64),
                _ => {
                    let at = given.number(0)?;
                    match at >= 1.0 {
                        true => Ok(values.get(at as usize..).unwrap_or_default().to_vec()),
                        false => Err(error(
                            line,
                            "bad argument #1 to 'select' (index out of range)",
                        )),
                    }
                }
            },
            Native::ToNumber => one(to_number(&given)?),
            Native::ToString => one(Value::text(given.get(0).shown())),
            Native::Type => match values.first() {
                Some(value) => one(Value::text(value.kind())),
                None => Err(error(line, "bad argument #1 to 'type' (value expected)")),
            },
            Native::Unpack => {
                let table = given.table(0)?.borrow();
                let first = given.number_or(1, 1.0)?;
                let last = given.number_or(2, table.len() as f64)?;
                if last - first > 8000.0 {
                    return Err(error(line, "too many results to unpack"));
                }
                let mut at = first;
                let mut came = Vec::new();
                while at <= last {
                    came.push(table.get(&Value::Number(at)));
                    at += 1.0;
                }
                Ok(came)
            }
            Native::Abs => number(given.number(0)?.abs()),
            Native::Ceil => number(given.number(0)?.ceil()),
            Native::Floor => number(given.number(0)?.floor()),
            Native::Sqrt => number(given.number(0)?.sqrt()),
            Native::Fmod => number(given.number(0)? % given.number(1)?),
            Native::Pow => number(given.number(0)?.powf(given.number(1)?)),
            Native::Max | Native::Min => {
                let mut best = given.number(0)?;
                for at in 1..values.len() {
                    let other = given.number(at)?;
                    let is_better = if self == Native::Max {
                        other > best
                    } else {
                        other < best
                    };
                    best = if is_better { other } else { best };
                }
                number(best)
            }
            Native::Len => number(given.text(0)?.len() as f64),
            Native::Lower => text(given.text(0)?.to_ascii_lowercase()),
            Native::Upper => text(given.text(0)?.to_ascii_uppercase()),
            Native::Reverse => text(given.text(0)?.into_iter().rev().collect()),
            Native::Rep => {
                let (piece, times) = (given.text(0)?, given.number(1)?.max(0.0) as usize);
                if piece.len().saturating_mul(times) > LENGTH_MAX {
                    return text(vec![0; LENGTH_MAX + 1]);
                }
                text(piece.repeat(times))
            }
            Native::Sub => {
                let whole = given.text(0)?;
                let (first, last) = (given.number_or(1, 1.0)?, given.number_or(2, -1.0)?);
                text(whole[part(whole.len(), first, last)].to_vec())
            }
            Native::Byte => {
                let whole = given.text(0)?;
                let first = given.number_or(1, 1.0)?;
                let last = given.number_or(2, first)?;
                let bytes = whole[part(whole.len(), first, last)].iter();
                Ok(bytes.map(|byte| Value::Number((*byte).into())).collect())
            }
            Native::Char => {
                let bytes = (0..values.len()).map(|at| {
                    let code = given.number(at)?;
                    let is_byte = (0.0..256.0).contains(&code);
                    is_byte.then_some(code as u8).ok_or_else(|| {
                        error(
                            line,
                            format!("bad argument #{} to 'char' (invalid value)", at + 1),
                        )
                    })
                });
                text(bytes.collect::<Done<_>>()?)
            }
            Native::Format => text(format(&given)?),
            Native::Concat => text(concat(&given)?),
            Native::Insert => {
                let mut table = given.table(0)?.borrow_mut();
                let length = table.len();
                match values.len() {
                    2 => {
                        table.set(&Value::Number((length + 1) as f64), values[1].clone());
                    }
                    3 => {
                        let at = given.number(1)?.max(1.0) as usize;
                        let list = table.list_mut();
                        list.resize(length.max(at - 1), Value::Nil);
                        list.insert(at - 1, values[2].clone());
                    }
                    _ => return Err(error(line, "wrong number of arguments to 'insert'")),
                }
                Ok(Vec::new())
            }
            Native::Remove => {
                let mut table = given.table(0)?.borrow_mut();
                let last = table.len();
                let at = given.number_or(1, last as f64)? as usize;
                match (1..=last).contains(&at) {
                    true => one(table.list_mut().remove(at - 1)),
                    false => Ok(Vec::new()),
                }
            }
            Native::Sort => {
                sort(machine, &given)?;
                Ok(Vec::new())
            }
            Native::Call | Native::Protected => redis(machine, &given),
            Native::ErrorReply => one(reply(&given, "err")?),
            Native::StatusReply => one(reply(&given, "ok")?),
            Native::Sha1 => {
                let digest = sha1_smol::Sha1::from(given.text(0)?).digest();
                text(digest.to_string().into_bytes())
            }
            Native::Log => Ok(Vec::new()),
            Native::Replicate => one(Value::Truth(true)),
        }
    }
}

fn reply(given: &Arguments, field: &str) -> Done<Value> {
    match given.values {
        [Value::Text(text)] => Ok(Value::table(Table::of_names([(
            field,
            Value::Text(text.clone()),
        )]))),
        _ => Err(error(given.line, "wrong number or type of arguments")),
    }
}

/// `redis.call` raises what `redis.pcall` gives back.
fn redis(machine: &mut Machine, given: &Arguments) -> Done<Vec<Value>> {
    let refused = |text: &str| Reply::Error(text.to_string());
    let words: Option<Vec<Bytes>> = given.values.iter().map(word).collect();
    let reply = match words {
        Some(words) if words.is_empty() => {
            refused("ERR Please specify at least one argument for this redis lib call")
        }
        Some(words) => machine.host.call(&words),
        None => refused("ERR Lua redis lib command arguments must be strings or integers"),
    };
    let is_error = reply.is_error();
    let value = from_reply(reply);
    match is_error && given.native == Native::Call {
        true => Err(Error {
            value,
            line: given.line,
        }),
        false => Ok(vec![value]),
    }
}

fn to_number(given: &Arguments) -> Done<Value> {
    let base = given.number_or(1, 10.0)?;
    if base == 10.0 {
        if given.values.is_empty() {
            return Err(error(
                given.line,
                "bad argument #1 to 'tonumber' (value expected)",
            ));
        }
        return Ok(given.get(0).number().map_or(Value::Nil, Value::Number));
    }
    if !(2.0..=36.0).contains(&base) {
        return Err(error(
            given.line,
            "bad argument #2 to 'tonumber' (base out of range)",
        ));
    }
    let text = given.text(0)?;
    let text = String::from_utf8_lossy(&text);
    let number = i64::from_str_radix(text.trim(), base as u32);
    Ok(number.map_or(Value::Nil, |number| Value::Number(number as f64)))
}

/// Places `first` to `last`, from 1; negative ones count from the end.
fn part(length: usize, first: f64, last: f64) -> std::ops::Range<usize> {
    let (length, first, last) = (length as f64, first.trunc(), last.trunc());
    let place = |at: f64| {
        if at < 0.0 {
            (length + at + 1.0).max(0.0)
        } else {
            at
        }
    };
    let (first, last) = (place(first).max(1.0), place(last).min(length));
    match first <= last {
        true => first as usize - 1..last as usize,
        false => 0..0,
    }
}

fn concat(given: &Arguments) -> Done<Bytes> {
    let table = given.table(0)?.borrow();
    let between = match given.get(1) {
        Value::Nil => Bytes::new(),
        _ => given.text(1)?,
    };
    let first = given.number_or(2, 1.0)? as usize;
    let last = given.number_or(3, table.len() as f64)? as usize;
    let mut whole = Bytes::new();
    for at in first..=last {
        let value = table.get(&Value::Number(at as f64));
        let Some(piece) = value.as_text() else {
            let message = format!(
                "invalid value ({}) at index {at} in table for 'concat'",
                value.kind()
            );
            return Err(error(given.line, message));
        };
        if at > first {
            whole.extend_from_slice(&between);
        }
        whole.extend(piece);
        if whole.len() > LENGTH_MAX {
            break;
        }
    }
    Ok(whole)
}

/// By `<`, or by a function that says whether one comes before the other: by insertion, so that a strange one does no harm.
fn sort(machine: &mut Machine, given: &Arguments) -> Done<()> {
    let table = given.table(0)?.clone();
    let mut list = table.borrow().list().to_vec();
    for end in 1..list.len() {
        let mut at = end;
        while at > 0 && comes_before(machine, given, &list[at], &list[at - 1])? {
            list.swap(at, at - 1);
            at -= 1;
        }
    }
    *table.borrow_mut().list_mut() = list;
    Ok(())
}

fn comes_before(machine: &mut Machine, given: &Arguments, a: &Value, b: &Value) -> Done<bool> {
    if *given.get(1) != Value::Nil {
        let came = machine.call(given.get(1), vec![a.clone(), b.clone()], given.line)?;
        return Ok(came.first().is_some_and(Value::is_true));
    }
    match (a, b) {
        (Value::Number(a), Value::Number(b)) => Ok(a < b),
        (Value::Text(a), Value::Text(b)) => Ok(a < b),
        _ => {
            let message = match a.kind() == b.kind() {
                true => format!("attempt to compare two {} values", a.kind()),
                false => format!("attempt to compare {} with {}", a.kind(), b.kind()),
            };
            Err(error(given.line, message))
        }
    }
}
