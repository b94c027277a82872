//! What the machines in rotation can serve, against the demand: a block for each machine.

use maud::html;
use model::view::scene::{Membership, ZoneMachine, ZonesView};

use crate::canvas::{Anchor, Label, Rect, Scale, TextStyle, point};
use crate::scenes::scene_canvas::SceneCanvas;
use crate::scenes::traffic::rate_text;

const BAR_TOP: f32 = 2.0;
const BAR_BOTTOM: f32 = 13.0;

/// Draws the gauge at the top of the canvas, unless a machine has no limit.
pub(super) fn draw(canvas: &mut SceneCanvas<'_>, view: &ZonesView, left: f32, right: f32) {
    let machines = || view.zones.iter().flat_map(|zone| &zone.machines);
    let Some(all) = machines().map(|machine| machine.load.capacity).sum::<Option<u32>>() else { return };
    let scale = Scale::new((0.0, all.max(view.demand) as f32), left, right);
    let x = |rate: u32| scale.at(rate as f32);
    canvas.reserve(Rect { left, top: BAR_TOP, right, bottom: BAR_BOTTOM });
    let mut alive: Vec<&ZoneMachine> = machines().filter(|machine| !canvas.is_down(machine.load.id)).collect();
    let is_serving = |machine: &ZoneMachine| machine.membership == Membership::InRotation;
    alive.sort_by_key(|machine| !is_serving(machine));
    let serving: u32 = alive.iter().filter(|it| is_serving(it)).filter_map(|it| it.load.capacity).sum();
    let is_short = serving < view.demand;
    canvas.rect("wash", point(left, BAR_TOP), point(right, BAR_BOTTOM));
    if is_short {
        canvas.rect("solid is-fault", point(x(serving), BAR_TOP), point(x(view.demand), BAR_BOTTOM));
    }
    let mut sum = 0;
    for machine in alive {
        let (from, to) = (x(sum), x(sum + machine.load.capacity.unwrap_or(0)));
        let (class, inset) = match machine.membership {
            Membership::InRotation => ("solid t3", 0.0),
            Membership::Ejected => ("queue", 2.0),
            Membership::Starting(_) => ("tinted t1", 2.0),
        };
        canvas.rect(class, point(from + inset, BAR_TOP + inset), point(to - 1.0 - inset / 2.0, BAR_BOTTOM - inset));
        explain_block(canvas, machine.membership);
        sum += machine.load.capacity.unwrap_or(0);
    }
    canvas.line("stop is-plain", point(x(view.demand), 0.0), point(x(view.demand), BAR_BOTTOM + 2.0));
    let (has, needs) = (rate_text(serving), view.demand);
    let wordings = [
        format!("capacity {has}, needs {needs}"),
        format!("has {has}, needs {needs}"),
        format!("{has}, needs {needs}"),
        has.clone(),
    ];
    let label = Label::new(if is_short { TextStyle::FAULT } else { TextStyle::MUTED }, &wordings);
    canvas.label(label.at(Anchor::start(point(left, BAR_BOTTOM + 9.0))).required());
}

/// Adds the block of a machine that doesn't serve to the key.
fn explain_block(canvas: &mut SceneCanvas<'_>, membership: Membership) {
    let (class, words) = match membership {
        Membership::InRotation => return,
        Membership::Ejected => ("queue", "ejected capacity"),
        Membership::Starting(_) => ("tinted t1", "starting"),
    };
    canvas.add_to_key(html! { rect class=(class) x="-6" y="-5" width="12" height="10" {} }, words);
}
