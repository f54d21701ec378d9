//! The frame of an exercise, in the article and as the workbench.

use std::rc::Rc;

use lesson::exercise::Report;
use lesson::say;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use super::TOOLS;
use super::editor::{self, CodeEditor, LineMark, MarkKind, Marks};
use super::pane::PaneProps;
use super::skipping::Skipping;
use super::window::{self, find};
use crate::components::{Icon, button, download, icon, show_notice};
use crate::lesson_page::article::judges::still_compiling;
use crate::lesson_page::dom::focus;
use crate::optional;
use crate::strings::Lang;

/// In such a window, a click into the editor opens the workbench.
const WIDE: &str = "(min-width: 1100px)";

/// The parts of an exercise that depend on the model.
#[derive(Clone, PartialEq, Properties)]
pub(super) struct BenchProps {
    pub id: AttrValue,
    pub name: AttrValue,
    /// The inputs of the right side, whose marks and line this component fills in.
    pub pane: PaneProps,
    /// The links to the lesson's exercises.
    pub tabs: Html,
    pub goal: Html,
    /// The prose between the exercise and its section's heading.
    pub rules: Html,
    /// Whether the code has ever been checked. Until then, the task gets more room.
    pub is_tried: bool,
    /// Why the solution works, once the exercise is solved.
    pub explanation: Html,
    /// Hints and our solution.
    pub help: Html,
    /// How many hints are shown, and the button for the next.
    pub hints: (usize, Html),
    /// `None` unless the exercise continues another.
    pub skipping: Option<Skipping>,
    /// The buttons after Check that both the article and the workbench have.
    pub buttons: Html,
    pub versions: Html,
    /// The verdict in the article, and in the workbench.
    pub verdicts: [Html; 2],
    /// Whether the report is about the code as it is now.
    pub is_report_current: bool,
    pub on_edit: Callback<String>,
}

#[component]
pub(super) fn Bench(props: &BenchProps) -> Html {
    let BenchProps { id, pane, .. } = props;
    let lang = pane.lang;
    let frame = use_node_ref();
    let is_open = window::use_is_open(id.clone());
    let is_loaded = use_part(is_open);
    let run_marks = use_state_eq(Marks::default);
    let asked_line = use_state(|| (None, 0));
    let wants_tall_task = use_state(|| None);
    let redraw = use_force_update();
    let skipping = props.skipping.as_ref();
    let is_folded = is_open && skipping.is_some_and(|skipping| skipping.is_folded(&frame));
    use_modal(frame.clone(), is_open);
    use_verdict_in_sight(
        frame.clone(),
        is_open && is_loaded,
        pane.report.as_ref().map(Rc::as_ptr),
    );
    use_latest_hint(frame.clone(), props.hints.0);
    let on_check = {
        let id = id.clone();
        pane.on_check.reform(move |()| window::open(&id))
    };
    let tools = TOOLS.get().filter(|_| is_open && is_loaded && !is_folded);
    let on_line = tools.map(|_| {
        let asked_line = asked_line.clone();
        Callback::from(move |line| asked_line.set((Some(line), asked_line.1 + 1)))
    });
    let report = pane.report.as_deref().filter(|_| props.is_report_current);
    let marks = with_report(tools.map(|_| &*run_marks), report, lang);
    let on_click = {
        let id = id.clone();
        Callback::from(move |()| {
            let wide = gloo::utils::window().match_media(WIDE).ok().flatten();
            if !is_open && wide.is_some_and(|query| query.matches()) {
                window::open(&id);
            }
        })
    };
    let format = {
        let (frame, on_edit) = (frame.clone(), props.on_edit.clone());
        Callback::from(move |_| editor::format(&frame, &on_edit))
    };
    let download = tools.map(|tools| {
        let (name, code) = (pane.exercise.clone(), pane.code.clone());
        let label = lang.say("Download with tests", "下载代码和测试");
        button(
            "btn text small",
            label,
            Callback::from(move |_| (tools.download)(lang, &name, &code)),
        )
    });
    let name = &props.name;
    let values = tools.map(|_| run_marks.running_values(lang).unwrap_or_default());
    let cell = html! {
        <div class="cell">
            <CodeEditor text={pane.code.clone()} label={say!(lang, "Your Go code: {name}", "你的 Go 代码：{name}")}
                {lang} {marks} {on_line} {on_click} on_edit={props.on_edit.clone()} on_check={on_check.clone()} />
            // A screen reader gets the caption instead.
            if let Some(values) = values { <p class="bench-values" aria-hidden="true">{ values }</p> }
            <div class="do needs-script no-print">
                <button type="button" class="btn solid small check" onclick={on_check.reform(|_| ())}>
                    { lang.say("Check", "检查") }<kbd class="wide-only">{ "ctrl ⏎" }</kbd>
                </button>
                if is_open {
                    { button("btn text small", lang.say("Format", "格式化"), format) }
                    { props.hints.1.clone() }
                } else {
                    { button("btn small open-bench", lang.say("Open the editor", "打开编辑器"), window::opener(id)) }
                    { download_button(pane) }
                }
                { props.buttons.clone() }
                if let Some(download) = download { { download } }
            </div>
            { props.versions.clone() }
        </div>
    };
    let code = match skipping {
        Some(skipping) => skipping.view(cell, is_folded, lang, redraw),
        None => cell,
    };
    let set_marks = run_marks.setter();
    let run = tools.map(|tools| {
        (tools.pane)(PaneProps {
            asked_line: *asked_line,
            on_marks: Callback::from(move |marks| set_marks.set(marks)),
            ..pane.clone()
        })
    });
    let label = say!(lang, "Editor: {name}", "编辑器：{name}");
    html! {
        <div ref={frame} class={classes!("bench", is_open.then_some("open"))} role={is_open.then_some("dialog")}
            aria-label={is_open.then_some(label)} tabindex={is_open.then_some("-1")}>
            if is_open { { head(props.tabs.clone(), lang) } }
            <div class="bench-main">
                { task(props, is_open, wants_tall_task) }
                <div class="bench-code">{ code }</div>
            </div>
            <div class="bench-side">
                <div class="bench-verdict" role="status">
                    if is_folded {
                        <p>{ lang.say("Once there is code in the editor, you can watch it run here.", "编辑器里有了代码之后，就能在这里看它运行。") }</p>
                    } else if is_open && TOOLS.get().is_none() {
                        <p>{ still_compiling(lang) }</p>
                    } else {
                        { props.verdicts[usize::from(is_open)].clone() }
                    }
                    if is_open { { props.explanation.clone() } }
                </div>
                if let Some(run) = run { { run } }
            </div>
            if !is_open { { props.explanation.clone() }{ props.help.clone() } }
        </div>
    }
}

fn download_button(pane: &PaneProps) -> Html {
    let name = pane.exercise.replace('-', "_");
    let text = format!("{}\n", pane.code.trim_end());
    let save = Callback::from(move |_| {
        if download::save(&format!("{name}.go"), "text/x-go", &text).is_err() {
            show_notice(|lang| lang.say("The download failed.", "下载失败。"));
        }
    });
    button("btn text small", pane.lang.say("Download", "下载"), save)
}

fn head(tabs: Html, lang: Lang) -> Html {
    html! {
        <div class="bench-head no-print">
            <button type="button" class="btn text small back" onclick={|_| window::close()}>
                { icon(Icon::Back) }{ lang.say("Back to the lesson", "返回课程") }
            </button>
            { tabs }
        </div>
    }
}

fn task(props: &BenchProps, is_open: bool, wants_tall: UseStateHandle<Option<bool>>) -> Html {
    let lang = props.pane.lang;
    if !is_open {
        return props.goal.clone();
    }
    let is_tall = wants_tall.unwrap_or(!props.is_tried);
    let label = if is_tall {
        lang.say("Shrink", "缩小")
    } else {
        lang.say("Enlarge", "放大")
    };
    let resize = Callback::from(move |_| wants_tall.set(Some(!is_tall)));
    html! {
        <details class={classes!("bench-task", is_tall.then_some("tall"))} open=true>
            <summary>{ lang.say("Task", "题目") }</summary>
            if props.is_tried { { button("btn text small", label, resize) } }
            <div tabindex="0" role="group" aria-label={lang.say("The task and its rules", "题目和规则")}>
                { props.goal.clone() }
                { props.rules.clone() }
                { props.help.clone() }
            </div>
        </details>
    }
}

/// The run's marks, followed by those of a report. The first mark of a line counts.
fn with_report(run: Option<&Marks>, report: Option<&Report>, lang: Lang) -> Marks {
    let run = run.cloned().unwrap_or_default();
    let mut lines = run.lines.to_vec();
    let judged = report.map_or(&[][..], |report| &report.hot_lines);
    LineMark::add_work(
        &mut lines,
        if judged.is_empty() {
            &run.hot_lines
        } else {
            judged
        },
        lang,
    );
    let errors = report.into_iter().flat_map(|report| &report.errors);
    lines.extend(errors.map(|(at, it)| LineMark::new(at.line, MarkKind::Fault, it.in_lang(lang))));
    let place = report
        .and_then(|report| report.place)
        .map(|place| place.line);
    lines.extend(place.map(|line| LineMark::new(line, MarkKind::Fault, "")));
    Marks {
        lines: Rc::from(lines),
        // A run that has been asked for a line knows better.
        reveal: run.reveal.or(place.map(|line| (line, 0))),
        ..run
    }
}

/// Loads the part `workbench` when it is wanted, and returns whether it is there.
#[hook]
fn use_part(is_wanted: bool) -> bool {
    let is_loaded = use_state_eq(|| false);
    let set = is_loaded.setter();
    use_effect_with(is_wanted, move |is_wanted| {
        if *is_wanted {
            spawn_local(
                async move { set.set(optional::load_or_report(optional::WORKBENCH).await) },
            );
        }
    });
    *is_loaded
}

/// Blocks the rest of the page while the workbench is open, and keeps the focus where it can be used.
#[hook]
fn use_modal(frame: NodeRef, is_open: bool) {
    // While it is open, this is the height from before.
    let height = use_mut_ref(|| 0);
    let was_open = use_mut_ref(|| false);
    if is_open && !*was_open.borrow() {
        let place = frame.cast::<Element>().and_then(|it| it.parent_element());
        *height.borrow_mut() =
            place.map_or(0, |it| it.unchecked_into::<HtmlElement>().offset_height());
    }
    use_effect_with(is_open, move |is_open| {
        let frame: Option<Element> = frame.cast();
        let blocking = frame.clone().filter(|_| *is_open);
        blocking
            .iter()
            .for_each(|it| window::block_page(it, *height.borrow()));
        if was_open.replace(*is_open) != *is_open {
            frame.iter().for_each(|frame| take_focus(frame, *is_open));
        }
        move || blocking.iter().for_each(window::unblock_page)
    });
}

fn take_focus(frame: &Element, is_open: bool) {
    let target = match is_open {
        _ if frame.matches(":focus-within") == Ok(true) => None,
        true => Some(frame.clone()),
        false if window::current().is_some() => None,
        false => frame.query_selector(".open-bench").ok().flatten(),
    };
    if let Some(target) = target {
        // It may be hidden or inert, and the focus then stays where it is.
        focus(&target);
    }
}

/// Where the parts are stacked, scrolls to the current tab, and down to a new verdict.
#[hook]
fn use_verdict_in_sight(frame: NodeRef, is_open: bool, report: Option<*const Report>) {
    use_effect_with((is_open, report), move |(is_open, report)| {
        let Some(scroller) = frame.cast::<Element>().filter(|_| *is_open) else {
            return;
        };
        if let Some((tabs, tab)) = find(&frame, "nav").zip(find(&frame, "nav [aria-current]")) {
            tabs.set_scroll_left(tab.offset_left() - tabs.offset_left() - 40);
        }
        if let Some(check) = find(&frame, ".check").filter(|_| report.is_some()) {
            scroller.set_scroll_top(check.offset_top() - 8);
        }
    });
}

/// Scrolls the workbench's task to a hint that has just been shown.
#[hook]
fn use_latest_hint(frame: NodeRef, count: usize) {
    use_effect_with(count, move |_| {
        if let Some(task) = find(&frame, ".bench-task") {
            let _ = task.set_attribute("open", "");
            let hint = find(&frame, ".bench-task .used:not(:has(+ .used))");
            hint.inspect(|hint| hint.scroll_into_view_with_bool(false));
        }
    });
}
