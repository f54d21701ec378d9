//! A cell's commands, and the attributes that its menus set: the picture and the slider.

use std::ops::Range;

use lesson::experiment::{Design, TokenKind};
use lesson::format::FencedText;
use lesson::{Lang, Slider, WorldType};

/// The most numbers that the slider's menu offers.
const NUMBERS_MAX: usize = 30;

const SLIDER_KEYS: [&str; 3] = ["drag", "label", "handle"];

fn split(attribute: &str) -> (&str, &str) {
    let (key, value) = attribute.split_once('=').unwrap_or((attribute, ""));
    (key, value.trim_matches('"'))
}

/// The value of a block's first attribute with this key.
#[must_use]
pub fn attribute<'a>(fence: &'a FencedText, key: &str) -> Option<&'a str> {
    let mut all = fence.attributes.iter().map(|it| split(it));
    all.find(|it| it.0 == key).map(|it| it.1)
}

pub(crate) fn set_commands(cell: &mut FencedText, commands: &str) {
    // That line would begin the recorded output.
    let lines = commands
        .trim_end()
        .lines()
        .map(|line| match line.trim_end() {
            "---" => "----\n".to_owned(),
            // A Chinese input method has replaced the sign of a comment.
            line if line.starts_with('＃') => line.replacen('＃', "#", 1) + "\n",
            line => format!("{line}\n"),
        });
    cell.body = lines.collect();
    cell.recorded = None;
}

/// Sets `show=`. Without a panel, the block shows what the one above does.
pub fn set_picture(fence: &mut FencedText, panel: &str) {
    fence.attributes.retain(|it| split(it).0 != "show");
    fence
        .attributes
        .extend((!panel.is_empty()).then(|| format!("show={panel}")));
}

fn design(cell: &FencedText) -> Design {
    Design {
        commands: cell.body.clone(),
        ..Design::default()
    }
}

/// The numbers in a cell that could have a slider, each with its line, in which it is marked.
#[must_use]
pub fn numbers(cell: &FencedText) -> Vec<(Range<usize>, String)> {
    let text = &cell.body;
    let spans = design(cell)
        .tokens()
        .into_iter()
        .filter(|it| it.kind == TokenKind::Value);
    let spans = spans
        .map(|it| it.span)
        .filter(|it| Slider::number(&text[it.clone()]).is_some());
    let mark = |span: Range<usize>| {
        let before = text[..span.start].rsplit('\n').next()?;
        let after = text[span.end..].split('\n').next()?;
        let line = format!("{before}[{}]{after}", &text[span.clone()]);
        // A pattern stands between double quotes.
        (!before.contains('"') && line.len() <= 80).then_some((span, line))
    };
    spans.take(NUMBERS_MAX).filter_map(mark).collect()
}

/// Removes a cell's sliders.
pub fn remove_sliders(cell: &mut FencedText) {
    cell.attributes
        .retain(|it| !SLIDER_KEYS.contains(&split(it).0));
}

/// Gives a cell one slider, for one of its [`numbers`]. `None`, and no change, if that number takes no other values.
pub fn set_slider(
    cell: &mut FencedText,
    span: Range<usize>,
    world_type: &dyn WorldType,
    lang: Lang,
) -> Option<()> {
    let mut design = design(cell);
    let values = design.suggested_values(span.clone(), Some(world_type));
    let values = with_value(values, design.commands.get(span.clone())?);
    design.vary(span, values).ok()?;
    let slider = design.variables.first()?;
    let (pattern, label) = (slider.pattern(), slider.name(lang));
    Slider::parse(&pattern, &label, &cell.body, "cell")
        .ok()
        .filter(|_| !pattern.contains('"'))?;
    remove_sliders(cell);
    cell.attributes
        .extend([format!("drag=\"{pattern}\""), format!("label=\"{label}\"")]);
    Some(())
}

/// Adds a value in its place.
fn with_value(mut values: Vec<String>, own: &str) -> Vec<String> {
    if !values.iter().any(|it| it == own) {
        let at = values.partition_point(|it| Slider::number(it) <= Slider::number(own));
        values.insert(at, own.to_owned());
    }
    values
}

/// Makes the attributes fit commands that have been edited. A slider gets the new value, or goes with its command.
pub(crate) fn mend_attributes(cell: &mut FencedText) {
    let commands = &cell.body;
    let mut has_lost_slider = false;
    for attribute in &mut cell.attributes {
        let ("drag", pattern) = split(attribute) else {
            continue;
        };
        if Slider::parse(pattern, "", commands, "cell").is_ok() {
            continue;
        }
        let mended = Slider::of_pattern(pattern).ok().and_then(|mut slider| {
            let values = with_value(slider.values.clone(), slider.value_in(commands)?);
            slider.set_values(values).ok()?;
            Some(slider.pattern()).filter(|it| Slider::parse(it, "", commands, "cell").is_ok())
        });
        match mended {
            Some(pattern) => *attribute = format!("drag=\"{pattern}\""),
            None => has_lost_slider = true,
        }
    }
    let lines = commands.lines().count();
    let folds_too_many = |it: &str| matches!(split(it), ("setup", count) if count.parse().is_ok_and(|it: usize| it > lines));
    cell.attributes.retain(|it| !folds_too_many(it));
    if has_lost_slider {
        remove_sliders(cell);
    }
}
