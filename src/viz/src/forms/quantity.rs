//! Decimal numbers in text fields, as whole numbers of a smaller unit.

/// Parses milliseconds, seconds or a percentage, with or without the unit, and keeps so many decimal places.
pub fn parse(text: &str, places: u32) -> Option<i64> {
    let number = text.trim_end_matches(|c: char| !c.is_ascii_digit() && c != '.');
    match &*text[number.len()..].trim().to_ascii_lowercase() {
        "" | "ms" | "%" => parse_fixed_point(number, places),
        "s" => parse_fixed_point(number, places + 3),
        _ => None,
    }
}

/// Parses `1.5` with 3 places as 1500.
fn parse_fixed_point(text: &str, places: u32) -> Option<i64> {
    let (negative, digits) = match text.strip_prefix('-') {
        Some(rest) => (true, rest),
        None => (false, text),
    };
    let (mut number, mut after, mut any) = (0_i64, None, false);
    for c in digits.bytes() {
        match (c, after) {
            (b'.' | b',', None) => after = Some(0),
            (b'0'..=b'9', _) if after.is_none_or(|n| n < places) => {
                number = number.checked_mul(10)?.checked_add(i64::from(c - b'0'))?;
                after = after.map(|n| n + 1);
                any = true;
            }
            (b'0'..=b'9', _) => {}
            _ => return None,
        }
    }
    for _ in after.unwrap_or(0)..places {
        number = number.checked_mul(10)?;
    }
    any.then_some(if negative { -number } else { number })
}

/// Formats 1500 with 3 places as `1.5`.
pub fn format(number: u64, places: u32) -> String {
    let one = 10_u64.pow(places);
    let (mut text, mut rest) = ((number / one).to_string(), number % one);
    if rest > 0 {
        text.push('.');
        let mut place = one / 10;
        while rest > 0 {
            text.push((b'0' + u8::try_from(rest / place).unwrap_or(0)) as char);
            rest %= place;
            place /= 10;
        }
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_number_is_understood_with_its_unit_or_without() {
        for text in ["30", "30 ms", "30MS", "0.03 s", "0,03s"] {
            assert_eq!(parse(text, 3), Some(30_000), "{text}");
        }
        assert_eq!([parse("-2 s", 3), parse("2.5 %", 4)], [Some(-2_000_000), Some(25_000)]);
        assert_eq!(["30 min", "fast", "ms"].map(|text| parse(text, 3)), [None; 3]);
    }
}
