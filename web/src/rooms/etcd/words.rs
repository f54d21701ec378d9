//! The words of the etcd room, in both languages.

use labs::etcd::{Ended, Etcd, Watching, range};
use mvcc::watch::{Group, Place};
use mvcc::{Bytes, IndexEntry, KeyIndex, KeyValue, Lease, Revision, Row};

use super::view::View;
use crate::rooms::draw;
use crate::words::{Lang, plural};

const LEASE_KEYS_MAX: usize = 4;

/// Bytes as text; what is no text is escaped.
pub(super) fn whole(bytes: &[u8]) -> String {
    match std::str::from_utf8(bytes) {
        Ok(text) if !text.chars().any(char::is_control) => text.to_string(),
        _ => bytes.escape_ascii().to_string(),
    }
}

/// The same, cut where a box ends.
pub(super) fn short(bytes: &[u8], letters: usize) -> String {
    draw::truncated(&whole(bytes), letters)
}

/// A key, cut in its middle: keys that begin alike are told apart by their ends.
pub(super) fn short_key(bytes: &[u8], letters: usize) -> String {
    let text: Vec<char> = whole(bytes).chars().collect();
    if text.len() <= letters {
        return text.into_iter().collect();
    }
    let (head, tail) = (letters / 2, letters - 1 - letters / 2);
    let ends = [&text[..head], &['…'], &text[text.len() - tail..]];
    ends.into_iter().flatten().collect()
}

/// A value where a box ends. One that ends in a digit is told from its like by its end: addresses are.
pub(super) fn short_value(bytes: &[u8], letters: usize) -> String {
    match bytes.last() {
        Some(last) if last.is_ascii_digit() => key_end(bytes, letters),
        _ => short(bytes, letters),
    }
}

/// The end of a key, where it is the text of a button: all of that has to stand in the button's name, which no sign for what was left
/// out does.
pub(super) fn key_end(bytes: &[u8], letters: usize) -> String {
    let text = whole(bytes);
    let before = text.chars().count().saturating_sub(letters);
    text.chars().skip(before).collect()
}

/// The bytes of a revision in the file, zeroes left out: `00..03_00..01t`.
pub(super) fn revision_bytes(revision: Revision, tombstone: bool) -> String {
    let short = |number: i64| {
        let hex = format!("{number:x}");
        let width = hex.len().next_multiple_of(2);
        format!("00..{hex:0>width$}")
    };
    let mark = if tombstone { "t" } else { "" };
    format!("{}_{}{mark}", short(revision.main), short(revision.sub))
}

/// A version as the index has it: `3`, `3.1`, `5 ×` for a tombstone.
pub(super) fn version(entry: &IndexEntry) -> String {
    let Revision { main, sub } = entry.revision();
    let number = match sub {
        0 => main.to_string(),
        sub => format!("{main}.{sub}"),
    };
    number + if entry.is_tombstone() { " ×" } else { "" }
}

pub(super) fn created(kv: &KeyValue, lang: Lang) -> String {
    lang.say(
        format!("created {}, v{}", kv.create_revision, kv.version),
        format!("创建 {}，v{}", kv.create_revision, kv.version),
    )
}

pub(super) fn empty(lang: Lang) -> &'static str {
    lang.say(
        "Nothing has been written: an empty store is at revision 1.",
        "还没有写入：空存储的版本号是 1。",
    )
}

pub(super) fn more_keys(n: usize, lang: Lang) -> String {
    lang.say(format!("{n} more keys"), format!("另有 {n} 个键"))
}

pub(super) fn earlier_rows(n: usize, lang: Lang) -> String {
    lang.say(
        format!("{n} rows lie before these"),
        format!("前面还有 {n} 行"),
    )
}

pub(super) fn compacted(at: i64, lang: Lang) -> String {
    lang.say(
        format!("compacted at {at}: nobody can read before it"),
        format!("压缩到 {at}，更早的读不到了"),
    )
}

pub(super) fn reading(at: i64, lang: Lang) -> String {
    lang.say(
        format!("reading at revision {at}"),
        format!("按版本号 {at} 读取"),
    )
}

/// A key, and how it is now.
pub(super) fn key_label(key: &KeyIndex, lang: Lang) -> String {
    let (name, modified) = (whole(key.key()), key.modified());
    if key.is_alive() {
        lang.say(
            format!(
                "{name}: created at {}, modified at {modified}, version {}",
                key.created(),
                key.version()
            ),
            format!(
                "{name}：创建于 {}，最近修改于 {modified}，version 是 {}",
                key.created(),
                key.version()
            ),
        )
    } else {
        lang.say(
            format!("{name}: deleted at {modified}"),
            format!("{name}：在 {modified} 被删除"),
        )
    }
}

pub(super) fn change_label(row: &Row, lang: Lang) -> String {
    let (name, revision) = (whole(&row.kv.key), row.revision());
    if row.kv.is_tombstone() {
        return lang.say(
            format!("{name} deleted at {revision}"),
            format!("{name} 在 {revision} 被删除"),
        );
    }
    let value = short(&row.kv.value, 40);
    lang.say(
        format!("{name} put to {value} at {revision}"),
        format!("{name} 在 {revision} 写为 {value}"),
    )
}

/// A link of the chain.
pub(super) fn changed(row: &Row, lang: Lang) -> String {
    let revision = row.revision();
    if row.kv.is_tombstone() {
        return lang.say(
            format!("Deleted at {revision}: a tombstone"),
            format!("在 {revision} 被删除：留下墓碑"),
        );
    }
    let (value, version) = (short(&row.kv.value, 24), row.kv.version);
    lang.say(
        format!("Put to {value} at {revision}, version {version}"),
        format!("在 {revision} 写为 {value}，version 是 {version}"),
    )
}

pub(super) fn question(name: &str, at: Option<Revision>, lang: Lang) -> String {
    match at {
        None => lang.say(
            format!("How did {name} come to be as it is?"),
            format!("{name} 是怎么变成现在这样的？"),
        ),
        Some(at) => lang.say(
            format!("How did {name} come to be as it was at {at}?"),
            format!("{name} 是怎么变成 {at} 时那样的？"),
        ),
    }
}

pub(super) fn watcher_question(terminal: &str, lang: Lang) -> String {
    lang.say(
        format!("How did the watcher of {terminal} come to be where it is?"),
        format!("{terminal} 的 watcher 是怎么走到这一步的？"),
    )
}

pub(super) fn history_label(view: &View, lang: Lang) -> String {
    let (first, last, keys) = (view.first.min(view.last), view.last, view.keys.len());
    lang.say(
        format!(
            "{}, revisions {first} to {last}; a box is a change",
            plural(keys, "key")
        ),
        format!("{keys} 个键，版本号 {first} 到 {last}，每个方框是一次改动"),
    )
}

pub(super) fn two_steps_label(view: &View, lang: Lang) -> String {
    let (keys, rows) = (view.keys.len(), view.rows.len());
    lang.say(
        format!(
            "The key index with {}, and {} of the backend",
            plural(keys, "key"),
            plural(rows, "row")
        ),
        format!("含 {keys} 个键的键索引，以及后端的 {rows} 行"),
    )
}

/// A terminal's name as one types it.
pub(super) fn terminal(name: Option<&str>, lang: Lang) -> String {
    name.map_or_else(
        || lang.say("first", "默认").to_string(),
        |name| format!("@{name}"),
    )
}

/// A group's name, and what it is.
pub(super) fn group(place: Place, lang: Lang) -> (&'static str, &'static str) {
    match place {
        Place::Synced => (
            lang.say("Synced", "synced"),
            lang.say("told with every write", "每个事务都即时通知"),
        ),
        Place::Unsynced => (
            lang.say("Unsynced", "unsynced"),
            lang.say("behind; every 100 ms", "落后，每 100 毫秒追一次"),
        ),
        Place::Victim => (
            lang.say("Victims", "victim"),
            lang.say("stream full; every 10 ms", "流已满，每 10 毫秒重试"),
        ),
    }
}

pub(super) fn nobody(lang: Lang) -> &'static str {
    lang.say("nobody", "无")
}

pub(super) fn more_watchers(n: usize, lang: Lang) -> String {
    lang.say(format!("{n} more"), format!("另有 {n} 个"))
}

pub(super) fn next(revision: i64, lang: Lang) -> String {
    lang.say(format!("next {revision}"), format!("下一个 {revision}"))
}

pub(super) fn unread(answers: usize, lang: Lang) -> String {
    lang.say(format!("{answers} unread"), format!("{answers} 份未读"))
}

pub(super) fn compacted_here(at: i64, lang: Lang) -> String {
    lang.say(format!("compacted {at}"), format!("压缩到 {at}"))
}

pub(super) fn store_at(revision: i64, lang: Lang) -> String {
    lang.say(format!("store at {revision}"), format!("当前 {revision}"))
}

/// A watcher: where it is and what it still needs.
pub(super) fn watcher_label(it: &Watching, revision: i64, lang: Lang) -> String {
    let (name, range) = (terminal(it.terminal, lang), range(it.watcher));
    let unread = match it.unread.len() {
        0 => String::new(),
        n => lang.say(
            format!(", {} unread", plural(n, "answer")),
            format!("，{n} 份响应未读"),
        ),
    };
    let next = it.next;
    match it.place {
        Place::Synced if next > revision + 1 => lang.say(
            format!("{name} watches {range}: synced, waits for revision {next}{unread}"),
            format!("{name} 监听 {range}：synced，等待版本号 {next}{unread}"),
        ),
        Place::Synced => lang.say(
            format!("{name} watches {range}: synced, told everything{unread}"),
            format!("{name} 监听 {range}：synced，已全部通知{unread}"),
        ),
        Place::Unsynced => lang.say(
            format!("{name} watches {range}: unsynced, next is revision {next}{unread}"),
            format!("{name} 监听 {range}：unsynced，下一个版本号 {next}{unread}"),
        ),
        Place::Victim => lang.say(
            format!("{name} watches {range}: a victim, its stream is full, next is revision {next}{unread}"),
            format!("{name} 监听 {range}：victim，流已满，下一个版本号 {next}{unread}"),
        ),
    }
}

pub(super) fn watchers_label(watching: &[Watching], lang: Lang) -> String {
    let of = |place| watching.iter().filter(|it| it.place == place).count();
    let [synced, unsynced, victims] = [Place::Synced, Place::Unsynced, Place::Victim].map(of);
    lang.say(
        format!("Watchers: {synced} synced, {unsynced} unsynced, {victims} victims"),
        format!("watcher：{synced} 个 synced，{unsynced} 个 unsynced，{victims} 个 victim"),
    )
}

pub(super) fn tree_of_synced(lang: Lang) -> &'static str {
    lang.say(
        "Whom a change concerns: the synced group's map and interval tree",
        "一次改动要通知哪些 watcher：synced 组的哈希表与区间树",
    )
}

pub(super) fn tree_of_unsynced(lang: Lang) -> &'static str {
    lang.say(
        "The same of the unsynced group",
        "unsynced 组的哈希表与区间树",
    )
}

pub(super) fn single_keys(n: usize, lang: Lang) -> &'static str {
    match n {
        0 => lang.say("no single key is watched", "没有监听单个键的"),
        _ => lang.say("single keys:", "单个键："),
    }
}

pub(super) fn furthest(end: &str, lang: Lang) -> String {
    lang.say(format!("max {end}"), format!("最远 {end}"))
}

/// The search in a sentence.
pub(super) fn tree_label(group: &Group, key: Option<&[u8]>, lang: Lang) -> String {
    let Some(key) = key else {
        return lang
            .say("Nothing has changed yet", "还没有改动")
            .to_string();
    };
    let [contains, looked, skipped] = super::view::searched(group.ranges().root(), key);
    let (key, n) = (whole(key), group.watchers_of(key).len());
    lang.say(
        format!(
            "A change of {key} concerns {}: {contains} of the ranges contain it, {looked} were looked at in vain, {skipped} were never entered",
            plural(n, "watcher")
        ),
        format!("{key} 的改动要通知 {n} 个 watcher：{contains} 个区间包含它，{looked} 个查过但不包含，{skipped} 个不必查"),
    )
}

/// A lease's id as etcdctl writes it.
pub(super) fn lease(id: i64) -> String {
    format!("{id:016x}")
}

fn seconds(ms: u64) -> String {
    match ms {
        0..60_000 => format!("{:.1}", ms as f64 / 1000.0),
        _ => (ms / 1000).to_string(),
    }
}

/// `12.4 s of 30 s`
pub(super) fn left_of(lease: &Lease, now_ms: u64, lang: Lang) -> String {
    let left = seconds(lease.expires_ms.saturating_sub(now_ms));
    lang.say(
        format!("{left} s of {} s", lease.ttl),
        format!("还剩 {left} / {} 秒", lease.ttl),
    )
}

pub(super) fn how_ended(ended: &Ended, lang: Lang) -> &'static str {
    match ended.expired {
        true => lang.say("expired", "已到期"),
        false => lang.say("revoked", "已撤销"),
    }
}

pub(super) fn no_keys(lang: Lang) -> &'static str {
    lang.say("no key", "没有键")
}

pub(super) fn more_leases(n: usize, lang: Lang) -> String {
    lang.say(format!("{n} more leases"), format!("另有 {n} 个租约"))
}

pub(super) fn leases_label(etcd: &Etcd, lang: Lang) -> String {
    let (n, ended) = (etcd.store().leases().len(), etcd.ended().len());
    lang.say(
        format!(
            "{}, the first to run out on top; {ended} ended just now",
            plural(n, "lease")
        ),
        format!("{n} 个租约，先到期的在上；刚刚结束 {ended} 个"),
    )
}

/// A lease: what is left of it, and what hangs on it.
pub(super) fn lease_label(id: i64, of: &Lease, now_ms: u64, lang: Lang) -> String {
    let (name, left) = (lease(id), seconds(of.expires_ms.saturating_sub(now_ms)));
    let keys = lease_keys(of.keys.iter(), lang);
    lang.say(
        format!("Lease {name}: {left} s of {} s left, {keys}", of.ttl),
        format!("租约 {name}：{} 秒里还剩 {left} 秒，{keys}", of.ttl),
    )
}

pub(super) fn ended_label(ended: &Ended, lang: Lang) -> String {
    let name = lease(ended.id);
    let keys = lease_keys(ended.keys.iter(), lang);
    let how = match (ended.expired, ended.keys.is_empty()) {
        (true, true) => lang.say("has expired", "到期了"),
        (true, false) => lang.say("has expired and took along", "到期，一并删除了"),
        (false, true) => lang.say("was revoked", "被撤销了"),
        (false, false) => lang.say("was revoked and took along", "被撤销，一并删除了"),
    };
    match ended.keys.is_empty() {
        true => lang.say(format!("Lease {name} {how}"), format!("租约 {name} {how}")),
        false => lang.say(
            format!("Lease {name} {how} {keys}"),
            format!("租约 {name} {how} {}", keys.trim_start_matches("键 ")),
        ),
    }
}

/// `key node/a`, `keys node/a, node/b and 3 more`
fn lease_keys<'a>(keys: impl ExactSizeIterator<Item = &'a Bytes>, lang: Lang) -> String {
    let n = keys.len();
    let named: Vec<String> = keys.take(LEASE_KEYS_MAX).map(|key| whole(key)).collect();
    let more = n - named.len();
    match (n, more) {
        (0, _) => no_keys(lang).to_string(),
        (1, _) => lang.say(format!("key {}", named[0]), format!("键 {}", named[0])),
        (_, 0) => lang.say(
            format!("keys {}", named.join(", ")),
            format!("键 {}", named.join("、")),
        ),
        _ => lang.say(
            format!("keys {} and {more} more", named.join(", ")),
            format!("键 {} 等 {n} 个", named.join("、")),
        ),
    }
}

pub(super) fn lease_question(id: &str, lang: Lang) -> String {
    lang.say(
        format!("How did lease {id} come to be as it is?"),
        format!("租约 {id} 是怎么变成现在这样的？"),
    )
}

/// Links of a lease's chain.
pub(super) fn granted(ttl: i64, lang: Lang) -> String {
    lang.say(
        format!("Granted for {ttl} s"),
        format!("申请，期限 {ttl} 秒"),
    )
}

pub(super) fn renewed(ttl: i64, lang: Lang) -> String {
    lang.say(
        format!("Renewed: {ttl} s again"),
        format!("续约，重新计时 {ttl} 秒"),
    )
}

pub(super) fn hangs(key: &[u8], now: bool, lang: Lang) -> String {
    let key = whole(key);
    match now {
        true => lang.say(format!("{key} hangs on it"), format!("{key} 绑定到它")),
        false => lang.say(
            format!("{key} hangs on it no longer"),
            format!("{key} 不再绑定到它"),
        ),
    }
}

/// Above a queue.
pub(super) fn queue_title(name: &str, lang: Lang) -> String {
    lang.say(
        format!("The queue for {name}, by create revision: each waits for the key before its own"),
        format!("{name} 的队列，按创建版本号排列：各自等待前一个键被删除"),
    )
}

/// Somebody in a queue.
pub(super) fn in_queue(who: &str, name: &str, holds: bool, lang: Lang) -> String {
    match holds {
        true => lang.say(format!("{who} holds {name}"), format!("{who} 持有 {name}")),
        false => lang.say(
            format!("{who} waits for {name}"),
            format!("{who} 在等 {name}"),
        ),
    }
}
