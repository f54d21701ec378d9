//! An experiment as the page knows it: its plan, its results so far, and the chosen point.

use std::rc::Rc;

use charts::{ExperimentChart, Spot};
use lesson::experiment::{Design, Grid, Outcome, Pick, Plan, Results, Run};
use lesson::{Lang, Lesson, MAX_ATTEMPT_COST, Metric, MetricKind, Sentence, WorldType, say};
use page_model::PointRun;

use super::export::Export;

/// What an experiment may cost that starts without a click, as a link's does: some seconds on all cores.
const UNASKED_COST_MAX: u64 = 100 * MAX_ATTEMPT_COST;
const UNASKED_RUNS_MAX: usize = 5_000;

pub(super) struct Study {
    pub plan: Plan,
    /// The metrics of its world.
    pub list: Rc<[Metric]>,
    /// The description of each measure.
    pub metrics: Vec<Metric>,
    /// The points to draw.
    pub grid: Grid,
    /// The lesson's table, which stands in for each point until all its runs have arrived.
    pub recorded: Option<Grid>,
    pub results: Option<Results>,
    /// Whether each run has arrived.
    is_done: Vec<bool>,
    pub choice: Option<(Spot, Pick)>,
}

impl Study {
    /// Reads an experiment's fields. `lists` gives the metrics of a world.
    pub(super) fn new(
        lesson: &Lesson,
        id: &str,
        text: &str,
        seed: u64,
        lists: &dyn Fn(&str) -> Option<Rc<[Metric]>>,
    ) -> Result<Study, Sentence> {
        let design = Design::parse(text).map_err(|errors| errors[0].message.clone())?;
        let plan = Plan {
            seed,
            ..Plan::new(lesson, design)?
        };
        let world = &plan.world;
        let list = lists(world)
            .ok_or_else(|| say!("this page cannot run `{world}`", "本页无法运行 `{world}`"))?;
        let metrics = plan.design.describe(&list);
        let original = lesson
            .experiments()
            .find(|it| it.id == id && it.design() == plan.design);
        let table = original.and_then(|it| it.recorded.as_ref().filter(|_| seed == lesson.seed));
        let recorded = table.and_then(|table| Grid::read(table, &plan.design, &metrics));
        Ok(Study {
            grid: recorded.clone().unwrap_or_default(),
            is_done: Vec::new(),
            results: None,
            choice: None,
            plan,
            list,
            metrics,
            recorded,
        })
    }

    pub(super) fn design(&self) -> &Design {
        &self.plan.design
    }

    /// Takes over the results of the study before an edit, if that has changed only how they are drawn. Returns whether it has.
    pub(super) fn inherit(&mut self, former: Study) -> bool {
        let has_same_runs = self.plan.seed == former.plan.seed
            && self.plan.prelude == former.plan.prelude
            && self.design().has_runs_of(former.design());
        let Some(mut results) = former.results.filter(|_| has_same_runs) else {
            return false;
        };
        results.restyle(self.design().clone());
        (self.results, self.is_done) = (Some(results), former.is_done);
        self.add(Vec::new());
        true
    }

    pub(super) fn done(&self) -> usize {
        self.results.as_ref().map_or(0, Results::done)
    }

    pub(super) fn is_complete(&self) -> bool {
        self.done() == self.design().runs()
    }

    /// Whether a file has to wait for more runs. A picture of a chart that you have stopped shows what it has.
    pub(super) fn lacks_runs_for(&self, kind: Export) -> bool {
        match kind {
            Export::Csv => !self.is_complete(),
            Export::Png | Export::Svg => self.grid.rows.is_empty(),
            Export::Image | Export::Link | Export::Embed => false,
        }
    }

    /// The indexes of the runs that have yet to arrive.
    pub(super) fn missing_runs(&self) -> Vec<usize> {
        let all = 0..self.design().runs();
        all.filter(|run| self.is_done.get(*run) != Some(&true))
            .collect()
    }

    pub(super) fn add(&mut self, runs: Vec<(usize, Run)>) {
        let design = &self.plan.design;
        self.is_done.resize(design.runs(), false);
        for (index, _) in &runs {
            self.is_done[*index] = true;
        }
        let results = self
            .results
            .get_or_insert_with(|| Results::new(self.plan.clone(), &self.list));
        results.add(runs);
        self.grid = results.grid();
        let recorded = self
            .recorded
            .iter()
            .flat_map(|grid| grid.rows.iter().flatten());
        for (point, recorded) in self.grid.rows.iter_mut().flatten().zip(recorded) {
            if point.runs < design.seeds {
                *point = *recorded;
            }
        }
    }

    /// Whether it is small enough to start without a click. `own` is the page's world.
    pub(super) fn is_small(&self, own: &dyn WorldType) -> bool {
        let design = self.design();
        let cost = |case: usize| {
            let commands = own
                .parse_script(&design.commands_of(case))
                .unwrap_or_default();
            commands
                .iter()
                .map(|it| own.cost(&**it))
                .fold(0, u64::saturating_add)
        };
        let most = || cost(0).max(cost(design.cases() - 1));
        design.runs() <= UNASKED_RUNS_MAX
            && own.name() == self.plan.world
            && most().saturating_mul(design.runs() as u64) <= UNASKED_COST_MAX
    }

    /// Its chart on the page.
    pub(super) fn chart(&self, lang: Lang) -> ExperimentChart<'_> {
        ExperimentChart {
            design: self.design(),
            world: &self.plan.world,
            metrics: &self.metrics,
            grid: &self.grid,
            results: self
                .results
                .as_ref()
                .filter(|_| self.recorded.is_none() || self.is_complete()),
            chosen: self.choice.map(|(spot, _)| spot),
            title: None,
            lang,
        }
    }

    /// The case of the chosen point.
    pub(super) fn chosen_case(&self) -> Option<usize> {
        let (spot, _) = self.choice?;
        Some(self.design().source_of(spot.row, spot.line).0)
    }

    /// The chosen run and its outcome. Unless the experiment has stopped, that waits for all seeds of its point.
    pub(super) fn chosen_run(&self, has_stopped: bool) -> Option<(PointRun, Outcome)> {
        let ((spot, pick), results) = (self.choice?, self.results.as_ref()?);
        let has_all = results.ranked(spot.row, spot.line).len() == self.design().seeds;
        let picked = results.pick(spot.row, spot.line, pick);
        let (outcome, index) = picked.filter(|_| has_all || has_stopped)?;
        let (case, seed) = self.plan.case_and_seed(index);
        let run = PointRun {
            seed,
            from: self.design().from.clone().unwrap_or_default(),
            commands: self.design().commands_of(case),
        };
        Some((run, outcome))
    }

    /// Whether the runs of the chosen point differ in their outcome.
    pub(super) fn has_different_runs(&self) -> bool {
        let chosen = self.choice.zip(self.results.as_ref());
        let ranked = chosen.map_or(&[][..], |((spot, _), it)| it.ranked(spot.row, spot.line));
        ranked.first().map(|it| it.0) != ranked.last().map(|it| it.0)
    }

    /// Whether the chosen point's metric has a worst value, and not only a highest.
    pub(super) fn has_worst(&self) -> bool {
        let line = self.choice.map_or(0, |(spot, _)| spot.line);
        let kind = self.metrics[line % self.metrics.len()].kind;
        matches!(kind, MetricKind::Cost | MetricKind::Gain)
    }

    /// Says which run is the chosen one: `random at 90%: 552 ms in the worst of 20 runs (seed 7)`.
    pub(super) fn describe_run(
        &self,
        run: &PointRun,
        outcome: Outcome,
        lang: Lang,
    ) -> Option<String> {
        let (spot, pick) = self.choice?;
        let chart = self.chart(lang);
        let runs = self.results.as_ref()?.ranked(spot.row, spot.line).len();
        let point = self.grid.rows[spot.row][spot.line];
        let is_median = !Grid::has_percentiles(self.design(), &self.metrics);
        let is_question = self.metrics[0].unit == Metric::YES_NO;
        let which = match pick {
            _ if runs == 1 => lang.say("its only run", "唯一的一次运行").to_owned(),
            _ if !self.has_different_runs() => {
                say!(lang, "each of its {runs} runs", "全部 {runs} 次运行")
            }
            // Their mean is the median, which the chart shows.
            Pick::Typical if is_median && point.value != outcome.value() && !is_question => say!(
                lang,
                "the lower of the middle two of {runs} runs",
                "{runs} 次运行中，居中两次里较低的一次"
            ),
            Pick::Typical if is_median => {
                say!(
                    lang,
                    "the middle one of {runs} runs",
                    "{runs} 次运行中居中的一次"
                )
            }
            Pick::Worst if self.has_worst() => say!(
                lang,
                "the worst of {runs} runs",
                "{runs} 次运行中最差的一次"
            ),
            Pick::Worst => say!(
                lang,
                "the highest of {runs} runs",
                "{runs} 次运行中最高的一次"
            ),
            Pick::Typical | Pick::Rank(_) => {
                say!(lang, "one of {runs} runs", "{runs} 次运行中的一次")
            }
        };
        let value = match outcome {
            Outcome::Value(0.0) if is_question => lang.say("no", "否").to_owned(),
            Outcome::Value(_) if is_question => lang.say("yes", "是").to_owned(),
            // A count needs its metric's name.
            Outcome::Value(value) if chart.unit().is_empty() => {
                let name = self.metrics[spot.line % self.metrics.len()]
                    .name
                    .in_lang(lang);
                format!("{name} = {}", chart.with_unit(value))
            }
            Outcome::Value(value) => chart.with_unit(value),
            Outcome::Missing => lang.say("nothing to measure", "没有可测的结果").to_owned(),
            Outcome::Error => lang.say("an error", "出错").to_owned(),
            Outcome::TooLong => lang.say("too much work", "耗时太长").to_owned(),
        };
        let (name, seed) = (chart.name_of(spot), run.seed);
        Some(say!(
            lang,
            "{name}: {value} in {which} (seed {seed})",
            "{name}：{which}，{value}（种子 {seed}）"
        ))
    }

    /// The point next to the chosen one, by rows and by lines. The first move finds the first point.
    pub(super) fn neighbour(&self, rows: isize, lines: isize) -> Option<Spot> {
        let last_row = self.grid.rows.len().checked_sub(1)?;
        let Some((Spot { row, line, .. }, _)) = self.choice else {
            return Some(Spot {
                row: if rows == isize::MAX { last_row } else { 0 },
                line: 0,
                rank: None,
            });
        };
        // A single row has its lines side by side.
        let lines = if last_row == 0 {
            lines.saturating_add(rows)
        } else {
            lines
        };
        Some(Spot {
            row: row.saturating_add_signed(rows).min(last_row),
            line: line
                .saturating_add_signed(lines)
                .min(self.design().lines() - 1),
            rank: None,
        })
    }
}
