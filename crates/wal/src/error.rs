//! Why a log can't be read, in etcd's words.

use std::fmt;

/// An error in a log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Error {
    /// A record ends before its length says so. The only one that can be repaired.
    UnexpectedEof,
    /// There is no segment for the snapshot, or one is missing in between.
    FileNotFound,
    /// The checksum of a record is not that of its data.
    RecordCrc,
    /// The checksum at the head of a segment is not that of the segment before.
    SegmentCrc,
    /// A length of 10 MiB or more.
    TooLong,
    /// An entry is missing between two.
    Gap,
    /// Two segments are of different members.
    Metadata,
    /// A snapshot's record has another term.
    Snapshot,
    /// A record of a type that there is none.
    Type(i64),
    /// A message that can't be read.
    Proto(String),
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Error::UnexpectedEof => "unexpected EOF",
            Error::FileNotFound => "wal: file not found",
            Error::RecordCrc => "walpb: crc mismatch",
            Error::SegmentCrc => "wal: crc mismatch",
            Error::TooLong => "wal: max entry size limit exceeded",
            Error::Gap => "wal: slice bounds out of range",
            Error::Metadata => "wal: conflicting metadata found",
            Error::Snapshot => "wal: snapshot mismatch",
            Error::Type(kind) => return write!(f, "unexpected block type {kind}"),
            Error::Proto(text) => text,
        })
    }
}

impl std::error::Error for Error {}
