//! The allocator: mimalloc, since the simulations allocate a lot. It can be given a limit.
//!
//! Until then it counts nothing. A shared counter would slow down `lockstep raft`, whose threads allocate all the time.

use cap::Cap;
use mimalloc::MiMalloc;
use std::alloc::{GlobalAlloc, Layout};
use std::sync::atomic::{AtomicBool, Ordering};

static CAPPED: Cap<MiMalloc> = Cap::new(MiMalloc, usize::MAX);
static IS_LIMITED: AtomicBool = AtomicBool::new(false);

#[global_allocator]
static ALLOCATOR: Allocator = Allocator;

/// From now on, allocating more than this many further bytes aborts the process.
pub(crate) fn limit(bytes: usize) {
    // Freeing an earlier block raises the allowance, which must not overflow.
    let set = CAPPED.set_limit(bytes.min(usize::MAX / 2));
    set.expect("nothing has been counted yet");
    IS_LIMITED.store(true, Ordering::Relaxed);
}

struct Allocator;

macro_rules! forward {
    ($($name:ident($($argument:ident: $kind:ty),*) -> $result:ty;)*) => {$(
        unsafe fn $name(&self, $($argument: $kind),*) -> $result {
            match IS_LIMITED.load(Ordering::Relaxed) {
                true => unsafe { CAPPED.$name($($argument),*) },
                false => unsafe { MiMalloc.$name($($argument),*) },
            }
        }
    )*};
}

// SAFETY: both allocators pass their blocks to `MiMalloc` unchanged, so either may free or resize a block of the other.
unsafe impl GlobalAlloc for Allocator {
    forward! {
        alloc(layout: Layout) -> *mut u8;
        alloc_zeroed(layout: Layout) -> *mut u8;
        dealloc(block: *mut u8, layout: Layout) -> ();
        realloc(block: *mut u8, layout: Layout, size: usize) -> *mut u8;
    }
}
