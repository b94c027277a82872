//! Illustrations: scenes that [`crate::scenes`] draws. The stage adds the buttons, the cuttable links and the
//! messages.

use core::cell::Cell;

use labs::{Drawing, Holdings};
use maud::{Html, html};
use model::View;
use model::view::{ClientView, NodeView};
use model::words::Voice;

use crate::canvas::line_path;
use crate::facts::LabFacts;
use crate::layout::{Arrangement, Layout, ProcessArea};
use crate::motion::{Cue, Sprite};
use crate::node::{self, NodeFlags};
use crate::number::Coord;
use crate::raw_html::RawHtml;
use crate::viewport::{LayoutKind, Viewport};
use crate::words;

/// A drawn scene.
pub struct Illustration {
    /// Where its machines and links are.
    pub arrangement: Arrangement,
    /// Everything but the links and the messages, as SVG.
    pub markup: String,
    /// The marks that it doesn't label, each with its meaning.
    pub legend_entries: Vec<(Html, String)>,
    /// Whether it has an axis with figures for the run's time.
    pub has_time_axis: bool,
    /// What it has left out of an animated picture.
    pub sprites: Vec<(Cue, Sprite)>,
    /// The continuation of its marks that end at the cursor.
    pub growth: Option<(Cue, Sprite)>,
    /// Whether something in it moves that is no sprite.
    pub needs_every_frame: bool,
    /// Always [`OVERLAY`].
    pub overlay: &'static Overlay,
}

/// The stage's functions for an illustration. They load with it, which keeps them out of the first chunk.
pub struct Overlay {
    /// Turns an arrangement into the stage's layout.
    pub arrange: fn(&View, Viewport, Arrangement) -> Layout,
    /// Draws a server's pressable area.
    pub server: fn(&NodeView, &Layout, ProcessArea, &str, NodeFlags, Voice<'_>) -> Html,
    /// Draws a client's pressable area.
    pub client: fn(&ClientView, ProcessArea, bool, Voice<'_>) -> Html,
}

pub(crate) static OVERLAY: Overlay =
    Overlay { arrange: Layout::from_arrangement, server: draw_server_button, client: draw_client_button };

/// Draws a lab's scene at its cursor.
pub type Illustrate = fn(&LabFacts<'_>, Viewport) -> Option<Illustration>;

thread_local! {
    /// Set once a scene's chunk has loaded.
    pub static ILLUSTRATE: Cell<Option<Illustrate>> = const { Cell::new(None) };
}

/// Returns a lab's illustration, if it has one and the code has loaded.
pub fn of(facts: &LabFacts<'_>, frame: Viewport) -> Option<Illustration> {
    ILLUSTRATE.get().filter(|_| facts.lesson_text.stake.has_scene())?(facts, frame)
}

/// Wraps a mark of an illustration for its legend.
pub(crate) fn draw_legend_symbol(symbol: &Html) -> Html {
    html! { svg.illustration.is-plain width="18" height="14" viewBox="-11 -9 22 18" aria-hidden="true" { (symbol) } }
}

/// Draws the scene beside the playground's map. It isn't interactive: the map has the buttons and the links.
pub fn draw_beside_map(facts: &LabFacts<'_>) -> Html {
    // Under load the map shows little, so the queues get as much room.
    let is_main = facts.lesson_text.stake.holdings == Some(Holdings::Scene(Drawing::Queue));
    let (usual, width, height) = match is_main {
        true if facts.viewport.is_narrow() => (Viewport::NARROW, 354, 230),
        true => (Viewport::WIDE, 560, 300),
        false => (Viewport::NARROW, 320, 280),
    };
    let frame = usual.with_layout(LayoutKind::Illustrated, width, height);
    html! {
        @if let Some(illustration) = ILLUSTRATE.get().and_then(|illustrate| illustrate(facts, frame)) {
            svg.table-svg.is-scene.is-main[is_main] viewBox={ "0 0 " (width) " " (height) } width=(width) height=(height) translate="no" aria-hidden="true" {
                @for route in illustration.arrangement.routes.iter().filter(|_| !illustration.arrangement.has_streams) {
                    path.link d=(line_path(route.from, route.to)) {}
                }
                (RawHtml(&illustration.markup))
            }
        }
    }
}

/// Draws the button that covers a server.
fn draw_server_button(
    view: &NodeView,
    layout: &Layout,
    body: ProcessArea,
    epoch_word: &str,
    shown: NodeFlags,
    voice: Voice<'_>,
) -> Html {
    let can_move = layout.moves_of(view.id).next().is_some();
    html! {
        g.node.can-move[can_move].is-selected[shown.selected].is-on-side[shown.on_side]
            data-node=(view.name) data-role=(node::role_attribute(view)) data-term=(view.epoch) data-process=(view.id.0)
            role="button" tabindex=(if shown.tab_stop { "0" } else { "-1" })
            aria-label=(words::node_accessible_name(view, epoch_word, voice)) aria-pressed=(if shown.selected { "true" } else { "false" })
            transform={ "translate(" (Coord(body.at.x)) " " (Coord(body.at.y)) ")" } {
            (draw_hit_area(body, shown.selected))
        }
    }
}

/// Draws the button that covers a client.
fn draw_client_button(view: &ClientView, body: ProcessArea, selected: bool, voice: Voice<'_>) -> Html {
    let live = crate::IS_IN_PAGE;
    html! {
        g.client data-client=(view.name) data-process=(view.id.0)
            role=[live.then_some("button")] tabindex=[live.then_some("-1")] aria-label=[live.then(|| words::client_accessible_name(view, voice))]
            aria-pressed=[live.then_some(if selected { "true" } else { "false" })]
            transform={ "translate(" (Coord(body.at.x)) " " (Coord(body.at.y)) ")" } {
            (draw_hit_area(body, selected))
        }
    }
}

fn draw_hit_area(body: ProcessArea, selected: bool) -> Html {
    let (x, y) = (body.half_size.x + 2.0, body.half_size.y + 2.0);
    html! {
        rect.hit.focus-ring x=(Coord(-x)) y=(Coord(-y)) width=(Coord(2.0 * x)) height=(Coord(2.0 * y)) rx="8" {}
        @if selected {
            @let (x, y) = (Coord(x + 3.0), Coord(y));
            path.select d={ "M-" (x) "-" (y) "m0 8v-8h8M" (x) "-" (y) "m0 8v-8h-8M" (x) " " (y) "m0-8v8h-8M-" (x) " " (y) "m0-8v8h8" } {}
        }
    }
}
