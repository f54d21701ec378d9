//! The jobs that judge and run learners' programs.

use std::cell::Cell;
use std::rc::Rc;

use balance::generator::Kind;
use balance::{Refusal, Shuffle};
use lesson::{Job, Progress, Sentence};
use shuffle_world::script::{
    Findings, Judging, Opened, Program, Sandbox, ScriptError, advance_within, findings,
    is_sandboxed, judging_at, needs_laboratory, needs_length, open, open_go, open_go_shuffle,
    until_pattern,
};
use shuffle_world::trials::{ProgramJob, Proof};

use crate::sandbox::Link;
use crate::shuffles::Notice;
use crate::work::{Task, refused};
use crate::{Experiment, Request, ShuffleUnderTest, Update, Work};

/// Creates the work for a request.
///
/// # Errors
/// An update that says why the request was rejected.
pub fn of(ask: &Request) -> Result<Work, Update> {
    let program = Program::parse(text_of(ask)?).map_err(Update::Wrong)?;
    work(ask, program)
}

pub(crate) fn script_work(request: &Request) -> Result<Work, Update> {
    let mut findings = Findings::default();
    let program = match open(text_of(request)?, &mut findings) {
        Ok(Opened::Program(program)) => Ok(*program),
        Ok(Opened::Go) => return Ok(with_notice(only(Vec::new()), Notice::NeedsGo)),
        // A teacher grades a lesson's answers without a browser.
        Ok(Opened::JavaScript(_)) if matches!(request, Request::Judge(..)) => {
            Err(needs_laboratory())
        }
        Ok(Opened::JavaScript(sandbox)) => {
            let opening = Opening {
                sandbox: sandbox.clone(),
                request: request.clone(),
            };
            let mut work = Work::new(vec![Box::new(opening)], Vec::new(), FIRST_RUNS);
            work.remote = Some(Box::new(Link::new(sandbox)));
            return Ok(with_notice(work, Notice::NeedsSandbox));
        }
        Err(error) => Err(error),
    };
    Ok(work_with_findings(request, program, findings))
}

pub(crate) fn go_work(request: &Request) -> Result<Work, Update> {
    let mut findings = Findings::default();
    let program = match request {
        Request::Judge(_, text) => open_go_shuffle(text, &mut findings),
        _ => open_go(text_of(request)?, &mut findings),
    };
    Ok(work_with_findings(request, program, findings))
}

fn text_of(request: &Request) -> Result<&str, Update> {
    match request {
        Request::Run(_, experiment) => match &experiment.what {
            ShuffleUnderTest::Shuffle(name) => Err(refused(Refusal::UnknownShuffle(name.clone()))),
            ShuffleUnderTest::Program(text) => Ok(text),
        },
        Request::Judge(_, text) => Ok(text),
        Request::Serve(..) | Request::Stop => {
            Err(Update::Refused("this worker only runs programs".to_owned()))
        }
    }
}

/// The page needs the findings after an error too, to offer another shuffle or length.
fn work_with_findings(
    request: &Request,
    program: Result<Program, ScriptError>,
    findings: Findings,
) -> Work {
    // Code that depends on its data has been run with its own, so no trials of our lists follow.
    if let Some(shares) = &findings.own_shares {
        let report = Update::Ruling(in_both(&shares.report()), shares.trials);
        return with_notice(only(vec![report]), Notice::Found(Box::new(findings)));
    }
    let program = match (request, findings.length) {
        (Request::Run(_, experiment), Some(length)) if !findings.takes(experiment.n) => {
            Err(needs_length(length))
        }
        _ => program,
    };
    let work = program
        .map_err(Update::Wrong)
        .and_then(|program| work(request, program));
    with_notice(
        work.unwrap_or_else(|update| only(vec![update])),
        Notice::Found(Box::new(findings)),
    )
}

fn in_both(lines: &[Sentence]) -> Vec<[String; 2]> {
    let both = |line: &Sentence| [line.en().to_owned(), line.zh().to_owned()];
    lines.iter().map(both).collect()
}

fn only(updates: Vec<Update>) -> Work {
    Work::new(Vec::new(), updates, FIRST_RUNS)
}

fn with_notice(mut work: Work, notice: Notice) -> Work {
    work.notices.push(notice);
    work
}

/// One run of a program may be slow, so start with a budget of one and let it adapt.
const FIRST_RUNS: u64 = 1;

fn work(request: &Request, program: Program) -> Result<Work, Update> {
    let program = Rc::new(program);
    let asked = match request {
        Request::Run(_, experiment) => Some(experiment.n),
        _ => None,
    };
    let judging = judging_at(program.clone(), asked);
    let Request::Run(_, experiment) = request else {
        let judged = JudgeTask {
            judging,
            counted: None,
        };
        return Ok(Work::new(vec![Box::new(judged)], Vec::new(), FIRST_RUNS));
    };
    let kind = Kind::named(&experiment.generator).map_err(refused)?;
    let Experiment {
        n, k, seed, trials, ..
    } = *experiment;
    Shuffle::FisherYates.check(n).map_err(refused)?;
    let mut opening = Vec::new();
    if !is_sandboxed(&program) {
        let first = ProgramJob::first_trial(&program, n, k, kind, seed).map_err(Update::Wrong)?;
        opening.push(Update::FirstTrial(first.order, first.swaps));
    }
    let proof: Rc<Cell<Proof>> = Rc::default();
    let has_pattern: Rc<Cell<bool>> = Rc::default();
    let mut counted = ProgramJob::new(program, n, k, kind, seed, trials);
    if experiment.until_clear {
        counted = until_pattern(counted.until_clear(proof.clone()), has_pattern.clone());
    }
    let judged = JudgeTask {
        judging,
        counted: Some(Counted {
            n,
            k,
            proof,
            has_pattern,
        }),
    };
    let tasks: Vec<Box<dyn Task>> = vec![Box::new(judged), Box::new(counted)];
    Ok(Work::new(tasks, opening, FIRST_RUNS))
}

/// Waits until the sandbox has found the shuffle.
struct Opening {
    sandbox: Sandbox,
    request: Request,
}

impl Task for Opening {
    fn advance(&mut self, _: u64) -> Progress {
        Progress { done: 0, total: 1 }
    }

    fn news(&self) -> Update {
        Update::Ruling(Vec::new(), 0)
    }

    fn successor(&self) -> Option<Work> {
        let (findings, program) = self.sandbox.opened()?;
        Some(work_with_findings(&self.request, program, findings))
    }
}

/// Memoised runs take almost no time, so the budget that they earn is far too large for the judge's
/// next length. This keeps such a slice short enough for `Stop` and for the page's watchdog.
const SLICE_OPERATIONS: u64 = 500_000;

/// The judging job.
struct JudgeTask {
    judging: Judging,
    counted: Option<Counted>,
}

/// The counting task that follows the judge, and the cells through which it learns the verdict.
struct Counted {
    n: usize,
    k: u32,
    proof: Rc<Cell<Proof>>,
    has_pattern: Rc<Cell<bool>>,
}

impl Task for JudgeTask {
    fn advance(&mut self, budget: u64) -> Progress {
        let progress = advance_within(&mut self.judging, budget, SLICE_OPERATIONS);
        if let Some(counted) = self.counted.as_ref().filter(|_| progress.is_complete()) {
            let findings = findings(&self.judging);
            counted.proof.set(findings.proof_for(counted.n, counted.k));
            counted.has_pattern.set(findings.pattern.is_some());
        }
        progress
    }

    fn news(&self) -> Update {
        let ruling = self.judging.partial();
        match ruling.mistake {
            Some(error) => Update::Wrong(error),
            None => Update::Ruling(in_both(&ruling.lines), self.judging.runs()),
        }
    }

    fn notice(&self) -> Option<Notice> {
        Some(Notice::Found(Box::new(findings(&self.judging))))
    }

    fn has_failed(&self) -> bool {
        self.judging.partial().mistake.is_some()
    }
}

impl Task for ProgramJob {
    fn advance(&mut self, budget: u64) -> Progress {
        Job::advance(self, budget)
    }

    fn news(&self) -> Update {
        match self.mistake() {
            Some(error) => Update::Wrong(error.clone()),
            None => Update::Partial(Box::new(self.partial()), self.trials()),
        }
    }

    fn has_failed(&self) -> bool {
        self.mistake().is_some()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tests::{all_updates, experiment};
    use std::assert_matches;

    #[test]
    fn a_program_is_judged_then_counted() {
        let what = ShuffleUnderTest::Program("for i in 0..n { swap(a, i, rand(i + 1)); }".into());
        let update = all_updates(of(&Request::Run(1, experiment(what))).unwrap(), 4.0);
        assert!(
            matches!(&update[0], Update::FirstTrial(order, Some(swaps)) if order.len() == 7 && swaps.len() == 7)
        );
        let verdict = update.iter().rev().find_map(|update| match update {
            Update::Ruling(lines, _) => lines.last().map(|[en, _]| en.clone()),
            _ => None,
        });
        assert_eq!(verdict.as_deref(), Some("verdict: fair"));
        let counted = update.iter().rev().find_map(|update| match update {
            Update::Partial(partial, total) => Some((partial.trials, *total)),
            _ => None,
        });
        assert_eq!(counted, Some((50_000, 50_000)), "then its verdict is clear");
        assert_matches!(update.last(), Some(Update::Over));
    }

    #[test]
    fn a_run_ends_early_if_its_verdict_rests_on_a_pattern() {
        let rotation = "let by = rand(n); for i in 0..by { let x = a.remove(0); a.push(x); }";
        let what = ShuffleUnderTest::Program(rotation.into());
        let updates = all_updates(of(&Request::Run(1, experiment(what))).unwrap(), 4.0);
        let [.., Update::Partial(counts, total), Update::Over] = &updates[..] else {
            panic!("{updates:?}")
        };
        assert_eq!([counts.trials, *total], [2_000; 2]);
    }

    #[test]
    fn code_that_depends_on_its_data_gets_a_report_and_no_trials() {
        let text = "func pick(w []int) int { if rand.Intn(4) < w[0] { return 0 }; return 1 }
            func main() { pick([]int{3, 1}) }";
        let request = Request::Run(1, experiment(ShuffleUnderTest::Program(text.into())));
        let updates = all_updates(go_work(&request).unwrap(), 4.0);
        assert_matches!(&updates[..], [Update::Ruling(lines, 0), Update::Over] if lines[0][0] == "3: 75.0%");
    }

    #[test]
    fn a_program_that_fails_ends_the_run() {
        let what = ShuffleUnderTest::Program("if rand(30) == 7 { a.pop(); }".into());
        let update = all_updates(of(&Request::Run(1, experiment(what))).unwrap(), 4.0);
        assert!(
            matches!(
                &update[update.len() - 2..],
                [Update::Wrong(_), Update::Over]
            ),
            "{update:?}"
        );
        let endless = ShuffleUnderTest::Program("loop { }".into());
        assert!(
            matches!(of(&Request::Run(1, experiment(endless))), Err(Update::Wrong(error)) if error.line == 1)
        );
    }
}
