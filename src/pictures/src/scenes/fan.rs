//! One service and those that it calls, each with its outages over time. Below them are the orders, so that one sees
//! which outages reach the customers.

use core::fmt::Write as _;

use maud::html;
use model::view::scene::{CallKind, DatabaseView, Instance, Outage, OutageImpact, QueueView, ServicesView};
use model::words::{Sentence, count, say};
use sim::{ProcessId, Time};

use super::scene_canvas::SceneCanvas;
use crate::canvas::{Anchor, Label, Plot, Priority, Rect, Scale, TextStyle, Wording, point};
use crate::number::Coord;

/// The rows' common measures.
#[derive(Clone, Copy)]
struct Chart {
    axis: Scale,
    row_spacing: f32,
    /// The middle of the row of orders.
    orders_y: f32,
}

impl Chart {
    /// Returns the distance of a row's words from its line. Close rows keep theirs closer.
    fn label_distance(self) -> f32 {
        if self.row_spacing < 48.0 { 11.0 } else { 13.0 }
    }

    /// Returns the place of the words under a row's line.
    fn caption_anchor(self, y: f32) -> Anchor {
        Anchor::start(point(self.axis.start, y + self.label_distance()))
    }
}

pub(super) fn draw(canvas: &mut SceneCanvas<'_>, view: &ServicesView) {
    let rows = view.instances.len() + usize::from(view.database.is_some());
    let pitch = ((canvas.height - 12.0) / (rows + 1) as f32).min(92.0);
    let top = (canvas.height - 8.0 - pitch * rows as f32) / 2.0;
    let (y_of, radius) =
        (|row: usize| top + pitch * row as f32, (pitch / 2.0 - 3.0).min(canvas.desktop_or_phone(25.0, 22.0)));
    let (front, database_height) = (view.instances[0].id, 2.0 * (radius + 1.0).min(19.0));
    let database_half = view.database.as_ref().map_or(0.0, |it| canvas.database_half_width(it.id, database_height));
    let halves = view.instances[1..].iter().map(|callee| canvas.ring_half_width(callee.id, radius));
    let widest = halves.fold(database_half, f32::max);
    let caller = canvas.desktop_or_phone(34.0, 26.0).max(canvas.ring_half_width(front, radius) + 1.0);
    let callees = canvas.desktop_or_phone(122.0, 88.0).max(caller + 22.0 + widest);
    let left = callees + widest.max(24.0) + canvas.desktop_or_phone(30.0, 20.0);
    let chart = Chart { axis: Scale::until(canvas.end, left, canvas.width), row_spacing: pitch, orders_y: y_of(rows) };
    canvas.grow_along(&|at| chart.axis.at_time(at));
    canvas.draw_service(front, point(caller, top), radius, "is-plain", "");
    let call = |canvas: &mut SceneCanvas<'_>, callee, y: f32| {
        let (from, to) =
            (point(caller + 9.0, top + radius), point(callees - canvas.process_area(callee).half_size.x - 3.0, y));
        canvas.route_with_bend(front, callee, [from, point(from.x, y), to]);
    };
    if let Some(database) = &view.database {
        let y = y_of(rows - 1);
        let half = point(database_half, database_height / 2.0);
        canvas.draw_database(database.id, point(callees - half.x, y - half.y), point(callees + half.x, y + half.y));
        label_database_contents(canvas, view, database, chart.caption_anchor(y));
        draw_outbox_backlog(canvas, chart, y, &view.queues);
        draw_uptime(canvas, chart, y, &database.outages);
        let is_needed =
            view.instances[0].uses_database || view.instances.iter().any(|it| it.call == Some(CallKind::Asynchronous));
        if is_needed {
            call(canvas, database.id, y);
        }
    }
    let has_decider = view.instances[1..].iter().any(|callee| callee.can_decline);
    for (row, instance) in view.instances.iter().enumerate() {
        let (y, is_unused) = (y_of(row), instance.call == Some(CallKind::Unused));
        if row > 0 {
            let class = if is_unused { "t0 absent" } else { "is-plain" };
            canvas.draw_service(instance.id, point(callees, y), radius, class, "");
        }
        if is_unused {
            let words = format!("not split off: still part of {}", canvas.process_name(front));
            canvas.label(Label::new(TextStyle::FAINT, &[&words, "not split off"]).at(Anchor::start(point(left, y))));
            continue;
        }
        draw_uptime(canvas, chart, y, &instance.outages);
        let (kind, short_kind) = match instance.call {
            Some(CallKind::Synchronous) => (&*canvas.say(&say!("synchronous [call]")), "sync"),
            Some(CallKind::Asynchronous) => ("asynchronous, via the outbox", "async"),
            Some(_) => ("soft dependency", "soft"),
            None => (&*canvas.say(&say!("takes the [orders]")), ""),
        };
        let (style, remarks) =
            if has_decider && row > 0 { answer_style_and_wordings(instance) } else { (TextStyle::MUTED, Vec::new()) };
        let remarks = canvas.say_each(&remarks);
        let kinds = &[kind, short_kind][usize::from(canvas.is_narrow && !remarks.is_empty())..];
        let wordings = kinds.iter().flat_map(|kind| remarks.iter().map(move |remark| [kind, ": ", remark].concat()));
        let wordings: Vec<_> = wordings.chain([kind, short_kind].map(str::to_owned)).collect();
        canvas.label(Label::new(style, &wordings).at(chart.caption_anchor(y)).priority(Priority::High));
        if row > 0 && instance.call != Some(CallKind::Asynchronous) {
            call(canvas, instance.id, y);
        }
        if row > 0 {
            route_database_link(canvas, view, instance, row + 2 == rows);
        }
    }
    draw_orders(canvas, view, chart);
    draw_customers(canvas, front, chart);
}

/// Draws the clients of the first service, beside their orders.
fn draw_customers(canvas: &mut SceneCanvas<'_>, front: ProcessId, chart: Chart) {
    let (clients, ring) = (canvas.clients_of(front), canvas.process_area(front).bounds());
    let end = point(ring.centre().x - 9.0, ring.bottom);
    for (nth, &client) in (0_u8..).zip(&clients) {
        let at = point(end.x + 30.0 * f32::from(nth), chart.orders_y);
        canvas.draw_client(client, at);
        canvas.route_link(client, front, point(at.x, at.y - 16.0), end, point(0.0, 0.0));
    }
    if let [client] = clients[..] {
        let beside = Anchor::start(point(end.x + 22.0, chart.orders_y));
        canvas.label(Label::name(&canvas.process_name(client), "").at(beside));
    }
}

/// Lists the database's rows, and says what failed orders took from them.
fn label_database_contents(canvas: &mut SceneCanvas<'_>, view: &ServicesView, database: &DatabaseView, anchor: Anchor) {
    let rows: Vec<String> = database.rows.iter().map(|row| format!("{} = {}", row.name, row.value)).collect();
    let (style, rows) = (TextStyle::CODE.class("muted"), rows.join(", "));
    let label = match wasted_order_count(view) {
        0 => Label::new(style, &[rows]),
        wasted => {
            let took = Wording::new(style, &[&rows, "; "].concat())
                .then(TextStyle::MUTED, &canvas.say(&say!("failed [orders] took {wasted}")));
            Label::of(took.clone().then(TextStyle::MUTED, ", and kept them")).or(took).or(Wording::new(style, &rows))
        }
    };
    canvas.label(label.at(anchor));
}

/// Returns the number of orders that failed after a callee had taken something for them from the database.
fn wasted_order_count(view: &ServicesView) -> usize {
    let has_failed = |order: u32| view.orders.iter().any(|it| it.order == order && it.succeeded != Some(true));
    let takers = view.instances[1..].iter().filter(|callee| callee.can_decline && callee.uses_database);
    takers.flat_map(|callee| &callee.results).filter(|it| it.succeeded == Some(true) && has_failed(it.order)).count()
}

/// Says what a callee's answer means for an order, with the style of those words.
fn answer_style_and_wordings(callee: &Instance) -> (TextStyle, Vec<Sentence>) {
    let refusals = callee.results.iter().filter(|it| it.succeeded.is_none()).count();
    let (style, long, short) = match (callee.can_decline, callee.call) {
        (false, _) => (TextStyle::MUTED, say!("its answer decides nothing"), say!("decides nothing")),
        (true, Some(CallKind::Synchronous)) => {
            (TextStyle::STRONG, say!("its yes or no decides the [order]"), say!("decides the [order]"))
        }
        (true, Some(CallKind::Asynchronous)) if refusals > 0 => (
            TextStyle::FAULT,
            say!("said no to {n} {n|[order]|[orders]}, too late", n = count(refusals)),
            say!("{refusals} late refusals"),
        ),
        (true, Some(CallKind::Asynchronous)) => {
            (TextStyle::STRONG, say!("a “no” would come too late"), say!("a “no” is too late"))
        }
        (true, _) => (TextStyle::STRONG, say!("while it’s down, nobody can say no"), say!("a “no” can be missed")),
    };
    (style, vec![long, short])
}

/// Routes a callee's link to the database, if it uses its rows or gets its outbox. Past other rows it bulges.
fn route_database_link(canvas: &mut SceneCanvas<'_>, view: &ServicesView, instance: &Instance, is_adjacent: bool) {
    let (Some(database), is_async) = (&view.database, instance.call == Some(CallKind::Asynchronous)) else { return };
    let (caller, callee) = if is_async { (database.id, instance.id) } else { (instance.id, database.id) };
    let (from, to) = (canvas.process_area(caller), canvas.process_area(callee));
    if is_async || instance.uses_database {
        if is_adjacent && (from.at.y - to.at.y).abs() > from.half_size.y + to.half_size.y + 20.0 {
            canvas.route_straight(caller, callee);
        } else {
            let [from, to] = [from, to].map(|body| point(body.at.x + body.half_size.x + 2.0, body.at.y));
            canvas.route_link(
                caller,
                callee,
                from,
                to,
                point(if is_adjacent { 8.0 } else { canvas.desktop_or_phone(22.0, 15.0) }, 0.0),
            );
        }
    }
}

/// Draws a process's uptime as a line, and each outage as a bar that says what it did to the orders.
fn draw_uptime(canvas: &mut SceneCanvas<'_>, chart: Chart, y: f32, outages: &[Outage]) {
    let (axis, now) = (chart.axis, canvas.view.at);
    canvas.line("guide", point(axis.start, y), point(axis.end, y));
    canvas.line("strand is-plain", point(axis.start, y), point(axis.at_time(now), y));
    let mut groups: Vec<OutageGroup> = Vec::new();
    for outage in outages {
        let from = axis.at_time(outage.from);
        let to = axis.at_time(outage.to.unwrap_or(now)).max(from + 2.0);
        if outage.impact.failed > 0 {
            canvas.rect("band", point(from, y), point(to, chart.orders_y));
        }
        canvas.rect("solid is-fault", point(from, y - 4.0), point(to, y + 4.0));
        canvas.reserve(Rect::between(point(from, y - 4.0), point(to, y + 4.0)));
        let mut group = OutageGroup { x: from, impact: outage.impact };
        while let Some(earlier) = groups.pop_if(|earlier| earlier.is_close_to(group, canvas)) {
            let (a, b) = (earlier.impact, group.impact);
            let impact = OutageImpact {
                failed: a.failed + b.failed,
                skipped: a.skipped + b.skipped,
                delayed: a.delayed + b.delayed,
            };
            group = OutageGroup { impact, ..earlier };
        }
        groups.push(group);
    }
    for group in groups {
        let style = if group.impact.failed > 0 { TextStyle::FAULT } else { TextStyle::STRONG };
        let label = Label::new(style.class("halo"), &group.wordings(canvas))
            .at(Anchor::start(point(group.x, y - chart.label_distance())));
        canvas.label(label.max_width((axis.end - group.x).max(group.least_width(canvas))).sliding().required());
    }
}

/// Outages that are too close for a label each. They are added up, so that no order goes uncounted.
#[derive(Clone, Copy)]
struct OutageGroup {
    /// The start of the first.
    x: f32,
    impact: OutageImpact,
}

impl OutageGroup {
    /// Describes their worst effect on the orders.
    fn wordings(self, canvas: &SceneCanvas<'_>) -> Vec<String> {
        let (number, effect) = match self.impact {
            OutageImpact { failed: number @ 1.., .. } => (number, "failed"),
            OutageImpact { skipped: number @ 1.., .. } => (number, "skipped"),
            OutageImpact { delayed: number @ 1.., .. } => (number, "delayed"),
            _ => return vec!["down".to_owned()],
        };
        let long = (self.impact.failed > 0 && !canvas.is_narrow)
            .then(|| canvas.say(&say!("down: {n} {n|[order]|[orders]} failed", n = count(number))));
        long.into_iter().chain([format!("down: {number} {effect}"), format!("{number} {effect}")]).collect()
    }

    fn least_width(self, canvas: &SceneCanvas<'_>) -> f32 {
        self.wordings(canvas).last().map_or(0.0, |text| canvas.text_width(TextStyle::STRONG, text))
    }

    fn is_close_to(self, later: Self, canvas: &SceneCanvas<'_>) -> bool {
        self.x + self.least_width(canvas) + 8.0 > later.x.min(canvas.width - later.least_width(canvas))
    }
}

/// Draws the number of rows that wait in the outbox, as an area over the database's line.
fn draw_outbox_backlog(canvas: &mut SceneCanvas<'_>, chart: Chart, y: f32, queues: &[QueueView]) {
    const CURVE_SAMPLES: u64 = 160;
    let (axis, now) = (chart.axis, canvas.view.at);
    let waiting = |at: Time| {
        let messages = queues.iter().flat_map(|queue| &queue.messages);
        messages.filter(|it| it.stored_at <= at && it.removed_at.is_none_or(|gone| gone > at)).count()
    };
    let times =
        (0..=CURVE_SAMPLES).map(|nth| Time(canvas.end.0 * nth / CURVE_SAMPLES)).take_while(|at| *at < now).chain([now]);
    let samples: Vec<(f32, f32)> = times.map(|at| (at.0 as f32, waiting(at) as f32)).collect();
    let most = samples.iter().map(|(_, count)| *count).fold(0.0, f32::max);
    if most < 2.0 {
        return;
    }
    let plot = Plot { x: axis, y: Scale::new((0.0, most.max(16.0)), y, y - (chart.row_spacing - 24.0).max(6.0)) };
    canvas.path("area t2", &plot.step_area_path(&[], &samples, now.0 as f32));
    canvas.explain_cell("area t2", "in the outbox");
}

fn draw_orders(canvas: &mut SceneCanvas<'_>, view: &ServicesView, chart: Chart) {
    let (axis, half) = (chart.axis, (chart.row_spacing / 2.0 - 8.0).min(16.0));
    let gap = view.orders.last().map_or(0.0, |last| (axis.at_time(last.at) - axis.start) / view.orders.len() as f32);
    canvas.line("guide", point(axis.start, chart.orders_y), point(axis.end, chart.orders_y));
    canvas.reserve(Rect {
        left: axis.start,
        top: chart.orders_y - half,
        right: axis.end,
        bottom: chart.orders_y + half,
    });
    let below = Anchor::start(point(axis.start, chart.orders_y + half + 4.0)).by_top();
    canvas.label(Label::new(TextStyle::MUTED, &[canvas.say(&say!("[orders] over time"))]).at(below));
    for (outcome, hue, words) in
        [(Some(true), "t1", "accepted"), (Some(false), "is-fault", "failed"), (None, "t0", "declined")]
    {
        let mut d = String::new();
        // A failure points down, so that it doesn't differ by colour alone.
        let (from, length) = if outcome == Some(true) { (-half, 1.5 * half) } else { (-half / 2.0, 1.5 * half) };
        for order in view.orders.iter().filter(|order| order.succeeded == outcome) {
            let _ = write!(
                d,
                "M{} {}v{}",
                Coord(axis.at_time(order.at).min(axis.end - 1.0)),
                Coord(chart.orders_y + from),
                Coord(length)
            );
        }
        if outcome.is_some() || !d.is_empty() {
            canvas.add_markup(html! { path.attempts.(hue) d=(d) stroke-width=(Coord((gap * 0.7).clamp(1.0, 7.0))) {} });
            canvas.add_to_key(html! { path.attempts.(hue) d="M-5-7V7M0-7V7M5-7V7" stroke-width="3" {} }, words);
        }
    }
}
