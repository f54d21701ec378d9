//! Links to an experiment, and to the run behind a point.
//!
//! ```text
//!   #experiment=tail.7.run:%0A++a+random%0A….1
//!               |    | |                     version of this format
//!               |    | its fields, encoded as a link's commands are
//!               |    its first seed
//!               its ID
//! ```
//!
//! Later releases must read this too.

use std::rc::Rc;

use lesson::experiment::{Design, PLAYGROUND_ID};
use lesson::{Link, decode_text, encode_text};
use page_model::{Figure, Moment, PointRun};

use super::IN_ADDRESS;
use super::view::View;
use crate::address::absolute;
use crate::lesson_page::context::Sources;
use crate::lesson_page::interface::LinkedExperiment;
use crate::lesson_page::saving::opening::with_figure;
use crate::page::{Page, playground_path};

const VERSION: &str = "1";

pub(super) fn hash_of(id: &str, seed: u64, text: &str) -> String {
    format!("{IN_ADDRESS}{id}.{seed}.{}.{VERSION}", encode_text(text))
}

/// The address of a world's playground with an experiment that has these fields.
#[must_use]
pub fn playground_experiment(page: &Page, world: &str, fields: &str) -> String {
    page.link(&playground_path(world)) + hash_of(PLAYGROUND_ID, 1, fields).as_str()
}

/// The page and the hash of a link to a chart with these fields. A notebook has no address of its own, so its charts open in a playground.
pub(super) fn of_chart(view: &View, text: &str) -> Result<(String, String), &'static str> {
    let plan = &view.study.plan;
    if !view.page.lesson().is_notebook() {
        return Ok((absolute("./"), hash_of(view.id, plan.seed, text)));
    }
    if plan.design.from.is_some() {
        return Err(view.lang.say(
            "This chart needs the cells above it, so share the whole notebook.",
            "这张图表依赖上面的单元格，请分享整个笔记本。",
        ));
    }
    let design = Design {
        world: None,
        ..plan.design.clone()
    };
    let page = absolute(&view.page.link(&playground_path(&plan.world)));
    Ok((
        page,
        hash_of(PLAYGROUND_ID, plan.seed, design.to_string().trim_end()),
    ))
}

/// `None` if the hash is damaged, or of a later version.
pub(super) fn read(hash: &str) -> Option<LinkedExperiment> {
    let hash = crate::address::as_sent(hash);
    let fields = Vec::from_iter(hash.strip_prefix(IN_ADDRESS)?.split('.'));
    let [id, seed, text, VERSION] = fields[..] else {
        return None;
    };
    Some(LinkedExperiment {
        id: id.to_owned(),
        seed: seed.parse().ok()?,
        text: decode_text(text)?.into(),
    })
}

/// Drops a link's experiment, also from the address, so that a reload shows the learner's own.
pub(super) fn forget(sources: &Sources) {
    let window = gloo::utils::window();
    let location = window.location();
    let page = [location.pathname(), location.search()]
        .map(Result::unwrap_or_default)
        .concat();
    if let Ok(history) = window.history() {
        // If the link stays, a reload only shows it again.
        let _ = history.replace_state_with_url(&wasm_bindgen::JsValue::NULL, "", Some(&page));
    }
    sources
        .interface
        .change(|layout| layout.linked_experiment = None);
}

/// The address of a page that plays a run: this one, or else the playground of the run's world.
pub(super) fn of_run(view: &View, run: &PointRun) -> String {
    let world = &view.study.plan.world;
    let (page, id) = match view.world_type {
        Some(_) if !view.page.lesson().is_notebook() => ("./".to_owned(), view.id),
        _ => (view.page.link(&playground_path(world)), PLAYGROUND_ID),
    };
    // The figure has all of the run.
    let empty = Link {
        world: world.clone(),
        seed: run.seed,
        actions: Vec::new(),
        position: 0,
    };
    let figure = Figure {
        run: Some(Rc::new(run.clone())),
        ..Figure::of(id, Moment::After)
    };
    let hash = empty.encode().expect("it has no command");
    page + with_figure(hash, Some(figure.address())).as_str()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_link_of_version_1_opens() {
        let hash = "#experiment=curve.2.run%3A+load+5%25%0Avary%3A+load+%7B1%2E%2E10%7D%25%0Ameasure%3A+a%2Ep99.1";
        let linked = read(hash).unwrap();
        let design = lesson::experiment::Design::parse(&linked.text).unwrap();
        assert_eq!((&*linked.id, linked.seed), ("curve", 2));
        assert_eq!(
            (&*design.commands_of(9), &*design.measures[0].text),
            ("load 10%", "a.p99")
        );
    }

    #[test]
    fn a_link_survives_what_mail_programs_add_and_refuses_damage() {
        let text = "run:\n  put k \"a.b&c?d\"\nvary: put {k,键}\nmeasure: keys";
        let hash = hash_of("size--plot", 7, text);
        for added in crate::address::tests::ADDED {
            let linked = read(&format!("{hash}{added}")).expect(added);
            assert_eq!(
                (&*linked.id, linked.seed, &*linked.text),
                ("size--plot", 7, text)
            );
        }
        assert!(read(&hash[..hash.len() - 9]).is_none());
        assert!(read(&(hash[..hash.len() - 1].to_owned() + "2")).is_none());
    }
}
