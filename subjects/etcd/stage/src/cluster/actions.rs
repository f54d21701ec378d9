//! The commands that the stage's buttons send.

use etcd_world::cluster::ClusterWorld;
use lesson::Lang;
use server::Member;
use yew::prelude::*;

use super::strings;

/// A button: its label and its command.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Action {
    pub label: &'static str,
    pub line: String,
}

impl Action {
    pub(crate) fn new(label: &'static str, line: impl Into<String>) -> Action {
        let line = line.into();
        Action { label, line }
    }

    pub(crate) fn button(&self, on_act: &Callback<String>) -> Html {
        let line = self.line.clone();
        let onclick = on_act.reform(move |_: MouseEvent| line.clone());
        html! { <button type="button" class="btn small" {onclick}>{ self.label }</button> }
    }
}

/// The buttons that inject a fault into a member or clear one. A removed member has none.
pub(super) fn of_member(world: &ClusterWorld, member: &Member, lang: Lang) -> Vec<Action> {
    let name = member.name();
    let action = |verb: &str, en, zh| Action::new(lang.say(en, zh), format!("{verb} {name}"));
    if world.is_removed(member) {
        return Vec::new();
    }
    let is_up = member.server().is_some();
    let mut actions = vec![match is_up {
        true => action("kill", "Kill", "杀掉"),
        false => action("restart", "Restart", "重启"),
    }];
    if world.is_partitioned(member) {
        actions.push(action("heal", "Reconnect", "恢复网络"));
    } else if is_up && world.cluster().members().len() > 1 {
        actions.push(action("partition", "Partition", "隔离"));
    }
    if member.disk_us().is_some() {
        let label = lang.say("Normal disk", "恢复磁盘");
        actions.push(Action::new(label, format!("slow {name} off")));
    } else if is_up {
        let label = lang.say("Slow disk", "拖慢磁盘");
        actions.push(Action::new(label, format!("slow {name} 500ms")));
    }
    if is_up && !strings::is_full(member) {
        actions.push(action("fill", "Fill quota", "占满配额"));
    }
    actions
}

/// The power switch.
pub(super) fn power(is_off: bool, lang: Lang) -> Action {
    match is_off {
        true => Action::new(lang.say("Restore power", "恢复供电"), "power on"),
        false => Action::new(lang.say("Cut all power", "全部断电"), "power off"),
    }
}
