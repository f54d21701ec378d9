//! The globals of a script: the functions by their names, and the tables that hold them.

use super::value::{Table, Value};

macro_rules! natives {
    ($($native:ident = $name:literal),+ $(,)?) => {
        /// A function of the library, by its name.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum Native {
            $($native),+
        }

        impl Native {
            const ALL: &'static [Native] = &[$(Native::$native),+];

            pub fn name(self) -> &'static str {
                match self {
                    $(Native::$native => $name),+
                }
            }
        }
    };
}

natives! {
    Assert = "assert",
    Error = "error",
    Ipairs = "ipairs",
    Next = "next",
    Pairs = "pairs",
    Pcall = "pcall",
    Select = "select",
    ToNumber = "tonumber",
    ToString = "tostring",
    Type = "type",
    Unpack = "unpack",
    IpairsNext = "ipairs.next",
    Abs = "math.abs",
    Ceil = "math.ceil",
    Floor = "math.floor",
    Fmod = "math.fmod",
    Max = "math.max",
    Min = "math.min",
    Pow = "math.pow",
    Sqrt = "math.sqrt",
    Byte = "string.byte",
    Char = "string.char",
    Format = "string.format",
    Len = "string.len",
    Lower = "string.lower",
    Rep = "string.rep",
    Reverse = "string.reverse",
    Sub = "string.sub",
    Upper = "string.upper",
    Concat = "table.concat",
    Insert = "table.insert",
    Remove = "table.remove",
    Sort = "table.sort",
    Call = "redis.call",
    Protected = "redis.pcall",
    ErrorReply = "redis.error_reply",
    StatusReply = "redis.status_reply",
    Sha1 = "redis.sha1hex",
    Log = "redis.log",
    Replicate = "redis.replicate_commands",
}

/// The further names of a real server.
const ELSEWHERE: &[&str] = &[
    "bit",
    "cjson",
    "cmsgpack",
    "collectgarbage",
    "coroutine",
    "dofile",
    "getmetatable",
    "load",
    "loadstring",
    "newproxy",
    "os",
    "rawequal",
    "rawget",
    "rawset",
    "setmetatable",
    "struct",
    "xpcall",
    "math.acos",
    "math.asin",
    "math.atan",
    "math.cos",
    "math.deg",
    "math.exp",
    "math.log",
    "math.log10",
    "math.random",
    "math.randomseed",
    "math.sin",
    "math.tan",
    "redis.acl_check_cmd",
    "redis.breakpoint",
    "redis.debug",
    "redis.set_repl",
    "redis.setresp",
    "string.find",
    "string.gmatch",
    "string.gsub",
    "string.match",
    "table.getn",
    "table.maxn",
];

pub fn is_elsewhere(name: &str) -> bool {
    ELSEWHERE.contains(&name)
}

/// All that a script can read without having made it.
pub fn globals() -> Table {
    let mut globals = Table::default();
    for library in ["math", "string", "table", "redis"] {
        let mut table = Table::default();
        for &native in Native::ALL {
            if let Some(name) = native
                .name()
                .strip_prefix(library)
                .and_then(|name| name.strip_prefix('.'))
            {
                table.set(&Value::text(name), Value::Native(native));
            }
        }
        match library {
            "math" => {
                table.set(&Value::text("huge"), Value::Number(f64::INFINITY));
                table.set(&Value::text("pi"), Value::Number(std::f64::consts::PI));
            }
            "redis" => {
                let levels = ["LOG_DEBUG", "LOG_VERBOSE", "LOG_NOTICE", "LOG_WARNING"];
                for (level, number) in levels.into_iter().zip([0.0, 1.0, 2.0, 3.0]) {
                    table.set(&Value::text(level), Value::Number(number));
                }
                table.set(&Value::text("REDIS_VERSION"), Value::text("7.0.15"));
            }
            _ => {}
        }
        table.is_readonly = true;
        globals.set(&Value::text(library), Value::table(table));
    }
    for &native in Native::ALL {
        if !native.name().contains('.') {
            globals.set(&Value::text(native.name()), Value::Native(native));
        }
    }
    globals
}
