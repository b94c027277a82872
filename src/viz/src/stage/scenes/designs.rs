//! The designs that a reader has tried, side by side as bars.

use core::cell::RefCell;

use model::view::scene::{Design, Designs};
use model::words::with_commas;
use sim::{Action, By};

use super::scene_canvas::SceneCanvas;
use crate::canvas::{Point, point};

const ROW_HEIGHT: f32 = 18.0;
const ROW_MAX: f32 = 30.0;
const HEADER_HEIGHT: f32 = 17.0;
/// The hues of the parts of a result that has several. The last part is the harm.
const RESULT_PART_HUES: [&str; 3] = ["t1", "t2", "is-fault"];
/// The most designs that are remembered.
const KEPT_MAX: usize = 8;

/// The conclusive results of a lab's runs, oldest first, and the seed and assumptions that they share.
#[derive(Default)]
struct TriedDesigns(RefCell<(u64, Vec<u64>, Vec<Design>)>);

/// The designs that are shown.
pub(super) struct DesignComparison {
    metric: String,
    designs: Vec<Design>,
    /// The height of a row.
    row_height: f32,
    /// The index of the one in force.
    current: usize,
}

impl DesignComparison {
    /// Returns as many of the latest designs as fit a height as bars.
    pub(super) fn record_and_fit_height(canvas: &SceneCanvas<'_>, designs: &Designs, height: f32) -> Self {
        let latest = Self::record_and_take_latest(canvas, designs, ((height - HEADER_HEIGHT) / ROW_HEIGHT) as usize);
        Self {
            row_height: ((height - HEADER_HEIGHT) / latest.designs.len() as f32).clamp(ROW_HEIGHT, ROW_MAX),
            ..latest
        }
    }

    /// Remembers the design in force, and returns it with the latest others, up to `count` in all. A run that the reader
    /// has disturbed says nothing about its design, so it is not remembered.
    pub(super) fn record_and_take_latest(canvas: &SceneCanvas<'_>, designs: &Designs, count: usize) -> Self {
        let (seed, is_disturbed) = canvas.state.scenario.with(|scenario| {
            let mut readers = scenario.script.iter().filter(|step| step.by == By::Reader);
            (scenario.seed, readers.any(|step| !matches!(step.action, Action::Request { .. })))
        });
        let tried = canvas.state.extensions.get_or_default::<TriedDesigns>();
        let (known_seed, assumptions, kept) = &mut *tried.0.borrow_mut();
        if (*known_seed, &*assumptions) != (seed, &designs.assumptions) {
            (*known_seed, *assumptions, *kept) = (seed, designs.assumptions.clone(), Vec::new());
        }
        if let Some(design) = designs.all.last().filter(|design| design.is_conclusive && !is_disturbed)
            && !kept.iter().any(|other| other.settings == design.settings && other.duration > design.duration)
        {
            kept.retain(|other| other.settings != design.settings);
            kept.push(design.clone());
            kept.drain(..kept.len().saturating_sub(KEPT_MAX));
        }
        let mut all = kept.clone();
        if let Some(price) = designs.downtime_price {
            all.iter_mut().for_each(|design| reprice_downtime(design, price));
        }
        for design in &designs.all {
            all.retain(|other| other.settings != design.settings);
            all.push(design.clone());
        }
        all.drain(..all.len().saturating_sub(count.max(1)));
        // They keep their order, whichever was tried last: by their settings, with numbers in ascending order.
        all.sort_by_cached_key(|design| {
            design.settings.iter().map(|words| (first_number(words), words.clone())).collect::<Vec<_>>()
        });
        let is_current = |design: &Design| designs.all.last().is_some_and(|last| last.settings == design.settings);
        let current = all.iter().position(is_current).unwrap_or(0);
        Self { metric: designs.measure.clone(), current, row_height: ROW_HEIGHT, designs: all }
    }

    /// Returns each design, with whether it is the one in force.
    pub(super) fn designs(&self) -> impl Iterator<Item = (&Design, bool)> {
        self.designs.iter().enumerate().map(|(nth, design)| (design, nth == self.current))
    }

    /// Returns the designs other than the one in force.
    pub(super) fn other_designs(&self) -> impl Iterator<Item = &Design> {
        self.designs().filter(|(_, is_current)| !is_current).map(|(design, _)| design)
    }

    /// Whether there is anything to compare.
    pub(super) const fn has_several_designs(&self) -> bool {
        self.designs.len() > 1
    }

    pub(super) const fn height(&self) -> f32 {
        HEADER_HEIGHT + self.row_height * self.designs.len() as f32
    }

    /// Names a design by the settings in which the designs differ.
    pub(super) fn design_name(&self, design: &Design) -> String {
        let differs = |nth: usize| self.designs.iter().any(|other| other.settings.get(nth) != design.settings.get(nth));
        let is_told = |nth: usize| nth == 0 || differs(nth);
        let told = design.settings.iter().enumerate().filter(|(nth, words)| is_told(*nth) && !words.is_empty());
        told.map(|(_, words)| words.as_str())
            .chain(Some(&*design.remark).filter(|it| !it.is_empty()))
            .collect::<Vec<_>>()
            .join(", ")
    }

    /// Adds its length to each result that covers much less time than another. Unless its run is still going, it loses
    /// its bar, which couldn't be compared with the others.
    pub(super) fn with_short_runs_marked(mut self) -> Self {
        let longest = self.designs.iter().map(|design| design.duration.0).max().unwrap_or(0);
        let is_short = |design: &Design| design.is_conclusive && design.duration.0 < longest * 3 / 4;
        for (nth, design) in self.designs.iter_mut().enumerate().filter(|(_, design)| is_short(design)) {
            if nth != self.current {
                design.parts.clear();
            }
            let share = design.short_result.as_ref().unwrap_or(&design.result);
            design.result = format!("{share} in the first {} s", design.duration.0 / 1_000_000);
        }
        self
    }

    /// Says that a design's run is unfinished, if another's isn't.
    fn unfinished_run_suffix(&self, design: &Design) -> &'static str {
        if !design.is_conclusive && self.designs.iter().any(|other| other.is_conclusive) { " so far" } else { "" }
    }

    /// Words a result in hours with what it measures, such as `84 h down`.
    pub(super) fn full_result_text(&self, design: &Design) -> String {
        [&design.result, self.metric.trim_start_matches("hours"), self.unfinished_run_suffix(design)].concat()
    }

    /// Draws the bars from a corner on. `parts` names the parts of a result that has several.
    pub(super) fn draw(&self, canvas: &mut SceneCanvas<'_>, from: Point, right: f32, parts: &[&str]) {
        let names: Vec<String> = self.designs.iter().map(|design| self.design_name(design)).collect();
        let widest = |texts: &mut dyn Iterator<Item = &String>| {
            texts.map(|text| canvas.old_text_width("", text) + 8.0).fold(0.0, f32::max)
        };
        let result = |design: &Design| [&design.result, self.unfinished_run_suffix(design)].concat();
        let results: Vec<String> = self.designs.iter().map(result).collect();
        let result_width = widest(&mut results.iter()) + 8.0;
        let left = from.x + (widest(&mut names.iter()) + 4.0).min(right - from.x - result_width - 24.0);
        let totals = || self.designs.iter().map(Design::total);
        let (most, least) = (totals().max().unwrap_or(0).max(1), totals().min().unwrap_or(0));
        let unit = (right - result_width - left) / most as f32;
        self.draw_header(canvas, point(from.x, from.y + 7.0), left, right, parts);
        let mut is_labelled = [false; RESULT_PART_HUES.len()];
        for (nth, (design, name)) in self.designs.iter().zip(&names).enumerate() {
            let (mut x, y) = (left, from.y + HEADER_HEIGHT + self.row_height * (nth as f32 + 0.5));
            let is_current = nth == self.current;
            canvas.old_label(if is_current { "strong" } else { "muted" }, point(from.x, y), left - from.x, &[name]);
            let half = self.row_height / 2.0 - 3.0;
            for (index, (amount, hue)) in design.parts.iter().zip(RESULT_PART_HUES).enumerate() {
                let end = x + unit * *amount as f32;
                let class = ["solid ", if parts.is_empty() { "is-fault" } else { hue }].concat();
                // A result of nothing is a sliver, but a part of nothing is left out.
                let least_width = if parts.is_empty() || *amount > 0 { 1.0 } else { 0.0 };
                canvas.rect(&class, point(x, y - half), point(end.max(x + least_width), y + half));
                if let Some(part) =
                    parts.get(index).filter(|part| canvas.old_text_width("", part) + 6.0 < end - x && half >= 7.0)
                {
                    canvas.old_text(&["mid on-solid ", hue].concat(), point(x.midpoint(end), y), part);
                    is_labelled[index] = true;
                }
                x = end;
            }
            canvas.old_text(if is_current { "strong" } else { "muted" }, point(x + 6.0, y), &results[nth]);
            let is_best = self.has_several_designs() && design.total() == least && least < most && design.is_conclusive;
            let after = x + 14.0 + canvas.old_text_width("", &design.result);
            if is_best && !parts.is_empty() {
                canvas.old_draw_label_if_fits(
                    "strong",
                    point(after, y),
                    right - after,
                    &["cheapest so far", "cheapest"],
                );
            }
        }
        for (index, (part, hue)) in parts.iter().zip(RESULT_PART_HUES).enumerate() {
            let is_drawn = self.designs.iter().any(|design| design.parts.get(index).is_some_and(|amount| *amount > 0));
            if is_drawn && !is_labelled[index] {
                canvas.explain_cell(&["solid ", hue].concat(), part);
            }
        }
    }

    fn draw_header(&self, canvas: &mut SceneCanvas<'_>, at: Point, bars_left: f32, right: f32, parts: &[&str]) {
        let x = bars_left.min(right - canvas.old_text_width("", &self.metric)).max(at.x);
        canvas.old_label(
            if parts.is_empty() { "muted" } else { "strong" },
            point(x, at.y),
            right - x + 8.0,
            &[&self.metric],
        );
    }
}

/// Marks the room for designs that haven't been tried with an empty row for each that fits.
pub(super) fn draw_untried_design_slots(canvas: &mut SceneCanvas<'_>, from: Point, to: Point) {
    const ROW_GAP: f32 = 14.0;
    if to.y - from.y < 24.0 {
        return;
    }
    let rows = ((to.y - from.y + ROW_GAP) / 46.0).max(1.0) as u8;
    let pitch = (to.y - from.y + ROW_GAP) / f32::from(rows);
    for row in 0..rows {
        let top = from.y + pitch * f32::from(row);
        canvas.rect(
            if row == 0 { "axis absent" } else { "enclosure absent" },
            point(from.x, top),
            point(to.x, top + pitch - ROW_GAP),
        );
    }
    let wordings = ["Try another design, and it appears here for comparison", "Try another design to compare"];
    canvas.old_label(
        "mid faint",
        point(from.x.midpoint(to.x), from.y + (pitch - ROW_GAP) / 2.0),
        to.x - from.x - 8.0,
        &wordings,
    );
}

/// Works out a design's bill at a price for each hour of downtime.
fn reprice_downtime(design: &mut Design, price: u32) {
    if let Some(downtime) = design.parts.last_mut() {
        *downtime = (design.downtime_minutes * u64::from(price) + 30) / 60;
    }
    design.result = ["€", &with_commas(design.total())].concat();
}

/// Returns the first number in some words.
fn first_number(words: &str) -> Option<u64> {
    words.split(|letter: char| !letter.is_ascii_digit()).find_map(|digits| digits.parse().ok())
}
