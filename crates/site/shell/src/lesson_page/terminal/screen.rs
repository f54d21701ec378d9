//! The scrollback: commands with their output, or a server's log.

use std::rc::Rc;

use lesson::ServerLog;
use page_model::{CommandOutput, Echo, RejectedLine, Source};
use yew::prelude::*;

use super::{TerminalView, echo, enter, view_callback};
use crate::components::{button, with_code};
use crate::lesson_page::article::output;
use crate::lesson_page::context::Context;
use crate::lesson_page::dispatch::Sender;
use crate::lesson_page::editor::caret::caret;
use crate::lesson_page::editor::completion::suggested_verb;
use crate::lesson_page::log_entry::LogEntry;
use crate::strings::Lang;

/// Commands shown at first, and added by each "Show earlier commands".
pub(super) const ROWS: usize = 200;
/// Output that exceeds these limits (lines, bytes) shows only its end until it is expanded.
const FOLD_LIMITS: (usize, usize) = (300, 30_000);
/// The most characters of output that are announced to a screen reader automatically.
const MAX_ANNOUNCED_CHARS: usize = 400;

/// A server's log.
pub(super) fn log(log: &ServerLog, lang: Lang) -> Html {
    match log.lines.is_empty() {
        true => html! { <p class="hint">{ lang.say("The log is empty.", "日志是空的。") }</p> },
        false => html! { <pre class="out">{ log.lines.join("\n") }</pre> },
    }
}

/// The commands of a client or of all, and the latest output for a screen reader.
pub(super) fn commands(
    context: &Context,
    client: Option<&str>,
    view: &UseStateHandle<TerminalView>,
) -> (Html, String) {
    let (lang, end) = (context.lang(), context.run.position());
    let world = context.session.setup.language.world;
    let is_own_run = !context.model.shows_point_run();
    let cleared = view
        .cleared
        .filter(|(position, _)| is_own_run && *position <= end);
    let (start, skipped) = cleared.unwrap_or_default();
    let rejected = context.page_state.terminal.rejected.iter().enumerate();
    let rejected = rejected.filter(|(number, it)| {
        let is_cleared = it.position < start || it.position == start && *number < skipped;
        let is_here = client.is_none() || it.client.as_deref() == client;
        is_own_run && it.position <= end && !is_cleared && is_here
    });
    let mut rejected = rejected.rev().peekable();
    let run = {
        let client = client.map(str::to_owned);
        context.send.reform(move |text| enter(text, client.clone()))
    };
    let pace = context.session.setup.pace;
    let is_by_hand = context.session.setup.opening.is_some();
    let has_opening = context.session.has_opening();
    let mut rows = Vec::new();
    let mut latest = None;
    let mut position = end;
    while rows.len() < view.rows {
        if let Some((number, it)) = rejected.next_if(|(_, it)| it.position >= position) {
            latest.get_or_insert_with(|| it.failure.message.in_lang(lang).to_owned());
            rows.push(rejected_row(context, number, it, run.clone()));
            continue;
        }
        let Some(entry) = context.entry(position).filter(|_| position > start) else {
            break;
        };
        let source = match context.session.source(position) {
            Source::Link if !has_opening => Source::Typed,
            Source::Link if pace.and_then(|it| it.beats(&entry.line())).is_some() => Source::Clock,
            source => source,
        };
        let is_idle = source == Source::Clock;
        let is_short = is_by_hand && source != Source::Typed;
        let is_own = client.is_none() || entry.client().is_none_or(|it| Some(&*it) == client);
        let is_echoed = is_own && !is_idle;
        if is_echoed || entry.has_output_for(client, is_idle) {
            latest.get_or_insert_with(|| match source {
                Source::Opening => String::new(),
                _ if is_short && entry.refusal().is_none() => entry.moment(lang),
                _ => announcement(&entry, client, is_idle, lang),
            });
            rows.push(html! {
                <Row key={position} {entry} {position} {world} typed={Typed([context.page_state.terminal.typed.clone(), view.typed.clone()])} client={client.map(str::to_owned)} {is_echoed} {source} {is_short} {lang} send={context.send.clone()} />
            });
        }
        position -= 1;
    }
    rows.reverse();
    // The log gets these commands only when all of them have run.
    let running = context.page_state.terminal.running.iter().take(ROWS);
    rows.extend(running.map(|it| html! {
        <li key={format!("running {}", it.position)}><pre class="command">{ in_tab(&it.text, client) }</pre></li>
    }));
    let screen = html! {
        <>
            if position > start {
                { button("btn text small", lang.say("Show earlier commands", "显示更早的命令"), view_callback(view, |view| view.rows += ROWS)) }
            } else if is_own_run && rows.is_empty() && cleared.is_none() {
                <p class="hint">{ lang.say(
                    "Type or paste commands below. Enter runs them, Shift+Enter adds a line, and Tab completes a word.",
                    "在下面输入或粘贴命令。Enter 运行，Shift+Enter 换行，Tab 补全。",
                ) }</p>
            }
            <ol>{ for rows }</ol>
        </>
    };
    (screen, latest.unwrap_or_default())
}

/// A command without the name of the tab's own client.
fn in_tab<'a>(line: &'a str, client: Option<&str>) -> &'a str {
    let bare = client.and_then(|client| line.strip_prefix(&format!("@{client} ")));
    bare.unwrap_or(line)
}

fn announcement(entry: &LogEntry, client: Option<&str>, is_idle: bool, lang: Lang) -> String {
    // Include the command, so that a repeated `OK` is announced too.
    let message = format!("{}\n", entry.line());
    let message = message
        .lines()
        .next()
        .filter(|_| !is_idle)
        .unwrap_or_default();
    let output = match entry.refusal() {
        Some(refusal) => refusal.printed(lang),
        None => entry.output_for(client, is_idle, lang),
    };
    let message = message.chars().take(MAX_ANNOUNCED_CHARS / 4).chain(['\n']);
    message
        .chain(output.chars().take(MAX_ANNOUNCED_CHARS))
        .collect()
}

fn rejected_row(
    context: &Context,
    number: usize,
    it: &RejectedLine,
    run: Callback<String>,
) -> Html {
    let (text, span, lang) = (&it.text, &it.failure.span, context.lang());
    let key = format!("rejected {number}");
    if it.is_stopped() {
        return html! { <li {key}><pre class="unparsed">{ text }</pre><p class="message">{ it.failure.message.in_lang(lang) }</p></li> };
    }
    if it.is_answered() {
        return html! { <li {key}><pre class="out">{ with_code(it.failure.message.in_lang(lang)) }</pre></li> };
    }
    if text.contains('\n') {
        return html! { <li {key}><div class="out refused">{ caret(text, &it.failure, lang) }</div>{ laboratory_link(it, context) }</li> };
    }
    let marked = text
        .get(span.clone())
        .map(|wrong| (&text[..span.start], wrong, &text[span.end..]));
    let (before, wrong, after) = marked.unwrap_or((text, "", ""));
    let verb = suggested_verb(text, span, context.session.setup.language.verbs);
    // The right verb may take other arguments.
    let fix = verb
        .map(|verb| format!("{before}{verb}{after}"))
        .filter(|line| context.session.world_type().parse_script(line).is_ok())
        .map(|line| output::fix_button(lang.say("Run", "运行"), &line, run));
    html! {
        <li {key}>
            <pre class="unparsed">{ before }<u>{ wrong }</u>{ after }</pre>
            <p class="refused message">{ with_code(it.failure.message.in_lang(lang)) }</p>
            { fix }
            { laboratory_link(it, context) }
        </li>
    }
}

/// A link to the client laboratory, if a message gives its address. A course has no laboratories.
fn laboratory_link(line: &RejectedLine, context: &Context) -> Option<Html> {
    const PATH: &str = "lab/clients/";
    let page = context.page;
    let is_named = line.failure.message.en().contains(PATH) && page.summary.course.is_none();
    let name = page
        .lang
        .say("Open the client laboratory", "打开客户端实验室");
    is_named.then(|| html! { <a class="btn small" href={page.link(PATH)}>{ name }</a> })
}

/// What was typed on this visit and on earlier ones.
#[derive(Clone)]
struct Typed([Rc<Vec<Echo>>; 2]);

/// A row's command was typed before the row appears, so later commands need not render it again.
impl PartialEq for Typed {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0[1], &other.0[1])
    }
}

#[derive(Clone, PartialEq, Properties)]
struct RowProps {
    entry: LogEntry,
    /// The position after it.
    position: usize,
    typed: Typed,
    world: &'static str,
    /// The tab's client.
    client: Option<String>,
    /// Whether the command is shown as well as its output.
    is_echoed: bool,
    source: Source,
    /// Whether its output is summarised until you ask for all of it.
    is_short: bool,
    lang: Lang,
    send: Sender,
}

/// One command and its output.
#[component]
fn Row(props: &RowProps) -> Html {
    let (entry, lang, client) = (&props.entry, props.lang, props.client.as_deref());
    let is_whole = use_state(|| false);
    let echoes = props.typed.0.iter().flat_map(|it| it.iter().rev());
    let line = echo::text(echoes, props.position, &entry.line(), props.world);
    let line = in_tab(&line, client);
    let run = props.send.reform(|text| enter(text, None));
    let output = match entry.refusal() {
        Some(refusal) => output::line(&CommandOutput::Refused(refusal.clone()), lang, Some(run)),
        None => {
            let is_idle = props.source == Source::Clock;
            let full = entry.output_for(client, is_idle && !props.is_short, lang);
            // A client's tab has only its own part of the output, which the summary does not tell apart.
            let short = (props.is_short && client.is_none() && !*is_whole)
                .then(|| output::short_text(entry, lang));
            let short = short.filter(|short| *short != full && full != "OK");
            let has_more = short.is_some() && !full.is_empty();
            let text = short.unwrap_or(full);
            let shown = if *is_whole { &text } else { tail(&text) };
            let unfold = Callback::from(move |_| is_whole.set(true));
            let suggestion = entry.suggestion().filter(|_| props.is_echoed);
            let suggestion =
                suggestion.map(|it| output::fix_button(lang.say("Run", "运行"), it, run));
            html! {
                <>
                    if shown.len() < text.len() {
                        { button("btn text small", lang.say("Show the start of this output", "显示这段输出的开头"), unfold.clone()) }
                    }
                    { blocks(shown, lang) }
                    if has_more { { button("btn text small full-output", lang.say("Full output", "完整输出"), unfold) } }
                    { suggestion }
                </>
            }
        }
    };
    html! { <li class={classes!((props.source == Source::Opening).then_some("opening"))}>if props.is_echoed { <pre class="command">{ line }</pre> }{ output }</li> }
}

/// The end of a long text.
fn tail(text: &str) -> &str {
    let (lines, bytes) = FOLD_LIMITS;
    let by_lines = text.rmatch_indices('\n').nth(lines - 1);
    let by_bytes = text.ceil_char_boundary(text.len().saturating_sub(bytes));
    &text[by_lines.map_or(0, |(at, _)| at + 1).max(by_bytes)..]
}

/// Renders output in blocks: tables scroll sideways, and everything else wraps.
fn blocks(text: &str, lang: Lang) -> Html {
    let lines: Vec<&str> = text.lines().collect();
    let blocks = lines.chunk_by(|a, b| is_table_row(a) == is_table_row(b));
    let blocks = blocks.map(|lines| match is_table_row(lines[0]) {
        true => html! {
            <pre class="out columns" tabindex="0" role="group" aria-label={lang.say("Table", "表格")}>{ lines.join("\n") }</pre>
        },
        false => html! { <pre class="out">{ lines.join("\n") + "\n" }</pre> },
    });
    blocks.collect()
}

/// Whether a line is drawn in `+` and `|`, or has three columns or more.
fn is_table_row(line: &str) -> bool {
    let columns = line.split("  ").filter(|part| !part.trim().is_empty());
    line.starts_with("+-") || line.starts_with("| ") || columns.count() >= 3
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_output_is_folded_to_its_end() {
        assert_eq!(tail("a\nb"), "a\nb");
        let lines: Vec<String> = (1..=1_000).map(|n| n.to_string()).collect();
        assert_eq!(tail(&lines.join("\n")), lines[700..].join("\n"));
        assert_eq!(tail(&"值".repeat(20_000)).len(), 30_000);
    }
}
