//! A hashed wheel files a timer under its deadline modulo the slots. Each tick visits one slot, fires what is due, and
//! skips the timers of later rotations.

use lesson::say;
use stage_kit::Picture;
use stage_kit::internal::{Handle, TARGET_MIN, refusal_caption};
use stage_kit::shapes::{
    Point, arc, arrow, disc, group, headline, keyed, path, polar, text, through,
};
use timers::TimerEntry;
use timers_world::timers::{Command, Event};
use yew::Html;

use super::{Frame, Line, face, fired, last_fired, target, timer_key};
use crate::labels::{clock, grouped, head};
use crate::timers::location::{Location, SLOTS_MAX};
use crate::timers::strings::deadline;

/// The most timers that are drawn in a slot, and in the list of fired ones.
const CHAIN_MAX: usize = 3;
/// The most bars of a wheel that has too many slots to draw them singly.
const BARS_MAX: usize = 64;

struct Dial {
    centre: Point,
    radius: f64,
    slots: usize,
    /// The radius of a timer.
    timer: f64,
}

impl Dial {
    fn angle(&self, tick: u64) -> f64 {
        360.0 * (tick % self.slots as u64) as f64 / self.slots as f64
    }

    /// The place of the `rank`th timer of a slot.
    fn chain(&self, slot: u64, rank: usize) -> Point {
        polar(
            self.centre,
            self.radius + self.timer * (2.6 + 2.05 * rank as f64),
            self.angle(slot),
        )
    }
}

pub(crate) fn draw(frame: &Frame) -> Picture {
    let (world, lang, now) = (frame.world, frame.lang, frame.world.now());
    let slots = world.hashed().queue().slots();
    let (centre, radius, timer) =
        frame.pick(((358.0, 294.0), 132.0, 23.0), ((195.0, 176.0), 69.0, 14.0));
    let dial = Dial {
        centre,
        radius,
        slots: slots.len(),
        timer,
    };
    let mut shapes = vec![clock(frame, now), disc("plain line", centre, radius)];
    if dial.slots <= SLOTS_MAX {
        shapes.extend((0..dial.slots).map(|index| slot(frame, &dial, index)));
    } else {
        shapes.extend(bars(frame, &dial));
    }
    shapes.extend(hand(frame, &dial));
    let x = frame.size().0 - frame.pick(46.0, 24.0);
    for (rank, entry) in last_fired(frame).take(CHAIN_MAX).enumerate() {
        let at = (x, frame.pick(104.0, 66.0) + timer * 2.2 * rank as f64);
        shapes.extend((rank == 0).then(|| {
            text(
                "end b good coloured",
                (x + timer, at.1 - timer - 12.0),
                lang.say("last fired", "最近触发"),
            )
        }));
        shapes.push(
            keyed(timer_key(&entry), at)
                .class("good")
                .span((0.5, 1.0))
                .draw(face(entry.deadline, timer, true)),
        );
    }
    let skips = world.hashed().counts().passed_over;
    if skips > 0 {
        let at = (
            frame.size().0 - frame.pick(14.0, 6.0),
            frame.size().1 - frame.pick(28.0, 18.0),
        );
        shapes.push(headline(
            "end waits coloured",
            at,
            grouped(skips),
            lang.say(if skips == 1 { "skip" } else { "skips" }, "次跳过"),
        ));
    }
    let count = dial.slots;
    shapes.push(head(
        frame,
        "ink",
        lang.say(
            format!("slot = deadline mod {count}"),
            format!("槽号 = 到期时间 mod {count}"),
        ),
    ));
    Picture::new(caption(frame, &dial), shapes)
        .running("tick", line(frame))
        .handle(hand_handle(frame, &dial))
}

/// The hand, whose number is the ticks of an `advance`, and 0 after any other command.
fn hand_handle(frame: &Frame, dial: &Dial) -> Option<Handle> {
    let now = frame.world.now();
    let start = match frame.command()? {
        Command::Advance(_) => frame.world.before().now,
        _ => now,
    };
    let ticks = now.checked_sub(start)? as f64;
    let radius = dial.radius - dial.timer * frame.pick(2.9, 2.2);
    let step = 360.0 / dial.slots as f64;
    let handle = Handle::circle("hand", ticks, dial.centre, radius, dial.angle(start), step);
    Some(handle.body(
        dial.centre,
        polar(dial.centre, dial.radius, dial.angle(now)),
    ))
}

/// What the listing `tick` did in the present tick, if the frame's command has advanced the clock.
fn line(frame: &Frame) -> Option<Line> {
    let (world, now) = (frame.world, frame.world.now());
    let is_advance = matches!(frame.command()?, Command::Advance(_) | Command::Next);
    if !is_advance || frame.refusal().is_some() || now == world.before().now {
        return None;
    }
    let slots = world.hashed().queue().slots();
    let (count, slot) = (slots.len(), now % slots.len() as u64);
    let skipped = slots[slot as usize]
        .iter()
        .find(|timer| world.is_live(timer));
    Some(match skipped {
        _ if fired(frame).any(|timer| timer.deadline == now) => {
            ("fired = append", format!("due = {now}, now = {now}"))
        }
        Some(timer) => (
            "later = append",
            format!("due = {}, now = {now}", timer.deadline),
        ),
        None => ("i := now", format!("{now} % {count} = {slot}")),
    })
}

/// Too many slots to draw each: a bar for the timers in each run of them.
fn bars(frame: &Frame, dial: &Dial) -> Vec<Html> {
    let &Dial {
        centre,
        radius,
        timer,
        ..
    } = dial;
    let slots = frame.world.hashed().queue().slots();
    let mut shapes = Vec::new();
    let counts: Vec<usize> = slots
        .chunks(dial.slots.div_ceil(BARS_MAX))
        .map(|run| run.iter().map(Vec::len).sum())
        .collect();
    let most = counts.iter().copied().max().unwrap_or(0).max(4);
    for (index, count) in counts.iter().enumerate() {
        let angle = 360.0 * index as f64 / counts.len() as f64;
        let end = radius + 5.0 + timer * 5.0 * *count as f64 / most as f64;
        shapes.push(path(
            if *count > 0 {
                "c1 line band"
            } else {
                "plain line thin"
            },
            through(&[polar(centre, radius, angle), polar(centre, end, angle)]),
        ));
    }
    shapes
}

/// The hand, and the ring around the slot that it points at.
fn hand(frame: &Frame, dial: &Dial) -> Vec<Html> {
    let &Dial {
        centre,
        radius,
        timer,
        ..
    } = dial;
    let now = frame.world.now();
    let mut shapes = Vec::new();
    let reach = radius - timer * 1.6;
    let from = frame.before().map_or(now, |world| world.now()).min(now);
    let turn = 360.0 * (now - from).min(dial.slots as u64) as f64 / dial.slots as f64;
    let cursor = keyed("cursor", polar(centre, radius, dial.angle(now)))
        .class("steady")
        .via(&arc(
            centre,
            radius,
            dial.angle(now) - turn,
            dial.angle(now),
        ));
    shapes.push(cursor.draw(vec![disc(
        "ink line thick",
        (0.0, 0.0),
        if dial.slots <= 8 {
            timer * 1.3
        } else {
            timer * 0.85
        },
    )]));
    shapes.push(arrow(
        format!("hand-{now}"),
        "ink thick steady",
        &[centre, polar(centre, reach, dial.angle(now))],
        (0.6, 1.0),
    ));
    shapes.push(disc("ink solid", centre, 5.0));
    shapes
}

/// A slot and its timers: solid if due in this rotation, and marked if the last advance skipped them.
fn slot(frame: &Frame, dial: &Dial, index: usize) -> Html {
    let (world, slots, now) = (frame.world, dial.slots as u64, frame.world.now());
    let (timers, tick) = (&world.hashed().queue().slots()[index], index as u64);
    let at = polar(dial.centre, dial.radius, dial.angle(tick));
    let size = dial.timer * if slots <= 8 { 1.2 } else { 0.8 };
    let was_visited = (now + slots - tick) % slots < now - world.before().now.min(now);
    // The box is wider than it is high.
    let room = CHAIN_MAX - usize::from((at.1 - dial.centre.1).abs() > 0.75 * dial.radius);
    // A full chain makes room for the timer that has just been added. The left corners are free.
    let is_added_here = matches!(frame.last.first(), Some(Event::Armed { deadline, .. }) if deadline % slots == tick);
    let room = room + usize::from(is_added_here && [225.0, 315.0].contains(&dial.angle(tick)));
    let shown = if timers.len() > room {
        room - 1
    } else {
        timers.len()
    };
    let mut shapes = Vec::new();
    shapes.extend((shown > 0).then(|| {
        path(
            "plain line thin",
            through(&[at, dial.chain(tick, shown - 1)]),
        )
    }));
    let label = group(
        "",
        vec![disc("sunk", at, size), text("b", at, index.to_string())],
    );
    shapes.push(label);
    let hidden = if is_added_here {
        timers.len() - shown
    } else {
        0
    };
    for (rank, timer) in timers.iter().skip(hidden).take(shown).enumerate() {
        let (class, key) = match world.is_live(timer) {
            false => (
                "plain dashed",
                format!("cancelled-{}-{}", timer.id, timer.stamp),
            ),
            true if was_visited => ("waits", timer_key(timer)),
            true => ("c1", timer_key(timer)),
        };
        let is_next = world.is_live(timer) && !was_visited && timer.deadline <= now + slots;
        let object = keyed(key, dial.chain(tick, rank))
            .class(class)
            .from(dial.centre);
        shapes.push(object.draw(face(timer.deadline, dial.timer, is_next)));
    }
    if timers.len() > shown {
        shapes.push(text(
            "small b",
            dial.chain(tick, shown),
            format!("+{}", deadline((timers.len() - shown) as u64)),
        ));
    }
    // Neighbouring slots must be far enough apart, even on a diagonal.
    if dial.radius * 4.3 >= TARGET_MIN * slots as f64 {
        let side = size * 2.0 + 1.0;
        shapes.push(target(frame, Location::Hashed(index), at, (side, side)));
    }
    if was_visited && shown > 0 && slots <= 8 && !frame.is_compact() {
        let at = dial.chain(tick, shown - 1);
        let aside = if index.is_multiple_of(4) {
            (at.0 + 56.0, at.1)
        } else {
            (at.0, at.1 + if at.1 < dial.centre.1 { -36.0 } else { 36.0 })
        };
        shapes.push(text(
            "b waits coloured",
            aside,
            frame.lang.say("not yet", "还没到"),
        ));
    }
    group("", shapes)
}

fn caption(frame: &Frame, dial: &Dial) -> String {
    let (world, lang, now, slots) = (
        frame.world,
        frame.lang,
        frame.world.now(),
        dial.slots as u64,
    );
    let (slot, pending) = (now % slots, world.hashed().pending());
    let counts = world.hashed().counts();
    let skips = counts.passed_over;
    let ring = world.hashed().queue().slots();
    // A periodic timer can fire and return to the same slot, which is no skip.
    let is_back =
        |timer: &TimerEntry| fired(frame).any(|it| (it.id, it.deadline) == (timer.id, now));
    let waiting = ring[slot as usize]
        .iter()
        .filter(|it| world.is_live(it) && !is_back(it))
        .count();
    // A long advance reports only its first firings, so those of this tick are unknown.
    let is_cut_short = frame.last.iter().any(|it| matches!(it, Event::More(_)));
    let has_only_cancelled = pending == 0 && ring.iter().any(|slot| !slot.is_empty());
    match frame.last.first() {
        _ if frame.refusal().is_some() => refusal_caption(lang).to_owned(),
        _ if has_only_cancelled => say!(lang, "Only cancelled timers are left. Each stays in its slot until the wheel sweeps it out.", "只剩下已取消的定时器，它们留在槽里，等时间轮清理。"),
        Some(Event::Armed { deadline, .. }) => {
            let slot = deadline % slots;
            lang.say(format!("{deadline} mod {slots} is {slot}, so the timer goes into slot {slot}."), format!("{deadline} mod {slots} 等于 {slot}，定时器放进 {slot} 号槽。"))
        }
        Some(Event::Fired { .. } | Event::Time { .. }) | None if now > world.before().now => match fired(frame).any(|it| it.deadline == now) {
            _ if pending == 0 && fired(frame).next().is_some() => say!(lang, "The last timer fires, and no tick had to check more than one slot.", "最后一个定时器触发，而每个刻度最多只检查了一个槽。"),
            true if waiting == 0 => say!(lang, "At tick {now}, the wheel fires what is in slot {slot}, and checks no other slot.", "刻度 {now}，时间轮触发 {slot} 号槽里的定时器，其他槽不用看。"),
            true => say!(lang, "At tick {now}, the wheel fires what is due in slot {slot}, and skips what is due later.", "刻度 {now}，时间轮触发 {slot} 号槽里到期的定时器，跳过尚未到期的。"),
            false if is_cut_short => say!(lang, "At tick {now}, the pointer is at slot {slot}, and every timer that was due has fired.", "刻度 {now}，指针指向 {slot} 号槽，到期的定时器都已触发。"),
            false if waiting > 0 => lang.say(format!("At tick {now}, the wheel checks slot {slot}, and skips {waiting} due in a later rotation."), format!("刻度 {now}，时间轮检查 {slot} 号槽，跳过尚未到期的 {waiting} 个。")),
            false => lang.say(format!("At tick {now}, the pointer is at slot {slot}, which is empty."), format!("刻度 {now}，指针指向 {slot} 号槽，槽是空的。")),
        },
        _ if pending == 0 && counts.moves == 0 => lang.say("The wheel is empty.", "时间轮是空的。").into(),
        _ if pending == 0 && skips == 0 => say!(lang, "No timer is left, and the wheel never had to skip one.", "定时器一个不剩，时间轮一次也没有跳过。"),
        _ if pending == 0 => say!(lang, "No timer is left, but the pointer reached some before they were due.", "定时器一个不剩，但有些还没到期就被指针经过了。"),
        _ => say!(lang, "Each timer waits in the slot where the pointer will be at its deadline.", "到期时指针会走到哪个槽，定时器就在哪个槽里等。"),
    }
}
