//! Chooses the lab and the drawings for a scenario. An encoded run holds no lesson text, so both are derived from the
//! scenario and its protocol's preset.

use labs::{Drawing, Holdings, LessonText, Stake};
use labs::{Lab, Size};
use model::view::Summary;
use model::view::scene::SceneKind;
use registry::{Run, Scenario};
use sim::{Action, Initiator, Time};

use super::sentence::Sentence;
use crate::stage::picture::fits_rows;

/// The id of the playground's lab, in links.
pub(crate) const PLAYGROUND_LAB_ID: &str = "playground";

/// Builds the lab for a valid scenario.
pub fn build_lab(start: &Lab, scenario: Scenario, poster: Time) -> Lab {
    Lab {
        id: PLAYGROUND_LAB_ID.to_owned(),
        title: "From the playground".to_owned(),
        number: String::new(),
        caption: Sentence::of(&scenario, start).caption(),
        scenario,
        poster,
        size: Size::Small,
        panels: start.panels.clone(),
        controls: start.controls.clone(),
        slowdown: start.slowdown,
        challenge: None,
    }
}

/// Chooses a lab's drawings from its run.
pub fn drawings_for(lab: &Lab, run: &Run) -> LessonText {
    let scenario = &lab.scenario;
    let mut stake = Stake::default();
    if let Some(scene) = Drawing::first_supported_by(run) {
        stake.holdings = Some(Holdings::Scene(scene));
    } else if run.summary() != Summary::default() {
        stake.holdings = Some(Holdings::Figures);
    } else if scenario.protocol.tier_count() > 0 {
        stake.holdings = Some(Holdings::Scene(Drawing::Queue));
    } else if run.scene(SceneKind::Trace).is_some() && (is_quiet(scenario) || !fits_rows(lab)) {
        // A steady stream of writes would bury the stamps in a trace, so rows show that where they can.
        stake.holdings = Some(Holdings::Scene(Drawing::Trace));
    } else if fits_rows(lab) {
        stake.holdings = Some(Holdings::Rows);
    } else {
        stake.holdings = sole_requested_key(scenario).map(Holdings::Copies);
    }
    LessonText { stake, ..LessonText::default() }
}

/// Whether clients send only the requests that they are asked to.
fn is_quiet(scenario: &Scenario) -> bool {
    scenario.clients.iter().all(|client| client.op_interval.is_none())
}

/// Returns the key that all the lesson's scripted requests use, if there is one and clients send no others.
fn sole_requested_key(scenario: &Scenario) -> Option<String> {
    let mut keys =
        scenario.script.iter().filter(|act| act.by == Initiator::Lesson).filter_map(|act| match &act.action {
            Action::Request { op, .. } => op.key(),
            _ => None,
        });
    let first = keys.next()?;
    (is_quiet(scenario) && keys.all(|key| key == first)).then(|| first.to_owned())
}
