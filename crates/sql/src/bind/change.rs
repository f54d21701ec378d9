//! UPDATE and DELETE as queries: `SELECT *, the new values, the row id` with the statement's WHERE, ORDER BY and LIMIT.
//!
//! So every new value is computed from the row as it was, as in TiDB and standard SQL. In MySQL, an assignment sees
//! those on its left.

use std::rc::Rc;

use super::from::{ROW_ID, has_row_id, row_id_name};
use super::names::unknown_column;
use super::{BoundQuery, aggregate};
use crate::batch::Batch;
use crate::column::Column;
use crate::declared::{self, Details, Fallback, Mode};
use crate::difference::{self, Differences};
use crate::error::{Error, Result, Span, Warnings};
use crate::schema::{Catalog, TableSchema, same_name};
use crate::syntax::{Assignment, Body, Clause, Edit, Form, Item, Query, Select, Source, Term};
use crate::value::Value;

/// An UPDATE or a DELETE whose names and types are resolved.
pub(crate) struct BoundEdit {
    pub table: Rc<TableSchema>,
    /// Its columns are the table's, a value for each of `targets`, and the handle.
    pub query: BoundQuery,
    pub targets: Vec<Target>,
    details: Rc<Details>,
    mode: Mode,
}

/// A column that an UPDATE assigns.
pub(crate) struct Target {
    pub column: usize,
    /// Whether the value is DEFAULT, and the column has none.
    lacks_default: bool,
    span: Span,
}

pub(crate) fn edit(
    edit: &Edit,
    catalog: &dyn Catalog,
    details: Rc<Details>,
    mode: Mode,
    differences: &mut Differences,
) -> Result<BoundEdit> {
    let table = super::table(&edit.table, catalog)?;
    let mut items = vec![Item::Star(Vec::new(), Span::NONE)];
    let mut targets = Vec::new();
    for assignment in &edit.assignments {
        let column = target(assignment, edit, &table, catalog)?;
        let (schema, declared) = (&table.columns[column], details.column(column));
        let default = schema.default.clone().or(schema.auto.map(|_| 0.into()));
        let lacks_default = assignment.value.is_none() && default.is_none() && schema.not_null;
        let mut now = || {
            differences.add(difference::CLOCK, &declared::subject(&table, column));
            Term::literal(declared::NOW, assignment.span)
        };
        let mut value = match (&assignment.value, declared.default) {
            (Some(_), _) if declared.formula.is_some() => {
                let message = format!(
                    "The value specified for generated column '{}' in table '{}' is not allowed.",
                    schema.name, table.name
                );
                return Err(Error::new(3105, message).at(assignment.span));
            }
            (Some(value), _) if is_now(value) => now(),
            (Some(value), _) => without_aggregates(value)?.clone(),
            (None, Fallback::Now) => now(),
            (None, Fallback::Unknown) => {
                let what = format!("the DEFAULT expression of `{}`", schema.name);
                return Err(Error::unsupported(&what).at(assignment.span));
            }
            (None, Fallback::Constant) => {
                Term::literal(default.unwrap_or(Value::Null), assignment.span)
            }
        };
        let span = value.span;
        if schema.ty.value_type().is_number() {
            value = Term::new(Form::AllDigits, vec![value], span);
        }
        items.push(Item::Term(value, String::new()));
        targets.push(Target {
            column,
            lacks_default,
            span,
        });
    }
    let handle = match has_row_id(&table) {
        true => row_id_name(&table),
        false => &table.columns[table.primary_key[0]].name,
    };
    let handle = Term::new(Form::Column(vec![handle.into()]), Vec::new(), Span::NONE);
    items.push(Item::Term(handle, String::new()));
    for key in edit.order_by.iter().flat_map(|clause| &clause.body) {
        // There is no select list for a position to refer to.
        if let Form::Literal(Value::Int(position)) = without_aggregates(&key.term)?.form {
            return Err(unknown_column(&position.to_string(), "order clause").at(key.term.span));
        }
    }
    let select = Select {
        hints: Vec::new(),
        distinct: None,
        items: Clause {
            body: items,
            span: edit.head,
        },
        from: Some(Source::Table {
            name: edit.table.clone(),
            alias: edit.alias.clone(),
            hints: edit.hints.clone(),
        }),
        filter: edit.filter.clone(),
        group_by: None,
        having: None,
    };
    let query = Query {
        with: Vec::new(),
        body: Body::Select(Box::new(select)),
        order_by: edit.order_by.clone(),
        limit: edit.limit.clone(),
        reads_row_ids: true,
        span: edit.head,
    };
    let mut query = super::query(&query, catalog)?;
    // The statement shows no column, so it deserves only the warnings about what it compares and computes.
    let columns = std::mem::take(&mut query.columns);
    let others = query.warnings.list.iter().filter(|it| it.code != 1235);
    let others = others.map(|it| (it.code, it.message.clone()));
    let mut warnings = Warnings::default();
    for (code, text) in others.chain(catalog.caveats(&query)) {
        warnings.add(code, || text);
    }
    (query.columns, query.warnings) = (columns, warnings);
    for (position, declared) in details.columns.iter().enumerate() {
        if declared.is_uncomputed() && !targets.is_empty() {
            differences.add(
                difference::UNKNOWN_FORMULA,
                &declared::subject(&table, position),
            );
        }
    }
    Ok(BoundEdit {
        query,
        table,
        targets,
        details,
        mode,
    })
}

/// The position of the column that an assignment names.
fn target(
    assignment: &Assignment,
    edit: &Edit,
    table: &TableSchema,
    catalog: &dyn Catalog,
) -> Result<usize> {
    let alias = edit.alias.as_ref().map_or(&table.name, |alias| &alias.text);
    let (qualifier, name) = assignment.column.split_at(assignment.column.len() - 1);
    let mut qualifiers = qualifier.iter().rev().zip([alias, catalog.database()]);
    let is_ours = qualifiers.all(|(written, name)| same_name(written, name));
    let missing = || match same_name(&name[0], ROW_ID) && has_row_id(table) {
        true => Error::unsupported("assigning _tidb_rowid"),
        false => unknown_column(&assignment.column.join("."), "field list"),
    };
    let column = table.column(&name[0]).filter(|_| is_ours);
    column.ok_or_else(|| missing().at(assignment.span))
}

fn is_now(term: &Term) -> bool {
    matches!(&term.form, Form::Function(name) if same_name(name, "NOW"))
}

fn without_aggregates(term: &Term) -> Result<&Term> {
    if let Form::Aggregate(_) = term.form {
        return Err(aggregate::misplaced().at(term.span));
    }
    for arg in &term.args {
        without_aggregates(arg)?;
    }
    Ok(term)
}

impl BoundEdit {
    /// Some of the query's rows as they are stored: the handle, and then all columns.
    pub(crate) fn old_rows(&self, found: &Batch) -> Batch {
        let handle = found.columns.last().into_iter();
        let columns = handle.chain(&found.columns[..self.table.columns.len()]);
        Batch::new(Vec::new(), columns.cloned().collect(), found.rows)
    }

    /// The same rows after the assignments, converted as in strict mode. `before` rows have been seen already.
    pub(crate) fn new_rows(&self, found: &Batch, before: usize) -> Result<Batch> {
        let mut rows = self.old_rows(found);
        let values = &found.columns[self.table.columns.len()..];
        for (target, values) in self.targets.iter().zip(values) {
            let schema = &self.table.columns[target.column];
            let mut column = Column::new(schema.ty.value_type());
            for row in 0..found.rows {
                let value = self.stored(target, &values.get(row), before + row + 1);
                column.push(&value.map_err(|error| error.at(target.span))?);
            }
            rows.columns[target.column + 1] = column;
        }
        self.generate(&mut rows.columns[1..], found.rows)?;
        if !has_row_id(&self.table) {
            rows.columns[0] = rows.columns[self.table.primary_key[0] + 1].clone();
        }
        Ok(rows)
    }

    fn stored(&self, target: &Target, value: &Value, row: usize) -> Result<Value> {
        let (column, declared) = (
            &self.table.columns[target.column],
            self.details.column(target.column),
        );
        if declared.formula.is_some() && !declared.is_uncomputed() {
            Ok(Value::Null)
        } else if target.lacks_default {
            let message = format!("Field '{}' doesn't have a default value", column.name);
            Err(Error::new(1364, message))
        } else if value.is_null() && column.not_null {
            Err(cannot_be_null(&column.name))
        } else {
            declared.convert(column, value, row, self.mode)
        }
    }

    /// Computes the generated columns again.
    fn generate(&self, columns: &mut [Column], rows: usize) -> Result<()> {
        let is_computed = |&position: &usize| {
            let declared = self.details.column(position);
            declared.formula.is_some() && !declared.is_uncomputed()
        };
        let computed: Vec<usize> = (0..columns.len()).filter(is_computed).collect();
        for &position in &computed {
            columns[position] = Column::repeat(columns[position].ty(), &Value::Null, rows);
        }
        self.details.generate(&self.table, columns, self.mode)?;
        for position in computed {
            let schema = &self.table.columns[position];
            if schema.not_null && (0..rows).any(|row| columns[position].is_null(row)) {
                return Err(cannot_be_null(&schema.name));
            }
        }
        Ok(())
    }
}

fn cannot_be_null(column: &str) -> Error {
    Error::new(1048, format!("Column '{column}' cannot be null"))
}
