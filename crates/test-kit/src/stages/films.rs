//! Films every cell that shows a panel, without a browser.
//!
//! A lesson's golden file `film.txt` lists each frame's caption, and the keys that enter, move and leave. `UPDATE=1` also
//! saves the frames in `target/films/`, from which `cargo xtask strip` makes screenshots.

use std::collections::BTreeMap;
use std::fmt::Write;
use std::fs;
use std::ops::Range;
use std::path::Path;

use lesson::{Answer, Block, Lang, Lesson, Player, Staging, World};
use stage_kit::{Frame, Painter, Reel, ReelBuilder, Stage, Still, View};
use world_kit::Declared;
use yew::prelude::*;

use super::pictures::{assert_can_be_shown, rendered, scene};
use crate::golden::{assert_matches, updating};
use crate::lessons::source;
use crate::{lessons, played, seeds};

/// The widest caption that fits two lines on a phone, in Latin letters.
const CAPTION_MAX: usize = 100;

/// The languages and layouts; true for compact.
const VARIANTS: [(Lang, bool); 4] = [
    (Lang::En, false),
    (Lang::Zh, false),
    (Lang::En, true),
    (Lang::Zh, true),
];

pub fn what_its_lessons_show_and_mark_is_on_the_stage<R: Stage>() {
    let mut errors = Vec::new();
    for lesson in &lessons(R::World::NAME) {
        let staging = Staging::parse(&source(lesson));
        let found = Painter::of::<R>().check(lesson, &staging);
        errors.extend(found.iter().map(ToString::to_string));
        errors.extend(hidden_answers::<R>(lesson, &staging));
    }
    assert!(errors.is_empty(), "{}", errors.join("\n"));
}

/// The elements that a prediction asks about, but that its panel does not let you select.
fn hidden_answers<R: Stage>(lesson: &Lesson, staging: &Staging) -> Vec<String> {
    let mut errors = Vec::new();
    let mut cell = "";
    for block in &lesson.blocks {
        if let Block::Cell(it) = block {
            cell = &it.id;
        }
        let Block::Predict(predict) = block else {
            continue;
        };
        let mut view = View::of(staging.of(&predict.id).expect("a prediction has a focus"));
        let (Answer::Point { thing }, false) = (&predict.answer, view.panels.is_empty()) else {
            continue;
        };
        let mut player = lesson.player::<R::World>().expect("its cells parse");
        player.seek(range_of(&player, predict.at.as_deref().unwrap_or(cell)).end);
        for is_compact in [false, true] {
            view.is_compact = is_compact;
            let html = rendered(at_rest::<R>(&player, &view, Lang::En).html);
            let escaped = thing.replace('>', "&gt;");
            if !html.contains(&format!("data-point=\"{escaped}\"")) {
                let (lesson, id) = (&lesson.id, &predict.id);
                errors.push(format!("{lesson}: the panel of #{id} lacks `{thing}`"));
            }
        }
    }
    errors
}

/// A learner can type anything, and choose any panel.
pub fn every_panel_draws_every_frame_of_random_runs<R: Stage<World: Declared>>() {
    for seed in seeds(if R::PANELS.is_empty() { 0 } else { 4 }) {
        let mut player: Player<R::World> = played(seed, 30);
        for position in 0..=player.len() {
            player.seek(position);
            let log = &player.branch().log()[..position];
            let chosen = R::playground_panel(player.world(), log);
            let is_known = |name| R::PANELS.iter().any(|panel| panel.name() == name);
            assert!(chosen.is_none_or(is_known), "no panel {chosen:?}");
            for (index, panel) in R::PANELS.iter().enumerate() {
                let (lang, is_compact) = VARIANTS[(position + index) % VARIANTS.len()];
                let mut view = View::default();
                (view.panels, view.is_compact) = (vec![panel.name().to_owned()], is_compact);
                let at = format!("{}, seed {seed}, position {position}", panel.name());
                assert_is_valid(&at_rest::<R>(&player, &view, lang), &at);
                // Filming is slow, so the panels take turns.
                if position > 0 && position % R::PANELS.len() == index {
                    let reel = reel::<R>(&player, position - 1..position, &view, lang);
                    reel.stills().iter().for_each(|it| assert_is_valid(it, &at));
                }
            }
        }
    }
}

pub fn assert_golden_films<R: Stage>(golden: &Path) {
    let mut problems = Vec::new();
    for lesson in &lessons(R::World::NAME) {
        let staging = Staging::parse(&source(lesson));
        let shown = staging.blocks().iter().filter(|it| !it.panels.is_empty());
        let is_cell = |id: &str| lesson.cells().any(|cell| cell.id == id);
        let cells: Vec<_> = shown.filter(|it| is_cell(&it.block)).collect();
        if cells.is_empty() {
            continue;
        }
        let mut player = lesson.player::<R::World>().expect("its cells parse");
        let (mut listing, mut frames) = (String::new(), String::new());
        for focus in cells {
            let range = range_of(&player, &focus.block);
            player.seek(range.end);
            // Only the screenshots need all variants.
            let variants = VARIANTS.into_iter();
            for (lang, is_compact) in variants.filter(|it| updating() || it.1 == (it.0 == Lang::Zh))
            {
                let mut view = View::of(focus);
                view.is_compact = is_compact;
                let reel = reel::<R>(&player, range.clone(), &view, lang);
                let rest = at_rest::<R>(&player, &view, lang);
                let at = format!("{} #{}, {lang:?}", lesson.id, focus.block);
                problems.extend(check(&reel, &rest, lang, &at));
                if is_compact == (lang == Lang::Zh) {
                    listing += &list(&focus.block, &reel, &rest, lang);
                }
                if updating() {
                    frames += &templates(&focus.block, &reel, &rest, lang, is_compact);
                }
            }
        }
        if updating() {
            let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../target/films");
            let page = format!("<div data-world=\"{}\">{frames}</div>", R::World::NAME);
            fs::create_dir_all(&folder).expect("films have a place");
            fs::write(folder.join(format!("{}.html", lesson.id)), page).expect("it is writable");
        }
        assert_matches(&golden.join(&lesson.id).join("film.txt"), &listing);
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

/// The problems of a lesson's film, beyond those of any still.
fn check(reel: &Reel, rest: &Still, lang: Lang, at: &str) -> Vec<String> {
    let mut problems = Vec::new();
    for still in reel.stills().iter().chain([rest]) {
        assert_is_valid(still, at);
        let caption = &still.caption;
        let is_wide = |c: &char| *c >= '\u{2e80}';
        let wide = caption.chars().filter(is_wide).count();
        if caption.chars().count() + wide > CAPTION_MAX {
            problems.push(format!("{at}: too long for a phone: {caption}"));
        }
        if (wide > 0) != (lang == Lang::Zh) {
            problems.push(format!("{at}: in the wrong language: {caption}"));
        }
    }
    let places = |still: &Still| {
        let objects = objects(still).into_iter();
        Vec::from_iter(objects.filter(|(_, object)| !object.is_transient))
    };
    if reel.stills().last().map(places) != Some(places(rest)) {
        problems.push(format!(
            "{at}: the film ends with other objects than are there at rest"
        ));
    }
    problems
}

fn assert_is_valid(still: &Still, at: &str) {
    let html = rendered(still.html.clone());
    assert_can_be_shown(&html, at);
    assert!(!still.caption.is_empty(), "{at}: no caption");
    for picture in html.split("<svg") {
        let mut keys: Vec<_> = tags(picture)
            .filter_map(|it| value(it, "data-key"))
            .collect();
        keys.sort_unstable();
        let twice = keys.windows(2).find(|pair| pair[0] == pair[1]);
        assert_eq!(twice, None, "{at}: two objects have one key");
    }
}

/// A keyed element of a still.
#[derive(PartialEq)]
struct Object {
    place: String,
    is_transient: bool,
}

fn objects(still: &Still) -> BTreeMap<String, Object> {
    const PLACE: [&str; 6] = [
        "transform",
        "stroke-dashoffset",
        "x",
        "y",
        "width",
        "height",
    ];
    let html = rendered(still.html.clone());
    let object = |tag: &str| {
        let object = Object {
            place: PLACE.map(|it| value(tag, it).unwrap_or_default()).join(" "),
            is_transient: value(tag, "data-transient").is_some(),
        };
        Some((value(tag, "data-key")?.to_owned(), object))
    };
    tags(&html).filter_map(object).collect()
}

fn tags(html: &str) -> impl Iterator<Item = &str> {
    let tags = html.split('<').filter_map(|it| it.split('>').next());
    tags.filter(|tag| tag.contains("data-key"))
}

fn value<'a>(tag: &'a str, name: &str) -> Option<&'a str> {
    tag.split_once(&format!(" {name}=\""))?.1.split('"').next()
}

/// A film as text. The objects are listed in English only.
fn list(cell: &str, reel: &Reel, rest: &Still, lang: Lang) -> String {
    let mut text = format!("#{cell}, {}\n", lang.tag());
    for (pair, end) in reel.stills().windows(2).zip(&reel.ends()[1..]) {
        writeln!(text, "{end:5} {}", pair[1].caption).expect("a string takes all");
        if lang == Lang::En {
            text += &changes(&objects(&pair[0]), &objects(&pair[1]));
        }
    }
    text + &format!(" rest {}\n\n", rest.caption)
}

fn changes(before: &BTreeMap<String, Object>, after: &BTreeMap<String, Object>) -> String {
    let mut kinds = ["enter", "move", "pass", "leave"].map(|name| (name, Vec::new()));
    let was = |key| before.get(key).filter(|it: &&Object| !it.is_transient);
    for (key, object) in after {
        match was(key) {
            _ if object.is_transient => kinds[2].1.push(key.as_str()),
            None => kinds[0].1.push(key),
            Some(old) if old != object => kinds[1].1.push(key),
            Some(_) => {}
        }
    }
    let gone = before.keys().filter(|key| !after.contains_key(*key));
    kinds[3].1 = Vec::from_iter(gone.filter(|key| was(key).is_some()).map(String::as_str));
    let kinds = kinds.iter().filter(|(_, keys)| !keys.is_empty());
    let line = |(name, keys): &(&str, Vec<&str>)| match keys.split_at(keys.len().min(8)) {
        (all, []) => format!("      {name}: {}\n", all.join(" ")),
        (some, more) => format!("      {name}: {} +{}\n", some.join(" "), more.len()),
    };
    kinds.map(line).collect()
}

/// The stills as HTML templates, followed by the picture at rest.
fn templates(cell: &str, reel: &Reel, rest: &Still, lang: Lang, is_compact: bool) -> String {
    let ends = reel.ends().iter().map(ToString::to_string);
    let stills = reel.stills().iter().zip(ends);
    let template = |(still, end): (&Still, String)| {
        rendered(html! {
            <template data-cell={cell.to_owned()} lang={lang.tag()} data-compact={is_compact.to_string()} data-end={end} data-caption={still.caption.clone()}>
                { still.html.clone() }
            </template>
        })
    };
    let stills = stills.chain([(rest, "rest".to_owned())]);
    stills.map(template).collect()
}

fn range_of<W: World>(player: &Player<W>, cell: &str) -> Range<usize> {
    let step = player.branch().step_named(cell);
    step.map_or(0..0, |step| player.branch().step_range(step))
}

fn at_rest<R: Stage>(player: &Player<R::World>, view: &View, lang: Lang) -> Still {
    let log = &player.branch().log()[..player.position()];
    Painter::of::<R>().paint(view, Frame::at_rest(scene(player, lang), log))
}

fn reel<R: Stage>(player: &Player<R::World>, range: Range<usize>, view: &View, lang: Lang) -> Reel {
    let (painter, scene) = (Painter::of::<R>(), scene(player, lang));
    let mut builder = ReelBuilder::new(painter, view.clone(), player, range, &scene);
    loop {
        if let Some(reel) = builder.advance(false) {
            return reel;
        }
    }
}
