//! The labels of servers that share a tier's calls, and the hedges that pass between them.

use model::headline::format_span;
use model::view::Status;
use model::view::scene::queue::{Flow, QueueingView, ServerView};

use super::lane::draw_timeout_line;
use super::layout::{Column, OUTLET, Station};
use super::marks::{REPEAT_HUE, push};
use super::{draw_bounce, number, percent};
use crate::canvas::{Anchor, Label, Priority, Rect, TextStyle, Wording, point};
use crate::stage::scenes::scene_canvas::SceneCanvas;

/// Returns the length of the streams out of the servers, given the room to their right.
pub(super) fn outlet_length(room: f32) -> f32 {
    ((room - 70.0) * 0.4).clamp(0.0, OUTLET)
}

pub(super) fn annotate(canvas: &mut SceneCanvas<'_>, view: &QueueingView, column: &Column<'_>, right: f32) {
    let (tier, area) = (column.tier, column.area);
    let (pitch, left) =
        (area.height() / column.stations.len() as f32, area.right + outlet_length(right - area.right) + 6.0);
    let style = if pitch >= 34.0 && right - left > 120.0 { TextStyle::STRONG.larger(7) } else { TextStyle::STRONG };
    let notes_left = left + canvas.text_width(style, "00%") + 7.0;
    let settings = view.settings.last().map(|(_, it)| it).filter(|_| view.tiers.len() == 1);
    for station in &column.stations {
        let (server, entrance) = (station.server, station.entrance());
        let row = Rect::between(point(left, entrance.y), point(right, entrance.y)).inflate(0.0, pitch / 2.0 + 3.0);
        let share = Label::new(
            style.class(if server.fails_fast { "is-fault" } else { "" }),
            &[percent(server.rates.sent(), tier.rates.sent())],
        );
        canvas.label(share.at(Anchor::start(point(left, entrance.y))).priority(Priority::High));
        let [near, far] = [0.0, 12.0].map(|more| Anchor::start(point(notes_left + more, entrance.y)));
        canvas.label(note(canvas.server_status(server.id), server).at(near).at(far).within(row));
        if server.rates[Flow::Refused] > 0 {
            draw_bounce(canvas, point(entrance.x - 2.0, entrance.y), point(entrance.x - 36.0, entrance.y + 11.0));
        }
        if server.queue.is_empty() {
            label_empty_tube(canvas, station, settings.is_some_and(|it| it.prefers_idle));
        } else if !tier.is_lifo && server.queue.len() > 1 && draw_timeout_line(canvas, tier, station, 2.0).is_some() {
            canvas.add_to_key(maud::html! { path.limit d="M0-8V8" {} }, "timeout");
        }
    }
    draw_hedges(canvas, column);
    let y = area.top - 8.0;
    let heading = Label::new(TextStyle::MUTED, &["share of the traffic", "share"]);
    canvas.label(heading.at(Anchor::start(point(left, y))).priority(Priority::High));
    if let Some(tube) = column.stations[0].tube.filter(|tube| tube.per_mark > 1) {
        let label = Label::new(TextStyle::FAINT, &[format!("1 mark = {}", number(tube.per_mark))]);
        canvas.label(label.at(Anchor::end(point(area.right, y))).priority(Priority::High));
    }
    if let Some(settings) = settings {
        let rest = match settings.hedge_after {
            Some(delay) => format!(", hedging after {}", format_span(delay)),
            None if settings.prefers_idle => ": picks the least busy".to_owned(),
            None => String::new(),
        };
        let name = Wording::new(TextStyle::STRONG, settings.policy);
        let label = Label::of(name.clone().then(TextStyle::PLAIN, &rest)).or(name).at(Anchor::start(point(0.0, y)));
        canvas.label(label.at(Anchor::start(point(0.0, area.bottom - 7.0))));
    }
}

/// Returns the most important fact about a server.
fn note(status: Status, server: &ServerView) -> Label {
    let refused = server.rates[Flow::Refused] + server.rates[Flow::Shed];
    let refusals = if refused > 0 { number(refused) + "/s refused" } else { String::new() };
    let fault = |text: &str| Wording::new(TextStyle::FAULT, text);
    match status {
        Status::Down => Label::of(fault("crashed")),
        Status::Paused => Label::of(fault("paused")),
        Status::Up if server.fails_fast => Label::of(fault("fails instantly"))
            .or(Wording::in_two_lines(TextStyle::FAULT, "fails instantly"))
            .or(fault("errors")),
        Status::Up if server.slowdown > 1 => {
            let slow = fault(&format!("{}× slower", server.slowdown));
            Label::of(slow.clone().line(TextStyle::FAULT, &refusals)).or(slow).or(fault("slow"))
        }
        Status::Up if refused > 0 => Label::of(fault(&refusals)).or(fault("refuses")),
        Status::Up => {
            Label::new(TextStyle::FAINT, &[server.percent_busy.map(|it| format!("{it}% busy")).unwrap_or_default()])
        }
    }
}

fn label_empty_tube(canvas: &mut SceneCanvas<'_>, station: &Station<'_>, prefers_idle: bool) {
    let Some(tube) = station.tube else { return };
    let (server, inside) = (station.server, Rect { right: tube.reach(0), ..tube.bounds });
    let label = match server.rates[Flow::Bypassed] {
        _ if server.fails_fast && prefers_idle => {
            Label::new(TextStyle::STRONG, &["always looks idle", "looks idle", "idle"])
        }
        0 => return,
        rate => Label::new(
            TextStyle::STRONG,
            &[format!("{}/s hedged elsewhere", number(rate)), number(rate) + "/s hedged", "hedged".to_owned()],
        ),
    };
    canvas.label(label.at(Anchor::middle(inside.centre())).within(inside));
}

/// Draws arrows from the server whose calls are hedged most, to those that get hedges.
fn draw_hedges(canvas: &mut SceneCanvas<'_>, column: &Column<'_>) {
    let bypassed = |station: &&Station<'_>| station.server.rates[Flow::Bypassed];
    let Some(slowest) = column.stations.iter().max_by_key(bypassed).filter(|it| bypassed(it) > 0) else { return };
    let (from, mut d) = (slowest.entrance(), String::new());
    for station in
        column.stations.iter().filter(|it| it.server.id != slowest.server.id && it.server.rates[Flow::Hedge] > 0)
    {
        let (to, x) = (station.entrance(), from.x - 17.0);
        let turn = 10.0_f32.copysign(to.y - from.y);
        push(&mut d, 'M', &[from.x, from.y]);
        push(&mut d, 'Q', &[x, from.y, x, from.y + turn]);
        push(&mut d, 'V', &[to.y - turn]);
        push(&mut d, 'Q', &[x, to.y, to.x - 2.0, to.y]);
        canvas.draw_arrowhead(REPEAT_HUE, point(x, to.y), point(to.x + 5.0, to.y));
    }
    canvas.path("strand is-heavy t2", &d);
}
