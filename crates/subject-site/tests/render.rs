//! The pre-renderer of the default subject, invoked as `cargo xtask serve` invokes it.

use std::fs;
use std::path::Path;
use std::process::Command;

use shell::internal::Page;

#[test]
fn a_subject_s_site_has_its_own_pages_in_both_languages_and_no_others() {
    let out = Path::new(env!("CARGO_TARGET_TMPDIR")).join("subject-site");
    if out.exists() {
        fs::remove_dir_all(&out).unwrap();
    }
    fs::create_dir_all(&out).unwrap();
    let manifest = out.join("assets.json");
    fs::write(&manifest, r#"{"page": "assets/page.js"}"#).unwrap();
    let status = Command::new(env!("CARGO_BIN_EXE_subject_site"))
        .current_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/../.."))
        .args([&manifest, &out])
        .status();
    assert!(status.unwrap().success());

    for path in [
        "lessons/timeouts/",
        "zh/lessons/timeouts/",
        "play/clocks/",
        "zh/play/clocks/",
    ] {
        let html = fs::read_to_string(out.join(path).join("index.html")).unwrap();
        assert!(
            html.contains("assets/page.js") && html.contains("class=\"stage"),
            "{path}"
        );
        // The program reads the page from this block.
        let (_, data) = html.split_once("id=\"page\">").unwrap();
        let (data, _) = data.split_once("</script>").unwrap();
        let page: Page = shell::page_data::read(data).unwrap();
        assert_eq!(page.path(), path);
    }
    assert!(out.join("zh/play/clocks/example.svg").is_file());
    assert!(!out.join("lessons/revisions").exists());
}
