//! The experiments that repeat a built-in shuffle for other lengths and seeds. They run in the playground.

use balance::Shuffle;
use shell::{Page, playground_experiment};
use yew::prelude::*;

use super::settings::Settings;
use crate::worker::ShuffleUnderTest;

const WORLD: &str = "shuffle";
const FAIR: &str = "fisher_yates";

/// The fields that put a fair shuffle beside this one.
fn beside_fair(name: &str) -> String {
    match name {
        FAIR => String::new(),
        _ => format!("vary: shuffle {{{name},{FAIR}}}\nlabel: Shuffle / 洗牌算法\n"),
    }
}

fn over_lengths(name: &str) -> String {
    let fair = beside_fair(name);
    format!(
        "run:\n  new 7\n  shuffle {name}\n  exact first\nvary: new {{2,3,4,5,7,10,13,20,26,52}}\nlabel: Elements / 元素个数\n{fair}measure: bias\nlog: x"
    )
}

fn over_seeds(name: &str, settings: &Settings) -> String {
    let (n, k) = (settings.n, settings.k);
    // No other shuffle takes a `k`, so this one then stands alone.
    let (swaps, fair) = match settings.shuffle(0) {
        Some(Shuffle::TwoRandom { .. }) if k as usize != n => (format!(" k={k}"), String::new()),
        _ => (String::new(), beside_fair(name)),
    };
    let generator = settings.generator.name();
    format!(
        "run:\n  new {n}\n  generator {generator}\n  shuffle {name}{swaps}\n  run 5000\n{fair}measure: observed.most\nover: 64 seeds"
    )
}

/// Nothing for a pasted program, which the playground cannot run.
pub(super) fn links(page: &Page, settings: &Settings) -> Html {
    let ShuffleUnderTest::Shuffle(name) = &settings.programs[0] else {
        return Html::default();
    };
    let lang = page.lang;
    let link = |fields: String| playground_experiment(page, WORLD, &fields);
    html! {
        <ul class="sweeps no-print">
            <li><a href={link(over_lengths(name))}>{ lang.say("How does its bias change with n?", "它的偏差如何随 n 变化？") }</a></li>
            <li><a href={link(over_seeds(name, settings))}>{ lang.say("Do other seeds give the same result?", "换别的种子，结果一样吗？") }</a></li>
        </ul>
    }
}

#[cfg(test)]
mod tests {
    use balance::shuffle::NAMES;
    use lesson::experiment::{Design, Plan, Runner};

    use super::*;

    /// The value of the first case with each of the first two seeds.
    fn values(fields: &str) -> [f64; 2] {
        let design = Design::parse(fields).unwrap();
        let cases = design.cases();
        let plan = Plan {
            world: WORLD.to_owned(),
            seed: 1,
            prelude: Vec::new(),
            design,
        };
        let mut runner = Runner::new(labs::worlds::world_type(WORLD).unwrap(), plan);
        let mut value = |run| {
            runner.run(run).outcomes[0]
                .value()
                .unwrap_or_else(|| panic!("{fields}"))
        };
        value(cases - 1);
        [value(0), value(cases)]
    }

    #[test]
    fn both_experiments_run_for_each_shuffle_and_the_seed_matters() {
        for name in NAMES {
            assert!(values(&over_lengths(name))[0] >= 1.0);
            for more in ["n=7", "n=100&k=200&generator=xoshiro128%2B%2B"] {
                let (settings, _) = Settings::of_hash(&format!("a={name}&{more}"));
                values(&over_seeds(name, &settings));
            }
        }
        let [first, second] = values(&over_seeds(NAMES[0], &Settings::default()));
        assert!(
            (first - 22.4).abs() < 2.0 && (first - second).abs() > 0.0,
            "{first} {second}"
        );
    }
}
