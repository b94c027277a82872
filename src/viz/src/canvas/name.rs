//! A process's name, in a mark that may be too small for it.

use model::view::NodeView;

use super::{Label, Metrics, Point, TextStyle, Wording};

/// A name of up to so many letters is shortened as a whole.
const SHORT_NAME_CHARS_MAX: usize = 7;
/// Names that agree in so many letters of a word are cut within that word.
const SHARED_PREFIX_CHARS: usize = 5;

impl Metrics {
    /// Returns a whole name in the largest form that fits a width and a height, if any does.
    pub(crate) fn fit_name(self, name: &str, class: &'static str, room: Point) -> Option<Wording> {
        let has_large_initial = name.chars().count() == 1 && room.y >= 26.0;
        let styles = &[TextStyle::INITIAL, TextStyle::NAME, TextStyle::SMALL_NAME][usize::from(!has_large_initial)..];
        let fits = |wording: &Wording| {
            let size = wording.size(self);
            size.x <= room.x && size.y <= room.y
        };
        let in_one_line = styles.iter().map(|style| Wording::new(style.class(class), name)).find(fits);
        in_one_line.or_else(|| Some(Wording::in_two_lines(TextStyle::SMALL_NAME.class(class), name)).filter(fits))
    }

    /// Returns a name whole if it fits a width, and else what fits of the part that tells it from the servers' names.
    pub(crate) fn abbreviate(self, style: TextStyle, width: f32, name: &str, servers: &[NodeView]) -> String {
        if self.width(style, name) <= width {
            return name.to_owned();
        }
        let part = distinctive_part(name, servers.iter().map(|server| &*server.name));
        let mut forms = (1..=part.chars().count()).rev().map(|letters| shorten(part, letters));
        forms.find(|form| self.width(style, form) <= width).unwrap_or_default()
    }
}

impl Label {
    /// Makes the label of a whole name, for beside its mark. It takes two lines where one doesn't fit.
    pub(crate) fn name(name: &str, class: &'static str) -> Self {
        let [usual, small] = [TextStyle::NAME, TextStyle::SMALL_NAME].map(|style| style.class(class));
        Self::new(usual, &[name]).or(Wording::new(small, name)).or(Wording::in_two_lines(small, name)).sliding()
    }
}

/// Shortens a name to at most `letters` letters. A number at its end stays, since it tells `kafka-1` from `kafka-2`.
fn shorten(name: &str, letters: usize) -> String {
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

fn trailing_digits(name: &str) -> &str {
    &name[name.trim_end_matches(|c: char| c.is_ascii_digit()).len()..]
}

/// Returns the part of a long name that tells it from the others: `replica`, of `postgres-replica` beside
/// `postgres-primary`. Every mark shortens this same part, whatever its size.
fn distinctive_part<'a>(name: &str, all: impl Iterator<Item = &'a str>) -> &str {
    if name.chars().count() <= SHORT_NAME_CHARS_MAX {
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
}
