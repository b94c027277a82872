//! Values: a card for each write, a band for as long as a replica holds it, and a column of what each holds now.

use model::view::scene::clocks::{ClocksView, StampEvidence, StampedWrite};
use sim::ProcessId;

use super::quiet_side;
use crate::canvas::{Anchor, Label, Point, Priority, Rect, TextStyle, Wording, point};
use crate::stage::scenes::scene_canvas::{CELL_HEIGHT, Fill, SceneCanvas};
use crate::stage::scenes::trace::{LIFELINE_OVERSHOOT, Rows, Trace, hue_class, wrapping_label};
use crate::stage::timeline::path::PathsByStyle;

/// The number of writes, from the latest, that can have a card.
const CARDS_MAX: usize = 8;
const CARD_TEXT_WIDTH_MAX: f32 = 112.0;
/// The height below which a picture has smaller cards.
const LOW_HEIGHT: f32 = 260.0;
const DOT_RADIUS: f32 = 4.5;
/// The thickness of a band, which `.tail` sets.
const BAND_WIDTH: f32 = 4.0;
const SIBLING_BANDS_MAX: usize = 3;

/// A write with its place on its row, and its card's if there is room.
struct Card<'a> {
    write: &'a StampedWrite,
    at: Point,
    placed: Option<(Rect, Wording)>,
}

/// Draws the values that each replica holds at the cursor, and returns the left edge of their column.
pub(super) fn draw_current(canvas: &mut SceneCanvas<'_>, view: &ClocksView, rows: &Rows) -> f32 {
    let width = canvas.desktop_or_phone(58.0, 48.0);
    let x = canvas.width - width / 2.0 - 1.0;
    let ys: Vec<f32> = canvas.view.nodes.iter().filter_map(|node| rows.y(node.id)).collect();
    let can_stack = ys.windows(2).all(|pair| pair[1] - pair[0] > 2.0 * CELL_HEIGHT + 2.0);
    for (replica, &y) in view.replicas.iter().zip(&ys) {
        let values = replica.held.last().map_or(&[][..], |held| &held.1);
        let (columns, lines) = match values.len() {
            2 if can_stack => (1, 2_u8),
            2 => (2_u8, 1),
            _ => (1, 1),
        };
        let cells = Rect::around(point(x, y), width / 2.0, CELL_HEIGHT / 2.0 * f32::from(lines));
        if matches!(values.len(), 1 | 2) {
            let each = width / f32::from(columns);
            for (nth, value) in (0_u8..).zip(values) {
                let [column, line] = [nth % columns, nth / columns].map(|place: u8| f32::from(place) + 0.5);
                let at = point(cells.left + each * column, cells.top + CELL_HEIGHT * line);
                canvas.cell(hue_class(value.hue), Fill::Solid, at, each, &value.text);
            }
        } else if values.is_empty() {
            canvas.cell("is-initial", Fill::Dashed, cells.centre(), width, "nothing");
        } else {
            canvas.cell("is-initial", Fill::Hollow, cells.centre(), width, &format!("{} values", values.len()));
        }
        let title: &[&str] = if values.len() == 2 { &["keeps both", "both"] } else { &["holds"] };
        canvas.label(Label::new(TextStyle::MUTED, title).at(Anchor::above(cells)).sliding());
    }
    let key = Label::new(TextStyle::STRONG, &[&view.key]).at(Anchor::middle(point(x, 7.0)));
    canvas.label(key.max_width(width).or_truncated());
    x - width / 2.0
}

/// Colours each replica's row by the value that it held. Siblings lie side by side.
pub(super) fn draw_bands(canvas: &mut SceneCanvas<'_>, trace: &Trace<'_>, view: &ClocksView) {
    let mut bands = PathsByStyle::default();
    for (id, replica) in (0..).map(ProcessId).zip(&view.replicas) {
        for (nth, (from, values)) in replica.held.iter().enumerate() {
            let to = replica.held.get(nth + 1).map(|next| next.0);
            let Some((y, (left, right))) = trace.rows.y(id).zip(trace.x_range(*from, to)) else { continue };
            let shown = &values[..values.len().min(SIBLING_BANDS_MAX)];
            for (place, value) in shown.iter().enumerate() {
                let y = y + BAND_WIDTH * (place as f32 + 0.5 - shown.len() as f32 / 2.0);
                bands.path_for("tail", hue_class(value.hue)).move_to(left, y).line_to(right, y);
            }
        }
    }
    canvas.add_markup(&bands.draw());
}

/// Finds room for the writes' cards. Returns them latest first, which is also their order of priority.
fn place_cards<'a>(canvas: &mut SceneCanvas<'_>, trace: &Trace<'_>, view: &'a ClocksView) -> Vec<Card<'a>> {
    let card = |write: &'a StampedWrite| Some(Card { write, at: trace.point(write.replica, write.at)?, placed: None });
    let mut cards: Vec<Card<'a>> = view.writes.iter().rev().filter_map(card).collect();
    let is_count = matches!(view.evidence, StampEvidence::Counts(_));
    for card in cards.iter().take(2) {
        canvas.reserve(Rect::around(card.at, DOT_RADIUS, DOT_RADIUS));
    }
    for (nth, card) in cards.iter_mut().enumerate().take(CARDS_MAX) {
        let (at, side) = (card.at, quiet_side(card.write.replica));
        card.placed = card_wordings(canvas, card.write, is_count).into_iter().find_map(|wording| {
            let size = wording.size(canvas.metrics);
            let half = point(size.x / 2.0 + canvas.desktop_or_phone(6.0, 3.5), size.y / 2.0 + 3.5);
            let (dx, near, far) = (half.x + DOT_RADIUS + 3.0, side * (half.y + 8.0), side * (half.y + 20.0));
            // Only the last two writes may leave their row, and none may lie on another.
            let dys = [0.0, near, -near, far, -far].into_iter().take(if nth < 2 { 5 } else { 1 });
            let places =
                dys.flat_map(|dy| [dx, -dx].map(|dx| Rect::around(point(at.x + dx, at.y + dy), half.x, half.y)));
            let is_allowed = |place: &Rect| {
                let mut others = trace.rows.all.iter().filter(|row| row.0 != card.write.replica);
                place.left >= trace.axis.left - LIFELINE_OVERSHOOT
                    && !others.any(|row| (place.top..place.bottom).contains(&row.1))
            };
            Some((canvas.reserve_first_free(&places.filter(is_allowed).collect::<Vec<_>>())?, wording))
        });
    }
    cards
}

/// Returns a value above its stamp, beside it, and alone. A low, wide picture prefers the second.
fn card_wordings(canvas: &SceneCanvas<'_>, write: &StampedWrite, is_count: bool) -> [Wording; 3] {
    let [strong, plain] = [TextStyle::STRONG, TextStyle::PLAIN]
        .map(|style| if write.is_lost { style } else { style.class("on-solid").class(hue_class(write.value.hue)) });
    let is_low = canvas.height < LOW_HEIGHT;
    let large = strong.larger(if is_low { 0 } else { 3 });
    let long = ["stamp ", &write.stamp].concat();
    let has_room = !canvas.is_narrow && !is_low && canvas.text_width(plain, &long) <= CARD_TEXT_WIDTH_MAX - 12.0;
    let stamp =
        canvas.metrics.truncate(plain, CARD_TEXT_WIDTH_MAX, if is_count || has_room { &long } else { &write.stamp });
    let value = canvas.metrics.truncate(large, CARD_TEXT_WIDTH_MAX, &write.value.text);
    let (stacked, alone) = (Wording::new(large, &value).line(plain, &stamp), Wording::new(strong, &value));
    let flat = alone.clone().then(plain, &[" · ", &stamp].concat());
    if is_low && flat.size(canvas.metrics).x < 0.23 * canvas.width {
        [flat, stacked, alone]
    } else {
        [stacked, flat, alone]
    }
}

pub(super) const fn loss_words(write: &StampedWrite) -> &'static str {
    if write.is_confirmed { "confirmed, but lost" } else { "discarded" }
}

/// Draws the cards. The latest loss and the latest remark are spelled out.
pub(super) fn draw_cards(canvas: &mut SceneCanvas<'_>, trace: &Trace<'_>, view: &ClocksView) {
    let cards = &place_cards(canvas, trace, view);
    for card in cards {
        let hue = hue_class(card.write.value.hue);
        if let Some((bounds, _)) = &card.placed {
            canvas.line(&["strand ", hue].concat(), card.at, bounds.centre());
        }
        canvas.dot(&["solid ", hue].concat(), card.at, DOT_RADIUS);
    }
    let (mut has_loss, mut has_remark) = (false, false);
    for Card { write, placed, .. } in cards {
        let Some((bounds, wording)) = placed else { continue };
        let (from, to) = (point(bounds.left, bounds.top), point(bounds.right, bounds.bottom));
        canvas.rect(&[if write.is_lost { "tinted " } else { "solid " }, hue_class(write.value.hue)].concat(), from, to);
        canvas.styled_text(Anchor::middle(bounds.centre()), wording);
        if write.is_lost {
            canvas.rect("harm absent", from, to);
        }
        if write.is_lost && !has_loss {
            has_loss = true;
            let label = Label::new(TextStyle::STRONG, &[loss_words(write), "lost"]).badge();
            let below = Anchor::start(point(from.x - 1.0, to.y + 1.0)).by_top();
            // In a low picture it has to pass the confirmation's tick on the next row.
            let aside = Anchor::start(point(bounds.centre().x, to.y + 1.0)).by_top();
            let below_right = if canvas.height < LOW_HEIGHT { aside } else { below };
            canvas.label(label.at(below).at(below_right).around(*bounds).priority(Priority::High));
        }
        if !write.remark.is_empty() && !has_remark {
            has_remark = true;
            let label = wrapping_label(canvas, TextStyle::STRONG.class("halo"), &write.remark);
            let above = Anchor::start(point(from.x + 10.0, from.y - 3.0)).by_bottom();
            canvas.label(
                label
                    .max_width(100.0)
                    .at(above)
                    .at(Anchor::above(*bounds))
                    .at(Anchor::below(*bounds))
                    .priority(Priority::High),
            );
        }
    }
}
