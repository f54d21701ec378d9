//! Keys, whatever they hold.

use super::{Call, Done, SYNTAX, int, is};
use crate::keyspace::Database;
use crate::server::DATABASES;
use crate::{Bytes, Reply};

/// DEL and UNLINK.
pub fn del(call: &mut Call) -> Done {
    let removed = call.words[1..].iter().filter(|key| call.remove(key));
    Ok(Reply::count(removed.count()))
}

/// EXISTS and TOUCH count a key as often as it is named.
pub fn exists(call: &mut Call) -> Done {
    let there = call.words[1..]
        .iter()
        .filter(|key| call.entry(key).is_some());
    Ok(Reply::count(there.count()))
}

pub fn kind(call: &mut Call) -> Done {
    let entry = call.entry(&call.words[1]);
    let name = entry.map_or("none", |entry| entry.value.name());
    Ok(Reply::Status(name.to_string()))
}

fn matching(call: &Call, pattern: &[u8]) -> Vec<Bytes> {
    let entries = call.server.databases[call.database].iter();
    let alive = entries.filter(|(_, entry)| !entry.is_over(call.server.now));
    let keys = alive.map(|(key, _)| key);
    keys.filter(|key| fits(pattern, key)).cloned().collect()
}

pub fn keys(call: &mut Call) -> Done {
    Ok(Reply::list(matching(call, &call.words[1])))
}

/// All in one go: the next cursor is 0.
pub fn scan(call: &mut Call) -> Done {
    let cursor = std::str::from_utf8(&call.words[1]).ok();
    if cursor
        .and_then(|cursor| cursor.parse::<u64>().ok())
        .is_none()
    {
        return Err("ERR invalid cursor".to_string());
    }
    let mut pattern = b"*".to_vec();
    let mut kind = None;
    for option in call.words[2..].chunks(2) {
        match option {
            [name, value] if is(name, "match") => pattern = value.clone(),
            [name, value] if is(name, "type") => kind = Some(value.to_ascii_lowercase()),
            [name, value] if is(name, "count") => {
                if int(value)? < 1 {
                    return Err(SYNTAX.to_string());
                }
            }
            _ => return Err(SYNTAX.to_string()),
        }
    }
    let mut found = matching(call, &pattern);
    if let Some(kind) = kind {
        found.retain(|key| {
            let entry = call.entry(key);
            entry.is_some_and(|entry| entry.value.name().as_bytes() == kind)
        });
    }
    Ok(Reply::List(vec![Reply::text("0"), Reply::list(found)]))
}

/// RENAME and RENAMENX: the time limit moves along.
pub fn rename(call: &mut Call) -> Done {
    let (from, to) = (&call.words[1], &call.words[2]);
    let Some(entry) = call.entry(from).cloned() else {
        return Err("ERR no such key".to_string());
    };
    let only_if_free = call.name() == "renamenx";
    if only_if_free && call.entry(to).is_some() {
        return Ok(Reply::Integer(0));
    }
    if from != to {
        call.remove(from);
        call.put(to, entry.value, entry.until);
    }
    Ok(if only_if_free {
        Reply::Integer(1)
    } else {
        Reply::ok()
    })
}

pub fn copy(call: &mut Call) -> Done {
    let (from, to) = (&call.words[1], &call.words[2]);
    let mut database = call.database;
    let mut replaces = false;
    let mut words = call.words[3..].iter();
    while let Some(word) = words.next() {
        if is(word, "replace") {
            replaces = true;
        } else if is(word, "db")
            && let Some(number) = words.next()
        {
            let number = usize::try_from(int(number)?).ok();
            let number = number.filter(|number| *number < DATABASES);
            database = number.ok_or("ERR DB index is out of range")?;
        } else {
            return Err(SYNTAX.to_string());
        }
    }
    if database == call.database && from == to {
        return Err("ERR source and destination objects are the same".to_string());
    }
    let Some(entry) = call.entry(from).cloned() else {
        return Ok(Reply::Integer(0));
    };
    if call.server.entry(database, to).is_some() && !replaces {
        return Ok(Reply::Integer(0));
    }
    call.server.databases[database].insert(to.clone(), entry);
    call.server.changed(database, to);
    Ok(Reply::Integer(1))
}

/// Expired keys that are not removed yet count, as on a replica.
pub fn dbsize(call: &mut Call) -> Done {
    Ok(Reply::count(call.server.databases[call.database].len()))
}

/// FLUSHDB and FLUSHALL.
pub fn flush(call: &mut Call) -> Done {
    let is_known = |word: &Bytes| is(word, "async") || is(word, "sync");
    if call.words.len() > 2 || !call.words[1..].iter().all(is_known) {
        return Err(SYNTAX.to_string());
    }
    let all = 0..DATABASES;
    let one = call.database..call.database + 1;
    for database in if call.name() == "flushall" { all } else { one } {
        let entries: Database = std::mem::take(&mut call.server.databases[database]);
        entries
            .into_keys()
            .for_each(|key| call.server.changed(database, &key));
    }
    Ok(Reply::ok())
}

/// Whether a text fits a pattern with `*`, `?`, `[a-z]`, `[^a]` and `\`.
pub fn fits(pattern: &[u8], text: &[u8]) -> bool {
    let Some((&first, rest)) = pattern.split_first() else {
        return text.is_empty();
    };
    match first {
        b'*' => {
            let rest = &pattern[pattern.iter().take_while(|byte| **byte == b'*').count()..];
            rest.is_empty() || (0..=text.len()).any(|at| fits(rest, &text[at..]))
        }
        b'?' => !text.is_empty() && fits(rest, &text[1..]),
        b'[' => {
            let Some((&byte, text)) = text.split_first() else {
                return false;
            };
            let (is_in, rest) = class(rest, byte);
            is_in && fits(rest, text)
        }
        _ => {
            let (byte, rest) = match (first, rest.split_first()) {
                (b'\\', Some((&next, rest))) => (next, rest),
                _ => (first, rest),
            };
            text.first() == Some(&byte) && fits(rest, &text[1..])
        }
    }
}

/// Whether a byte is among those in brackets, and what follows these. One that is not closed ends with the pattern.
fn class(pattern: &[u8], byte: u8) -> (bool, &[u8]) {
    let (is_not, mut rest) = match pattern.strip_prefix(b"^") {
        Some(rest) => (true, rest),
        None => (false, pattern),
    };
    let mut is_in = false;
    loop {
        match rest {
            [] => break,
            [b']', after @ ..] => {
                rest = after;
                break;
            }
            [b'\\', one, after @ ..] => {
                is_in |= *one == byte;
                rest = after;
            }
            [from, b'-', to, after @ ..] => {
                is_in |= (*from.min(to)..=*from.max(to)).contains(&byte);
                rest = after;
            }
            [one, after @ ..] => {
                is_in |= *one == byte;
                rest = after;
            }
        }
    }
    (is_in != is_not, rest)
}
