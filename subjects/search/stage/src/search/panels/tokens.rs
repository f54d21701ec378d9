//! The analyzer decides what can match. Single characters match even where they are apart or reversed; overlapping pairs
//! keep neighbours together.

use lesson::plural;
use postings::analysis::Token;
use search_world::search::Event;
use stage_kit::Picture;
use stage_kit::shapes::{
    Point, WHOLE, fitted, group, identity, keyed, path, pill, stagger, stroke, text, text_width,
    through,
};
use yew::Html;

use super::{Frame, documents, empty, news, phase, recent, text_of};

const DOCUMENTS_MAX: usize = 3;
const TOKENS_MAX: usize = 6;

pub(in crate::search) fn draw(frame: &Frame) -> Picture {
    if let Some(Event::Analyzed { text, tokens }) = frame.last.first() {
        let caption = frame.lang.say(
            format!(
                "The analyzer cuts the text into {}.",
                plural(tokens.len(), "token")
            ),
            format!("分词器把文本切成 {} 个词元。", tokens.len()),
        );
        return Picture::new(caption, windows(frame, text, tokens)).slow(true);
    }
    let (lang, world) = (frame.lang, frame.world);
    let indexed = documents(frame).map(|(id, text)| (id, text, true));
    let buffered = world
        .index()
        .buffer()
        .iter()
        .filter_map(|(id, it)| Some((id.as_str(), text_of(it.as_deref()?), false)));
    let rows: Vec<_> = indexed.chain(buffered).take(DOCUMENTS_MAX).collect();
    let query = recent(frame).find_map(|event| match event {
        Event::Ladder { text, .. } => Some(text.chars().take(200).collect::<String>()),
        _ => None,
    });
    if rows.is_empty() && query.is_none() && frame.last.is_empty() {
        return empty(frame, "analyze bigrams 天气很好");
    }
    let query = query.unwrap_or_default();
    let analyzer = world.analyzer_for(&query);
    let mut wanted = analyzer.analyze(&query);
    wanted.truncate(TOKENS_MAX - 2);
    let result = match frame.last.first() {
        Some(Event::Ladder { rows, found, .. }) => Some((rows, *found)),
        _ => None,
    };

    let (margin, y) = frame.pick((14.0, 42.0), (4.0, 22.0));
    let mut shapes = vec![
        text(
            "end quiet",
            (frame.size().0 - margin, y - 9.0),
            lang.say("analyzer", "分词器"),
        ),
        text(
            "end head",
            (frame.size().0 - margin, y + 9.0),
            analyzer.name(),
        ),
    ];
    if !query.is_empty() {
        shapes.push(text("start head", (margin, y), lang.say("query", "查询")));
        let left = frame.pick(80.0, 50.0);
        for (index, token) in wanted.iter().enumerate() {
            let at = (left + pitch(frame) * (index as f64 + 0.5), y);
            shapes.push(keyed(format!("query-{index}"), at).draw(chip(
                frame,
                &token.term,
                Some(identity(index)),
            )));
        }
    }
    let mut apart = 0;
    for (index, (id, sentence, is_indexed)) in rows.iter().enumerate() {
        let y = frame.pick(112.0, 60.0) + frame.pick(150.0, 92.0) * index as f64;
        let title = format!(
            "{}  {}",
            fitted(id, 12.0, 40.0),
            fitted(sentence, 16.0, frame.size().0 / 2.0)
        );
        shapes.push(path(
            "rule",
            through(&[
                (margin, y - frame.pick(22.0, 13.0)),
                (frame.size().0 - margin, y - frame.pick(22.0, 13.0)),
            ]),
        ));
        shapes.push(text("start head", (margin, y), title));
        if !is_indexed {
            continue;
        }
        let (tokens, y) = (analyzer.analyze(sentence), y + frame.pick(52.0, 30.0));
        let is_marked = result.is_none() || phase(frame) != Some(0);
        let place = |at: usize| (margin + pitch(frame) * (at as f64 + 0.5), y);
        for (at, token) in tokens.iter().take(TOKENS_MAX).enumerate() {
            let class = wanted
                .iter()
                .position(|it| it.term == token.term)
                .filter(|_| is_marked)
                .map(identity);
            let cut = keyed(format!("token-{index}-{at}"), place(at))
                .from((margin + 40.0 + 14.0 * at as f64, y - frame.pick(52.0, 30.0)));
            shapes.push(cut.span(stagger(at, TOKENS_MAX, 0.6)).draw(chip(
                frame,
                &token.term,
                class,
            )));
        }
        let Some((hits, _)) = result.filter(|_| phase(frame).is_none()) else {
            continue;
        };
        let is_hit = hits.iter().any(|it| it.id == *id);
        let gap = gap(&wanted, &tokens).filter(|_| is_hit);
        let (class, verdict) = match (is_hit, gap) {
            (false, _) => ("end head quiet", lang.say("no match", "不匹配")),
            (true, None) => ("end head", lang.say("match", "匹配")),
            (true, Some(_)) => (
                "end head bad coloured",
                lang.say("false positive", "误匹配"),
            ),
        };
        shapes.push(text(
            class,
            (frame.size().0 - margin, y - frame.pick(0.0, 30.0)),
            verdict,
        ));
        if let Some((first, second)) = gap.filter(|it| it.0.max(it.1) < TOKENS_MAX) {
            apart += 1;
            shapes.extend(bracket(frame, index, [place(first), place(second)]));
        }
    }
    let caption = match result {
        Some((_, found)) if apart > 0 => lang.say(
            format!("The query matches {found}, but in {apart} of them its characters are apart or reversed."),
            format!("查询命中 {found} 篇，但其中 {apart} 篇里的字不相邻或顺序相反。"),
        ),
        Some((_, found)) if phase(frame).is_none() => lang.say(
            format!("The query matches {}.", plural(found, "document")),
            format!("查询命中 {found} 篇文档。"),
        ),
        Some(_) => lang.say("The same analyzer cuts the query, and only equal terms match.", "查询由同一个分词器切分，只有相同的词项才匹配。").into(),
        None => news(frame),
    };
    Picture::new(caption, shapes)
}

/// Two terms that touch in the query and never follow each other in the document, by their first places there.
fn gap(query: &[Token], document: &[Token]) -> Option<(usize, usize)> {
    let mut touching = query
        .windows(2)
        .filter(|it| it[0].span.end >= it[1].span.start);
    let is_together = |pair: &[Token]| {
        document
            .windows(2)
            .any(|it| it[0].term == pair[0].term && it[1].term == pair[1].term)
    };
    let pair = touching.find(|pair| !is_together(pair))?;
    let place = |token: &Token| document.iter().position(|it| it.term == token.term);
    place(&pair[0]).zip(place(&pair[1]))
}

/// Joins two terms that the query has side by side.
fn bracket(frame: &Frame, row: usize, [first, second]: [Point; 2]) -> [Html; 2] {
    let (top, depth) = frame.pick((first.1 + 30.0, 20.0), (first.1 + 18.0, 14.0));
    let points = [
        (first.0, top),
        (first.0, top + depth),
        (second.0, top + depth),
        (second.0, top),
    ];
    let word = if second.0 < first.0 {
        frame.lang.say("reversed", "顺序相反")
    } else {
        frame.lang.say("not adjacent", "不相邻")
    };
    let (class, x) = match first.0.max(second.0) < frame.size().0 - 110.0 {
        true => ("start b bad coloured", first.0.max(second.0) + 8.0),
        false => ("end b bad coloured halo", first.0.max(second.0) - 8.0),
    };
    [
        stroke(format!("gap-{row}"), "bad thick", &points, WHOLE),
        text(class, (x, top + depth), word),
    ]
}

/// A large sentence, and beneath it each token where it was cut out.
fn windows(frame: &Frame, sentence: &str, tokens: &[Token]) -> Vec<Html> {
    let characters: Vec<(usize, char)> = sentence.char_indices().take(12).collect();
    let (width, top) = (frame.size().0, frame.pick(70.0, 36.0));
    let step = ((width - 20.0) / characters.len().max(1) as f64).min(frame.pick(110.0, 64.0));
    let x =
        |index: usize| width / 2.0 + step * (index as f64 - (characters.len() as f64 - 1.0) / 2.0);
    let letters = |range: std::ops::Range<usize>, class: &str, y: f64| {
        Vec::from_iter(range.map(|it| text(class, (x(it), y), characters[it].1)))
    };
    let height = frame.pick(64.0, 36.0);
    let mut shapes = vec![pill(
        "sunk",
        (width / 2.0, top),
        (step * characters.len() as f64, height),
        8.0,
    )];
    shapes.extend(letters(0..characters.len(), "big", top));
    let index = |byte: usize| characters.partition_point(|it| it.0 < byte);
    let tokens: Vec<&Token> = tokens
        .iter()
        .take(TOKENS_MAX)
        .filter(|it| index(it.span.start) < characters.len())
        .collect();
    let fall = (frame.size().1 - top - height / 2.0 - 6.0) / tokens.len().max(4) as f64;
    for (row, token) in tokens.iter().enumerate() {
        let (first, end) = (index(token.span.start), index(token.span.end));
        let window = pill(
            "solid rim",
            ((x(first) + x(end.max(1) - 1)) / 2.0, 0.0),
            (step * (end - first) as f64, height.min(fall - 2.0)),
            8.0,
        );
        let cut = keyed(
            format!("window-{row}"),
            (0.0, top + fall * (row + 1) as f64),
        )
        .class(identity(row % 4))
        .from((0.0, top));
        shapes.push(
            cut.span(stagger(row, tokens.len(), 0.4))
                .draw([vec![window], letters(first..end, "on big", 0.0)].concat()),
        );
    }
    shapes
}

/// A term, in the colour of the query's term that it equals.
fn chip(frame: &Frame, term: &str, colour: Option<&str>) -> Vec<Html> {
    let size = (pitch(frame) - frame.pick(10.0, 5.0), frame.pick(58.0, 34.0));
    let (font, word) = match text_width(term, frame.pick(30.0, 20.0)) < size.0 {
        true => ("big", term.to_owned()),
        false => ("head", fitted(term, frame.pick(16.0, 13.0), size.0)),
    };
    let (shape, ink) = if colour.is_some() {
        ("solid", "on")
    } else {
        ("hollow thin", "")
    };
    vec![group(
        colour.unwrap_or("plain"),
        vec![
            pill(shape, (0.0, 0.0), size, 8.0),
            text(&format!("{font} {ink}"), (0.0, 0.0), word),
        ],
    )]
}

fn pitch(frame: &Frame) -> f64 {
    frame.pick(92.0, 62.0)
}
