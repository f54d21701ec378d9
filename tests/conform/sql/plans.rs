//! `plans.jsonl`: the operators, tasks, roles and depths of `EXPLAIN`, and its estimates for tables without statistics.
//!
//! A case's `setting` is a list of phrases, such as `1010 rows, analysed`. It says how many rows there were but not
//! which, so every column here counts up from 1, and the estimates of such a case are not compared.

use serde::Deserialize;
use sql::{Database, Generator, Role, Type};
use std::path::Path;
use tests::report::Report;

#[derive(Deserialize)]
struct Case {
    id: String,
    tables: Vec<String>,
    sql: String,
    plan: Vec<Operator>,
    #[serde(default)]
    setting: String,
}

#[derive(Deserialize)]
struct Operator {
    depth: usize,
    op: String,
    role: Option<String>,
    task: String,
    #[serde(rename = "estRows")]
    estimate: Option<f64>,
}

impl Operator {
    fn shape(&self) -> String {
        let role = self
            .role
            .as_ref()
            .map_or(String::new(), |role| format!("({role})"));
        format!(
            "{}{}{role} {}\n",
            "  ".repeat(self.depth),
            self.op,
            self.task
        )
    }
}

pub(crate) fn run(dir: &Path, report: &mut Report) {
    for (location, case) in report.json_lines::<Case>(dir, "plans.jsonl") {
        let name = format!("{location} {}: {}", case.id, case.sql);
        let setting = Setting::of(&case);
        let got = match explain(&case, &setting) {
            Ok(got) => got,
            Err(error) => {
                report.fail(&name, "a plan", error);
                continue;
            }
        };
        let shape = |plan: &[Operator]| plan.iter().map(Operator::shape).collect::<String>();
        report.check(&name, &shape(&case.plan), &shape(&got));
        if setting.rows.is_empty() && shape(&case.plan) == shape(&got) {
            let recorded = case
                .plan
                .iter()
                .zip(&got)
                .filter(|(expected, _)| expected.estimate.is_some());
            let text =
                |operator: &Operator| format!("{:.2} ", operator.estimate.unwrap_or(f64::NAN));
            let (expected, got): (String, String) = recorded
                .map(|(expected, got)| (text(expected), text(got)))
                .unzip();
            report.check(&format!("{name}: estRows"), &expected, &got);
        }
    }
}

#[derive(Default)]
struct Setting<'a> {
    /// The size of each table. The last also applies to further tables.
    rows: Vec<u64>,
    regions: u64,
    is_analysed: bool,
    dropped_index: Option<&'a str>,
    variables: Vec<&'a str>,
}

impl<'a> Setting<'a> {
    fn of(case: &'a Case) -> Setting<'a> {
        let mut setting = Setting::default();
        for phrase in case.setting.split([',', ';']).map(str::trim) {
            let words: Vec<&str> = phrase.split(' ').collect();
            let numbers = || words.iter().filter_map(|word| word.parse::<u64>().ok());
            match words[..] {
                [.., "rows"] => setting.rows = numbers().collect(),
                [_, "regions"] => setting.regions = numbers().sum(),
                ["analysed" | "analyzed"] => setting.is_analysed = true,
                ["index", name, "dropped"] => setting.dropped_index = Some(name),
                [_, "=", _] => setting.variables.push(phrase),
                // Other phrases describe the source.
                _ => {}
            }
        }
        if setting.is_analysed && setting.rows.is_empty() {
            let scans = case
                .plan
                .iter()
                .filter(|operator| operator.op.ends_with("FullScan"));
            setting.rows = scans
                .filter_map(|scan| scan.estimate)
                .map(|rows| rows as u64)
                .collect();
            setting.rows.extend(setting.rows.is_empty().then_some(1000));
        }
        setting
    }
}

fn explain(case: &Case, setting: &Setting) -> Result<Vec<Operator>, sql::Error> {
    let mut database = Database::new(1, 3);
    for (position, definition) in case.tables.iter().enumerate() {
        database.execute(&format!("CREATE TABLE {definition}"))?;
        let name = definition
            .split('(')
            .next()
            .unwrap_or("")
            .trim()
            .trim_matches('`');
        prepare(&mut database, name, position, setting)?;
    }
    for assignment in &setting.variables {
        database.execute(&format!("SET {assignment}"))?;
    }
    let outcome = database.execute(&format!("EXPLAIN {}", case.sql))?;
    let operators = outcome.report().map(|report| report.distributed.walk());
    let operators = operators
        .into_iter()
        .flatten()
        .map(|(depth, plan)| Operator {
            depth,
            op: plan.operator.to_string(),
            role: plan.role.map(|role| {
                if role == Role::Build {
                    "build"
                } else {
                    "probe"
                }
                .to_string()
            }),
            task: plan.site.name().to_string(),
            estimate: plan.est_rows,
        });
    Ok(operators.collect())
}

fn prepare(
    database: &mut Database,
    name: &str,
    position: usize,
    setting: &Setting,
) -> Result<(), sql::Error> {
    let Some(table) = database.table(name) else {
        return Ok(());
    };
    if let Some(index) = setting
        .dropped_index
        .filter(|index| table.indexes.iter().any(|it| it == index))
    {
        database.execute(&format!("DROP INDEX `{index}` ON `{name}`"))?;
    }
    let Some(&rows) = setting.rows.get(position).or(setting.rows.last()) else {
        return Ok(());
    };
    let counter = || Generator::Sequence { start: 1, step: 1 };
    let generator = |ty: &Type| match ty {
        Type::Text => Generator::Label {
            prefix: String::new(),
            of: Box::new(counter()),
        },
        _ => counter(),
    };
    let columns: Vec<_> = table
        .columns
        .iter()
        .map(|(name, ty)| (name.as_str(), generator(ty)))
        .collect();
    database.generate(name, rows, &columns)?;
    if setting.regions > 1 {
        // BETWEEN would refuse regions of fewer than 1000 rows.
        let border = |part| format!("({})", part * rows / setting.regions);
        let borders: Vec<String> = (1..setting.regions).map(border).collect();
        database.execute(&format!("SPLIT TABLE `{name}` BY {}", borders.join(", ")))?;
    }
    if setting.is_analysed {
        database.execute(&format!("ANALYZE TABLE `{name}`"))?;
    }
    Ok(())
}
