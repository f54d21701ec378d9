//! Checks the output of Chinese lessons: our own sentences are translated, and a real system's output is not.
//!
//! Runs every cell and solution of every lesson, and checks each output line, refusal and challenge goal as a Chinese
//! page shows it.

use std::collections::BTreeSet;

use lesson::{
    Block, Challenge, ChallengeKind, Lang, Lesson, Localized, Player, World, parse_script,
};
use stage_kit::Stage;
use world_kit::Declared;

use crate::{lessons, played, seeds};

/// Given a command and one of its output lines, whether the line is a real system's output.
type IsRealOutput = fn(&str, &str) -> bool;

const ADVICE: &str =
    "these Chinese lines have English words; translate them, or pass them to `stage_tests!`";

/// Checks the current lessons' output, and the summaries beside the player's buttons.
pub fn assert_lessons_are_translated<R: Stage>(names: &[&str], real: IsRealOutput) {
    for lesson in lessons(R::World::NAME)
        .iter()
        .filter(|it| it.became.is_empty())
    {
        let (lines, mut left) = untranslated::<R>(lesson, names, real);
        assert!(lines > 0, "{}: no line was checked", lesson.id);
        left.extend(untranslated_summaries::<R>(lesson, names));
        assert!(
            left.is_empty(),
            "{}: {ADVICE}\n{}",
            lesson.id,
            left.join("\n")
        );
    }
}

fn untranslated_summaries<R: Stage>(lesson: &Lesson, names: &[&str]) -> Vec<String> {
    let mut player: Player<R::World> = lesson.player().expect("the lesson's test reads its cells");
    let mut left = Vec::new();
    while player.next() {
        let entry = player.last().expect("it has just moved");
        let command = entry.command.to_string();
        if entry.outcome.is_err() {
            continue;
        }
        let told = R::summary(entry, Lang::Zh);
        // It may quote the command as typed, and the output as a Chinese page prints it.
        let printed = entry.told(Lang::Zh);
        let mut words = left_in_english(&told, names);
        words.retain(|word| !command.contains(word.as_str()) && !printed.contains(word.as_str()));
        if told.starts_with(' ') || !words.is_empty() {
            left.push(format!("{command}: `{told}`: {}", words.join(" ")));
        }
    }
    left
}

/// Covers output that no lesson prints, using the world's sample commands.
pub fn assert_samples_are_translated<R: Stage<World: Declared>>(
    names: &[&str],
    real: IsRealOutput,
) {
    let mut left = BTreeSet::new();
    for seed in seeds(30) {
        let player = played::<R::World>(seed, 60);
        for entry in player.branch().log() {
            let command = entry.command.to_string();
            let [en, zh] = [Lang::En, Lang::Zh].map(|lang| entry.told(lang));
            for (en, zh) in en.lines().zip(zh.lines()) {
                let words = left_in_english(zh, names);
                if !words.is_empty() && !real(&command, en) {
                    left.insert(format!("{command}: `{zh}`: {}", words.join(" ")));
                }
            }
        }
    }
    assert!(
        left.is_empty(),
        "{ADVICE}\n{}",
        Vec::from_iter(left).join("\n")
    );
}

/// The English words in a text, except for `names` and text in backticks.
fn left_in_english(text: &str, names: &[&str]) -> Vec<String> {
    let words = text
        .split('`')
        .step_by(2)
        .flat_map(|text| text.split(|c: char| c.is_whitespace() || ",.;:()[]|<>".contains(c)));
    let is_english =
        |word: &&str| word.len() > 2 && word.bytes().all(|byte| byte.is_ascii_lowercase());
    words
        .filter(is_english)
        .filter(|word| !names.contains(word))
        .map(str::to_string)
        .collect()
}

/// Returns the number of lines checked, and the violations: our lines that are still English on a Chinese page, and a
/// real system's lines that were altered.
fn untranslated<R: Stage>(
    lesson: &Lesson,
    names: &[&str],
    real: IsRealOutput,
) -> (usize, Vec<String>) {
    let mut lines = 0;
    let mut left = Vec::new();
    let mut look = |command: &str, [en, zh]: [&str; 2], is_real: bool| {
        lines += 1;
        if is_real {
            if zh != en {
                left.push(format!(
                    "{command}: `{en}` is a real system's, and became `{zh}`"
                ));
            }
        } else {
            let words = left_in_english(zh, names);
            if !words.is_empty() {
                left.push(format!("{command}: `{zh}`: {}", words.join(" ")));
            }
        }
    };
    let each = |[en, zh]: &[String; 2], look: &mut dyn FnMut([&str; 2])| {
        assert_eq!(en.lines().count(), zh.lines().count(), "{en}\n{zh}");
        en.lines()
            .zip(zh.lines())
            .for_each(|(en, zh)| look([en, zh]));
    };
    let mut world = R::World::new(lesson.seed);
    for cell in lesson.cells() {
        play::<R>(&mut world, &cell.input, &mut |command, text, why| {
            each(text, &mut |line| {
                look(command, line, real(command, line[0]))
            });
            if let Some([en, zh]) = why {
                look(command, [en, zh], false);
            }
        });
    }
    for challenge in lesson.blocks.iter().filter_map(challenge) {
        let ChallengeKind::Commands { solution, .. } = &challenge.work else {
            continue;
        };
        let mut world: R::World = challenge
            .world(lesson, lesson.seed)
            .expect("the lesson's test reads its cells");
        play::<R>(&mut world, solution, &mut |command, text, _| {
            each(text, &mut |line| {
                look(command, line, real(command, line[0]))
            });
        });
    }
    (lines, left)
}

fn challenge(block: &Block) -> Option<&Challenge> {
    match block {
        Block::Challenge(challenge) => Some(challenge),
        _ => None,
    }
}

/// A text in English and in Chinese.
type Bilingual = [String; 2];

/// Runs commands. Reports each with its output and, if it was refused, the explanation, which may be empty.
fn play<R: Stage>(
    world: &mut R::World,
    text: &str,
    tell: &mut dyn FnMut(&str, &Bilingual, Option<&Bilingual>),
) {
    let both = |it: &dyn Localized| [it.told(Lang::En), it.told(Lang::Zh)];
    for command in parse_script::<R::World>(text).expect("the lesson's test reads its commands") {
        let line = command.to_string();
        match world.apply(&command) {
            Ok(events) => events
                .iter()
                .for_each(|event| tell(&line, &both(event), None)),
            Err(refusal) => tell(&line, &both(&refusal.message), Some(&both(&refusal.why))),
        }
    }
}
