//! A machine as a button, which grows with its name. Pressing it selects the machine.

use maud::{Markup, html};
use model::view::{NodeKind, NodeView, Status};

use crate::canvas::symbols::{cylinder_path, draw_fault_badge, pipe_path};
use crate::canvas::{Point, Rect};
use crate::lab::state::LabState;

/// Whether a name is more than an initial or two, and so is set smaller.
pub(super) fn is_word(name: &str) -> bool {
    name.chars().nth(2).is_some()
}

pub(super) fn render_machine_button(state: &LabState, node: &NodeView) -> Markup {
    const BOUNDS: Rect = Rect { left: 0.0, top: 0.0, right: 40.0, bottom: 40.0 };
    let is_selected = if state.selected_process() == Some(node.id) { "true" } else { "false" };
    // A service's ring is the button's border.
    let outline = match node.kind {
        NodeKind::Service => None,
        NodeKind::Database => Some(cylinder_path(BOUNDS, 5.0)),
        NodeKind::Queue => Some(pipe_path(BOUNDS, true)),
    };
    html! {
        button.machine.is-crashed[node.status == Status::Down].has-outline[outline.is_some()].has-word[is_word(&node.name)] type="button" translate="no"
            data-do="choose" data-process=(node.id.0) aria-pressed=(is_selected) disabled[!state.is_live()] {
            span { (node.name) }
            @if let Some(d) = &outline { svg.machine-shape viewBox="0 0 40 40" preserveAspectRatio="none" aria-hidden="true" { path d=(d) {} } }
            @if node.status != Status::Up { svg.machine-badge viewBox="-7 -7 14 14" aria-hidden="true" { (draw_fault_badge(node.status, (Point::default(), 7.0))) } }
        }
    }
}
