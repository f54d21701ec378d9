//! The timer world and the task world, as scripts one can read aloud: `>` a line, and what it prints.

use labs::tasks::TaskWorld;
use labs::timers::TimerWorld;
use lesson::{Block, Lang, Lesson, Tell, World};

mod common;

#[track_caller]
fn plays<W: World>(script: &str) {
    common::plays::<W>(script, true);
}

#[test]
fn a_cancel_at_the_deadline_is_too_late_and_a_period_does_not_drift() {
    plays::<TimerWorld>(
        "
> add 1 30
timer 1 fires at 30
> add 2 10 every=20
timer 2 fires at 10
> add 1 5
timer 1 is pending; cancel or reset it
> advance 30
t=10 timer 2 fires
t=30 timer 1 fires
t=30 timer 2 fires
time 30, 1 pending
> cancel 1
timer 1 is not pending: too late, or never added
> reset 1 0
timer 1 fires at 31
> cancel 2
timer 2 cancelled
> next
t=31 timer 1 fires
time 31, 0 pending
> next
nothing is pending
> add 5000 1
5000 is out of range; expected the number of a timer, 0 to 999
",
    );
}

#[test]
fn a_heap_is_only_partly_ordered_and_a_wheel_cascades() {
    plays::<TimerWorld>(
        "
> new slots=8
binary heap, 4-ary heap, hashed wheel of 8 slots, wheel of 8,6,6,6,6 bits
> add 1 50
timer 1 fires at 50
> add 2 20
timer 2 fires at 20
> add 3 300
timer 3 fires at 300
> add 4 10
timer 4 fires at 10
> heap 2
4@10
2@20 3@300
1@50
> wheel
the hand is at 0
level 1 slot 10: 4@10
level 1 slot 20: 2@20
level 1 slot 50: 1@50
level 2 slot 1: 3@300
> hashed
the hand is at 0
slot 2: 1@50 4@10
slot 4: 2@20 3@300
> advance 260
t=10 timer 4 fires
t=20 timer 2 fires
t=50 timer 1 fires
time 260, 1 pending
> wheel
the hand is at 260
level 1 slot 44: 3@300
> counts
structure     comparisons      moves      slots  passed over  cascades     stale  operations
binary heap             7         13          0            0         0         0          20
4-ary heap              6         12          0            0         0         0          18
hashed wheel           15          4         10           12         0         0          29
wheel                   0          5          4            0         1         0           9
",
    );
}

#[test]
fn so_many_timers_are_loaded_and_no_more() {
    let mut world = TimerWorld::new(1);
    world.apply(&"load 20000 9".parse().unwrap()).unwrap();
    let refusal = world.apply(&"load 1 9".parse().unwrap()).unwrap_err();
    assert_eq!(refusal.message.zh(), "最多装入 20000 个定时器");
}

#[test]
fn a_load_costs_each_structure_its_own() {
    plays::<TimerWorld>(
        "
> load 10000 100000 cancel=50
10000 timers with delays of 1 to 100000, 4988 of them cancelled
time 0, 5012 pending
> advance 100000
t=12 timer 7025 fires
t=16 timer 3363 fires
t=40 timer 1812 fires
t=46 timer 4688 fires
t=66 timer 7188 fires
t=81 timer 5954 fires
t=102 timer 10539 fires
t=148 timer 3055 fires
t=152 timer 1577 fires
t=160 timer 4318 fires
t=170 timer 4096 fires
t=179 timer 8181 fires
.. and 5000 more
time 100000, 0 pending
> counts
structure     comparisons      moves      slots  passed over  cascades     stale  operations
binary heap        134407      88874          0            0         0         0      223281
4-ary heap         131150      56933          0            0         0         0      188083
hashed wheel      3731858      10000      95111      3726846         0      4988     3841957
wheel                   0      19093       5282            0      9093      4988       29363
> show
binary heap, 4-ary heap, hashed wheel of 64 slots, wheel of 8,6,6,6,6 bits
time 100000, 0 pending
10000 added, 5012 fired, 4988 cancelled
> budget 200000 slots=100
wheel              29363 operations   512 slots: too many slots
4-ary heap        188083 operations     0 slots: within the budget
binary heap       223281 operations     0 slots: too much work
hashed wheel     3841957 operations    64 slots: too much work
",
    );
}

#[test]
fn a_coarse_wheel_says_how_early_it_may_be() {
    plays::<TimerWorld>(
        "
> advance 6
time 6, 0 pending
> coarse 10 19
a timer of 19 added at 6 is due at 25; a wheel whose tick is 10 fires it
start of the slot at 20, 5 early; at any moment of a tick 9 early to on time
whole ticks       at 20, 5 early; at any moment of a tick 8 early to 1 late
end of the slot   at 30, 5 late; at any moment of a tick on time to 9 late
> coarse 0 19
0 is out of range; expected the length of a tick, 1 to 1000
",
    );
}

/// A stage marks what the last line changed; a question changes nothing, so it leaves the marks.
#[test]
fn the_world_knows_how_it_was_before_the_last_line_that_changed_it() {
    let mut world = TimerWorld::new(1);
    let mut apply = |line: &str| {
        let before = world.clone();
        world
            .apply(&line.parse().expect("a line of the world"))
            .expect("it can be done");
        (before, world.clone())
    };
    apply("new slots=8 bits=3,3,3");
    apply("add 1 50");
    let (was, is) = apply("add 2 20");
    assert_eq!(is.before().counts, was.counts());
    assert_eq!(is.before().binary, was.binary().queue().array());
    assert_eq!(is.before().places.len(), 1);
    let (_, asked) = apply("heap 2");
    assert_eq!(asked, is, "a question changes nothing");
    let (_, fresh) = apply("new");
    assert_eq!(fresh.before(), &labs::timers::Before::default());
}

#[test]
fn a_node_that_dies_before_the_reply_doubles_an_effect_unless_the_consumer_is_idempotent() {
    plays::<TaskWorld>(
        "
> schedule 0 5
task 0 goes to shard 0
> slow 3
the consumer takes 3 for a task
> run 6
t=5 node 0 sends task 0
time 6
> kill 0
node 0 is dead
> run 20
t=8 task 0 takes effect
t=16 shard 0: node 0 counts as dead, node 1 is primary, epoch 2
t=16 shard 0: new replica on node 2
t=16 shard 2: new replica on node 1
t=16 shard 3: node 0 counts as dead, node 1 is primary, epoch 2
t=16 shard 3: new replica on node 2
t=16 shard 5: new replica on node 1
t=16 node 1 sends task 0
t=19 task 0 takes effect AGAIN, 2 times now, sent by node 1
time 26
> score
1 due, 1 done, 0 lost, 1 doubled (0 suppressed, 0 fenced)
> shards
shard 0: node 1, epoch 2, replicas on 2
shard 1: node 1, epoch 1, replicas on 2
shard 2: node 2, epoch 1, replicas on 1
shard 3: node 1, epoch 2, replicas on 2
shard 4: node 1, epoch 1, replicas on 2
shard 5: node 2, epoch 1, replicas on 1
> cluster idempotent=yes
cluster nodes=3 shards=6 replicas=1 delivery=callback idempotent=yes fencing=no
> schedule 0 5
task 0 goes to shard 0
> slow 3
the consumer takes 3 for a task
> run 6
t=5 node 0 sends task 0
time 6
> kill 0
node 0 is dead
> run 20
t=8 task 0 takes effect
t=16 shard 0: node 0 counts as dead, node 1 is primary, epoch 2
t=16 shard 0: new replica on node 2
t=16 shard 2: new replica on node 1
t=16 shard 3: node 0 counts as dead, node 1 is primary, epoch 2
t=16 shard 3: new replica on node 2
t=16 shard 5: new replica on node 1
t=16 node 1 sends task 0
t=17 task 0 came again; the consumer knows its key and does nothing
time 26
> score
1 due, 1 done, 0 lost, 0 doubled (1 suppressed, 0 fenced)
> moved 4 5
task % nodes              8000 of 10000 = 80.0 %
1000 slots, held by nodes  2000 of 10000 = 20.0 %
> kill 7
there is no node 7
",
    );
}

/// The consumer needs 12 ticks, a node waits for 5. The first call takes effect at 17; the next one after that is answered
/// at once, so that the calls end.
#[test]
fn a_consumer_that_knows_a_key_answers_at_once_and_the_calls_end() {
    plays::<TaskWorld>(
        "
> cluster delivery=callback idempotent=yes
cluster nodes=3 shards=6 replicas=1 delivery=callback idempotent=yes fencing=no
> schedule 0 5
task 0 goes to shard 0
> slow 12
the consumer takes 12 for a task
> run 80
t=5 node 0 sends task 0
t=10 node 0 has no reply for task 0 and will call again
t=10 node 0 sends task 0
t=15 node 0 has no reply for task 0 and will call again
t=15 node 0 sends task 0
t=17 task 0 takes effect
t=20 node 0 has no reply for task 0 and will call again
t=20 node 0 sends task 0
t=21 task 0 came again; the consumer knows its key and does nothing
t=22 task 0 came again; the consumer knows its key and does nothing
t=27 task 0 came again; the consumer knows its key and does nothing
time 80
> score
1 due, 1 done, 0 lost, 0 doubled (3 suppressed, 0 fenced)
",
    );
}

/// An ideograph is as wide as two letters: the numbers stand below each other in both languages.
#[test]
fn a_table_keeps_its_columns_in_chinese() {
    let mut world = TimerWorld::new(7);
    let wide = |line: &str| -> usize {
        let letters = line.chars();
        letters.map(|c| if c.is_ascii() { 1 } else { 2 }).sum()
    };
    let mut looked_at = 0;
    for line in ["load 300 900", "counts", "budget 1000"] {
        for event in world.apply(&line.parse().unwrap()).unwrap() {
            let [en, zh] = Lang::ALL.map(|lang| event.told(lang));
            for (en, zh) in en.lines().zip(zh.lines()) {
                let columns = match (en.find(" operations "), zh.find(" 次操作")) {
                    (Some(en_end), Some(zh_end)) => [en_end, wide(&zh[..zh_end])],
                    _ if line == "counts" => [wide(en), wide(zh)],
                    _ => continue,
                };
                assert_eq!(columns[0], columns[1], "{en}\n{zh}");
                looked_at += 1;
            }
        }
    }
    assert_eq!(looked_at, 9);
}

#[test]
fn what_is_wrong_with_a_line_is_said_in_chinese() {
    fn said<W: World>(lines: &str) {
        for line in lines.split(';') {
            let error = line.parse::<W::Command>().expect_err(line);
            let zh = error.message.zh();
            assert_ne!(zh, error.message.en());
            let of_ours = zh.split('`').step_by(2).collect::<String>();
            let mut names = W::verbs().iter().map(|verb| verb.name).collect::<Vec<_>>();
            names.extend(["callback", "queue", "yes"]);
            let words = of_ours.split(|c: char| !c.is_ascii_lowercase());
            let left: Vec<&str> = words
                .filter(|word| word.len() > 2 && !names.contains(word))
                .collect();
            assert!(left.is_empty(), "`{line}`: {zh}: {left:?}");
        }
    }
    said::<TimerWorld>(
        ";ad;new slots=0;new bits=1;add;add x;add 1;add 1 x;add 1 5 every=0;add 1 5 each=3;load;load 5;load 5 5 cancel=200;\
         advance;advance 0;heap;heap 3;budget;coarse;coarse 5;show all",
    );
    said::<TaskWorld>(
        ";clusters;cluster nodes=0;cluster delivery=post;cluster size=3;schedule;schedule x;schedule 1;load;load 5;run;run 0;\
         kill;kill 99;slow;lose;moved;moved 5;moved 5 5;score now",
    );
}

/// Tries commands on a challenge of a lesson; they are separated by semicolons.
fn solves<W: World>(id: &str, challenge: &str, commands: &str) -> bool {
    let file = format!("{}/../../lessons/{id}/en.md", env!("CARGO_MANIFEST_DIR"));
    let text = std::fs::read_to_string(&file).expect("a lesson is text");
    let lesson = Lesson::parse(&text, &file).unwrap_or_else(|found| panic!("{found:?}"));
    let Some(Block::Challenge(challenge)) = lesson.block(challenge) else {
        panic!("{id} has no challenge #{challenge}");
    };
    let commands = commands.split(';').map(|line| line.parse());
    let commands: Vec<W::Command> = commands.collect::<Result<_, _>>().expect("commands");
    let verdict = challenge.attempt::<W>(&lesson, &commands);
    verdict.expect("the lesson plays").solved
}

/// A goal is reached by whatever reaches it, with a look in between and with a detour; what only comes near does not.
#[test]
fn a_challenge_accepts_every_way_that_reaches_its_goal() {
    #[track_caller]
    fn ways<W: World>(id: &str, challenge: &str, reach: &[&str], miss: &[&str]) {
        for way in reach {
            assert!(solves::<W>(id, challenge, way), "#{challenge} by `{way}`");
        }
        for way in miss {
            assert!(!solves::<W>(id, challenge, way), "#{challenge} by `{way}`");
        }
    }
    ways::<TimerWorld>(
        "heap",
        "third",
        &[
            "add 1 10;add 2 40;add 3 20;add 4 50;add 5 60;add 6 30;add 7 70",
            "add 9 5;heap 2;new;add 4 10;add 1 20;add 2 70;add 3 30;heap 2;add 5 40;add 6 50;add 7 60",
        ],
        &[
            "add 1 10;add 2 20;add 3 30;add 4 40;add 5 50;add 6 60;add 7 70",
            "add 1 10;add 2 20;add 3 40;add 4 30",
        ],
    );
    ways::<TimerWorld>(
        "wheel",
        "shape",
        &[
            "new bits=7,5;load 2000 4000;counts;advance 1000;advance 3500",
            "load 2000 4000;advance 4000;new bits=5,7;load 2000 4000;advance 4000;show",
        ],
        &[
            "load 2000 4000;advance 4000",
            "new bits=4,4,4;load 2000 4000;advance 4000",
            "new bits=6,6;load 2000 4000;advance 3000",
        ],
    );
    ways::<TimerWorld>(
        "early",
        "never-early",
        &["coarse 10 1;coarse 10 11", "advance 3;coarse 10 31"],
        &["coarse 10 20", "coarse 10 19"],
    );
    ways::<TaskWorld>(
        "rebalancing",
        "two-deaths",
        &[
            "cluster replicas=2;load 9 100;kill 0;kill 1",
            "load 9 100;run 50;kill 1;run 11;kill 0;run 100;score",
            "cluster nodes=5 delivery=queue;load 9 90;kill 1;shards;run 10;kill 0",
        ],
        &[
            "load 9 100;kill 0;kill 1",
            "load 9 5;run 50;kill 0;run 20;kill 1",
            "load 9 100;kill 0;run 12",
        ],
    );
    ways::<TaskWorld>(
        "hourly",
        "lose",
        &[
            "cluster hour=20 tell=no;schedule 0 5;run 50;score",
            "cluster hour=100 tell=no delivery=queue;run 30;schedule 9 60",
        ],
        &[
            "cluster hour=20 tell=no;schedule 0 25",
            "cluster hour=20;schedule 0 5",
        ],
    );
    ways::<TaskWorld>(
        "exactly-once",
        "loss",
        &[
            "cluster idempotent=yes replicas=2;load 30 5;slow 3;run 7;kill 1;run 20;score",
            "cluster delivery=queue idempotent=yes fencing=yes;slow 4;load 30 5;run 8;kill 2;run 12",
        ],
        &[
            "cluster delivery=queue;load 30 5;slow 3;run 6;kill 0",
            "cluster delivery=queue idempotent=yes replicas=0;load 30 5;slow 3;run 6;kill 0",
        ],
    );
    ways::<TaskWorld>(
        "exactly-once",
        "slow",
        &[
            "slow 6;schedule 3 1;run 30",
            "cluster delivery=queue;load 5 5;slow 20;run 200",
        ],
        &["schedule 0 5;slow 4;run 100", "slow 12;schedule 0 5;run 18"],
    );
}
