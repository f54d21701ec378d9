//! The stage's buttons: the switches that matter to the last query, and the faults.

use lesson::Lang;
use sql::{Health, node_name};
use sql_world::sql::{Command, Focus, NODES, SqlWorld};
use stage_kit::Scene;
use yew::prelude::*;

use super::point::{Item, Point};

/// The node that the fault buttons act on, unless another is selected.
const DEFAULT_NODE: usize = 1;

/// Each pushdown switch: its variable, the logical operators that it concerns, and its name.
const SWITCHES: [(&str, &[&str], [&str; 2]); 3] = [
    (
        "lockstep_predicate_push_down",
        &["Selection"],
        ["predicate pushdown", "谓词下推"],
    ),
    (
        "lockstep_partial_agg_push_down",
        &["Agg"],
        ["aggregate pushdown", "聚合下推"],
    ),
    (
        "lockstep_topn_push_down",
        &["TopN", "Limit"],
        ["TopN pushdown", " TopN 下推"],
    ),
];

const JOIN_MODE: &str = "lockstep_hash_join_mode";
const JOIN_MODES: [(&str, [&str; 2]); 3] = [
    ("shared", ["Share one hash table", "改用共享哈希表"]),
    ("partitioned", ["Use a shuffle join", "改用 Shuffle Join"]),
    ("broadcast", ["Use a broadcast join", "改用 Broadcast Join"]),
];

/// A command and its label.
type Button = (String, String);

/// Renders the buttons, or nothing on a read-only stage.
pub(super) fn draw(scene: &Scene<SqlWorld>, selected: Option<Point>) -> Html {
    let (Some(on_act), lang) = (&scene.on_act, scene.lang) else {
        return html! {};
    };
    let button = |(line, words): Button| {
        let onclick = on_act.reform(move |_: MouseEvent| line.clone());
        html! { <button type="button" class="btn small" {onclick}>{ words }</button> }
    };
    let last = scene
        .world
        .last()
        .filter(|_| *scene.world.focus() == Focus::Query);
    let is_stale = last.is_some_and(|last| last.changed != scene.world.changed_variables());
    html! {
        <div class="acts needs-script" role="group" aria-label={lang.say("Act on the query and the nodes", "对查询和节点操作")}>
            <p>{ for query_buttons(scene.world, lang).into_iter().map(button) }</p>
            if is_stale { <p class="sql-note">{ lang.say("The settings have changed since this query ran.", "这条查询执行之后，设置有改动。") }</p> }
            <p>{ for fault_buttons(scene.world, selected.map(|it| it.item), lang).into_iter().map(button) }</p>
        </div>
    }
}

pub(super) fn query_buttons(world: &SqlWorld, lang: Lang) -> Vec<Button> {
    let mut buttons = Vec::new();
    let mut add = |line: &str, words: &[&str; 2]| {
        buttons.push((line.to_owned(), (*lang.of(words)).to_owned()))
    };
    if world.database().tables().is_empty() {
        add("sample shop", &["Load the sample shop", "载入示例商店数据"]);
        return buttons;
    }
    let Some(last) = world.last() else {
        return buttons;
    };
    let again = Command::Sql {
        text: last.sql.clone(),
        is_vertical: false,
    };
    add(
        &again.to_string(),
        &["Run the last query again", "重新执行上一条查询"],
    );
    if *world.focus() != Focus::Query {
        return buttons;
    }
    match world.pinned() {
        Some(_) => add("unpin", &["Unpin", "取消固定"]),
        None => add("pin", &["Pin it to compare", "固定，以便对比"]),
    }
    let variable = |name| world.database().variable(name).unwrap_or_default();
    let has = |plan: &sql::Plan, names: &[&str]| {
        let mut operators = plan.walk().into_iter();
        operators.any(|(_, it)| names.iter().any(|name| it.operator.contains(name)))
    };
    if has(&last.report.distributed, &["HashJoin"]) {
        for (mode, words) in JOIN_MODES.iter().filter(|it| it.0 != variable(JOIN_MODE)) {
            add(&format!("SET {JOIN_MODE} = '{mode}';"), words);
        }
    }
    for (name, operators, [en, zh]) in SWITCHES {
        if variable(name) == "OFF" {
            add(
                &format!("SET {name} = ON;"),
                &[&format!("Turn on {en}"), &format!("开启{zh}")],
            );
        } else if has(&last.report.logical, operators) {
            add(
                &format!("SET {name} = OFF;"),
                &[&format!("Turn off {en}"), &format!("关闭{zh}")],
            );
        }
    }
    buttons
}

pub(super) fn fault_buttons(world: &SqlWorld, selected: Option<Item>, lang: Lang) -> Vec<Button> {
    let mut buttons = Vec::new();
    let mut add = |line: String, en: String, zh: String| buttons.push((line, lang.say(en, zh)));
    let nodes = world.database().nodes();
    let target = match selected {
        Some(Item::Node(node)) => node,
        _ => DEFAULT_NODE,
    };
    for (at, node) in nodes.iter().enumerate() {
        let name = &node.name;
        if node.health != Health::Up {
            add(
                format!("start {name}"),
                format!("Restore {name}"),
                format!("恢复 {name}"),
            );
        } else if at == target {
            add(
                format!("slow {name} 10"),
                format!("Make {name} 10× slower"),
                format!("让 {name} 慢 10 倍"),
            );
            add(
                format!("stop {name}"),
                format!("Stop {name}"),
                format!("停止 {name}"),
            );
        }
    }
    if let Some(Item::Region(id)) = selected
        && let Some(region) = world.database().regions().iter().find(|it| it.id == id)
    {
        let is_other = |node: &usize| *node != region.node && nodes[*node].health != Health::Down;
        for to in (0..NODES).filter(is_other).map(node_name) {
            add(
                format!("move {id} {to}"),
                format!("Move region {id} to {to}"),
                format!("把 Region {id} 迁移到 {to}"),
            );
        }
    }
    buttons
}
