//! What stays English on a Chinese page of the world `go`.

test_kit::stage_tests!(go_stage::GoStage, WORDS, is_real);

/// Verbs, Go keywords, and program output, which also appears in lists of results.
const WORDS: &[&str] = &[
    "step",
    "run",
    "start",
    "schedules",
    "play",
    "runs",
    "verify",
    "output",
    "race",
    "select",
    "hits",
    "func",
    "help",
    "goroutine",
    "semacquire",
    "default",
    "main",
    "chan",
    "send",
    "receive",
    "fatal",
    "error",
    "all",
    "goroutines",
    "are",
    "asleep",
    "deadlock",
    "nothing",
    "works",
    "gives",
    "done",
    "got",
    "true",
    "false",
    "context",
    "runtime",
    "panic",
    "timeout",
    "rows",
    "page",
    "deadline",
    "exceeded",
    "asked",
    "busy",
    "calls",
    "peak",
    "closed",
    "channel",
];

/// The output of a program, and its failure.
fn is_real(command: &str, line: &str) -> bool {
    const BREAKS_OFF: [&str; 4] = ["fatal error: ", "panic: ", "goroutine ", "exit status "];
    let is_printed = ["run", "output"].contains(&command) || command.starts_with("play ");
    let of_ours = |line: &str| {
        let step = line.strip_prefix('g');
        const REPORTS: [&str; 5] = [
            "Data race ",
            "Goroutine leak: ",
            "Possible goroutine leak: ",
            "Stopped: ",
            "The race ",
        ];
        line.starts_with('(')
            || line.starts_with("and ") && line.contains(" more")
            || REPORTS.iter().any(|begin| line.starts_with(begin))
            || step.is_some_and(|rest| rest.starts_with(|c: char| c.is_ascii_digit()))
    };
    BREAKS_OFF.iter().any(|begin| line.starts_with(begin)) || is_printed && !of_ours(line)
}
