//! Integer keys are kept in an array while they are close together. Answers and reported memory must not show that.

use std::collections::BTreeMap;

use sql::{Column, Database, Report, Type, Value};

use super::{query, run};

/// More than two batches.
const ROWS: i64 = 10_000;

const GROUP: &str = "SELECT k, COUNT(*) FROM t GROUP BY k";
const JOIN: &str = "SELECT /*+ HASH_JOIN(a, b) */ COUNT(*) FROM t a JOIN t b ON a.k = b.k";

const PATTERNS: [fn(i64) -> i64; 6] = [
    |row| row / 2,
    |row| -row,
    |row| row * 7919 % 4096 - 2000,
    |row| if row == 9000 { 1 << 30 } else { row % 6000 },
    |row| i64::MAX - row % 9000,
    |row| i64::MIN + (ROWS - 1 - row),
];

fn reports(keys: &[i64]) -> [Report; 2] {
    let mut db = Database::new(1, 3);
    run(&mut db, "CREATE TABLE t (id INT PRIMARY KEY, k BIGINT)");
    let columns = [(0..ROWS).collect(), keys.to_vec()];
    let columns = columns.map(|values| Column::from_ints(Type::Int, values, None));
    db.load("t", columns.into()).unwrap();
    [GROUP, JOIN].map(|sql| query(&mut db, sql))
}

#[test]
fn groups_keep_their_first_order_and_joins_find_every_match() {
    for pattern in PATTERNS {
        let keys: Vec<i64> = (0..ROWS).map(pattern).collect();
        let mut counts = BTreeMap::<i64, u64>::new();
        keys.iter()
            .for_each(|&key| *counts.entry(key).or_default() += 1);
        let pairs: u64 = counts.values().map(|count| count * count).sum();
        let groups = keys
            .iter()
            .filter_map(|key| Some(format!("{key} {}", counts.remove(key)?)));

        let [grouped, joined] = reports(&keys);
        let rows = grouped.result.rows.iter();
        assert!(rows.map(|row| format!("{} {}", row[0], row[1])).eq(groups));
        assert_eq!(joined.result.rows[0][0].to_string(), pairs.to_string());
    }
}

#[test]
fn close_keys_report_the_same_memory_as_scattered_ones() {
    for pattern in PATTERNS {
        let [close, scattered] = [1, 1_000_000_007].map(|factor| {
            let keys: Vec<i64> = (0..ROWS)
                .map(|row| pattern(row).wrapping_mul(factor))
                .collect();
            reports(&keys).map(|report| report.totals.memory)
        });
        assert!(!close.contains(&0));
        assert_eq!(close, scattered);
    }
}

/// Keys that are dense, sparse, or sparse until their gaps fill, with or without NULLs. From a random row on, values can be
/// NULL or large enough for a sum to exceed 64 bits.
fn random_rows(seed: u64) -> Vec<[Option<i64>; 2]> {
    let mut rng = fastrand::Rng::with_seed(seed);
    let (width, factor) = [
        (50, 1),
        (9000, 1),
        (9000, 0x1234_5678_9abc_def1),
        (300, 977),
    ][seed as usize % 4];
    let [null_keys, null_values, large_values] = [(); 3].map(|()| rng.i64(0..ROWS * 3 / 2));
    let row = |row| {
        let key = rng.i64(-width..width).wrapping_mul(factor);
        let value = rng.i64(..) >> if row < large_values { 40 } else { 0 };
        [(key, null_keys), (value, null_values)]
            .map(|(number, nulls)| (row < nulls || rng.u8(..4) > 0).then_some(number))
    };
    (0..ROWS).map(row).collect()
}

#[test]
fn sums_and_matches_are_those_of_a_map() {
    for seed in test_kit::seeds(12) {
        let rows = random_rows(seed);
        let mut db = Database::new(1, 3);
        run(
            &mut db,
            "CREATE TABLE t (id INT PRIMARY KEY, k BIGINT, v BIGINT)",
        );
        // The first region is small, so the first batch is a poor sample of the keys.
        run(&mut db, "SPLIT TABLE t BY (20)");
        let column = |position: usize| {
            let values: Vec<_> = rows
                .iter()
                .map(|row| row[position].map_or(Value::Null, Value::Int))
                .collect();
            Column::from_values(Type::Int, &values)
        };
        let ids = Column::from_ints(Type::Int, (0..ROWS).collect(), None);
        db.load("t", vec![ids, column(0), column(1)]).unwrap();

        let mut groups = BTreeMap::<Option<i64>, (u64, Option<i128>)>::new();
        for &[key, value] in &rows {
            let (count, sum) = groups.entry(key).or_default();
            *count += 1;
            *sum = value
                .map(|value| sum.unwrap_or(0) + i128::from(value))
                .or(*sum);
        }
        let pairs: u64 = groups
            .range(Some(i64::MIN)..)
            .map(|(_, (count, _))| count * count)
            .sum();
        let joined = query(&mut db, JOIN).result.rows;
        assert_eq!(joined[0][0].to_string(), pairs.to_string(), "seed {seed}");

        let text = |number: Option<i128>| number.map_or("NULL".into(), |number| number.to_string());
        let expected = rows
            .iter()
            .filter_map(|[key, _]| Some([key.map(i128::from), groups.remove(key)?.1].map(text)));
        let found = query(&mut db, "SELECT k, SUM(v) FROM t GROUP BY k")
            .result
            .rows;
        let found = found
            .iter()
            .map(|row| [row[0].to_string(), row[1].to_string()]);
        assert!(found.eq(expected), "seed {seed}");
    }
}
