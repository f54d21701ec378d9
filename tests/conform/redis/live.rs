//! `conform redis --live`: starts a real Redis on loopback, and sends random commands over two connections to both it
//! and the engine. All replies must be equal.
//!
//! ```text
//! conform redis --live                                 20,000 commands from seed 1
//! conform redis --live --requests 1000000 --seed 7     any length and seed
//! ```
//!
//! Both are reset every few hundred commands, so that few commands lead up to a difference; those are printed.

use std::io::{BufRead, BufReader, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::process::{Child, Command, Stdio};

use redis::{Network, Reply, Style, print};
use tests::report::Report;
use tests::rng::Rng;

use crate::etcd::live::options;
use crate::etcd::real::pause;

/// The number of commands between two resets.
const ROUND: u64 = 300;
/// The number of commands printed with a difference.
const SHOWN: usize = 12;

/// Runs with `--requests` and `--seed`.
pub(crate) fn run(args: &[String]) -> Report {
    let mut report = Report::default();
    let started = options(args, 20_000).and_then(|options| Ok((options, RealServer::start()?)));
    let ((requests, seed), mut real) = match started {
        Ok(started) => started,
        Err(why) => {
            report.not_run("live", why);
            return report;
        }
    };
    println!("redis-server on loopback, {requests} commands from seed {seed}");
    for round in 0..requests.div_ceil(ROUND) {
        if let Err(why) = play(&mut real, seed + round, &mut report) {
            report.fail(&format!("seed {}", seed + round), "an answer", why);
            break;
        }
    }
    report
}

fn play(real: &mut RealServer, seed: u64, report: &mut Report) -> Result<(), String> {
    let mut clients = [real.connect()?, real.connect()?];
    // Use the real server's time, because expiry can be given as a timestamp.
    let Reply::List(time) = clients[0].call(&["time".to_string()])? else {
        return Err("TIME gives no list".to_string());
    };
    let seconds = print(&time[0], Style::Raw).trim().parse::<i64>();
    let mut ours = Network::new(seconds.map_err(|error| error.to_string())? * 1000);
    let connections = [0, 1].map(|_| ours.connect(6379).expect("it was just started"));
    clients[0].call(&["flushall".to_string()])?;
    clients[0].call(&["script".to_string(), "flush".to_string()])?;
    let mut random = CommandGenerator(Rng::new(seed));
    let mut transcript = Vec::new();
    for _ in 0..ROUND {
        let by = usize::from(random.0.one_in(4));
        let words = random.command();
        let theirs = clients[by].call(&words)?;
        let bytes: Vec<Vec<u8>> = words.iter().map(|word| word.as_bytes().to_vec()).collect();
        let answer = ours.call(6379, connections[by], &bytes);
        let answer = answer.map_err(|lost| format!("{lost:?}"))?.reply;
        transcript.push(format!("{by}> {words:?}"));
        let [theirs, answer] = [theirs, answer].map(|reply| normalized(reply, &words[0]));
        if theirs == answer {
            report.pass();
            continue;
        }
        let first = transcript.len().saturating_sub(SHOWN);
        let location = format!("seed {seed}:\n{}\n", transcript[first..].join("\n"));
        let [theirs, answer] = [theirs, answer].map(|reply| print(&reply, Style::Terminal));
        report.fail(&location, theirs, answer);
        // Later differences may only be consequences of this one.
        break;
    }
    Ok(())
}

/// Normalises a reply: `KEYS` returns keys in hash table order.
fn normalized(reply: Reply, command: &str) -> Reply {
    match reply {
        Reply::List(mut entries) if command == "keys" => {
            entries.sort_by_key(|entry| print(entry, Style::Raw));
            Reply::List(entries)
        }
        other => other,
    }
}

/// Generates random commands, some of them valid.
struct CommandGenerator(Rng);

const NAMES: &[&str] = &[
    "get",
    "set",
    "set",
    "set",
    "setnx",
    "setex",
    "psetex",
    "getset",
    "getdel",
    "getex",
    "mget",
    "mset",
    "msetnx",
    "append",
    "strlen",
    "getrange",
    "setrange",
    "incr",
    "decr",
    "incrby",
    "decrby",
    "incrbyfloat",
    "del",
    "unlink",
    "exists",
    "touch",
    "type",
    "keys",
    "rename",
    "renamenx",
    "copy",
    "dbsize",
    "expire",
    "pexpire",
    "expireat",
    "pexpireat",
    "ttl",
    "persist",
    "hset",
    "hset",
    "hmset",
    "hsetnx",
    "hget",
    "hmget",
    "hgetall",
    "hkeys",
    "hvals",
    "hlen",
    "hexists",
    "hstrlen",
    "hdel",
    "hincrby",
    "hincrbyfloat",
    "lpush",
    "rpush",
    "lpushx",
    "rpushx",
    "lpop",
    "rpop",
    "llen",
    "lrange",
    "lindex",
    "lrem",
    "multi",
    "exec",
    "exec",
    "discard",
    "watch",
    "unwatch",
    "eval",
    "eval",
    "ping",
    "echo",
    "select",
    "flushdb",
    "nosuch",
];
const KEYS: &[&str] = &["a", "b", "n", "list", "hash", "锁"];
const VALUES: &[&str] = &[
    "1",
    "0",
    "-1",
    "2",
    "10",
    "100",
    "abc",
    "",
    "3.5",
    "-0.25",
    "1e2",
    " 1",
    "01",
    "x y",
    "9223372036854775807",
    "-9223372036854775808",
];
const OPTIONS: &[&str] = &[
    "nx", "xx", "ex", "px", "get", "keepttl", "persist", "exat", "gt", "lt", "replace", "db",
    "100000", "500000", "no",
];
const SCRIPTS: &[&str] = &[
    "return redis.call('get',KEYS[1])",
    "return redis.call('incr',KEYS[1])",
    "return redis.pcall('incr',KEYS[1])",
    "if redis.call('get',KEYS[1]) == ARGV[1] then return redis.call('del',KEYS[1]) else return 0 end",
    "return {KEYS[1], ARGV[1], #ARGV, tonumber(ARGV[1])}",
    "local t = {} for i = 1, #ARGV do t[#t + 1] = ARGV[i] .. i end return t",
    "return ARGV[1] + 1",
    "return ARGV[1] * 2 .. ''",
    "return ARGV[1] < ARGV[2]",
    "return string.format('%5d|%-5s|%05.1f', 42, 'ab', 3.14159)",
    "return string.sub('hello', ARGV[1] or 1, -2)",
    "local x = redis.call('hgetall', KEYS[1]) return x[2]",
    "local x; return x.y",
    "local t = {} return t.a.b",
    "local t = {a = {}} return t.a.b()",
    "return KEYS[1].x.y",
    "return -ARGV[3]",
    "return #nil",
    "error('no ' .. (ARGV[1] or 'argument'))",
    "error({err = 'MINE ' .. KEYS[1]})",
    "return {1, 2, nil, 4}",
    "return {err = 'not yours'}",
    "local function f(n) if n < 2 then return n end return f(n - 1) + f(n - 2) end return f(15)",
    "local s = 0 for i = 10, 1, -3 do s = s + i end return s",
    "local n = 0 while true do n = n + 1 if n > 5 then break end end return n",
    "local n = 0 repeat local m = n n = n + 1 until m > 3 return n",
    "return tostring(nil) .. tostring(true) .. tostring(1.5)",
    "return math.max(3, 9, -1) - math.floor(-2.5)",
    "return table.concat({1, 2.5, 'x'}, '-')",
    "local t = {3, 1, 2} table.sort(t) table.insert(t, 1, 0) table.remove(t) return t",
    "return select('#', 1, 2, 3)",
    "return ('x'):rep(3) .. ('AbC'):lower():upper()",
    "return 7 % -3",
    "return 2 ^ 10 ^ 0.5 > 5 and 'yes' or 'no'",
    "local a, b = (function() return 1, 2 end)() return {a, b}",
    "local ok, e = pcall(error, 'x') return {ok, e}",
    "return 1 +",
    "if x then return 1",
    "return 'open",
    "x = 1",
    "return nosuch",
    "local t = {} t[nil] = 1",
    "for i = 1, 'x' do end",
    "return {} .. 'x'",
    "return {} < {}",
    "return 1 < 'x'",
    "return redis.call('nosuch')",
    "return redis.call('get')",
    "return redis.call({})",
    "return redis.call('set', KEYS[1], 1.1)",
    "return redis.sha1hex('x')",
    "return tonumber('0x10') + tonumber('  7  ')",
    "return tonumber('z', 36)",
    "goto x",
    "local 1 = 2",
    "return (1",
    "f()",
    "local f f()",
    "return string.rep('ab', 3):len()",
    "do local x = 1 end return type(x)",
];

impl CommandGenerator {
    fn of(&mut self, words: &[&str]) -> String {
        self.0.pick(words).to_string()
    }

    fn command(&mut self) -> Vec<String> {
        let name = self.of(NAMES);
        let mut words = vec![name.clone()];
        if name == "eval" {
            words.push(self.of(SCRIPTS));
            words.push("1".to_string());
        }
        if name == "keys" {
            let pattern = self.of(&["*", "?", "[a-m]*", "l*t", "h?sh", "[^a]", "\\a"]);
            return vec![name, pattern];
        }
        if name == "select" {
            return vec![name, self.of(&["0", "1", "16", "x"])];
        }
        let alone = [
            "multi", "exec", "discard", "unwatch", "dbsize", "flushdb", "ping",
        ];
        let usual = if alone.contains(&name.as_str()) {
            0
        } else {
            1 + self.0.below(3)
        };
        // Occasionally pass too many or too few arguments.
        let count = if self.0.one_in(20) {
            self.0.below(6)
        } else {
            usual
        };
        for at in 0..count {
            let takes_keys = [
                "mget", "del", "unlink", "exists", "touch", "watch", "rename", "renamenx", "copy",
            ];
            let is_key = at == 0 || takes_keys.contains(&name.as_str()) && !self.0.one_in(10);
            let has_options = [
                "set",
                "getex",
                "expire",
                "pexpire",
                "expireat",
                "pexpireat",
                "copy",
            ];
            // No key may expire during the run, and Redis adds with 80-bit floats.
            let numbers = [
                "psetex",
                "setex",
                "pexpire",
                "expire",
                "incrbyfloat",
                "hincrbyfloat",
            ];
            if numbers.contains(&name.as_str()) && at > 0 {
                words.push(self.of(&["100000", "0", "-1", "0.25", "x"]));
                continue;
            }
            words.push(
                match (is_key, has_options.contains(&name.as_str()) && at > 1) {
                    (true, _) => self.of(KEYS),
                    (_, true) => self.of(OPTIONS),
                    _ if self.0.one_in(3) => self.of(KEYS),
                    _ => self.of(VALUES),
                },
            );
        }
        words
    }
}

/// A real server, which is killed when this is dropped.
struct RealServer {
    server: Child,
    port: u16,
}

/// The command that runs `redis-server`. Debian's package of that name starts a server on installation; its tools
/// package has the same program under another name, and does not.
#[cfg(unix)]
fn program() -> Command {
    use std::os::unix::process::CommandExt;

    let is_there = |name: &str| {
        let path = std::env::var_os("PATH").unwrap_or_default();
        std::env::split_paths(&path).any(|folder| folder.join(name).is_file())
    };
    let mut command = match is_there("redis-server") {
        true => Command::new("redis-server"),
        false => Command::new("redis-check-rdb"),
    };
    command.arg0("redis-server");
    command
}

#[cfg(not(unix))]
fn program() -> Command {
    Command::new("redis-server")
}

impl RealServer {
    fn start() -> Result<RealServer, String> {
        let free = TcpListener::bind("127.0.0.1:0").map_err(|error| error.to_string())?;
        let port = free.local_addr().map_err(|error| error.to_string())?.port();
        drop(free);
        let mut command = program();
        command.args(["--port", &port.to_string(), "--bind", "127.0.0.1"]);
        command
            .args(["--save", "", "--appendonly", "no"])
            .stdout(Stdio::null());
        let server = command.spawn();
        let server = server.map_err(|error| format!("could not start redis-server: {error}"))?;
        let real = RealServer { server, port };
        for _ in 0..100 {
            if real.connect().is_ok() {
                return Ok(real);
            }
            pause(50);
        }
        Err("redis-server does not listen".to_string())
    }

    fn connect(&self) -> Result<Client, String> {
        let stream = TcpStream::connect(("127.0.0.1", self.port));
        let stream = stream.map_err(|error| error.to_string())?;
        Ok(Client(BufReader::new(stream)))
    }
}

impl Drop for RealServer {
    fn drop(&mut self) {
        // It may have exited already.
        let _ = self.server.kill();
        let _ = self.server.wait();
    }
}

/// A connection that speaks RESP, the protocol of Redis.
struct Client(BufReader<TcpStream>);

impl Client {
    fn call(&mut self, words: &[String]) -> Result<Reply, String> {
        let mut request = format!("*{}\r\n", words.len());
        for word in words {
            request += &format!("${}\r\n{word}\r\n", word.len());
        }
        let sent = self.0.get_mut().write_all(request.as_bytes());
        sent.map_err(|error| error.to_string())?;
        self.reply()
    }

    fn reply(&mut self) -> Result<Reply, String> {
        let mut line = String::new();
        self.0
            .read_line(&mut line)
            .map_err(|error| error.to_string())?;
        let line = line.trim_end_matches(['\r', '\n']);
        let Some(kind) = line.chars().next() else {
            return Err("the server closed the connection".to_string());
        };
        let rest = &line[1..];
        let number = || {
            rest.parse::<i64>()
                .map_err(|error| format!("{line}: {error}"))
        };
        Ok(match kind {
            '+' => Reply::Status(rest.to_string()),
            '-' => Reply::Error(rest.to_string()),
            ':' => Reply::Integer(number()?),
            '$' | '*' if number()? < 0 => Reply::Nil,
            '$' => {
                let mut text = vec![0; number()? as usize + 2];
                self.0
                    .read_exact(&mut text)
                    .map_err(|error| error.to_string())?;
                text.truncate(text.len() - 2);
                Reply::Text(text)
            }
            '*' => Reply::List(
                (0..number()?)
                    .map(|_| self.reply())
                    .collect::<Result<_, _>>()?,
            ),
            _ => return Err(format!("`{line}` is no answer")),
        })
    }
}
