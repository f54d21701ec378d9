//! A command line against a cluster: it asks one member after another, and prints when it has its answers.
//!
//! A [`Call`] does not wait. It says what it asks next, is given the answer, and goes on from its beginning with all that
//! it knows by then: so each command is written down as the real one is, from its first request to its last line.
//!
//! `watch` goes on as a [`Watching`]. Left out: `watch -i`, `lock`, `elect` and a `lease keep-alive` that goes on.

mod cluster;
mod commands;
mod member;
mod snapshot;
mod urls;
mod watching;
pub use watching::Watching;

use mvcc::{CompactionRequest, LeaseGrantRequest, Request, Response, Version};

use super::find::{self, Found};
use super::flags::{Line, Unread};
use super::folder::Folder;
use super::output::{BAD_ARGS, ERROR, Failure, Output, failure};
use super::print::{Format, Printer};
use super::run::Read;
use super::watch::Watch;
use super::{go, help, kv, lease, run, txn};
use crate::api::{Ask, Body, Refusal, Reply};

/// A command that was started against a cluster.
#[derive(Clone, Debug, PartialEq)]
pub struct Call {
    argv: Vec<String>,
    stdin: String,
    /// Whom it asks if the line names nobody.
    endpoint: String,
    version: Version,
    answers: Vec<Result<Reply, String>>,
}

/// The next step of a command.
#[derive(Clone, Debug, PartialEq)]
pub enum Step {
    /// It asks a member, and waits.
    Asks {
        /// The member's address as the line names it.
        endpoint: String,
        /// What.
        ask: Ask,
        /// How long it waits.
        timeout_ms: u64,
    },
    /// It watches a member from now on.
    Watches {
        /// The member's address as the line names it.
        endpoint: String,
        /// The watch that has begun.
        watching: Box<Watching>,
    },
    /// It has ended, with an exit code.
    Ended(Output, i32),
}

/// Why a command does not go on.
enum Stop {
    Waits(Box<Step>),
    Fails(Failure),
}

impl From<Failure> for Stop {
    fn from(failure: Failure) -> Stop {
        Stop::Fails(failure)
    }
}

/// How long a command waits unless it is told.
const TIMEOUT_MS: u64 = 5000;

impl Call {
    /// A command: the words after `etcdctl`, what it reads, and whom it asks unless the line says so.
    pub fn new<S: AsRef<str>>(argv: &[S], stdin: impl Into<String>, endpoint: &str) -> Call {
        Call {
            argv: argv.iter().map(|word| word.as_ref().to_string()).collect(),
            stdin: stdin.into(),
            endpoint: endpoint.to_string(),
            version: Version::default(),
            answers: Vec::new(),
        }
    }

    /// The same in the words of a release.
    #[must_use]
    pub fn of(self, version: Version) -> Call {
        Call { version, ..self }
    }

    /// Its words.
    #[must_use]
    pub fn argv(&self) -> &[String] {
        &self.argv
    }

    /// Takes the next step. Files are written by the step that ends it.
    pub fn step(&self, folder: &mut Folder) -> Step {
        let mut out = Output::default();
        let mut asker = Asker {
            call: self,
            line: Line::default(),
            at: 0,
        };
        match asker.run(&mut out, folder) {
            Ok(()) => Step::Ended(out, 0),
            Err(Stop::Waits(step)) => *step,
            Err(Stop::Fails(why)) => {
                if !why.text.is_empty() {
                    out.complain(format!("Error: {}", why.text));
                }
                Step::Ended(out, why.code)
            }
        }
    }

    /// Gives it the answer to what it asked; an error is what the client library says.
    pub fn answer(&mut self, answer: Result<Reply, String>) {
        self.answers.push(answer);
    }
}

/// A run of a command, with the answers that it has by now.
struct Asker<'a> {
    call: &'a Call,
    line: Line,
    at: usize,
}

impl Asker<'_> {
    /// Asks one member; the error is the library's text.
    fn try_ask(&mut self, endpoint: &str, ask: Ask) -> Result<Result<Reply, String>, Stop> {
        let at = self.at;
        self.at += 1;
        match self.call.answers.get(at) {
            Some(answer) => Ok(answer.clone()),
            None => {
                let timeout = self.line.text("command-timeout").map(go::parse_duration);
                let timeout_ms = match timeout {
                    Some(Ok(ns)) => (ns / 1_000_000).max(0) as u64,
                    _ => TIMEOUT_MS,
                };
                Err(Stop::Waits(Box::new(Step::Asks {
                    endpoint: endpoint.to_string(),
                    ask,
                    timeout_ms,
                })))
            }
        }
    }

    /// Asks the first member that the line names. An error ends the command.
    fn ask(&mut self, ask: Ask) -> Result<Reply, Stop> {
        let endpoint = self.endpoints().remove(0);
        let answer = self.try_ask(&endpoint, ask)?;
        Ok(answer.map_err(|why| failure(ERROR, why))?)
    }

    /// Whom the line names.
    fn endpoints(&self) -> Vec<String> {
        let named = self.line.text("endpoints").unwrap_or(&self.call.endpoint);
        named.split(',').map(str::to_string).collect()
    }

    /// The same, or all members if the line asks for the cluster.
    fn each(&mut self) -> Result<Vec<String>, Stop> {
        if !self.line.on("cluster") {
            return Ok(self.endpoints());
        }
        match self.ask(Ask::MemberList)?.body {
            Body::Members(members, _) => {
                let urls = members.into_iter().map(|info| info.attributes.client_urls);
                Ok(urls.flatten().collect())
            }
            other => unreachable!("the members were asked for, and {other:?} came"),
        }
    }

    /// Finds the command, reads its line, and runs it as far as it goes.
    fn run(&mut self, out: &mut Output, folder: &mut Folder) -> Result<(), Stop> {
        let (argv, version) = (&self.call.argv, self.call.version);
        let name = match find::find(version, argv) {
            Found::Elsewhere(name) => match commands::MORE.iter().find(|it| it.name == name) {
                Some(command) => match Line::read(version, command, &find::words_after(argv, name))
                {
                    Ok(line) => {
                        self.line = line;
                        command.name
                    }
                    Err(Unread::Help) => {
                        out.stdout.extend(help::page(version, command).bytes());
                        return Ok(());
                    }
                    Err(Unread::Wrong(why)) => {
                        out.stdout.extend(help::page(version, command).bytes());
                        out.complain(format!("Error: {why}\n"));
                        return Err(failure(ERROR, why).into());
                    }
                },
                None => return Err(run::elsewhere(name).into()),
            },
            _ => match run::read(version, argv, out)? {
                Read::Command(name, line) => {
                    self.line = line;
                    name
                }
                Read::Printed => return Ok(()),
            },
        };
        let printer = Printer::new(&self.line, 0, version);
        match name {
            "put" | "get" | "del" | "txn" | "compaction" => self.keys(name, printer, out),
            "lease grant" | "lease revoke" | "lease timetolive" | "lease list"
            | "lease keep-alive" => self.leases(name, printer, out),
            "endpoint health" => self.health(&printer?, out),
            "endpoint status" => self.status(&printer?, out),
            "endpoint hashkv" => self.hash_kv(&printer?, out),
            "alarm list" | "alarm disarm" => self.alarms(name, &printer?, out),
            "defrag" => self.defrag(out),
            "move-leader" => self.move_leader(&printer?, out),
            "version" => {
                super::cluster::version(version, out);
                Ok(())
            }
            "snapshot save" => self.save(folder, out),
            "snapshot status" => {
                if version >= Version::V3_5 {
                    out.complain(run::DEPRECATED);
                }
                self.file_status(folder, &printer?, out)
            }
            "snapshot restore" => self.restore(folder),
            name if name.starts_with("member ") => self.members(name, printer, out),
            "watch" if !self.line.on("interactive") => {
                let watch = Watch::new(&self.line, printer)?;
                let watching = Watching::new(watch, std::mem::take(out));
                Err(Stop::Waits(Box::new(Step::Watches {
                    endpoint: self.endpoints().remove(0),
                    watching: Box::new(watching),
                })))
            }
            name if ["auth ", "role ", "user "]
                .iter()
                .any(|group| name.starts_with(group)) =>
            {
                Err(run::elsewhere(name).into())
            }
            name => {
                let why = format!(
                    "`etcdctl {name}` goes on while time passes: this terminal runs commands that end"
                );
                Err(failure(BAD_ARGS, why).into())
            }
        }
    }

    /// The printer with the ids of who answered.
    fn printed(printer: &Printer, reply: &Reply) -> Printer {
        Printer {
            term: reply.header.term,
            ids: (reply.header.cluster_id, reply.header.member_id),
            ..*printer
        }
    }

    fn keys(
        &mut self,
        name: &str,
        printer: Result<Printer, Failure>,
        out: &mut Output,
    ) -> Result<(), Stop> {
        let line = &self.line;
        let stdin = &self.call.stdin;
        let mut revision = 0;
        let ask = match name {
            "put" => Ask::Write(Request::Put(kv::put(line, stdin)?)),
            "get" => Ask::Range {
                request: kv::get(line)?,
                serializable: line.text("consistency") == Some("s"),
            },
            "del" => Ask::Write(Request::DeleteRange(kv::del(line)?)),
            "txn" if !line.args.is_empty() => {
                return Err(failure(BAD_ARGS, "txn command does not accept argument").into());
            }
            "txn" => {
                let txn = txn::read(self.call.version, stdin, line.on("interactive"), out)?;
                Ask::Write(Request::Txn(txn))
            }
            _ => {
                revision = kv::compaction(line)?;
                let physical = line.on("physical");
                Ask::Write(Request::Compaction(CompactionRequest {
                    revision,
                    physical,
                }))
            }
        };
        let mut printer = printer?;
        too_large(&ask)?;
        let reply = self.ask(ask)?;
        printer = Self::printed(&printer, &reply);
        match reply.body {
            Body::Range(range) => {
                if self.line.on("print-value-only") {
                    if printer.format != Format::Simple {
                        let why = "print-value-only is only for `--write-out=simple`";
                        return Err(failure(BAD_ARGS, why).into());
                    }
                    printer.value_only = true;
                }
                printer.range(out, &range)?;
            }
            Body::Store(Response::Put(put)) => printer.put(out, &put)?,
            Body::Store(Response::DeleteRange(delete)) => printer.delete(out, &delete)?,
            Body::Store(Response::Txn(txn)) => printer.txn(out, &txn)?,
            _ => out.line(format!("compacted revision {revision}")),
        }
        Ok(())
    }

    fn leases(
        &mut self,
        name: &str,
        printer: Result<Printer, Failure>,
        out: &mut Output,
    ) -> Result<(), Stop> {
        let verb = name.rsplit(' ').next().unwrap_or_default();
        let (keys, once) = (self.line.on("keys"), self.line.on("once"));
        let (mut id, mut failed) = (0, "");
        let ask = match verb {
            "grant" => {
                let ttl = lease::ttl(&self.line)?;
                failed = "failed to grant lease";
                Ask::Write(Request::LeaseGrant(LeaseGrantRequest { id: 0, ttl }))
            }
            "list" => Ask::Leases,
            _ => {
                id = lease::named(&self.line, verb)?;
                match verb {
                    "revoke" => {
                        failed = "failed to revoke lease";
                        Ask::Write(Request::LeaseRevoke { id })
                    }
                    "timetolive" => Ask::TimeToLive { id, keys },
                    _ if once => Ask::KeepAlive(id),
                    _ => {
                        let why = "`lease keep-alive` goes on while time passes; `--once` ends";
                        return Err(failure(BAD_ARGS, why).into());
                    }
                }
            }
        };
        let printer = printer?;
        let endpoint = self.endpoints().remove(0);
        let reply = self.try_ask(&endpoint, ask)?.map_err(|why| match failed {
            "" => failure(ERROR, why),
            failed => failure(ERROR, format!("{failed} ({why})")),
        })?;
        let printer = Self::printed(&printer, &reply);
        let revision = reply.header.revision;
        match reply.body {
            Body::Store(Response::LeaseGrant(granted)) => printer.grant(out, &granted)?,
            Body::Store(_) => printer.revoke(out, revision, id)?,
            Body::TimeToLive(left) => printer.time_to_live(out, &left, keys)?,
            Body::Leases(ids) => printer.leases(out, revision, &ids)?,
            Body::KeptAlive(id, Some(ttl)) => printer.keep_alive(out, revision, id, ttl)?,
            _ => {
                let gone = mvcc::Error::LeaseNotFound;
                return Err(failure(super::output::BAD_CONNECTION, gone).into());
            }
        }
        Ok(())
    }
}

/// The client's limit on the size of a request.
const MAX_SENT_BYTES: usize = 2 * 1024 * 1024;

fn too_large(ask: &Ask) -> Result<(), Failure> {
    let len = match ask {
        Ask::Write(Request::Put(put)) => put.wire_len(),
        Ask::Write(Request::Txn(txn)) => txn.wire_len(),
        _ => 0,
    };
    if len <= MAX_SENT_BYTES {
        return Ok(());
    }
    let why = format!(
        "rpc error: code = ResourceExhausted desc = trying to send message larger than max ({len} vs. {MAX_SENT_BYTES})"
    );
    Err(failure(ERROR, why))
}

/// The client library's text for an error: where the server gave no code of its own, it tells the code.
#[must_use]
pub fn library_text(refusal: &Refusal) -> String {
    match refusal.code() {
        2 => format!("rpc error: code = Unknown desc = {refusal}"),
        _ => refusal.to_string(),
    }
}
