//! The expected bill of each design as a bar of its parts, above that of the run so far.

use model::view::Figure;
use model::view::scene::PipelineView;

use super::curves::format_amount;
use super::design_name;
use crate::panels::figures::split_unit;
use crate::panels::scenes::canvas::Canvas;
use crate::stage::scene::{Point, point};

const HUES: [&str; 4] = ["t2", "is-fault", "t0", "t4"];
/// The least height of a bar with its title.
const ROW_MIN: f32 = 33.0;

/// Draws as many bills as there is room for between two corners.
pub(super) fn draw(canvas: &mut Canvas<'_>, view: &PipelineView, figures: &[Figure], from: Point, to: Point) {
    let Some((total, parts)) = figures.split_last() else { return };
    let mut bills: Vec<(String, Vec<f32>)> =
        view.curves.iter().map(|curve| (format!("{}, expected", design_name(curve)), curve.parts.clone())).collect();
    let own = if canvas.view.at < canvas.end { "this run so far" } else { "this run, by chance" };
    bills.push((own.to_owned(), parts.iter().map(|part| part.value as f32).collect()));
    bills.truncate(((to.y - from.y) / ROW_MIN) as usize);
    if bills.len() < view.curves.len() {
        return;
    }
    let sum = |parts: &[f32]| parts.iter().sum::<f32>();
    let most = bills.iter().map(|(_, parts)| sum(parts)).fold(1.0, f32::max);
    let least = view.curves.iter().map(|curve| sum(&curve.parts)).fold(f32::MAX, f32::min);
    let (pitch, unit) = (((to.y - from.y) / bills.len() as f32).min(72.0), split_unit(&total.name).0);
    let (top, height) = (to.y - pitch * bills.len() as f32, (pitch - 19.0).min(28.0));
    for (nth, (title, amounts)) in bills.iter().enumerate() {
        let (y, is_expected) = (top + pitch * (nth + 1) as f32 - height - 3.0, nth < view.curves.len());
        let is_cheapest = is_expected && view.curves.len() > 1 && sum(amounts) <= least;
        let (class, verdict) = if is_cheapest { ("strong end", "cheaper: ") } else { ("muted end", "") };
        let total = [verdict, unit, &format_amount(sum(amounts))].concat();
        let wordings = [title.as_str(), title.trim_end_matches(", expected")];
        canvas.label("muted", point(from.x, y - 8.0), to.x - from.x - canvas.text_width("", &total) - 4.0, &wordings);
        canvas.text(class, point(to.x, y - 8.0), &total);
        let mut x = from.x;
        for ((part, amount), hue) in parts.iter().zip(amounts).zip(HUES) {
            let (width, name) = ((to.x - from.x) * amount / most, split_unit(&part.name).1);
            canvas.rect(&["solid ", hue].concat(), point(x, y), point(x + width - 1.0, y + height));
            if width >= canvas.text_width("", name) + 6.0 {
                canvas.text(&["mid on-solid ", hue].concat(), point(x + width / 2.0, y + height / 2.0), name);
            }
            canvas.explain_cell(&["solid ", hue].concat(), name);
            x += width;
        }
    }
}
