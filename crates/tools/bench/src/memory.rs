//! Measures heap usage. The allocator counts only during a measurement, so that timings are not affected.

use std::alloc::{GlobalAlloc, Layout, System};
use std::sync::atomic::{AtomicBool, AtomicIsize, Ordering};

struct CountingAllocator;

static ENABLED: AtomicBool = AtomicBool::new(false);
static HELD: AtomicIsize = AtomicIsize::new(0);

#[global_allocator]
static ALLOCATOR: CountingAllocator = CountingAllocator;

fn count(bytes: isize) {
    if ENABLED.load(Ordering::Relaxed) {
        HELD.fetch_add(bytes, Ordering::Relaxed);
    }
}

// SAFETY: every call is forwarded unchanged to the system allocator.
unsafe impl GlobalAlloc for CountingAllocator {
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        count(layout.size() as isize);
        // SAFETY: see above.
        unsafe { System.alloc(layout) }
    }

    unsafe fn dealloc(&self, block: *mut u8, layout: Layout) {
        count(-(layout.size() as isize));
        // SAFETY: see above.
        unsafe { System.dealloc(block, layout) }
    }

    unsafe fn realloc(&self, block: *mut u8, layout: Layout, size: usize) -> *mut u8 {
        count(size as isize - layout.size() as isize);
        // SAFETY: see above.
        unsafe { System.realloc(block, layout, size) }
    }
}

/// The heap bytes held by the result of `make`, excluding what it shares with existing values.
#[cfg(feature = "mvcc")]
pub(crate) fn held_by<T>(make: impl FnOnce() -> T) -> usize {
    let mut made = None;
    growth(|| made = Some(std::hint::black_box(make())))
}

/// The net growth of the heap during `work`, in bytes.
pub(crate) fn growth(work: impl FnOnce()) -> usize {
    HELD.store(0, Ordering::Relaxed);
    ENABLED.store(true, Ordering::Relaxed);
    work();
    ENABLED.store(false, Ordering::Relaxed);
    usize::try_from(HELD.load(Ordering::Relaxed)).unwrap_or(0)
}
