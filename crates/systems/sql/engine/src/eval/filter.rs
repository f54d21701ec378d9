//! Evaluates conditions straight to row numbers, without a column of truth values in between.

use super::compare::accepts;
use super::{Evaluator, Rows, nonzero, step};
use crate::batch::Batch;
use crate::column::{Column, Values};
use crate::error::{Result, Warnings};
use crate::expr::{Comparison, Expr, Func};
use crate::value::{Value, compare_text, text_key};

/// The rows of the batch for which all conditions are true, in order. Each condition sees only the rows that passed
/// the ones before it.
pub fn select(conditions: &[Expr], batch: &Batch, warnings: &mut Warnings) -> Result<Vec<u32>> {
    Evaluator { batch, warnings }.filter_all(conditions, Rows::All(batch.rows))
}

impl Evaluator<'_> {
    fn filter_all(&mut self, conditions: &[Expr], rows: Rows) -> Result<Vec<u32>> {
        let Some((first, rest)) = conditions.split_first() else {
            return Ok(keep(rows, None, |_| true));
        };
        let mut passed = self.filter(first, rows)?;
        for condition in rest {
            passed = self.filter(condition, Rows::Only(&passed))?;
        }
        Ok(passed)
    }

    /// Those of `rows` for which the condition is true.
    pub(super) fn filter(&mut self, condition: &Expr, rows: Rows) -> Result<Vec<u32>> {
        if let Some((field, op, constant)) = condition.as_column_comparison()
            && let Some(column) = self.batch.column(field.id)
            && let Some(passed) = against_constant(column, op, constant, rows)
        {
            return Ok(passed);
        }
        if let Some((Func::And, args)) = condition.as_call() {
            return self.filter_all(args, rows);
        }
        // The planner adds this condition for the keys of a join.
        if let Some((Func::Not, [operand])) = condition.as_call()
            && let Some((Func::IsNull, [operand])) = operand.as_call()
            && let Some(column) = operand
                .as_column()
                .and_then(|field| self.batch.column(field.id))
        {
            return Ok(match (rows, column.nulls()) {
                (Rows::All(len), None) => (0..len as u32).collect(),
                (_, nulls) => keep(rows, nulls, |_| true),
            });
        }
        let column = self.exact(condition, rows)?;
        let (truths, step) = (nonzero(&column), step(&column));
        let positions = keep(Rows::All(rows.len()), None, |i| {
            truths[i * step] & !column.is_null(i * step)
        });
        Ok(if let Rows::All(_) = rows {
            positions
        } else {
            rows.pick(&positions)
        })
    }
}

/// The most common condition. It reads the column in place, even if only some rows are left.
fn against_constant(
    column: &Column,
    op: Comparison,
    constant: &Value,
    rows: Rows,
) -> Option<Vec<u32>> {
    let (nulls, accepts) = (column.nulls(), accepts(op));
    Some(match (column.values(), constant) {
        (
            Values::Int(values),
            &(Value::Int(n) | Value::Date(n) | Value::DateTime(n) | Value::Instant(n, _)),
        ) => {
            // Every operator asks whether the value is inside or outside a range, which is one unsigned comparison.
            let (low, high) = match op {
                Comparison::Eq | Comparison::Ne => (n, n),
                Comparison::Ge | Comparison::Lt => (n, i64::MAX),
                Comparison::Le | Comparison::Gt => (i64::MIN, n),
            };
            let inside = matches!(op, Comparison::Eq | Comparison::Ge | Comparison::Le);
            let width = high.wrapping_sub(low) as u64;
            keep(rows, nulls, |row| {
                (values[row].wrapping_sub(low) as u64 <= width) == inside
            })
        }
        (Values::Decimal(units), Value::Decimal(n)) if n.scale == column.ty().scale() => {
            keep(rows, nulls, |row| accepts(units[row].cmp(&n.units)))
        }
        (Values::Text(texts), Value::Text(text))
            if matches!(op, Comparison::Eq | Comparison::Ne) =>
        {
            let (key, equal) = (text_key(text.as_bytes()), op == Comparison::Eq);
            // Texts are short, so comparing byte by byte is faster than calling memcmp.
            let same = |other: &[u8]| {
                other.len() == key.len() && other.iter().zip(key).all(|(a, b)| a == b)
            };
            keep(rows, nulls, |row| same(text_key(texts.bytes(row))) == equal)
        }
        (Values::Text(texts), Value::Text(text)) => keep(rows, nulls, |row| {
            accepts(compare_text(texts.bytes(row), text.as_bytes()))
        }),
        _ => return None,
    })
}

/// The rows that pass `test` and are not NULL. Every row is written and only those that pass are counted, because a
/// branch here would be mispredicted for half the rows.
#[inline]
fn keep(rows: Rows, nulls: Option<&[bool]>, test: impl Fn(usize) -> bool) -> Vec<u32> {
    let mut passed = vec![0; rows.len()];
    let mut count = 0;
    let mut visit = |row: u32| {
        passed[count] = row;
        count += usize::from(test(row as usize) & !nulls.is_some_and(|nulls| nulls[row as usize]));
    };
    match rows {
        Rows::All(len) => (0..len as u32).for_each(visit),
        Rows::Only(rows) => rows.iter().for_each(|&row| visit(row)),
    }
    passed.truncate(count);
    passed
}
