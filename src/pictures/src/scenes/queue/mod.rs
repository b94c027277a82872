//! Requests that pass through tiers of queues and workers, above a chart of the run so far.

mod backlog;
mod breaker;
mod chart;
mod episodes;
mod figures;
mod lane;
mod layout;
mod marks;
mod names;
mod rate_scale;
mod rows;
mod series;
mod slots;
mod stack;
mod streams;
mod tiers;
mod tube;

use labs::Control;
use maud::{Html, html};
use model::view::scene::queue::{Flow, QueueingView, Request, ServerView, TierView};

pub(super) use self::figures::describe;
use self::layout::{Detail, ROW_HEIGHT_MIN, columns_fit, margins, row_count};
pub(super) use self::marks::{Marks, explain};
pub(super) use self::slots::Slots;
pub(super) use self::streams::draw_bounce;
use self::tube::Tube;
use super::scene_canvas::SceneCanvas;
use crate::canvas::Rect;
use crate::facts::LabFacts;
use crate::figures::render_run_statistics;
use crate::scenes::scene::Scene;
use crate::words::percent;

/// The height below which the chart is left out.
const CHART_HEIGHT_MIN: f32 = 60.0;
/// The space above and below stacked tiers.
const STACK_MARGIN: f32 = 2.0;

impl Scene for QueueingView {
    fn draw(&self, canvas: &mut SceneCanvas<'_>) {
        // Its requests age, and its streams flow.
        canvas.needs_every_frame = true;
        let (whole, top) = (canvas.bounds(), figures::draw(canvas, self));
        let ((above, below), rows) = (margins(canvas, self, Detail::Full), row_count(self) as f32);
        let room = whole.bottom - top - above - below;
        let body = if row_count(self) == 1 {
            let has_many_workers = self.tiers.iter().any(|tier| tier.workers > 3);
            let for_clients = (tiers::CLIENT_PITCH * canvas.view.clients.len() as f32).min(0.55 * room);
            let share = match () {
                () if has_many_workers => 0.32,
                () if has_cache(self) => 0.2,
                () => 0.1,
            };
            (room * share).clamp(32.0, 88.0).max(for_clients)
        } else if rows * ROW_HEIGHT_MIN <= room {
            (rows * (0.56 * room / rows).clamp(24.0, 70.0)).min(room)
        } else {
            0.6 * room
        };
        // The streams stand for the messages, unless the reader can pick one to drop.
        if !canvas.facts.lab.controls.contains(&Control::Network) {
            canvas.summarise_all_messages();
        }
        let area_of = |height: f32| {
            let has_chart = whole.bottom - top - height >= CHART_HEIGHT_MIN;
            Rect { top, bottom: if has_chart { top + height } else { whole.bottom }, ..whole }
        };
        let for_columns = area_of(above + body + below);
        let bottom = match stack::height_within(self, whole.bottom - top - 2.0 * STACK_MARGIN) {
            Some(height) if !columns_fit(canvas, self, for_columns) => {
                let area = area_of(height + 2.0 * STACK_MARGIN);
                stack::draw(canvas, self, area.inflate(0.0, -STACK_MARGIN));
                area.bottom
            }
            _ => {
                tiers::draw(canvas, self, for_columns, Detail::Full);
                for_columns.bottom
            }
        };
        if bottom < whole.bottom {
            chart::draw(canvas, self, Rect { top: bottom + 3.0, ..whole });
        }
    }

    fn describe(&self, facts: &LabFacts<'_>) -> Html {
        html! {
            @if !facts.run().summary().figures.is_empty() { (render_run_statistics(facts)) }
            ul.vh { @for line in describe(self, facts) { li { (line) } } }
        }
    }
}

/// Draws only the clients and the tiers, for a scene that has a chart of its own.
pub(super) fn draw_tiers(canvas: &mut SceneCanvas<'_>, view: &QueueingView, area: Rect) {
    tiers::draw(canvas, view, area, Detail::Brief);
}

/// Whether any tier has a cache.
fn has_cache(view: &QueueingView) -> bool {
    view.tiers.iter().any(|tier| tier.servers[0].cache.is_some())
}

fn number(count: u32) -> String {
    model::words::with_commas(count.into())
}

/// Returns a server's share of its tier's calls. The tier's own rate is rounded separately, so it isn't the whole.
fn traffic_share(tier: &TierView, server: &ServerView) -> String {
    percent(server.rates.sent(), tier.servers.iter().map(|it| it.rates.sent()).sum())
}

/// Returns a tier's share of timely answers, if it misses most of its calls while the clients' requests fail.
fn collapse_note(view: &QueueingView, tier: &TierView) -> Option<String> {
    let (in_time, sent) = (tier.rates[Flow::InTime], tier.rates.sent());
    let has_collapsed = 2 * in_time < sent && view.percent_answered.is_some_and(|percent| percent < 100);
    has_collapsed.then(|| percent(in_time, sent) + " in time")
}

fn waiting_count(tier: &TierView) -> u32 {
    tier.servers.iter().map(|server| server.queue.len() as u32).sum()
}

fn abandoned_count(requests: &[Request]) -> u32 {
    requests.iter().filter(|it| it.patience == 0).count() as u32
}

/// Returns the number of requests that a server can work through within its callers' timeout.
fn timeout_backlog(tier: &TierView, server: &ServerView) -> Option<u32> {
    u32::try_from(u64::from(server.capacity?).saturating_mul(tier.timeout.0) / 1_000_000)
        .ok()
        .filter(|count| *count > 0)
}
