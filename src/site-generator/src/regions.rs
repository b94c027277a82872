//! A page's regions: each lab with the text that speaks of it, side by side. A region begins with the section that its lab
//! stands in, and ends where the next one begins.

/// What follows on a page, as HTML.
pub(super) enum Piece {
    /// Text, and what stands in it.
    Text(String),
    /// A lab or a history.
    Lab(String),
}

/// The pieces that a run of text is made of: each heading with what follows it.
pub(super) fn sections(html: &str) -> Vec<Piece> {
    let mut starts: Vec<usize> =
        ["<h2 ", "<h3 "].iter().flat_map(|tag| html.match_indices(tag)).map(|(at, _)| at).collect();
    starts.extend([0, html.len()]);
    starts.sort_unstable();
    starts.dedup();
    starts.windows(2).map(|ends| Piece::Text(html[ends[0]..ends[1]].to_owned())).collect()
}

/// Where the first heading of a run of text stands, or else its end.
pub(super) fn first_heading(html: &str) -> usize {
    ["<h2 ", "<h3 "].iter().filter_map(|tag| html.find(tag)).min().unwrap_or(html.len())
}

/// Adds text at the end of the section whose heading has this id.
pub(super) fn end_section(pieces: &mut Vec<Piece>, anchor: &str, html: String) {
    let starts = |piece: &Piece, tag: &str| matches!(piece, Piece::Text(text) if text.starts_with(tag));
    let heading = format!("<h2 id=\"{anchor}\"");
    let Some(start) = pieces.iter().position(|piece| starts(piece, &heading)) else { return };
    let end = (start + 1..pieces.len()).find(|&at| starts(&pieces[at], "<h2 ")).unwrap_or(pieces.len());
    pieces.insert(end, Piece::Text(html));
}

/// Removes and returns everything from the heading with this id on.
pub(super) fn split_off_section(pieces: &mut Vec<Piece>, anchor: &str) -> Vec<Piece> {
    let heading = format!("<h2 id=\"{anchor}\"");
    let start = pieces.iter().position(|piece| matches!(piece, Piece::Text(text) if text.starts_with(&heading)));
    pieces.split_off(start.unwrap_or(pieces.len()))
}

/// Where the region of the lab begins that follows these texts: at the last heading, or else at the task or the question
/// that is about it.
fn begins(texts: &[String]) -> usize {
    let last = |tags: &[&str]| texts.iter().rposition(|text| tags.iter().any(|tag| text.starts_with(tag)));
    last(&["<h2 ", "<h3 "])
        .or_else(|| last(&["<section class=\"challenge"]))
        .or_else(|| last(&["<fieldset class=\"predict"]))
        .unwrap_or(texts.len())
}

/// The order of a lesson's first lab and its text, which shows in one column.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Opening {
    TextFirst,
    LabFirst,
}

/// A lesson with its regions. If its first section has a lab, the head joins that region, so that the lab is beside the title.
pub(super) fn arrange_lesson(head: &str, mut pieces: Vec<Piece>, opening: Opening) -> String {
    let mut intro = String::new();
    for (at, piece) in pieces.iter().enumerate() {
        match piece {
            Piece::Text(text) => intro.push_str(text),
            Piece::Lab(_) if intro.matches("<h2 ").count() > 1 => break,
            Piece::Lab(lab) => {
                let (before, after) = if opening == Opening::LabFirst { (&**lab, "") } else { ("", &**lab) };
                let mut page = ["<div class=\"beside is-opening\">", head, before].concat();
                push_text(&mut page, &intro, "text");
                page.push_str(after);
                return append(page, true, pieces.split_off(at + 1));
            }
        }
    }
    append(head.to_owned(), false, pieces)
}

/// The page with its regions.
pub(super) fn arrange(pieces: Vec<Piece>) -> String {
    append(String::new(), false, pieces)
}

/// Adds pieces to a page, whose last region may still be `open`.
fn append(mut page: String, mut open: bool, pieces: Vec<Piece>) -> String {
    let mut texts: Vec<String> = Vec::new();
    for piece in pieces {
        let lab = match piece {
            Piece::Text(text) => {
                texts.push(text);
                continue;
            }
            Piece::Lab(lab) => lab,
        };
        let before = texts.split_off(begins(&texts));
        close(&mut page, &texts.concat(), open);
        texts.clear();
        page.push_str("<div class=\"beside\">");
        push_text(&mut page, &before.concat(), "text");
        page.push_str(&lab);
        open = true;
    }
    close(&mut page, &texts.concat(), open);
    page
}

/// Ends a region with the rest of its text.
fn close(page: &mut String, rest: &str, open: bool) {
    if open {
        push_text(page, rest, "text is-after");
        page.push_str("</div>");
    } else {
        page.push_str(rest);
    }
}

fn push_text(page: &mut String, text: &str, class: &str) {
    if !text.trim().is_empty() {
        page.push_str(&["<div class=\"", class, "\">", text, "</div>"].concat());
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn arranged(parts: &[&str]) -> String {
        let pieces = parts.iter().flat_map(|part| match part.strip_prefix("LAB") {
            Some(lab) => vec![Piece::Lab(["<fig", lab, ">"].concat())],
            None => sections(part),
        });
        arrange(pieces.collect())
    }

    #[test]
    fn a_region_begins_with_its_section_and_ends_with_the_next() {
        let page =
            arranged(&["<p>0</p><h2 >1</h2><p>a</p>", "LAB1", "<p>b</p><h2 >2</h2><p>c</p>", "LAB2", "<p>d</p>"]);
        let expected = [
            "<p>0</p>",
            "<div class=\"beside\"><div class=\"text\"><h2 >1</h2><p>a</p></div><fig1><div class=\"text is-after\"><p>b</p></div></div>",
            "<div class=\"beside\"><div class=\"text\"><h2 >2</h2><p>c</p></div><fig2><div class=\"text is-after\"><p>d</p></div></div>",
        ];
        assert_eq!(page, expected.concat());
    }

    #[test]
    fn a_second_lab_of_a_section_begins_with_its_question() {
        let question = "<fieldset class=\"predict\">?</fieldset>";
        let page = arranged(&["<h2 >1</h2>", "LAB1", "<p>b</p>", question, "LAB2"]);
        assert!(
            page.contains(&["<p>b</p></div></div><div class=\"beside\"><div class=\"text\">", question].concat()),
            "{page}"
        );
    }

    #[test]
    fn a_section_ends_after_its_subsections_or_with_the_page() {
        let mut pieces = sections("<h2 id=\"a\">A</h2><h3 >a</h3><h2 id=\"ab\">B</h2>");
        end_section(&mut pieces, "ab", "2".into());
        end_section(&mut pieces, "a", "1".into());
        assert_eq!(arrange(pieces), "<h2 id=\"a\">A</h2><h3 >a</h3>1<h2 id=\"ab\">B</h2>2");
    }

    #[test]
    fn the_head_joins_the_first_region_only_if_the_first_section_has_a_lab() {
        let page = |text, opening| {
            let pieces = sections(text).into_iter().chain([Piece::Lab("<fig>".into())]);
            arrange_lesson("<head>", pieces.collect(), opening)
        };
        let (start, text) = ("<div class=\"beside is-opening\"><head>", "<div class=\"text\">0<h2 >1</h2></div>");
        assert_eq!(page("0<h2 >1</h2>", Opening::TextFirst), [start, text, "<fig></div>"].concat());
        assert_eq!(page("0<h2 >1</h2>", Opening::LabFirst), [start, "<fig>", text, "</div>"].concat());
        assert!(
            page("<h2 >1</h2><h2 >2</h2>", Opening::LabFirst).starts_with("<head><h2 >1</h2><div class=\"beside\">")
        );
    }

    #[test]
    fn a_page_without_labs_stays_as_it_is() {
        assert_eq!(arranged(&["<p>0</p><h2 >1</h2>"]), "<p>0</p><h2 >1</h2>");
    }
}
