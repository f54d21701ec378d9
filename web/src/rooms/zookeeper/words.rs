//! The words of the stage around ZooKeeper, in both languages.

use charts::{Description, Table};
use labs::zookeeper::{Event, Queue, ZooWorld};
use lesson::Tell;
use zookeeper::Kind;
use zookeeper::recipe::{Form, Waiter};

use crate::words::{Lang, plural};

pub(super) fn empty(lang: Lang) -> &'static str {
    lang.say(
        "ZooKeeper holds no nodes but its own.",
        "ZooKeeper 里只有它自己的节点。",
    )
}

pub(super) fn queue_title(queue: &Queue, lang: Lang) -> String {
    let (now, all) = (queue.just_woken.len(), queue.woken);
    let form = match queue.recipe.form {
        Form::All => lang.say("All watch the children", "都监听子节点"),
        Form::Predecessor => lang.say("Each watches the one before", "各自监听前一个"),
    };
    lang.say(
        format!("{form}: {now} woke up just now, {all} in all"),
        format!("{form}：刚才唤醒 {now} 个，累计 {all} 个"),
    )
}

pub(super) fn by_hand_title(parent: &str, lang: Lang) -> String {
    lang.say(
        format!("The queue in {parent}: the lowest number is first"),
        format!("{parent} 里的队列：编号最小的排在最前"),
    )
}

pub(super) fn waiter(name: &str, waiter: &Waiter, is_woken: bool, lang: Lang) -> String {
    let state = match (waiter.holds, &waiter.watch) {
        (true, _) => lang.say("has the lock".to_string(), "持有锁".to_string()),
        (_, Some(watch)) if watch == "children" => lang.say(
            "waits, and watches all children".to_string(),
            "在等待，监听所有子节点".to_string(),
        ),
        (_, Some(watch)) => lang.say(format!("waits for {watch}"), format!("在等 {watch}")),
        _ => lang.say("waits".to_string(), "在等待".to_string()),
    };
    match is_woken {
        true => lang.say(
            format!("{name} {state}; it has just woken up"),
            format!("{name} {state}，刚刚被唤醒"),
        ),
        false => format!("{name} {state}"),
    }
}

pub(super) fn client(world: &ZooWorld, name: &str, lang: Lang) -> String {
    let cli = &world.clients()[name];
    let owned = cli
        .session()
        .map_or_else(Vec::new, |session| world.server().ephemerals(session));
    let state = match (cli.is_frozen(), cli.session().is_some()) {
        (true, _) => lang.say("stands still", "停住了"),
        (_, true) => lang.say("is connected", "已连接"),
        _ => lang.say("has no session", "没有会话"),
    };
    match owned.is_empty() {
        true => lang.say(format!("{name} {state}"), format!("{name} {state}")),
        false => {
            let owned = owned.join(lang.say(", ", "、"));
            lang.say(
                format!("{name} {state}; its session has {owned}"),
                format!("{name} {state}，它的会话拥有 {owned}"),
            )
        }
    }
}

pub(super) fn headers(lang: Lang) -> [&'static str; 4] {
    lang.say(
        ["path", "data", "goes with", "watched by"],
        ["路径", "数据", "随谁消失", "谁在监听"],
    )
}

/// A row for each node but ZooKeeper's own.
pub(super) fn rows(world: &ZooWorld, lang: Lang) -> Vec<Vec<String>> {
    let server = world.server();
    let paths = server
        .paths()
        .filter(|path| !path.starts_with("/zookeeper") && *path != "/");
    let rows = paths.filter_map(|path| {
        let node = server.node(path)?;
        let owner = match node.kind {
            Kind::Ephemeral(session) => world
                .owner(session)
                .unwrap_or(lang.say("a lost session", "失联的会话")),
            _ => "–",
        };
        let watchers = server.watchers(path).chain(server.child_watchers(path));
        let mut watchers: Vec<&str> = watchers
            .filter_map(|session| world.owner(session))
            .collect();
        watchers.dedup();
        let watchers = if watchers.is_empty() {
            "–".to_string()
        } else {
            watchers.join(", ")
        };
        let data = node.data.as_deref().unwrap_or("–");
        Some(vec![
            path.to_string(),
            first_line(data),
            owner.to_string(),
            watchers,
        ])
    });
    rows.collect()
}

pub(super) fn more(more: usize, lang: Lang) -> String {
    lang.say(
        format!("and {}", plural(more, "node")),
        format!("还有 {more} 个节点"),
    )
}

pub(super) fn first_line(text: &str) -> String {
    const MOST: usize = 90;
    let line = text.lines().next().unwrap_or_default();
    match line.chars().count() > MOST {
        true => line.chars().take(MOST).chain(['…']).collect(),
        false => line.to_string(),
    }
}

pub(super) fn woke(name: &str, is_next: bool, lang: Lang) -> String {
    match is_next {
        true => lang.say(format!("{name} gets the lock"), format!("{name} 拿到锁")),
        false => lang.say(
            format!("{name} wakes up, and it is not its turn"),
            format!("{name} 被唤醒，却还没轮到它"),
        ),
    }
}

/// The summary of the last command, in a few words.
pub(super) fn moment(by: &str, last: &[Event], lang: Lang) -> String {
    let told = match last.first() {
        Some(Event::Printed { text, .. }) if text.trim().is_empty() => {
            let heard = last.iter().find_map(|event| match event {
                Event::Told(name, events) => {
                    let change = events.first()?.split("type:").nth(1)?;
                    Some(lang.say(
                        format!("{name} is told: {change}"),
                        format!("{name} 收到通知：{change}"),
                    ))
                }
                _ => None,
            });
            heard.unwrap_or_else(|| lang.say(format!("{by}: done"), format!("{by}：完成")))
        }
        Some(Event::Printed { text, .. }) => format!("{by}: {}", first_line(text.trim())),
        Some(Event::Help(_)) => lang.say("what one can type", "可以输入的命令").to_string(),
        Some(event @ Event::WakeUps(_)) => event.told(lang).replace('\n', lang.say(", ", "，")),
        Some(event) => event.told(lang),
        None => String::new(),
    };
    first_line(&told)
}

pub(super) fn question(point: &str, lang: Lang) -> String {
    let name = point
        .trim_start_matches("client ")
        .trim_start_matches("all ");
    lang.say(
        format!("{name}: what has it been through?"),
        format!("{name}：它经历了什么？"),
    )
}

/// The same in words.
pub(super) fn description(world: &ZooWorld, lang: Lang) -> Description {
    let rows = rows(world, lang);
    let queues = world
        .queues()
        .into_iter()
        .flatten()
        .map(|queue| queue_title(queue, lang));
    let mut finding: Vec<String> = queues.collect();
    finding.extend(world.clients().keys().map(|name| client(world, name, lang)));
    let count = rows.len();
    Description {
        verdict: match world.queues() {
            Some([queue, _]) if count == 0 => {
                let holder = queue.holder().unwrap_or(lang.say("Nobody", "没有人"));
                lang.say(
                    format!("{holder} has the lock."),
                    format!("{holder} 持有锁。"),
                )
            }
            _ => lang.say(
                format!("{}.", plural(count, "node")),
                format!("{count} 个节点。"),
            ),
        },
        finding: match finding.is_empty() {
            true => String::new(),
            false => finding.join(lang.say("; ", "；")) + lang.say(".", "。"),
        },
        table: Table {
            caption: lang.say("Nodes", "节点").to_string(),
            headers: headers(lang).map(String::from).to_vec(),
            rows,
        },
    }
}
