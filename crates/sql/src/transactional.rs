//! The statements of a transaction on one table at a time, in PostgreSQL's or MySQL's spelling.
//!
//! The `transactions` engine runs these. They come from the same parser as [`crate::statement`], and the tree does not
//! record which dialect it was written in, so one statement can run under either database's rules.

pub use crate::expr::{Arithmetic, Comparison};
pub use crate::parse::transactional::parse;
use crate::schema::ColumnSchema;
use crate::value::Value;

/// How a statement is spelt.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Dialect {
    /// PostgreSQL, with `psql`'s `\gset` and `:name`.
    Postgres,
    /// MySQL and MariaDB, with `INTO @name`.
    MySql,
}

/// Why a text is not a statement.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum ParseError {
    /// A mistake, with the token at which parsing stopped and the text from there on.
    Syntax(String, String),
    /// Valid SQL that has no place in this tree, by name.
    Unsupported(String),
}

/// A statement and its subqueries.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Parsed {
    /// Each comes after those that it contains. Expressions refer to them by position.
    pub subqueries: Vec<Select>,
    /// The statement itself.
    pub statement: Statement,
}

/// An isolation level.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Level {
    /// READ UNCOMMITTED.
    ReadUncommitted,
    /// READ COMMITTED.
    ReadCommitted,
    /// REPEATABLE READ.
    RepeatableRead,
    /// SERIALIZABLE.
    Serializable,
}

impl Level {
    /// From the weakest to the strongest.
    pub const ALL: [Level; 4] = [
        Level::ReadUncommitted,
        Level::ReadCommitted,
        Level::RepeatableRead,
        Level::Serializable,
    ];

    /// The name in SQL.
    pub fn name(self) -> &'static str {
        [
            "READ UNCOMMITTED",
            "READ COMMITTED",
            "REPEATABLE READ",
            "SERIALIZABLE",
        ][self as usize]
    }

    /// The level with a name, in any case, whose words may be joined by a hyphen.
    pub fn named(name: &str) -> Option<Level> {
        let name = name.replace('-', " ");
        Level::ALL
            .into_iter()
            .find(|level| level.name().eq_ignore_ascii_case(&name))
    }
}

/// What BEGIN and SET TRANSACTION can choose. `None` keeps the default.
#[derive(Clone, Copy, Debug, Default)]
#[non_exhaustive]
pub struct Modes {
    /// ISOLATION LEVEL.
    pub level: Option<Level>,
    /// READ ONLY or READ WRITE.
    pub read_only: Option<bool>,
    /// WITH CONSISTENT SNAPSHOT.
    pub snapshot: bool,
    /// DEFERRABLE or NOT DEFERRABLE.
    pub deferrable: Option<bool>,
}

/// PostgreSQL's table lock modes, from the weakest to the strongest.
pub const TABLE_LOCKS: [&str; 8] = [
    "ACCESS SHARE",
    "ROW SHARE",
    "ROW EXCLUSIVE",
    "SHARE UPDATE EXCLUSIVE",
    "SHARE",
    "SHARE ROW EXCLUSIVE",
    "EXCLUSIVE",
    "ACCESS EXCLUSIVE",
];

/// One statement.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub enum Statement {
    /// SELECT, and `SET @name = value`.
    Select(Select),
    /// INSERT.
    Insert(Insert),
    /// UPDATE, or without assignments DELETE.
    Edit(Edit),
    /// BEGIN or START TRANSACTION.
    Begin(Modes),
    /// COMMIT.
    Commit,
    /// ROLLBACK.
    Rollback,
    /// SAVEPOINT.
    Savepoint(String),
    /// ROLLBACK TO SAVEPOINT.
    RollbackTo(String),
    /// RELEASE SAVEPOINT.
    Release(String),
    /// SET TRANSACTION, for one transaction.
    SetTransaction(Modes),
    /// SET SESSION TRANSACTION or SET SESSION CHARACTERISTICS, for all later ones.
    SetSession(Modes),
    /// SET of a setting, whose name is in lower case.
    Set(String, Value),
    /// SHOW of a setting.
    Show(String),
    /// XA START.
    XaStart(String),
    /// XA END.
    XaEnd(String),
    /// XA RECOVER.
    XaRecover,
    /// PREPARE TRANSACTION or XA PREPARE.
    Prepare(String),
    /// COMMIT PREPARED or XA COMMIT.
    CommitPrepared(String),
    /// XA COMMIT .. ONE PHASE.
    CommitOnePhase(String),
    /// ROLLBACK PREPARED or XA ROLLBACK.
    RollbackPrepared(String),
    /// LOCK TABLE, with a position in [`TABLE_LOCKS`], and whether it has NOWAIT.
    LockTable(String, usize, bool),
    /// MySQL's LOCK TABLES, with `true` for WRITE.
    LockTables(Vec<(String, bool)>),
    /// UNLOCK TABLES.
    UnlockTables,
    /// CREATE TABLE.
    CreateTable(Table),
    /// CREATE INDEX on a table.
    CreateIndex(String, Index),
    /// DROP TABLE, and whether it has IF EXISTS.
    DropTable(Vec<String>, bool),
    /// TRUNCATE.
    Truncate(String),
}

/// A query of at most one table.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Select {
    /// The rows that it reads.
    pub source: Source,
    /// DISTINCT.
    pub distinct: bool,
    /// The select list.
    pub items: Vec<Item>,
    /// GROUP BY.
    pub group_by: Vec<Expr>,
    /// HAVING.
    pub having: Option<Expr>,
    /// The locking clause.
    pub locking: Option<Locking>,
    /// The variables that receive the row. With `\gset` the list is empty, and the headings name them.
    pub into: Option<Vec<String>>,
}

/// The rows that a statement works on.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Source {
    /// The table, unless a query has no FROM.
    pub table: Option<String>,
    /// Its alias.
    pub alias: Option<String>,
    /// WHERE.
    pub filter: Option<Expr>,
    /// ORDER BY, with `true` for descending.
    pub order_by: Vec<(Expr, bool)>,
    /// LIMIT.
    pub limit: Option<u64>,
}

/// An entry of a select list or of RETURNING.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Item {
    /// `None` for `*`.
    pub expr: Option<Expr>,
    /// The alias, or else the text.
    pub heading: String,
    /// Whether the heading is an alias.
    pub is_alias: bool,
}

/// FOR UPDATE, FOR SHARE and their options.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Locking {
    /// FOR UPDATE rather than FOR SHARE.
    pub exclusive: bool,
    /// NOWAIT.
    pub nowait: bool,
    /// SKIP LOCKED.
    pub skip_locked: bool,
    /// PostgreSQL's weaker form of the mode: FOR NO KEY UPDATE or FOR KEY SHARE.
    pub is_weak: bool,
}

impl Locking {
    /// The clause as PostgreSQL writes it, without options.
    pub fn name(self) -> &'static str {
        match (self.exclusive, self.is_weak) {
            (true, false) => "FOR UPDATE",
            (true, true) => "FOR NO KEY UPDATE",
            (false, false) => "FOR SHARE",
            (false, true) => "FOR KEY SHARE",
        }
    }
}

/// UPDATE or DELETE.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Edit {
    /// The rows to change.
    pub source: Source,
    /// SET. A DELETE has none.
    pub assignments: Vec<(String, Expr)>,
    /// RETURNING.
    pub returning: Vec<Item>,
}

/// INSERT.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Insert {
    /// The table.
    pub table: String,
    /// The listed columns, or none for all.
    pub columns: Vec<String>,
    /// VALUES.
    pub rows: Vec<Vec<Expr>>,
    /// The subquery that gives the rows instead.
    pub query: Option<usize>,
    /// What to do about a duplicate key, other than fail.
    pub upsert: Option<Upsert>,
    /// RETURNING.
    pub returning: Vec<Item>,
}

/// ON CONFLICT, ON DUPLICATE KEY UPDATE, INSERT IGNORE or REPLACE.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Upsert {
    /// REPLACE, which overwrites every column. The other fields are then empty.
    pub replaces: bool,
    /// The columns of the unique key, or none for any key.
    pub target: Vec<String>,
    /// With none, the row is skipped. The rejected row is the table `excluded`.
    pub assignments: Vec<(String, Expr)>,
    /// WHERE.
    pub filter: Option<Expr>,
}

/// A table's definition.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Table {
    /// The name.
    pub name: String,
    /// IF NOT EXISTS.
    pub if_not_exists: bool,
    /// The columns.
    pub columns: Vec<Column>,
    /// The keys and indexes, in the order written.
    pub indexes: Vec<Index>,
    /// The CHECK constraints, each with its name if it has one, and the column that it follows.
    pub checks: Vec<(Option<String>, Option<String>, Expr)>,
}

/// A column's definition.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Column {
    /// The name, type and constraints.
    pub schema: ColumnSchema,
    /// BOOLEAN, which is stored as 0 and 1.
    pub is_boolean: bool,
    /// PostgreSQL's NUMERIC without a precision, which keeps the scale of each value.
    pub keeps_scale: bool,
    /// DEFAULT.
    pub default: Option<Expr>,
}

/// A key or an index.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Index {
    /// Its name, if one was given.
    pub name: Option<String>,
    /// The names of its columns.
    pub columns: Vec<String>,
    /// PRIMARY KEY.
    pub primary: bool,
    /// PRIMARY KEY or UNIQUE.
    pub unique: bool,
}

/// An expression, before names are resolved.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Expr {
    /// What it computes.
    pub op: Op,
    /// The operands.
    pub args: Vec<Expr>,
}

/// The forms of an expression.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub enum Op {
    /// A number, a string or NULL.
    Literal(Value),
    /// TRUE or FALSE.
    Boolean(bool),
    /// A column, with the table that qualifies it.
    Column(Option<String>, String),
    /// `@name` or `:name`, in lower case.
    Variable(String),
    /// `@@name`, in lower case.
    Setting(String),
    /// DEFAULT.
    Default,
    /// `=`, `<` and their like.
    Compare(Comparison),
    /// `+`, `-` and their like.
    Arithmetic(Arithmetic),
    /// AND.
    And,
    /// OR.
    Or,
    /// NOT.
    Not,
    /// IS NULL.
    IsNull,
    /// Whether the first operand equals one of the others.
    In,
    /// Whether the first operand lies between the others.
    Between,
    /// Pairs of a condition and a result, then the ELSE result.
    Case,
    /// A scalar function, in lower case.
    Function(String),
    /// An aggregate function, in lower case, and whether it has DISTINCT.
    Aggregate(String, bool),
    /// The single value of a subquery.
    Subquery(usize),
    /// Whether a subquery has a row.
    Exists(usize),
    /// Whether the operand is among a subquery's rows.
    InQuery(usize),
}
