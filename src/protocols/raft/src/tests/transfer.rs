//! Leadership transfer (thesis §3.10).

use super::*;
use crate::note::{AdminRefusalReason, OpRejectReason};

#[test]
fn a_target_that_is_behind_is_brought_up_to_date_before_it_campaigns_s3_10() {
    let mut cluster = Cluster::new(3, with_pre_vote_and_check_quorum(), &[]);
    cluster.elect(A);
    cluster.cut_off = members("C");
    for seq in 1..=3 {
        cluster.act(A, |bench| bench.hear(CLIENT, request(seq, "7")));
        cluster.settle();
    }
    cluster.cut_off = Members::EMPTY;
    let effects = cluster.act(A, |bench| bench.asked(Admin::TransferLeader(C)));
    assert_eq!(notes(&effects), [&Note::BeginsLeaderTransfer { to: C }]);
    let put_off = cluster.act(A, |bench| bench.hear(CLIENT, request(4, "8")));
    let why = OpRejectReason::TransferringLeadership { to: C };
    assert_eq!(notes(&put_off), [&Note::RejectsOperation { id: id(4), why }]);
    assert_eq!(sent(&put_off), [(CLIENT, &Message::NotLeader { id: id(4), leader: None })]);
    cluster.beats(A, 2);
    assert_eq!((cluster.leaders(), cluster.at(C).term()), (vec![C], 2));
    assert_eq!(cluster.at(C).log(), [1, 1, 1, 1, 2]);
    assert_eq!(cluster.at(A).server().volatile.leader, Some(C), "loyalty to A did not keep C out");
}

#[test]
fn a_transfer_to_a_server_out_of_reach_is_given_up_after_an_election_timeout_s3_10() {
    let mut a = Bench::leader_with(with_pre_vote_and_check_quorum(), 3, 1, &[]);
    a.acknowledges(B, 1);
    let effects = a.asked(Admin::TransferLeader(C));
    let after = RaftConfig::default().election_timeout_range.0;
    assert!(effects.contains(&Effect::SetTimer { timer: Timer::LeaderTransferTimeout, after }));
    assert_eq!(a.log(), [1]);
    a.hear(CLIENT, request(1, "7"));
    assert_eq!(a.log(), [1], "nothing is taken in meanwhile");
    assert_eq!(notes(&a.expire(Timer::LeaderTransferTimeout)), [&Note::AbortsLeaderTransfer { to: C }]);
    a.hear(CLIENT, request(1, "7"));
    assert_eq!((a.server().is_leader(), a.log()), (true, vec![1, 1]));
    assert!(sent(&a.acknowledges(C, 2)).iter().all(|(_, message)| !matches!(message, Message::TimeoutNow { .. })));
}

#[test]
fn a_leader_hands_over_to_another_voter_and_to_nobody_else_s3_10() {
    let mut a =
        Bench::leader_with(RaftConfig { initial_voters: vec![A, B], ..with_pre_vote_and_check_quorum() }, 3, 1, &[]);
    for (to, why) in [
        (A, AdminRefusalReason::WouldChangeNothing),
        (C, AdminRefusalReason::TargetNotVoter),
        (D, AdminRefusalReason::NoSuchServer),
    ] {
        let command = Admin::TransferLeader(to);
        assert_eq!(notes(&a.asked(command.clone())), [&Note::RefusesAdminRequest { command, why }]);
    }
    a.asked(Admin::TransferLeader(B));
    let (command, why) = (Admin::TransferLeader(B), AdminRefusalReason::TransferringLeadership { to: B });
    assert_eq!(notes(&a.asked(command.clone())), [&Note::RefusesAdminRequest { command, why }]);
    let mut b = Bench::follower(3, 1, &[]);
    let (command, why) = (Admin::TransferLeader(C), AdminRefusalReason::NotLeader { leader: None });
    assert_eq!(notes(&b.asked(command.clone())), [&Note::RefusesAdminRequest { command, why }]);
}

#[test]
fn only_a_voter_of_the_same_term_heeds_the_call_to_campaign_s3_10() {
    for (term, initial_voters, heeds) in [(3, vec![], true), (2, vec![], false), (3, vec![B, C], false)] {
        let mut a = Bench::with(3, RaftConfig { initial_voters, ..with_pre_vote_and_check_quorum() }, stored(3, &[1]));
        let effects = a.hear(B, Message::TimeoutNow { term });
        let asks =
            Message::RequestVote { term: 4, last_log: LogPosition { term: 1, index: 1 }, is_leader_transfer: true };
        assert_eq!(sent(&effects).contains(&(B, &asks)), heeds);
    }
}
