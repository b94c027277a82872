//! The runs of an attack as a grid of tiles.

use core::fmt::Write as _;

use attacks::progress::{Progress, count_faults};
use attacks::{Outcome, RunReport};
use leptos::prelude::*;
use model::words::count_with_noun;
use wasm_bindgen::JsCast;
use web_sys::{Element, KeyboardEvent, MouseEvent};

/// The distance between tiles, and their size, in the drawing's units.
const TILE_SPACING: u32 = 20;
const TILE_SIZE: u32 = 17;
/// Up to this many tiles are large enough to show their faults.
const DETAILED_MAX: u32 = 200;

/// The tiles of the runs from the number `first` on.
#[derive(Clone, Copy, PartialEq)]
struct Grid {
    first: u32,
    count: u32,
    columns: u32,
}

impl Grid {
    fn row_count(self) -> u32 {
        self.count.div_ceil(self.columns).max(1)
    }

    fn tile_top_left(self, number: u32) -> (u32, u32) {
        let nth = number.saturating_sub(self.first);
        (nth % self.columns * TILE_SPACING + 2, nth / self.columns * TILE_SPACING + 2)
    }

    fn tiles_path(self, numbers: impl Iterator<Item = u32>, shape: &str) -> String {
        numbers.map(|number| self.tile_top_left(number)).fold(String::new(), |mut path, (x, y)| {
            let _ = write!(path, "M{x} {y}{shape}");
            path
        })
    }

    /// Draws each fault as a speck, placed by its time and its process.
    fn fault_dots_path(self, runs: &[RunReport]) -> String {
        let shown = runs.iter().filter(|run| run.number >= self.first && run.outcome == Outcome::Survived);
        let mut path = String::new();
        for run in shown.filter(|_| self.count <= DETAILED_MAX) {
            let faults = || run.marks.iter().filter(|mark| mark.group.is_some());
            let ((x, y), end) = (self.tile_top_left(run.number), faults().next_back().map_or(1, |mark| mark.at.0 + 1));
            for mark in faults() {
                let lane = mark.process.map_or(2, |process| u32::from(process.0) % 5);
                let _ = write!(path, "M{} {}v2", x + 2 + (mark.at.0 * 14 / end) as u32, y + 2 + lane * 11 / 4);
            }
        }
        path
    }
}

/// A tile for each run, which opens it. For the keyboard the grid is one control, with a cursor.
#[component]
pub(crate) fn Tiles(
    progress: RwSignal<Progress>,
    /// The number of the first tile's run.
    first: u32,
    /// The number of columns for up to 200 runs.
    columns: u32,
    open: impl Fn(u32) + Copy + 'static,
) -> impl IntoView {
    let grid = Memo::new(move |_| {
        let count = (progress.read().total + 1).saturating_sub(first);
        Grid { first, count, columns: if count > DETAILED_MAX { columns * 16 / 5 } else { columns } }
    });
    let cursor = RwSignal::new(first);
    let checked_count = move || progress.read().runs.len() as u32;
    let square = move || format!("h{TILE_SIZE}v{TILE_SIZE}h-{TILE_SIZE}z");
    let path_of = move |shape: String, is_shown: fn(&Outcome) -> bool| {
        move || {
            let progress = progress.read();
            let runs = progress.runs.iter().filter(|run| run.number >= first && is_shown(&run.outcome));
            grid.get().tiles_path(runs.map(|run| run.number), &shape)
        }
    };
    let is_undecided = |outcome: &Outcome| matches!(outcome, Outcome::Undecided(_));
    let description = move || {
        let progress = progress.read();
        let Some(run) = progress.runs.get(cursor.get() as usize - 1) else { return "No run yet".to_owned() };
        let outcome = match run.outcome {
            Outcome::Survived => "survived",
            Outcome::Broken => "broken",
            Outcome::Undecided(_) => "undecided",
        };
        format!("Run {}, {}: {outcome}", run.number, count_with_noun(count_faults(&run.marks) as u64, "fault"))
    };
    let number_at = move |event: &MouseEvent| {
        let area = event.current_target()?.dyn_into::<Element>().ok()?.get_bounding_client_rect();
        let pitch = area.width() / f64::from(grid.get_untracked().columns);
        let [column, row] = [f64::from(event.client_x()) - area.left(), f64::from(event.client_y()) - area.top()]
            .map(|offset| (offset / pitch).max(0.0) as u32);
        Some(first + row * grid.get_untracked().columns + column).filter(|number| *number <= untrack(checked_count))
    };
    let on_key = move |event: KeyboardEvent| {
        let (now, columns, last) = (cursor.get_untracked(), grid.get_untracked().columns, untrack(checked_count));
        let next = match &*event.key() {
            "ArrowLeft" => now - 1,
            "ArrowRight" => now + 1,
            "ArrowUp" => now.saturating_sub(columns),
            "ArrowDown" => now + columns,
            "Home" => first,
            "End" => last,
            "Enter" | " " => now,
            _ => return,
        };
        event.prevent_default();
        event.stop_propagation();
        cursor.set(next.min(last).max(first));
        if matches!(&*event.key(), "Enter" | " ") && now <= last {
            open(now);
        }
    };
    let on_click = move |event: MouseEvent| {
        if let Some(number) = number_at(&event) {
            cursor.set(number);
            open(number);
        }
    };
    view! {
        <div class="tiles" role="slider" tabindex="0" aria-label="The runs. Enter opens one" aria-valuemin=first aria-valuemax=move || checked_count().max(first)
            aria-valuenow=cursor aria-valuetext=description title=description on:keydown=on_key on:click=on_click
            on:mousemove=move |event| _ = number_at(&event).map(|number| cursor.set(number))>
            <svg viewBox=move || format!("0 0 {} {}", grid.get().columns * TILE_SPACING + 1, grid.get().row_count() * TILE_SPACING + 1) aria-hidden="true">
                <path class="tile-empty" d=move || grid.with(|grid| grid.tiles_path(first..first + grid.count, &square()))/>
                <path class="tile-survived" d=path_of(square(), |outcome| *outcome == Outcome::Survived)/>
                <path class="tile-specks" d=move || grid.get().fault_dots_path(&progress.read().runs)/>
                <path class="tile-undecided" d=path_of(square() + "m0 9l9-9m-9 17l17-17m-9 17l9-9", is_undecided)/>
                <path class="tile-broken" d=path_of(square(), |outcome| *outcome == Outcome::Broken)/>
                <path class="tile-cross" d=path_of("m5 5l7 7m0-7l-7 7".to_owned(), |outcome| *outcome == Outcome::Broken)/>
                <path class="tile-cursor" d=move || grid.get().tiles_path([cursor.get()].into_iter(), &square())/>
            </svg>
        </div>
    }
}
