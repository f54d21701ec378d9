//! What a course's pages show, and what they leave out.

use super::*;

#[test]
fn a_course_in_one_language_has_it_at_the_root_and_offers_no_other() {
    let english = site(&[(ZH, "ignored")]);
    let chinese = site(&[(TOML, "languages = ['zh']"), (ZH, CHINESE_LESSON)]);
    let translated = site(&[(TOML, "languages = ['zh']"), (ZH, TRANSLATION)]);
    for (site, tag, title) in [
        (english, "en", "Swapping"),
        (chinese, "zh-CN", "交换"),
        (translated, "zh-CN", "交换"),
    ] {
        assert!(site.paths().iter().all(|path| !path.starts_with("zh/")));
        for path in ["/", "/lessons/swap/"] {
            let html = text(&site, path);
            assert!(html.contains(&format!("<html lang=\"{tag}\"")) && html.contains(title));
            assert!(!html.contains("hreflang") && !html.contains("language.js"));
        }
        assert_eq!(
            site.not_found("zh/x").unwrap(),
            site.not_found("x").unwrap()
        );
    }
}

#[test]
fn a_course_in_both_languages_switches_between_them() {
    let toml = "languages = ['en', 'zh']\ntitle = { en = 'Swaps', zh = '交换课' }";
    let site = site(&[(TOML, toml), (ZH, TRANSLATION)]);
    assert!(text(&site, "lessons/swap/").contains("href=\"../../zh/lessons/swap/\""));
    assert!(text(&site, "zh/lessons/swap/").contains("<title>交换 · 交换课</title>"));
    assert_ne!(
        site.not_found("zh/x").unwrap(),
        site.not_found("x").unwrap()
    );
}

#[test]
fn the_home_page_is_the_courses_and_its_text_stays_text() {
    let hostile = "</script><b>\"{{app}}&";
    let toml = format!("id = 'mine'\ntitle = '{hostile}'\ndescription = '{hostile}'");
    let site = site(&[(TOML, &toml)]);
    let html = text(&site, "");
    assert!(html.contains("<h1>&lt;/script&gt;&lt;b&gt;"), "{html}");
    assert!(!html.contains("</script><b>") && html.contains(" data-course=\"mine\""));
    assert!(!html.contains("Raft") && !html.contains("laborator"));
    let app: serde_json::Value =
        serde_json::from_str(&text(&site, "manifest.webmanifest")).unwrap();
    assert_eq!(
        app,
        json!({ "name": hostile, "short_name": hostile, "description": hostile, "scope": "./" })
    );
}

#[test]
fn only_the_assets_that_the_course_uses_are_shipped() {
    let programs = |toml| {
        let site = site(&[(TOML, toml)]);
        let paths = site.paths().into_iter();
        let names = paths.filter_map(|path| path.strip_circumfix("assets/", ".wasm"));
        names.collect::<Vec<_>>().join(" ")
    };
    assert_eq!(programs(""), "export home page shuffle");
    assert_eq!(
        programs("include = ['new-leader']"),
        "draw_raft draw_raft_election export home page raft shuffle"
    );
    let program = format!("{LESSON}\n```program #mine\nlet a = 1;\n```\n");
    assert!(site(&[(EN, &program)]).has("assets/script_worker.wasm"));
}

#[test]
fn the_glossary_has_the_courses_terms_and_those_of_ours_that_it_links_to() {
    let lesson =
        CHINESE_LESSON.replace("试一试。", "[对调](glossary#对调)，[种子](glossary#seed)。");
    let glossary = ("lessons/glossary.md", "### 对调\n\n两个元素换位置。\n");
    let chinese = site(&[(TOML, "languages = ['zh']"), (ZH, &lesson), glossary]);
    let html = text(&chinese, "glossary/");
    assert!(html.contains("id=\"对调\"") && html.contains("id=\"seed\""));
    assert!(!html.contains("Raft"));
    assert!(!site(&[]).has("glossary/"));
}

#[test]
fn our_own_site_keeps_its_pages_and_its_storage_keys() {
    let site = Site::new(&Course::built_in(&BUILT_IN).unwrap(), &assets());
    for path in [
        "zh/",
        "lab/etcd/",
        "lab/load/",
        "zh/404.html",
        "assets/trace_worker.js",
        "assets/history_worker.js",
        "assets/raft_worker.js",
        "assets/client_worker.js",
    ] {
        assert!(site.has(path), "{path}");
    }
    let html = text(&site, "zh/lessons/wheel/");
    assert!(html.contains(" · Lockstep</title>") && !html.contains("data-course"));
    assert_eq!(site.file("lessons/wheel").unwrap(), None);
    assert_eq!(site.file("../assets.json").unwrap(), None);
}

#[test]
fn a_cell_shows_the_panel_that_it_names_and_an_unknown_name_lists_the_valid_ones() {
    let lesson = |attributes: &str| {
        format!(
            "---\nworld: raft\n---\n# Votes\n\nElect.\n\n```raft #a {attributes}\nstart 3\n```\n"
        )
    };
    let page = |attributes| text(&site(&[(EN, &lesson(attributes))]), "lessons/swap/");
    assert!(page("show=election").contains("election-panel"));
    assert!(page("show=election mark=n2").contains("data-marked"));
    // The other objects recede only beside one that travels.
    assert!(page("show=logs mark=commit-1").contains("data-has-marks"));
    assert!(!page("show=logs mark=n2").contains("data-has-marks"));
    assert!(page("mark=n2").contains("data-marked"));
    assert!(!page("").contains("class=\"scenes\""));

    let starts_with = |attributes| {
        let page = page(attributes);
        ["draw_raft", "draw_raft_election"]
            .map(|part| page.contains(&format!("rel=\"part\" data-part=\"{part}\"")))
    };
    assert_eq!(starts_with("show=election"), [false, true]);
    assert_eq!(starts_with(""), [true, false]);
    // A preview shows the complete drawing instead of a misspelt panel.
    assert_eq!(starts_with("show=electon"), [true, false]);

    let errors = |attributes| {
        let course = course(&[(EN, &lesson(attributes))]);
        lines(&course.check_staging(course.own_lessons()))
    };
    assert_eq!(errors("show=election mark=n2"), "");
    let unknown = "lessons/swap/en.md:8: the world `raft` has no panel `ring`; it has: election, ";
    assert!(errors("show=ring").starts_with(unknown));
    let missing = errors("show=election mark=n4");
    assert!(
        missing.contains("has no `n4`") && missing.contains("n3"),
        "{missing}"
    );
}
