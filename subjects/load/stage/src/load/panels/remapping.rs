//! When a server is removed, modulo hashing moves nearly every client, even between healthy servers. A hash ring moves only
//! that server's own.

use load_world::load::{Event, Policy, Ring, SAMPLED_CLIENTS};
use stage_kit::Picture;
use stage_kit::shapes::*;
use yew::Html;

use super::parts::{self, Columns, Server};
use super::{Frame, ring};
use crate::load::SIDES;

/// One in this many of the sampled clients is drawn.
const STRIDE: usize = 31;

/// A client's server and its row there, before and after the removal.
type Seats = [(usize, usize); 2];

/// The removal that the latest command asked about.
#[derive(Clone, Copy)]
struct Removal {
    server: usize,
    remapped: [Option<usize>; 2],
    /// How many sides have moved their clients so far.
    sides_done: usize,
}

pub(super) fn draw(frame: &Frame) -> Picture {
    let removal = match frame.last.last() {
        Some(&Event::Moved(number, remapped)) => Some(Removal {
            server: number - 1,
            remapped,
            sides_done: frame
                .beat()
                .map_or(2, |beat| usize::from(beat.kind == "remapped-a")),
        }),
        _ => None,
    };
    let gone = removal.map(|it| it.server);
    let mut shapes = vec![parts::divider(frame, frame.size().0 / 2.0)];
    for side in 0..2 {
        let columns = Columns::half(frame, side);
        let done = removal.filter(|it| side < it.sides_done);
        let seats = seats(frame, side, gone);
        shapes.push(parts::title(frame, columns));
        shapes.extend(rule(frame, columns, &seats, gone));
        shapes.extend(trays(frame, columns, gone));
        shapes.extend(clients(frame, columns, &seats, gone, done.is_some()));
        if let Some(count) = done.and_then(|it| it.remapped[side]) {
            let class = if count as u64 * 2 > SAMPLED_CLIENTS {
                "bad coloured"
            } else {
                ""
            };
            let words = frame.lang.say(
                format!("of {SAMPLED_CLIENTS} {}move", frame.pick("clients ", "")),
                format!("/ {SAMPLED_CLIENTS} 个被重新映射"),
            );
            let at = (columns.middle(), frame.pick(530.0, 312.0));
            shapes.push(headline(class, at, count.to_string(), &words));
        }
    }
    Picture::new(caption(frame, removal), shapes).slow(removal.is_some_and(|it| it.sides_done > 0))
}

/// Clients that stay keep their rows, and the others take the free ones.
fn seats(frame: &Frame, side: usize, gone: Option<usize>) -> Vec<Seats> {
    let [before, after] = [None, gone].map(|gone| {
        let servers = frame.world.placement(side, SAMPLED_CLIENTS, gone);
        Vec::from_iter(servers.into_iter().flatten().step_by(STRIDE))
    });
    let mut seats: Vec<Seats> = Vec::new();
    for (client, &server) in before.iter().enumerate() {
        let row = before[..client].iter().filter(|it| **it == server).count();
        seats.push([(server, row); 2]);
    }
    let (stays, moves): (Vec<usize>, _) =
        (0..after.len()).partition(|it| before[*it] == after[*it]);
    let mut taken: Vec<_> = stays.into_iter().map(|client| seats[client][0]).collect();
    for client in moves {
        let free = (0..after.len())
            .map(|row| (after[client], row))
            .find(|it| !taken.contains(it));
        seats[client][1] = free.expect("there are as many rows as clients");
        taken.push(seats[client][1]);
    }
    seats
}

/// The position on the ring of the client that is drawn at this index.
fn degrees_of(index: usize) -> f64 {
    Ring::position_of((index * STRIDE) as u64) * 360.0
}

/// The centre and the radius of the place where a side's rule is drawn.
fn circle(frame: &Frame, columns: Columns) -> (Point, f64) {
    (
        (columns.middle(), frame.pick(130.0, 70.0)),
        frame.pick(76.0, 38.0),
    )
}

/// How a side maps clients: its formula, or its ring with the clients on it.
fn rule(frame: &Frame, columns: Columns, seats: &[Seats], gone: Option<usize>) -> Vec<Html> {
    let (world, lang, (centre, radius)) = (frame.world, frame.lang, circle(frame, columns));
    match world.ways()[columns.side] {
        Policy::Hash => {
            let weights = parts::weights(world);
            let total: u64 = weights.iter().sum();
            let Some(server) = gone else {
                return vec![text("big mono", centre, format!("hash % {total}"))];
            };
            let (above, reach) = ((centre.0, centre.1 - radius * 0.5), radius * 0.7);
            vec![
                text("head mono quiet", above, format!("hash % {total}")),
                path(
                    "plain line thin",
                    through(&[(above.0 - reach, above.1), (above.0 + reach, above.1)]),
                ),
                text(
                    "big mono",
                    centre,
                    format!("hash % {}", total - weights[server]),
                ),
                legend(frame, (centre.0, centre.1 + radius * 0.85)),
            ]
        }
        Policy::Ring | Policy::Bounded(_) => {
            let mut shapes = vec![disc("plain line band faint", centre, radius)];
            shapes
                .extend(gone.map(|server| ring::arcs(&world.ring(), server, "c2", centre, radius)));
            for (client, seats) in seats.iter().enumerate() {
                let at = polar(centre, radius, degrees_of(client));
                shapes.push(match gone == Some(seats[0].0) {
                    true => disc("c2 solid rim", at, frame.pick(8.0, 5.5)),
                    false => disc("c1 hollow thin", at, frame.pick(4.0, 2.5)),
                });
            }
            let words = match gone.map(|it| it + 1) {
                Some(number) => lang.say(
                    ["arcs of".to_owned(), format!("server {number}")],
                    [format!("服务器 {number}"), "的弧".to_owned()],
                ),
                None => lang.say(["hash", "ring"], ["哈希", "环"]).map(String::from),
            };
            for (words, offset) in words.into_iter().zip([-8.0, 8.0]) {
                shapes.push(text("quiet", (centre.0, centre.1 + offset), words));
            }
            shapes
        }
        Policy::Nginx => Vec::new(),
        _ => vec![text(
            "quiet",
            centre,
            lang.say("does not hash", "不使用哈希"),
        )],
    }
}

/// What solid and hollow clients mean.
fn legend(frame: &Frame, at: Point) -> Html {
    let entry = |x: f64, class: &str, words: &str| {
        [
            disc(class, (x, 0.0), 6.0),
            text("start", (x + 11.0, 0.0), words),
        ]
    };
    let moves = entry(-64.0, "bad solid", frame.lang.say("moves", "迁移"));
    let stays = entry(16.0, "c1 hollow", frame.lang.say("stays", "不动"));
    place(at, [moves, stays].concat())
}

/// The top and the height of the trays, below the servers.
fn tray_span(frame: &Frame) -> (f64, f64) {
    frame.pick((266.0, 234.0), (142.0, 154.0))
}

fn trays(frame: &Frame, columns: Columns, gone: Option<usize>) -> Vec<Html> {
    let ((top, height), width) = (tray_span(frame), (columns.pitch() * 0.86).min(44.0));
    let side = frame.pick(34.0, 20.0);
    let tray = |server: usize| {
        let (class, state) = match gone == Some(server) {
            true => ("plain line thin dashed", Server::Down),
            false => ("sunk", Server::Busy("plain")),
        };
        let x = columns.x(server);
        [
            rect(class, (x - width / 2.0, top), (width, height), width / 2.0),
            state.draw(server, (x, top - 3.0 - side / 2.0), (width, side)),
        ]
    };
    (0..columns.count).flat_map(tray).collect()
}

/// Each client carries the number of its first server, so a moved one shows where it came from.
fn clients(
    frame: &Frame,
    columns: Columns,
    seats: &[Seats],
    gone: Option<usize>,
    is_done: bool,
) -> Vec<Html> {
    let ((top, height), (centre, reach)) = (tray_span(frame), circle(frame, columns));
    let rows = seats
        .iter()
        .flatten()
        .map(|seat| seat.1 + 1)
        .max()
        .unwrap_or(0);
    let pitch = (height - 6.0) / rows.max(8) as f64;
    let radius = (pitch.min(columns.pitch() * 0.84) / 2.0).min(14.0);
    let has_ring = frame.world.ways()[columns.side] != Policy::Hash;
    let client = |(client, [before, after]): (usize, &Seats)| {
        let (server, row) = if is_done { *after } else { *before };
        let at = (columns.x(server), top + 3.0 + (row as f64 + 0.5) * pitch);
        let colour = match before.0 {
            first if Some(first) == gone => "c2",
            first if first != after.0 => "bad",
            _ => "c1",
        };
        let label = if radius >= 7.5 {
            (before.0 + 1).to_string()
        } else {
            String::new()
        };
        let mut object = keyed(columns.key("client", client), at).class(colour);
        let is_moving = frame.before().is_some() && frame.beat().is_some() == (columns.side == 0);
        if before.0 != server && has_ring && is_moving {
            object = object.via(&[polar(centre, reach, degrees_of(client))]);
        }
        let span = stagger(client, seats.len(), if has_ring { 0.7 } else { 0.4 });
        object.span(span).draw(token(colour != "c1", radius, label))
    };
    seats.iter().enumerate().map(client).collect()
}

fn caption(frame: &Frame, removal: Option<Removal>) -> String {
    let lang = frame.lang;
    let Some(Removal {
        server,
        remapped,
        sides_done,
    }) = removal
    else {
        let words = lang.say(
            "Hashing gives each client a server; “without 1” shows who moves if one is removed.",
            "哈希为每个客户端指定服务器；输入 without 1，看看移除一台后谁会迁移。",
        );
        return words.to_owned();
    };
    let number = server + 1;
    let outcome = |side: usize| match (SIDES[side], remapped[side]) {
        (name, Some(count)) => lang.say(
            format!("{name} remaps {count}"),
            format!("{name} 重新映射了 {count} 个"),
        ),
        (name, None) => lang.say(
            format!("{name} does not hash"),
            format!("{name} 不使用哈希"),
        ),
    };
    let outcomes: Vec<String> = (0..sides_done).map(outcome).collect();
    match outcomes.join(lang.say(" and ", "，")) {
        none if none.is_empty() => lang.say(
            format!("Server {number} is removed, so its clients need another server."),
            format!("服务器 {number} 被移除，它的客户端需要另找一台服务器。"),
        ),
        told => lang.say(
            format!("Of {SAMPLED_CLIENTS} clients, {told} when server {number} is removed."),
            format!("移除服务器 {number} 后，{SAMPLED_CLIENTS} 个客户端中，{told}。"),
        ),
    }
}
