//! Measures the simulator natively and as WASM in Chromium, and prints both in one table.

use std::process::Command;

use super::criterion::{self, Measurement};
use super::measure::{MissedGoals, measure_baseline_ms, median};
use crate::error::{Error, Result};
use crate::project::Project;
use crate::site::wasm;
use crate::{browser, shell, tools};

/// The benchmark that the speed goals apply to.
const REFERENCE_RUN: &str = "5 servers, 5 in flight, 60 s";
/// The native goal, relative to the baseline simulator.
const MIN_SPEEDUP: f64 = 20.0;
const SPEEDUP_SAMPLE_COUNT: usize = 5;
/// The factor by which gossip's cost may grow with ten times the nodes.
const MAX_GOSSIP_GROWTH: f64 = 15.0;

#[derive(Clone, Copy)]
struct Platform {
    label: &'static str,
    max_ns_per_event: f64,
}

const NATIVE: Platform = Platform { label: "natively", max_ns_per_event: 100.0 };
const WASM: Platform = Platform { label: "in WASM", max_ns_per_event: 150.0 };

pub(super) fn run(project: &Project, baseline_command: Option<&str>) -> Result<MissedGoals> {
    println!("Measuring natively (about three minutes)");
    let native_output = shell::run_captured(cargo_bench(project, "bench").args(["--", "--noplot"]))?;
    let speedup = baseline_command.map(|command| measure_speedup(project, command)).transpose()?;

    println!("Measuring WASM in Chromium, with the app's release profile");
    let mut cargo = cargo_bench(project, wasm::RELEASE_PROFILE);
    wasm::set_rustflags(&mut cargo, "");
    browser::set_wasm_runner(project, &mut cargo)?;
    let wasm_output = shell::run_captured(cargo.args(["--target", tools::WASM_TARGET]))?;

    let native_results = criterion::parse(&native_output);
    let wasm_results = criterion::parse(&wasm_output);
    print_table(&native_results, &wasm_results);

    let mut missed = MissedGoals::new();
    missed.extend(check_event_cost(NATIVE, &native_results)?);
    missed.extend(check_event_cost(WASM, &wasm_results)?);
    missed.extend(report_gossip_growth(NATIVE, &native_output)?);
    missed.extend(report_gossip_growth(WASM, &wasm_output)?);
    if let Some(speedup) = speedup {
        println!("A minute of five servers, natively: {speedup:.1} times as fast as the other simulator");
        if speedup < MIN_SPEEDUP {
            missed.push(format!("{speedup:.1} times as fast as the other simulator, but the goal is {MIN_SPEEDUP}"));
        }
    }
    Ok(missed)
}

fn cargo_bench(project: &Project, profile: &str) -> Command {
    let mut cargo = project.cargo();
    cargo.args(["bench", "--locked", "--package", "bench", "--bench", "speed", "--profile", profile]);
    cargo
}

/// Times the baseline and the reference run in turns, and returns the median ratio.
fn measure_speedup(project: &Project, baseline_command: &str) -> Result<f64> {
    let args = ["--", REFERENCE_RUN, "--noplot", "--warm-up-time", "0.5", "--measurement-time", "1.5"];
    let mut speedups = Vec::new();
    for _ in 0..SPEEDUP_SAMPLE_COUNT {
        let baseline_ns = measure_baseline_ms(project, baseline_command)? * 1e6;
        let output = shell::run_captured(cargo_bench(project, "bench").args(args))?;
        speedups.push(baseline_ns / find_reference_run(&criterion::parse(&output))?.time_ns);
    }
    Ok(median(speedups))
}

fn find_reference_run(results: &[Measurement]) -> Result<&Measurement> {
    let reference = results.iter().find(|result| result.name.starts_with(REFERENCE_RUN));
    reference.ok_or_else(|| Error::new(format!("no benchmark called `{REFERENCE_RUN}` was run")))
}

/// Returns a message if the goal is missed.
fn check_event_cost(platform: Platform, results: &[Measurement]) -> Result<Option<String>> {
    let Platform { label, max_ns_per_event } = platform;
    let Some(ns) = find_reference_run(results)?.ns_per_event() else {
        return Err(Error::new(format!("the benchmark `{REFERENCE_RUN}` has no event count in its name")));
    };
    let message = format!("one event with five servers, {label}: {ns:.0} ns, but the goal is {max_ns_per_event} ns");
    Ok((ns > max_ns_per_event).then_some(message))
}

/// Prints the growth, and returns a message if the goal is missed.
fn report_gossip_growth(platform: Platform, output: &str) -> Result<Option<String>> {
    let label = platform.label;
    let growth: f64 = output
        .lines()
        .filter_map(|line| line.split_once("gossip growth: "))
        .find_map(|(_, number)| number.trim().parse().ok())
        .ok_or_else(|| Error::new(format!("gossip wasn't measured {label}")))?;
    println!("Gossip with ten times the nodes, {label}: {growth:.1} times the cost");
    let message = format!("gossip {label}: {growth:.1} times the cost, but the goal is {MAX_GOSSIP_GROWTH}");
    Ok((growth > MAX_GOSSIP_GROWTH).then_some(message))
}

fn print_table(native_results: &[Measurement], wasm_results: &[Measurement]) {
    println!("\n{:<64} {:>11} {:>11} {:>24}", "", "native", "WASM", "rate: native, WASM");
    for native in native_results {
        let wasm = wasm_results.iter().find(|result| result.workload() == native.workload());
        let native_time = format_ns(native.time_ns);
        let wasm_time = wasm.map_or_else(|| "–".to_owned(), |wasm| format_ns(wasm.time_ns));
        let rates: Vec<_> = [format_rate(native), wasm.and_then(format_rate)].into_iter().flatten().collect();
        println!("{:<64} {native_time:>11} {wasm_time:>11} {:>24}", native.name, rates.join(", "));
    }
}

fn format_rate(measurement: &Measurement) -> Option<String> {
    let factor = measurement.real_time_factor()?;
    Some(match measurement.ns_per_event() {
        Some(ns) => format!("{factor:.0}× ({ns:.0} ns)"),
        None => format!("{factor:.0}×"),
    })
}

fn format_ns(ns: f64) -> String {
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
    fn native_and_wasm_have_separate_goals() {
        let results = [Measurement { name: format!("{REFERENCE_RUN}, 1000 events; 9 KB"), time_ns: 120_000.0 }];
        let missed = check_event_cost(NATIVE, &results).unwrap();
        assert_eq!(missed.unwrap(), "one event with five servers, natively: 120 ns, but the goal is 100 ns");
        assert_eq!(check_event_cost(WASM, &results).unwrap(), None);
        assert!(check_event_cost(WASM, &[]).is_err());
    }

    #[test]
    fn a_rate_is_shown_if_the_name_includes_a_duration() {
        let rate = |name: &str| format_rate(&Measurement { name: name.to_owned(), time_ns: 6e6 });
        assert_eq!(rate("5 servers, 60 s, 40000 events; 6000 KB").as_deref(), Some("10000× (150 ns)"));
        assert_eq!(rate("a lab's first picture"), None);
    }
}
