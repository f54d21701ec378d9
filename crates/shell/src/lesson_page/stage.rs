//! The stage: a tab per branch, the picture of the world, the drawer beside it, and the film's controls and the description
//! under it.

use lesson::Block;
use yew::prelude::*;

use super::context::Context;
use super::description::DescriptionView;
use super::point_marks::Marks;
use super::rename::Rename;
use super::state::{EARLIER, Message, RunOrigin};
use super::{drawer, film, playground};
use crate::components::{Icon, button, icon};
use crate::travel;

/// The right side of the page.
pub(crate) fn view(context: &Context, onkeydown: Callback<KeyboardEvent>) -> Html {
    let (notebook_state, lang) = (context.notebook_state, context.lang());
    let (mut here, beside) = context
        .session
        .draw(&context.projector.view(), lang, &context.send);
    if let Some(example) = playground::example(context) {
        (here.html, here.caption) = example;
    }
    let projection = context.projector.projection();
    let is_playing = context.projector.is_playing();
    let has_panel = !here.caption.is_empty();
    // Screen readers hear the result of a film once, and otherwise only the frames that the learner steps to.
    let frame_caption = projection.as_ref().map(|it| it.still.caption.clone());
    let (caption, passing) = match frame_caption.filter(|_| has_panel) {
        Some(frame) if !is_playing => (frame, None),
        frame => (here.caption, frame),
    };
    let bar = film::controls::view(context, projection.as_ref());
    let (drawing, previous) = match projection {
        Some(projection) => (projection.still.html, projection.previous),
        None => (here.html, None),
    };
    // Not on the click, which may be a control's and start the next film.
    let skip = {
        let projector = context.projector.clone();
        Callback::from(move |_: PointerEvent| projector.skip())
    };
    let layout = match notebook_state.beside {
        Some(_) => Some("two"),
        None => has_panel.then_some("fitted"),
    };
    let is_one_run = context.run.branches.len() == 1;
    let description = context.session.description(lang);
    // A guide's script is the first branch, so your own run is the second. Until there is a third, there is nothing to choose.
    let is_plain = is_guided(context)
        && context.run.branches.len() == context.run.current + 1
        && context.run.current < 2;
    html! {
        <aside class={classes!("stage", (is_one_run && !is_guided(context)).then_some("one-run"))} aria-label={lang.say("Stage", "舞台")} {onkeydown}>
            <div class={classes!("stage-head", is_plain.then_some("plain"))}>
                <p class="script-less">{ lang.say(
                    "Enable JavaScript to play the run, edit the cells and check your answers.",
                    "没有 JavaScript，这个页面是静止的。启用之后，你可以播放运行、修改单元格，答案也会有评判。",
                ) }</p>
                { tabs(context) }
                { rename(context) }
                // With several tabs there is no space for this hint, and the learner has seen it by then.
                if is_one_run && !has_panel { <p class="ask-why needs-script">{ lang.say("Click anything in the picture to see how it got there.", "点击图中任何元素，查看它的来历。") }</p> }
                <span class="grow"></span>
                { beside_button(context) }
                <button type="button" class="btn text small" aria-expanded={(notebook_state.drawer == Some(super::state::Drawer::Trace)).to_string()}
                    onclick={context.on(Message::Trace)}>{ lang.say("Trace", "运行记录") }</button>
            </div>
            <div class={classes!("stage-body", notebook_state.drawer.is_none().then_some("wide"))}>
                <div class={classes!("pics", layout)} id="stage-panel" role="tabpanel" onpointerdown={skip}>
                    if let Some(id) = &notebook_state.pointing { { pointing_banner(context, id) } }
                    else if let Some(marks) = Marks::of(context) { { marks.banner(context) } }
                    else { { run_banner(context) } }
                    { picture(drawing, previous, notebook_state.beside.map(|_| name(context, context.run.current))) }
                    if let Some((branch, beside)) = notebook_state.beside.zip(beside) {
                        <div class="ties" aria-hidden="true"></div>
                        { picture(beside.html, None, Some(name(context, branch))) }
                        { difference(context) }
                    }
                </div>
                { drawer::view(context) }
            </div>
            if !is_guided(context) { { bar } }
            <DescriptionView {description} {caption} {passing} {lang} />
        </aside>
    }
}

fn is_guided(context: &Context) -> bool {
    context.notebook_state.lesson.laboratory && !context.notebook_state.lesson.is_blank()
}

/// `previous` is the frame from which objects are travelling, with its key.
fn picture(drawing: Html, previous: Option<(String, Html)>, name: Option<String>) -> Html {
    html! {
        <div class="pic">
            if let Some(name) = name { <h3>{ name }</h3> }
            { drawing }
            if let Some((key, previous)) = previous { { travel::overlay(&key, previous) } }
        </div>
    }
}

/// The name of a branch on its tab.
fn name(context: &Context, branch: usize) -> String {
    let lang = context.lang();
    let name = context.run.branches[branch].name;
    let blocks = context.notebook_state.lesson.blocks.iter();
    let challenges = blocks.filter(|block| matches!(block, Block::Challenge(_)));
    let attempt = challenges.clone().enumerate().find_map(|(i, challenge)| {
        Some((
            i + 1,
            name.strip_prefix(challenge.id()?)?.strip_prefix(' ')?,
        ))
    });
    if let Some((challenge, number)) = attempt {
        return match challenges.count() {
            1 => lang.say(format!("Attempt {number}"), format!("尝试 {number}")),
            _ => lang.say(
                format!("Challenge {challenge}, attempt {number}"),
                format!("挑战 {challenge}，尝试 {number}"),
            ),
        };
    }
    match (name, name.strip_prefix("fork "), name.strip_prefix(EARLIER)) {
        ("main", ..) if is_guided(context) => lang.say("Tour script", "导览脚本").to_owned(),
        ("main", ..) => lang.say("This run", "本次运行").to_owned(),
        (_, Some(number), _) => lang.say(format!("Fork {number}"), format!("分支 {number}")),
        (.., Some("1")) => lang.say("Earlier version", "旧版").to_owned(),
        (.., Some(number)) => lang.say(
            format!("Earlier version {number}"),
            format!("旧版 {number}"),
        ),
        _ => name.to_owned(),
    }
}

/// A tab per branch; beyond four, the older forks are in a list.
fn tabs(context: &Context) -> Html {
    let lang = context.lang();
    let branches = context.run.branches.len();
    let current = context.run.current;
    let shown: Vec<usize> = (0..branches)
        .filter(|&i| i == 0 || i == current || i + 2 >= branches)
        .collect();
    let hidden: Vec<usize> = (0..branches).filter(|i| !shown.contains(i)).collect();
    let onkeydown = {
        let (send, shown) = (context.send.clone(), shown.clone());
        Callback::from(move |event: KeyboardEvent| {
            let at = shown.iter().position(|&i| i == current).unwrap_or(0);
            let to = match event.key().as_str() {
                "ArrowRight" => (at + 1) % shown.len(),
                "ArrowLeft" => (at + shown.len() - 1) % shown.len(),
                _ => return,
            };
            event.prevent_default();
            event.stop_propagation();
            send.emit(Message::Switch(shown[to]));
        })
    };
    let choose = context.send.reform(|event: Event| {
        let select: web_sys::HtmlSelectElement = event.target_unchecked_into();
        Message::Switch(select.value().parse().unwrap_or(0))
    });
    html! {
        <>
            <div class="tabs" role="tablist" aria-label={lang.say("Runs", "运行")} {onkeydown}>
                { for shown.iter().map(|&branch| {
                    let chosen = branch == current;
                    html! {
                        <button type="button" role="tab" aria-selected={chosen.to_string()} aria-controls="stage-panel"
                            tabindex={if chosen { "0" } else { "-1" }} onclick={context.on(Message::Switch(branch))}>{ name(context, branch) }</button>
                    }
                }) }
            </div>
            if !hidden.is_empty() {
                <select class="more" aria-label={lang.say("Older forks", "更早的分支")} onchange={choose}>
                    <option selected={true} value={current.to_string()}>{ lang.say("more", "更多") }</option>
                    { for hidden.iter().map(|&branch| html! { <option value={branch.to_string()}>{ name(context, branch) }</option> }) }
                </select>
            }
        </>
    }
}

/// The control that renames the current run, shown once there are several.
fn rename(context: &Context) -> Html {
    let (current, branches) = (context.run.current, context.run.branches.len());
    if branches < 2 {
        return html! {};
    }
    let others = (0..branches).filter(|&branch| branch != current);
    // Both the displayed and the stored names must stay unique.
    let taken: Vec<String> = others
        .flat_map(|branch| {
            [
                name(context, branch),
                context.run.branches[branch].name.to_string(),
            ]
        })
        .collect();
    let on_name = context
        .send
        .reform(move |name| Message::Rename(current, name));
    html! { <Rename key={current} name={name(context, current)} {taken} lang={context.lang()} {on_name} /> }
}

fn beside_button(context: &Context) -> Html {
    let (notebook_state, lang) = (context.notebook_state, context.lang());
    if context.run.branches.len() < 2 {
        return html! {};
    }
    let (label, message) = match notebook_state.beside {
        Some(_) => (lang.say("Show one run", "单独显示"), Message::Beside(None)),
        None => {
            let current = context.run.current;
            let other = context.run.branches[current]
                .from
                .map_or(if current == 0 { 1 } else { 0 }, |fork| fork.branch);
            (
                lang.say("Side by side", "并排同步"),
                Message::Beside(Some(other)),
            )
        }
    };
    button("btn text small", label, context.on(message))
}

/// The first command at which two side-by-side runs differ, with a button that seeks to it.
fn difference(context: &Context) -> Html {
    let (notebook_state, lang) = (context.notebook_state, context.lang());
    let Some(at) = context.session.difference() else {
        return html! { <p class="differs">{ lang.say("Both runs are the same.", "两次运行完全相同。") }</p> };
    };
    let line = |branch: usize| match context.session.entry(branch, at + 1) {
        Some(entry) => drawer::shortened(entry.line()),
        None => lang.say("(ends)", "（结束）").to_string(),
    };
    let (a, b) = (
        line(context.run.current),
        line(notebook_state.beside.unwrap_or(0)),
    );
    let go = Message::Seek((at + 1).min(context.run.len));
    html! {
        <p class="differs">
            { button("btn text small", lang.say(format!("First difference: command {}", at + 1), format!("第一处不同：命令 {}", at + 1)), context.on(go)) }
            <code>{ a }</code>{ lang.say(" vs ", " 对 ") }<code>{ b }</code>
            { result_difference(context) }
        </p>
    }
}

/// The first command that both runs share but whose output differs, with the differing lines.
fn result_difference(context: &Context) -> Html {
    let (notebook_state, lang) = (context.notebook_state, context.lang());
    let (Some(at), Some(beside)) = (context.session.consequence(), notebook_state.beside) else {
        return html! {};
    };
    let printed = |branch: usize| {
        let entry = context.session.entry(branch, at + 1);
        entry.map(|entry| entry.told(lang)).unwrap_or_default()
    };
    let (a, b) = (printed(context.run.current), printed(beside));
    let same = a.lines().zip(b.lines()).take_while(|(a, b)| a == b).count();
    let line = |text: &str| match text.lines().nth(same) {
        Some(line) => html! { <code>{ line }</code> },
        None => html! { { lang.say("no more output", "没有了") } },
    };
    html! {
        <>
            <br />
            { button("btn text small", lang.say(format!("First different result: command {}", at + 1), format!("第一处结果不同：命令 {}", at + 1)), context.on(Message::Seek(at + 1))) }
            { line(&a) }{ lang.say(" vs ", " 对 ") }{ line(&b) }
        </>
    }
}

/// A banner that says which run is shown, if it is not the lesson's, with a button back to the lesson.
fn run_banner(context: &Context) -> Html {
    let lang = context.lang();
    let (words, challenge) = match context.session.whose() {
        RunOrigin::Lesson => return html! {},
        // In a playground, the learner's own run is the normal case.
        RunOrigin::Own(_) | RunOrigin::Shared if context.notebook_state.lesson.laboratory => {
            return html! {};
        }
        RunOrigin::Start(id) => (
            lang.say(
                "This is the challenge’s starting state.",
                "挑战从这里开始。",
            )
            .to_string(),
            Some(id),
        ),
        RunOrigin::Try(id) => (attempt_text(context, &id), Some(id)),
        RunOrigin::Shared => (
            lang.say("This run was shared with you.", "这是别人分享给你的运行。")
                .to_string(),
            None,
        ),
        RunOrigin::Earlier => (
            lang.say(
                "This is your run from before the lesson was updated.",
                "这是课程更新之前你的运行。",
            )
            .to_owned(),
            None,
        ),
        RunOrigin::Own(_) if let Some(seed) = context.run.branches[context.run.current].seed => (
            lang.say(
                format!("This is your own run, with seed {seed}."),
                format!("这是你自己的运行，种子为 {seed}。"),
            ),
            None,
        ),
        RunOrigin::Own(at) => (
            lang.say(
                format!("Your run differs from the lesson’s after command {at}."),
                format!("你在第 {at} 条命令之后离开了课程的运行。"),
            ),
            None,
        ),
    };
    html! {
        <p class="pointing whose" role="status">
            <span>{ words }</span>
            if let Some(id) = challenge { <a href={format!("#{id}")}>{ lang.say("The task", "看题目") }</a> }
            { button("btn text small", lang.say("Back to the lesson", "回到课程"), context.on(Message::BackToLesson)) }
        </p>
    }
}

/// Says whether the attempt on the stage is the one that the verdict describes.
fn attempt_text(context: &Context, id: &str) -> String {
    let (lang, branch) = (context.lang(), &context.run.branches[context.run.current]);
    let is_latest = branch.name == format!("{id} {}", context.notebook_state.attempts[id].tries);
    match branch.seed {
        _ if !is_latest => lang
            .say("This is an earlier attempt.", "这是之前的一次尝试。")
            .to_owned(),
        None => lang
            .say("This is the run that was judged.", "这就是判题所用的运行。")
            .to_owned(),
        Some(seed) => lang.say(
            format!("This is the run that was judged, with seed {seed}."),
            format!("这就是判题所用的运行，种子为 {seed}。"),
        ),
    }
}

fn pointing_banner(context: &Context, id: &str) -> Html {
    let lang = context.lang();
    let picked = context.notebook_state.picked.as_ref().map(|thing| {
        let points = context.session.points(lang);
        let label = points.into_iter().find(|point| point.id == *thing);
        let label = label.map_or(thing.clone(), |point| point.label);
        let submit = context.on(Message::Answer(id.to_owned(), thing.clone()));
        html! { <>
            <span>{ lang.say("You picked ", "你选了：") }{ label }</span>
            { button("btn small", lang.say("Check my answer", "提交答案"), submit) }
        </> }
    });
    html! {
        <p class="pointing whose" role="status">
            { picked.unwrap_or_else(|| html! { lang.say("Click your answer in the picture.", "在图中点出你的答案。") }) }
            <a href={format!("#{id}")}>{ lang.say("The question", "看题目") }</a>
            <button type="button" class="btn icon small text" aria-label={lang.say("Don’t answer now", "先不回答")}
                onclick={context.on(Message::Pointing(None))}>{ icon(Icon::Cross) }</button>
        </p>
    }
}
