//! A process runs blocks of instructions on a register machine. A held goroutine does not, so it is the oracle.

use goroutines::inspect::holds::{self, HeldState};
use goroutines::{Process, ProcessOptions, Program, Stop};

use super::{Run, SECOND, module};

const STATEMENTS: &[&str] = &[
    "X = Y + Z",
    "X = Y - Z",
    "X = Y + N",
    "X -= N",
    "X = Y*2 - Z + N",
    "X, Y = Y, X",
    "X = Y; Y = Z",
    "X = a[Y]",
    "a[X], a[Y] = a[Y], a[X]",
    "X = pairs[Y].second + all[Z] + all[1]",
    "X = int(s[Y])",
    "p.second = X",
    "if X C Y { p = &pairs[1] } else { p = nil }",
    "if X C N { Y++ }",
    "if X+Y C Z { Y-- }",
    "if uint64(X) C uint64(Y) || int8(Z) C 1 { Y++ }",
    "if u, v := uint64(X), uint64(Y); u C v { Z++ }",
    "if u, v := float64(X), float64(Y); u+v C v { Z++ }",
    "{ u := int8(X); u += 127; Y = int(u) }",
    "if p != nil { X = p.first }",
    "if e == nil { e = X } else { e = nil }",
    "if t := s; t C s { s = t + s[:1] }",
    "for k := range a { X += k }",
    "X = Y / Z",
    "X = Y << Z % 5",
    "X = X",
    "a[X] += len(s) - len(a)",
    "if !(X C Y) && Z C N { Y++ }",
    "{ b := X C Y; if b == (Z C 1) { Z++ } }",
    "for _, u := range pairs { X -= u.second }",
    "X = p.plus(a[Y])",
    "X = pairs[Y].plus(Z)",
    "{ var r [2]int; r[X] = Y; Z = r[1] }",
    "switch X { case 0: Y++; case 1, 2: Z-- }",
    "X, s = pick(Y, s, a, p, Z)",
];

/// Many short functions, since a panic ends one. Capitals stand for variables, numbers and comparisons.
fn random_source(random: &mut fastrand::Rng) -> String {
    let mut source = String::from(
        "type pair struct { first, second int }
        func (p *pair) plus(n int) int { return p.first + n }
        var all = []int{2, 0, 1}
        func pick(i int, s string, a []int, p *pair, j int) (int, string) { return a[i] - j, s }",
    );
    let mut calls = String::new();
    // A longer run would nap unless it is held, and waking up counts as work.
    for number in 0..20 {
        source += &format!(
            "\nfunc f{number}(x, y, z int) {{
            defer func() {{ println(recover() != nil) }}()
            a, s, pairs := []int{{1, 2, 0}}, \"abc\", []pair{{{{0, 1}}, {{2, 3}}, {{1, 1}}}}
            p := &pairs[0]; var e any\n"
        );
        for _ in 0..4 {
            let statement = STATEMENTS[random.usize(..STATEMENTS.len())];
            for letter in statement.split_inclusive(|_| true) {
                let choices: &[&str] = match letter {
                    "X" | "Y" | "Z" => &["x", "y", "z"],
                    "N" => &["0", "1", "-1", "1<<31", "(-1<<63)"],
                    "C" => &["<", "<=", "==", "!=", ">=", ">"],
                    _ => &[letter],
                };
                source += choices[random.usize(..choices.len())];
            }
            source += "\n";
        }
        source += "println(x, y, z, a[0], a[1], s, pairs[0].second, p == nil, e == nil) }";
        calls += &format!("f{number}(0, 1, 2); f{number}(2, 2, 0); f{number}(1, -1, 3)\n");
    }
    format!("{source}\nfunc Run() {{ {calls} }}")
}

fn output_and_work(program: &Program, is_held: bool) -> (String, u64) {
    let (mut process, mut run) = (
        Process::new(program, ProcessOptions::new(1)),
        Run::default(),
    );
    let Stop::Request(request) = process.run(0) else {
        panic!("no request");
    };
    if is_held {
        holds::hold(&mut process, request.task);
        while holds::held(&process, 0).state != HeldState::Returned && run.ending.is_none() {
            holds::grant(&mut process, 0);
            run.go_on(&mut process, SECOND);
        }
    } else {
        process.answer(request.task, 0, &[]);
        run.go_on(&mut process, SECOND);
    }
    assert_eq!(run.ending, None);
    (run.printed, process.work())
}

#[test]
fn blocks_change_neither_results_nor_work() {
    let main = "func main() { host.Call(0, 0, 0, 0, \"\", \"\"); app.Run() }";
    for seed in 0..20 {
        let source = random_source(&mut fastrand::Rng::with_seed(seed));
        let program = module("1.23", &source, main);
        let found = output_and_work(&program, false);
        assert!(found.0.lines().count() > 60, "{found:?}");
        assert_eq!(found, output_and_work(&program, true), "seed {seed}");
    }
}
