//! tantivy as a peer: a single-segment index in memory, queried without scoring.

use super::lists::ListPair;
use tantivy::directory::RamDirectory;
use tantivy::query::{BooleanQuery, EnableScoring, PhraseQuery, Query, TermQuery, Weight};
use tantivy::schema::{
    Field, IndexRecordOption, Schema, TantivyDocument, TextFieldIndexing, TextOptions,
};
use tantivy::{Index, Searcher, Term};

/// An index with one whitespace-tokenized field.
pub(crate) struct TextIndex {
    field: Field,
    searcher: Searcher,
}

impl TextIndex {
    /// Indexes `texts`.
    pub(crate) fn new(texts: impl Iterator<Item = String>, record: IndexRecordOption) -> TextIndex {
        let mut schema = Schema::builder();
        let indexing = TextFieldIndexing::default()
            .set_tokenizer("whitespace")
            .set_index_option(record)
            .set_fieldnorms(false);
        let options = TextOptions::default().set_indexing_options(indexing);
        let field = schema.add_text_field("text", options);
        let mut writer = Index::builder()
            .schema(schema.build())
            .single_segment_index_writer(RamDirectory::create(), 1 << 30)
            .expect("a writer in memory");
        for text in texts {
            let mut document = TantivyDocument::default();
            document.add_text(field, text);
            writer.add_document(document).expect("a good document");
        }
        let index = writer.finalize().expect("an index in memory");
        let searcher = index.reader().expect("a reader").searcher();
        assert_eq!(searcher.segment_readers().len(), 1);
        TextIndex { field, searcher }
    }

    fn term(&self, word: &str) -> Term {
        Term::from_field_text(self.field, word)
    }

    fn prepare(&self, query: &dyn Query) -> PreparedQuery<'_> {
        let scoring = EnableScoring::disabled_from_searcher(&self.searcher);
        let weight = query.weight(scoring).expect("a good query");
        PreparedQuery {
            weight,
            searcher: &self.searcher,
        }
    }

    /// Prepares a phrase query.
    pub(crate) fn phrase(&self, words: &[&str]) -> PreparedQuery<'_> {
        let terms = words.iter().map(|word| self.term(word));
        self.prepare(&PhraseQuery::new(terms.collect()))
    }
}

/// A query, ready to be run.
pub(crate) struct PreparedQuery<'a> {
    weight: Box<dyn Weight>,
    searcher: &'a Searcher,
}

impl PreparedQuery<'_> {
    /// Iterates over all matching documents and returns their count.
    pub(crate) fn count(&self) -> u64 {
        let mut count = 0;
        let reader = &self.searcher.segment_readers()[0];
        let each = &mut |docs: &[u32]| count += docs.len() as u64;
        self.weight
            .for_each_no_score(reader, each)
            .expect("readable");
        count
    }
}

/// An index that holds the lists of several [`ListPair`]s.
pub(crate) struct ListIndex(TextIndex);

impl ListIndex {
    /// Omits documents that are in neither list of a pair, because there are too many to create. This only makes the
    /// numbers that tantivy stores smaller.
    pub(crate) fn new(cells: &[ListPair]) -> ListIndex {
        let mut texts: Vec<String> = Vec::new();
        for (number, cell) in cells.iter().enumerate() {
            let (short, long) = cell.lists();
            let mut all = [short.clone(), long.clone()].concat();
            all.sort_unstable();
            all.dedup();
            texts.resize(texts.len().max(all.len()), String::new());
            for (list, name) in [(short, "a"), (long, "b")] {
                let mut from = 0;
                for entry in list {
                    from += all[from..]
                        .iter()
                        .take_while(|other| **other < entry)
                        .count();
                    texts[from] += &format!("{name}{number} ");
                }
            }
        }
        ListIndex(TextIndex::new(texts.into_iter(), IndexRecordOption::Basic))
    }

    /// Prepares a query for the intersection of a pair's lists.
    pub(crate) fn both(&self, cell: usize) -> PreparedQuery<'_> {
        let term = |name: &str| -> Box<dyn Query> {
            let term = self.0.term(&format!("{name}{cell}"));
            Box::new(TermQuery::new(term, IndexRecordOption::Basic))
        };
        self.0
            .prepare(&BooleanQuery::intersection(vec![term("a"), term("b")]))
    }
}
