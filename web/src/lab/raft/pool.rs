//! The workers that hold the compiled program.

use raft_worker::{Request, Response};

use super::{Files, Message, Scope};
use crate::lab::file_worker::Client;
use crate::strings::Lang;

/// Each worker has its own copy of the program and of a cluster's memory.
const WORKERS_MAX: usize = 8;

pub(super) struct Pool {
    lang: Lang,
    scope: Scope,
    workers: Vec<Worker>,
    next_id: u32,
}

pub(super) struct Worker {
    id: u32,
    client: Client,
    /// Whether its program has loaded. A failure after that is one of our limits.
    pub has_loaded: bool,
    pub job: Option<Job>,
}

/// What a worker is busy with.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Job {
    /// Finding out whether the program compiles.
    Open,
    /// The search's case with this number.
    Run(u32),
    /// Shrinking or recording a run.
    Explain,
}

/// How many workers a search uses.
pub(super) fn size() -> usize {
    let cores = gloo_utils::window().navigator().hardware_concurrency();
    (cores as usize).clamp(1, WORKERS_MAX)
}

impl Pool {
    pub(crate) fn new(lang: Lang, scope: Scope) -> Pool {
        Pool {
            lang,
            scope,
            workers: Vec::new(),
            next_id: 0,
        }
    }

    /// Gives a job to an idle worker, or else to a new one, which first compiles `files`.
    pub(crate) fn assign(&mut self, files: &Files, job: Job, request: Option<Request>) {
        let idle = self.workers.iter().position(|it| it.job.is_none());
        let at = idle.unwrap_or_else(|| self.spawn(files));
        let worker = &mut self.workers[at];
        worker.job = Some(job);
        if let Some(request) = request {
            worker.client.send(request, None);
        }
    }

    fn spawn(&mut self, files: &Files) -> usize {
        let id = self.next_id;
        self.next_id += 1;
        let heard =
            move |response: Result<Response, String>| Message::Heard(id, response.map(Box::new));
        let client = Client::of_page(self.lang, self.scope.callback(heard));
        client.send(Request::Open(files.clone()), None);
        self.workers.push(Worker {
            id,
            client,
            has_loaded: false,
            job: None,
        });
        self.workers.len() - 1
    }

    pub(crate) fn busy(&self) -> usize {
        self.workers.iter().filter(|it| it.job.is_some()).count()
    }

    /// The worker with this ID, unless it has been terminated.
    pub(crate) fn get(&mut self, id: u32) -> Option<&mut Worker> {
        self.workers.iter_mut().find(|it| it.id == id)
    }

    pub(crate) fn terminate(&mut self, id: u32) {
        self.workers.retain(|it| it.id != id);
    }

    /// Terminates all workers but one that is idle, since a worker never gives memory back.
    pub(crate) fn halt(&mut self) {
        self.workers.retain(|it| it.job.is_none());
        self.workers.truncate(1);
    }

    pub(crate) fn clear(&mut self) {
        self.workers.clear();
    }
}
