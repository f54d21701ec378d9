//! The tests of the stage.

mod gossip;
