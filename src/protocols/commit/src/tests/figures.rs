//! The figures under random faults, held against a count from the trace.

use std::collections::BTreeMap;

use model::playback::SeekableRun as _;
use model::simulation::Simulation;
use model::system::System;
use model::testing::{ms, random_outages, scenario, seeds, writer};
use model::view::scene::{CommitLayout, SceneKind, SceneView};
use sim::{Event, EventKind, OpId, Span, Time};

use crate::{Commit, CommitConfig, InDoubtPolicy, Method, Note};

/// Each transfer's half in one database: the start of its lock while it is prepared, and the money that it has moved.
type Halves = BTreeMap<OpId, (Option<Time>, i64)>;

/// A database, replayed from its events.
#[derive(Default)]
struct Replay {
    halves: Halves,
    on_disk: Halves,
    fsync_lies: bool,
    crashed_at: Time,
    longest_released_lock: Span,
}

impl Replay {
    fn apply(&mut self, side: usize, event: &Event<Commit>) {
        let (mut next, mut at) = (self.halves.clone(), event.at);
        match event.kind {
            EventKind::Noted(Note::Prepared(payment)) => _ = next.insert(payment.id, (Some(at), 0)),
            EventKind::Noted(Note::Finished { payment, commits, .. }) => {
                next.insert(payment.id, (None, if commits { payment.change_at(side) } else { 0 }));
            }
            EventKind::Crashed { .. } => {
                (next, self.crashed_at) = (self.on_disk.clone(), at);
                for (id, (lock, _)) in &mut next {
                    *lock = lock.map(|_| self.halves[id].0.unwrap_or(at));
                }
            }
            EventKind::Wiped { .. } => (next, at) = (Halves::new(), self.crashed_at),
            EventKind::FsyncSet { is_lying, .. } => {
                self.fsync_lies = is_lying;
                return;
            }
            _ => return,
        }
        self.longest_released_lock = self.longest_lock(at);
        if !self.fsync_lies || !matches!(event.kind, EventKind::Noted(_)) {
            self.on_disk.clone_from(&next);
        }
        self.halves = next;
    }

    fn longest_lock(&self, now: Time) -> Span {
        self.halves.values().filter_map(|half| Some(now.since(half.0?))).fold(self.longest_released_lock, Span::max)
    }
}

#[test]
fn locks_and_money_are_counted_as_the_trace_has_them() {
    for seed in seeds(600) {
        let coordinators = if seed.is_multiple_of(3) { 3 } else { 1 };
        let nodes = ["C1", "C2", "C3"].into_iter().take(coordinators).chain(["North", "South"]);
        let mut scenario = scenario((), nodes, vec![writer("c1", 500, 3_000), writer("c2", 1_700, 3_000)], ms(15_000));
        scenario.network.quality.latency = sim::Latency::Fixed(Span::from_millis(60));
        random_outages(&mut scenario, seed, 12_000);
        let policies = [InDoubtPolicy::Wait, InDoubtPolicy::Abort, InDoubtPolicy::Commit, InDoubtPolicy::AskPeer];
        let method = if seed.is_multiple_of(5) { Method::Saga } else { Method::TwoPhase };
        let config = CommitConfig { method, in_doubt_policy: policies[seed as usize % 4], ..CommitConfig::default() };
        let system = <Commit as System>::new(&scenario, coordinators as u8 + 2, config.into());
        let (mut run, mut databases) = (Simulation::new(scenario, system.clone()), <[Replay; 2]>::default());
        for at in (200..=15_000).step_by(200) {
            run.seek(ms(at));
            for event in run.timeline().trace().between(ms(at - 200) + Span(u64::from(at > 200)), ms(at)) {
                if let Some(side) = event.process.and_then(|id| system.cluster.side_of(id)) {
                    databases[side].apply(side, event);
                }
            }
            let mut transfers = Halves::new();
            for (id, (lock, moved)) in databases.iter().flat_map(|database| &database.halves) {
                let both = transfers.entry(*id).or_default();
                *both = (both.0.or(*lock), both.1 + moved);
            }
            let in_doubt = transfers.values().map(|it| i64::from(it.0.is_some())).sum();
            let longest = databases[0].longest_lock(ms(at)).max(databases[1].longest_lock(ms(at)));
            let expected = [in_doubt, (longest.0 / 1_000).cast_signed(), transfers.values().map(|it| it.1.abs()).sum()];
            let figures: Vec<i64> = run.summary().figures.iter().map(|it| it.value).collect();
            assert_eq!(figures, expected, "seed {seed} at {at} ms");
            let Some(SceneView::Commit(scene)) = run.scene(SceneKind::Commit) else { panic!("it has the scene") };
            let CommitLayout::Sequence(sequence) = scene.layout else { panic!("there is one pair of accounts") };
            assert!(in_doubt > 0 || sequence.locks.iter().all(|lock| lock.to.is_some()), "seed {seed} at {at} ms");
        }
    }
}
