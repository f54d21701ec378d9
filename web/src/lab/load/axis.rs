//! A time axis with grid lines at round values.

use crate::strings::Lang;

/// The positions of fewer than `most` grid lines below `highest`, in microseconds. The step is 1, 2 or 5 times a power
/// of ten.
pub(crate) fn grid_lines(highest: f64, most: u32) -> Vec<f64> {
    let digits = [1.0, 2.0, 5.0].into_iter().cycle();
    let powers = (0..30).map(|at| 10_f64.powi(at / 3));
    let mut steps = digits
        .zip(powers)
        .map(|(digit, power)| digit * power * 1000.0);
    let few = steps.find(|step| highest / step < f64::from(most));
    let step = few.unwrap_or(highest.max(1.0));
    let lines = (1..=most).map(|line| f64::from(line) * step);
    lines.filter(|us| *us < highest).collect()
}

/// The label of a grid line: `500 ms`, `2 s`.
pub(crate) fn time_label(us: u64, lang: Lang) -> String {
    match us {
        1_000_000.. => {
            let seconds = us as f64 / 1e6;
            lang.say(format!("{seconds} s"), format!("{seconds} 秒"))
        }
        _ => {
            let ms = us as f64 / 1e3;
            lang.say(format!("{ms} ms"), format!("{ms} 毫秒"))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn grid_lines_are_few_and_at_round_times() {
        let value_text = |highest, most| {
            let lines = grid_lines(highest, most).into_iter();
            let value_text = lines.map(|us| time_label(us as u64, Lang::En));
            value_text.collect::<Vec<_>>().join(", ")
        };
        assert_eq!(value_text(1_400_000.0, 4), "500 ms, 1 s");
        assert_eq!(value_text(4_700_000.0, 6), "1 s, 2 s, 3 s, 4 s");
        assert_eq!(value_text(9_000.0, 4), "5 ms");
        assert_eq!(value_text(0.0, 4), "");
    }
}
