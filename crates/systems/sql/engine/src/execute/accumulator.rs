//! The state of one aggregate call, for all groups at once.

use std::borrow::Cow;
use std::cmp::Ordering;
use std::ops::Range;

use tiny_sort::stable::sort_by;

use super::Context;
use super::key_table::KeyTable;
use super::rows::first_rows;
use super::sums::Sums;
use crate::batch::Batch;
use crate::column::{Column, Values};
use crate::decimal::Decimal;
use crate::error::{Error, Result};
use crate::expr::Expr;
use crate::logical::{AggCall, AggFunc};
use crate::value::{Type, Value, compare_text};

/// TiDB's default `group_concat_max_len`.
const MAX_CONCAT: usize = 1024;

/// Each vector is indexed by group, and only those that the function needs are filled.
pub(crate) struct Accumulator {
    call: AggCall,
    /// Whether the arguments are partial results.
    merges: bool,
    /// The pairs of a group and arguments that a DISTINCT call has seen.
    seen: Option<KeyTable>,
    /// The number of groups.
    total: usize,
    /// The values that counted. Functions other than COUNT and AVG only ask whether a group has any, so they start
    /// counting at the first NULL.
    counts: Option<Vec<i64>>,
    /// An exact sum, in units of the argument's scale.
    exact: Sums,
    float: Vec<f64>,
    /// The least, greatest or first value.
    values: Vec<Value>,
    /// For GROUP_CONCAT, each row's text and then its sort keys.
    rows: Vec<Vec<Vec<Value>>>,
    /// The bytes that values hold outside the vectors.
    heap: u64,
}

impl Accumulator {
    pub(crate) fn new(call: &AggCall, merges: bool) -> Accumulator {
        Accumulator {
            call: call.clone(),
            merges: merges && !call.distinct,
            seen: call.distinct.then(KeyTable::default),
            total: 0,
            counts: matches!(call.func, AggFunc::Count | AggFunc::Avg).then(Vec::new),
            exact: Sums::default(),
            float: Vec::new(),
            values: Vec::new(),
            rows: Vec::new(),
            heap: 0,
        }
    }

    pub(crate) fn memory(&self) -> u64 {
        let words = self.total
            + 2 * self.exact.len()
            + self.float.len()
            + 4 * self.values.len()
            + 3 * self.rows.len();
        8 * words as u64 + self.heap + self.seen.as_ref().map_or(0, KeyTable::memory)
    }

    /// Adds a batch, given the group of each row and the number of groups so far.
    pub(crate) fn update(
        &mut self,
        batch: &Batch,
        groups: &[u32],
        total: usize,
        cx: &mut Context,
    ) -> Result<()> {
        let known = std::mem::replace(&mut self.total, total);
        let is_value = |arg: &Expr| arg.as_constant().is_some_and(|value| !value.is_null());
        if self.call.func == AggFunc::Count
            && self.seen.is_none()
            && self.call.args.iter().all(is_value)
        {
            self.count(groups, None);
            return Ok(());
        }
        let (mut args, mut groups) = (cx.eval(self.call.exprs(), batch)?, Cow::Borrowed(groups));
        let width = self.call.args.len();
        for arg in (0..width).filter(|_| self.call.func != AggFunc::FirstRow) {
            if let Some(nulls) = args[arg].nulls().filter(|nulls| nulls.contains(&true)) {
                let rows: Vec<u32> = (0..)
                    .zip(nulls)
                    .filter(|(_, null)| !**null)
                    .map(|(row, _)| row)
                    .collect();
                keep(&rows, &mut args, &mut groups);
                self.counts.get_or_insert_with(|| vec![1; known]);
            }
        }
        if let Some(seen) = &mut self.seen {
            let mut keys = args[..width].to_vec();
            keys.push(Column::from_ints(
                Type::Int,
                groups.iter().map(|&group| group.into()).collect(),
                None,
            ));
            let (_, first_rows) = seen.insert(&keys, groups.len());
            keep(&first_rows, &mut args, &mut groups);
        }
        self.add(&args, &groups)
    }

    /// Adds rows that all count.
    fn add(&mut self, args: &[Column], groups: &[u32]) -> Result<()> {
        match &self.call.func {
            AggFunc::Count => {}
            AggFunc::Sum | AggFunc::Avg => self.add_to_sums(&args[args.len() - 1], groups)?,
            AggFunc::Min => self.add_to_extremes(&args[0], groups, Ordering::Less),
            AggFunc::Max => self.add_to_extremes(&args[0], groups, Ordering::Greater),
            AggFunc::FirstRow => {
                for row in first_rows(groups, self.values.len()) {
                    self.values.push(args[0].get(row as usize));
                    self.heap += args[0].slice(row as usize..row as usize + 1).bytes();
                }
            }
            AggFunc::GroupConcat { .. } => {
                self.rows.resize(self.total, Vec::new());
                for (row, &group) in groups.iter().enumerate() {
                    self.rows[group as usize]
                        .push(args.iter().map(|column| column.get(row)).collect());
                }
                self.heap += args
                    .iter()
                    .map(|column| column.bytes() + 48 * column.len() as u64)
                    .sum::<u64>();
            }
        }
        let merges = self.merges && matches!(self.call.func, AggFunc::Count | AggFunc::Avg);
        self.count(groups, merges.then(|| args[0].ints()));
        Ok(())
    }

    /// Counts each row once, or as often as its partial count says.
    fn count(&mut self, groups: &[u32], partials: Option<&[i64]>) {
        let Some(counts) = &mut self.counts else {
            return;
        };
        counts.resize(self.total, 0);
        match (&mut counts[..], partials) {
            (counts, Some(partials)) => groups
                .iter()
                .zip(partials)
                .for_each(|(&group, partial)| counts[group as usize] += partial),
            ([only], None) => *only += groups.len() as i64,
            (counts, None) => groups.iter().for_each(|&group| counts[group as usize] += 1),
        }
    }

    fn add_to_sums(&mut self, column: &Column, groups: &[u32]) -> Result<()> {
        let total = self.total;
        if let Values::Double(values) = column.values() {
            self.float.resize(total, 0.0);
            groups
                .iter()
                .zip(values)
                .for_each(|(&group, value)| self.float[group as usize] += value);
            return Ok(());
        }
        let added = match column.values() {
            // It would take 2^64 integers to overflow.
            Values::Int(values) if total == 1 => {
                let sum: i128 = values.iter().map(|&value| i128::from(value)).sum();
                self.exact.add(&[sum], &[0], total)
            }
            Values::Int(values) => self.exact.add(values, groups, total),
            Values::Decimal(units) => self.exact.add(units, groups, total),
            Values::Double(_) | Values::Text(_) | Values::Collated(..) => {
                self.exact.add::<i128>(&[], &[], total)
            }
        };
        added.ok_or_else(|| out_of_range(&self.call))
    }

    fn add_to_extremes(&mut self, column: &Column, groups: &[u32], better: Ordering) {
        self.values.resize(self.total, Value::Null);
        let values = column.values();
        for (row, &group) in groups.iter().enumerate() {
            let best = &mut self.values[group as usize];
            let order = match (values, &*best) {
                (
                    Values::Int(values),
                    Value::Int(best) | Value::Date(best) | Value::DateTime(best),
                ) => values[row].cmp(best),
                (Values::Text(texts), Value::Text(best)) => {
                    compare_text(texts.bytes(row), best.as_bytes())
                }
                (_, Value::Null) => {
                    self.heap += column.slice(row..row + 1).bytes();
                    better
                }
                _ => column.get(row).cmp(best),
            };
            if order == better {
                *best = column.get(row);
            }
        }
    }

    /// The results of some groups.
    pub(crate) fn finish(&mut self, groups: Range<usize>, cx: &mut Context) -> Result<Column> {
        if self.total == 0 {
            // There were no rows, so this is the one group of an aggregation without keys.
            self.counts = Some(vec![0]);
        }
        // Empty if every group has a value.
        let counts = self.counts.as_ref();
        let counts = counts.map_or(&[][..], |counts| &counts[groups.clone()]);
        if self.call.func == AggFunc::Count {
            return Ok(Column::from_ints(Type::Int, counts.to_vec(), None));
        }
        let scale = self.call.args[self.call.args.len() - 1].ty.scale();
        let exact = (groups.end <= self.exact.len()).then(|| self.exact.get(groups.clone()));
        if (&self.call.func, self.call.ty) == (&AggFunc::Sum, Type::Decimal(scale))
            && let Some(sums) = exact
        {
            // Every region finishes every one of its groups, so the common case avoids a `Value` for each.
            let nulls = counts
                .contains(&0)
                .then(|| counts.iter().map(|&count| count == 0).collect());
            return Ok(Column::from_decimals(scale, sums, nulls));
        }
        let mut column = Column::new(self.call.ty);
        for (row, group) in groups.enumerate() {
            let sum = || match &exact {
                Some(sums) => Ok(Value::Decimal(Decimal::new(sums[row], scale))),
                None if self.float[group].is_finite() => Ok(Value::Double(self.float[group])),
                None => Err(out_of_range(&self.call)),
            };
            column.push(&match &self.call.func {
                _ if counts.get(row) == Some(&0) => Value::Null,
                AggFunc::Sum => sum()?,
                AggFunc::Avg => self.call.average(&sum()?, counts[row])?,
                AggFunc::GroupConcat { separator, order } => {
                    let mut rows = std::mem::take(&mut self.rows[group]);
                    sort_by(&mut rows, |a, b| {
                        let keys = order.iter().zip(a[1..].iter().zip(&b[1..]));
                        keys.fold(Ordering::Equal, |so_far, (key, (a, b))| {
                            so_far.then(if key.descending { b.cmp(a) } else { a.cmp(b) })
                        })
                    });
                    let mut text = rows[0][0].to_string();
                    for row in &rows[1..] {
                        if text.len() <= MAX_CONCAT {
                            text.push_str(&format!("{separator}{}", row[0]));
                        }
                    }
                    if text.len() > MAX_CONCAT {
                        text.truncate(text.floor_char_boundary(MAX_CONCAT));
                        cx.warnings.add(1260, || {
                            format!("Some rows were cut by GROUPCONCAT({})", self.call.args[0])
                        });
                    }
                    Value::Text(text)
                }
                _ => std::mem::replace(&mut self.values[group], Value::Null),
            });
        }
        Ok(column)
    }
}

fn keep(rows: &[u32], args: &mut [Column], groups: &mut Cow<[u32]>) {
    args.iter_mut()
        .for_each(|column| *column = column.gather(rows));
    *groups = rows.iter().map(|&row| groups[row as usize]).collect();
}

fn out_of_range(call: &AggCall) -> Error {
    Error::new(
        1690,
        format!(
            "{} value is out of range in '{call}'",
            call.ty.name().to_ascii_uppercase()
        ),
    )
}
