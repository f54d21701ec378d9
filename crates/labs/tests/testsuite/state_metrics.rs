//! The general metrics of the ID, Go, Redis, ZooKeeper, timer and task worlds, and what their judges can tell apart.

use labs::go::GoWorld;
use labs::ids::IdWorld;
use labs::redis::RedisWorld;
use labs::tasks::TaskWorld;
use labs::timers::TimerWorld;
use labs::zookeeper::ZooKeeperWorld;
use lesson::{Entry, JudgedRun, Value, World};

fn play<W: World>(script: &str) -> (W, Vec<Entry<W>>) {
    let (mut world, mut log) = (W::new(1), Vec::new());
    for at in W::commands(script) {
        let parsed = script[at].parse::<W::Command>();
        let command = parsed.unwrap_or_else(|error| panic!("{error}"));
        let outcome = world.apply(&command);
        log.push(Entry { command, outcome });
    }
    (world, log)
}

/// Asserts each `metric = value` after a script; `unknown` stands for no such metric. A fresh world must know the same metrics.
#[track_caller]
fn measures<W: World>(script: &str, expected: &[&str]) {
    let (start, (world, log)) = (W::new(1), play::<W>(script));
    let measure = |metric: &str, world: &W, log: &[Entry<W>]| {
        let start = &start;
        W::measure(metric, &JudgedRun { start, world, log })
    };
    let measured = expected.iter().map(|line| {
        let (metric, _) = line.split_once(" = ").expect("a metric and a value");
        let measurement = measure(metric, &world, &log);
        let is_known = measure(metric, &start, &[]).is_some();
        assert_eq!(measurement.is_some(), is_known, "{metric}");
        let value = match measurement.map(|it| it.value) {
            Some(Value::Number(number, unit)) => format!("{number} {unit}"),
            Some(Value::Text(text)) => text,
            Some(Value::Missing) => "none".to_string(),
            None => "unknown".to_string(),
        };
        format!("{metric} = {}", value.trim_end())
    });
    assert_eq!(measured.collect::<Vec<_>>(), expected);
}

#[test]
fn redis_measures_keys_of_every_type() {
    measures::<RedisWorld>(
        "SET gone x PX 50\nINCRBY hits 7\nRPUSH queue b a b\nSADD tags y x\nHSET user:2 name ann \"home town\" Oslo\n\
         ZADD board 2.5 alice 1 bob\nSET user:1 bob EX 60",
        &[
            "value user:1 = bob",
            "value gone = none",
            "value queue = none",
            "number hits = 7",
            "number user:1 = none",
            "type board = zset",
            "type gone = none",
            "expires-in user:1 = 59.9 s",
            "expires-in hits = none",
            "length queue = 3",
            "length user:1 = 3",
            "length gone = 0",
            "members queue = b, a, b",
            "members tags = x, y",
            "members board = bob, alice",
            "members user:2 = home town, name",
            "field user:2 home town = Oslo",
            "field user:2 age = none",
            "score board alice = 2.5",
            "score tags x = none",
            "keys = 6",
            "keys user:* = 2",
            "field user:2 = unknown",
            "valeu user:1 = unknown",
        ],
    );
}

#[test]
fn redis_measures_the_replica_apart_from_the_primary() {
    let script = "SET k old\nreplica\npartition\nSET k new";
    measures::<RedisWorld>(script, &["value k = new", "replica value k = old"]);
    measures::<RedisWorld>(
        &format!("{script}\nkill"),
        &["value k = none", "keys k* = none"],
    );
    measures::<RedisWorld>(&format!("{script}\nkill\npromote"), &["value k = old"]);
}

#[test]
fn error_replies_are_counted_and_values_that_look_like_them_are_not() {
    for (line, errors) in [
        ("GTE k", 1),
        ("SET k", 1),
        ("SET k \"open", 1),
        ("MULTI\nSET k x\nINCR k\nEXEC", 1),
        ("kill\nGET k", 1),
        ("SET k \"(error) no\"\nGET k\nGET other", 0),
    ] {
        measures::<RedisWorld>(line, &[&format!("errors = {errors}")]);
    }
    for (line, errors) in [
        ("gte /a", 1),
        ("get /a", 1),
        ("get a", 1),
        ("get", 1),
        ("get -x /", 1),
        ("create /a\ncreate /a\nset -v 7 /a x", 2),
        ("close\nls /", 1),
        ("create /a close\nget /a\nls /\nstat /a", 0),
    ] {
        measures::<ZooKeeperWorld>(line, &[&format!("errors = {errors}")]);
    }
}

#[test]
fn a_lock_operation_is_checked_only_if_it_would_spare_another_owner() {
    for (operation, unchecked, foreign) in [
        ("--eval extend.lua lock , me 5000", 0, 0),
        ("--eval unlock.lua lock , me", 0, 0),
        ("WATCH lock\nGET lock\nMULTI\nDEL lock\nEXEC", 0, 0),
        ("MULTI\nDEL lock\nEXEC", 1, 0),
        ("PEXPIRE lock 5000 GT", 1, 0),
        ("SET lock me XX PX 5000", 1, 0),
        ("EVAL \"return redis.call('del', KEYS[1])\" 1 lock", 1, 0),
        ("@b --eval extend.lua lock , me 5000", 0, 1),
        ("sleep 4\nDEL lock", 0, 0),
    ] {
        measures::<RedisWorld>(
            &format!("SET lock me NX PX 3000\n{operation}"),
            &[
                &format!("unchecked = {unchecked}"),
                &format!("foreign-ttls = {foreign}"),
            ],
        );
    }
}

#[test]
fn a_hold_and_a_token_belong_to_one_key() {
    measures::<RedisWorld>(
        "--eval lock.lua lock fence , me 9000\nwrite x 1\nsleep 1\n--eval unlock.lua lock , me\nSET job me NX PX 3000\nsleep 9",
        &[
            "held a = 3 s",
            "held a lock = 1.2 s",
            "released-after a lock = 1.2 s",
            "released-after a job = 0 s",
            "forged-writes lock = 0",
            "forged-writes job = 1",
        ],
    );
}

#[test]
fn help_says_how_to_be_another_client() {
    assert!(
        play::<RedisWorld>("help").1[0]
            .printed()
            .contains("`@b get lock`")
    );
    assert!(
        play::<ZooKeeperWorld>("help").1[0]
            .printed()
            .contains("`@b ls /`")
    );
}

#[test]
fn zookeeper_measures_znodes_watches_and_sessions() {
    measures::<ZooKeeperWorld>(
        "create /app\ncreate /app/db one\nset /app/db two\n@b create -e /app/cache\ncreate -c /box\nsetAcl /box world:anyone:r\n\
         @b ls -w /app\n@b stat -w /later\n@c addWatch /app\n@d ls /\npause d\nsleep 6\npause c",
        &[
            "value /app/db = two",
            "value /app = none",
            "version /app/db = 1",
            "version /no = none",
            "type /app = persistent",
            "type /app/cache = ephemeral",
            "type /box = container",
            "children /app = cache, db",
            "children /app/db = none",
            "length /app = 2",
            "length /no = none",
            "owner /app/cache = b",
            "owner /app = none",
            "acl /app = cdrwa",
            "acl /box = r",
            "watchers /app = b, c",
            "watches b = /app, /later",
            "session b = connected",
            "session c = paused",
            "session d = ended",
            "session e = none",
            "value app = unknown",
        ],
    );
}

#[test]
fn ids_measures_the_layout_and_each_process() {
    measures::<IdWorld>(
        "layout 10 2\nstart a config=5\nstart b\nnext b\ntick 1\nskew a 3\nnext a 6",
        &[
            "time = 1001 ms",
            "bits.timestamp = 51",
            "bits.worker = 10",
            "bits.sequence = 2",
            "ids = 5",
            "ids a = 4",
            "last a = 4112407",
            "timestamp a = 1004",
            "sequence a = 3",
            "worker a = 5",
            "clock a = 1004 ms",
            "skew a = 3 ms",
            "blocked a = 2",
            "blocked b = 0",
            "worker c = none",
            "last c = none",
            "wroker a = unknown",
        ],
    );
}

#[test]
fn a_refused_chaos_test_does_not_count_as_the_one_before() {
    measures::<IdWorld>(
        "start a\nchaos 20\npolicy wait\nchaos 20",
        &["chaos.ids = 0"],
    );
}

#[test]
fn timers_measures_its_timers_and_each_structure() {
    measures::<TimerWorld>(
        "new slots=8 bits=3,3,3\nadd 1 5\nadd 2 13\nadd 3 11\nadd 4 30\nadd 5 37\ncancel 4\nadvance 8",
        &[
            "time = 8",
            "pending = 3",
            "added = 5",
            "fired = 1",
            "cancelled = 1",
            "deadline 2 = 13",
            "deadline 1 = none",
            "deadline 4 = none",
            "binary.array = 11, 13, 37",
            "4-ary.array = 11, 13, 37",
            "hashed.slots = 8",
            "hashed.moves = 5",
            "hashed.comparisons = 4",
            "hashed.skipped = 3",
            "hashed.purged = 1",
            "hashed.operations = 13",
            "wheel.cascades = 2",
            "binary.cascades = 0",
            "heap.moves = unknown",
        ],
    );
}

#[test]
fn tasks_measures_tasks_shards_and_nodes() {
    measures::<TaskWorld>(
        "cluster delivery=queue idempotent=yes fencing=yes\nschedule 0 8\nschedule 6 25\nschedule 1 34\nrun 4\npartition 0\nrun 30\nkill 2",
        &[
            "time = 34",
            "done = 2",
            "deduplicated = 1",
            "fenced = 1",
            "effects 0 = 1",
            "effects 1 = 0",
            "effects 2 = none",
            "due 6 = 25",
            "primary 0 = 1",
            "primary 6 = none",
            "replicas 0 = 1",
            "epoch 0 = 2",
            "state 0 = partitioned",
            "state 1 = up",
            "state 2 = down",
            "state 3 = none",
            "shards 1 = 4",
            "shards 3 = none",
            "epoch x = unknown",
        ],
    );
    measures::<TaskWorld>(
        "schedule 1 2\nschedule 7 50\nrun 2\nkill 0",
        &["in-flight = 1", "exposed 1 = 1", "exposed 0 = 0"],
    );
}

#[test]
fn go_measures_variables_and_goroutines_at_any_step() {
    let program = "var n int\nvar mu sync.Mutex\njobs := make(chan int, 1)\n\
                   go func() { mu.Lock(); n = 7; jobs <- 1; jobs <- 2 }()\ngo func() { n++ }()\ntime.Sleep(time.Second)\nfmt.Println(n)";
    measures::<GoWorld>(
        &format!("{program}\nrun g1\nrun g2"),
        &[
            "value n = 7",
            "value mu = locked",
            "value jobs = 1",
            "value m = none",
            "goroutines = 3",
            "state g1 = sleep",
            "state g2 = chan send",
            "state g3 = runnable",
            "state g4 = none",
            "exit = none",
            "writes n = 2",
            "state main = unknown",
        ],
    );
    measures::<GoWorld>(
        &format!("{program}\nschedules\nruns 200\nrun"),
        &[
            "exit = 0",
            "goroutines = 1",
            "state g2 = chan send",
            "state g3 = returned",
            "schedules.results = 3",
            "sampled.results = 3",
        ],
    );
}

#[test]
fn go_reruns_main_with_other_data_however_it_is_spaced() {
    measures::<GoWorld>(
        "func main() {\n\tfor _, n := range []int{ 1,\n2 } {\n\t\tgo time.Sleep(time.Second)\n\t\tfmt.Println(n)\n\t}\n}",
        &[
            "output-with {1,2} {7,8,9} = 7 8 9",
            "goroutines-with {1,2} {7,8,9} = 3",
            "output-with {3} {4} = none",
            "output-with {1,2} {x} = none",
        ],
    );
}

#[test]
fn go_finds_what_only_other_timing_shows() {
    let program = |buffer: u8| {
        format!(
            "c := make(chan int, {buffer})\ngo func() {{ c <- 1 }}()\nselect {{\ncase <-c:\ncase <-time.After(time.Hour):\n}}\nrun"
        )
    };
    measures::<GoWorld>(&program(0), &["leaks = 0", "untimed.leaks = 1"]);
    measures::<GoWorld>(&program(1), &["untimed.leaks = 0", "untimed.failures = 0"]);
    measures::<GoWorld>(
        "var n int\ngo func() { n = 1 }()\nn = 2\nselect {}",
        &["untimed.failures = 400"],
    );
}
