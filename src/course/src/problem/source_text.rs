//! A file's text with an index of its lines, so that locating a value doesn't scan all the text before it.

#[derive(Debug)]
pub(crate) struct SourceText {
    text: String,
    /// The offset of each `\n`.
    line_ends: Vec<usize>,
}

impl SourceText {
    pub(crate) fn new(text: String) -> Self {
        Self { line_ends: text.match_indices('\n').map(|(offset, _)| offset).collect(), text }
    }

    pub(crate) fn as_str(&self) -> &str {
        &self.text
    }

    /// Counts the line ends in a slice of this text. Returns `None` for any other string, even an equal one.
    pub(super) fn count_line_ends(&self, slice: &str) -> Option<usize> {
        let start = slice.as_ptr().addr().checked_sub(self.text.as_ptr().addr())?;
        let end = start + slice.len();
        let count_before = |offset| self.line_ends.partition_point(|&line_end| line_end < offset);
        (end <= self.text.len()).then(|| count_before(end) - count_before(start))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lines_are_counted_in_every_slice_but_not_in_a_copy() {
        let text = "\none\n\ntwo\n";
        let source = SourceText::new(text.to_owned());
        for end in 0..=text.len() {
            for start in 0..=end {
                let slice = &source.as_str()[start..end];
                assert_eq!(source.count_line_ends(slice), Some(slice.matches('\n').count()), "{start}..{end}");
            }
        }
        assert_eq!(source.count_line_ends(text), None);
    }
}
