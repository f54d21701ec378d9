//! Tells a loop that waits without blocking from a long computation.

use super::{MILLISECOND, Task};
use crate::inspect::Spin;
use crate::machine::Machine;

/// The instructions over which polls are counted.
const WINDOW: u64 = 50_000;
/// A goroutine is polling if it polls this often in a window.
const POLLS_MIN: u32 = 10;
const NAP_MAX: i64 = 50 * MILLISECOND;

/// What a goroutine has done since it last blocked.
#[derive(Clone, Debug, Default)]
pub(super) struct Stretch {
    /// `None` while it is blocked.
    since: Option<i64>,
    /// Its work at the start of the current window.
    work: u64,
    current: Polls,
    previous: Polls,
}

#[derive(Clone, Copy, Debug, Default)]
struct Polls {
    all: u32,
    /// The receives from a closed channel.
    closed: u32,
}

impl Stretch {
    pub(super) fn new(now: i64, work: u64) -> Stretch {
        Stretch {
            since: Some(now),
            work,
            ..Stretch::default()
        }
    }

    pub(super) fn block(&mut self) {
        self.since = None;
    }
}

impl Task {
    pub(super) fn block(&mut self, now: i64) {
        self.since = now;
        self.pace.cool();
        self.stretch.block();
    }

    pub(super) fn wake(&mut self, now: i64) {
        if self.stretch.since.is_none() {
            self.stretch = Stretch::new(now, self.work);
        }
    }

    /// Its polls in the last whole window.
    fn polls(&self) -> Polls {
        match self.work - self.stretch.work < 2 * WINDOW {
            true => self.stretch.previous,
            false => Polls::default(),
        }
    }
}

impl Machine<'_> {
    pub(crate) fn track_callers(&mut self) {
        self.host().tracks_callers = true;
    }

    /// Counts an operation that told a goroutine nothing new, or a line of output.
    pub(super) fn note_poll(&mut self, me: usize, is_closed: bool) {
        if !self.seen_host().tracks_callers {
            return;
        }
        let Task { stretch, work, .. } = self.task(me);
        stretch.current.all += 1;
        stretch.current.closed += u32::from(is_closed);
        if *work - stretch.work >= WINDOW {
            (stretch.previous, stretch.work) = (std::mem::take(&mut stretch.current), *work);
        }
    }

    /// A goroutine that is plainly stuck naps for a sixteenth of the time that it has run, so that seconds pass quickly.
    pub(super) fn nap_length(&self, me: usize) -> i64 {
        let host = self.seen_host();
        let task = &host.tasks[me];
        let is_stuck = task.pace.is_spinning || task.polls().closed >= POLLS_MIN;
        match task.stretch.since {
            Some(since) if host.tracks_callers && is_stuck => {
                (self.now().saturating_sub(since) / 16).clamp(MILLISECOND, NAP_MAX)
            }
            _ => MILLISECOND,
        }
    }

    /// A goroutine that is not blocked runs again within a nap. So in a longer gap the host had frozen the process, and nothing spun.
    pub(super) fn skip_freeze(&mut self, gap: i64) {
        let host = self.host();
        if host.tracks_callers && gap > NAP_MAX {
            for task in &mut host.tasks {
                task.stretch.since = task.stretch.since.map(|it| it.saturating_add(gap));
            }
        }
    }

    pub(crate) fn spinner(&self) -> Option<Spin> {
        let tasks = self.seen_host().tasks.iter().enumerate();
        let running = tasks.filter(|(goroutine, task)| {
            task.lock.is_none() && !task.is_probe && self.next_of(*goroutine).is_some()
        });
        let dated = running.filter_map(|(at, task)| Some((task.stretch.since?, at, task)));
        let (since, goroutine, task) = dated.min_by_key(|it| it.0)?;
        Some(Spin {
            since,
            lines: self.user_lines(goroutine, 0),
            is_polling: task.pace.is_spinning || task.polls().all >= POLLS_MIN,
        })
    }
}
