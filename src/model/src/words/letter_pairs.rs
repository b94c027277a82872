//! A quick test that rules out most texts that can't contain another.

/// The pairs of adjacent bytes in a text, each hashed to a bit. A text has all the pairs of any part of it.
#[derive(Clone, Copy)]
pub(super) struct LetterPairs([u64; 4]);

impl LetterPairs {
    const NONE: Self = Self([0; 4]);

    pub(super) const fn of(text: &str) -> Self {
        let (mut pairs, bytes, mut index) = (Self::NONE, text.as_bytes(), 1);
        while index < bytes.len() {
            pairs.add(bytes[index - 1], bytes[index]);
            index += 1;
        }
        pairs
    }

    /// Leaves out numbers and the unit `ms`, because a sentence may write those in another way.
    pub(super) fn of_quote(quote: &str) -> Self {
        let mut pairs = Self::NONE;
        for pair in
            quote.as_bytes().windows(2).filter(|pair| pair.iter().all(u8::is_ascii_alphabetic) && *pair != b"ms")
        {
            pairs.add(pair[0], pair[1]);
        }
        pairs
    }

    /// Leaves out placeholders, so that a pattern has only pairs that its matches have.
    const fn of_pattern(pattern: &str) -> Self {
        let (mut pairs, bytes, mut index, mut is_in_placeholder) = (Self::NONE, pattern.as_bytes(), 1, false);
        while index < bytes.len() {
            let (first, second) = (bytes[index - 1], bytes[index]);
            is_in_placeholder |= first == b'{' || second == b'{';
            if !is_in_placeholder {
                pairs.add(first, second);
            }
            is_in_placeholder &= first != b'}' || second == b'{';
            index += 1;
        }
        pairs
    }

    const fn add(&mut self, first: u8, second: u8) {
        let bit = first.wrapping_mul(31).wrapping_add(second) as usize;
        self.0[bit / 64] |= 1 << (bit % 64);
    }

    pub(super) const fn has(&self, Self(other): &Self) -> bool {
        let own = &self.0;
        (other[0] & !own[0]) | (other[1] & !own[1]) | (other[2] & !own[2]) | (other[3] & !own[3]) == 0
    }
}

/// Returns the pairs of today's side of each rewording.
pub(super) const fn pairs_of_patterns<const COUNT: usize>(rewordings: &[(&str, &str)]) -> [LetterPairs; COUNT] {
    let (mut pairs, mut index) = ([LetterPairs::NONE; COUNT], 0);
    while index < COUNT {
        pairs[index] = LetterPairs::of_pattern(rewordings[index].0);
        index += 1;
    }
    pairs
}

#[cfg(test)]
mod tests {
    use super::LetterPairs;

    #[test]
    fn a_text_has_the_pairs_of_its_quotes_and_of_the_patterns_that_match_it() {
        let sentence = LetterPairs::of("DB redelivers order 12 after 2 s");
        assert!(sentence.has(&LetterPairs::of_quote("livers order 12 after 2000 ms")));
        assert!(sentence.has(&LetterPairs::of_pattern("{queue} redelivers order {number}{rest}")));
        assert!(!sentence.has(&LetterPairs::of_quote("is written")));
    }
}
