//! The settings of a service and its clients.

use super::{Draw, Guard};
use crate::backoff::Jitter;

/// A service and its clients.
#[derive(Clone, Debug, PartialEq)]
pub struct Settings {
    /// Where all chance comes from.
    pub seed: u64,
    /// When requests come.
    pub arrivals: Arrivals,
    /// How much work each is.
    pub work: Draw,
    /// How many servers there are.
    pub servers: usize,
    /// How many requests each works on at the same time; the others queue.
    pub workers: usize,
    /// How fast each server works; those that are not named work at speed 1.
    pub speeds: Vec<f64>,
    /// How many requests a server takes in, those in service among them; one more is refused.
    pub room: usize,
    /// The balancing policy.
    pub choice: Choice,
    /// So many clients, whose calls are told apart by balancers that look at them; 0 for a new one each time.
    pub clients: u64,
    /// Some requests are special.
    pub special: Option<Special>,
    /// How clients wait.
    pub client: Client,
    /// Programs between the clients and the servers that try again too, each as often as the clients do, with a budget of its
    /// own: 1 is the clients alone.
    pub layers: u32,
    /// Waits between tries grow by their base each time, instead of doubling.
    pub grows_steadily: bool,
    /// How the service is protected.
    pub guard: Guard,
    /// Servers pass over requests whose client has given up: the deadline travels with the request.
    pub deadlines: bool,
    /// The injected faults.
    pub faults: Vec<Fault>,
}

/// When requests come.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Arrivals {
    /// Whenever they like: the gaps between them. An overloaded service slows nobody down.
    Open(Draw),
    /// So many clients, each of which thinks and asks again once it has its answer.
    Closed(usize, Draw),
}

/// The balancing policy.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Choice {
    /// Anybody.
    Random,
    /// One after the other.
    RoundRobin,
    /// So many are drawn, different ones, and the one with the fewest requests gets it.
    Best(usize),
    /// The one with the fewest requests of all; of several the first behind the one before.
    Least,
}

/// How clients wait.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Client {
    /// So long for one try.
    pub timeout: Option<u64>,
    /// So often it is tried again.
    pub retries: u32,
    /// Between two tries: how it grows and scatters, its base and its cap, in nanoseconds.
    pub wait: (Jitter, f64, f64),
    /// How many retries there may be for one request, on average of all: a budget, as Finagle has it.
    pub budget: Option<f64>,
}

impl Default for Client {
    /// It waits for ever.
    fn default() -> Client {
        Client {
            timeout: None,
            retries: 0,
            wait: (Jitter::None, 0.0, 0.0),
            budget: None,
        }
    }
}

/// Requests that matter more than others, or are more work.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Special {
    /// How many of all, from 0 to 1.
    pub share: f64,
    /// Their work is multiplied by this.
    pub work: f64,
}

/// Something goes wrong at a server for some time.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Fault {
    /// The server.
    pub server: usize,
    /// From when on.
    pub from: u64,
    /// Until when.
    pub to: u64,
    /// What.
    pub trouble: Trouble,
}

/// The kind of a fault.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Trouble {
    /// It refuses connections; what it has it goes on with.
    Refuses,
    /// It works at this speed: 0.5 takes twice as long, 0 stands still.
    Works(f64),
    /// It is gone without a word: calls are taken, and never answered. Its queue looks empty.
    Loses,
}

impl Settings {
    /// The highest number of servers, of workers and of clients.
    pub const MANY: usize = 10_000;
    /// The highest `room`.
    pub const ROOM: usize = 1 << 20;

    /// One server with one worker, and room enough.
    #[must_use]
    pub fn new(arrivals: Arrivals, work: Draw) -> Settings {
        Settings {
            seed: 1,
            arrivals,
            work,
            servers: 1,
            workers: 1,
            speeds: Vec::new(),
            room: Settings::ROOM,
            choice: Choice::Random,
            clients: 0,
            special: None,
            client: Client::default(),
            layers: 1,
            grows_steadily: false,
            guard: Guard::default(),
            deadlines: false,
            faults: Vec::new(),
        }
    }

    /// Refuses settings that can't be simulated.
    ///
    /// # Errors
    /// The name of the setting and its bounds.
    pub fn check(&self) -> Result<(), String> {
        let within = |name: &str, value: usize, most: usize| match (1..=most).contains(&value) {
            true => Ok(()),
            false => Err(format!("{name}: {value} is not between 1 and {most}")),
        };
        within("servers", self.servers, Settings::MANY)?;
        within("workers", self.workers, Settings::MANY)?;
        within("room", self.room, Settings::ROOM)?;
        within("layers", self.layers as usize, 5)?;
        within("retries", self.client.retries as usize + 1, 101)?;
        if self.speeds.iter().any(|speed| *speed <= 0.0) {
            return Err("a server works at speed 0 or less".to_string());
        }
        if self.guard.pool > 0 {
            within("a pool", self.guard.pool, self.servers - 1)?;
        }
        if let Choice::Best(of) = self.choice {
            within("choices", of, self.servers)?;
        }
        if let Arrivals::Closed(clients, _) = self.arrivals {
            within("clients", clients, Settings::MANY)?;
        }
        for fault in &self.faults {
            within("the server of a fault", fault.server + 1, self.servers)?;
            if fault.from >= fault.to {
                return Err("a fault ends before it begins".to_string());
            }
        }
        Ok(())
    }
}
