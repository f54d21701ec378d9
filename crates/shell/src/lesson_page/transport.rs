//! The controls under the timeline: step, play, speed, and the summary of the last command.

use yew::prelude::*;

use super::axis::AxisMode;
use super::context::Context;
use super::export::CopyLink;
use super::state::{Message, SPEEDS};
use super::threads::duration;
use crate::components::{Icon, icon};
use stage_kit::Timeline;

/// The control bar. `help` and `more` hold whether the panels above it are open: the shortcut list, and the controls
/// that do not fit a narrow bar.
pub(crate) fn view(
    context: &Context,
    timeline: &Timeline,
    help: &UseStateHandle<bool>,
    more: &UseStateHandle<bool>,
) -> Html {
    let (notebook_state, lang) = (context.notebook_state, context.lang());
    let at_start = context.run.position == 0;
    let at_end = context.run.position == context.run.len;
    let button = |sign: Icon, label: &'static str, message: Message, off: bool| {
        html! {
            <button type="button" class="btn icon small text" aria-label={label} title={label} aria-disabled={off.to_string()}
                onclick={context.on(message)}>{ icon(sign) }</button>
        }
    };
    let play = match notebook_state.playing {
        true => (Icon::Pause, lang.say("Pause", "暂停")),
        false if at_end => (Icon::Again, lang.say("Replay", "重播")),
        false => (Icon::Play, lang.say("Play", "播放")),
    };
    let turn = |open: &UseStateHandle<bool>| {
        let open = open.clone();
        Callback::from(move |_: MouseEvent| open.set(!*open))
    };
    html! {
        <div class="transport">
            { button(Icon::First, lang.say("To the start of the step", "回到这一步开头"), Message::PreviousStep, at_start) }
            { button(Icon::Back, lang.say("Previous command", "后退一条命令"), Message::Back, at_start) }
            <button type="button" class="btn solid small play" onclick={context.on(Message::PlayOrPause)}>
                { icon(play.0) }{ play.1 }
            </button>
            { button(Icon::Next, lang.say("Next command", "前进一条命令"), Message::Next, at_end) }
            { button(Icon::Last, lang.say("To the end of the step", "走到这一步结尾"), Message::NextStep, at_end) }
            <span class="now">{ position_label(context, timeline) }</span>
            <span class="grow"></span>
            <button type="button" class="btn text small" aria-disabled={(!context.run.can_undo).to_string()}
                onclick={context.on(Message::Undo)}>{ lang.say("Undo", "撤销") }</button>
            <span class="wide-only">{ axis_and_speed(context, timeline) }</span>
            <button type="button" class="btn icon small text narrow-only" aria-label={lang.say("Axis and speed", "横轴与速度")}
                aria-expanded={more.to_string()} onclick={turn(more)}>{ icon(Icon::More) }</button>
            <span class="wide-only"><CopyLink shared={context.shared.clone()} {lang} send={context.send.clone()} small={true} /></span>
            <button type="button" class="btn text small wide-only keys-button" aria-label={lang.say("Keyboard shortcuts", "播放器快捷键")}
                aria-expanded={(**help).to_string()} onclick={turn(help)}><kbd>{ "?" }</kbd></button>
        </div>
    }
}

/// The selectors for the timeline's axis (if the world has a clock) and the playback speed.
fn axis_and_speed(context: &Context, timeline: &Timeline) -> Html {
    let (notebook_state, lang) = (context.notebook_state, context.lang());
    html! {
        <>
            if timeline.clock.is_some() {
                <span class="seg" role="radiogroup" aria-label={lang.say("Timeline axis", "时间线的刻度")}>
                    <span>{ lang.say("Axis", "横轴") }</span>
                    { for [(AxisMode::Events, lang.say("Events", "事件")), (AxisMode::Time, lang.say("Time", "时间"))].map(|(by, name)| html! {
                        <button type="button" role="radio" aria-checked={(by == notebook_state.axis).to_string()}
                            onclick={context.on(Message::Axis(by))}>{ name }</button>
                    }) }
                </span>
            }
            <span class="seg" role="radiogroup" aria-label={lang.say("Commands per second", "每秒命令数")}>
                <span>{ lang.say("Speed", "速度") }</span>
                { for SPEEDS.iter().map(|&speed| html! {
                    <button type="button" role="radio" aria-checked={(speed == notebook_state.speed).to_string()}
                        onclick={context.on(Message::Speed(speed))}>{ format!("{speed}×") }</button>
                }) }
            </span>
        </>
    }
}

/// The axis and speed selectors, in a panel above a narrow bar.
pub(crate) fn more(context: &Context, timeline: &Timeline) -> Html {
    let label = context.lang().say("Axis and speed", "横轴与速度");
    html! { <div class="keys more narrow-only" role="group" aria-label={label}>{ axis_and_speed(context, timeline) }</div> }
}

/// 'Command 42 of 310: positions 6 and 2 swap'; on a phone '42 of 310'.
fn position_label(context: &Context, timeline: &Timeline) -> Html {
    let (notebook_state, lang) = (context.notebook_state, context.lang());
    let (position, len) = (context.run.position, context.run.len);
    if let Some(id) = &notebook_state.asking {
        return html! { <span role="status"><a href={format!("#{id}")}>{ lang.say("What do you expect?", "你觉得会怎样？") }</a>{ lang.say(" Press again to continue without answering.", " 再按一次，不回答也继续。") }</span> };
    }
    let moment = last_command_summary(context);
    let time = time(context, timeline);
    let rest = match moment.is_empty() {
        true => time,
        false => format!("{time}{}{moment}", lang.say(": ", "：")),
    };
    html! {
        <>
            <b><span class="rest">{ lang.say("Command ", "命令 ") }</span>{ position }</b>
            { lang.say(format!(" of {len}"), format!("，共 {len} 条")) }
            <span class="rest">{ rest }</span>
        </>
    }
}

/// The current position as text, for screen readers.
pub(crate) fn value_text(context: &Context, timeline: &Timeline) -> String {
    let (notebook_state, lang) = (context.notebook_state, context.lang());
    let (position, len) = (context.run.position, context.run.len);
    let (step, steps) = context.session.step();
    let time = time(context, timeline);
    let mut location = lang.say(
        format!("command {position} of {len}{time}"),
        format!("第 {position} 条命令，共 {len} 条{time}"),
    );
    if steps > 0 {
        location += &lang.say(
            format!(", step {step} of {steps}"),
            format!("；第 {step} 步，共 {steps} 步"),
        );
    }
    let mut text = match last_command_summary(context) {
        moment if moment.is_empty() => location,
        moment => format!("{location}{}{moment}", lang.say(": ", "：")),
    };
    if let Some(changed) = notebook_state
        .changed_in(context.run.current)
        .find(|it| it.position == position)
    {
        let how = changed.how.in_lang(lang);
        text += &lang.say(
            format!("; `{}`: {how}", changed.command),
            format!("；`{}`：{how}", changed.command),
        );
    }
    text
}

/// The clock's reading, if the timeline's axis is time: `, 183 ms`.
fn time(context: &Context, timeline: &Timeline) -> String {
    let (notebook_state, lang) = (context.notebook_state, context.lang());
    let shown = timeline
        .clock
        .as_ref()
        .filter(|_| notebook_state.axis == AxisMode::Time);
    let shown = shown.and_then(|clock| Some((clock, *clock.at.get(context.run.position)?)));
    shown.map_or_else(String::new, |(clock, now)| {
        let now = duration(clock, now, lang);
        lang.say(format!(", {now}"), format!("，{now}"))
    })
}

/// The effect of the last command, or why it was refused.
fn last_command_summary(context: &Context) -> String {
    let Some(entry) = context.entry(context.run.position) else {
        return String::new();
    };
    match entry.refusal() {
        Some(refusal) => {
            let message = refusal.message.in_lang(context.lang());
            let message = message.lines().next().unwrap_or_default();
            let message = message.trim_start_matches("Error: ");
            context
                .lang()
                .say(format!("refused: {message}"), format!("被拒绝：{message}"))
        }
        None => entry.moment(context.lang()),
    }
}
