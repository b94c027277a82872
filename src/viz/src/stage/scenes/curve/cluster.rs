//! The client and its machines in a grid. A rail runs down each column, and each machine's link branches off it.

use model::view::scene::MachineLoad;
use model::view::scene::curve::CurveView;

use super::number;
use crate::canvas::{Anchor, Label, Point, Rect, TextStyle, Wording, line_path, point};
use crate::stage::layout::{DETAILED_NODES_MAX, ProcessArea};
use crate::stage::scenes::machines::{GROUP_HALF_SIZE, NameWidths, Tone};
use crate::stage::scenes::scene_canvas::SceneCanvas;

/// The least and the greatest distance between rows.
const PITCH_MIN: f32 = 24.0;
const PITCH_MAX: f32 = 60.0;
/// The room for the client, above the grid or to its left.
const CLIENT_ROOM: f32 = 38.0;
/// The shortest link that has room for a queue, and the longest link.
const LINK_MIN: f32 = 11.0;
const LINK_MAX: f32 = 44.0;
const RADIUS_MIN: f32 = 10.5;

/// Draws them from the top of an area, and returns their bottom. A crowd of machines may take more than its height.
pub(super) fn draw(canvas: &mut SceneCanvas<'_>, view: &CurveView, area: Rect, is_client_above: bool) -> f32 {
    let (tier, count) = (&view.queues.tiers[0], view.queues.tiers[0].servers.len());
    let at = point(area.left + GROUP_HALF_SIZE.x, area.top + GROUP_HALF_SIZE.y + 2.0);
    let client = canvas.draw_traffic_source(at);
    let (grid, mut rails) = if is_client_above {
        label_client(
            canvas,
            view,
            Rect { left: area.left + CLIENT_ROOM, bottom: area.top + CLIENT_ROOM - 4.0, ..area },
        );
        let grid = Rect { left: area.left + 1.0, top: area.top + CLIENT_ROOM, ..area };
        let joint = point(at.x, grid.top);
        (grid, line_path(point(at.x, at.y + GROUP_HALF_SIZE.y), joint) + &line_path(joint, point(grid.left, grid.top)))
    } else {
        let grid = Rect { left: area.left + CLIENT_ROOM, ..area };
        (grid, line_path(point(at.x + GROUP_HALF_SIZE.x - 3.0, at.y), point(grid.left, at.y)))
    };
    let names = NameWidths::of(canvas, tier.servers.iter().map(|it| it.id).filter(|_| count <= DETAILED_NODES_MAX));
    let columns = column_count(count, grid, 2.0 * names.ring_half_width(RADIUS_MIN), is_client_above);
    let rows = count.div_ceil(columns) as f32;
    let height =
        ((grid.height() - 2.0) / rows).clamp(PITCH_MIN, PITCH_MAX).min((canvas.height - grid.top - 2.0) / rows);
    let width = grid.width() / columns as f32;
    let radius = (height / 2.0 - 2.0).min(0.25 * width).clamp(RADIUS_MIN, 14.0).min(height / 2.0);
    let half_size = names.ring_half_size(radius, width - LINK_MIN);
    let link = (0.9 * width - 2.0 * half_size.x).clamp(1.0, LINK_MAX);
    let width = width.min(link + 2.0 * half_size.x + 12.0);
    rails += &line_path(point(grid.left, grid.top), point(grid.left + width * (columns - 1) as f32, grid.top));
    canvas.arrangement.has_streams = true;
    for (nth, server) in tier.servers.iter().enumerate() {
        let from =
            point(grid.left + width * (nth % columns) as f32, grid.top + 2.0 + height * ((nth / columns) as f32 + 0.5));
        let to = point(from.x + link, from.y);
        rails += &line_path(point(from.x, grid.top.max(from.y - height)), from);
        canvas.route_link(client, server.id, from, to, Point::default());
        let is_cut = canvas.is_stream_cut(client, server.id);
        if !is_cut {
            let pipe = Rect::around(from.lerp(to, 0.5), 0.43 * link - 1.0, 3.5);
            rails += &line_path(from, if link < LINK_MIN { to } else { point(pipe.left, to.y) });
            if link >= LINK_MIN {
                let (id, queued) = (server.id, server.queue.len() as u32);
                let load = MachineLoad {
                    id,
                    calls: server.rates.sent(),
                    capacity: server.capacity,
                    queued,
                    queue_capacity: tier.queue_limit,
                };
                canvas.draw_queue(load, pipe, false);
                canvas.explain_queue();
                rails += &line_path(point(pipe.right, to.y), to);
            }
        }
        let body = ProcessArea { at: point(to.x + half_size.x, to.y), half_size };
        let tone = if nth < view.machines as usize { Tone::Plain } else { Tone::Faint };
        // Where a link is too short to show its cut, the ring does.
        let class = if is_cut && link < LINK_MIN {
            "is-fault absent"
        } else if server.fails_fast {
            "is-fault"
        } else {
            "is-plain"
        };
        canvas.draw_ring(server.id, body, class, tone);
    }
    canvas.path("lifeline", &rails);
    (grid.top + 2.0 + height * rows).max(at.y + GROUP_HALF_SIZE.y)
}

/// Prefers a square, or else full rows, and adds columns while the rows don't fit.
fn column_count(count: usize, grid: Rect, ring_width: f32, prefers_square: bool) -> usize {
    let roomy = ((0.9 * grid.width() / (ring_width + LINK_MIN)) as usize).clamp(1, count);
    let preferred = if prefers_square { roomy.min(count.isqrt()).min(4) } else { roomy };
    let needed = count.div_ceil(((grid.height() / PITCH_MIN) as usize).max(1));
    let most = if count <= DETAILED_NODES_MAX { roomy } else { (grid.width() / PITCH_MIN) as usize };
    count.div_ceil(count.div_ceil(preferred.max(needed).min(most).max(1)))
}

fn label_client(canvas: &mut SceneCanvas<'_>, view: &CurveView, room: Rect) {
    let rate = view.trials.last().and_then(|trial| trial.rate).unwrap_or(view.queues.offered);
    let [long, short] = [" requests a second", " requests/s"].map(|unit| number(rate as f32) + unit);
    let served = view.queues.percent_answered.map(|percent| format!("{percent}% get served")).unwrap_or_default();
    let anchor = Anchor::start(point(room.left + 3.0, room.top + 2.0)).by_top();
    let wording = |sent| Wording::new(TextStyle::PLAIN, sent).line(TextStyle::MUTED, &served);
    canvas.label(Label::of(wording(&long)).or(wording(&short)).at(anchor).within(room));
}
