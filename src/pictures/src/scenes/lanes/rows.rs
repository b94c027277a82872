//! Decides how far down each step is. Steps keep their order, and those of the two lanes share rows where they can.

use model::view::scene::{Access, LaneStep, LanesView};

/// The least distances: between two lines of one lane, two arrows, two cells, and an arrow and a cell.
const LINE_SPACING_MIN: f32 = 16.0;
const ARROW_SPACING_MIN: f32 = 8.0;
const CELL_SPACING_MIN: f32 = 21.0;
const ARROW_TO_CELL: f32 = 14.0;
/// The room in which a lease is seen to run down.
const LEASE_HEIGHT: f32 = 34.0;
/// The length of a usual run, so that a short one isn't stretched further with every step.
const USUAL_RUN_LENGTH: f32 = 112.0;
const STRETCH_MAX: f32 = 2.8;

/// The rows, measured from the initial values.
pub(super) struct Rows {
    /// The number of old steps that there is no room for.
    pub hidden_step_count: usize,
    /// The place of each of the others.
    pub step_offsets: Vec<f32>,
    /// The end of what has happened.
    pub now_offset: f32,
    /// The places of each lane's upcoming lines, as far as there is room.
    pub upcoming_offsets: [Vec<f32>; 2],
}

impl Rows {
    pub(super) fn new(view: &LanesView, room: f32) -> Self {
        let has_lease = view.tracks.iter().any(|track| track.lease_left.is_some());
        // A lease that has expired gives up its room before any step is left out.
        let is_roomy =
            tightest_offsets(&view.steps, LEASE_HEIGHT - LINE_SPACING_MIN).0.last().is_none_or(|last| *last <= room);
        let (mut skipped, before_expiry) = (0, if is_roomy { LEASE_HEIGHT - LINE_SPACING_MIN } else { 0.0 });
        let (steps, lanes, now) = loop {
            let (steps, lanes) = tightest_offsets(&view.steps[skipped..], before_expiry);
            let now = steps.last().copied().unwrap_or_default() + if has_lease { LEASE_HEIGHT } else { 0.0 };
            if now <= room || skipped == view.steps.len() {
                break (steps, lanes, now);
            }
            skipped += 1;
        };
        let upcoming = [0, 1].map(|lane| {
            let first = (lanes[lane] + LINE_SPACING_MIN).max(now + LINE_SPACING_MIN / 2.0);
            let places = (0_u8..).take(view.upcoming[lane].len()).map(|nth| first + LINE_SPACING_MIN * f32::from(nth));
            places.filter(|y| *y <= room).collect::<Vec<_>>()
        });
        let length = upcoming.iter().flatten().copied().fold(now.max(USUAL_RUN_LENGTH), f32::max);
        let stretch = (room / length).clamp(1.0, STRETCH_MAX);
        let stretched = |places: Vec<f32>| places.into_iter().map(|y| y * stretch).collect();
        Self {
            hidden_step_count: skipped,
            step_offsets: stretched(steps),
            now_offset: now * stretch,
            upcoming_offsets: upcoming.map(stretched),
        }
    }
}

/// Returns the steps' places when they are as close as they can be, and the last place in each lane.
fn tightest_offsets(steps: &[LaneStep], before_expiry: f32) -> (Vec<f32>, [f32; 2]) {
    let (mut lanes, mut held) = ([-LINE_SPACING_MIN; 2], [-CELL_SPACING_MIN; 2]);
    let (mut y, mut arrow, mut cell) = (0.0_f32, -ARROW_SPACING_MIN, 0.0_f32);
    let mut is_refused = [false; 2];
    let place = |step: &LaneStep| {
        if let Some(lane) = step.lane.filter(|_| step.text.is_empty()) {
            y = y.max(lanes[lane] + LINE_SPACING_MIN);
            return y;
        }
        let stores = step.unrecorded.is_some() || step.stored.iter().any(|(_, cell)| cell.is_some());
        let takes_room = step.held.is_some() || step.effect.is_some();
        match step.lane {
            Some(lane) => {
                y = y
                    .max(lanes[lane] + LINE_SPACING_MIN)
                    .max(held[lane] + if takes_room { CELL_SPACING_MIN } else { 0.0 });
            }
            None => {
                y = y
                    .max(arrow + ARROW_TO_CELL)
                    .max(cell + CELL_SPACING_MIN)
                    .max(lanes[0].max(lanes[1]) + LINE_SPACING_MIN);
            }
        }
        if let Some((access, _)) = step.access {
            y = y
                .max(arrow + if step.takes_snapshot { ARROW_TO_CELL } else { ARROW_SPACING_MIN })
                .max(cell + ARROW_TO_CELL)
                + if access == Access::Expired { before_expiry } else { 0.0 };
        }
        if stores {
            y = y.max(cell + CELL_SPACING_MIN).max(arrow + ARROW_TO_CELL);
        }
        if stores || step.lane.is_none() {
            cell = y;
        }
        // The reason for a refusal must not stand level with the other lane's next arrow.
        if step.access.is_some() || step.lane.is_some_and(|lane| is_refused[lane]) {
            arrow = y;
        }
        if let Some(lane) = step.lane {
            is_refused[lane] = matches!(step.access, Some((Access::Rejected, _)));
        }
        for lane in [0, 1].into_iter().filter(|lane| step.lane.is_none_or(|own| own == *lane)) {
            (lanes[lane], held[lane]) = (y, if takes_room { y } else { held[lane] });
        }
        y
    };
    (steps.iter().map(place).collect(), lanes)
}
