//! Remarks beside the output of etcdctl: it passes over much without a word, and newer releases do some things otherwise.

use etcd::etcdctl::{Manual, Unused};
use lesson::Sentence;
use mvcc::{Bytes, Span, Store};

use super::Etcd;
use super::command::{Action, Command};
use super::verbs::{self, VERBS};
use crate::line::{meant, meant_by, one_of, plain};

/// On a command line that etcdctl took.
pub(super) fn on_line(manual: Manual, argv: &[String]) -> Vec<Sentence> {
    let Unused { words, flags } = manual.unused(argv);
    let verb = argv.iter().find(|word| !word.starts_with('-'));
    let verb = verb.map_or("", String::as_str);
    let mut remarks = Vec::new();
    if !words.is_empty() {
        let dropped = words.join(" ");
        remarks.push(match verb {
            "put" if argv.iter().any(|word| word == "=") => Sentence::new(
                format!("etcdctl drops `{dropped}`: key and value stand side by side, without `=`"),
                format!("etcdctl 丢掉了 `{dropped}`：键和值直接并排写，中间不要 `=`"),
            ),
            "put" => Sentence::new(
                format!(
                    "etcdctl drops `{dropped}`: a value is one word, and quotes make one of several"
                ),
                format!("etcdctl 丢掉了 `{dropped}`：值只能是一个词，带空格的要加引号"),
            ),
            "get" => Sentence::new(
                format!(
                    "etcdctl drops `{dropped}`: `get` reads one key, or from one key to another"
                ),
                format!(
                    "etcdctl 丢掉了 `{dropped}`：`get` 只读一个键，或者从一个键到另一个键的范围"
                ),
            ),
            "watch" => Sentence::new(
                format!("etcdctl drops `{dropped}`: `watch` takes one key, or two as a range"),
                format!("etcdctl 丢掉了 `{dropped}`：`watch` 只接受一个键，或两个键表示的范围"),
            ),
            "alarm" | "endpoint" | "lease" | "member" => {
                let near = meant_by(&words[0], verbs::second(verb));
                let [en, zh] = match near {
                    Some(near) => [
                        format!("; did you mean `{verb} {near}`?"),
                        format!("；是不是想用 `{verb} {near}`？"),
                    ],
                    None => Default::default(),
                };
                let word = &words[0];
                Sentence::new(
                    format!("`{verb}` has no command `{word}`{en}"),
                    format!("`{verb}` 没有 `{word}` 这个命令{zh}"),
                )
            }
            _ => Sentence::new(
                format!("etcdctl drops `{dropped}`: nothing is read there"),
                format!("etcdctl 丢掉了 `{dropped}`：这里不读更多的词"),
            ),
        });
    }
    if !flags.is_empty() {
        let flags: Vec<String> = flags.iter().map(|flag| format!("`--{flag}`")).collect();
        remarks.push(Sentence::new(
            format!(
                "nothing comes of {}: there is one etcd here, without users and without a network",
                flags.join(", ")
            ),
            format!(
                "{} 在这里不起作用：只有一个 etcd，没有用户，也不经过网络",
                flags.join("、")
            ),
        ));
    }
    if let [help, word] = argv
        && help == "help"
        && manual.name(std::slice::from_ref(word)).is_none()
    {
        let near = one_of(meant(word, VERBS));
        remarks.push(match near.en().is_empty() {
            true => Sentence::from(["`help` alone lists all", "单独写 `help` 会列出全部命令"]),
            false => Sentence::new(
                format!("did you mean `help` for {near}?"),
                format!("是不是想用 `help` 查看 {}？", near.zh()),
            ),
        });
    }
    let is_pattern =
        |word: &&String| word.ends_with('*') && ["get", "del", "watch"].contains(&verb);
    if let Some(word) = argv.iter().find(is_pattern) {
        let prefix = match word.trim_end_matches('*') {
            "" => "\"\"",
            prefix => prefix,
        };
        remarks.push(Sentence::new(
            format!("`{word}` is one key, as etcd knows no patterns: all that begin so are `{verb} {prefix} --prefix`"),
            format!("etcd 没有通配符，`{word}` 只是一个键；要匹配所有以此开头的键，写 `{verb} {prefix} --prefix`"),
        ));
    }
    if let Some(word) = argv.iter().find(|word| word.starts_with(['“', '‘'])) {
        remarks.push(Sentence::new(
            format!(
                "the quotes of `{word}` are full-width: to a shell they are letters of the text"
            ),
            format!("`{word}` 的引号是全角的：对 shell 来说，它们是内容的一部分"),
        ));
    }
    // Whoever types a Chinese text knows its signs; letters and digits are full-width by mistake.
    let is_wide = |c: char| plain(c) != c && plain(c).is_ascii_alphanumeric();
    if let Some(word) = argv.iter().find(|word| word.contains(is_wide)) {
        let meant: String = word.chars().map(plain).collect();
        remarks.push(Sentence::new(
            format!("`{word}` is full-width: to etcd that is another text than `{meant}`"),
            format!("`{word}` 含有全角字符：对 etcd 来说，它和 `{meant}` 是两回事"),
        ));
    }
    remarks
}

/// Keys that were deleted at the very revision at which a command compacts; `None` if it is no compaction.
pub(super) fn deleted_at_compaction(store: &Store, command: &Command) -> Option<Vec<Bytes>> {
    let Action::Run { argv, .. } = &command.action else {
        return None;
    };
    let manual = Manual(store.switches().version);
    if manual.name(argv) != Some("compaction") {
        return None;
    }
    let revision = argv.iter().find_map(|word| word.parse::<i64>().ok())?;
    let rows = store.backend().rows_from(revision).map(|(_, row)| &row.kv);
    let there = rows.take_while(|kv| kv.mod_revision == revision);
    let deleted = there.filter(|kv| kv.is_tombstone());
    Some(deleted.map(|kv| kv.key.clone()).collect())
}

impl Etcd {
    /// A gap in what a watch is told. A compaction also takes away what was deleted at its own revision, though a watch
    /// may still begin there.
    pub(super) fn gap(
        &mut self,
        command: &Command,
        deleted: Option<Vec<Bytes>>,
    ) -> Option<Sentence> {
        let at = self.store().compact_revision();
        let compacts = deleted.is_some();
        if let Some(deleted) = deleted {
            self.swept = deleted;
        }
        if self.swept.is_empty() {
            return None;
        }
        let watching = self.watching();
        let key = watching.iter().find_map(|it| {
            let request = &it.watcher.request;
            let begins = it.terminal == command.terminal.as_deref() && request.start_revision == at;
            // What a victim could not be given is kept beside the history.
            let held = self.store().watchers().held_back(it.number);
            let from = held.last().map_or(it.next, |kv| kv.mod_revision + 1);
            let needs_it = if compacts { from == at } else { begins };
            let span = Span::new(&request.key, &request.range_end);
            self.swept.iter().find(|key| needs_it && span.contains(key))
        });
        let key = key?.escape_ascii();
        Some(Sentence::new(
            format!(
                "revision {at} deleted `{key}`, and the compaction at {at} forgot that: the watch isn't told. etcd 3.4.34 and 3.5.16 mended it"
            ),
            format!(
                "版本号 {at} 删除了 `{key}`，而在 {at} 处的压缩把这次删除也丢掉了：watch 收不到它。etcd 3.4.34 和 3.5.16 修复了这个问题"
            ),
        ))
    }
}
