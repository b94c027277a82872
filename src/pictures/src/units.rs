//! Keeps a number and its unit on one line.

const UNITS: &str = "% B GB GiB KB KiB MB MiB PB TB TiB byte day euro h hour kB km microsecond millisecond min minute \
    month ms ns px s second week year µs";

/// A space that doesn't break, but is copied as an ordinary one. Authors quote a lab's sentences in `why`.
pub(crate) const ORDINARY_SPACE: &str = "<span class=\"nb\"> </span>";

/// Replaces each space between a digit and a unit with `space`, except within tags and code.
pub fn bind_units(html: &str, space: &str) -> String {
    let mut bound = String::with_capacity(html.len());
    let (mut is_in_tag, mut is_in_code, mut is_after_digit) = (false, false, false);
    for (offset, character) in html.char_indices() {
        let rest = &html[offset + character.len_utf8()..];
        match character {
            '<' => {
                is_in_tag = true;
                is_in_code = (is_in_code || starts_with_code_tag(rest))
                    && !rest.strip_prefix('/').is_some_and(starts_with_code_tag);
                // A subscript belongs to a name.
                is_after_digit &= !rest.starts_with("/sub");
            }
            '>' => is_in_tag = false,
            _ if is_in_tag => {}
            ' ' | '\n' if is_after_digit && !is_in_code && starts_with_unit(rest) => {
                bound.push_str(space);
                is_after_digit = false;
                continue;
            }
            _ => is_after_digit = character.is_ascii_digit(),
        }
        bound.push(character);
    }
    bound
}

fn starts_with_code_tag(tag: &str) -> bool {
    tag.starts_with("code") || tag.starts_with("pre")
}

fn starts_with_unit(text: &str) -> bool {
    UNITS.split(' ').filter_map(|unit| text.strip_prefix(unit)).any(|rest| {
        let rest = rest.strip_prefix('s').unwrap_or(rest);
        !rest.starts_with(|next: char| next.is_ascii_alphanumeric())
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_space_between_a_number_and_its_unit_is_replaced() {
        let cases = [
            "After 300~ms, 1.5~s or 99.9~% of 2~GB.",
            "For <b>5</b>~seconds, 1~hour and 20~µs",
            "3 servers, 2 seconders, the ms and 4 Bs2",
            "<a title=\"5 ms\">5~ms</a> <code>5 ms</code> 5~ms",
            "<pre><code><span>5 s</span></code></pre><p>5~s</p>",
            "c<sub>1</sub> hours later",
        ];
        for expected in cases {
            assert_eq!(bind_units(&expected.replace('~', " "), "~"), expected);
        }
        assert_eq!(bind_units("150\nms", "~"), "150~ms");
    }
}
