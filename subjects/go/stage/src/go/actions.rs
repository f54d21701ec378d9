//! Buttons that control the program. Each sends a command.

use go_world::go::GoWorld;
use goroutines::{Machine, Status};
use lesson::Lang;
use stage_kit::Scene;
use yew::prelude::*;

use super::grid;

/// Renders the buttons, or nothing on a read-only stage.
pub(super) fn draw(scene: &Scene<GoWorld>, machine: &Machine<'_>) -> Html {
    let Some(on_act) = &scene.on_act else {
        return html! {};
    };
    let act = |(line, words): (String, String)| {
        let onclick = on_act.reform(move |_: MouseEvent| line.clone());
        html! { <button type="button" class="btn small" {onclick}>{ words }</button> }
    };
    html! {
        <div class="acts needs-script" role="group" aria-label={scene.lang.say("Schedule a goroutine", "调度 goroutine")}>
            <p>{ for buttons(scene.world, machine, scene.lang).into_iter().map(act) }</p>
        </div>
    }
}

/// The command and the label of each button.
fn buttons(world: &GoWorld, machine: &Machine<'_>, lang: Lang) -> Vec<(String, String)> {
    let say = |en: &str, zh: &str| lang.say(en, zh).to_string();
    let again = ("start".to_string(), say("Restart", "重新启动"));
    if machine.outcome().is_some() {
        let all = (
            "schedules".to_string(),
            say("Explore all schedules", "枚举所有调度"),
        );
        return vec![again, all];
    }
    let goroutines = machine.goroutines();
    let ready = grid::columns(world, machine).into_iter();
    let ready = ready.filter(|&at| goroutines[at].standing == Status::Ready);
    let steps = ready.map(|at| {
        let name = at + 1;
        let words = lang.say(format!("Step g{name}"), format!("g{name} 执行一步"));
        (format!("step g{name}"), words)
    });
    let mut lines: Vec<_> = steps.collect();
    lines.push(("run".to_string(), say("Run to the end", "运行到结束")));
    if !world.steps().is_empty() {
        lines.push(again);
    }
    lines
}

#[cfg(test)]
mod tests {
    use lesson::World;

    use super::*;

    #[test]
    fn the_world_accepts_every_button() {
        for seed in 0..20 {
            let player = test_kit::played::<GoWorld>(seed, 40);
            let world = player.world();
            let Some(machine) = world.machine() else {
                continue;
            };
            for (line, _) in buttons(world, &machine, Lang::En) {
                let done = world.clone().apply(&line.parse().expect("a line"));
                assert!(done.is_ok(), "seed {seed}: {line}: {done:?}");
            }
        }
    }
}
