//! Which commands only look at a world, and so are no failed attempt at a challenge.

use labs::worlds::{Task, visit};
use lesson::{Block, Lesson, World, parse_script};

struct IsLooking<'a> {
    solution: &'a str,
    answer: &'a str,
}

impl Task for IsLooking<'_> {
    type Output = bool;

    fn run<W: World>(self) -> bool {
        let text = format!(
            "---\nid: a\nworld: {}\nseed: 1\nminutes: 1\nsummary: A.\n---\n# A\n\n\
             ```challenge #c\nDo it.\ntrace: x\nsolution: {}\nwhy: So.\n```\n",
            W::NAME,
            self.solution
        );
        let lesson = Lesson::parse(&text, "a/en.md").unwrap();
        let Some(Block::Challenge(challenge)) = lesson.block("c") else {
            panic!("the fixture has a challenge");
        };
        challenge.is_only_looking::<W>(&parse_script::<W>(self.answer).unwrap())
    }
}

#[test]
fn a_command_that_shows_the_state_is_no_answer_unless_the_solution_is_of_its_kind() {
    for (world, solution, answer, is_looking) in [
        ("sql", "SELECT 1;", "SHOW VARIABLES;\nDESCRIBE t;", true),
        (
            "sql",
            "SELECT 1;",
            "EXPLAIN SELECT 2;\nSELECT @@version;",
            true,
        ),
        ("sql", "SELECT 1;", "SELECT 2;", false),
        ("sql", "SELECT 1;", "SHOW TABLES;\nSET a = 1;", false),
        ("sql", "DROP TABLE t;", "SELECT 2;", true),
        ("sql", "SHOW TABLES;", "SHOW VARIABLES;", false),
        ("tracing", "kill a", "map\npath", true),
        (
            "etcd",
            "put a 1",
            "get a\nlease list\nendpoint status",
            true,
        ),
        ("etcd", "put a 1", "lease grant 5", false),
        ("etcd", "get a --rev=2", "get a", false),
        (
            "cluster",
            "put a 1",
            "etcdctl -w table member list\n@m2 get a",
            true,
        ),
        ("redis", "SET a 1", "@b TTL a\nGET a", true),
        ("zookeeper", "create /a", "ls /", true),
        ("search", "find a", "find b", false),
        ("search", "refresh", "find b", true),
        ("raft", "crash 1", "status\nshow", true),
        ("raft", "crash 1", "", false),
    ] {
        let found = visit(world, IsLooking { solution, answer });
        assert_eq!(found, Some(is_looking), "{world}: {answer}");
    }
}
