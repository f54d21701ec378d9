//! A saved verdict on an exercise, as the report that it was made from.

use lesson::exercise::{self, Report};
use lesson::{Lang, Sentence};
use page_model::{CommandOutput, Outcome};

/// Undoes [`Report::lines`]. The diagrams, the line and the commands are not saved.
pub(super) fn report(outcome: &Outcome) -> Report {
    let printed = outcome.printed.iter().find_map(|printed| match printed {
        CommandOutput::Events(text) => Some(text.clone()),
        CommandOutput::Refused(_) => None,
    });
    let printed = printed.unwrap_or_default();
    let [english, chinese] = [Lang::En, Lang::Zh].map(|lang| paragraphs(printed.in_lang(lang)));
    let mut report = Report::default();
    let mut texts = Vec::new();
    for (english, chinese) in english.into_iter().zip(chinese) {
        let quoted = || english.lines().skip(1).map(str::to_owned).collect();
        let title = english.lines().next().unwrap_or_default();
        if title == title_of(|report| &mut report.calls).en() {
            report.calls = quoted();
        } else if title == title_of(|report| &mut report.printed).en() {
            report.printed = quoted();
        } else {
            texts.push(Sentence::new(english, chinese));
        }
    }
    if outcome.verdict.as_ref().is_some_and(|it| it.solved) {
        report.outcome = exercise::Outcome::Passed;
        // The last line is for the challenge's condition.
        texts.pop();
    }
    let mut texts = texts.into_iter();
    report.headline = texts.next().unwrap_or_default();
    report.details = texts.collect();
    // Saved work has only the words.
    if report.headline.en().starts_with("Not judged") {
        report.outcome = exercise::Outcome::NotJudged;
    }
    report
}

/// The line that [`Report::lines`] puts above one of its quoted lists.
fn title_of(list: fn(&mut Report) -> &mut Vec<String>) -> Sentence {
    let mut report = Report::default();
    list(&mut report).push(String::new());
    report.lines().swap_remove(1)
}

/// Each line with the indented ones below it, without their indentation.
fn paragraphs(text: &str) -> Vec<String> {
    let mut paragraphs: Vec<String> = Vec::new();
    for line in text.split('\n') {
        match (line.strip_prefix("  "), paragraphs.last_mut()) {
            (Some(rest), Some(last)) => last.extend(["\n", rest]),
            _ => paragraphs.push(line.to_owned()),
        }
    }
    paragraphs
}

#[cfg(test)]
mod tests {
    use lesson::Verdict;

    use super::*;

    #[test]
    fn a_saved_verdict_has_the_words_of_its_report() {
        let text = |en: &str, zh: &str| Sentence::new(en, zh);
        let failed = Report {
            headline: text("It panicked: `a\nb`", "崩溃了"),
            details: vec![text("Look at `Pop`.", "看看\n`Pop`。")],
            calls: vec!["h.Push(1)".to_owned(), "  h.Pop()".to_owned()],
            printed: vec!["The smallest failing case:".to_owned()],
            ..Report::default()
        };
        let passed = Report {
            outcome: exercise::Outcome::Passed,
            headline: text("Passed.", "通过。"),
            ..Report::default()
        };
        for shown in [failed, passed] {
            let joined = |lang| {
                let lines = shown.lines();
                let lines: Vec<&str> = lines.iter().map(|line| line.in_lang(lang)).collect();
                lines.join("\n")
            };
            let printed = Sentence::new(joined(Lang::En), joined(Lang::Zh));
            let outcome = Outcome {
                verdict: Some(Verdict {
                    solved: shown.outcome == exercise::Outcome::Passed,
                    findings: Vec::new(),
                    seeds: 1,
                    too_many: 0,
                }),
                commands: 0,
                printed: vec![CommandOutput::Events(printed)],
            };
            assert_eq!(report(&outcome), shown);
        }
    }
}
