//! Filters, aggregates and joins a million rows on one thread, against SQLite in memory and DuckDB.
//!
//! All three get the same rows and the same statements, and must give the same answers. Times are per row of `orders`
//! and include parsing and planning; ours also includes the counting and the simulation behind the stage. SQLite has no
//! hash join, so it looks customers up by their primary key. The peers run only natively.
//!
//! We keep integer keys that are close together in an array, so two workloads run again with sparse keys, which need a
//! hash table. The goal is DuckDB's speed, which the column `ratio` compares with ours.

#[cfg(not(target_arch = "wasm32"))]
mod peers;

use sql::{Column, Database, Type, Value};

use crate::Report;

const ORDERS: i64 = 1_000_000;
const CUSTOMERS: i64 = 100_000;

const WORKLOADS: [(&str, &str); 6] = [
    (
        "filter",
        "SELECT id, amount FROM orders WHERE amount >= 99900 AND status = 'paid'",
    ),
    (
        "aggregate, 100 text keys",
        "SELECT city, COUNT(*), SUM(amount), MAX(amount) FROM orders GROUP BY city",
    ),
    (
        "aggregate, 100,000 integer keys",
        "SELECT customer_id, SUM(amount) AS total FROM orders GROUP BY customer_id ORDER BY total DESC, customer_id LIMIT 10",
    ),
    (
        "hash join with 100,000 rows",
        "SELECT /*+ HASH_JOIN(o, c) */ c.tier, COUNT(*), SUM(o.amount) \
         FROM orders o JOIN customers c ON o.customer_id = c.id GROUP BY c.tier",
    ),
    (
        "aggregate, 100,000 sparse integer keys",
        "SELECT customer_id, SUM(amount) AS total FROM sparse_orders GROUP BY customer_id ORDER BY total DESC, customer_id LIMIT 10",
    ),
    (
        "hash join with 100,000 sparse keys",
        "SELECT /*+ HASH_JOIN(o, c) */ c.tier, COUNT(*), SUM(o.amount) \
         FROM sparse_orders o JOIN sparse_customers c ON o.customer_id = c.id GROUP BY c.tier",
    ),
];

struct Table {
    name: &'static str,
    definition: &'static str,
    columns: Vec<Column>,
}

/// Runs this area's workloads.
pub fn run(report: &mut Report) {
    let tables = tables();
    let mut database = Database::new(1, 3);
    for Table {
        name,
        definition,
        columns,
    } in &tables
    {
        database
            .execute(&format!("CREATE TABLE {name} ({definition})"))
            .expect("the definition is valid");
        database
            .load(name, columns.clone())
            .expect("the rows are within the limits");
        database
            .execute(&format!("ANALYZE TABLE {name}"))
            .expect("the table exists");
    }
    #[cfg(not(target_arch = "wasm32"))]
    let mut peers = peers::Peers::start(&tables);
    for (workload, query) in WORKLOADS {
        let mut ours = || answer(&mut database, query);
        #[cfg(not(target_arch = "wasm32"))]
        peers.compare(report, workload, query, &mut ours);
        #[cfg(target_arch = "wasm32")]
        report.compare(
            workload,
            ORDERS as u64,
            None,
            &mut [("sql", Box::new(|| ours().len() as u64))],
        );
    }
}

fn answer(database: &mut Database, query: &str) -> Vec<Vec<Value>> {
    let outcome = database.execute(query).expect("the query is supported");
    outcome.rows().expect("a query has rows").rows.clone()
}

fn tables() -> [Table; 4] {
    let mut rng = fastrand::Rng::with_seed(1);
    let ids = |rows| Column::from_ints(Type::Int, (0..rows).collect(), None);
    let mut below = |bound, rows| {
        Column::from_ints(
            Type::Int,
            (0..rows).map(|_| rng.i64(0..bound)).collect(),
            None,
        )
    };
    let mut labels = |labels: Vec<String>| {
        let mut column = Column::new(Type::Text);
        below(labels.len() as i64, ORDERS)
            .ints()
            .iter()
            .for_each(|&label| column.push_text(&labels[label as usize]));
        column
    };
    let statuses = labels(["new", "paid", "sent", "lost"].map(String::from).into());
    let cities = labels((0..100).map(|city| format!("city-{city}")).collect());
    let orders = Table {
        name: "orders",
        definition: "id INTEGER PRIMARY KEY, customer_id INTEGER, amount INTEGER, status VARCHAR(10), city VARCHAR(10)",
        columns: vec![
            ids(ORDERS),
            below(CUSTOMERS, ORDERS),
            below(100_000, ORDERS),
            statuses,
            cities,
        ],
    };
    let customers = Table {
        name: "customers",
        definition: "id INTEGER PRIMARY KEY, tier INTEGER",
        columns: vec![ids(CUSTOMERS), below(5, CUSTOMERS)],
    };
    // The same rows, with random gaps between the customers' IDs.
    let mut id = 0;
    let sparse = (0..CUSTOMERS).map(|_| {
        id += rng.i64(1..20_000);
        id
    });
    let sparse = Column::from_ints(Type::Int, sparse.collect(), None);
    let buyers = orders.columns[1].ints().iter().map(|&id| id as u32);
    let sparse_orders = Table {
        name: "sparse_orders",
        definition: "id INTEGER PRIMARY KEY, customer_id INTEGER, amount INTEGER",
        columns: vec![
            ids(ORDERS),
            sparse.gather(&buyers.collect::<Vec<_>>()),
            orders.columns[2].clone(),
        ],
    };
    let sparse_customers = Table {
        name: "sparse_customers",
        definition: customers.definition,
        columns: vec![sparse, customers.columns[1].clone()],
    };
    [orders, customers, sparse_orders, sparse_customers]
}
