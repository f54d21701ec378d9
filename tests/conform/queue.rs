//! Message queues: the cases described in tests/conformance/queue/README.md. A directory may hold only some kinds.

mod nsq;
mod stream;

use std::path::Path;
use tests::report::Report;

pub(crate) fn run(dir: &Path) -> Report {
    let mut report = Report::default();
    nsq::run(dir, &mut report);
    stream::run(dir, &mut report);
    report
}
