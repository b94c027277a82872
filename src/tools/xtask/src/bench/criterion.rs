//! Parses the output of Criterion, the library that runs `tests/bench`.

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Measurement {
    /// The benchmark's full name, such as `5 servers, 60 s, 40000 events; 6000 KB`.
    pub(super) name: String,
    pub(super) time_ns: f64,
}

impl Measurement {
    /// Returns the name without the memory use, which differs between platforms.
    pub(super) fn workload(&self) -> &str {
        self.name.split("; ").next().unwrap_or_default()
    }

    /// Returns simulated seconds per real second, if the name includes a duration.
    pub(super) fn real_time_factor(&self) -> Option<f64> {
        Some(self.quantity_in_name(" s")? / (self.time_ns / 1e9))
    }

    /// Returns `None` unless the name includes an event count.
    pub(super) fn ns_per_event(&self) -> Option<f64> {
        Some(self.time_ns / self.quantity_in_name(" events")?)
    }

    fn quantity_in_name(&self, unit: &str) -> Option<f64> {
        let number = self.workload().split(", ").find_map(|quantity| quantity.strip_suffix(unit))?;
        number.trim().parse().ok()
    }
}

/// Reads lines of the form `NAME time: [LOW ESTIMATE HIGH]`. Criterion prints a long name on the line before.
pub(super) fn parse(output: &str) -> Vec<Measurement> {
    let mut name = String::new();
    let mut measurements = Vec::new();
    for line in output.lines().map(strip_ansi_colours) {
        let Some((label, times)) = line.split_once("time:   [") else {
            name = line.trim().to_owned();
            continue;
        };
        if !label.trim().is_empty() {
            name = label.trim().to_owned();
        }
        if let Some(time_ns) = parse_estimate_ns(times) {
            measurements.push(Measurement { name: name.clone(), time_ns });
        }
    }
    measurements
}

/// Reads the middle value of `9.4 ms 9.5 ms 9.6 ms]`.
fn parse_estimate_ns(times: &str) -> Option<f64> {
    let mut words = times.split_whitespace().skip(2);
    let number: f64 = words.next()?.parse().ok()?;
    let ns_per_unit = match words.next()? {
        "ps" => 1e-3,
        "ns" => 1.0,
        "µs" | "us" => 1e3,
        "ms" => 1e6,
        "s" => 1e9,
        _ => return None,
    };
    Some(number * ns_per_unit)
}

fn strip_ansi_colours(line: &str) -> String {
    let mut plain = String::new();
    let mut rest = line;
    while let Some((text, escape)) = rest.split_once("\u{1b}[") {
        plain.push_str(text);
        rest = escape.split_once('m').map_or("", |(_, after)| after);
    }
    plain + rest
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn coloured_and_two_line_results_are_parsed() {
        let plain = "5 servers, 60 s         time:   [9.4655 ms 9.5759 ms 9.6972 ms]";
        let coloured = "\u{1b}[32mthe picture at 600 s\u{1b}[0m\n\u{1b}[32m\u{1b}[0m      time:   \
                        [\u{1b}[2m2.6 µs\u{1b}[0m \u{1b}[1m2.7 µs\u{1b}[0m \u{1b}[2m2.8 µs\u{1b}[0m]";
        let measurements = parse(&format!("Benchmarking\n{plain}\nFound 1 outlier\n{coloured}\n"));
        let expected = [("5 servers, 60 s", 9_575_900.0), ("the picture at 600 s", 2_700.0)];
        assert_eq!(measurements, expected.map(|(name, time_ns)| Measurement { name: name.to_owned(), time_ns }));
    }
}
