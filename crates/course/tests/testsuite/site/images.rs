//! Images in a course's lessons.

use super::*;

const PNG: &[u8] = b"\x89PNG\r\n\x1a\n";

const SCRIPTED: &str = r#"<?xml version="1.0"?>
<!DOCTYPE svg PUBLIC "-//W3C//DTD SVG 1.1//EN" "svg11.dtd">
<svg xmlns="http://www.w3.org/2000/svg" width="62pt" height='1" onload="go()' viewBox="-1 -1 62.00,116.00" onload="go()">
<script>go()</script></svg>"#;

/// A course whose lesson ends with `markdown`, which is on line 13, and has these files in its folder.
fn with_images(markdown: &str, files: &[(&str, &[u8])]) -> TempDir {
    let folder = folder(&[(EN, &format!("{LESSON}\n{markdown}\n"))]);
    for (name, content) in files {
        write(&folder.path().join("lessons/swap").join(name), content);
    }
    folder
}

#[test]
fn an_image_is_published_once_for_both_languages_and_an_unused_file_is_not() {
    let markdown = "![A *cache* \\\"miss\\\"](./slides/first%20one.PNG)\n\n```note #n\n![Again](<缓存 图.png>)\n```";
    let files = ["slides/first one.PNG", "缓存 图.png", "answers.png"].map(|name| (name, PNG));
    let folder = with_images(markdown, &files);
    write(&folder.path().join(TOML), "languages = ['en', 'zh']");
    let chinese = format!("{TRANSLATION}\n```note #n\n![缓存](<缓存 图.png>)\n```\n");
    write(&folder.path().join(ZH), chinese);
    let site = Site::new(&try_load(&folder).unwrap(), &assets());

    let mut images = site.paths();
    images.retain(|path| path.to_lowercase().ends_with(".png"));
    let expected = [
        "lessons/swap/slides/first one.PNG",
        "lessons/swap/缓存 图.png",
    ];
    assert_eq!(Vec::from_iter(images), expected);
    assert_eq!(site.file(expected[0]).unwrap().as_deref(), Some(PNG));
    for (page, tag) in [
        (
            "lessons/swap/",
            r#"src="../../lessons/swap/./slides/first%20one.PNG" alt="A cache &quot;miss&quot;""#,
        ),
        (
            "zh/lessons/swap/",
            r#"src="../../../lessons/swap/缓存 图.png" alt="缓存""#,
        ),
    ] {
        assert!(text(&site, page).contains(tag), "{page} lacks {tag}");
    }
}

#[test]
fn a_published_svg_has_the_size_of_the_original_and_none_of_its_markup() {
    let folder = with_images(
        "![A graph](graph.svg)",
        &[("graph.svg", SCRIPTED.as_bytes())],
    );
    write(&folder.path().join(TOML), "logo = 'lessons/swap/graph.svg'");
    let site = Site::new(&try_load(&folder).unwrap(), &assets());
    let mut published = site.paths();
    published.retain(|path| path.contains("graph.svg") || path.contains("logo"));
    assert_eq!(published.len(), 2, "{published:?}");
    for path in published {
        let svg = text(&site, path);
        let start =
            r#"<svg xmlns="http://www.w3.org/2000/svg" width="62pt" viewBox="0 0 62 116"><image "#;
        assert!(svg.starts_with(start) && !svg.contains("go()"), "{svg}");
    }
}

#[test]
fn an_image_that_cannot_be_shown_is_one_error_at_its_line() {
    let large = [PNG, &[0; 2_000_000]].concat();
    let files: [(&str, &[u8]); 7] = [
        ("a.png", PNG),
        ("../a.png", PNG),
        ("a#1.png", PNG),
        ("large.png", &large),
        ("page.png", b"<html>"),
        ("cut.svg", b"<svg><g>"),
        ("bare.svg", b"<svg/>"),
    ];
    for (markdown, problem) in [
        ("![](a.png)", "needs alt text"),
        ("![x](b.png)", "cannot read the image `b.png`"),
        ("![x](../a.png)", "in the lesson's folder"),
        ("![x](%2e%2e/a.png)", "in the lesson's folder"),
        ("![x](/a.png)", "in the lesson's folder"),
        (
            "![x](https://example.com/a.png)",
            "loads nothing from other sites",
        ),
        ("![x](a#1.png)", "rename the image"),
        ("![x](slides.pdf)", "of type png, jpg"),
        ("![x](large.png)", "larger than 2 MB"),
        ("![x](page.png)", "is not a PNG"),
        ("![x](cut.svg)", "not well-formed"),
        ("![x](bare.svg)", "root element"),
        ("[x](image:a.png)", "expected a link to"),
    ] {
        let error = try_load(&with_images(markdown, &files)).expect_err(markdown);
        let is_right = error.starts_with(&format!("{EN}:13: ")) && error.contains(problem);
        assert!(
            is_right && error.lines().count() == 1,
            "{markdown}: {error}"
        );
    }
}
