//! The field in which you type Markdown: a block's, the title, the front matter or the whole file.
//!
//! The browser owns its text, and nothing renders for a key. So typing is as fast in a long notebook, and an input method is never disturbed.

use lesson::Lang;
use lesson::format::notebook::TEXT_MAX;
use notebook::Part;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use super::block::problem_list;
use super::desk::{Desk, desk, menu_button, on};
use super::shown::Problem;
use crate::components::{button, with_code};
use crate::lesson_page::editor::is_composing;

/// The field of a part, with the messages about it and a reminder of its syntax.
pub(super) fn view(part: Part, problems: &[Problem]) -> Html {
    let (desk, lang) = (desk(), desk().lang());
    let kind = match part {
        Part::Block(key) => desk
            .writer
            .borrow()
            .draft()
            .piece(key)
            .and_then(|it| it.fence())
            .map(|it| it.kind),
        _ => None,
    };
    let class = match part {
        Part::Title => "of-title",
        Part::Whole => "whole",
        Part::Block(_) if kind.is_none() => "of-text",
        Part::Caption(_) => "of-caption",
        _ => "fenced",
    };
    let numbering = usize::from(matches!(part, Part::Block(_)));
    html! {
        <div class={classes!("source", class)}>
            <Field {part} />
            <div role="status">{ problem_list(problems, Some(numbering), lang) }</div>
            <p class="do no-print">
                { button("btn small", lang.say("Done", "完成"), on(move |desk| desk.finish(part, false))) }
                if !matches!(part, Part::Title | Part::Caption(_)) { <span>{ with_code(hint(part, kind.as_deref(), lang)) }</span> }
            </p>
            if kind.as_deref() == Some("challenge") { { metrics(desk) } }
        </div>
    }
}

fn hint(part: Part, kind: Option<&str>, lang: Lang) -> &'static str {
    match (part, kind) {
        (Part::Whole, _) => lang.say("This is the whole file. Its download also has each cell’s output.", "这是整个文件。下载时还会带上各单元格的输出。"),
        (Part::Front, _) => lang.say(
            "`world:` is the system in which the cells run, and `seed:` decides its randomness. You can add a `subtitle:`. Readers’ answers are filed under `notebook:`, so keep that.",
            "`world:` 是单元格运行的系统，`seed:` 决定其中的随机性，还可以加 `subtitle:`。读者的答案记在 `notebook:` 名下，请不要改它。",
        ),
        (_, Some("predict")) => lang.say(
            "Each wrong `choice` needs a `feedback`. `probe:` is a command that proves the `answer:`, and `prints:` its output, in which `...` stands for any text. Delete both if no command shows the answer.",
            "每个错误的 `choice` 都要有 `feedback`。`probe:` 是用来证明 `answer:` 的命令，`prints:` 是它的英文输出，其中 `...` 代表任意文字。如果没有命令能给出答案，就删掉这两行。",
        ),
        (_, Some("challenge")) => lang.say(
            "`expect:` compares a metric after the reader’s commands, and `trace:` looks for a line of output. `limit: 3 commands` and `forbid:` restrict the answer. Your `solution:` must pass.",
            "`expect:` 在读者的命令运行之后比较一个指标，`trace:` 查找某一行输出。`limit: 3 commands` 和 `forbid:` 用来限制答案。你的 `solution:` 必须能通过。",
        ),
        (_, Some("experiment")) => lang.say(
            "The first line is the caption. `vary:` repeats a command with its values in braces, and `measure:` names a metric. You can also change these by clicking on the chart’s commands.",
            "第一行是图注。`vary:` 照抄一条命令，把取值写在花括号里；`measure:` 指定指标。也可以直接点击图表上方的命令来修改。",
        ),
        (_, Some(_)) => lang.say("Shift+Enter finishes.", "按 Shift+回车完成。"),
        (_, None) => lang.say(
            "Markdown: `## Heading`, `**bold**`, `- list`, `[text](https://…)`. Shift+Enter finishes.",
            "Markdown：`## 小标题`、`**加粗**`、`- 列表`、`[文字](https://…)`。按 Shift+回车完成。",
        ),
    }
}

fn metrics(desk: &Desk) -> Html {
    let row = |(id, name): &(String, String)| html! { <li><code>{ id }</code>{ " " }{ name }</li> };
    html! {
        <details class="no-print">
            <summary>{ desk.lang().say("Metrics for a challenge", "挑战可用的指标") }</summary>
            <ul>{ for desk.kit.metrics.iter().map(row) }</ul>
        </details>
    }
}

#[derive(PartialEq, Properties)]
struct FieldProps {
    part: Part,
}

/// A copy of the text in the parent gives the field its height.
fn fit(field: &HtmlTextAreaElement, part: Part) {
    if let Some(parent) = field.parent_element().filter(|_| part != Part::Whole) {
        parent
            .set_attribute("data-text", &field.value())
            .expect("the name is valid");
    }
}

#[component]
fn Field(&FieldProps { part }: &FieldProps) -> Html {
    let (lang, node) = (desk().lang(), use_node_ref());
    let own = node.clone();
    use_effect_with(part, move |&part| {
        if let Some(field) = own.cast::<HtmlTextAreaElement>() {
            field.set_value(&desk().writer.borrow().source(part));
            fit(&field, part);
            // Neither fails on a text area.
            let _ = match part {
                Part::Title | Part::Caption(_) => field.set_selection_start(Some(0)),
                // Anything typed after a closing fence would break it, so start at the end of its first line.
                Part::Block(_) if field.value().starts_with("```") => {
                    let text = field.value();
                    let lines = text
                        .lines()
                        .take(2)
                        .map(|it| it.encode_utf16().count() as u32 + 1);
                    let end = lines.sum::<u32>() - 1;
                    field.set_selection_range(end, end)
                }
                Part::Whole => field.set_selection_range(0, 0),
                _ => Ok(()),
            };
        }
    });
    let oninput = move |event: InputEvent| {
        let field: HtmlTextAreaElement = event.target_unchecked_into();
        fit(&field, part);
        desk().type_in(part, &field.value());
    };
    let onkeydown = move |event: KeyboardEvent| {
        let has_modifier = event.shift_key() || event.ctrl_key() || event.meta_key();
        let moves_on = match event.key().as_str() {
            _ if is_composing(&event) => return,
            "Enter"
                if matches!(part, Part::Title | Part::Caption(_))
                    || has_modifier && part != Part::Whole =>
            {
                true
            }
            "Escape" => false,
            _ => return,
        };
        event.prevent_default();
        desk().finish(part, moves_on);
    };
    let label = match part {
        Part::Title => lang.say("Title", "标题"),
        Part::Caption(_) => lang.say("What the chart shows", "图表说明了什么"),
        Part::Front => lang.say("The notebook’s settings", "笔记本的设置"),
        Part::Whole => lang.say("The whole notebook as Markdown", "整个笔记本的 Markdown"),
        Part::Block(_) | Part::Commands(_) => {
            lang.say("This block as Markdown", "这个块的 Markdown")
        }
    };
    html! {
        <div class="grows">
            <textarea ref={node} rows="1" aria-label={label} placeholder={label} data-saved="" data-paste-max={TEXT_MAX.to_string()} autocapitalize="off" spellcheck="false" {oninput} {onkeydown} />
        </div>
    }
}

impl Desk {
    /// Closes a field, and gives the focus to its block or to the next.
    fn finish(&'static self, part: Part, moves_on: bool) {
        // A text may become several pieces, or none.
        let following = |key| {
            let writer = self.writer.borrow();
            let next = writer
                .draft()
                .position(key)
                .and_then(|at| writer.draft().pieces.get(at + 1));
            next.map(|it| it.key)
        };
        let next = part.key().and_then(following);
        let own = self.edit(|writer| {
            let draft = writer.draft();
            let end = next
                .and_then(|key| draft.position(key))
                .unwrap_or(draft.pieces.len());
            end.checked_sub(1).map(|at| draft.pieces[at].key)
        });
        match (part, own) {
            (Part::Title, _) if moves_on => _ = self.move_on(None),
            (Part::Front, _) => self.focus(".writing .settings"),
            (Part::Whole, _) => self.focus(".notebook-bar .markdown"),
            (Part::Block(_), Some(key)) if moves_on => _ = self.move_on(Some(key)),
            (Part::Block(_) | Part::Caption(_), Some(key)) => self.focus(menu_button(key)),
            _ => self.focus(".writing .title"),
        }
    }
}
