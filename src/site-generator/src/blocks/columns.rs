//! Lays out a lesson in two columns, with each figure beside the text that discusses it.
//!
//! The page is a series of rows with one figure each. A row starts with its figure's section, and lasts until the next
//! row starts. In a document, it ends with the last section that needs the figure.

use course::Lesson;

/// The HTML of a block, or of part of one.
pub(crate) enum Fragment {
    /// Anything in the text column. A heading always starts a new fragment.
    Text(String),
    /// A lab or a history exercise.
    Figure(String),
}

impl Fragment {
    fn is_text_starting_with(&self, prefix: &str) -> bool {
        matches!(self, Self::Text(html) if html.starts_with(prefix))
    }
}

/// The order of a lesson's first figure and its text, which shows on screens with only one column.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Opening {
    TextFirst,
    FigureFirst,
}

impl Opening {
    /// A newcomer on a phone should see a live picture before having to scroll.
    pub(crate) const fn of(lesson: &Lesson) -> Self {
        if lesson.meta.number == 1 { Self::FigureFirst } else { Self::TextFirst }
    }
}

const SECTION_HEADING: &str = "<h2 ";
const HEADINGS: [&str; 2] = [SECTION_HEADING, "<h3 "];

/// Lays out a lesson. If its first section has a figure, the title joins that row, so that the figure is beside it.
pub(crate) fn arrange_lesson(title: &str, mut fragments: Vec<Fragment>, opening: Opening) -> String {
    let mut intro = String::new();
    for (index, fragment) in fragments.iter().enumerate() {
        match fragment {
            Fragment::Text(text) => intro.push_str(text),
            Fragment::Figure(_) if intro.matches(SECTION_HEADING).count() > 1 => break,
            Fragment::Figure(figure) => {
                let text = text_column(&intro, "text");
                let content = match opening {
                    Opening::TextFirst => format!("{text}{figure}"),
                    Opening::FigureFirst => format!("{figure}{text}"),
                };
                let html = format!("<div class=\"beside is-opening\">{title}{content}");
                return Layout { html, is_row_open: true, ..Layout::default() }
                    .finish_with(fragments.split_off(index + 1));
            }
        }
    }
    format!("{title}{}", arrange(fragments))
}

/// Lays out fragments that have no title.
pub(crate) fn arrange(fragments: Vec<Fragment>) -> String {
    Layout::default().finish_with(fragments)
}

/// Lays out a lesson that is mostly text, which takes the page's width again after each figure.
pub(crate) fn arrange_document(title: &str, fragments: Vec<Fragment>) -> String {
    Layout { html: title.to_owned(), is_document: true, ..Layout::default() }.finish_with(fragments)
}

#[derive(Default)]
struct Layout {
    html: String,
    is_row_open: bool,
    is_document: bool,
}

impl Layout {
    fn finish_with(mut self, fragments: Vec<Fragment>) -> String {
        let mut pending_texts = Vec::new();
        for fragment in fragments {
            match fragment {
                Fragment::Text(text) => pending_texts.push(text),
                Fragment::Figure(figure) => {
                    let (previous_row, this_row) =
                        pending_texts.split_at(row_start(&pending_texts, &figure, self.is_document));
                    self.close_row(previous_row);
                    self.open_row(&this_row.concat(), &figure);
                    pending_texts.clear();
                }
            }
        }
        self.close_row(&pending_texts);
        self.html
    }

    fn open_row(&mut self, leading_text: &str, figure: &str) {
        self.html.push_str("<div class=\"beside\">");
        self.html.push_str(&text_column(leading_text, "text"));
        self.html.push_str(figure);
        self.is_row_open = true;
    }

    /// Adds the text that follows a figure. Before the first row, it is added without a column.
    fn close_row(&mut self, mut texts: &[String]) {
        if self.is_row_open {
            let (beside, below) = texts.split_at(if self.is_document { row_end(texts) } else { texts.len() });
            self.html.push_str(&text_column(&beside.concat(), "text is-after"));
            self.html.push_str("</div>");
            self.is_row_open = false;
            texts = below;
        }
        self.html.push_str(&texts.concat());
    }
}

/// Returns the index of the first section after the last text that controls a lab, or asks about one.
fn row_end(texts: &[String]) -> usize {
    let needs_figure =
        |text: &String| ["class=\"control", "href=\"#lab=", "class=\"predict"].iter().any(|mark| text.contains(mark));
    let start = texts.iter().rposition(needs_figure).map_or(0, |index| index + 1);
    (start..texts.len()).find(|&index| texts[index].starts_with(SECTION_HEADING)).unwrap_or(texts.len())
}

/// Returns the index at which a figure's row starts: its section's heading, or else its subheading, challenge or prediction.
fn row_start(texts: &[String], figure: &str, is_document: bool) -> usize {
    let find_last = |tags: &[&str]| texts.iter().rposition(|text| tags.iter().any(|tag| text.starts_with(tag)));
    let Some(heading) = find_last(&HEADINGS) else {
        return find_last(&["<section class=\"challenge"])
            .or_else(|| find_last(&["<fieldset class=\"predict"]))
            .unwrap_or(texts.len());
    };
    // A document's earlier subsections keep the page's width.
    let belongs_to_row =
        |text: &String| !refers_to_other_figure(text, figure) && (!is_document || !text.starts_with(HEADINGS[1]));
    find_last(&[SECTION_HEADING]).filter(|&start| texts[start..heading].iter().all(belongs_to_row)).unwrap_or(heading)
}

/// Whether a text has a control, a link or a question for any figure but this one.
fn refers_to_other_figure(text: &str, figure: &str) -> bool {
    let mut ids = ["data-evidence=\"", "href=\"#lab="].into_iter().flat_map(|mark| text.split(mark).skip(1));
    ids.any(|rest| !figure.contains(&format!(" id=\"{}\"", rest.split(['"', '&']).next().unwrap_or_default())))
}

fn text_column(text: &str, class: &str) -> String {
    if text.trim().is_empty() { String::new() } else { format!("<div class=\"{class}\">{text}</div>") }
}

pub(super) fn split_at_headings(html: &str) -> Vec<Fragment> {
    let mut offsets = vec![0, html.len()];
    offsets.extend(heading_offsets(html));
    offsets.sort_unstable();
    offsets.dedup();
    offsets.windows(2).map(|bounds| Fragment::Text(html[bounds[0]..bounds[1]].to_owned())).collect()
}

/// The second half is empty if there is no heading.
pub(super) fn split_at_first_heading(html: &str) -> (&str, &str) {
    html.split_at(heading_offsets(html).min().unwrap_or(html.len()))
}

fn heading_offsets(html: &str) -> impl Iterator<Item = usize> {
    HEADINGS.into_iter().flat_map(|tag| html.match_indices(tag)).map(|(offset, _)| offset)
}

/// Adds text at the end of the section whose heading has this id.
pub(crate) fn append_to_section(fragments: &mut Vec<Fragment>, anchor: &str, html: String) {
    let Some(start) = find_section(fragments, anchor) else { return };
    let next_section =
        (start + 1..fragments.len()).find(|&index| fragments[index].is_text_starting_with(SECTION_HEADING));
    fragments.insert(next_section.unwrap_or(fragments.len()), Fragment::Text(html));
}

/// Removes and returns the heading with this id and everything after it.
pub(crate) fn split_off_section(fragments: &mut Vec<Fragment>, anchor: &str) -> Vec<Fragment> {
    let start = find_section(fragments, anchor).unwrap_or(fragments.len());
    fragments.split_off(start)
}

fn find_section(fragments: &[Fragment], anchor: &str) -> Option<usize> {
    let heading = format!("<h2 id=\"{anchor}\"");
    fragments.iter().position(|fragment| fragment.is_text_starting_with(&heading))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn arranged(blocks: &[&str]) -> String {
        let fragments = blocks.iter().flat_map(|block| match block.strip_prefix("LAB") {
            Some(lab) => vec![Fragment::Figure(["<fig", lab, ">"].concat())],
            None => split_at_headings(block),
        });
        arrange(fragments.collect())
    }

    #[test]
    fn a_row_starts_with_its_section_and_ends_at_the_next_row() {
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
    fn a_sections_introduction_joins_its_own_lab_unless_it_controls_the_one_before() {
        let page = |intro| arranged(&["LAB id=\"a\"", &format!("<h2 >2</h2>{intro}<h3 >x</h3>"), "LAB id=\"b\""]);
        for (intro, first) in [("<p>", "<h2"), ("<a data-evidence=\"b\">", "<h2"), ("<a data-evidence=\"a\">", "<h3")] {
            assert!(page(intro).contains(&format!("<div class=\"beside\"><div class=\"text\">{first}")), "{intro}");
        }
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
        let mut fragments = split_at_headings("<h2 id=\"a\">A</h2><h3 >a</h3><h2 id=\"ab\">B</h2>");
        append_to_section(&mut fragments, "ab", "2".into());
        append_to_section(&mut fragments, "a", "1".into());
        assert_eq!(arrange(fragments), "<h2 id=\"a\">A</h2><h3 >a</h3>1<h2 id=\"ab\">B</h2>2");
    }

    #[test]
    fn the_title_joins_the_first_row_only_if_the_first_section_has_a_lab() {
        let page = |text, opening| {
            let fragments = split_at_headings(text).into_iter().chain([Fragment::Figure("<fig>".into())]);
            arrange_lesson("<head>", fragments.collect(), opening)
        };
        let start = "<div class=\"beside is-opening\"><head>";
        let text = "<div class=\"text\">0<h2 >1</h2></div>";
        assert_eq!(page("0<h2 >1</h2>", Opening::TextFirst), [start, text, "<fig></div>"].concat());
        assert_eq!(page("0<h2 >1</h2>", Opening::FigureFirst), [start, "<fig>", text, "</div>"].concat());
        assert!(
            page("<h2 >1</h2><h2 >2</h2>", Opening::FigureFirst).starts_with("<head><h2 >1</h2><div class=\"beside\">")
        );
    }

    #[test]
    fn a_page_without_labs_is_unchanged() {
        assert_eq!(arranged(&["<p>0</p><h2 >1</h2>"]), "<p>0</p><h2 >1</h2>");
    }
}
