//! The cluster at this moment. Links, cuts, nodes, logs, messages, clients.
//!
//! It is drawn in layers, and each layer as a list of pieces: a piece has a key that tells which it is, looks that tell
//! whether it has changed, and its markup, which is only asked for when it has. A poster draws all of them at once.

use std::sync::Arc;

use lesson::lab::People;
use lesson::{Lab, Size};
use maud::{Markup, PreEscaped, html};
use model::View;
use model::view::{ClientView, NodeView, PartitionAvailability, Status};
use sim::{By, Change, Latency, ProcessId, Span, Time};

use crate::ink::num::{N, ms};
use crate::lab::room::Frame;
use crate::lab::snapshot::Snapshot;
use crate::lab::state::{LabState, Picked};
use crate::stage::looks::{letters, looks, spot};
use crate::stage::scene::{CutMark, LinkMark, MAP, P, Scene, Side, p, stroke};
use crate::stage::{message, node, stream, words};

/// What the stage is drawn from: follows the shot, the selection, the sides and the frame.
pub(crate) struct Picture {
    /// The moment.
    pub(crate) shot: Arc<Snapshot>,
    /// Where everything stands.
    pub(crate) scene: Arc<Scene>,
    lab: String,
    names: Vec<String>,
    /// The clients that the lesson calls by a name.
    people: People,
    /// How many cells of each log are drawn: none where the story is about people and not about logs.
    cells: usize,
    /// Whether the story is about one key.
    one_key: bool,
    /// How many times slower than life the lab plays.
    slowed: u32,
    pub(crate) picked: Picked,
    selected: Option<ProcessId>,
    sides: Option<Vec<Vec<ProcessId>>>,
    /// Whether the reader may cut.
    pub(crate) can_cut: bool,
    /// The links that have elements of their own, as places in the scene's list. In a crowd all others are one path.
    apart: Vec<usize>,
    /// The looks of that path.
    mesh: u64,
}

/// One layer of the drawing.
pub(crate) struct Layer {
    /// Its class.
    pub(crate) name: &'static str,
    /// The key and the looks of each of its pieces.
    pub(crate) pieces: fn(&Picture) -> Vec<(u32, u64)>,
    /// Draws a piece by its place in that list, as one element.
    pub(crate) draw: fn(&Picture, usize) -> Markup,
}

/// Which of the layers holds the nodes.
pub(crate) const NODES: usize = 5;

/// Which of the layers holds the streams.
pub(crate) const STREAMS: usize = 2;

/// Which of the layers holds the clients.
pub(crate) const CLIENTS: usize = 4;

/// The layers, from the ground up. Messages move between the nodes and what follows them.
pub(crate) static LAYERS: [Layer; 8] = [
    Layer { name: "links", pieces: link_pieces, draw: draw_link },
    Layer { name: "cuts", pieces: cut_pieces, draw: draw_cut },
    Layer { name: "streams", pieces: stream_pieces, draw: draw_stream },
    Layer { name: "strips", pieces: strip_pieces, draw: draw_strip },
    Layer { name: "clients", pieces: client_pieces, draw: draw_client },
    Layer { name: "nodes", pieces: node_pieces, draw: draw_node },
    Layer { name: "losses", pieces: loss_pieces, draw: draw_loss },
    Layer { name: "counts", pieces: side_pieces, draw: draw_side },
];

impl Picture {
    /// The picture in this frame. Most of the time everything stands where it stood in the last one.
    pub(crate) fn of(state: &LabState, frame: Frame, last: Option<&Self>) -> Self {
        let shot = state.shot.get();
        let same = last.filter(|last| last.scene.frame == frame && Scene::is_same(&last.shot.view, &shot.view));
        let scene = same.map_or_else(|| Arc::new(Scene::of(&shot.view, frame)), |last| Arc::clone(&last.scene));
        let picked = state.picked.get();
        // A crowd has thousands of links to go through.
        let links = same.filter(|last| last.picked == picked);
        let (apart, mesh) = links.map_or_else(|| links_of(&scene, picked), |last| (last.apart.clone(), last.mesh));
        Self {
            mesh,
            lab: format!("{}-{}", state.lab().id, if frame.is_narrow() { "n" } else { "w" }),
            names: words::names(&shot.view),
            cells: if state.telling.stake.is_of_machines() { frame.cells() } else { 0 },
            people: state.telling.stake.people.clone(),
            one_key: state.telling.stake.copies().is_some(),
            slowed: state.slowed.get(),
            selected: state.selected(),
            sides: state.sides.get(),
            can_cut: state.cuts(),
            picked,
            apart,
            scene,
            shot,
        }
    }

    /// A picture to be looked at and not acted on.
    fn still(view: &View, frame: Frame) -> Self {
        let scene = Arc::new(Scene::of(view, frame));
        let (apart, mesh) = links_of(&scene, Picked::Nothing);
        Self {
            mesh,
            lab: String::new(),
            names: words::names(view),
            cells: frame.cells(),
            people: People::default(),
            one_key: false,
            slowed: 1,
            selected: None,
            sides: None,
            can_cut: false,
            picked: Picked::Nothing,
            apart,
            scene,
            shot: Arc::new(Snapshot::of_view(view.clone())),
        }
    }

    /// The servers that are not hidden.
    fn drawn(&self) -> impl Iterator<Item = &NodeView> {
        self.shot.view.nodes.iter().filter(|node| !node.hidden)
    }

    /// Those of them that have words beside them. On a phone there is room only for those that the story needs.
    fn labelled(&self) -> impl Iterator<Item = &NodeView> {
        self.drawn().filter(|node| !self.scene.is_crowd() && (!self.scene.frame.is_bare() || !node.caption.is_empty()))
    }

    /// Whether a message is selected.
    pub(crate) fn is_picked(&self, message: &model::view::MessageView) -> bool {
        self.picked == Picked::Message(message.id)
    }

    /// The whole drawing.
    pub(crate) fn svg(&self, which: &str) -> Markup {
        let frame = self.scene.frame;
        let (width, height) = frame.size();
        let layer = |layer: &Layer| {
            let count = (layer.pieces)(self).len();
            html! { @for i in 0..count { ((layer.draw)(self, i)) } }
        };
        let view = &self.shot.view;
        // Those that can have the focus. A poster's clients can't.
        let is_told = |nth: usize| nth == NODES || (nth == CLIENTS && cfg!(feature = "csr"));
        html! {
            svg.stage-svg.(which).hero-svg[frame.word().is_some()].is-narrow[frame.is_narrow()].can-cut[self.can_cut].is-cut[self.is_sliced()]
                .is-crowd[self.scene.is_crowd()].has-people[!self.people.named.is_empty()] translate="no" viewBox={ "0 0 " (N(width)) " " (N(height)) } width=(N(width)) height=(N(height))
                role="group" aria-label=(words::stage_name(view)) {
                g.words aria-hidden="true" { (self.word()) }
                @for (i, l) in LAYERS.iter().enumerate() {
                    g.(l.name) aria-hidden=[(!is_told(i)).then_some("true")] { (layer(l)) }
                    @if i == NODES {
                        g.msgs.arrows[self.scene.is_crowd()] aria-hidden="true" {
                            @if self.scene.is_crowd() {
                                (message::crowd(&view.messages, &self.scene, self.picked, view.at, false))
                            } @else {
                                @for m in &view.messages {
                                    (message::message(m, &self.scene, self.scene.message(m, view.at, false), self.is_picked(m)))
                                }
                            }
                        }
                    }
                }
                path.blade aria-hidden="true" {}
            }
        }
    }

    /// Whether a cut goes through the word on the home page.
    pub(crate) fn is_sliced(&self) -> bool {
        self.scene.frame.word().is_some() && self.through_word().is_some()
    }

    fn through_word(&self) -> Option<&CutMark> {
        self.scene.cuts.iter().find(|c| c.from.y < 0.0 && c.around.is_none())
    }

    /// The word on the home page, sliced where the cut goes through it.
    pub(crate) fn word(&self) -> Markup {
        let Some((at, size)) = self.scene.frame.word() else { return html! {} };
        let id = &self.lab;
        let clip = |rightward: bool| match self.through_word() {
            Some(c) => {
                let (nudge, edge) = if rightward { (1.5, 1400.0) } else { (-1.5, -300.0) };
                let (a, b) = (N(c.from.x + nudge), N(c.to.x + nudge));
                format!("M{e} {top}H{a}L{b} {low}H{e}Z", e = N(edge), top = N(c.from.y), low = N(c.to.y))
            }
            None if rightward => "M0 0".to_owned(),
            None => "M-300-100H1400V700H-300Z".to_owned(),
        };
        html! {
            clipPath id={ (id) "-l" } { path d=(clip(false)) {} }
            clipPath id={ (id) "-r" } { path d=(clip(true)) {} }
            g clip-path={ "url(#" (id) "-l)" } { text.word x=(N(at.x)) y=(N(at.y)) font-size=(size) { "Cutset" } }
            g clip-path={ "url(#" (id) "-r)" } { text.word.is-cut-off x=(N(at.x)) y=(N(at.y)) font-size=(size) { "Cutset" } }
        }
    }

    /// The person that a client is, if the lesson calls it by a name.
    fn someone(&self, client: &ClientView) -> Option<node::Someone<'_>> {
        node::Someone::of(client, &self.people, self.shot.view.at, self.slowed)
    }

    fn side_of(&self, id: ProcessId) -> Option<usize> {
        self.sides.iter().flatten().position(|side| side.contains(&id))
    }

    /// Where no line parts the machines, a cut link is two stubs: one sees what still reaches.
    fn is_stub(&self, l: &LinkMark) -> bool {
        l.ab_cut && l.ba_cut && self.scene.cuts.is_empty()
    }

    fn would_part(&self, l: &LinkMark) -> bool {
        self.sides.is_some() && !l.client && self.side_of(l.a) != self.side_of(l.b)
    }

    fn shown(&self, id: ProcessId) -> node::Shown {
        let stop = self.selected.filter(|id| id.index() < self.shot.view.nodes.len()).map_or(0, ProcessId::index);
        node::Shown {
            selected: self.selected == Some(id),
            tab_stop: id.index() == stop,
            on_side: self.side_of(id).is_some(),
        }
    }
}

/// The links that have elements of their own, as places in the scene's list, and the looks of all others.
fn links_of(scene: &Scene, picked: Picked) -> (Vec<usize>, u64) {
    let own = |l: &LinkMark| {
        !scene.is_crowd() || l.ab_cut != l.ba_cut || l.shapes != (None, None) || picked == Picked::Link(l.a, l.b)
    };
    let apart: Vec<usize> = scene.links.iter().enumerate().filter(|(_, l)| own(l)).map(|(i, _)| i).collect();
    let mut mesh = apart.len() as u64;
    for l in &scene.links {
        mesh = looks(&[mesh, pair(l).into(), u64::from(l.ab_cut), u64::from(l.crossing.to_bits()), spot(l.from)]);
    }
    (apart, mesh)
}

/// The stage as the page holds it before anything runs: the drawing for a wide page and that for a phone. The page's
/// width picks one.
#[cfg(feature = "ssr")]
#[must_use]
pub(crate) fn stage(state: &LabState) -> Markup {
    html! { @for (frame, which) in frames(state) { (Picture::of(state, frame, None).svg(which)) } }
}

/// The drawings that there are of the stage, with the class of each: a live lab has the one that there is room for.
pub(crate) fn frames(state: &LabState) -> Vec<(Frame, &'static str)> {
    if state.is_live() {
        return vec![(state.frame.get(), "is-live")];
    }
    vec![(wide_of(state.lab()), "only-wide"), (narrow_of(state.lab()), "only-narrow")]
}

/// The frame for a lab where there is room.
#[must_use]
pub(crate) fn wide_of(lab: &Lab) -> Frame {
    match lab.size {
        Size::Hero => Frame::Hero,
        _ if MAP.get().is_some() => Frame::Map,
        _ if is_low(lab) => Frame::Low,
        _ => Frame::Wide,
    }
}

/// The frame for a lab on a phone.
#[must_use]
pub(crate) fn narrow_of(lab: &Lab) -> Frame {
    match lab.size {
        Size::Hero => Frame::HeroNarrow,
        _ if MAP.get().is_some() => Frame::MapNarrow,
        _ if is_low(lab) => Frame::LowNarrow,
        _ => Frame::Narrow,
    }
}

/// Whether all that there is stands in a line.
fn is_low(lab: &Lab) -> bool {
    lab.scenario.nodes.len() <= 2 && lab.scenario.clients.len() <= 1
}

/// The key of what joins two processes.
fn pair(l: &LinkMark) -> u32 {
    u32::from(l.a.0) << 8 | u32::from(l.b.0)
}

fn link_looks(pic: &Picture, l: &LinkMark) -> u64 {
    let flags = u64::from(l.ab_cut) | u64::from(l.ba_cut) << 1 | u64::from(pic.would_part(l)) << 2;
    let picked =
        u64::from(pic.picked == Picked::Link(l.a, l.b)) | u64::from(pic.can_cut) << 1 | u64::from(pic.is_stub(l)) << 2;
    let shapes = [l.shapes.0, l.shapes.1].map(|s| s.map_or(0, |s| letters(&figure(&s))));
    looks(&[flags, picked, spot(l.from), spot(l.to), u64::from(l.crossing.to_bits()), shapes[0], shapes[1]])
}

fn link_pieces(pic: &Picture) -> Vec<(u32, u64)> {
    let mut all = Vec::new();
    if pic.scene.is_crowd() {
        all.push((u32::MAX, pic.mesh));
    }
    all.extend(pic.apart.iter().map(|&i| &pic.scene.links[i]).map(|l| (pair(l), link_looks(pic, l))));
    all
}

fn draw_link(pic: &Picture, nth: usize) -> Markup {
    let nth = if pic.scene.is_crowd() { nth.checked_sub(1) } else { Some(nth) };
    match nth.and_then(|nth| pic.apart.get(nth)) {
        Some(&i) => link(pic, &pic.scene.links[i]),
        None => mesh(pic),
    }
}

/// A piece of a link's path on each side of its break.
fn around_break(l: &LinkMark) -> (P, P) {
    let gap = 9.5 / l.from.distance(l.to).max(1.0);
    (l.from.toward(l.to, (l.crossing - gap).max(0.02)), l.from.toward(l.to, (l.crossing + gap).min(0.98)))
}

/// Where the short pieces end that are left of a link.
fn stubs(l: &LinkMark) -> (P, P) {
    let part = (14.0 / l.from.distance(l.to).max(1.0)).min(0.3);
    (l.from.toward(l.to, part), l.to.toward(l.from, part))
}

/// All links of a crowd that have nothing of their own.
fn mesh(pic: &Picture) -> Markup {
    let (mut lines, mut clients, mut breaks) = (String::new(), String::new(), String::new());
    let severed = pic.scene.links.iter().filter(|l| l.ab_cut).count();
    for (i, l) in pic.scene.links.iter().enumerate() {
        if pic.apart.binary_search(&i).is_ok() {
            continue;
        }
        let path = if l.client { &mut clients } else { &mut lines };
        if l.ab_cut {
            let (before, after) = around_break(l);
            *path += &(stroke(l.from, before) + &stroke(l.to, after));
            // So many strokes would be a wall: the cut's own line says it.
            if severed <= 120 {
                breaks += &(break_at(before) + &break_at(after));
            }
        } else {
            *path += &stroke(l.from, l.to);
        }
    }
    html! {
        g.mesh.is-fine[pic.scene.beside.len() > 24].is-faint[pic.scene.beside.len() > 48] {
            path.link d=(lines) {}
            path.link.is-client d=(clients) {}
            @if !breaks.is_empty() { path.break d=(breaks) {} }
        }
    }
}

fn break_at(at: P) -> String {
    stroke(p(at.x + 0.5, at.y - 4.5), p(at.x - 0.5, at.y + 4.5))
}

fn link(pic: &Picture, mark: &LinkMark) -> Markup {
    let cut = match (mark.ab_cut, mark.ba_cut) {
        (false, false) => "none",
        (true, true) => "both",
        (true, false) => "ab",
        (false, true) => "ba",
    };
    let severed = mark.ab_cut || mark.ba_cut;
    let would_part = pic.would_part(mark);
    let (before, after) = if pic.is_stub(mark) { stubs(mark) } else { around_break(mark) };
    // One direction cut: its stroke stands at the receiving end alone.
    let strokes = [(mark.ba_cut || would_part, before), (mark.ab_cut || would_part, after)];
    let breaks: String = strokes.iter().filter(|(on, _)| *on).map(|(_, at)| break_at(*at)).collect();
    let line = if severed { stroke(mark.from, before) + &stroke(mark.to, after) } else { stroke(mark.from, mark.to) };
    let name = |id: ProcessId| pic.names.get(id.index()).map_or("", String::as_str);
    let picked = pic.picked == Picked::Link(mark.a, mark.b);
    let one_way = mark.ab_cut != mark.ba_cut;
    html! {
        g.is-picked[picked].is-one-way[one_way] data-link={ (name(mark.a)) "-" (name(mark.b)) } data-cut=(cut) data-a=(mark.a.0) data-b=(mark.b.0) {
            path.link.is-client[mark.client] d=(line) {}
            @if !breaks.is_empty() { path.break.is-preview[!severed] d=(breaks) {} }
            path.link-hit d=(stroke(mark.from, mark.to)) {}
            @if one_way || (!mark.client && pic.can_cut && cfg!(feature = "csr")) {
                (arrow(mark, "ab", mark.ab_cut))
                (arrow(mark, "ba", mark.ba_cut))
            }
            (figures(mark))
        }
    }
}

/// An arrowhead at the receiving end of one direction of a link: it can be pressed. Between the two there is always
/// a part of the link that is the link's own.
fn arrow(mark: &LinkMark, which: &str, cut: bool) -> Markup {
    let (from, to) = if which == "ab" { (mark.from, mark.to) } else { (mark.to, mark.from) };
    let length = from.distance(to).max(30.0);
    let at = to.toward(from, 15.0 / length);
    let half = N(((length / 2.0 - 12.0) / 2.0).clamp(6.0, 12.0));
    html! {
        g.arrow.is-barred[cut] data-arrow=(which) transform={ "translate(" (N(at.x)) " " (N(at.y)) ") rotate(" (N(from.heading(to))) ")" } {
            path.arrow-hit d={ "M-" (half) "-12H" (half) "V12H-" (half) "Z" } {}
            path.arrow-head d="M-5-4.5 3 0-5 4.5" {}
        }
    }
}

/// What was changed about a link, as figures on it: one if it is the same in both directions, else each at its
/// receiving end.
fn figures(mark: &LinkMark) -> Markup {
    let text = |shape: &Option<Change>| shape.as_ref().map(figure).unwrap_or_default();
    let (there, back) = (text(&mark.shapes.0), text(&mark.shapes.1));
    let one = there == back;
    let spots = [(if one { 0.5 } else { 0.68 }, there), (0.32, if one { String::new() } else { back })];
    html! {
        @for (part, text) in spots.iter().filter(|(_, text)| !text.is_empty()) {
            @let at = mark.from.toward(mark.to, *part);
            text.link-n x=(N(at.x)) y=(N(at.y + 4.0)) { (text) }
        }
    }
}

/// What was changed about one direction of a link: `40 ms`, `10 %`.
fn figure(change: &Change) -> String {
    let mut out = String::new();
    let mut add = |text: String| {
        if !out.is_empty() {
            out.push_str(", ");
        }
        out.push_str(&text);
    };
    if let Some(latency) = change.latency {
        let (low, high) = match latency {
            Latency::Fixed(span) => (span, span),
            Latency::Uniform(low, high) | Latency::LongTail { usual: low, most: high } => (low, high),
        };
        add(if low == high { span(low) } else { format!("{} to {}", ms(Time(low.0)), span(high)) });
    }
    for (share, what) in [(change.loss, ""), (change.duplication, " twice"), (change.reordering, " late")] {
        if let Some(share) = share {
            let tenths = share.0 / 1_000;
            let (whole, rest) = (tenths / 10, tenths % 10);
            add(if rest == 0 { format!("{whole} %{what}") } else { format!("{whole}.{rest} %{what}") });
        }
    }
    out
}

fn span(span: Span) -> String {
    format!("{} ms", ms(Time(span.0)))
}

fn cut_pieces(pic: &Picture) -> Vec<(u32, u64)> {
    let of = |(i, c): (usize, &CutMark)| {
        let key = c.event.0.wrapping_mul(16).wrapping_add(i as u32);
        (key, looks(&[spot(c.from), spot(c.to), i as u64, pic.scene.cuts.len() as u64, u64::from(c.barred.is_some())]))
    };
    pic.scene.cuts.iter().enumerate().map(of).collect()
}

fn draw_cut(pic: &Picture, nth: usize) -> Markup {
    let mark = &pic.scene.cuts[nth];
    // The label stands beside the last of a cut's lines: the one after it would run through the words.
    let last = pic.scene.cuts.iter().rposition(|c| c.event == mark.event) == Some(nth);
    let path = match mark.around {
        Some(r) => {
            let r = N(r);
            format!("M{} {}m-{r} 0a{r} {r} 0 1 1 0 .1Z", N(mark.from.x), N(mark.from.y))
        }
        None => stroke(mark.from, mark.to),
    };
    html! {
        g.cut data-cutline {
            path.cut-gap d=(path) {}
            path.cut-line d=(path) {}
            @if mark.around.is_none() {
                g transform={ "translate(" (N(mark.to.x)) " " (N(mark.to.y)) ") rotate(" (N(mark.from.heading(mark.to) - 90.0)) ")" } {
                    path.scissors d="M-4.6 6.5 3.4-15M4.6 6.5-3.4-15" {}
                    circle.scissors cx="-6.4" cy="10.6" r="4.4" {}
                    circle.scissors cx="6.4" cy="10.6" r="4.4" {}
                }
                (barred_way(mark))
            }
            path.link-hit data-heal d=(path) {}
            @if last { (cut_label(mark, pic.scene.cuts[..nth].len(), pic.scene.frame)) }
        }
    }
}

/// The arrowhead on the line of a cut of one direction: the way that nothing goes.
fn barred_way(mark: &CutMark) -> Markup {
    let Some(source) = mark.barred else { return html! {} };
    let at = mark.from.toward(mark.to, 0.5);
    let (dx, dy) = (mark.to.x - mark.from.x, mark.to.y - mark.from.y);
    let left = dx * (source.y - mark.from.y) - dy * (source.x - mark.from.x) > 0.0;
    let turn = mark.from.heading(mark.to) + if left { -90.0 } else { 90.0 };
    html! {
        path.barred-way d="M-7-7 6 0-7 7Z" transform={ "translate(" (N(at.x)) " " (N(at.y)) ") rotate(" (N(turn)) ")" } {}
    }
}

fn cut_label(mark: &CutMark, nth: usize, frame: Frame) -> Markup {
    if frame.is_narrow() || frame.word().is_some() || frame.is_bare() {
        return html! {};
    }
    let (width, _) = frame.size();
    let steep = mark.from.y < 0.0;
    let y = 10.0 + 17.0 * nth as f32;
    let (x, y, leftward) = if let Some(r) = mark.around {
        (mark.from.x, mark.from.y - r - 7.0, mark.from.x > width / 2.0)
    } else if steep {
        let part = (y - mark.from.y) / (mark.to.y - mark.from.y).max(1.0);
        let x = mark.from.toward(mark.to, part).x + 10.0;
        // Near the right edge there is the other side's count.
        if x > width - 260.0 { (x - 20.0, y, true) } else { (x, y, false) }
    } else {
        (width - 4.0, mark.from.y.min(mark.to.y).max(24.0) - 8.0, true)
    };
    let by = match mark.by {
        By::Reader => "by you",
        By::Lesson => "by the lesson",
    };
    html! {
        text.cut-label x=(N(x)) y=(N(y)) text-anchor=(if leftward { "end" } else { "start" }) {
            "cut at " (ms(mark.since)) " ms, " (by)
        }
    }
}

fn stream_pieces(pic: &Picture) -> Vec<(u32, u64)> {
    pic.shot.view.message_streams.iter().map(|s| (stream::key(s), stream::looks_of(s, &pic.scene))).collect()
}

fn draw_stream(pic: &Picture, nth: usize) -> Markup {
    stream::draw(&pic.shot.view.message_streams[nth], &pic.scene)
}

fn strip_pieces(pic: &Picture) -> Vec<(u32, u64)> {
    pic.labelled().map(|n| (n.id.0.into(), node::strip_looks(n, &pic.scene, pic.cells))).collect()
}

fn draw_strip(pic: &Picture, nth: usize) -> Markup {
    pic.labelled().nth(nth).map_or_else(Markup::default, |node| node::beside(node, &pic.scene, pic.cells))
}

fn node_pieces(pic: &Picture) -> Vec<(u32, u64)> {
    let of = |n: &NodeView| (n.id.0.into(), node::looks_of(n, &pic.scene, pic.shown(n.id)));
    pic.drawn().map(of).collect()
}

fn draw_node(pic: &Picture, nth: usize) -> Markup {
    let view = &pic.shot.view;
    let draw = |node: &NodeView| node::node(node, &pic.scene, view.at, view.epoch_word, pic.shown(node.id));
    pic.drawn().nth(nth).map_or_else(Markup::default, draw)
}

fn loss_pieces(pic: &Picture) -> Vec<(u32, u64)> {
    let of = |l: &model::view::LostMessageView| (l.message.id.0, spot(pic.scene.lost_at(&l.message, l.at)));
    pic.shot.view.lost_messages.iter().map(of).collect()
}

fn draw_loss(pic: &Picture, nth: usize) -> Markup {
    message::loss(&pic.shot.view.lost_messages[nth], &pic.scene)
}

fn client_pieces(pic: &Picture) -> Vec<(u32, u64)> {
    let of = |c: &ClientView| {
        let waits = c.pending_op.as_ref().map_or(0, |(op, since)| looks(&[letters(op), since.0]));
        let state = u64::from(pic.selected == Some(c.id)) << 8 | pic.someone(c).map_or(0, |who| who.looks());
        (c.id.0.into(), looks(&[spot(pic.scene.place(c.id)), letters(&c.name), waits, state]))
    };
    pic.shot.view.clients.iter().map(of).collect()
}

fn draw_client(pic: &Picture, nth: usize) -> Markup {
    let client = &pic.shot.view.clients[nth];
    let selected = pic.selected == Some(client.id);
    match pic.someone(client) {
        Some(who) => node::someone(client, who, &pic.scene, pic.shot.view.at, selected),
        None => node::client(client, &pic.scene, pic.shot.view.at, selected),
    }
}

fn side_pieces(pic: &Picture) -> Vec<(u32, u64)> {
    // On a phone the corners are the clients', and the copies under the picture tell the sides apart.
    if pic.scene.frame.word().is_some() || pic.one_key && pic.scene.frame.is_bare() {
        return Vec::new();
    }
    let of = |side: &Side| {
        let key = side.members.first().map_or(0, |id| u32::from(id.0));
        (key, looks(&[spot(side.at), up(pic, side) as u64, letters(&able(pic, side)), letters(&roll(pic, side))]))
    };
    pic.scene.sides.iter().map(of).collect()
}

/// How many stand on a side, and what they can do.
fn draw_side(pic: &Picture, nth: usize) -> Markup {
    let side = &pic.scene.sides[nth];
    let anchor = if side.anchor_end { "end" } else { "start" };
    html! {
        g text-anchor=(anchor) {
            text.side-n x=(N(side.at.x)) y=(N(side.at.y)) {
                (up(pic, side)) " of " (pic.shot.view.nodes.len())
                @let roll = roll(pic, side);
                @if !roll.is_empty() { tspan.side-who dx="7" { (roll) } }
            }
            text.side x=(N(side.at.x)) y=(N(side.at.y + 18.0)) {
                // In short lines, so that no node's words stand behind them.
                @for (i, line) in able(pic, side).split(", ").enumerate() {
                    @if i == 0 { (line) } @else { tspan x=(N(side.at.x)) dy="15" { (line) } }
                }
            }
        }
    }
}

/// How many servers of a side run.
fn up(pic: &Picture, side: &Side) -> usize {
    side.members.iter().filter(|id| pic.shot.node(**id).is_some_and(|node| node.status != Status::Down)).count()
}

/// Who stands on a side, where one can't see it at once: of three and more, and where no line parts them.
fn roll(pic: &Picture, side: &Side) -> String {
    if (pic.scene.sides.len() < 3 && !pic.scene.cuts.is_empty()) || side.members.len() > 5 {
        return String::new();
    }
    let mut out = String::new();
    for name in side.members.iter().filter_map(|id| pic.names.get(id.index())) {
        if !out.is_empty() {
            out.push(' ');
        }
        out.push_str(name);
    }
    out
}

/// What the servers of a side can do, as far as it is known; else whether they are a majority, where that matters.
fn able(pic: &Picture, side: &Side) -> String {
    // On a phone the corners on the right are the clients'.
    if pic.scene.frame.is_bare() && side.anchor_end && !pic.shot.view.clients.is_empty() {
        return String::new();
    }
    let most = up(pic, side) * 2 > pic.shot.view.nodes.len();
    let now = pic.shot.view.at;
    let span = pic.shot.story.availability.iter().rev().find(|a| a.from <= now && now <= a.to);
    let known = span.and_then(|a| a.sides.iter().find(|s| s.members == side.members));
    if pic.shot.view.epoch_word.is_empty() {
        // A side that can't serve every key may well serve this one.
        return known.filter(|_| !pic.one_key).map_or("", served).to_owned();
    }
    let text = match (known, most) {
        (Some(s), _) if !pic.shot.view.elects_by_vote => {
            if s.server_able_to_commit.is_some() {
                "can commit"
            } else {
                "cannot commit"
            }
        }
        (None, _) if !pic.shot.view.elects_by_vote => "",
        (Some(s), _) if s.server_able_to_commit.is_some() => "can elect, can commit",
        (Some(_), true) => "a majority, cannot commit yet",
        (Some(_), false) => "cannot elect, cannot commit",
        (None, true) => "a majority",
        (None, false) => "no majority",
    };
    text.to_owned()
}

/// What clients can do at a side where nobody leads.
pub(crate) fn served(side: &PartitionAvailability) -> &'static str {
    match (side.server_able_to_commit.is_some(), side.serves_reads == Some(true)) {
        (true, true) => "can write, can read",
        (true, false) => "can write, cannot read",
        (false, true) => "can read, cannot write",
        (false, false) => "cannot write, cannot read",
    }
}

/// The stage of a run, to be looked at and not acted on: a picture, with nothing in it that can be pressed.
#[must_use]
pub(crate) fn still(view: &View, frame: Frame) -> Markup {
    const LIVE: [(&str, &str); 6] = [
        ("role=\"button\"", ""),
        ("role=\"group\"", "role=\"img\""),
        ("tabindex=\"-1\"", ""),
        ("data-node=", "data-of="),
        ("data-process=", "data-id="),
        ("data-link=", "data-of="),
    ];
    let mut marks = Picture::still(view, frame).svg("is-still").into_string().replace("tabindex=\"0\"", "");
    for (live, still) in LIVE {
        marks = marks.replace(live, still);
    }
    PreEscaped(marks)
}
