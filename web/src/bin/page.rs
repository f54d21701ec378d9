//! The program of every page: loads the part that the page names, which hydrates it.
//!
//! A function marked `wasm_split` is the entry point of a part. Code that only it needs goes into separate files, which
//! only pages of that kind load. A Raft lesson therefore does not load etcd's store, and shared code is loaded once.
//! Part names match `Content::part`. Without the `parts` feature the program is one file.

#[cfg(target_arch = "wasm32")]
fn main() {
    shell::report_panics();
    wasm_bindgen_futures::spawn_local(parts::start());
}

#[cfg(not(target_arch = "wasm32"))]
fn main() {
    eprintln!("this program runs in a browser: cargo xtask serve");
}

#[cfg(target_arch = "wasm32")]
mod parts {
    #[cfg(feature = "parts")]
    use wasm_split_helpers::wasm_split;
    use web::app;

    /// Calls the entry point of a part once its files are loaded.
    #[cfg(feature = "parts")]
    macro_rules! begin {
        ($part:expr) => {
            $part.await
        };
    }
    #[cfg(not(feature = "parts"))]
    macro_rules! begin {
        ($part:expr) => {
            $part
        };
    }

    macro_rules! lessons {
        ($($world:ident => $type:ty, $stage:ty, $package:literal;)+) => {
            pub(super) async fn start() {
                #[cfg(feature = "parts")]
                web::optional::set_loader(optional::load);
                match app::part_of_this_page().as_str() {
                    "home" => begin!(home()),
                    "laboratory" => begin!(laboratory()),
                    "load_laboratory" => begin!(load_laboratory()),
                    "trace_laboratory" => begin!(trace_laboratory()),
                    "history_laboratory" => begin!(history_laboratory()),
                    "raft_laboratory" => begin!(raft_laboratory()),
                    "client_laboratory" => begin!(client_laboratory()),
                    $(stringify!($world) => begin!($world()),)+
                    part => panic!("data block `page`: the program has no part `{part}`"),
                }
            }

            $(#[cfg_attr(feature = "parts", wasm_split($world))]
            fn $world() {
                app::start_stage::<$stage>();
            })+
        };
    }
    world_list::for_worlds!(lessons);

    #[cfg_attr(feature = "parts", wasm_split(home))]
    fn home() {
        app::start_site();
    }

    #[cfg_attr(feature = "parts", wasm_split(laboratory))]
    fn laboratory() {
        app::start_shuffle_laboratory();
    }

    #[cfg_attr(feature = "parts", wasm_split(load_laboratory))]
    fn load_laboratory() {
        app::start_load_laboratory();
    }

    #[cfg_attr(feature = "parts", wasm_split(trace_laboratory))]
    fn trace_laboratory() {
        app::start_trace_laboratory();
    }

    #[cfg_attr(feature = "parts", wasm_split(history_laboratory))]
    fn history_laboratory() {
        app::start_history_laboratory();
    }

    #[cfg_attr(feature = "parts", wasm_split(raft_laboratory))]
    fn raft_laboratory() {
        app::start_raft_laboratory();
    }

    #[cfg_attr(feature = "parts", wasm_split(client_laboratory))]
    fn client_laboratory() {
        app::start_client_laboratory();
    }

    /// The entry points of the optional parts. The splitter lists the pages that can load each.
    #[cfg(feature = "parts")]
    mod optional {
        use std::pin::Pin;

        use stage_kit::on_demand;
        use wasm_split_helpers::{SplitLoaderError, wasm_split};
        use web::app::panel_in;
        use web::stages::Stage;

        macro_rules! drawing_parts {
            ($($stage:ty => $complete:ident [$($panel:ident),*])+) => {
                fn load_drawing(part: &str) -> Pin<Box<dyn Future<Output = bool>>> {
                    match part {
                        $(stringify!($complete) => Box::pin(async { $complete().await.is_ok() }),
                        $(stringify!($panel) => Box::pin(async { $panel().await.is_ok() }),)*)+
                        part => panic!("the program has no optional part `{part}`"),
                    }
                }

                $(#[wasm_split($complete, fallible)]
                fn $complete() -> Result<(), SplitLoaderError> {
                    on_demand::link_complete(<$stage as Stage>::draw);
                    Ok(())
                }

                $(#[wasm_split($panel, fallible)]
                fn $panel() -> Result<(), SplitLoaderError> {
                    on_demand::link_panel(&const { panel_in::<$stage>(stringify!($panel)) });
                    Ok(())
                })*)+
            };
        }
        web::for_drawing_parts!(drawing_parts);

        fn link_generators<R: Stage>() {
            on_demand::link_generators(R::generators());
        }

        macro_rules! optional_parts {
            ($($part:ident => $link:path),+ $(,)?) => {
                pub(super) fn load(part: &str) -> Pin<Box<dyn Future<Output = bool>>> {
                    match part {
                        $(stringify!($part) => Box::pin(async { $part().await.is_ok() }),)+
                        part => load_drawing(part),
                    }
                }

                $(#[wasm_split($part, fallible)]
                fn $part() -> Result<(), SplitLoaderError> {
                    $link();
                    Ok(())
                })+
            };
        }
        optional_parts! {
            interaction => shell::link_interaction,
            export => shell::lesson_page::link_export,
            experiment => shell::lesson_page::link_experiment,
            notebook => shell::lesson_page::link_notebook,
            playground => shell::lesson_page::link_playground,
            judge => web::lesson_page::link_judge,
            exercise => web::lesson_page::link_exercise,
            workbench => web::lesson_page::link_workbench,
            saved_work => shell::lesson_page::link_saved_work,
            notes => shell::link_notes,
            review => shell::link_review,
            timeline => shell::link_timeline,
            site_search => web::site::search::link_site_search,
            cases_crawler => link_generators::<crawler_stage::CrawlerStage>,
            cases_etcd => link_generators::<mvcc_stage::EtcdStage>,
            cases_ids => link_generators::<snowflake_stage::IdStage>,
            cases_raft => link_generators::<raft_stage::RaftStage>,
            cases_search => link_generators::<postings_stage::SearchStage>,
            cases_shuffle => link_generators::<shuffle_stage::ShuffleStage>,
            cases_timers => link_generators::<timers_stage::TimerStage>,
            more_sql => transactions::link,
            nginx => load_world::simulation::nginx::link,
            own_shuffle => web::lesson_page::link_own_shuffle,
            pasted_sql => web::lesson_page::link_pasted_sql,
            raft_trace => raft_world::raft::link_trace,
            shell => mvcc_world::cluster::link_shell,
            shuffle_runs => web::lab::shuffle::link_shuffle_runs,
            sql_to_dsl => postings_world::search::link_sql,
        }
    }
}
