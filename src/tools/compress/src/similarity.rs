//! Orders pieces of data so that they compress better.

use std::collections::HashMap;

/// The factor by which a placed piece's influence shrinks each time another piece is placed.
const DECAY: f64 = 0.7;

/// Returns the indexes of the pieces, ordered so that each resembles those just before it. The first stays first.
///
/// It is greedy: the next piece is the one with the highest Jaccard similarity to the latest ones, measured on
/// 4-grams (runs of four bytes).
pub fn order_by_similarity(pieces: &[&[u8]]) -> Vec<usize> {
    let grams: Vec<Vec<&[u8]>> = pieces.iter().map(|piece| distinct_four_grams(piece)).collect();
    let mut pieces_by_gram: HashMap<&[u8], Vec<usize>> = HashMap::new();
    for (piece, piece_grams) in grams.iter().enumerate() {
        for gram in piece_grams {
            pieces_by_gram.entry(gram).or_default().push(piece);
        }
    }

    let mut order = Vec::new();
    let mut unplaced = Vec::from_iter(0..pieces.len());
    // For each piece, the decayed number of 4-grams that it shares with the placed pieces.
    let mut overlaps = vec![0.0; pieces.len()];
    let mut best_index = 0;
    while !unplaced.is_empty() {
        let latest = unplaced.remove(best_index);
        order.push(latest);
        for overlap in &mut overlaps {
            *overlap *= DECAY;
        }
        for &piece in grams[latest].iter().flat_map(|gram| &pieces_by_gram[gram]) {
            overlaps[piece] += 1.0;
        }
        let similarity = |index: usize| {
            let piece = unplaced[index];
            let overlap = overlaps[piece];
            let gram_count = grams[piece].len() as f64;
            // The extra 1 avoids dividing by zero when both pieces are too short to have a 4-gram.
            let union_size = 1.0 + grams[latest].len() as f64 + gram_count - overlap.min(gram_count);
            overlap / union_size
        };
        // A reversed `min_by` picks the first of several equally good pieces, whereas `max_by` would pick the last.
        best_index = (0..unplaced.len())
            .min_by(|&left, &right| similarity(right).total_cmp(&similarity(left)))
            .unwrap_or_default();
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
