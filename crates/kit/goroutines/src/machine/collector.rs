//! The garbage collector: mark and sweep, between two instructions.
//!
//! Nothing moves, so an address, and with it the order of a map, stays the same. A [`Machine`] starts collecting only
//! once all that it has allocated exceeds its budget, so that a smaller run never sees an address twice. When it collects
//! depends only on the accounted sizes, which are the same on every platform.

use std::collections::BTreeSet;
use std::rc::Rc;

use super::budget::Collector;
use super::channel::{CHANNEL_BYTES, Channel};
use super::clock::{TIMER_BYTES, tagged_timer};
use super::detector::SyncPoint;
use super::memory::{BYTES, CELL_BYTES, MAPS, Memory};
use super::{Machine, State, Wait};
use crate::code::HEAP;
use crate::{Limit, Value};

/// The tables whose entries are collected.
#[derive(Clone, Copy, Debug)]
pub(super) enum Table {
    Variables,
    Objects,
    Maps,
    Channels,
    Timers,
}

/// Which entries of each table can be reached.
pub(super) struct Marks([Vec<bool>; 5]);

impl Marks {
    pub(crate) fn has(&self, table: Table, number: usize) -> bool {
        self.0[table as usize][number]
    }

    /// The other entries, the lowest last.
    pub(crate) fn missing(&self, table: Table) -> Vec<usize> {
        let marks = &self.0[table as usize];
        (0..marks.len()).rev().filter(|at| !marks[*at]).collect()
    }

    fn has_address(&self, memory: &Memory, address: usize) -> bool {
        let (table, number) = entry(memory, address);
        self.has(table, number)
    }
}

fn entry(memory: &Memory, address: usize) -> (Table, usize) {
    match address {
        ..HEAP => (Table::Variables, address),
        MAPS..BYTES => (Table::Maps, address - MAPS),
        _ => (Table::Objects, memory.owner(address)),
    }
}

struct Marker<'s> {
    state: &'s State,
    marks: Marks,
    pending: Vec<(Table, usize)>,
    /// The size of what has been reached.
    bytes: u64,
    /// The large immutable values that have been visited, by their place in the host's memory.
    seen: BTreeSet<usize>,
}

impl Marker<'_> {
    fn mark(&mut self, table: Table, number: usize) {
        let mark = self.marks.0[table as usize].get_mut(number);
        if mark.is_some_and(|it| !std::mem::replace(it, true)) {
            self.pending.push((table, number));
        }
    }

    fn address(&mut self, address: usize) {
        let (table, number) = entry(&self.state.memory, address);
        self.mark(table, number);
    }

    fn add(&mut self, bytes: usize) {
        self.bytes += bytes as u64;
    }

    fn values<'v>(&mut self, values: impl IntoIterator<Item = &'v Value>) {
        values.into_iter().for_each(|it| self.value(it));
    }

    fn value(&mut self, value: &Value) {
        self.add(CELL_BYTES);
        match value {
            Value::Int(number) => {
                if let Some(timer) = tagged_timer(*number) {
                    self.mark(Table::Timers, timer);
                }
            }
            Value::Address(address) => self.address(*address),
            Value::Slice(slice) if slice.capacity > 0 => self.address(slice.address),
            Value::Map(map) => self.mark(Table::Maps, *map),
            Value::Channel(channel) => self.mark(Table::Channels, *channel),
            Value::Function(_, captured) => {
                self.add(8 * captured.len());
                captured.iter().for_each(|it| self.address(it.1));
            }
            Value::Fields(cells) if cells.len() < 8 || self.seen.insert(cells.as_ptr().addr()) => {
                self.values(cells.iter());
            }
            Value::Interface(boxed)
                if boxed.weight < 8 || self.seen.insert(Rc::as_ptr(boxed).addr()) =>
            {
                self.value(&boxed.value);
            }
            _ if value.bytes().len() < 256 || self.seen.insert(value.bytes().as_ptr().addr()) => {
                self.add(value.bytes().len());
            }
            _ => {}
        }
    }

    fn roots(&mut self, collector: &Collector) {
        let state = self.state;
        (0..collector.globals.0).for_each(|it| self.mark(Table::Variables, it));
        (0..collector.globals.1).for_each(|it| self.mark(Table::Objects, it));
        for goroutine in &state.goroutines {
            self.values(&*goroutine.stack);
            for frame in &goroutine.frames {
                self.add(3 * CELL_BYTES);
                self.values(frame.deferred.iter().flat_map(|it| &it.1));
                self.values(frame.panic.iter().flat_map(|it| it.values()));
            }
            if let Wait::Group(address, _) = goroutine.wait {
                self.address(address);
            }
        }
        state.waiters.keys().for_each(|it| self.address(*it));
        for (number, channel) in state.channels.iter().enumerate() {
            if channel.is_awaited() {
                self.mark(Table::Channels, number);
            }
        }
        state
            .clock
            .roots()
            .for_each(|it| self.mark(Table::Timers, it));
    }

    fn scan(&mut self, table: Table, number: usize) {
        let (state, memory) = (self.state, &self.state.memory);
        self.add(CELL_BYTES);
        match table {
            Table::Variables => self.value(&memory.variables[number].1),
            Table::Objects => match memory.contents(number) {
                Ok(cells) => self.values(cells),
                Err(bytes) => self.add(bytes),
            },
            Table::Maps => {
                let entries = &memory.maps[number].entries;
                self.add(CELL_BYTES * (3 + entries.len()));
                self.values(entries.iter().flat_map(|(key, value)| [&key.1, value]));
            }
            Table::Channels => {
                let channel = &state.channels[number];
                self.add(CHANNEL_BYTES);
                self.values(channel.values());
                channel
                    .timer
                    .iter()
                    .for_each(|it| self.mark(Table::Timers, *it));
                let children = channel.context.iter().flat_map(|it| &it.children);
                children
                    .filter(|it| !state.channels[**it].is_closed)
                    .for_each(|it| self.mark(Table::Channels, *it));
            }
            Table::Timers => {
                self.add(TIMER_BYTES - 3 * CELL_BYTES);
                self.values(state.clock.values(number));
            }
        }
    }
}

impl Machine<'_> {
    /// Collects if enough has been allocated since the last time, and ends the program if too much is live.
    #[inline]
    pub(super) fn collect_if_due(&mut self, me: usize) {
        let run = &self.state.run;
        if run.collector.is_some_and(|it| run.bytes >= it.due)
            && self.state.ended.is_none()
            && !self.collect()
        {
            let line = self.user_line(me);
            self.raise(me, line, Limit::Memory.into());
        }
    }

    /// Returns whether what is left fits the budget.
    pub(crate) fn collect(&mut self) -> bool {
        self.sweep_stacks();
        // Their addresses may be reused.
        self.state.trailing = Default::default();
        let (state, memory) = (&self.state, &self.state.memory);
        let sizes = [
            memory.variables.len(),
            memory.objects.len(),
            memory.maps.len(),
            state.channels.len(),
            state.clock.timer_count(),
        ];
        let mut marker = Marker {
            state,
            marks: Marks(sizes.map(|it| vec![false; it])),
            pending: Vec::new(),
            bytes: 0,
            seen: BTreeSet::new(),
        };
        marker.roots(state.run.collector.as_ref().expect("it is collecting"));
        while let Some((table, number)) = marker.pending.pop() {
            marker.scan(table, number);
        }
        let Marker { marks, bytes, .. } = marker;
        let entries = sizes.iter().sum::<usize>() + state.goroutines.len();
        self.forget(&marks);
        self.sweep(&marks);
        self.plan_collection(bytes, entries)
    }

    /// Drops what the race detector and the scheduler know about garbage, whose addresses will be reused.
    fn forget(&mut self, marks: &Marks) {
        let (memory, run) = (&self.state.memory, &mut self.state.run.0);
        let is_live = |point| match point {
            SyncPoint::Cell(address) | SyncPoint::Readers(address) => {
                marks.has_address(memory, address)
            }
            SyncPoint::Slot(channel, _) | SyncPoint::Channel(channel) => {
                marks.has(Table::Channels, channel)
            }
            SyncPoint::Timer(timer) => marks.has(Table::Timers, timer),
            SyncPoint::Host | SyncPoint::Output => true,
        };
        if let Some(detector) = run.happens_before() {
            detector.forget(&is_live);
        }
        if let Some(host) = &mut run.host {
            host.stamps.measured_depth = 0;
            host.locks.retain(|it, _| marks.has_address(memory, *it));
        }
    }

    fn sweep(&mut self, marks: &Marks) {
        let state = &mut self.state;
        let mut lanes = state.run.0.host.as_mut().and_then(|it| it.lanes.as_mut());
        state.memory.sweep(marks, |address, cells| {
            if let Some(lanes) = &mut lanes {
                lanes.clear(address, cells);
            }
        });
        state.clock.sweep(marks);
        state.run.free_channels = marks.missing(Table::Channels);
        for (number, channel) in state.channels.iter_mut().enumerate() {
            if !marks.has(Table::Channels, number) {
                *channel = Channel::default();
            } else if let Some(context) = &mut channel.context {
                context
                    .children
                    .retain(|it| marks.has(Table::Channels, *it));
            }
        }
    }
}
