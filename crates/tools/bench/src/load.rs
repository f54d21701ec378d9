//! Simulates requests to a service with eight servers, against a plain event loop and a simulation library.
//!
//! The event loop is the obvious implementation: arrivals and departures in the standard library's `BinaryHeap`, and a
//! queue per server. odem-rs makes each request an async function that waits for its server. All three use the same
//! random number generator, balancing policy (random, or power of two choices) and histogram buckets.
//!
//! The last row is the experiment of the lesson `load-balancing`, through its runner and its world.

use std::cmp::Reverse;
use std::collections::{BinaryHeap, VecDeque};

use lesson::experiment::{Design, Plan, Runner};
use lesson::world_type;
use load::service::{Arrivals, BalancingPolicy, Distribution, Settings, Simulation};
use load_world::load::LoadWorld;

use crate::{Contestant, Report};

const REQUESTS: u64 = 200_000;
const SERVERS: usize = 8;
const WORK: f64 = 10e6;

/// Runs this area's workloads.
pub fn run(report: &mut Report) {
    for load in [0.5, 0.95] {
        let gap = WORK / load / SERVERS as f64;
        for choice in [BalancingPolicy::Random, BalancingPolicy::Best(2)] {
            let mut contestants: Vec<Contestant> = vec![
                ("load", Box::new(move || ours(gap, choice))),
                (
                    "event loop on BinaryHeap",
                    Box::new(move || event_loop(gap, choice, REQUESTS)),
                ),
                ("odem-rs", Box::new(move || odem::run(gap, choice))),
            ];
            let workload = format!("a request, {:.0} % load, {choice:?}", load * 100.0);
            report.compare(&workload, REQUESTS, Some(1.2), &mut contestants);
        }
    }
    compare_experiment(report);
}

fn compare_experiment(report: &mut Report) {
    let fields = "run:\n  a random\n  load 80%\n  run 60s\nvary: load {50..95..5}%\n\
        vary: a {random,p2c,least-conn}\nmeasure: a.p99\nover: 2 seeds\n";
    let plan = Plan {
        world: "load".to_string(),
        seed: 2,
        prelude: Vec::new(),
        design: Design::parse(fields).expect("an experiment"),
    };
    let experiment = || {
        let mut runner = Runner::new(world_type::<LoadWorld>(), plan.clone());
        let p99 = |run| runner.run(run).outcomes[0].value().expect("a latency") as u64;
        (0..plan.design.runs()).map(p99).sum()
    };
    // The gap between arrivals, the policy and the requests of each run.
    let mut runs = Vec::new();
    for percent in (50..=95).step_by(5) {
        let gap = WORK * 100.0 / f64::from(percent) / SERVERS as f64;
        for choice in [
            BalancingPolicy::Random,
            BalancingPolicy::Best(2),
            BalancingPolicy::Least,
        ] {
            runs.extend([(gap, choice, (60e9 / gap) as u64); 2]);
        }
    }
    let plain = || {
        runs.iter()
            .map(|&(gap, choice, requests)| event_loop(gap, choice, requests))
            .sum()
    };
    let mut contestants: Vec<Contestant> = vec![
        ("load", Box::new(experiment)),
        ("event loop on BinaryHeap", Box::new(plain)),
    ];
    let requests = runs.iter().map(|run| run.2).sum();
    report.compare(
        "a request of an experiment",
        requests,
        Some(4.0),
        &mut contestants,
    );
}

fn ours(gap: f64, choice: BalancingPolicy) -> u64 {
    let arrivals = Arrivals::Open(Distribution::Exponential(gap));
    let mut simulation = Simulation::new(&Settings {
        servers: SERVERS,
        choice,
        ..Settings::new(arrivals, Distribution::Exponential(WORK))
    })
    .expect("settings within their bounds");
    simulation.run(REQUESTS);
    simulation.tally().percentile(99.0)
}

/// Picks the server for a request.
fn choose(
    choice: BalancingPolicy,
    random: &mut fastrand::Rng,
    length: impl Fn(usize) -> usize,
) -> usize {
    if choice == BalancingPolicy::Least {
        return (0..SERVERS)
            .min_by_key(|&server| length(server))
            .unwrap_or(0);
    }
    let one = random.usize(..SERVERS);
    if choice == BalancingPolicy::Random {
        return one;
    }
    let other = random.usize(..SERVERS - 1);
    let other = other + usize::from(other >= one);
    match length(other) < length(one) {
        true => other,
        false => one,
    }
}

enum Event {
    Arrives,
    Leaves(usize),
}

fn event_loop(gap: f64, choice: BalancingPolicy, requests: u64) -> u64 {
    let mut random = fastrand::Rng::with_seed(1);
    let (gap, work) = (
        Distribution::Exponential(gap),
        Distribution::Exponential(WORK),
    );
    let mut times = hdrhistogram::Histogram::<u32>::new_with_bounds(1, 1 << 40, 3).expect("bounds");
    let mut queues: [VecDeque<u64>; SERVERS] = Default::default();
    // (time, sequence number to break ties, event)
    let mut events = BinaryHeap::from([Reverse((0, 0, 0))]);
    let (mut sequence, mut ended) = (1, 0);
    while ended < requests {
        let Some(Reverse((now, _, event))) = events.pop() else {
            break;
        };
        let event = match event {
            0 => Event::Arrives,
            server => Event::Leaves(server - 1),
        };
        let mut later = |at: u64, event: usize| {
            sequence += 1;
            events.push(Reverse((at, sequence, event)));
        };
        match event {
            Event::Arrives => {
                later(now + gap.draw(&mut random), 0);
                let server = choose(choice, &mut random, |server| queues[server].len());
                queues[server].push_back(now);
                if queues[server].len() == 1 {
                    later(now + work.draw(&mut random), server + 1);
                }
            }
            Event::Leaves(server) => {
                if let Some(came) = queues[server].pop_front() {
                    times.saturating_record((now - came) / 1000);
                    ended += 1;
                }
                if !queues[server].is_empty() {
                    later(now + work.draw(&mut random), server + 1);
                }
            }
        }
    }
    times.value_at_percentile(99.0)
}

mod odem {
    use std::cell::{Cell, RefCell};

    use hdrhistogram::Histogram;
    use odem_rs::prelude::{Behavior, Config, Facility, Sim, simulation};

    use super::*;

    #[derive(Config, Default)]
    struct Service {
        servers: [Facility; SERVERS],
        lengths: [Cell<usize>; SERVERS],
        /// `None` before the first request.
        times: RefCell<Option<Histogram<u32>>>,
    }

    struct Request {
        server: usize,
        work: f64,
    }

    impl Behavior<Service> for Request {
        type Output = ();

        async fn actions(&self, sim: &Sim<Service>) {
            let (came, service) = (sim.now(), sim.global());
            let length = &service.lengths[self.server];
            length.set(length.get() + 1);
            let server = service.servers[self.server].seize().await;
            sim.advance(self.work).await;
            server.release();
            length.set(length.get() - 1);
            let mut times = service.times.borrow_mut();
            let times = times
                .get_or_insert_with(|| Histogram::new_with_bounds(1, 1 << 40, 3).expect("bounds"));
            times.saturating_record(((sim.now() - came) / 1000.0) as u64);
        }
    }

    pub(crate) fn run(gap: f64, choice: BalancingPolicy) -> u64 {
        let (gap, work) = (
            Distribution::Exponential(gap),
            Distribution::Exponential(WORK),
        );
        let service = simulation(async |sim: &Sim<Service>| {
            let mut random = fastrand::Rng::with_seed(1);
            for _ in 0..REQUESTS {
                sim.advance(gap.draw(&mut random) as f64).await;
                let length = |server: usize| sim.global().lengths[server].get();
                let server = choose(choice, &mut random, length);
                let work = work.draw(&mut random) as f64;
                sim.spawn(Request { server, work });
            }
        });
        let service = service.expect("no request waits for ever");
        let times = service.times.borrow();
        times
            .as_ref()
            .map_or(0, |times| times.value_at_percentile(99.0))
    }
}
