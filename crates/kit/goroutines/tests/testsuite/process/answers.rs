//! Answering a call in the middle of a turn gives the same run as stopping for it.

use goroutines::inspect::{holds, run_answering};
use goroutines::{Process, ProcessOptions, Program, Stop};

use super::module;

/// It asks alone, beside a rival, beside a sleeper, and while it makes garbage.
const SOURCE: &str = "
var sum int
var kept []int
func Run(ask func(int) int) {
    for i := range 20000 { sum += ask(i) }
    done := make(chan bool)
    go func() { for i := range 300 { sum += ask(i); if i > 150 { time.Sleep(1) } }; done <- true }()
    for i := range 3000 { kept = make([]int, ask(i)); sum += len(kept) }
    <-done
    fmt.Println(sum)
}";

/// The work at each call, the other stops, the last state, and how many calls did not stop the process.
fn history(program: &Program, seed: u64, answers_at_once: bool) -> (Vec<u64>, String, usize) {
    let options = ProcessOptions::new(seed).detecting_races(false);
    let mut process = Process::new(program, options.stalling(seed % 2 == 1));
    let (mut calls, mut stops, mut now, mut spared) = (Vec::new(), String::new(), 0, 0);
    let answer = |number: i64| number * 7 % 50;
    loop {
        let stop = run_answering(&mut process, now, &mut |_, [number, ..], work| {
            (answers_at_once && number % 100 != 0).then(|| {
                calls.push(work);
                spared += 1;
                answer(number)
            })
        });
        match stop {
            Stop::Request(request) => {
                calls.push(process.work());
                process.answer(request.task, answer(request.numbers[0]), &[]);
                continue;
            }
            Stop::Idle(Some(alarm)) => now = alarm,
            Stop::Busy(time) => now += time,
            Stop::Printed { .. } => {}
            _ => break,
        }
        stops += &format!("{stop:?} after {}\n", process.work());
    }
    stops += &format!("{:?}", holds::fingerprint(&process));
    (calls, stops, spared)
}

#[test]
fn answering_at_once_changes_nothing() {
    let main = "func main() { app.Run(func(n int) int { m, _ := host.Call(0, n, 0, 0, \"\", \"\"); return m }) }";
    let program = module("1.23", SOURCE, main);
    for seed in 0..4 {
        let (calls, stops, spared) = history(&program, seed, true);
        assert!(
            spared > 19_000 && stops.contains("Busy"),
            "{spared} {stops}"
        );
        assert!(
            (calls, stops, 0) == history(&program, seed, false),
            "seed {seed}"
        );
    }
}
