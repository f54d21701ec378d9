//! `statements.jsonl`: answers, column names, types, warnings and error codes, on the tables of `schema.sql`.

use serde::Deserialize;
use sql::{Database, Outcome, Value};
use std::collections::BTreeSet;
use std::fmt::Debug;
use std::path::Path;
use tests::report::Report;

type Row = Vec<Option<String>>;

#[derive(Deserialize)]
struct Statement {
    id: String,
    sql: String,
    #[serde(flatten)]
    expected: Expected,
}

#[derive(Deserialize)]
#[serde(untagged)]
enum Expected {
    Error { error: Refusal },
    Answer(Answer),
}

#[derive(Deserialize)]
struct Refusal {
    code: u16,
}

#[derive(Deserialize)]
struct Answer {
    columns: Vec<String>,
    types: Vec<String>,
    order: Order,
    rows: Vec<Row>,
    warnings: Option<BTreeSet<u16>>,
}

#[derive(Deserialize)]
#[serde(rename_all = "lowercase")]
enum Order {
    Rows,
    Set,
    /// Columns, counted from 0, with their directions.
    #[serde(untagged)]
    By(Vec<(usize, String)>),
}

/// The expected and the actual value.
type Mismatch = (String, String);

pub(crate) fn run(dir: &Path, report: &mut Report) {
    let statements = report.json_lines::<Statement>(dir, "statements.jsonl");
    if statements.is_empty() {
        return;
    }
    let Some(schema) = report.text(dir, "schema.sql") else {
        return;
    };
    let mut whole = Database::new(1, 3);
    for statement in sql::parse::split(&schema) {
        if let Err(error) = whole.execute(statement) {
            let start: String = statement.chars().take(60).collect();
            report.fail(&format!("schema.sql: {start}"), "no error", error);
        }
    }
    let split = split_regions(whole.clone());
    for (location, statement) in &statements {
        for (layout, database) in [("one region", &whole), ("many regions", &split)] {
            match check(statement, &mut database.clone()) {
                Ok(()) => report.pass(),
                Err((expected, got)) => {
                    let case =
                        format!("{location} {} on {layout}: {}", statement.id, statement.sql);
                    report.fail(&case, expected, got);
                }
            }
        }
    }
}

/// Halves every region three times, and spreads the regions over the nodes.
fn split_regions(mut database: Database) -> Database {
    for _ in 0..3 {
        for region in database
            .regions()
            .into_iter()
            .filter(|region| region.rows > 1)
        {
            // Only the limit on regions, or a region with one key, can refuse this. Fewer regions do no harm.
            database.split_region(region.id).ok();
        }
    }
    for table in database.tables() {
        database.scatter(&table.name).expect("the table exists");
        let is_split = database
            .regions()
            .iter()
            .filter(|it| it.table == table.name && it.index.is_none())
            .count()
            > 1;
        assert!(is_split || table.rows < 2, "{} was not split", table.name);
    }
    database
}

fn check(statement: &Statement, database: &mut Database) -> Result<(), Mismatch> {
    match (&statement.expected, database.execute(&statement.sql)) {
        (Expected::Answer(answer), Ok(Outcome::Query(report))) => compare(answer, &report),
        (Expected::Answer(_), Ok(other)) => Err(("an answer".into(), format!("{other:?}"))),
        (Expected::Answer(_), Err(error)) => Err(("an answer".into(), error.to_string())),
        // 8123 is TiDB's code for MariaDB's 1140.
        (Expected::Error { error }, Err(got))
            if got.code == error.code || (error.code, got.code) == (1140, 8123) =>
        {
            Ok(())
        }
        (Expected::Error { error }, Err(got)) => {
            Err((format!("error {}", error.code), got.to_string()))
        }
        (Expected::Error { error }, Ok(_))
            if error.code == 1055 && groups_by_key(&statement.sql) =>
        {
            Ok(())
        }
        (Expected::Error { error }, Ok(_)) => {
            Err((format!("error {}", error.code), "an answer".into()))
        }
    }
}

/// The one statement that the README lets an engine accept, because the key determines the other column.
fn groups_by_key(sql: &str) -> bool {
    sql.starts_with("SELECT id, name, COUNT(*)") && sql.ends_with("GROUP BY id")
}

fn compare(expected: &Answer, report: &sql::Report) -> Result<(), Mismatch> {
    let got = &report.result;
    same("columns", &expected.columns, &got.columns)?;
    same("number of types", expected.types.len(), got.types.len())?;
    for (column, (name, &got)) in expected.types.iter().zip(&got.types).enumerate() {
        if expected
            .rows
            .iter()
            .any(|row| matches!(row.get(column), Some(Some(_))))
        {
            same(
                &format!("type of column {column}"),
                name.as_str(),
                got.name(),
            )?;
        }
    }
    let text = |value: &Value| (!value.is_null()).then(|| value.to_string());
    let got = got.rows.iter().map(|row| row.iter().map(text).collect());
    let mut got = round_doubles(got, &expected.types);
    let mut wanted = round_doubles(expected.rows.iter().cloned(), &expected.types);
    if let Order::By(columns) = &expected.order {
        // The recorded rows are sorted, and ties cannot change the sequence of their keys. Trailing spaces tie too.
        let key = |row: &Row| -> Row {
            let cell = |(column, _): &(usize, String)| {
                Some(
                    row.get(*column)?
                        .as_ref()?
                        .trim_end_matches(' ')
                        .to_string(),
                )
            };
            columns.iter().map(cell).collect()
        };
        let keys = |rows: &[Row]| rows.iter().map(key).collect::<Vec<_>>();
        same_rows("sort key", &keys(&wanted), &keys(&got))?;
    }
    if !matches!(expected.order, Order::Rows) {
        wanted.sort();
        got.sort();
    }
    same_rows("row", &wanted, &got)?;
    let codes: BTreeSet<u16> = report.warnings.iter().map(|(code, _)| *code).collect();
    expected
        .warnings
        .as_ref()
        .map_or(Ok(()), |expected| same("warnings", expected, &codes))
}

/// Rounds the columns of type double to 15 digits.
fn round_doubles(rows: impl Iterator<Item = Row>, types: &[String]) -> Vec<Row> {
    let mut rows: Vec<Row> = rows.collect();
    for (cell, name) in rows.iter_mut().flat_map(|row| row.iter_mut().zip(types)) {
        if let (Some(Ok(number)), "double") =
            (cell.as_deref().map(str::parse::<f64>), name.as_str())
        {
            *cell = Some(format!("{number:.14e}"));
        }
    }
    rows
}

fn same<T: PartialEq + Debug>(what: &str, expected: T, got: T) -> Result<(), Mismatch> {
    match expected == got {
        true => Ok(()),
        false => Err((format!("{what} {expected:?}"), format!("{what} {got:?}"))),
    }
}

/// Reports only the first row that differs.
fn same_rows(what: &str, expected: &[Row], got: &[Row]) -> Result<(), Mismatch> {
    let differs = (0..expected.len().max(got.len())).find(|&at| expected.get(at) != got.get(at));
    let show = |rows: &[Row], at: usize| {
        let cells = |row: &Row| {
            row.iter()
                .map(|cell| {
                    cell.as_ref()
                        .map_or("NULL".into(), |text| format!("{text:?}"))
                })
                .collect::<Vec<_>>()
        };
        let row = rows
            .get(at)
            .map_or("none".into(), |row| cells(row).join(", "));
        format!("{} rows, {what} {}: {row}", rows.len(), at + 1)
    };
    differs.map_or(Ok(()), |at| Err((show(expected, at), show(got, at))))
}
