//! The commands there are, and what they share.

use std::collections::VecDeque;

use crate::keyspace::{Entry, Value};
use crate::number::integer;
use crate::server::Server;
use crate::{Bytes, Reply};

mod connection;
pub use connection::waits;

mod expiry;

mod hashes;

mod keys;

mod lists;

mod scripts;

mod strings;

mod transactions;

/// The result of a command: an answer, or an error with its code.
type Done = Result<Reply, String>;

/// A command that is being done.
pub struct Call<'a> {
    pub server: &'a mut Server,
    pub session: u64,
    pub database: usize,
    /// Its name first.
    pub words: &'a [Bytes],
}

/// A command that is known.
pub struct Spec {
    pub name: &'static str,
    /// How many words it has, with its name; at least so many if negative.
    words: i32,
    pub writes: bool,
    /// Whether MULTI does not queue it.
    pub is_done_at_once: bool,
    pub is_for_scripts: bool,
    pub run: fn(&mut Call) -> Done,
}

impl Spec {
    pub fn takes(&self, words: usize) -> bool {
        match usize::try_from(self.words) {
            Ok(exact) => words == exact,
            Err(_) => words >= self.words.unsigned_abs() as usize,
        }
    }
}

const SYNTAX: &str = "ERR syntax error";
const NOT_AN_INTEGER: &str = "ERR value is not an integer or out of range";
const NOT_A_FLOAT: &str = "ERR value is not a valid float";
const OVERFLOW: &str = "ERR increment or decrement would overflow";
const WRONG_TYPE: &str = "WRONGTYPE Operation against a key holding the wrong kind of value";
pub const READ_ONLY: &str = "READONLY You can't write against a read only replica.";

pub fn wrong_number(name: &str) -> String {
    format!("ERR wrong number of arguments for '{name}' command")
}

/// The words of the command are shown as far as 128 bytes go.
pub fn unknown(words: &[Bytes]) -> String {
    const SHOWN: usize = 128;
    let begin = |word: &[u8], length: usize| {
        String::from_utf8_lossy(&word[..word.len().min(length)]).into_owned()
    };
    let name = begin(&words[0], SHOWN);
    if ELSEWHERE.contains(&name.to_ascii_lowercase().as_str()) {
        return format!("ERR '{name}' is a command of Redis that this engine does not have");
    }
    let mut shown = String::new();
    for word in &words[1..] {
        if shown.len() >= SHOWN {
            break;
        }
        shown += &format!("'{}' ", begin(word, SHOWN - shown.len()));
    }
    let error = format!("ERR unknown command '{name}', with args beginning with: {shown}");
    error.replace(['\r', '\n'], " ")
}

/// How a command behaves, by letters: `w` it writes, `n` MULTI does not queue it, `s` no script may call it.
const fn spec(
    name: &'static str,
    words: i32,
    letters: &'static str,
    run: fn(&mut Call) -> Done,
) -> Spec {
    let letters = letters.as_bytes();
    let (mut writes, mut is_done_at_once, mut is_for_scripts) = (false, false, true);
    let mut at = 0;
    while at < letters.len() {
        match letters[at] {
            b'w' => writes = true,
            b'n' => is_done_at_once = true,
            b's' => is_for_scripts = false,
            _ => panic!("no such letter"),
        }
        at += 1;
    }
    Spec {
        name,
        words,
        writes,
        is_done_at_once,
        is_for_scripts,
        run,
    }
}

#[rustfmt::skip]
const SPECS: &[Spec] = &[
    spec("get", 2, "", strings::get),
    spec("set", -3, "w", strings::set),
    spec("setnx", 3, "w", strings::setnx),
    spec("setex", 4, "w", strings::setex),
    spec("psetex", 4, "w", strings::setex),
    spec("getset", 3, "w", strings::getset),
    spec("getdel", 2, "w", strings::getdel),
    spec("getex", -2, "w", strings::getex),
    spec("mget", -2, "", strings::mget),
    spec("mset", -3, "w", strings::mset),
    spec("msetnx", -3, "w", strings::msetnx),
    spec("append", 3, "w", strings::append),
    spec("strlen", 2, "", strings::strlen),
    spec("getrange", 4, "", strings::getrange),
    spec("substr", 4, "", strings::getrange),
    spec("setrange", 4, "w", strings::setrange),
    spec("incr", 2, "w", strings::count),
    spec("decr", 2, "w", strings::count),
    spec("incrby", 3, "w", strings::count),
    spec("decrby", 3, "w", strings::count),
    spec("incrbyfloat", 3, "w", strings::count_float),
    spec("del", -2, "w", keys::del),
    spec("unlink", -2, "w", keys::del),
    spec("exists", -2, "", keys::exists),
    spec("touch", -2, "", keys::exists),
    spec("type", 2, "", keys::kind),
    spec("keys", 2, "", keys::keys),
    spec("scan", -2, "", keys::scan),
    spec("rename", 3, "w", keys::rename),
    spec("renamenx", 3, "w", keys::rename),
    spec("copy", -3, "w", keys::copy),
    spec("dbsize", 1, "", keys::dbsize),
    spec("flushdb", -1, "w", keys::flush),
    spec("flushall", -1, "w", keys::flush),
    spec("expire", -3, "w", expiry::expire),
    spec("pexpire", -3, "w", expiry::expire),
    spec("expireat", -3, "w", expiry::expire),
    spec("pexpireat", -3, "w", expiry::expire),
    spec("ttl", 2, "", expiry::left),
    spec("pttl", 2, "", expiry::left),
    spec("expiretime", 2, "", expiry::left),
    spec("pexpiretime", 2, "", expiry::left),
    spec("persist", 2, "w", expiry::persist),
    spec("hset", -4, "w", hashes::hset),
    spec("hmset", -4, "w", hashes::hset),
    spec("hsetnx", 4, "w", hashes::hsetnx),
    spec("hget", 3, "", hashes::hget),
    spec("hmget", -3, "", hashes::hmget),
    spec("hgetall", 2, "", hashes::all),
    spec("hkeys", 2, "", hashes::all),
    spec("hvals", 2, "", hashes::all),
    spec("hlen", 2, "", hashes::hlen),
    spec("hexists", 3, "", hashes::hexists),
    spec("hstrlen", 3, "", hashes::hstrlen),
    spec("hdel", -3, "w", hashes::hdel),
    spec("hincrby", 4, "w", hashes::hincrby),
    spec("hincrbyfloat", 4, "w", hashes::hincrbyfloat),
    spec("lpush", -3, "w", lists::push),
    spec("rpush", -3, "w", lists::push),
    spec("lpushx", -3, "w", lists::push),
    spec("rpushx", -3, "w", lists::push),
    spec("lpop", -2, "w", lists::pop),
    spec("rpop", -2, "w", lists::pop),
    spec("llen", 2, "", lists::llen),
    spec("lrange", 4, "", lists::lrange),
    spec("lindex", 3, "", lists::lindex),
    spec("lrem", 4, "w", lists::lrem),
    spec("multi", 1, "ns", transactions::multi),
    spec("exec", 1, "ns", transactions::exec),
    spec("discard", 1, "ns", transactions::discard),
    spec("watch", -2, "ns", transactions::watch),
    spec("unwatch", 1, "s", transactions::unwatch),
    spec("eval", -3, "s", scripts::eval),
    spec("evalsha", -3, "s", scripts::evalsha),
    spec("script", -2, "s", scripts::script),
    spec("ping", -1, "", connection::ping),
    spec("echo", 2, "", connection::echo),
    spec("select", 2, "", connection::select),
    spec("quit", -1, "ns", connection::quit),
    spec("time", 1, "", connection::time),
    spec("publish", 3, "", connection::publish),
    spec("subscribe", -2, "s", connection::subscribe),
    spec("unsubscribe", -1, "s", connection::unsubscribe),
    spec("role", 1, "s", connection::role),
    spec("wait", 3, "s", connection::wait),
    spec("replicaof", 3, "s", connection::replicaof),
    spec("slaveof", 3, "s", connection::replicaof),
];

/// Commands that the real one has beyond these.
const ELSEWHERE: &[&str] = &[
    "acl",
    "auth",
    "bgrewriteaof",
    "bgsave",
    "bitcount",
    "bitfield",
    "bitop",
    "bitpos",
    "blmove",
    "blpop",
    "brpop",
    "brpoplpush",
    "bzpopmax",
    "bzpopmin",
    "client",
    "cluster",
    "command",
    "config",
    "debug",
    "dump",
    "eval_ro",
    "evalsha_ro",
    "failover",
    "fcall",
    "function",
    "geoadd",
    "geodist",
    "geopos",
    "georadius",
    "geosearch",
    "getbit",
    "hello",
    "hrandfield",
    "hscan",
    "info",
    "lastsave",
    "latency",
    "lcs",
    "linsert",
    "lmove",
    "lmpop",
    "lpos",
    "lset",
    "ltrim",
    "memory",
    "migrate",
    "module",
    "monitor",
    "move",
    "object",
    "pfadd",
    "pfcount",
    "pfmerge",
    "psubscribe",
    "psync",
    "pubsub",
    "punsubscribe",
    "randomkey",
    "reset",
    "restore",
    "rpoplpush",
    "sadd",
    "save",
    "scard",
    "sdiff",
    "setbit",
    "shutdown",
    "sinter",
    "sismember",
    "slowlog",
    "smembers",
    "smove",
    "sort",
    "spop",
    "spublish",
    "srandmember",
    "srem",
    "sscan",
    "ssubscribe",
    "sunion",
    "swapdb",
    "xack",
    "xadd",
    "xclaim",
    "xdel",
    "xgroup",
    "xinfo",
    "xlen",
    "xpending",
    "xrange",
    "xread",
    "xreadgroup",
    "xrevrange",
    "xtrim",
    "zadd",
    "zcard",
    "zcount",
    "zincrby",
    "zinter",
    "zpopmax",
    "zpopmin",
    "zrange",
    "zrangebylex",
    "zrangebyscore",
    "zrank",
    "zrem",
    "zremrangebyrank",
    "zremrangebyscore",
    "zrevrange",
    "zrevrangebyscore",
    "zrevrank",
    "zscan",
    "zscore",
    "zunion",
];

pub fn find(name: &[u8]) -> Option<&'static Spec> {
    let specs = SPECS.iter();
    specs
        .into_iter()
        .find(|spec| name.eq_ignore_ascii_case(spec.name.as_bytes()))
}

/// Keyspace access for commands.
impl Call<'_> {
    /// The name of the command, in small letters.
    fn name(&self) -> String {
        String::from_utf8_lossy(&self.words[0]).to_ascii_lowercase()
    }

    fn entry(&self, key: &[u8]) -> Option<&Entry> {
        self.server.entry(self.database, key)
    }

    /// The string at a key.
    fn text(&self, key: &[u8]) -> Result<Option<&Bytes>, String> {
        match self.entry(key).map(|entry| &entry.value) {
            None => Ok(None),
            Some(Value::Text(text)) => Ok(Some(text)),
            Some(_) => Err(WRONG_TYPE.to_string()),
        }
    }

    /// Puts something at a key, with a time limit or without.
    fn put(&mut self, key: &[u8], value: Value, until: Option<i64>) {
        let entry = Entry { value, until };
        self.server.databases[self.database].insert(key.to_vec(), entry);
        self.server.changed(self.database, key);
    }

    /// Puts a string at a key, which keeps its time limit.
    fn put_text(&mut self, key: &[u8], text: Bytes) {
        let until = self.entry(key).and_then(|entry| entry.until);
        self.put(key, Value::Text(text), until);
    }

    /// Removes a key; whether it was there.
    fn remove(&mut self, key: &[u8]) -> bool {
        let was_there = self.entry(key).is_some();
        if was_there {
            self.server.databases[self.database].remove(key);
            self.server.changed(self.database, key);
        }
        was_there
    }

    /// The value at a key as a hash, made anew if there is none.
    fn hash(&mut self, key: &[u8]) -> Result<&mut Vec<(Bytes, Bytes)>, String> {
        match self.held(key, || Value::Hash(Vec::new())) {
            Value::Hash(fields) => Ok(fields),
            _ => Err(WRONG_TYPE.to_string()),
        }
    }

    /// The value at a key as a list, made anew if there is none.
    fn list(&mut self, key: &[u8]) -> Result<&mut VecDeque<Bytes>, String> {
        match self.held(key, || Value::List(VecDeque::new())) {
            Value::List(list) => Ok(list),
            _ => Err(WRONG_TYPE.to_string()),
        }
    }

    fn held(&mut self, key: &[u8], new: fn() -> Value) -> &mut Value {
        let entries = &mut self.server.databases[self.database];
        let now = self.server.now;
        if entries.get(key).is_some_and(|entry| entry.is_over(now)) {
            entries.remove(key);
        }
        let entry = entries.entry(key.to_vec()).or_insert_with(|| Entry {
            value: new(),
            until: None,
        });
        &mut entry.value
    }

    /// Notes that a list or a hash was changed. An empty one goes.
    fn changed(&mut self, key: &[u8]) {
        let entries = &mut self.server.databases[self.database];
        let is_empty = match entries.get(key).map(|entry| &entry.value) {
            Some(Value::List(list)) => list.is_empty(),
            Some(Value::Hash(fields)) => fields.is_empty(),
            _ => false,
        };
        if is_empty {
            entries.remove(key);
        }
        self.server.changed(self.database, key);
    }
}

fn int(word: &[u8]) -> Result<i64, String> {
    integer(word).ok_or_else(|| NOT_AN_INTEGER.to_string())
}

fn is(word: &[u8], name: &str) -> bool {
    word.eq_ignore_ascii_case(name.as_bytes())
}

/// Places from `first` to `last` in something of that length; negative ones count from the end.
fn range(first: i64, last: i64, length: usize) -> std::ops::Range<usize> {
    let length = length as i64;
    let place = |at: i64| {
        if at < 0 {
            length.saturating_add(at).max(0)
        } else {
            at
        }
    };
    let is_before = last < 0 && length + last < 0;
    let (first, end) = (place(first), place(last).saturating_add(1).min(length));
    match first < end && !is_before {
        true => first as usize..end as usize,
        false => 0..0,
    }
}
