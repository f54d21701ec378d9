//! Opens an etcd-raft trace file.

use raft_world::raft::{TRACE_PART, TraceError, TraceFile};
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::optional;
use crate::site::all_work::text_of;
use crate::strings::Lang;
use shell::RunScript;

/// The maximum length of a file's name on its tab.
const NAME_MAX: usize = 24;

/// Properties of [`TraceOpener`].
#[derive(Clone, Debug, PartialEq, Properties)]
pub(super) struct TraceOpenerProps {
    /// The language of labels.
    pub lang: Lang,
    /// Called with the run of a file.
    pub open: Callback<RunScript>,
}

/// A file picker, and the result of reading the file.
#[component]
pub(super) fn TraceOpener(TraceOpenerProps { lang, open }: &TraceOpenerProps) -> Html {
    let lang = *lang;
    let opened = use_state(|| None::<(String, Result<TraceFile, TraceError>)>);
    let onchange = {
        let (open, opened) = (open.clone(), opened.setter());
        Callback::from(move |event: Event| {
            let input: web_sys::HtmlInputElement = event.target_unchecked_into();
            let Some(file) = input.files().and_then(|files| files.get(0)) else {
                return;
            };
            let (open, opened) = (open.clone(), opened.clone());
            spawn_local(async move {
                // So that the same file can be chosen again.
                input.set_value("");
                if !optional::load_or_report(TRACE_PART.name).await {
                    return;
                }
                let name = file.name();
                let read = text_of(&file)
                    .await
                    .map_err(|message| TraceError { line: 1, message })
                    .and_then(|text| TraceFile::read(&text));
                if let Ok(trace) = &read {
                    open.emit(run_of(&name, trace));
                }
                opened.set(Some((name, read)));
            });
        })
    };
    html! {
        <section aria-labelledby="trace-file-name">
            <h3 id="trace-file-name">{ lang.say("etcd-raft test files", "etcd-raft 的测试文件") }</h3>
            <p>{ lang.say(
                "Play one of etcd-raft’s interaction tests in the picture, command by command. The file stays in your browser.",
                "etcd-raft 交互测试的文件可以逐条命令地在图里播放。文件不会离开这个浏览器。",
            ) }</p>
            <div class="do">
                <label class="btn file">{ lang.say("Open a test file", "打开测试文件") }<input type="file" {onchange} /></label>
            </div>
            <div role="status">
                if let Some((name, read)) = &*opened { { outcome(name, read, lang) } }
            </div>
        </section>
    }
}

/// The file's commands as a run, positioned after the first.
fn run_of(name: &str, trace: &TraceFile) -> RunScript {
    let name: String = name
        .trim_end_matches(".txt")
        .chars()
        .take(NAME_MAX)
        .collect();
    RunScript {
        name: if name.trim().is_empty() {
            "trace".to_string()
        } else {
            name
        },
        steps: vec![(
            String::new(),
            trace.commands.iter().map(ToString::to_string).collect(),
        )],
        position: 1,
        beside: false,
    }
}

fn outcome(name: &str, read: &Result<TraceFile, TraceError>, lang: Lang) -> Html {
    match read {
        Err(TraceError { line, message }) => html! {
            <p class="refusal">{ lang.say(format!("{name}, line {line}: {message}"), format!("{name} 第 {line} 行：{}", message.zh())) }</p>
        },
        Ok(TraceFile {
            commands,
            differs: None,
        }) => html! {
            <p>{ lang.say(
                format!("{name}: {} commands, all with the expected output.", commands.len()),
                format!("{name}：{} 条命令，输出与文件逐字节相同。", commands.len()),
            ) }</p>
        },
        Ok(TraceFile {
            differs: Some(differs),
            ..
        }) => html! {
            <>
                <p>{ lang.say(
                    format!("{name}, line {}: the output differs from what the file expects. You can still play it.", differs.line),
                    format!("{name} 第 {} 行：这条命令的输出与文件不同，但仍可播放。", differs.line),
                ) }</p>
                <details class="numbers">
                    <summary><code>{ &differs.command }</code></summary>
                    <p class="quiet small">{ lang.say("Expected:", "预期输出：") }</p>
                    <pre>{ &differs.expected }</pre>
                    <p class="quiet small">{ lang.say("Actual:", "实际输出：") }</p>
                    <pre>{ &differs.actual }</pre>
                </details>
            </>
        },
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_trace_opens_on_a_branch_named_after_its_file() {
        let trace =
            TraceFile::read("add-nodes 1 voters=(1) index=2\n----\nok\n\ncampaign 1\n----\nok\n")
                .unwrap();
        let run = run_of("single_node.txt", &trace);
        assert_eq!(run.name, "single_node");
        assert_eq!(
            run.steps[0].1,
            ["trace add-nodes 1 voters=(1) index=2", "trace campaign 1"]
        );
        assert_eq!(run_of(".txt", &trace).name, "trace");
    }
}
