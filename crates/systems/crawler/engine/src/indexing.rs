//! Parts 5 and 6: the indexer lists the leader's store and then watches it, and a search merges
//! the posting lists that it has built.

use std::ops::Range;
use std::rc::Rc;

use mvcc::watch::WatchRequest;
use postings::intersect::{self, Seek};
use postings::{Analyzer, Document, Mapping, Segment, Value};
use raft::{NodeId, Term};

use crate::fault::{Bugs, Part};
use crate::storage::{Storage, Version};
use crate::town::{PAGES, Page, SITES};

const FIELD: &str = "text";

/// The terms of a text, as the index has them.
#[must_use]
pub fn terms(text: &str) -> Vec<String> {
    let tokens = Analyzer::default().analyze(text);
    tokens.into_iter().map(|token| token.term).collect()
}

/// The indexer, and its index. Both that and `revision` are on disk, and survive a crash.
#[derive(Clone, Debug, PartialEq)]
pub struct Indexer {
    /// Whether it is running.
    pub is_up: bool,
    /// The last revision that it has read; 0 before it has listed the store.
    pub revision: i64,
    /// The revisions that it has jumped over.
    pub gaps: Vec<Range<i64>>,
    /// Each page's newest copy that it knows.
    pub documents: [Option<Version>; PAGES],
    /// A document's number there is its page.
    segment: Rc<Segment>,
    watch: Option<Watch>,
    has_restarted: bool,
}

#[derive(Clone, Copy, Debug, PartialEq)]
struct Watch {
    leader: (NodeId, Term),
    stream: u64,
}

/// An AND query of one or two terms, and its answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Search {
    /// Each term with its posting list.
    pub lists: Vec<(String, Vec<Page>)>,
    /// The pages that the merge has returned.
    pub hits: Vec<Page>,
}

impl Indexer {
    pub(crate) fn new() -> Indexer {
        Indexer {
            is_up: true,
            revision: 0,
            gaps: Vec::new(),
            documents: Default::default(),
            segment: Rc::default(),
            watch: None,
            has_restarted: false,
        }
    }

    pub(crate) fn crash(&mut self, storage: &mut Storage) {
        // The watch of a former leader is left there, and ends when that node restarts.
        if let Some(watch) = self.watch.take().filter(|it| it.is_on_leader(storage)) {
            storage.store_mut(watch.leader.0).watch_close(watch.stream);
        }
        (self.is_up, self.has_restarted) = (false, true);
    }

    /// Reads what has changed, and returns whether the index has.
    pub(crate) fn poll(&mut self, storage: &mut Storage, bugs: Bugs) -> bool {
        let Some(leader) = storage.leader().filter(|_| self.is_up) else {
            return false;
        };
        let before = self.documents.clone();
        let watch = match self.watch.filter(|it| it.is_on_leader(storage)) {
            Some(watch) => watch,
            None => self.connect(storage, leader, bugs),
        };
        let store = storage.store_mut(leader.0);
        store.sync_watchers();
        for response in store.watch_drain(watch.stream) {
            for event in response.events {
                self.add(Version::of(&event.kv));
            }
        }
        let has_changed = self.documents != before;
        if has_changed {
            self.build();
        }
        has_changed
    }

    fn connect(&mut self, storage: &mut Storage, leader: (NodeId, Term), bugs: Bugs) -> Watch {
        let now = storage.store().revision();
        // If the store lacks what the index has, the index is wrong.
        let is_stored = |it: &Version| storage.versions(it.id).contains(it);
        if self.revision == 0 || !self.documents.iter().flatten().all(is_stored) {
            self.list(storage);
        }
        if self.has_restarted && bugs.has(Part::Mvcc) && self.revision < now {
            let last_skipped = if bugs.has_second(Part::Mvcc) {
                self.revision + 1
            } else {
                now
            };
            self.gaps.push(self.revision + 1..last_skipped + 1);
            self.revision = last_skipped;
        }
        let store = storage.store_mut(leader.0);
        let stream = store.watch_open();
        let all_keys = WatchRequest {
            range_end: [0][..].into(),
            start_revision: self.revision + 1,
            ..WatchRequest::default()
        };
        let created = store.watch_create(stream, all_keys);
        created.expect("the range is not empty");
        self.has_restarted = false;
        *self.watch.insert(Watch { leader, stream })
    }

    fn list(&mut self, storage: &Storage) {
        let now = storage.store().revision();
        self.documents = Default::default();
        for version in (1..=now).filter_map(|revision| storage.written_at(revision)) {
            self.add(version);
        }
        self.gaps.clear();
        self.revision = now;
    }

    /// A new version replaces the key's earlier one, and the page's earlier copy.
    fn add(&mut self, version: Version) {
        for document in &mut self.documents {
            document.take_if(|it| it.id == version.id);
        }
        self.revision = version.revision;
        let page = version.page;
        self.documents[page] = Some(version);
    }

    /// Twelve short pages are quicker to index again than to update.
    fn build(&mut self) {
        let mut mapping = Mapping::default();
        let document = |(site, version): (&crate::town::Site, &Option<Version>)| {
            let text = Value::from(version.as_ref().map_or("", |it| &it.text));
            let document = Document::from([(FIELD.to_owned(), text)]);
            mapping.admit(&document).expect("the field is always text");
            (site.name.to_owned(), Rc::new(document))
        };
        let documents = SITES.iter().zip(&self.documents).map(document).collect();
        self.segment = Rc::new(Segment::new(&mapping, documents));
    }

    pub(crate) fn search(&self, terms: &[&str], bugs: Bugs) -> Search {
        let list = |term: &&str| self.segment.postings(FIELD, term).map(|it| it.docs());
        let lists = Vec::from_iter(terms.iter().map(|term| list(term).unwrap_or_default()));
        let hits = match lists[..] {
            // Both cursors advance after every comparison.
            [a, b] if bugs.has_first(Part::Postings) => {
                let matches = a.iter().zip(b).filter(|(a, b)| a == b);
                matches.map(|(doc, _)| *doc).collect()
            }
            [[a @ .., _], [b @ .., _]] if bugs.has_second(Part::Postings) => {
                intersect::by(Seek::Merge, &[a, b])
            }
            _ => intersect::by(Seek::Merge, &lists),
        };
        let pages = |docs: &[u32]| Vec::from_iter(docs.iter().map(|&doc| doc as Page));
        let named = |(term, list): (&&str, &&[u32])| ((*term).to_owned(), pages(list));
        Search {
            lists: terms.iter().zip(&lists).map(named).collect(),
            hits: pages(&hits),
        }
    }
}

impl Watch {
    fn is_on_leader(self, storage: &Storage) -> bool {
        storage.leader() == Some(self.leader)
    }
}
