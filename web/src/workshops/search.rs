//! The playground's tool: indexes and searches the learner's own text, pasted or from a file.

use charts::grouped;
use postings_world::search::{Command, Format, SearchWorld, TEXT_MAX};
use shell::{WorkshopInput, confirm};
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::site::all_work::text_of;
use crate::strings::Lang;

/// The name of the index, and the prefix of its document IDs.
const NAME: &str = "mine";

/// Renders the text area and the search form.
pub(crate) fn draw(workshop: &WorkshopInput<SearchWorld>) -> Html {
    let lang = workshop.page.lang;
    let log = &workshop.branch.log()[..workshop.position];
    let is_there = log.iter().any(|entry| {
        matches!(&entry.command, Command::Text { name, .. } | Command::Records { name, .. } if name == NAME)
            && entry.outcome.is_ok()
    });
    html! {
        <details class="workshop folded needs-script no-print">
            <summary>{ lang.say("Add your documents", "添加自己的文档") }</summary>
            <CustomText {lang} {is_there} act={workshop.act.clone()} />
        </details>
    }
}

/// Properties of [`CustomText`].
#[derive(Clone, Debug, PartialEq, Properties)]
struct CustomTextProps {
    lang: Lang,
    /// Whether the learner's text is indexed at the current position.
    is_there: bool,
    act: Callback<String>,
}

/// A text area that is read only on request, so that a megabyte is not copied at every keystroke.
#[component]
fn CustomText(
    CustomTextProps {
        lang,
        is_there,
        act,
    }: &CustomTextProps,
) -> Html {
    let lang = *lang;
    let (text, words) = (use_node_ref(), use_node_ref());
    // The result of the last click: the size of the indexed text, or why it was rejected.
    let outcome = use_state(|| None::<Result<TextSize, TextError>>);
    let index = {
        let (act, text, outcome) = (act.clone(), text.clone(), outcome.setter());
        Callback::from(move |_: MouseEvent| {
            let Some(area) = text.cast::<web_sys::HtmlTextAreaElement>() else {
                return;
            };
            let value = area.value();
            let size = TextSize::of(&value);
            if let Some(refused) = size.refused() {
                outcome.set(Some(Err(refused)));
                return;
            }
            act.emit(format!("index {NAME}"));
            act.emit(index_command(value));
            // The run holds the text now, so `web/js/page/unsaved.js` need not guard it. This fails only for an invalid name.
            let _ = area.remove_attribute("data-edited");
            outcome.set(Some(Ok(size)));
        })
    };
    let onchange = {
        let (text, outcome) = (text.clone(), outcome.setter());
        Callback::from(move |event: Event| {
            let input: web_sys::HtmlInputElement = event.target_unchecked_into();
            let Some(file) = input.files().and_then(|files| files.get(0)) else {
                return;
            };
            let (text, outcome) = (text.clone(), outcome.clone());
            spawn_local(async move {
                // Reject an oversized file without reading it.
                let bytes = file.size() as usize;
                if bytes > TEXT_MAX {
                    outcome.set(Some(Err(TextError::TooLong(bytes))));
                } else if let Some(area) = text.cast::<web_sys::HtmlTextAreaElement>() {
                    match text_of(&file).await {
                        Ok(_) if !may_replace(&area, lang) => {}
                        Ok(read) => {
                            area.set_value(&read);
                            outcome.set(None);
                        }
                        Err(_) => outcome.set(Some(Err(TextError::NotUtf8))),
                    }
                }
                // So that the same file can be chosen again.
                input.set_value("");
            });
        })
    };
    let search = |how: &'static str| {
        let (act, words) = (act.clone(), words.clone());
        Callback::from(move |_: MouseEvent| find(&act, &words, how))
    };
    let onkeydown = {
        let (act, words) = (act.clone(), words.clone());
        Callback::from(move |event: KeyboardEvent| {
            // Keep typing from triggering the player's keyboard shortcuts.
            event.stop_propagation();
            if event.key() == "Enter" {
                event.prevent_default();
                find(&act, &words, "phrase");
            }
        })
    };
    html! {
        <section aria-labelledby="own-text-name">
            <h3 id="own-text-name">{ lang.say("Search your own text", "搜索自己的文本") }</h3>
            <p>{ lang.say(
                "Paste text or open a file, up to 1 MB of UTF-8. Each line becomes a document; lines over 1,000 characters are split. CSV with a header and JSON lines keep their fields. The text stays in this browser, and is saved only once you index it. Above 8 KB, share the run as a file instead of a link.",
                "粘贴文本或打开文件：一行是一篇文档，超过 1,000 字的行会分成几篇；带表头的 CSV 和 JSON Lines 会保留字段。最多 1 MB（UTF-8）。文本不会离开这个浏览器，建立索引后才会保存；超过 8 KB 时，分享要存成文件，不能用链接。",
            ) }</p>
            <textarea ref={text} class="own-text" rows="6" data-paste-max={TEXT_MAX.to_string()} spellcheck="false" autocomplete="off" aria-label={lang.say("Your text", "你的文本")}
                onkeydown={Callback::from(|event: KeyboardEvent| event.stop_propagation())} />
            <div class="do">
                <button type="button" class="btn" onclick={index}>{ lang.say("Index it", "建立索引") }</button>
                <label class="btn text file">{ lang.say("Open a file", "打开文件") }<input type="file" {onchange} /></label>
            </div>
            <div role="status">
                { match &*outcome {
                    None => html! {},
                    Some(Ok(size)) => html! { <p>{ indexed_message(*size, lang) }</p> },
                    Some(Err(why)) => html! { <p class="refusal">{ refused(*why, lang) }</p> },
                } }
            </div>
            if *is_there {
                <div class="do">
                    <input ref={words.clone()} class="own-words" type="text" aria-label={lang.say("Search your text", "在其中搜索")} placeholder={lang.say("search your text", "在其中搜索")} {onkeydown} />
                    <button type="button" class="btn" onclick={search("phrase")}>{ lang.say("As a phrase", "按短语") }</button>
                    <button type="button" class="btn text" onclick={search("all")}>{ lang.say("All words", "含全部词") }</button>
                </div>
            }
        </section>
    }
}

/// Asks before a file replaces typed text that is not indexed.
fn may_replace(area: &web_sys::HtmlTextAreaElement, lang: Lang) -> bool {
    let question = lang.say(
        "Replace your text with this file?",
        "用这个文件替换你输入的文本？",
    );
    !area.has_attribute("data-edited") || area.text_length() == 0 || confirm(question)
}

fn find(act: &Callback<String>, words: &NodeRef, how: &str) {
    let wanted = words
        .cast::<web_sys::HtmlInputElement>()
        .map(|input| input.value());
    let wanted = wanted.unwrap_or_default();
    let wanted: Vec<&str> = wanted.split_whitespace().collect();
    if !wanted.is_empty() {
        act.emit(format!("find {how} {}", wanted.join(" ")));
    }
}

/// The command that indexes a text, as records if it is CSV or JSON. Its delimiter differs from every line of the text.
fn index_command(text: String) -> String {
    let lines: Vec<&str> = text.lines().collect();
    let lines = lines.join("\n");
    let format = Format::of(&lines);
    let name = NAME.to_owned();
    let command = match format {
        Some(format) => Command::Records {
            name,
            format,
            lines,
        },
        None => Command::Text { name, lines },
    };
    command.to_string()
}

/// The size of a text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct TextSize {
    bytes: usize,
    /// The number of non-blank lines.
    lines: usize,
}

/// Why a text was rejected.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum TextError {
    Empty,
    /// The text exceeds the limit. Holds its size in bytes.
    TooLong(usize),
    NotUtf8,
}

impl TextSize {
    fn refused(self) -> Option<TextError> {
        match self {
            TextSize { lines: 0, .. } => Some(TextError::Empty),
            TextSize { bytes, .. } if bytes > TEXT_MAX => Some(TextError::TooLong(bytes)),
            _ => None,
        }
    }

    fn of(text: &str) -> TextSize {
        TextSize {
            bytes: text.len(),
            lines: text.lines().filter(|line| !line.trim().is_empty()).count(),
        }
    }
}

fn indexed_message(size: TextSize, lang: Lang) -> String {
    let (bytes, lines) = (grouped(size.bytes as u64), grouped(size.lines as u64));
    lang.say(
        format!("Indexed {lines} lines, {bytes} bytes. The stage shows their terms."),
        format!("已为 {lines} 行、{bytes} 字节建立索引，词项在舞台上。"),
    )
}

fn refused(why: TextError, lang: Lang) -> String {
    match why {
        TextError::Empty => lang
            .say("There is no text yet.", "还没有文本。")
            .to_string(),
        TextError::NotUtf8 => lang
            .say(
                "This file is not UTF-8 text. Save it as UTF-8 and open it again.",
                "这个文件不是 UTF-8 文本。请另存为 UTF-8 再打开。",
            )
            .to_string(),
        TextError::TooLong(bytes) => {
            let (bytes, most) = (grouped(bytes as u64), grouped(TEXT_MAX as u64));
            lang.say(
                format!(
                    "This text has {bytes} bytes; the limit is {most} (1 MB). Nothing was changed."
                ),
                format!("这段文本有 {bytes} 字节，最多 {most} 字节（1 MB）。没有做任何改动。"),
            )
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use lesson::World;

    #[test]
    fn any_text_becomes_one_command_that_reads_back() {
        for text in ["one\ntwo", "EOF\nEOF1\r\nthree", "  只有一行", "a\n\n\nb\n"] {
            let line = index_command(text.to_string());
            let command: Command = line.parse().expect("a command of the world");
            assert_eq!(command.to_string(), line);
            let whole = 0..line.len();
            assert_eq!(SearchWorld::commands(&line), [whole]);
            let documents = SearchWorld::new(1).apply(&command).expect("texts fit");
            assert_eq!(
                documents[0].to_string(),
                format!(
                    "{} document{}",
                    TextSize::of(text).lines,
                    if TextSize::of(text).lines == 1 {
                        ""
                    } else {
                        "s"
                    }
                )
            );
        }
    }

    #[test]
    fn a_text_that_is_too_long_is_told_with_its_size_in_both_languages() {
        let size = TextSize {
            bytes: 1_234_567,
            lines: 9,
        };
        let why = size.refused().expect("it is too long");
        for lang in Lang::ALL {
            let told = refused(why, lang).replace(',', "");
            assert!(
                told.contains("1234567") && told.contains("1000000"),
                "{told}"
            );
        }
    }
}
