//! Brotli, as hosts compress a site.
//!
//! The library is generic, so it is compiled where it is called: in a package of its own, which is optimised in every profile, it takes
//! a third of the time that it would take in xtask.

use std::io::{Result, Write};

/// Compressed by brotli; 11 is the highest quality, and what a host that compresses in advance uses.
///
/// # Errors
/// None that we know of: it writes to memory.
pub fn compressed(bytes: &[u8], quality: u32) -> Result<Vec<u8>> {
    let mut writer = brotli::CompressorWriter::new(Vec::new(), 1 << 16, quality, 22);
    writer.write_all(bytes)?;
    Ok(writer.into_inner())
}
