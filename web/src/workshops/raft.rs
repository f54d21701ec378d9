//! The tools of Raft's playground: real bugs, the same run with one setting changed, a thousand seeds, and trace files.

use lesson::World;
use raft_world::raft::RaftWorld;
use shell::{Page, WorkshopInput, playground_experiment};
use yew::prelude::*;

mod cases;

mod variants;

mod trace_file;
use trace_file::TraceOpener;

/// Renders a section per experiment.
pub(crate) fn draw(workshop: &WorkshopInput<RaftWorld>) -> Html {
    let lang = workshop.page.lang;
    let start = variants::start(workshop.branch, workshop.position);
    let variants = start.map_or_else(Vec::new, |(at, setup)| {
        variants::of(workshop.branch, at, setup)
    });
    html! {
        <details class="workshop folded needs-script no-print">
            <summary>{ lang.say("Compare settings, or replay a real bug", "比较不同的设置，或者重放真实的缺陷") }</summary>
            { variants::draw(&variants, &workshop.vary, lang) }
            if let Some(start) = start.map(|(_, setup)| variants::random_start(setup)) {
                { many_seeds(&start, workshop.page) }
            }
            <cases::Cases page={workshop.page.clone()} open={workshop.open.clone()} />
            <TraceOpener {lang} open={workshop.open.clone()} />
        </details>
    }
}

/// Links to an experiment on the first election of the cluster that `start` creates.
fn many_seeds(start: &str, page: &Page) -> Html {
    let lang = page.lang;
    let fields =
        format!("run:\n  {start}\n  run until leader\nmeasure: downtime\nover: 1000 seeds");
    html! {
        <>
            <h3>{ lang.say("A thousand seeds", "一千个种子") }</h3>
            <p>{ lang.say("How long until the first leader? ", "第一位领导者要等多久？") }<code>{ start }</code></p>
            <div class="do">
                <a class="btn" href={playground_experiment(page, RaftWorld::NAME, &fields)}>{ lang.say("Run 1,000 seeds", "运行一千个种子") }</a>
            </div>
        </>
    }
}
