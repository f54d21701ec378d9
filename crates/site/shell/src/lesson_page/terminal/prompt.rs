//! The command line: multi-line input, history, completion and examples.

use std::cell::RefCell;
use std::rc::Rc;

use page_model::{CommandLanguage, Input, PageEvent, Source};
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use crate::components::button;
use crate::lesson_page::dispatch::Sender;
use crate::lesson_page::dom;
use crate::lesson_page::editor::completion::{Completion, last_word, offers, verb_at};
use crate::lesson_page::editor::limit::use_limit;
use crate::lesson_page::editor::{cursor_offset, is_composing};
use crate::lesson_page::session::SharedSession;
use crate::page::Starter;
use crate::strings::Lang;

/// The field grows to this many lines, and then scrolls.
const LINES_MAX: usize = 10;
/// After a reload, the history begins with this many commands of the run.
const INITIAL_HISTORY: usize = 200;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct PromptProps {
    /// The prompt itself, such as `$`.
    pub sign: &'static str,
    pub language: CommandLanguage,
    pub lang: Lang,
    /// The tab's client.
    pub client: Option<String>,
    pub starters: Rc<Vec<Starter>>,
    /// Empties the run, if it has gone on from the playground's opening.
    pub start_empty: Option<Callback<()>>,
    /// Whether an example must do that first.
    pub is_in_the_way: bool,
    /// The event that Ctrl+C sends, if anything is running.
    pub interrupt: Option<PageEvent>,
    /// Input that did not run, returned to the field for correction.
    pub returned: Option<Rc<Input>>,
    pub shared: SharedSession,
    pub send: Sender,
    pub on_clear: Callback<()>,
    pub on_enter: Callback<()>,
}

/// The entered texts, oldest first, and the arrow keys' position among them.
#[derive(Default)]
struct History {
    texts: Vec<String>,
    back: usize,
    /// The unfinished text that the first ArrowUp replaced.
    draft: String,
}

impl History {
    fn push(&mut self, text: &str) {
        if self.back > 0 && !self.draft.is_empty() {
            self.texts.push(std::mem::take(&mut self.draft));
        }
        if self.texts.last().is_none_or(|last| last != text) {
            self.texts.push(text.to_owned());
        }
        self.back = 0;
    }

    /// The next older or newer text; past the newest, the draft.
    fn recall(&mut self, current: &str, older: bool) -> Option<String> {
        let back = match older {
            true => self.back + 1,
            false => self.back.checked_sub(1)?,
        };
        let at = self.texts.len().checked_sub(back)?;
        if self.back == 0 {
            current.clone_into(&mut self.draft);
        }
        self.back = back;
        Some(self.texts.get(at).unwrap_or(&self.draft).clone())
    }
}

/// The input field, and the operations that its event handlers use.
#[derive(Clone)]
struct Field {
    node: NodeRef,
    text: UseStateHandle<String>,
    history: Rc<RefCell<History>>,
    props: PromptProps,
}

impl Field {
    /// The text in the element, which may be ahead of the last render.
    fn value(&self) -> String {
        let area = self.node.cast::<HtmlTextAreaElement>();
        area.map(|area| area.value()).unwrap_or_default()
    }

    fn set(&self, text: String) {
        if let Some(area) = self.node.cast::<HtmlTextAreaElement>() {
            area.set_value(&text);
            area.set_scroll_top(area.scroll_height());
        }
        self.text.set(text);
    }

    /// Enter: runs the text, or asks for another line if its last command is unfinished.
    fn submit(&self) {
        let text = self.value();
        let more = format!("{text}\n");
        if (self.props.language.continuation)(&more).is_some() {
            return self.set(more);
        }
        self.set(String::new());
        self.run(&text);
    }

    fn run(&self, text: &str) {
        let PromptProps { client, send, .. } = &self.props;
        match text.trim().trim_start_matches("$ ") {
            "" => return,
            "clear" => self.props.on_clear.emit(()),
            _ => {
                self.props.on_enter.emit(());
                self.remember(text);
                send.emit(super::enter(format!("{text}\n"), client.clone()));
            }
        }
        // The screen is laid out from the bottom, so a scroll position of 0 is its end.
        if let Some(screen) = gloo::utils::document().get_element_by_id("terminal-screen") {
            screen.set_scroll_top(0);
        }
    }

    fn remember(&self, text: &str) {
        self.load_history();
        self.history.borrow_mut().push(text);
    }

    fn load_history(&self) {
        let texts = &mut self.history.borrow_mut().texts;
        if texts.is_empty() {
            let session = self.props.shared.own();
            let run = &session.player;
            let recent = run.position().saturating_sub(INITIAL_HISTORY) + 1..=run.position();
            let typed =
                recent.filter(|&at| !matches!(session.source(at), Source::Clock | Source::Opening));
            let stage = self.props.shared.stage();
            let entries = typed.filter_map(|at| stage.entry(&session, run.current(), at));
            texts.extend(entries.map(|entry| entry.line()));
        }
    }

    /// Handles ArrowUp in the first line or ArrowDown in the last. Returns `false` if the key should only move the
    /// cursor.
    fn recall(&self, older: bool) -> bool {
        let text = self.value();
        let (before, after) = text.split_at(cursor_offset(&self.node).unwrap_or(text.len()));
        if (if older { before } else { after }).contains('\n') {
            return false;
        }
        self.load_history();
        let recalled = self.history.borrow_mut().recall(&text, older);
        recalled.map(|text| self.set(text)).is_some()
    }

    /// The completions of the last word of a single line.
    fn completions(&self, text: &str) -> Vec<Completion> {
        let CommandLanguage {
            verbs, offers: all, ..
        } = self.props.language;
        match text.contains('\n') {
            true => Vec::new(),
            false => offers(text, verbs, all),
        }
    }

    fn complete(&self, word: Completion) {
        let text = self.value();
        let start = verb_at(&text);
        let start = start + last_word(&text[start..]);
        let space = if word.word.ends_with('=') { "" } else { " " };
        self.set(format!("{}{}{space}", &text[..start], word.word));
        dom::find("#prompt-line").inspect(dom::focus_and_scroll);
    }

    /// Ctrl+C: discards unfinished text, or else interrupts what is running. Returns `false` if there is a selection to
    /// copy.
    fn interrupt(&self) -> bool {
        let area = self.node.cast::<HtmlTextAreaElement>();
        if area.is_some_and(|area| area.selection_start() != area.selection_end()) {
            return false;
        }
        let text = self.value();
        if !text.is_empty() {
            self.remember(&text);
            self.set(String::new());
        } else if let Some(event) = &self.props.interrupt {
            self.props.send.emit(event.clone());
        }
        true
    }

    /// Handles a key press. Returns whether it was consumed, so that the browser's default must be prevented.
    fn on_key(&self, event: &KeyboardEvent) -> bool {
        let (shift, control) = (event.shift_key(), event.ctrl_key());
        match event.key().as_str() {
            "Enter" if !shift => self.submit(),
            "c" if control => return self.interrupt(),
            "l" if control => self.props.on_clear.emit(()),
            "ArrowUp" if !shift => return self.recall(true),
            "ArrowDown" if !shift => return self.recall(false),
            "Tab" if !shift => match self.completions(&self.value()).first() {
                Some(word) => self.complete(*word),
                None => return false,
            },
            _ => return false,
        }
        true
    }

    /// The line above the field: an unfinished command's continuation prompt, completions, the verb's usage, or
    /// examples.
    fn assistance(&self) -> Html {
        let (text, lang, language) = (&*self.text, self.props.lang, self.props.language);
        let open = text.ends_with('\n').then(|| (language.continuation)(text));
        if let Some(prompt) = open.flatten() {
            let unfinished = lang.say(
                "The command continues. Ctrl+C cancels it.",
                "命令还没写完。Ctrl+C 取消。",
            );
            let ends_at_empty_line = (language.continuation)(&format!("{text}\n")).is_none();
            let empty_line = lang.say(" An empty line runs it.", "输入空行则直接运行。");
            let empty_line = ends_at_empty_line.then_some(empty_line);
            return html! { <span role="status"><code>{ prompt }</code>{ " " }{ unfinished }{ empty_line }</span> };
        }
        let is_script = text.trim().contains('\n');
        if let Some(start_empty) = self.props.start_empty.clone().filter(|_| is_script) {
            let field = self.clone();
            let run = Callback::from(move |_| {
                start_empty.emit(());
                field.submit();
            });
            let note = lang.say("Run acts on what you see.", "“运行”会作用于眼前的状态。");
            return html! { <>{ button("btn small", lang.say("Start empty and run", "从空白开始并运行"), run) }<span role="status">{ note }</span></> };
        }
        let completions = self.completions(text);
        if !completions.is_empty() {
            let buttons = completions.into_iter().map(|word| {
                let field = self.clone();
                let onclick = Callback::from(move |_| field.complete(word));
                html! { <button type="button" class="btn small" title={lang.of(&word.about).to_owned()} {onclick}><code>{ word.word }</code></button> }
            });
            return html! { <><kbd>{ "Tab" }</kbd>{ for buttons }</> };
        }
        let typed = text[verb_at(text)..]
            .split_whitespace()
            .next()
            .unwrap_or_default();
        let mut verbs = language.verbs.iter().filter(|_| !text.contains('\n'));
        if let Some(verb) = verbs.find(|verb| verb.name.eq_ignore_ascii_case(typed)) {
            return html! { <span><code>{ verb.usage }</code>{ " " }{ lang.of(&verb.about) }</span> };
        }
        let starters = self.props.starters.iter().map(|starter| {
            let (field, script) = (self.clone(), starter.script.clone());
            let onclick = Callback::from(move |_| {
                if let Some(start_empty) = &field.props.start_empty
                    && field.props.is_in_the_way
                {
                    start_empty.emit(());
                }
                field.run(&script);
            });
            button("btn small", starter.label.clone(), onclick)
        });
        let examples = lang.say("Examples", "示例");
        if self.props.shared.own().setup.goals.is_empty() {
            return html! { <><span>{ examples }</span>{ for starters }</> };
        }
        // The goals are what to try here, and they act on the run that you have.
        html! {
            <details class="examples">
                <summary>{ examples }</summary>
                <div><span>{ lang.say("Each replaces your run:", "每个示例都会替换当前的运行：") }</span>{ for starters }</div>
            </details>
        }
    }
}

/// The command line.
#[component]
pub(super) fn Prompt(props: &PromptProps) -> Html {
    let lang = props.lang;
    let field = Field {
        node: use_node_ref(),
        text: use_state(String::new),
        history: use_mut_ref(History::default),
        props: props.clone(),
    };
    let limit = use_limit(0);
    // Compare by pointer: the same text may be returned twice.
    use_effect_with(props.returned.as_ref().map(Rc::as_ptr), {
        let field = field.clone();
        move |_| {
            if let Some(input) = &field.props.returned
                && field.value().is_empty()
            {
                field.set(input.text.trim_end().to_owned());
            }
        }
    });
    let oninput = {
        let (field, limit) = (field.clone(), limit.clone());
        Callback::from(move |_: InputEvent| match field.value() {
            text if limit.admits(text.len()) => field.text.set(text),
            _ => field.set((*field.text).clone()),
        })
    };
    let onkeydown = {
        let field = field.clone();
        Callback::from(move |event: KeyboardEvent| {
            if !is_composing(&event) && field.on_key(&event) {
                event.prevent_default();
            }
        })
    };
    let submit = {
        let field = field.clone();
        Callback::from(move |_| field.submit())
    };
    let rows = field.text.split('\n').take(LINES_MAX).count();
    let keys = lang.say(
        "Enter runs it, Shift+Enter adds a line, and the arrow keys recall earlier commands. Ctrl+C interrupts.",
        "Enter 运行，Shift+Enter 换行，上下方向键调出历史命令，Ctrl+C 中断。",
    );
    html! {
        <>
            <div class="assist" role="group" tabindex="0" aria-label={lang.say("Suggestions", "提示")}>{ field.assistance() }</div>
            <div class="command-line">
                <span aria-hidden="true">{ props.client.as_ref().map(|client| format!("@{client} ")) }{ props.sign }</span>
                <textarea ref={field.node.clone()} id="prompt-line" rows={rows.to_string()} aria-label={lang.say("Command", "命令")}
                    aria-description={keys} autocomplete="off" autocapitalize="off" autocorrect="off" spellcheck="false" placeholder="help"
                    data-takes-reports={(props.language.world == "transactions").then_some("")}
                    {oninput} {onkeydown} onpaste={limit.guard::<Event>()} ondrop={limit.guard::<DragEvent>()} />
                if let Some(event) = props.interrupt.clone() {
                    { button("btn small", lang.say("Stop", "停止"), props.send.reform(move |_| event.clone())) }
                }
                { button("btn small", lang.say("Run", "运行"), submit) }
            </div>
            { limit.terminal_alert(lang) }
        </>
    }
}

#[cfg(test)]
mod tests {
    use super::History;

    #[test]
    fn the_history_stops_at_its_oldest_text_and_returns_to_the_draft() {
        let mut history = History::default();
        for text in ["a", "b", "b"] {
            history.push(text);
        }
        let mut text = "draft".to_owned();
        let recalled = [true, true, true, false, false, false].map(|older| {
            let recalled = history.recall(&text, older);
            text = recalled.clone().unwrap_or(text.clone());
            recalled.unwrap_or_default()
        });
        assert_eq!(recalled, ["b", "a", "", "b", "draft", ""]);
        history.recall("draft", true);
        history.push("b");
        assert_eq!(history.texts, ["a", "b", "draft", "b"]);
    }
}
