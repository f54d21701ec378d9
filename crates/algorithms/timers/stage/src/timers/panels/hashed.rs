//! A hashed wheel files a timer under its deadline modulo the slots. Each tick visits one slot, fires what is due, and
//! skips the timers of later rotations.

use lesson::say;
use stage_kit::shapes::{
    Point, arc, arrow, disc, group, headline, keyed, path, polar, text, through,
};
use stage_kit::{Handle, Picture, TARGET_MIN, legend, refusal_caption};
use timers::TimerEntry;
use timers_world::timers::{Command, Event};
use yew::Html;

use super::{Frame, Line, face, fired, last_fired, target, timer_key, tray, turn};
use crate::labels::{clock, grouped, head};
use crate::timers::actions::TURN_MAX;
use crate::timers::location::{Location, SLOTS_MAX};
use crate::timers::strings::deadline;

/// The most timers that are drawn in a slot, and in the list of fired ones.
const CHAIN_MAX: usize = 3;
/// The most bars of a wheel that has too many slots to draw them singly.
const BARS_MAX: usize = 64;
/// The most rotations of the pointer's trail.
const TRAIL_MAX: u64 = 10;

struct Dial {
    centre: Point,
    radius: f64,
    slots: usize,
    /// The radius of a timer.
    timer: f64,
    /// How far a slot's first timer is from the ring, in those radii.
    gap: f64,
    /// Whether some chains run sideways, to make room for a larger ring.
    is_bent: bool,
}

impl Dial {
    fn angle(&self, tick: u64) -> f64 {
        360.0 * (tick % self.slots as u64) as f64 / self.slots as f64
    }

    /// The place of the `rank`th timer of a slot.
    fn chain(&self, slot: u64, rank: usize) -> Point {
        let angle = self.angle(slot);
        let first = polar(self.centre, self.radius + self.timer * self.gap, angle);
        let direction = self.bend(slot).unwrap_or(angle);
        polar(first, self.timer * 2.05 * rank as f64, direction)
    }

    /// The direction of a chain that is bent: to the left at the top and the bottom, and down at the right.
    fn bend(&self, slot: u64) -> Option<f64> {
        let bends = [(0.0, 270.0), (90.0, 180.0), (180.0, 270.0)];
        let (_, direction) = bends.into_iter().find(|it| it.0 == self.angle(slot))?;
        self.is_bent.then_some(direction)
    }
}

pub(crate) fn draw(frame: &Frame) -> Picture {
    let (world, lang, now) = (frame.world, frame.lang, frame.world.now());
    let slots = world.hashed().queue().slots();
    let (centre, radius, timer) =
        frame.pick(((358.0, 294.0), 132.0, 23.0), ((195.0, 176.0), 69.0, 14.0));
    // With more slots, a bent chain would run into its neighbour's.
    let is_bent = frame.is_compact() && slots.len() <= 8;
    let (radius, gap) = if is_bent { (89.0, 2.4) } else { (radius, 2.6) };
    let dial = Dial {
        centre,
        radius,
        slots: slots.len(),
        timer,
        gap,
        is_bent,
    };
    let mut shapes = vec![clock(frame, now), disc("plain line", centre, radius)];
    if dial.slots <= SLOTS_MAX {
        shapes.extend((0..dial.slots).map(|index| slot(frame, &dial, index)));
    } else {
        shapes.extend(bars(frame, &dial));
        shapes.extend(trail(frame, &dial));
    }
    shapes.extend(hand(frame, &dial));
    shapes.extend(key(frame, &dial));
    let caption = if world.arrivals().is_empty() {
        shapes.extend(results(frame, timer));
        let count = dial.slots;
        let rule = say!(
            lang,
            "slot = deadline mod {count}",
            "槽号 = 到期时间 mod {count}"
        );
        shapes.push(head(frame, "ink", rule));
        caption(frame, &dial)
    } else {
        shapes.extend(tray::draw(frame, timer));
        tray::caption(frame)
    };
    Picture::new(caption, shapes)
        .running("tick", line(frame))
        .handle(hand_handle(frame, &dial))
}

/// What the timers' looks mean, in the lower left corner.
fn key(frame: &Frame, dial: &Dial) -> Vec<Html> {
    if dial.slots > SLOTS_MAX || frame.world.hashed().pending() == 0 {
        return Vec::new();
    }
    let lang = frame.lang;
    let entries = [
        ("c1 solid", lang.say("due next", "下次触发")),
        ("c1 hollow", lang.say("later", "以后触发")),
        ("waits hollow", lang.say("skipped", "刚被跳过")),
    ];
    let (x, pitch) = frame.pick((14.0, 20.0), (4.0, 14.0));
    // On the larger ring of a small picture, a slot's timers reach that corner, so it goes above them.
    let top = if dial.is_bent {
        dial.centre.1 + 2.4 * pitch
    } else {
        frame.size().1 - 2.6 * pitch
    };
    let row = |(row, (class, meaning)): (u8, _)| {
        let at = (x, top + pitch * f64::from(row));
        legend(at, vec![(disc(class, (0.0, 0.0), 5.0), meaning)])
    };
    (0..).zip(entries).map(row).collect()
}

/// The timers that fired last, with this radius, and the number of skips.
fn results(frame: &Frame, timer: f64) -> Vec<Html> {
    let (world, lang) = (frame.world, frame.lang);
    let mut shapes = Vec::new();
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
    if skips > 0 || frame.target("hashed.skipped").is_some() {
        let at = (
            frame.size().0 - frame.pick(14.0, 6.0),
            frame.size().1 - frame.pick(28.0, 18.0),
        );
        shapes.push(headline(
            if skips > 0 {
                "end waits coloured"
            } else {
                "end good coloured"
            },
            at,
            grouped(skips),
            lang.say(if skips == 1 { "skip" } else { "skips" }, "次跳过"),
        ));
    }
    shapes
}

/// The hand, whose number is the ticks of an `advance`, and 0 after any other command.
fn hand_handle(frame: &Frame, dial: &Dial) -> Option<Handle> {
    let now = frame.world.now();
    let start = match frame.command() {
        Some(Command::Advance(_)) => frame.world.before().now,
        _ => now,
    };
    let ticks = now.checked_sub(start)?;
    let radius = dial.radius - dial.timer * frame.pick(2.9, 2.2);
    let step = 360.0 / dial.slots as f64;
    let handle = Handle::circle(
        "hand",
        ticks as f64,
        dial.centre,
        radius,
        dial.angle(start),
        step,
    );
    let stride = dial.slots.div_ceil(BARS_MAX) as u64;
    let stops = (0..=TURN_MAX).map(|steps| turn(frame, ticks, steps * stride));
    let handle = handle.moves(frame.lang.say("Turn to tick", "转到刻度"), stops);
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

/// Once the timers are gone, the way that the pointer has come, as a spiral. Only the timers of its first rotation are never skipped.
fn trail(frame: &Frame, dial: &Dial) -> Vec<Html> {
    let (wheel, slots) = (frame.world.hashed(), dial.slots as u64);
    let now = frame.world.now();
    if wheel.pending() > 0 || !(1..=TRAIL_MAX * slots).contains(&now) {
        return Vec::new();
    }
    let rotations = now.div_ceil(slots);
    let pitch = dial.timer * 4.0 / rotations.max(4) as f64;
    let point = |turns: f64| {
        polar(
            dial.centre,
            dial.radius + dial.timer * 0.7 + pitch * turns,
            360.0 * turns,
        )
    };
    let mut shapes = Vec::from_iter((0..rotations).map(|rotation| {
        let share = (now - rotation * slots).min(slots) as f64 / slots as f64;
        let points = (0..=60).map(|step| point(rotation as f64 + share * f64::from(step) / 60.0));
        let class = if rotation > 0 && wheel.counts().passed_over > 0 {
            "waits line narrow-band"
        } else {
            "c1 line narrow-band"
        };
        path(class, through(&Vec::from_iter(points)))
    }));
    let slots = grouped(slots);
    let words = say!(
        frame.lang,
        "{slots} ticks per rotation",
        "每圈 {slots} 个刻度"
    );
    let at = (
        frame.pick(14.0, 6.0),
        frame.size().1 - frame.pick(28.0, 12.0),
    );
    shapes.push(text("start b c1 coloured", at, words));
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
    let is_bent = dial.bend(tick).is_some();
    let is_upright = !is_bent && (at.1 - dial.centre.1).abs() > 0.75 * dial.radius;
    let room = CHAIN_MAX - usize::from(is_upright);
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
        let end = if is_bent { 0 } else { shown - 1 };
        path("plain line thin", through(&[at, dial.chain(tick, end)]))
    }));
    let label = group(
        "",
        vec![disc("sunk", at, size), text("b", at, index.to_string())],
    );
    shapes.push(label);
    let is_placed_here = world.arrivals().iter().any(|it| it.slot == Some(index));
    let hidden = if is_added_here || is_placed_here {
        timers.len() - shown
    } else {
        0
    };
    let is_overdue = |timer: &TimerEntry| world.overdue().any(|it| it.id == timer.id);
    // The caption is about an overdue timer, so that stays in view.
    let hidden = hidden.min(timers.iter().position(is_overdue).unwrap_or(hidden));
    for (rank, timer) in timers.iter().skip(hidden).take(shown).enumerate() {
        let (class, key) = match world.is_live(timer) {
            false => (
                "plain dashed",
                format!("cancelled-{}-{}", timer.id, timer.stamp),
            ),
            true if is_overdue(timer) => ("bad", timer_key(timer)),
            true if was_visited => ("waits", timer_key(timer)),
            true => ("c1", timer_key(timer)),
        };
        let is_next = world.is_live(timer) && !was_visited && timer.deadline <= now + slots;
        let object = keyed(key, dial.chain(tick, rank))
            .class(class)
            .from(dial.centre);
        shapes.push(object.draw(face(
            timer.deadline,
            dial.timer,
            is_next || is_overdue(timer),
        )));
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
    let remark = match timers.iter().skip(hidden).take(shown).position(is_overdue) {
        Some(rank) => Some((
            rank,
            "b bad coloured halo",
            frame.lang.say("overdue", "已逾期"),
        )),
        None if was_visited && shown > 0 && !frame.is_compact() => Some((
            shown - 1,
            "b waits coloured",
            frame.lang.say("not yet", "还没到"),
        )),
        None => None,
    };
    if let Some((rank, class, words)) = remark.filter(|_| slots <= 8) {
        let at = dial.chain(tick, if is_bent { 0 } else { rank });
        let (across, down) = frame.pick((56.0, 36.0), (46.0, 25.0));
        let aside = if index.is_multiple_of(4) || dial.bend(tick) == Some(270.0) {
            (at.0 + across, at.1)
        } else if index % 2 == 1 && rank + 1 < shown {
            // On a diagonal, the next timer is where the label would be.
            (at.0 + across.copysign(at.0 - dial.centre.0), at.1)
        } else {
            let is_above = is_bent || at.1 < dial.centre.1;
            (at.0, at.1 + if is_above { -down } else { down })
        };
        shapes.push(text(class, aside, words));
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
        _ if pending == 0 && skips == 0 => say!(lang, "With {slots} slots, the pointer never reached a timer before it was due.", "有 {slots} 个槽时，指针从未在定时器到期之前经过它。"),
        _ if pending == 0 => say!(lang, "With {slots} slots, some delays were longer than one rotation, so the wheel had to skip.", "有 {slots} 个槽时，有些延时超过了一圈，时间轮只好跳过它们。"),
        _ => say!(lang, "Each timer waits in the slot where the pointer will be at its deadline.", "到期时指针会走到哪个槽，定时器就在哪个槽里等。"),
    }
}
