//! The true counts beside replicas that merge.

use std::collections::BTreeMap;

use model::view::scene::{SceneKind, SceneView};

use super::{Moment, for_each_moment, number_after};

/// Returns the amount of each client operation that some replica answered with these words.
fn amounts(moment: &Moment<'_>, words: &str, request: &str) -> BTreeMap<sim::EventId, i64> {
    let history = moment.run.op_history();
    let notes = moment.events.iter().filter(|it| it.cause.is_some() && !it.text.contains("promise"));
    let amount = |note: &model::view::EventView| {
        let amount = number_after(&note.text, words)?;
        let mut sent = Some(moment.cause(note)).filter(|it| it.text.contains(request))?;
        while !sent.text.contains(" sends ") {
            sent = moment.cause(sent);
        }
        let op = history.iter().rfind(|op| Some(op.id.client) == sent.process && op.invoke_event < sent.id)?;
        Some((op.invoke_event, amount))
    };
    notes.filter_map(amount).collect()
}

#[test]
fn a_person_counts_once_however_many_replicas_were_asked() {
    for_each_moment("merge", 100, |moment| {
        moment.assert_figure("Really came", amounts(moment, " counts ", "request to count").values().sum());
        let (admitted, mut refused) =
            (amounts(moment, " lets ", "request to let"), amounts(moment, " is asked for ", "request to let"));
        refused.retain(|op, _| !admitted.contains_key(op));
        moment.assert_figure("Inside", admitted.values().sum());
        moment.assert_figure("Turned away", refused.values().sum());
        if let Some(SceneView::Counter(view)) = moment.run.scene(SceneKind::Merge) {
            let drawn = view.replicas.iter().map(|it| i64::from(it.really_came)).sum();
            moment.assert_figure(if view.limit.is_some() { "Inside" } else { "Really came" }, drawn);
        }
    });
}
