//! The program for one world's lessons. `cargo xtask serve` compiles it after that world's stage is edited: it builds
//! in seconds, while the full program takes most of a minute. A compiler flag selects the world: `--cfg raft`.
//!
//! The page that loads it was pre-rendered before the edit, so it is re-rendered instead of hydrated.

#![allow(
    unexpected_cfgs,
    reason = "the list of worlds is that of `for_stages!`, not of the manifest"
)]

macro_rules! start {
    ($($world:ident => $stage:ident),+ $(,)?) => {
        #[cfg(target_arch = "wasm32")]
        fn main() {
            shell::internal::report_panics();
            $(#[cfg($world)]
            web::app::internal::start_stage::<web::stages::$stage>(shell::internal::Start::RERENDER);)+
        }
    };
}
web::for_stages!(start);

#[cfg(not(target_arch = "wasm32"))]
fn main() {
    eprintln!("this program runs in a browser: cargo xtask serve");
}
