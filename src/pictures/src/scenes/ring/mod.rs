//! The scene that fits any protocol: servers in a line, on a ring, in a crowd or on the playground's map.
//!
//! [`crate::layout`] places the processes. This module draws each server, and what goes beside it.

mod areas;
mod label;
mod log;
pub mod queues;
mod server;
#[cfg(test)]
mod tests;

use maud::{Html, html};
use model::View;
use model::view::NodeView;
use model::words::Voice;

pub(crate) use self::server::{cue_timers, draw_crowd_timers, draw_server_mark};
use crate::canvas::fingerprint::{fingerprint, hash_point, hash_text};
use crate::canvas::{Canvas, Rect};
use crate::layout::Layout;
use crate::node::describe_faults;

/// The room beside each server, for its log or its queue.
#[derive(Default)]
pub(crate) struct RingScene {
    areas: Vec<Option<Rect>>,
    has_queues: bool,
}

impl RingScene {
    /// Leaves room for queues, or else for logs, or for neither.
    pub(crate) fn of(view: &View, layout: &Layout, has_queues: bool, shows_logs: bool) -> Self {
        let has_logs = shows_logs && layout.viewport.has_room_for_logs() && view.nodes.iter().any(|it| it.keeps_log);
        let areas = match () {
            () if !layout.has_ring() || !view.groups.is_empty() => Vec::new(),
            () if has_queues => areas::for_queues(layout),
            () if has_logs => areas::for_logs(layout),
            () => Vec::new(),
        };
        Self { areas, has_queues }
    }

    fn area(&self, node: &NodeView) -> Option<Rect> {
        *self.areas.get(node.id.index())?
    }

    /// Hashes what [`Self::draw_details`] shows.
    pub(crate) fn details_fingerprint(&self, node: &NodeView, layout: &Layout) -> u64 {
        fingerprint(&[
            self.area(node).map_or(0, |area| hash_point(area.centre()) ^ log::fingerprint_of(node)),
            hash_text(&node.name),
            hash_text(&label::status_text(node, layout, Voice::DEFAULT)),
            hash_text(&describe_faults(node)),
            hash_point(layout.position(node.id)),
            layout.ring_radius.to_bits().into(),
        ])
    }

    /// Draws a server's label and the end of its log, and keeps the room for its queue free.
    pub(crate) fn draw_details(&self, node: &NodeView, layout: &Layout, canvas: &mut Canvas, voice: Voice<'_>) -> Html {
        label::add_server_label(node, layout, canvas, voice);
        let area = self.area(node);
        if let Some(area) = area {
            canvas.reserve(area);
        }
        html! { g.strip { @if let Some(area) = area.filter(|_| !self.has_queues) { (log::draw_log(node, area, canvas)) } } }
    }
}
