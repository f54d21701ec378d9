//! A side's shuffle program: a built-in one, which becomes the learner's own at the first keystroke.

use std::cell::RefCell;

use shell::confirm;
use shuffle_world::script::{Fix, ScriptError, go_source};
use web_sys::{Blob, HtmlSelectElement, HtmlTextAreaElement};
use yew::prelude::*;

use super::findings::Offer;
use super::names;
use super::selection::{SelectionButtons, reveal};
use super::settings::{Settings, built_in};
use crate::components::with_code;
use crate::strings::Lang;
use crate::worker::ShuffleUnderTest;

const REPLACES: [&str; 2] = [
    "This replaces the program that you wrote here earlier. Continue?",
    "这会替换你之前在这里写的程序。要继续吗？",
];

/// Properties of [`Editor`].
#[derive(Clone, Debug, PartialEq, Properties)]
pub(crate) struct EditorProps {
    /// The language.
    pub lang: Lang,
    pub settings: Settings,
    /// 0 for A, 1 for B.
    pub side: usize,
    /// Whether the program came with a link.
    pub theirs: bool,
    /// The error that its last run found.
    pub mistake: Option<ScriptError>,
    /// The first and last line of the code that it judged.
    pub judged: Option<[usize; 2]>,
    /// Whether to mark and offer to fix a known mistake. Before a run, that would give the verdict away.
    pub offers_fix: bool,
    /// Runs a side with another part of its text selected.
    pub accept: Callback<(usize, Offer)>,
    /// Called with new settings.
    pub change: Callback<Settings>,
    /// Starts a run.
    pub start: Callback<()>,
    /// Takes a paste that is a program's output, in place of the editor.
    #[prop_or_default]
    pub on_output: Option<Callback<Blob>>,
}

/// The shuffle selector, and the selected shuffle's source.
#[component]
pub(crate) fn Editor(props: &EditorProps) -> Html {
    let EditorProps {
        lang,
        settings,
        side,
        theirs,
        mistake,
        judged,
        offers_fix,
        accept,
        change,
        start,
        on_output,
    } = props;
    let (lang, side) = (*lang, *side);
    let what = &settings.programs[side];
    let name = lang.say(["Shuffle", "Compare with"], ["洗牌", "对照"])[side];
    let area = use_node_ref();
    let frame = use_node_ref();
    let notable = mistake.as_ref().map(|error| [error.line; 2]).or(*judged);
    use_effect_with((frame.clone(), notable), |(frame, notable)| {
        if let Some(lines) = *notable {
            reveal(frame, lines);
        }
    });
    let change = {
        let settings = settings.clone();
        change.reform(move |what: ShuffleUnderTest| {
            let mut settings = settings.clone();
            settings.programs[side] = what;
            settings
        })
    };
    // The learner's text, kept while a built-in shuffle is selected, and the built-in source that it started from.
    let written = use_mut_ref(|| None::<String>);
    let original = use_mut_ref(|| None::<String>);

    let choose = {
        let (change, written, settings) = (change.clone(), written.clone(), settings.clone());
        let original = original.clone();
        Callback::from(move |event: Event| {
            // It may have come from the address.
            if let ShuffleUnderTest::Program(text) = &settings.programs[side]
                && original.borrow().as_ref() != Some(text)
            {
                *written.borrow_mut() = Some(text.clone());
            }
            let select: HtmlSelectElement = event.target_unchecked_into();
            let index = select.selected_index();
            change.emit(match usize::try_from(index) {
                Ok(index) if index < balance::shuffle::NAMES.len() => built_in(index),
                _ => {
                    let text = as_program(&settings, side);
                    let own = written.borrow().clone();
                    original.borrow_mut().get_or_insert(text.clone());
                    ShuffleUnderTest::Program(own.unwrap_or(text))
                }
            });
        })
    };
    let edit = {
        let (change, written) = (change.clone(), written.clone());
        Callback::from(move |text: String| {
            *written.borrow_mut() = Some(text.clone());
            change.emit(ShuffleUnderTest::Program(text));
        })
    };
    let (text, is_built_in) = match what {
        ShuffleUnderTest::Shuffle(_) => (as_program(settings, side), true),
        ShuffleUnderTest::Program(text) => (text.clone(), false),
    };
    // The address holds only the selected program.
    let is_hidden = is_built_in && is_own(&written, &original);
    // Changes the text. A built-in shuffle becomes the learner's own program, in place of any earlier one.
    let write = {
        let (edit, original, area, before) =
            (edit.clone(), original.clone(), area.clone(), text.clone());
        Callback::from(move |text: String| {
            if is_hidden && !confirm(lang.of::<&str>(&REPLACES)) {
                if let Some(area) = area.cast::<HtmlTextAreaElement>() {
                    area.set_value(&before);
                }
                return;
            }
            if is_built_in {
                *original.borrow_mut() = Some(before.clone());
            }
            edit.emit(text);
        })
    };
    let oninput = write
        .reform(|event: InputEvent| event.target_unchecked_into::<HtmlTextAreaElement>().value());
    let onkeydown = {
        let start = start.clone();
        Callback::from(move |event: KeyboardEvent| {
            if event.key() == "Enter" && (event.ctrl_key() || event.meta_key()) {
                event.prevent_default();
                start.emit(());
            }
        })
    };
    let onpaste = on_output.clone().map(|on_output| {
        Callback::from(move |event: Event| {
            if let Some(file) = super::output::in_paste(&event, is_built_in) {
                event.prevent_default();
                on_output.emit(file);
            }
        })
    });
    let is_fair =
        (settings.shuffle(side)).is_some_and(|shuffle| names::is_fair(shuffle, settings.n));
    let mend = Fix::of(&text).filter(|_| !is_fair && *offers_fix);
    let lines = text.split('\n').count();
    let wrong = (mistake.as_ref().map(|error| (error.line, error.line)))
        .or(mend.map(|mend| (mend.first, mend.last)));
    // A mark on all of the text would say nothing.
    let judged = judged.filter(|part| mistake.is_none() && *part != [1, text.lines().count()]);
    let said = ["said-A", "said-B"][side];
    let original = original
        .borrow()
        .clone()
        .unwrap_or_else(|| as_program(settings, side));
    html! {
        <section class="program" data-unsaved={is_hidden.then_some("")}>
            <header>
                <h2>{ name }</h2>
                <select onchange={choose} aria-label={name}>
                    { for (0..balance::shuffle::NAMES.len()).map(|index| {
                        let choice = built_in(index);
                        html! { <option selected={choice == *what} value={balance::shuffle::NAMES[index]}>{ names::name(&choice, false, lang) }</option> }
                    }) }
                    <option selected={!is_built_in} value="program">{ names::name(&ShuffleUnderTest::Program(String::new()), *theirs, lang) }</option>
                </select>
                if let Some(mend) = mend { <FixButton {lang} {mend} text={text.clone()} take={write} /> }
            </header>
            <div ref={frame} class={classes!("editor", mistake.is_some().then_some("bad"))}>
                <LineNumbers {lines} {wrong} {judged} />
                <div class="coloured"><div>
                <pre aria-hidden="true"><code>{ shell::coloured_go(&text) }{ "\n" }</code></pre>
                <textarea ref={area.clone()} rows={lines.to_string()} data-saved={(text.len() <= shuffle_world::script::LENGTH).then_some("")} value={text.clone()} {oninput} {onkeydown} {onpaste} spellcheck="false" autocapitalize="off" autocomplete="off"
                    wrap="off" data-paste-max={shuffle_world::script::LENGTH.to_string()} aria-label={name}
                    aria-invalid={mistake.is_some().then_some("true")} aria-describedby={said} />
                </div></div>
            </div>
            if !is_built_in {
                <p class="exports">
                    <SelectionButtons {lang} text={text.clone()} area={area.clone()} judge={accept.reform(move |text| (side, Offer::Text(text)))} />
                    <RestoreButton {lang} text={text.clone()} {original} {edit} />
                </p>
            }
            <div class="why" id={said}>
                if text.len() > shuffle_world::script::LENGTH {
                    <p class="refusal">{ lang.say("A program may have 20,000 bytes. Shorten this one, or it will neither run nor be kept in the address.", "程序最多 20,000 字节。请缩短它，否则既不能运行，也不会保存在网址里。") }</p>
                }
                if let Some(error) = mistake {
                    <ErrorMessage {lang} mistake={error.clone()} text={text.clone()} {area} />
                } else if is_built_in {
                    <p>{ with_code(variables(settings.shuffle(side), lang)) }</p>
                } else {
                    <p>{ names::sentence(settings, side, *theirs, lang) }{ for judged.map(|lines| judged_sentence(lines, lang)) }</p>
                }
            </div>
            if side == 1 { <LanguageReference {lang} /> }
        </section>
    }
}

fn variables(shuffle: Option<balance::Shuffle>, lang: Lang) -> &'static str {
    match shuffle {
        Some(balance::Shuffle::TwoRandom { .. }) => lang.say(
            "`a` is the list, `n` its length, `k` the number of swaps.",
            "`a` 是列表，`n` 是它的长度，`k` 是交换次数。",
        ),
        _ => lang.say(
            "`a` is the list, and `n` its length.",
            "`a` 是列表，`n` 是它的长度。",
        ),
    }
}

fn judged_sentence([first, last]: [usize; 2], lang: Lang) -> String {
    if first == last {
        lesson::say!(lang, " Line {first} is judged.", "评判的是第 {first} 行。")
    } else {
        lesson::say!(
            lang,
            " Lines {first} to {last} are judged.",
            "评判的是第 {first} 至 {last} 行。"
        )
    }
}

/// Whether the learner has written more than a built-in shuffle's source, or its fix.
fn is_own(written: &RefCell<Option<String>>, original: &RefCell<Option<String>>) -> bool {
    let original = original.borrow().clone().unwrap_or_default();
    let fixed = Fix::of(&original).map(|fix| fix.apply(&original));
    let written = written.borrow();
    *written != fixed && written.as_ref().is_some_and(|text| *text != original)
}

/// The source of the selected built-in shuffle. For a custom program, that of the biased random-swaps shuffle, as a
/// starting point.
fn as_program(settings: &Settings, side: usize) -> String {
    let shuffle = settings
        .shuffle(side)
        .unwrap_or(balance::Shuffle::TwoRandom { swaps: settings.k });
    // B stays in Rhai, as stored links show it.
    [go_source, shuffle_world::script::of_shuffle][side](shuffle).to_owned()
}

#[derive(Clone, Debug, PartialEq, Properties)]
struct LineNumbersProps {
    lines: usize,
    /// The first and last faulty line.
    wrong: Option<(usize, usize)>,
    judged: Option<[usize; 2]>,
}

/// A program's line numbers.
#[component]
fn LineNumbers(
    LineNumbersProps {
        lines,
        wrong,
        judged,
    }: &LineNumbersProps,
) -> Html {
    let is_judged = |line| judged.is_some_and(|[first, last]| (first..=last).contains(&line));
    let is_wrong = |line| wrong.is_some_and(|(first, last)| (first..=last).contains(&line));
    html! {
        <div class="nos" aria-hidden="true">
            { for (1..=*lines).map(|line| html! { <span class={classes!(is_wrong(line).then_some("hl"), is_judged(line).then_some("is-judged"))}>{ line }</span> }) }
        </div>
    }
}

#[derive(Clone, Debug, PartialEq, Properties)]
struct FixButtonProps {
    lang: Lang,
    mend: Fix,
    text: String,
    take: Callback<String>,
}

/// A button that applies the fix that makes the program fair.
#[component]
fn FixButton(
    FixButtonProps {
        lang,
        mend,
        text,
        take,
    }: &FixButtonProps,
) -> Html {
    let Fix { first, last, .. } = *mend;
    let words = match first == last {
        true => lang.say(format!("Fix line {first}"), format!("修复第 {first} 行")),
        false => lang.say(
            format!("Fix lines {first} to {last}"),
            format!("修复第 {first} 至 {last} 行"),
        ),
    };
    let mended = mend.apply(text);
    let take = take.clone();
    html! { <button class="btn text small" type="button" onclick={move |_| take.emit(mended.clone())}>{ words }</button> }
}

#[derive(Clone, Debug, PartialEq, Properties)]
struct LanguageReferenceProps {
    lang: Lang,
}

#[component]
fn LanguageReference(&LanguageReferenceProps { lang }: &LanguageReferenceProps) -> Html {
    html! {
        <details class="language">
            <summary>{ lang.say("What you can paste", "可以粘贴什么") }</summary>
            <p>{ lang.say(
                "In Go or JavaScript, paste a bare loop, a function, a method, a whole file or a Markdown fence. A bare loop gets a list of any name, its length n, and k from the settings. Go can draw from math/rand, math/rand/v2 and crypto/rand. JavaScript runs in a sandbox, which may not load offline, and gets trials instead of a proof.",
                "可以粘贴 Go 或 JavaScript 的循环、函数、方法、整个文件或 Markdown 代码块。单独的循环可以使用一个列表（名字不限）、它的长度 n 和设置中的 k。Go 可以使用 math/rand、math/rand/v2 和 crypto/rand。JavaScript 在沙箱中运行（离线时可能无法载入），只做试验，不做证明。",
            ) }</p>
            <p>{ lang.say("You can also use the script language Rhai, as the examples in this field do:", "也可以像这个编辑框里的示例那样，使用脚本语言 Rhai：") }</p>
            <dl>
                <dt><code>{ "a" }</code></dt><dd>{ lang.say("the list: 0, 1, .., n−1 at first; what it holds at the end is the result", "列表：开始时是 0, 1, .., n−1，结束时的内容就是结果") }</dd>
                <dt><code>{ "n" }</code>{ ", " }<code>{ "k" }</code></dt><dd>{ lang.say("its length, and the number of swaps in the settings", "列表长度，和设置中的交换次数") }</dd>
                <dt><code>{ "rand(m)" }</code></dt><dd>{ lang.say("a number from 0 to m−1; rand(lo, hi) is from lo to hi−1", "0 到 m−1 的随机数；rand(lo, hi) 是 lo 到 hi−1") }</dd>
                <dt><code>{ "swap(a, i, j)" }</code></dt><dd>{ lang.say("swaps two positions", "交换两个位置") }</dd>
                <dt><code>{ "a[i]" }</code></dt><dd>{ lang.say("also insert, remove, push, pop, reverse, len, sort(a, comparator)", "还有 insert、remove、push、pop、reverse、len、sort(a, 比较函数)") }</dd>
                <dt><code>{ "for i in 0..n { }" }</code></dt><dd>{ lang.say("backwards: for i in range(n - 1, 0, -1); also while, loop, if, let, fn", "倒着数：for i in range(n - 1, 0, -1)；还有 while、loop、if、let、fn") }</dd>
            </dl>
            <p>{ lang.say("Ctrl+Enter runs the program. Infinite loops are stopped.", "Ctrl+Enter 运行。停不下来的程序会被停止。") }</p>
        </details>
    }
}

#[derive(Clone, Debug, PartialEq, Properties)]
struct RestoreButtonProps {
    lang: Lang,
    text: String,
    original: String,
    edit: Callback<String>,
}

/// A button that restores the original program. The learner's version is kept, and the same button brings it back.
#[component]
fn RestoreButton(
    RestoreButtonProps {
        lang,
        text,
        original,
        edit,
    }: &RestoreButtonProps,
) -> Html {
    let aside = use_state(|| None::<String>);
    let (words, after) = match (&*aside, text == original) {
        (_, false) => (lang.say("Restore original", "恢复原文"), original),
        (Some(mine), true) => (lang.say("Restore my version", "恢复我的版本"), mine),
        (None, true) => return html! {},
    };
    let onclick = {
        let (aside, edit, text, after) = (aside.clone(), edit.clone(), text.clone(), after.clone());
        Callback::from(move |_: MouseEvent| {
            aside.set(Some(text.clone()));
            edit.emit(after.clone());
        })
    };
    html! { <button class="btn text small" type="button" data-unsaved={(text == original).then_some("")} {onclick}>{ words }</button> }
}

#[derive(Clone, Debug, PartialEq, Properties)]
struct ErrorMessageProps {
    lang: Lang,
    mistake: ScriptError,
    text: String,
    area: NodeRef,
}

/// A program's error and its position. Clicking the position moves the cursor there.
#[component]
fn ErrorMessage(
    ErrorMessageProps {
        lang,
        mistake: error,
        text,
        area,
    }: &ErrorMessageProps,
) -> Html {
    let go = {
        let (area, at) = (area.clone(), utf16_offset(text, error.line, error.column));
        Callback::from(move |_: MouseEvent| {
            if let Some(area) = area.cast::<HtmlTextAreaElement>() {
                // If focusing or selecting fails, the editor is left unchanged.
                let _ = area.focus();
                let _ = area.set_selection_range(at, at);
            }
        })
    };
    let ScriptError {
        line,
        column,
        en,
        zh,
    } = error;
    html! {
        <p class="error" role="alert">
            <button class="where" type="button" onclick={go}>{ lang.say(format!("Line {line}, column {column}"), format!("第 {line} 行第 {column} 列")) }</button>
            { lang.say(": ", "：") }{ lang.say(en, zh) }{ lang.say(".", "。") }
        </p>
    }
}

/// Converts a line and column to an offset in UTF-16 code units, which browsers use.
fn utf16_offset(text: &str, line: usize, column: usize) -> u32 {
    let before: usize = text
        .split_inclusive('\n')
        .take(line.saturating_sub(1))
        .map(|line| line.encode_utf16().count())
        .sum();
    let within: usize = text
        .split('\n')
        .nth(line.saturating_sub(1))
        .unwrap_or_default()
        .chars()
        .take(column.saturating_sub(1))
        .map(char::len_utf16)
        .sum();
    (before + within) as u32
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_mistake_is_found_in_the_text() {
        let text = "let 中 = 1;\nswp(a);\n";
        assert_eq!(utf16_offset(text, 1, 5), 4);
        assert_eq!(utf16_offset(text, 2, 1), 11);
        assert_eq!(utf16_offset(text, 2, 4), 14);
        assert_eq!(utf16_offset(text, 99, 9), 19);
    }
}
