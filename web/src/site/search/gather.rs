//! Builds the search index from the book, in the pre-renderer.

use lesson::prose::plain_all;
use lesson::{Book, Playground, Track};
use shell::{ALGORITHM_PATHS, PLAY_PATH, PLAY_TITLE, lesson_entries, term_names};

use super::index::{Entry, EntryKind, Index};
use crate::page::{
    LABORATORIES_PATH, LOAD_PATH, SHUFFLE_PATH, TRACE_PATH, playground_path, reference_path,
};
use crate::site::reference::gather as reference;
use crate::site::{glossary, interview, laboratories, play, six, tools, tracks};
use crate::strings::Lang;

/// Lessons and their sections in the order of the curriculum, the laboratories and their guides, the tracks, then terms.
#[must_use]
pub fn gather(book: &Book) -> Index {
    let mut entries: Vec<Entry> = book
        .lessons
        .iter()
        .flat_map(|both| lesson_entries(book, both))
        .collect();
    if book.summary.course.is_none() {
        entries.extend([
            laboratory(),
            playground(),
            load_laboratory(),
            trace_laboratory(),
            history_laboratory(),
            raft_laboratory(),
            client_laboratory(),
            transaction_tools(),
            laboratories(),
            playgrounds(),
            notebooks(),
        ]);
        entries.extend((0..ALGORITHM_PATHS.len()).map(algorithm));
    }
    let guides = book.retired.iter().filter(|[guide, _]| guide.laboratory);
    entries.extend(guides.flat_map(|both| lesson_entries(book, both).into_iter().skip(1)));
    entries.extend(reference::playgrounds_of(book).into_iter().flat_map(world));
    entries.extend(book.summary.tracks.iter().map(track));
    entries.extend(book.glossary.terms.iter().map(|term| Entry {
        kind: EntryKind::Term,
        path: format!("glossary/#{}", term.id),
        name: term.name.clone(),
        text: Lang::ALL.map(|lang| {
            let also = glossary::synonyms(term, lang).unwrap_or_default();
            format!("{} {also}", plain_all(lang.of(&term.meaning).as_slice()))
        }),
        also: term_names(term),
    }));
    Index { entries }
}

fn track(track: &Track) -> Entry {
    let also: &[&str] = match track.id.as_str() {
        interview::TRACK => &["interview", "面试"],
        interview::EVENING_TRACK => &["cheat sheet", "review", "速查表", "八股文", "复习"],
        _ => &[],
    };
    Entry {
        kind: EntryKind::Track,
        path: tracks::path(track),
        name: track.title.clone(),
        text: track.about.clone(),
        also: also.iter().map(|word| (*word).to_owned()).collect(),
    }
}

fn laboratory() -> Entry {
    Entry {
        kind: EntryKind::Laboratory,
        path: SHUFFLE_PATH.to_owned(),
        name: laboratories::SHUFFLE.map(str::to_string),
        text: laboratories::SHUFFLE_ABOUT.map(str::to_string),
        also: Vec::new(),
    }
}

fn load_laboratory() -> Entry {
    let also = ["latency", "retry storm", "queue", "延迟", "压测", "排队"];
    Entry {
        kind: EntryKind::Laboratory,
        path: LOAD_PATH.to_string(),
        name: laboratories::LOAD.map(str::to_string),
        text: laboratories::LOAD_ABOUT.map(str::to_string),
        also: also.map(str::to_string).to_vec(),
    }
}

fn trace_laboratory() -> Entry {
    let also = ["trace viewer", "tracing", "OTLP", "N+1", "调用链"];
    Entry {
        kind: EntryKind::Laboratory,
        path: TRACE_PATH.to_owned(),
        name: laboratories::TRACE.map(str::to_string),
        text: laboratories::TRACE_ABOUT.map(str::to_string),
        also: also.map(str::to_string).to_vec(),
    }
}

fn raft_laboratory() -> Entry {
    let also = [
        "raft.go",
        "labrpc",
        "flaky test",
        "simulation testing",
        "模拟测试",
    ];
    Entry {
        kind: EntryKind::Laboratory,
        path: crate::page::RAFT_PATH.to_string(),
        name: laboratories::RAFT.map(str::to_string),
        text: laboratories::RAFT_ABOUT.map(str::to_string),
        also: also.map(str::to_string).to_vec(),
    }
}

fn client_laboratory() -> Entry {
    let also = [
        "clientv3",
        "go-redis",
        "redsync",
        "fault injection",
        "故障注入",
    ];
    Entry {
        kind: EntryKind::Laboratory,
        path: crate::page::CLIENTS_PATH.to_string(),
        name: laboratories::CLIENTS.map(str::to_string),
        text: laboratories::CLIENTS_ABOUT.map(str::to_string),
        also: also.map(str::to_string).to_vec(),
    }
}

fn history_laboratory() -> Entry {
    let also = [
        "linearizability checker",
        "Knossos",
        "Porcupine",
        "history.edn",
        "线性一致性检查",
    ];
    Entry {
        kind: EntryKind::Laboratory,
        path: crate::page::HISTORY_PATH.to_string(),
        name: laboratories::HISTORY.map(str::to_string),
        text: laboratories::HISTORY_ABOUT.map(str::to_string),
        also: also.map(str::to_string).to_vec(),
    }
}

fn transaction_tools() -> Entry {
    let tool = tools::TRANSACTIONS;
    Entry {
        kind: EntryKind::Laboratory,
        path: tool.path.to_string(),
        name: tool.task.map(str::to_string),
        text: tool.about.map(str::to_string),
        also: Vec::new(),
    }
}

fn playground() -> Entry {
    Entry {
        kind: EntryKind::Laboratory,
        path: laboratories::ETCD_PATH.to_string(),
        name: laboratories::ETCD.map(str::to_string),
        text: laboratories::ETCD_ABOUT.map(str::to_string),
        also: vec!["etcdctl".to_string(), "etcd play".to_string()],
    }
}

/// A world's playground, and its reference with the usage of every command.
fn world(playground: Playground) -> [Entry; 2] {
    let usage = reference::search_text(&playground.world);
    [
        Entry {
            kind: EntryKind::Laboratory,
            path: playground_path(&playground.world),
            name: playground.title,
            text: playground.about.map(|about| about.replace('`', "")),
            also: Vec::new(),
        },
        Entry {
            kind: EntryKind::Laboratory,
            path: reference_path(&playground.world),
            name: Lang::ALL.map(|lang| reference::manual_title(&playground.world, lang)),
            text: [usage.clone(), usage],
            also: Vec::new(),
        },
    ]
}

fn laboratories() -> Entry {
    Entry {
        kind: EntryKind::Laboratory,
        path: LABORATORIES_PATH.to_owned(),
        name: ["Laboratories", "实验室"].map(str::to_string),
        text: ["All laboratories.", "所有实验室。"].map(str::to_string),
        also: Vec::new(),
    }
}

fn playgrounds() -> Entry {
    Entry {
        kind: EntryKind::Laboratory,
        path: PLAY_PATH.to_owned(),
        name: PLAY_TITLE.map(str::to_owned),
        text: play::ABOUT.map(str::to_owned),
        also: Vec::new(),
    }
}

fn notebooks() -> Entry {
    Entry {
        kind: EntryKind::Laboratory,
        path: shell::notebooks::PATH.to_owned(),
        name: shell::notebooks::TITLE.map(str::to_owned),
        text: shell::notebooks::ABOUT.map(str::to_owned),
        also: Vec::new(),
    }
}

fn algorithm(index: usize) -> Entry {
    let name = |lang: Lang| [six::name(index, lang), lang.say(": overview", "：总览")].concat();
    Entry {
        kind: EntryKind::Track,
        path: ALGORITHM_PATHS[index].to_owned(),
        name: Lang::ALL.map(name),
        text: Lang::ALL.map(|lang| six::idea(index, lang).to_owned()),
        also: Vec::new(),
    }
}

#[cfg(test)]
mod tests {
    use std::path::Path;
    use std::sync::LazyLock;

    use super::*;
    use crate::page::lesson_path;

    fn book() -> Book {
        let files = [
            (
                "SUMMARY.md",
                "## A / 甲\n\n- [Will it shuffle? / 洗得匀吗？](shuffle/en.md)\n",
            ),
            (
                "glossary.md",
                "## A / 甲\n\n### seed / 种子\n\nWhere it starts.\n\n起点。\n",
            ),
            (
                "shuffle/en.md",
                "---\nid: shuffle\nworld: shuffle\nseed: 1\nminutes: 5\nsummary: A small one.\n---\n# Will it?\n\nA [seed](glossary#seed) is **not** `rand`.\n\n## How it fails\n\nSome stay.\n\n```shuffle #a\nsecret\n---\n```\n",
            ),
            (
                "shuffle/zh.md",
                "---\nid: shuffle\nsummary: 一小课。\n---\n# 洗得匀吗\n\n这就是洗牌，用[种子](glossary#seed)。\n\n## 怎么坏的\n\n有的不动。\n\n```shuffle #a\n```\n",
            ),
        ];
        let files = files
            .map(|(name, text)| (name.to_string(), text.to_string()))
            .into();
        Book::read(&files).unwrap_or_else(|diagnostics| panic!("{diagnostics:?}"))
    }

    #[test]
    fn laboratories_are_found_and_so_is_the_list_of_them() {
        let index = gather(&book());
        for (question, lang) in [("laborator", Lang::En), ("实验室", Lang::Zh)] {
            let found = index.find(question, lang);
            let mut paths: Vec<&str> = found
                .iter()
                .map(|found| found.entry.path.as_str())
                .collect();
            paths.sort_unstable();
            let expected = [
                "lab/",
                "lab/clients/",
                "lab/history/",
                "lab/load/",
                "lab/raft/",
                "lab/shuffle/",
                "lab/trace/",
            ];
            assert_eq!(paths, expected, "{question}");
        }
    }

    #[test]
    fn a_lesson_is_found_by_its_prose_and_each_section_has_its_address() {
        let index = gather(&book());
        let first = |question: &str, lang| {
            let found = index.find(question, lang);
            let of_the_lesson = |path: &str| path.starts_with("lessons/") || path.contains('#');
            let paths = found.iter().map(|found| found.entry.path.clone());
            paths
                .into_iter()
                .find(|path| of_the_lesson(path))
                .expect("something is found")
        };
        assert_eq!(first("洗牌", Lang::En), "lessons/shuffle/");
        assert_eq!(first("rand", Lang::En), "lessons/shuffle/");
        assert!(first("some stay", Lang::En).starts_with("lessons/shuffle/#"));
        assert!(first("怎么坏", Lang::Zh).starts_with("lessons/shuffle/#"));
        assert_eq!(first("种子", Lang::Zh), "glossary/#seed");
        assert!(
            index.find("secret", Lang::En).is_empty(),
            "what a cell runs is not what it tells"
        );
    }

    static OUR_BOOK: LazyLock<Book> = LazyLock::new(|| {
        let lessons = Path::new(env!("LOCKSTEP_ROOT")).join("lessons");
        let files = crate::prerender::markdown(&lessons).expect("the lessons are there");
        Book::read(&files).unwrap_or_else(|wrong| panic!("{wrong:?}"))
    });

    static OUR_INDEX: LazyLock<Index> = LazyLock::new(|| gather(&OUR_BOOK));

    #[test]
    fn every_term_finds_its_lesson_first() {
        let mut index = OUR_INDEX.clone();
        // A match in a text ranks below every match of a name, and scanning the texts takes most of the time.
        for entry in &mut index.entries {
            entry.text = Default::default();
        }
        let mut wrong = Vec::new();
        for term in &OUR_BOOK.glossary.terms {
            let Some(lesson) = &term.lesson else { continue };
            for lang in Lang::ALL {
                let name = lang.of(&term.name).split(['(', '（']).next().unwrap();
                let first = &index.find(name, lang)[0].entry.path;
                if *first != lesson_path(lesson) {
                    wrong.push(format!("{name}: {first}, not {lesson}"));
                }
            }
        }
        assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    }

    #[test]
    fn the_words_that_people_type_find_the_right_page_first() {
        let index = &*OUR_INDEX;
        let mut wrong = Vec::new();
        for (question, wanted) in [
            ("选主", "lessons/new-leader/"),
            ("leader election", "lessons/new-leader/"),
            ("round-robin", "lessons/load-balancing/"),
            ("exponential backoff", "lessons/jitter/"),
            ("rate limiter", "lessons/rate-limits/"),
            ("circuit breakers", "lessons/breakers/"),
            ("WAL", "lessons/write-ahead/"),
            ("defrag", "lessons/compaction/"),
            ("backup", "lab/etcd/"),
            ("interview", "#track-system-design-interview"),
            ("面试", "#track-system-design-interview"),
            ("cheat sheet", "#track-interview-in-one-evening"),
            ("review", "#track-interview-in-one-evening"),
            ("kafka", "lessons/offsets/"),
            ("通过时间戳进行增量数据同步", "lessons/feeds/"),
            ("异构数据同步", "lessons/feeds/"),
            ("随机节点挑选", "lessons/same-order/"),
            ("Watch机制", "lessons/list-watch/"),
            ("6.5840", "lab/raft/"),
            ("脏读", "glossary/#dirty-read"),
            ("雪花算法", "lessons/snowflake-layout/"),
            ("分布式ID", "lessons/snowflake-layout/"),
            ("共识算法", "lessons/new-leader/"),
            ("延迟队列", "lessons/hourly/"),
            ("match_phrase", "lessons/phrase-queries/"),
            ("bbolt", "lessons/tree-index/"),
            ("图8", "lessons/figure-8/"),
            ("链路追踪", "lessons/critical-path/"),
            ("CAP theorem", "lessons/cap/"),
            ("two-phase commit", "lessons/two-phase-commit/"),
            ("分布式事务", "lessons/two-phase-commit/"),
            ("saga", "lessons/sagas/"),
            ("vector clock", "lessons/happens-before/"),
            ("Distributed id generator", "lessons/snowflake-layout/"),
            ("分布式 id 生成器", "lessons/snowflake-layout/"),
            ("worker_id 分配", "lessons/worker-ids/"),
            ("Distributed locks", "lessons/redis-lock/"),
            ("分布式锁", "lessons/redis-lock/"),
            ("进程内加锁", "lessons/lost-update/"),
            ("粗粒度", "lessons/herd/"),
            ("Delayed tasks", "lessons/rebalancing/"),
            ("延时任务系统", "lessons/rebalancing/"),
            ("数据再平衡", "lessons/rebalancing/"),
            ("四叉堆", "lessons/heap/"),
            ("Search engine", "lessons/inverted-index/"),
            ("分布式搜索引擎", "lessons/inverted-index/"),
            ("Load balancing", "lessons/load-balancing/"),
            ("负载均衡", "lessons/load-balancing/"),
            ("Configuration", "lessons/hot-reload/"),
            ("分布式配置管理", "lessons/hot-reload/"),
            ("版本管理", "lessons/canary/"),
            ("客户端容错", "lessons/config-outage/"),
            ("读流程", "lessons/tree-index/"),
            ("写流程", "lessons/write-path/"),
            ("STM", "lessons/write-path/"),
            ("etcd grpc-gateway", "lessons/write-path/"),
            ("blue-green", "lessons/canary/"),
            ("蓝绿部署", "lessons/canary/"),
            ("beginner", "#track-first-hour"),
            ("入门", "#track-first-hour"),
            ("新手", "#track-first-hour"),
        ] {
            for lang in Lang::ALL {
                let found = index.find(question, lang);
                let first = found.first().map_or("nothing", |it| &it.entry.path);
                if !first.starts_with(wanted) {
                    wrong.push(format!("{question} ({lang:?}): {first}, not {wanted}"));
                }
            }
        }
        assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    }

    #[test]
    fn a_question_about_your_own_work_finds_its_tool() {
        let index = &*OUR_INDEX;
        for (question, wanted) in [
            ("test my raft", "lab/raft/"),
            ("测试我的raft", "lab/raft/"),
            ("test my redis code", "lab/clients/"),
            ("is my history linearizable?", "lab/history/"),
            ("why is my trace slow", "lab/trace/"),
            ("check my transactions", "play/transactions/"),
            ("why deadlock postgres", "play/transactions/"),
            ("我的事务为什么死锁", "play/transactions/"),
        ] {
            let mut found = index.find(question, Lang::En);
            if found.is_empty() {
                found = index.find_partly(question, Lang::En, 1);
            }
            assert_eq!(found[0].entry.path, wanted, "{question}");
        }
        assert_eq!(index.find_partly("how do I zzzz", Lang::En, 5), []);
    }

    #[test]
    fn a_command_finds_its_reference() {
        let index = &*OUR_INDEX;
        let found = index.find("move-leader", Lang::En);
        let mut paths = found.iter().map(|found| &found.entry.path);
        assert!(paths.any(|path| path == "play/cluster/reference/"));
    }

    #[test]
    fn an_english_search_shows_english_excerpts() {
        let index = &*OUR_INDEX;
        let found = index.find("WAL", Lang::En);
        assert!(found.len() > 2 && found.iter().all(|it| it.lang == Lang::En));
    }
}
