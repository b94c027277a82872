//! The licences that we accept.

use spdx::{Expression, Licensee, ParseMode};

use crate::Result;

/// These ask for no more than a notice, or for a pointer to the source. Given a choice, we take the first.
const ACCEPTED: &[&str] = &[
    "MIT",
    "Apache-2.0",
    "Apache-2.0 WITH LLVM-exception",
    "BSD-2-Clause",
    "BSD-2-Clause-Views",
    "BSD-3-Clause",
    "ISC",
    "Zlib",
    "BSL-1.0",
    "BlueOak-1.0.0",
    "CC0-1.0",
    "Unicode-3.0",
    "OFL-1.1",
    "MPL-2.0",
];

/// Returns the licences that we comply with, out of those that an SPDX expression offers.
pub(crate) fn choose(expression: &str) -> Result<Vec<String>> {
    // Older crates write `MIT/Apache-2.0`.
    let parsed = Expression::parse_mode(expression, ParseMode::LAX)
        .map_err(|_| format!("`{expression}` is not a known licence"))?;
    let accepted: Vec<_> = ACCEPTED.iter().map(|id| Licensee::parse(id).expect("the list is valid SPDX")).collect();
    let chosen = parsed.minimized_requirements(&accepted).map_err(|_| {
        format!("`{expression}` is not accepted. Drop the dependency, or read its terms and add it to {}", file!())
    })?;
    Ok(chosen.iter().map(ToString::to_string).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_alternative_is_chosen_and_every_requirement_is_kept() {
        assert_eq!(choose("Apache-2.0/MIT").unwrap(), ["MIT"]);
        assert_eq!(choose("GPL-3.0-only OR Zlib").unwrap(), ["Zlib"]);
        assert_eq!(choose("(Apache-2.0 OR MIT) AND Unicode-3.0").unwrap(), ["MIT", "Unicode-3.0"]);
    }

    #[test]
    fn unknown_and_unaccepted_licences_are_refused() {
        for expression in ["", "Ours-1.0", "LicenseRef-x", "GPL-3.0-only", "LGPL-2.1-or-later", "MIT AND SSPL-1.0"] {
            assert!(choose(expression).is_err(), "{expression}");
        }
    }
}
