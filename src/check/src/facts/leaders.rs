//! Who leads, at the moment and over time.

use model::view::{NodeView, Role, RoleSpan};
use sim::{Span, Time};

use super::{Facts, Finding, Unit, at_least, sorted, told};
use crate::predicate::Part;

impl Facts {
    pub(super) fn leaders(&self) -> impl Iterator<Item = &NodeView> {
        self.view.nodes.iter().filter(|node| plays(node, Part::Leads))
    }

    /// The leader of the newest epoch that had one, if it leads still.
    pub(super) fn newest_leader(&self) -> Option<&NodeView> {
        let newest = self.led_epochs().last().copied()?;
        self.leaders().find(|node| node.epoch == newest)
    }

    /// The longest unbroken span for which the number of leaders was as `wanted`, against `lasting`.
    pub(super) fn lasted(&self, lasting: Span, words: &str, wanted: impl Fn(u32) -> bool) -> Finding {
        let spans = self.spans_where(wanted);
        // The earliest of the longest: `max_by_key` keeps the last, so go backwards.
        let longest = spans.into_iter().rev().max_by_key(|(from, to)| to.since(*from));
        let (length, found) = match longest {
            Some((from, to)) => {
                let length = to.since(from);
                (length, format!("{words} for {length} at the longest, from {from}"))
            }
            None => (Span::ZERO, format!("never {words}")),
        };
        at_least(Unit::Micros.meter(length.0, lasting.0), found)
    }

    /// The unbroken spans up to the moment in which the number of running leaders was as `wanted`, in order.
    pub(super) fn spans_where(&self, wanted: impl Fn(u32) -> bool) -> Vec<(Time, Time)> {
        let leads =
            |band: &&RoleSpan| band.status.is_up_or_paused() && band.role.decides_writes() && band.from < band.to;
        let mut turns: Vec<(Time, i32)> = self
            .story
            .server_lanes
            .iter()
            .flat_map(|lane| lane.role_spans.iter().filter(leads))
            .flat_map(|band| [(band.from, 1), (band.to, -1)])
            .collect();
        turns.push((self.at(), 0));
        let turns = sorted(turns);

        let mut spans = Vec::new();
        let (mut leaders, mut since, mut open) = (0_i32, Time::ZERO, None);
        for (at, change) in turns {
            // What held from `since` to `at` is known only now that time moves on.
            if at > since {
                let holds = wanted(u32::try_from(leaders).unwrap_or(0));
                match (holds, open) {
                    (true, None) => open = Some(since),
                    (false, Some(from)) => {
                        spans.push((from, since));
                        open = None;
                    }
                    _ => {}
                }
                since = at;
            }
            leaders += change;
        }
        if let Some(from) = open {
            spans.push((from, since));
        }
        spans
    }

    /// The epochs up to the moment that have had a leader, in ascending order.
    fn led_epochs(&self) -> Vec<u64> {
        let bands = self.story.server_lanes.iter().flat_map(|lane| &lane.role_spans);
        let mut epochs: Vec<u64> =
            bands.filter(|band| band.role.decides_writes() && band.status.is_up_or_paused()).map(|b| b.epoch).collect();
        epochs = sorted(epochs);
        epochs.dedup();
        epochs
    }

    pub(super) fn elections(&self, wanted: u32, holds: impl Fn(u64, u64) -> bool) -> Finding {
        let epochs = self.led_epochs();
        let had = epochs.len() as u64;
        let word = self.view.epoch_word;
        let found = match epochs.as_slice() {
            [] => format!("no {word} had a leader"),
            [one] => format!("only {word} {one} had a leader"),
            many => {
                let list: Vec<String> = many.iter().map(u64::to_string).collect();
                format!("{had} {word}s had a leader: {}", list.join(", "))
            }
        };
        Finding {
            progress: Some(Unit::Count.meter(had, u64::from(wanted))),
            ..told(holds(had, u64::from(wanted)), found)
        }
    }
}

pub(super) fn plays(node: &NodeView, part: Part) -> bool {
    let has_role = match part {
        Part::Follows => node.role == Role::Follower,
        Part::Asks => node.role == Role::Candidate,
        Part::Leads => node.role.decides_writes(),
    };
    node.status.is_up_or_paused() && has_role
}
