//! The index, gathered from the book by the pre-renderer.

use lesson::prose::{plain, plain_all};
use lesson::{Block, Book, Lesson, Prose};

use super::index::{Entry, Index, Kind};
use crate::page::{LOAD_PATH, Place, lesson_path};
use crate::site::{glossary, laboratories};
use crate::words::Lang;

/// Lessons and their sections in the order of the curriculum, the laboratory, then terms.
#[must_use]
pub fn gather(book: &Book) -> Index {
    let mut entries: Vec<Entry> = book
        .lessons
        .iter()
        .flat_map(|both| lesson(book, both))
        .collect();
    entries.extend([
        laboratory(),
        playground(),
        load_laboratory(),
        laboratories(),
    ]);
    entries.extend(book.glossary.terms.iter().map(|term| Entry {
        kind: Kind::Term,
        path: format!("glossary/#{}", term.id),
        name: term.name.clone(),
        text: Lang::ALL.map(|lang| {
            let also = glossary::also(term, lang).unwrap_or_default();
            format!("{} {also}", plain_all(lang.of(&term.meaning).as_slice()))
        }),
        also: term.also.clone(),
    }));
    Index { entries }
}

/// A lesson with what it says before its first heading, then each of its sections.
fn lesson(book: &Book, both: &[Lesson; 2]) -> Vec<Entry> {
    let [en, zh] = both;
    let path = lesson_path(&en.id);
    let titles = match book.summary.listed(&en.id) {
        Some(listed) => listed.title.clone(),
        None => [en.title.clone(), zh.title.clone()],
    };
    let sections = sections(en).into_iter().zip(sections(zh));
    sections
        .map(|(en, zh)| match en.heading {
            None => Entry {
                kind: Kind::Lesson,
                path: path.clone(),
                name: titles.clone(),
                text: [en.words, zh.words],
                also: Vec::new(),
            },
            Some((id, heading)) => Entry {
                kind: Kind::Section,
                path: format!("{path}#{id}"),
                name: [
                    heading,
                    zh.heading.map(|(_, heading)| heading).unwrap_or_default(),
                ],
                text: [en.words, zh.words],
                also: Vec::new(),
            },
        })
        .collect()
}

/// The section below one heading; the first has none.
struct Section {
    heading: Option<(String, String)>,
    words: String,
}

/// Both languages of a lesson have the same blocks, so their sections go together.
fn sections(lesson: &Lesson) -> Vec<Section> {
    let mut sections = vec![Section {
        heading: None,
        words: format!("{} {}", lesson.title, lesson.summary),
    }];
    for block in &lesson.blocks {
        match block {
            Block::Prose(Prose::Heading { id, text, .. }) => sections.push(Section {
                heading: Some((id.clone(), plain(text))),
                words: String::new(),
            }),
            block => {
                let section = sections.last_mut().expect("there is always the first");
                for said in block.prose() {
                    for word in plain_all(said).split_whitespace() {
                        section.words.push_str(word);
                        section.words.push(' ');
                    }
                }
            }
        }
    }
    sections
}

fn laboratory() -> Entry {
    Entry {
        kind: Kind::Laboratory,
        path: Place::Laboratory.path(),
        name: laboratories::SHUFFLE.map(str::to_string),
        text: laboratories::SHUFFLE_ABOUT.map(str::to_string),
        also: Vec::new(),
    }
}

fn load_laboratory() -> Entry {
    let also = ["latency", "retry storm", "queue", "延迟", "压测", "排队"];
    Entry {
        kind: Kind::Laboratory,
        path: LOAD_PATH.to_string(),
        name: laboratories::LOAD.map(str::to_string),
        text: laboratories::LOAD_ABOUT.map(str::to_string),
        also: also.map(str::to_string).to_vec(),
    }
}

fn playground() -> Entry {
    Entry {
        kind: Kind::Laboratory,
        path: laboratories::ETCD_PATH.to_string(),
        name: laboratories::ETCD.map(str::to_string),
        text: laboratories::ETCD_ABOUT.map(str::to_string),
        also: vec!["etcdctl".to_string(), "etcd play".to_string()],
    }
}

fn laboratories() -> Entry {
    Entry {
        kind: Kind::Laboratory,
        path: Place::Laboratories.path(),
        name: ["Laboratories", "实验室"].map(str::to_string),
        text: ["All laboratories.", "所有实验室。"].map(str::to_string),
        also: Vec::new(),
    }
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use super::*;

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
        Book::read(&files).unwrap_or_else(|mistakes| panic!("{mistakes:?}"))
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
            assert_eq!(paths, ["lab/", "lab/load/", "lab/shuffle/"], "{question}");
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

    /// Queries, and what has to be among the first that they see: the term, and a lesson if one is written.
    #[test]
    fn lessons_and_terms_are_found_by_the_words_that_people_use() {
        let lessons = Path::new(env!("CARGO_MANIFEST_DIR")).join("../lessons");
        let files = crate::prerender::markdown(&lessons).expect("the lessons are there");
        let index = gather(&Book::read(&files).unwrap_or_else(|wrong| panic!("{wrong:?}")));
        let mut missing = Vec::new();
        for (question, wanted) in [
            ("选主", "glossary/#election lessons/new-leader/"),
            ("leader election", "glossary/#election lessons/new-leader/"),
            ("多数派", "glossary/#quorum"),
            ("es 搜索", "lessons/sql-to-dsl/"),
            ("共识算法", "glossary/#consensus"),
            ("脑裂", "glossary/#split-brain"),
            ("split brain", "glossary/#split-brain"),
            ("脏读", "glossary/#stale-read"),
            ("配置变更", "glossary/#membership-change"),
            ("雪花算法", "glossary/#snowflake-id lessons/snowflake/"),
            ("分布式ID", "glossary/#snowflake-id lessons/snowflake/"),
            ("分布式 ID", "glossary/#snowflake-id lessons/snowflake/"),
            ("分布式锁", "glossary/#distributed-lock"),
            ("zxid", "glossary/#zxid"),
            ("续约", "glossary/#lease"),
            ("小顶堆", "glossary/#heap lessons/heap/"),
            ("延迟队列", "glossary/#delayed-task"),
            ("去重", "glossary/#idempotence"),
            ("跳表", "glossary/#skip-blocks"),
            ("分词", "glossary/#analysis"),
            (
                "match_phrase",
                "glossary/#phrase-query lessons/phrase-queries/",
            ),
            ("bbolt", "glossary/#backend"),
            ("B树", "glossary/#key-index"),
            ("图8", "lessons/figure-8/"),
            ("链路追踪", "glossary/#trace"),
        ] {
            for lang in Lang::ALL {
                let found = index.find(question, lang);
                let paths = found.iter().map(|found| found.entry.path.as_str());
                let seen: Vec<&str> = paths.take(8).collect();
                let unseen = wanted.split(' ').filter(|wanted| !seen.contains(wanted));
                missing.extend(unseen.map(|wanted| format!("{question}: no {wanted} in {seen:?}")));
            }
        }
        assert!(missing.is_empty(), "{}", missing.join("\n"));
    }
}
