//! A node's list of members, and the rules by which updates change it (SWIM §4.2).

use std::sync::Arc;

use model::collections::members::Members;
use model::view::scene::Belief;
use sim::{ProcessId, Span, Time};

use super::Node;
use super::probe::Probe;
use crate::update::{Status, Update};
use crate::{Ctx, Note, Timer};

/// A line of the list.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Entry {
    pub status: Status,
    /// The time of the latest change of belief, on this node's clock.
    pub since: Time,
}

/// A change to the list, for the monitor.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Change {
    pub update: Update,
    pub old: Status,
    /// The time for which the old belief was held.
    pub old_age: Span,
    pub is_hearsay: bool,
}

/// A suspect, with the nodes that suspect it independently.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Suspicion {
    node: ProcessId,
    accusers: Members,
    deadline: Time,
}

impl Node {
    /// Applies an update if it is news, and passes it on. Hearsay is what it hasn't found out itself.
    pub(crate) fn apply(&mut self, update: Update, is_hearsay: bool, ctx: &mut Ctx<'_>) {
        let (new, old) = (update.status, self.status_of(update.node));
        if update.node == self.id {
            if new > old {
                self.refute(update, ctx);
            }
            return;
        }
        let is_current = new.incarnation >= old.incarnation;
        let is_news = match (new.belief, old.belief) {
            (Belief::Suspect, Belief::Suspect) if is_current => return self.confirm(update, ctx),
            _ if self.config.broken_rules.ignore_incarnations => new.belief != old.belief,
            (Belief::Alive, _) => new.incarnation > old.incarnation,
            _ => is_current && new.belief > old.belief,
        };
        if is_news {
            self.record(update, is_hearsay, ctx);
        }
    }

    /// Merges another node's list. Its dead members only become suspects, so that they can still object.
    pub(crate) fn merge_list(&mut self, from: ProcessId, list: &[Status], ctx: &mut Ctx<'_>) {
        for (node, theirs) in (0..=u8::MAX).map(ProcessId).zip(list) {
            let status = Status { belief: theirs.belief.min(Belief::Suspect), ..*theirs };
            let origin = if node == self.id { from } else { self.id };
            self.apply(Update { node, status, origin }, true, ctx);
        }
    }

    /// Acts on a probe that has failed.
    pub(crate) fn accuse(&mut self, probe: &Probe, ctx: &mut Ctx<'_>) {
        let Probe { target: node, incarnation, began, .. } = *probe;
        let known = self.status_of(node);
        if known.incarnation > incarnation || known.belief == Belief::Dead {
            return;
        }
        ctx.note(Note::Suspects(node));
        self.accused_this_step = Some((node, ctx.clock().since(began)));
        if self.config.broken_rules.skip_suspicion {
            return self.declare_dead(node, Span::ZERO, ctx);
        }
        let status = Status { incarnation, belief: Belief::Suspect };
        self.apply(Update { node, status, origin: self.id }, false, ctx);
    }

    /// Declares dead the suspects whose time has run out.
    pub(crate) fn expire_suspicions(&mut self, ctx: &mut Ctx<'_>) {
        while let Some(&Suspicion { node, .. }) = self.suspicions.iter().find(|it| it.deadline <= ctx.clock()) {
            self.declare_dead(node, ctx.clock().since(self.list[node.index()].since), ctx);
        }
        self.set_suspicion_timer(ctx);
    }

    fn declare_dead(&mut self, node: ProcessId, after: Span, ctx: &mut Ctx<'_>) {
        ctx.note(Note::DeclaresDead { node, after });
        let status = Status { belief: Belief::Dead, ..self.status_of(node) };
        self.record(Update { node, status, origin: self.id }, false, ctx);
    }

    /// Answers an accusation, or an incarnation from before a restart, with a higher incarnation.
    fn refute(&mut self, heard: Update, ctx: &mut Ctx<'_>) {
        let incarnation = heard.status.incarnation + 1;
        if heard.status.belief != Belief::Alive {
            let was_declared_dead = heard.status.belief == Belief::Dead;
            ctx.note(Note::Refutes { accuser: heard.origin, was_declared_dead, incarnation });
        }
        self.adjust_health_score(1);
        let status = Status { incarnation, belief: Belief::Alive };
        self.record(Update { node: self.id, status, origin: self.id }, false, ctx);
    }

    /// Shortens a suspicion that another node shares, and passes that on (Lifeguard's dynamic suspicion).
    fn confirm(&mut self, update: Update, ctx: &mut Ctx<'_>) {
        let (count, since) = (self.node_count(), self.list[update.node.index()].since);
        let Some(suspicion) = self.suspicions.iter_mut().find(|it| it.node == update.node) else { return };
        let confirmations = u32::from(suspicion.accusers.len());
        if suspicion.accusers.contains(update.origin) || confirmations > self.config.expected_confirmations(count) {
            return;
        }
        suspicion.accusers = suspicion.accusers.with(update.origin);
        suspicion.deadline = since + self.config.suspicion_timeout(count, confirmations);
        self.set_suspicion_timer(ctx);
        self.broadcast(update, ctx);
    }

    fn record(&mut self, update: Update, is_hearsay: bool, ctx: &mut Ctx<'_>) {
        let (Update { node, status, origin }, now) = (update, ctx.clock());
        let old = core::mem::replace(&mut Arc::make_mut(&mut self.list)[node.index()], Entry { status, since: now });
        self.changes_this_step.push(Change { update, old: old.status, old_age: now.since(old.since), is_hearsay });
        self.suspicions.retain(|suspicion| suspicion.node != node);
        if status.belief == Belief::Suspect {
            let deadline = now + self.config.suspicion_timeout(self.node_count(), 0);
            self.suspicions.push(Suspicion { node, accusers: Members::EMPTY.with(origin), deadline });
        }
        self.set_suspicion_timer(ctx);
        self.broadcast(update, ctx);
    }

    fn set_suspicion_timer(&self, ctx: &mut Ctx<'_>) {
        match self.suspicions.iter().map(|suspicion| suspicion.deadline).min() {
            Some(deadline) => ctx.set_timer(Timer::Suspicion, deadline.since(ctx.clock())),
            None => ctx.cancel_timer(Timer::Suspicion),
        }
    }
}
