//! Practice: the kinds of generated cases, their addresses, and the learner's level in each.
//!
//! ```text
//!   practice/raft/?case=votes-l2-4711-v1          kind, level, seed, and the version of its generator
//!   practice/raft/?review=practice.votes-l1,..    several cases in a row: a [`Sitting`]
//! ```
//!
//! The page fills in what an address leaves out. The answers go into one journal, as reviews of the question `votes`. So the schedule
//! brings a missed kind back, and the export of all work has the progress. `lesson_page::practice` asks a case.

use lesson::{Lang, Lesson, Record, RecordKind, Summary};

use super::core_lessons::{CORE_LESSONS, SYSTEM_LESSON, introduced_by, taught_by};
use super::review::{Item, Sitting};
use crate::page::{lesson_path, playground_path};

/// The path of the list of kinds. Each subject's page is below it.
pub const PATH: &str = "practice/";
/// The name of the journal, and of the lesson in a [`Sitting`].
pub const ID: &str = "practice";
/// The page's title.
pub const TITLE: [&str; 2] = ["Practice", "练习"];
/// Its description.
pub const ABOUT: [&str; 2] = [
    "You be the algorithm. Each case is new, the real engine marks it, and you watch the answer play.",
    "由你来当算法。每道题都是新生成的，由真正的引擎批改，再把答案演示给你看。",
];
/// The hardest level.
pub const LEVELS: u8 = 3;

/// A kind of case.
#[derive(Debug, PartialEq, Eq)]
pub struct Kind {
    /// Its name in an address.
    pub name: &'static str,
    /// The world whose stage has its generator.
    pub world: &'static str,
    /// Its title.
    pub title: [&'static str; 2],
    /// What you can do once you have solved one.
    pub skill: [&'static str; 2],
}

/// Two for each subject, in the order of [`CORE_LESSONS`], and then the one of [`SYSTEM_LESSON`].
pub static KINDS: [Kind; 13] = [
    Kind {
        name: "read",
        world: "etcd",
        title: ["Read at a revision", "按版本号读取"],
        skill: [
            "work out what a read at an old revision returns",
            "说出按旧版本号读取会返回什么",
        ],
    },
    Kind {
        name: "compact",
        world: "etcd",
        title: ["Compact a history", "压缩历史"],
        skill: [
            "work out which versions survive a compaction",
            "说出压缩之后哪些记录还在",
        ],
    },
    Kind {
        name: "votes",
        world: "raft",
        title: ["Count the votes", "清点选票"],
        skill: [
            "work out which nodes vote for a Raft candidate",
            "说出哪些节点会投票给 Raft 候选人",
        ],
    },
    Kind {
        name: "commit",
        world: "raft",
        title: ["Find the commit index", "确定提交索引"],
        skill: [
            "work out how far a Raft leader may commit",
            "说出 Raft 领导者可以提交到哪里",
        ],
    },
    Kind {
        name: "next",
        world: "ids",
        title: ["Make the next ID", "生成下一个 ID"],
        skill: [
            "work out a worker’s next Snowflake ID",
            "算出一个节点的下一个 Snowflake ID",
        ],
    },
    Kind {
        name: "layout",
        world: "ids",
        title: ["Size a layout", "设计位布局"],
        skill: [
            "size the fields of an ID for a requirement",
            "按需求确定 ID 各字段的位数",
        ],
    },
    Kind {
        name: "place",
        world: "timers",
        title: ["Place a timer", "放置定时器"],
        skill: [
            "put a timer into the right slot of a wheel",
            "把定时器放进时间轮上正确的槽",
        ],
    },
    Kind {
        name: "tick",
        world: "timers",
        title: ["Turn the wheel", "转动时间轮"],
        skill: [
            "work out which timers a tick skips, fires or cascades",
            "说出指针前进时哪些定时器被跳过、触发或降级",
        ],
    },
    Kind {
        name: "merge",
        world: "search",
        title: ["Merge two lists", "归并两个列表"],
        skill: [
            "answer an AND query by merging posting lists",
            "归并倒排列表来回答 AND 查询",
        ],
    },
    Kind {
        name: "gallop",
        world: "search",
        title: ["Gallop to an ID", "倍增查找"],
        skill: [
            "work out which entries a galloping seek compares",
            "说出倍增查找会比较哪些项",
        ],
    },
    Kind {
        name: "swaps",
        world: "shuffle",
        title: ["Shuffle by hand", "手动洗牌"],
        skill: ["run Fisher–Yates by hand", "手动执行 Fisher–Yates"],
    },
    Kind {
        name: "bounds",
        world: "shuffle",
        title: ["Judge a loop", "判断循环是否公平"],
        skill: [
            "tell from its bounds whether a shuffle is fair",
            "根据循环的边界判断洗牌是否公平",
        ],
    },
    Kind {
        name: "incident",
        world: "crawler",
        title: ["Be on call", "值班排查"],
        skill: [
            "find the part of a search engine that has a bug",
            "找出搜索引擎里有 bug 的组件",
        ],
    },
];

impl Kind {
    /// The kind of a case's ID, which may be incomplete.
    #[must_use]
    pub fn of(id: &str) -> Option<&'static Kind> {
        KINDS
            .iter()
            .find(|kind| id.split('-').next() == Some(kind.name))
    }

    /// The latest version of its generator.
    fn version(&self) -> u32 {
        if self.name == "incident" { 2 } else { 1 }
    }

    /// The path of its subject's page.
    #[must_use]
    pub fn page(&self) -> String {
        format!("{PATH}{}/", self.world)
    }

    /// The path of a new case.
    #[must_use]
    pub fn path(&self) -> String {
        format!("{}?case={}", self.page(), self.name)
    }

    /// The answers to its cases in a journal's lines: each case, and whether it was solved.
    fn answers<'a>(&'a self, log: &'a [String]) -> impl Iterator<Item = (CaseId, bool)> + 'a {
        let records = log.iter().filter_map(|line| Record::parse(line));
        let answer = |record: Record| {
            let case = CaseId::parse(record.answer.split(' ').next()?, &[], 0)?;
            Some((case, record.kind == RecordKind::ReviewRight))
        };
        records
            .filter(|it| it.question == self.name && it.kind != RecordKind::Shown)
            .filter_map(answer)
    }

    /// The level of the next case: one up after a right answer, and one down after two wrong ones in a row.
    #[must_use]
    pub fn level(&self, log: &[String]) -> u8 {
        let (mut level, mut has_missed) = (1, false);
        for (case, is_right) in self.answers(log) {
            level = match is_right {
                true => level.max(case.level + 1),
                false => case.level.min(level) - u8::from(has_missed),
            };
            level = level.clamp(1, LEVELS);
            has_missed = !is_right && !has_missed;
        }
        level
    }

    /// The hardest level that the learner has solved.
    #[must_use]
    pub fn best(&self, log: &[String]) -> Option<u8> {
        self.answers(log)
            .filter(|it| it.1)
            .map(|it| it.0.level)
            .max()
    }
}

/// The name of one case.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct CaseId {
    /// Its kind.
    pub kind: &'static Kind,
    /// From 1 to [`LEVELS`].
    pub level: u8,
    /// The seed of its generator.
    pub seed: u32,
    /// The version of that generator.
    pub version: u32,
}

impl CaseId {
    /// Reads an ID. One without a level gets the learner's from `log`, and one without a seed gets `seed`.
    #[must_use]
    pub(crate) fn parse(id: &str, log: &[String], seed: u32) -> Option<CaseId> {
        let kind = Kind::of(id)?;
        let mut case = CaseId {
            kind,
            level: kind.level(log),
            seed,
            version: kind.version(),
        };
        for word in id.split('-').skip(1) {
            match (word.strip_prefix('l'), word.strip_prefix('v')) {
                (Some(level), _) => {
                    case.level = level.parse().ok().filter(|it| (1..=LEVELS).contains(it))?
                }
                (_, Some(version)) => {
                    case.version = version
                        .parse()
                        .ok()
                        .filter(|it| (1..=kind.version()).contains(it))?
                }
                _ => case.seed = word.parse().ok()?,
            }
        }
        Some(case)
    }

    /// The name of its generator.
    pub(crate) fn generator(self) -> String {
        match self.version {
            1 => self.kind.name.to_owned(),
            version => format!("{}-v{version}", self.kind.name),
        }
    }

    /// Whether the journal says that it was answered, or that its answer was shown.
    pub(crate) fn has_ended(self, log: &[String]) -> bool {
        let (id, mut records) = (
            self.to_string(),
            log.iter().filter_map(|line| Record::parse(line)),
        );
        records.any(|record| record.answer.split(' ').next() == Some(&id))
    }

    /// Five cases of its kind that get harder, and are the same for everyone.
    pub(crate) fn for_a_class(self) -> Sitting {
        let case = |(more, level)| {
            CaseId {
                level,
                seed: self.seed.wrapping_add(more),
                ..self
            }
            .to_string()
        };
        sitting((1..).zip([1, 2, 2, 3, 3]).map(case))
    }
}

impl std::fmt::Display for CaseId {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(
            f,
            "{}-l{}-{}-v{}",
            self.kind.name, self.level, self.seed, self.version
        )
    }
}

fn sitting(ids: impl Iterator<Item = String>) -> Sitting {
    let item = |question| Item {
        lesson: ID.to_owned(),
        question,
        outcome: None,
    };
    Sitting(ids.map(item).collect())
}

/// The end of the hour: one easy case of each subject.
#[must_use]
pub fn one_of_each() -> Sitting {
    sitting(
        KINDS
            .iter()
            .step_by(2)
            .take(CORE_LESSONS.len())
            .map(|kind| format!("{}-l1", kind.name)),
    )
}

/// The lessons that lead to the second kind of their algorithm, and not to the first.
const SECOND_KIND_LESSONS: [&str; 14] = [
    "compaction",
    "build-mvcc",
    "log-replication",
    "log-repair",
    "figure-8",
    "build-raft",
    "hierarchical-wheel",
    "early",
    "build-timers",
    "galloping",
    "shortest-first",
    "build-search",
    "reservoir-sampling",
    "build-balancer",
];

/// The kind of case that a lesson of a core algorithm leads to.
pub(crate) fn kind_after(lesson: &str, curriculum: &Summary) -> Option<&'static Kind> {
    let algorithm = taught_by(lesson, curriculum)?;
    Some(&KINDS[2 * algorithm + usize::from(SECOND_KIND_LESSONS.contains(&lesson))])
}

/// The index of the core algorithm that you play and practise in a world.
pub(crate) fn algorithm_of_world(world: &str, curriculum: &Summary) -> Option<usize> {
    let index = KINDS.iter().position(|kind| kind.world == world)? / 2;
    (index < CORE_LESSONS.len() && curriculum.course.is_none()).then_some(index)
}

/// The kind of case that a lesson leads to, if it is the one in which the six run together.
pub(crate) fn incidents_after(lesson: &str, curriculum: &Summary) -> Option<&'static Kind> {
    KINDS
        .last()
        .filter(|_| lesson == SYSTEM_LESSON && curriculum.course.is_none())
}

/// Whether the lesson of a core algorithm also leads to [`one_of_each`].
pub(crate) fn ends_hour(algorithm: usize) -> bool {
    algorithm + 1 == CORE_LESSONS.len()
}

/// The paths of the practice and the playground that the buttons at a lesson's end lead to, and of the step after the hour.
#[must_use]
pub fn pages_after(lesson: &str, curriculum: &Summary) -> Vec<String> {
    let kind = kind_after(lesson, curriculum).or(incidents_after(lesson, curriculum));
    let own = kind.map(|it| [it.page(), playground_path(it.world)]);
    let mut pages = Vec::from_iter(own.into_iter().flatten());
    if introduced_by(lesson, curriculum).is_some_and(ends_hour) {
        let cases = one_of_each().0;
        let kinds = cases.iter().filter_map(|case| case.practice(curriculum));
        pages.extend(kinds.map(Kind::page));
        pages.push(lesson_path(SYSTEM_LESSON));
        pages.extend(pages_after(SYSTEM_LESSON, curriculum));
    }
    pages
}

impl Item {
    /// Its kind, if it is a practice case. A course has none, and may have a lesson with this name.
    #[must_use]
    pub fn practice(&self, curriculum: &Summary) -> Option<&'static Kind> {
        Kind::of(&self.question).filter(|_| self.lesson == ID && curriculum.course.is_none())
    }
}

/// The lesson of a subject's page, before it has a case. Its ID is its path, which no other lesson's can be.
#[must_use]
pub fn placeholder(world: &str, subject: &str, lang: Lang) -> Lesson {
    let title = [lang.of(&TITLE), subject].join(lang.say(": ", "："));
    let mut lesson = Lesson::blank(world, title, (*lang.of(&ABOUT)).to_owned());
    (lesson.id, lesson.laboratory) = (format!("{PATH}{world}"), false);
    lesson
}

/// Whether it is the lesson of a subject's practice page.
#[must_use]
pub(crate) fn is_practice(lesson: &Lesson) -> bool {
    lesson.id.starts_with(PATH)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_id_is_completed_or_refused() {
        let read = |id| CaseId::parse(id, &[], 7).map(|case| case.to_string());
        assert_eq!(read("votes").unwrap(), "votes-l1-7-v1");
        assert_eq!(read("votes-l3-4711-v1").unwrap(), "votes-l3-4711-v1");
        assert_eq!(read("incident").unwrap(), "incident-l1-7-v2");
        assert_eq!(read("incident-l2-5-v1").unwrap(), "incident-l2-5-v1");
        for id in [
            "",
            "vote",
            "votes-l0",
            "votes-l4",
            "votes-v2",
            "votes-x",
            "votes-99999999999",
        ] {
            assert_eq!(read(id), None, "{id}");
        }
    }

    #[test]
    fn a_lesson_leads_to_its_own_practice_and_the_last_of_the_hour_to_all() {
        let mut site = Summary::default();
        site.tracks.push(lesson::Track {
            id: crate::CORE_TRACK.to_owned(),
            title: Default::default(),
            about: Default::default(),
            omits: Default::default(),
            lessons: ["new-leader", "figure-8"].map(str::to_owned).into(),
        });
        let raft = ["practice/raft/", "play/raft/"];
        assert_eq!(pages_after("new-leader", &site), raft);
        assert_eq!(pages_after("figure-8", &site), raft);
        assert!(pages_after("jitter", &site).is_empty());
        let last = pages_after("fair-shuffle", &site);
        assert!(KINDS[..12].iter().all(|kind| last.contains(&kind.page())));
        assert_eq!(
            pages_after(SYSTEM_LESSON, &site),
            ["practice/crawler/", "play/crawler/"]
        );
    }

    #[test]
    fn a_case_that_was_shown_has_ended_and_leaves_the_level() {
        let log = [
            "review-right votes votes-l1-4-v1 1",
            "shown votes votes-l2-5-v1 shown",
            "shown votes votes-l2-6-v1 shown",
        ];
        let log = log.map(|line| format!("1 {line}"));
        let has_ended = |id| CaseId::parse(id, &[], 0).unwrap().has_ended(&log);
        assert_eq!(["votes-l2-5", "votes-l2-7"].map(has_ended), [true, false]);
        assert_eq!(Kind::of("votes").unwrap().level(&log), 2);
    }

    #[test]
    fn the_level_rises_with_a_right_answer_and_falls_after_two_wrong_ones() {
        let (kind, mut log) = (Kind::of("votes").unwrap(), Vec::new());
        let levels = [
            "right", "right", "right", "wrong", "wrong", "wrong", "wrong", "right",
        ]
        .map(|result| {
            log.push(format!(
                "1 review-{result} votes votes-l{}-5-v1 0;1",
                kind.level(&log)
            ));
            kind.level(&log)
        });
        assert_eq!(levels, [2, 3, 3, 3, 2, 2, 1, 2]);
        assert_eq!((kind.best(&log), KINDS[0].best(&log)), (Some(3), None));
    }
}
