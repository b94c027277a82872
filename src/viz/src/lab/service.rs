//! What a lab says about whether its system still works, and how *Why?* backs that up.

use labs::Stake;
use model::View;
use model::view::service::{Loss, Obstacle, Outage, Reason, Service, ServiceNews};
use model::view::{EventKind, EventView};
use model::words::{Sentence, ServiceWording, Topic, say};
use registry::Run;
use sim::{EventId, ProcessId, Time};

/// The most faults that *Why?* lists.
const FAULTS_MAX: usize = 5;

/// A run's service at its cursor.
#[derive(Clone, Debug)]
pub(crate) struct ServiceReport {
    pub(crate) service: Service,
    pub(crate) news: ServiceNews,
    pub(crate) now: Time,
}

/// What *Why?* shows beside a sentence.
#[derive(Clone, Debug)]
pub(crate) struct Explanation {
    /// The event that the button names.
    pub(crate) event: EventId,
    /// What led up to it, and the event itself. `None` if its own causes are the answer.
    pub(crate) steps: Option<Vec<EventView>>,
    /// What those have put in the service's way.
    pub(crate) reasons: Vec<Reason>,
}

impl Explanation {
    pub(crate) const fn of_event(event: EventId) -> Self {
        Self { event, steps: None, reasons: Vec::new() }
    }

    /// Returns `None` if there are no steps.
    pub(crate) fn of_steps(steps: Vec<EventView>) -> Option<Self> {
        Some(Self { event: steps.last()?.id, steps: Some(steps), reasons: Vec::new() })
    }
}

/// Returns the words for a lab's service. A scene without people doesn't label its clients `c1` and `c2`.
pub(crate) fn wording_for(run: &Run, view: &View, stake: &Stake) -> ServiceWording {
    let hides_clients = stake.has_scene() && stake.people.names.is_empty();
    let is_numbered = |name: &str| name.strip_prefix('c').is_some_and(|number| number.parse::<u8>().is_ok());
    let is_unnamed = |name: &str| is_numbered(name) && stake.people.phrases.get(Topic::Process, name).is_none();
    let anonymous: Vec<ProcessId> =
        view.clients.iter().filter(|client| hides_clients && is_unnamed(&client.name)).map(|it| it.id).collect();
    run.service_wording().with_anonymous(anonymous)
}

impl ServiceReport {
    /// Reports on the time from `since` on.
    pub(crate) fn of(run: &Run, since: Time) -> Option<Self> {
        let service = run.service(since);
        Some(Self { news: service.news(since)?, service, now: run.cursor_time() })
    }

    /// Whether anything is wrong now, or has been lost for good.
    pub(crate) fn is_troubled(&self) -> bool {
        self.news.fact.is_troubled() || self.service.confirmed_losses().next().is_some()
    }

    /// Says whether the system works, and then what it has lost.
    pub(crate) fn sentence(&self, wording: &ServiceWording) -> Sentence {
        let state = self.state(wording);
        self.losses(wording).map_or_else(|| state.clone(), |losses| say!("{state} {losses}"))
    }

    pub(crate) fn state(&self, wording: &ServiceWording) -> Sentence {
        say!("{news}.", news = wording.news(&self.news, self.now))
    }

    pub(crate) fn losses(&self, wording: &ServiceWording) -> Option<Sentence> {
        let losses = wording.losses(&self.service.confirmed_losses().collect::<Vec<&Loss>>())?;
        Some(say!("{losses}."))
    }

    /// Explains a lost write by the promise that this has broken, if it has broken one.
    pub(crate) fn explain_losses(&self, run: &Run) -> Option<Explanation> {
        self.service.confirmed_losses().next()?;
        run.brief_view().invariants.into_iter().find_map(|it| Some(Explanation::of_event(it.violation?.event)))
    }

    /// Lists the faults behind the trouble, and the event that ended it. A service that simply works needs no answer.
    pub(crate) fn explain_state(&self, run: &Run) -> Option<Explanation> {
        let failure = self.news.fact.seen.latest_failure.filter(|_| self.news.fact.is_troubled());
        let reasons = self.news.reasons(self.now);
        let mut events = faults_behind_all(run, &reasons);
        // A client may be stuck behind a leader that a fault has brought in, although nothing is broken between them.
        if events.is_empty() {
            let fact = &self.news.fact;
            let is_open = |it: &&Outage| (it.operation, it.client, it.to) == (fact.operation, fact.client, None);
            let mut earlier = Outage::reasons_of(&mut self.service.outages.iter().filter(is_open));
            events = faults_behind_all(run, &earlier);
            // A fault that has been repaired would be taken for one that lasts.
            for reason in &mut earlier {
                reason.at = self.now;
            }
            let in_force = faults_behind_all(run, &earlier);
            events.retain(|fault| in_force.iter().any(|other| other.id == fault.id));
        }
        let of_obstacle = reasons.first().and_then(|first| {
            events.drain(..events.len().saturating_sub(FAULTS_MAX));
            let last_fault = events.last()?.id;
            let end = self.news.past_outages.last().and_then(|outage| outage.ended_by).or(failure);
            let end = end.filter(|end| *end > last_fault).and_then(|end| run.event(end));
            // The election that ends an outage may have needed a repair.
            if let Some(election) = end.as_ref().filter(|end| end.kind == EventKind::RoleChange) {
                let mut meanwhile = run.notable_events(first.at, election.at).into_iter();
                events.extend(meanwhile.rfind(|it| it.kind == EventKind::FaultRepair && it.id > last_fault));
            }
            events.extend(end);
            Explanation::of_steps(events)
        });
        // What a forecast rests on may have nothing to do with an earlier failure.
        let of_failure = failure.filter(|_| !self.news.fact.is_forecast()).map(Explanation::of_event);
        of_obstacle.map(|explanation| Explanation { reasons, ..explanation }).or(of_failure)
    }
}

/// Returns the faults behind some reasons, each once and in order.
fn faults_behind_all(run: &Run, reasons: &[Reason]) -> Vec<EventView> {
    let mut all: Vec<EventView> = Vec::new();
    for Reason { obstacle, also_absent, at } in reasons {
        let own = run.faults_behind(obstacle, *at);
        // By themselves, the other absences would pass for the cause.
        let others = if own.is_empty() { &[] } else { &also_absent[..] };
        let of_others = others.iter().flat_map(|absence| run.faults_behind(&Obstacle::Dependency(*absence), *at));
        for fault in own.into_iter().chain(of_others) {
            if let Err(place) = all.binary_search_by_key(&fault.id, |other| other.id) {
                all.insert(place, fault);
            }
        }
    }
    all
}
