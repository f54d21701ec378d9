//! A lock and its clients on the stage, in lanes beside each other.
//!
//! ```text
//!   0 s        1 s        2 s        3 s      now
//!   Redis  ◣______◣  the time that is left, one slope for all
//!   a      [holds lock, number 1][ only believes so ]      a paused stretch is hatched
//!   b                       [holds lock, number 2      ]
//!   takes every write           2        1   from-a
//!   compares numbers            2        ×   from-b, 1 is older than 2
//! ```

use charts::Description;
use labs::redis::{Event, RedisWorld};
use lesson::{Branch, Entry};
use yew::prelude::*;

use super::{Point, Room, Scene, Timeline, Why};
use crate::words::Lang;

mod acts;
mod lanes;
mod scale;
mod stores;

mod reasons;
mod timeline;

mod view;
mod words;

/// The stage of [`RedisWorld`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RedisRoom;

impl Room for RedisRoom {
    type World = RedisWorld;

    fn draw(scene: &Scene<RedisWorld>) -> Html {
        html! {
            <div class="room redis-room">
                { lanes::draw(scene) }
                { stores::servers(scene) }
                { acts::draw(scene) }
            </div>
        }
    }

    fn description(world: &RedisWorld, last: &[Event], lang: Lang) -> Description {
        words::description(world, last, lang)
    }

    fn timeline(branch: &Branch<RedisWorld>, lang: Lang) -> Timeline {
        timeline::timeline(branch, lang)
    }

    fn moment(entry: &Entry<Self::World>, lang: Lang) -> String {
        words::moment(&entry.command.client, entry.events(), lang)
    }

    fn points(world: &RedisWorld, lang: Lang) -> Vec<Point> {
        let clients = lanes::clients(world).into_iter().map(|name| Point {
            label: words::client(world, name, lang),
            id: client_id(name),
        });
        let stores = view::shown(world).iter().map(|id| Point {
            id: (*id).to_string(),
            label: words::store(world, id, lang),
        });
        clients.chain(stores).collect()
    }

    fn why(branch: &Branch<RedisWorld>, position: usize, point: &str, lang: Lang) -> Option<Why> {
        reasons::why(branch, position, point, lang)
    }
}

/// The id of a client, as lessons name it.
fn client_id(name: &str) -> String {
    format!("client {name}")
}

/// Locks take the colours of terms, by turns.
fn colour(grant: usize) -> String {
    format!("t{}", grant % 6 + 1)
}
