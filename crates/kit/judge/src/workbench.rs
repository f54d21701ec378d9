//! Compiles a learner's file together with calls, and answers the workbench's requests.

use goroutines::inspect::trace::CALLS;
use goroutines::inspect::{compile_errors, read_traced};
use goroutines::{CompileError, CompileErrorKind, ModuleError, Program, SourceFile};
use lesson::exercise::Place;
use lesson::{Lang, say};
use workbench::{CALLS_FILE, Calls, Job, Move, Request, Response, Run, Session, Sources};

use crate::exercise::Exercise;
use crate::sandbox::{ERRORS_MAX, PROGRAM_MAX, Package};
use crate::statements::FAKE;

/// Looks an exercise up by its name.
type Find = fn(&str) -> Option<&'static Exercise>;

/// Holds the last run that compiled.
pub struct Workbench {
    find: Find,
    session: Option<Session>,
}

impl Workbench {
    /// A workbench for the exercises that `find` knows.
    #[must_use]
    pub fn new(find: Find) -> Self {
        Workbench {
            find,
            session: None,
        }
    }

    /// Answers a request of the page.
    pub fn handle(&mut self, request: Request) -> Response {
        match request {
            Request::Run(job, screen) => {
                let (run, session) = start(&job, self.find, screen.lang);
                // The finale is played from its start. Other runs stay where `record` left them.
                let opening = match job.calls {
                    Calls::Finale => Move::To(0),
                    _ => Move::By(0),
                };
                // The old recording goes in any case, since it may be large.
                self.session = session;
                let view = self.session.as_mut().and_then(|it| it.go(opening, screen));
                Response::Ran(Box::new(run), view)
            }
            Request::Go(to, screen) => {
                Response::Moved(self.session.as_mut().and_then(|it| it.go(to, screen)))
            }
            Request::Download { exercise, program } => {
                let archive = (self.find)(&exercise).map(|it| it.module_zip(&program));
                Response::Archive(archive.unwrap_or_default())
            }
        }
    }

    /// See [`Session::unknown_function`]. The tests find an incomplete contract with it.
    #[must_use]
    pub fn unknown_function(&self) -> Option<&str> {
        self.session.as_ref()?.unknown_function.as_deref()
    }
}

fn start(job: &Job, find: Find, lang: Lang) -> (Run, Option<Session>) {
    let refusal = |calls: &str, problem: lesson::Sentence| {
        let run = Run {
            calls: calls.to_owned(),
            problem: Some(problem.in_lang(lang).to_owned()),
            ..Run::default()
        };
        (run, None)
    };
    let name = &job.exercise;
    let Some(exercise) = find(name) else {
        return refusal(
            "",
            say!("There is no exercise {name}.", "没有名为 {name} 的练习。"),
        );
    };
    let calls = match &job.calls {
        Calls::Example => exercise.example,
        Calls::Finale => exercise.finale,
        Calls::Main => "main()",
        Calls::Written(text) => text,
    };
    let calls = calls.trim_end();
    if job.program.len().max(calls.len()) > PROGRAM_MAX {
        let most = PROGRAM_MAX / 1_000;
        let problem = say!(
            "The editor runs at most {most} KB of code, and as much of calls.",
            "编辑器最多运行 {most} KB 的代码和同样长的调用。"
        );
        return refusal(calls, problem);
    }
    let yours = match compile(&job.program, calls) {
        Ok(program) => program,
        Err(error) => return (not_compiled(job, calls, error, lang), None),
    };
    let runs_main = job.calls == Calls::Main;
    let sources = Sources {
        yours,
        // `main` is the learner's own, so ours has nothing to compare with it.
        ours: (!runs_main)
            .then(|| compile(&job.solution, calls).ok())
            .flatten(),
        text: job.program.clone(),
        contract: (exercise.contract)(),
        subject: exercise.subject,
        runs_main,
    };
    let (session, run) = Session::record(sources, lang);
    let calls = calls.to_owned();
    (Run { calls, ..run }, Some(session))
}

/// The calls start on the first line of their file, so that their lines keep their numbers.
fn compile(program: &str, calls: &str) -> Result<Program, ModuleError> {
    let package = Package::of(program);
    let file = format!("package {}; func {CALLS}() {{ {calls}\n}}\n", package.name);
    let mut module = package.module(vec![SourceFile::new(CALLS_FILE, file)]);
    module.provide("fake", FAKE);
    read_traced(
        &module,
        &format!("import code \"./code\"\nfunc main() {{ code.{CALLS}() }}"),
    )
}

/// A run with the program's compile errors, or else with the first one of the calls.
fn not_compiled(job: &Job, calls: &str, first: ModuleError, lang: Lang) -> Run {
    let worded = |error: CompileError, lines: usize| {
        // The brace that `compile` adds is on a line that the editor lacks.
        let line = error.place.line.clamp(1, lines.max(1) as u32);
        let message = error
            .chinese
            .filter(|_| lang == Lang::Zh)
            .unwrap_or(error.message);
        (Place { line, column: 1 }, message)
    };
    let alone = Package::of(&job.program).module(Vec::new());
    let errors = compile_errors(&alone, "import _ \"./code\"\nfunc main() {}", ERRORS_MAX);
    let is_invalid = errors.first().unwrap_or(&first).error.kind == CompileErrorKind::Invalid;
    let lines = job.program.split('\n').count();
    let mut run = Run {
        calls: calls.to_owned(),
        errors: errors
            .into_iter()
            .map(|it| worded(it.error, lines))
            .collect(),
        ..Run::default()
    };
    if run.errors.is_empty() {
        run.calls_errors
            .push(worded(first.error, calls.split('\n').count()));
    }
    let (Place { line, .. }, message) = run.errors.first().unwrap_or_else(|| &run.calls_errors[0]);
    let place = match run.errors.is_empty() {
        true => say!("Line {line} of the calls", "调用的第 {line} 行"),
        false => say!("Line {line} of your code", "你的代码第 {line} 行"),
    };
    let place = place.in_lang(lang);
    let problem = match is_invalid {
        true => say!(
            "{place} does not compile: {message}",
            "{place}无法编译：{message}"
        ),
        false => say!(
            "{place} may be valid Go, but our interpreter cannot run it: {message}",
            "{place}可能是合法的 Go，但我们的解释器运行不了：{message}"
        ),
    };
    run.problem = Some(problem.in_lang(lang).to_owned());
    run
}
