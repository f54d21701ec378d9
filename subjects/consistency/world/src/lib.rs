//! The world of histories and linearizability.

pub mod history;

#[cfg(test)]
mod tests;

world_kit::declare! {
    history::HistoryWorld, digest 0x0d27_e6d2_580e_79a8;
}
