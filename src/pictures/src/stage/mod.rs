//! The picture of the cluster at the cursor: links, cuts, nodes, logs, messages and clients.
//!
//! It is drawn in layers, each a list of items. An item has a key that identifies it and a fingerprint, and its markup
//! is built only when the fingerprint changes. A poster draws all items at once.

mod cuts;
mod groups;
mod illustrated;
mod items;
mod layers;
mod links;
mod moving;
mod network;
mod sides;
#[cfg(test)]
mod tests;

use std::sync::Arc;

use labs::{Drawing, Lab, People, Size, Stake};
use maud::{Html, html};
use model::system::ReplicatedData;
use model::view::{ClientView, NodeView, REPLICAS_MAX};
use model::words::Voice;
use registry::Scenario;
use sim::{ProcessId, Span, Time};

pub use self::items::DrawnItems;
use self::layers::{CLIENTS_LAYER, LOGS_LAYER};
pub use self::layers::{Layer, Layers, NODES_LAYER, STREAMS_LAYER};
use self::links::unbatched_link_indexes;
pub use self::network::{draw_rows_without_network, draw_static_stage, install_network};
pub use self::sides::describe_availability;
use crate::canvas::AnchorMemory;
use crate::canvas::fingerprint::hash_text;
use crate::client::Person;
use crate::facts::LabFacts;
use crate::illustration::{self, Illustration, Overlay};
use crate::layout::{Layout, LinkGeometry, MAP_ARRANGEMENT, ProcessArea};
use crate::motion::{Cue, CueSink, Sprite};
use crate::number::Coord;
use crate::raw_html::RawHtml;
use crate::scenes::replicas::ReplicaScene;
use crate::scenes::ring::{RingScene, queues};
use crate::snapshot::{Selection, Snapshot};
use crate::viewport::{LayoutKind, Viewport};
use crate::{node, words};

/// The input for drawing the stage, derived from the snapshot, selection, picked sides and viewport.
pub struct Picture {
    pub snapshot: Arc<Snapshot>,
    /// The layout.
    pub layout: Arc<Layout>,
    /// Those of an illustration, or of the ring and the rows.
    pub layers: &'static Layers,
    /// The aligned logs, if the layout has rows.
    replicas: Option<ReplicaScene>,
    /// The illustration's markup and overlay, if the lab has one.
    illustration: Option<(String, &'static Overlay)>,
    /// The illustration's own sprites.
    sprites: Vec<(Cue, Sprite)>,
    /// The continuation of the illustration's marks that end at the cursor.
    pub growth: Option<(Cue, Sprite)>,
    /// Cues all sprites but those of the stage's messages.
    cue_own_sprites: fn(&Self, CueSink<'_>),
    /// Draws what moves, if it is a crowd.
    draw_crowd: Option<fn(&Self, Time) -> Html>,
    /// Whether it leaves out what only moves.
    pub is_animated: bool,
    /// Whether something moves that is no sprite, so that a playing lab has to draw it in every frame.
    pub needs_every_frame: bool,
    reduces_motion: bool,
    is_hero: bool,
    names: Vec<String>,
    named_clients: People,
    ring: RingScene,
    /// Whether the story is about one key.
    one_key: bool,
    min_visible_wait: Span,
    pub selection: Selection,
    selected: Option<ProcessId>,
    sides: Option<Vec<Vec<ProcessId>>>,
    /// Whether the reader may cut.
    pub can_cut: bool,
    /// Indexes into `layout.links` of the links with their own elements. A crowd batches the rest.
    individual_links: Vec<usize>,
    batched_links_fingerprint: u64,
}

impl Picture {
    /// Builds the picture for a viewport. It reuses the layout of `last` if that is unchanged, as it usually is.
    pub fn of(facts: &LabFacts<'_>, frame: Viewport, last: Option<&Self>) -> Self {
        let frame = frame.inviting_cut(facts.invites_cut);
        let Some(Illustration { arrangement, markup, overlay, sprites, growth, needs_every_frame, .. }) =
            illustration::of(facts, frame)
        else {
            return (network::loaded().picture)(facts, frame, last);
        };
        let layout = Arc::new((overlay.arrange)(&facts.snapshot.view, frame, arrangement));
        let empty = Self::empty(facts, layout, &illustrated::LAYERS, None);
        Self { illustration: Some((markup, overlay)), sprites, growth, needs_every_frame, ..empty }
    }

    /// Builds a picture with neither an illustration, a ring nor rows. `same` is the last one, if it had this layout.
    fn empty(facts: &LabFacts<'_>, layout: Arc<Layout>, layers: &'static Layers, same: Option<&Self>) -> Self {
        // Reuse the last result, because a crowd has thousands of links.
        let (individual_links, batched_links_fingerprint) =
            same.filter(|last| last.selection == facts.selection).map_or_else(
                || unbatched_link_indexes(&layout, facts.selection),
                |last| (last.individual_links.clone(), last.batched_links_fingerprint),
            );
        Self {
            snapshot: Arc::clone(&facts.snapshot),
            layout,
            layers,
            replicas: None,
            illustration: None,
            sprites: Vec::new(),
            growth: None,
            cue_own_sprites: illustrated::cue_sprites,
            draw_crowd: None,
            is_animated: facts.is_animated,
            needs_every_frame: false,
            reduces_motion: facts.reduces_motion,
            is_hero: facts.lab.size == Size::Hero,
            names: words::process_names(&facts.snapshot.view),
            named_clients: facts.lesson_text.stake.people.clone(),
            ring: RingScene::default(),
            one_key: facts.lesson_text.stake.copies_key().is_some(),
            min_visible_wait: min_visible_wait(facts),
            selection: facts.selection,
            selected: facts.selected_process(),
            sides: facts.picked_sides.clone(),
            can_cut: facts.allows_cuts(),
            individual_links,
            batched_links_fingerprint,
        }
    }

    /// Returns the servers that are neither hidden nor omitted by the illustration.
    fn visible_servers(&self) -> impl Iterator<Item = &NodeView> {
        self.snapshot
            .view
            .nodes
            .iter()
            .filter(|node| !node.hidden && self.process_area(node.id) != Some(ProcessArea::default()))
    }

    pub fn accessible_name(&self) -> String {
        words::stage_accessible_name(&self.snapshot.view, self.visible_servers().count(), self.voice())
    }

    pub fn voice(&self) -> Voice<'_> {
        self.named_clients.voice()
    }

    /// Hashes the operation that a client is waiting for.
    fn pending_op_fingerprint(&self, client: &ClientView) -> u64 {
        client.pending_op.as_ref().map_or(0, |op| hash_text(&self.voice().label(&op.label)) ^ op.since.0)
    }

    /// Returns the clients that the illustration doesn't omit.
    fn visible_clients(&self) -> impl Iterator<Item = &ClientView> {
        self.snapshot.view.clients.iter().filter(|client| self.process_area(client.id) != Some(ProcessArea::default()))
    }

    /// Returns the servers that get a label. A crowd has room for none.
    fn labelled_servers(&self) -> impl Iterator<Item = &NodeView> {
        self.visible_servers().filter(|_| !self.layout.is_crowd())
    }

    /// Returns the messages in flight that the illustration doesn't omit.
    pub fn visible_messages(&self) -> impl Iterator<Item = &model::view::MessageView> {
        self.snapshot.view.messages.iter().filter(|message| self.layout.shows_message(message))
    }

    /// Returns the lost messages to draw. Streams show their own losses.
    fn visible_lost_messages(&self) -> impl Iterator<Item = &model::view::LostMessageView> {
        let has_streams = self.layout.arrangement.as_ref().is_some_and(|it| it.has_streams);
        self.snapshot
            .view
            .lost_messages
            .iter()
            .filter(move |loss| !has_streams && self.layout.shows_message(&loss.message))
    }

    fn is_message_selected(&self, message: &model::view::MessageView) -> bool {
        self.selection == Selection::Message(message.id)
    }

    /// Returns the classes by which the marks' styles tell one kind of picture from another.
    pub fn style_classes(&self) -> String {
        let (layout, arrangement) = (&self.layout, self.layout.arrangement.as_ref());
        let classes = [
            ("is-rows", self.replicas.is_some()),
            ("is-illustrated", self.illustration.is_some()),
            ("has-streams", arrangement.is_some_and(|it| it.has_streams)),
            ("is-narrow", layout.viewport.is_narrow()),
            ("has-quiet-links", arrangement.is_some_and(|it| it.has_quiet_links)),
            ("is-ring", layout.has_ring()),
            ("is-crowd", layout.is_crowd()),
            ("has-people", !self.named_clients.names.is_empty()),
        ];
        classes.iter().filter(|(_, applies)| *applies).map(|(class, _)| *class).collect::<Vec<_>>().join(" ")
    }

    /// Draws the whole picture, with `which` as an extra class.
    pub fn draw_svg(&self, which: &str) -> Html {
        self.draw_svg_of(&DrawnItems::of(self, &DrawnItems::default(), &mut AnchorMemory::default()), which)
    }

    /// The same, from items that are already drawn.
    pub fn draw_svg_of(&self, drawn: &DrawnItems, which: &str) -> Html {
        let (width, height) = self.layout.viewport.size();
        let below_messages = if self.layout.has_ring() { LOGS_LAYER } else { NODES_LAYER };
        // Screen readers get only the focusable layers. A poster's clients aren't focusable.
        let is_told = |nth: usize| nth == NODES_LAYER || (nth == CLIENTS_LAYER && crate::IS_IN_PAGE);
        html! {
            svg.stage-svg.(which).(self.style_classes()).can-cut[self.can_cut] translate="no" viewBox={ "0 0 " (Coord(width)) " " (Coord(height)) } width=(Coord(width)) height=(Coord(height))
                role="group" aria-label=(self.accessible_name()) {
                @for (i, l) in self.layers.iter().enumerate() {
                    g.(l.name) aria-hidden=[(!is_told(i)).then_some("true")] { @for item in &drawn.layers[i] { (RawHtml(&item.markup)) } }
                    @if i == below_messages {
                        g.msgs.arrows[self.layout.is_crowd()] aria-hidden="true" { (self.draw_still_messages()) }
                    }
                }
                g.labels aria-hidden="true" { @for label in drawn.labels.iter() { (RawHtml(&label.markup)) } }
                @if self.illustration.is_some() { path.ghost aria-hidden="true" {} }
                path.blade aria-hidden="true" {}
            }
        }
    }

    fn person<'a>(&'a self, client: &'a ClientView) -> Person<'a> {
        Person::of(client, &self.named_clients, self.snapshot.view.at, self.min_visible_wait)
    }

    /// Returns a process's area, if an illustration has placed it.
    fn process_area(&self, id: ProcessId) -> Option<ProcessArea> {
        self.layout.arrangement.as_ref()?.bodies.get(id.index()).copied()
    }

    fn picked_side_index(&self, id: ProcessId) -> Option<usize> {
        self.sides.iter().flatten().position(|side| side.contains(&id))
    }

    /// Whether a cut link is drawn as two stubs. Without a cut line, that makes the working links stand out.
    fn is_drawn_as_stubs(&self, l: &LinkGeometry) -> bool {
        l.ab_cut && l.ba_cut && self.layout.cuts.is_empty()
    }

    fn crosses_picked_sides(&self, l: &LinkGeometry) -> bool {
        self.sides.is_some() && !l.is_client_link && self.picked_side_index(l.a) != self.picked_side_index(l.b)
    }

    fn node_flags(&self, id: ProcessId) -> node::NodeFlags {
        let stop = self.selected.filter(|id| id.index() < self.snapshot.view.nodes.len()).map_or(0, ProcessId::index);
        node::NodeFlags {
            selected: self.selected == Some(id),
            tab_stop: id.index() == stop,
            on_side: self.picked_side_index(id).is_some(),
        }
    }
}

/// Prerenders the stage twice, for a wide page and for a phone. The page's width selects one.
pub fn draw_stage(facts: &LabFacts<'_>) -> Html {
    html! { @for (frame, which) in viewports(facts) { (Picture::of(facts, frame, None).draw_svg(which)) } }
}

/// Draws the overlay for each viewport.
pub fn draw_request_queues(facts: &LabFacts<'_>) -> Html {
    let (snapshot, all) = (&facts.snapshot, facts.run().server_requests());
    html! { @for (frame, which) in viewports(facts) { (queues::draw_overlay(&all, &snapshot.view, frame, which)) } }
}

/// Returns a live lab's layout, for hit testing.
pub fn layout_of(facts: &LabFacts<'_>) -> Layout {
    let (view, frame) = (&facts.snapshot.view, facts.viewport.inviting_cut(facts.invites_cut));
    match illustration::of(facts, frame) {
        Some(illustration) => (illustration.overlay.arrange)(view, frame, illustration.arrangement),
        None => (network::loaded().lay_out)(view, frame),
    }
}

/// Returns the viewports to draw, each with its class. A live lab has only the one that fits.
pub fn viewports(facts: &LabFacts<'_>) -> Vec<(Viewport, &'static str)> {
    if facts.is_live {
        return vec![(facts.viewport, "is-live")];
    }
    vec![(wide_viewport(facts), "only-wide"), (narrow_viewport(facts), "only-narrow")]
}

/// Returns a lab's viewport on a wide page.
pub fn wide_viewport(facts: &LabFacts<'_>) -> Viewport {
    let lab = facts.lab;
    match lab.size {
        _ if facts.lesson_text.stake.has_scene() => Viewport::WIDE.with_layout(LayoutKind::Illustrated, 588, 380),
        _ if MAP_ARRANGEMENT.get().is_some() => Viewport::MAP,
        Size::Hero if has_rows(lab) => Viewport::HERO,
        _ if has_rows(lab) => Viewport::WIDE.with_layout(LayoutKind::Rows, 588, 380),
        _ if fits_one_line(lab) => Viewport::WIDE.with_layout(LayoutKind::Line, 588, 250),
        _ => Viewport::WIDE,
    }
}

/// Returns a lab's viewport on a phone.
pub fn narrow_viewport(facts: &LabFacts<'_>) -> Viewport {
    let lab = facts.lab;
    match lab.size {
        _ if facts.lesson_text.stake.has_scene() => Viewport::NARROW.with_layout(LayoutKind::Illustrated, 354, 356),
        _ if MAP_ARRANGEMENT.get().is_some() => Viewport::MAP_NARROW,
        Size::Hero if has_rows(lab) => Viewport::NARROW.with_layout(LayoutKind::Rows, 354, 290),
        _ if has_rows(lab) => Viewport::NARROW.with_layout(LayoutKind::Rows, 354, 330),
        _ if fits_one_line(lab) => Viewport::NARROW.with_layout(LayoutKind::Line, 354, 330),
        _ => Viewport::NARROW,
    }
}

/// Whether each server gets a row, with its log or its values. The playground's map has the rows beside it instead,
/// and zones and hosts need a ring.
pub fn has_rows(lab: &Lab) -> bool {
    let Scenario { clients, network, .. } = &lab.scenario;
    fits_rows(lab) && clients.len() <= 4 && network.groups.is_empty() && MAP_ARRANGEMENT.get().is_none()
}

/// Returns how long a request has to be pending before its client is drawn as waiting. Paused rows show every request.
fn min_visible_wait(facts: &LabFacts<'_>) -> Span {
    if has_rows(facts.lab) && !facts.playing { Span::ZERO } else { node::waiting_label_delay(facts.slowdown) }
}

/// Whether the servers replicate data and are few enough for a row each.
pub fn fits_rows(lab: &Lab) -> bool {
    lab.scenario.protocol.replicated_data() != ReplicatedData::None && lab.scenario.nodes.len() <= REPLICAS_MAX
}

/// Whether the `strip` part appears under the picture.
pub fn has_strip(lab: &Lab, stake: &Stake) -> bool {
    let has_stall_total = stake.outage_label.is_some() && stake.picture != Some(Drawing::Members);
    has_stall_total || (stake.holdings.is_some() && !(stake.copies_key().is_some() && shows_copies(lab, stake)))
}

/// Whether the picture itself shows a key's copies, as rows and traces do.
pub fn shows_copies(lab: &Lab, stake: &Stake) -> bool {
    stake.picture == Some(Drawing::Trace) || (has_rows(lab) && !stake.has_scene())
}

/// Whether there are few enough processes for a single line.
fn fits_one_line(lab: &Lab) -> bool {
    lab.scenario.nodes.len() <= 2 && lab.scenario.clients.len() <= 1 && lab.scenario.network.groups.is_empty()
}

/// Draws a picture without its buttons.
pub fn draw_as_image(picture: &Picture) -> Html {
    const POSTER_REPLACEMENTS: [(&str, &str); 6] = [
        ("role=\"button\"", "aria-hidden=\"true\""),
        ("role=\"group\"", "role=\"img\""),
        ("tabindex=\"-1\"", ""),
        ("data-node=", "data-of="),
        ("data-process=", "data-id="),
        ("data-link=", "data-of="),
    ];
    let mut marks = picture.draw_svg("is-still").into_string().replace("tabindex=\"0\"", "");
    for (live, still) in POSTER_REPLACEMENTS {
        marks = marks.replace(live, still);
    }
    Html::from_already_escaped(marks)
}
