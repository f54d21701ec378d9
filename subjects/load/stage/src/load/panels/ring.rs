//! A key belongs to the next server clockwise. One position per server divides the ring unevenly; many even it out.

use load_world::load::{Event, Ring};
use stage_kit::Picture;
use stage_kit::shapes::*;
use yew::Html;

use super::Frame;
use super::parts::{self, Server};

/// The most virtual nodes that are drawn as squares on the ring. With more, a few are magnified.
const NUMBERED_MAX: usize = 16;
/// The most arcs of a server that are drawn; more would be thinner than a pixel.
const ARCS_MAX: usize = 1000;
const MAGNIFIED: usize = 5;
/// The clients among which one is chosen to follow.
const CANDIDATES: u64 = 100;

/// A virtual node's server, and the end and the length of its arc, as fractions of the ring.
type Node = (usize, f64, f64);

struct Circle {
    centre: Point,
    radius: f64,
    nodes: Vec<Node>,
    /// The servers with the largest and the smallest share.
    extremes: [usize; 2],
}

impl Circle {
    fn colour(&self, server: usize) -> &'static str {
        let rank = self.extremes.iter().position(|it| *it == server);
        rank.map_or("plain", identity)
    }

    /// The position of a client of the largest server that has a long way to go, and the index of its node.
    fn followed_key(&self) -> (f64, usize) {
        let keys = (0..CANDIDATES).map(Ring::position_of);
        let keys = keys.map(|key| {
            (
                key,
                self.nodes.partition_point(|it| it.1 < key) % self.nodes.len(),
            )
        });
        let merit = |&(key, node): &(f64, usize)| {
            let (server, end, length) = self.nodes[node];
            let way = (end - key).rem_euclid(1.0) / length.max(f64::EPSILON);
            f64::from(server == self.extremes[0]) - (way - 0.7).abs()
        };
        keys.max_by(|a, b| merit(a).total_cmp(&merit(b)))
            .unwrap_or_default()
    }
}

pub(super) fn draw(frame: &Frame) -> Picture {
    let (ring, lang) = (frame.world.ring(), frame.lang);
    let shares: Vec<f64> = ring
        .shares(frame.world.servers())
        .iter()
        .map(|it| it / 100.0)
        .collect();
    let (largest, most) = parts::peak(&shares);
    let smallest = parts::peak(&Vec::from_iter(shares.iter().map(|it| 1.0 - it))).0;
    let nodes: Vec<Node> = ring.arcs().collect();
    let count = nodes.len();
    let circle = Circle {
        centre: frame.pick((240.0, 300.0), (128.0, 178.0)),
        radius: match count <= NUMBERED_MAX {
            true => frame.pick(184.0, 93.0),
            false => frame.pick(204.0, 108.0),
        },
        nodes,
        extremes: [largest, smallest],
    };
    let words = lang.say(
        format!("positions for {} servers", shares.len()),
        format!("个位置，{} 台服务器", shares.len()),
    );
    let mut shapes = vec![
        headline(
            "",
            (circle.centre.0, frame.pick(32.0, 20.0)),
            count.to_string(),
            &words,
        ),
        disc("plain line band faint", circle.centre, circle.radius),
    ];
    for server in circle.extremes {
        shapes.push(arcs(
            &ring,
            server,
            circle.colour(server),
            circle.centre,
            circle.radius,
        ));
    }
    let is_asked = matches!(frame.last.last(), Some(Event::Ring(_)));
    if count <= NUMBERED_MAX {
        shapes.extend(numbered(frame, &circle, is_asked));
    } else {
        shapes.extend(magnified(frame, &circle, is_asked));
    }
    shapes.extend(bars(frame, &circle, &shares));
    let [most, least] = [most, shares[smallest]].map(parts::percent);
    let [largest, smallest] = circle.extremes.map(|it| it + 1);
    let caption = lang.say(
        format!("With {count} positions, server {largest} owns {most} of the ring and server {smallest} owns {least}."),
        format!("环上有 {count} 个位置：服务器 {largest} 占 {most}，服务器 {smallest} 占 {least}。"),
    );
    Picture::new(caption, shapes).slow(is_asked)
}

/// The arcs that a server owns.
pub(super) fn arcs(ring: &Ring, server: usize, colour: &str, centre: Point, radius: f64) -> Html {
    let own = ring.arcs().filter(|it| it.0 == server).take(ARCS_MAX);
    let data = own
        .map(|(_, end, length)| through(&arc(centre, radius, (end - length) * 360.0, end * 360.0)));
    path(
        &format!("{colour} line wide-band"),
        data.collect::<String>(),
    )
}

/// Every virtual node on the ring, and a key's way to its own.
fn numbered(frame: &Frame, circle: &Circle, has_key: bool) -> Vec<Html> {
    let (side, centre) = (frame.pick(32.0, 20.0), circle.centre);
    let mut shapes = Vec::new();
    let mut taken: Vec<Point> = Vec::new();
    for (index, &(server, end, _)) in circle.nodes.iter().enumerate() {
        // A square that would cover another moves off the ring.
        let spot = |offset: f64| polar(centre, circle.radius + offset * side, end * 360.0);
        let is_free = |at: &Point| {
            taken
                .iter()
                .all(|it| (it.0 - at.0).abs().max((it.1 - at.1).abs()) > side)
        };
        let at = [0.0, 1.2, -1.2, -2.4]
            .map(spot)
            .into_iter()
            .find(is_free)
            .unwrap_or(spot(0.0));
        taken.push(at);
        let square = node(
            circle.colour(server),
            (0.0, 0.0),
            side,
            (server + 1).to_string(),
        );
        shapes.insert(0, path("ink line", through(&[spot(0.0), at])));
        shapes.push(
            keyed(format!("node-{index}"), at)
                .from(centre)
                .draw(vec![square]),
        );
    }
    if has_key {
        let (key, index) = circle.followed_key();
        let degrees = (circle.nodes[index].1 - key).rem_euclid(1.0) * 360.0;
        let (inside, end) = (circle.radius - side * 1.4, key * 360.0 + degrees);
        let mut way = arc(centre, inside, key * 360.0, end);
        way.push(polar(centre, circle.radius - side * 0.7, end));
        shapes.extend(key_on_its_way(frame, &way));
        let words = frame.lang.say(
            ["a key goes to the next", "server clockwise"],
            ["键归顺时针方向的", "下一台服务器"],
        );
        shapes.push(text("quiet", (centre.0, centre.1 - 9.0), words[0]));
        shapes.push(text("quiet", (centre.0, centre.1 + 9.0), words[1]));
    }
    shapes
}

/// The virtual nodes around one key, in a strip inside the ring. Short arcs are stretched, so that their squares fit.
fn magnified(frame: &Frame, circle: &Circle, has_key: bool) -> Vec<Html> {
    let ((key, index), count) = (circle.followed_key(), circle.nodes.len());
    let nodes = (0..MAGNIFIED).map(|it| circle.nodes[(index + count + it - MAGNIFIED / 2) % count]);
    let nodes: Vec<Node> = nodes.collect();
    let (centre, side) = (circle.centre, frame.pick(30.0, 18.0));
    let (size, y) = (
        frame.pick((340.0, 130.0), (180.0, 76.0)),
        centre.1 + frame.pick(28.0, 18.0),
    );
    let spot = polar(centre, circle.radius, key * 360.0);
    let mut shapes = vec![
        path(
            "ink line thin",
            through(&[towards(spot, centre, side / 2.0, 0.0), centre]),
        ),
        disc("ink line", spot, side / 2.0),
        pill("ink hollow thin", centre, size, 14.0),
        text(
            "quiet",
            (centre.0, centre.1 - size.1 / 2.0 + frame.pick(20.0, 11.0)),
            frame.lang.say("magnified", "局部放大"),
        ),
    ];
    // The key's own arc gets extra room for the key and its arrow.
    let least = |at: usize| side * if at == MAGNIFIED / 2 { 3.0 } else { 1.2 };
    let spare = size.0 - 1.3 * side - (0..MAGNIFIED).map(least).sum::<f64>();
    let total = nodes.iter().map(|it| it.2).sum::<f64>().max(f64::EPSILON);
    let mut x = centre.0 - size.0 / 2.0 + side * 0.4;
    let mut squares = Vec::new();
    for (at, &(server, end, length)) in nodes.iter().enumerate() {
        let (width, colour) = (least(at) + spare * length / total, circle.colour(server));
        shapes.push(path(
            &format!("{colour} line band"),
            through(&[(x, y), (x + width, y)]),
        ));
        x += width;
        squares.push(node(colour, (x, y), side, (server + 1).to_string()));
        if has_key && at == MAGNIFIED / 2 {
            let way = (end - key).rem_euclid(1.0) / length.max(f64::EPSILON) * width;
            let above = y - side * 1.15;
            squares.extend(key_on_its_way(
                frame,
                &[(x - way, above), (x, above), (x, y - side * 0.5)],
            ));
        }
    }
    shapes.extend(squares);
    shapes
}

/// A key at the start of its way, an arrow along it, and a request that travels it.
fn key_on_its_way(frame: &Frame, way: &[Point]) -> Vec<Html> {
    let (start, end, span) = (way[0], way[way.len() - 1], (0.2, 0.9));
    let label = vec![
        pill(
            "solid",
            (0.0, 0.0),
            frame.pick((40.0, 24.0), (32.0, 17.0)),
            9.0,
        ),
        text("on b", (0.0, 0.0), frame.lang.say("key", "键")),
    ];
    let traveller = keyed("lookup", end)
        .class("ink")
        .from(start)
        .via(way)
        .span(span);
    vec![
        arrow("way", "ink", way, span),
        traveller
            .transient()
            .draw(token(true, frame.pick(8.0, 5.0), "")),
        keyed("key", start)
            .class("ink")
            .span((0.0, 0.15))
            .draw(label),
    ]
}

/// Each server's share of the ring.
fn bars(frame: &Frame, circle: &Circle, shares: &[f64]) -> Vec<Html> {
    let (left, top) = frame.pick((518.0, 90.0), (280.0, 62.0));
    let (width, height) = frame.pick((132.0, 430.0), (58.0, 244.0));
    let (pitch, most) = (
        height / shares.len() as f64,
        parts::peak(shares).1.max(0.25),
    );
    let side = (pitch * 0.8).min(frame.pick(32.0, 20.0));
    let heading = frame.lang.say("share of the ring", "在环上的份额");
    let mut shapes = vec![text(
        "quiet",
        (frame.pick(596.0, 322.0), top - 14.0),
        heading,
    )];
    for (server, share) in shares.iter().enumerate() {
        let (y, colour) = (top + (server as f64 + 0.5) * pitch, circle.colour(server));
        let (key, size) = (
            format!("share-{}", server + 1),
            (share / most * width, side * 0.6),
        );
        shapes.push(Server::Busy(colour).draw(server, (left - side / 2.0 - 5.0, y), (side, side)));
        shapes.push(bar(
            key,
            &format!("{colour} solid"),
            (left, y - size.1 / 2.0),
            size,
        ));
        if pitch >= 13.0 {
            let class = if colour == "plain" {
                "quiet start"
            } else {
                "b start"
            };
            let (key, at) = (format!("percent-{}", server + 1), (left + size.0 + 5.0, y));
            shapes.push(parts::riding(key, class, at, parts::percent(*share)));
        }
    }
    shapes
}
