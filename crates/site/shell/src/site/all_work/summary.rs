//! What an export of all work holds, and what it lacks.

use lesson::playground_id;

use super::AllWork;
use crate::strings::Lang;

/// `pages` are ids and titles.
pub(super) fn of_export(whole: &AllWork, pages: &[(String, String)], lang: Lang) -> String {
    let comma = lang.say(", ", "、");
    let mut tables = Vec::new();
    for (id, title) in pages {
        let names = whole
            .of_lesson(id)
            .map(|work| work.unsaved_files().join(comma));
        if let Some(names) = names.filter(|names| !names.is_empty()) {
            tables.push(lang.say(format!("{names} ({title})"), format!("{names}（{title}）")));
        }
    }
    let tables = tables.join(comma);
    let mut message = vec![contents(whole, lang)];
    if !tables.is_empty() {
        message.push(lang.say(
            format!("The file lacks the data of these imports, which this browser could not store: {tables}. Keep their original files."),
            format!("文件里缺少以下导入的数据，因为浏览器存不下：{tables}。请保留它们的原始文件。"),
        ));
    }
    message.join(lang.say(" ", ""))
}

fn contents(whole: &AllWork, lang: Lang) -> String {
    let prefix = playground_id("");
    let ids = whole.ids();
    let playgrounds = ids
        .filter(|id| *id == "etcd" || id.starts_with(&prefix))
        .count();
    let is_own_site = whole.course().is_none_or(str::is_empty);
    let has_practice = is_own_site && whole.journal(crate::site::practice::ID).is_some();
    let counts = [
        (
            whole.ids().count() - playgrounds - usize::from(has_practice),
            "lesson",
            "课",
        ),
        (playgrounds, "playground", "个演练场"),
        (whole.notebooks().count(), "notebook", "个笔记本"),
    ];
    let counts = counts
        .iter()
        .filter(|it| it.0 > 0)
        .map(|(count, en, zh)| match (count, lang) {
            (_, Lang::Zh) => format!("{count} {zh}"),
            (1, Lang::En) => format!("one {en}"),
            (_, Lang::En) => format!("{count} {en}s"),
        });
    let practice = has_practice.then(|| lang.say("your practice", "练习记录").to_owned());
    match counts
        .chain(practice)
        .collect::<Vec<_>>()
        .join(lang.say(" and ", "、"))
    {
        none if none.is_empty() && whole.entries.is_empty() => lang
            .say("There is nothing to export yet.", "还没有可导出的内容。")
            .to_owned(),
        none if none.is_empty() => lang.say("Saved.", "已保存。").to_owned(),
        counts => lang.say(format!("Saved: {counts}."), format!("已保存：{counts}。")),
    }
}
