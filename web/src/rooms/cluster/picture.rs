//! The members, their memory above the line and their disks below.

use std::collections::BTreeMap;

use labs::cluster::{Cluster, Has, Role};
use raft::MessageKind;
use server::{Channel, Envelope, Member};
use yew::prelude::*;

use super::place::{Arc, Column, EDGE, HEIGHT, RING, WIDTH};
use super::words;
use crate::rooms::{Scene, draw, thing};
use crate::words::Lang;

pub(super) fn draw(scene: &Scene<Cluster>) -> Html {
    let (world, lang) = (scene.world, scene.lang);
    let members = world.members();
    let column = |at: usize| Column::of(at, members.len());
    let follows = world
        .followed()
        .is_some_and(|it| !it.reads && it.entry.is_some());
    let hatch = format!("{}-hatch", scene.id);
    draw::picture(
        "cross",
        (WIDTH, HEIGHT),
        lang.say(
            "Members, their memory above the line and their disks below",
            "各成员：线以上是内存，线以下是磁盘",
        ),
        html! { <>
            { draw::hatch(&hatch) }
            if let Some(at) = members.iter().position(|member| Some(member.name()) == scene.pointed) {
                { draw::rect("picked", (column(at).x - column(at).width / 2.0, 80), (column(at).width, HEIGHT - 80.0)) }
            }
            { messages(world, &members, lang) }
            <path class="edge" d={format!("M0 {}H{WIDTH}M0 {}H{WIDTH}", EDGE - 1.5, EDGE + 1.5)} />
            <g aria-hidden="true" class="sides">
                { draw::text("t13 strong-text", (0, 214), lang.say("In memory", "内存")) }
                { draw::text("q small-text", (0, 230), lang.say("can be lost", "可能丢失")) }
                { draw::text("t13 strong-text", (0, 275), lang.say("On disk", "磁盘")) }
                { draw::text("q small-text", (0, 291), lang.say("stays", "会留下")) }
                if follows { { draw::text("t13 strong-text", (0, 406), lang.say("If power fails", "如果断电")) } }
            </g>
            { for members.iter().enumerate().map(|(at, member)| {
                let drawing = self::member(world, member, column(at), &hatch);
                let label = words::member(world, member, lang);
                html! {
                    <>
                        { thing(scene, member.name().to_string(), label, drawing) }
                        { letters(world, member, column(at), lang) }
                    </>
                }
            }) }
        </> },
    )
}

fn text(class: &'static str, x: f64, y: f64, text: impl Into<AttrValue>) -> Html {
    draw::text(class, (format!("{x:.1}"), y), text.into())
}

fn rect(class: &'static str, x: f64, y: f64, width: f64, height: f64) -> Html {
    html! { <rect class={class} x={format!("{x:.1}")} y={y.to_string()} width={format!("{width:.1}")} height={height.to_string()} rx="2" /> }
}

/// A member's ring, and what lies in its memory and on its disk.
fn member(world: &Cluster, member: &Member, column: Column, hatch: &str) -> Html {
    let (x, slip) = (column.x.to_string(), column.slip());
    let standing = words::role(member);
    let has = world.has(member);
    let term = member.server().map_or(0, |server| server.node().term());
    let tone = match term {
        0 => "t0".to_string(),
        term => format!("t{}", (term - 1) % 6 + 1),
    };
    let is_cut = words::is_cut(world, member);
    let entry = world.followed().and_then(|followed| followed.entry);
    html! {
        <g class={classes!("member", tone, standing.is_none().then_some("down"))}>
            { draw::rect("reach", (column.x - column.width / 2.0 + 2.0, 82), (column.width - 4.0, HEIGHT - 84.0)) }
            if standing == Some(Role::Leader) { { draw::circle("rim", (x.clone(), RING), 33) } }
            if standing.is_none() {
                { draw::circle("rim", (x.clone(), RING), 27) }
                <circle cx={x.clone()} cy={RING.to_string()} r="27" fill={format!("url(#{hatch})")} />
            } else {
                { draw::circle(classes!("rim", (standing == Some(Role::Candidate)).then_some("stands")), (x.clone(), RING), 27) }
            }
            if is_cut { { draw::circle("wall", (x, RING), 40) } }
            if has.writing { <g class="sinking">{ rect("", column.log(), 201.0, slip, 38.0) }</g> }
            if has.applied && !has.stored || world.sees(member).is_some() { <g class="slip">{ rect("", column.db(), 201.0, slip, 38.0) }</g> }
            if has.logged { <g class="slip">{ rect("", column.log(), 262.0, slip, 38.0) }</g> } else if entry.is_some() { { rect("slot", column.log(), 262.0, slip, 38.0) } }
            { rect("old", column.log(), 304.0, slip, 23.0) }
            { rect("old", column.log(), 331.0, slip, 23.0) }
            { rect(if is_full(member) { "file full" } else { "file" }, column.db(), 262.0, slip, 92.0) }
            if has.stored { <g class="slip">{ rect("", column.db(), 262.0, slip, 38.0) }</g> }
            if entry.is_some() { { mark(has, column.x - 22.0) } }
        </g>
    }
}

fn is_full(member: &Member) -> bool {
    member.server().is_some_and(|server| {
        let (size, _) = server.db_size();
        size >= server.flags().quota_bytes || server.machine().is_full()
    })
}

fn mark(has: Has, x: f64) -> Html {
    let (class, way) = match has.survives() {
        true => ("mark yes", "M-4 0L-1 3.5L5 -4"),
        false => ("mark no", "M-4 0H4"),
    };
    html! { <path class={class} transform={format!("translate({x:.1} 402)")} d={way} /> }
}

/// The words in a column. They are in the member's label, too.
fn letters(world: &Cluster, member: &Member, column: Column, lang: Lang) -> Html {
    let (x, slip) = (column.x, column.slip());
    let has = world.has(member);
    let term = member.server().map(|server| server.node().term());
    let entry = world.followed().and_then(|followed| followed.entry);
    let label = world
        .followed()
        .map(|followed| words::short(&followed.label, slip));
    let label = label.unwrap_or_default();
    let last = match entry {
        Some((_, index)) => index.saturating_sub(1),
        None => sim::Observed::storage(member).last_index(),
    };
    let old = |back: u64| last.checked_sub(back).filter(|&index| index > 0);
    let size = member
        .server()
        .map(|server| words::size(server.db_size().0));
    let (log, db) = (column.log() + slip / 2.0, column.db() + slip / 2.0);
    html! {
        <g class="letters" aria-hidden="true">
            { text("mid t14 halo name", x, RING - 1.0, member.name().to_string()) }
            if let Some(term) = term { { text("mid term", x, RING + 15.0, format!("t{term}")) } }
            { text("mid strong-text", x, 180.0, words::role_word(member, lang)) }
            if has.writing { { text("mid m slip-text dark", log, 224.5, label.clone()) } }
            if has.applied && !has.stored { { text("mid m slip-text", db, 224.5, label.clone()) } }
            if let Some(value) = world.sees(member) { { text("mid m slip-text seen", db, 224.5, words::short(&value, slip)) } }
            if has.logged { { text("mid m slip-text", log, 285.5, label.clone()) } }
            if has.stored { { text("mid m slip-text", db, 285.5, label) } }
            if let Some(index) = old(0) { { text("mid q small-text", log, 320.0, index.to_string()) } }
            if let Some(index) = old(1) { { text("mid q small-text", log, 347.0, index.to_string()) } }
            if let Some(size) = size { { text("mid q small-text", db, 345.0, size) } }
            { text("mid q3 small-text", log, 370.0, lang.say("log", "日志")) }
            { text("mid q3 small-text", db, 370.0, lang.say("database", "数据库")) }
            if entry.is_some() {
                if has.survives() { { text("yes", x - 12.0, 406.0, lang.say("has it", "还在")) } } else { { text("no", x - 12.0, 406.0, lang.say("has not", "没有")) } }
            }
        </g>
    }
}

/// The messages in flight; of several between the same two the last of each kind.
fn messages(world: &Cluster, members: &[&Member], lang: Lang) -> Html {
    let place = |id: u64| {
        let at = members.iter().position(|member| member.id() == id)?;
        Some(Column::of(at, members.len()).x)
    };
    let links = world.cluster().network().links();
    let mut shown: BTreeMap<(u64, u64, bool), &Envelope> = BTreeMap::new();
    for envelope in links.flat_map(|(_, queue)| queue) {
        let message = &envelope.message;
        let is_beat = matches!(
            message.kind,
            MessageKind::Heartbeat | MessageKind::HeartbeatResp
        );
        let reads = world.followed().is_some_and(|followed| followed.reads);
        if !is_beat || reads {
            let key = (message.from, message.to, world.carries(message));
            shown.insert(key, envelope);
        }
    }
    let now_us = world.cluster().now_us();
    let drawn = shown.into_iter().filter_map(|((from, to, carries), envelope)| {
        let arc = Arc::new(place(from)?, place(to)?);
        let whole = (envelope.arrives_us - envelope.sent_us).max(1) as f64;
        let gone = now_us.saturating_sub(envelope.sent_us) as f64;
        let (x, y) = arc.at((gone / whole).clamp(0.12, 0.88));
        let size = match (carries, envelope.channel) {
            (true, _) | (_, Channel::Snapshot) => 9,
            _ => 4,
        };
        Some(html! {
            <g>
                <path class="path" d={arc.path()} />
                <path class="msg" transform={format!("translate({x:.1} {y:.1})")} d={format!("M-{size} -{size}H{size}V{size}H-{size}Z")} />
            </g>
        })
    });
    let drawn: Vec<Html> = drawn.collect();
    html! { <g class="messages" role={(!drawn.is_empty()).then_some("img")} aria-label={(!drawn.is_empty()).then(|| words::on_the_way(drawn.len(), lang))}>{ for drawn }</g> }
}
