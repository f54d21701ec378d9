//! The lock recipe: who wants the lock makes an ephemeral, sequential node; the lowest number has it; the others watch and look again.

use std::collections::BTreeMap;

use crate::server::{Error, Mode, Server};
use crate::watch::Event;

/// Which watch a waiter sets.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Form {
    /// On all children: everybody wakes up at each change.
    All,
    /// On the next lower node: one wakes up.
    Predecessor,
}

/// A waiter.
#[derive(Clone, Debug, PartialEq)]
pub struct Waiter {
    /// Its session.
    pub session: u64,
    /// The name of its node, while it has one.
    pub node: Option<String>,
    /// The transaction that made it: a fencing number.
    pub czxid: i64,
    /// Whether it believes to hold the lock.
    pub holds: bool,
    /// The target of its watch: the name of a node, or `children`.
    pub watch: Option<String>,
}

/// A waiter that woke up, looked, and found this.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Looked {
    /// Who.
    pub who: String,
    /// The target of its watch.
    pub watch: Option<String>,
    /// Whether it has the lock.
    pub holds: bool,
}

/// The effects of a step.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Step {
    /// Watches that fired, by waiter.
    pub fired: Vec<(String, Event)>,
    /// Those of them that were still waiting, and what they found.
    pub looked: Vec<Looked>,
}

/// A lock and those who want it.
#[derive(Clone, Debug, PartialEq)]
pub struct Recipe {
    /// The node that the queue lies under.
    pub root: String,
    /// Which watch waiters set.
    pub form: Form,
    /// Waiters by name.
    pub waiters: BTreeMap<String, Waiter>,
    /// How often somebody read the children.
    pub reads: usize,
}

impl Recipe {
    /// A lock below a node that is there.
    #[must_use]
    pub fn new(root: &str, form: Form) -> Recipe {
        Recipe {
            root: root.to_string(),
            form,
            waiters: BTreeMap::new(),
            reads: 0,
        }
    }

    /// The holder of the lock, by the order of the nodes.
    #[must_use]
    pub fn holder(&self, server: &Server) -> Option<&str> {
        let first = server.node(&self.root)?.children.first()?;
        let mut waiters = self.waiters.iter();
        let holder = waiters.find(|(_, waiter)| waiter.node.as_ref() == Some(first));
        holder.map(|(name, _)| name.as_str())
    }

    /// A waiter joins the queue with a session that it has.
    ///
    /// # Errors
    /// When its session is over, or the root is missing.
    pub fn join(&mut self, server: &mut Server, who: &str, session: u64) -> Result<Step, Error> {
        let mode = Mode {
            is_ephemeral: true,
            is_sequential: true,
            ..Mode::default()
        };
        let path = server.create(session, &format!("{}/w-", self.root), None, mode)?;
        let node = path.rsplit('/').next().unwrap_or_default().to_string();
        let waiter = Waiter {
            session,
            node: Some(node),
            czxid: server.zxid(),
            holds: false,
            watch: None,
        };
        self.waiters.insert(who.to_string(), waiter);
        // Whoever watches hears of it first.
        let fired = self.heard(server);
        self.look(server, who)?;
        self.wake(server, fired, Some(who))
    }

    /// A waiter deletes its node: it releases the lock, or gives up. Its session goes on.
    ///
    /// # Errors
    /// When its session is over, or its node is gone.
    pub fn leave(&mut self, server: &mut Server, who: &str) -> Result<Step, Error> {
        if let Some(waiter) = self.waiters.get_mut(who)
            && let Some(node) = waiter.node.take()
        {
            waiter.holds = false;
            server.delete(waiter.session, &format!("{}/{node}", self.root), -1)?;
        }
        self.settle(server)
    }

    /// A waiter ends its session.
    ///
    /// # Errors
    /// None that could come.
    pub fn close(&mut self, server: &mut Server, who: &str) -> Result<Step, Error> {
        if let Some(waiter) = self.waiters.remove(who) {
            server.close(waiter.session);
        }
        self.settle(server)
    }

    /// Lets those wake up whose watches have fired.
    ///
    /// # Errors
    /// None that could come.
    pub fn settle(&mut self, server: &mut Server) -> Result<Step, Error> {
        let fired = self.heard(server);
        self.wake(server, fired, None)
    }

    fn heard(&self, server: &mut Server) -> Vec<(String, Event)> {
        let waiters = self.waiters.iter();
        let heard = waiters.flat_map(|(name, waiter)| {
            let events = server.events(waiter.session).into_iter();
            events
                .map(|event| (name.clone(), event))
                .collect::<Vec<_>>()
        });
        heard.collect()
    }

    fn wake(
        &mut self,
        server: &mut Server,
        fired: Vec<(String, Event)>,
        but: Option<&str>,
    ) -> Result<Step, Error> {
        let mut looked: Vec<Looked> = Vec::new();
        for (who, _) in &fired {
            let waiter = &self.waiters[who];
            let waits = waiter.node.is_some() && !waiter.holds;
            if !waits || but == Some(who) || looked.iter().any(|it| it.who == *who) {
                continue;
            }
            self.look(server, who)?;
            let waiter = &self.waiters[who];
            looked.push(Looked {
                who: who.clone(),
                watch: waiter.watch.clone(),
                holds: waiter.holds,
            });
        }
        Ok(Step { fired, looked })
    }

    /// Reads the queue, and sets a watch.
    fn look(&mut self, server: &mut Server, who: &str) -> Result<(), Error> {
        let waiter = self.waiters.get_mut(who).expect("it is in the queue");
        let own = waiter.node.clone().expect("it has a node");
        loop {
            self.reads += 1;
            let children = server.children(waiter.session, &self.root, self.form == Form::All)?;
            let before = children.iter().filter(|name| **name < own).max();
            waiter.holds = before.is_none();
            waiter.watch = match (self.form, before) {
                (Form::All, _) => Some("children".to_string()),
                (Form::Predecessor, before) => before.cloned(),
            };
            let (Form::Predecessor, Some(before)) = (self.form, before) else {
                return Ok(());
            };
            let path = format!("{}/{before}", self.root);
            if server.exists(waiter.session, &path, true).is_ok() {
                return Ok(());
            }
        }
    }
}
