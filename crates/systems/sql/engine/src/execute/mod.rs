//! The executor: a tree of operators, each of which pulls batches of columns from its inputs.
//!
//! One pull does a bounded amount of work. An operator that needs all of its input first, such as a sort, takes one
//! batch per pull and answers [`Pull::Busy`] meanwhile. So the caller can pause or stop a query between any two pulls.
//!
//! Everything runs on one thread. Operators record what each task and worker would have done in a [`Counter`], from
//! which [`crate::simulate`] derives the times.

mod accumulator;
mod aggregate;
mod apply;
mod dense_keys;
mod hashed_keys;
mod join;
mod key_table;
mod read;
mod rows;
mod simple;
mod sort;
mod sums;
mod task;
mod workers;

pub(crate) use read::Read;
pub(crate) use task::Request;
pub(crate) use workers::JoinWork;

use crate::batch::{Batch, ColumnId};
use crate::column::Column;
use crate::error::{Error, Result, Warnings};
use crate::expr::Expr;
use crate::physical::{Op, Physical};
use crate::report::{Progress, Trace};
use crate::settings::{Settings, Variable};
use crate::storage::cluster::Cluster;

pub(crate) trait Operator {
    fn pull(&mut self, cx: &mut Context) -> Result<Pull>;
}

pub(crate) enum Pull {
    Rows(Batch),
    /// No rows yet: pull again.
    Busy,
    Done,
}

/// What the operators of one query share.
pub(crate) struct Context {
    pub settings: Settings,
    pub cluster: Cluster,
    pub warnings: Warnings,
    /// By operator id.
    pub counters: Vec<Counter>,
    pub progress: Progress,
    pub max_processed: u64,
    /// The sum of [`Counter::memory`].
    pub memory: u64,
    /// Whether a storage node is at work, whose memory does not count towards the SQL server's quota.
    pub on_storage: bool,
    pub trace: Trace,
}

/// What one operator has done, over all the times that it ran.
#[derive(Default)]
pub(crate) struct Counter {
    pub rows: u64,
    pub memory: u64,
    /// For a reader, one entry each time that it ran.
    pub reads: Vec<Read>,
    pub join: JoinWork,
}

impl Context {
    /// Counts handled rows against the query's budget.
    fn spend(&mut self, rows: u64) -> Result<()> {
        self.progress.rows_processed += rows;
        if self.progress.rows_processed > self.max_processed {
            let limit = self.max_processed;
            return Err(Error::other(format!(
                "The query was stopped because its operators handled more than {limit} rows"
            )));
        }
        Ok(())
    }

    /// Notes that an operator holds this many bytes now.
    fn hold(&mut self, operator: u32, bytes: u64) -> Result<()> {
        if !self.on_storage {
            let peak = &mut self.counters[operator as usize].memory;
            self.memory += bytes.saturating_sub(*peak);
            *peak = bytes.max(*peak);
        }
        self.check_memory(0)
    }

    /// Fails if the operators and `more` bytes exceed the quota. TiDB would first try to spill to disk.
    pub(crate) fn check_memory(&self, more: u64) -> Result<()> {
        if self.memory + more > self.settings.number(Variable::MemoryQuota) as u64 {
            let message = "Your query has been cancelled due to exceeding the allowed memory limit for a single SQL query. \
                Please try narrowing your query scope or increase the tidb_mem_quota_query limit and try again.";
            return Err(Error::new(8175, message));
        }
        Ok(())
    }

    fn eval<'a>(
        &mut self,
        exprs: impl IntoIterator<Item = &'a Expr>,
        batch: &Batch,
    ) -> Result<Vec<Column>> {
        exprs
            .into_iter()
            .map(|expr| expr.eval(batch, &mut self.warnings))
            .collect()
    }
}

/// A running operator. Its batches are never empty, and have exactly the plan's output columns.
pub(crate) struct Stream {
    id: u32,
    output: Vec<ColumnId>,
    /// `None` once it is done, which frees its memory.
    operator: Option<Box<dyn Operator>>,
}

impl Stream {
    /// Starts a plan of the SQL server.
    pub(crate) fn new(plan: &Physical) -> Stream {
        Stream::over(plan, &mut None)
    }

    /// Starts a plan. If it is a storage node's, `scan` stands for its scan.
    fn over(plan: &Physical, scan: &mut Option<Box<dyn Operator>>) -> Stream {
        let mut input = |position: usize| Stream::over(&plan.inputs[position], scan);
        let operator: Box<dyn Operator> = match &plan.op {
            Op::Scan(_) => scan.take().expect("only a task starts a scan"),
            Op::Reader => Box::new(read::Reader::new(plan.id, &plan.inputs[0])),
            Op::IndexLookUp { keep_order, limit } => {
                Box::new(read::IndexLookUp::new(plan, *keep_order, *limit))
            }
            Op::IndexMerge => Box::new(read::IndexLookUp::new(plan, false, None)),
            Op::Evaluated(_) => {
                unreachable!("its inputs run one after the other, as plans of their own")
            }
            Op::PointGet => Box::new(input(0)),
            Op::Dual(rows) => Box::new(simple::Once(Some(Batch {
                rows: *rows,
                ..plan.empty()
            }))),
            Op::Selection(conditions) => Box::new(simple::Selection {
                input: input(0),
                conditions: conditions.clone(),
                output: ids(plan),
            }),
            Op::Projection(exprs) => Box::new(simple::Projection {
                input: input(0),
                exprs: exprs.clone(),
            }),
            Op::Limit(window) => Box::new(simple::Limit {
                input: input(0),
                window: *window,
            }),
            Op::Union(sources) => Box::new(simple::Union {
                inputs: (0..sources.len()).map(input).zip(sources.clone()).collect(),
                output: ids(plan),
            }),
            Op::Aggregate(aggregate) => {
                Box::new(aggregate::Aggregation::new(plan.id, aggregate, input(0)))
            }
            Op::Sort(keys, window) => Box::new(sort::Sort::new(plan.id, keys, *window, input(0))),
            Op::HashJoin(join) => Box::new(join::HashJoin::new(
                plan,
                join.clone(),
                input(0),
                plan.inputs[0].empty(),
                input(1),
            )),
            Op::IndexJoin(join, key) => Box::new(apply::IndexJoin::new(plan, join, *key, input(0))),
            Op::Apply {
                test,
                result,
                correlated,
            } => Box::new(apply::Apply::new(plan, test, result, *correlated, input(0))),
        };
        Stream {
            id: plan.id,
            output: ids(plan),
            operator: Some(operator),
        }
    }

    /// A stream of one batch that has been counted already. No operator has the id 0.
    fn of(batch: Batch) -> Stream {
        Stream {
            id: 0,
            output: batch.ids.clone(),
            operator: Some(Box::new(simple::Once(Some(batch)))),
        }
    }
}

impl Operator for Stream {
    fn pull(&mut self, cx: &mut Context) -> Result<Pull> {
        let Some(operator) = &mut self.operator else {
            return Ok(Pull::Done);
        };
        Ok(match operator.pull(cx)? {
            Pull::Rows(batch) if batch.rows > 0 => {
                cx.counters[self.id as usize].rows += batch.rows as u64;
                cx.spend(batch.rows as u64)?;
                Pull::Rows(if batch.ids == self.output {
                    batch
                } else {
                    project(&batch, &self.output)
                })
            }
            Pull::Rows(_) | Pull::Busy => Pull::Busy,
            Pull::Done => {
                self.operator = None;
                Pull::Done
            }
        })
    }
}

fn ids(plan: &Physical) -> Vec<ColumnId> {
    plan.output.iter().map(|field| field.id).collect()
}

/// Those of the columns `ids` that a batch has, in that order.
pub(crate) fn project(batch: &Batch, ids: &[ColumnId]) -> Batch {
    let (ids, columns) = ids
        .iter()
        .filter_map(|&id| Some((id, batch.column(id)?.clone())))
        .unzip();
    Batch::new(ids, columns, batch.rows)
}
