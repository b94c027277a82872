//! Marks the table cells that a browser would squeeze too much. `style/own-course.css` gives them room.

use html_tokenizer::Token;

use crate::util::html_tokens::decode;

/// The length of "30 September 2026, 14:05:00 CEST".
const DATE_LENGTH_MAX: usize = 32;
/// As in "September 3".
const CHARACTERS_PER_DIGIT_MAX: usize = 11;

pub(super) fn mark(html: &str) -> String {
    let mut pieces = html.split("<td");
    let mut output = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        let content = piece.split_once('>').and_then(|(_, rest)| rest.split_once("</td>"));
        output.push_str("<td");
        output.push_str(content.map_or("", |(content, _)| attribute_for(&visible_text(content))));
        output.push_str(piece);
    }
    output
}

/// Counts digits, because dates and times come in too many formats and languages to parse.
fn attribute_for(text: &str) -> &'static str {
    let length = text.chars().count();
    let digit_count = text.chars().filter(|c| c.is_numeric()).count();
    let can_wrap = text.contains(|c: char| !c.is_ascii_alphanumeric() && !matches!(c, '.' | ',' | ':'));
    let is_one_name = text.chars().all(|c| c.is_ascii_graphic());
    if length > DATE_LENGTH_MAX {
        " data-cell=\"prose\""
    } else if can_wrap && (is_one_name || digit_count * CHARACTERS_PER_DIGIT_MAX >= length) {
        " data-cell=\"unbroken\""
    } else {
        ""
    }
}

fn visible_text(html: &str) -> String {
    let text = |token| if let Token::String(text) = token { Some(decode(&text)) } else { None };
    html_tokenizer::tokens(html).filter_map(text).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn dates_and_names_stay_on_one_line_and_sentences_get_room() {
        let cell = |text| mark(&format!("<tr><td class=\"a\">{text}</td></tr>"));
        for text in ["2026-03-14", "<b>14 March 2026</b>, 09:12 UTC", "September 3", "2026年3月14日", "checkout-api"]
        {
            assert_eq!(cell(text), format!("<tr><td data-cell=\"unbroken\" class=\"a\">{text}</td></tr>"));
        }
        assert!(cell("On 2026-03-14 the primary ran out of disk space.").contains("\"prose\""));
        for other in ["", "42", "Restart all 3 of the replicas"] {
            assert!(!cell(other).contains("data-cell"), "{other}");
        }
    }
}
