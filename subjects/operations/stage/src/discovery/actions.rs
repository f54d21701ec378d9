//! Buttons for the main faults. They act on the selected instance, or on the first.

use operations_world::discovery::{DiscoveryWorld, words};
use stage_kit::Scene;
use yew::prelude::*;

/// Renders the buttons, or nothing on a read-only stage.
pub(super) fn draw(scene: &Scene<DiscoveryWorld>) -> Html {
    let Some(on_act) = &scene.on_act else {
        return html! {};
    };
    let (service, lang) = (scene.world.service(), scene.lang);
    let instances = service.instances();
    let selected = instances
        .iter()
        .find(|it| scene.pointed == Some(&words::name(it.id)));
    let instance = selected.unwrap_or(&instances[0]);
    let name = words::name(instance.id);
    let button = |line: String, label: String| {
        let onclick = on_act.reform(move |_: MouseEvent| line.clone());
        html! { <button type="button" class="btn small" {onclick}>{ label }</button> }
    };
    let on_instance = |verb: &str, en: &str, zh: &str| {
        button(
            format!("{verb} {name}"),
            format!("{} {name}", lang.say(en, zh)),
        )
    };
    let on_all = |line: &str, en: &str, zh: &str| button(line.into(), lang.say(en, zh).into());
    html! {
        <div class="acts needs-script" role="group" aria-label={lang.say("Act on the service", "对服务操作")}>
            <p>
                if instance.phase.is_running() {
                    { on_instance("kill", "Kill", "杀掉") }
                    { on_instance("stop", "Stop", "停止") }
                    { on_instance("poweroff", "Power off", "断电") }
                } else {
                    { on_instance("start", "Start", "启动") }
                }
                { match instance.is_partitioned {
                    true => on_instance("heal", "Heal", "恢复"),
                    false => on_instance("partition", "Partition", "隔离"),
                } }
            </p>
            <p>
                { on_all("sleep 5s", "Run 5 s", "运行 5 秒") }
                { match service.is_registry_up() {
                    true => on_all("outage", "Take the registry down", "让注册中心宕机"),
                    false => on_all("recover", "Recover the registry", "恢复注册中心"),
                } }
                if !service.is_deploying() { { on_all("deploy", "Deploy", "滚动发布") } }
            </p>
        </div>
    }
}
