//! Hash join: put one input into a hash table by its key, then look up each row of the other.
//!
//! Build rows with equal keys form a chain. A probe row pairs with every row of its key's chain, so one batch can give
//! any number of rows, and the operator remembers where in which chain it stopped. A join without keys is one chain.

use super::key_table::{KeyTable, MISSING};
use super::{Context, Operator, Pull, Stream, ids, project, rows};
use crate::batch::{Batch, ColumnId};
use crate::column::Column;
use crate::error::Result;
use crate::expr::{self, Expr};
use crate::logical::JoinKind;
use crate::physical::{Join, Op, Physical};
use crate::storage::keyspace::PAGE_ROWS;

pub(crate) struct HashJoin {
    id: u32,
    join: Join,
    /// False within an index join, which has no pool of probe workers.
    has_workers: bool,
    output: Vec<ColumnId>,
    build: Stream,
    probe: Stream,
    /// The probe side's columns, without rows.
    no_probe_rows: Batch,
    table: KeyTable,
    rows: Batch,
    /// By key number.
    chains: Vec<Chain>,
    /// By key number, the probe rows that had the key.
    probes: Vec<u32>,
    /// By build row, the next row with its key.
    next: Vec<u32>,
    /// By build row, whether it has matched; kept only if unmatched build rows are part of the result.
    matched: Vec<bool>,
    current: Option<Probing>,
    /// The build rows that have been checked for being unmatched.
    checked: usize,
}

#[derive(Clone, Copy)]
struct Chain {
    first: u32,
    last: u32,
    len: u32,
}

/// A probe batch in progress.
struct Probing {
    batch: Batch,
    /// For each row, the next build row to pair it with.
    cursors: Vec<u32>,
    /// The first row whose chain is not exhausted.
    row: usize,
    matched: Vec<bool>,
}

impl HashJoin {
    /// `no_rows` has the build side's columns.
    pub(crate) fn new(
        plan: &Physical,
        join: Join,
        build: Stream,
        no_rows: Batch,
        probe: Stream,
    ) -> HashJoin {
        HashJoin {
            id: plan.id,
            join,
            has_workers: matches!(plan.op, Op::HashJoin(_)),
            output: ids(plan),
            build,
            probe,
            no_probe_rows: plan.inputs[1].empty(),
            table: KeyTable::default(),
            rows: no_rows,
            chains: Vec::new(),
            probes: Vec::new(),
            next: Vec::new(),
            matched: Vec::new(),
            current: None,
            checked: 0,
        }
    }

    fn keys(&self, build: bool, batch: &Batch, cx: &mut Context) -> Result<Vec<Column>> {
        let left = build == self.join.left_first;
        cx.eval(
            self.join
                .keys
                .iter()
                .map(|key| if left { &key.left } else { &key.right }),
            batch,
        )
    }

    fn keeps_build_rows(&self) -> bool {
        self.join.kind == JoinKind::Left && self.join.left_first
    }

    /// Whether one match is enough for a probe row.
    fn is_existence_test(&self) -> bool {
        matches!(self.join.kind, JoinKind::Semi | JoinKind::Anti)
    }

    /// The most matches that count for a probe row.
    fn matches_max(&self) -> u32 {
        if self.is_existence_test() {
            1
        } else {
            u32::MAX
        }
    }

    fn add(&mut self, batch: &Batch, cx: &mut Context) -> Result<()> {
        let keys = self.keys(true, batch, cx)?;
        let (numbers, _) = self.table.insert(&keys, batch.rows);
        for (row, key) in (self.rows.rows as u32..).zip(numbers) {
            match self.chains.get_mut(key as usize) {
                Some(chain) => {
                    self.next[chain.last as usize] = row;
                    (chain.last, chain.len) = (row, chain.len + 1);
                }
                None => self.chains.push(Chain {
                    first: row,
                    last: row,
                    len: 1,
                }),
            }
            self.next.push(MISSING);
        }
        self.rows.append(batch);
        self.probes.resize(self.chains.len(), 0);
        if self.keeps_build_rows() {
            self.matched.resize(self.rows.rows, false);
        }
        if self.has_workers {
            cx.counters[self.id as usize].join.build(
                self.join.mode,
                &cx.settings,
                &keys,
                batch.rows,
            );
        }
        cx.hold(
            self.id,
            self.rows.bytes()
                + self.table.memory()
                + 16 * self.chains.len() as u64
                + 4 * self.next.len() as u64,
        )
    }

    fn start(&mut self, batch: Batch, cx: &mut Context) -> Result<Probing> {
        let keys = self.keys(false, &batch, cx)?;
        let mut cursors = self.table.find(&keys, batch.rows);
        for nulls in keys
            .iter()
            .zip(&self.join.keys)
            .filter_map(|(column, key)| column.nulls().filter(|_| !key.null_safe))
        {
            cursors
                .iter_mut()
                .zip(nulls)
                .filter(|(_, null)| **null)
                .for_each(|(cursor, _)| *cursor = MISSING);
        }
        let probes = &mut self.probes[..];
        for &key in &cursors {
            if let Some(probes) = probes.get_mut(key as usize) {
                *probes += 1;
            }
        }
        let mut matches: Vec<u32> = cursors.iter().map(|&key| (key != MISSING).into()).collect();
        // If no key repeats, a key's number is its row, which saves a cache miss.
        if self.chains.len() < self.rows.rows {
            let most = self.matches_max();
            for (cursor, matches) in cursors.iter_mut().zip(&mut matches) {
                if let Some(chain) = self.chains.get(*cursor as usize) {
                    (*cursor, *matches) = (chain.first, chain.len.min(most));
                }
            }
        }
        if self.has_workers {
            cx.counters[self.id as usize]
                .join
                .probe(self.join.mode, &cx.settings, &keys, &matches);
        }
        Ok(Probing {
            matched: vec![false; batch.rows],
            batch,
            cursors,
            row: 0,
        })
    }

    /// The next pairs of a probe row and a build row with equal keys.
    fn pairs(&self, probing: &mut Probing) -> (Vec<u32>, Vec<u32>) {
        let Probing {
            cursors,
            matched,
            row,
            ..
        } = probing;
        if self.chains.len() == self.rows.rows
            || (self.is_existence_test() && self.join.conditions.is_empty())
        {
            // There is at most one pair per row.
            *row = cursors.len();
            let (all, cursors) = (rows::all(cursors.len()), std::mem::take(cursors));
            if !cursors.contains(&MISSING) {
                return (all, cursors);
            }
            let probe_rows = rows::filter(all, |row| cursors[row] != MISSING);
            let build_rows = probe_rows
                .iter()
                .map(|&row| cursors[row as usize])
                .collect();
            return (probe_rows, build_rows);
        }
        let (mut probe_rows, mut build_rows) =
            (Vec::with_capacity(PAGE_ROWS), Vec::with_capacity(PAGE_ROWS));
        while *row < cursors.len() && probe_rows.len() < PAGE_ROWS {
            let cursor = &mut cursors[*row];
            if *cursor == MISSING || (matched[*row] && self.is_existence_test()) {
                *row += 1;
            } else {
                probe_rows.push(*row as u32);
                build_rows.push(*cursor);
                *cursor = self.next[*cursor as usize];
            }
        }
        (probe_rows, build_rows)
    }

    /// The columns `ids` of some pairs.
    fn combine(
        &self,
        ids: &[ColumnId],
        probe: &Batch,
        probe_rows: &[u32],
        build_rows: &[u32],
    ) -> Batch {
        let mut batch = project(probe, ids);
        // In a join on a foreign key every probe row has one match, so its columns need no copy.
        if probe_rows.len() != probe.rows || probe_rows != rows::all(probe.rows) {
            batch = batch.gather(probe_rows);
        }
        let build = project(&self.rows, ids).gather(build_rows);
        batch.ids.extend(build.ids);
        batch.columns.extend(build.columns);
        batch
    }

    fn advance(&mut self, mut probing: Probing, cx: &mut Context) -> Result<Batch> {
        let (mut probe_rows, mut build_rows) = self.pairs(&mut probing);
        if !self.join.conditions.is_empty() {
            cx.spend(probe_rows.len() as u64)?;
            let read: Vec<_> = self
                .join
                .conditions
                .iter()
                .flat_map(Expr::columns)
                .collect();
            let pairs = self.combine(&read, &probing.batch, &probe_rows, &build_rows);
            let passed = expr::select(&self.join.conditions, &pairs, &mut cx.warnings)?;
            let keep = |rows: &[u32]| {
                passed
                    .iter()
                    .map(|&pair| rows[pair as usize])
                    .collect::<Vec<_>>()
            };
            (probe_rows, build_rows) = (keep(&probe_rows), keep(&build_rows));
        }
        if self.keeps_build_rows() {
            build_rows
                .iter()
                .for_each(|&row| self.matched[row as usize] = true);
        } else if self.join.kind != JoinKind::Inner {
            probe_rows
                .iter()
                .for_each(|&row| probing.matched[row as usize] = true);
            if self.is_existence_test() {
                probe_rows.clear();
                build_rows.clear();
            }
            if probing.row == probing.batch.rows {
                let wanted = self.join.kind == JoinKind::Semi;
                probe_rows.extend(
                    (0..)
                        .zip(&probing.matched)
                        .filter(|(_, matched)| **matched == wanted)
                        .map(|(row, _)| row),
                );
                build_rows.resize(probe_rows.len(), Column::NO_ROW);
            }
        }
        let batch = self.combine(&self.output, &probing.batch, &probe_rows, &build_rows);
        self.current = Some(probing).filter(|probing| probing.row < probing.batch.rows);
        Ok(batch)
    }

    /// After the last probe row: the unmatched build rows of a left join.
    fn finish(&mut self, cx: &mut Context) -> Result<Pull> {
        if self.checked < self.matched.len() {
            let rows = self.checked..self.matched.len().min(self.checked + PAGE_ROWS);
            self.checked = rows.end;
            let rows: Vec<u32> = rows
                .filter(|&row| !self.matched[row])
                .map(|row| row as u32)
                .collect();
            return Ok(Pull::Rows(self.combine(
                &self.output,
                &self.no_probe_rows,
                &vec![Column::NO_ROW; rows.len()],
                &rows,
            )));
        }
        let most = self.matches_max();
        let pairs = |(chain, &probes): (&Chain, &u32)| {
            (
                u64::from(probes) * u64::from(chain.len.min(most)),
                chain.first,
            )
        };
        let hottest = self
            .chains
            .iter()
            .zip(&self.probes)
            .map(pairs)
            .rev()
            .max_by_key(|(pairs, _)| *pairs);
        if let Some((pairs @ 1.., row)) = hottest {
            let keys = self.keys(true, &self.rows.gather(&[row]), cx)?;
            let key = keys
                .iter()
                .map(|column| column.get(0).to_string())
                .collect::<Vec<_>>()
                .join(", ");
            cx.counters[self.id as usize].join.hottest = (!keys.is_empty()).then_some((key, pairs));
        }
        Ok(Pull::Done)
    }
}

impl Operator for HashJoin {
    fn pull(&mut self, cx: &mut Context) -> Result<Pull> {
        match self.build.pull(cx)? {
            Pull::Rows(batch) => return self.add(&batch, cx).map(|()| Pull::Busy),
            Pull::Busy => return Ok(Pull::Busy),
            Pull::Done => {}
        }
        let probing = match self.current.take() {
            Some(probing) => probing,
            None => match self.probe.pull(cx)? {
                Pull::Rows(batch) => self.start(batch, cx)?,
                Pull::Busy => return Ok(Pull::Busy),
                Pull::Done => return self.finish(cx),
            },
        };
        self.advance(probing, cx).map(Pull::Rows)
    }
}
