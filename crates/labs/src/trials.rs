//! The long experiments of all subjects.

pub use load_world::trials::*;
pub use raft_world::trials::*;
pub use shuffle_world::trials::*;

// Former names, kept for compatibility.
#[cfg(feature = "script")]
#[doc(hidden)]
pub use self::ProgramJob as Programs;
#[doc(hidden)]
pub use self::{
    ChiSquaredResult as Finding, ELECTION_TICKS_MAX as PATIENCE, ElectionJob as Elections,
    ElectionResults as Outcomes, Inconclusive as Open, PartialResult as Partial,
    RetryPolicy as Insistence, STORM_SECONDS as LONG, SeedSweep as Seeds, ShuffleJob as Shuffles,
    StormJob as Storm, StormResults as Storms, StormSettings as Stormy, StormSide as Surge,
    TailLatencyJob as Tail, TailResults as Tails, TailSettings as Services, TracedAttempt as Tries,
    TracedRequest as Yours, TrialJob as Trials, critical_value as limit,
};
