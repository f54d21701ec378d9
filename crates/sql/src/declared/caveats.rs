//! Warns a query whose result can depend on a collation or a type that this engine only stands in for.
//!
//! It follows each such column through the logical plan, and looks at what the query does with its values.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::{Kind, subject};
use crate::batch::ColumnId;
use crate::bind::BoundQuery;
use crate::database::Database;
use crate::difference::{self, Differences};
use crate::expr::{Comparison, Expr, ExprKind, Field, Func};
use crate::logical::{AggFunc, LogicalPlan, Node, SubqueryTest};
use crate::storage::table::Table;
use crate::value::{Type, Value};

/// The functions that compare their text arguments.
const COMPARING: &str =
    "field find_in_set greatest instr least locate nullif position regexp strcmp";

/// A column of a table.
type Origin<'a> = (&'a Rc<Table>, usize);

/// What a query does with a value.
#[derive(Clone, Copy)]
enum Use<'e> {
    /// Returns it.
    Show,
    /// GROUP BY or DISTINCT.
    Group,
    /// ORDER BY.
    Sort,
    /// `=`, `<>` or IN, with all the operands.
    Equal(&'e [Expr]),
    /// `<`, MIN and their like, with all the operands.
    Order(&'e [Expr]),
    /// LIKE, or a function that compares text.
    Search,
    /// Arithmetic, or a conversion to a number.
    Number,
    /// Any other function.
    Function,
}

struct Survey<'a> {
    database: &'a Database,
    /// The table columns from which the values of a plan's column come.
    origins: BTreeMap<u32, Vec<Origin<'a>>>,
    found: Differences,
}

/// The differences that can change a query's result.
pub(crate) fn caveats(query: &BoundQuery, database: &Database) -> Differences {
    let mut survey = Survey {
        database,
        origins: BTreeMap::new(),
        found: Differences::default(),
    };
    survey.plan(&query.plan);
    for (_, id) in &query.columns {
        survey.report(&survey.of(*id), Use::Show);
    }
    survey.found
}

impl<'a> Survey<'a> {
    fn of(&self, id: ColumnId) -> Vec<Origin<'a>> {
        self.origins.get(&id.0).cloned().unwrap_or_default()
    }

    fn pass(&mut self, field: &Field, origins: Vec<Origin<'a>>) {
        merge(self.origins.entry(field.id.0).or_default(), origins);
    }

    fn plan(&mut self, plan: &LogicalPlan) {
        plan.inputs().into_iter().for_each(|input| self.plan(input));
        match &plan.node {
            Node::Scan { table, fields, .. } => {
                let Ok(table) = self.database.stored(&table.name) else {
                    return;
                };
                for (position, field) in fields.iter().enumerate().take(table.details.columns.len())
                {
                    self.pass(field, vec![(table, position)]);
                }
            }
            Node::Selection { conditions, .. } | Node::Join { on: conditions, .. } => {
                for condition in conditions {
                    self.used(condition, Use::Number);
                }
            }
            Node::Projection { exprs, .. } => {
                for (field, expr) in exprs {
                    let origins = self.expr(expr);
                    self.pass(field, origins);
                }
            }
            Node::Aggregation {
                group_by, calls, ..
            } => {
                for (field, expr) in group_by {
                    let origins = self.used(expr, Use::Group);
                    self.pass(field, origins);
                }
                for (field, call) in calls {
                    for arg in &call.args {
                        let origins = self.expr(arg);
                        if call.distinct {
                            self.report(&origins, Use::Group);
                        }
                        match call.func {
                            AggFunc::Count if !call.distinct => self.report_uncomputed(&origins),
                            AggFunc::Count => {}
                            AggFunc::Sum | AggFunc::Avg => self.report(&origins, Use::Number),
                            AggFunc::Min | AggFunc::Max => {
                                self.report(&origins, Use::Order(&[]));
                                self.pass(field, origins);
                            }
                            _ => self.pass(field, origins),
                        }
                    }
                    for key in call.exprs().skip(call.args.len()) {
                        self.used(key, Use::Sort);
                    }
                }
            }
            Node::Sort { keys, .. } => {
                for key in keys {
                    self.used(&key.expr, Use::Sort);
                }
            }
            Node::Union { inputs, fields } => {
                for input in inputs {
                    for (field, id) in fields.iter().zip(input.ids()) {
                        self.pass(field, self.of(id));
                    }
                }
            }
            Node::Apply {
                subquery,
                test,
                output,
                ..
            } => {
                let origins = subquery.ids().first().map_or(Vec::new(), |id| self.of(*id));
                match test {
                    SubqueryTest::Scalar => self.pass(output, origins),
                    SubqueryTest::Exists => {}
                    SubqueryTest::In(needle) => {
                        self.report(&origins, Use::Equal(&[]));
                        self.used(needle, Use::Equal(&[]));
                    }
                }
            }
            Node::Dual { .. } | Node::Limit { .. } => {}
        }
    }

    fn used(&mut self, expr: &Expr, how: Use) -> Vec<Origin<'a>> {
        let origins = self.expr(expr);
        self.report(&origins, how);
        origins
    }

    /// Reports what happens inside an expression, and returns the origins of its value.
    fn expr(&mut self, expr: &Expr) -> Vec<Origin<'a>> {
        let (func, args) = match &expr.kind {
            ExprKind::Column(field) | ExprKind::Outer(field) => return self.of(field.id),
            ExprKind::Constant(_) => return Vec::new(),
            ExprKind::Call(func, args) => (*func, args),
        };
        let mut origins = Vec::new();
        for arg in args {
            merge(&mut origins, self.expr(arg));
        }
        let how = match func {
            Func::Case | Func::Coalesce => return origins,
            Func::IsNull => {
                self.report_uncomputed(&origins);
                return Vec::new();
            }
            Func::Compare(Comparison::Eq | Comparison::Ne) | Func::NullEq | Func::In => {
                Use::Equal(args)
            }
            Func::Compare(_) => Use::Order(args),
            Func::Like => Use::Search,
            Func::Builtin(_) if COMPARING.split(' ').any(|name| name == func.name()) => Use::Search,
            Func::Cast if expr.ty.is_number() => Use::Number,
            Func::Builtin(_) | Func::Cast => Use::Function,
            _ => Use::Number,
        };
        self.report(&origins, how);
        // Text that is computed from a column has the column's collation.
        if expr.ty == Type::Text {
            origins
        } else {
            Vec::new()
        }
    }

    fn report_uncomputed(&mut self, origins: &[Origin]) {
        for &(table, position) in origins {
            if table.details.column(position).is_uncomputed() {
                self.report(&[(table, position)], Use::Show);
            }
        }
    }

    fn report(&mut self, origins: &[Origin], how: Use) {
        for &(table, position) in origins {
            let (declared, column) = (
                table.details.column(position),
                &table.schema.columns[position],
            );
            if let Some((collation, difference)) = declared.other_collation()
                && collates(&declared.kind, how)
            {
                let subject = format!("{} ({collation})", subject(&table.schema, position));
                self.found.add(difference, &subject);
            }
            let Some(difference) = declared.difference(column) else {
                continue;
            };
            let is_short_year = |value: &Value| value.to_string().len() < 3;
            let matters = match (difference, how) {
                (difference::MEMBERS, _) => matches!(how, Use::Sort | Use::Number),
                (difference::YEAR, Use::Equal(operands) | Use::Order(operands)) => operands
                    .iter()
                    .filter_map(Expr::as_constant)
                    .any(is_short_year),
                (difference::YEAR, _) => false,
                (difference::BIT | difference::ZEROFILL, Use::Search | Use::Function) => true,
                (difference::BIT, _) => false,
                (difference::ZEROFILL, _) => matches!(how, Use::Show),
                (difference::JSON, _) => !matches!(how, Use::Show),
                (difference::FLOAT, _) => !matches!(how, Use::Show | Use::Group | Use::Sort),
                (difference::BYTES | difference::TIME | difference::TIME_AS_TEXT, _) => {
                    !matches!(how, Use::Show | Use::Group)
                }
                _ => true,
            };
            if matters {
                self.found
                    .add(difference, &subject(&table.schema, position));
            }
        }
    }
}

/// Whether a collation has a say in this use of a column.
fn collates(kind: &Kind, how: Use) -> bool {
    match (kind, how) {
        (_, Use::Show | Use::Number | Use::Function) => false,
        // An ENUM holds only the declared spellings.
        (Kind::Enum(_), Use::Group | Use::Sort) => false,
        (Kind::Enum(members), Use::Equal([column, constants @ ..])) => {
            let is_member = |expr: &Expr| matches!(expr.as_constant(), Some(Value::Text(text)) if members.contains(text));
            !(column.as_column().is_some() && constants.iter().all(is_member))
        }
        _ => true,
    }
}

fn merge<'a>(origins: &mut Vec<Origin<'a>>, more: Vec<Origin<'a>>) {
    for (table, position) in more {
        if !origins
            .iter()
            .any(|known| known.0.id == table.id && known.1 == position)
        {
            origins.push((table, position));
        }
    }
}
