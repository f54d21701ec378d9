//! The words of the stage around a cluster, in both languages.

use charts::{Description, Table};
use labs::cluster::{Cluster, Event, Role};
use lesson::Tell;
use server::Member;
use sim::Link;

use crate::rooms::draw;
use crate::words::Lang;

/// The width of a letter in a slip.
const LETTER: f64 = 7.4;

/// As much of a text as a slip has room for.
pub(super) fn short(text: &str, width: f64) -> String {
    draw::truncated(text, (width / LETTER) as usize)
}

/// `20 kB`
pub(super) fn size(bytes: u64) -> String {
    match bytes {
        0..1_000_000 => format!("{} kB", bytes / 1000),
        1_000_000..1_000_000_000 => format!("{} MB", bytes / 1_000_000),
        _ => format!("{:.1} GB", bytes as f64 / 1e9),
    }
}

pub(super) fn role(member: &Member) -> Option<Role> {
    Cluster::role(member)
}

pub(super) fn role_word(member: &Member, lang: Lang) -> &'static str {
    match role(member) {
        Some(role) => role.word(lang),
        None => lang.say("down", "宕机"),
    }
}

/// Whether no message leaves a member.
pub(super) fn is_cut(world: &Cluster, member: &Member) -> bool {
    let cluster = world.cluster();
    let mut others = cluster
        .members()
        .keys()
        .filter(|&&id| id != member.id())
        .peekable();
    let link = |to: u64| Link {
        from: member.id(),
        to,
    };
    others.peek().is_some() && others.all(|&to| cluster.network().is_cut(link(to)))
}

/// `m1 leads term 2`
pub(super) fn standing(world: &Cluster, member: &Member, lang: Lang) -> String {
    let name = member.name();
    let term = member.server().map_or(0, |server| server.node().term());
    let text = match role(member) {
        None => lang.say(format!("{name} is down"), format!("{name} 宕机")),
        Some(Role::Leader) => lang.say(
            format!("{name} leads term {term}"),
            format!("{name} 是任期 {term} 的领导者"),
        ),
        Some(role) => {
            let role = role.word(lang);
            lang.say(
                format!("{name}, {role} in term {term}"),
                format!("{name}，任期 {term} 的{role}"),
            )
        }
    };
    match is_cut(world, member) {
        true => text + lang.say(", cut off", "，已被隔离"),
        false => text,
    }
}

/// All that its column shows.
pub(super) fn member(world: &Cluster, member: &Member, lang: Lang) -> String {
    let text = standing(world, member, lang);
    let Some(followed) = world.followed().filter(|followed| followed.entry.is_some()) else {
        return text;
    };
    let (has, value) = (world.has(member), &followed.label);
    let place = match (has.stored, has.logged, has.writing) {
        (true, ..) => lang.say("in its database", "已写进数据库"),
        (_, true, _) => lang.say("in its log on the disk", "日志已落盘"),
        (_, _, true) => lang.say("in memory, on the way to the disk", "在内存里，正在落盘"),
        _ => {
            return lang.say(
                format!("{text}; it does not have {value}"),
                format!("{text}；没有 {value}"),
            );
        }
    };
    lang.say(
        format!("{text}; {value} is {place}"),
        format!("{text}；{value} {place}"),
    )
}

pub(super) fn on_the_way(count: usize, lang: Lang) -> String {
    lang.say(
        format!("messages on their way: {count}"),
        format!("路上的消息：{count}"),
    )
}

pub(super) fn question(name: &str, lang: Lang) -> String {
    lang.say(
        format!("How did {name} come to be as it is?"),
        format!("{name} 为什么是现在这样？"),
    )
}

/// How many disks have the followed value, and what follows from that.
pub(super) fn power(world: &Cluster, lang: Lang) -> (String, String) {
    let members = world.members();
    let all = members.len();
    let up = members
        .iter()
        .filter(|member| member.server().is_some())
        .count();
    let Some(followed) = world
        .followed()
        .filter(|it| !it.reads && it.entry.is_some())
    else {
        let text = match up {
            0 => lang.say("The power is off.", "已断电。").to_string(),
            _ => lang.say(
                format!("{up} of {all} members run."),
                format!("{all} 个成员中有 {up} 个在运行。"),
            ),
        };
        return (text, seen(world, lang));
    };
    let value = &followed.label;
    let disks = members.iter().filter(|member| world.has(member).survives());
    let disks = disks.count();
    let majority = all / 2 + 1;
    let first = match up {
        0 => lang.say(
            format!("The power is off. {disks} of {all} disks have {value}."),
            format!("已断电。{all} 块磁盘里有 {disks} 块存着 {value}。"),
        ),
        _ => lang.say(
            format!("If the power failed now, {disks} of {all} disks would still have {value}."),
            format!("如果现在断电，{all} 块磁盘里还有 {disks} 块存着 {value}。"),
        ),
    };
    let more = match disks {
        0 => lang.say("It would be gone.", "它就没了。").to_string(),
        disks if disks >= majority => lang.say(
            format!("Any {majority} of the {all} include one of them, so it will be found again."),
            format!("任意 {majority} 个成员里必有一个存着它，所以一定能找回来。"),
        ),
        _ => lang
            .say(
                "That is no majority: it may come back, or be gone.",
                "还不到多数派：它可能会回来，也可能没了。",
            )
            .to_string(),
    };
    (first, more)
}

/// Each member's local value of the key that is read.
fn seen(world: &Cluster, lang: Lang) -> String {
    let key = world.followed().and_then(|followed| followed.key.as_ref());
    let Some((key, _)) = key else {
        return lang
            .say(
                "Write something, and see how far it gets.",
                "写入一个值，看看它走到哪里。",
            )
            .to_string();
    };
    let members = world.members().into_iter();
    let seen = members.filter_map(|member| {
        let (name, value) = (member.name(), world.sees(member)?);
        Some(lang.say(format!("{name} has {value}"), format!("{name} 是 {value}")))
    });
    let seen = seen.collect::<Vec<String>>().join(lang.say(", ", "，"));
    match seen.is_empty() {
        true => lang.say(
            format!("No member has {key} in its store."),
            format!("没有成员存着 {key}。"),
        ),
        false => lang.say(
            format!("In the members’ own stores, for {key}: {seen}."),
            format!("各成员自己的数据里，{key} 的值：{seen}。"),
        ),
    }
}

/// The summary of the last command, in a few words.
pub(super) fn moment(last: &[Event], lang: Lang) -> String {
    let said = last
        .iter()
        .filter(|event| !matches!(event, Event::Remark(_)));
    let told = said.map(|event| match event {
        Event::Help(_) => lang.say("what one can type", "可以输入的命令").to_string(),
        Event::Log(_) => lang.say("a member’s own log", "成员自己的日志").to_string(),
        Event::Printed(text, _) if text.is_empty() => {
            lang.say("nothing is printed", "没有输出").to_string()
        }
        event => event.told(lang).replace('\n', lang.say(", ", "，")),
    });
    let told = told.collect::<Vec<String>>().join(lang.say("; ", "；"));
    told.chars().take(100).collect()
}

/// The same in words.
pub(super) fn description(world: &Cluster, lang: Lang) -> Description {
    let members = world.members();
    let leader = members.iter().find(|it| role(it) == Some(Role::Leader));
    let verdict = match leader {
        Some(leader) => standing(world, leader, lang) + lang.say(".", "。"),
        None => lang.say("Nobody leads.", "现在没有领导者。").to_string(),
    };
    let (first, more) = power(world, lang);
    let finding = match world.followed() {
        Some(_) => format!("{first}{}{more}", lang.say(" ", "")),
        None => first,
    };
    let rows = members.iter().map(|member| {
        let (server, storage) = (member.server(), sim::Observed::storage(*member));
        let number = |number: Option<u64>| number.map_or("–".to_string(), |it| it.to_string());
        vec![
            member.name().to_string(),
            role_word(member, lang).to_string(),
            number(server.map(|server| server.node().term())),
            number(server.map(|server| server.machine().store().revision() as u64)),
            storage.last_index().to_string(),
            number(server.map(|server| server.node().log().committed())),
        ]
    });
    let headers = lang.say(
        [
            "member",
            "is",
            "term",
            "revision",
            "log on disk",
            "committed",
        ],
        ["成员", "角色", "任期", "版本号", "日志落盘到", "提交到"],
    );
    Description {
        verdict,
        finding,
        table: Table {
            caption: lang.say("Members", "成员").to_string(),
            headers: headers.map(String::from).to_vec(),
            rows: rows.collect(),
        },
    }
}
