//! Parses `predict` blocks: a question, its possible answers, and the probes that prove the right one.

use super::document::Fence;
use super::fields::{Field, Fields};
use crate::diagnostic::Diagnostics;
use crate::lesson::{Answer, Choice, Predict, Probe};
use crate::pattern::Pattern;
use crate::prose::Prose;
use crate::say;

pub(super) fn predict(fence: &Fence, mut fields: Fields, diagnostics: &mut Diagnostics) -> Predict {
    let line = fence.line;
    let prose = predict_prose(&mut fields, diagnostics);
    let answer = fields.require("answer", diagnostics);
    let right = answer
        .as_ref()
        .map_or(String::new(), |field| field.value.clone());
    let at_answer = answer.map_or(line, |field| field.line);
    let tolerance = fields.one("tolerance", diagnostics);
    let mode = fence.attributes.first().map_or("", String::as_str);
    let is_known = ["choice", "number", "point"].contains(&mode);
    if fence.attributes.len() != 1 || !is_known {
        diagnostics.add(
            line,
            format!(
                "expected `predict #{} choice`, `.. number` or `.. point`",
                fence.id
            ),
        );
    }
    if is_known && mode != "number" && (tolerance.is_some() || !prose.unit.is_empty()) {
        diagnostics.add(
            line,
            format!("`tolerance` and `unit` belong to a number, and this is a {mode}"),
        );
    }
    if is_known && mode != "choice" && !prose.choices.is_empty() {
        diagnostics.add(
            line,
            format!("`choice` fields belong to a choice, and this is a {mode}"),
        );
    }
    let answer = match mode {
        "number" => {
            let mut read = |text: &str, line, what| {
                let value = text.parse().ok().filter(|value: &f64| value.is_finite());
                value.unwrap_or_else(|| {
                    diagnostics.add(
                        line,
                        say!(
                            "expected a number as {what}, got `{text}`",
                            "`{what}` 应为数字，这里是 `{text}`"
                        ),
                    );
                    0.0
                })
            };
            let value = read(&right, at_answer, "answer");
            let tolerance =
                tolerance.map_or(0.0, |field| read(&field.value, field.line, "tolerance"));
            Answer::Number {
                value,
                tolerance,
                unit: prose.unit,
            }
        }
        "point" => Answer::Point { thing: right },
        _ => {
            if mode == "choice" && !prose.choices.iter().any(|choice| choice.id == right) {
                let names: Vec<&str> = prose
                    .choices
                    .iter()
                    .map(|choice| choice.id.as_str())
                    .collect();
                let names = quoted_list(&names);
                diagnostics.add(
                    at_answer,
                    say!("the answer is not one of the choices: expected one of {names}, got `{right}`", "答案不在选项之中：应为 {names} 之一，这里是 `{right}`"),
                );
            } else if mode == "choice" {
                check_feedback(&prose.choices, &right, at_answer, diagnostics);
            }
            Answer::Choice {
                choices: prose.choices,
                right,
            }
        }
    };
    let probes = probes(fields.in_order(&["probe", "prints"]), diagnostics);
    match probes.last() {
        None if mode == "choice" && !diagnostics.needs_probes => {}
        None => diagnostics.add(
            line,
            [
                "expected `probe: ..`: the world must show that the answer is right",
                "缺少 `probe: ..`：要用一条命令来证明答案是对的",
            ],
        ),
        Some(Probe {
            prints: None, line, ..
        }) if mode != "number" => {
            diagnostics.add(
                *line,
                [
                    "expected `prints: ..` after this probe",
                    "这条 `probe:` 之后缺少 `prints: ..`",
                ],
            );
        }
        Some(_) => {}
    }
    let at = fields.one("at", diagnostics).map(|field| field.value);
    let look = fields.one("look", diagnostics).map(|field| field.value);
    fields.reject_unknown(
        "predict",
        "choice, feedback, answer, tolerance, unit, probe, prints, at, look or why",
        &[],
        diagnostics,
    );
    Predict {
        id: fence.id.clone(),
        line,
        question: prose.question,
        answer,
        probes,
        at,
        look,
        why: prose.why,
    }
}

/// Checks that exactly the wrong choices have feedback; the right one has `why:`. This redundancy catches a mistyped
/// `answer:`, which probes cannot: they show what the world does, not which choice describes it.
fn check_feedback(choices: &[Choice], right: &str, line: usize, diagnostics: &mut Diagnostics) {
    for Choice { id, feedback, .. } in choices {
        let message = match (id == right, feedback.is_empty()) {
            (true, false) => say!(
                "the answer is `{id}`, which has feedback: only wrong choices have feedback, and `why:` explains the right one",
                "答案是 `{id}`，它却有 `feedback`：只有错误选项才有，正确选项由 `why:` 解释"
            ),
            (false, true) => say!(
                "the answer is `{right}`, so `{id}` is wrong: expected `feedback {id}: ..`, for those who choose it",
                "答案是 `{right}`，所以 `{id}` 是错误选项：缺少给选它的人看的 `feedback {id}: ..`"
            ),
            _ => continue,
        };
        diagnostics.add(line, message);
    }
}

/// The prose of a question, in either language.
pub(super) struct PredictProse {
    pub(super) question: Vec<Prose>,
    pub(super) choices: Vec<Choice>,
    pub(super) unit: String,
    pub(super) why: Vec<Prose>,
}

pub(super) fn predict_prose(fields: &mut Fields, diagnostics: &mut Diagnostics) -> PredictProse {
    let question = fields.text("the question", diagnostics);
    let mut choices: Vec<Choice> = Vec::new();
    for field in fields.all("choice") {
        let Some(id) = field.name.clone() else {
            diagnostics.add(
                field.line,
                [
                    "expected a name: `choice name: ..`",
                    "选项缺少名称：应为 `choice 名称: ..`",
                ],
            );
            continue;
        };
        if choices.iter().any(|choice| choice.id == id) {
            diagnostics.add(field.line, format!("the choice `{id}` appears twice"));
        }
        choices.push(Choice {
            id,
            text: choice_text(&field, diagnostics),
            feedback: Vec::new(),
        });
    }
    for field in fields.all("feedback") {
        let name = field.name.clone().unwrap_or_default();
        match choices.iter_mut().find(|choice| choice.id == name) {
            Some(choice) => choice.feedback = field.prose(diagnostics),
            None => diagnostics.add(
                field.line,
                say!(
                    "feedback for an unknown choice: there is no `choice {name}:`",
                    "`feedback` 对应的选项不存在：没有 `choice {name}:`"
                ),
            ),
        }
    }
    let unit = fields
        .one("unit", diagnostics)
        .map_or(String::new(), |field| field.value);
    let why = fields
        .require("why", diagnostics)
        .map_or(Vec::new(), |field| field.prose(diagnostics));
    PredictProse {
        question,
        choices,
        unit,
        why,
    }
}

/// Parses a choice's label, which must start with a paragraph. Markdown reads a number with a full stop, `40.`, as a
/// list, which would leave the button without a label.
fn choice_text(field: &Field, diagnostics: &mut Diagnostics) -> Vec<Prose> {
    let text = field.prose(diagnostics);
    let read_as = match text.first() {
        Some(Prose::Paragraph(_)) => return text,
        None => {
            diagnostics.add(field.line, "expected the text of the choice");
            return text;
        }
        Some(Prose::List { start: Some(_), .. }) => "a numbered list; for a number write `40\\.`",
        Some(Prose::List { start: None, .. }) => "a list",
        Some(Prose::Heading { .. }) => "a heading",
        Some(Prose::Quote(_)) => "a quotation",
        Some(Prose::Code { .. }) => "a code block",
        Some(Prose::Table { .. }) => "a table",
        Some(Prose::Rule) => "a horizontal rule",
    };
    diagnostics.add(
        field.line,
        format!("expected a choice to begin with plain words: Markdown reads this as {read_as}"),
    );
    text
}

/// Pairs each `probe:` with its optional `prints:`.
fn probes(fields: Vec<Field>, diagnostics: &mut Diagnostics) -> Vec<Probe> {
    let mut probes: Vec<Probe> = Vec::new();
    for field in fields {
        if field.key == "probe" {
            probes.push(Probe {
                line: field.line,
                command: field.value,
                prints: None,
            });
        } else if let Some(probe) = probes.last_mut().filter(|probe| probe.prints.is_none()) {
            probe.prints = Some(Pattern(field.value));
        } else {
            diagnostics.add(
                field.line,
                [
                    "expected `probe: ..` before `prints:`",
                    "`prints:` 之前缺少 `probe: ..`",
                ],
            );
        }
    }
    probes
}

fn quoted_list(names: &[&str]) -> String {
    names
        .iter()
        .map(|name| format!("`{name}`"))
        .collect::<Vec<_>>()
        .join(", ")
}
