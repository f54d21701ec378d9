//! The working example that each new block starts from.

use lesson::experiment::{Design, Plan, Runner, TokenKind};
use lesson::format::FencedText;
use lesson::{AnyWorld, DynWorld, Lang, MAX_ATTEMPT_COST, Metric, Slider, Value, WorldType, say};
use serde::{Deserialize, Serialize};

use crate::cell::set_picture;

/// The longest command that the example of a question asks about.
const QUOTED_MAX: usize = 44;

/// How many of a starter's numbers are tried, to find one that changes its result.
const TRIED_MAX: usize = 6;

/// What an example says where its author should write, in English and Chinese.
pub const CAPTION: [&str; 2] = [
    "click here to say what the chart shows.",
    "点击这里，写下这张图表说明了什么。",
];
const FEEDBACK: [&str; 2] = [
    "Say here why this choice is wrong.",
    "在这里说明这个选项错在哪里。",
];
const ANSWER: [&str; 2] = ["Explain the answer here.", "在这里解释答案。"];
const HINT: [&str; 2] = ["Give a first nudge here.", "在这里给出第一条提示。"];
const SOLUTION: [&str; 2] = [
    "Explain here why the solution works.",
    "在这里解释这个解法为什么可行。",
];

/// Whether a block still asks its author to write something.
#[must_use]
pub fn has_placeholder(text: &str) -> bool {
    let all = [CAPTION, FEEDBACK, ANSWER, HINT, SOLUTION];
    all.as_flattened().iter().any(|it| text.contains(it))
}

/// What a notebook's page knows about its world and the others. The pre-renderer writes it, so no program carries the texts.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Kit {
    /// The first word of a cell's fence.
    pub language: String,
    /// Commands that work in a fresh world.
    pub starter: String,
    /// The panel that shows their result; empty for the complete drawing.
    pub panel: String,
    /// The ID and the name of each metric that is a result, the most telling first.
    pub metrics: Vec<(String, String)>,
    /// The name and the title of each world.
    pub worlds: Vec<(String, String)>,
    /// The experiments to start from: those of our lessons, and then one for each world.
    pub experiments: Vec<ExampleExperiment>,
}

/// An experiment to start from.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ExampleExperiment {
    /// What the menu calls it.
    pub title: String,
    /// The name of its world.
    pub world: String,
    /// Its caption, in Markdown.
    pub caption: String,
    /// Its fields, without `world:`.
    pub fields: String,
    /// Whether a lesson has it.
    pub is_from_lesson: bool,
}

fn fence(kind: &str, id: &str, attributes: &[&str], body: String) -> FencedText {
    FencedText {
        kind: kind.to_owned(),
        id: id.to_owned(),
        attributes: attributes.iter().map(|it| (*it).to_owned()).collect(),
        body,
        recorded: None,
    }
}

fn indented(commands: &str) -> String {
    commands
        .trim()
        .lines()
        .flat_map(|line| ["\n  ", line])
        .collect()
}

/// Whether an experiment's first and last runs have different values. `None` if either has none.
fn ends_differ(design: &Design, world_type: &'static dyn WorldType) -> Option<bool> {
    let plan = Plan {
        world: world_type.name().to_owned(),
        seed: 1,
        prelude: Vec::new(),
        design: design.clone(),
    };
    let mut runner = Runner::new(world_type, plan);
    let mut value = |run| runner.run(run).outcomes.first()?.value();
    Some(value(0)? != value(design.runs() - 1)?)
}

/// The experiment that varies the last number on which the result depends.
fn with_variable(design: &Design, world_type: &'static dyn WorldType) -> Option<Design> {
    let spans = design.tokens().into_iter().rev();
    let spans = spans
        .filter(|it| it.kind == TokenKind::Value)
        .map(|it| it.span);
    let numbers = spans.filter(|it| Slider::number(&design.commands[it.clone()]).is_some());
    numbers.take(TRIED_MAX).find_map(|span| {
        let mut varied = design.clone();
        let values = design.suggested_values(span.clone(), Some(world_type));
        varied.vary(span, values).ok()?;
        ends_differ(&varied, world_type)?.then_some(varied)
    })
}

impl ExampleExperiment {
    /// The experiment that repeats a world's starter on several seeds, and varies a number if those agree. It has no title and no caption yet.
    /// `None` if its chart would have no value.
    #[must_use]
    pub fn of_starter(
        world_type: &'static dyn WorldType,
        starter: &str,
        metrics: &[Metric],
    ) -> Option<ExampleExperiment> {
        let steps = vec![(String::new(), world_type.parse_script(starter).ok()?)];
        let mut player = lesson::AnyReplay::new(world_type.new_world(1), steps).finish();
        player.next_step();
        let design = Design::of_run(&player, metrics, None)?;
        let varied = if ends_differ(&design, world_type)? {
            None
        } else {
            with_variable(&design, world_type)
        };
        let design = varied.unwrap_or(design);
        Some(ExampleExperiment {
            world: world_type.name().to_owned(),
            fields: design.to_string(),
            ..ExampleExperiment::default()
        })
    }
}

impl Kit {
    /// A cell with these commands. The first cell of a notebook names its picture.
    #[must_use]
    pub fn cell(&self, commands: &str, is_first: bool) -> FencedText {
        let mut cell = fence(&self.language, "cell", &[], String::new());
        crate::cell::set_commands(&mut cell, commands);
        if is_first {
            set_picture(&mut cell, &self.panel);
        }
        cell
    }

    /// An experiment for a notebook whose world is `own`.
    #[must_use]
    pub fn experiment(&self, example: &ExampleExperiment, own: &str) -> FencedText {
        let ExampleExperiment {
            world,
            caption,
            fields,
            ..
        } = example;
        // It names its world, so that it stays the same if the notebook gets another.
        let body = format!("{}\nworld: {world}\n{}\n", caption.trim(), fields.trim());
        let mut experiment = fence("experiment", "chart", &[], body);
        if world == own {
            set_picture(&mut experiment, &self.panel);
        }
        experiment
    }

    /// A question about what a command prints in this world. It tries the commands of `nearby` first.
    #[must_use]
    pub fn question(&self, world: &dyn DynWorld, nearby: &str, lang: Lang) -> FencedText {
        let world_type = world.world_type();
        let scripts = [nearby, &self.starter, "help"];
        let commands = scripts.into_iter().flat_map(|text| {
            world_type
                .commands(text)
                .into_iter()
                .map(move |at| &text[at])
        });
        let printed = |line: &str| {
            let command = world_type
                .parse(line)
                .ok()
                .filter(|it| world_type.cost(&**it) <= MAX_ATTEMPT_COST)?;
            let entry = world.boxed().apply(command);
            let output = (!entry.is_refused()).then(|| entry.printed())?;
            let first = output.lines().next()?.trim_end();
            let is_quotable = !first.is_empty() && first == first.trim() && !first.contains('`');
            is_quotable.then(|| {
                (
                    first.to_owned(),
                    if output.trim_end() == first {
                        ""
                    } else {
                        "..."
                    },
                )
            })
        };
        let mut usable = commands
            .filter(|it| it.len() <= QUOTED_MAX && !it.contains(['\n', '`']))
            .filter_map(|it| Some((it, printed(it)?)));
        let (command, (line, more)) = usable.next().unwrap_or(("help", ("...".to_owned(), "")));
        let [feedback, why] = [FEEDBACK, ANSWER].map(|[en, zh]| lang.say(en, zh));
        let text = say!(
            lang,
            "What does `{command}` print here?\nchoice a: `{line}`\nchoice b: Something else.\nfeedback b: {feedback}",
            "在这里运行 `{command}`，会输出什么？\nchoice a: `{line}`\nchoice b: 别的内容。\nfeedback b: {feedback}",
        );
        let body =
            format!("{text}\nanswer: a\nprobe: {command}\nprints: {line}{more}\nwhy: {why}\n");
        fence("predict", "question", &["choice"], body)
    }

    /// A challenge that the starter solves in this fresh world.
    #[must_use]
    pub fn challenge(&self, start: &dyn DynWorld, lang: Lang) -> FencedText {
        let (goal, condition) = self.goal(start, lang);
        let given = lang.say("Nothing has run yet.", "还没有运行任何命令。");
        let [hint, why] = [HINT, SOLUTION].map(|[en, zh]| lang.say(en, zh));
        let solution = indented(&self.starter);
        let body = format!(
            "{goal}\ngiven: {given}\nhint: {hint}\nfrom: start\n{condition}\nsolution:{solution}\nwhy: {why}\n"
        );
        fence("challenge", "challenge", &[], body)
    }

    /// The task in words, and its condition: on the first metric that the starter raises, or else on its output.
    fn goal(&self, start: &dyn DynWorld, lang: Lang) -> (String, String) {
        let world_type = start.world_type();
        let mut world: AnyWorld = start.boxed();
        let (empty, mut log) = (world_type.empty_judged_log(), world_type.empty_judged_log());
        let mut last_line = String::new();
        for command in world_type.parse_script(&self.starter).unwrap_or_default() {
            let entry = world.apply(command);
            let printed = entry.printed();
            let line = printed
                .lines()
                .rfind(|it| !it.is_empty() && *it == it.trim() && !it.contains('`'));
            last_line = line.map_or(last_line, str::to_owned);
            log.add(entry);
        }
        for (id, name) in &self.metrics {
            let before = empty.measure(id, start, start).map(|it| it.value);
            let after = log.measure(id, start, &*world).map(|it| it.value);
            if let Some(Value::Number(after, unit)) = after
                && let least = after.floor()
                && least > 0.0
                && !matches!(before, Some(Value::Number(before, _)) if before >= least)
            {
                let value = format!("{least} {unit}").trim_end().to_owned();
                let goal = say!(
                    lang,
                    "Write commands after which “{name}” is at least {value}.",
                    "写几条命令，让“{name}”至少达到 {value}。"
                );
                return (goal, format!("expect: {id} >= {value}"));
            }
        }
        let goal = say!(
            lang,
            "Write commands that print `{last_line}`.",
            "写几条命令，让它输出 `{last_line}`。"
        );
        (goal, format!("trace: {last_line}"))
    }
}
