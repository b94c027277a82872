//! Benchmarks the simulator, natively and in WASM. `cargo xtask bench` prints the results as a table.
//!
//! That command parses the benchmarks' names, which give the simulated seconds and events per iteration, to compute
//! rates. The last part of a name is the memory used by the trace and the checkpoints.

#[cfg(target_arch = "wasm32")]
use core::{mem, time::Duration};

use bench::{
    fleet_year, gossip_minute, largest_lab_code, many_clients_raft, open_lab, run_frame_by_frame, run_to_end,
    sharded_store, slow_network_raft, steady_raft,
};
#[cfg(not(target_arch = "wasm32"))]
use criterion::{Criterion, criterion_group, criterion_main};
use registry::Run;
use sim::Time;
#[cfg(target_arch = "wasm32")]
use wasm_bindgen_test::{Criterion, console_log as println, wasm_bindgen_bench, wasm_bindgen_test_configure};

// On the page's own thread, the run outlasts the 30 s that ChromeDriver waits for an answer.
#[cfg(target_arch = "wasm32")]
wasm_bindgen_test_configure!(run_in_dedicated_worker);

const GOLDEN: &str = include_str!("../../wasm/golden.txt");

/// Keeps measurements short, because ChromeDriver gives up on a page that is unresponsive for 30 seconds.
#[cfg(target_arch = "wasm32")]
fn configure(c: &mut Criterion) {
    let (warm_up, measured) = (Duration::from_millis(300), Duration::from_millis(1_000));
    *c = mem::take(c).sample_size(10).nresamples(1_000).warm_up_time(warm_up).measurement_time(measured);
}

#[cfg(not(target_arch = "wasm32"))]
fn configure(_: &mut Criterion) {}

/// Measures Raft with tracing and all invariant checks on, as in a lab.
#[cfg_attr(target_arch = "wasm32", wasm_bindgen_bench)]
fn simulate(c: &mut Criterion) {
    configure(c);
    let by_duration = [60, 120, 240, 600].map(|seconds| (5, seconds, steady_raft(seconds)));
    let by_server_count = [3, 10, 25, 50, 100].map(|servers| (servers, 10, slow_network_raft(servers, 10)));
    let by_client_count = [10, 100].map(|clients| (5, 10, many_clients_raft(clients)));
    for (servers, seconds, scenario) in by_duration.into_iter().chain(by_server_count).chain(by_client_count) {
        let run = run_to_end(&scenario);
        let in_flight_count = run.view().messages.len();
        let memory = run.memory_usage();
        drop(run);
        let events = memory.event_count;
        let kilobytes = (memory.checkpoint_bytes + memory.trace_bytes) / 1_000;
        let clients = match scenario.clients.len() {
            1 => format!("{in_flight_count} in flight"),
            count => format!("{count} clients"),
        };
        let name = format!("{servers} servers, {clients}, {seconds} s, {events} events; {kilobytes} KB");
        c.bench_function(&name, |b| b.iter(|| run_to_end(&scenario).simulated_until()));
    }
}

/// Measures each system at two sizes. Ten times the size should cost at most twelve times as much; for gossip, see
/// [`gossip_growth`].
#[cfg_attr(target_arch = "wasm32", wasm_bindgen_bench)]
fn scale(c: &mut Criterion) {
    configure(c);
    for machines in [9, 90] {
        let scenario = fleet_year(machines);
        c.bench_function(&format!("a year of {machines} machines"), |b| b.iter(|| run_to_end(&scenario).summary()));
    }
    for nodes in [10, 100] {
        let scenario = gossip_minute(nodes);
        let name =
            format!("{nodes} gossiping nodes, 60 s, {} events", run_to_end(&scenario).memory_usage().event_count);
        c.bench_function(&name, |b| b.iter(|| run_to_end(&scenario).simulated_until()));
    }
    for machines in [5, 50] {
        let scenario = sharded_store(machines);
        let requests = u32::from(machines) * 2_000;
        let events = run_frame_by_frame(&scenario).memory_usage().event_count;
        let name = format!("{machines} shards, {requests} requests, 60 frames, 1 s, {events} events");
        c.bench_function(&name, |b| b.iter(|| run_frame_by_frame(&scenario).simulated_until()));
    }
}

/// Prints the cost of 100 gossiping nodes relative to 10. A shared machine's speed varies between Criterion's
/// measurements, so this times the two alternately and takes the median ratio.
#[cfg_attr(target_arch = "wasm32", wasm_bindgen_bench)]
fn gossip_growth(_: &mut Criterion) {
    let (small, large) = (gossip_minute(10), gossip_minute(100));
    let cost = |scenario, repeats: u32| {
        let start = now_us();
        for _ in 0..repeats {
            drop(run_to_end(scenario));
        }
        (now_us() - start) as f64 / f64::from(repeats)
    };
    let mut ratios: Vec<f64> = (0..31).map(|_| cost(&large, 3) / cost(&small, 40)).collect();
    ratios.sort_by(f64::total_cmp);
    println!("gossip growth: {:.1}", ratios[ratios.len() / 2]);
}

#[cfg_attr(target_arch = "wasm32", wasm_bindgen_bench)]
fn seek(c: &mut Criterion) {
    configure(c);
    let mut run = run_to_end(&steady_raft(600));
    let slowest = find_slowest_seek(&mut run);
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
    configure(c);
    let code = largest_lab_code(GOLDEN);
    c.bench_function("a lab's first picture", |b| b.iter(|| open_lab(&code)));
}

/// Finds the time that is slowest to seek to, which is the one furthest from its checkpoint. Checkpoints are private to
/// the simulator, so this samples about 200 times.
fn find_slowest_seek(run: &mut Run) -> Time {
    let end = run.end_time();
    let mut slowest = (0, Time::ZERO);
    for sample in 1..200 {
        let time = Time(end.0 / 200 * sample + 499);
        run.seek(Time::ZERO);
        let start = now_us();
        run.seek(time);
        slowest = slowest.max((now_us() - start, time));
    }
    slowest.1
}

#[cfg(not(target_arch = "wasm32"))]
fn now_us() -> u64 {
    use std::time::SystemTime;
    SystemTime::now().duration_since(SystemTime::UNIX_EPOCH).map_or(0, |span| span.as_micros() as u64)
}

#[cfg(target_arch = "wasm32")]
fn now_us() -> u64 {
    (js_sys::Date::now() * 1_000.0) as u64
}

#[cfg(not(target_arch = "wasm32"))]
criterion_group! {
    name = benches;
    config = Criterion::default().sample_size(20);
    targets = simulate, scale, gossip_growth, seek, open
}
#[cfg(not(target_arch = "wasm32"))]
criterion_main!(benches);

#[cfg(target_arch = "wasm32")]
fn main() {}
