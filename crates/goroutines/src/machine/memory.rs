//! Memory: named variables, the heap and maps; what is shared; and the memory budget.
//!
//! A heap object is private to the goroutine that allocated it until it is *published*: passed to `go`, sent on a channel, or stored
//! in shared memory. Accesses to private memory are not steps, since no other goroutine could tell when they happen.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use super::{ExecResult, Machine};
use crate::code::{HEAP, Storage};
use crate::digest::Ignored;
use crate::types::{Kind, Type};
use crate::{Limit, MEMORY_MAX, Value};

/// The size of a cell in the memory budget.
pub(super) const CELL_BYTES: usize = 24;
pub const CELLS_MAX: usize = MEMORY_MAX / CELL_BYTES;
/// For the race detector, a map is one cell at this address plus its number.
pub(super) const MAPS: usize = 1 << 28;

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Memory {
    pub variables: Vec<(Rc<str>, Value)>,
    pub kinds: Ignored<Vec<Type>>,
    heap: Vec<Value>,
    /// The object that each cell of the heap belongs to.
    owners: Ignored<Vec<u32>>,
    pub objects: Vec<Object>,
    pub maps: Vec<Map>,
    /// How many objects each site has allocated.
    counts: Ignored<BTreeMap<usize, usize>>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Object {
    /// Its cells in the heap.
    pub cells: (usize, usize),
    pub site: usize,
    /// Its number among the objects from that site, from 1.
    ordinal: Ignored<usize>,
    pub is_shared: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Map {
    /// Keyed by the key's hash, then the key, so that iteration order is fixed but not sorted.
    pub entries: BTreeMap<(u64, Value), Value>,
    pub site: usize,
    pub is_shared: bool,
}

impl Machine<'_> {
    pub(super) fn allocate_globals(&mut self) -> ExecResult {
        for (site, first) in &self.program.globals {
            self.allocate(*site, 1, first.as_ref().map_or(&[], Value::cells))?;
        }
        Ok(())
    }

    /// Allocates `count` values at a site, and returns their address. The cells after `first` are zero.
    pub(super) fn allocate(
        &mut self,
        site: usize,
        count: usize,
        first: &[Value],
    ) -> ExecResult<usize> {
        let (types, allocation) = (&self.program.types, &self.program.sites[site]);
        let size = types.cells(allocation.kind);
        self.reserve(
            size.saturating_mul(count)
                .saturating_add(1)
                .saturating_mul(CELL_BYTES),
        )?;
        let is_shared = matches!(allocation.storage, Storage::Variable | Storage::Shared);
        if is_shared {
            first.iter().for_each(|value| self.publish(value));
        }
        let memory = &mut self.state.memory;
        if allocation.storage == Storage::Variable {
            memory.variables.push((
                allocation.name.clone(),
                first
                    .first()
                    .cloned()
                    .unwrap_or_else(|| types.zero(allocation.kind)),
            ));
            memory.kinds.push(allocation.kind);
            return Ok(memory.variables.len() - 1);
        }
        let start = memory.heap.len();
        if count > 0 {
            memory.heap.extend_from_slice(first);
            types.fill_many(
                allocation.kind,
                count - first.len() / size,
                &mut memory.heap,
            );
            memory
                .owners
                .resize(memory.heap.len(), memory.objects.len() as u32);
            let ordinal = memory.counts.entry(site).or_default();
            *ordinal += 1;
            memory.objects.push(Object {
                cells: (start, memory.heap.len()),
                site,
                ordinal: Ignored(*ordinal),
                is_shared,
            });
        }
        Ok(HEAP + start)
    }

    pub(super) fn cells(&self, address: usize, count: usize) -> &[Value] {
        match address.checked_sub(HEAP) {
            _ if count == 0 => &[],
            Some(start) => &self.state.memory.heap[start..start + count],
            None => std::slice::from_ref(&self.state.memory.variables[address].1),
        }
    }

    pub(super) fn cell(&self, address: usize) -> &Value {
        &self.cells(address, 1)[0]
    }

    pub(super) fn cell_mut(&mut self, address: usize) -> &mut Value {
        match address.checked_sub(HEAP) {
            Some(at) => &mut self.state.memory.heap[at],
            None => &mut self.state.memory.variables[address].1,
        }
    }

    pub(super) fn load(&mut self, address: usize, kind: Type) -> ExecResult<Value> {
        let count = self.program.types.cells(kind);
        self.reserve(CELL_BYTES * (count - 1))?;
        Ok(Value::of_cells(self.cells(address, count)))
    }

    /// A new value from the cells of another.
    pub(super) fn copy_out(&mut self, cells: &[Value]) -> ExecResult<Value> {
        self.reserve(CELL_BYTES * (cells.len() - 1))?;
        Ok(Value::of_cells(cells))
    }

    pub(super) fn zero(&mut self, kind: Type) -> ExecResult<Value> {
        self.reserve(CELL_BYTES * self.program.types.cells(kind))?;
        Ok(self.program.types.zero(kind))
    }

    /// A new string from these parts.
    pub(super) fn string(&mut self, parts: &[&[u8]]) -> ExecResult<Value> {
        self.reserve(parts.iter().map(|it| it.len()).sum::<usize>() + CELL_BYTES)?;
        Ok(Value::string(&parts.concat()))
    }

    pub(super) fn store(&mut self, address: usize, cells: &[Value]) {
        self.state.run.has_progressed = true;
        self.charge(cells.len());
        if !cells.is_empty() && self.is_published(address) {
            cells.iter().for_each(|value| self.publish(value));
        }
        for (at, value) in cells.iter().enumerate() {
            self.cell_mut(address + at).clone_from(value);
        }
    }

    fn object(&self, address: usize) -> &Object {
        let memory = &self.state.memory;
        &memory.objects[memory.owners[address - HEAP] as usize]
    }

    fn is_published(&self, address: usize) -> bool {
        match address {
            ..HEAP => true,
            MAPS.. => self.state.memory.maps[address - MAPS].is_shared,
            _ => self.object(address).is_shared,
        }
    }

    /// Whether an access to this address is a step.
    pub(super) fn is_shared(&self, address: usize) -> bool {
        address < HEAP || self.state.run.is_concurrent && self.is_published(address)
    }

    /// Marks everything that can be reached from a value as shared.
    pub(super) fn publish(&mut self, value: &Value) {
        let mut pending = Vec::new();
        self.state.run.instructions += references(value, &mut pending).min(1 << 24);
        while let Some(address) = pending.pop() {
            if self.is_published(address) || self.state.run.instructions > crate::INSTRUCTIONS_MAX {
                continue;
            }
            let Memory {
                heap,
                owners,
                objects,
                maps,
                ..
            } = &mut self.state.memory;
            let mut scan = |value: &Value| {
                if self.state.run.instructions <= crate::INSTRUCTIONS_MAX {
                    self.state.run.instructions += references(value, &mut pending);
                }
            };
            if let Some(map) = address.checked_sub(MAPS) {
                maps[map].is_shared = true;
                maps[map]
                    .entries
                    .iter()
                    .flat_map(|(key, value)| [&key.1, value])
                    .for_each(&mut scan);
            } else {
                let object = &mut objects[owners[address - HEAP] as usize];
                object.is_shared = true;
                heap[object.cells.0..object.cells.1].iter().for_each(scan);
            }
        }
        self.charge(0);
    }

    /// Accounts for `bytes` new bytes. Live memory is measured only when the running total is well over the budget.
    pub(super) fn reserve(&mut self, bytes: usize) -> ExecResult {
        if bytes > MEMORY_MAX {
            return Err(Limit::Memory.into());
        }
        self.charge(bytes / 32);
        self.state.run.bytes += bytes;
        if self.state.run.bytes > MEMORY_MAX + MEMORY_MAX / 4 {
            self.state.run.bytes = self.measure() + bytes;
            if self.state.run.bytes > MEMORY_MAX {
                return Err(Limit::Memory.into());
            }
        }
        Ok(())
    }

    fn measure(&mut self) -> usize {
        let (state, mut meter) = (&self.state, SizeCounter::default());
        let memory = &state.memory;
        meter.bytes = CELL_BYTES
            * (memory.objects.len() + memory.variables.len() + 4 * memory.maps.len())
            + state.clock.bytes();
        memory
            .variables
            .iter()
            .map(|it| &it.1)
            .chain(&memory.heap)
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

    /// The name that steps show for an address: `n`, `c.mu`, `jobs[2].id`. The name goes no deeper than a value of type
    /// `wanted`.
    pub(super) fn name(&self, address: usize, wanted: Option<Type>) -> Rc<str> {
        let (types, sites) = (&self.program.types, &self.program.sites);
        let object = match address {
            ..HEAP => return self.state.memory.variables[address].0.clone(),
            MAPS.. => {
                return sites[self.state.memory.maps[address - MAPS].site]
                    .name
                    .clone();
            }
            _ => self.object(address),
        };
        let site = &sites[object.site];
        let (mut name, mut kind, mut offset) = (
            site.name.to_string(),
            site.kind,
            address - HEAP - object.cells.0,
        );
        if site.storage == Storage::Elements {
            name += &format!("[{}]", offset / types.cells(kind));
            offset %= types.cells(kind);
        } else if *object.ordinal > 1 {
            name += &format!("#{}", *object.ordinal);
        }
        while Some(kind) != wanted && !types.is_library_struct(kind) {
            match &**types.kind(kind) {
                Kind::Struct(fields) if !fields.is_empty() => {
                    let offsets = &types[kind].layout.offsets;
                    let at = offsets.partition_point(|it| *it <= offset) - 1;
                    name += &format!(".{}", fields[at].name);
                    (kind, offset) = (fields[at].kind, offset - offsets[at]);
                }
                Kind::Array(1.., element) => {
                    name += &format!("[{}]", offset / types.cells(*element));
                    (kind, offset) = (*element, offset % types.cells(*element));
                }
                _ => break,
            }
        }
        name.into()
    }

    /// The name of the object that contains an address.
    pub(super) fn object_name(&self, address: usize) -> Rc<str> {
        match address {
            HEAP..MAPS => self.program.sites[self.object(address).site].name.clone(),
            _ => self.name(address, None),
        }
    }
}

/// Collects the addresses in a value, and returns how many values it visited.
fn references(value: &Value, addresses: &mut Vec<usize>) -> usize {
    match value {
        Value::Address(address @ HEAP..) => addresses.push(*address),
        Value::Slice(slice) if slice.capacity > 0 => addresses.push(slice.address),
        Value::Map(map) => addresses.push(MAPS + map),
        Value::Function(_, captured) => addresses.extend(captured.iter().map(|it| it.1)),
        Value::Interface(boxed) => return references(&boxed.value, addresses),
        Value::Fields(cells) => {
            let mut visits = 0;
            for cell in cells.iter() {
                if visits < CELLS_MAX * 4 {
                    visits += references(cell, addresses);
                }
            }
            return visits;
        }
        _ => {}
    }
    1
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
