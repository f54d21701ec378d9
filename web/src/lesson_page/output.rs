//! The output of a cell's commands: the latest of them, drawn in stretches of which a step draws the last.

use std::rc::Rc;

use lesson::{Entry, Refusal, Sentence, World};
use yew::prelude::*;

use super::caret::caret;
use super::completion::meant;
use super::state::{CellState, Failure, Message, Printed, Status, as_error, is_expected};
use crate::rooms::Room;
use crate::words::{Lang, plural};

/// Properties of a cell, from which its output is drawn too.
#[derive(Clone, Debug, PartialEq, Properties)]
pub struct CellViewProps<W: World> {
    /// Its place among the cells.
    pub index: usize,
    /// The cell.
    pub cell: CellState,
    /// Its status.
    pub status: Status,
    /// Its latest log entries.
    pub done: Done<W>,
    /// The language.
    pub lang: Lang,
    /// Where messages go.
    pub send: Callback<Message>,
}

/// The commands of a cell that were done, the latest of them: of so many it shows what they printed. A cell of thousands
/// would be drawn anew at every step.
#[derive(Debug)]
pub struct Done<W: World> {
    /// How many are left out before the first.
    before: usize,
    entries: Vec<Rc<Entry<W>>>,
}

/// The most commands of which a cell shows what they printed.
const PRINTED_MAX: usize = 200;

/// So many commands in a row are drawn together, and only if they are others than before. They begin at the same places
/// wherever the run stands, so that a step draws the last of them.
const STRETCH: usize = 50;

impl<W: World> Done<W> {
    /// Of all that a cell has done, the latest.
    pub fn latest(all: &[Rc<Entry<W>>]) -> Done<W> {
        let before = match all.len() {
            few if few <= PRINTED_MAX => 0,
            many => (many - PRINTED_MAX).next_multiple_of(STRETCH),
        };
        Done {
            before,
            entries: all[before..].to_vec(),
        }
    }

    /// Whether nothing was done.
    pub fn is_empty(&self) -> bool {
        self.entries.is_empty()
    }
}

impl<W: World> Clone for Done<W> {
    fn clone(&self) -> Self {
        Done {
            before: self.before,
            entries: self.entries.clone(),
        }
    }
}

/// By pointer: what was done is shared with the run.
impl<W: World> PartialEq for Done<W> {
    fn eq(&self, other: &Self) -> bool {
        let same = |(a, b): (&Rc<Entry<W>>, &Rc<Entry<W>>)| Rc::ptr_eq(a, b);
        self.before == other.before
            && self.entries.len() == other.entries.len()
            && self.entries.iter().zip(&other.entries).all(same)
    }
}

/// The output of the commands.
pub fn view<R: Room>(props: &CellViewProps<R::World>) -> Html {
    let CellViewProps {
        index,
        cell,
        done,
        lang,
        send,
        status,
    } = props;
    if done.is_empty() || *status == Status::Edited || cell.failure.is_some() {
        return html! {};
    }
    let recorded = AttrValue::from(cell.recorded().to_string());
    let stretches = done
        .entries
        .chunks(STRETCH)
        .enumerate()
        .map(|(i, entries)| {
            let before = done.before + i * STRETCH;
            let done = Done {
                before,
                entries: entries.to_vec(),
            };
            html! { <Stretch<R> key={before} {index} {done} whole={cell.whole} recorded={recorded.clone()} lang={*lang} send={send.clone()} /> }
        });
    html! {
        <div class={classes!("printed", matches!(status, Status::InputsChanged | Status::Running).then_some("old"))}>
            if done.before > 0 {
                <p class="why">{ lang.say(
                    format!("What {} commands before printed stands in the trace.", done.before),
                    format!("之前 {} 条命令的输出见运行记录。", done.before),
                ) }</p>
            }
            { for stretches }
            { whole_button::<R>(props) }
        </div>
    }
}

/// The way from one line for each command to all that they printed, and back; none where that is the same.
fn whole_button<R: Room>(props: &CellViewProps<R::World>) -> Html {
    /// So many commands are compared, text by text. More have surely printed more.
    const COMPARED: usize = 20;
    let CellViewProps {
        index,
        cell,
        done,
        lang,
        send,
        ..
    } = props;
    let entries = done.entries.iter().filter(|entry| entry.outcome.is_ok());
    let said: Vec<String> = entries
        .take(COMPARED)
        .map(|entry| entry.told(*lang))
        .collect();
    let moments = done.entries.iter().filter(|entry| entry.outcome.is_ok());
    let same = done.entries.len() <= COMPARED
        && moments.zip(&said).all(|(entry, said)| {
            said.is_empty() || is_help(entry) || *said == R::moment(entry, *lang)
        });
    if same {
        return html! {};
    }
    let lines: usize = said.iter().map(|said| said.lines().count()).sum();
    let words = match (cell.whole, done.entries.len() <= COMPARED) {
        (true, _) => lang.say(
            "One line for each command".to_string(),
            "每条命令只显示一行".to_string(),
        ),
        (false, true) => lang.say(
            format!("The whole output, {}", plural(lines, "line")),
            format!("完整输出（{lines} 行）"),
        ),
        (false, false) => lang.say("The whole output".to_string(), "完整输出".to_string()),
    };
    let index = *index;
    let onclick = send.reform(move |_: MouseEvent| Message::Whole(index));
    html! { <p class="more-output no-print"><button type="button" class="btn text small" aria-expanded={cell.whole.to_string()} {onclick}>{ words }</button></p> }
}

#[derive(Clone, Debug, PartialEq, Properties)]
struct StretchProps<W: World> {
    index: usize,
    done: Done<W>,
    /// Whether all is shown that was printed.
    whole: bool,
    /// The recorded output, if the cell is as in the lesson.
    recorded: AttrValue,
    lang: Lang,
    send: Callback<Message>,
}

/// The output of some commands in a row. A refusal is the engine's own line first, then why, then a fix.
#[component]
fn Stretch<R: Room>(props: &StretchProps<R::World>) -> Html {
    let StretchProps {
        index,
        done,
        whole,
        recorded,
        lang,
        send,
    } = props;
    let (index, before) = (*index, done.before);
    let entries = done.entries.iter().enumerate();
    let lines = entries.map(|(i, entry)| {
        let command = before + i;
        let fix = send.reform(move |lines: String| Message::Fix(index, command, lines));
        // In one language only: a step draws many of them.
        match &entry.outcome {
            Ok(_) if !whole && !is_help(entry) => moment::<R>(entry, *lang),
            Ok(_) => line(&Printed::Events(entry.told(*lang).into()), *lang, None),
            Err(refusal) if is_expected(refusal, recorded) => answer(refusal, *lang),
            Err(refusal) => line(&Printed::Refused(refusal.clone()), *lang, Some(fix)),
        }
    });
    html! { <div class="stretch">{ for lines }</div> }
}

/// Whether one asked what can be typed: the answer is there to be read, and nothing else came of it.
fn is_help<W: World>(entry: &Entry<W>) -> bool {
    W::verb(&entry.command) == labs::help::VERB.name
}

/// The summary of a command, as the player words it.
fn moment<R: Room>(entry: &Entry<R::World>, lang: Lang) -> Html {
    match R::moment(entry, lang) {
        said if said.is_empty() => html! {},
        said => html! { <p class="out told">{ said }</p> },
    }
}

/// A refusal that the lesson wants to show: the engine's line and why, not in the colour of a mistake.
fn answer(refusal: &Refusal, lang: Lang) -> Html {
    html! {
        <>
            <pre class="out">{ as_error(refusal.message.in_lang(lang)) }</pre>
            if !refusal.why.is_empty() { <p class="why">{ refusal.why.in_lang(lang) }</p> }
        </>
    }
}

/// The output of one command.
pub fn line(printed: &Printed, lang: Lang, on_fix: Option<Callback<String>>) -> Html {
    let said = |text: &Sentence| text.in_lang(lang).to_string();
    match printed {
        Printed::Events(text) if text.is_empty() => html! {},
        // One who reads without a pointer scrolls it with the arrow keys.
        Printed::Events(text) if has_columns(text.en()) => html! {
            <pre class="out columns" tabindex="0" role="group" aria-label={lang.say("Table", "表格")}>{ said(text) }</pre>
        },
        Printed::Events(text) => html! { <pre class="out">{ said(text) }</pre> },
        Printed::Refused(refusal) => html! {
            <>
                <pre class="out refused">{ as_error(&said(&refusal.message)) }</pre>
                if !refusal.why.is_empty() || refusal.fix.is_some() {
                    <p class="why">
                        { said(&refusal.why) }
                        if let (Some(fix), Some(on_fix)) = (&refusal.fix, on_fix) {
                            { " " }{ offer(lang.say("Use", "改用"), fix, on_fix) }
                        }
                    </p>
                }
            </>
        },
    }
}

/// A line, or several, to take with a click.
pub fn offer(words: &str, lines: &str, on_take: Callback<String>) -> Html {
    let shown = lines.replace('\n', "; ");
    let lines = lines.to_string();
    let onclick = on_take.reform(move |_: MouseEvent| lines.clone());
    html! { <button type="button" class="fix" {onclick}>{ words }{ " " }<code>{ shown }</code></button> }
}

/// Why a text could not be read: the line, a caret under the place, what was expected, and the verb that was perhaps meant.
/// `on_mend` is given the whole text with that verb in it.
pub fn unreadable<R: Room>(
    text: &str,
    failure: &Failure,
    lang: Lang,
    on_mend: Callback<String>,
) -> Html {
    let meant = meant(text, &failure.span, R::World::verbs());
    let mend = meant.map(|verb| {
        let (before, after) = (&text[..failure.span.start], &text[failure.span.end..]);
        let mended = format!("{before}{verb}{after}");
        offer(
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

/// Whether a text is a table, whose lines are not to be broken: each has four columns or more, or is drawn in `|` and `+`.
fn has_columns(text: &str) -> bool {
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
