//! The world of gossip and failure detection.

pub mod gossip;

world_kit::declare! {
    gossip::GossipWorld, digest 0x95ad_de3d_734b_fba2;
}
