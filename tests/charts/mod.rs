//! Golden tests for the picture and the description of every chart.
//!
//! The pictures are under golden/charts/; view them in a page that has the site's CSS tokens.
//! `UPDATE=1 cargo test -p tests charts::` rewrites them; review the diff afterwards. The data comes from a naive
//! shuffle and a small local generator, so that engine changes do not affect the pictures.

mod legible;
mod run;

use std::fmt::Write;
use std::path::{Path, PathBuf};
use std::sync::LazyLock;

use balance::{BAND_Z, BIASED_BELOW};
use charts::{
    BiasKey, BiasMatrix, Chart, ChiSquared, FirstPosition, Lang, Permutations, Servers, Sparkline,
    Swatch, Table, Theme, Threads,
};
use run::{
    Run, SplitMix64, chi_squared_series, coin_sort, fisher_yates, random_swaps, random_swaps_exact,
    sattolo, swap_with_any,
};
use tests::golden::assert_matches;

/// A picture's width on a desktop, alone or beside another, and on a phone.
const WIDE: u32 = 330;
const NARROW: u32 = 288;

// The runs that several pictures show.
static RANDOM_SWAPS: LazyLock<Run> = LazyLock::new(|| Run::new(7, 100_000, random_swaps));
static LONG_RANDOM_SWAPS: LazyLock<Run> = LazyLock::new(|| Run::new(7, 1_000_000, random_swaps));
static FISHER_YATES: LazyLock<Run> = LazyLock::new(|| Run::new(7, 100_000, fisher_yates));

#[test]
fn bias_matrix_of_random_swaps() {
    let run = &*RANDOM_SWAPS;
    let exact = random_swaps_exact(7);
    golden(
        "bias-matrix-random-swaps",
        &BiasMatrix {
            exact: Some(&exact),
            p_value: Some(0.0),
            ..run.matrix()
        },
        WIDE,
    );
}

#[test]
fn bias_matrix_of_fisher_yates() {
    let run = &*FISHER_YATES;
    golden(
        "bias-matrix-fisher-yates",
        &BiasMatrix {
            p_value: Some(0.41),
            ..run.matrix()
        },
        WIDE,
    );
}

#[test]
fn bias_matrix_before_the_run() {
    let empty = BiasMatrix {
        n: 7,
        counts: &[0; 49],
        trials: 0,
        exact: None,
        p_value: None,
        biased_below: BIASED_BELOW,
    };
    golden("bias-matrix-empty", &empty, WIDE);
}

#[test]
fn bias_matrix_of_exact_shares_before_the_run() {
    let exact = random_swaps_exact(7);
    let chart = BiasMatrix {
        n: 7,
        counts: &[0; 49],
        trials: 0,
        exact: Some(&exact),
        p_value: None,
        biased_below: BIASED_BELOW,
    };
    golden("bias-matrix-exact", &chart, WIDE);
    let fair = [1.0 / 7.0; 49];
    let fair = BiasMatrix {
        exact: Some(&fair),
        ..chart
    };
    assert_eq!(
        fair.description(Lang::En).sentence(),
        "Exact: every element ends at every position with probability 0.1429."
    );
}

#[test]
fn bias_matrix_of_sattolo_has_a_diagonal_of_nothing() {
    let run = Run::new(12, 100_000, sattolo);
    golden(
        "bias-matrix-sattolo",
        &BiasMatrix {
            p_value: Some(0.0),
            ..run.matrix()
        },
        NARROW,
    );
}

#[test]
fn bias_matrix_of_a_hundred_elements_is_a_few_paths() {
    let run = Run::new(100, 20_000, swap_with_any);
    let matrix = BiasMatrix {
        p_value: Some(0.0),
        ..run.matrix()
    };
    let picture = golden("bias-matrix-100", &matrix, WIDE);
    let elements = picture.matches("<path").count() + picture.matches("<text").count();
    assert!(elements < 1000, "{elements} elements for 10,000 cells");
}

#[test]
fn bias_key() {
    golden("bias-key", &BiasKey, 640);
}

#[test]
fn first_position_of_random_swaps() {
    let run = &*RANDOM_SWAPS;
    let exact: Vec<f64> = random_swaps_exact(7).into_iter().step_by(7).collect();
    let chart = FirstPosition {
        exact: Some(&exact),
        exact_words: Some("1292293 / 5764801"),
        ..run.first()
    };
    golden("first-position-random-swaps", &chart, WIDE);
}

#[test]
fn first_position_of_few_fair_trials_shows_the_band() {
    let run = Run::new(7, 1_000, fisher_yates);
    golden(
        "first-position-fisher-yates",
        &FirstPosition {
            top: Some(0.2242),
            ..run.first()
        },
        WIDE,
    );
}

#[test]
fn first_position_of_a_single_trial_says_nothing_of_fairness() {
    let run = Run::new(2, 1, fisher_yates);
    golden("first-position-one-trial", &run.first(), NARROW);
}

#[test]
fn first_position_of_a_coin_comparator() {
    let run = Run::new(12, 100_000, coin_sort);
    golden("first-position-coin-sort", &run.first(), NARROW);
}

#[test]
fn first_position_before_the_run() {
    let exact: Vec<f64> = random_swaps_exact(7).into_iter().step_by(7).collect();
    let chart = FirstPosition {
        counts: &[0; 7],
        trials: 0,
        exact: Some(&exact),
        exact_words: None,
        top: None,
        band_z: BAND_Z,
    };
    golden("first-position-empty", &chart, WIDE);
}

#[test]
fn first_position_of_a_hundred_elements() {
    let run = Run::new(100, 50_000, swap_with_any);
    golden("first-position-100", &run.first(), WIDE);
}

#[test]
fn chi_squared_catches_random_swaps() {
    let (a, b) = (
        chi_squared_series(random_swaps),
        chi_squared_series(fisher_yates),
    );
    golden(
        "chi-squared",
        &ChiSquared {
            degrees: 36,
            limit: 67.985,
            a: &a,
            b: Some(&b),
            trials: 100_000_000,
        },
        WIDE,
    );
}

#[test]
fn chi_squared_of_two_biased_shuffles() {
    let (a, b) = (
        chi_squared_series(random_swaps),
        chi_squared_series(sattolo),
    );
    golden(
        "chi-squared-both",
        &ChiSquared {
            degrees: 36,
            limit: 67.985,
            a: &a,
            b: Some(&b),
            trials: 1_000_000,
        },
        NARROW,
    );
}

#[test]
fn chi_squared_before_the_run() {
    golden(
        "chi-squared-empty",
        &ChiSquared {
            degrees: 36,
            limit: 67.985,
            a: &[],
            b: Some(&[]),
            trials: 1_000_000,
        },
        WIDE,
    );
}

#[test]
fn permutations_of_random_swaps() {
    let run = &*LONG_RANDOM_SWAPS;
    golden(
        "permutations-random-swaps",
        &Permutations {
            p_value: Some(0.0),
            ..run.permutations()
        },
        WIDE,
    );
}

/// The dashed step line of exact probabilities: alone before the run, and under the counts after it.
#[test]
fn permutations_beside_their_exact_chances() {
    let shuffle = balance::Shuffle::TwoRandom { swaps: 7 };
    let exact = balance::exact::order_chances(shuffle, 7).unwrap();
    let run = &*LONG_RANDOM_SWAPS;
    golden(
        "permutations-exact-run",
        &Permutations {
            p_value: Some(0.0),
            exact: Some(&exact),
            ..run.permutations()
        },
        WIDE,
    );
    let none = vec![0; exact.len()];
    let before = Permutations {
        n: 7,
        counts: &none,
        trials: 0,
        exact: Some(&exact),
        p_value: None,
        biased_below: BIASED_BELOW,
    };
    golden("permutations-exact", &before, NARROW);
    let fair = vec![1.0 / 5040.0; 5040];
    let description = Permutations {
        exact: Some(&fair),
        ..before
    }
    .description(Lang::En);
    let counted = &*FISHER_YATES;
    golden(
        "permutations-exact-fair-run",
        &Permutations {
            p_value: Some(0.37),
            exact: Some(&fair),
            ..counted.permutations()
        },
        NARROW,
    );
    assert_eq!(
        description.sentence(),
        "Fair. Exact: each of the 5,040 permutations is equally likely."
    );
}

#[test]
fn permutations_of_fisher_yates() {
    let run = Run::new(7, 1_000_000, fisher_yates);
    golden(
        "permutations-fisher-yates",
        &Permutations {
            p_value: Some(0.37),
            ..run.permutations()
        },
        WIDE,
    );
}

#[test]
fn permutations_of_sattolo_leave_most_orders_out() {
    let run = Run::new(4, 10_000, sattolo);
    golden(
        "permutations-sattolo",
        &Permutations {
            p_value: Some(0.0),
            ..run.permutations()
        },
        NARROW,
    );
}

#[test]
fn permutations_of_too_few_trials() {
    let run = Run::new(7, 2_000, fisher_yates);
    golden(
        "permutations-few",
        &Permutations {
            p_value: Some(0.6),
            ..run.permutations()
        },
        WIDE,
    );
}

#[test]
fn servers_with_one_down() {
    let a = [0.2452, 0.1631, 0.0, 0.1479, 0.1470, 0.1487, 0.1481];
    let b = [0.1667, 0.1668, 0.0, 0.1667, 0.1664, 0.1667, 0.1667];
    golden(
        "servers-down",
        &Servers {
            a: &a,
            b: Some(&b),
            dead: Some(2),
        },
        WIDE,
    );
}

#[test]
fn servers_of_one_shuffle() {
    golden(
        "servers",
        &Servers {
            a: &[0.2242, 0.1293, 0.1293, 0.1293, 0.1293, 0.1293, 0.1293],
            b: None,
            dead: None,
        },
        NARROW,
    );
}

#[test]
fn servers_many() {
    let loads = |fold: f64| {
        (0..40)
            .map(|i| {
                if i == 7 {
                    0.0
                } else {
                    (1.0 + fold * f64::from(i - 20) / 40.0) / 39.0
                }
            })
            .collect::<Vec<_>>()
    };
    golden(
        "servers-40",
        &Servers {
            a: &loads(0.5),
            b: Some(&loads(0.0)),
            dead: Some(7),
        },
        WIDE,
    );
}

#[test]
fn threads_of_random_swaps() {
    let swaps = [(2, 2), (0, 3), (2, 5), (3, 0), (1, 5), (4, 6), (6, 5)];
    golden(
        "threads-random-swaps",
        &Threads {
            n: 7,
            swaps: &swaps,
            highlight: Some(0),
        },
        WIDE,
    );
}

#[test]
fn threads_of_fifty_elements() {
    let mut rng = SplitMix64(11);
    let swaps: Vec<_> = (0..50).map(|_| (rng.below(50), rng.below(50))).collect();
    golden(
        "threads-50",
        &Threads {
            n: 50,
            swaps: &swaps,
            highlight: Some(4),
        },
        WIDE,
    );
}

#[test]
fn swatch_is_decoration() {
    let picture = golden(
        "swatch",
        &Swatch {
            n: 5,
            swaps: &[(0, 3), (1, 4), (3, 2), (0, 1)],
            highlight: Some(0),
        },
        72,
    );
    assert!(
        picture.contains("aria-hidden=\"true\"") && !picture.contains("role="),
        "{picture}"
    );
}

#[test]
fn sparkline_against_a_reference() {
    let values = [0.31, 0.16, 0.22, 0.19, 0.235, 0.221, 0.2249, 0.2242];
    golden(
        "sparkline",
        &Sparkline {
            values: &values,
            reference: Some(0.1429),
        },
        96,
    );
}

#[test]
fn a_file_stands_alone() {
    let run = &*RANDOM_SWAPS;
    let chart = BiasMatrix {
        p_value: Some(0.0),
        ..run.matrix()
    };
    for (theme, name, ground) in [
        (Theme::Light, "file-light", "#ffffff"),
        (Theme::Dark, "file-dark", "#0e1214"),
    ] {
        let picture = charts::file(&chart, WIDE, Lang::En, theme);
        assert!(
            !picture.contains("var(") && !picture.contains("color-mix"),
            "a token is left in {name}"
        );
        assert!(
            picture.contains(ground) && picture.contains("<title>"),
            "{name} lacks its ground or its title"
        );
        compare(&format!("{name}.svg"), &picture);
    }
}

#[test]
fn a_table_in_a_file_has_every_row_and_plain_numbers() {
    let run = &*FISHER_YATES;
    let orders = run.permutations().sheet(Lang::En);
    assert_eq!(orders.rows.len(), 5_040);
    assert_eq!(orders.rows[999][0], "1000");
    let times: u64 = orders
        .rows
        .iter()
        .map(|row| row[2].parse::<u64>().unwrap())
        .sum();
    assert_eq!(times, 100_000);
    let large = Run::new(40, 1_000, fisher_yates);
    assert_eq!(large.matrix().sheet(Lang::En).rows.len(), 40);
    let servers = Servers {
        a: &[0.169, 0.831],
        b: None,
        dead: None,
    };
    let course = chi_squared_series(fisher_yates);
    let chi_squared = ChiSquared {
        degrees: 36,
        limit: 67.985,
        a: &course,
        b: None,
        trials: 100_000_000,
    };
    assert_eq!(
        servers.sheet(Lang::En).csv(),
        "\u{feff}server,A: share of requests,B: share of requests\r\ns0,0.169,\r\ns1,0.831,\r\n"
    );
    for lang in [Lang::En, Lang::Zh] {
        let sheets = [
            run.permutations().sheet(lang),
            run.first().sheet(lang),
            run.matrix().sheet(lang),
            chi_squared.sheet(lang),
            servers.sheet(lang),
        ];
        for cell in sheets.iter().flat_map(|sheet| &sheet.rows).flatten() {
            assert!(!cell.contains([',', '%', '×', '倍', '\u{a0}']), "{cell:?}");
        }
    }
}

#[test]
fn inks_are_the_tokens_of_the_style_sheet() {
    let css = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("../web/css/tokens.css");
    let css = std::fs::read_to_string(css)
        .expect("the site has its tokens")
        .to_lowercase();
    let dark_at = css
        .find("[data-theme=\"dark\"]")
        .expect("the sheet has a dark theme");
    let (light, dark) = css.split_at(dark_at);
    for (theme, sheet) in [(Theme::Light, light), (Theme::Dark, dark)] {
        for (token, colour) in charts::Ink::tokens(theme) {
            let declared = sheet
                .split(&format!("{token}: #"))
                .nth(1)
                .and_then(|rest| rest.get(..6));
            assert_eq!(
                declared,
                colour.strip_prefix('#'),
                "{token} in the {theme:?} theme"
            );
        }
    }
}

/// Checks the picture and description in both languages, and the invariants of every embedded picture. Returns the
/// English picture.
fn golden(name: &str, chart: &impl Chart, width: u32) -> String {
    let mut words = String::new();
    for lang in [Lang::En, Lang::Zh] {
        let picture = charts::svg(chart, width, lang);
        compare(&format!("{name}.{}.svg", lang.say("en", "zh")), &picture);
        assert!(
            !picture.contains("style="),
            "the content security policy forbids style attributes: {name}"
        );
        assert!(
            !picture.contains("NaN") && !picture.contains("inf"),
            "a number is missing in {name}"
        );
        assert!(
            !picture.contains('#'),
            "a colour that is no token in {name}"
        );
        for size in picture.split("font-size=\"").skip(1) {
            let size: f64 = size
                .split('"')
                .next()
                .and_then(|size| size.parse().ok())
                .expect("a size is a number");
            assert!(size >= 12.0, "text of {size} px in {name}");
        }
        let description = chart.description(lang);
        writeln!(
            words,
            "{}\n\n{}",
            description.sentence(),
            markdown(&description.table)
        )
        .expect("a string takes all");
    }
    compare(&format!("{name}.md"), &words);
    charts::svg(chart, width, Lang::En)
}

fn markdown(table: &Table) -> String {
    let line = |cells: &[String]| format!("| {} |\n", cells.join(" | "));
    let mut out = format!("{}\n\n{}", table.caption, line(&table.headers));
    out += &format!("|{}\n", "---|".repeat(table.headers.len()));
    for row in &table.rows {
        assert_eq!(
            row.len(),
            table.headers.len(),
            "a row as long as the headers: {row:?}"
        );
        out += &line(row);
    }
    out
}

fn compare(file: &str, got: &str) {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("golden/charts");
    assert_matches(&folder.join(file), got);
}
