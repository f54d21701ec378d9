//! The world of isolation levels and locks.

pub mod transactions;

#[cfg(test)]
mod tests;

world_kit::declare! {
    transactions::TransactionsWorld, digest 0x4c70_86d1_d0a6_bcda;
}
