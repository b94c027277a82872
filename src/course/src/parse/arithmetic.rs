//! Evaluates the arithmetic in a lesson's prose: decimal numbers, `+ - * / ^` and parentheses.
//!
//! Precedence is a spreadsheet's: a sign binds tightest, and equal operators apply from left to right.

/// Binary operators, from the lowest precedence to the highest.
const PRECEDENCE: [&[char]; 3] = [&['+', '-'], &['*', '/'], &['^']];
/// The limit in bytes, which also bounds the recursion.
const MAX_LEN: usize = 1_000;

/// Returns the value of an expression, or `None` if it is malformed.
pub(crate) fn evaluate(expression: &str) -> Option<f64> {
    if expression.len() > MAX_LEN {
        return None;
    }
    let mut parser = Parser { rest: expression };
    parser.binary(0).filter(|_| parser.rest.trim().is_empty())
}

struct Parser<'a> {
    rest: &'a str,
}

impl Parser<'_> {
    fn binary(&mut self, level: usize) -> Option<f64> {
        let Some(operators) = PRECEDENCE.get(level) else { return self.operand() };
        let mut left = self.binary(level + 1)?;
        while let Some(operator) = self.take(operators) {
            let right = self.binary(level + 1)?;
            left = match operator {
                '+' => left + right,
                '-' => left - right,
                '*' => left * right,
                '/' => left / right,
                _ => left.powf(right),
            };
        }
        Some(left)
    }

    fn operand(&mut self) -> Option<f64> {
        match self.take(&['+', '-', '(']) {
            Some('+') => self.operand(),
            Some('-') => self.operand().map(|value| -value),
            Some(_) => self.binary(0).filter(|_| self.take(&[')']).is_some()),
            None => {
                let end = self.rest.find(|c: char| !c.is_ascii_digit() && c != '.').unwrap_or(self.rest.len());
                let (number, rest) = self.rest.split_at(end);
                self.rest = rest;
                number.parse().ok()
            }
        }
    }

    /// Skips spaces, and consumes the next character if it is one of `wanted`.
    fn take(&mut self, wanted: &[char]) -> Option<char> {
        self.rest = self.rest.trim_start();
        let next = self.rest.chars().next().filter(|next| wanted.contains(next))?;
        self.rest = &self.rest[next.len_utf8()..];
        Some(next)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn operators_bind_as_in_a_spreadsheet() {
        for (expression, value) in [
            ("2 + 3 * 4 ^ 2", 50.0),
            ("10 - 3 - 2", 5.0),
            ("10 - 3 + 2", 9.0),
            ("12 / 3 / 2 * 5", 10.0),
            ("2 ^ 3 ^ 2", 64.0),
            ("-2 ^ 2", 4.0),
            ("2 ^ -1", 0.5),
            (" -(1 + .5)*+2. ", -3.0),
        ] {
            assert_eq!(evaluate(expression), Some(value), "{expression}");
        }
    }

    #[test]
    fn a_malformed_or_overlong_expression_has_no_value() {
        for expression in ["", "1 2", "1.2.3", "(1", "1)", "1 +", "* 2", "2(3)", &"(".repeat(100_000)] {
            assert_eq!(evaluate(expression), None, "{expression:.20}");
        }
        assert_eq!(evaluate(&format!("{}1{}", "(".repeat(400), ")".repeat(400))), Some(1.0));
    }
}
