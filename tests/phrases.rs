//! The output of Chinese lessons: our own sentences in Chinese, what a real system prints as the system prints it.
//!
//! Every cell and every solution of every lesson is played; each line of output, each refusal and each goal of a challenge
//! is looked at as a Chinese page shows it.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use labs::samples::{played, seeds};
use lesson::{Block, Book, Challenge, Lesson, Player, Tell, Work, World, parse_script};
use web::rooms::{Room, Visitor, in_room_of};
use web::words::Lang;

/// A room whose own test holds its list: it knows of each event who says it, etcd-raft or we.
const ELSEWHERE: [&str; 1] = ["raft"];

#[test]
fn every_sentence_of_ours_that_a_lesson_prints_has_its_chinese() {
    let mut looked_at = 0;
    for lesson in english() {
        if ELSEWHERE.contains(&lesson.world.as_str()) {
            continue;
        }
        let world = lesson.world.clone();
        let (lines, left) = in_room_of(&world, Left { lesson: &lesson })
            .unwrap_or_else(|| panic!("no room for the world `{world}` of {}", lesson.id));
        looked_at += lines;
        assert!(left.is_empty(), "{}:\n{}", lesson.id, left.join("\n"));
    }
    assert!(looked_at > 500, "{looked_at} lines are few");
}

/// The line beside the buttons says it in the reader's language too, and says something.
#[test]
fn what_just_happened_is_told_in_chinese() {
    for lesson in english() {
        if ELSEWHERE.contains(&lesson.world.as_str()) {
            continue;
        }
        let left = in_room_of(&lesson.world, Moments { lesson: &lesson }).expect("a room");
        assert!(left.is_empty(), "{}:\n{}", lesson.id, left.join("\n"));
    }
}

struct Moments<'a> {
    lesson: &'a Lesson,
}

impl Visitor for Moments<'_> {
    type Out = Vec<String>;

    fn run<R: Room>(self) -> Self::Out {
        let (names, _) = of(R::World::NAME);
        let mut player: Player<R::World> = self
            .lesson
            .player()
            .expect("the lesson's test reads its cells");
        let mut left = Vec::new();
        while player.next() {
            let entry = player.last().expect("it has just moved");
            let command = entry.command.to_string();
            if entry.outcome.is_err() {
                continue;
            }
            let told = R::moment(entry, Lang::Zh);
            // What was asked may be named as it was written, and what was answered as a Chinese page prints it.
            let printed = entry.told(Lang::Zh);
            let mut words = left_in_english(&told, names);
            words.retain(|word| {
                !command.contains(word.as_str()) && !printed.contains(word.as_str())
            });
            if told.starts_with(' ') || !words.is_empty() {
                left.push(format!("{command}: `{told}`: {}", words.join(" ")));
            }
        }
        left
    }
}

/// Beyond what lessons print: whatever the samples of a world bring out.
#[test]
fn every_answer_and_refusal_is_said_in_chinese() {
    for world in labs::worlds::NAMES {
        if !ELSEWHERE.contains(&world) {
            let left = in_room_of(world, Answers).expect("a room");
            let left: Vec<String> = left.into_iter().collect();
            assert!(left.is_empty(), "{world}:\n{}", left.join("\n"));
        }
    }
}

struct Answers;

impl Visitor for Answers {
    type Out = BTreeSet<String>;

    /// The words that stay English.
    fn run<R: Room>(self) -> Self::Out {
        let (names, real) = of(R::World::NAME);
        let mut left = BTreeSet::new();
        for seed in seeds(30) {
            let player = played::<R::World>(seed, 60);
            for entry in player.branch().log() {
                let command = entry.command.to_string();
                let [en, zh] = [Lang::En, Lang::Zh].map(|lang| entry.told(lang));
                for (en, zh) in en.lines().zip(zh.lines()) {
                    let words = left_in_english(zh, names);
                    if !words.is_empty() && !real(&command, en) {
                        left.insert(format!("{command}: `{zh}`: {}", words.join(" ")));
                    }
                }
            }
        }
        left
    }
}

/// Names of shuffles and generators, questions and their numbers.
const SHUFFLE: &[&str] = &[
    "pcg", "less", "show", "swap", "rand", "sattolo", "fisher", "for", "let",
];
/// The names of the groups and of the program.
const ETCD: &[&str] = &["etcd", "watcher", "synced", "unsynced", "victim"];
/// Policies, sources and encodings.
const IDS: &[&str] = &[
    "bwmarrin",
    "sonyflake",
    "snowflake",
    "refuse",
    "wait",
    "borrow",
    "config",
    "row",
    "lease",
    "json",
    "base",
    "panic",
];
/// The line that builds a cluster.
const TASKS: &[&str] = &["cluster"];

/// Ways to intersect, lists and indexes.
const SEARCH: &[&str] = &[
    "linear", "binary", "gallop", "skip", "short", "long", "rare", "twos", "threes", "even",
    "fives", "docs", "rows", "reviews", "mine", "find", "walk", "step", "idf", "bool", "must",
    "should",
];

/// Verbs, words of Go, and what programs print, which stands in lists of results too.
const GO: &[&str] = &[
    "step",
    "run",
    "start",
    "schedules",
    "play",
    "runs",
    "output",
    "func",
    "help",
    "goroutine",
    "semacquire",
    "default",
    "main",
    "chan",
    "send",
    "receive",
    "fatal",
    "error",
    "all",
    "goroutines",
    "are",
    "asleep",
    "deadlock",
    "nothing",
    "works",
    "gives",
    "done",
    "got",
    "true",
];

/// Verbs, files, and names of locks, clients and values.
const REDIS: &[&str] = &[
    "set",
    "setnx",
    "get",
    "del",
    "ttl",
    "expire",
    "exists",
    "incr",
    "eval",
    "multi",
    "exec",
    "discard",
    "wait",
    "sleep",
    "pause",
    "resume",
    "write",
    "replica",
    "cut",
    "heal",
    "slow",
    "kill",
    "promote",
    "cat",
    "help",
    "lua",
    "lock",
    "unlock",
    "extend",
    "plain",
    "job",
    "other",
    "late",
    "none",
    "look",
    "from-a",
    "from-b",
    "from-c",
    "from-d",
    "tok-a",
    "tok-b",
    "tok-c",
    "integer",
    "nil",
    "redis-cli",
];

/// Verbs of both kinds, clients and waiters.
const ZOOKEEPER: &[&str] = &[
    "create",
    "get",
    "set",
    "ls",
    "stat",
    "delete",
    "deleteall",
    "quit",
    "sleep",
    "freeze",
    "thaw",
    "queue",
    "release",
    "leave",
    "die",
    "wakeups",
    "help",
    "connect",
];

/// Verbs, stages, and the program that members run.
const CLUSTER: &[&str] = &[
    "put",
    "get",
    "del",
    "txn",
    "watch",
    "lease",
    "compaction",
    "endpoint",
    "member",
    "alarm",
    "defrag",
    "move-leader",
    "snapshot",
    "next",
    "sent",
    "logged",
    "committed",
    "applied",
    "answered",
    "stored",
    "wait",
    "kill",
    "restart",
    "stop",
    "cut",
    "heal",
    "slow",
    "fill",
    "power",
    "log",
    "status",
    "start",
    "help",
    "etcd",
    "etcdctl",
    "etcdutl",
];

/// Verbs, sides and ways to choose.
const LOAD: &[&str] = &[
    "run", "time", "load", "start", "stop", "status", "help", "any", "turns", "two", "three",
    "fewest", "shuffled", "weights", "best", "hash", "ring", "stay", "sizes", "size", "room",
    "off", "restart", "without", "next", "requests", "server", "slo", "answered", "percent",
];

/// Verbs and options.
const OVERLOAD: &[&str] = &[
    "run",
    "retry",
    "limit",
    "breaker",
    "deadline",
    "reserve",
    "brief",
    "pool",
    "load",
    "patience",
    "layers",
    "burst",
    "stop",
    "refuse",
    "lose",
    "start",
    "slo",
    "status",
    "help",
    "wait",
    "growth",
    "jitter",
    "budget",
    "window",
    "sliding",
    "bucket",
    "queue",
    "double",
    "steady",
    "none",
    "equal",
    "full",
    "on",
    "off",
    "all",
    "forever",
    "servers",
    "work",
    "room",
    "important",
    "slow",
    "answered",
    "calls",
    "time",
    "percent",
    "failures",
    "rate",
    "length",
    "first",
    "last",
    "requests",
    "eject",
    "server",
];

/// Verbs and flags.
const WAL: &[&str] = &[
    "put",
    "get",
    "crash",
    "start",
    "stop",
    "flip",
    "zero",
    "status",
    "help",
    "snapshot-count",
    "zjx",
    "olaya",
    "entries",
];

/// Of a command and a line that it printed: whether a real system says so.
type Real = fn(&str, &str) -> bool;

fn nothing(_: &str, _: &str) -> bool {
    false
}

fn by_etcdctl(command: &str, line: &str) -> bool {
    let ours = [
        "^C", "^S", "^Q", "^Z", "fg", "watchers", "sleep", "crash", "fill",
    ];
    let words = command.split_whitespace();
    let verb = words
        .filter(|word| !word.starts_with('@'))
        .find(|word| *word != "etcdctl");
    // What another terminal prints stands behind its name.
    let other = line.starts_with('@') && line.contains('|');
    other || line.starts_with("Error: ") || !verb.is_some_and(|verb| ours.contains(&verb))
}

fn by_bwmarrin(_: &str, line: &str) -> bool {
    line.starts_with("Remember, you have a total 22 bits")
}

/// The output of a program, and its failure.
fn by_go(command: &str, line: &str) -> bool {
    const BREAKS_OFF: [&str; 4] = ["fatal error: ", "panic: ", "goroutine ", "exit status "];
    let is_printed = ["run", "output"].contains(&command) || command.starts_with("play ");
    let of_ours = |line: &str| {
        let step = line.strip_prefix('g');
        line.starts_with('(')
            || step.is_some_and(|rest| rest.starts_with(|c: char| c.is_ascii_digit()))
    };
    BREAKS_OFF.iter().any(|begin| line.starts_with(begin)) || is_printed && !of_ours(line)
}

/// The output of redis-cli, and scripts.
fn by_redis(command: &str, line: &str) -> bool {
    const BEGINNINGS: [&str; 12] = [
        "(",
        "OK",
        "\"",
        "QUEUED",
        "PONG",
        "Could not connect",
        "Error: ",
        "Reading messages",
        "string",
        "none",
        "Invalid argument",
        "@",
    ];
    let is_entry =
        line.trim_start().starts_with(|c: char| c.is_ascii_digit()) && line.contains(") ");
    command.starts_with("cat ")
        || is_entry
        || BEGINNINGS.iter().any(|begin| line.starts_with(begin))
}

/// The output of zkCli.sh, and watch events behind the name of who gets them.
fn by_zookeeper(command: &str, line: &str) -> bool {
    const OURS: [&str; 9] = [
        "sleep", "freeze", "thaw", "queue", "release", "leave", "die", "wakeups", "help",
    ];
    let verb = command
        .split_whitespace()
        .find(|word| !word.starts_with('@'));
    let is_ours = verb.is_some_and(|verb| OURS.contains(&verb))
        || line.starts_with("did you mean ")
        || line.contains(" stands still");
    line.starts_with('@') && line.contains(" | ") || !is_ours
}

/// The log of etcd, and the output of etcdctl.
fn by_etcd(command: &str, line: &str) -> bool {
    let is_asked = ["put ", "get "]
        .iter()
        .any(|verb| command.starts_with(verb));
    line.starts_with('{') || is_asked && line != "no answer comes"
}

/// The output of etcdctl, at once or behind the number of its command, and a member's log.
fn by_members(command: &str, line: &str) -> bool {
    // All that the world says by itself; of what a watch prints a line can begin with anything.
    const OURS: [&str; 12] = [
        "# ",
        "nobody leads",
        "all members hear",
        "a write to the disk",
        "the disk of",
        "the power is",
        "members: ",
        "a minute later",
        "it ",
        "the leader has it",
        "a majority has it",
        "the client has",
    ];
    let is_of_a_member =
        line.starts_with('m') && line[1..].starts_with(|c: char| c.is_ascii_digit());
    let is_ours = is_of_a_member && !line.contains(" with a panic: ")
        || OURS.iter().any(|begin| line.starts_with(begin))
        || line.ends_with(" ms pass");
    command.starts_with("log ") || !is_ours && !command.starts_with("help")
}

/// Documents, and queries in JSON.
fn by_a_document(_: &str, line: &str) -> bool {
    line.starts_with("✓ ") || line.starts_with("  ") || line.contains(['{', '}', '[', ']'])
}

/// The exceptions of a world: words that its own sentences may keep, and the output of the real system.
fn of(world: &str) -> (&'static [&'static str], Real) {
    match world {
        "shuffle" => (SHUFFLE, nothing),
        "etcd" => (ETCD, by_etcdctl),
        "ids" => (IDS, by_bwmarrin),
        "tasks" => (TASKS, nothing),
        "search" => (SEARCH, by_a_document),
        "go" => (GO, by_go),
        "redis" => (REDIS, by_redis),
        "wal" => (WAL, by_etcd),
        "cluster" => (CLUSTER, by_members),
        "load" => (LOAD, nothing),
        "overload" => (OVERLOAD, nothing),
        "zookeeper" => (ZOOKEEPER, by_zookeeper),
        _ => (&[], nothing),
    }
}

/// The words of English in a text, but for names and what stands in backquotes.
fn left_in_english(text: &str, names: &[&str]) -> Vec<String> {
    let words = text
        .split('`')
        .step_by(2)
        .flat_map(|text| text.split(|c: char| c.is_whitespace() || ",.;:()[]|<>".contains(c)));
    let is_english =
        |word: &&str| word.len() > 2 && word.bytes().all(|byte| byte.is_ascii_lowercase());
    words
        .filter(is_english)
        .filter(|word| !names.contains(word))
        .map(str::to_string)
        .collect()
}

struct Left<'a> {
    lesson: &'a Lesson,
}

impl Visitor for Left<'_> {
    type Out = (usize, Vec<String>);

    fn run<R: Room>(self) -> Self::Out {
        let (names, real) = of(R::World::NAME);
        left::<R>(self.lesson, names, real)
    }
}

/// How many lines were looked at, and those of ours that are still English on a Chinese page, or a real system's that are
/// not left alone.
fn left<R: Room>(lesson: &Lesson, names: &[&str], real: Real) -> (usize, Vec<String>) {
    let mut lines = 0;
    let mut left = Vec::new();
    let mut look = |command: &str, [en, zh]: [&str; 2], is_real: bool| {
        lines += 1;
        if is_real {
            if zh != en {
                left.push(format!(
                    "{command}: `{en}` is a real system's, and became `{zh}`"
                ));
            }
        } else {
            let words = left_in_english(zh, names);
            if !words.is_empty() {
                left.push(format!("{command}: `{zh}`: {}", words.join(" ")));
            }
        }
    };
    let each = |[en, zh]: &[String; 2], look: &mut dyn FnMut([&str; 2])| {
        assert_eq!(en.lines().count(), zh.lines().count(), "{en}\n{zh}");
        en.lines()
            .zip(zh.lines())
            .for_each(|(en, zh)| look([en, zh]));
    };
    let mut world = R::World::new(lesson.seed);
    for cell in lesson.cells() {
        play::<R>(&mut world, &cell.input, &mut |command, text, why| {
            each(text, &mut |line| {
                look(command, line, real(command, line[0]))
            });
            if let Some([en, zh]) = why {
                look(command, [en, zh], false);
            }
        });
    }
    for challenge in lesson.blocks.iter().filter_map(challenge) {
        let Work::Commands { solution, .. } = &challenge.work else {
            continue;
        };
        let mut world: R::World = challenge
            .world(lesson, lesson.seed)
            .expect("the lesson's test reads its cells");
        play::<R>(&mut world, solution, &mut |command, text, _| {
            each(text, &mut |line| {
                look(command, line, real(command, line[0]))
            });
        });
    }
    (lines, left)
}

fn challenge(block: &Block) -> Option<&Challenge> {
    match block {
        Block::Challenge(challenge) => Some(challenge),
        _ => None,
    }
}

/// A text in English and in Chinese.
type Both = [String; 2];

/// Plays commands; tells each with what it printed, and if it was refused, why; that may be empty.
fn play<R: Room>(
    world: &mut R::World,
    text: &str,
    tell: &mut dyn FnMut(&str, &Both, Option<&Both>),
) {
    let both = |it: &dyn Tell| [it.told(Lang::En), it.told(Lang::Zh)];
    for command in parse_script::<R::World>(text).expect("the lesson's test reads its commands") {
        let line = command.to_string();
        match world.apply(&command) {
            Ok(events) => events
                .iter()
                .for_each(|event| tell(&line, &both(event), None)),
            Err(refusal) => tell(&line, &both(&refusal.message), Some(&both(&refusal.why))),
        }
    }
}

fn english() -> Vec<Lesson> {
    let mut files = BTreeMap::new();
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../lessons");
    for entry in fs::read_dir(&root).expect("there are lessons").flatten() {
        let name = entry.file_name().to_string_lossy().into_owned();
        let inner = if entry.path().is_dir() {
            &["en.md", "zh.md"][..]
        } else {
            &[""]
        };
        for file in inner {
            let text = fs::read_to_string(entry.path().join(file).components().as_path())
                .expect("lessons are text");
            files.insert(
                format!("{name}/{file}").trim_end_matches('/').to_string(),
                text,
            );
        }
    }
    let book = Book::read(&files).unwrap_or_else(|mistakes| panic!("{mistakes:?}"));
    book.lessons.into_iter().map(|[en, _]| en).collect()
}
