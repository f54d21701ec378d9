//! `string.format`.

use super::library::Arguments;
use super::run::{Done, error};
use crate::Bytes;

/// Flags, width and precision as in C.
pub fn format(given: &Arguments) -> Done<Bytes> {
    let pattern = given.text(0)?;
    let mut whole = Bytes::new();
    let mut rest = pattern.iter().copied().peekable();
    let mut at = 0;
    while let Some(byte) = rest.next() {
        if byte != b'%' {
            whole.push(byte);
            continue;
        }
        let mut flags = String::new();
        while let Some(flag) = rest.next_if(|byte| b"-+ #0".contains(byte)) {
            flags.push(flag.into());
        }
        let digits = |rest: &mut std::iter::Peekable<_>| {
            let mut number = None;
            while let Some(digit) = rest.next_if(|byte: &u8| byte.is_ascii_digit()) {
                let before: usize = number.unwrap_or(0);
                number = Some((before * 10 + usize::from(digit - b'0')).min(99));
            }
            number
        };
        let width = digits(&mut rest).unwrap_or(0);
        let point = rest.next_if_eq(&b'.');
        let precision = point.map(|_| digits(&mut rest).unwrap_or(0));
        let Some(kind) = rest.next() else {
            return Err(error(given.line, "invalid option '%' to 'format'"));
        };
        if kind == b'%' {
            whole.push(b'%');
            continue;
        }
        at += 1;
        let written = one(given, at, kind, &flags, precision)?;
        pad(&mut whole, written, width, &flags, kind);
    }
    Ok(whole)
}

fn one(
    given: &Arguments,
    at: usize,
    kind: u8,
    flags: &str,
    precision: Option<usize>,
) -> Done<Bytes> {
    let signed = |text: String, number: f64| match (number >= 0.0, flags) {
        (true, flags) if flags.contains('+') => format!("+{text}"),
        (true, flags) if flags.contains(' ') => format!(" {text}"),
        _ => text,
    };
    Ok(match kind {
        b'd' | b'i' => {
            let number = given.number(at)?;
            signed((number as i64).to_string(), number).into_bytes()
        }
        b'u' => (given.number(at)? as u64).to_string().into_bytes(),
        b'x' => format!("{:x}", given.number(at)? as i64).into_bytes(),
        b'X' => format!("{:X}", given.number(at)? as i64).into_bytes(),
        b'o' => format!("{:o}", given.number(at)? as i64).into_bytes(),
        b'c' => vec![given.number(at)? as u8],
        b'f' => {
            let number = given.number(at)?;
            signed(format!("{number:.*}", precision.unwrap_or(6)), number).into_bytes()
        }
        b'g' => {
            let number = given.number(at)?;
            let digits = precision.unwrap_or(6).max(1);
            signed(crate::number::general(number, digits), number).into_bytes()
        }
        b's' => {
            let mut text = match given.values.get(at) {
                Some(value) => value.as_text().ok_or_else(|| given.wrong(at, "string"))?,
                None => return Err(given.wrong(at, "string")),
            };
            text.truncate(precision.unwrap_or(usize::MAX));
            text
        }
        other => {
            let message = format!("invalid option '%{}' to 'format'", char::from(other));
            return Err(error(given.line, message));
        }
    })
}

fn pad(whole: &mut Bytes, written: Bytes, width: usize, flags: &str, kind: u8) {
    let missing = width.saturating_sub(written.len());
    if flags.contains('-') {
        whole.extend(written);
        whole.extend(std::iter::repeat_n(b' ', missing));
    } else if flags.contains('0') && kind != b's' {
        let signs = written
            .iter()
            .take_while(|byte| b"+- ".contains(byte))
            .count();
        whole.extend_from_slice(&written[..signs]);
        whole.extend(std::iter::repeat_n(b'0', missing));
        whole.extend_from_slice(&written[signs..]);
    } else {
        whole.extend(std::iter::repeat_n(b' ', missing));
        whole.extend(written);
    }
}
