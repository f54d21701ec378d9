//! Judging a million printed decks, against reading them and testing their positions in NumPy. Both read one CSV file.

use std::fmt::Write;
use std::fs::{self, File};
use std::io::Read;
use std::path::Path;
use std::process::Command;

use lesson::Lang;
use shuffle_output::{Answer, Judge, Options};

use crate::{Report, python, stopwatch};

const NUMPY: &str = "numpy==2.4.6";
const DECKS: usize = 1_000_000;
const ROUNDS: usize = 3;

/// Prints its CPU time, without that of starting Python.
const POSITION_TEST: &str = "import sys, time, numpy as np
start = time.process_time()
decks = np.loadtxt(sys.argv[1], delimiter=',', dtype=np.uint8)
counts = np.stack([np.bincount(column, minlength=52) for column in decks.T])
expected = len(decks) / 52
assert 2300 < ((counts - expected) ** 2 / expected).sum() * 51 / 52 < 2900
print(time.process_time() - start)";

pub(super) fn run(report: &mut Report) {
    let folder = Path::new(env!("LOCKSTEP_ROOT")).join("target/bench-shuffle");
    let python = python::install(&folder, NUMPY);
    let path = folder.join("decks.csv");
    fs::write(&path, decks()).expect("target/ is writable");
    let round = |()| {
        let mut numpy = Command::new(&python);
        let output = numpy.args(["-c", POSITION_TEST]).arg(&path).output();
        let seconds = String::from_utf8(output.expect("Python starts").stdout);
        let seconds = seconds.ok().and_then(|it| it.trim().parse().ok());
        [
            stopwatch::seconds(&mut || judge(&path)),
            seconds.expect("NumPy finds no bias"),
        ]
    };
    let rounds = [(); ROUNDS].map(round);
    let [ours, numpy] = [0, 1].map(|at| {
        let mut times = rounds.map(|round| round[at]);
        times.sort_by(f64::total_cmp);
        times[ROUNDS / 2] * 1e9 / DECKS as f64
    });
    let peers = vec![("NumPy, positions only".to_owned(), numpy)];
    report.figures("judge a printed deck of 52", ours, peers);
}

fn decks() -> String {
    let mut generator = fastrand::Rng::with_seed(1);
    let mut deck: Vec<u8> = (0..52).collect();
    let mut text = String::new();
    for _ in 0..DECKS {
        generator.shuffle(&mut deck);
        for (at, card) in deck.iter().enumerate() {
            let end = if at == 51 { '\n' } else { ',' };
            write!(text, "{card}{end}").expect("a string can grow");
        }
    }
    text
}

fn judge(path: &Path) -> u64 {
    let mut file = File::open(path).expect("it has been written");
    let mut judge = Judge::new(&Options::default(), Lang::En);
    let mut buffer = vec![0; 1 << 16];
    while let length @ 1.. = file.read(&mut buffer).expect("it can be read") {
        assert!(judge.feed(&buffer[..length]));
    }
    let answer = judge.finish().verdict.map(|report| report.answer);
    assert_eq!(answer, Ok(Answer::NoBiasFound));
    1
}
