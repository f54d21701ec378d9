//! The world of full-text search.

#![warn(unreachable_pub)]

pub mod search;

#[cfg(test)]
mod tests;

world_kit::declare! {
    search::SearchWorld, digest 0xeb3c_3ebc_6b75_54ba;
}
