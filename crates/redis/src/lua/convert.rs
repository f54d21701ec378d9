//! Values of Lua and answers of Redis, one as the other.

use super::value::{Table, Value};
use crate::number::general;
use crate::{Bytes, Reply};

/// A number as Lua reads it: with blanks around it, a fraction, an exponent, or in hexadecimal digits.
pub fn number(text: &[u8]) -> Option<f64> {
    let text = std::str::from_utf8(text).ok()?.trim();
    let (sign, digits) = match text.strip_prefix('-') {
        Some(digits) => (-1.0, digits),
        None => (1.0, text.strip_prefix('+').unwrap_or(text)),
    };
    if let Some(digits) = digits.strip_prefix("0x").or(digits.strip_prefix("0X")) {
        return u64::from_str_radix(digits, 16)
            .ok()
            .map(|number| sign * number as f64);
    }
    // Not `inf` and `nan`, which Rust reads too.
    let is_number = digits.starts_with(|c: char| c.is_ascii_digit() || c == '.');
    digits
        .parse::<f64>()
        .ok()
        .filter(|_| is_number)
        .map(|number| sign * number)
}

/// Converts a reply to a Lua value.
pub fn from_reply(reply: Reply) -> Value {
    match reply {
        Reply::Integer(number) => Value::Number(number as f64),
        Reply::Text(text) => Value::text(text),
        Reply::Nil => Value::Truth(false),
        Reply::Status(text) => Value::table(Table::of_names([("ok", Value::text(text))])),
        Reply::Error(text) => Value::table(Table::of_names([("err", Value::text(text))])),
        Reply::List(replies) => {
            let values = replies.into_iter().map(from_reply);
            Value::table(Table::of_list(values.collect()))
        }
    }
}

/// Lists may lie in lists so deep.
const DEPTH_MAX: usize = 100;

/// Converts a Lua value to a reply.
pub fn to_reply(value: &Value, depth: usize) -> Reply {
    match value {
        Value::Text(text) => Reply::text(text),
        Value::Number(number) => Reply::Integer(whole(*number)),
        Value::Truth(true) => Reply::Integer(1),
        Value::Table(_) if depth > DEPTH_MAX => {
            Reply::Error("ERR reached lua stack limit".to_string())
        }
        Value::Table(table) => {
            let table = table.borrow();
            if let Value::Text(text) = table.field("err") {
                return Reply::Error(String::from_utf8_lossy(&text).into_owned());
            }
            if let Value::Text(text) = table.field("ok") {
                return Reply::Status(String::from_utf8_lossy(&text).into_owned());
            }
            let values = table.list().iter();
            let values = values.take_while(|value| **value != Value::Nil);
            Reply::List(values.map(|value| to_reply(value, depth + 1)).collect())
        }
        Value::Nil | Value::Truth(false) | Value::Function(_) | Value::Native(_) => Reply::Nil,
    }
}

/// Cut towards zero; what does not fit becomes the least number, as on most processors.
fn whole(number: f64) -> i64 {
    const LIMIT: f64 = 9_223_372_036_854_775_808.0;
    match (-LIMIT..LIMIT).contains(&number) {
        true => number as i64,
        false => i64::MIN,
    }
}

/// A word of a command: strings as they are, numbers with up to 17 digits.
pub fn word(value: &Value) -> Option<Bytes> {
    match value {
        Value::Text(text) => Some(text.to_vec()),
        Value::Number(number) => Some(general(*number, 17).into_bytes()),
        _ => None,
    }
}
