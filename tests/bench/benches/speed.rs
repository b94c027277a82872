//! How fast runs are, natively and in WASM: `cargo xtask bench` makes a table of it.
//!
//! Names end in what one iteration simulates, so that a rate can be told from a time, and in the memory that the
//! trace and the checkpoints then take.

#[cfg(target_arch = "wasm32")]
use core::{mem, time::Duration};

use bench::{a_lab, busy, crowd, first_frame, gossip, in_frames, played, shards, steady, year};
#[cfg(not(target_arch = "wasm32"))]
use criterion::{Criterion, criterion_group, criterion_main};
use registry::Run;
use sim::Time;
#[cfg(target_arch = "wasm32")]
use wasm_bindgen_test::{Criterion, console_log as println, wasm_bindgen_bench, wasm_bindgen_test_configure};

#[cfg(target_arch = "wasm32")]
wasm_bindgen_test_configure!(run_in_browser);

const GOLDEN: &str = include_str!("../../wasm/golden.txt");

/// Short in the browser: a page that does not answer for half a minute is given up.
#[cfg(target_arch = "wasm32")]
fn brief(c: &mut Criterion) {
    let (warm_up, measured) = (Duration::from_millis(300), Duration::from_millis(1_000));
    *c = mem::take(c).sample_size(10).nresamples(1_000).warm_up_time(warm_up).measurement_time(measured);
}

#[cfg(not(target_arch = "wasm32"))]
fn brief(_: &mut Criterion) {}

/// Trace and all invariants are on: they always are.
#[cfg_attr(target_arch = "wasm32", wasm_bindgen_bench)]
fn simulate(c: &mut Criterion) {
    brief(c);
    let near = [60, 120, 240, 600].map(|seconds| (5, seconds, steady(seconds)));
    let far = [3, 10, 25, 50, 100].map(|servers| (servers, 10, crowd(servers, 10)));
    let asked = [10, 100].map(|clients| (5, 10, busy(clients)));
    for (servers, seconds, scenario) in near.into_iter().chain(far).chain(asked) {
        let run = played(&scenario);
        let (flying, memory) = (run.view().messages.len(), run.memory_usage());
        drop(run);
        let (events, kilobytes) = (memory.event_count, (memory.checkpoint_bytes + memory.trace_bytes) / 1_000);
        let clients = match scenario.clients.len() {
            1 => format!("{flying} in flight"),
            many => format!("{many} clients"),
        };
        let name = format!("{servers} servers, {clients}, {seconds} s, {events} events; {kilobytes} KB");
        c.bench_function(&name, |b| b.iter(|| played(&scenario).simulated_until()));
    }
}

/// Each at two sizes, of which the larger should cost at most twelve times the smaller; for gossip, see [`gossip_growth`].
#[cfg_attr(target_arch = "wasm32", wasm_bindgen_bench)]
fn scale(c: &mut Criterion) {
    brief(c);
    for machines in [9, 90] {
        let scenario = year(machines);
        c.bench_function(&format!("a year of {machines} machines"), |b| b.iter(|| played(&scenario).summary()));
    }
    for nodes in [10, 100] {
        let scenario = gossip(nodes);
        let name = format!("{nodes} gossiping nodes, 60 s, {} events", played(&scenario).memory_usage().event_count);
        c.bench_function(&name, |b| b.iter(|| played(&scenario).simulated_until()));
    }
    for machines in [5, 50] {
        let scenario = shards(machines);
        let (requests, events) = (u32::from(machines) * 2_000, in_frames(&scenario).memory_usage().event_count);
        let name = format!("{machines} shards, {requests} requests, 60 frames, 1 s, {events} events");
        c.bench_function(&name, |b| b.iter(|| in_frames(&scenario).simulated_until()));
    }
}

/// Prints how much more 100 gossiping nodes cost than 10. A shared machine changes its speed between two of Criterion's
/// measurements, so this is the median of pairs that are timed in turn.
#[cfg_attr(target_arch = "wasm32", wasm_bindgen_bench)]
fn gossip_growth(_: &mut Criterion) {
    let (small, large) = (gossip(10), gossip(100));
    let cost = |scenario, repeats: u32| {
        let began = now();
        (0..repeats).for_each(|_| drop(played(scenario)));
        (now() - began) as f64 / f64::from(repeats)
    };
    let mut ratios: Vec<f64> = (0..31).map(|_| cost(&large, 3) / cost(&small, 40)).collect();
    ratios.sort_by(f64::total_cmp);
    println!("gossip growth: {:.1}", ratios[ratios.len() / 2]);
}

/// Seeking: the slowest moment of ten minutes, found by trying two hundred.
#[cfg_attr(target_arch = "wasm32", wasm_bindgen_bench)]
fn travel(c: &mut Criterion) {
    brief(c);
    let mut run = played(&steady(600));
    let slowest = slowest_moment(&mut run);
    c.bench_function("the slowest seek in 600 s", |b| {
        b.iter(|| {
            run.seek(Time::ZERO);
            run.seek(slowest);
        });
    });
    run.seek(run.end_time());
    c.bench_function("the picture at 600 s", |b| b.iter(|| run.view()));
}

#[cfg_attr(target_arch = "wasm32", wasm_bindgen_bench)]
fn open(c: &mut Criterion) {
    brief(c);
    let code = a_lab(GOLDEN);
    c.bench_function("a lab's first picture", |b| b.iter(|| first_frame(&code)));
}

/// The moment whose seek replays the most: the one with the most events since the checkpoint before it.
/// Checkpoints are not seen from here, so each is tried.
fn slowest_moment(run: &mut Run) -> Time {
    let end = run.end_time();
    let mut slowest = (0, Time::ZERO);
    for nth in 1..200 {
        let moment = Time(end.0 / 200 * nth + 499);
        run.seek(Time::ZERO);
        let began = now();
        run.seek(moment);
        slowest = slowest.max((now() - began, moment));
    }
    slowest.1
}

/// µs by some clock.
#[cfg(not(target_arch = "wasm32"))]
fn now() -> u64 {
    use std::time::SystemTime;
    SystemTime::now().duration_since(SystemTime::UNIX_EPOCH).map_or(0, |span| span.as_micros() as u64)
}

/// µs by some clock.
#[cfg(target_arch = "wasm32")]
fn now() -> u64 {
    (js_sys::Date::now() * 1_000.0) as u64
}

#[cfg(not(target_arch = "wasm32"))]
criterion_group! {
    name = benches;
    config = Criterion::default().sample_size(20);
    targets = simulate, scale, gossip_growth, travel, open
}
#[cfg(not(target_arch = "wasm32"))]
criterion_main!(benches);

#[cfg(target_arch = "wasm32")]
fn main() {}
