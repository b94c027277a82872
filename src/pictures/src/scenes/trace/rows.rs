//! A trace's rows. Their heads are the pressable processes, with the links between them.

use model::view::NodeKind;
use model::view::scene::trace::TraceRow;
use sim::ProcessId;

use crate::canvas::symbols::PERSON_HALF_SIZE;
use crate::canvas::{Anchor, Label, Point, Priority, TextStyle, Wording, point};
use crate::layout::ProcessArea;
use crate::scenes::scene_canvas::SceneCanvas;

/// The least distance between rows at which each head is a large enough target.
pub(in crate::scenes) const ROW_PITCH_MIN: f32 = 24.0;
/// The greatest distance between two clients, which exchange no messages.
const CLIENT_PITCH_MAX: f32 = 52.0;
/// The width from which a picture has room for captions before its rows.
const CAPTIONS_WIDTH_MIN: f32 = 520.0;

/// The places of the rows.
pub(in crate::scenes) struct Rows {
    /// Each row's process and y, from the top.
    pub all: Vec<(ProcessId, f32)>,
    /// The right edge of the heads and their names.
    pub left: f32,
}

fn is_client(canvas: &SceneCanvas<'_>, id: ProcessId) -> bool {
    id.index() >= canvas.view.nodes.len()
}

fn is_database(canvas: &SceneCanvas<'_>, id: ProcessId) -> bool {
    canvas.view.nodes.get(id.index()).is_some_and(|node| node.kind == NodeKind::Database)
}

impl Rows {
    /// Returns a y for each row, from `first` to `last`. Neighbouring clients are closer than other rows.
    pub(in crate::scenes) fn spread(canvas: &SceneCanvas<'_>, rows: &[TraceRow], first: f32, last: f32) -> Vec<f32> {
        let is_close = |pair: &[TraceRow]| pair.iter().all(|row| is_client(canvas, row.process));
        let close = rows.windows(2).filter(|pair| is_close(pair)).count() as f32;
        let (far, height) = ((rows.len() as f32 - 1.0 - close).max(1.0), last - first);
        let pitch = (height / (close + 2.2 * far)).clamp(ROW_PITCH_MIN, CLIENT_PITCH_MAX).min(height / (close + far));
        let mut ys = vec![first];
        for (nth, pair) in rows.windows(2).enumerate() {
            ys.push(ys[nth] + if is_close(pair) { pitch } else { (height - close * pitch) / far });
        }
        ys
    }

    /// Draws the heads at the left edge, one at each y, and routes the links between them.
    pub(in crate::scenes) fn draw_heads(canvas: &mut SceneCanvas<'_>, rows: &[TraceRow], ys: &[f32]) -> Self {
        canvas.arrangement.is_trace = true;
        canvas.summarise_all_messages();
        let mut placed = Self { all: rows.iter().map(|row| row.process).zip(ys.iter().copied()).collect(), left: 0.0 };
        let links = placed.links(canvas);
        let halves: Vec<Point> = (0..placed.all.len()).map(|nth| placed.head_half_size(canvas, nth)).collect();
        let gutter = links.iter().map(|&(upper, lower)| bulge(canvas, lower - upper)).fold(0.0, f32::max);
        let x = 2.0 + gutter + halves.iter().map(|half| half.x).fold(0.0, f32::max);
        for ((row, &y), half) in rows.iter().zip(ys).zip(halves) {
            placed.left = placed.left.max(draw_head(canvas, row, point(x, y), half));
        }
        for (upper, lower) in links {
            let [a, b] = [upper, lower].map(|nth| placed.all[nth].0);
            let [above, below] = [a, b].map(|id| canvas.process_area(id).bounds());
            if lower == upper + 1 {
                canvas.route_link(a, b, point(x, above.bottom), point(x, below.top), Point::default());
            } else {
                let (from, to) = (point(above.left, ys[upper]), point(below.left, ys[lower]));
                let apex = 2.0 + gutter - bulge(canvas, lower - upper);
                canvas.route_link(a, b, from, to, point(apex - from.x.midpoint(to.x), 0.0));
            }
        }
        placed
    }

    /// Returns the y of a process's row, if it has one.
    pub(in crate::scenes) fn y(&self, id: ProcessId) -> Option<f32> {
        self.all.iter().find(|row| row.0 == id).map(|row| row.1)
    }

    /// Returns the middle of the widest gap between two rows, where a mark can't be taken for part of a third row.
    pub(in crate::scenes) fn y_between(&self, one: f32, other: f32) -> f32 {
        let mut widest = (one, one);
        for pair in self.all.windows(2) {
            let (top, bottom) = (pair[0].1, pair[1].1);
            if one.min(other) <= top && bottom <= one.max(other) && bottom - top + 0.5 > widest.1 - widest.0 {
                widest = (top, bottom);
            }
        }
        widest.0.midpoint(widest.1)
    }

    /// Returns the indexes of each pair of linked rows, the upper one first.
    fn links(&self, canvas: &SceneCanvas<'_>) -> Vec<(usize, usize)> {
        let index = |id| self.all.iter().position(|row| row.0 == id);
        let pairs = canvas.view.links.iter().filter_map(|link| index(link.a).zip(index(link.b)));
        pairs.map(|(a, b)| (a.min(b), a.max(b))).collect()
    }

    fn head_half_size(&self, canvas: &SceneCanvas<'_>, nth: usize) -> Point {
        let (id, y) = self.all[nth];
        let others = self.all.iter().filter(|row| row.0 != id);
        let margin = |other| if is_database(canvas, id) || is_database(canvas, other) { 4.5 } else { 2.0 };
        let room = others.map(|row| (row.1 - y).abs() / 2.0 - margin(row.0)).fold(y.min(canvas.height - y), f32::min);
        if is_client(canvas, id) {
            point(PERSON_HALF_SIZE, PERSON_HALF_SIZE)
        } else if is_database(canvas, id) {
            let half_height = room.clamp(12.0, 19.5);
            point(canvas.database_half_width(id, 2.0 * half_height), half_height)
        } else {
            let radius = room.clamp(10.0, 17.0);
            point(canvas.ring_half_width(id, radius), radius)
        }
    }
}

/// Returns how far a link swings out to pass the heads between rows that are so many apart.
fn bulge(canvas: &SceneCanvas<'_>, rows_apart: usize) -> f32 {
    if rows_apart > 1 { canvas.desktop_or_phone(4.0, 2.0) * rows_apart as f32 + 2.0 } else { 0.0 }
}

/// Draws a head with its name or caption, and returns its right edge.
fn draw_head(canvas: &mut SceneCanvas<'_>, row: &TraceRow, at: Point, half: Point) -> f32 {
    let (id, right) = (row.process, at.x + half.x);
    if is_client(canvas, id) {
        let is_crowd = canvas.is_crowd(id) && canvas.facts.lesson_text.stake.people.name_of(id).is_none();
        if is_crowd {
            canvas.draw_client(id, at);
        } else {
            canvas.draw_person_icon(at);
            canvas.register_area(id, ProcessArea { at, half_size: half });
        }
        let style = if canvas.is_narrow { TextStyle::SMALL_NAME } else { TextStyle::NAME };
        let name = canvas.metrics.abbreviate(style, 0.18 * canvas.width, &canvas.process_name(id), &[]);
        let (name, left) = (Wording::name(style, &name), right + if is_crowd { 5.0 } else { 1.0 });
        canvas.styled_text(Anchor::start(point(left, at.y)), &name);
        return left + name.size(canvas.metrics).x;
    }
    if is_database(canvas, id) {
        canvas.draw_database(id, point(at.x - half.x, at.y - half.y), point(right, at.y + half.y));
    } else {
        canvas.draw_service(id, at, half.y, "is-plain", "");
    }
    let caption = Label::new(TextStyle::MUTED, &[row.caption]);
    if canvas.width >= CAPTIONS_WIDTH_MIN && half.x <= 20.0 {
        canvas.label(caption.at(Anchor::start(point(right + 5.0, at.y))).priority(Priority::High));
        return right + 5.0 + canvas.text_width(TextStyle::MUTED, row.caption);
    }
    let under_head = Anchor::below(canvas.process_area(id).bounds());
    let anchor =
        if is_database(canvas, id) { under_head } else { Anchor::start(point(at.x + 4.0, at.y + half.y + 7.0)) };
    canvas.label(caption.at(anchor).sliding().priority(Priority::Low));
    right + 4.0
}
