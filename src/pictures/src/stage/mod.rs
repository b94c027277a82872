//! The picture of the cluster at the cursor: links, cuts, nodes, logs, messages and clients.
//!
//! It is drawn in layers, each a list of items. An item has a key that identifies it and a fingerprint, and its markup
//! is built only when the fingerprint changes. A poster draws all items at once.

mod cuts;
mod items;
mod links;
mod sides;
#[cfg(test)]
mod tests;

use std::sync::Arc;

use labs::{Drawing, Lab, People, Size, Stake};
use maud::{Markup, PreEscaped, html};
use model::View;
use model::system::ReplicatedData;
use model::view::{ClientView, NodeView, REPLICAS_MAX};
use sim::{ProcessId, Span};

use self::cuts::{cut_keys, draw_cut};
pub use self::items::DrawnItems;
use self::links::{draw_link, link_keys, unbatched_link_indexes};
pub use self::sides::describe_availability;
use self::sides::{draw_side_label, side_keys};
use crate::canvas::fingerprint::{fingerprint, hash_point, hash_text};
use crate::canvas::{AnchorMemory, Canvas, Rect};
use crate::client::Person;
use crate::facts::LabFacts;
use crate::illustration::{self, Illustration, Overlay};
use crate::layout::{Layout, LinkGeometry, MAP_ARRANGEMENT, ProcessArea, RowLayout};
use crate::number::Coord;
use crate::scenes::replicas::{ReplicaScene, writer_colour_class};
use crate::scenes::ring::{RingScene, draw_server_mark, queues};
use crate::snapshot::{Selection, Snapshot};
use crate::viewport::{LayoutKind, Viewport};
use crate::{message, node, stream, words};

/// The input for drawing the stage, derived from the snapshot, selection, picked sides and viewport.
pub struct Picture {
    pub snapshot: Arc<Snapshot>,
    /// The layout.
    pub layout: Arc<Layout>,
    /// The aligned logs, if the layout has rows.
    replicas: Option<ReplicaScene>,
    /// The illustration's markup and overlay, if the lab has one.
    illustration: Option<(String, &'static Overlay)>,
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

/// One layer of the drawing.
pub struct Layer {
    /// Its CSS class.
    pub name: &'static str,
    /// Returns each item's key and fingerprint.
    pub keyed_items: fn(&Picture) -> Vec<(u32, u64)>,
    /// Draws the item at an index in that list, as one element. The canvas takes its bounds and its labels.
    pub draw: fn(&Picture, usize, &mut Canvas) -> Markup,
}

/// The index of the nodes in [`LAYERS`].
pub const NODES_LAYER: usize = 6;

/// The index of the streams in [`LAYERS`].
pub const STREAMS_LAYER: usize = 3;

/// The index of the logs in [`LAYERS`].
pub const LOGS_LAYER: usize = 4;

/// The index of the clients in [`LAYERS`].
const CLIENTS_LAYER: usize = 5;

/// The layers, bottom first. Messages are drawn just above the nodes, or on a ring below all processes, so that their
/// words hide no name.
pub static LAYERS: [Layer; 9] = [
    Layer { name: "rows", keyed_items: row_keys, draw: draw_row },
    Layer { name: "links", keyed_items: link_keys, draw: draw_link },
    Layer { name: "cuts", keyed_items: cut_keys, draw: draw_cut },
    Layer { name: "streams", keyed_items: stream_keys, draw: draw_stream },
    Layer { name: "strips", keyed_items: data_layer_keys, draw: draw_data_layer_item },
    Layer { name: "clients", keyed_items: client_keys, draw: draw_client },
    Layer { name: "nodes", keyed_items: node_keys, draw: draw_node },
    Layer { name: "losses", keyed_items: lost_message_keys, draw: draw_lost_message },
    Layer { name: "counts", keyed_items: side_keys, draw: draw_side_label },
];

impl Picture {
    /// Builds the picture for a viewport. It reuses the layout of `last` if that is unchanged, as it usually is.
    pub fn of(facts: &LabFacts<'_>, frame: Viewport, last: Option<&Self>) -> Self {
        let snapshot = &facts.snapshot;
        let frame = frame.inviting_cut(facts.invites_cut);
        if let Some(Illustration { arrangement, markup, overlay, .. }) = illustration::of(facts, frame) {
            let layout = Arc::new((overlay.arrange)(&snapshot.view, frame, arrangement));
            return Self { illustration: Some((markup, overlay)), ..Self::with_layout(facts, layout, None) };
        }
        let same = last.filter(|last| {
            last.layout.viewport == frame && Layout::has_same_layout(&last.snapshot.view, &snapshot.view)
        });
        let layout = same.map_or_else(|| Arc::new(Layout::of(&snapshot.view, frame)), |last| Arc::clone(&last.layout));
        Self::with_layout(facts, layout, same)
    }

    /// `same` is the last picture, if it had this layout.
    fn with_layout(facts: &LabFacts<'_>, layout: Arc<Layout>, same: Option<&Self>) -> Self {
        let snapshot = Arc::clone(&facts.snapshot);
        let (picked, min_visible_wait) = (facts.selection, min_visible_wait(facts));
        let has_queues = layout.has_ring() && facts.lab.scenario.protocol.tier_count() > 0;
        // Reuse the last result, because a crowd has thousands of links.
        let links = same.filter(|last| last.selection == picked);
        let (apart, mesh) = links.map_or_else(
            || unbatched_link_indexes(&layout, picked),
            |last| (last.individual_links.clone(), last.batched_links_fingerprint),
        );
        Self {
            batched_links_fingerprint: mesh,
            replicas: ReplicaScene::of(facts, &snapshot, &layout, min_visible_wait),
            illustration: None,
            is_hero: facts.lab.size == Size::Hero,
            names: words::process_names(&snapshot.view),
            ring: RingScene::of(&snapshot.view, &layout, has_queues, facts.lesson_text.stake.is_about_machines()),
            named_clients: facts.lesson_text.stake.people.clone(),
            one_key: facts.lesson_text.stake.copies_key().is_some(),
            min_visible_wait,
            selected: facts.selected_process(),
            sides: facts.picked_sides.clone(),
            can_cut: facts.allows_cuts(),
            selection: picked,
            individual_links: apart,
            layout,
            snapshot,
        }
    }

    /// Builds a non-interactive picture.
    fn non_interactive(view: &View, has_queues: bool, frame: Viewport) -> Self {
        let layout = Arc::new(Layout::of(view, frame));
        let (apart, mesh) = unbatched_link_indexes(&layout, Selection::Nothing);
        Self {
            batched_links_fingerprint: mesh,
            replicas: None,
            illustration: None,
            is_hero: false,
            names: words::process_names(view),
            ring: RingScene::of(view, &layout, has_queues, true),
            named_clients: People::default(),
            one_key: false,
            min_visible_wait: Span::ZERO,
            selected: None,
            sides: None,
            can_cut: false,
            selection: Selection::Nothing,
            individual_links: apart,
            layout,
            snapshot: Arc::new(Snapshot::from_view(view.clone())),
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
        words::stage_accessible_name(&self.snapshot.view, self.visible_servers().count())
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

    pub fn is_message_selected(&self, message: &model::view::MessageView) -> bool {
        self.selection == Selection::Message(message.id)
    }

    /// Draws the whole picture, with `which` as an extra class.
    pub fn draw_svg(&self, which: &str) -> Markup {
        self.draw_svg_of(&DrawnItems::of(self, &DrawnItems::default(), &mut AnchorMemory::default()), which)
    }

    /// The same, from items that are already drawn.
    pub fn draw_svg_of(&self, drawn: &DrawnItems, which: &str) -> Markup {
        let frame = self.layout.viewport;
        let (width, height) = frame.size();
        let view = &self.snapshot.view;
        let below_messages = if self.layout.has_ring() { LOGS_LAYER } else { NODES_LAYER };
        // Screen readers get only the focusable layers. A poster's clients aren't focusable.
        let is_told = |nth: usize| nth == NODES_LAYER || (nth == CLIENTS_LAYER && crate::IS_IN_PAGE);
        html! {
            svg.stage-svg.(which).is-rows[self.replicas.is_some()].is-illustrated[self.illustration.is_some()].has-streams[self.layout.arrangement.as_ref().is_some_and(|it| it.has_streams)].is-narrow[frame.is_narrow()].can-cut[self.can_cut]
                .has-quiet-links[self.layout.arrangement.as_ref().is_some_and(|it| it.has_quiet_links)]
                .is-ring[self.layout.has_ring()].is-crowd[self.layout.is_crowd()].has-people[!self.named_clients.names.is_empty()] translate="no" viewBox={ "0 0 " (Coord(width)) " " (Coord(height)) } width=(Coord(width)) height=(Coord(height))
                role="group" aria-label=(self.accessible_name()) {
                @for (i, l) in LAYERS.iter().enumerate() {
                    g.(l.name) aria-hidden=[(!is_told(i)).then_some("true")] { @for item in &drawn.layers[i] { (item.markup) } }
                    @if i == below_messages {
                        g.msgs.arrows[self.layout.is_crowd()] aria-hidden="true" {
                            @if self.layout.is_crowd() {
                                (message::draw_batched_messages(&view.messages, &self.layout, self.selection, view.at, false))
                            } @else {
                                @for m in self.visible_messages() {
                                    (message::draw_message(m, &self.layout, self.layout.message_position(m, view.at, false), self.is_message_selected(m)))
                                }
                            }
                        }
                    }
                }
                g.labels aria-hidden="true" { @for label in drawn.labels.iter() { (label.markup) } }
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
pub fn draw_stage(facts: &LabFacts<'_>) -> Markup {
    html! { @for (frame, which) in viewports(facts) { (Picture::of(facts, frame, None).draw_svg(which)) } }
}

/// Draws the overlay for each viewport.
pub fn draw_request_queues(facts: &LabFacts<'_>) -> Markup {
    let (snapshot, all) = (&facts.snapshot, facts.run().server_requests());
    html! { @for (frame, which) in viewports(facts) { (queues::draw_overlay(&all, &snapshot.view, frame, which)) } }
}

/// Returns a live lab's layout, for hit testing. It has no links while an illustration is loading.
pub fn layout_of(facts: &LabFacts<'_>) -> Layout {
    let (snapshot, frame) = (&facts.snapshot, facts.viewport);
    let frame = frame.inviting_cut(facts.invites_cut);
    match illustration::of(facts, frame) {
        Some(illustration) => (illustration.overlay.arrange)(&snapshot.view, frame, illustration.arrangement),
        None if illustration::is_loading(facts) => Layout { links: Vec::new(), ..Layout::of(&snapshot.view, frame) },
        None => Layout::of(&snapshot.view, frame),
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

/// Whether each server gets a row, with its log or its values. The playground's map has the rows beside it instead.
pub fn has_rows(lab: &Lab) -> bool {
    fits_rows(lab) && lab.scenario.clients.len() <= 4 && MAP_ARRANGEMENT.get().is_none()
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
    lab.scenario.nodes.len() <= 2 && lab.scenario.clients.len() <= 1
}

fn row_keys(pic: &Picture) -> Vec<(u32, u64)> {
    pic.replicas.as_ref().map(ReplicaScene::background_keys).unwrap_or_default()
}

fn draw_row(pic: &Picture, nth: usize, canvas: &mut Canvas) -> Markup {
    pic.replicas.as_ref().map(|replicas| replicas.draw_background_item(canvas, nth)).unwrap_or_default()
}

fn stream_keys(pic: &Picture) -> Vec<(u32, u64)> {
    pic.snapshot
        .view
        .message_streams
        .iter()
        .filter(|_| pic.illustration.is_none())
        .map(|s| (stream::stream_key(s), stream::fingerprint_of(s, &pic.layout)))
        .collect()
}

fn draw_stream(pic: &Picture, nth: usize, canvas: &mut Canvas) -> Markup {
    stream::draw(&pic.snapshot.view.message_streams[nth], &pic.layout, canvas)
}

fn data_layer_keys(pic: &Picture) -> Vec<(u32, u64)> {
    if let Some(replicas) = &pic.replicas {
        return replicas.data_keys();
    }
    if let Some((markup, _)) = &pic.illustration {
        return vec![(0, hash_text(markup))];
    }
    pic.labelled_servers().map(|n| (n.id.0.into(), pic.ring.details_fingerprint(n, &pic.layout))).collect()
}

fn draw_data_layer_item(pic: &Picture, nth: usize, canvas: &mut Canvas) -> Markup {
    if let Some(replicas) = &pic.replicas {
        return replicas.draw_data_item(canvas, nth);
    }
    if let Some((markup, _)) = &pic.illustration {
        return PreEscaped(markup.clone());
    }
    pic.labelled_servers()
        .nth(nth)
        .map_or_else(Markup::default, |node| pic.ring.draw_details(node, &pic.layout, canvas))
}

fn node_keys(pic: &Picture) -> Vec<(u32, u64)> {
    let moves = pic.layout.arrangement.as_ref().map_or(0, |arrangement| arrangement.moves.len() as u64);
    let of = |n: &NodeView| {
        let election = pic.replicas.as_ref().map_or(0, |replicas| replicas.ring_fingerprint(n));
        (
            n.id.0.into(),
            node::fingerprint_of(n, &pic.layout, pic.node_flags(n.id))
                ^ election
                ^ pic.process_area(n.id).map_or(0, |body| hash_point(body.half_size) ^ moves),
        )
    };
    pic.visible_servers().map(of).collect()
}

fn draw_node(pic: &Picture, nth: usize, canvas: &mut Canvas) -> Markup {
    let view = &pic.snapshot.view;
    let draw = |node: &NodeView| {
        if let (Some(body), Some((_, overlay))) = (pic.process_area(node.id), &pic.illustration) {
            return (overlay.server)(node, &pic.layout, body, view.epoch_word, pic.node_flags(node.id));
        }
        let ring = pic.replicas.as_ref().map(|replicas| replicas.draw_ring(canvas, node));
        let ring = ring.unwrap_or_else(|| draw_server_mark(node, &pic.layout, view, canvas));
        canvas.reserve_process(Rect::around(
            pic.layout.position(node.id),
            pic.layout.ring_radius,
            pic.layout.ring_radius,
        ));
        node::draw_server(node, &pic.layout, view, pic.node_flags(node.id), &ring)
    };
    pic.visible_servers().nth(nth).map_or_else(Markup::default, draw)
}

fn lost_message_keys(pic: &Picture) -> Vec<(u32, u64)> {
    let of = |l: &model::view::LostMessageView| (l.message.id.0, hash_point(pic.layout.loss_point(&l.message, l.at)));
    pic.visible_lost_messages().map(of).collect()
}

fn draw_lost_message(pic: &Picture, nth: usize, _canvas: &mut Canvas) -> Markup {
    pic.visible_lost_messages().nth(nth).map_or_else(Markup::default, |loss| message::draw_lost(loss, &pic.layout))
}

fn client_keys(pic: &Picture) -> Vec<(u32, u64)> {
    let of = |c: &ClientView| {
        let waits = c.pending_op.as_ref().map_or(0, |(op, since)| fingerprint(&[hash_text(op), since.0]));
        let state = u64::from(pic.selected == Some(c.id)) << 8 | pic.person(c).fingerprint(&pic.layout);
        let note = pic.replicas.as_ref().map_or(0, |replicas| replicas.client_note_fingerprint(c));
        (c.id.0.into(), fingerprint(&[hash_point(pic.layout.position(c.id)), hash_text(&c.name), waits, state, note]))
    };
    pic.visible_clients().map(of).collect()
}

fn draw_client(pic: &Picture, nth: usize, canvas: &mut Canvas) -> Markup {
    let Some(client) = pic.visible_clients().nth(nth) else { return Markup::default() };
    let selected = pic.selected == Some(client.id);
    if let (Some(body), Some((_, overlay))) = (pic.process_area(client.id), &pic.illustration) {
        return (overlay.client)(client, pic.named_clients.name_of(client.id), body, selected);
    }
    let person = pic.person(client);
    match &pic.replicas {
        Some(replicas) => replicas.add_client_note(canvas, client),
        None => person.add_label(&pic.layout, pic.snapshot.view.at, canvas),
    }
    let mark = html! { g { (person.draw(&pic.layout, selected, canvas)) } };
    match pic.replicas.as_ref().and_then(|_| writer_colour_class(&pic.snapshot, client.id)) {
        Some(hue) => html! { g.writer.(hue) { (mark) } },
        None => mark,
    }
}

/// Draws the rows without their network, to go beside the playground's map.
pub fn draw_rows_without_network(facts: &LabFacts<'_>) -> Markup {
    let snapshot = &facts.snapshot;
    let height = RowLayout::min_picture_height(snapshot.view.nodes.len()).max(300.0);
    let frame = Viewport::WIDE.with_layout(LayoutKind::Rows, 320, height as u16);
    let layout = Arc::new(Layout::rows_only(&snapshot.view, frame));
    let pic = Picture::with_layout(facts, layout, None);
    let mut canvas = frame.canvas();
    let layers = LAYERS.iter().filter(|layer| matches!(layer.name, "rows" | "strips" | "counts"));
    html! {
        svg.table-svg.is-rows.has-logs[pic.snapshot.replication.is_some()] viewBox={ "0 0 320 " (Coord(height)) } width="320" height=(Coord(height)) translate="no" aria-hidden="true" {
            @for cut in &pic.layout.cuts { path.cut-line d={ "M0 " (Coord(cut.from.y)) "h320" } {} }
            @for layer in layers { @for nth in 0..(layer.keyed_items)(&pic).len() { ((layer.draw)(&pic, nth, &mut canvas)) } }
            (canvas.finish(&mut facts.anchor_memory("rows").borrow_mut()))
        }
    }
}

/// Draws a run's stage as a non-interactive image.
pub fn draw_static_stage(view: &View, has_queues: bool, frame: Viewport) -> Markup {
    draw_as_image(&Picture::non_interactive(view, has_queues, frame))
}

/// Draws a picture without its buttons.
pub fn draw_as_image(picture: &Picture) -> Markup {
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
    PreEscaped(marks)
}
