//! The position that the stage shows, in words.

use lesson::say;
use stage_kit::Clock;

use crate::lesson_page::context::Context;
use crate::lesson_page::timeline::axis::AxisMode;
use crate::lesson_page::timeline::threads::duration;

/// The scrubber's value for screen readers. A paused film adds its frame.
pub(crate) fn spoken(context: &Context) -> String {
    let text = with_time(context, None);
    let paused = context
        .projection
        .as_ref()
        .filter(|_| !context.projector.is_playing());
    let Some((index, count)) = paused.map(|projection| projection.frame) else {
        return text;
    };
    let number = index + 1;
    say!(
        context.lang(),
        "frame {number} of {count}, {text}",
        "第 {number} 帧，共 {count} 帧；{text}",
    )
}

/// The command, its step and its effect, with the time if the timeline's axis shows that.
pub(crate) fn with_time(context: &Context, clock: Option<&Clock>) -> String {
    let (page_state, lang) = (context.page_state, context.lang());
    let (position, len) = (context.shown, context.run.len());
    let (step, steps) = context.session.step();
    let time = clock.and_then(|it| time(context, it)).unwrap_or_default();
    let mut location = say!(
        lang,
        "command {position} of {len}{time}",
        "第 {position} 条命令，共 {len} 条{time}",
    );
    if steps > 0 {
        location += &say!(
            lang,
            ", step {step} of {steps}",
            "；第 {step} 步，共 {steps} 步",
        );
    }
    let mut text = match last_command_summary(context) {
        moment if moment.is_empty() => location,
        moment => format!("{location}{}{moment}", lang.say(": ", "：")),
    };
    if let Some(changed) = page_state
        .changed_in(context.run.current())
        .find(|it| it.position == position)
    {
        let how = changed.how.in_lang(lang);
        let command = &changed.command;
        text += &say!(lang, "; `{command}`: {how}", "；`{command}`：{how}");
    }
    text
}

/// The clock's reading, if the timeline's axis is time: `, 183 ms`.
fn time(context: &Context, clock: &Clock) -> Option<String> {
    if context.page_state.playback.axis != AxisMode::Time {
        return None;
    }
    let lang = context.lang();
    let now = duration(clock, *clock.at.get(context.shown)?, lang);
    Some(say!(lang, ", {now}", "，{now}"))
}

/// The effect of the last command, or why it was refused.
fn last_command_summary(context: &Context) -> String {
    let Some(entry) = context.entry(context.shown) else {
        return String::new();
    };
    match entry.refusal() {
        Some(refusal) => {
            let message = refusal.message.in_lang(context.lang());
            let message = message.lines().next().unwrap_or_default();
            let message = message.trim_start_matches("Error: ");
            say!(context.lang(), "refused: {message}", "被拒绝：{message}")
        }
        None => entry.moment(context.lang()),
    }
}
