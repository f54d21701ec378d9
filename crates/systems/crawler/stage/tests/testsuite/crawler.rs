//! The tests of all stages, the playground's goals, and incidents as practice.

use crawler_stage::CrawlerStage;
use crawler_world::crawler::CrawlerWorld;
use lesson::Lang;
use stage_kit::Stage;
use test_kit::stages::{Hands, caption, check_goals, check_practice};

test_kit::stage_tests!(CrawlerStage, WORDS);

/// The sites, their words, the commands, and the terms that Chinese engineers keep in English.
const WORDS: &[&str] = &[
    "ash",
    "bay",
    "cove",
    "dune",
    "elm",
    "fern",
    "glen",
    "hill",
    "ivy",
    "jade",
    "kiln",
    "lark",
    "example",
    "garden",
    "tea",
    "music",
    "bikes",
    "books",
    "bread",
    "cake",
    "soup",
    "jazz",
    "sale",
    "pie",
    "run",
    "search",
    "edit",
    "follow",
    "open",
    "close",
    "crash",
    "restart",
    "cut",
    "isolate",
    "heal",
    "rollback",
    "bug",
    "owners",
    "incident",
    "repair",
    "status",
    "reset",
    "help",
    "wheel",
    "shuffle",
    "ids",
    "raft",
    "mvcc",
    "postings",
    "indexer",
    "off",
    "part",
    "worker",
    "Snowflake",
    "Raft",
    "MVCC",
];

/// The beats of a second.
const SECOND: u64 = 4;

fn edit_everything(hands: &mut Hands) -> &mut Hands {
    hands.choose("Edit: Edit every page").wait(25 * SECOND)
}

#[test]
fn each_goal_of_the_playground_is_reached_by_hand() {
    check_goals::<CrawlerStage>(&[
        ("own-word", |hands| {
            let hands = hands.choose("elm: Follow").choose("Put it on page E");
            hands.wait(25 * SECOND)
        }),
        ("overwrite", |hands| {
            edit_everything(edit_everything(hands.choose("Bugs: Snowflake")))
        }),
        ("skip", |hands| {
            let hands = hands
                .choose("Bugs: MVCC")
                .choose("Faults: Crash the indexer");
            let hands = edit_everything(hands).choose("Faults: Restart the indexer");
            hands.wait(2 * SECOND)
        }),
        ("lose", |hands| {
            let hands = hands.choose("Bugs: Raft").choose("Faults: Partition");
            edit_everything(hands)
                .choose("Faults: Heal")
                .wait(10 * SECOND)
        }),
    ]);
}

#[test]
fn the_same_faults_reach_no_goal_without_their_bugs() {
    let hands = &mut Hands::on::<CrawlerStage>();
    hands
        .choose("Faults: Partition")
        .choose("Faults: Crash the indexer");
    edit_everything(hands).choose("Faults: Heal");
    hands
        .choose("Faults: Restart the indexer")
        .wait(20 * SECOND);
    assert!(hands.has_reached("own-word"));
    assert!(
        !["overwrite", "skip", "lose"]
            .iter()
            .any(|id| hands.has_reached(id))
    );
}

/// The reference is a learner who reads only the three numbers, and the reported page's six lines.
#[test]
fn the_six_lines_of_the_reported_page_identify_the_culprit() {
    let diagnose = |world: &CrawlerWorld| {
        let page = world.spotlight().unwrap();
        let lines = crawler_world::crawler::trace(world.crawler(), page, Lang::En);
        let numbers =
            |line: &str| -> Vec<u32> { line.split(' ').filter_map(|it| it.parse().ok()).collect() };
        let letter = &CrawlerStage::selectables(world, Lang::En)[page].id[..1].to_uppercase();
        let has_page = |list: &str| list.contains(&format!(" {letter}"));
        let lists = Vec::from_iter(lines[5].split(". ").map(has_page));
        [
            numbers(&lines[0])[0] != numbers(&lines[0])[1],
            numbers(&lines[1])[0] >= 18 && world.crawler().oldest() > crawler::FRESH,
            lines[4].contains("the same key"),
            lines[3].contains("without it"),
            lines[4].contains("restarted"),
            lists == [true, true, false],
        ]
    };
    check_practice::<CrawlerStage>(env!("CARGO_MANIFEST_DIR"), "incident", |world, _, _| {
        diagnose(world).map(i64::from).into()
    });
}

/// The reference reads the six lines too. Nothing in the first picture differs between culprits, apart from the pages' words.
#[test]
fn a_later_incident_needs_those_lines_and_they_are_enough() {
    check_practice::<CrawlerStage>(
        env!("CARGO_MANIFEST_DIR"),
        "incident-v2",
        |world, case, _| {
            assert!(world.is_only_reported() && case.given.contains("a search for"));
            let page = world.incident().unwrap().symptom.page();
            let lines = crawler_world::crawler::trace(world.crawler(), page, Lang::En);
            let has = |line: usize, words: &str| lines[line].contains(words);
            let is_harmed = has(4, "same key") || has(3, "without it") || has(4, "restarted");
            let found = [
                has(0, "waits in slot"),
                has(1, "has queued"),
                has(4, "same key"),
                has(3, "without it"),
                has(4, "restarted"),
                has(4, "read at") && !is_harmed,
            ];
            found.map(i64::from).into()
        },
    );
}

#[test]
fn a_refused_beat_after_ten_minutes_says_why_time_has_stopped() {
    let mut player = lesson::Player::new(1);
    for line in ["run 60s"; 10].into_iter().chain(["run 250ms"]) {
        player.act(line.parse().unwrap());
    }
    let said = caption::<CrawlerStage>("system", &player);
    assert!(said.contains("ends after ten minutes"), "{said}");
}
