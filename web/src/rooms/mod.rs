//! One stage per world: how it is drawn, told in words, drawn into the timeline, and questioned.
//!
//! A [`Room`] is a handful of functions from a world (and what just happened in it) to what a page shows. It holds no
//! state and asks for nothing: the lesson page calls it again after every message. To add a world, write its room in a file
//! of its own and name it in [`for_rooms!`](crate::for_rooms).
//!
//! ```text
//!   &World, &[Event] ──> draw         the picture on the stage
//!                   ├──> description  the same in one sentence and a table: print, search, screen readers, golden tests
//!                   └──> points       the things in it that one can point at: predictions, the inspector
//!   &Branch         ├──> timeline     the whole run, a thread for each actor
//!                   ├──> why          how a thing came to be as it is: a chain of events
//!                   └──> workshop     experiments and files that lead to other runs
//! ```

use charts::Description;
use lesson::{Branch, Entry, World};
use yew::prelude::*;

use crate::words::Lang;

mod timeline;
pub use timeline::{Band, Clock, Line, Piece, Stroke, Thread, Tick, TickKind, Timeline, Tone};

mod workshop;
pub use workshop::{Run, Variation, Workshop};

pub mod draw;

mod point;
pub use point::{pointable, thing};

mod history;
pub use history::history_of;

mod shuffle;
pub use shuffle::ShuffleRoom;

mod etcd;
pub use etcd::EtcdRoom;

mod raft;
pub use raft::RaftRoom;

mod timers;
pub use timers::TimerRoom;

mod ids;
pub use ids::IdRoom;

mod tasks;
pub use tasks::TaskRoom;

mod search;
pub use search::SearchRoom;

mod go;
pub use go::GoRoom;

mod redis;
pub use redis::RedisRoom;

mod queue;
pub use queue::{Place, Watches, queue};

mod wal;
pub use wal::WalRoom;

mod zookeeper;
pub use zookeeper::ZooRoom;

mod cluster;
pub use cluster::ClusterRoom;

mod load;
pub use load::LoadRoom;

pub mod overload;
pub use overload::OverloadRoom;

#[cfg(test)]
mod tests;

/// The stage of a world.
pub trait Room: Clone + PartialEq + 'static {
    /// The world it shows.
    type World: World;

    /// The picture.
    fn draw(scene: &Scene<Self::World>) -> Html;

    /// The text alternative: what the picture says, in words.
    fn description(
        world: &Self::World,
        last: &[<Self::World as World>::Event],
        lang: Lang,
    ) -> Description;

    /// The former name of [`Room::description`].
    #[deprecated(note = "it is called `description`")]
    fn twin(
        world: &Self::World,
        last: &[<Self::World as World>::Event],
        lang: Lang,
    ) -> Description {
        Self::description(world, last, lang)
    }

    /// The run as threads. Called once per change of the log, not per move of the needle.
    fn timeline(branch: &Branch<Self::World>, lang: Lang) -> Timeline;

    /// The summary of a command, in a few words for the line beside the buttons; empty at the start.
    fn moment(entry: &Entry<Self::World>, lang: Lang) -> String;

    /// The things one can point at now, in reading order.
    fn points(world: &Self::World, lang: Lang) -> Vec<Point>;

    /// How the thing of that id came to be as it is at a position; `None` if there is no such thing.
    fn why(branch: &Branch<Self::World>, position: usize, point: &str, lang: Lang) -> Option<Why>;

    /// The section below a lesson to try further; most worlds have nothing.
    fn workshop(_: &Workshop<Self::World>) -> Html {
        html! {}
    }
}

#[deprecated(note = "it is called `Visitor`")]
#[doc(hidden)]
pub use Visitor as Errand;

/// A visitor of rooms: generic code for a caller that has only the name of a world.
pub trait Visitor {
    /// The result of the visit.
    type Out;

    /// Does it in a room.
    fn run<R: Room>(self) -> Self::Out;
}

/// All rooms, each with the name of its world, for a macro that makes something of each: here the way from a name to a room, in
/// `web/src/bin/page.rs` a part of the program.
#[macro_export]
macro_rules! for_rooms {
    ($make:ident) => {
        $make! {
            shuffle => ShuffleRoom,
            etcd => EtcdRoom,
            raft => RaftRoom,
            ids => IdRoom,
            timers => TimerRoom,
            tasks => TaskRoom,
            search => SearchRoom,
            go => GoRoom,
            redis => RedisRoom,
            zookeeper => ZooRoom,
            wal => WalRoom,
            cluster => ClusterRoom,
            load => LoadRoom,
            overload => OverloadRoom,
        }
    };
}

macro_rules! by_name {
    ($($world:ident => $room:ty),+ $(,)?) => {
        /// Runs a visitor in the room of the world of that name; `None` where no room shows it. It names every room: whatever
        /// calls it carries them all, so only the pre-renderer and the tests do.
        pub fn in_room_of<V: Visitor>(world: &str, visitor: V) -> Option<V::Out> {
            $(if world == stringify!($world) {
                return Some(visitor.run::<$room>());
            })+
            None
        }

        /// A world without a room, or a room under another name than its world's, does not compile.
        const _: () = {
            let rooms = [$((stringify!($world), <$room as Room>::World::NAME)),+];
            assert!(rooms.len() == labs::worlds::NAMES.len());
            let mut at = 0;
            while at < rooms.len() {
                assert!(is_same(rooms[at].0, rooms[at].1));
                at += 1;
            }
        };
    };
}
for_rooms!(by_name);

const fn is_same(a: &str, b: &str) -> bool {
    let (a, b) = (a.as_bytes(), b.as_bytes());
    let mut at = 0;
    while at < a.len() && at < b.len() && a[at] == b[at] {
        at += 1;
    }
    at == a.len() && at == b.len()
}

/// The input of a stage: a world at one moment, and what the learner points at.
pub struct Scene<'a, W: World> {
    /// The world.
    pub world: &'a W,
    /// The events of the last command.
    pub last: &'a [W::Event],
    /// The language of labels.
    pub lang: Lang,
    /// The thing pointed at.
    pub pointed: Option<&'a str>,
    /// Called with the id of a thing that is pointed at.
    pub on_point: Callback<AttrValue>,
    /// Called with a line of the world's language, when something on the stage acts: it goes into the log like any other.
    /// `None` where one can only look: a figure, the run beside.
    pub on_act: Option<Callback<String>>,
    /// Tells this stage from another on the same page: ids inside a drawing begin with it.
    pub id: &'static str,
}

/// A thing one can point at.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Point {
    /// Its id, as lessons name it: `position-0`.
    pub id: String,
    /// Its name in words.
    pub label: String,
}

/// An answer of the inspector: a question, and the events that led here, oldest first.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Why {
    /// `Why is element 3 at position 0?`
    pub question: String,
    /// The chain; the last one is where we stand.
    pub chain: Vec<Reason>,
}

/// One link of the chain.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reason {
    /// The position right after it happened: one can go there.
    pub position: usize,
    /// The event, in a few words.
    pub what: String,
    /// The detail, with numbers; may be empty.
    pub how: String,
}
