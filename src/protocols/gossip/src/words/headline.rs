//! Headlines for [`model::headline`].

use model::headline::{Headline, Narrate, Narration, NarrationContext, first_fitting_text, format_span};
use model::words::{Describe as _, count_with_noun};
use sim::{Event, EventKind, Initiator, Span, Time, World};

use crate::view::clusters;
use crate::{Gossip, Note, Violation};

type Context<'a> = NarrationContext<'a, Gossip>;

impl Narrate for Gossip {
    fn narrate_note(context: &Context<'_>, event: &Event<Self>, note: &Note) -> Option<Narration> {
        let me = context.name(event.process?);
        match *note {
            Note::Suspects(node) => {
                Narration::intermediate(format!("{me} gets no ack from {}, so it suspects it.", context.name(node)))
            }
            Note::DeclaresDead { node, after: Span::ZERO } => Narration::turning_point(format!(
                "{me} gets no ack from {}, and declares it dead at once.",
                context.name(node)
            )),
            Note::DeclaresDead { node, .. } => Narration::turning_point(format!(
                "{me} has seen no refutation from {}, so it declares it dead.",
                context.name(node)
            )),
            Note::Refutes { incarnation, .. } => Narration::intermediate(format!(
                "{me} hears that it is accused, and announces incarnation {incarnation}."
            )),
            Note::Reconnected(peer) => {
                Narration::turning_point(format!("{me} reaches {}, and the two exchange lists.", context.name(peer)))
            }
            Note::StallBegins => Narration::turning_point(format!("{me} stalls, but its timers keep running."))
                .map(Narration::hide_why_button),
            Note::StallEnds { .. } => {
                let latest = context.latest_note(event, |by, note| {
                    Some(by) == event.process
                        && matches!(note, Note::StallBegins | Note::Suspects(_) | Note::DeclaresDead { .. })
                })?;
                Narration::turning_point(match latest.kind {
                    EventKind::Noted(Note::StallBegins) => {
                        format!("{me} catches up, and has accused nobody meanwhile.")
                    }
                    _ => format!("{me} catches up, and its accusations go out."),
                })
            }
            Note::ProbesIndirectly { .. } | Note::Reconnects(_) => None,
        }
    }

    fn narrate_violation(context: &Context<'_>, _at: Time, violation: &Violation) -> String {
        first_fitting_text([
            Self::describe_violation(context.names, violation) + ".",
            format!(
                "{} replaces news of {} with older news.",
                context.name(violation.observer),
                context.name(violation.subject)
            ),
        ])
    }

    /// The sides of a partition are too large to name.
    fn narrate_fault(context: &Context<'_>, event: &Event<Self>) -> Option<String> {
        let EventKind::Cut { by, sides, links } = &event.kind else { return None };
        let ([one, other], &(sender, _)) = (&sides[..], links.first()?) else { return None };
        let (senders, receivers) = if one.contains(&sender) { (one, other) } else { (other, one) };
        let is_one_way = links.iter().all(|(from, _)| senders.contains(from));
        let all = context.protocol.node_count;
        let [from, to] = [senders, receivers].map(|side| side.iter().filter(|id| id.0 < all).count());
        let others = |count| {
            if from + to == usize::from(all) { format!("the other {count}") } else { format!("{count} others") }
        };
        let (few, many) = (from.min(to), others(from.max(to)));
        (few > 1).then(|| match (by, is_one_way) {
            (Initiator::Reader, true) => format!("You cut one direction: {to} nodes no longer hear {}.", others(from)),
            (Initiator::Lesson, true) => format!("One direction is cut: {to} nodes no longer hear {}.", others(from)),
            (Initiator::Reader, false) => format!("You cut {few} nodes off from {many}."),
            (Initiator::Lesson, false) => format!("{few} nodes are cut off from {many}."),
        })
    }

    fn narrate_first_event(_scene: &Context<'_>, event: &Event<Self>) -> Option<Narration> {
        matches!(event.kind, EventKind::TimerFired { .. })
            .then(|| Narration::routine("Each node probes one other at a time, and all of them answer."))?
    }

    fn summarize(context: &Context<'_>, world: &World<Self>, headline: &Headline, is_stale: bool) -> Option<String> {
        if !is_stale || headline.violated_invariant.is_some() {
            return None;
        }
        let (stats, groups) = (&world.monitor().stats, clusters(context.protocol, world).len());
        let accused = stats.wrongly_accused_by.iter().flatten().count() as u64;
        if groups > 1 {
            return Some(format!("There are {groups} clusters, and each has declared the other nodes dead."));
        }
        if let Some((crash, known_at)) = stats.crash().and_then(|crash| Some((crash, crash.known_at?)))
            && groups == 1
            && stats.count_unaware() == 0
        {
            let (node, taken) = (context.name(crash.node), format_span(known_at.since(crash.at)));
            if known_at == crash.at {
                return Some(format!("Every healthy node had declared {node} dead before it crashed."));
            }
            return Some(format!("It took {taken} for every healthy node to learn that {node} had crashed."));
        }
        (accused > 0 && stats.crash().is_none() && world.cuts().is_empty())
            .then(|| format!("So far, the cluster has declared {} dead.", count_with_noun(accused, "healthy node")))
    }
}
