//! Enum settings whose values have names. Lab files, dials and runs all use the same names.

/// Defines an enum whose variants are written `Variant = "name"` or `Variant = "name" | "alias"`,
/// and its table `NAMED`.
#[macro_export]
macro_rules! named_enum {
    ($(#[$meta:meta])* $vis:vis enum $Enum:ident { $($(#[$doc:meta])* $Variant:ident = $($name:literal)|+,)+ }) => {
        $(#[$meta])*
        $vis enum $Enum {$($(#[$doc])* $Variant,)+}

        impl $Enum {
            /// Each variant with its name in lab files.
            $vis const NAMED: [(&'static str, Self); [$($($name),+),+].len()] = [$($(($name, Self::$Variant)),+),+];
        }
    };
}

/// Returns the name of a choice.
///
/// # Panics
/// If the choice is not in `named`.
pub fn choice_name<T: Copy + PartialEq>(named: &[(&'static str, T)], chosen: T) -> &'static str {
    let (word, _) = named.iter().find(|(_, one)| *one == chosen).expect("every choice has its word");
    word
}

/// Returns the choice with this name, if there is one.
pub fn parse_choice<T: Copy>(named: &[(&'static str, T)], word: &str) -> Option<T> {
    named.iter().find(|(name, _)| names_match_loosely(word, name)).map(|(_, one)| *one)
}

/// Compares names, ignoring case and the kind of separator: `Least connections` matches `least_connections`.
pub fn names_match_loosely(written: &str, word: &str) -> bool {
    let plain = |byte: u8| if matches!(byte, b' ' | b'-') { b'_' } else { byte.to_ascii_lowercase() };
    written.bytes().map(plain).eq(word.bytes().map(plain))
}

#[cfg(test)]
mod tests {
    use super::*;

    const POLICIES: [(&str, u8); 2] = [("random", 0), ("least_connections", 1)];

    #[test]
    fn parsing_ignores_case_and_separators() {
        for written in ["least_connections", "least connections", "Least-Connections"] {
            assert_eq!(parse_choice(&POLICIES, written), Some(1), "{written}");
        }
        assert_eq!(parse_choice(&POLICIES, "least"), None);
    }
}
