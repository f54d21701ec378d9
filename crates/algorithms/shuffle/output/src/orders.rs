//! Reads and judges a text of whole orders.

mod fields;
mod notes;

use lesson::{Lang, say};

use crate::guess::natural_key;
use crate::layout::{Layout, Split, Wrap, is_hole};
use crate::pattern::Event;
use crate::refusal::{Refusal, Strays};
use crate::report::{Counts, Report};
use crate::tally::{Outcome, Sample};
use crate::wording::{QUOTED, drawing, grouped, listed, sentence, shown};
use crate::{FALSE_ALARM, MAX_TRIALS};
use fields::Fields;

/// The slots of the elements' hash table, which is at most a quarter full.
const SLOTS: usize = 1 << 12;
const EMPTY: u16 = u16::MAX;

pub(crate) struct Orders {
    layout: Layout,
    /// Sorted, and then as sentences show them.
    elements: Vec<Vec<u8>>,
    names: Vec<String>,
    slots: Vec<u16>,
    /// `None` if the elements have no separator.
    fields: Option<Fields>,
    /// The number of records so far, and for each element the last that had it.
    records: u64,
    seen_in: Vec<u64>,
    order: Vec<u16>,
    sample: Sample,
    /// The first order and its line, which show how the text was read.
    example: Option<(u64, Vec<u16>)>,
    /// The number of lists that are no permutations, and the first of them.
    damaged: u64,
    damage: Option<Damage>,
    /// The lists with an empty field, and the first line of one. If all have one, it is an empty column.
    with_hole: (u64, u64),
    /// The last line, if it was cut short.
    cut_line: Option<u64>,
    strays: Strays,
}

#[derive(Default)]
struct Damage {
    line: u64,
    lost: Vec<String>,
    doubled: Vec<String>,
    foreign: Vec<String>,
}

fn slot(token: &[u8]) -> usize {
    let mix = |hash: u32, byte: &u8| (hash ^ u32::from(*byte)).wrapping_mul(0x9e37_79b1);
    (token.iter().fold(0, mix) >> (32 - SLOTS.ilog2())) as usize
}

impl Orders {
    pub(crate) fn new(layout: Layout, mut elements: Vec<Vec<u8>>) -> Orders {
        elements.sort_by_cached_key(|name| natural_key(name));
        let mut slots = vec![EMPTY; SLOTS];
        for (number, name) in elements.iter().enumerate() {
            let mut at = slot(name);
            while slots[at] != EMPTY {
                at = (at + 1) % SLOTS;
            }
            slots[at] = number as u16;
        }
        Orders {
            layout,
            names: elements.iter().map(|name| shown(name, 32)).collect(),
            slots,
            fields: match layout.split {
                Split::At(separator) => Some(Fields::new(separator, elements.len())),
                Split::Letters => None,
            },
            records: 0,
            seen_in: vec![0; elements.len()],
            order: Vec::new(),
            sample: Sample::new(elements.len()),
            elements,
            example: None,
            damaged: 0,
            damage: None,
            with_hole: (0, 0),
            cut_line: None,
            strays: Strays::default(),
        }
    }

    pub(crate) fn trials(&self) -> u64 {
        self.sample.trials() + self.damaged
    }

    fn number_of(&self, token: &[u8]) -> Option<u16> {
        let mut at = slot(token);
        // Names are short, so this loop beats a call of `memcmp`.
        while !self
            .elements
            .get(usize::from(self.slots[at]))?
            .iter()
            .eq(token)
        {
            at = (at + 1) % SLOTS;
        }
        Some(self.slots[at])
    }

    /// `is_unended` says that the input ends in this record, without a line end.
    pub(crate) fn read(
        &mut self,
        line: u64,
        record: &[u8],
        is_unended: bool,
    ) -> Result<(), Refusal> {
        let layout = self.layout;
        let Some((times, body)) = layout.body(record) else {
            if layout.extra.is_count() && self.has_all_elements(record) {
                return Err(Refusal::Spoilt(line, shown(record, QUOTED)));
            }
            return self.strays.skip(line, record);
        };
        let (mut doubled, mut foreign) = (Vec::new(), Vec::new());
        self.records += 1;
        let fields = self.fields.as_mut();
        let typical = fields.and_then(|it| it.read(body, &self.elements, &mut self.order));
        let mut has_hole = false;
        if typical.is_none() {
            self.order.clear();
            has_hole = layout.elements(body, |token| match self.number_of(token) {
                Some(number) if self.seen_in[usize::from(number)] != self.records => {
                    self.seen_in[usize::from(number)] = self.records;
                    self.order.push(number);
                }
                Some(_) => doubled.push(token),
                None => foreign.push(token),
            });
        }
        let (n, known) = (self.elements.len(), self.order.len());
        let is_whole = known == n && doubled.is_empty() && foreign.is_empty();
        if !is_whole {
            let words = foreign.iter().filter(|it| !is_hole(it)).count();
            let is_list = !matches!(layout.wrap, Wrap::None | Wrap::AfterColon);
            let is_open = !is_list || !record.iter().any(|it| b")]}".contains(it));
            if is_unended && is_open && known < n && doubled.len() + foreign.len() < 2 {
                self.cut_line = Some(line);
                return Ok(());
            }
            // Columns may be numbered, and a title may have a number that is an element too.
            let is_header = !self.strays.has_data && !is_list && (words > 0 || known < n / 2);
            if is_header || words > known || words > 0 && words == known && !is_list {
                return self.strays.skip(line, record);
            }
        }
        self.strays.on_data()?;
        if times > MAX_TRIALS - self.trials() {
            return Err(Refusal::TooManyTrials(line));
        } else if !is_whole {
            self.damaged += times;
            if self.damage.is_none() && times > 0 {
                self.damage = Some(self.damage_of(line, &doubled, &foreign));
            }
            return Ok(());
        }
        if has_hole {
            let (count, first) = self.with_hole;
            self.with_hole = (count + times, if count == 0 { line } else { first });
        }
        self.example
            .get_or_insert_with(|| (line, self.order.clone()));
        match layout.extra.is_count() {
            true => self.sample.add_counted(&self.order, times),
            false => self.sample.add(&self.order),
        }
        Ok(())
    }

    /// Whether a record may be an order whose count is damaged.
    fn has_all_elements(&self, record: &[u8]) -> bool {
        let has = |name: &Vec<u8>| record.windows(name.len()).any(|it| it == name);
        self.strays.has_data && self.elements.iter().all(has)
    }

    fn damage_of(&self, line: u64, doubled: &[&[u8]], foreign: &[&[u8]]) -> Damage {
        let lost = self
            .names
            .iter()
            .zip(&self.seen_in)
            .filter(|(_, it)| **it != self.records);
        let [doubled, foreign] = [doubled, foreign].map(|tokens| {
            let mut names: Vec<String> = tokens.iter().map(|it| shown(it, 32)).collect();
            names.sort();
            names.dedup();
            names
        });
        Damage {
            line,
            lost: lost.map(|(name, _)| name.clone()).collect(),
            doubled,
            foreign,
        }
    }

    pub(crate) fn report(mut self, lang: Lang) -> Report {
        let (trials, (holes, line)) = (self.trials(), self.with_hole);
        if self.damage.is_none() && (1..trials).contains(&holes) {
            self.damage = Some(Damage {
                line,
                foreign: vec![say!(lang, "(an empty field)", "（空字段）")],
                ..Damage::default()
            });
        }
        let outcome = self.sample.test(FALSE_ALARM);
        let strongest = outcome.strongest().filter(|_| self.damage.is_none());
        let mut report = match (&self.damage, strongest) {
            (Some(damage), _) => self.report_damage(damage, lang),
            (None, Some((finding, is_of_moves))) => {
                let wording = self.sample.wording(&self.names, is_of_moves, lang);
                let mut evidence = vec![sentence(&wording.clause(finding), lang)];
                evidence.extend(wording.usual_cause(finding).map(String::from));
                evidence.extend(notes::other_findings(&outcome, lang));
                Report::biased(evidence, wording.drawing(finding), lang)
            }
            (None, None) => {
                let limits = notes::limits(&self.sample.orders, &outcome.of_orders, lang);
                Report::passed(self.names.len(), self.trials(), limits, lang)
            }
        };
        report.trials = trials;
        let (count, orders, n) = (
            grouped(trials),
            lesson::noun(trials, "order"),
            self.names.len(),
        );
        report.reading = say!(
            lang,
            "{count} {orders} of {n} elements",
            "{n} 个元素的 {count} 个顺序"
        );
        report.notes = self.notes(&outcome, lang);
        report.counts = self.counts(&outcome, strongest.is_some_and(|it| it.1));
        report
    }

    fn report_damage(&self, damage: &Damage, lang: Lang) -> Report {
        let faults = [
            (&damage.lost, lang.say("lacks", "缺少")),
            (&damage.doubled, lang.say("repeats", "重复了")),
            (&damage.foreign, lang.say("adds", "多出")),
        ];
        let faults = faults.iter().filter(|(names, _)| !names.is_empty());
        let faults: Vec<String> = faults
            .map(|(names, verb)| format!("{verb} `{}`", listed(names)))
            .collect();
        let (line, faults) = (damage.line, faults.join(lang.say(", and ", "，")));
        let count = if self.damaged > 0 {
            self.damaged
        } else {
            self.with_hole.0
        };
        let [damaged, all] = [count, self.trials()].map(grouped);
        let mut evidence = vec![say!(
            lang,
            "Elements are lost, doubled or added in {damaged} of {all} shuffles. Line {line} {faults}.",
            "{all} 次洗牌中有 {damaged} 次丢失、重复或多出了元素。第 {line} 行{faults}。"
        )];
        if count == self.trials() && damage.doubled.is_empty() && damage.foreign.is_empty() {
            evidence.push(say!(
                lang,
                "If each line is meant to be a hand or a sample, use `--as samples`.",
                "如果每行本来就是一手牌或一个样本，请用 `--as samples`。"
            ));
        }
        if 2 * count > self.trials() && !damage.doubled.is_empty() {
            evidence.push(say!(
                lang,
                "If each item is a pick of its own, as a die's rolls are, use `--as picks`.",
                "如果每一项都是独立的一次选择（比如掷骰子），请用 `--as picks`。"
            ));
        }
        let event = Event::new(count, self.trials() as f64, 0.0);
        let title = say!(lang, "How often a list is damaged", "列表出错的比例");
        let rows = vec![(say!(lang, "this shuffle", "这个洗牌"), event.share, true)];
        Report {
            headline: say!(lang, "Broken", "有错误"),
            ..Report::biased(evidence, drawing(title, rows, event, lang), lang)
        }
    }

    fn counts(&self, outcome: &Outcome, is_of_moves: bool) -> Option<Counts> {
        let (tally, tests) = match &outcome.of_moves {
            Some(tests) if is_of_moves => (&self.sample.moves, tests),
            _ => (&self.sample.orders, &outcome.of_orders),
        };
        (tally.n <= balance::MAX_N && tally.trials > 0).then(|| Counts {
            names: self.names.clone(),
            is_of_moves,
            trials: tally.trials,
            first: tally.positions.iter().step_by(tally.n).copied().collect(),
            positions: tally.positions.clone(),
            positions_p: tests.positions_p,
            orders: tally.orders.clone(),
            orders_p: tests.orders_p,
        })
    }
}
