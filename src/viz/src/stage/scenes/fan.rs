//! One service and those that it calls, each with its outages over time. Below them are the orders, so that one sees
//! which outages reach the customers.

use core::fmt::Write as _;

use maud::html;
use model::view::scene::{CallKind, Instance, Outage, OutageImpact, QueueView, ServicesView};
use model::words::count_with_noun;
use sim::Time;

use super::scene_canvas::{SceneCanvas, TimeAxis};
use crate::canvas::point;
use crate::dom::number::Coord;

/// The rows' common measures.
#[derive(Clone, Copy)]
struct Chart {
    axis: TimeAxis,
    row_spacing: f32,
    /// The middle of the row of orders.
    orders_y: f32,
}

impl Chart {
    /// Returns the distance of a row's words from its line. Close rows keep theirs closer.
    fn label_distance(self) -> f32 {
        if self.row_spacing < 48.0 { 11.0 } else { 13.0 }
    }
}

pub(super) fn draw(canvas: &mut SceneCanvas<'_>, view: &ServicesView) {
    let rows = view.instances.len() + usize::from(view.database.is_some());
    let pitch = ((canvas.height - 12.0) / (rows + 1) as f32).min(92.0);
    let top = (canvas.height - 8.0 - pitch * rows as f32) / 2.0;
    let (y_of, radius) =
        (|row: usize| top + pitch * row as f32, (pitch / 2.0 - 3.0).min(canvas.desktop_or_phone(25.0, 22.0)));
    let (caller, callees) = (canvas.desktop_or_phone(34.0, 26.0), canvas.desktop_or_phone(122.0, 88.0));
    let left = callees + canvas.desktop_or_phone(56.0, 44.0);
    let chart = Chart {
        axis: TimeAxis { left, right: canvas.width, span: canvas.end },
        row_spacing: pitch,
        orders_y: y_of(rows),
    };
    let front = view.instances[0].id;
    canvas.draw_service(front, point(caller, top), radius, "is-plain", "");
    let call = |canvas: &mut SceneCanvas<'_>, callee, y: f32| {
        let (from, to) =
            (point(caller + 9.0, top + radius), point(callees - canvas.process_area(callee).half_size.x - 3.0, y));
        canvas.route_with_bend(front, callee, [from, point(from.x, y), to]);
    };
    if let Some(database) = &view.database {
        let y = y_of(rows - 1);
        canvas.draw_database(
            database.id,
            point(callees - 21.0, y - radius.min(19.0)),
            point(callees + 21.0, y + radius.min(19.0)),
        );
        let contents: Vec<String> = database.rows.iter().map(|row| format!("{} = {}", row.name, row.value)).collect();
        canvas.old_label("sql muted", point(left, y + 13.0), canvas.width - left, &[contents.join(", ")]);
        let x = left + canvas.old_text_width("sql", &contents.join(", ")) + 10.0;
        if let wasted @ 1.. = wasted_order_count(view) {
            let wordings =
                [format!("failed orders took {wasted}, and kept them"), format!("failed orders took {wasted}")];
            canvas.old_draw_label_if_fits("halo muted", point(x, y + 13.0), canvas.width - x, &wordings);
        }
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
            canvas.draw_service(
                instance.id,
                point(callees, y),
                radius,
                if is_unused { "t0 absent" } else { "is-plain" },
                "",
            );
        }
        if is_unused {
            let words = format!("not split off: still part of {}", canvas.process_name(front));
            canvas.old_label("faint", point(left, y), canvas.width - left, &[&words, "not split off"]);
            continue;
        }
        draw_uptime(canvas, chart, y, &instance.outages);
        let (kind, short_kind) = match instance.call {
            Some(CallKind::Synchronous) => ("synchronous call", "sync"),
            Some(CallKind::Asynchronous) => ("asynchronous, via the outbox", "async"),
            Some(_) => ("soft dependency", "soft"),
            None => ("takes the orders", ""),
        };
        let (class, remarks) =
            if has_decider && row > 0 { answer_class_and_wordings(instance) } else { ("muted", Vec::new()) };
        let kinds = &[kind, short_kind][usize::from(canvas.is_narrow && !remarks.is_empty())..];
        let wordings = kinds.iter().flat_map(|kind| remarks.iter().map(move |remark| [kind, ": ", remark].concat()));
        let wordings: Vec<_> = wordings.chain([kind.to_owned()]).collect();
        canvas.old_label(class, point(left, y + chart.label_distance()), canvas.width - left, &wordings);
        if row > 0 && instance.call != Some(CallKind::Asynchronous) {
            call(canvas, instance.id, y);
        }
        if row > 0 {
            route_database_link(canvas, view, instance, row + 2 == rows);
        }
    }
    draw_orders(canvas, view, chart);
    if pitch >= 46.0 {
        canvas.old_text(
            "muted",
            point(left, chart.orders_y + (pitch / 2.0 - 8.0).min(16.0) + 10.0),
            "orders over time",
        );
    }
    let clients = canvas.clients_of(front);
    for (nth, &client) in (0_u8..).zip(&clients) {
        let at = point(caller - 9.0 + 30.0 * f32::from(nth), chart.orders_y);
        canvas.draw_client(client, at);
        canvas.route_link(client, front, point(at.x, at.y - 16.0), point(caller - 9.0, top + radius), point(0.0, 0.0));
    }
    if let [client] = clients[..] {
        let name = canvas.process_name(client);
        canvas.old_label("name", point(caller + 13.0, chart.orders_y), left - caller - 17.0, &[name]);
    }
}

/// Returns the number of orders that failed after a callee had taken something for them from the database.
fn wasted_order_count(view: &ServicesView) -> usize {
    let has_failed = |order: u32| view.orders.iter().any(|it| it.order == order && it.succeeded != Some(true));
    let takers = view.instances[1..].iter().filter(|callee| callee.can_decline && callee.uses_database);
    takers.flat_map(|callee| &callee.results).filter(|it| it.succeeded == Some(true) && has_failed(it.order)).count()
}

/// Says what a callee's answer means for an order, with the style of those words.
fn answer_class_and_wordings(callee: &Instance) -> (&'static str, Vec<String>) {
    let refusals = callee.results.iter().filter(|it| it.succeeded.is_none()).count();
    let (class, wordings): (_, &[&str]) = match (callee.can_decline, callee.call) {
        (false, _) => ("muted", &["its answer decides nothing", "decides nothing"]),
        (true, Some(CallKind::Synchronous)) => ("strong", &["its yes or no decides the order", "decides the order"]),
        (true, Some(CallKind::Asynchronous)) if refusals > 0 => {
            let orders = count_with_noun(refusals as u64, "order");
            return (
                "strong is-fault",
                vec![format!("said no to {orders}, too late"), format!("{refusals} late refusals")],
            );
        }
        (true, Some(CallKind::Asynchronous)) => ("strong", &["a “no” would come too late", "a “no” is too late"]),
        (true, _) => ("strong", &["while it’s down, nobody can say no", "a “no” can be missed"]),
    };
    (class, wordings.iter().map(|&words| words.to_owned()).collect())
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
    canvas.line("guide", point(axis.left, y), point(axis.right, y));
    canvas.line("strand is-plain", point(axis.left, y), point(axis.x_at_time(now), y));
    let mut labels: Vec<OutageLabel> = Vec::new();
    for outage in outages {
        let from = axis.x_at_time(outage.from);
        let to = axis.x_at_time(outage.to.unwrap_or(now)).max(from + 2.0);
        if outage.impact.failed > 0 {
            canvas.rect("band", point(from, y), point(to, chart.orders_y));
        }
        canvas.rect("solid is-fault", point(from, y - 4.0), point(to, y + 4.0));
        // Outages that are too close for a label each share one, so that no order goes uncounted.
        let mut label = OutageLabel::new(canvas, axis, from, outage.impact);
        while let Some(earlier) = labels.pop_if(|earlier| earlier.right + 8.0 > label.left) {
            let (a, b) = (earlier.impact, label.impact);
            let both = OutageImpact {
                failed: a.failed + b.failed,
                skipped: a.skipped + b.skipped,
                delayed: a.delayed + b.delayed,
            };
            label = OutageLabel::new(canvas, axis, earlier.left, both);
        }
        labels.push(label);
    }
    for label in labels {
        let class = if label.impact.failed > 0 { "strong is-fault" } else { "strong" };
        canvas.old_text(class, point(label.left, y - chart.label_distance()), &label.text);
    }
}

/// The worst effect of an outage on the orders, in words.
struct OutageLabel {
    impact: OutageImpact,
    text: String,
    left: f32,
    right: f32,
}

impl OutageLabel {
    /// Starts the label at `from` if it fits there, and else ends it at the edge.
    fn new(canvas: &SceneCanvas<'_>, axis: TimeAxis, from: f32, impact: OutageImpact) -> Self {
        let wordings = match impact {
            OutageImpact { failed: failed @ 1.., .. } => {
                let long = format!("down: {} failed", count_with_noun(failed.into(), "order"));
                let all = [long, format!("down: {failed} failed"), format!("{failed} failed")];
                all[usize::from(canvas.is_narrow)..].to_vec()
            }
            OutageImpact { skipped: skipped @ 1.., .. } => vec![format!("down: {skipped} skipped")],
            OutageImpact { delayed: delayed @ 1.., .. } => vec![format!("down: {delayed} delayed")],
            _ => vec!["down".to_owned()],
        };
        let fits = |words: &&String| from + canvas.old_text_width("", words) <= axis.right;
        let text = wordings.iter().find(fits).unwrap_or(&wordings[wordings.len() - 1]).clone();
        let width = canvas.old_text_width("", &text);
        let left = from.min(axis.right - width);
        Self { impact, text, left, right: left + width }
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
        (0..=CURVE_SAMPLES).map(|nth| Time(axis.span.0 * nth / CURVE_SAMPLES)).take_while(|at| *at < now).chain([now]);
    let samples: Vec<(f32, usize)> = times.map(|at| (axis.x_at_time(at), waiting(at))).collect();
    let most = samples.iter().map(|(_, count)| *count).max().unwrap_or(0);
    if most < 2 {
        return;
    }
    let unit = (chart.row_spacing - 24.0) / most.max(16) as f32;
    let mut d = format!("M{} {}", Coord(axis.left), Coord(y));
    for (x, count) in samples {
        let _ = write!(d, "H{}V{}", Coord(x), Coord(y - unit * count as f32));
    }
    let _ = write!(d, "V{}Z", Coord(y));
    canvas.path("area t2", &d);
    canvas.explain_cell("area t2", "in the outbox");
}

fn draw_orders(canvas: &mut SceneCanvas<'_>, view: &ServicesView, chart: Chart) {
    let (axis, half) = (chart.axis, (chart.row_spacing / 2.0 - 8.0).min(16.0));
    let gap = view.orders.last().map_or(0.0, |last| (axis.x_at_time(last.at) - axis.left) / view.orders.len() as f32);
    canvas.line("guide", point(axis.left, chart.orders_y), point(axis.right, chart.orders_y));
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
                Coord(axis.x_at_time(order.at).min(axis.right - 1.0)),
                Coord(chart.orders_y + from),
                Coord(length)
            );
        }
        if outcome.is_some() || !d.is_empty() {
            canvas
                .add_markup(&html! { path.attempts.(hue) d=(d) stroke-width=(Coord((gap * 0.7).clamp(1.0, 7.0))) {} });
            canvas.add_to_key(html! { path.attempts.(hue) d="M-5-7V7M0-7V7M5-7V7" stroke-width="3" {} }, words);
        }
    }
}
