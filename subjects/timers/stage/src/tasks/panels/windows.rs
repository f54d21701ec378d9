//! A prefetch loads one window of tasks from the database. A task that is written into that window afterwards is never
//! loaded, unless its client notifies the primary.

use small_sort::SmallSort;
use stage_kit::Picture;
use stage_kit::shapes::{Point, arrow, cross, group, keyed, path, pill, rect, text, through};
use timers_world::tasks::Event;
use yew::Html;

use super::consumer::task_token;
use super::{Frame, calls, captions};
use crate::labels::{clock, head};
use crate::tasks::strings::short;

/// The ticks that are shown, and the three lanes.
struct Chart {
    start: u64,
    end: u64,
    left: f64,
    right: f64,
    /// The y of the database, of the nodes' memory, and of the consumer.
    lanes: [f64; 3],
    height: f64,
    client: Point,
    radius: f64,
}

impl Chart {
    fn x(&self, tick: u64) -> f64 {
        self.left
            + (self.right - self.left) * (tick - self.start) as f64 / (self.end - self.start) as f64
    }
}

pub(crate) fn draw(frame: &Frame) -> Picture {
    let (cluster, lang) = (frame.world.cluster(), frame.lang);
    let (window, now) = (cluster.settings().hour, cluster.now());
    if window == 0 {
        return Picture::new(
            lang.say(
                "This cluster does not prefetch. Build one with cluster prefetch=20.",
                "这个集群不做预取，请用 cluster prefetch=20 新建一个。",
            ),
            Vec::new(),
        );
    }
    let (first, last) = ((now / window).saturating_sub(2), (now / window).max(1));
    let (left, right, height, radius) =
        frame.pick((104.0, 684.0, 90.0, 24.0), (72.0, 372.0, 52.0, 14.0));
    let (lanes, client) = frame.pick(
        ([200.0, 344.0, 464.0], (52.0, 84.0)),
        ([112.0, 196.0, 268.0], (34.0, 46.0)),
    );
    let chart = Chart {
        start: first * window,
        end: (last + 1) * window,
        left,
        right,
        lanes,
        height,
        client,
        radius,
    };
    let mut shapes = vec![
        clock(frame, now),
        pill(
            "ink hollow",
            client,
            frame.pick((76.0, 40.0), (54.0, 24.0)),
            8.0,
        ),
        text("b", client, lang.say("client", "客户端")),
    ];
    for (y, name) in lanes.into_iter().zip(lang.say(
        ["database", "memory", "executed"],
        ["数据库", "内存", "已执行"],
    )) {
        shapes.push(rect(
            "sunk",
            (2.0, y - height / 2.0),
            (frame.size().0 - 4.0, height),
            10.0,
        ));
        shapes.push(text("start b", (frame.pick(14.0, 6.0), y), name));
    }
    let (top, axis) = (lanes[0] - height / 2.0, lanes[2] + height / 2.0);
    for tick in (first..=last + 1).map(|it| it * window) {
        shapes.push(path(
            "plain line thin dashed",
            through(&[(chart.x(tick), top), (chart.x(tick), axis)]),
        ));
        shapes.push(text("quiet", (chart.x(tick), axis + 13.0), short(tick)));
    }
    shapes.push(text(
        "start quiet",
        (frame.pick(14.0, 6.0), axis + 13.0),
        lang.say("due at", "到期刻度"),
    ));
    let prefetched = |tick: u64| match frame.is_compact() && last - first > 1 {
        true => lang.say("prefetched", "已预取").to_owned(),
        false => lang.say(
            format!("prefetched at {}", short(tick)),
            format!("刻度 {} 已预取", short(tick)),
        ),
    };
    let past = (first..now / window).map(|it| it * window);
    shapes.extend(past.map(|tick| {
        text(
            "start quiet",
            (chart.x(tick) + 6.0, top - 11.0),
            prefetched(tick),
        )
    }));
    let (loaded, width) = (now / window * window, chart.x(chart.start + window) - left);
    shapes.push(
        keyed("prefetch", (chart.x(loaded), top))
            .class("c1")
            .span((0.0, 0.5))
            .draw(vec![
                rect(
                    "tint",
                    (0.0, 0.0),
                    (width, lanes[1] - lanes[0] + height),
                    10.0,
                ),
                rect(
                    "line thick",
                    (0.0, 0.0),
                    (width, lanes[1] - lanes[0] + height),
                    10.0,
                ),
                text("start b coloured", (6.0, -11.0), prefetched(loaded)),
            ]),
    );
    shapes.push(keyed("now", (chart.x(now), top)).draw(vec![
        path("ink line", through(&[(0.0, 0.0), (0.0, axis - top + 3.0)])),
        if frame.is_compact() {
            Html::default()
        } else {
            text("b", (0.0, axis - top + 35.0), lang.say("now", "现在"))
        },
    ]));
    let mut tasks: Vec<(u64, u64)> = cluster
        .scheduled()
        .filter(|it| (chart.start..=chart.end).contains(&it.1))
        .take(100)
        .collect();
    tasks.small_sort_by_key(|it| !cluster.is_lost(it.0));
    let (events, mut taken) = (calls::recent(frame), Vec::<f64>::new());
    for (task, due) in &tasks {
        if taken
            .iter()
            .all(|x| (x - chart.x(*due)).abs() > radius * 1.4)
        {
            let is_labelled = taken.is_empty();
            taken.push(chart.x(*due));
            shapes.push(journey(
                frame,
                &chart,
                (*task, *due),
                written_at(&events, *task),
                is_labelled,
            ));
        }
    }
    let hidden = cluster.scheduled().count() - taken.len();
    shapes.extend((hidden > 0).then(|| {
        text(
            "start small b",
            (frame.pick(14.0, 6.0), lanes[0] + 17.0),
            format!("+{hidden}"),
        )
    }));
    let lost = tasks.first().filter(|it| cluster.is_lost(it.0));
    let is_missed = lost.is_some_and(|it| {
        !cluster.settings().tell && written_at(&events, it.0) >= Some((it.1 - 1) / window * window)
    });
    shapes.push(match lost.map(|it| short(it.0)) {
        Some(task) if is_missed => head(
            frame,
            "bad",
            lang.say(
                format!("Task {task} was written after its prefetch"),
                format!("任务 {task} 写入时，它的窗口已预取过"),
            ),
        ),
        Some(task) => head(
            frame,
            "bad",
            lang.say(format!("Task {task} is lost"), format!("任务 {task} 丢失")),
        ),
        None if cluster.settings().tell => head(
            frame,
            "ink",
            lang.say(
                "The client also notifies the primary",
                "客户端还会通知主副本",
            ),
        ),
        None => head(
            frame,
            "ink",
            lang.say(
                "Each window is loaded once, at its start",
                "每个窗口只在开始时加载一次",
            ),
        ),
    });
    let caption = match frame.last.first() {
        Some(Event::Built(_)) => lang.say(
            format!("The prefetch at tick 0 covers the tasks due up to {window}, and finds none."),
            format!("刻度 0 的预取覆盖到刻度 {window} 为止，没有取到任务。"),
        ),
        _ => captions::caption(frame),
    };
    Picture::new(caption, shapes).slow(frame.beat().is_some_and(|it| it.kind == "loaded"))
}

/// The tick at which a task was scheduled, if these events include that.
fn written_at(events: &[&Event], task: u64) -> Option<u64> {
    let is_write = |event: &&Event| match **event {
        Event::Scheduled { task: written, .. } => written == task,
        Event::Many { count, .. } => task < count,
        _ => false,
    };
    let before = &events[..events.iter().position(is_write)?];
    let time = before.iter().rev().find_map(|event| match event {
        Event::Time(now) => Some(*now),
        _ => None,
    });
    Some(time.unwrap_or(0))
}

/// A task's row in the database, and its way down through a node's memory to the consumer.
fn journey(
    frame: &Frame,
    chart: &Chart,
    (task, due): (u64, u64),
    written: Option<u64>,
    is_labelled: bool,
) -> Html {
    let (cluster, lang, radius) = (frame.world.cluster(), frame.lang, chart.radius);
    let (x, [database, memory, executed], window) =
        (chart.x(due), chart.lanes, cluster.settings().hour);
    let (is_lost, is_done, opens) = (
        cluster.is_lost(task),
        cluster.effects(task) > 0,
        (due - 1) / window * window,
    );
    let is_new = frame
        .before()
        .is_some_and(|it| it.cluster().due(task).is_none());
    let mut row = keyed(format!("row-{task}"), (x, database));
    if is_new {
        row = row.from(chart.client).via(&[(x, chart.client.1)]);
    }
    let mut shapes = vec![
        row.class(if is_lost { "bad" } else { "ink" })
            .draw(task_token(task, radius, is_lost)),
    ];
    if is_lost {
        if is_labelled && written.is_some_and(|at| at >= opens) {
            let door = (chart.client.0 + frame.pick(38.0, 27.0), chart.client.1);
            let words = lang.say("written too late", "写入得太晚");
            shapes.push(arrow(
                format!("write-{task}"),
                "bad",
                &[door, (x, door.1), (x, database - radius - 2.0)],
                (0.0, 1.0),
            ));
            shapes.push(text(
                "start b bad coloured",
                (door.0 + 12.0, door.1 - 10.0),
                words,
            ));
        }
        shapes.push(cross((x, memory), radius * 0.5));
        let label_x = x.clamp(chart.left + 30.0, chart.right - 34.0);
        shapes.extend(is_labelled.then(|| {
            text(
                "b bad coloured halo",
                (label_x, memory + chart.height * 0.34),
                lang.say("not loaded", "未加载"),
            )
        }));
        shapes.extend((is_labelled && due <= cluster.now()).then(|| {
            text(
                "head bad coloured halo",
                (x, executed),
                lang.say("lost", "丢失"),
            )
        }));
    } else if is_done || opens <= cluster.now() {
        let is_notified = written.is_some_and(|at| at >= opens);
        let (gap, client) = ((database + memory) / 2.0, chart.client);
        let corner = chart.left - 6.0;
        let (class, route) = match is_notified {
            true => (
                "c2 thick",
                vec![
                    (corner - 8.0, client.1),
                    (corner, client.1),
                    (corner, gap),
                    (x, gap),
                    (x, memory - radius - 2.0),
                ],
            ),
            false => (
                "c1 thick",
                vec![(x, database + radius + 2.0), (x, memory - radius - 2.0)],
            ),
        };
        shapes.push(arrow(format!("load-{task}"), class, &route, (0.4, 1.0)));
        if is_notified && x - corner > 60.0 {
            shapes.push(text(
                "b halo",
                (corner + 34.0, gap),
                lang.say("notify", "通知"),
            ));
        }
        let mut copy = keyed(
            format!("task-{task}"),
            (x, if is_done { executed } else { memory }),
        )
        .from(route[0])
        .span((0.4, 1.0));
        if is_done {
            shapes.push(
                keyed(format!("held-{task}"), (x, memory))
                    .class("plain dashed")
                    .draw(task_token(task, radius, false)),
            );
        } else if is_new {
            copy = copy.via(&route[1..]);
        }
        shapes.push(
            copy.class(if is_done { "good" } else { "c1" })
                .draw(task_token(task, radius, true)),
        );
    }
    group("", shapes)
}
