//! The workshops of some worlds' playgrounds. They hold state and can start workers, so they belong to the page and not
//! to a stage.

pub(crate) mod raft;
pub(crate) mod search;
pub(crate) mod transactions;

use shell::{Workshop, no_workshop};
use stage_kit::Stage;

/// A stage of this site, with what it shows in its playground.
pub trait HasWorkshop: Stage {
    /// Renders the workshop. Most worlds have none.
    const WORKSHOP: Workshop<Self::World>;
}

macro_rules! workshop_of {
    (raft) => {
        raft::draw
    };
    (search) => {
        search::draw
    };
    (transactions) => {
        transactions::draw
    };
    ($other:ident) => {
        no_workshop
    };
}

macro_rules! workshops {
    ($($world:ident => $type:ty, $stage:ty, $package:literal;)+) => {$(
        impl HasWorkshop for $stage {
            const WORKSHOP: Workshop<Self::World> = workshop_of!($world);
        }
    )+};
}
world_list::for_worlds!(workshops);
