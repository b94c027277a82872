//! A process's name in a mark that is too small for it.

use maud::{Markup, html};
use model::view::NodeView;
use sim::ProcessId;

use crate::dom::number::Coord;
use crate::stage::layout::Scene;

/// The width of a letter in a label.
const CHAR_WIDTH: f32 = 6.5;
/// The narrowest that a letter is drawn.
const CONDENSED_CHAR_WIDTH: f32 = 5.0;
/// The most letters of a client's name that fit in its square.
const CLIENT_NAME_CHARS_MAX: usize = 4;
/// The most letters of a name that a status line mentions in full.
const STATUS_NAME_CHARS_MAX: usize = 7;
/// Names that agree in so many letters of a word are cut within that word.
const SHARED_PREFIX_CHARS: usize = 5;

/// Shortens a name to at most `letters` letters. A number at its end stays, since it tells `kafka-1` from `kafka-2`.
pub(crate) fn shorten(name: &str, letters: usize) -> String {
    if name.chars().count() <= letters {
        return name.to_owned();
    }
    let number = trailing_digits(name);
    let number = if number.len() < letters { number } else { "" };
    // In a very short name, an ellipsis would take too much of the room.
    let ellipsis = if letters - number.len() > 4 { "…" } else { "" };
    let head = name.chars().take(letters - number.len() - ellipsis.chars().count());
    head.chain(ellipsis.chars()).chain(number.chars()).collect()
}

/// Shortens a name to fit a dot: to its final number if only it of `all` has that, and else to its first letters.
pub(crate) fn initials<'a>(name: &str, letters: usize, all: impl Iterator<Item = &'a str>) -> String {
    let number = trailing_digits(name);
    let is_shared = || all.filter(|other| trailing_digits(other) == number).count() > 1;
    if name.chars().count() > letters && !number.is_empty() && !is_shared() { number } else { name }
        .chars()
        .take(letters)
        .collect()
}

fn trailing_digits(name: &str) -> &str {
    &name[name.trim_end_matches(|c: char| c.is_ascii_digit()).len()..]
}

/// Returns the part of a long name that tells it from the others: `replica`, of `postgres-replica` beside
/// `postgres-primary`. Every mark shortens this same part, whatever its size.
fn distinctive_part<'a>(name: &str, all: impl Iterator<Item = &'a str>) -> &str {
    if name.chars().count() <= STATUS_NAME_CHARS_MAX {
        return name;
    }
    let common =
        |other: &str| name.chars().zip(other.chars()).take_while(|(a, b)| a == b).map(|(a, _)| a.len_utf8()).sum();
    let stem = name.len() - trailing_digits(name).len();
    // Names that differ only in their final number are told apart by that.
    let common: usize = all.map(common).filter(|common| *common < stem).max().unwrap_or(0);
    let word = name[..common].trim_end_matches(char::is_alphanumeric).len();
    &name[if common - word < SHARED_PREFIX_CHARS { word } else { common }..]
}

/// Returns a name whole if it has at most `letters` letters, and else what fits of the part that tells it from the others.
pub(crate) fn abbreviate(name: &str, letters: usize, servers: &[NodeView]) -> String {
    let fits = name.chars().count() <= letters;
    shorten(if fits { name } else { distinctive_part(name, server_names(servers)) }, letters)
}

/// Returns what the rings of some servers show of their names, or nothing if each name is short enough for a sentence.
pub(crate) fn abbreviations(servers: &[NodeView], radius: f32) -> Vec<String> {
    if servers.iter().all(|server| server.name.chars().count() <= STATUS_NAME_CHARS_MAX) {
        return Vec::new();
    }
    let letters = if radius == 0.0 { STATUS_NAME_CHARS_MAX } else { max_letters_in_ring(radius) };
    servers.iter().map(|server| shorten(distinctive_part(&server.name, server_names(servers)), letters)).collect()
}

pub(crate) fn server_names(servers: &[NodeView]) -> impl Iterator<Item = &str> {
    servers.iter().map(|server| &*server.name)
}

/// Returns the width that a ring has for a name.
fn max_width_in_ring(radius: f32) -> f32 {
    (radius * 1.7).max(CONDENSED_CHAR_WIDTH)
}

pub(crate) fn max_letters_in_ring(radius: f32) -> usize {
    (max_width_in_ring(radius) / CONDENSED_CHAR_WIDTH) as usize
}

/// Whether a ring shows only part of a name, so that it has to be written beside the ring.
pub(crate) fn is_too_long_for_ring(name: &str, radius: f32) -> bool {
    name.chars().count() > max_letters_in_ring(radius)
}

/// The same, of a client's square.
pub(crate) fn is_too_long_for_square(name: &str) -> bool {
    name.chars().count() > CLIENT_NAME_CHARS_MAX
}

/// Draws a name in narrow letters, if letters of the usual width would not fit in its ring.
pub(crate) fn draw_condensed_name(name: &str, radius: f32, usual_letter: f32, y: f32) -> Option<Markup> {
    let width = max_width_in_ring(radius);
    (name.chars().count() as f32 * usual_letter > width).then(|| {
        let name = shorten(name, max_letters_in_ring(radius));
        let width = width.min(name.chars().count() as f32 * CHAR_WIDTH);
        html! { text.pt.is-condensed y=(Coord(y)) textLength=(Coord(width)) lengthAdjust="spacingAndGlyphs" { (name) } }
    })
}

/// Writes a client's name below its square, within the picture and clear of the names beside it.
pub(crate) fn draw_client_name(name: &str, client: ProcessId, scene: &Scene) -> Markup {
    let (at, width) = (scene.position(client), scene.viewport.size().0);
    let beside = scene.positions.iter().filter(|other| other.x != at.x && (other.y - at.y).abs() < 20.0);
    let room = beside.map(|other| (other.x - at.x).abs()).fold(width, f32::min);
    let name = shorten(name, (room / CHAR_WIDTH) as usize);
    let half = name.chars().count() as f32 * CHAR_WIDTH / 2.0;
    let (x, y) = (at.x.max(half).min(width - half), at.y + scene.client_half_size + 15.0);
    html! { text.role x=(Coord(x)) y=(Coord(y)) text-anchor="middle" { (name) } }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_shortened_name_keeps_its_number() {
        let cases = [
            ("Kafka", 5, "Kafka"),
            ("postgres-primary", 9, "postgres…"),
            ("cassandra-12", 9, "cassan…12"),
            ("labeler-2", 4, "lab2"),
            ("Zürich-Süd", 2, "Zü"),
            ("20261230", 3, "202"),
        ];
        for (name, letters, short) in cases {
            assert_eq!(shorten(name, letters), short);
        }
    }

    #[test]
    fn a_dot_has_a_final_number_only_if_no_other_name_ends_in_it() {
        let all = ["A", "dublin", "led02", "oslo-1", "rome-1"];
        assert_eq!(all.map(|name| initials(name, 2, all.into_iter())), ["A", "du", "02", "os", "ro"]);
    }

    #[test]
    fn names_that_begin_alike_stay_apart() {
        let cases: [&[(&str, &str)]; 5] = [
            &[("postgres-primary", "primary"), ("postgres-replica", "replica"), ("patroni-monitor", "patroni-monitor")],
            &[("ledger-east-1", "east-1"), ("ledger-east-2", "east-2"), ("ledger-west-1", "west-1")],
            &[("cassandra-1", "cassandra-1"), ("cassandra-12", "cassandra-12")],
            &[("replicaEast", "East"), ("replicaWest", "West"), ("replica", "replica")],
            &[("Zürich-Süd", "Süd"), ("Zürich-See", "See")],
        ];
        for all in cases {
            for (name, part) in all {
                assert_eq!(distinctive_part(name, all.iter().map(|(name, _)| *name)), *part);
            }
        }
    }

    #[test]
    fn only_a_name_that_would_overflow_is_condensed_to_its_ring() {
        assert!(draw_condensed_name("Kafka", 33.0, 8.0, 0.0).is_none());
        let drawn = draw_condensed_name("Warehouse", 30.0, 8.0, 0.0).unwrap().0;
        assert!(drawn.contains(">Warehouse<") && drawn.contains(r#"textLength="51""#), "{drawn}");
        assert!(!is_too_long_for_ring("Warehouse", 30.0) && is_too_long_for_ring("postgres-primary", 30.0));
    }
}
