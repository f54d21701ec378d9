//! Balancing policies: the simulation's own ways, which look at queues, and those of nginx and others, which do not.

use ::load::service::{Balancer, Call, Choice, Nginx, Settings, Simulation, Sticky};
use ::load::{Key, Outcome, nginx};
use balance::Shuffle;
use fastrand::Rng;
use lesson::Sentence;
use serde::{Deserialize, Serialize};

use super::shuffled::Shuffled;

/// The balancing policy.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Way {
    /// Any server.
    Any,
    /// One after the other.
    Turns,
    /// The shorter queue of two that are drawn.
    Two,
    /// The shortest of three.
    Three,
    /// The shortest of all.
    Fewest,
    /// One after the other, the larger the more often: nginx's smooth weighted round robin.
    Weights,
    /// Always the largest.
    Best,
    /// By the client: nginx's `hash`.
    Hash,
    /// By the client, on a ring: nginx's `hash .. consistent`.
    Ring,
    /// Any server, and the same one from then on.
    Stay,
    /// The first one after a shuffle that is not fair.
    Shuffled,
}

/// So many clients, where it matters who asks.
const CLIENTS: u64 = 100;

impl Way {
    /// All, by the words for them.
    pub const NAMES: [(&'static str, Way); 11] = [
        ("any", Way::Any),
        ("turns", Way::Turns),
        ("two", Way::Two),
        ("three", Way::Three),
        ("fewest", Way::Fewest),
        ("weights", Way::Weights),
        ("best", Way::Best),
        ("hash", Way::Hash),
        ("ring", Way::Ring),
        ("stay", Way::Stay),
        ("shuffled", Way::Shuffled),
    ];

    /// Its description.
    #[must_use]
    pub fn about(self) -> Sentence {
        Sentence::from(match self {
            Way::Any => ["any server", "任选一台"],
            Way::Turns => ["one after the other", "轮流"],
            Way::Two => ["the shorter of two", "两台里选短的"],
            Way::Three => ["the shortest of three", "三台里选最短的"],
            Way::Fewest => ["the shortest of all", "全部里选最短的"],
            Way::Weights => ["turns by weight", "按权重轮流"],
            Way::Best => ["the largest server", "最大的那台"],
            Way::Hash => ["a hash of the client", "按客户端哈希取模"],
            Way::Ring => ["a consistent hash of the client", "按客户端一致性哈希"],
            Way::Stay => ["the first choice of each client", "每个客户端最初选的那台"],
            Way::Shuffled => ["the first after a wrong shuffle", "错误洗牌后的第一台"],
        })
    }

    /// Two services that differ in this have the same requests.
    pub(crate) fn service(self, settings: Settings) -> Simulation {
        let servers = settings.servers;
        let choice = match self {
            Way::Turns => Choice::RoundRobin,
            Way::Two => Choice::Best(2),
            Way::Three => Choice::Best(3),
            Way::Fewest => Choice::Least,
            _ => Choice::Random,
        };
        let sizes: Vec<u64> = (0..servers)
            .map(|server| settings.speeds.get(server).map_or(1, |speed| *speed as u64))
            .collect();
        let service = Simulation::new(&Settings {
            choice,
            clients: CLIENTS,
            ..settings
        });
        let service = service.expect("a line allows only what can be simulated");
        match self.balancer(&sizes) {
            None => service,
            Some(balancer) => service.balanced_by(balancer),
        }
    }

    fn balancer(self, sizes: &[u64]) -> Option<Box<dyn Balancer>> {
        let servers = sizes.len();
        let nginx = |method| Box::new(Nginx::new(method, &named(sizes, None)));
        Some(match self {
            Way::Weights => nginx(nginx::Method::RoundRobin),
            Way::Hash => nginx(nginx::Method::Hash),
            Way::Ring => nginx(nginx::Method::HashConsistent),
            Way::Stay => Box::new(Sticky::new(servers, 1)),
            Way::Best => {
                let largest = sizes.iter().max();
                let best = sizes.iter().position(|size| Some(size) == largest);
                Box::new(Always(best.unwrap_or(0)))
            }
            Way::Shuffled => {
                let swaps = servers as u32;
                let shuffle = Shuffle::TwoRandom { swaps };
                Box::new(Shuffled { shuffle, servers })
            }
            _ => return None,
        })
    }

    /// How many of a thousand clients change their server when one is taken out; `None` where a client has none of its own.
    pub(super) fn moved(self, sizes: &[u64], without: usize) -> Option<usize> {
        let method = match self {
            Way::Hash => nginx::Method::Hash,
            Way::Ring => nginx::Method::HashConsistent,
            _ => return None,
        };
        let all = named(sizes, None);
        let left = named(sizes, Some(without));
        let mut upstreams = [&all, &left]
            .map(|servers| nginx::Upstream::new(method, nginx::NextUpstream::default(), servers));
        let changes = (0..1000).filter(|client: &u64| {
            let key = client.to_string();
            let mut names = upstreams
                .iter_mut()
                .zip([&all, &left])
                .map(|(upstream, servers)| {
                    let mut request = upstream.begin(true);
                    let key = Key::Text(key.as_bytes());
                    let server = upstream.choose(0, &mut request, key, &mut || 0);
                    if server.is_some() {
                        upstream.ended(0, &mut request, Outcome::Status(200));
                    }
                    server.map(|server| &servers[server].name)
                });
            names.next() != names.next()
        });
        Some(changes.count())
    }
}

/// The servers as nginx has them.
fn named(sizes: &[u64], without: Option<usize>) -> Vec<nginx::Server> {
    let all = sizes.iter().enumerate();
    let server = |(at, size): (usize, &u64)| nginx::Server {
        name: format!("10.0.0.{}:80", at + 1),
        weight: *size as u32,
        max_fails: 0,
        ..nginx::Server::default()
    };
    all.filter(|(at, _)| Some(*at) != without)
        .map(server)
        .collect()
}

/// One server for all.
#[derive(Clone, Copy, Debug)]
struct Always(usize);

impl Balancer for Always {
    fn choose(&mut self, _: Call, _: &mut Rng) -> Option<usize> {
        Some(self.0)
    }

    fn ended(&mut self, _: u64, _: Call, _: usize, _: Outcome) {}

    fn copy(&self) -> Box<dyn Balancer> {
        Box::new(*self)
    }
}
