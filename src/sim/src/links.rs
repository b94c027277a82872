//! The state of all links: which there are, which of them are cut, and how each treats messages now.

use std::sync::Arc;

use crate::action::By;
use crate::id::{EventId, ProcessId};
use crate::network::{Change, Network, Quality};
use crate::time::Time;

/// A cut in force: what one act of cutting cut and nobody has mended since.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Cut {
    /// The event that made it.
    pub event: EventId,
    /// Since when.
    pub since: Time,
    /// Who cut.
    pub by: By,
    /// The sides, as meant by the act.
    pub sides: Vec<Vec<ProcessId>>,
    /// What is still cut of it, as (sender, receiver).
    pub links: Vec<(ProcessId, ProcessId)>,
}

/// When a process last sent something, and how many messages to each receiver in that moment.
#[derive(Clone, Debug, Default)]
struct LastSends {
    at: Time,
    counts: Vec<(ProcessId, u32)>,
}

impl LastSends {
    /// Counts a message. Returns how many went to its receiver before it in the same moment.
    #[inline]
    fn count(&mut self, to: ProcessId, at: Time) -> u32 {
        if self.at != at {
            self.at = at;
            self.counts.clear();
        }
        let Some((_, count)) = self.counts.iter_mut().find(|(receiver, _)| *receiver == to) else {
            self.counts.push((to, 1));
            return 0;
        };
        *count += 1;
        *count - 1
    }
}

/// What a message finds that is sent over a link.
pub(crate) struct Way<'a> {
    /// How many were sent over it before, in the same moment.
    pub(crate) nth: u32,
    /// The event that cut it, if it is cut.
    pub(crate) cut: Option<EventId>,
    /// How it treats messages now.
    pub(crate) quality: &'a Quality,
}

/// The state of all links. The tables grow with the square of the processes, so checkpoints share them.
#[derive(Clone, Debug)]
pub(crate) struct Links {
    population: u8,
    /// Whether each direction exists: one row a sender, one column a receiver.
    exists: Arc<Vec<bool>>,
    /// The event that cut each direction, in the same order. Empty until the first cut.
    cut_by: Arc<Vec<Option<EventId>>>,
    last_sends: Vec<LastSends>,
    cuts: Vec<Cut>,
    /// The quality of all links at first, but for `special_at_first`.
    common: Quality,
    special_at_first: Arc<Special>,
    special: Arc<Special>,
}

/// One direction of a link, as (sender, receiver).
pub(crate) type Direction = (ProcessId, ProcessId);

/// The links whose quality is not the common one, in order.
type Special = Vec<(Direction, Quality)>;

#[inline]
fn special_quality(special: &Special, link: Direction) -> Option<&Quality> {
    if special.is_empty() {
        return None;
    }
    let place = special.binary_search_by_key(&link, |&(link, _)| link).ok()?;
    Some(&special[place].1)
}

/// The qualities that a scenario's single links have.
fn special_at_first(network: &Network) -> Special {
    let mut special = Special::new();
    for &(from, to, change) in &network.links {
        let link = (from, to);
        match special.binary_search_by_key(&link, |&(link, _)| link) {
            Ok(place) => special[place].1 = special[place].1.with(change),
            Err(place) => special.insert(place, (link, network.quality.with(change))),
        }
    }
    special
}

impl Links {
    pub(crate) fn new(population: u8, network: &Network, linked: &dyn Fn(ProcessId, ProcessId) -> bool) -> Self {
        let ids = || (0..population).map(ProcessId);
        let links = ids().flat_map(|a| ids().map(move |b| (a, b)));
        let exists = Arc::new(links.map(|(a, b)| a != b && linked(a, b)).collect());
        let last_sends = vec![LastSends::default(); population.into()];
        let special = Arc::new(special_at_first(network));
        let (common, special_at_first) = (network.quality, Arc::clone(&special));
        Self {
            population,
            exists,
            cut_by: Arc::default(),
            last_sends,
            cuts: Vec::new(),
            common,
            special_at_first,
            special,
        }
    }

    pub(crate) fn population(&self) -> u8 {
        self.population
    }

    fn index(&self, from: ProcessId, to: ProcessId) -> usize {
        from.index() * usize::from(self.population) + to.index()
    }

    /// Whether there is a link, cut or whole.
    pub(crate) fn exists(&self, from: ProcessId, to: ProcessId) -> bool {
        from.0 < self.population && to.0 < self.population && self.exists[self.index(from, to)]
    }

    /// The event that cut this direction of a link, if it is cut.
    pub(crate) fn cut_by(&self, from: ProcessId, to: ProcessId) -> Option<EventId> {
        self.cut_by.get(self.index(from, to)).copied().flatten()
    }

    /// Whether every link is as it was at first.
    pub(crate) fn are_untouched(&self) -> bool {
        self.cuts.is_empty() && Arc::ptr_eq(&self.special, &self.special_at_first)
    }

    /// The cuts in force, oldest first.
    pub(crate) fn cuts(&self) -> &[Cut] {
        &self.cuts
    }

    /// Counts a message sent over a link, if there is one.
    #[inline]
    pub(crate) fn send(&mut self, from: ProcessId, to: ProcessId, at: Time) -> Option<Way<'_>> {
        if !self.exists(from, to) {
            return None;
        }
        let (nth, cut) = (self.last_sends[from.index()].count(to, at), self.cut_by(from, to));
        let quality = special_quality(&self.special, (from, to)).unwrap_or(&self.common);
        Some(Way { nth, cut, quality })
    }

    /// About how many bytes a clone takes.
    pub(crate) fn bytes(&self) -> usize {
        size_of_val(self.cut_by.as_slice())
            + self
                .last_sends
                .iter()
                .map(|sends| size_of_val(sends) + size_of_val(sends.counts.as_slice()))
                .sum::<usize>()
            + self.cuts.iter().map(|cut| size_of_val(cut.links.as_slice())).sum::<usize>()
    }

    /// How a link treats what is sent over it now.
    pub(crate) fn quality(&self, from: ProcessId, to: ProcessId) -> Quality {
        *special_quality(&self.special, (from, to)).unwrap_or(&self.common)
    }

    /// In what a link's quality is not as at first, if it was changed.
    pub(crate) fn shape_of(&self, link: Direction) -> Option<Change> {
        if Arc::ptr_eq(&self.special, &self.special_at_first) {
            return None;
        }
        let (first, now) = (self.changed(link, None), self.quality(link.0, link.1));
        let change = Change {
            latency: (now.latency != first.latency).then_some(now.latency),
            loss: (now.loss != first.loss).then_some(now.loss),
            duplication: (now.duplication != first.duplication).then_some(now.duplication),
            reordering: (now.reordering != first.reordering).then_some(now.reordering),
        };
        (change != Change::default()).then_some(change)
    }

    /// How a link would treat messages after a change.
    pub(crate) fn changed(&self, link: Direction, change: Option<Change>) -> Quality {
        match change {
            Some(change) => self.quality(link.0, link.1).with(change),
            None => *special_quality(&self.special_at_first, link).unwrap_or(&self.common),
        }
    }

    /// Changes how these links, which are in order, treat what is sent over them from now on.
    pub(crate) fn shape(&mut self, links: &[Direction], change: Option<Change>) {
        let mut special = Special::with_capacity(self.special.len() + links.len());
        let mut others = self.special.iter().peekable();
        for &link in links {
            while let Some(&other) = others.next_if(|&&(other, _)| other < link) {
                special.push(other);
            }
            others.next_if(|&&(other, _)| other == link);
            special.push((link, self.changed(link, change)));
        }
        special.extend(others);
        special.retain(|&(_, quality)| quality != self.common);
        self.special = Arc::new(special);
    }

    /// Cuts links that exist and are whole.
    pub(crate) fn cut(&mut self, cut: Cut) {
        Arc::make_mut(&mut self.cut_by).resize(self.exists.len(), None);
        for &(from, to) in &cut.links {
            debug_assert!(self.exists(from, to) && self.cut_by(from, to).is_none(), "only whole links are cut");
            let index = self.index(from, to);
            Arc::make_mut(&mut self.cut_by)[index] = Some(cut.event);
        }
        self.cuts.push(cut);
    }

    /// Mends links. A cut of which nothing is left is over.
    pub(crate) fn heal(&mut self, links: &[Direction]) {
        for &(from, to) in links {
            let index = self.index(from, to);
            Arc::make_mut(&mut self.cut_by)[index] = None;
        }
        for cut in &mut self.cuts {
            cut.links.retain(|&(from, to)| {
                self.cut_by[from.index() * usize::from(self.population) + to.index()] == Some(cut.event)
            });
        }
        self.cuts.retain(|cut| !cut.links.is_empty());
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn messages_are_counted_for_each_receiver_within_a_moment() {
        let mut sends = LastSends::default();
        let counts =
            [(1, 5), (2, 5), (1, 5), (1, 5), (1, 6), (2, 6)].map(|(to, at)| sends.count(ProcessId(to), Time(at)));
        assert_eq!(counts, [0, 0, 1, 2, 0, 0]);
    }
}
