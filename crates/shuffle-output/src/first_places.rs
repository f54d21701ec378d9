//! Reads and judges a text that says only which element came first.

use std::collections::{BTreeMap, BTreeSet};

use lesson::{Lang, say};

use crate::guess::{is_name, natural_key};
use crate::layout::{Extra, number, unquoted};
use crate::pattern::{Pattern, Tests};
use crate::records::Record;
use crate::refusal::{Refusal, Strays};
use crate::report::{Counts, Report};
use crate::wording::{
    around, could_miss, drawing, grouped, how_often, listed, named, sentence, shown,
};
use crate::{FALSE_ALARM, MAX_ELEMENTS, MAX_TRIALS};

/// What the row of a table's sum is called.
const TOTALS: [&str; 6] = ["total", "sum", "trials", "合计", "总计", "总数"];

pub(crate) struct FirstPlaces {
    extra: Extra,
    /// Whether the elements are numbers, so that a line with a word is none.
    is_numeric: bool,
    /// The first and last records, if they are no elements: nothing else in the head is like them.
    odd_lines: Vec<u64>,
    counts: BTreeMap<Vec<u8>, u64>,
    pub trials: u64,
    /// Whether a line has named the two columns.
    has_header: bool,
    strays: Strays,
}

impl FirstPlaces {
    /// For a text that starts with `head`.
    pub(crate) fn new(extra: Extra, head: &[Record]) -> Result<FirstPlaces, Refusal> {
        let names = head.iter().filter_map(|it| extra.cut(&it.1));
        let names: Vec<&[u8]> = names.map(|(_, name)| unquoted(name)).collect();
        let n = names.iter().collect::<BTreeSet<_>>().len();
        let is_whole = |list: &[&[u8]]| list.iter().collect::<BTreeSet<_>>().len() == n;
        if n > 1 && names.len() >= 30 * n && names.chunks(n).take(30).all(is_whole) {
            return Err(Refusal::Vertical);
        }
        let is_odd = |(_, record): &&Record| {
            names.len() >= 50 * n && head.iter().filter(|it| it.1 == *record).count() == 1
        };
        let odd_lines = head
            .iter()
            .take_while(is_odd)
            .chain(head.iter().rev().take_while(is_odd));
        let numbers = names.iter().filter(|name| number(name).is_some());
        Ok(FirstPlaces {
            extra,
            is_numeric: 2 * numbers.count() > names.len(),
            odd_lines: odd_lines.map(|(line, _)| *line).collect(),
            counts: BTreeMap::new(),
            trials: 0,
            has_header: false,
            strays: Strays::default(),
        })
    }

    pub(crate) fn read(&mut self, line: u64, record: &[u8]) -> Result<(), Refusal> {
        let cut = self.extra.cut(record).filter(|(_, name)| is_name(name));
        let is_element = |(_, name): &(u64, &[u8])| {
            let is_total = TOTALS
                .iter()
                .any(|it| it.as_bytes().eq_ignore_ascii_case(name));
            // A card's rank may be a letter, but a title is longer.
            let is_title = self.is_numeric && name.len() > 5 && number(name).is_none();
            !is_total && !is_title && !self.odd_lines.contains(&line)
        };
        let Some((times, name)) = cut.map(|it| (it.0, unquoted(it.1))).filter(is_element) else {
            // Skipping a row whose count is spoilt could hide the bias.
            let fields = record
                .split(|it| b",;:\t".contains(it))
                .filter(|it| !it.is_empty());
            let fields: Vec<&[u8]> = fields.map(unquoted).collect();
            if self.extra.is_count() && cut.is_none() && fields.len() == 2 {
                let has_header = std::mem::replace(&mut self.has_header, true);
                if has_header || fields[0].last().is_some_and(u8::is_ascii_digit) {
                    return Err(Refusal::unknown(&(line, record.to_vec())));
                }
            }
            return self.strays.skip(line, record);
        };
        self.strays.on_data()?;
        self.trials = self.trials.saturating_add(times);
        if self.trials > MAX_TRIALS {
            return Err(Refusal::TooManyTrials(line));
        }
        let is_full = self.counts.len() == MAX_ELEMENTS;
        match self.counts.get_mut(name) {
            Some(count) => *count += times,
            None if is_full => {
                return Err(Refusal::TooManyElements(line));
            }
            None => drop(self.counts.insert(name.to_vec(), times)),
        }
        Ok(())
    }

    /// Adds the numbers that indexes from 0 or 1 leave out: a map has no entry for what never came first.
    fn fill_gaps(&mut self) -> Option<()> {
        let numbers: BTreeSet<u64> = self
            .counts
            .keys()
            .map(|it| number(it))
            .collect::<Option<_>>()?;
        let (first, last) = (*numbers.first()?, *numbers.last()?);
        if first <= 1 && last - first < 4 * numbers.len() as u64 / 3 {
            let gaps = (first..last).filter(|it| !numbers.contains(it));
            self.counts
                .extend(gaps.map(|it| (it.to_string().into(), 0)));
        }
        Some(())
    }

    pub(crate) fn report(mut self, lang: Lang) -> Report {
        self.fill_gaps();
        let mut rows: Vec<_> = self.counts.into_iter().collect();
        rows.sort_by_cached_key(|(name, _)| natural_key(name));
        let (mut names, mut first): (Vec<String>, Vec<u64>) = rows
            .iter()
            .map(|(name, count)| (shown(name, 24), *count))
            .unzip();
        let (seen, list, trials) = (names.len(), listed(&names), self.trials);
        // A list has at least two elements.
        while names.len() < 2 {
            names.push(say!(lang, "any other", "其他元素"));
            first.push(0);
        }
        let n = names.len();
        let tests = Tests::of_first_places(&first, FALSE_ALARM);
        let mut report = match tests.findings.first().map(|it| (it.pattern, it.event)) {
            Some((Pattern::Position(element, _), event)) => {
                let name = named(&names[element], lang);
                let clause = how_often(
                    &say!(lang, "{name} comes first", "{name}排第一"),
                    event,
                    lang,
                );
                let row = |at: usize| {
                    (
                        names[at].clone(),
                        first[at] as f64 / trials as f64,
                        at == element,
                    )
                };
                let title = say!(
                    lang,
                    "How often each element comes first",
                    "每个元素排第一的占比"
                );
                let drawing = drawing(title, around(element, n).map(row).collect(), event, lang);
                Report::biased(vec![sentence(&clause, lang)], drawing, lang)
            }
            _ => {
                let fair = 1.0 / n as f64;
                let limits = vec![
                    could_miss(tests.detectable(trials, fair, n), fair, lang),
                    say!(
                        lang,
                        "Only the first position was tested, and an element that never comes first is not in the input. So check that your list has {seen} elements, or print whole orders.",
                        "只检验了第一个位置，而从未排第一的元素不会出现在输入里。请确认你的列表正好有 {seen} 个元素，或者输出完整的顺序。"
                    ),
                ];
                Report::passed(n, trials, limits, lang)
            }
        };
        let count = grouped(trials);
        let form = match self.extra {
            Extra::None => lang.say("one per line", "每行一个"),
            _ => lang.say("with a count for each", "每个元素带有次数"),
        };
        report.notes.push(say!(
            lang,
            "Read the first element of {count} shuffles, {form}. There are {seen}: `{list}`.",
            "读到了 {count} 次洗牌的第一个元素（{form}），共有 {seen} 种：`{list}`。"
        ));
        report.notes.extend(self.strays.notes(lang));
        report.counts = (n <= balance::MAX_N).then(|| Counts {
            names,
            trials,
            first,
            ..Counts::default()
        });
        report
    }
}
