//! Bugs from real projects. Each is replayed on the stage, alone or beside the fixed run.

use raft_world::raft::{CASES, Case, Symptom, invariants};
use yew::prelude::*;

use crate::page::lesson_path;
use crate::strings::Lang;
use shell::{Page, RunScript};

/// The run of a case, positioned at its end, where the outcome is visible.
fn run_of(case: &Case, mended: bool) -> RunScript {
    let lines = case.script(mended);
    RunScript {
        name: format!("{}{}", case.id, if mended { " fixed" } else { "" }),
        position: lines.len(),
        steps: vec![(
            String::new(),
            lines.into_iter().map(str::to_string).collect(),
        )],
        beside: mended,
    }
}

#[derive(Properties)]
pub(super) struct CasesProps {
    pub page: Page,
    pub open: Callback<RunScript>,
}

/// The playground renders for every beat, with a new callback that does the same.
impl PartialEq for CasesProps {
    fn eq(&self, other: &Self) -> bool {
        self.page.lang == other.page.lang
    }
}

#[component]
pub(super) fn Cases(CasesProps { page, open }: &CasesProps) -> Html {
    let lang = page.lang;
    let cases = CASES.iter().map(|case| draw_one(case, open, page));
    html! {
        <section aria-labelledby="cases-name">
            <h3 id="cases-name">{ lang.say("Bugs from real projects", "真实项目中的缺陷") }</h3>
            <p>{ lang.say(
                "Each replay disables the rule or setting that the project lacked. It runs on our re-implementation, not on the project’s code.",
                "重放时会关掉该项目当时缺少的规则或设置。运行的是我们重新实现的引擎，不是该项目的代码。",
            ) }</p>
            { for cases }
        </section>
    }
}

fn draw_one(case: &Case, open: &Callback<RunScript>, page: &Page) -> Html {
    let lang = page.lang;
    let say = |[en, zh]: [&'static str; 2]| lang.say(en, zh);
    let replay = {
        let (open, run) = (open.clone(), run_of(case, false));
        Callback::from(move |_: MouseEvent| open.emit(run.clone()))
    };
    let compare = {
        let (open, wrong, right) = (open.clone(), run_of(case, false), run_of(case, true));
        Callback::from(move |_: MouseEvent| {
            open.emit(wrong.clone());
            open.emit(right.clone());
        })
    };
    let [wrong, right] = case.differs();
    let title = say(case.title);
    html! {
        <article class="case" id={format!("case-{}", case.id)}>
            <h4>{ title }</h4>
            <p class="quiet small">{ say(case.source) }</p>
            <p>{ say(case.story) }</p>
            <p class="small">{ symptom(case.shows, lang) }</p>
            if let Some(lesson) = page.summary.title_of(case.lesson) {
                <p class="small"><a href={page.link(&lesson_path(case.lesson))}>{ lang.say("The lesson: ", "相关课程：") }{ lang.of(lesson) }</a></p>
            }
            <div class="do">
                <button type="button" class="btn" onclick={replay}>{ lang.say("Replay: ", "重放：") }<code>{ wrong }</code></button>
                <button type="button" class="btn" onclick={compare}>{ lang.say("Compare with: ", "并排对照：") }<code>{ right }</code></button>
            </div>
        </article>
    }
}

/// The symptom of the bug.
fn symptom(shows: Symptom, lang: Lang) -> Html {
    match shows {
        Symptom::Broken(invariant) => {
            let (name, statement) = (
                invariants::name(invariant, lang),
                invariants::statement(invariant, lang),
            );
            html! { { lang.say(
                format!("It violates an invariant, {name}: {statement}."),
                format!("它违反了不变量“{name}”：{statement}。"),
            ) } }
        }
        Symptom::Line(line) => html! {
            <>{ lang.say("No invariant is violated; the symptom is this line: ", "没有违反不变量，危害在于这一行：") }<code>{ line }</code>{ lang.say(".", "。") }</>
        },
        Symptom::Never(line) => html! {
            <>{ lang.say("No invariant is violated; the symptom is that this never appears: ", "没有违反不变量，只是永远等不到：") }<code>{ line }</code>{ lang.say(".", "。") }</>
        },
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_case_opens_at_its_end_beside_its_fixed_run() {
        for case in CASES {
            let (wrong, right) = (run_of(case, false), run_of(case, true));
            assert_eq!(wrong.position, wrong.steps[0].1.len());
            assert_eq!((wrong.beside, right.beside), (false, true));
            assert_ne!(wrong.name, right.name);
        }
    }
}
