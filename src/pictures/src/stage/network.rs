//! The picture of a lab without an illustration: servers on a ring or in rows, with their clients, cuts and streams.

use core::cell::Cell;
use std::sync::Arc;

use labs::People;
use maud::{Html, html};
use model::View;
use model::view::{ClientView, NodeView};
use model::words::Vocabulary;
use sim::{Span, Time};

use super::cuts::{cut_keys, draw_cut};
use super::groups::{draw_group, group_keys};
use super::links::unbatched_link_indexes;
use super::sides::{draw_side_label, side_keys};
use super::{Layer, Layers, Picture, draw_as_image};
use crate::canvas::fingerprint::{fingerprint, hash_point, hash_text};
use crate::canvas::{Canvas, Rect};
use crate::facts::LabFacts;
use crate::layout::{Layout, RowLayout};
use crate::motion::CueSink;
use crate::number::Coord;
use crate::scenes::replicas::{ReplicaScene, writer_colour_class};
use crate::scenes::ring::{self, RingScene, draw_server_mark};
use crate::snapshot::{Selection, Snapshot};
use crate::viewport::{LayoutKind, Viewport};
use crate::{message, node, stream, timers, words};

/// The ways into this code. The stage calls it only through them, so that a lab with an illustration needn't wait for it.
pub(super) struct NetworkChunk {
    pub(super) picture: fn(&LabFacts<'_>, Viewport, Option<&Picture>) -> Picture,
    pub(super) lay_out: fn(&View, Viewport) -> Layout,
}

static CHUNK: NetworkChunk = NetworkChunk { picture: build_picture, lay_out: Layout::of };

thread_local! {
    #[cfg(split)]
    static LOADED: Cell<Option<&'static NetworkChunk>> = const { Cell::new(None) };
    #[cfg(not(split))]
    static LOADED: Cell<Option<&'static NetworkChunk>> = const { Cell::new(Some(&CHUNK)) };
}

/// Lets the stage draw rings and rows. The caller's WASM chunk then contains them.
pub fn install_network() {
    LOADED.set(Some(&CHUNK));
}

pub(super) fn loaded() -> &'static NetworkChunk {
    LOADED.get().expect("the page loads a lab's picture before it mounts the lab")
}

static LAYERS: Layers = [
    Layer { name: "rows", keyed_items: row_keys, draw: draw_row },
    Layer::LINKS,
    Layer { name: "cuts", keyed_items: cut_keys, draw: draw_cut },
    Layer { name: "streams", keyed_items: stream_keys, draw: draw_stream },
    Layer { name: "strips", keyed_items: data_layer_keys, draw: draw_data_layer_item },
    Layer { name: "clients", keyed_items: client_keys, draw: draw_client },
    Layer { name: "nodes", keyed_items: node_keys, draw: draw_node },
    Layer::LOSSES,
    Layer { name: "counts", keyed_items: side_keys, draw: draw_side_label },
];

fn build_picture(facts: &LabFacts<'_>, frame: Viewport, last: Option<&Picture>) -> Picture {
    let view = &facts.snapshot.view;
    let same = last.filter(|last| {
        last.illustration.is_none()
            && last.layout.viewport == frame
            && Layout::has_same_layout(&last.snapshot.view, view)
    });
    let layout = same.map_or_else(|| Arc::new(Layout::of(view, frame)), |last| Arc::clone(&last.layout));
    with_layout(facts, layout, same)
}

/// `same` is the last picture, if it had this layout.
fn with_layout(facts: &LabFacts<'_>, layout: Arc<Layout>, same: Option<&Picture>) -> Picture {
    let mut pic = Picture::empty(facts, layout, &LAYERS, same);
    let has_queues = pic.layout.has_ring() && facts.lab.scenario.protocol.tier_count() > 0;
    pic.cue_own_sprites = cue_timers;
    pic.draw_crowd = pic.layout.is_crowd().then_some(draw_crowd);
    pic.replicas = ReplicaScene::of(facts, &pic.snapshot, &pic.layout, pic.min_visible_wait);
    pic.ring = RingScene::of(&pic.snapshot.view, &pic.layout, has_queues, facts.lesson_text.stake.is_about_machines());
    pic
}

fn cue_timers(pic: &Picture, sink: CueSink<'_>) {
    for node in pic.visible_servers().filter(|node| timers::are_running(node)) {
        match &pic.replicas {
            Some(replicas) => replicas.cue_timers(node, sink),
            None => ring::cue_timers(node, &pic.layout, sink),
        }
    }
}

fn draw_crowd(pic: &Picture, now: Time) -> Html {
    let running = pic.visible_servers().filter(|node| timers::are_running(node));
    html! {
        (ring::draw_crowd_timers(running, &pic.layout, now))
        g.msgs.arrows { (message::draw_batched_messages(&pic.snapshot.view.messages, &pic.layout, pic.selection, now, false)) }
    }
}

/// Draws a run's stage as a non-interactive image.
pub fn draw_static_stage(view: &View, has_queues: bool, frame: Viewport, phrases: &Vocabulary) -> Html {
    let layout = Arc::new(Layout::of(view, frame));
    let (individual_links, batched_links_fingerprint) = unbatched_link_indexes(&layout, Selection::Nothing);
    draw_as_image(&Picture {
        snapshot: Arc::new(Snapshot::from_view(view.clone())),
        layers: &LAYERS,
        replicas: None,
        illustration: None,
        sprites: Vec::new(),
        growth: None,
        cue_own_sprites: cue_timers,
        draw_crowd: None,
        is_animated: false,
        needs_every_frame: false,
        reduces_motion: false,
        is_hero: false,
        names: words::process_names(view),
        named_clients: People { phrases: phrases.clone(), ..People::default() },
        ring: RingScene::of(view, &layout, has_queues, true),
        one_key: false,
        min_visible_wait: Span::ZERO,
        selection: Selection::Nothing,
        selected: None,
        sides: None,
        can_cut: false,
        individual_links,
        batched_links_fingerprint,
        layout,
    })
}

/// Draws the rows without their network, to go beside the playground's map.
pub fn draw_rows_without_network(facts: &LabFacts<'_>) -> Html {
    let snapshot = &facts.snapshot;
    let height = RowLayout::min_picture_height(snapshot.view.nodes.len()).max(300.0);
    let frame = Viewport::WIDE.with_layout(LayoutKind::Rows, 320, height as u16);
    let layout = Arc::new(Layout::rows_only(&snapshot.view, frame));
    let pic = with_layout(facts, layout, None);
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

/// The bottom layer has the rows' backgrounds, or else a ring's groups.
fn row_keys(pic: &Picture) -> Vec<(u32, u64)> {
    pic.replicas.as_ref().map_or_else(|| group_keys(pic), ReplicaScene::background_keys)
}

fn draw_row(pic: &Picture, nth: usize, canvas: &mut Canvas) -> Html {
    match &pic.replicas {
        Some(replicas) => replicas.draw_background_item(canvas, nth),
        None => draw_group(pic, nth, canvas),
    }
}

fn stream_keys(pic: &Picture) -> Vec<(u32, u64)> {
    let streams = pic.snapshot.view.message_streams.iter();
    streams.map(|s| (stream::stream_key(s), stream::fingerprint_of(s, &pic.layout))).collect()
}

fn draw_stream(pic: &Picture, nth: usize, canvas: &mut Canvas) -> Html {
    stream::draw(&pic.snapshot.view.message_streams[nth], &pic.layout, canvas)
}

fn data_layer_keys(pic: &Picture) -> Vec<(u32, u64)> {
    if let Some(replicas) = &pic.replicas {
        return replicas.data_keys();
    }
    pic.labelled_servers().map(|n| (n.id.0.into(), pic.ring.details_fingerprint(n, &pic.layout))).collect()
}

fn draw_data_layer_item(pic: &Picture, nth: usize, canvas: &mut Canvas) -> Html {
    if let Some(replicas) = &pic.replicas {
        return replicas.draw_data_item(canvas, nth);
    }
    pic.labelled_servers()
        .nth(nth)
        .map_or_else(Html::default, |node| pic.ring.draw_details(node, &pic.layout, canvas, pic.voice()))
}

fn node_keys(pic: &Picture) -> Vec<(u32, u64)> {
    let of = |n: &NodeView| {
        let election = pic.replicas.as_ref().map_or(0, |replicas| replicas.ring_fingerprint(n));
        let progress = timers::still_time(n, pic.is_animated, pic.snapshot.view.at)
            .map_or(0, |now| timers::progress_fingerprint(n, now));
        (n.id.0.into(), fingerprint(&[node::fingerprint_of(n, &pic.layout, pic.node_flags(n.id)), election, progress]))
    };
    pic.visible_servers().map(of).collect()
}

fn draw_node(pic: &Picture, nth: usize, canvas: &mut Canvas) -> Html {
    let view = &pic.snapshot.view;
    let draw = |node: &NodeView| {
        let ring = match &pic.replicas {
            Some(replicas) => replicas.draw_ring(canvas, node),
            None => {
                draw_server_mark(node, &pic.layout, view, timers::still_time(node, pic.is_animated, view.at), canvas)
            }
        };
        canvas.reserve_process(Rect::around(
            pic.layout.position(node.id),
            pic.layout.ring_radius,
            pic.layout.ring_radius,
        ));
        node::draw_server(node, &pic.layout, view, pic.node_flags(node.id), &ring, pic.voice())
    };
    pic.visible_servers().nth(nth).map_or_else(Html::default, draw)
}

fn client_keys(pic: &Picture) -> Vec<(u32, u64)> {
    let of = |c: &ClientView| {
        let waits = pic.pending_op_fingerprint(c);
        let state = u64::from(pic.selected == Some(c.id)) << 8 | pic.person(c).fingerprint(&pic.layout);
        let note = pic.replicas.as_ref().map_or(0, |replicas| replicas.client_note_fingerprint(c));
        (c.id.0.into(), fingerprint(&[hash_point(pic.layout.position(c.id)), hash_text(&c.name), waits, state, note]))
    };
    pic.visible_clients().map(of).collect()
}

fn draw_client(pic: &Picture, nth: usize, canvas: &mut Canvas) -> Html {
    let Some(client) = pic.visible_clients().nth(nth) else { return Html::default() };
    let person = pic.person(client);
    match &pic.replicas {
        Some(replicas) => replicas.add_client_note(canvas, client),
        None => person.add_label(&pic.layout, pic.snapshot.view.at, canvas),
    }
    let mark = html! { g { (person.draw(&pic.layout, pic.selected == Some(client.id), canvas)) } };
    match pic.replicas.as_ref().and_then(|_| writer_colour_class(&pic.snapshot, client.id)) {
        Some(hue) => html! { g.writer.(hue) { (mark) } },
        None => mark,
    }
}
