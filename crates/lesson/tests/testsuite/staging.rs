//! The attributes `show=`, `mark=`, `pace=` and `drag=`.

use lesson::{Lesson, Staging};

fn source(first: &str, predict: &str, last: &str) -> String {
    format!(
        "---\nworld: counter\n---\n# Title\n\n```counter #a {first}\nadd 1\n```\n\n\
         ```predict #p number {predict}\nHow many?\nanswer: 1\nprobe: show\nwhy: One.\n```\n\n\
         ```counter #b {last}\nadd 1\n```\n"
    )
}

fn parsed(source: &str) -> Result<Lesson, String> {
    Lesson::parse_in_course(source, "first/en.md").map_err(|errors| errors[0].to_string())
}

#[test]
fn panels_hold_until_the_next_show_but_marks_and_pace_do_not() {
    let staging = Staging::parse(&source("show=x,y mark=k pace=slow whole", "", "show=all"));
    let [a, p, b] = staging.blocks() else {
        panic!("{staging:?}");
    };
    assert!(a.panels == ["x", "y"] && a.marks == ["k"] && a.is_slow);
    assert!(p.panels == ["x", "y"] && p.marks.is_empty() && !p.is_slow);
    assert!(b.panels.is_empty());
}

#[test]
fn staging_changes_neither_the_lesson_nor_its_version() {
    let staged = parsed(&source(
        r#"show=x mark=k pace=slow drag="add {1..3}" label=A"#,
        "show=y",
        "",
    ));
    assert_eq!(staged.unwrap(), parsed(&source("", "", "")).unwrap());
}

#[test]
fn a_wrong_attribute_is_reported_at_its_fence() {
    for (cell, predict, wanted) in [
        ("show=", "", "6: expected names after `show=`"),
        ("show=x, y", "", "6: expected"),
        ("show=x,all", "", "6: `show=all` takes no other panel"),
        ("show=x,y,z", "", "6: the stage fits at most 2 panels"),
        ("show=x,x", "", "6: `show=` names `x` twice"),
        ("show=x show=y", "", "6: `show=` appears twice"),
        ("pace=fast", "", "6: expected `pace=slow`"),
        ("shows=x", "", "got `shows=x`"),
        ("drag=add label=A", "", "6: expected the values in braces"),
        (
            r#"drag="add {3..1}" label=A"#,
            "",
            "6: expected 2 to 101 ascending",
        ),
        (
            r#"drag="add {1..900}" label=A"#,
            "",
            "6: expected 2 to 101 ascending",
        ),
        (
            r#"drag="add {1..9..0}" label=A"#,
            "",
            "6: expected 2 to 101 ascending",
        ),
        (
            r#"drag="add {1,x}" label=A"#,
            "",
            "6: expected 2 to 101 ascending",
        ),
        (
            r#"drag="dd {1..3}" label=A"#,
            "",
            "6: the cell has no `dd <number>`",
        ),
        (
            r#"drag="add {2..3}" label=A"#,
            "",
            "6: the cell's own value, 1,",
        ),
        (r#"drag="add {1..3}""#, "", "6: `drag=` needs a `label=`"),
        ("label=A", "", "6: `label=` names a slider"),
        ("", "drag={1..3}", "10: `drag=` belongs to a cell"),
        ("", "mark=k", "10: `mark=` belongs to a cell"),
    ] {
        let error = parsed(&source(cell, predict, "")).unwrap_err();
        assert!(error.contains(wanted), "{error}");
    }
}

#[test]
fn a_slider_changes_only_its_number_whatever_else_was_edited() {
    let attributes = r#"drag="add {0.5,1,20}" label="Step size / 步长""#;
    let staging = Staging::parse(&source(attributes, "", ""));
    let slider = staging.blocks()[0].slider.as_ref().unwrap();
    assert_eq!(slider.label, ["Step size", "步长"]);
    let edited = "# 加 3\nreadd 4\nadd 0.5..9\nadd 0.5";
    assert_eq!(slider.value_in(edited), Some("0.5"));
    assert_eq!(
        slider.with_value(edited, "20"),
        "# 加 3\nreadd 4\nadd 20..9\nadd 20"
    );
    assert_eq!(slider.value_in("halve"), None);
    assert_eq!(
        ["0", "1", "7", "99"].map(|typed| slider.index_of(typed)),
        [0, 1, 2, 2]
    );
}
