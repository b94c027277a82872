//! The figures under random faults, held against a count from the trace.

use std::collections::BTreeSet;

use model::playback::SeekableRun as _;
use model::simulation::Simulation;
use model::system::System;
use model::testing::{action_at, client, ms, random_outages, scenario, seeds};
use model::view::Role;
use model::view::scene::{SceneKind, SceneView};
use sim::{Action, EventKind, ProcessId, Span, Time};

use crate::command::set_price;
use crate::disk::OPENING_BALANCE;
use crate::ledger::PAYOUT;
use crate::{Coordination, CoordinationConfig, CoordinationProcess, Note};

type Run = Simulation<Coordination>;

/// The prices that the operator sets, 3 s apart.
const PRICES: [i64; 4] = [11, 0, 12, 13];

/// Checks three servers and three other nodes every 250 ms.
fn check_runs(config: &CoordinationConfig, check: impl Fn(&Run, &[i64], &str)) {
    for seed in seeds(200) {
        let mut scenario = scenario((), ["A", "B", "C", "X", "Y", "Z"], vec![client("c1", 2_000)], ms(20_000));
        for (nth, price) in (1..).zip(PRICES).filter(|_| config.shop_count > 0) {
            scenario
                .script
                .push(action_at(3_000 * nth, Action::Request { to: ProcessId(6).into(), op: set_price(price) }));
        }
        random_outages(&mut scenario, seed, 18_000);
        let system = <Coordination as System>::new(&scenario, 6, config.clone().into());
        let mut run = Simulation::new(scenario, system);
        for at in (250..=20_000).step_by(250) {
            run.seek(ms(at));
            let figures: Vec<i64> = run.summary().figures.iter().map(|it| it.value).collect();
            check(&run, &figures, &format!("seed {seed} at {at} ms"));
        }
    }
}

#[test]
fn payouts_are_counted_as_the_trace_has_them() {
    let config = CoordinationConfig {
        cashier_count: 2,
        fencing_enabled: false,
        session_timeout: Span::from_secs(3),
        ..CoordinationConfig::default()
    };
    check_runs(&config, |run, figures, place| {
        let (mut paid, mut balance, mut on_disk, mut fsync_lies) = (0, OPENING_BALANCE, OPENING_BALANCE, false);
        for event in run.timeline().trace().until(run.cursor_time()).filter(|it| it.process == Some(ProcessId(5))) {
            match event.kind {
                EventKind::Noted(Note::LedgerWriteAccepted { new_balance, .. }) => {
                    (paid, balance) = (paid + PAYOUT, new_balance);
                }
                EventKind::Sent { .. } if !fsync_lies => on_disk = balance,
                EventKind::FsyncSet { is_lying, .. } => fsync_lies = is_lying,
                EventKind::Crashed { .. } => balance = on_disk,
                EventKind::Wiped { .. } => (balance, on_disk) = (OPENING_BALANCE, OPENING_BALANCE),
                _ => {}
            }
        }
        assert_eq!(figures, [paid, OPENING_BALANCE - balance], "{place}");
    });
}

#[test]
fn prices_and_giveaways_are_shown_as_the_shops_have_them() {
    let config = CoordinationConfig {
        shop_count: 3,
        sale_interval: Some(Span::from_millis(400)),
        ..CoordinationConfig::default()
    };
    check_runs(&config, |run, figures, place| {
        let Some(SceneView::Watchers(scene)) = run.scene(SceneKind::Map) else { panic!("it has the scene") };
        let (world, events) = (run.timeline().world(), run.timeline().trace().until(run.cursor_time()));
        let (latest, mut up_to_date) = (scene.values.last().unwrap().1, 0);
        for watcher in &scene.watchers {
            if let Some(CoordinationProcess::Shop(shop)) = world.process(watcher.id) {
                assert_eq!(watcher.values.last().unwrap().1, shop.price, "{place}");
                up_to_date += i64::from(shop.price == latest);
            }
        }
        let giveaways = events.map(|it| i64::from(matches!(it.kind, EventKind::Noted(Note::ZeroPriceSale)))).sum();
        assert_eq!(figures, [up_to_date, giveaways], "{place}");
        let distinct: BTreeSet<i64> = scene.values.iter().map(|(_, price)| *price).collect();
        assert!(
            distinct.len() == scene.values.len() || world.monitor().has_lost_committed_entries(),
            "{place}: a price is stored twice"
        );
    });
}

#[test]
fn lost_seconds_are_counted_as_the_trace_has_them() {
    let config = CoordinationConfig {
        shop_count: 3,
        static_price_shop_count: 1,
        shop_redeploy_duration: Span::from_secs(2),
        ..CoordinationConfig::default()
    };
    check_runs(&config, |run, figures, place| {
        let (mut leaders, mut paused, mut releases) = (BTreeSet::new(), BTreeSet::new(), Vec::new());
        let (trace, now, mut since, mut lost) = (run.timeline().trace(), run.cursor_time(), Time::ZERO, [0; 2]);
        for event in trace.until(now).map(Some).chain([None]) {
            let at = event.map_or(now, |event| event.at);
            lost[0] += at.since(since).0 * u64::from(!releases.is_empty());
            lost[1] += at.since(since).0 * u64::from(leaders.is_subset(&paused));
            since = at;
            let Some((event, who)) = event.and_then(|event| Some((event, event.process?))) else { continue };
            match event.kind {
                EventKind::Noted(Note::RaftRoleChanged(Role::Leader, _)) => _ = leaders.insert(who),
                EventKind::Noted(Note::RaftRoleChanged(..)) => _ = leaders.remove(&who),
                EventKind::Paused { .. } => _ = paused.insert(who),
                EventKind::Resumed { .. } => _ = paused.remove(&who),
                EventKind::Crashed { .. } if who == ProcessId(5) => releases.clear(),
                EventKind::Crashed { .. } => {
                    leaders.remove(&who);
                    paused.remove(&who);
                }
                EventKind::TimerFired { timer: crate::Timer::ShopRedeployDone, .. } => _ = releases.remove(0),
                EventKind::Delivered { sent, .. } => {
                    if let EventKind::Sent { message: crate::Message::NewPrice(price), .. } =
                        trace.get(sent).unwrap().kind
                    {
                        releases.push(price);
                        releases.dedup();
                    }
                }
                _ => {}
            }
        }
        assert_eq!(figures, lost.map(|micros| ((micros + 500_000) / 1_000_000).cast_signed()), "{place}");
    });
}
