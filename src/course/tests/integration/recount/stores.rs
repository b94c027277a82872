//! The ledger, the logs, the stored values and the quorums.

use model::view::{ImpactQuery, Status};

use super::{count, for_each_moment, is_action, number_after};

#[test]
fn the_ledger_has_the_rows_that_the_database_has_kept() {
    for_each_moment("app", 30, |moment| {
        let Some(key) = moment.run.op_history().iter().find_map(|it| it.op.key().map(str::to_owned)) else { return };
        let Some(database) = moment.events.iter().find(|it| it.text.contains(" as row ")).and_then(|it| it.process)
        else {
            return;
        };
        let mut rows = Vec::new();
        for event in moment.events.iter().filter(|it| it.process == Some(database)) {
            if let Some(index) = number_after(&event.text, " as row ").filter(|_| !event.text.contains("promise")) {
                rows.retain(|(earlier, _)| *earlier < index);
                rows.push((index, event));
            }
        }
        // A crash can keep some of the rows that were not committed.
        let kept = moment.run.view().nodes[database.index()].log.last_index;
        rows.retain(|(index, it)| {
            index.unsigned_abs() <= kept && [' ', ':'].iter().any(|end| it.text.contains(&format!("'s {key}{end}")))
        });
        let ledger = moment
            .run
            .business_impact(&ImpactQuery { payment_amounts_key: Some(key), ..ImpactQuery::default() })
            .ledger;
        assert!(
            ledger.recorded_by_servers.iter().map(|row| row.at).eq(rows.iter().map(|(_, it)| it.at)),
            "{}",
            moment.place
        );
    });
}

#[test]
fn a_server_of_a_backup_cluster_shows_what_it_last_committed() {
    for_each_moment("backup", 20, |moment| {
        for node in moment.run.view().nodes.iter().filter(|node| node.keeps_log) {
            let own = moment.events.iter().rev().filter(|it| it.process == Some(node.id));
            let mut since_loss = own.take_while(|it| {
                !is_action(it, "crash") && !it.text.contains(" drops its ") && !it.text.contains(" throws away ")
            });
            if let Some(commit) =
                since_loss.find(|it| it.kind == model::view::EventKind::Commit || it.text.contains(" learns that entr"))
            {
                let entries = commit.text.split(':').next().unwrap();
                let last = entries.rsplit(|it: char| !it.is_ascii_digit()).find_map(|it| it.parse().ok());
                assert_eq!(Some(node.log.commit_index), last, "{} in {}", commit.text, moment.place);
            }
        }
    });
}

#[test]
fn a_region_shows_as_many_operations_as_it_has_served_or_learned() {
    for_each_moment("regions", 20, |moment| {
        for node in moment.run.view().nodes.iter().filter(|node| node.status != Status::Down) {
            let own = || {
                moment
                    .events
                    .iter()
                    .rev()
                    .filter(|it| it.process == Some(node.id))
                    .take_while(|it| !is_action(it, "empt"))
            };
            let served =
                count(own().filter(|it| it.text.ends_with(" by itself") || it.text.contains(" in order, as number ")));
            let learned: i64 = own()
                .filter(|it| it.text.contains(" learns of "))
                .map(|it| number_after(&it.text, " learns of ").unwrap_or(1))
                .sum();
            assert_eq!(node.log.last_index.cast_signed(), served + learned, "{} in {}", node.name, moment.place);
        }
    });
}

#[test]
fn a_replica_shows_only_values_that_reached_it_and_a_quorum_counts_a_server_once() {
    for protocol in ["clocks", "quorum"] {
        for_each_moment(protocol, 40, |moment| {
            let view = moment.run.replicated_values(None).unwrap();
            for (node, replica) in view.replicas.iter().enumerate() {
                let own = || moment.events.iter().rev().filter(|it| it.process.is_some_and(|who| who.index() == node));
                for version in replica.versions.iter().flatten().filter(|it| it.write_number > 0) {
                    let has_arrived =
                        own().take_while(|it| !is_action(it, "empt")).any(|it| it.text.contains(&version.value));
                    assert!(has_arrived, "{} at node {node} in {}", version.value, moment.place);
                }
            }
            for op in &view.quorum_ops {
                let servers: std::collections::BTreeSet<_> = op.responses.iter().map(|it| it.server).collect();
                assert_eq!(servers.len(), op.responses.len(), "{}", moment.place);
            }
        });
    }
}
