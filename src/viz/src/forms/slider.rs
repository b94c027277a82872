//! The stops of a setting's slider: round values around the one that it has, so that a reader drags and nothing has to be
//! typed.

use model::settings::text::format_percent_number;
use model::settings::{Dial, Setting};
use registry::Scenario;
use sim::{Share, Span};

use super::setting::refusal_of_value;

/// The stop that switches a setting off. It comes first.
const NEVER: &str = "never";
/// How far the slider reaches: so many times less and more than the value.
const RANGE_FACTOR: u64 = 25;
/// The shares that a slider offers, in parts of a million.
const SHARE_STOPS_PPM: [u32; 8] = [0, 10_000, 20_000, 50_000, 100_000, 200_000, 500_000, 1_000_000];

/// Returns the stops of a setting's slider that the scenario accepts, and the place of the present one.
pub fn accepted_stops(scenario: &Scenario, setting: &Setting) -> Option<(Vec<String>, usize)> {
    let (mut stops, mut current) = stops_and_current_index(&setting.dial, setting.key.ends_with(".write_every"))?;
    let is_refused = |stop: &String| refusal_of_value(scenario, &setting.key, stop).is_some();
    // Other settings can only narrow a range, and trying a value is slow, so the stops in its middle aren't tried.
    while stops.len() > current + 1 && stops.last().is_some_and(is_refused) {
        stops.pop();
    }
    let mut lowest = 0;
    while lowest < current {
        if is_refused(&stops[lowest]) {
            stops.remove(lowest);
            current -= 1;
        } else if stops[lowest] == NEVER {
            lowest += 1;
        } else {
            break;
        }
    }
    Some((stops, current))
}

/// The values in order, as settings take them, and the place of the present one. None where nothing can be more or less.
fn stops_and_current_index(dial: &Dial, never: bool) -> Option<(Vec<String>, usize)> {
    let (mut values, at) = match dial {
        Dial::Duration { value, min, max } => {
            let around = value.map_or(400_000, |span| span.0);
            let (found, at) = round_stops_around(around, min.0, max.0);
            let at = value.map(|_| at);
            (found.into_iter().map(|us| Span(us).to_string()).collect::<Vec<_>>(), at)
        }
        Dial::DurationRange { low, high, min, max } => {
            let fits = |(low, high): &(u64, u64)| *low >= min.0.max(1) && *high <= max.0;
            let times = [(1, 8), (1, 4), (1, 2), (1, 1), (2, 1), (4, 1), (8, 1)];
            let scaled = times.iter().map(|(by, to)| (low.0 * by / to, high.0 * by / to)).filter(fits);
            let found: Vec<(u64, u64)> = scaled.collect();
            let at = found.iter().position(|pair| *pair == (low.0, high.0));
            (
                found
                    .iter()
                    .map(|(low, high)| [&Span(*low).to_string(), "..", &Span(*high).to_string()].concat())
                    .collect(),
                at,
            )
        }
        Dial::Number { value, min, max } => {
            let (found, at) = round_stops_around(value.unwrap_or(10), *min, *max);
            (found.iter().map(ToString::to_string).collect(), value.map(|_| at))
        }
        Dial::Percentage(Share(now)) => {
            let mut found = SHARE_STOPS_PPM.to_vec();
            if !found.contains(now) {
                found.push(*now);
                found.sort_unstable();
            }
            let at = found.iter().position(|ppm| ppm == now);
            (found.iter().map(|ppm| [&format_percent_number(Share(*ppm)), "%"].concat()).collect(), at)
        }
        Dial::Toggle(_) | Dial::Choice { .. } => return None,
    };
    if never || at.is_none() {
        values.insert(0, NEVER.to_owned());
        return Some((values, at.map_or(0, |at| at + 1)));
    }
    Some((values, at.unwrap_or(0)))
}

/// 1, 2, 5, 10 and so on within reach of a value and within its bounds, with the value itself among them.
fn round_stops_around(value: u64, least: u64, most: u64) -> (Vec<u64>, usize) {
    let within =
        |n: &u64| *n >= least.max(value / RANGE_FACTOR) && *n <= most.min(value.max(1).saturating_mul(RANGE_FACTOR));
    let round = (0..18).flat_map(|power| [1, 2, 5].map(|digit| digit * 10_u64.pow(power)));
    let mut found: Vec<u64> = round.filter(within).collect();
    if least == 0 {
        found.insert(0, 0);
    }
    if !found.contains(&value) {
        found.push(value);
        found.sort_unstable();
    }
    let at = found.iter().position(|n| *n == value).unwrap_or(0);
    (found, at)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn written(dial: &Dial, never: bool) -> (String, usize) {
        let (values, at) = stops_and_current_index(dial, never).unwrap();
        (values.join(" | "), at)
    }

    #[test]
    fn stops_are_round_and_hold_the_value() {
        let span = |value| Dial::Duration { value, min: Span(1_000), max: Span::from_secs(60) };
        let heartbeat = written(&span(Some(Span(45_000))), false);
        assert_eq!(heartbeat.0, "2 ms | 5 ms | 10 ms | 20 ms | 45 ms | 50 ms | 100 ms | 200 ms | 500 ms | 1000 ms");
        assert_eq!(heartbeat.1, 4);
        assert!(written(&span(None), false).0.starts_with("never | "));
        assert_eq!(written(&span(None), false).1, 0);
    }

    #[test]
    fn a_range_is_stretched_as_a_whole() {
        let (low, high) = (Span::from_millis(150), Span::from_millis(300));
        let range = Dial::DurationRange { low, high, min: Span(1_000), max: Span::from_secs(1) };
        let (values, at) = written(&range, false);
        assert!(values.contains("75 ms..150 ms | 150 ms..300 ms | 300 ms..600 ms"), "{values}");
        assert_eq!(at, 3);
    }

    #[test]
    fn shares_and_counts_have_theirs() {
        assert_eq!(written(&Dial::Percentage(Share(30_000)), false).1, 3);
        assert_eq!(written(&Dial::Number { value: Some(3), min: 1, max: 9 }, false), ("1 | 2 | 3 | 5".to_owned(), 2));
        assert!(stops_and_current_index(&Dial::Toggle(true), false).is_none());
    }
}
