//! The causes of elections, timeouts and heartbeats, in any implementation of Raft.

use model::headline::Causes;
use model::past::PastEvents;
use model::protocol_view::{ProtocolView, TimelineChange};
use model::view::{CauseLink, Role};
use sim::{DropReason, Event, EventId, EventKind as Kind, MsgOf, NoteOf, ProcessId, Time};

/// The meaning of a protocol's notes and messages for its elections.
pub trait ElectionEvents: ProtocolView {
    /// Returns the last leader that a server knew, if the note starts its campaign.
    fn lost_leader(note: &NoteOf<Self>) -> Option<ProcessId>;

    /// Returns the server that may time out if this message doesn't arrive.
    fn waiting_server(message: &MsgOf<Self>, from: ProcessId, to: ProcessId) -> Option<ProcessId>;
}

fn takes_role<P: ElectionEvents>(event: &Event<P>, role: Role) -> bool {
    let (Some(who), Kind::Noted(note)) = (event.process, &event.kind) else { return false };
    matches!(P::timeline_change(who, note), Some(TimelineChange::RoleChanged(taken, _)) if taken == role)
}

/// Returns the votes before an event, newest first, back to the candidacy that asked for them.
pub fn votes_and_candidacy<P: ElectionEvents>(
    past: &PastEvents<'_, P>,
    won: &Event<P>,
    is_vote: impl Fn(&Event<P>) -> bool,
    is_candidacy: impl Fn(&Event<P>) -> bool,
) -> Causes {
    let mut events: Vec<(CauseLink, EventId)> = Vec::new();
    for event in past.events_before(won.id) {
        if is_vote(event) {
            let because = if events.is_empty() { CauseLink::VoteReceived } else { CauseLink::AlsoCausedBy };
            events.push((because, event.id));
        } else if is_candidacy(event) {
            let because = if events.is_empty() { CauseLink::VoteReceived } else { CauseLink::VotesRequestedBy };
            events.push((because, event.id));
            return Causes { events, has_deeper_causes: true };
        }
    }
    Causes { events, has_deeper_causes: false }
}

/// Traces a heartbeat back to the leader's election.
pub fn why_heartbeat<P: ElectionEvents>(past: &PastEvents<'_, P>, fired: &Event<P>, who: ProcessId) -> Causes {
    let leads = |event: &&Event<P>| event.process == Some(who) && takes_role(event, Role::Leader);
    let elected = past.events_before(fired.id).find(leads);
    elected.map_or_else(Causes::none, |event| Causes::root_cause(CauseLink::LeaderSince(event.at), event.id))
}

/// The interval in which a timer ran.
struct Silence<'p, 'a, P: ElectionEvents> {
    past: &'p PastEvents<'a, P>,
    fired: &'p Event<P>,
    /// The timer's owner.
    who: ProcessId,
    /// The time it was set.
    since: Time,
}

/// Explains why no leader's messages or votes arrived while an election timer ran. Deliberate faults come before random
/// loss, and faults on single messages before general slowdowns. Failing those, the cause is a failed candidacy, or
/// else the event that set the timer.
pub fn why_silent<P: ElectionEvents>(
    past: &PastEvents<'_, P>,
    fired: &Event<P>,
    who: ProcessId,
    since: Time,
) -> Causes {
    let silence = Silence { past, fired, who, since };
    let leader = silence.leader();
    let heard = CauseLink::NothingHeardSince(since);
    let deliberate = |loss: DropReason, from: ProcessId| match loss {
        DropReason::CutInFlight | DropReason::SentIntoCut | DropReason::Injected(_) => true,
        DropReason::ReceiverDown | DropReason::InboxFull => from == who,
        DropReason::Random | DropReason::NoLink => false,
    };
    if let Some(lost) = silence.lost(deliberate) {
        return Causes::intermediate_cause(heard, lost);
    }
    if let Some(stop) = leader.and_then(|leader| past.active_crash_or_pause(leader, fired.id)) {
        return Causes::root_cause(heard, stop.id);
    }
    if let Some(held) = silence.delayed() {
        return Causes::root_cause(heard, held);
    }
    if let Some(lost) = silence.lost(|loss, _| loss == DropReason::Random) {
        return Causes::root_cause(heard, lost);
    }
    if let Some((because, act)) =
        leader.and_then(|leader| silence.past.slowdown_between(leader, silence.who, silence.fired.id))
    {
        return Causes::root_cause(because, act);
    }
    match (silence.candidacy(), fired.cause) {
        (Some(candidacy), _) => Causes::intermediate_cause(CauseLink::AttemptFailed(since), candidacy),
        (None, Some(set_by)) => Causes::root_cause(CauseLink::TimerSetBy, set_by),
        (None, None) => Causes::none(),
    }
}

impl<P: ElectionEvents> Silence<'_, '_, P> {
    /// The last leader the server knew.
    fn leader(&self) -> Option<ProcessId> {
        self.past.trace.between(self.fired.at, self.fired.at).find_map(|event| match event.kind {
            Kind::Noted(ref note) if event.cause == Some(self.fired.id) => P::lost_leader(note),
            _ => None,
        })
    }

    /// The first message lost in this way that would have kept the server from campaigning: its leader's, a vote
    /// for it, or its request for one.
    fn lost(&self, in_this_way: impl Fn(DropReason, ProcessId) -> bool) -> Option<EventId> {
        let lost = |event: &&Event<P>| match &event.kind {
            Kind::Dropped { from, to, sent, reason, .. } => {
                in_this_way(*reason, *from) && self.wants(*sent, *from, *to)
            }
            _ => false,
        };
        self.past.events_since(self.since, self.fired).find(lost).map(|event| event.id)
    }

    fn wants(&self, sent: EventId, from: ProcessId, to: ProcessId) -> bool {
        self.past.sent_message(sent).is_some_and(|message| P::waiting_server(message, from, to) == Some(self.who))
    }

    /// The first such message that was deliberately delayed.
    fn delayed(&self) -> Option<EventId> {
        let held = |event: &&Event<P>| match event.kind {
            Kind::Delayed { sent, .. } => match self.past.trace.get(sent).map(|sent| (sent.process, &sent.kind)) {
                Some((Some(from), Kind::Sent { to, .. })) => self.wants(sent, from, *to),
                _ => false,
            },
            _ => false,
        };
        self.past.events_since(self.since, self.fired).find(held).map(|event| event.id)
    }

    /// The server's own candidacy that began when the timer was set, and whose votes were split.
    fn candidacy(&self) -> Option<EventId> {
        let root = self.fired.cause?;
        let asked = |event: &&Event<P>| event.cause == Some(root) && takes_role(event, Role::Candidate);
        let mut step = self.past.trace.between(self.since, self.since).filter(|event| event.id > root);
        step.find(asked).map(|event| event.id)
    }
}
