//! Machines with equal shares of the keys, and the traffic of each against its capacity.

use maud::html;
use model::view::scene::{KeyHome, KeysView};

use super::ring::Ring;
use super::{FLAME_PATH, HOT_KEY_HUE};
use crate::canvas::point;
use crate::stage::scenes::scene_canvas::SceneCanvas;
use crate::stage::scenes::traffic::{Stream, is_overflowing, rate_text};

const HEADER_HEIGHT: f32 = 18.0;
const ROW_MIN: f32 = 23.0;

/// The places of the columns.
#[derive(Clone, Copy)]
struct ColumnPositions {
    queue: f32,
    machine: f32,
    bars: f32,
    /// The length of one call a second in a bar, and its width in a stream.
    bar_unit: f32,
    stream_unit: f32,
    radius: f32,
}

pub(super) fn draw(canvas: &mut SceneCanvas<'_>, view: &KeysView, floor: f32) {
    let ring = Ring::lay_out(canvas, floor);
    let (shown, others) = shown_and_hidden_machines(&view.homes, ((floor - HEADER_HEIGHT) / ROW_MIN) as usize);
    let rows = (shown.len() + usize::from(!others.is_empty())) as f32;
    let pitch = ((floor - HEADER_HEIGHT) / rows).min(64.0);
    let top = (ring.centre.y - pitch * shown.len() as f32 / 2.0).min(floor - pitch * rows).max(HEADER_HEIGHT);
    let calls = || view.homes.iter().map(|home| home.load.calls);
    let capacity = view.homes[0].load.capacity;
    let (queue, radius) = (
        ring.right_edge_x() + canvas.desktop_or_phone(canvas.width * 0.12, 34.0),
        (pitch / 2.0 - 1.5).min(canvas.desktop_or_phone(14.0, 12.0)),
    );
    let machine = queue + canvas.desktop_or_phone(32.0, 20.0) + radius;
    let bars = machine + radius + canvas.desktop_or_phone(66.0, 8.0);
    let longest = calls().max().unwrap_or(0).max(capacity.unwrap_or(1) * 7 / 4).max(1);
    let stream_unit = (2.0 * ring.client_half_size.y - 4.0) / calls().sum::<u32>().max(1) as f32;
    let columns = ColumnPositions {
        queue,
        machine,
        bars,
        bar_unit: (canvas.width - 2.0 - bars) / longest as f32,
        stream_unit,
        radius,
    };
    ring.draw(canvas, view, |_, _| ("t0 is-unchanged".to_owned(), false));
    let (client, mut outlet) =
        (canvas.draw_traffic_source(ring.centre, ring.client_half_size), ring.centre.y - ring.client_half_size.y + 2.0);
    for (nth, home) in shown.iter().enumerate() {
        let (id, y, width) = (home.load.id, top + pitch * (nth as f32 + 0.5), stream_unit * home.load.calls as f32);
        let hue = if canvas.is_down(id) {
            "is-fault"
        } else if home.has_hot_key {
            HOT_KEY_HUE
        } else {
            "t0"
        };
        let from = point(ring.centre.x + ring.client_half_size.x, outlet + width / 2.0);
        canvas.draw_stream(client, id, Stream { from, to: point(queue, y), width, is_downward: false, hue });
        outlet += width;
        draw_machine_row(canvas, home, view.hot_writes, y, pitch, columns);
    }
    let bottom = top + pitch * shown.len() as f32;
    if let Some(most) = others.iter().map(|home| home.load.calls).max() {
        let words = format!("{} more, each at most {}", others.len(), rate_text(most));
        canvas.old_text("muted", point(queue, bottom + pitch / 2.0), &words);
    }
    if let Some(capacity) = capacity {
        let x = bars + columns.bar_unit * capacity as f32;
        canvas.line("limit", point(x, top - 2.0), point(x, bottom));
        let words = ["capacity ", &rate_text(capacity)].concat();
        canvas.old_text("mid strong", point(x, top - 10.0), &words);
        let copies = view.homes.iter().filter(|home| home.has_hot_key).count();
        if copies > 1 {
            let wordings = [format!("each write goes to all {copies}"), format!("writes: {copies}×")];
            let room = x - canvas.old_text_width("", &words) / 2.0 - 6.0 - queue;
            canvas.old_draw_label_if_fits("muted", point(queue, top - 10.0), room, &wordings);
        }
    }
    if view.hot_percent > 0 && view.placement.is_some() {
        canvas.symbol("flame", point(ring.centre.x - ring.radius * 0.6, ring.centre.y + ring.radius * 0.8), FLAME_PATH);
    }
    if view.hot_percent > 0 {
        ring.draw_caption(canvas, "strong", 0, "one hot key gets");
        ring.draw_caption(canvas, "strong", 1, &format!("{}% of requests", view.hot_percent));
        canvas.add_to_key(html! { path.flame d=(FLAME_PATH) {} }, "the hot key");
    }
}

/// Returns the machines that get one of so many rows, the hot key's homes before others, and those that share the last.
fn shown_and_hidden_machines(homes: &[KeyHome], rows: usize) -> (Vec<&KeyHome>, Vec<&KeyHome>) {
    let hot = homes.iter().filter(|home| home.has_hot_key).count();
    let room = if homes.len() > rows { rows.saturating_sub(1).max(1) } else { rows };
    let mut left = [room.saturating_sub(hot), room];
    homes.iter().partition(|home| {
        let left = &mut left[usize::from(home.has_hot_key)];
        left.checked_sub(1).map(|rest| *left = rest).is_some()
    })
}

fn draw_machine_row(
    canvas: &mut SceneCanvas<'_>,
    home: &KeyHome,
    hot_writes: u32,
    y: f32,
    pitch: f32,
    columns: ColumnPositions,
) {
    let ColumnPositions { queue, machine, bars, bar_unit, stream_unit, radius } = columns;
    let (load, hue) = (home.load, if home.has_hot_key { HOT_KEY_HUE } else { "t0" });
    let half = (stream_unit * load.capacity.unwrap_or(load.calls) as f32 / 2.0)
        .clamp(3.0, (pitch / 2.0 - 3.0).clamp(3.0, 9.0));
    canvas.draw_queue(load, point(queue, y - half), point(machine - radius - 1.0, y + half));
    if is_overflowing(load) && !canvas.is_down(load.id) {
        canvas.draw_overflow(
            point(queue + 2.0, y + half),
            (stream_unit * load.excess() as f32).clamp(8.0, 20.0),
            (pitch * 0.5).min(26.0),
        );
    }
    canvas.draw_named_ring(load.id, point(machine, y), radius, if home.has_hot_key { HOT_KEY_HUE } else { "is-plain" });
    if !canvas.is_narrow {
        canvas.old_text("muted end", point(bars - 7.0, y), &format!("{} keys", home.keys()));
    }
    let (half, served) = ((pitch / 2.0 - 3.0).min(11.0), bars + bar_unit * (load.calls - load.excess()) as f32);
    let end = bars + bar_unit * load.calls as f32;
    let is_lost = canvas.is_down(load.id);
    canvas.rect(
        &["solid ", if is_lost { "is-fault" } else { hue }].concat(),
        point(bars, y - half),
        point(served, y + half),
    );
    canvas.rect("solid is-fault", point(served, y - half), point(end, y + half));
    let has_writes = home.has_hot_key && !is_lost && hot_writes > 0;
    let reads = if has_writes { (bars + bar_unit * hot_writes as f32).min(served) } else { bars };
    if has_writes {
        canvas.rect("solid t1", point(bars, y - half), point(reads, y + half));
        canvas.explain_cell("solid t1", &format!("hot key’s writes: {} per copy", rate_text(hot_writes)));
    }
    let rate = rate_text(load.calls);
    let has_flame = home.has_hot_key && !is_lost && served - reads >= 20.0;
    if has_flame {
        canvas.symbol("flame", point(reads + 11.0, y + 1.0), FLAME_PATH);
    }
    if has_flame && served - reads >= 62.0 {
        canvas.old_text(&["on-solid ", hue].concat(), point(reads + 22.0, y), &rate);
        let wordings = [format!("{} too many", rate_text(load.excess())), "too many".to_owned()];
        canvas.old_draw_label_if_fits(
            "mid on-solid is-fault",
            point(served.midpoint(end), y),
            end - served - 6.0,
            &wordings,
        );
    } else if end + 5.0 + canvas.old_text_width("", &rate) <= canvas.width {
        canvas.old_text("muted halo", point(end + 5.0, y), &rate);
    } else {
        canvas.old_text("end on-solid is-fault", point(end - 5.0, y), &rate);
    }
}
