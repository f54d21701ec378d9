//! Public items that have been renamed still resolve by their former paths. Compiling this file checks the paths.

#![expect(unused_imports, reason = "resolving the paths is the test")]

use balance::enumerate::{Answer as _, Stopped as _};
use balance::exact::{Counted as _, Orders as _};
use balance::stats::Test as _;
use balance::trial::Act as _;
use charts::{Painted as _, SvgSheet as _, Type as _};
use etcd::api::Ask as _;
use etcd::etcdctl::call::Watching as _;
use etcd::etcdctl::{End as _, QueuePlace as _};
use etcd::gateway::{Fault as _, answered as _, asked as _, logged as _};
use goroutines::{
    Act as _, End as _, Found as _, Mistake as _, MistakeKind as _, Moment as _, Place as _,
    SeenChannel as _, SeenGoroutine as _, Standing as _,
};
use ids::allocate::Denied as _;
use ids::generator::{Backwards as _, Held as _};
use ids::layout::Budget as _;
use ids::sonyflake::Call as _;
use labs::cluster::{Cluster as _, Deed as _, Followed as _, Has as _, Stage as _, Standing as _};
use labs::etcd::{
    Ended as _, Etcd as _, QueuePlace as _, Stop as _, Watched as _, WatchedBy as _, Watching as _,
};
use labs::go::{Overwritten as _, Sampled as _, Verified as _};
use labs::ids::{
    Cause as _, Compared as _, Earlier as _, Issued as _, Overtakes as _, Queue as _, Storm as _,
    Wanted as _, What as _,
};
use labs::line::{meant as _, meant_by as _, perhaps as _};
use labs::load::{Load as _, Times as _, Way as _, budget as _, ms as _, nginx as _};
use labs::overload::{
    Figures as _, Overload as _, RunStats as _, Slo as _, Start as _, breaker_state_name as _,
    hundredths as _, percent as _, told_state as _,
};
use labs::play::Converse as _;
use labs::raft::promises::broken as _;
use labs::raft::{
    Asked as _, Cell as _, Deed as _, End as _, Links as _, Pick as _, Raft as _, Seen as _,
    Shows as _, Storage as _, Traced as _, Way as _, promises as _,
};
use labs::redis::{Change as _, told as _};
use labs::script::{Mend as _, Mistake as _};
use labs::search::{
    Course as _, FED as _, FeedCommand as _, FeedEvent as _, Find as _, Pair as _, Row as _,
    Run as _, Standing as _, Told as _, When as _, way_name as _,
};
use labs::shuffle::{Chance as _, Exact as _, Load as _, Spread as _};
use labs::timers::{Before as _, Early as _, Off as _, Ranked as _};
use labs::trials::{
    Elections as _, Finding as _, Insistence as _, LONG as _, Open as _, Outcomes as _,
    PATIENCE as _, Partial as _, Programs as _, Seeds as _, Services as _, Shuffles as _,
    Storm as _, Storms as _, Stormy as _, Surge as _, Tail as _, Tails as _, Trials as _,
    Tries as _, Yours as _, limit as _,
};
use labs::wal::Harm as _;
use labs::zookeeper::{Queue as _, ZooWorld as _};
use lesson::format::{Fit as _, SavedTry as _};
use lesson::{
    Course as _, Fit as _, From as _, Holds as _, Kept as _, LeftOut as _, Listed as _,
    Mistake as _, Rehearsal as _, Retired as _, SavedTry as _, Tell as _, Work as _,
};
use load::backoff::{Doubling as _, Growing as _};
use load::exact::{Bounded as _, ManyWorkers as _};
use load::limit::OpenRequests as _;
use load::limit::connections::OpenRequests as _;
use load::service::{
    Bounded as _, Choice as _, Draw as _, Ended as _, Kind as _, Limit as _, Moment as _,
    Slots as _, Trouble as _,
};
use mvcc::watch::interval_tree::End as _;
use mvcc::watch::{Place as _, REVISIONS_PER_ANSWER as _, Unread as _};
use mvcc::{Cut as _, HOUSEKEEPING_ENTRIES as _};
use postings::aggregate::Outcome as _;
use postings::feed::{Place as _, Stamp as _, Way as _};
use postings::index::Part as _;
use postings::intersect::{Watch as _, Way as _};
use postings::json::{DEEPEST as _, Kind as _};
use postings::mapping::{Kind as _, Unfit as _};
use postings::query::{Ends as _, Minimum as _, MultiKind as _};
use postings::run::Found as _;
use postings::segment::{Kind as _, Unfit as _};
use postings::single::widened as _;
use postings::sql::{MOST_DEPTH as _, MOST_TOKENS as _};
use postings::{Kind as _, Mistake as _, single as _};
use raft::trace::interaction::Passage as _;
use redis::{Answer as _, Lost as _, Printed as _};
use server::{Deed as _, End as _, Happening as _, Lost as _, Seen as _};
use sim::{Happening as _, Machine as _, Refused as _};
use timers::coarse::Coarse as _;
use timers::queue::Filed as _;
use timers::sorted::Sorted as _;
use timers::wheel::Place as _;
use timers::{Coarse as _, Filed as _, Sorted as _};
use wal::{
    Answer as _, Cluster as _, Context as _, Copied as _, CopyStatus as _, Decided as _,
    Founders as _, Info as _, Line as _, Machine as _, Mark as _, Placed as _, Raft as _,
    Requested as _, Start as _, Unfit as _,
};
use web::block::Misread as _;
use web::lab::address as _;
use web::lab::address::{
    InAddress as _, Read as _, Wrong as _, number as _, put as _, use_address as _, whole as _,
};
use web::lab::load::settings::{ONE as _, PATIENCE as _, ROOM as _, WORK as _, word as _};
use web::lab::load::state::{Act as _, Known as _, Lab as _};
use web::lab::shuffle::state::{Act as _, Lab as _, Look as _};
use web::lab::shuffle::view::Against as _;
use web::lab::shuffle::{LaboratoryPage as _, LaboratoryPageProps as _};
use web::lesson_page::axis::By as _;
use web::lesson_page::state::{
    Changed as _, Driver as _, Errand as _, Failure as _, Judged as _, Playing as _, Printed as _,
    Question as _, Rejected as _, Sheet as _, Whose as _,
};
use web::lesson_page::{Shared as _, Stills as _};
use web::page::Place as _;
use web::parts::incoming::bytes_with as _;
use web::parts::{Sign as _, State as _, incoming as _, tell as _};
use web::prerender::Files as _;
use web::rooms::draw::Value as _;
use web::rooms::overload::OverloadRoom as _;
use web::rooms::overload::rates::Rates as _;
use web::rooms::{
    ClusterRoom as _, EtcdRoom as _, GoRoom as _, IdRoom as _, Line as _, LoadRoom as _,
    OverloadRoom as _, Place as _, Point as _, RaftRoom as _, RedisRoom as _, Room as _, Run as _,
    SearchRoom as _, ShuffleRoom as _, TaskRoom as _, Tick as _, TimerRoom as _, WalRoom as _,
    Watches as _, Why as _, Workshop as _, ZooRoom as _, in_room_of as _, pointable as _,
    thing as _,
};
use web::site::failure::catch as _;
use web::site::foot::{DeletedSoon as _, DeletedSoonProps as _, foot as _};
use web::site::missing::Missing as _;
use web::site::notebook::Unreadable as _;
use web::site::search::index::{Found as _, Kind as _};
use web::site::{AsideOffer as _, NewVersion as _, foot as _, head as _, missing as _};
use web::storage::keeps as _;
use web::worker::{
    Ask as _, Hand as _, Judged as _, News as _, Service as _, Strip as _, Tell as _, What as _,
};
use web::{block as _, for_rooms as _, parts as _, rooms as _, words as _};
use worker::{Ask as _, News as _, Service as _, Strip as _, Tell as _, What as _};
use zookeeper::recipe::{Form as _, Looked as _};
use zookeeper::{Change as _, Kind as _, Mode as _, Persistent as _, Printed as _, Removed as _};

#[test]
fn a_world_answers_to_the_former_names_of_its_methods() {
    use labs::go::GoWorld;
    use lesson::World;

    let help = "help".parse().expect("a command");
    assert!(GoWorld::only_looks(&help));
    assert!(!GoWorld::offers().is_empty());
    let tagged = labs::etcd::EtcdWorld::new(1).signed("put a 1".into());
    assert!(tagged.starts_with("put a 1 #"), "{tagged}");
}
