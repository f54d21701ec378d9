//! Durations as Go's `time.ParseDuration` reads them, in whole milliseconds.

/// Parses a Go duration such as `750ms`, `1.5s` or `1h30m`. Returns `None` unless it is a whole number of milliseconds.
#[must_use]
pub fn parse_millis(text: &str) -> Option<u64> {
    if text == "0" {
        return Some(0);
    }
    let numeric = |c: char| c.is_ascii_digit() || c == '.';
    let (mut rest, mut total) = (text, 0u64);
    loop {
        let (number, tail) = rest.split_at(rest.find(|c| !numeric(c))?);
        let (unit, tail) = tail.split_at(tail.find(numeric).unwrap_or(tail.len()));
        let unit = match unit {
            "ms" => 1,
            "s" => 1000,
            "m" => 60_000,
            "h" => 3_600_000,
            _ => return None,
        };
        let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
        let scale = 10u64.checked_pow(u32::try_from(fraction.len()).ok()?)?;
        let digits: u64 = format!("{whole}{fraction}").parse().ok()?;
        let scaled = digits.checked_mul(unit).filter(|n| n % scale == 0)?;
        total = total.checked_add(scaled / scale)?;
        rest = tail;
        if rest.is_empty() {
            return Some(total);
        }
    }
}
