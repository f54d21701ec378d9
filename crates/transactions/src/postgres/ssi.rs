//! Serializable snapshot isolation, as in PostgreSQL's `predicate.c`.
//!
//! Reads leave marks (SIREAD locks). An edge R → W means that R did not see what W wrote. Every cycle among
//! snapshots has a pivot P with edges X → P → Y where Y commits first, so a transaction fails as soon as that
//! structure appears, whether or not a cycle would have closed. A table and each index are one page here.

use small_sort::SmallSort;

use crate::TransactionId;
use crate::error::{Error, ErrorKind, Result};

/// The default of `max_pred_locks_per_page`. One more mark on a page's rows becomes a mark on the page.
const MARKS_PER_PAGE: usize = 2;
/// Stands for the time of something that has not happened.
const NEVER: u32 = u32::MAX;

/// What a mark covers, in a table.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Read {
    /// All rows, present and future.
    Table(usize),
    /// All present rows.
    Page(usize),
    Version(usize, u32),
    /// All future entries of an index.
    Index(usize, usize),
}

impl Read {
    fn covers(self, other: Read) -> bool {
        match (self, other) {
            (Read::Table(a), Read::Page(b) | Read::Version(b, _))
            | (Read::Page(a), Read::Version(b, _)) => a == b,
            _ => self == other,
        }
    }
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Ssi {
    /// The serializable transactions that are open, and those that committed while one was.
    members: Vec<Member>,
    /// Readers and writers.
    edges: Vec<(TransactionId, TransactionId)>,
    /// The oldest first.
    marks: Vec<(TransactionId, Read)>,
}

#[derive(Clone, Debug)]
struct Member {
    id: TransactionId,
    snapshot: u32,
    prepared: u32,
    committed: u32,
    /// Declared so, or committed without a write.
    is_read_only: bool,
    has_written: bool,
    /// It is a pivot, and fails at its next read, write or commit.
    is_doomed: bool,
    /// When the first of those prepared to which it had an edge, and which committed before it.
    earliest_out: u32,
}

impl Ssi {
    pub(super) fn join(&mut self, id: TransactionId, snapshot: u32, is_read_only: bool) {
        let (prepared, committed, earliest_out) = (NEVER, NEVER, NEVER);
        self.members.push(Member {
            id,
            snapshot,
            prepared,
            committed,
            is_read_only,
            has_written: false,
            is_doomed: false,
            earliest_out,
        });
    }

    fn get(&self, id: TransactionId) -> Option<&Member> {
        self.members.iter().find(|member| member.id == id)
    }

    fn get_mut(&mut self, id: TransactionId) -> Option<&mut Member> {
        self.members.iter_mut().find(|member| member.id == id)
    }

    pub(super) fn follows(&self, id: TransactionId) -> bool {
        self.get(id).is_some()
    }

    fn readers(&self, writer: TransactionId) -> impl Iterator<Item = &Member> {
        self.edges
            .iter()
            .filter(move |edge| edge.1 == writer)
            .filter_map(|edge| self.get(edge.0))
    }

    fn writers(&self, reader: TransactionId) -> impl Iterator<Item = &Member> {
        self.edges
            .iter()
            .filter(move |edge| edge.0 == reader)
            .filter_map(|edge| self.get(edge.1))
    }

    pub(super) fn mark(&mut self, id: TransactionId, mut read: Read) {
        let own = || {
            self.marks
                .iter()
                .filter(|mark| mark.0 == id)
                .map(|mark| mark.1)
        };
        if !self.follows(id) || own().any(|mark| mark.covers(read)) {
            return;
        }
        if let Read::Version(table, _) = read
            && own().filter(|&mark| Read::Page(table).covers(mark)).count() == MARKS_PER_PAGE
        {
            read = Read::Page(table);
        }
        self.marks
            .retain(|&(owner, mark)| owner != id || !read.covers(mark));
        self.marks.push((id, read));
    }

    pub(super) fn check_doomed(&self, id: TransactionId, during: &str) -> Result<()> {
        match self.get(id).is_some_and(|member| member.is_doomed) {
            true => Err(failure(&format!(
                "identification as a pivot, during {during}"
            ))),
            false => Ok(()),
        }
    }

    /// A scan has passed over a version that its snapshot does not show.
    pub(super) fn missed(&mut self, id: TransactionId, writer: TransactionId) -> Result<()> {
        let (Some(reader), Some(other)) = (self.get(id), self.get(writer)) else {
            return Ok(());
        };
        let is_harmless =
            reader.is_read_only && other.committed != NEVER && reader.snapshot < other.earliest_out;
        if other.is_doomed || is_harmless {
            Ok(())
        } else {
            self.add_edge(id, writer, id)
        }
    }

    /// A writer's lock on a row does the work of its mark, unless ROLLBACK TO could release that lock.
    pub(super) fn unmark(&mut self, id: TransactionId, version: Read) {
        self.marks.retain(|&mark| mark != (id, version));
    }

    /// A write replaces a version, adds a row to a table, or adds an entry to an index.
    pub(super) fn wrote(&mut self, id: TransactionId, what: Read) -> Result<()> {
        self.check_doomed(id, "conflict in checking")?;
        let Some(writer) = self.get_mut(id) else {
            return Ok(());
        };
        writer.has_written = true;
        let snapshot = writer.snapshot;
        let overlaps = |reader| {
            self.get(reader)
                .is_some_and(|it| reader != id && !it.is_doomed && it.committed > snapshot)
        };
        let mut marks: Vec<_> = self
            .marks
            .iter()
            .copied()
            .filter(|&(reader, mark)| mark.covers(what) && overlaps(reader))
            .collect();
        // The finest marks come first. Of two pivots, the one whose edge is older fails.
        marks.small_sort_by_key(|(_, mark)| {
            (
                matches!(mark, Read::Table(_)),
                matches!(mark, Read::Page(_)),
            )
        });
        marks
            .into_iter()
            .map(|mark| mark.0)
            .try_for_each(|reader| self.add_edge(reader, id, id))
    }

    /// `actor` is the one of the two whose statement has found the edge.
    fn add_edge(
        &mut self,
        reader: TransactionId,
        writer: TransactionId,
        actor: TransactionId,
    ) -> Result<()> {
        let (Some(r), Some(w)) = (self.get(reader), self.get(writer)) else {
            return Ok(());
        };
        if self.edges.contains(&(reader, writer)) {
            return Ok(());
        }
        // Whether `last` prepared before `first` committed, or before its snapshot if it only reads.
        let precedes = |last: &Member, first: &Member| {
            last.prepared != NEVER
                && last.prepared
                    <= if first.is_read_only {
                        first.snapshot
                    } else {
                        first.committed
                    }
        };
        let writer_is_pivot = w.earliest_out != NEVER
            || self
                .writers(writer)
                .any(|last| precedes(last, r) && last.prepared <= w.committed);
        let reader_is_pivot = !r.is_read_only
            && self
                .readers(reader)
                .any(|first| !first.is_doomed && precedes(w, first));
        if writer_is_pivot || reader_is_pivot {
            if actor == writer {
                return Err(failure("identification as a pivot, during write"));
            }
            if w.prepared != NEVER {
                return Err(failure(&format!(
                    "conflict out to pivot {writer}, during read"
                )));
            }
            self.get_mut(writer)
                .into_iter()
                .for_each(|pivot| pivot.is_doomed = true);
        }
        self.edges.push((reader, writer));
        Ok(())
    }

    /// A transaction is about to commit first, so the pivots that lead to it must fail.
    pub(crate) fn prepare(&mut self, id: TransactionId, now: u32) -> Result<()> {
        self.check_doomed(id, "commit attempt")?;
        let is_live = |member: &Member| member.committed == NEVER && !member.is_doomed;
        for near in self.readers(id).map(|it| it.id).collect::<Vec<_>>() {
            let is_pivot = self
                .readers(near)
                .any(|far| far.id == id || is_live(far) && !far.is_read_only);
            match self.get_mut(near).filter(|near| is_pivot && is_live(near)) {
                Some(pivot) if pivot.prepared != NEVER => {
                    return Err(failure(
                        "commit attempt with conflict in from prepared pivot",
                    ));
                }
                Some(pivot) => pivot.is_doomed = true,
                None => {}
            }
        }
        self.get_mut(id)
            .into_iter()
            .for_each(|member| member.prepared = now);
        Ok(())
    }

    /// The members that may still commit a write.
    pub(super) fn open_writers(&self) -> Vec<TransactionId> {
        let open = self.members.iter().filter(|it| it.committed == NEVER);
        open.filter(|it| !it.is_read_only && !it.is_doomed)
            .map(|it| it.id)
            .collect()
    }

    pub(super) fn has_written(&self, id: TransactionId) -> bool {
        self.get(id).is_some_and(|it| it.has_written)
    }

    /// When the first of the committed members prepared to which it has an edge.
    pub(super) fn earliest_out(&self, id: TransactionId) -> Option<u32> {
        self.writers(id)
            .filter(|it| it.committed != NEVER)
            .map(|it| it.prepared)
            .min()
    }

    pub(crate) fn commit(&mut self, id: TransactionId, now: u32) {
        let earliest_out = self.earliest_out(id);
        if let Some(member) = self.get_mut(id) {
            member.committed = now;
            member.is_read_only |= !member.has_written;
            member.earliest_out = earliest_out
                .filter(|_| !member.is_read_only)
                .unwrap_or(NEVER);
            self.forget_finished();
        }
    }

    pub(crate) fn abort(&mut self, id: TransactionId) {
        self.members.retain(|member| member.id != id);
        self.marks.retain(|mark| mark.0 != id);
        self.forget_finished();
    }

    fn forget_finished(&mut self) {
        if self.members.iter().all(|member| member.committed != NEVER) {
            *self = Ssi::default();
        }
    }
}

fn failure(reason: &str) -> Error {
    Error::postgres(
        ErrorKind::Serialization,
        "40001",
        "could not serialize access due to read/write dependencies among transactions",
    )
    .detail(format!("Reason code: Canceled on {reason}."))
    .hint("The transaction might succeed if retried.")
}
