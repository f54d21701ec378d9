//! The shortcuts for speed give the results of the plain versions.

use fastrand::Rng;
use load::MS;
use load::service::{Arrivals, BalancingPolicy, Distribution, Settings, Simulation};

const POLICIES: [BalancingPolicy; 5] = [
    BalancingPolicy::Random,
    BalancingPolicy::RoundRobin,
    BalancingPolicy::Best(2),
    BalancingPolicy::Best(3),
    BalancingPolicy::Least,
];

/// A simple service between 20% and 150% utilisation.
fn any_service(random: &mut Rng) -> Settings {
    let servers = random.choice([3, 8, 32, 33]).unwrap();
    let work = random.choice([10.0, 1e7, 1e10]).unwrap();
    let gap = work / servers as f64 / (0.2 + 1.3 * random.f64());
    Settings {
        seed: random.u64(..),
        servers,
        room: random.choice([1, 5, Settings::ROOM]).unwrap(),
        choice: random.choice(POLICIES).unwrap(),
        ..Settings::new(
            Arrivals::Open(Distribution::Exponential(gap)),
            Distribution::Exponential(work),
        )
    }
}

#[test]
fn a_simple_service_runs_as_it_steps() {
    let mut random = Rng::with_seed(1);
    for _ in 0..60 {
        let settings = any_service(&mut random);
        let mut running = Simulation::new(&settings).unwrap();
        let mut stepping = running.clone();
        assert!(running.is_simple());
        for _ in 0..2 {
            let requests = random.u64(..1_000);
            running.run(requests);
            for _ in 0..requests {
                stepping.step();
            }
            let until = running.now() + random.u64(..=running.now().min(500 * MS));
            running.run_until(until);
            stepping.collect_until(until, &mut Vec::new());
            let state = |it: &Simulation| {
                let queues = (it.queue_lengths(), it.peak_queue(), it.busy(0));
                let choices = (it.routed(), it.compared());
                format!(
                    "{:?}",
                    (it.now(), it.next_request(), queues, choices, it.tally())
                )
            };
            assert!(state(&running) == state(&stepping), "{settings:?}");
        }
    }
}

#[test]
fn least_connections_takes_the_first_shortest_queue_after_its_last_choice() {
    let mut random = Rng::with_seed(2);
    for _ in 0..30 {
        let settings = Settings {
            choice: BalancingPolicy::Least,
            room: Settings::ROOM,
            workers: random.usize(1..=2),
            ..any_service(&mut random)
        };
        let mut service = Simulation::new(&settings).unwrap();
        let mut last = settings.servers - 1;
        for _ in 0..500 {
            let result = service.step().unwrap();
            let server = result.server.unwrap();
            // The queues as the request found them.
            let mut lengths = service.queue_lengths();
            lengths[server] -= usize::from(result.at > result.came);
            let order = (1..=settings.servers).map(|step| (last + step) % settings.servers);
            assert_eq!(
                Some(server),
                order.min_by_key(|&it| lengths[it]),
                "{settings:?}"
            );
            last = server;
        }
    }
}
