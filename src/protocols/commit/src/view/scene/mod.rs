//! The transfers as a scene: one in detail, or a table of several.

mod sequence;

use model::view::SummaryItem;
use model::view::scene::{AccountState, CommitLayout, CommitView, Label, LocalOutcome, TransferRow};
use model::words::{Argument as _, Names, say};
use sim::{ProcessId, Timeline, World};

use crate::coordinator::first_decision;
use crate::current_state::{current_monitor, ledger};
use crate::invariants::Transfer;
use crate::payment::ROWS;
use crate::words::describe_payment;
use crate::{Account, Commit, CommitProcess, InDoubtPolicy, Invariant, LocalState};

pub(super) fn view(system: &Commit, names: &Names, timeline: &Timeline<Commit>) -> CommitView {
    let (cluster, world) = (&system.cluster, timeline.world());
    let layout = if system.has_several_pairs {
        CommitLayout::Table(
            latest_transfers(&current_monitor(system, world).transfers)
                .map(|transfer| row(system, world, transfer))
                .collect(),
        )
    } else {
        CommitLayout::Sequence(Box::new(sequence::sequence(system, names, timeline)))
    };
    CommitView {
        coordinators: cluster.coordinators().collect(),
        is_replicated: cluster.is_replicated(),
        databases: cluster.databases(),
        has_peer_link: cluster.config.in_doubt_policy == InDoubtPolicy::AskPeer,
        layout,
    }
}

/// Says what the coordinators' logs hold about each row of the table, for those who can't see it.
pub(super) fn summarize_logs(system: &Commit, names: &Names, world: &World<Commit>) -> Vec<SummaryItem> {
    let item = |transfer: &Transfer| {
        let TransferRow { coordinator, decision, .. } = row(system, world, transfer);
        let record = decision.map_or("has no record", |commits| if commits { "says commit" } else { "says abort" });
        let title = say!("{coordinator}'s log", coordinator = names.of(coordinator));
        let remark = say!("for {payment}", payment = describe_payment(transfer.payment));
        SummaryItem::new(title, record.to_sentence(), remark)
    };
    latest_transfers(&current_monitor(system, world).transfers).filter(|_| system.has_several_pairs).map(item).collect()
}

/// Returns the latest transfer between each pair of accounts.
fn latest_transfers(all: &[Transfer]) -> impl Iterator<Item = &Transfer> {
    (0..ROWS).filter_map(|row| {
        let transfers = all.iter().filter(|transfer| transfer.payment.payer.row() == row);
        transfers.max_by_key(|transfer| transfer.first_seen)
    })
}

fn row(system: &Commit, world: &World<Commit>, transfer: &Transfer) -> TransferRow {
    let (payment, cluster) = (transfer.payment, &system.cluster);
    let side = |side: usize| {
        let outcome = match transfer.states[side] {
            None => LocalOutcome::Unknown,
            Some(LocalState::Prepared) => LocalOutcome::InDoubt,
            Some(LocalState::Committed) => LocalOutcome::Committed,
            Some(LocalState::Aborted) => LocalOutcome::RolledBack,
        };
        (account_state(system, world, payment.account_at(side)), outcome)
    };
    let decision_at = |id: ProcessId| {
        let running = world.process(id).and_then(CommitProcess::coordinator).map(|it| &it.raft().persistent);
        Some((id, Some(first_decision(&running.unwrap_or(&world.disk(id).raft).log, payment.id)?)))
    };
    let (coordinator, decision) =
        cluster.coordinators().find_map(decision_at).unwrap_or((cluster.home_of(payment.id.client), None));
    TransferRow { sides: [side(0), side(1)], coordinator, decision, harm: harm(system, transfer) }
}

fn account_state(system: &Commit, world: &World<Commit>, account: Account) -> AccountState {
    let balance = ledger(world, system.cluster.databases()[account.side()]).balances[account.row()];
    AccountState { name: account.owner(), balance }
}

/// Describes what has gone wrong with a transfer, if anything has.
fn harm(system: &Commit, transfer: &Transfer) -> Label {
    let (amount, payer) = (transfer.payment.amount, transfer.payment.payer.owner());
    match (transfer.broken_invariant(system.cluster.config.method), transfer.imbalance()) {
        (None, _) => Vec::new(),
        (_, ..=-1) => vec![format!("€{amount} has vanished"), format!("€{amount} lost")],
        (_, 1..) => vec![format!("€{amount} has come from nowhere"), format!("€{amount} created")],
        (Some(Invariant::Durability), 0) => {
            vec![format!("{payer} was told that it was paid"), "was confirmed".to_owned()]
        }
        (Some(_), 0) => vec!["contradicts the coordinator's log".to_owned(), "contradicts the log".to_owned()],
    }
}
