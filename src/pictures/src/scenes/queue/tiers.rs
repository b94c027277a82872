//! The clients, the tiers, and the links between them.

use model::view::scene::queue::{BreakerState, Flow, QueueingView, Request, ServerView, TierView, Traffic};
use model::view::{NodeKind, Status};
use model::words::say;
use sim::ProcessId;

use super::breaker::{self, SWITCH_WIDTH};
use super::layout::{CLIENTS_WIDTH, Column, Detail, OUTLET, Station, columns, margins, row_count, without_margins};
use super::marks::explain;
use super::streams::{Channel, can_reach, draw_retry_loop};
use super::{abandoned_count, collapse_note, lane, number, rows, waiting_count};
use crate::canvas::{Anchor, Label, Point, Priority, Rect, TextStyle, line_path, point};
use crate::layout::{ProcessArea, Route};
use crate::scenes::machines::{NameWidths, Tone};
use crate::scenes::scene_canvas::{CROSS_PATH, SceneCanvas};

pub(super) const CLIENT_PITCH: f32 = 26.0;
/// The most callers whose links to a tier are drawn.
const CALLERS_MAX: usize = 12;

/// The processes that call a tier, each with the point at which its calls leave.
type Callers = Vec<(ProcessId, Point)>;

pub(super) fn draw(canvas: &mut SceneCanvas<'_>, view: &QueueingView, area: Rect, detail: Detail) {
    let (body, (_, below)) = (without_margins(canvas, view, area, detail), margins(canvas, view, detail));
    let (columns, is_lane) = (columns(canvas, view, body, detail), row_count(view) == 1);
    canvas.arrangement.has_streams = true;
    explain_marks(canvas, view);
    let mut callers =
        draw_clients(canvas, view, body.inflate(0.0, below.min(if detail == Detail::Brief { 12.0 } else { 1.0 })));
    for (index, column) in columns.iter().enumerate() {
        let (tier, width_per_call) = (column.tier, width_per_call(column));
        let is_behind_cache = is_lane && view.tiers[..index].last().is_some_and(|it| it.servers[0].cache.is_some());
        draw_breakers(canvas, view, tier, &mut callers);
        if column.stations.is_empty() {
            draw_grid(canvas, column, &callers);
        }
        for station in &column.stations {
            let StreamWidths { sent, answered } = StreamWidths::of(&station.server.rates, width_per_call);
            draw_inlet(canvas, &callers, tier, &[station.server.id], station.entrance(), &station.server.rates, sent);
            if index + 1 == columns.len() && !is_behind_cache {
                let room = area.right - column.area.right;
                let length = if is_lane { room - 2.0 } else { rows::outlet_length(tier, room) };
                draw_outlet(canvas, station, length, answered);
            }
        }
        if let Some((caller, _)) = callers.first().filter(|_| detail == Detail::Full) {
            draw_retries(canvas, column, canvas.process_area(*caller).bounds());
        }
        match &column.stations[..] {
            [station] if is_lane && index == view.bottleneck => {
                lane::annotate(canvas, tier, station, detail, is_behind_cache);
            }
            [_, _, ..] if !is_lane && index + 1 == columns.len() => rows::annotate(canvas, view, column, area.right),
            [station] if is_lane && station.server.cache.is_some() && station.server.queue.is_empty() => {}
            _ => label_backlog(canvas, view, column),
        }
        if let ([station], Some(next), Detail::Full, true) =
            (&column.stations[..], columns.get(index + 1), detail, is_lane)
        {
            lane::draw_cache(canvas, station, next);
        }
        column.stations.iter().for_each(|station| draw_station(canvas, tier, station));
        let exit = |id| (id, point(column.area.right + 2.0, canvas.process_area(id).at.y));
        callers = tier.servers.iter().map(|server| exit(server.id)).collect();
    }
}

/// Draws the callers' circuit breakers, and moves their exits behind them.
fn draw_breakers(canvas: &mut SceneCanvas<'_>, view: &QueueingView, tier: &TierView, callers: &mut Callers) {
    let mut worst: Option<(BreakerState, Rect)> = None;
    for (caller, exit) in callers.iter_mut().take(CALLERS_MAX) {
        let Some(state) = breaker::state_of(tier, *caller) else { continue };
        let switch = breaker::draw_switch(canvas, state, *exit);
        exit.x += SWITCH_WIDTH;
        worst = worst.filter(|(other, _)| *other > state).or(Some((state, switch)));
    }
    let Some((state, switch)) = worst else { return };
    let is_alone = view.tiers.len() == 1 && callers.len() == 1 && row_count(view) == 1;
    breaker::label_switch(canvas, state, switch, if is_alone { Priority::Required } else { Priority::High });
}

/// The widths of the streams into a server and out of it.
struct StreamWidths {
    sent: f32,
    answered: f32,
}

impl StreamWidths {
    fn of(rates: &Traffic, width_per_call: f32) -> Self {
        let answered = rates[Flow::InTime] + rates[Flow::Late] + rates[Flow::Error];
        Self { sent: rates.sent() as f32 * width_per_call, answered: answered as f32 * width_per_call }
    }
}

/// Returns the scale of a tier's streams. It follows from the capacity, unless a stream would outgrow its row.
fn width_per_call(column: &Column<'_>) -> f32 {
    let rates = column.tier.servers.iter().map(|it| {
        let StreamWidths { sent, answered } = StreamWidths::of(&it.rates, 1.0);
        sent.max(answered).max(it.capacity.map_or(1.7 * sent, |capacity| 1.7 * capacity as f32))
    });
    column.stations.first().map_or(0.0, |it| it.room.height().min(28.0)) / rates.fold(1.0, f32::max)
}

fn explain_marks(canvas: &mut SceneCanvas<'_>, view: &QueueingView) {
    explain(canvas, Request { patience: 55, ..Request::FRESH }, &canvas.say(&say!("[request], with its time left")));
    for tier in &view.tiers {
        if tier.totals[Flow::Late] > 0 || tier.servers.iter().any(|it| abandoned_count(&it.queue) > 0) {
            explain(canvas, Request::ABANDONED, "abandoned");
        }
        for (flow, word) in [(Flow::Retry, say!("[retry]")), (Flow::Hedge, say!("hedge"))] {
            if tier.totals[flow] > 0 {
                explain(canvas, Request::REPEAT, &canvas.say(&word));
            }
        }
    }
}

/// Draws as many clients as fit in a column, and under them a server that is in no tier.
pub(super) fn draw_clients(canvas: &mut SceneCanvas<'_>, view: &QueueingView, mut room: Rect) -> Callers {
    let (x, clients) = (room.left + CLIENTS_WIDTH / 2.0 - 1.0, &canvas.view.clients);
    let is_in_tier = |id| view.tiers.iter().flat_map(|tier| &tier.servers).any(|server| server.id == id);
    if let Some(node) = canvas.view.nodes.iter().find(|node| !is_in_tier(node.id)) {
        draw_machine(canvas, node.id, Rect::around(point(x, room.bottom - 12.0), 16.0, 11.0), "is-plain");
        room.bottom -= CLIENT_PITCH;
    }
    let shown = clients.len().min(((room.height() / CLIENT_PITCH) as usize).clamp(1, CALLERS_MAX));
    let mut callers = Callers::new();
    for (nth, client) in clients.iter().take(shown).enumerate() {
        let at = point(x, room.centre().y + CLIENT_PITCH * (nth as f32 + 0.5 - shown as f32 / 2.0));
        if clients.len() == 1 {
            canvas.draw_traffic_source(at);
        } else {
            canvas.draw_client(client.id, at);
        }
        callers.push((client.id, point(room.left + CLIENTS_WIDTH, at.y)));
    }
    if shown < clients.len() {
        let label = Label::new(TextStyle::MUTED, &[format!("+{}", clients.len() - shown)]);
        canvas.label(
            label.at(Anchor::middle(point(x, room.bottom)).by_top()).at(Anchor::middle(point(x, room.top)).by_bottom()),
        );
    }
    callers
}

/// Draws the calls to one server, or to a grid. The links of several callers join before they arrive.
pub(super) fn draw_inlet(
    canvas: &mut SceneCanvas<'_>,
    callers: &Callers,
    tier: &TierView,
    callees: &[ProcessId],
    to: Point,
    rates: &Traffic,
    width: f32,
) {
    let Some(&(_, first)) = callers.first() else { return };
    let joint = if callers.len() == 1 { first } else { point(first.lerp(to, 0.7).x.min(first.x + 60.0), to.y) };
    let (mut d, mut is_reached) = (String::new(), callers.len() > CALLERS_MAX);
    for &(caller, from) in callers.iter().take(CALLERS_MAX) {
        let end = if callers.len() == 1 { to } else { joint };
        canvas.arrangement.routes.push(Route {
            caller,
            callees: callees.to_vec(),
            from,
            to: end,
            bend: Point::default(),
        });
        if can_reach(canvas, caller, callees) {
            is_reached = true;
            d += &line_path(from, joint);
        }
    }
    canvas.path("lifeline", &d);
    if is_reached {
        let (rates, width) = if breaker::blocks_calls(tier) { (&Traffic::default(), 0.0) } else { (rates, width) };
        Channel { from: joint, to, width }.draw(canvas, rates, [Flow::First, Flow::Retry, Flow::Hedge]);
        canvas.avoid_line(joint, to);
    }
}

fn draw_outlet(canvas: &mut SceneCanvas<'_>, station: &Station<'_>, length: f32, width: f32) {
    if length > 12.0 && width > 0.0 && canvas.server_status(station.server.id) == Status::Up {
        let from = point(station.machine.right + 2.0, station.machine.centre().y);
        let channel = Channel { from, to: point(from.x + length.min(OUTLET), from.y), width };
        channel.draw(canvas, &station.server.rates, [Flow::InTime, Flow::Late, Flow::Error]);
        if station.server.rates[Flow::Error] > 0 {
            canvas.add_to_key(maud::html! { path.cross d=(CROSS_PATH) {} }, "error");
        }
    }
}

/// Draws the retry loop of a tier's callers.
fn draw_retries(canvas: &mut SceneCanvas<'_>, column: &Column<'_>, caller: Rect) {
    let (tier, area, to) = (column.tier, column.area, point(caller.centre().x, caller.top - 1.0));
    if tier.has_retries {
        let source = column.stations.first().map_or(area, |it| it.tube.map_or(it.machine, |tube| tube.bounds));
        draw_retry_loop(canvas, tier, point(source.left + 0.4 * source.width(), source.top - 1.0), area.top - 11.0, to);
    } else if tier.totals[Flow::Retry] > 0 && canvas.view.nodes.len() == 1 {
        canvas.label(
            Label::new(TextStyle::STRONG, &[canvas.say(&say!("no more [retries]"))])
                .at(Anchor::start(point(caller.left, area.top - 10.0))),
        );
    }
}

fn draw_station(canvas: &mut SceneCanvas<'_>, tier: &TierView, station: &Station<'_>) {
    if let Some(tube) = station.tube {
        let class = if rows::is_in_background(tier, station.server) { "tube is-faint" } else { "tube" };
        tube.draw(canvas, &station.server.queue, class);
    }
    station.slots.draw(canvas, station.slots_at(), &station.server.active);
    draw_machine(
        canvas,
        station.server.id,
        station.machine,
        if station.server.fails_fast { "is-fault" } else { "is-plain" },
    );
}

fn draw_machine(canvas: &mut SceneCanvas<'_>, id: ProcessId, bounds: Rect, class: &str) {
    let body = ProcessArea { at: bounds.centre(), half_size: point(bounds.width() / 2.0, bounds.height() / 2.0) };
    if canvas.view.nodes[id.index()].kind == NodeKind::Database && bounds.height() > 33.0 {
        canvas.draw_database(id, point(bounds.left, bounds.top), point(bounds.right, bounds.bottom));
    } else if !canvas.draw_ring(id, body, class, Tone::Plain) && canvas.view.nodes.len() <= CALLERS_MAX {
        canvas.label(Label::name(&canvas.process_name(id), "halo").around(bounds).priority(Priority::High));
    }
}

/// Draws a tier as a grid of rings, each over a bar that shows how full its queue is.
fn draw_grid(canvas: &mut SceneCanvas<'_>, column: &Column<'_>, callers: &Callers) {
    let (tier, area, count) = (column.tier, column.area, column.tier.servers.len());
    let ids: Vec<ProcessId> = tier.servers.iter().map(|server| server.id).collect();
    draw_inlet(canvas, callers, tier, &ids, point(area.left, area.centre().y), &tier.rates, 16.0);
    canvas.rect("enclosure", point(area.left, area.top), point(area.right, area.bottom));
    let names = NameWidths::of(canvas, ids);
    let cell_of = |across: usize| point(area.width() / across as f32, area.height() / count.div_ceil(across) as f32);
    let aspect = if count > 24 { 1.0 } else { names.ring_half_width(12.0) / 12.0 };
    let across = (1..=count).max_by_key(|it| (cell_of(*it).x / aspect).min(cell_of(*it).y - 4.0) as u32).unwrap_or(1);
    let cell = cell_of(across);
    let half = names.ring_half_size((cell.x.min(cell.y - 4.0) / 2.0 - 1.5).clamp(1.0, 15.0), cell.x - 3.0);
    let mut bars = String::new();
    for (nth, server) in tier.servers.iter().enumerate() {
        let at = point(
            area.left + cell.x * ((nth % across) as f32 + 0.5),
            area.top + cell.y * ((nth / across) as f32 + 0.5) - 2.0,
        );
        let class = if server.fails_fast {
            "is-fault"
        } else if server.active.is_empty() {
            "is-plain"
        } else {
            "t1 is-new"
        };
        draw_machine(canvas, server.id, Rect::around(at, half.x, half.y), class);
        bars += &queue_bar_path(tier, server, ProcessArea { at, half_size: half });
    }
    canvas.path("stop t1", &bars);
    canvas.explain_cell("machine-outline t1 is-new", "busy");
    explain_queue_bars(canvas);
}

/// Returns the bar under a server that shows how full its queue is.
pub(super) fn queue_bar_path(tier: &TierView, server: &ServerView, body: ProcessArea) -> String {
    let ProcessArea { at, half_size: half } = body;
    let (share, y) = ((server.queue.len() as f32 / tier.queue_limit.max(1) as f32).min(1.0), at.y + half.y + 3.0);
    line_path(point(at.x - half.x, y), point(at.x + half.x * (2.0 * share - 1.0), y))
}

pub(super) fn explain_queue_bars(canvas: &mut SceneCanvas<'_>) {
    canvas.add_to_key(maud::html! { path.stop.t1 d="M-9 0H9" {} }, &canvas.say(&say!("[queue]")));
}

/// Sums up a tier that has no labels of its own.
fn label_backlog(canvas: &mut SceneCanvas<'_>, view: &QueueingView, column: &Column<'_>) {
    let count = waiting_count(column.tier);
    let waiting = number(count) + " waiting";
    let calls = number(column.tier.rates.sent()) + &canvas.say(&say!(" [calls]/s"));
    let long = match column.tier.rates[Flow::Refused] {
        0 if column.tier.workers == 0 && count == 0 => calls,
        0 => format!("{calls}, {waiting}"),
        refused => format!("{waiting}, {}/s refused", number(refused)),
    };
    let bottom = column.stations.last().map_or(column.area.bottom, |it| it.room.bottom.max(it.machine.bottom));
    let anchor = if column.tier.servers.len() == canvas.view.nodes.len() { Anchor::above } else { Anchor::below };
    // An empty queue would look like good news.
    let label = match collapse_note(view, column.tier).filter(|_| count == 0) {
        Some(note) => Label::new(TextStyle::FAULT, &[note]),
        None => Label::new(TextStyle::MUTED, &[long, waiting]),
    };
    canvas.label(label.at(anchor(Rect { bottom, ..column.area })).at(Anchor::above(column.area)).sliding());
}
