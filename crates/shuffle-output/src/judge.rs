//! Judges a stream of bytes, in pieces of any size.

use lesson::{Lang, say};
use serde::{Deserialize, Serialize};

use crate::first_places::FirstPlaces;
use crate::guess::{Guess, guess};
use crate::orders::Orders;
use crate::records::{Decoder, Record, Records};
use crate::refusal::Refusal;
use crate::report::Report;
use crate::table;

/// The layout is guessed from so many bytes.
const HEAD: usize = 1 << 20;

/// A message from the laboratory to its worker.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Request {
    /// Judges the file that comes with the message.
    Read(Lang),
    /// Judges what has been read so far.
    Stop,
}

/// A message from the worker.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Response {
    /// It has read this percentage of the file.
    Progress(u8),
    /// The verdict, or why there is none.
    Done(Result<Box<Report>, String>),
}

/// Takes a program's output, and gives a verdict on its shuffle. Each error is a sentence that says what to change.
pub struct Judge {
    lang: Lang,
    /// The bytes that wait for the guess.
    head: Vec<u8>,
    stream: Option<Stream>,
}

struct Stream {
    decoder: Decoder,
    records: Records,
    reader: Reader,
}

enum Reader {
    Orders(Box<Orders>),
    FirstPlaces(Box<FirstPlaces>),
}

impl Judge {
    /// A judge that answers in this language.
    #[must_use]
    pub fn new(lang: Lang) -> Judge {
        Judge {
            lang,
            head: Vec::new(),
            stream: None,
        }
    }

    /// Reads the next bytes.
    ///
    /// # Errors
    /// If the input cannot get a verdict, whatever follows.
    pub fn feed(&mut self, mut bytes: &[u8]) -> Result<(), String> {
        let words = |refusal: Refusal| refusal.words(self.lang);
        if self.stream.is_none() {
            let (head, rest) = bytes.split_at(bytes.len().min(HEAD - self.head.len()));
            self.head.extend(head);
            if rest.is_empty() {
                return Ok(());
            }
            self.stream = Some(Stream::open(&self.head, false).map_err(words)?);
            bytes = rest;
        }
        let stream = self.stream.as_mut().expect("it has been opened");
        stream.feed(bytes).map_err(words)
    }

    /// The shuffles that have been counted so far.
    #[must_use]
    pub fn trials(&self) -> u64 {
        match self.stream.as_ref().map(|stream| &stream.reader) {
            Some(Reader::Orders(orders)) => orders.trials(),
            Some(Reader::FirstPlaces(places)) => places.trials,
            None => 0,
        }
    }

    /// The verdict on the whole input.
    ///
    /// # Errors
    /// If it cannot be read.
    pub fn finish(self) -> Result<Report, String> {
        self.end(true)
    }

    /// The verdict on the complete lines so far.
    ///
    /// # Errors
    /// If they cannot be read.
    pub fn stop(self) -> Result<Report, String> {
        let lang = self.lang;
        let mut report = self.end(false)?;
        report.evidence.push(say!(
            lang,
            "You stopped the reading, so this covers only the start of the input.",
            "你停止了读取，所以结论只涵盖输入的开头部分。"
        ));
        Ok(report)
    }

    fn end(self, is_complete: bool) -> Result<Report, String> {
        let words = |refusal: Refusal| refusal.words(self.lang);
        let stream = self
            .stream
            .map_or_else(|| Stream::open(&self.head, is_complete), Ok);
        let Stream {
            mut records,
            mut reader,
            ..
        } = stream.map_err(words)?;
        if is_complete {
            let last = records.flush(|line, record| reader.read(line, record, true));
            last.map_err(words)?;
        }
        Ok(match reader {
            Reader::Orders(orders) => orders.report(self.lang),
            Reader::FirstPlaces(places) => places.report(self.lang),
        })
    }
}

impl Stream {
    fn open(head: &[u8], is_complete: bool) -> Result<Stream, Refusal> {
        let (mut decoder, head) = Decoder::of(head);
        let text = decoder.decode(head)?;
        if text.contains(&0) {
            return Err(Refusal::NotText);
        }
        let mut records = Records::like(&text);
        let mut first: Vec<Record> = Vec::new();
        let mut ended = usize::MAX;
        if let Some(entries) = table::entries(&text).filter(|_| is_complete) {
            first = entries;
        } else {
            records.push(&text, keeping(&mut first))?;
            if is_complete {
                ended = first.len();
                records.flush(keeping(&mut first))?;
            }
        }
        let mut reader = match guess(&first)? {
            Guess::Orders(layout, elements) => {
                Reader::Orders(Box::new(Orders::new(layout, elements)))
            }
            Guess::FirstPlaces(extra) => {
                Reader::FirstPlaces(Box::new(FirstPlaces::new(extra, &first)?))
            }
        };
        for (at, (line, record)) in first.iter().enumerate() {
            reader.read(*line, record, at == ended)?;
        }
        Ok(Stream {
            decoder,
            records,
            reader,
        })
    }

    fn feed(&mut self, bytes: &[u8]) -> Result<(), Refusal> {
        let text = self.decoder.decode(bytes)?;
        let reader = &mut self.reader;
        self.records
            .push(&text, |line, record| reader.read(line, record, false))
    }
}

fn keeping(kept: &mut Vec<Record>) -> impl FnMut(u64, &[u8]) -> Result<(), Refusal> {
    |line, record| {
        kept.push((line, record.to_vec()));
        Ok(())
    }
}

impl Reader {
    fn read(&mut self, line: u64, record: &[u8], is_unended: bool) -> Result<(), Refusal> {
        match self {
            Reader::Orders(orders) => orders.read(line, record, is_unended),
            Reader::FirstPlaces(places) => places.read(line, record),
        }
    }
}
