//! Leader election: the first timer to run out makes a candidate, and votes from a majority make it the leader.

use raft::{Message, MessageKind};
use raft_world::raft::RaftWorld;
use small_sort::SmallSort;
use stage_kit::shapes::{arrow, cross, keyed, text};
use stage_kit::{Frame, Picture};
use yew::Html;

use super::ballots::{self, Ballot};
use super::captions::{self, Topic};
use super::context::{Context, Heading, colour_of};
use super::ring::Ring;
use super::{messages, tally};

pub(in crate::raft) fn draw(frame: &Frame<RaftWorld>) -> Picture {
    let context = &Context::of(frame);
    let ring = Ring::new(context, frame.size().0);
    let mut ballots = ballots::current(context);
    ballots.small_sort_by_key(|it| ring.middle(&[it.candidate]));
    let tallies = Vec::from_iter(ballots.iter().map(|it| it.tally(context)));
    let majority = |it: &Ballot| {
        let key = format!("majority-{}-{}", it.candidate, it.term);
        ring.outline(key, colour_of(it.candidate), &it.granted, true, false)
    };
    // Rival winners' majorities are outlined, to show how the cluster is divided.
    let winners = Vec::from_iter(ballots.iter().filter(|it| it.has_won));
    let rivals = winners.iter().copied().filter(|_| winners.len() > 1);
    let shapes = vec![
        rivals.map(majority).collect(),
        cluster(context, &ring, &ballots, false),
        winners
            .iter()
            .filter_map(|it| first_timer(context, &ring, it))
            .collect(),
        tally::draw(context, &ring, &tallies),
        context.heading(heading(context, &ballots)),
    ];
    Picture::new(captions::caption(context, Topic::Elections), shapes).slow(context.is_wait())
}

/// A label beside a winner whose timer alone began the election. A phone has no room for it.
fn first_timer(context: &Context, ring: &Ring, ballot: &Ballot) -> Option<Html> {
    let periods = context.frame.world.periods().iter();
    let timeouts = periods.filter(|it| !it.is_leadership && it.term == ballot.term);
    let is_first = timeouts.map(|it| it.node).eq([ballot.candidate]);
    let (x, y) = ring.at(ballot.candidate);
    let (class, x) = match ring.middle(&[ballot.candidate]) < 0 {
        true => ("small halo end", x - ring.radius - 10.0),
        false => ("small halo start", x + ring.radius + 10.0),
    };
    let [above, below] = context.say(["its timer", "ran out first"], ["定时器", "最先到期"]);
    (is_first && !context.frame.is_compact()).then(|| {
        keyed(format!("first-{}", ballot.candidate), (x, y))
            .span((0.8, 1.0))
            .draw(vec![
                text(class, (0.0, -8.0), above),
                text(class, (0.0, 8.0), below),
            ])
    })
}

/// The ring with its timers, votes and messages.
pub(super) fn cluster(
    context: &Context,
    ring: &Ring,
    ballots: &[Ballot],
    shows_responses: bool,
) -> Html {
    // Inside a command, other messages would distract from the votes and add frames.
    let is_end = context.frame.beat().is_none();
    let is_beat = |it: &Message| {
        it.kind == MessageKind::Heartbeat
            || shows_responses && it.kind == MessageKind::HeartbeatResp
    };
    let waits = |it: &Message| {
        messages::is_about_votes(it) || is_end && (it.kind.is_from_leader() || is_beat(it))
    };
    let travels = |it: &Message| {
        messages::is_about_votes(it)
            || is_beat(it) && (is_end || context.is_wait() && context.is_up(it.from))
    };
    let colour = |it: &Message| {
        colour_of(if it.kind.is_response() {
            it.to
        } else {
            it.from
        })
    };
    let waiting = messages::first_of_links(context, &waits);
    let waiting = Vec::from_iter(
        waiting
            .into_iter()
            .map(|it| it.1)
            .filter(|it| context.is_up(it.to)),
    );
    let reaches = |it: &Message| travels(it) && context.is_up(it.to);
    let shapes = [
        ring.links(),
        ballots
            .iter()
            .map(|it| votes(context, ring, it, colour_of(it.candidate)))
            .collect(),
        ring.timers(),
        ring.nodes(),
        messages::draw(context, &waiting, &reaches, &|it| ring.route(it), &colour),
    ];
    shapes.into_iter().collect()
}

/// An arrow for each vote that has arrived, and a cross for each request that a partition stops.
pub(super) fn votes(context: &Context, ring: &Ring, ballot: &Ballot, colour: &str) -> Html {
    let (candidate, term, round) = (ballot.candidate, ballot.term, u8::from(ballot.is_pre_vote));
    let class = format!(
        "{colour} {}",
        if ballot.is_pre_vote { "thin" } else { "thick" }
    );
    let gap = context.pick(13.0, 8.0);
    let mut shapes = Vec::new();
    for &voter in ballot
        .voters
        .iter()
        .filter(|it| **it != candidate && !ballot.is_initial)
    {
        let key = format!("arrow-{voter}-{candidate}-{term}-{round}");
        if ballot.granted.contains(&voter) {
            let ends = [
                ring.edge(voter, ring.at(candidate), gap),
                ring.edge(candidate, ring.at(voter), gap),
            ];
            shapes.push(arrow(key, &class, &ends, (0.0, 0.55)));
        } else if !ballot.has_won && context.is_cut(candidate, voter) {
            let mark =
                keyed(format!("{key}-lost"), ring.lost_at(candidate, voter)).span((0.5, 0.6));
            shapes.push(mark.draw(vec![cross((0.0, 0.0), context.pick(7.0, 5.0))]));
        }
    }
    shapes.into_iter().collect()
}

pub(super) fn heading(context: &Context, ballots: &[Ballot]) -> Heading {
    let term = context.term();
    let leaders = context
        .view
        .leaders()
        .into_iter()
        .filter(|it| it.seen.term == term);
    let leaders = Vec::from_iter(leaders.map(|it| it.seen.id));
    let running = Vec::from_iter(
        ballots
            .iter()
            .filter(|it| it.term == term && !it.is_pre_vote),
    );
    let is_stuck = running.iter().all(|it| !it.can_win(context));
    let (colour, en, zh) = match (&leaders[..], &running[..]) {
        ([_, _, ..], _) => {
            let count = leaders.len();
            (
                "bad",
                format!("Split brain: {count} leaders in term {term}"),
                format!("脑裂：任期 {term} 有 {count} 个领导者"),
            )
        }
        ([id], _) if running.iter().any(|it| it.has_won && !it.is_initial) => (
            "ink",
            format!("A majority elects n{id} for term {term}"),
            format!("多数派选出 n{id} 领导任期 {term}"),
        ),
        ([id], _) => (
            "ink",
            format!("n{id} leads term {term}"),
            format!("n{id} 领导任期 {term}"),
        ),
        ([], [_, _, ..]) if is_stuck => (
            "bad",
            format!("Split vote: no majority in term {term}"),
            format!("选票瓜分：任期 {term} 没有多数派"),
        ),
        ([], [_, _, ..]) => {
            let count = running.len();
            (
                "ink",
                format!("{count} candidates compete for term {term}"),
                format!("{count} 个候选人争夺任期 {term}"),
            )
        }
        ([], [Ballot { candidate, .. }]) if is_stuck => (
            "bad",
            format!("n{candidate} cannot get a majority in term {term}"),
            format!("n{candidate} 在任期 {term} 得不到多数票"),
        ),
        ([], [Ballot { candidate, .. }]) => (
            "ink",
            format!("n{candidate} asks for votes in term {term}"),
            format!("n{candidate} 在任期 {term} 请求投票"),
        ),
        ([], []) if ballots.iter().any(|it| it.is_pre_vote) => (
            "ink",
            format!("Pre-votes leave the term at {term}"),
            format!("预投票期间，任期仍是 {term}"),
        ),
        ([], []) => (
            "ink",
            "No leader: the election timers run down".into(),
            "没有领导者：选举定时器在倒数".into(),
        ),
    };
    Heading(colour, context.say(en, zh))
}
