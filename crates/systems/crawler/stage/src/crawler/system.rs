//! The panel `system`: three numbers, the pages, the parts, the search box and the time.
//!
//! The compact box has room for only one of the miniatures and a followed page's six lines.

use crawler::{
    Change, END, FRESH, Machine, NODES, PAGES, Page, PageCopy, Part, SECOND, SITES, START,
    Standing, WORKERS,
};
use crawler_world::crawler::{Command, CrawlerWorld, trace, words};
use lesson::say;
use stage_kit::shapes::{Point, cross, disc, fitted, group, mix, pill, rect, text, tick, tip};
use stage_kit::{Frame, Handle, Picture, Scene, Sketch, Stop};

use super::canvas::{Area, Canvas};
use super::element::{Element, standing};
use super::{caption, parts};

/// The rows of the picture, from the top.
struct Layout {
    numbers: Area,
    pages: Area,
    parts: Area,
    /// The space between two miniatures.
    gap: Point,
    search: Area,
    trace: Area,
    time: Area,
}

const WIDE: Layout = Layout {
    numbers: Area::new(2.0, 2.0, 712.0, 40.0),
    pages: Area::new(2.0, 50.0, 712.0, 34.0),
    parts: Area::new(2.0, 92.0, 712.0, 262.0),
    gap: (26.0, 20.0),
    search: Area::new(2.0, 361.0, 712.0, 26.0),
    trace: Area::new(2.0, 389.0, 712.0, 132.0),
    time: Area::new(2.0, 529.0, 712.0, 24.0),
};

const COMPACT: Layout = Layout {
    numbers: Area::new(1.0, 0.0, 388.0, 18.0),
    pages: Area::new(1.0, 23.0, 388.0, 24.0),
    parts: Area::new(1.0, 53.0, 388.0, 220.0),
    gap: (11.0, 10.0),
    search: Area::new(1.0, 277.0, 388.0, 23.0),
    trace: Area::new(1.0, 50.0, 388.0, 225.0),
    time: Area::new(1.0, 302.0, 388.0, 24.0),
};

pub(super) fn draw(frame: &Frame<CrawlerWorld>) -> Picture {
    let layout = frame.pick(&WIDE, &COMPACT);
    let handle = frame.world.incident().map(|_| {
        let [first, last] = [START, END].map(|it| u64::from(it / SECOND));
        let stop = |second| Stop::new(second, Command::At(second as u32).to_string());
        let marks = [START, END].map(|it| (f64::from(it / SECOND), moment(layout, it)));
        let now = f64::from(frame.world.crawler().now / SECOND);
        let label = frame.lang.say("Time in seconds", "时间（秒）");
        let handle = Handle::line("time", now, &marks);
        handle.moves(label, (first..=last).map(stop)).setting("at ")
    });
    let shapes = sketch(frame, frame.is_compact()).into_shapes();
    Picture::new(caption::of(frame), shapes).handle(handle)
}

pub(super) fn sketch<'a>(scene: &'a Scene<'a, CrawlerWorld>, is_compact: bool) -> Sketch {
    let mut canvas = Canvas::new(scene, is_compact);
    let layout = canvas.pick(&WIDE, &COMPACT);
    let (opened, followed) = (scene.world.opened(), scene.world.followed());
    if scene.world.is_only_reported() {
        let words = scene.lang.say(
            "The system at the end of the minute",
            "这一分钟结束时的系统",
        );
        canvas
            .sketch
            .text("start b", layout.numbers.at(0.005, 0.5), words);
    } else {
        numbers(&mut canvas, layout.numbers);
    }
    match opened {
        Some(part) => open_part(&mut canvas, part, layout.parts),
        None if is_compact && followed.is_some() => {}
        None => miniatures(&mut canvas, layout),
    }
    match followed {
        _ if is_compact && opened.is_some() => {}
        Some(page) => way(&mut canvas, page, layout.trace),
        None if is_compact => {}
        None => texts(&mut canvas, layout.trace),
    }
    // The Tab key reaches an open part's buttons before the twelve pages.
    pages(&mut canvas, layout.pages);
    search(&mut canvas, layout.search);
    time(&mut canvas, layout);
    canvas.finish()
}

fn numbers(canvas: &mut Canvas, area: Area) {
    let (crawler, lang) = (canvas.crawler, canvas.lang);
    let (found, early) = (crawler.count(Standing::Found), crawler.too_early());
    let oldest = crawler.oldest().div_ceil(SECOND);
    let judged = |is_good| if is_good { "good" } else { "bad" };
    let is_pending = found < PAGES && crawler.count(Standing::Missing) == 0;
    let tiles = [
        (
            lang.say(
                ["Pages that search finds", "Found"],
                ["能搜到的页面", "能搜到"],
            ),
            format!("{found}/{PAGES}"),
            if is_pending {
                "waits"
            } else {
                judged(found == PAGES)
            },
        ),
        (
            lang.say(["Oldest copy", "Oldest"], ["最旧的副本", "最旧副本"]),
            say!(lang, "{oldest} s", "{oldest} 秒"),
            judged(crawler.oldest() <= FRESH),
        ),
        (
            lang.say(
                ["Visits too early", "Too early"],
                ["过早的访问", "过早访问"],
            ),
            early.to_string(),
            judged(early == 0),
        ),
    ];
    for (column, ([long, short], value, colour)) in tiles.into_iter().enumerate() {
        let tile = area.columns(column as f64 / 3.0, (column + 1) as f64 / 3.0);
        let tile = tile.inset(0.0, canvas.pick(3.0, 0.0), 0.0);
        let (left, y) = tile.at(0.0, 0.5);
        let at = (left + canvas.pick(16.0, 7.0), y);
        let mut shapes = vec![match colour {
            "good" => tick(at, 5.0),
            "bad" => cross(at, 4.0),
            _ => disc("line dashed", at, 5.0),
        }];
        if canvas.is_compact {
            shapes.push(text(
                "start b coloured",
                (left + 17.0, y),
                format!("{short} {value}"),
            ));
        } else {
            shapes.extend([
                rect("line thin", tile.corner, tile.size, 6.0),
                text("start", (left + 30.0, y), long),
                text("end head coloured", tile.at(0.96, 0.5), value),
            ]);
        }
        canvas.sketch.add(group(colour, shapes));
    }
}

/// A page is plain while a search finds it, dashed while its edit is on its way, and crossed out after that.
fn pages(canvas: &mut Canvas, area: Area) {
    for (page, site) in SITES.iter().enumerate() {
        let cell = area.columns(page as f64 / 12.0, (page + 1) as f64 / 12.0);
        let (at, size) = (cell.centre(), (cell.size.0 - 5.0, cell.size.1));
        let is_lit = canvas.world.spotlight() == Some(page);
        let standing = match canvas.world.is_only_reported() && !is_lit {
            true => Standing::Found,
            false => canvas.crawler.standing(page),
        };
        let mut shapes = vec![pill(
            if is_lit { "c2 solid" } else { "sunk" },
            at,
            size,
            5.0,
        )];
        let ink = if is_lit { "c2 on" } else { "" };
        let letter = (at.0, at.1 - canvas.pick(8.0, 0.0));
        shapes.push(text(&format!("b {ink}"), letter, words::letter(page)));
        if !canvas.is_compact {
            shapes.push(text(&format!("small {ink}"), (at.0, at.1 + 8.0), site.name));
        }
        let corner = (at.0 + size.0 / 2.0 - 2.0, at.1 - size.1 / 2.0 + 2.0);
        match standing {
            Standing::Found => {}
            Standing::OnItsWay => shapes.push(pill("waits line dashed", at, size, 5.0)),
            Standing::Missing => shapes.extend([
                pill("bad line", at, size, 5.0),
                disc("paper", corner, 6.0),
                cross(corner, 3.0),
            ]),
        }
        canvas.sketch.add(group("plain", shapes));
        canvas.touchable(Element::Page(page), at, cell.size);
    }
}

/// The first three parts run to the right, and the others back below them.
fn place(layout: &Layout, part: Part) -> Area {
    let index = part as usize;
    let (column, row) = if index < 3 {
        (index, 0)
    } else {
        (5 - index, 1)
    };
    let (gap, (x, y)) = (layout.gap, layout.parts.corner);
    let width = (layout.parts.size.0 - 2.0 * gap.0) / 3.0;
    let height = (layout.parts.size.1 - gap.1) / 2.0;
    let (x, y) = (
        x + column as f64 * (width + gap.0),
        y + f64::from(row) * (height + gap.1),
    );
    Area::new(x, y, width, height)
}

/// The middle of the gap after a part.
fn pipe(layout: &Layout, part: Part) -> Point {
    let [from, to] = [part, Part::ALL[part as usize + 1]].map(|it| place(layout, it).centre());
    mix(from, to, 0.5)
}

fn miniatures(canvas: &mut Canvas, layout: &Layout) {
    let lang = canvas.lang;
    let jobs = lang.say(
        ["when", "who", "name", "agree", "store", "find"],
        ["何时", "由谁", "命名", "共识", "存储", "查找"],
    );
    for (part, job) in Part::ALL.into_iter().zip(jobs) {
        let area = place(layout, part);
        let has_bug = canvas.crawler.bugs().has(part) && canvas.world.incident().is_none();
        let border = match canvas.world.has_helped(part) {
            Some(true) => "good line",
            _ if has_bug => "bad line dashed",
            _ => "rule",
        };
        canvas.sketch.add(rect(border, area.corner, area.size, 6.0));
        let (left, top) = area.corner;
        let title = Element::Part(part).label(canvas.world, lang);
        canvas
            .sketch
            .text("start b", (left + 6.0, top + 11.0), title);
        if !canvas.is_compact {
            let at = (left + area.size.0 - 6.0, top + 11.0);
            canvas.sketch.text("end quiet", at, job);
        }
        if part != Part::Postings {
            let (from, middle) = (area.centre(), pipe(layout, part));
            let to = stage_kit::shapes::towards(middle, from, -4.0, 0.0);
            canvas.sketch.add(group("plain", vec![tip(from, to, 8.0)]));
        }
        canvas.touchable(Element::Part(part), area.centre(), area.size);
    }
    // A page passes over the borders, so those are all drawn first.
    for part in Part::ALL {
        let area = place(layout, part);
        match canvas.world.has_helped(part) {
            Some(false) => {
                let words = lang.say("no bug here", "这里没有 bug");
                canvas.sketch.text("quiet", area.at(0.5, 0.55), words);
            }
            _ if canvas.world.is_only_reported() => {
                canvas.sketch.text(
                    "quiet",
                    area.at(0.5, 0.55),
                    lang.say("look inside", "打开看看"),
                );
            }
            _ => parts::draw(canvas, part, area.inset(21.0, 5.0, 4.0)),
        }
    }
    let mut waiting = [0.0; 6];
    for (page, copy) in canvas.crawler.copies.iter().enumerate() {
        if let Some(part) = copy.as_ref().and_then(|it| last_passed(canvas, it)) {
            // Copies that wait at the same place queue up across the pipe.
            let ((x, y), aside) = (pipe(layout, part), 4.0 * waiting[part as usize]);
            let at = if part == Part::Ids {
                (x + aside, y)
            } else {
                (x, y + aside)
            };
            canvas.page("copy", page, at, true);
            waiting[part as usize] += 1.0;
        }
    }
}

/// The part that a copy has just left, while it is on its way.
fn last_passed(canvas: &Canvas, copy: &PageCopy) -> Option<Part> {
    match (&copy.stored, copy.indexed) {
        _ if copy.damage.is_some() => None,
        (None, _) => Some(Part::Ids),
        (Some(_), None) => Some(Part::Raft),
        (Some(_), Some(at)) => (canvas.crawler.now < at + SECOND).then_some(Part::Mvcc),
    }
}

fn open_part(canvas: &mut Canvas, part: Part, area: Area) {
    let ((left, top), (width, height)) = (area.corner, area.size);
    let (world, lang, y) = (canvas.world, canvas.lang, top + 13.0);
    canvas.button(Element::Back, (left, y), 1.0);
    let title = Element::Part(part).label(world, lang);
    canvas.sketch.text("head", (left + width * 0.43, y), title);
    canvas.button(Element::button_of(world, part), (left + width, y), -1.0);
    parts::draw(canvas, part, area.inset(32.0, canvas.pick(90.0, 4.0), 36.0));
    let rule = words::rule(part, lang);
    let rule = say!(lang, "Rule: {rule}", "规则：{rule}");
    canvas.paragraph((left + 2.0, top + height - 16.0), width - 4.0, &rule);
}

/// What each part did with the followed page.
fn way(canvas: &mut Canvas, page: Page, area: Area) {
    let (crawler, lang) = (canvas.crawler, canvas.lang);
    let ((left, top), width) = (area.corner, area.size.0);
    let text = SITES[page].text(&crawler.news[page]);
    let heading = format!("{}  “{text}”", words::site(page));
    let at = (left + 2.0, top + 14.0);
    canvas
        .sketch
        .text("start b", at, fitted(&heading, 12.0, width - 70.0));
    if !canvas.is_open() {
        canvas.button(Element::Back, (left + width, at.1), -1.0);
    }
    let names = lang.say(
        ["Wheel", "Shuffle", "ID", "Raft", "MVCC", "Lists"],
        ["时间轮", "洗牌", "ID", "Raft", "MVCC", "倒排"],
    );
    let rows = area.inset(canvas.pick(25.0, 28.0), 0.0, 0.0);
    for (row, line) in trace(crawler, page, lang).iter().enumerate() {
        let (_, y) = rows.at(0.0, (row as f64 + 0.5) / 6.0);
        let name = format!("{} {}", row + 1, names[row]);
        canvas.sketch.text("small start b", (left + 2.0, y), name);
        canvas.paragraph((left + 72.0, y), width - 74.0, line);
        if canvas.is_compact {
            let ends = [0.0, 1.0].map(|x| rows.at(x, row as f64 / 6.0));
            canvas.sketch.line("rule", &ends);
            let (at, size) = ((left + width / 2.0, y), (width, rows.size.1 / 6.0));
            canvas.touchable(Element::Part(Part::ALL[row]), at, size);
        }
    }
}

/// What the sites say, which is the truth that a search is compared with.
fn texts(canvas: &mut Canvas, area: Area) {
    let heading = canvas.lang.say("The pages say:", "各页面的内容：");
    canvas
        .sketch
        .text("small start quiet", area.at(0.005, 0.12), heading);
    for (page, site) in SITES.iter().enumerate() {
        let (column, row) = ((page / 4) as f64, (page % 4) as f64);
        let (x, y) = area.at(0.005 + column / 3.0, 0.31 + row * 0.17);
        canvas
            .sketch
            .text("small b start", (x, y), words::letter(page));
        let text = site.text(&canvas.crawler.news[page]);
        canvas.sketch.text("small start", (x + 18.0, y), text);
    }
}

fn search(canvas: &mut Canvas, area: Area) {
    let (crawler, lang, query) = (canvas.crawler, canvas.lang, canvas.world.query());
    let hits = crawler.search(&query).hits;
    let field = area.columns(0.0, canvas.pick(0.31, 0.38));
    let (left, y) = field.at(0.0, 0.5);
    let sketch = &mut canvas.sketch;
    sketch.add(rect("ink hollow thin", field.corner, field.size, 5.0));
    sketch.add(disc("plain line", (left + 11.0, y - 1.5), 4.0));
    sketch.line(
        "plain line",
        &[(left + 14.0, y + 1.5), (left + 18.0, y + 6.0)],
    );
    let typed = fitted(&query.join(" "), 12.0, field.size.0 - 26.0);
    sketch.text("small start", (left + 24.0, y), typed);
    if canvas.world.is_only_reported() {
        let at = (left + field.size.0 + 8.0, y);
        sketch.text(
            "small start quiet",
            at,
            lang.say("← try this search", "← 试试这个查询"),
        );
        return canvas.touchable(Element::Search, field.centre(), field.size);
    }
    let is_left_out = |page: &Page| crawler.has_words(*page, &query) && !hits.contains(page);
    let mut left_out = Vec::from_iter((0..PAGES).filter(is_left_out));
    let is_missing = |page: &Page| crawler.standing(*page) == Standing::Missing;
    let (class, state) = match left_out.iter().any(is_missing) {
        true => {
            left_out.retain(is_missing);
            ("bad", Standing::Missing)
        }
        false => ("waits", Standing::OnItsWay),
    };
    let room = area.size.0 - field.size.0 - 10.0;
    let share = if left_out.is_empty() { 1.0 } else { 0.45 };
    let hits = format!("→ {}", words::letters(&hits, lang));
    let at = (left + field.size.0 + 8.0, y);
    sketch.text("small start b", at, fitted(&hits, 12.0, room * share));
    if !left_out.is_empty() {
        let (state, pages) = (standing(state, lang), words::letters(&left_out, lang));
        let note = fitted(
            &say!(lang, "{state}: {pages}", "{state}：{pages}"),
            12.0,
            room * 0.55,
        );
        sketch.text(
            &format!("small end b coloured {class}"),
            area.at(1.0, 0.5),
            note,
        );
    }
    canvas.touchable(Element::Search, field.centre(), field.size);
}

/// The place of a time on an incident's track.
fn moment(layout: &Layout, time: u32) -> Point {
    let share = f64::from(time - START) / f64::from(END - START);
    let (left, y) = layout.time.at(0.0, 0.5);
    mix(
        (left + 66.0, y),
        (left + layout.time.size.0 - 14.0, y),
        share,
    )
}

/// The clock, with an incident's faults on its track, or else with what is broken.
fn time(canvas: &mut Canvas, layout: &Layout) {
    let (crawler, lang) = (canvas.crawler, canvas.lang);
    let second = crawler.now / SECOND;
    let clock = say!(lang, "{second} s", "{second} 秒");
    canvas
        .sketch
        .text("start b count", layout.time.at(0.005, 0.5), clock);
    if let Some(incident) = canvas.world.incident() {
        let track = [START, END].map(|it| moment(layout, it));
        canvas.sketch.line("plain line", &track);
        for (at, change) in &incident.script {
            if matches!(change, Change::Fault(_)) && !canvas.world.is_only_reported() {
                let (x, y) = moment(layout, *at);
                canvas
                    .sketch
                    .line("plain line", &[(x, y - 5.0), (x, y + 5.0)]);
            }
        }
        canvas
            .sketch
            .add(disc("ink solid", moment(layout, crawler.now), 4.0));
        return;
    }
    let machines = (0..WORKERS)
        .map(Machine::Worker)
        .chain(NODES.map(Machine::Node));
    let down = machines
        .chain([Machine::Indexer])
        .filter(|it| !crawler.is_up(*it));
    let down = down.map(|it| match it {
        Machine::Indexer => lang.say("indexer", "索引器"),
        _ => words::machine_name(it),
    });
    let bugs = Part::ALL.into_iter().filter(|it| crawler.bugs().has(*it));
    let lists = [
        (
            lang.say("bug: ", "bug："),
            Vec::from_iter(bugs.map(|it| words::name(it, lang))),
        ),
        (lang.say("down: ", "宕机："), Vec::from_iter(down)),
    ];
    let lists = lists.iter().filter(|(_, names)| !names.is_empty());
    let notes = Vec::from_iter(lists.map(|(label, names)| format!("{label}{}", names.join(", "))));
    if !notes.is_empty() {
        let notes = fitted(&notes.join(" · "), 12.0, layout.time.size.0 - 60.0);
        canvas
            .sketch
            .text("small end bad coloured", layout.time.at(1.0, 0.5), notes);
    }
}
