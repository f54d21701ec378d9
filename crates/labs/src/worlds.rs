//! The list of worlds: what finds a world by its name in a file, and is the same for each of them.

use lesson::World;
#[cfg(feature = "script")]
use lesson::{Lesson, Mistake};

use crate::cluster::Cluster;
use crate::etcd::Etcd;
use crate::go::GoWorld;
use crate::ids::IdWorld;
use crate::load::Load;
use crate::overload::Overload;
use crate::raft::Raft;
use crate::redis::RedisWorld;
use crate::search::SearchWorld;
use crate::shuffle::ShuffleWorld;
use crate::tasks::TaskWorld;
use crate::timers::TimerWorld;
use crate::wal::WalWorld;
use crate::zookeeper::ZooWorld;

/// A task for any world, given to the one that has a certain name: a visitor.
pub trait Task {
    /// The result of the visit.
    type Output;

    /// Does it with a world.
    fn run<W: World>(self) -> Self::Output;
}

macro_rules! list {
    ($($world:ty),+ $(,)?) => {
        /// The names of all worlds, as lessons and links have them.
        pub const NAMES: [&str; [$(<$world>::NAME),+].len()] = [$(<$world>::NAME),+];

        /// Gives a task to the world of that name; `None` if there is none.
        pub fn visit<T: Task>(name: &str, task: T) -> Option<T::Output> {
            $(if name == <$world>::NAME {
                return Some(task.run::<$world>());
            })+
            None
        }
    };
}

list![
    ShuffleWorld,
    Etcd,
    Raft,
    IdWorld,
    TimerWorld,
    TaskWorld,
    SearchWorld,
    GoWorld,
    RedisWorld,
    ZooWorld,
    WalWorld,
    Cluster,
    Load,
    Overload,
];

/// The word that marks the cells of a world in a lesson: mostly its name, `etcdctl` for `etcd`.
#[must_use]
pub fn language(world: &str) -> Option<&'static str> {
    struct Language;
    impl Task for Language {
        type Output = &'static str;
        fn run<W: World>(self) -> &'static str {
            W::LANGUAGE
        }
    }
    visit(world, Language)
}

/// Plays a whole lesson on its world; returns what doesn't hold.
#[cfg(feature = "script")]
#[must_use]
pub fn check(lesson: &Lesson) -> Vec<Mistake> {
    struct Check<'a>(&'a Lesson);
    impl Task for Check<'_> {
        type Output = Vec<Mistake>;
        fn run<W: World>(self) -> Vec<Mistake> {
            lesson::check::<W>(self.0, &crate::script::judge)
        }
    }
    visit(&lesson.world, Check(lesson)).unwrap_or_else(|| vec![unknown(lesson)])
}

/// The source of a lesson with its outputs as they are now.
///
/// # Errors
/// What keeps the lesson from being played.
#[cfg(feature = "script")]
pub fn record(source: &str, lesson: &Lesson) -> Result<String, Vec<Mistake>> {
    struct Record<'a>(&'a str, &'a Lesson);
    impl Task for Record<'_> {
        type Output = Result<String, Vec<Mistake>>;
        fn run<W: World>(self) -> Self::Output {
            lesson::record::<W>(self.0, self.1, &crate::script::judge)
        }
    }
    visit(&lesson.world, Record(source, lesson)).unwrap_or_else(|| Err(vec![unknown(lesson)]))
}

#[cfg(feature = "script")]
fn unknown(lesson: &Lesson) -> Mistake {
    let message = format!(
        "there is no world `{}`; expected one of {}",
        lesson.world,
        NAMES.join(", ")
    );
    Mistake {
        file: lesson.file.clone(),
        line: 1,
        message: message.into(),
    }
}
