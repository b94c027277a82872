//! Tiers from top to bottom, for a system whose columns would be too narrow for its names.

use model::view::scene::queue::{BreakerState, Flow, QueueingView, Request, TierView};
use model::view::{NodeKind, Status};
use model::words::{count, say, verbatim};
use sim::ProcessId;

use super::layout::CLIENTS_WIDTH;
use super::marks::{FIRST_HUE, REPEAT_HUE, explain};
use super::names::{server_names, shared_prefix};
use super::streams::{are_connected, can_reach, draw_bed};
use super::tiers::{self, CLIENT_PITCH};
use super::{breaker, collapse_note, number, percent, waiting_count};
use crate::canvas::{Anchor, Label, Point, Priority, Rect, TextStyle, Wording, line_path, point};
use crate::layout::{ProcessArea, Route};
use crate::scenes::scene_canvas::SceneCanvas;

/// The most servers that fit side by side.
const SERVERS_MAX: usize = 6;
/// The least height of a tier's box, and of the gap that its calls cross.
const BOX_HEIGHT_MIN: f32 = 27.0;
const GAP_MIN: f32 = 13.0;
/// The most that either grows.
const GROWTH_MAX: f32 = 1.6;
/// The length of the stream from the clients.
const INLET: f32 = 20.0;
/// The space between two rings, and between a ring and its name.
const SPACING: f32 = 5.0;
const PADDING: f32 = 6.0;
const RING_WIDTH_MIN: f32 = 25.0;
const NAME_STYLE: TextStyle = TextStyle::SMALL_NAME;
/// The longest status of a tier.
const BREAKER_OPEN: &str = "breaker open";

fn height_min(view: &QueueingView) -> f32 {
    view.tiers.len() as f32 * (BOX_HEIGHT_MIN + GAP_MIN) - GAP_MIN
}

/// Returns the height that the tiers take of `room`, if they can be stacked in it. A chart gets the rest.
pub(super) fn height_within(view: &QueueingView, room: f32) -> Option<f32> {
    let least = height_min(view);
    let fits = view.tiers.len() > 1 && least <= room && view.tiers.iter().all(|it| it.servers.len() <= SERVERS_MAX);
    fits.then(|| (0.56 * room).max(least).min(GROWTH_MAX * least))
}

pub(super) fn draw(canvas: &mut SceneCanvas<'_>, view: &QueueingView, area: Rect) {
    let growth = (area.height() / height_min(view)).min(GROWTH_MAX);
    let (height, gap) = (growth * BOX_HEIGHT_MIN, growth * GAP_MIN);
    canvas.arrangement.has_streams = true;
    explain(canvas, Request::FRESH, &canvas.say(&say!("[request]")));
    if view.tiers.iter().any(|tier| tier.totals.repeats() > 0) {
        explain(canvas, Request::REPEAT, &canvas.say(&say!("[retry] or hedge")));
    }
    tiers::explain_queue_bars(canvas);

    let in_tiers: usize = view.tiers.iter().map(|tier| tier.servers.len()).sum();
    let outside_tiers = canvas.view.clients.len() + canvas.view.nodes.len() - in_tiers;
    let clients_bottom = area.top + (CLIENT_PITCH * outside_tiers as f32 + 1.0).max(height).min(area.height());
    let clients = tiers::draw_clients(canvas, view, Rect { bottom: clients_bottom, ..area });
    for (nth, tier) in view.tiers.iter().enumerate() {
        let top = area.top + nth as f32 * (height + gap);
        // A phone needs the room under the clients.
        let indent = if canvas.is_narrow && top >= clients_bottom { 1.0 } else { CLIENTS_WIDTH + INLET };
        let bounds = Rect { left: area.left + indent, top, right: area.right - 1.0, bottom: top + height };
        let status_left = bounds.right - canvas.text_width(TextStyle::FAULT, BREAKER_OPEN) - SPACING;
        canvas.rect("enclosure is-strong", point(bounds.left, top), point(bounds.right, bounds.bottom));
        draw_servers(canvas, tier, Rect { right: status_left, ..bounds }.inflate(-SPACING, 0.0));
        label_status(canvas, view, tier, bounds);
        if let Some(callers) = view.tiers[..nth].last() {
            draw_calls(canvas, callers, tier, Rect { top: top - gap, bottom: top, ..bounds });
        } else {
            let entrance = point(bounds.left, bounds.centre().y);
            tiers::draw_inlet(canvas, &clients, tier, &server_ids(tier), entrance, &tier.rates, 12.0);
        }
    }
}

fn server_ids(tier: &TierView) -> Vec<ProcessId> {
    tier.servers.iter().map(|server| server.id).collect()
}

/// The words in a tier's row.
struct RowNames {
    /// The start of every name, if it is written once, before the rings.
    prefix: Wording,
    in_rings: Vec<Wording>,
}

impl RowNames {
    /// Returns the fullest form of the names that fits a row.
    fn fitting(canvas: &SceneCanvas<'_>, names: &[String], room: Rect) -> Self {
        let shared = shared_prefix(names);
        let form = |prefix: Wording, in_ring: &dyn Fn(&str) -> Wording| Self {
            prefix,
            in_rings: names.iter().map(|name| in_ring(name)).collect(),
        };
        let rest = |name: &str| Wording::new(NAME_STYLE, &name[shared.len()..]);
        let whole_forms = [
            form(Wording::default(), &|name| Wording::new(NAME_STYLE, name)),
            form(Wording::new(NAME_STYLE, shared), &rest),
            form(Wording::in_two_lines(NAME_STYLE, shared), &rest),
            form(Wording::default(), &|name| Wording::in_two_lines(NAME_STYLE, name)),
        ];
        whole_forms.into_iter().find(|form| form.fits(canvas, room)).unwrap_or_else(|| {
            let width = (room.width() + SPACING) / names.len() as f32 - SPACING - 2.0 * PADDING;
            form(Wording::default(), &|name| {
                Wording::new(NAME_STYLE, &canvas.metrics.abbreviate(NAME_STYLE, width, name, &canvas.view.nodes))
            })
        })
    }

    fn fits(&self, canvas: &SceneCanvas<'_>, room: Rect) -> bool {
        self.width(canvas, room) <= room.width()
            && self.in_rings.iter().all(|name| name.size(canvas.metrics).y + 2.0 <= ring_size(canvas, name, room).y)
    }

    fn width(&self, canvas: &SceneCanvas<'_>, room: Rect) -> f32 {
        let rings: f32 = self.in_rings.iter().map(|name| SPACING + ring_size(canvas, name, room).x).sum();
        self.prefix.size(canvas.metrics).x + rings
    }
}

/// Returns the size of the ring around a name, which leaves room for the bar of its queue.
fn ring_size(canvas: &SceneCanvas<'_>, name: &Wording, room: Rect) -> Point {
    let name = name.size(canvas.metrics);
    let height = (name.y + 14.0).min(room.height() - 8.0);
    point((name.x + 2.0 * PADDING).max(RING_WIDTH_MIN), height)
}

fn draw_servers(canvas: &mut SceneCanvas<'_>, tier: &TierView, room: Rect) {
    let names = RowNames::fitting(canvas, &server_names(canvas, tier), room);
    let (width, y) = (names.width(canvas, room), room.centre().y - 1.5);
    // Rows share the picture's middle where they can, so that the calls run down in a line.
    let mut x = ((canvas.width - width) / 2.0).max(room.left).min(room.right - width);
    if !names.prefix.is_empty() {
        canvas.styled_text(Anchor::start(point(x, y)), &names.prefix);
        x += names.prefix.size(canvas.metrics).x;
    }
    let mut bars = String::new();
    for (server, name) in tier.servers.iter().zip(&names.in_rings) {
        let size = ring_size(canvas, name, room);
        let body =
            ProcessArea { at: point(x + SPACING + size.x / 2.0, y), half_size: point(size.x / 2.0, size.y / 2.0) };
        let class = if server.fails_fast { "is-fault" } else { "is-plain" };
        let mut middle = body.at;
        if canvas.view.nodes[server.id.index()].kind == NodeKind::Database {
            let lid = (size.y - name.size(canvas.metrics).y) / 4.0;
            canvas.draw_plain_cylinder(server.id, body.bounds(), lid, class);
            middle.y += 0.5 * lid;
        } else {
            canvas.draw_plain_ring(server.id, body, class);
        }
        canvas.styled_text(Anchor::middle(middle), name);
        bars += &tiers::queue_bar_path(tier, server, body);
        x += SPACING + size.x;
    }
    canvas.path("stop t1", &bars);
}

/// Writes how a tier is doing, at the right of its box.
fn label_status(canvas: &mut SceneCanvas<'_>, view: &QueueingView, tier: &TierView, bounds: Rect) {
    let harm = match collapse_note(view, tier) {
        _ if breaker::worst_state(tier).is_some_and(|state| state != BreakerState::Closed) => BREAKER_OPEN.to_owned(),
        Some(note) => note,
        None if tier.rates[Flow::Refused] + tier.rates[Flow::Shed] > 0 => "refuses".to_owned(),
        None => String::new(),
    };
    let load = match waiting_count(tier) {
        0 => number(tier.servers.iter().map(|server| server.active.len() as u32).sum()) + " in flight",
        waiting => number(waiting) + " waiting",
    };
    let harm = Wording::new(TextStyle::FAULT, &harm);
    let label = Label::of(harm.clone().line(TextStyle::MUTED, &load)).or(harm);
    canvas.label(label.at(Anchor::end(point(bounds.right - SPACING, bounds.centre().y))).priority(Priority::High));
}

/// Draws the calls that cross the gap between two tiers, as a stream under each caller.
fn draw_calls(canvas: &mut SceneCanvas<'_>, callers: &TierView, tier: &TierView, gap: Rect) {
    let (sent, retries) = (tier.rates.sent(), tier.rates[Flow::Retry]);
    let hue = if 2 * tier.rates.repeats() > sent { REPEAT_HUE } else { FIRST_HUE };
    for caller in &callers.servers {
        let x = canvas.process_area(caller.id).at.x;
        let (from, to) = (point(x, gap.top), point(x, gap.bottom));
        canvas.reserve(Rect::between(from, to).inflate(5.0, 0.0));
        route_links(canvas, caller.id, tier, from, to);
        if !can_reach(canvas, caller.id, &server_ids(tier)) {
            continue;
        }
        let is_calling = sent > 0
            && !breaker::blocks_calls(tier)
            && caller.rates.sent() > 0
            && canvas.server_status(caller.id) == Status::Up;
        draw_bed(canvas, hue, &line_path(from, to), if is_calling { 10.0 } else { 0.0 });
        if is_calling {
            // Moving marks would only flicker in so short a stream.
            canvas.draw_arrowhead(hue, from, to);
        }
    }
    let calls = Wording::new(TextStyle::MUTED, &canvas.say(&say!("{sent} [calls]/s", sent = count(sent))));
    let share = (retries > 0).then(|| say!(", {share} [retries]", share = verbatim(&percent(retries, sent))));
    let share = canvas.say(&share.unwrap_or_default());
    let label = Label::of(calls.clone().then(TextStyle::MUTED, &share)).or(calls);
    canvas.label(label.at(Anchor::start(point(gap.left + SPACING, gap.centre().y))));
}

/// Routes a caller's links as one. If only some are cut, each of those gets a route of its own, so that it shows.
fn route_links(canvas: &mut SceneCanvas<'_>, caller: ProcessId, tier: &TierView, from: Point, to: Point) {
    let is_whole = |id: &ProcessId| are_connected(canvas, caller, *id);
    let (whole, cut): (Vec<_>, Vec<_>) = server_ids(tier).into_iter().partition(is_whole);
    let (callees, separate) = if whole.is_empty() { (cut, Vec::new()) } else { (whole, cut) };
    canvas.arrangement.routes.push(Route { caller, callees, from, to, bend: Point::default() });
    for callee in separate {
        canvas.route_link(caller, callee, from, point(canvas.process_area(callee).at.x, to.y), Point::default());
    }
}
