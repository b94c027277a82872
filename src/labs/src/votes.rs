//! A room's votes as CSV (RFC 4180), for a spreadsheet.

/// The votes on one asking of a question.
pub struct Poll {
    /// When it was asked, in ISO 8601.
    pub time: String,
    pub lesson: String,
    pub question: String,
    pub is_after_discussion: bool,
    /// The words of each choice, and its votes.
    pub choices: Vec<(String, usize)>,
    /// The index of the right choice.
    pub answer: usize,
}

/// Without the byte order mark, Excel doesn't read the file as UTF-8.
const HEADER: &str = "\u{feff}time,lesson,question,after discussion,choice,correct,votes\r\n";

/// Returns a row for each choice of each poll.
pub fn to_csv(polls: &[Poll]) -> String {
    let yes_or_no = |is_so| if is_so { "yes" } else { "no" };
    let mut csv = HEADER.to_owned();
    for poll in polls {
        for (nth, (letter, (words, votes))) in ('a'..='z').zip(&poll.choices).enumerate() {
            let cells = [
                &poll.time,
                &text_cell(&poll.lesson),
                &text_cell(&poll.question),
                yes_or_no(poll.is_after_discussion),
                &text_cell(&format!("{letter}) {words}")),
                yes_or_no(nth == poll.answer),
                &votes.to_string(),
            ];
            csv.push_str(&cells.join(","));
            csv.push_str("\r\n");
        }
    }
    csv
}

/// Quotes a text. One that a spreadsheet could take for a formula, a number or a date gets an apostrophe in front.
fn text_cell(text: &str) -> String {
    let line = text.split_whitespace().collect::<Vec<_>>().join(" ");
    let is_ambiguous = line.starts_with(['=', '+', '-', '@', '＝', '＋', '－', '＠'])
        || (line.starts_with(|first: char| first.is_ascii_digit()) && !line.ends_with('?'));
    ["\"", if is_ambiguous { "'" } else { "" }, &line.replace('"', "\"\""), "\""].concat()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_choice_is_a_row_and_text_stays_text() {
        let poll = Poll {
            time: "2026-03-01T10:00:00Z".into(),
            lesson: "3-5".into(),
            question: " =1+1, or\n\"two\"?".into(),
            is_after_discussion: true,
            choices: vec![("1/2".into(), 3), ("=A1".into(), 0)],
            answer: 1,
        };
        let start = "2026-03-01T10:00:00Z,\"'3-5\",\"'=1+1, or \"\"two\"\"?\",yes";
        assert_eq!(to_csv(&[poll]), format!("{HEADER}{start},\"a) 1/2\",no,3\r\n{start},\"b) =A1\",yes,0\r\n"));
    }

    #[test]
    fn ordinary_text_is_unchanged() {
        assert_eq!(text_cell("3 servers are up. Who leads?"), "\"3 servers are up. Who leads?\"");
        assert_eq!(text_cell("Électing"), "\"Électing\"");
    }
}
