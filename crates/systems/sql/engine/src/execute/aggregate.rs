//! Aggregation: number the groups, then update each call's state by those numbers.
//!
//! Groups come out in the order in which they first appeared, so a sorted input gives a sorted output, and StreamAgg
//! shares this code with HashAgg.

use super::accumulator::Accumulator;
use super::key_table::KeyTable;
use super::{Context, Operator, Pull, Stream};
use crate::batch::{Batch, ColumnId};
use crate::error::Result;
use crate::expr::{Expr, Field};
use crate::physical::Aggregate;
use crate::storage::keyspace::PAGE_ROWS;

pub(crate) struct Aggregation {
    id: u32,
    input: Stream,
    keys: Vec<(Field, Expr)>,
    table: KeyTable,
    /// The keys of each group.
    groups: Batch,
    accumulators: Vec<(ColumnId, Accumulator)>,
    emitted: usize,
}

impl Aggregation {
    pub(crate) fn new(id: u32, plan: &Aggregate, input: Stream) -> Aggregation {
        let accumulators = plan
            .calls
            .iter()
            .map(|(field, call)| (field.id, Accumulator::new(call, plan.whole.is_some())));
        // Without keys there is one group, even if there are no rows.
        let groups = Batch {
            rows: plan.keys.is_empty().into(),
            ..Batch::default()
        };
        Aggregation {
            id,
            input,
            keys: plan.keys.clone(),
            table: KeyTable::default(),
            groups,
            accumulators: accumulators.collect(),
            emitted: 0,
        }
    }

    fn consume(&mut self, batch: &Batch, cx: &mut Context) -> Result<()> {
        let keys = cx.eval(self.keys.iter().map(|(_, expr)| expr), batch)?;
        let (numbers, first_rows) = self.table.insert(&keys, batch.rows);
        if self.table.len() > self.groups.rows {
            let keys = Batch::new(
                self.keys.iter().map(|(field, _)| field.id).collect(),
                keys,
                batch.rows,
            );
            self.groups.append(&keys.gather(&first_rows));
        }
        let mut memory = if self.keys.is_empty() {
            0
        } else {
            self.table.memory() + self.groups.bytes()
        };
        for (_, accumulator) in &mut self.accumulators {
            accumulator.update(batch, &numbers, self.groups.rows, cx)?;
            memory += accumulator.memory();
        }
        cx.hold(self.id, memory)
    }
}

impl Operator for Aggregation {
    fn pull(&mut self, cx: &mut Context) -> Result<Pull> {
        match self.input.pull(cx)? {
            Pull::Rows(batch) => self.consume(&batch, cx).map(|()| Pull::Busy),
            Pull::Busy => Ok(Pull::Busy),
            Pull::Done if self.emitted == self.groups.rows => Ok(Pull::Done),
            Pull::Done => {
                let groups = self.emitted..self.groups.rows.min(self.emitted + PAGE_ROWS);
                self.emitted = groups.end;
                let mut batch = self.groups.slice(groups.clone());
                for (id, accumulator) in &mut self.accumulators {
                    batch.push(*id, accumulator.finish(groups.clone(), cx)?);
                }
                Ok(Pull::Rows(batch))
            }
        }
    }
}
