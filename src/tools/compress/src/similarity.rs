//! Orders pieces of data so that they compress better.

use std::collections::HashMap;

/// How much of its weight a piece keeps with each further piece that is placed after it.
const DECAY: f64 = 0.7;

/// Returns the indexes of the pieces, ordered so that each resembles those just before it. The first stays first.
///
/// It is greedy: the next piece is the one with the highest Jaccard similarity to the latest ones, by runs of four bytes.
pub fn order_by_similarity(pieces: &[&[u8]]) -> Vec<usize> {
    let grams: Vec<Vec<&[u8]>> = pieces.iter().map(|piece| distinct_four_grams(piece)).collect();
    let mut pieces_with: HashMap<&[u8], Vec<usize>> = HashMap::new();
    for (piece, own) in grams.iter().enumerate() {
        for gram in own {
            pieces_with.entry(gram).or_default().push(piece);
        }
    }
    let (mut order, mut unplaced) = (Vec::new(), Vec::from_iter(0..pieces.len()));
    let (mut shared, mut best) = (vec![0.0; pieces.len()], 0);
    while !unplaced.is_empty() {
        let latest = unplaced.remove(best);
        order.push(latest);
        for count in &mut shared {
            *count *= DECAY;
        }
        for &piece in grams[latest].iter().flat_map(|gram| &pieces_with[gram]) {
            shared[piece] += 1.0;
        }
        let similarity = |place: &usize| {
            let (shared, size) = (shared[unplaced[*place]], grams[unplaced[*place]].len() as f64);
            shared / (1.0 + grams[latest].len() as f64 + size - shared.min(size))
        };
        best = (0..unplaced.len()).min_by(|a, b| similarity(b).total_cmp(&similarity(a))).unwrap_or_default();
    }
    order
}

fn distinct_four_grams(piece: &[u8]) -> Vec<&[u8]> {
    let mut grams = Vec::from_iter(piece.windows(4));
    grams.sort_unstable();
    grams.dedup();
    grams
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn similar_pieces_become_neighbours_and_none_is_lost() {
        let pieces = ["append entries to n1", "request vote", "", "append entries to n2", "request vote again", "ok"];
        assert_eq!(order_by_similarity(&pieces.map(str::as_bytes)), [0, 3, 1, 4, 2, 5]);
        assert_eq!(order_by_similarity(&[]), [0; 0]);
    }
}
