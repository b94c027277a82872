//! The formulas behind the curves. Each returns `None` where its assumptions don't hold.

use model::view::scene::curve::CurveView;

/// The share of requests that may be refused or time out, before a queue no longer counts as unbounded.
const LOSS_MAX: f32 = 0.002;
/// The most cores for which response times are computed.
const CORES_MAX: u32 = 256;

/// Returns the requests a second that some machines could serve if they didn't coordinate.
pub(super) fn ideal_capacity(view: &CurveView, machines: f32) -> Option<f32> {
    let work = view.work.0 as f32 * view.fan_out as f32;
    (view.cores > 0 && work > 0.0).then(|| machines * view.cores as f32 * 1e6 / work)
}

/// Returns the requests a second that they can serve. A call has to get through a full queue well before its timeout.
pub(in crate::scenes) fn capacity(view: &CurveView, machines: f32) -> Option<f32> {
    let (tier, cores) = (&view.queues.tiers[0], view.cores as f32);
    let service = view.work.0 as f32 + view.cost_per_peer.0 as f32 * (machines - 1.0);
    let is_in_time = service * (1.0 + tier.queue_limit as f32 / cores) <= 0.75 * tier.timeout.0 as f32;
    (view.serves_at_capacity && is_in_time).then(|| machines * cores * 1e6 / service)
}

/// Returns the share of the cores' time that a rate asks for, which exceeds 1 under overload.
pub(super) fn utilisation(view: &CurveView, rate: u32) -> f32 {
    let asked = rate as f32 * view.fan_out as f32 * view.service_time().0 as f32 / 1e6;
    asked / (view.machines * view.cores).max(1) as f32
}

/// Returns a percentile of an M/M/c queue's response time, in µs, with the round trip.
pub(in crate::scenes) fn response_time(view: &CurveView, cores: u32, utilisation: f32, percentile: u8) -> Option<f32> {
    let round_trip =
        view.mmc_round_trip.filter(|_| utilisation < 1.0 && cores <= CORES_MAX && percentile < 100)?.0 as f32;
    let (tier, work) = (&view.queues.tiers[0], view.work.0 as f32);
    let (waits, spare) = (erlang_c(cores, utilisation), cores as f32 * (1.0 - utilisation));
    // The chance of taking longer than `time` services. A request that waits does so for `1 / spare` on average.
    let exceeds = |time: f32| {
        let served = (-time).exp();
        let delayed =
            if (spare - 1.0).abs() < 1e-3 { time * served } else { (served - (-spare * time).exp()) / (spare - 1.0) };
        served + waits * delayed
    };
    // An upper bound for the chance that the queue is full.
    let overflows = waits * ((utilisation - 1.0) * tier.queue_limit as f32).exp();
    if overflows + exceeds((tier.timeout.0 as f32 - round_trip).max(0.0) / work) > LOSS_MAX {
        return None;
    }
    let (mut low, mut high) = (0.0_f32, 6.0 + 6.0 / spare);
    for _ in 0..14 {
        let middle = low.midpoint(high);
        if exceeds(middle) > 1.0 - f32::from(percentile) / 100.0 { low = middle } else { high = middle }
    }
    Some(high * work + round_trip)
}

/// Returns the chance that a request finds all cores busy.
fn erlang_c(cores: u32, utilisation: f32) -> f32 {
    let load = cores as f32 * utilisation;
    let blocked = (1..=cores).fold(1.0, |blocked, nth| load * blocked / (nth as f32 + load * blocked));
    blocked / (1.0 - utilisation * (1.0 - blocked))
}
