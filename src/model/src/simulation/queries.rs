//! Implements [`RunQueries`] and [`BranchAndCausalityTools`], which playback doesn't need.

use sim::limits::{EVENTS_MAX, PAYLOAD_BYTES_MAX};
use sim::{Action, ClockChange, EventId, EventSet, Initiator, ProcessId, Span, Target, Time};

use super::{Simulation, entry};
use crate::chart::{self, Chart, Metrics};
use crate::headline::{self, Headline, Narrate};
use crate::op::Op;
use crate::past::PastEvents;
use crate::playback::{BranchAndCausalityTools, BranchDivergence, Refusal, RunQueries, SeekableRun};
use crate::protocol_view::{AggregatedTraffic as _, FiguresAndScenes as _, LiveSettings as _, ReplicatedLog as _};
use crate::record::Record;
use crate::scenario::Scenario;
use crate::view::service::{Disruption, Obstacle, Service};
use crate::view::{
    BusinessImpact, CauseStep, Diagram, EventKind, EventView, Hop, ImpactQuery, LOG_CELLS_PER_QUERY_MAX, LogCell,
    LogEntryEvents, ServerRequests, Stall, View,
};
use crate::words::{self, Sentence, ServiceWording};

impl<P: Narrate> BranchAndCausalityTools for Simulation<P> {
    fn name_branch(&mut self, branch: usize, name: Option<String>) -> Result<(), Refusal> {
        self.timeline.rename_branch(branch, name).map_err(|why| Refusal(words::lazy::refusal(&self.names, &why)))
    }

    fn delete_branch(&mut self, branch: usize) -> Result<(), Refusal> {
        self.timeline.delete_branch(branch).map_err(|why| Refusal(words::lazy::refusal(&self.names, &why)))?;
        self.records.remove(branch);
        self.headlines.remove(branch);
        self.service_cache.take();
        Ok(())
    }

    fn first_difference(&self, a: usize, b: usize) -> Option<BranchDivergence> {
        let past = |nth: usize| {
            let record = self.records.get(nth)?;
            Some((record, PastEvents { trace: self.timeline.branch_trace(nth)?, actions: &record.actions }))
        };
        let (of_a, of_b) = (past(a)?, past(b)?);
        let id = self.timeline.first_difference(a, b)?;
        let describe = |(record, past): (&Record, PastEvents<'_, P>)| {
            let event = past.trace.get(id)?;
            Some(self.event_view_in(record, &past, event))
        };
        Some((describe(of_a), describe(of_b)))
    }

    fn log_entry_events(&self, node: ProcessId, index: u64) -> LogEntryEvents {
        let (appended, committed) =
            entry::events(self.timeline.protocol(), self.timeline.trace(), node, index, self.cursor_time());
        let describe = |id: Option<EventId>| id.and_then(|id| self.event(id));
        LogEntryEvents { appended: describe(appended), committed: describe(committed) }
    }

    fn diagram(&self, from: Time, to: Time) -> Diagram {
        self.between(from, to)
    }

    fn causal_past(&self, id: EventId) -> EventSet {
        self.timeline.trace().causal_past(id)
    }

    fn causal_future(&self, id: EventId) -> EventSet {
        self.timeline.trace().causal_future(id)
    }
}

impl<P: Narrate> RunQueries for Simulation<P> {
    fn view(&self) -> View {
        let protocol = self.timeline.protocol();
        let server = |id| {
            let mut snapshot = protocol.server_display(id, self.state(id));
            snapshot.inspector_groups.extend(self.machine_group(id));
            snapshot
        };
        let mut view = self.picture(&server, &|message| protocol.message_display(message));
        for client in &mut view.clients {
            let process = self.timeline.world().process(client.id);
            client.inspector_groups =
                process.map_or_else(Vec::new, |process| protocol.traffic().client_inspector_groups(process));
        }
        view
    }

    fn log_cells(&self, node: ProcessId, from: u64, to: u64) -> Vec<LogCell> {
        if node.0 >= self.timeline.protocol().server_count() {
            return Vec::new();
        }
        let to = to.min(from.saturating_add(LOG_CELLS_PER_QUERY_MAX - 1));
        self.timeline.protocol().log().cells_in_range(self.state(node), from, to)
    }

    fn cause_chain(&self, id: EventId) -> Vec<CauseStep> {
        self.chain(id)
    }

    fn short_cause_chain(&self, id: EventId) -> Vec<CauseStep> {
        self.measured_chain(id).unwrap_or_else(|| self.short_chain(id))
    }

    fn critical_path(&self, id: EventId, since: Time) -> Vec<Hop> {
        let (trace, mut hops) = (self.timeline.trace(), Vec::new());
        let mut next = trace.get(id);
        while let Some(effect) = next {
            next = effect.cause.and_then(|cause| trace.get(cause)).filter(|cause| cause.at >= since);
            if let Some(&sim::Event { kind: sim::EventKind::Sent { to, .. }, process: Some(from), at, .. }) = next {
                hops.push(Hop { from, to, sent_at: at, delivered_at: effect.at });
            }
        }
        hops.reverse();
        hops
    }

    fn paced_headline_at(&self, at: Time, slowdown: u64) -> Option<Headline> {
        let ctx = self.narration_context();
        let mut headlines = self.headlines[self.timeline.current_branch()].borrow_mut();
        headlines.follow(&ctx, slowdown);
        let latest = headlines.at(at.min(self.cursor_time()))?;
        let age = self.cursor_time().since(latest.at);
        let is_stale = age >= headline::STALE_AFTER || (self.cursor_time() >= self.end_time() && age > Span::ZERO);
        if at < self.cursor_time() {
            return Some(latest);
        }
        let stuck =
            is_stale.then(|| headline::describe_stuck_clients(&ctx, latest.event, self.cursor_time())).flatten();
        let result = stuck.or_else(|| P::summarize(&ctx, self.timeline.world(), &latest, is_stale));
        Some(match result {
            Some(text) => Headline {
                text: headline::with_full_stop(&text),
                has_causal_chain: latest.violated_invariant.is_some(),
                ..latest
            },
            None => latest,
        })
    }

    #[cfg(not(split))]
    fn memory_usage(&self) -> crate::playback::MemoryUsage {
        let event_count = self.timeline.trace().len();
        let trace_bytes = event_count * size_of::<sim::Event<P>>();
        let (checkpoint_bytes, payload_bytes) =
            (self.timeline.checkpoint_bytes(), self.timeline.frontier_world().payload_bytes());
        crate::playback::MemoryUsage { checkpoint_bytes, trace_bytes, payload_bytes, event_count }
    }

    #[cfg(not(split))]
    fn trace_hash(&self) -> u64 {
        self.timeline.trace().digest()
    }

    fn metrics(&self) -> Option<Metrics> {
        self.timeline.protocol().traffic().metrics(self.timeline.world().monitor(), self.cursor_time())
    }

    fn charts(&self) -> Vec<Chart> {
        let (tip, frontier) = (self.timeline.frontier_world(), self.simulated_until());
        let names: Vec<&str> = self.servers().map(|id| self.names.of(id).as_str()).collect();
        self.timeline
            .protocol()
            .traffic()
            .metrics(tip.monitor(), frontier)
            .map_or_else(Vec::new, |measures| chart::build_charts(&measures, &names, frontier))
    }

    fn check_action(&self, action: &Action<Op>) -> Result<(), Refusal> {
        self.check_target(action)?;
        self.timeline.check_action(action).map_err(|why| Refusal(words::lazy::refusal(&self.names, &why)))
    }

    fn scenario_with(&self, action: &Action<Op>) -> Scenario {
        self.scenario_of_script(&self.timeline.script_with(action.clone()))
    }

    fn responds_to(&self, action: &Action<Op>) -> bool {
        let protocol = self.timeline.protocol();
        match action {
            Action::Crash(_) | Action::Restart(_) | Action::Pause(_) | Action::Resume(_) => true,
            Action::Set(_) | Action::Revert(_) | Action::Expire { .. } => true,
            Action::Request { op, .. } => protocol.understands(op),
            Action::Wipe(target) | Action::SetFsync { target, .. } | Action::CrashTorn { target, .. } => {
                !matches!(target, Target::Process(id) if !protocol.has_disk(*id))
            }
            Action::SetClock { change: ClockChange::Step(_), .. } => P::DESCRIPTOR.reads_wall_clock,
            Action::SetClock { change: ClockChange::Drift(_), .. }
            | Action::Slow { .. }
            | Action::Partition { .. }
            | Action::PartitionOneWay { .. }
            | Action::Isolate(_)
            | Action::Cut { .. }
            | Action::Heal { .. }
            | Action::HealAll
            | Action::Shape { .. }
            | Action::DropMessage(_)
            | Action::DelayMessage { .. }
            | Action::DuplicateMessage(_) => P::DESCRIPTOR.has_messages_and_timers,
        }
    }

    fn rejection_of(&self, request: &Action<Op>) -> Option<Sentence> {
        self.timeline.preview_action(request.clone()).iter().find_map(|event| match &event.kind {
            sim::EventKind::Noted(note) if P::note_kind(note) == EventKind::ActionRefused => {
                Some(P::describe_note(&self.names, event.process?, note))
            }
            _ => None,
        })
    }

    fn service(&self, since: Time) -> Service {
        self.service_since(since)
    }

    fn disruption(&self) -> Option<Disruption> {
        self.disruption_so_far()
    }

    fn service_wording(&self) -> ServiceWording {
        let is_appointed = !self.timeline.protocol().failover_monitors().is_empty();
        ServiceWording::new(self.names.clone(), self.scenario.clients.len(), P::DESCRIPTOR.has_leaders, is_appointed)
    }

    fn stalls(&self) -> Vec<Stall> {
        let frontier = self.simulated_until();
        self.main_outages_until(frontier)
            .into_iter()
            .map(|it| Stall { from: it.from, to: it.to.unwrap_or(frontier), label: words::outage_label(&it) })
            .collect()
    }

    fn faults_behind(&self, obstacle: &Obstacle, at: Time) -> Vec<EventView> {
        self.faults_of(obstacle, at).into_iter().map(|fault| self.brief_event_view(fault)).collect()
    }

    fn is_large(&self) -> bool {
        let world = self.timeline.world();
        world.event_count() > EVENTS_MAX / 2 || world.payload_bytes() > PAYLOAD_BYTES_MAX as usize / 2
    }

    fn reader_actions(&self, from: Time, to: Time) -> Vec<EventView> {
        let actions = self.record().actions.iter().filter_map(|id| self.timeline.trace().get(*id));
        actions
            .filter(|event| (from..=to).contains(&event.at) && event.kind.initiator() == Some(Initiator::Reader))
            .filter(|event| !matches!(event.kind, sim::EventKind::Refused { .. }))
            .map(|event| self.event_view(event))
            .collect()
    }

    fn first_message_stopped_by(&self, fault: EventId, since: Time) -> Option<EventView> {
        let trace = self.timeline.trace();
        let target = trace.get(fault)?.process;
        let (event, from, to) = trace.between(since, self.cursor_time()).find_map(|event| match event.kind {
            sim::EventKind::Dropped { from, to, .. } if event.cause == Some(fault) => Some((event, from, to)),
            sim::EventKind::Queued { from, .. } if event.process == target && event.id > fault => {
                Some((event, from, target?))
            }
            _ => None,
        })?;
        let is_lost = matches!(event.kind, sim::EventKind::Dropped { .. });
        Some(EventView {
            text: words::describe_stopped_message(self.names.of(from), self.names.of(to), is_lost),
            ..self.event_view(event)
        })
    }

    fn describe_action(&self, action: &Action<Op>) -> Sentence {
        let Action::Request { to, op } = action else { return words::describe_action(&self.names, action) };
        words::ask(&self.names.of_target(to), &words::describe_request::<P>(&self.names, op))
    }

    fn supports(&self, op: &Op) -> bool {
        P::supports(op)
    }

    fn server_requests(&self) -> Vec<ServerRequests> {
        let (world, protocol) = (self.timeline.world(), self.timeline.protocol());
        self.servers().filter_map(|id| protocol.traffic().server_requests(id, world)).collect()
    }

    fn business_impact(&self, of: &ImpactQuery) -> BusinessImpact {
        self.compute_stakes(of)
    }

    fn handler_step(&self, message: sim::MsgId) -> Option<crate::view::sequence::Step> {
        self.timeline.protocol().figures().handler_step(&self.names, &self.timeline, message)
    }

    #[cfg(not(split))]
    fn all_steps(&self) -> Vec<crate::view::sequence::Step> {
        self.timeline.protocol().figures().all_steps(&self.names, &self.timeline)
    }

    fn sequence(&self) -> Option<crate::view::sequence::Sequence> {
        self.timeline.protocol().figures().sequence(&self.names, &self.timeline)
    }

    #[cfg(not(split))]
    fn liveness_goals(&self) -> Vec<crate::view::LivenessGoal> {
        self.timeline.protocol().figures().liveness_goals(self.timeline.world())
    }

    fn live_setting(&self, asked: ProcessId, key: &str) -> Option<String> {
        let world = self.timeline.world();
        self.timeline.protocol().live_settings().current_value(asked, key, &|who| world.process(who))
    }
}
