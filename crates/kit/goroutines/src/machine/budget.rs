//! The budgets of work and memory, and when to collect garbage.

use std::collections::BTreeSet;
use std::rc::Rc;

use super::memory::CELL_BYTES;
use super::{ExecResult, Machine};
use crate::code::Storage;
use crate::{INSTRUCTIONS_MAX, Limit, MEMORY_MAX, Value};

/// The least that is allocated between two collections, in bytes.
const INTERVAL_MIN: usize = 1 << 19;

/// The settings of a machine that collects garbage.
#[derive(Clone, Copy, Debug)]
pub(super) struct Collector {
    /// The total of bytes at which to collect next.
    pub due: usize,
    memory_max: usize,
    /// How many named variables and objects are package-level variables. They come first.
    pub globals: (usize, usize),
    is_eager: bool,
}

impl Machine<'_> {
    /// Removes the limits on steps and instructions. Up to those limits, the run stays the same.
    pub fn lift_limits(&mut self) {
        self.state.run.is_unlimited = true;
    }

    /// Collects garbage at every opportunity from now on, to test the collector.
    pub fn collect_eagerly(&mut self) {
        self.start_collecting(MEMORY_MAX);
        if let Some(collector) = &mut self.state.run.collector {
            (collector.is_eager, collector.due) = (true, 0);
        }
    }

    /// Charges work equivalent to this many instructions.
    pub(super) fn charge(&mut self, instructions: usize) {
        let total = &mut self.state.run.instructions;
        *total = total.saturating_add(instructions).min(2 * INSTRUCTIONS_MAX);
    }

    /// Restarts the count of instructions, so that it never reaches its limit, and returns it.
    pub(super) fn bank_work(&mut self) -> usize {
        let instructions = std::mem::take(&mut self.state.run.instructions);
        self.state.run.banked += instructions as u64;
        instructions
    }

    pub(super) fn is_collecting(&self) -> bool {
        self.state.run.collector.is_some()
    }

    pub(super) fn memory_max(&self) -> usize {
        self.state
            .run
            .collector
            .map_or(MEMORY_MAX, |it| it.memory_max)
    }

    /// Makes the budget apply to live memory, if it does not yet.
    pub(super) fn start_collecting(&mut self, memory_max: usize) {
        if self.is_collecting() {
            return;
        }
        let sites = self
            .program
            .globals
            .iter()
            .map(|it| &self.program.sites[it.0]);
        let variables = sites.filter(|it| it.storage == Storage::Variable).count();
        self.state.clock.start_tagging();
        self.state.run.collector = Some(Collector {
            due: INTERVAL_MIN,
            memory_max,
            globals: (variables, self.program.globals.len() - variables),
            is_eager: false,
        });
    }

    /// After a collection that left `live` bytes in tables of `entries` entries: whether that fits the budget.
    pub(super) fn plan_collection(&mut self, live: u64, entries: usize) -> bool {
        let (run, most) = (&mut self.state.run.0, self.state.memory.extent());
        let collector = run.collector.as_mut().expect("it is collecting");
        let memory_max = collector.memory_max;
        run.bytes = live.min(memory_max as u64) as usize;
        if !collector.is_eager {
            // The allocations in between pay for the next collection.
            let interval = run.bytes.max(8 * entries).max(INTERVAL_MIN);
            collector.due = (run.bytes + interval).min(memory_max + memory_max / 4);
        }
        // Holes that nothing fits into count too, once they dominate.
        live <= memory_max as u64 && most <= 4 * memory_max
    }

    /// Accounts for `bytes` new bytes. Memory is measured only when the running total is well over the budget.
    pub(super) fn reserve(&mut self, bytes: usize) -> ExecResult {
        let memory_max = self.memory_max();
        if bytes > memory_max {
            return Err(Limit::Memory.into());
        }
        self.charge(bytes / 32);
        self.state.run.bytes += bytes;
        if self.is_collecting() {
            // One instruction may allocate without end, and nothing is collected during it.
            if self.state.run.bytes > 4 * memory_max {
                return Err(Limit::Memory.into());
            }
        } else if self.state.run.bytes > MEMORY_MAX + MEMORY_MAX / 4 {
            self.state.run.bytes = self.measure() + bytes;
            if self.state.run.bytes > MEMORY_MAX {
                self.start_collecting(MEMORY_MAX);
            }
        }
        Ok(())
    }

    pub(super) fn sweep_stacks(&mut self) {
        for goroutine in &mut self.state.goroutines {
            goroutine.stack.sweep();
        }
    }

    /// The size of everything that has been allocated, and of the strings and stacks that are in use.
    fn measure(&mut self) -> usize {
        self.sweep_stacks();
        let (state, mut meter) = (&self.state, SizeCounter::default());
        let memory = &state.memory;
        meter.bytes = CELL_BYTES
            * (memory.objects.len() + memory.variables.len() + 4 * memory.maps.len())
            + state.clock.bytes();
        memory
            .variables
            .iter()
            .map(|it| &it.1)
            .chain(memory.heap())
            .for_each(|it| meter.add(it));
        for (key, value) in memory.maps.iter().flat_map(|it| &it.entries) {
            meter.bytes += CELL_BYTES;
            [&key.1, value].into_iter().for_each(|it| meter.add(it));
        }
        meter.bytes += super::channel::CHANNEL_BYTES * state.channels.len();
        state
            .channels
            .iter()
            .flat_map(super::channel::Channel::values)
            .for_each(|it| meter.add(it));
        for goroutine in &state.goroutines {
            meter.bytes += 3 * CELL_BYTES * goroutine.frames.len();
            goroutine.stack.iter().for_each(|it| meter.add(it));
            for (_, call) in goroutine.frames.iter().flat_map(|it| &it.deferred) {
                meter.bytes += 2 * CELL_BYTES;
                call.iter().for_each(|it| meter.add(it));
            }
        }
        self.charge(meter.visits + self.state.goroutines.len());
        meter.bytes
    }
}

/// Adds up the sizes of values, counting shared data once.
#[derive(Default)]
struct SizeCounter {
    bytes: usize,
    visits: usize,
    seen: BTreeSet<usize>,
}

impl SizeCounter {
    fn add(&mut self, value: &Value) {
        self.bytes += CELL_BYTES;
        self.visits += 1;
        match value {
            _ if self.bytes > MEMORY_MAX => self.bytes = MEMORY_MAX + 1,
            Value::Fields(cells) if cells.len() < 8 || self.seen.insert(cells.as_ptr().addr()) => {
                cells.iter().for_each(|it| self.add(it))
            }
            Value::Interface(boxed)
                if boxed.weight < 8 || self.seen.insert(Rc::as_ptr(boxed).addr()) =>
            {
                self.add(&boxed.value)
            }
            Value::Function(_, captured) => self.bytes += 8 * captured.len(),
            _ if value.bytes().len() < 256 || self.seen.insert(value.bytes().as_ptr().addr()) => {
                self.bytes += value.bytes().len()
            }
            _ => {}
        }
    }
}
