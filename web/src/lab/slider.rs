//! A numeric input that combines a slider and a text field.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::url_hash::parse_in_range;
use crate::strings::Lang;
use charts::grouped;

/// Properties of [`Slider`].
#[derive(Clone, Debug, PartialEq, Properties)]
pub(crate) struct SliderProps {
    /// The language.
    pub lang: Lang,
    /// The prefix of the elements' IDs.
    pub id: &'static str,
    pub label: AttrValue,
    pub value: u64,
    /// The minimum.
    pub min: u64,
    /// The maximum.
    pub max: u64,
    /// The values at which the slider stops; without them it stops at every whole number up to `reach`.
    #[prop_or_default]
    pub stops: Option<&'static [u64]>,
    /// The slider's upper end, if below `max`. Larger values can still be typed.
    #[prop_or_default]
    pub reach: Option<u64>,
    /// The formatted value, shown beside the label and used as `aria-valuetext`.
    #[prop_or_default]
    pub value_text: Option<AttrValue>,
    /// Called with a new value.
    pub change: Callback<u64>,
}

/// A slider and a field for the same number.
#[component]
pub(crate) fn Slider(props: &SliderProps) -> Html {
    let SliderProps {
        lang,
        id,
        label,
        value,
        min,
        max,
        stops,
        reach,
        value_text,
        change,
    } = props;
    let (lang, id, value, min, max) = (*lang, *id, *value, *min, *max);
    // The field's text while it is invalid.
    let typed = use_state_eq(|| None::<String>);

    let slide = {
        let (change, typed, stops) = (change.clone(), typed.clone(), *stops);
        Callback::from(move |event: InputEvent| {
            let input: HtmlInputElement = event.target_unchecked_into();
            let at = input.value_as_number() as u64;
            typed.set(None);
            change.emit(stops.map_or(at, |stops| stops[(at as usize).min(stops.len() - 1)]));
        })
    };
    let write = {
        let (change, typed) = (change.clone(), typed.clone());
        Callback::from(move |event: InputEvent| {
            let input: HtmlInputElement = event.target_unchecked_into();
            let text = input.value();
            match parse_integer(&text).filter(|value| (min..=max).contains(value)) {
                Some(value) => {
                    typed.set(None);
                    change.emit(value);
                }
                None => typed.set(Some(text)),
            }
        })
    };
    let (low, high, at) = match stops {
        Some(stops) => (0, stops.len() as u64 - 1, nearest_stop(stops, value)),
        None => {
            let high = reach.unwrap_or(max);
            (min, high, value.min(high))
        }
    };
    let error = format!("{id}-error");
    html! {
        <div class="slider">
            <label class="lab" for={format!("{id}-number")}>
                <span>{ label }</span>
                if let Some(value_text) = value_text { <b aria-hidden="true">{ value_text }</b> }
            </label>
            <span class="pair">
                <input type="range" id={id} min={low.to_string()} max={high.to_string()} step="1" value={at.to_string()} oninput={slide}
                    aria-label={label.clone()} aria-valuetext={value_text.clone().unwrap_or_else(|| value.to_string().into())} />
                <input type="text" inputmode="numeric" id={format!("{id}-number")} class="number" autocomplete="off" spellcheck="false"
                    value={typed.as_ref().cloned().unwrap_or_else(|| value.to_string())} oninput={write}
                    aria-invalid={typed.is_some().then_some("true")} aria-describedby={typed.is_some().then(|| error.clone())} />
            </span>
            if typed.is_some() {
                <p class="error" id={error} role="alert">{ range_error(min, max, value, lang) }</p>
            }
        </div>
    }
}

fn range_error(min: u64, max: u64, value: u64, lang: Lang) -> String {
    let (min, max, value) = (grouped(min), grouped(max), grouped(value));
    lang.say(
        format!("Enter a whole number from {min} to {max}. The value is still {value}."),
        format!("请输入 {min} 到 {max} 的整数。现在仍是 {value}。"),
    )
}

/// Parses an integer in common notations: `1000000`, `1,000,000`, `1 000 000`, `1e9`, `100万`, `1 亿`, full-width digits.
/// A misplaced thousands separator is rejected: `1,5` is not 15.
fn parse_integer(text: &str) -> Option<u64> {
    let text: String = text.trim().chars().map(to_half_width).collect();
    let (digits, times) = if let Some((digits, power)) = text.split_once(['e', 'E']) {
        (digits, 10_u64.checked_pow(power.parse().ok()?)?)
    } else if let Some(digits) = text.strip_suffix('万') {
        (digits, 10_000)
    } else if let Some(digits) = text.strip_suffix('亿') {
        (digits, 100_000_000)
    } else {
        (text.as_str(), 1)
    };
    let groups: Vec<&str> = (digits.trim_end())
        .split([',', '_', ' ', '\u{a0}', '\u{202f}'])
        .collect();
    let (first, rest) = groups.split_first()?;
    let apart = first.len() <= 3 && !first.is_empty() && rest.iter().all(|group| group.len() == 3);
    if !rest.is_empty() && !apart {
        return None;
    }
    parse_in_range(&groups.concat(), 0, u64::MAX)?.checked_mul(times)
}

/// Converts a full-width digit or comma, as typed on a Chinese keyboard, to ASCII.
fn to_half_width(letter: char) -> char {
    match letter {
        '０'..='９' => char::from(b'0' + (letter as u32 - '０' as u32) as u8),
        '，' => ',',
        _ => letter,
    }
}

/// The index of the nearest stop, on a logarithmic scale.
fn nearest_stop(stops: &[u64], value: u64) -> u64 {
    let distance = |stop: u64| (stop.max(1) as f64 / value.max(1) as f64).ln().abs();
    (0..stops.len())
        .min_by(|&a, &b| distance(stops[a]).total_cmp(&distance(stops[b])))
        .unwrap_or(0) as u64
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_are_read_as_people_write_them() {
        for (text, number) in [
            ("7", 7),
            (" 7 ", 7),
            ("７", 7),
            ("007", 7),
            ("1000000", 1_000_000),
            ("1,000,000", 1_000_000),
            ("1，000，000", 1_000_000),
            ("1_000_000", 1_000_000),
            ("100 000", 100_000),
            ("1e9", 1_000_000_000),
            ("12E3", 12_000),
            ("100万", 1_000_000),
            ("1 亿", 100_000_000),
        ] {
            assert_eq!(parse_integer(text), Some(number), "{text:?}");
        }
    }

    #[test]
    fn what_is_no_whole_number_is_refused() {
        let texts = "|abc|-1|1.5|1,5|1,|,1|1,0000|1000,000|,000|1e|e9|1e-3|1e400|99999999999999999999|99999999999999999999万|万|1万亿|💥";
        for text in texts.split('|') {
            assert_eq!(parse_integer(text), None, "{text:?}");
        }
    }

    #[test]
    fn a_refusal_says_the_bounds_with_thousands_apart() {
        assert_eq!(
            range_error(1, 1_000_000_000, 7, Lang::En),
            "Enter a whole number from 1 to 1,000,000,000. The value is still 7."
        );
    }

    #[test]
    fn the_slider_stands_at_the_nearest_stop() {
        let stops = [1_000, 2_000, 5_000, 10_000];
        assert_eq!(nearest_stop(&stops, 1_000), 0);
        assert_eq!(nearest_stop(&stops, 3_500), 2);
        assert_eq!(nearest_stop(&stops, 1), 0);
        assert_eq!(nearest_stop(&stops, 1_000_000_000), 3);
    }
}
