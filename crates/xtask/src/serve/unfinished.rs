//! A site that is still being built. Until it has a home page, a missing page says so and links to the finished lessons.

use crate::process::root;
use preview::{Content, Files, Folder};
use std::fs;
use std::io;
use std::path::{Path, PathBuf};

pub(crate) struct Unfinished {
    site: Folder,
    /// The URL path of the site's root.
    prefix: String,
}

impl Unfinished {
    pub(crate) fn new(folder: PathBuf, prefix: String) -> Unfinished {
        let site = Folder(folder);
        Unfinished { site, prefix }
    }

    /// The page for `path`, in its language. The server reloads it after each stage of the build.
    fn waiting_page(&self, path: &str) -> io::Result<String> {
        let is_chinese = path == "zh" || path.starts_with("zh/");
        let say = |en, zh| if is_chinese { zh } else { en };
        let mut links = String::new();
        for id in playable_lessons(&self.site.0)? {
            let lesson = format!("{}lessons/{id}/", say("", "zh/"));
            let html = fs::read_to_string(self.site.0.join(&lesson).join("index.html"))?;
            let title = html
                .split_once("<title>")
                .and_then(|(_, rest)| rest.split_once(" · "));
            let title = title.map_or(id.as_str(), |(title, _)| title);
            links += &format!("<li><a href=\"{}{lesson}\">{title}</a></li>", self.prefix);
        }
        let lessons = match links.is_empty() {
            true => say(
                "<p>The first lessons will be listed here.</p>",
                "<p>最先就绪的课程会列在这里。</p>",
            )
            .to_owned(),
            false => format!(
                "<p>{}</p><ul>{links}</ul>",
                say("You can start with these lessons:", "可以先学这几课：")
            ),
        };
        Ok(format!(
            include_str!("unfinished.html"),
            lang = say("en", "zh-Hans"),
            title = say("This page is not built yet", "页面尚未构建"),
            text = say(
                "Lockstep is compiling, and your terminal shows the progress. This page reloads when it is ready.",
                "Lockstep 正在编译，终端里可以看到进度。构建完成后，页面会自动刷新。",
            ),
            lessons = lessons,
        ))
    }
}

impl Files for Unfinished {
    fn has(&self, path: &str) -> bool {
        self.site.has(path)
    }

    fn read(&self, path: &str) -> io::Result<Option<Content>> {
        self.site.read(path)
    }

    fn not_found(&self, path: &str) -> io::Result<Option<Content>> {
        match self.site.has("index.html") {
            true => self.site.not_found(path),
            false => Ok(Some(self.waiting_page(path)?.into_bytes().into())),
        }
    }
}

/// The IDs of the lessons that the site has, in the order of the curriculum.
pub(crate) fn playable_lessons(site: &Path) -> io::Result<Vec<String>> {
    let summary = fs::read_to_string(root().join("lessons/SUMMARY.md"))?;
    let ids = summary
        .lines()
        .filter_map(|line| Some(line.strip_suffix("/en.md)")?.rsplit_once("](")?.1));
    let built = ids.filter(|id| site.join("lessons").join(id).is_dir());
    Ok(built.map(str::to_owned).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_missing_page_links_to_the_built_lessons_until_the_site_is_finished() {
        let folder =
            std::env::temp_dir().join(format!("lockstep-unfinished-{}", std::process::id()));
        let site = Unfinished::new(folder.clone(), "/base/".to_owned());
        let missing =
            |path| String::from_utf8(site.not_found(path).unwrap().unwrap().into_owned()).unwrap();
        let write = |path: &str, text: &str| {
            let file = folder.join(path);
            fs::create_dir_all(file.parent().unwrap()).unwrap();
            fs::write(file, text).unwrap();
        };
        let empty = missing("index.html");
        assert!(
            empty.contains("not built yet") && !empty.contains("<a "),
            "{empty}"
        );

        write("lessons/heap/index.html", "<title>Heaps · Lockstep</title>");
        write("zh/lessons/heap/index.html", "<title>堆 · Lockstep</title>");
        assert!(missing("lab/index.html").contains("<a href=\"/base/lessons/heap/\">Heaps</a>"));
        assert!(missing("zh/index.html").contains("<a href=\"/base/zh/lessons/heap/\">堆</a>"));

        write("index.html", "home");
        write("404.html", "no such page");
        assert_eq!(missing("typo/index.html"), "no such page");
        fs::remove_dir_all(folder).unwrap();
    }
}
