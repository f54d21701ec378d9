//! A program: compiled once, run many times.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use rhai::{AST, Array, Dynamic, Engine, ParseErrorType, Scope};

use super::go::GoProgram;
use super::language::{self, DrawSource};
use super::{LENGTH, ScriptError};
use balance::generator::{Generator, Kind};

/// A compiled program.
pub struct Program {
    engine: Engine,
    code: Code,
    supply: Rc<RefCell<DrawSource>>,
    /// The operations of the last run.
    steps: Rc<Cell<u64>>,
    /// The last line and column, where errors about the whole program are reported.
    end: (usize, usize),
}

enum Code {
    Script(AST),
    Go(GoProgram),
}

/// The runs that must all succeed for a program to count as working on a list of some length.
const PROBES: usize = 64;

/// The outcome of one run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outcome {
    /// The final list: a permutation of `0, 1, .., n-1`.
    pub order: Vec<u8>,
    /// The draws, as `(bound, value)`.
    pub draws: Vec<(u32, u32)>,
    /// The swaps, if they account for the whole result. A program may also move elements in other ways.
    pub swaps: Option<Vec<(usize, usize)>>,
}

impl Program {
    /// Compiles a program.
    ///
    /// # Errors
    /// If it is too long or empty, has a syntax error, or uses an undefined variable.
    pub fn parse(text: &str) -> Result<Program, ScriptError> {
        let lines = text.lines().count().max(1);
        let last = text.lines().last().unwrap_or_default();
        let end = (lines, last.chars().count().max(1));
        if text.len() > LENGTH {
            return Err(ScriptError::too_long(end, text.len()));
        }
        let supply = Rc::new(RefCell::new(DrawSource::default()));
        let mut engine = language::engine(&supply);
        let steps = Rc::new(Cell::new(0));
        let counted = steps.clone();
        engine.on_progress(move |steps| {
            counted.set(steps);
            None
        });
        let code = match engine.compile_with_scope(&language::initial_scope(), text) {
            Ok(ast) => Code::Script(ast),
            Err(error) => match GoProgram::parse(text) {
                Some(program) => Code::Go(program?),
                None => return Err(ScriptError::of_parser(&error, end)),
            },
        };
        // If parsing it as an expression hits the end of input, it has only comments and white space.
        let value = engine.compile_expression(text);
        let is_empty = value.is_err_and(|error| *error.0 == ParseErrorType::UnexpectedEOF);
        if is_empty && matches!(code, Code::Script(_)) {
            return Err(ScriptError::nothing_to_run(end));
        }
        Ok(Program {
            engine,
            code,
            supply,
            steps,
            end,
        })
    }

    /// The operations of the last run.
    pub(super) fn steps(&self) -> u64 {
        self.steps.get()
    }

    /// The length that a Go program needs, if it fails on a list of `short` elements only because a longer one is
    /// written into it, as in `rand.Intn(7)`.
    pub(super) fn fixed_length(&self, short: usize) -> Option<usize> {
        let Code::Go(program) = &self.code else {
            return None;
        };
        let works = |&n: &usize| {
            let mut generator = Kind::Pcg32.seeded(1);
            (0..PROBES).all(|_| self.run(n, n as u32, &mut generator).is_ok())
        };
        // A number may be the length or the last index.
        let lengths = program
            .numbers
            .iter()
            .flat_map(|&number| [number, number + 1]);
        let mut longer = lengths
            .filter(|&n| n > short && n <= balance::MAX_N)
            .peekable();
        longer.peek()?;
        if works(&short) {
            None
        } else {
            longer.find(works)
        }
    }

    /// The error for a program that takes too long to judge.
    pub(super) fn too_slow(&self, runs: u64) -> ScriptError {
        ScriptError::too_slow(self.end, runs)
    }

    /// Runs the program on a list of `n` elements, with draws from `generator`.
    ///
    /// # Errors
    /// If the run fails, or its result is not a permutation.
    pub fn run(&self, n: usize, k: u32, generator: &mut Generator) -> Result<Vec<u8>, ScriptError> {
        // Move the generator in and back out, because the engine cannot hold a borrow.
        let lent = std::mem::replace(generator, Kind::Pcg32.seeded(0));
        self.supply.borrow_mut().draw_from(lent);
        let result = self.execute(n, k);
        *generator = self
            .supply
            .borrow_mut()
            .give_back()
            .expect("it was lent above");
        result
    }

    /// Like [`Program::run`], but also records the draws and swaps.
    ///
    /// # Errors
    /// If the run fails, or its result is not a permutation.
    pub fn watch(
        &self,
        n: usize,
        k: u32,
        generator: &mut Generator,
    ) -> Result<Outcome, ScriptError> {
        self.supply.borrow_mut().watched = true;
        let result = self.run(n, k, generator);
        let mut supply = self.supply.borrow_mut();
        supply.watched = false;
        let (draws, swaps) = (supply.drawn(), std::mem::take(&mut supply.swaps));
        let order = result?;
        let mut replayed: Vec<u8> = (0..n as u8).collect();
        swaps.iter().for_each(|&(i, j)| replayed.swap(i, j));
        let swaps = (replayed == order).then_some(swaps);
        Ok(Outcome {
            order,
            draws,
            swaps,
        })
    }

    /// Runs the program with predetermined values for its draws. Any further draws return 0.
    pub(super) fn run_with(
        &self,
        n: usize,
        k: u32,
        answers: Vec<u32>,
    ) -> Result<Vec<u8>, ScriptError> {
        self.supply.borrow_mut().answer(answers);
        self.execute(n, k)
    }

    /// The draws of the last `run_with`, as `(bound, value)`.
    pub(super) fn drawn(&self) -> Vec<(u32, u32)> {
        self.supply.borrow().drawn()
    }

    fn execute(&self, n: usize, k: u32) -> Result<Vec<u8>, ScriptError> {
        let list = match &self.code {
            Code::Script(ast) => self.execute_script(ast, n, k)?,
            Code::Go(program) => {
                let (list, steps) = program.run(n, k, &mut self.supply.borrow_mut());
                self.steps.set(steps);
                list?
            }
        };
        order(&list, n).ok_or_else(|| {
            let drawn = self.supply.borrow().drawn();
            ScriptError::not_a_permutation(self.end, &list, n, &drawn)
        })
    }

    fn execute_script(&self, ast: &AST, n: usize, k: u32) -> Result<Dynamic, ScriptError> {
        let list: Array = (0..n as i64).map(Dynamic::from).collect();
        let mut scope = Scope::new();
        scope
            .push("a", list)
            .push_constant("n", n as i64)
            .push_constant("k", i64::from(k));
        self.engine
            .run_ast_with_scope(&mut scope, ast)
            .map_err(|error| ScriptError::of_run(&error, self.end))?;
        Ok(scope.get("a").expect("it was pushed above").clone())
    }
}

/// Converts the list to bytes, if it is a permutation of `0, 1, .., n-1`.
fn order(list: &Dynamic, n: usize) -> Option<Vec<u8>> {
    let list = list.as_array_ref().ok()?;
    let mut seen = vec![false; n];
    let mut order = Vec::with_capacity(n);
    for value in list.iter() {
        let value = usize::try_from(value.as_int().ok()?).ok()?;
        if std::mem::replace(seen.get_mut(value)?, true) {
            return None;
        }
        order.push(value as u8);
    }
    (order.len() == n).then_some(order)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn run(text: &str) -> Result<Vec<u8>, ScriptError> {
        Program::parse(text)?.run(4, 3, &mut Kind::Pcg32.seeded(1))
    }

    /// The line, column and message of the program's error.
    fn wrong(text: &str) -> (usize, usize, String) {
        let error = run(text).unwrap_err();
        assert!(!error.zh.is_empty());
        (error.line, error.column, error.en)
    }

    #[test]
    fn a_program_shuffles_the_list_it_is_given() {
        assert_eq!(run("swap(a, 0, 3); a.swap(1, 2);").unwrap(), [3, 2, 1, 0]);
        assert_eq!(
            run("let x = a[0]; a[0] = a[1]; a[1] = x;").unwrap(),
            [1, 0, 2, 3]
        );
        assert_eq!(
            run("let x = a.remove(0); a.push(x); ").unwrap(),
            [1, 2, 3, 0]
        );
        assert_eq!(run("a.insert(0, a.pop());").unwrap(), [3, 0, 1, 2]);
        assert_eq!(run("reverse(a);").unwrap(), [3, 2, 1, 0]);
        assert_eq!(run("a.sort(|x, y| y - x);").unwrap(), [3, 2, 1, 0]);
        assert_eq!(
            run("fn flip(n) { n - 1 } swap(a, 0, flip(n));").unwrap(),
            [3, 1, 2, 0]
        );
    }

    #[test]
    fn draws_are_those_of_the_generator_and_in_range() {
        let program = Program::parse("for i in 0..k { swap(a, rand(n), rand(1, 3)); }").unwrap();
        let mut generator = Kind::ChaCha8.seeded(7);
        let outcome = program.watch(4, 3, &mut generator).unwrap();
        let mut same = Kind::ChaCha8.seeded(7);
        for &(bound, value) in &outcome.draws {
            assert_eq!(same.below(bound), value);
        }
        assert_eq!(
            outcome.draws.iter().map(|draw| draw.0).collect::<Vec<_>>(),
            [4, 2, 4, 2, 4, 2]
        );
        assert_eq!(
            same.next_u32(),
            generator.next_u32(),
            "the generator goes on where the program left it"
        );
        assert_eq!(outcome.swaps.unwrap().len(), 3);
        let by_hand = Program::parse("a.reverse();").unwrap();
        assert_eq!(by_hand.watch(4, 3, &mut generator).unwrap().swaps, None);
    }

    #[test]
    fn a_mistake_has_its_line_and_column() {
        assert_eq!(
            wrong("for i in 0..n {\n    swap(a, i, m);\n}"),
            (
                2,
                16,
                "there is no variable `m`; there are `a`, `n` and `k`".into()
            )
        );
        let (line, column, message) = wrong("let x = 1;\nswp(a, 0, 1);");
        assert_eq!((line, column), (2, 1));
        assert!(
            message.contains("swp") && message.contains("swap(a, i, j)"),
            "{message}"
        );
        let (line, column, message) = wrong("for i in 0..n {\n  swap(a, i, i + 1);\n}");
        assert_eq!((line, column), (2, 3));
        assert_eq!(
            message,
            "position 4 is out of range: the list has 4 elements, 0 to 3"
        );
        assert_eq!(wrong("swap(a, 0, 1").0, 1);
        assert_eq!(wrong("\n\nlet y = a[7];").0, 3);
        assert_eq!(
            wrong("let y = a[7];").2,
            "position 7 is out of range: the list has 4 elements, 0 to 3"
        );
        assert!(wrong("rand(0);").2.contains("at least 1"));
        assert!(wrong("rand(3, 3);").2.contains("must exceed"));
        assert!(wrong("n = 3;").2.contains("`n` can't be changed"));
        assert!(wrong("fn f() { g() }\nf();").2.contains("no function `g"));
        assert_eq!(
            wrong("fn f() {\n  a }\nf();"),
            (
                2,
                3,
                "there is no variable `a`; a function sees only its parameters".into()
            )
        );
    }

    #[test]
    fn a_program_of_comments_and_white_space_is_told_what_is_missing() {
        for text in [
            "",
            " \n\t\n",
            "// swap(a, 0, 1);",
            "/* a /* b */ */\n// c\n",
        ] {
            let (line, _, message) = wrong(text);
            assert_eq!(line, text.lines().count().max(1), "{text:?}");
            assert!(
                message.starts_with("nothing here runs"),
                "{text:?}: {message}"
            );
        }
        for text in [
            "a",
            "let x = 1",
            "n;",
            "fn f() { 1 }",
            "return",
            "if n > 9 { }",
            "// x\n;",
        ] {
            assert_eq!(run(text), Ok(vec![0, 1, 2, 3]), "{text:?}");
        }
    }

    #[test]
    fn a_program_without_an_end_is_stopped() {
        let (line, _, message) = wrong("let x = 0;\nloop { x += 1; }");
        assert_eq!(line, 2);
        assert!(message.contains("did not terminate"), "{message}");
        assert!(
            wrong("while rand(2) < 2 { }")
                .2
                .contains("did not terminate")
        );
        assert!(wrong("fn f() { f() } f();").2.contains("too deeply"));
        assert!(wrong("loop { a.push(1); }").2.contains("too large"));
        assert!(
            wrong("let s = \"x\"; loop { s += s; }")
                .2
                .contains("too large")
        );
        let long = "// x\n".repeat(1_000);
        assert!(
            Program::parse(&long)
                .err()
                .unwrap()
                .en
                .contains("5000 bytes")
        );
    }

    #[test]
    fn a_program_that_loses_an_element_is_shown_its_list() {
        assert_eq!(
            wrong("a[0] = a[1];").2,
            "the list at the end is [1, 1, 2, 3]: 0 is missing, 1 appears twice"
        );
        assert_eq!(
            wrong("a.pop();").2,
            "the list at the end is [0, 1, 2]: 3 is missing"
        );
        assert_eq!(
            wrong("a.push(9);").2,
            "the list at the end is [0, 1, 2, 3, 9]: 9 was not in the original list"
        );
        assert_eq!(wrong("a = 3;").2, "`a` must still be a list at the end");
    }

    #[test]
    fn nothing_of_the_outside_is_in_reach() {
        for text in [
            "import \"x\" as y;",
            "eval(\"1\");",
            "print(1);",
            "timestamp();",
            "a.sort();",
            "a.shuffle();",
            "sleep(1);",
        ] {
            let error = run(text).unwrap_err();
            assert_eq!(error.line, 1, "{text}: {error}");
        }
    }
}
