//! Pasted and extreme input in the ZooKeeper, search, Raft, ID and timer worlds.

use labs::ids::IdWorld;
use labs::raft::RaftWorld;
use labs::search::SearchWorld;
use labs::timers::TimerWorld;
use labs::zookeeper::ZooKeeperWorld;
use lesson::{Lang, Localized, World};

/// What the last command of a script prints, or its error.
fn last<W: World>(script: &str) -> String {
    let (mut world, mut printed) = (W::new(1), String::new());
    for at in W::commands(script) {
        let command = script[at]
            .parse::<W::Command>()
            .map_err(|it| it.to_string());
        let events = command.and_then(|it| world.apply(&it).map_err(|it| it.to_string()));
        printed = events.map_or_else(
            |error| error,
            |events| {
                let told = events.iter().filter(|it| W::is_told(it));
                told.map(|it| it.told(Lang::En))
                    .collect::<Vec<_>>()
                    .join("\n")
            },
        );
    }
    printed
}

#[track_caller]
fn ends_with<W: World>(script: &str, expected: &str) {
    let printed = last::<W>(script);
    assert!(
        printed.contains(expected),
        "`{expected}` is not in: {printed}"
    );
}

#[test]
fn zkcli_prompts_and_output_are_skipped() {
    let transcript = "[zk: localhost:2181(CONNECTED) 0] create /a x\nCreated /a\n[zkshell: 1] ls /\n[a, zookeeper]\n[zkshell: 2]\n";
    assert_eq!(last::<ZooKeeperWorld>(transcript), "[a, zookeeper]");
    assert_eq!(
        last::<ZooKeeperWorld>("@b $ bin/zkCli.sh -server zk1:2181 ls /"),
        "[zookeeper]"
    );
    let slow = "zkCli.sh -timeout 9000\ncreate -e /e\npause a\nsleep 6\n@b ls /";
    assert_eq!(last::<ZooKeeperWorld>(slow), "[e, zookeeper]");
}

#[test]
fn zkcli_names_what_it_lacks() {
    ends_with::<ZooKeeperWorld>(
        "create /a x digest:u:p:r",
        "scheme `digest` is not supported",
    );
    assert_eq!(
        last::<ZooKeeperWorld>("create /a x ip:127.0.0.1:r\nls /"),
        "[zookeeper]"
    );
    ends_with::<ZooKeeperWorld>("addauth digest u:p", "`addauth` is not supported");
    ends_with::<ZooKeeperWorld>("connect localhost:2181/app", "chroot");
    ends_with::<ZooKeeperWorld>("zkCli.sh -r", "`-r` is not supported");
}

#[test]
fn redo_prints_the_usage_of_the_repeated_command() {
    assert_eq!(
        last::<ZooKeeperWorld>("delete\nredo 0"),
        "delete [-v version] path"
    );
    ends_with::<ZooKeeperWorld>("redo 18446744073709551615", "out of range");
}

#[test]
fn a_deep_tree_needs_no_deep_stack() {
    let creates: String = (1..=1500)
        .map(|depth| format!("create {}\n", "/a".repeat(depth)))
        .collect();
    let count = move || last::<ZooKeeperWorld>(&(creates + "getAllChildrenNumber /a"));
    let thread = std::thread::Builder::new()
        .stack_size(256 << 10)
        .spawn(count);
    assert_eq!(thread.expect("a thread").join().expect("no panic"), "1499");
}

#[test]
fn like_on_a_keyword_suggests_a_query_that_finds_the_substring() {
    let setup = "index t city=keyword\nPUT t/_doc/1 {\"city\": \"Hamburg\"}\nrefresh\n";
    let printed = last::<SearchWorld>(&format!("{setup}select * from t where t.city like '%bur%'"));
    let suggested = printed.rsplit('`').nth(1).expect("a suggestion");
    ends_with::<SearchWorld>(&format!("{setup}{suggested}"), "1 hit");
}

#[test]
fn an_unfinished_search_command_stays_open() {
    for open in [
        "GET t/_search {\n",
        "PUT t/_doc/1\n",
        "text t <<'EOF'\ntea\n",
        "select * from t where\n",
    ] {
        assert!(SearchWorld::continuation(open).is_some(), "{open}");
    }
    for closed in [
        "GET t/_search\n",
        "PUT t/_doc/1\n{\"a\": \"{\"}\n",
        "text t <<'EOF'\ntea\nEOF\n",
        "select * from t\n",
        "select * from\n\n",
    ] {
        assert_eq!(SearchWorld::continuation(closed), None, "{closed}");
    }
}

#[test]
fn extreme_input_meets_a_named_limit() {
    let search = |script: String, limit| ends_with::<SearchWorld>(&script, limit);
    search(
        format!("find phrase {}", "a ".repeat(600)),
        "at most 1000 characters",
    );
    search(
        format!("find pairs {}", "a ".repeat(60)),
        "limit is 100 characters",
    );
    search(
        format!("list a 1\nintersect all {}", "a ".repeat(17)),
        "limit is 16 lists",
    );
    search(
        format!(
            "select * from t where {}a = 1{}",
            "(".repeat(900),
            ")".repeat(900)
        ),
        "nested too deeply",
    );
    let level = r#", "aggs": {"a": {"range": {"field": "n", "ranges": [{},{},{},{},{},{},{},{}]}"#;
    search(
        format!(
            "GET docs/_search {{\"size\": 0{}{}}}",
            level.repeat(12),
            "}}".repeat(12)
        ),
        "fewer buckets",
    );
    ends_with::<RaftWorld>(
        &format!("change auto {}", "v1 ".repeat(33)),
        "at most 32 operations",
    );
    ends_with::<RaftWorld>(
        "start 9 election=2 spread=1\ntick all 600\ntick",
        "messages are in flight",
    );
    ends_with::<IdWorld>("layout 1 1 epoch=99999999999999999-01-01", "is not a date");
    ends_with::<TimerWorld>("new bits=4,4\nadd 1 1000000000000\nnext", "refile timers");
    let clients: String = (0..=60)
        .map(|number| format!("@c{number} ls /\n"))
        .collect();
    ends_with::<ZooKeeperWorld>(&clients, "at most 60 clients");
}
