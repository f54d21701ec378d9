//! The pages use a dozen words of their own, which docs/studying.md lists. The code has others, and they stay out of sight.

use super::{files, read, shown};

/// What the code calls things, and a learner must not read.
const INSIDE_WORDS: [&str; 14] = [
    "stage",
    "playhead",
    "fork",
    "scrubber",
    "drawer",
    "practise",
    "set-up",
    "starting state",
    "workbench",
    "the player",
    "this figure",
    "舞台",
    "工作台",
    "播放器",
];

/// The two string literals of each sentence that is given in English and Chinese.
fn sentences(source: &str) -> Vec<String> {
    let pieces = Vec::from_iter(source.split('"'));
    let is_chinese = |text: &str| text.chars().any(|it| ('一'..='鿿').contains(&it));
    let pairs = pieces.array_windows().filter(|[en, between, zh]| {
        matches!(between.trim(), "," | "), format!(") && is_chinese(zh) && !is_chinese(en)
    });
    pairs
        .map(|[en, _, zh]| format!(" {} {zh}", en.to_lowercase()))
        .collect()
}

fn inside_word(sentence: &str) -> Option<&'static str> {
    let mut words = INSIDE_WORDS.into_iter();
    words.find(|word| {
        if word.is_ascii() {
            sentence.contains(&format!(" {word}"))
        } else {
            sentence.contains(word)
        }
    })
}

#[test]
fn the_pages_use_none_of_the_codes_own_words() {
    let found = |source| Vec::from_iter(sentences(source).iter().map(|it| inside_word(it)));
    assert_eq!(
        found(r#"say("Fork 1", "一"); say("A picture", "图")"#),
        [Some("fork"), None]
    );
    for folder in ["crates/site/shell/src", "web/src"] {
        for file in files(folder, ".rs") {
            for sentence in sentences(&read(&file)) {
                assert_eq!(inside_word(&sentence), None, "{}:{sentence}", shown(&file));
            }
        }
    }
}
