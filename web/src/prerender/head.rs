//! The `<head>` of a page: its title and description, and the files that only some pages load.

use shell::{PLAY_TITLE, laboratories_title, notebooks, practice, site_name};

use crate::page::{Content, PageData, SiteContent, StageContent};
use crate::site::notebooks::address;
use crate::site::{curriculum, laboratories, play, review, six};

/// The description of the list of tools.
const TOOLS_ABOUT: [&str; 2] = [
    "Test your own Raft, shuffle, etcd or Redis code, Jepsen history, trace or SQL transactions. Everything runs in your browser.",
    "测试你自己的 Raft、洗牌算法、etcd 或 Redis 代码、Jepsen 历史、调用链和 SQL 事务。全部在你的浏览器里运行。",
];

/// The style sheets of a page. A stage's renderer lists its own instead.
pub(super) fn styles(page: &PageData) -> &'static [&'static str] {
    match &page.content {
        Content::Site(site) => match site {
            // The home page's demo uses the Raft stage's styles.
            SiteContent::Home(_) if page.summary.course.is_none() => {
                &["style", "home_style", "raft_style"]
            }
            SiteContent::Home(_)
            | SiteContent::Curriculum
            | SiteContent::Review(_)
            | SiteContent::Play(_)
            | SiteContent::Algorithm(_)
            | SiteContent::Notebooks
            | SiteContent::NotebookAddress
            | SiteContent::Practice => &["style", "home_style"],
            SiteContent::Reference(_) => &["style", "playground_style"],
            SiteContent::Glossary(_) | SiteContent::Laboratories | SiteContent::NotFound => {
                &["style"]
            }
        },
        Content::Stage(_) => &[],
        // The retry storm's chart uses the overload stage's styles.
        Content::LoadLaboratory(_) => &["lab_style", "overload_style"],
        Content::ShuffleLaboratory
        | Content::TraceLaboratory
        | Content::HistoryLaboratory
        | Content::RaftLaboratory
        | Content::ClientLaboratory(_) => &["lab_style"],
    }
}

pub(super) fn has_shuffle_program(lesson: &lesson::Lesson) -> bool {
    let mut ids = lesson.blocks.iter().filter_map(lesson::Block::id);
    ids.any(|id| shell::lesson_page::is_program(lesson, id) && !shell::is_exercise(lesson, id))
}

pub(super) fn runs_go(lesson: &lesson::Lesson) -> bool {
    lesson::exercise::all(lesson).next().is_some() || has_shuffle_program(lesson)
}

/// The worker that only this page starts.
pub(super) fn worker(content: &Content) -> Option<&'static str> {
    match content {
        Content::Stage(stage)
            if runs_go(stage.lesson()) || notebooks::is_placeholder(stage.lesson()) =>
        {
            Some("raft_worker")
        }
        Content::Stage(stage) => stage.tries_every_order().then_some("orders_worker"),
        Content::ShuffleLaboratory | Content::RaftLaboratory => Some("raft_worker"),
        Content::HistoryLaboratory => Some("history_worker"),
        Content::ClientLaboratory(_) => Some("client_worker"),
        Content::Site(_) | Content::LoadLaboratory(_) | Content::TraceLaboratory => None,
    }
}

pub(super) fn title(page: &PageData) -> String {
    let lang = page.lang;
    let site_name = site_name(&page.summary, lang);
    let name = match &page.content {
        Content::Site(site) => match site {
            SiteContent::Home(_) if page.summary.course.is_some() => return site_name.to_owned(),
            SiteContent::Home(_) => {
                let title = lang.say(
                    "Lockstep: distributed systems, step by step",
                    "Lockstep：一步一步学分布式系统",
                );
                return title.to_owned();
            }
            SiteContent::Curriculum => *lang.of(&curriculum::TITLE),
            SiteContent::Review(_) => *lang.of(&review::TITLE),
            SiteContent::Practice => *lang.of(&practice::TITLE),
            SiteContent::Notebooks => *lang.of(&notebooks::TITLE),
            SiteContent::NotebookAddress => *lang.of(&address::TITLE),
            SiteContent::Play(_) => *lang.of(&PLAY_TITLE),
            SiteContent::Algorithm(overview) => *lang.of(&ALGORITHM_TITLES[overview.index]),
            SiteContent::Glossary(_) => lang.say("Glossary", "术语表"),
            SiteContent::Reference(manual) => manual.title.as_str(),
            SiteContent::Laboratories => laboratories_title(&page.summary, lang),
            SiteContent::NotFound => lang.say("Not found", "没有这个页面"),
        },
        Content::Stage(StageContent::Playground { lesson, .. }) if !lesson.is_blank() => {
            *lang.of(&laboratories::named(&lesson.id))
        }
        Content::Stage(stage) => stage.lesson().title.as_str(),
        Content::ShuffleLaboratory => lang.say("Shuffle laboratory", "洗牌实验室"),
        Content::LoadLaboratory(_) => lang.say("Load laboratory", "负载实验室"),
        Content::TraceLaboratory => lang.say("Trace laboratory", "链路追踪实验室"),
        Content::HistoryLaboratory => *lang.of(&laboratories::HISTORY),
        Content::RaftLaboratory => *lang.of(&laboratories::RAFT),
        Content::ClientLaboratory(_) => *lang.of(&laboratories::CLIENTS),
    };
    match system(page).filter(|system| !names(name, system)) {
        Some(system) => format!("{name} · {system} · {site_name}"),
        None => format!("{name} · {site_name}"),
    }
}

/// The titles of the core algorithms' pages, in the words that people search for.
const ALGORITHM_TITLES: [[&str; 2]; 6] = [
    ["MVCC in etcd and InnoDB", "MVCC 多版本并发控制"],
    ["The Raft consensus algorithm", "Raft 共识算法"],
    ["Snowflake IDs", "雪花算法（Snowflake ID）"],
    ["Timing wheels", "时间轮算法"],
    ["Inverted indexes and posting lists", "倒排索引与倒排列表"],
    ["The Fisher–Yates shuffle", "Fisher–Yates 洗牌算法"],
];

/// The system that one of our lessons teaches, or else the subject of its chapter.
fn system(page: &PageData) -> Option<&str> {
    let Content::Stage(StageContent::Lesson(lesson)) = &page.content else {
        return None;
    };
    let chapter = page.summary.part_of(&lesson.id);
    let (lang, chapter) = (
        page.lang,
        chapter.filter(|_| page.summary.course.is_none())?,
    );
    Some(match lesson.world.as_str() {
        _ if chapter.title[0].contains("etcd") => "etcd",
        _ if chapter.title[0].contains("Raft") => "Raft",
        "go" => "Go",
        "redis" | "cache" => "Redis",
        "zookeeper" => "ZooKeeper",
        "paxos" => "Paxos",
        "ids" if lesson.id != "id-segments" => lang.say("Snowflake", "雪花算法"),
        "shuffle" => lang.say("Shuffle", "洗牌算法"),
        _ => lang.of(&chapter.title).as_str(),
    })
}

fn names(text: &str, system: &str) -> bool {
    text.to_lowercase().contains(&system.to_lowercase())
}

pub(super) fn description(page: &PageData) -> String {
    let lang = page.lang;
    let course = page.summary.course.as_ref();
    let of_course = course.map(|course| lang.of(&course.description).as_str());
    let of_lockstep = lang.say(
        "Learn distributed systems by stepping through them: kill a leader, partition the network, rewind, and see why.",
        "一步一步地运行分布式系统：让领导者宕机，制造网络分区，再回退看清原因。",
    );
    let of_shuffles = lang.say(
        "Shuffle up to a billion times in your browser and see which shuffles are fair.",
        "在浏览器里洗牌十亿次，看看哪些洗牌算法是公平的。",
    );
    let of_glossary = lang.say(
        "The terms of distributed systems, each defined in English and in Chinese, with the lesson that teaches it.",
        "分布式系统术语的中英文对照与定义，附讲解它的课程。",
    );
    let of_reference = lang.say(
        "Every command of this playground, with its options and an example that you can run.",
        "这个演练场的全部命令，附选项和可运行的示例。",
    );
    let description = match &page.content {
        Content::Site(site) => match site {
            SiteContent::Home(_) | SiteContent::NotFound => of_course.unwrap_or(of_lockstep),
            SiteContent::Glossary(_) => of_course.unwrap_or(of_glossary),
            SiteContent::Play(_) => *lang.of(&play::ABOUT),
            SiteContent::Algorithm(overview) => six::idea(overview.index, lang),
            SiteContent::Curriculum => *lang.of(&curriculum::ABOUT),
            SiteContent::Review(_) => *lang.of(&review::ABOUT),
            SiteContent::Practice => *lang.of(&practice::ABOUT),
            SiteContent::Notebooks => *lang.of(&notebooks::ABOUT),
            SiteContent::NotebookAddress => lang.say(
                "Read a Lockstep notebook that is stored in a gist, on GitHub or on another host.",
                "阅读存放在 gist、GitHub 或其他网站上的 Lockstep 笔记本。",
            ),
            SiteContent::Reference(_) => of_reference,
            SiteContent::Laboratories => of_course.unwrap_or(*lang.of(&TOOLS_ABOUT)),
        },
        Content::Stage(stage) => {
            let summary = stage.lesson().summary.replace('`', "");
            return match system(page).filter(|system| !names(&summary, system)) {
                Some(system) => [system, &summary].join(lang.say(": ", "：")),
                None => summary,
            };
        }
        Content::ShuffleLaboratory => of_shuffles,
        Content::LoadLaboratory(_) => *lang.of(&laboratories::LOAD_ABOUT),
        Content::TraceLaboratory => *lang.of(&laboratories::TRACE_ABOUT),
        Content::HistoryLaboratory => *lang.of(&laboratories::HISTORY_ABOUT),
        Content::RaftLaboratory => *lang.of(&laboratories::RAFT_ABOUT),
        Content::ClientLaboratory(_) => *lang.of(&laboratories::CLIENTS_ABOUT),
    };
    description.to_owned()
}
