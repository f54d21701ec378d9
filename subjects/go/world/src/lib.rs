//! The world of concurrent Go programs.

#![warn(unreachable_pub)]

pub mod go;

#[cfg(test)]
mod tests;

world_kit::declare! {
    go::GoWorld, digest 0xd16e57_07;
}
