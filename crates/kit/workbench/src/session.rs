//! A recorded run, and the step of it that the page shows.

use std::collections::BTreeMap;

use goroutines::inspect::trace::{End, Event, Limits, Spot, Step, Trace};
use goroutines::{Cause, Limit, Program};
use lesson::{Lang, say};

use crate::calls::{CallLog, Invocation, calls_line, shortened};
use crate::contract::{Contract, Void};
use crate::messages::{LineResult, Move, Run, Screen, View};
use crate::picture::{self, Drawn, Moment, Origin};
use crate::results::{Finding, compare, line_text, repeated_id};
use crate::{lanes, words};

/// The path of the calls in a program's module.
pub const CALLS_FILE: &str = "code/calls.go";

/// Every step is kept in memory, and calls that are being edited may never end.
const LIMITS: Limits = Limits {
    steps: 100_000,
    work: 8_000_000,
};
/// How far back the values beside the lines reach, and the marks on what a call has written.
const TRAIL_MAX: usize = 2_000;
/// How many lookups may lie between that of a row and that of its element.
const LOOKAHEAD: usize = 8;
/// How many calls are listed. The others are only counted, so that a deep recursion leaves room for the picture.
const STACK_MAX: usize = 7;
/// A line is hot if it has at least this share of the work. Marking every line that ran would hide the slow loop.
const HOT_PERCENT: u64 = 2;

/// Decides which shape is tried before the general picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Subject {
    /// Versions by revision.
    Mvcc,
    /// Logs with their terms.
    Raft,
    /// IDs as bit fields.
    Ids,
    /// A heap as a tree, and a wheel as rings.
    Timers,
    /// Two posting lists with their cursors.
    Search,
    /// Only the general picture.
    Shuffle,
}

/// What a session runs.
pub struct Sources {
    /// The learner's program with the calls, from `read_traced`.
    pub yours: Program,
    /// Our solution with the calls, if that compiles.
    pub ours: Option<Program>,
    /// The text of the learner's file.
    pub text: String,
    /// Says which results must be ours.
    pub contract: Contract,
    /// The exercise's subject.
    pub subject: Subject,
    /// Whether the calls are just `main()`, so that moving by call means those of `main`.
    pub runs_main: bool,
}

/// A recorded run.
pub struct Session {
    /// The function at which the comparison ended, because the contract does not know its call.
    pub unknown_function: Option<String>,
    trace: Trace,
    log: CallLog,
    text: String,
    subject: Subject,
    /// The depth of the calls between which [`Move::NextCall`] moves.
    call_depth: usize,
    index: usize,
    shown: Drawn,
}

impl Session {
    /// Records a run, and goes to the step that went wrong, or else to the end of the last call.
    #[must_use]
    pub fn record(mut sources: Sources, lang: Lang) -> (Session, Run) {
        let record = |program, steps| {
            // A Raft node is compared by its fields, and an ID is drawn by its generator's layout.
            let mut log = CallLog::new(matches!(sources.subject, Subject::Raft | Subject::Ids));
            let trace = Trace::record(program, Limits { steps, ..LIMITS }, &mut log);
            log.flush_output();
            (trace, log)
        };
        let (trace, mut log) = record(sources.yours, LIMITS.steps);
        // Roles are compared as numbers, so another numbering would be marked as wrong.
        if !has_lesson_roles(&sources.text) {
            let calls = log.invocations.iter_mut();
            let values = calls.flat_map(|call| call.arguments.iter_mut().chain(&mut call.after));
            values.for_each(|value| value.1.forget("Role"));
        }
        // Our solution is never stepped through: only its calls and its work are needed.
        let ours = sources.ours.map(|program| record(program, 1));
        let mut unknown_function = None;
        let contract = |call: &Invocation| {
            let rule = (sources.contract)(call);
            if matches!(rule, Err(Void::Unknown)) {
                unknown_function = Some(call.function.to_string());
            }
            rule
        };
        let finding = ours
            .as_ref()
            .and_then(|ours| compare(&log, &ours.1, contract, lang));
        let finding = finding.or_else(|| repeated_id(&log, lang));
        let mut session = Session {
            unknown_function,
            trace,
            log,
            text: sources.text,
            subject: sources.subject,
            call_depth: 1 + usize::from(sources.runs_main),
            index: 0,
            shown: Drawn::default(),
        };
        session.index = session.opening(finding.as_ref());
        let own_work = |trace: &Trace| {
            (trace.end == End::Returned).then(|| line_work(trace).map(|it| it.1).sum())
        };
        let work = own_work(&session.trace).zip(ours.and_then(|ours| own_work(&ours.0)));
        let run = Run {
            results: session.results(finding, lang),
            output: session.output(lang),
            problem: session.problem(lang),
            steps: session.trace.steps.len(),
            changes: (session.trace.steps.iter())
                .filter(|it| session.is_change(it))
                .count(),
            hot_lines: session.hot_lines(),
            work: work.map(<[u64; 2]>::from),
            ..Run::default()
        };
        (session, run)
    }

    fn opening(&self, finding: Option<&Finding>) -> usize {
        let last = self.trace.steps.len().saturating_sub(1);
        let wrong = finding.filter(|it| it.is_wrong).map(|it| it.invocation);
        let calls = self.log.invocations.iter();
        let latest = calls.max_by_key(|call| call.end.unwrap_or(usize::MAX));
        let call = wrong.map_or(latest, |at| self.log.invocations.get(at));
        match self.trace.end {
            End::Returned => call.and_then(|call| call.end).unwrap_or(last),
            End::Failed(_, step) => step,
            // The step after the gap has no values beside its lines.
            End::Stopped if self.trace.is_truncated => {
                let earlier = &self.trace.steps[last.saturating_sub(TRAIL_MAX)..last];
                let same = earlier
                    .iter()
                    .rposition(|it| it.line == self.trace.steps[last].line);
                same.map_or(last, |at| last - earlier.len() + at)
            }
            End::Deadlock | End::Stopped => last,
        }
    }

    /// A line of the module in the learner's file, or with `true` in the calls.
    fn locate(&self, line: u32, is_calls: bool) -> Option<u32> {
        locate(&self.trace, line, is_calls)
    }

    fn results(&self, finding: Option<Finding>, lang: Lang) -> Vec<LineResult> {
        let mut results: BTreeMap<u32, LineResult> = BTreeMap::new();
        for (line, log) in &self.log.lines {
            let result = results.entry(*line).or_default();
            result.text = line_text(log);
            result.printed = log.printed_beside();
        }
        let failure = match &self.trace.end {
            End::Returned => None,
            End::Failed(ending, _) if ending.cause == Cause::Panic => Some("panic".to_owned()),
            End::Failed(..) => Some(say!(lang, "ends the program", "程序退出")),
            End::Deadlock | End::Stopped => Some(say!(lang, "does not return", "没有返回")),
        };
        if let Some(failure) = failure {
            let line = match self.trace.steps.get(self.index) {
                Some(step) if step.held.is_some() => self.trace.with_scene(self.index, calls_line),
                step => step.filter(|step| step.is_calls).map(|step| step.line),
            };
            let result = results.entry(line.unwrap_or(self.log.line)).or_default();
            result.text = failure;
            result.is_wrong = true;
        }
        if let Some(finding) = finding {
            let line = self.log.invocations[finding.invocation].line;
            let result = results.entry(line).or_default();
            result.text = match finding.is_wrong || result.text.is_empty() {
                true => finding.words,
                false => format!("{} · {}", result.text, finding.words),
            };
            result.is_wrong = finding.is_wrong;
        }
        let located = results.into_iter().filter_map(|(line, result)| {
            let line = self.locate(line, true)?;
            Some(LineResult { line, ..result })
        });
        located.collect()
    }

    fn output(&self, lang: Lang) -> String {
        let output = self.log.kept_output();
        match self.log.output_lines - self.log.output.len() {
            0 => output,
            rest => say!(
                lang,
                "{output}\n… and {rest} more lines",
                "{output}\n……还有 {rest} 行"
            ),
        }
    }

    fn problem(&self, lang: Lang) -> Option<String> {
        let step = self.trace.steps.get(self.index);
        let place = step.map_or(String::new(), |step| {
            let line = self.locate(step.line, step.is_calls).unwrap_or_default();
            match step.is_calls {
                true => say!(lang, " at line {line} of the calls", "在调用的第 {line} 行"),
                false => say!(lang, " at line {line}", "在第 {line} 行"),
            }
        });
        let millions = LIMITS.work / 1_000_000;
        let ending = match &self.trace.end {
            End::Returned => None,
            End::Failed(ending, _) if ending.cause == Cause::Limit(Limit::CallDepth) => Some(say!(
                lang,
                "The run recursed without end{place}.",
                "运行{place}无限递归。"
            )),
            End::Failed(ending, _) => {
                let message = lang.say(ending.message.clone(), ending.chinese());
                let message = shortened(message.lines().next().unwrap_or_default(), 200);
                Some(say!(
                    lang,
                    "The run ended{place}: {message}",
                    "运行{place}终止：{message}"
                ))
            }
            End::Deadlock => Some(say!(
                lang,
                "The run blocked forever{place}: no goroutine can go on.",
                "运行{place}永远阻塞：没有 goroutine 能继续执行。"
            )),
            End::Stopped => Some(say!(
                lang,
                "The editor stopped these calls{place}, after {millions} million instructions. Either a loop never ends, or the calls are too long.",
                "执行 {millions}00 万条指令后，编辑器{place}终止了这些调用。要么有循环永远不会结束，要么这些调用太长。"
            )),
        };
        let recorded = self.trace.steps.len() - usize::from(ending.is_some() && step.is_some());
        let gap = match (self.trace.is_truncated, &ending) {
            (false, _) => return ending,
            (true, None) => say!(
                lang,
                "The run is long, so you can step through only its first {recorded} lines.",
                "运行太长，只能单步查看前 {recorded} 行。"
            ),
            (true, Some(ending)) => say!(
                lang,
                "{ending} You can step through its first {recorded} lines, and its last. The counts cover only those.",
                "{ending}可以单步查看前 {recorded} 行和最后一行，计数也只包括这些行。"
            ),
        };
        Some(gap)
    }

    fn hot_lines(&self) -> Vec<(u32, u64)> {
        let is_long = self.trace.is_truncated || self.trace.end == End::Stopped;
        let is_hot = |it: &(u32, u64)| is_long && 100 * it.1 >= HOT_PERCENT * self.trace.work;
        line_work(&self.trace).filter(is_hot).collect()
    }

    fn ends_call(&self, step: &Step) -> bool {
        match step.events.last() {
            Some(Event::Returns(_)) => step.depth == self.call_depth && !step.is_calls,
            last => last == Some(&Event::Fails),
        }
    }

    fn is_change(&self, step: &Step) -> bool {
        // The name of a field, an element or a pointer's target, not of a plain variable.
        let stores = |event: &Event| {
            matches!(event, Event::Sets { name, old, new, .. }
                if name.contains(['.', '[', '*']) && old.as_ref() != Some(new))
        };
        self.ends_call(step) || step.events.iter().any(stores)
    }

    /// The first later step for which this holds, or else the first at all.
    fn next_or_first(&self, is_wanted: impl Fn(usize) -> bool) -> Option<usize> {
        let later = self.index + 1..self.trace.steps.len();
        later.chain(0..=self.index).find(|at| is_wanted(*at))
    }

    /// The step that a move leads to, or why there is none.
    fn destination(&self, to: Move, lang: Lang) -> Result<usize, String> {
        let steps = &self.trace.steps;
        let last = steps.len() - 1;
        let next = |is_wanted: &dyn Fn(&Step) -> bool| {
            let mut later = self.index + 1..last;
            Ok(later.find(|at| is_wanted(&steps[*at])).unwrap_or(last))
        };
        let is_at = |at: usize, line, is_calls| self.locate(steps[at].line, is_calls) == Some(line);
        let never = |line| {
            say!(
                lang,
                "Line {line} never runs in the recorded steps.",
                "在记录的步骤中，第 {line} 行从未执行。"
            )
        };
        match to {
            Move::To(index) => Ok(index.min(last)),
            Move::By(count) => Ok(self.index.saturating_add_signed(count).min(last)),
            Move::NextCall => next(&|step| self.ends_call(step)),
            Move::NextChange => next(&|step| self.is_change(step)),
            Move::PreviousCall => Ok(steps[..self.index]
                .iter()
                .rposition(|it| self.ends_call(it))
                .unwrap_or(0)),
            Move::Line(line) => self
                .next_or_first(|at| is_at(at, line, false))
                .ok_or_else(|| never(line)),
            Move::LastRun(line) => (0..self.index)
                .rfind(|at| is_at(*at, line, false))
                .ok_or_else(|| {
                    say!(
                        lang,
                        "Line {line} has not run before.",
                        "第 {line} 行之前没有执行过。"
                    )
                }),
            Move::LongestCall => {
                let ends = self.log.invocations.iter().filter_map(|call| call.end);
                let lengths = ends.clone().zip([0].into_iter().chain(ends));
                Ok(lengths
                    .max_by_key(|(end, start)| end - start)
                    .map_or(self.index, |it| it.0))
            }
            Move::CallsLine(line) => {
                let calls = self.log.invocations.iter();
                let calls = calls.filter(|call| self.locate(call.line, true) == Some(line));
                let ends: Vec<usize> = calls.map(|call| call.end.unwrap_or(last)).collect();
                let later = ends.iter().find(|end| **end > self.index);
                let end = later.or(ends.first()).copied();
                end.or_else(|| self.next_or_first(|at| is_at(at, line, true)))
                    .ok_or_else(|| never(line))
            }
            Move::Writer(shape) => {
                let is_after_gap = self.trace.is_truncated && self.trace.end != End::Returned;
                let writer = match self.shown.origins.get(shape) {
                    // A step that was not recorded may have written it since.
                    _ if is_after_gap && self.index == last => None,
                    Some(Origin::Stored(spots)) => self.trace.last_write(spots, self.index),
                    Some(Origin::Step(index)) => Some(*index),
                    None => None,
                };
                writer.ok_or_else(|| {
                    say!(
                        lang,
                        "No recorded line wrote this value.",
                        "没有哪一行已记录的代码写过这个值。"
                    )
                })
            }
        }
    }

    /// Moves to a step, and shows it. Returns `None` if the run has no steps.
    pub fn go(&mut self, to: Move, screen: Screen) -> Option<View> {
        self.trace.steps.first()?;
        let destination = self.destination(to, screen.lang);
        self.index = *destination.as_ref().unwrap_or(&self.index);
        Some(View {
            remark: destination.err(),
            ..self.view(screen)
        })
    }

    /// The first step of the call that the shown step is in, or has just returned from.
    fn call_start(&self) -> usize {
        let steps = &self.trace.steps;
        let earliest = self.index.saturating_sub(TRAIL_MAX);
        if self.trace.is_truncated && self.index >= LIMITS.steps.min(steps.len() - 1) {
            return self.index;
        }
        let frame = steps[self.index].frame;
        let is_before = |at: &usize| {
            let step = &steps[*at];
            let is_earlier_call =
                self.ends_call(step) && step.frame != frame && at + 1 < self.index;
            step.depth < self.call_depth || is_earlier_call
        };
        (earliest..self.index)
            .rfind(is_before)
            .map_or(earliest, |at| at + 1)
    }

    /// The shown step as a sentence, with its goroutine if that is held.
    fn caption(&self, line: u32, lang: Lang) -> String {
        let step = &self.trace.steps[self.index];
        let caption = words::caption(step, line, lang);
        let Some(name) = step.held.map(lanes::name) else {
            return caption;
        };
        let next = self.trace.steps.get(self.index + 1);
        match next.is_some_and(|next| next.held != step.held) && !self.ends_call(step) {
            true => say!(
                lang,
                "Goroutine {name}: {caption} It stops here for now.",
                "goroutine {name}：{caption}它暂时停在这里。"
            ),
            false => say!(
                lang,
                "Goroutine {name}: {caption}",
                "goroutine {name}：{caption}"
            ),
        }
    }

    fn view(&mut self, screen: Screen) -> View {
        let lang = screen.lang;
        let step = &self.trace.steps[self.index];
        let start = self.call_start();
        let mut runs: BTreeMap<u32, Vec<usize>> = BTreeMap::new();
        // The call of a held goroutine goes back beyond the turns of the others.
        let first = match step.held {
            Some(_) => self.index.saturating_sub(TRAIL_MAX),
            None => start,
        };
        let is_own = |at: &usize| self.trace.steps[*at].held == step.held;
        for at in (first..=self.index).rev().filter(is_own) {
            let earlier = &self.trace.steps[at];
            // The lines of the running function show its own values, not those of a recursive call.
            let is_other_call = earlier.function == step.function
                && earlier.frame != step.frame
                && &*step.function != "func literal";
            if let Some(line) = self.locate(earlier.line, false).filter(|_| !is_other_call) {
                runs.entry(line).or_default().push(at);
            }
        }
        let notes = runs.into_iter().map(|(line, steps)| {
            let all = &self.trace.steps;
            let notes = words::notes(
                steps.iter().map(|at| &all[*at]),
                self.index - first == TRAIL_MAX,
                lang,
            );
            match words::copy_remark(&all[steps[0]], &all[first..steps[0]], lang) {
                Some(remark) => (line, say!(lang, "{remark}: {notes}", "{remark}：{notes}")),
                None => (line, notes),
            }
        });
        let moment = Moment {
            index: self.index,
            written: self.trace.written(self.index..self.index + 1),
            read: innermost(&self.trace.read(self.index)),
            recent: self.trace.written(start..self.index),
            invocations: &self.log.invocations,
            lanes: match self.log.invocations.iter().any(|call| call.is_held) {
                true => lanes::at(&self.trace, self.index, lang),
                false => Vec::new(),
            },
            subject: self.subject,
            source: &self.text,
            screen,
        };
        let (mut drawn, stack, calls_line) = self.trace.with_scene(self.index, |scene| {
            let calls = scene.calls(STACK_MAX);
            let calls_line = calls.last().and_then(|call| self.locate(call.line, true));
            let own = calls.iter().rev().filter(|call| !call.is_calls);
            let mut stack: Vec<String> = own
                .map(|call| {
                    let line = self.locate(call.line, false).unwrap_or_default();
                    format!("{}:{line}", call.function.replace(" literal", ""))
                })
                .collect();
            if step.depth > stack.len() && !stack.is_empty() {
                stack.insert(1, format!("… +{}", step.depth - stack.len()));
            }
            (picture::draw(scene, &calls, &moment), stack, calls_line)
        });
        drawn.animate_from(&self.shown.picture);
        let line = self.locate(step.line, step.is_calls).unwrap_or_default();
        let view = View {
            index: self.index,
            line: (!step.is_calls).then_some(line),
            calls_line,
            notes: notes.collect(),
            stack,
            caption: self.caption(line, lang),
            remark: None,
            picture: drawn.picture.clone(),
        };
        self.shown = drawn;
        view
    }
}

/// `a[i][j]` looks up a row and then its element, but only the element is of interest.
fn innermost(read: &[Spot]) -> Vec<Spot> {
    let is_narrowed = |at: usize| {
        read[at + 1..]
            .iter()
            .take(LOOKAHEAD)
            .any(|later| later.overlaps(read[at]))
    };
    (0..read.len())
        .filter(|at| !is_narrowed(*at))
        .map(|at| read[at])
        .collect()
}

/// Whether a program numbers Raft's roles as the lesson does. It is free not to.
pub(crate) fn has_lesson_roles(source: &str) -> bool {
    let words: Vec<&str> = source.split_whitespace().collect();
    words
        .join(" ")
        .contains("( Follower Role = iota Candidate Leader )")
}

fn locate(trace: &Trace, line: u32, is_calls: bool) -> Option<u32> {
    let (file, line) = trace.program().locate(line)?;
    ((file == CALLS_FILE) == is_calls).then_some(line)
}

/// The instructions of each line of the program, without the calls.
fn line_work(trace: &Trace) -> impl Iterator<Item = (u32, u64)> {
    let lines = trace.line_work.iter();
    lines.filter_map(|(line, work)| Some((locate(trace, *line, false)?, *work)))
}
