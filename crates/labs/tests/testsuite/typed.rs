//! Input from users who have not read the manual: it is parsed as intended, or the error says what to type.

use labs::ids::IdWorld;
use labs::raft::RaftWorld;
use labs::shuffle::ShuffleWorld;
use labs::tasks::TaskWorld;
use labs::timers::TimerWorld;
use lesson::World;

use test_kit::transcript::{played, plays};

/// The parse error of a line, in English.
#[track_caller]
fn wrong<W: World>(line: &str) -> String {
    match line.parse::<W::Command>() {
        Ok(command) => panic!("`{line}` is read as `{command}`"),
        Err(error) => error.message.en().to_string(),
    }
}

#[test]
fn a_verb_of_another_tool_is_answered_by_ours() {
    for (line, ours) in [
        ("kill 1", "`crash`"),
        ("stop 1", "`crash`"),
        ("partiton 1 2", "`partition`"),
        ("split 1 2", "`partition`"),
        ("join 2", "`heal` or `add`"),
        ("reboot 1", "`restart`"),
        ("ps", "`status` or `show`"),
        ("wait 5", "`tick` or `run`"),
        ("vote 1", "`campaign`"),
        ("camp 1", "`campaign`"),
        ("delvier", "`deliver`"),
    ] {
        let message = wrong::<RaftWorld>(line);
        let verb = line.split(' ').next().unwrap_or_default();
        let expected =
            format!("`{verb}` is not a command; did you mean {ours}? `help` lists the commands");
        assert_eq!(message, expected);
    }
    assert!(wrong::<TaskWorld>("crash 1").contains("`kill`"));
    assert!(wrong::<TaskWorld>("status").contains("`shards`"));
    assert!(wrong::<TimerWorld>("tick 5").contains("`advance`"));
    assert!(wrong::<IdWorld>("generate a").contains("`next`"));
    assert!(wrong::<ShuffleWorld>("random").contains("`draw`"));
    assert!(wrong::<RaftWorld>("崩溃 1").contains("`crash`"));
    assert!(wrong::<TaskWorld>("帮助").contains("`help`"));
    assert_eq!(
        wrong::<RaftWorld>("frobnicate"),
        "`frobnicate` is not a command; `help` lists the commands"
    );
}

#[track_caller]
fn read_as<W: World>(typed: &str, meant: &str) {
    let command: W::Command = typed.parse().unwrap_or_else(|error| panic!("{error}"));
    assert_eq!(command.to_string(), meant, "{typed}");
}

#[test]
fn capitals_prompts_and_full_width_signs_are_no_obstacle() {
    read_as::<RaftWorld>("START 3 Leader=1", "start 3 leader=1");
    read_as::<RaftWorld>("$ start　３", "start 3");
    read_as::<RaftWorld>("> cut １，２｜３", "partition 1,2|3");
    read_as::<RaftWorld>("cut n1→n2", "partition 1->2");
    read_as::<RaftWorld>("Deliver ALL", "deliver all");
    read_as::<RaftWorld>("write a 1 Hello", "write a 1 Hello");
    read_as::<RaftWorld>("restart 1 prevote＝on", "restart 1 prevote=on");
    read_as::<IdWorld>("Next a ５", "next a 5");
    read_as::<IdWorld>("skew a －3", "skew a -3");
    read_as::<ShuffleWorld>("Shuffle Fisher_Yates", "shuffle fisher_yates");
    read_as::<TimerWorld>("new bits=8，6，6", "new bits=8,6,6");
    read_as::<TaskWorld>("Kill　ｎ1", "kill 1");
}

#[test]
fn a_line_with_two_commands_is_told_to_be_two_lines() {
    for line in ["tick；tick", "tick; deliver all", "deliver all && show"] {
        let message = wrong::<RaftWorld>(line);
        assert!(message.ends_with("put each on its own line"), "{message}");
    }
}

#[test]
fn a_text_in_quotes_may_hold_blanks() {
    for line in [
        "write a 1 \"hello world\"",
        "write a 1 'hello world'",
        "write a 1 “hello world”",
    ] {
        read_as::<RaftWorld>(line, "write a 1 \"hello world\"");
    }
    read_as::<RaftWorld>("propose 1 '\"'", "propose 1 '\"'");
    read_as::<RaftWorld>("propose 1 'x'", "propose 1 x");
    let script = "> start 3 leader=1\n> write a 1 \"hello world\"\n> deliver all\n> read a 1 local";
    let printed = played(&mut RaftWorld::new(1), script, true);
    assert!(
        printed.ends_with("a#2 response from 1: read hello world\n"),
        "{printed}"
    );
    assert_eq!(
        wrong::<RaftWorld>("write a 1 hello world"),
        "put several words in quotes: `\"hello world\"`"
    );
    assert_eq!(
        wrong::<RaftWorld>("write a 1 \"hello"),
        "the quote `\"` is not closed"
    );
}

#[test]
fn node_commands_accept_all() {
    let mut world = RaftWorld::new(1);
    let mut up = |line: &str| {
        played(&mut world, &format!("> {line}"), true);
        let nodes = (1..=3).filter(|&id| world.node(id).is_some());
        (nodes.count(), world.cuts().count())
    };
    assert_eq!(up("cut all"), (3, 6));
    assert_eq!(up("heal all"), (3, 0));
    assert_eq!(up("crash 2"), (2, 0));
    assert_eq!(up("crash all"), (0, 0));
    assert_eq!(up("restart all"), (3, 0));
    plays::<RaftWorld>(
        "> restart all
node 1 is up",
        true,
    );
}

#[test]
fn node_commands_respect_the_node_state() {
    plays::<TaskWorld>(
        "
> heal all
all nodes are up
> kill n1
node 1 crashed
> cut 1
node 1 is down
> cut all
node 0 is partitioned: it can reach only the consumer
node 2 is partitioned: it can reach only the consumer
> heal all
node 0 rejoined
node 1 rejoined
node 2 rejoined
",
        true,
    );
}

#[test]
fn a_name_that_is_nearly_right_is_answered_by_the_right_one() {
    for (line, name) in [
        ("fisher-yates", "fisher_yates"),
        ("naive", "naive_swap_i_with_any"),
    ] {
        let message = wrong::<ShuffleWorld>(&format!("shuffle {line}"));
        assert_eq!(
            message,
            format!("`{line}` is not a shuffle; did you mean `{name}`?")
        );
    }
    assert!(wrong::<ShuffleWorld>("shuffle sort").contains("expected `two_random_n_swaps`"));
    read_as::<ShuffleWorld>("run 1,000,000", "run 1000000");
    read_as::<IdWorld>(
        "decode \"1541815603606036481\"",
        "decode 1541815603606036481",
    );
    assert_eq!(
        wrong::<TaskWorld>("cluster nodes = 3"),
        "`nodes` needs a value, without a space: `nodes=..`"
    );
}

#[test]
fn a_number_of_ticks_where_a_node_stands_is_explained() {
    assert_eq!(
        wrong::<RaftWorld>("tick 20"),
        "there is no node 20; for 20 ticks on all nodes, type `tick all 20`"
    );
    assert!(wrong::<RaftWorld>("cut 1 2").contains("`1<->2` between two nodes"));
}

#[test]
fn every_verb_that_a_synonym_suggests_belongs_to_some_world() {
    let known = [
        ShuffleWorld::verbs(),
        labs::etcd::EtcdWorld::verbs(),
        RaftWorld::verbs(),
        IdWorld::verbs(),
        TimerWorld::verbs(),
        TaskWorld::verbs(),
    ]
    .concat();
    for name in labs::line::synonym_targets() {
        assert!(
            known.iter().any(|verb| verb.name == name),
            "no world has `{name}`"
        );
    }
}
