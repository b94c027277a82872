//! How fast the simulator is: the same measurements natively and in WASM in Chromium, as one table.

use super::{Options, peer_ms};
use crate::problem::Problem;
use crate::project::Project;
use crate::{browser, code, shell, tools};

/// What one measurement found, in nanoseconds.
#[derive(Clone, Debug, PartialEq)]
struct Measured {
    name: String,
    ns: f64,
}

/// The run that has goals: what an event of it may take, natively and in WASM, in ns.
const GOALS: (&str, [f64; 2]) = ("5 servers, 5 in flight, 60 s", [100.0, 150.0]);
/// How many times as fast as another simulator it is to be played, natively.
const TIMES_AS_FAST: f64 = 20.0;
/// How many times as much ten times the gossiping nodes may cost.
const GOSSIP_GROWTH: f64 = 15.0;

/// Measures, and prints the table. Returns the goals that are missed.
pub(super) fn run(project: &Project, options: &Options) -> Result<Vec<String>, Problem> {
    println!("Measuring natively, about three minutes");
    let native_output = shell::hear(bench(project, "bench").arg("--").arg("--noplot"))?;
    let peer = options.beside.as_deref().map(|command| beside(project, command)).transpose()?;
    println!("Measuring in WASM, built as for the page, in Chromium");
    let mut in_wasm = bench(project, code::PROFILE);
    code::set_wasm_flags(&mut in_wasm, "").args(["--target", tools::WASM]);
    let wasm_output = shell::hear(browser::with_wasm_runner(project, &mut in_wasm)?)?;
    let (native, wasm) = (read(&native_output), read(&wasm_output));
    print!("{}", table(&native, &wasm));
    let mut missed = misses([&native, &wasm])?;
    for (output, place) in [(&native_output, "natively"), (&wasm_output, "in WASM")] {
        let growth = gossip_growth(output).ok_or_else(|| Problem::new(format!("gossip wasn't measured {place}")))?;
        println!("Ten times the gossiping nodes, {place}: {growth:.1} times the cost");
        if growth > GOSSIP_GROWTH {
            missed.push(format!("gossip {place}: {growth:.1} times the cost, and the goal is {GOSSIP_GROWTH}"));
        }
    }
    if let Some(times) = peer {
        println!("A minute of five servers, natively: {times:.1} times as fast as the other simulator");
        if times < TIMES_AS_FAST {
            missed.push(format!("{times:.1} times as fast as the other simulator, and the goal is {TIMES_AS_FAST}"));
        }
    }
    Ok(missed)
}

/// How many times as fast the run with goals is as a command says it is elsewhere: the median of pairs, one after the other.
fn beside(project: &Project, command: &str) -> Result<f64, Problem> {
    let mut ratios = Vec::new();
    for _ in 0..5 {
        let ms = peer_ms(project, command)?;
        let brief = ["--", GOALS.0, "--noplot", "--warm-up-time", "0.5", "--measurement-time", "1.5"];
        ratios.push(ms * 1e6 / with_goals(&read(&shell::hear(bench(project, "bench").args(brief))?))?.ns);
    }
    ratios.sort_by(f64::total_cmp);
    Ok(ratios[ratios.len() / 2])
}

fn gossip_growth(output: &str) -> Option<f64> {
    output.lines().find_map(|line| line.split_once("gossip growth: ")?.1.trim().parse().ok())
}

fn with_goals(all: &[Measured]) -> Result<&Measured, Problem> {
    let found = all.iter().find(|measured| measured.name.starts_with(GOALS.0));
    found.ok_or_else(|| Problem::new(format!("no run called `{}` was measured", GOALS.0)))
}

/// Where an event takes too long, of what was measured natively and in WASM.
fn misses(both: [&[Measured]; 2]) -> Result<Vec<String>, Problem> {
    let mut missed = Vec::new();
    for ((all, goal), place) in both.into_iter().zip(GOALS.1).zip(["natively", "in WASM"]) {
        let Measured { name, ns } = with_goals(all)?;
        let each = ns / count(name, " events").unwrap_or(1.0);
        if each > goal {
            missed.push(format!("an event of five servers, {place}: {each:.0} ns, and the goal is {goal} ns"));
        }
    }
    Ok(missed)
}

fn bench(project: &Project, profile: &str) -> std::process::Command {
    let mut cargo = project.cargo();
    cargo.args(["bench", "--locked", "--package", "bench", "--bench", "speed", "--profile", profile]);
    cargo
}

/// Reads `NAME time: [LOW MIDDLE HIGH]`, in colours or not; a long name stands on the line before.
fn read(said: &str) -> Vec<Measured> {
    let mut name = String::new();
    let mut found = Vec::new();
    for line in said.lines().map(without_colours) {
        let Some((before, times)) = line.split_once("time:   [") else {
            name = line.trim().to_owned();
            continue;
        };
        if !before.trim().is_empty() {
            name = before.trim().to_owned();
        }
        let words: Vec<&str> = times.trim_end_matches(']').split_whitespace().collect();
        if let [_, _, middle, unit, ..] = words[..]
            && let (Ok(number), Some(scale)) = (middle.parse::<f64>(), scale(unit))
        {
            found.push(Measured { name: name.clone(), ns: number * scale });
        }
    }
    found
}

/// How many nanoseconds a unit of Criterion's is.
fn scale(unit: &str) -> Option<f64> {
    match unit {
        "ps" => Some(1e-3),
        "ns" => Some(1.0),
        "µs" | "us" => Some(1e3),
        "ms" => Some(1e6),
        "s" => Some(1e9),
        _ => None,
    }
}

/// A line without the sequences that colour it on a terminal.
fn without_colours(line: &str) -> String {
    let mut plain = String::new();
    let mut rest = line;
    while let Some((before, after)) = rest.split_once("\u{1b}[") {
        plain.push_str(before);
        rest = after.split_once('m').map_or("", |(_, after)| after);
    }
    plain + rest
}

/// A row a measurement: how long one takes, and where its name says what it simulates, the rate of that.
fn table(native: &[Measured], wasm: &[Measured]) -> String {
    let mut text = format!("\n{:<64} {:>11} {:>11} {:>24}\n", "", "natively", "in WASM", "natively, in WASM");
    for measured in native {
        let in_wasm = wasm.iter().find(|other| what(&other.name) == what(&measured.name)).map(|other| other.ns);
        let times = [Some(measured.ns), in_wasm].map(|ns| ns.map_or_else(|| "–".to_owned(), spoken));
        let rates = [Some(measured.ns), in_wasm].map(|ns| ns.and_then(|ns| rate(&measured.name, ns)));
        let rates: Vec<String> = rates.into_iter().flatten().collect();
        text += &format!("{:<64} {:>11} {:>11} {:>24}\n", measured.name, times[0], times[1], rates.join(", "));
    }
    text
}

/// Simulated seconds per second, if the name has `, N s`, with the nanoseconds an event takes, if it has `, N events`.
fn rate(name: &str, ns: f64) -> Option<String> {
    let seconds = count(name, " s")?;
    let events = count(name, " events").map_or_else(String::new, |events| format!(" ({:.0} ns)", ns / events));
    Some(format!("{:.0}×{events}", seconds / (ns / 1e9)))
}

/// How many of a unit a name says are simulated.
fn count(name: &str, unit: &str) -> Option<f64> {
    what(name).split(", ").find_map(|part| part.strip_suffix(unit))?.trim().parse().ok()
}

/// A name without the memory that it tells of, which is not the same everywhere.
fn what(name: &str) -> &str {
    name.split("; ").next().unwrap_or_default()
}

fn spoken(ns: f64) -> String {
    match ns {
        ..1e3 => format!("{ns:.0} ns"),
        ..1e6 => format!("{:.1} µs", ns / 1e3),
        ..1e9 => format!("{:.2} ms", ns / 1e6),
        _ => format!("{:.2} s", ns / 1e9),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_criterion_prints_is_read_in_colours_and_over_two_lines() {
        let plain = "5 servers, 60 s         time:   [9.4655 ms 9.5759 ms 9.6972 ms]";
        let coloured = "\u{1b}[32mthe picture at 600 s\u{1b}[0m\n\u{1b}[32m\u{1b}[0m      time:   [\u{1b}[2m2.6 µs\u{1b}[0m \u{1b}[1m2.7 µs\u{1b}[0m \u{1b}[2m2.8 µs\u{1b}[0m]";
        let read = read(&format!("Benchmarking\n{plain}\nFound 1 outlier\n{coloured}\n"));
        let wanted = [("5 servers, 60 s", 9_575_900.0), ("the picture at 600 s", 2_700.0)];
        assert_eq!(read, wanted.map(|(name, ns)| Measured { name: name.to_owned(), ns }));
    }

    #[test]
    fn each_place_is_held_to_its_own_goal() {
        let run = [Measured { name: format!("{}, 1000 events; 9 KB", GOALS.0), ns: 120_000.0 }];
        let missed = misses([&run, &run]).expect("both have the run");
        assert_eq!(missed, ["an event of five servers, natively: 120 ns, and the goal is 100 ns"]);
        assert!(misses([&run, &[]]).is_err());
    }

    #[test]
    fn a_name_that_says_what_is_simulated_gives_a_rate() {
        assert_eq!(rate("5 servers, 60 s, 40000 events; 6000 KB", 6e6).as_deref(), Some("10000× (150 ns)"));
        assert_eq!(rate("a lab's first picture", 6e6), None);
    }
}
