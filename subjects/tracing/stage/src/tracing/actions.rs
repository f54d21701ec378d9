//! Buttons that send requests, and that break or repair the selected service.

use services::Instrumentation;
use stage_kit::Scene;
use tracing_world::tracing::TracingWorld;
use yew::prelude::*;

use super::map::service_id;

/// Renders the buttons, or nothing on a read-only stage.
pub(super) fn draw(scene: &Scene<TracingWorld>) -> Html {
    let (lang, services) = (scene.lang, &scene.world.system().services);
    let Some(on_act) = scene.on_act.as_ref().filter(|_| !services.is_empty()) else {
        return html! {};
    };
    let button = |line: String, words: &str| {
        let onclick = on_act.reform(move |_: MouseEvent| line.clone());
        html! { <button type="button" class="btn small" {onclick}>{ words }</button> }
    };
    let selected = services
        .iter()
        .find(|it| scene.pointed == Some(&service_id(it)));
    let faults = selected.map(|service| {
        let name = &service.name;
        html! {
            <>
                <b>{ name }</b>
                if service.is_up() { { button(format!("kill {name}"), lang.say("Crash a replica", "让一个副本宕机")) } }
                if service.down > 0 { { button(format!("restart {name}"), lang.say("Restart", "重启")) } }
                if service.instrumentation == Instrumentation::On {
                    { button(format!("instrument {name} off"), lang.say("Stop tracing", "去掉埋点")) }
                } else {
                    { button(format!("instrument {name} on"), lang.say("Start tracing", "加上埋点")) }
                }
            </>
        }
    });
    html! {
        <div class="acts needs-script" role="group" aria-label={lang.say("Act on the services", "对服务操作")}>
            <p>
                { button("send 1".into(), lang.say("Send 1 request", "发送 1 个请求")) }
                { button("send 100".into(), lang.say("Send 100", "发送 100 个")) }
                if scene.world.results().is_some() { { button("path".into(), lang.say("Critical path", "关键路径")) } }
                { button("map".into(), lang.say("Single points of failure", "找出单点")) }
            </p>
            <p>{ faults.unwrap_or_else(|| lang.say("Select a service to crash it or stop its tracing.", "选中一个服务，可以让它宕机或去掉埋点。").into()) }</p>
        </div>
    }
}
