//! "Try every order": a [worker](orders_worker) runs the learner's transactions in all their interleavings. A count in its
//! table replays the shortest such order on the stage.

use charts::grouped;
use orders_worker::{MAX_BYTES, Request, Response, Row, Table};
use shell::Draft;
use transactions::explore::MAX_ORDERS;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use super::dialog::reveal;
use super::scenarios::adds_report;
use crate::components::with_code;
use crate::lab::file_worker::Client;
use crate::strings::Lang;
use shell::RunScript;

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub lang: Lang,
    pub is_shown: bool,
    pub open: Callback<RunScript>,
    pub draft: Draft,
    /// What the form holds until you edit it.
    pub initial: String,
    /// Brings back a scenario that a report's statements have replaced.
    pub restore: Option<Callback<()>>,
    /// Hands a text with a report to the tool that does not save it.
    pub explain: Callback<String>,
    pub close: Callback<()>,
}

pub(super) enum Message {
    Edit,
    Run,
    Stop,
    Heard(Result<Response, String>),
    Replay(String),
}

#[derive(Default)]
pub(super) struct EveryOrder {
    text: NodeRef,
    /// The text as it was last typed or put in the form.
    known: Option<String>,
    /// Present while the search runs.
    client: Option<Client>,
    result: Option<Response>,
    /// Whether the text has been edited since the search began.
    is_outdated: bool,
    verdict: NodeRef,
    /// Whether a search has just ended, so that its verdict must come into view.
    has_ended: bool,
}

impl Component for EveryOrder {
    type Message = Message;
    type Properties = Props;

    fn create(_: &Context<Self>) -> Self {
        Self::default()
    }

    fn update(&mut self, ctx: &Context<Self>, message: Message) -> bool {
        let Props {
            lang,
            open,
            draft,
            explain,
            close,
            ..
        } = ctx.props();
        match message {
            Message::Edit => {
                let typed = self.typed();
                if adds_report(self.known.as_deref().unwrap_or_default(), &typed) {
                    explain.emit(typed);
                } else {
                    self.is_outdated = true;
                    draft.edit.emit(self.known.insert(typed).clone());
                }
            }
            Message::Run => {
                let request: Request = (self.typed(), *lang);
                let client = Client::of_page(*lang, ctx.link().callback(Message::Heard));
                client.send(request, None);
                (self.client, self.result) = (Some(client), None);
                self.is_outdated = false;
            }
            Message::Stop => self.client = None,
            Message::Heard(response) => {
                let response = response.flatten();
                // Your own scenario joins the run with the first result, so that a link includes it.
                if let (None, Ok(table)) = (&self.result, &response)
                    && !draft.text.is_empty()
                {
                    open.emit(run_of(table, None));
                }
                if !response
                    .as_ref()
                    .is_ok_and(|table| table.rows.len() < table.planned)
                {
                    self.client = None;
                    self.has_ended = true;
                }
                self.result = Some(response);
            }
            Message::Replay(command) => {
                if let Some(Ok(table)) = &self.result {
                    open.emit(run_of(table, Some(command)));
                }
                close.emit(());
            }
        }
        true
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &Props) -> bool {
        let Props {
            draft, is_shown, ..
        } = ctx.props();
        // A report, or the button that undoes that, has replaced the scenario.
        let is_replaced = draft.text != old.draft.text && self.known.as_ref() != Some(&draft.text);
        if is_replaced {
            (self.known, self.client, self.result) = (None, None, None);
        }
        // While it is hidden, an opened link or file can change what the form starts with.
        self.known.take_if(|_| !is_shown && draft.text.is_empty());
        true
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        let Props { draft, initial, .. } = ctx.props();
        if let Some(area) = self.text.cast::<HtmlTextAreaElement>() {
            let text = self
                .known
                .get_or_insert_with(|| match draft.text.is_empty() {
                    true => initial.clone(),
                    false => draft.text.clone(),
                });
            if area.value() != *text {
                area.set_value(text);
            }
        }
        if std::mem::take(&mut self.has_ended) {
            reveal(&self.verdict);
        }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        match ctx.props().is_shown {
            true => self.form(ctx),
            false => html! {},
        }
    }
}

/// The run that defines a table's scenario, and then replays one of its orders.
fn run_of(table: &Table, replay: Option<String>) -> RunScript {
    let steps = [table.commands.clone()]
        .into_iter()
        .chain(replay.map(|command| vec![command]));
    RunScript {
        name: "order".into(),
        steps: steps.map(|commands| (String::new(), commands)).collect(),
        position: usize::MAX,
        beside: false,
    }
}

impl EveryOrder {
    fn typed(&self) -> String {
        let area = self.text.cast::<HtmlTextAreaElement>();
        area.map(|area| area.value()).unwrap_or_default()
    }

    fn form(&self, ctx: &Context<Self>) -> Html {
        let (lang, link, is_running) = (ctx.props().lang, ctx.link(), self.client.is_some());
        let limit = grouped(MAX_ORDERS);
        let rules = lang.say(
            format!("Edit the example: tables, programs for two to four of the sessions A to D, and invariants that must be true at the end. Or paste your schema and labelled sessions, to see whether they can deadlock. A program is one transaction, with `BEGIN` and `COMMIT` implied. `SELECT v .. \\gset` stores a value as `:v` (after `database mariadb`, write `INTO @v`), which `ROLLBACK IF` and `ASSERT` can test. With `program A retry`, it starts again after a deadlock or a serialization failure. The limit is {limit} orders at each level."),
            format!("修改下面的示例：写出表、会话 A 到 D 中 2 到 4 个会话的程序，以及结束时必须成立的不变量。也可以粘贴你的表结构和标明会话的语句，看看它们会不会死锁。一个程序就是一个事务，`BEGIN` 和 `COMMIT` 可以省略。`SELECT v .. \\gset` 把值存入 `:v`（写了 `database mariadb` 则用 `INTO @v`），供 `ROLLBACK IF` 和 `ASSERT` 判断。写成 `program A retry`，它会在死锁或串行化失败后重试。每个隔离级别最多 {limit} 种顺序。"),
        );
        let keeping = if ctx.props().draft.unsaved.is_some() {
            lang.say(
                " Your text is not being saved, so copy it before you leave.",
                "你写的内容目前没有保存，离开前请自行复制。",
            )
        } else {
            lang.say(
                " Your text is saved. Once you have run it, a link includes its statements, but not its comments.",
                "你写的内容会自动保存。运行之后，分享链接里会包含其中的语句，但不包含注释。",
            )
        };
        let (action, label) = match is_running {
            true => (link.callback(|_| Message::Stop), lang.say("Stop", "停止")),
            false => (
                link.callback(|_| Message::Run),
                lang.say("Run all orders", "运行所有顺序"),
            ),
        };
        let table = self.result.as_ref().and_then(|result| result.as_ref().ok());
        html! {
            <div class="orders-columns">
                <div>
                    <h2>{ lang.say("Try every order", "穷举所有顺序") }</h2>
                    <p id="orders-rules">{ with_code(&rules) }{ keeping }</p>
                    <textarea ref={&self.text} rows="15" data-saved="" wrap="off" spellcheck="false" autocomplete="off" autocapitalize="off"
                        data-paste-max={MAX_BYTES.to_string()} oninput={link.callback(|_| Message::Edit)}
                        aria-label={lang.say("Tables, programs and invariants", "表、程序和不变量")} aria-describedby="orders-rules" />
                    <div class="do">
                        <button type="button" class="btn solid" onclick={action}>{ label }</button>
                        <button type="button" class="btn" onclick={ctx.props().close.reform(|_| ())}>{ lang.say("Close", "关闭") }</button>
                        if let Some(restore) = &ctx.props().restore {
                            <button type="button" class="btn" onclick={restore.reform(|_| ())}>{ lang.say("Bring back your previous scenario", "恢复之前的场景") }</button>
                        }
                        if let Some(table) = table.filter(|_| is_running) {
                            <progress max={table.planned.to_string()} value={table.rows.len().to_string()} aria-label={lang.say("Levels done", "已完成的级别")} />
                            <span>{ lang.say(format!("{} orders", grouped(table.orders)), format!("{} 种顺序", grouped(table.orders))) }</span>
                        }
                    </div>
                </div>
                <div>
                    <p ref={&self.verdict} role="status" class={classes!("orders-verdict", matches!(self.result, Some(Err(_))).then_some("refusal"))}>
                        { with_code(&self.status(lang)) }
                    </p>
                    if let Some(table) = table {
                        { results(table, lang, &link.callback(Message::Replay)) }
                    }
                    if let Some(table) = table.filter(|_| !is_running) {
                        { for table.notes.iter().map(|note| html! { <p>{ with_code(note) }</p> }) }
                    }
                </div>
            </div>
        }
    }

    fn status(&self, lang: Lang) -> String {
        match &self.result {
            _ if self.client.is_some() => lang.say("Running…", "正在运行…").into(),
            None => String::new(),
            Some(Err(refusal)) => refusal.clone(),
            Some(Ok(_)) if self.is_outdated => lang
                .say(
                    "You have edited the scenario. The table is for the text that you last ran.",
                    "场景已修改，表中仍是上次运行的结果。",
                )
                .into(),
            Some(Ok(table)) if table.rows.len() < table.planned => lang
                .say(
                    "Stopped, without a verdict. The table has the levels that were finished.",
                    "已停止，没有结论。表中只有已完成的级别。",
                )
                .into(),
            Some(Ok(table)) => {
                let orders = grouped(table.orders);
                let Table {
                    verdict, remark, ..
                } = table;
                lang.say(
                    format!("Ran {orders} orders. {verdict} {remark}"),
                    format!("共运行 {orders} 种顺序。{verdict}{remark}"),
                )
            }
        }
    }
}

fn results(table: &Table, lang: Lang, replay: &Callback<String>) -> Html {
    let headings = [
        lang.say("Invariant broken", "违反不变量"),
        lang.say("Deadlock", "死锁"),
        lang.say("Aborted", "中止"),
    ];
    let cell = |row: &Row, heading: &str, (count, command): &(u64, Option<String>)| {
        let (count, Row { product, level, .. }) = (grouped(*count), row);
        if heading == headings[0] && !table.has_checks {
            return html! { <td class="r">{ lang.say("not checked", "未检查") }</td> };
        }
        let Some(command) = command.clone() else {
            return html! { <td class="r">{ count }</td> };
        };
        let label = lang.say(
            format!("{count}: replay the shortest. {heading}, {product}, {level}"),
            format!("{count}：重放最短的一种。{heading}，{product}，{level}"),
        );
        html! { <td class="r"><button type="button" class="btn" aria-label={label} onclick={replay.reform(move |_| command.clone())}>{ count }</button></td> }
    };
    let row = |row: &Row| {
        let cells = match &row.findings {
            Ok(findings) => {
                html! { <><td class="r">{ grouped(row.orders) }</td>{ for findings.iter().zip(headings).map(|(it, heading)| cell(row, heading, it)) }</> }
            }
            Err(problem) => html! { <td colspan="4" class="refusal">{ with_code(problem) }</td> },
        };
        html! { <tr><th scope="row">{ &row.level }</th>{ cells }</tr> }
    };
    html! {
        <div>
            { for table.rows.chunk_by(|a, b| a.product == b.product).map(|rows| html! {
                <table class="tbl">
                    <thead><tr>
                        <th scope="col">{ &rows[0].product }</th>
                        <th scope="col" class="r">{ lang.say("Orders", "顺序数") }</th>
                        { for headings.map(|heading| html! { <th scope="col" class="r">{ heading }</th> }) }
                    </tr></thead>
                    <tbody>{ for rows.iter().map(row) }</tbody>
                </table>
            }) }
            if table.rows.iter().any(|row| row.level.ends_with('*')) {
                <p>{ "* innodb_snapshot_isolation=ON" }</p>
            }
            <p>{ lang.say("Choose any boxed count to replay the shortest of its orders.", "点击带框的计数即可重放其中最短的一种。") }</p>
        </div>
    }
}
