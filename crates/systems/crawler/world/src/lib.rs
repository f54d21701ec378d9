//! The world of the search engine that runs on the six core algorithms.

pub mod crawler;

world_kit::declare! {
    crawler::CrawlerWorld, digest 0x42aa_f0be_e669_fd2e;
}
