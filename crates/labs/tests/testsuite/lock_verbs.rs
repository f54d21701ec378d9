//! The former verbs of the Redis and ZooKeeper worlds still parse to the same commands, and links keep them.

use labs::redis::RedisWorld;
use labs::zookeeper::ZooKeeperWorld;
use lesson::World;

fn assert_same<W: World>(former: &str, current: &str) {
    let command: W::Command = former.parse().unwrap();
    assert_eq!(command, current.parse().unwrap());
    assert_eq!(command.to_string(), current);
    assert_eq!(W::link_spelling(&command), former);
}

#[test]
fn former_verbs_parse_to_the_same_commands() {
    assert_same::<RedisWorld>("cut", "partition");
    assert_same::<RedisWorld>("@b cut c", "@b partition c");
    assert_same::<ZooKeeperWorld>("freeze b", "pause b");
    assert_same::<ZooKeeperWorld>("@c thaw b", "@c resume b");
    assert_same::<ZooKeeperWorld>("die w3", "crash w3");
}
