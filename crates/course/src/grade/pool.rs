//! Judges answers in child processes. A thread cannot be stopped, and when it overflows its stack or exhausts memory,
//! it ends its whole process.
//!
//! A child reads a request from each line of its standard input, and writes the result as a line, both in JSON. It serves
//! one answer after another, until it dies or is killed for taking too long.

use std::borrow::Cow;
use std::io::{self, BufRead, BufReader, Write};
use std::process::{Child, ChildStdin, Command, Stdio};
use std::sync::Mutex;
use std::sync::mpsc::{self, Receiver, RecvTimeoutError};
use std::thread;
use std::time::Duration;

use lesson::{Block, Lesson, SavedWork};
use serde::{Deserialize, Serialize};

use super::guard::{Failure, guarded};
use super::judge::{self, Judgement};

/// It carries the lesson, so that a child need not load the course, which could change meanwhile.
#[derive(Serialize, Deserialize)]
struct Request<'a> {
    lesson: Cow<'a, Lesson>,
    challenge: String,
    saved_work: Cow<'a, SavedWork>,
}

/// The main function of a process that [`grade_isolated`](super::grade_isolated) starts. Returns when its input ends.
///
/// # Errors
/// The input is not that of `grade_isolated`, or a pipe broke.
pub fn serve_judge() -> io::Result<()> {
    for line in io::stdin().lines() {
        let request: Request<'static> = serde_json::from_str(&line?)?;
        let result = guarded(Duration::MAX, move || {
            let challenge = request.lesson.blocks.iter().find_map(|block| match block {
                Block::Challenge(it) if it.id == request.challenge => Some(it),
                _ => None,
            });
            let challenge = challenge.expect("the challenge is one of the lesson's");
            judge::mark(&request.lesson, challenge, &request.saved_work)
        });
        writeln!(io::stdout(), "{}", serde_json::to_string(&result)?)?;
    }
    Ok(())
}

/// The judging processes, started on demand.
pub(super) struct Pool<'a> {
    command: &'a (dyn Fn() -> Command + Sync),
    idle: Mutex<Vec<Worker>>,
}

impl<'a> Pool<'a> {
    pub(super) fn new(command: &'a (dyn Fn() -> Command + Sync)) -> Self {
        let idle = Mutex::default();
        Pool { command, idle }
    }

    pub(super) fn judge(
        &self,
        lesson: &Lesson,
        challenge: &str,
        saved_work: &SavedWork,
        time_limit: Duration,
    ) -> Result<Judgement, Failure> {
        let request = Request {
            lesson: Cow::Borrowed(lesson),
            challenge: challenge.to_owned(),
            saved_work: Cow::Borrowed(saved_work),
        };
        let request = serde_json::to_string(&request).expect("a lesson and its work serialise");
        let idle = || self.idle.lock().expect("nothing panics under this lock");
        let waiting = idle().pop();
        let mut worker = match waiting {
            Some(worker) => worker,
            None => Worker::start((self.command)())
                .map_err(|error| Failure::NoProcess(error.to_string()))?,
        };
        let line = worker.ask(&request, time_limit)?;
        let result = serde_json::from_str(&line).map_err(|_| Failure::Died)?;
        idle().push(worker);
        result
    }
}

/// A child process. Dropping it kills it.
struct Worker {
    child: Child,
    input: ChildStdin,
    /// The lines of its output. A pipe cannot be read with a timeout, but a channel can.
    output: Receiver<String>,
}

impl Worker {
    fn start(mut command: Command) -> io::Result<Worker> {
        // The message of a panic may quote a student's text, which must not reach the terminal as it is.
        command
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(Stdio::null());
        let mut child = command.spawn()?;
        let input = child.stdin.take().expect("it is piped");
        let lines = BufReader::new(child.stdout.take().expect("it is piped")).lines();
        let (sender, output) = mpsc::channel();
        let worker = Worker {
            child,
            input,
            output,
        };
        thread::Builder::new().spawn(move || {
            lines
                .map_while(Result::ok)
                .try_for_each(|line| sender.send(line))
        })?;
        Ok(worker)
    }

    fn ask(&mut self, request: &str, time_limit: Duration) -> Result<String, Failure> {
        writeln!(self.input, "{request}").map_err(|_| Failure::Died)?;
        self.output
            .recv_timeout(time_limit)
            .map_err(|error| match error {
                RecvTimeoutError::Timeout => Failure::TimedOut,
                RecvTimeoutError::Disconnected => Failure::Died,
            })
    }
}

impl Drop for Worker {
    fn drop(&mut self) {
        // Both fail only if the process is already gone.
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}
