//! The output of a cell's latest commands, rendered in chunks so that a step re-renders only the last one.

use lesson::{Refusal, Sentence, Verb, error_once, say};
use page_model::{
    CellEvent, CellState, CommandLanguage, CommandOutput, ParseFailure, Status, as_error,
    is_expected,
};
use yew::prelude::*;

use super::short_output::{Texts, shorten};
use crate::lesson_page::dispatch::Sender;
use crate::lesson_page::editor::caret::caret;
use crate::lesson_page::editor::completion::suggested_verb;
use crate::lesson_page::log_entry::{ExecutedCommands, LogEntry, STRETCH};
use crate::strings::{Lang, plural, without_direction_controls};

/// The commands in one component, which is the most that a step formats again.
const CHUNK: usize = 10;

/// Properties of a cell, also used to render its output. They are compared in this order, and a
/// step changes the status, so it does not compare a long text.
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct CellViewProps {
    /// The cell's index.
    pub index: usize,
    pub status: Status,
    pub cell: CellState,
    /// Whether the stage is playing its film.
    pub is_playing: bool,
    /// Whether the stage shows it.
    pub is_staged: bool,
    /// Whether it shows the values that were dragged in its figure, which are no edit.
    pub is_dragged: bool,
    /// Whether the reader has scrolled to it, which reveals its preview.
    pub is_read: bool,
    /// The HTML of the lesson's own output.
    pub preview: Option<AttrValue>,
    /// How many of its first commands are folded.
    pub setup: usize,
    /// Whether it is the one to run next.
    pub is_next: bool,
    /// Whether it ran after an action on the picture.
    pub follows_action: bool,
    /// Its latest log entries.
    pub done: ExecutedCommands,
    /// The language of its commands.
    pub language: CommandLanguage,
    /// The language of the page.
    pub lang: Lang,
    /// Sends an event to the model.
    pub send: Sender,
    /// Its earlier versions.
    pub versions: Option<Html>,
}

/// The output of the commands.
pub(crate) fn view(props: &CellViewProps) -> Html {
    let cell = &props.cell;
    let done = &props.done;
    let lang = props.lang;
    if done.is_empty() || props.status == Status::Edited || cell.failure.is_some() {
        return html! {};
    }
    let recorded = AttrValue::from(cell.recorded().to_string());
    let chunk = |(entries, before): (&[LogEntry], usize)| {
        let done = ExecutedCommands {
            before,
            entries: entries.to_vec(),
        };
        html! {
            <OutputChunk key={before} index={props.index} {done} whole={cell.whole} setup={props.setup}
                recorded={recorded.clone()} {lang} send={props.send.clone()} />
        }
    };
    let stretch = |(entries, before): (&[LogEntry], usize)| {
        let chunks = entries.chunks(CHUNK).zip((before..).step_by(CHUNK));
        html! { <div key={before} class="stretch">{ for chunks.map(chunk) }</div> }
    };
    let starts = (done.before..).step_by(STRETCH);
    let segments = done.entries.chunks(STRETCH).zip(starts).map(stretch);
    html! {
        <div class={classes!("printed", matches!(props.status, Status::InputsChanged | Status::Running).then_some("old"))}>
            if done.before > 0 {
                <p class="why">{ lang.say(
                    format!("The output of the previous {} commands is in the trace.", done.before),
                    format!("之前 {} 条命令的输出见运行记录。", done.before),
                ) }</p>
            }
            <>{ for segments }</>
            { full_output_button(props) }
        </div>
    }
}

/// The button that toggles between the short and the full output. Omitted if the two are the same.
fn full_output_button(props: &CellViewProps) -> Html {
    /// The most commands whose summary and output are compared. With more, the two are assumed to differ.
    const MAX_COMPARED: usize = 20;
    let lang = props.lang;
    let entries = &props.done.entries;
    let is_compared = entries.len() <= MAX_COMPARED;
    let mut differs = !is_compared || props.setup > 0;
    let mut lines = 0;
    if is_compared {
        for entry in entries.iter().filter(|entry| entry.refusal().is_none()) {
            let text = entry.told(lang);
            lines += text.lines().count();
            differs =
                differs || !text.is_empty() && !entry.is_help() && text != short_text(entry, lang);
        }
    }
    if !differs {
        return html! {};
    }
    let words = if props.cell.whole {
        lang.say("Short output", "简要输出").to_owned()
    } else if is_compared {
        let count = plural(lines, "line");
        say!(lang, "Full output, {count}", "完整输出（{lines} 行）")
    } else {
        lang.say("Full output", "完整输出").to_owned()
    };
    let index = props.index;
    let onclick = props
        .send
        .reform(move |_: MouseEvent| CellEvent::Whole(index));
    html! { <p class="more-output no-print"><button type="button" class="btn text small" aria-expanded={props.cell.whole.to_string()} {onclick}>{ words }</button></p> }
}

#[derive(Clone, PartialEq, Properties)]
struct OutputChunkProps {
    index: usize,
    done: ExecutedCommands,
    /// Whether the full output is shown.
    whole: bool,
    setup: usize,
    /// The recorded output, if the cell is unedited.
    recorded: AttrValue,
    lang: Lang,
    send: Sender,
}

/// The output of consecutive commands. A refusal shows the engine's message, then the reason, then a fix.
#[component]
fn OutputChunk(props: &OutputChunkProps) -> Html {
    let index = props.index;
    let lang = props.lang;
    let entries = props.done.entries.iter().enumerate();
    let lines = entries.map(|(i, entry)| {
        let command = props.done.before + i;
        let fix = move |lines: String| CellEvent::Fix(index, command, lines);
        let fix = props.send.reform(fix);
        // Format only the page's language: a step renders many entries.
        let output = match entry.refusal() {
            None if !props.whole && command < props.setup => html! {},
            None if !props.whole && !entry.is_help() => short_view(entry, lang),
            None => line(&CommandOutput::Events(entry.told(lang).into()), lang, None),
            Some(refusal) if is_expected(refusal, &props.recorded) => {
                expected_refusal(refusal, lang)
            }
            Some(refusal) => line(&CommandOutput::Refused(refusal.clone()), lang, Some(fix)),
        };
        // Yew matches unkeyed children from the end, so one more line would rewrite all the others.
        html! { <key={command}>{ output }</> }
    });
    lines.collect()
}

pub(in crate::lesson_page) fn short_text(entry: &LogEntry, lang: Lang) -> String {
    let texts = |lang| Texts {
        output: entry.told(lang),
        summary: entry.moment(lang),
    };
    match shorten(&entry.line(), texts, lang) {
        // It says only that nothing went wrong, which the picture shows better.
        text if text == "OK" => String::new(),
        text => text,
    }
}

pub(super) fn is_aligned(text: &str) -> bool {
    text.contains('\n') && text.contains("  ")
}

/// A command's short output. Lines that are aligned with spaces keep their fixed-width font.
fn short_view(entry: &LogEntry, lang: Lang) -> Html {
    match without_direction_controls(&short_text(entry, lang)) {
        text if text.is_empty() => html! {},
        text if is_aligned(&text) => line(&CommandOutput::Events(text.into()), lang, None),
        text => html! { <p class="out told">{ text }</p> },
    }
}

/// A refusal that the lesson expects: the engine's message and the reason, without error styling.
fn expected_refusal(refusal: &Refusal, lang: Lang) -> Html {
    html! {
        <>
            <pre class="out">{ as_error(refusal.message.in_lang(lang)) }</pre>
            if !refusal.why.is_empty() { <p class="why">{ reason(refusal, lang) }</p> }
        </>
    }
}

/// The explanation of a refusal, with the label that it has in a recorded output and that lessons refer to.
pub(super) fn reason(refusal: &Refusal, lang: Lang) -> String {
    match refusal.why.in_lang(lang) {
        "" => String::new(),
        why => format!("{}{why}", lang.say("why: ", "原因：")),
    }
}

/// Like [`line()`], but a drawn table scrolls even if other lines follow it.
pub(crate) fn line_with_tables(printed: &CommandOutput, lang: Lang) -> Html {
    let CommandOutput::Events(text) = printed else {
        return line(printed, lang, None);
    };
    let lines: Vec<&str> = text.in_lang(lang).lines().collect();
    let blocks = lines.chunk_by(|a, b| a.starts_with(['|', '+']) == b.starts_with(['|', '+']));
    let block = |lines: &[&str]| line(&CommandOutput::Events(lines.join("\n").into()), lang, None);
    blocks.map(block).collect()
}

/// The output of one command.
pub(crate) fn line(printed: &CommandOutput, lang: Lang, on_fix: Option<Callback<String>>) -> Html {
    let message = |text: &Sentence| without_direction_controls(text.in_lang(lang));
    match printed {
        CommandOutput::Events(text) if text.is_empty() => html! {},
        // Focusable, so that keyboard users can scroll it with the arrow keys.
        CommandOutput::Events(text) if has_columns(text.en()) => html! {
            <pre class="out columns" tabindex="0" role="group" aria-label={lang.say("Table", "表格")}>{ message(text) }</pre>
        },
        CommandOutput::Events(text) => html! { <pre class="out">{ message(text) }</pre> },
        CommandOutput::Refused(refusal) => html! {
            <>
                <pre class="out refused">{ as_error(error_once(&message(&refusal.message))) }</pre>
                if !refusal.why.is_empty() || refusal.fix.is_some() {
                    <p class="why">
                        { reason(refusal, lang) }
                        if let (Some(fix), Some(on_fix)) = (&refusal.fix, on_fix) {
                            { " " }{ fix_button(lang.say("Use", "改用"), fix, on_fix) }
                        }
                    </p>
                }
            </>
        },
    }
}

/// A button that applies one or more suggested lines.
pub(crate) fn fix_button(words: &str, lines: &str, on_take: Callback<String>) -> Html {
    let shown = lines.replace('\n', "; ");
    let lines = lines.to_string();
    let onclick = on_take.reform(move |_: MouseEvent| lines.clone());
    html! { <button type="button" class="fix" {onclick}>{ words }{ " " }<code>{ shown }</code></button> }
}

/// A parse error: the line, a caret under the error, what was expected, and a suggested verb. `on_mend` receives the
/// whole text with that verb substituted.
pub(crate) fn parse_error(
    text: &str,
    failure: &ParseFailure,
    verbs: &[Verb],
    lang: Lang,
    on_mend: Callback<String>,
) -> Html {
    let meant = suggested_verb(text, &failure.span, verbs);
    let mend = meant.map(|verb| {
        let (before, after) = (&text[..failure.span.start], &text[failure.span.end..]);
        let mended = format!("{before}{verb}{after}");
        fix_button(
            lang.say("Use", "改用"),
            verb,
            on_mend.reform(move |_| mended.clone()),
        )
    });
    html! {
        <>
            <div class="out refused" role="alert">{ caret(text, failure, lang) }</div>
            if let Some(mend) = mend { <p class="why">{ mend }</p> }
        </>
    }
}

/// Whether the text is a table, whose lines must not wrap: each line has at least four columns, or starts with `|` or
/// `+`.
pub(super) fn has_columns(text: &str) -> bool {
    let in_columns = |line: &str| {
        let gaps = line.split("  ").filter(|part| !part.trim().is_empty());
        line.starts_with(['|', '+']) || gaps.count() >= 4
    };
    text.lines().count() > 1 && text.lines().all(in_columns)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tables_are_told_from_lines_that_may_break() {
        let counts =
            "structure    comparisons   moves   slots\nbinary heap            6       7       0";
        let drawn = "+------+\n| A  B |\n+------+";
        for table in [counts, drawn] {
            assert!(has_columns(table), "{table}");
        }
        let hits = "1  0.4649  a long text, found\n2  0.4011  another  one";
        for text in [
            hits,
            "swap 0 1 -> 1 0 2",
            "a  b  c  d",
            "",
            &format!("so many trials\n{counts}"),
        ] {
            assert!(!has_columns(text), "{text}");
        }
    }
}
