//! The layers of the stage, and the items that every kind of picture has.

use maud::Html;
use model::view::LostMessageView;

use super::Picture;
use super::links::{draw_link, link_keys};
use crate::canvas::Canvas;
use crate::canvas::fingerprint::hash_point;
use crate::message;

/// One layer of the drawing.
pub struct Layer {
    /// Its CSS class.
    pub name: &'static str,
    /// Returns each item's key and fingerprint.
    pub keyed_items: fn(&Picture) -> Vec<(u32, u64)>,
    /// Draws the item at an index in that list, as one element. The canvas takes its bounds and its labels.
    pub draw: fn(&Picture, usize, &mut Canvas) -> Html,
}

/// A picture's layers, bottom first. All pictures have the same names in the same order. Messages are drawn just above
/// the nodes, or on a ring below all processes, so that their words hide no name.
pub type Layers = [Layer; 9];

/// The index of the streams in [`Layers`].
pub const STREAMS_LAYER: usize = 3;
/// The index of the logs, or of an illustration.
pub(super) const LOGS_LAYER: usize = 4;
/// The index of the clients.
pub(super) const CLIENTS_LAYER: usize = 5;
/// The index of the nodes.
pub const NODES_LAYER: usize = 6;

impl Layer {
    pub(super) const LINKS: Self = Self { name: "links", keyed_items: link_keys, draw: draw_link };
    pub(super) const LOSSES: Self = Self { name: "losses", keyed_items: lost_message_keys, draw: draw_lost_message };

    pub(super) const fn empty(name: &'static str) -> Self {
        Self { name, keyed_items: |_| Vec::new(), draw: |_, _, _| Html::default() }
    }
}

fn lost_message_keys(pic: &Picture) -> Vec<(u32, u64)> {
    let of = |l: &LostMessageView| (l.message.id.0, hash_point(pic.layout.loss_point(&l.message, l.at)));
    pic.visible_lost_messages().map(of).collect()
}

fn draw_lost_message(pic: &Picture, nth: usize, _canvas: &mut Canvas) -> Html {
    pic.visible_lost_messages().nth(nth).map_or_else(Html::default, |loss| message::draw_lost(loss, &pic.layout))
}
