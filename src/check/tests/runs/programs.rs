//! Hunting among programs: each broken rule is found and shrunk, and with the rules kept nothing is.

use check::hunt::{Found, Judge, Options};
use model::scenario::ClientConfig;
use model::testing::{self, writer};
use protocol_programs::{Isolation, ProgramVersion, ProgramsConfig, ServiceConfig};
use registry::{ProtocolConfig, Scenario};
use sim::{ProcessId, Span, Time};

use crate::lost_disks::{figure, is_broken, runs, told};

const END: Time = Time(20_000_000);

/// Each on the node of its place. The first three have a client each.
const SERVICES: [(&str, &str); 5] = [
    ("Left", "begin; read a; read b; stop if a + b < 3; write a = a - 3; note for Courier; commit"),
    ("Right", "begin; read a; read b; stop if a + b < 3; write b = b - 3; note for Courier; commit"),
    ("Refill", "begin; add 2 to a; add 2 to b; add 1 to refills; commit"),
    ("Courier", "send to Warehouse with item"),
    ("Warehouse", "expect item; hand out parcel"),
];

fn lines(text: &str) -> Vec<String> {
    text.split("; ").map(str::to_owned).collect()
}

/// Payments from two purses at serializable, each with a note, a courier and a warehouse that remembers.
fn scenario(change: fn(&mut ProgramsConfig)) -> Scenario {
    let service = |(id, (name, steps)): (u8, (&str, &str))| ServiceConfig {
        name: name.to_owned(),
        instance_nodes: vec![ProcessId(id)],
        program_versions: vec![ProgramVersion { source_lines: lines(steps), ..ProgramVersion::default() }],
        time_per_line: Span::from_millis(30),
        max_transaction_retries: 2,
        deduplicates_orders: true,
        ..ServiceConfig::default()
    };
    let mut config = ProgramsConfig {
        database_node: Some(ProcessId(5)),
        queue_node: Some(ProcessId(6)),
        isolation_level: Isolation::Serializable,
        idle_transaction_timeout: Span::from_secs(1),
        initial_rows: lines("a = 2; b = 2; refills = 0"),
        metric_formulas: lines("Money: a + b + 3 * parcel = 4 + 4 * refills; Purses: a + b >= 0"),
        services: (0..).zip(SERVICES).map(service).collect(),
        ..ProgramsConfig::default()
    };
    change(&mut config);
    let client = |nth: u8| ClientConfig {
        linked_servers: vec![ProcessId(nth)],
        ..writer(&format!("c{}", nth + 1), 1_300 + 40 * u64::from(nth * nth), 1_000)
    };
    let (nodes, clients) = (lines("A; B; C; D; E; DB; Queue"), (0..3).map(client).collect());
    Scenario { seed: 0, ..testing::scenario(ProtocolConfig::Programs(config), nodes, clients, END) }
}

fn found(change: fn(&mut ProgramsConfig), promise: Option<&str>, seeds: u64) -> Option<Found> {
    let judge = Judge { promise: promise.map(str::to_owned), live: Some(Span::from_secs(6)), ..Judge::default() };
    let options = Options { judge, seeds: 0..seeds, until: END, jobs: 2, shrink_runs: 300, ..Options::default() };
    crate::common::found(&scenario(change), &options)
}

/// The left purse sends a field through the courier, which doesn't know it.
fn drop_a_field(config: &mut ProgramsConfig) {
    config.services[0].program_versions[0].source_lines = lines("send to Courier with gift");
    config.services[3].program_versions[0].source_lines.insert(0, "expect".to_owned());
    config.services[3].skips_unknown_fields = true;
    config.broken_rules.strip_fields_on_forward = true;
}

/// What is changed, and the promise that breaks.
type Case = (fn(&mut ProgramsConfig), &'static str);

const CASES: [Case; 10] = [
    (|config| config.broken_rules.skip_write_conflict_check = true, "No lost update"),
    (|config| config.broken_rules.skip_read_set_tracking = true, "Serializability"),
    (|config| config.isolation_level = Isolation::RepeatableRead, "Limits"),
    (|config| config.isolation_level = Isolation::ReadCommitted, "Conservation"),
    (|config| config.broken_rules.write_outbox_after_commit = true, "Conservation"),
    (|config| config.broken_rules.messages_in_memory_only = true, "Delivery"),
    (|config| config.broken_rules.ack_before_processing = true, "Delivery"),
    (|config| config.broken_rules.dedup_in_memory_only = true, "At most once"),
    (|config| config.services[4].deduplicates_orders = false, "At most once"),
    (drop_a_field, "No lost field"),
];

#[test]
fn each_broken_rule_is_found_and_shrunk() {
    for (nth, (change, promise)) in CASES.into_iter().enumerate() {
        let found = found(change, Some(promise), 600).unwrap_or_else(|| panic!("case {nth}: nothing breaks {promise}"));
        assert_eq!(found.shrunk_broken.promise, promise, "case {nth}");
        assert!(found.shrunk.script.len() <= 12, "case {nth} is shrunk: {:#?}", found.shrunk.script);
    }
}

#[test]
fn with_the_rules_kept_nothing_breaks_and_whatever_is_owed_arrives() {
    assert_eq!(found(|_| (), None, 60).map(|found| (found.seed, found.shrunk_broken)), None);
    let in_order = found(|config| config.deliver_in_order = true, None, 60);
    assert_eq!(in_order.map(|found| (found.seed, found.shrunk_broken)), None);
}

#[test]
fn whatever_disks_are_lost_the_figures_are_those_of_the_rows_and_a_loss_is_noticed() {
    let mut losses = 0;
    for (seed, run) in runs(&scenario(|_| ()), 150) {
        let rows = &run.view().nodes[5].kv_entries;
        let purses: i64 = rows[..2].iter().map(|row| row.value.as_ref().unwrap().parse::<i64>().unwrap()).sum();
        assert_eq!(figure(&run, "Money"), purses + 3 * told(&run, "sends the parcel"), "seed {seed}");
        let was_wiped = told(&run, "empties DB's disk") > 0 && run.view().nodes[5].status.is_up_or_paused();
        let may_have_lost = told(&run, "empties DB's disk") + told(&run, "DB's fsync lie") > 0;
        let is_noticed = is_broken(&run, "Durability");
        assert!(if is_noticed { may_have_lost } else { !was_wiped }, "seed {seed}");
        losses += u32::from(is_noticed);
    }
    assert!(losses > 0);
}
