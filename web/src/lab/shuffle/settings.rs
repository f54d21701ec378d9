//! The laboratory's settings and their form in the URL hash.
//!
//! ```text
//! #a=two_random_n_swaps&b=fisher_yates&n=7&k=7&trials=100000000&generator=pcg32&seed=42&dead=2&retries=1
//! ```
//!
//! A custom program is written as `a=program:` followed by its text. Missing parameters take their defaults, and each
//! invalid one gets its own error message. No URL can break the page.

use balance::generator::Kind;
use balance::shuffle::NAMES;
use balance::{MAX_N, MIN_N, Shuffle};

use crate::lab::url_hash::{
    HashSettings, InvalidParam, escape, expected_range, parse_in_range, set_if_some, shortened,
    unescape,
};
use crate::strings::Lang;
use crate::worker::ShuffleUnderTest;

/// The inputs of the shuffle laboratory, which its URL hash encodes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Settings {
    /// The shuffles on the left and on the right.
    pub programs: [ShuffleUnderTest; 2],
    /// The length of the list.
    pub n: usize,
    /// The number of swaps, for shuffles that have one.
    pub k: u32,
    /// The number of trials.
    pub trials: u64,
    /// The random number generator.
    pub generator: Kind,
    /// The seed of the random number generator.
    pub seed: u64,
    /// The server that is down.
    pub dead: Option<usize>,
    /// Whether a request to that server fails over to the next one.
    pub retries: bool,
}

/// The maximum number of swaps. More would show nothing new, and would slow down the exact calculation in the page.
pub const MAX_K: u32 = 200;

/// The maximum number of trials.
pub const MAX_TRIALS: u64 = 1_000_000_000;

/// Seeds are entered as JavaScript numbers, which are exact up to this value.
pub const MAX_SEED: u64 = (1 << 53) - 1;

/// The parameters of the URL hash.
const KEYS: [&str; 9] = [
    "a",
    "b",
    "n",
    "k",
    "trials",
    "generator",
    "seed",
    "dead",
    "retries",
];

impl Default for Settings {
    fn default() -> Settings {
        Settings {
            programs: [built_in(0), built_in(2)],
            n: 7,
            k: 7,
            trials: 100_000_000,
            generator: Kind::Pcg32,
            seed: 42,
            dead: Some(2),
            retries: true,
        }
    }
}

/// A built-in shuffle, by its index in [`NAMES`].
#[must_use]
pub fn built_in(index: usize) -> ShuffleUnderTest {
    ShuffleUnderTest::Shuffle(NAMES[index].to_owned())
}

impl Settings {
    /// The shuffle on `side`, if it is built in.
    #[must_use]
    pub fn shuffle(&self, side: usize) -> Option<Shuffle> {
        let ShuffleUnderTest::Shuffle(name) = &self.programs[side] else {
            return None;
        };
        match Shuffle::named(name, self.n) {
            Ok(Shuffle::TwoRandom { .. }) => Some(Shuffle::TwoRandom { swaps: self.k }),
            known => known.ok(),
        }
    }

    /// These settings with another length. `k` follows `n` if they were equal, and `dead` is cleared if it is out of
    /// range.
    #[must_use]
    pub fn with_n(&self, n: usize) -> Settings {
        let k = if self.k as usize == self.n {
            n as u32
        } else {
            self.k
        };
        let dead = self.dead.filter(|&dead| dead < n);
        Settings {
            n,
            k,
            dead,
            ..self.clone()
        }
    }

    /// These settings without the text of their programs. Charts need none, so typing does not redraw them.
    pub(super) fn without_texts(&self) -> Settings {
        let mut settings = self.clone();
        for program in &mut settings.programs {
            if let ShuffleUnderTest::Program(text) = program {
                text.clear();
            }
        }
        settings
    }

    /// Whether both settings describe the same run: they may differ only in the server settings.
    #[must_use]
    pub fn same_run(&self, other: &Settings) -> bool {
        let alike = Settings {
            dead: other.dead,
            retries: other.retries,
            ..self.clone()
        };
        alike == *other
    }

    /// Formats the settings as a URL hash, without the `#`.
    #[must_use]
    pub fn to_hash(&self) -> String {
        let program = |what: &ShuffleUnderTest| match what {
            ShuffleUnderTest::Shuffle(name) => name.clone(),
            ShuffleUnderTest::Program(text) => format!("program:{}", escape(text)),
        };
        let dead = self.dead.map_or("none".to_owned(), |dead| dead.to_string());
        format!(
            "a={}&b={}&n={}&k={}&trials={}&generator={}&seed={}&dead={dead}&retries={}",
            program(&self.programs[0]),
            program(&self.programs[1]),
            self.n,
            self.k,
            self.trials,
            escape(self.generator.name()),
            self.seed,
            u8::from(self.retries),
        )
    }

    /// Parses a hash, with or without the `#`. Returns the settings and the invalid parameters.
    #[must_use]
    pub fn of_hash(hash: &str) -> (Settings, Vec<InvalidParam>) {
        let mut settings = Settings::default();
        let mut wrong = Vec::new();
        let (mut k, mut dead) = (None, None);
        let hash = hash.strip_prefix('#').unwrap_or(hash);
        for part in hash.split('&').filter(|part| !part.is_empty()) {
            let (key, raw) = part.split_once('=').unwrap_or((part, ""));
            let value = unescape(raw);
            let text = value.as_deref().unwrap_or_default();
            let read = value.is_some()
                && match key {
                    "a" => set_if_some(&mut settings.programs[0], program(text)),
                    "b" => set_if_some(&mut settings.programs[1], program(text)),
                    "n" => set_if_some(
                        &mut settings.n,
                        parse_in_range(text, MIN_N as u64, MAX_N as u64).map(|n| n as usize),
                    ),
                    "k" => set_if_some(
                        &mut k,
                        parse_in_range(text, 0, u64::from(MAX_K)).map(|k| Some(k as u32)),
                    ),
                    "trials" => {
                        set_if_some(&mut settings.trials, parse_in_range(text, 1, MAX_TRIALS))
                    }
                    "generator" => set_if_some(&mut settings.generator, Kind::named(text).ok()),
                    "seed" => set_if_some(&mut settings.seed, parse_in_range(text, 0, MAX_SEED)),
                    "dead" if text == "none" => set_if_some(&mut dead, Some(Some(None))),
                    "dead" => set_if_some(
                        &mut dead,
                        parse_in_range(text, 0, MAX_N as u64 - 1)
                            .map(|dead| Some(Some(dead as usize))),
                    ),
                    "retries" => set_if_some(
                        &mut settings.retries,
                        parse_in_range(text, 0, 1).map(|one| one == 1),
                    ),
                    _ => false,
                };
            if !read {
                wrong.push(InvalidParam {
                    key: shortened(key),
                    value: shortened(raw),
                });
            }
        }
        // Resolve the settings that depend on `n` last, so that parameter order does not matter.
        settings.k = k.unwrap_or(settings.n as u32);
        settings.dead = match dead {
            Some(Some(dead)) if dead >= settings.n => {
                wrong.push(InvalidParam {
                    key: "dead".into(),
                    value: dead.to_string(),
                });
                None
            }
            Some(dead) => dead,
            None => settings.dead.filter(|&dead| dead < settings.n),
        };
        (settings, wrong)
    }
}

impl HashSettings for Settings {
    const PATH: &'static str = "lab/shuffle/";

    fn to_hash(&self) -> String {
        Settings::to_hash(self)
    }

    fn of_hash(hash: &str) -> (Settings, Vec<InvalidParam>) {
        Settings::of_hash(hash)
    }

    fn expected(key: &str, lang: Lang) -> String {
        match key {
            "a" | "b" => lang.say(
                format!(
                    "a shuffle is one of {}, or program: and its text",
                    NAMES.join(", ")
                ),
                format!(
                    "洗牌算法应为 {} 之一，或者 program: 加程序文本",
                    NAMES.join("、")
                ),
            ),
            "n" => expected_range(lang, MIN_N as u64, MAX_N as u64),
            "k" => expected_range(lang, 0, u64::from(MAX_K)),
            "trials" => expected_range(lang, 1, MAX_TRIALS),
            "seed" => expected_range(lang, 0, MAX_SEED),
            "generator" => {
                let names = Kind::ALL.map(Kind::name);
                lang.say(
                    format!("a generator is one of {}", names.join(", ")),
                    format!("随机数生成器是 {} 之一", names.join("、")),
                )
            }
            "dead" => lang.say(
                "expected none, or a server number below n".to_owned(),
                "应为 none，或小于 n 的服务器编号".to_owned(),
            ),
            "retries" => lang.say("expected 0 or 1".to_owned(), "应为 0 或 1".to_owned()),
            _ => lang.say(
                format!("unknown setting; expected one of {}", KEYS.join(", ")),
                format!("没有这项设置；有 {}", KEYS.join("、")),
            ),
        }
    }
}

fn program(text: &str) -> Option<ShuffleUnderTest> {
    match text.strip_prefix("program:") {
        Some(program) if program.len() <= shuffle_world::script::LENGTH => {
            Some(ShuffleUnderTest::Program(program.to_owned()))
        }
        Some(_) => None,
        None => NAMES
            .contains(&text)
            .then(|| ShuffleUnderTest::Shuffle(text.to_owned())),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn settings_survive_the_address() {
        let plain = Settings::default();
        assert_eq!(Settings::of_hash(&plain.to_hash()), (plain.clone(), vec![]));
        let own = Settings {
            programs: [
                ShuffleUnderTest::Program(
                    "for i in 0..n {\n  swap(a, i, rand(n)); // 100 % 中文 & #\n}\n".into(),
                ),
                built_in(6),
            ],
            n: 52,
            k: 9,
            trials: 1_000_000_000,
            generator: Kind::Xoshiro128pp,
            seed: MAX_SEED,
            dead: None,
            retries: false,
        };
        let hash = own.to_hash();
        assert!(
            hash.bytes()
                .all(|byte| byte.is_ascii_graphic() && byte != b'#'),
            "{hash}"
        );
        assert_eq!(Settings::of_hash(&format!("#{hash}")), (own, vec![]));
    }

    #[test]
    fn what_is_missing_has_its_usual_value() {
        assert_eq!(Settings::of_hash(""), (Settings::default(), vec![]));
        let (settings, wrong) = Settings::of_hash("#n=5");
        assert_eq!((settings.n, settings.k, settings.dead), (5, 5, Some(2)));
        assert_eq!(wrong, []);
        assert_eq!(Settings::of_hash("#n=2").0.dead, None);
    }

    #[test]
    fn invalid_parameters_are_reported_and_the_rest_applied() {
        let (settings, wrong) = Settings::of_hash(
            "#n=101&k=-1&seed=0x7&a=bogo&trials=1e9&b=sattolo&x=1&dead=9&generator=%ZZ&retries",
        );
        let keys: Vec<&str> = wrong.iter().map(|wrong| wrong.key.as_str()).collect();
        assert_eq!(
            keys,
            [
                "n",
                "k",
                "seed",
                "a",
                "trials",
                "x",
                "generator",
                "retries",
                "dead"
            ]
        );
        assert_eq!(settings.programs[1], built_in(4));
        assert_eq!(
            wrong[0].words::<Settings>(Lang::En),
            "n=101: expected a whole number from 2 to 100"
        );
        for wrong in &wrong {
            assert!(!wrong.words::<Settings>(Lang::Zh).is_empty());
        }
        let long = format!("#{}", "n".repeat(9_000));
        assert!(
            Settings::of_hash(&long).1[0]
                .words::<Settings>(Lang::En)
                .len()
                < 400
        );
    }

    #[test]
    fn k_goes_with_n_and_a_server_that_is_gone_is_not_down() {
        let settings = Settings {
            dead: Some(6),
            ..Settings::default()
        };
        assert_eq!(settings.with_n(5).k, 5);
        assert_eq!(settings.with_n(5).dead, None);
        assert_eq!(Settings { k: 3, ..settings }.with_n(9).k, 3);
    }

    #[test]
    fn server_settings_do_not_change_the_run() {
        let settings = Settings::default();
        let other = Settings {
            dead: None,
            retries: false,
            ..settings.clone()
        };
        assert!(settings.same_run(&other));
        assert!(!settings.same_run(&Settings {
            seed: 1,
            ..settings.clone()
        }));
    }
}
