//! Counts passed and failed tests in a test runner's output.

use std::ops::AddAssign;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Tally {
    pub(super) passed: u32,
    pub(super) failed: u32,
}

impl Tally {
    /// Adds up the summary lines of cargo, wasm-bindgen's test runner, Node and `cutset claims`.
    pub(super) fn parse(output: &str) -> Self {
        let mut total = Self::default();
        for line in output.lines() {
            let tally = parse_cargo_line(line).or_else(|| parse_node_line(line)).or_else(|| parse_claims_line(line));
            total += tally.unwrap_or_default();
        }
        total
    }

    /// Like [`Self::parse`], but a step without tests counts as one test, and a failed step has at least one failure.
    pub(super) fn for_step(output: &str, has_passed: bool) -> Self {
        let mut tally = Self::parse(output);
        if !has_passed {
            tally.failed = tally.failed.max(1);
        } else if tally == Self::default() {
            tally.passed = 1;
        }
        tally
    }
}

impl AddAssign for Tally {
    fn add_assign(&mut self, other: Self) {
        self.passed += other.passed;
        self.failed += other.failed;
    }
}

/// Parses `test result: ok. 12 passed; 0 failed; 0 ignored; …`.
fn parse_cargo_line(line: &str) -> Option<Tally> {
    let (_verdict, counts) = line.trim().strip_prefix("test result: ")?.split_once(". ")?;
    let count = |label: &str| counts.split("; ").find_map(|field| field.strip_suffix(label)?.trim().parse().ok());
    Some(Tally { passed: count(" passed")?, failed: count(" failed")? })
}

/// Parses `# pass 12` or `# fail 0`. Node's spec reporter writes `ℹ` instead of `#`.
fn parse_node_line(line: &str) -> Option<Tally> {
    let summary = line.strip_prefix("# ").or_else(|| line.strip_prefix("ℹ "))?;
    let (label, count) = summary.split_once(' ')?;
    let count = count.trim().parse().ok()?;
    match label {
        "pass" => Some(Tally { passed: count, failed: 0 }),
        "fail" => Some(Tally { passed: 0, failed: count }),
        _ => None,
    }
}

/// Parses `9 claims replayed, 1 false`.
fn parse_claims_line(line: &str) -> Option<Tally> {
    let (replayed, failed) = line.trim().strip_suffix(" false")?.split_once(" claims replayed, ")?;
    let replayed: u32 = replayed.parse().ok()?;
    let failed: u32 = failed.parse().ok()?;
    Some(Tally { passed: replayed.checked_sub(failed)?, failed })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_runners_summary_is_parsed() {
        let cargo = "running 3 tests\ntest result: ok. 3 passed; 0 failed; 0 ignored; 0 measured; 0 filtered out\n\
                     test result: FAILED. 1 passed; 2 failed; 0 ignored; 0 measured\n";
        assert_eq!(Tally::parse(cargo), Tally { passed: 4, failed: 2 });
        assert_eq!(Tally::parse("ℹ tests 5\nℹ pass 4\nℹ fail 1\n"), Tally { passed: 4, failed: 1 });
        assert_eq!(Tally::parse("# pass 4\n# fail 0\n"), Tally { passed: 4, failed: 0 });
        assert_eq!(Tally::parse("9 claims replayed, 1 false"), Tally { passed: 8, failed: 1 });
        assert_eq!(Tally::parse("they pass 9 and fail 3"), Tally::default());
    }

    #[test]
    fn a_steps_outcome_always_shows_in_its_tally() {
        assert_eq!(Tally::for_step("", true), Tally { passed: 1, failed: 0 });
        assert_eq!(Tally::for_step("error: could not compile", false), Tally { passed: 0, failed: 1 });
        let partial_run = "test result: ok. 3 passed; 0 failed; 0 ignored\nerror: could not compile";
        assert_eq!(Tally::for_step(partial_run, false), Tally { passed: 3, failed: 1 });
    }
}
