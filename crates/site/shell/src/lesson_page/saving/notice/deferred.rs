//! The notices about saved work, files and links. They belong to the optional part `saved_work`, so call them only through
//! [`crate::lesson_page::saving::saved_work`].

use std::rc::Rc;

use lesson::{ACTIONS_MAX, LINK_MAX, LinkError, Localized, RestoreError, SavedWork, say};
use page_model::{
    Conflict, Move, Notice, NoticeEvent, OpenEvent, Origin, PageEvent, RunEvent, Task, shortened,
};
use yew::prelude::*;

use super::{close_button, frame, save_button};
use crate::components::{button, with_code};
use crate::lesson_page::context::Context;
use crate::lesson_page::saving::save_alert::SaveFailure;
use crate::strings::Lang;

/// Lists the commands whose output has changed since the work was saved or shared, each with a button that seeks to it.
pub(crate) fn changed_results(context: &Context) -> Html {
    /// The most that are listed; the rest are only counted.
    const LISTED: usize = 8;
    let (page_state, lang) = (context.page_state, context.lang());
    let (changed, homeless) = (&page_state.notices.changed, &page_state.work.homeless);
    let commands = changed.iter().take(LISTED).map(|changed| {
        let on_go = {
            let (send, branch, position) = (context.send.clone(), changed.branch, changed.position);
            Callback::from(move |_: MouseEvent| {
                send.emit(RunEvent::Switch(branch));
                send.emit(Move::Seek(position));
            })
        };
        let location = lang.say(format!("Command {}", changed.position), format!("命令 {}", changed.position));
        html! { <li>{ button("btn text small", location, on_go) }{ " " }<code>{ shortened(changed.command.clone()) }</code>{ lang.say(": ", "：") }{ changed.how.in_lang(lang) }</li> }
    });
    let answers = homeless.iter().map(|saved| html! {
        <li>{ lang.say("Your answer to a removed question, ", "这个问题已经没有了，你的回答是 ") }<code>{ &saved.id }</code>{ lang.say(": ", "：") }<code>{ &saved.answer }</code></li>
    });
    let more = changed.len().saturating_sub(LISTED);
    html! {
        <div class="about-work" role="status">
            <p>{ lang.say(
                "The site has been updated since this was saved. Everything has been restored, with these differences:",
                "保存之后，网站更新过。内容已全部恢复，只有以下几处和当时不同：",
            ) }</p>
            { for page_state.notices.update_notes.iter().map(|note| html! { <p class="update-note">{ with_code(note.in_lang(lang)) }</p> }) }
            <ul hidden={changed.is_empty() && homeless.is_empty()}>
                { for commands }
                if more > 0 { <li>{ say!(lang, "and {more} more, marked on the slider under the picture", "另有 {more} 处，已在图下方的进度条上标出") }</li> }
                { for answers }
            </ul>
            { close_button(lang, context.on(NoticeEvent::Seen)) }
        </div>
    }
}

/// A question that only the learner can answer. It cannot be dismissed.
pub(crate) fn question_notice(question: &Conflict, context: &Context) -> Html {
    let lang = context.lang();
    let button =
        |words: &'static str, event: PageEvent| button("btn small", words, context.on(event));
    let (words, buttons) = match question {
        Conflict::Updated(work) => (
            lang.say("This lesson was updated, including a cell that you had edited. That cell still has your text, and your choice affects no other work.", "这一课更新过，其中有你编辑过的单元格。那里仍是你写的内容，无论怎么选，都不影响其他进度。"),
            html! { <>
                { button(lang.say("Keep mine", "保留我的"), NoticeEvent::Stay.into()) }
                { button(lang.say("Use the lesson’s new text", "改用课程的新内容"), OpenEvent::TakeNew(work.clone()).into()) }
                { button(lang.say("Compare", "对比"), NoticeEvent::Ask(Conflict::Compare(work.clone())).into()) }
            </> },
        ),
        Conflict::Compare(work) | Conflict::Elsewhere(work) => return compare(work, context),
        Conflict::Unplayed(work) => (
            lang.say("The replay of your run was stopped. The run stays saved until you choose.", "你的运行还没有全部重放就停止了。作出选择之前，它一直保存着。"),
            html! { <>
                { button(lang.say("Replay it", "重新播放"), OpenEvent::Replay(work.clone()).into()) }
                { button(lang.say("Go on without it", "不重放，继续"), NoticeEvent::Stay.into()) }
            </> },
        ),
        Conflict::Crashed(work) => (
            lang.say(
                "The page crashed or hung when it last replayed your run, so only your text and answers were opened. The run stays saved until you choose.",
                "上次重放你的运行时，页面崩溃或卡住了，所以这次只打开了文字和答案。作出选择之前，这次运行一直保存着。",
            ),
            html! { <>
                { button(lang.say("Discard the run", "丢弃这次运行"), NoticeEvent::Stay.into()) }
                { button(lang.say("Replay it", "重新播放"), OpenEvent::Replay(work.clone()).into()) }
            </> },
        ),
    };
    frame(html! { words }, buttons, None)
}

/// A notice that can be closed.
pub(crate) fn info_notice(about: &Notice, context: &Context) -> Html {
    let lang = context.lang();
    let button =
        |words: &'static str, event: PageEvent| button("btn small", words, context.on(event));
    let bring_back = |work: &Rc<SavedWork>| {
        button(
            lang.say("Restore my previous work", "找回原来的"),
            OpenEvent::Open(work.clone()).into(),
        )
    };
    let (words, buttons) = match about {
        Notice::Replaced(work) => (
            lang.say("The work was opened. Whatever it replaced is under “Earlier versions”. A text that was already there stays there.".into(), "进度已打开。被它替换的内容都在“历史版本”里。本来就在那里的旧文本不会替换新文本。".into()),
            bring_back(work),
        ),
        Notice::OtherLesson(id) => (
            say!(lang, "This work belongs to another page, `{id}`. Nothing was changed.", "这个文件是另一个页面 `{id}` 的进度，没有作任何改动。"),
            html! {},
        ),
        Notice::BadFile(errors) => (
            format!(
                "{}{}",
                lang.say("This file is not exported work. ", "这个文件不是导出的进度。"),
                errors.iter().map(|error| error.told(lang)).collect::<Vec<_>>().join(lang.say("; ", "；"))
            ),
            html! {},
        ),
        Notice::BadRun(error, before) => (restore_error(error, lang), before.as_ref().map_or_else(Html::default, bring_back)),
        Notice::BadLink(error) => (
            link_error(error, lang),
            match error {
                LinkError::TooMany(_) => save_button(context),
                _ => html! {},
            },
        ),
        Notice::OtherSeed(seed) => (
            lang.say(
                format!("This link uses seed {seed}, but this lesson uses seed {}. It was not opened.", context.page_state.lesson.seed),
                format!("这个链接的种子是 {seed}，而本课是 {}，所以没有打开。", context.page_state.lesson.seed),
            ),
            html! {},
        ),
        Notice::Opened => (lang.say("This is the run that was shared with you.".into(), "这是分享给你的运行。".into()), html! {}),
        Notice::Interrupted(task) => (
            lang.say("The replay was stopped, so the run was not opened.".into(), "运行没有放完就停止了，所以没有打开。".into()),
            match task {
                Task::Link(link) => button(lang.say("Replay it", "重新播放"), OpenEvent::OpenLink(link.clone()).into()),
                Task::Run(run) => button(lang.say("Replay it", "重新播放"), OpenEvent::OpenRun(run.clone()).into()),
                Task::Work(_) | Task::Cell(..) | Task::Input => html! {},
            },
        ),
        Notice::TooLong(bytes) => (
            say!(
                lang,
                "A link to this run would take {bytes} bytes; the limit is {LINK_MAX}.",
                "这次运行做成链接要 {bytes} 字节，上限是 {LINK_MAX}。",
            ),
            save_button(context),
        ),
        Notice::LongLink(bytes) => (
            say!(
                lang,
                "Link copied. It has {bytes} characters, and some chat apps truncate long links. An exported file has no such limit.",
                "链接已复制，共 {bytes} 个字符。有些聊天软件会截断它，那样就打不开了；导出的文件没有这个问题。",
            ),
            save_button(context),
        ),
        Notice::FileInLink => (
            lang.say(
                "This run includes an imported file, which is too large for a link. Export your work instead; the file will contain your data.".into(),
                "这次运行包含导入的文件，链接里放不下。请改为导出进度，文件里会包含你的数据。".into(),
            ),
            save_button(context),
        ),
        Notice::NotKept => (SaveFailure::Storage.words(lang).into(), save_button(context)),
        Notice::FileNotKept => (SaveFailure::File.words(lang).into(), save_button(context)),
        Notice::StartedOver(work) => return super::started_over(work, context),
    };
    let close = close_button(lang, context.on(NoticeEvent::Notice(None)));
    frame(html! { words }, buttons, Some(close))
}

/// The texts that differ, side by side.
fn compare(work: &Rc<SavedWork>, context: &Context) -> Html {
    let lang = context.lang();
    let cells = &context.page_state.work.cells;
    let theirs = |id: &str| match &cells.iter().find(|cell| cell.id == id)?.origin {
        Origin::Lesson { input, .. } => Some(input.clone()),
        Origin::Learner { .. } => None,
    };
    html! {
        <div class="about-work" role="status">
            <p>{ lang.say("Your text, and the lesson’s new text:", "你写的内容，与课程现在的内容：") }</p>
            { for work.cells.iter().map(|cell| html! {
                <div class="compare">
                    <div><p class="tag">{ lang.say(format!("Yours, {}", cell.id), format!("你的，{}", cell.id)) }</p><pre class="code">{ cell.text.trim_end() }</pre></div>
                    <div><p class="tag">{ lang.say("The lesson", "课程") }</p><pre class="code">{ theirs(&cell.id).unwrap_or_else(|| lang.say("(removed)", "（已不存在）").to_string()) }</pre></div>
                </div>
            }) }
            if work.cells.is_empty() { <p>{ lang.say("You had not edited any cells.", "你没有改过任何单元格。") }</p> }
            <p class="do">
                { button("btn small", lang.say("Keep mine", "保留我的"), context.on(NoticeEvent::Stay)) }
                { button("btn small", lang.say("Use the lesson’s new text", "改用课程的新内容"), context.on(OpenEvent::TakeNew(work.clone()))) }
            </p>
        </div>
    }
}

/// The `expected` texts of [`LinkError::Malformed`], with their translations.
const EXPECTED: [(&str, &str); 7] = [
    ("a world", "系统的名字"),
    ("a seed, a whole number", "种子（整数）"),
    ("a position, a whole number", "位置（整数）"),
    ("a position within the actions", "不超过命令条数的位置"),
    ("nothing after the position", "链接的结尾"),
    ("an action", "一条命令"),
    (
        "a number of times, within 10,000 actions in all",
        "重复次数（命令总共不超过 10,000 条）",
    ),
];

/// The detailed message for a link that could not be opened or created.
fn link_error(error: &LinkError, lang: Lang) -> String {
    match error {
        LinkError::TooLong(bytes) => say!(
            lang,
            "This link has {bytes} bytes; the limit is {LINK_MAX}. It was not opened.",
            "这个链接有 {bytes} 字节，上限是 {LINK_MAX}，所以没有打开。",
        ),
        LinkError::TooMany(commands) => say!(
            lang,
            "This run has {commands} commands; a link holds at most {ACTIONS_MAX}.",
            "这次运行有 {commands} 条命令，一个链接最多容纳 {ACTIONS_MAX} 条。",
        ),
        LinkError::Malformed { at, expected } => {
            let known = EXPECTED.iter().find(|(en, _)| en == expected);
            let expected = known.map_or(*expected, |(en, zh)| lang.say(*en, *zh));
            say!(
                lang,
                "This link is damaged: at character {at}, {expected} was expected. It was not opened.",
                "这个链接已损坏：第 {at} 个字符处应为{expected}，所以没有打开。",
            )
        }
        LinkError::TooNew(version) => say!(
            lang,
            "This link was made by a newer version of the site (format {version}). Reload the page to update it; the link was not opened.",
            "这个链接由更新的版本生成（格式 {version}）。请重新载入页面以更新；链接没有打开。",
        ),
        LinkError::UnknownWorld(world) => say!(
            lang,
            "This link is for the system `{world}`, which this page does not use. It was not opened.",
            "这个链接是 `{world}` 的运行，与本页不符，所以没有打开。",
        ),
        LinkError::NoCommand { line, command, error } => lang.say(
            format!("Command {line} of this link, `{command}`, cannot be read: {error}. It was not opened."),
            format!("这个链接的第 {line} 条命令 `{command}` 无法读取：{}。链接没有打开。", error.message.zh()),
        ),
        LinkError::Refused { line, command, refusal } => lang.say(
            format!("Command {line} of this link, `{command}`, is refused by the engine: {refusal}. It was not opened."),
            format!("这个链接的第 {line} 条命令 `{command}` 被引擎拒绝：{}。链接没有打开。", refusal.message.zh()),
        ),
        LinkError::Accepted { line, command } => say!(
            lang,
            "Command {line} of this link, `{command}`, was refused when the link was made, and is not now: the engine has changed. It was not opened.",
            "这个链接的第 {line} 条命令 `{command}` 在生成时被拒绝，现在却被接受：引擎已改变。链接没有打开。",
        ),
    }
}

fn restore_error(error: &RestoreError, lang: Lang) -> String {
    let what = match error {
        RestoreError::NoMain => say!(lang, "it has no first run", "没有第一次运行"),
        RestoreError::NoPlace { branch } => say!(
            lang,
            "run {branch} starts from a position that does not exist",
            "运行 {branch} 的起点不存在",
        ),
        RestoreError::Script {
            branch,
            step,
            error,
        } => say!(
            lang,
            "run {branch}, step `{step}`, {error}",
            "运行 {branch}，步骤 `{step}`：{error}",
        ),
    };
    say!(
        lang,
        "Your cells and answers were restored, but not the run: {what}.",
        "文字已打开，运行没有：{what}。",
    )
}

#[cfg(test)]
mod tests {
    use lesson::{Link, World};
    use shuffle_world::shuffle::ShuffleWorld;

    use super::*;

    #[test]
    fn a_broken_link_is_explained_in_chinese_on_a_chinese_page() {
        for hash in [
            "#nothing",
            "#v1",
            "#v1.shuffle.x",
            "#v1.shuffle.7.swap+2+5;;.0",
            "#v1.shuffle.7.draw*0.1",
            "#v1.shuffle.7.draw.x",
            "#v1.shuffle.7.draw.2",
            "#v1.shuffle.7.draw.1.1",
            "#v1.shuffle.7.swep.1",
            "#v1.shuffle.7.swap+2+9.1",
        ] {
            let opened = Link::decode(hash, &[ShuffleWorld::NAME])
                .and_then(|link| link.open::<ShuffleWorld>());
            let error = opened.map(|player| player.len()).unwrap_err();
            let message = link_error(&error, Lang::Zh);
            let outside = message.split('`').step_by(2);
            let is_english =
                |word: &str| word.len() > 1 && word.is_ascii() && word.parse::<u32>().is_err();
            for text in outside {
                let mut words = text.split(|c: char| !c.is_ascii_alphanumeric());
                assert_eq!(
                    words.find(|word| is_english(word)),
                    None,
                    "{hash}: {message}"
                );
            }
        }
    }
}
