//! Spreads lessons, pages or a class's files over the processors.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::{iter, panic, thread};

use labs::experiments::{STACK_BYTES, cores};

/// Maps items on every processor, and keeps their order.
pub(crate) fn map<T: Sync, R: Send>(items: &[T], map: impl Fn(&T) -> R + Sync) -> Vec<R> {
    let next = AtomicUsize::new(0);
    let work = || {
        let indices = iter::repeat_with(|| next.fetch_add(1, Ordering::Relaxed));
        let results = indices.map_while(|at| Some((at, map(items.get(at)?))));
        results.collect::<Vec<_>>()
    };
    let mut results: Vec<(usize, R)> = thread::scope(|scope| {
        let start = |_| {
            let builder = thread::Builder::new().stack_size(STACK_BYTES);
            builder.spawn_scoped(scope, work).expect("a thread starts")
        };
        let workers: Vec<_> = (0..cores().min(items.len())).map(start).collect();
        let done = workers.into_iter().map(|it| it.join());
        done.flat_map(|it| it.unwrap_or_else(|cause| panic::resume_unwind(cause)))
            .collect()
    });
    results.sort_by_key(|(at, _)| *at);
    results.into_iter().map(|(_, result)| result).collect()
}
