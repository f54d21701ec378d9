//! Practice: you are on call for an incident, and name the part with the bug.

use crawler::{LEVELS, PER_LEVEL, PLAIN_INCIDENTS, Part};
use crawler_world::crawler::{Command, CrawlerWorld, evidence, words};
use lesson::{Lang, World, say};
use stage_kit::practice::{Case, Dice, Generator, Input, Item, Rehearsal, Step};

use super::element::Element;
use super::play::taught_in;

pub(super) const GENERATORS: [Generator; 2] = [
    Generator {
        kind: "incident",
        make: |dice, level, lang| incident(number(dice, level, 0, PLAIN_INCIDENTS / LEVELS), lang),
    },
    Generator {
        kind: "incident-v2",
        make: |dice, level, lang| incident(number(dice, level, PLAIN_INCIDENTS, PER_LEVEL), lang),
    },
];

/// That of an incident of this level, among those that follow the first `before`.
fn number(dice: &mut Dice, level: u8, before: u32, per_level: u32) -> u64 {
    u64::from(before + u32::from(level - 1) * per_level) + dice.roll(1, per_level.into())
}

fn incident(number: u64, lang: Lang) -> Case {
    let mut rehearsal = Rehearsal::<CrawlerWorld>::of(&format!("incident {number}"));
    let (setup, world) = (rehearsal.take_script(), &rehearsal.world);
    let incident = world.incident().expect("it has just begun");
    let item = |part: Part| {
        let name = words::name(part, lang);
        let reason = match (part, incident.culprit) {
            // That is where the damage shows.
            (Part::Mvcc, Part::Ids) => say!(
                lang,
                "The store was told to write two pages under one key, and did so. Where did that key come from?",
                "存储只是照要求把两个页面写到了同一个键下。这个键是从哪里来的？"
            ),
            _ => say!(
                lang,
                "Repairing “{name}” changes nothing, because that part kept its rule.",
                "修复“{name}”没有任何效果，因为这个组件遵守了规则。"
            ),
        };
        let (label, button) = (
            Element::Part(part).label(world, lang),
            Element::Repair(part),
        );
        let item = Item::choice(
            label,
            [button.to_string()],
            part == incident.culprit,
            reason,
        );
        item.plays(Command::Repair(part).to_string())
    };
    let given = [
        words::symptom(world, lang),
        words::fault_log(incident, lang),
    ];
    let letter = words::letter(incident.symptom.page());
    let question = match incident.names_page {
        true => say!(
            lang,
            "Follow page {letter} in the picture, and open any part. Which one has a bug?",
            "在图里跟踪页面 {letter}，也可以打开各个组件。哪个组件有 bug？"
        ),
        false => say!(
            lang,
            "Find that page in the picture, and follow it. Which part has a bug?",
            "在图里找出那个页面，再跟踪它。哪个组件有 bug？"
        ),
    };
    let (lesson, section, _) = taught_in(incident.culprit);
    Case {
        panel: "system",
        setup,
        given: given.join(lang.say(" ", "")),
        code: String::new(),
        steps: vec![Step {
            question,
            input: Input::One,
            items: Part::ALL.map(item).into(),
            probe: Command::Repair(incident.culprit).to_string(),
            why: evidence(incident, world.crawler(), lang),
        }],
        goals: Vec::new(),
        inspections: CrawlerWorld::INSPECTIONS,
        taught_in: (lesson, section),
    }
}
