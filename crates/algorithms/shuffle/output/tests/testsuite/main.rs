//! The judge of a shuffle's output, as its users see it.

mod damage;
mod formats;
mod orders;
mod probabilities;
mod real;
mod reports;
mod tolerance;
mod verdicts;

use fastrand::Rng;
use lesson::Lang;
use shuffle_output::{Judge, Kind, Options, Problem, Report, Verdict, judge_table};

type Shuffle = fn(&mut Vec<u16>, &mut Rng);

const FAIR: Shuffle = |list, random| random.shuffle(list);

/// The results of a shuffle, each from a fresh list.
fn orders(n: u16, count: usize, shuffle: Shuffle) -> Vec<Vec<u16>> {
    let mut random = Rng::with_seed(1);
    let order = |_| {
        let mut list = (0..n).collect();
        shuffle(&mut list, &mut random);
        list
    };
    (0..count).map(order).collect()
}

fn printed(orders: &[Vec<u16>]) -> String {
    orders.iter().map(|order| format!("{order:?}\n")).collect()
}

fn judge_with(options: &Options, lang: Lang, bytes: &[u8]) -> Result<Verdict, Problem> {
    let mut judge = Judge::new(options, lang);
    // This size cuts through lines and characters.
    let _ = bytes.chunks(4_099).all(|piece| judge.feed(piece));
    judge.finish().verdict
}

/// As the page's own table, with a name, a count and a weight in each row.
fn judge_typed(rows: &[[String; 3]], tolerance: &str) -> Result<Verdict, Problem> {
    let options = Options {
        kind: Some(Kind::Counts),
        names: "1".into(),
        column: "2".into(),
        tolerance: tolerance.into(),
        ..Options::default()
    };
    let headings = ["Name", "Count", "Weight"].map(String::from);
    let rows = Vec::from_iter(rows.iter().map(|it| it.to_vec()));
    judge_table(&headings, &rows, &options, Lang::En).verdict
}

/// The first result.
fn judge_in(lang: Lang, bytes: &[u8]) -> Result<Report, Problem> {
    Ok(judge_with(&Options::default(), lang, bytes)?
        .results
        .remove(0))
}

fn judge(text: impl AsRef<[u8]>) -> Result<Report, Problem> {
    judge_in(Lang::En, text.as_ref())
}

/// All words of a verdict or an error. After a question come those of its best guess, and of its second.
fn said_with(options: &Options, lang: Lang, bytes: &[u8]) -> String {
    let verdict = judge_with(options, lang, bytes);
    let choices = verdict
        .as_ref()
        .err()
        .iter()
        .flat_map(|it| &it.choices)
        .zip(["First", "Second"])
        .map(|(choice, which)| {
            format!(
                " {which} choice: {}",
                said(judge_with(&choice.options, lang, bytes))
            )
        })
        .collect::<String>();
    said(verdict) + &choices
}

fn said(verdict: Result<Verdict, Problem>) -> String {
    let words = |it: &Report| {
        let (evidence, notes) = (it.evidence.join(" "), it.notes.join(" "));
        format!(
            " {}: {}. {}. {evidence} {notes}",
            it.title, it.headline, it.reading
        )
    };
    match verdict {
        Ok(verdict) => verdict.headline + &String::from_iter(verdict.results.iter().map(words)),
        Err(Problem { message, choices }) if choices.is_empty() => format!("Error: {message}"),
        Err(Problem { message, .. }) => format!("Asks: {message}"),
    }
}

/// Whether the words have each of these parts, which ` | ` separates. An answer must come first.
fn has_parts(said: &str, parts: &str) -> bool {
    let answers = [
        "Biased",
        "Broken",
        "No bias found",
        "Too little data",
        "Within tolerance",
        "Asks:",
        "Error:",
    ];
    let answer = |text: &str| answers.into_iter().find(|it| text.starts_with(it));
    let is_verdict = !said.starts_with("Asks:") && !said.starts_with("Error:");
    answer(parts).map_or(is_verdict, |it| said.starts_with(it))
        && parts.split(" | ").all(|it| said.contains(it))
}

#[track_caller]
fn assert_says(text: impl AsRef<[u8]>, parts: &str) {
    let said = said_with(&Options::default(), Lang::En, text.as_ref());
    assert!(has_parts(&said, parts), "not `{parts}`: {said}");
}
