//! `lessons new`: creates a draft of a lesson that SUMMARY.md lists.

use std::fs;
use std::io;

use labs::worlds;
use lesson::Summary;
use lesson::format::is_id;

use crate::{folder, print_diagnostics};

/// Creates a folder with English and Chinese drafts for lesson `number`, and links it in SUMMARY.md.
pub(crate) fn create_draft(id: &str, number: &str, world: &str) -> io::Result<bool> {
    let folder = folder()?;
    let path = folder.join("SUMMARY.md");
    let source = fs::read_to_string(&path)?;
    let summary = match Summary::parse(&source, "SUMMARY.md") {
        Ok(summary) => summary,
        Err(diagnostics) => {
            print_diagnostics(&diagnostics);
            return Ok(false);
        }
    };
    let language = worlds::language(world);
    let listed = summary
        .lessons()
        .find(|listed| listed.number.to_string() == number);
    let problem = match listed {
        _ if !is_id(id) => Some(format!(
            "`{id}` is not a valid id: expected lower-case letters, digits and `-`"
        )),
        _ if language.is_none() => Some(format!(
            "there is no world `{world}`; expected one of {}",
            worlds::NAMES.join(", ")
        )),
        _ if folder.join(id).exists() => Some(format!("there is a folder `{id}` already")),
        None => Some(format!("SUMMARY.md lists no lesson {number}")),
        Some(listed) => listed
            .id
            .as_ref()
            .map(|id| format!("lesson {number} is written: `{id}`")),
    };
    if let Some(problem) = problem {
        return Err(io::Error::other(problem));
    }
    let listed = listed.expect("it was found above");
    let [english, chinese] = &listed.title;
    let language = language.expect("it was found above");
    fs::create_dir(folder.join(id))?;
    fs::write(
        folder.join(id).join("en.md"),
        english_draft(id, world, language, english),
    )?;
    fs::write(
        folder.join(id).join("zh.md"),
        chinese_draft(id, language, chinese),
    )?;
    fs::write(path, linked(&source, listed.number, id))?;
    println!(
        "{id}/en.md and {id}/zh.md are there, and SUMMARY.md lists them. Write a command into the first cell, then: lessons record {id}, \
         lessons check {id}"
    );
    Ok(true)
}

/// Returns SUMMARY.md with the title of lesson `number` turned into a link to its folder, and otherwise unchanged.
fn linked(summary: &str, number: usize, id: &str) -> String {
    let items = summary.lines().map(str::trim);
    let mut titles = items.filter_map(|item| item.strip_prefix("- "));
    let title = titles.nth(number - 1).expect("the lesson is listed");
    let start = title.as_ptr() as usize - summary.as_ptr() as usize;
    let (before, after) = (&summary[..start], &summary[start + title.len()..]);
    format!("{before}[{title}]({id}/en.md){after}")
}

pub(crate) fn english_draft(id: &str, world: &str, language: &str, title: &str) -> String {
    format!(
        "---\nid: {id}\nworld: {world}\nseed: 1\nminutes: 10\nneeds: []\nsources: []\nsummary: One sentence for lists and \
         search.\n---\n# {title}\n\nWhat it is about, in one paragraph.\n\n```{language} #first\n# commands, one a line\n```\n\n\
         ## A section\n\nIts prose.\n"
    )
}

fn chinese_draft(id: &str, language: &str, title: &str) -> String {
    format!(
        "---\nid: {id}\nsummary: 一句话，用于列表和搜索。\n---\n# {title}\n\n一段话，说明讲什么。\n\n```{language} #first\n```\n\n## \
         一节\n\n正文。\n"
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use lesson::Lesson;

    #[test]
    fn a_lesson_just_begun_is_listed_however_its_line_is_written() {
        for summary in [
            "## Part / 部分\n\n- One / 一\n- One / 一二\n",
            "## Part / 部分\r\n\r\n- One / 一\r\n- Two / 二\r\n",
            "## Part / 部分\n- One / 一\n -  Two  /  二 ",
        ] {
            let linked = linked(summary, 2, "two");
            let [before, after] = [summary, &linked]
                .map(|text| Summary::parse(text, "SUMMARY.md").expect("it is a summary"));
            assert_eq!(after.listed("two").map(|listed| listed.number), Some(2));
            let titles = |summary: &Summary| -> Vec<_> {
                summary
                    .lessons()
                    .map(|listed| listed.title.clone())
                    .collect()
            };
            assert_eq!(titles(&before), titles(&after), "{linked}");
            assert_eq!(
                linked.replace(['[', ']'], "").replace("(two/en.md)", ""),
                summary
            );
        }
    }

    #[test]
    fn of_a_lesson_just_begun_only_the_first_command_is_missing() {
        for world in worlds::NAMES {
            let language = worlds::language(world).expect("every name has a language");
            let draft = english_draft("begun", world, language, "Begun");
            let draft = draft.replace("# commands, one a line", "no such command");
            let lesson = Lesson::parse(&draft, "begun/en.md").expect("the draft is a lesson");
            let diagnostics = worlds::check(&lesson);
            assert!(
                !diagnostics.is_empty()
                    && diagnostics.iter().all(|diagnostic| diagnostic.line > 12),
                "{world}: {diagnostics:?}"
            );
            assert!(
                !format!("{diagnostics:?}").contains("unknown block"),
                "{world}: {diagnostics:?}"
            );
        }
    }
}
